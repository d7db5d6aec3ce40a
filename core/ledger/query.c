/* SPDX-License-Identifier: Apache-2.0
 *
 * query.c - turns parameters into a key, and entries into JSON.
 */
#include "ledger/query.h"

#include "base/bytes.h"
#include "base/status.h"

#include <inttypes.h>
#include <stdio.h>

vt_status vt_field_parse(const struct vt_field_type *field, const char *text,
                         struct vt_field_value *out, struct vt_err *err)
{
    struct vt_amount number;

    *out = (struct vt_field_value){.number = strlen(text)};
    if (field->layout == VT_LAYOUT_INTEGER) {
        const uint64_t most =
            field->max & UINT64_MAX >> (64 - 8 * field->width);

        if (vt_amount_parse(text, 0, &number, NULL) != VT_OK ||
            number.hi != 0 || number.lo < field->min || number.lo > most) {
            return vt_err_set(err, VT_E_INVALID,
                              "'%s' must be a number from %" PRIu64
                              " to %" PRIu64,
                              field->name, field->min, most);
        }
        out->number = number.lo;
    } else if (field->layout != VT_LAYOUT_FIXED) {
        out->bytes = vt_view_str(text);
        if (out->number < field->min || out->number > field->max ||
            (out->number > 0 && field->check && !field->check(out->bytes))) {
            return vt_err_set(err, VT_E_INVALID,
                              "'%s' must have %" PRIu64 " to %" PRIu64
                              " bytes, and only the characters that its help "
                              "allows",
                              field->name, field->min, field->max);
        }
    } else if (field->size == sizeof out->address) {
        out->bytes = vt_view_of(out->address.b, sizeof out->address.b);
        if (vt_address_read(text, &out->address, err) != VT_OK) {
            return vt_err_wrap(err, "'%s'", field->name);
        }
    } else {
        out->bytes = vt_view_of(out->hash.b, sizeof out->hash.b);
        if (vt_hex_decode(text, strlen(text), out->hash.b, VT_HASH_LEN) != 0) {
            return vt_err_set(err, VT_E_INVALID,
                              "'%s' must be 64 hexadecimal digits",
                              field->name);
        }
    }
    return VT_OK;
}

static vt_status add_hex_part(const struct vt_field_type *field,
                              const struct vt_json *params,
                              struct vt_entry_key *key, struct vt_err *err)
{
    struct vt_buf bytes = VT_BUF_INIT((size_t)field->max);
    const vt_status status = vt_json_get_hex(params, field->name, &bytes, NULL);

    if (status == VT_OK) {
        vt_entry_key_add(key, bytes.data, bytes.len);
    }
    vt_buf_fini(&bytes);
    return status == VT_OK ? VT_OK
                           : vt_err_set(err, VT_E_INVALID,
                                        "'%s' must be at most %" PRIu64
                                        " bytes in hexadecimal",
                                        field->name, field->max);
}

vt_status vt_query_key(const struct vt_query *query,
                       const struct vt_json *params, struct vt_entry_key *out,
                       struct vt_err *err)
{
    *out = (struct vt_entry_key){.type = query->entry};
    for (const struct vt_field_type *f = query->parts; f->name != NULL; f++) {
        struct vt_field_value value;
        char digits[24];
        const char *text = digits;

        if ((query->hex_parts >> (f - query->parts) & 1u) != 0) {
            if (add_hex_part(f, params, out, err) != VT_OK) {
                return VT_E_INVALID;
            }
            continue;
        }
        if (f->layout == VT_LAYOUT_INTEGER &&
            vt_json_get_u64(params, f->name, &value.number, NULL) == VT_OK) {
            (void)snprintf(digits, sizeof digits, "%" PRIu64, value.number);
        } else if (vt_json_get_text(params, f->name, &text, err) != VT_OK) {
            return VT_E_INVALID;
        }
        if (vt_field_parse(f, text, &value, err) != VT_OK) {
            return VT_E_INVALID;
        }
        if (f->layout == VT_LAYOUT_INTEGER) {
            vt_entry_key_add_number(out, value.number, f->width);
        } else if (query->entry->ignores_scheme && !query->is_scan &&
                   f[1].name == NULL) {
            value.bytes = vt_view_of(value.address.b + 1, VT_ADDRESS_LEN - 1);
        }
        vt_entry_key_add(out, value.bytes.ptr, value.bytes.len);
    }
    return VT_OK;
}

static void put_value(const struct vt_query *query, const struct vt_describe *d,
                      const char *name, const void *value)
{
    if (value == NULL) {
        vt_json_put_null(d->json, name);
        return;
    }
    vt_json_open_object(d->json, name);
    query->describe(d, value);
    vt_json_close(d->json);
}

/* The state remembers a failed read, also one that `describe` made. */
static void check_reads(const struct vt_describe *d, vt_status status)
{
    if (d->json->failed == VT_OK) {
        d->json->failed = status != VT_OK ? status : vt_state_failure(d->state);
    }
}

void vt_query_get(const struct vt_query *query, const struct vt_entry_key *key,
                  const struct vt_describe *d)
{
    union vt_any_record value;
    const vt_status status = vt_entry_get(d->state, key, &value);

    put_value(query, d, "value", status == VT_OK ? &value : NULL);
    check_reads(d, status == VT_E_NOTFOUND ? VT_OK : status);
}

/* The cursor is the last key of the page without the prefix, so it cannot lead
 * out of the prefix, and it stays valid if its entry is deleted. */
void vt_query_scan(const struct vt_query *query,
                   const struct vt_entry_key *prefix,
                   const struct vt_view *after, uint64_t count,
                   const struct vt_describe *d)
{
    struct vt_scan scan = {*prefix, prefix->len, after != NULL};
    struct vt_ledger_store store;
    union vt_any_record value;
    struct vt_entry_key last;

    if (after != NULL) {
        vt_entry_key_add(&scan.key, after->ptr, after->len);
    }
    vt_store_init(&store, d->state, (const uint8_t[16]){0});
    vt_json_open_array(d->json, "items");
    for (; count > 0 && vt_index_next(&store, &scan, &value); count--) {
        put_value(query, d, NULL, &value);
    }
    vt_json_close(d->json);
    last = scan.key;
    if (count == 0 && vt_index_next(&store, &scan, &value)) {
        vt_json_put_hex(
            d->json, "next",
            vt_view_of(last.bytes + prefix->len, last.len - prefix->len));
    } else {
        vt_json_put_null(d->json, "next");
    }
    check_reads(d, store.failed);
    vt_store_fini(&store);
}

vt_status vt_query_verify(const struct vt_query *query,
                          const struct vt_entry_key *key,
                          const struct vt_json *answer,
                          const struct vt_hash *root,
                          const struct vt_describe *d, struct vt_err *err)
{
    struct vt_buf proof = VT_BUF_INIT(VT_PROOF_MAX);
    union vt_any_record value = {.bytes = {0}};
    struct vt_hash place;
    struct vt_hash named;
    struct vt_view bytes;
    int exists = 0;
    vt_status status = vt_json_get_hex(answer, "proof", &proof, err);

    vt_entry_key_hash(key, &place);
    if (status == VT_OK) {
        status = vt_json_get_hash(answer, "key", &named, err);
    }
    if (status == VT_OK &&
        (!vt_hash_eq(&named, &place) ||
         vt_state_check_proof(root, key->type->ledger, &place,
                              vt_buf_view(&proof), &exists, &bytes) != VT_OK ||
         (exists &&
          vt_record_decode(key->type->record, bytes, &value) != VT_OK))) {
        status = vt_err_set(err, VT_E_CORRUPT,
                            "the proof is damaged or is for another entry");
    }
    if (status == VT_OK) {
        put_value(query, d, "value",
                  exists || key->type->defaults_to_zero ? &value : NULL);
    }
    vt_buf_fini(&proof);
    return status;
}
