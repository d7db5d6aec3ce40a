/* SPDX-License-Identifier: Apache-2.0
 *
 * encode.c - writes a record from JSON. The node's own decoder has the last
 * word; the checks here only say which field is wrong. Recursion is as deep as
 * the schema's nesting, whatever the input.
 */
#include "internal.h"

#include "ledger/store.h"

#include <inttypes.h>

/* NOLINTBEGIN(misc-no-recursion) */

static void put_record(const struct sdk_record *record,
                       const struct vt_json *json, struct vt_buf *out,
                       vtc_error *error);

/* Writes a number, a length or a count. */
static void put_bounded(const struct vt_field_type *f, const char *what,
                        uint64_t number, struct vt_buf *out, vtc_error *error)
{
    const uint64_t widest =
        f->width == 0 ? UINT64_MAX : UINT64_MAX >> (64 - 8 * f->width);
    const uint64_t max = f->max < widest ? f->max : widest;
    uint8_t bytes[8];

    if (number < f->min || number > max) {
        sdk_fail(error, VTC_INPUT,
                 "the %s is %" PRIu64 ", but must be from %" PRIu64
                 " to %" PRIu64,
                 what, number, f->min, max);
    }
    vt_put_u64(bytes, number);
    (void)vt_buf_put(out, bytes, f->width);
}

static uint64_t named_value(const struct vt_field_type *f, const char *name,
                            vtc_error *error)
{
    SDK_BUF names = VT_BUF_INIT(sizeof error->message);

    for (const struct vt_named_value *v = f->values; v->name != NULL; v++) {
        if (strcmp(v->name, name) == 0) {
            return v->value;
        }
        (void)vt_buf_printf(&names, " \"%s\"", v->name);
    }
    sdk_fail(error, VTC_INPUT, "expected one of%s", vt_buf_text(&names));
    return 0;
}

static uint64_t put_integer(const struct sdk_field *field,
                            const struct vt_field_type *f,
                            const struct vt_json *json, struct vt_buf *out,
                            vtc_error *error)
{
    uint64_t number = 0;
    int flag = 0;

    if (f->values != NULL) {
        number = named_value(f, vt_json_text_or(json, "", ""), error);
    } else if (sdk_is_type(field, "bool")) {
        if (vt_json_get_bool(json, "", &flag, NULL) != VT_OK) {
            sdk_fail(error, VTC_INPUT, "expected true or false");
        }
        number = (uint64_t)flag;
    } else if (!sdk_get_number(json, "", &number)) {
        sdk_fail(error, VTC_INPUT, "expected an unsigned integer");
    }
    put_bounded(f, "value", number, out, error);
    return number;
}

static const char *expect_string(const struct vt_json *json, vtc_error *error)
{
    const char *text = vt_json_text_or(json, "", NULL);

    if (text == NULL) {
        sdk_fail(error, VTC_INPUT, "expected a string");
    }
    return text;
}

static void put_bytes(const struct sdk_field *field,
                      const struct vt_field_type *f, const struct vt_json *json,
                      struct vt_buf *out, vtc_error *error)
{
    const int is_fixed = sdk_is_type(field, "fixed");
    const int is_text = !is_fixed && !sdk_is_type(field, "bytes");
    const struct vt_json *hex = is_text ? vt_json_at(json, "hex") : json;
    SDK_BUF decoded = VT_BUF_INIT(SDK_RECORD_MAX);
    struct vt_view bytes = vt_view_str("");

    if (!vt_json_is_null(hex)) {
        (void)sdk_parse_hex(expect_string(hex, error), "it", &decoded, error);
        bytes = vt_buf_view(&decoded);
    } else if (!vt_json_is_null(json) && expect_string(json, error) != NULL) {
        bytes = vt_view_str(vt_json_text_or(json, "", ""));
    }
    if (!is_fixed) {
        put_bounded(f, "length", bytes.len, out, error);
    } else if (bytes.len != f->size) {
        sdk_fail(error, VTC_INPUT, "expected %u bytes", f->size);
    }
    (void)vt_buf_put(out, bytes.ptr, bytes.len);
}

static void put_amount(const struct vt_json *json, struct vt_buf *out,
                       vtc_error *error)
{
    struct vt_amount amount = {0, 0};

    if (vt_json_get_u64(json, "", &amount.lo, NULL) != VT_OK &&
        vt_json_get_amount(json, "", 0, &amount, NULL) != VT_OK) {
        sdk_fail(error, VTC_INPUT,
                 "expected smallest units, as in \"125000\"; see "
                 "vtc_amount_to_units");
    }
    (void)vt_buf_put_amount(out, amount);
}

static uint64_t put_field(const struct sdk_field *field,
                          const struct vt_field_type *f,
                          const struct vt_json *json, struct vt_buf *out,
                          vtc_error *error);

static void put_element(const struct vt_record_type *type,
                        const struct vt_json *json, struct vt_buf *out,
                        vtc_error *error)
{
    const struct sdk_record *record = sdk_record_of_type(type);

    if (record->is_bare) {
        (void)put_field(record->fields, type->fields, json, out, error);
    } else {
        put_record(record, json, out, error);
    }
}

static void put_list(const struct vt_field_type *f, const struct vt_json *json,
                     struct vt_buf *out, vtc_error *error)
{
    if (!vt_json_is_null(json) && !vt_json_is_array(json)) {
        sdk_fail(error, VTC_INPUT, "expected an array");
    }
    put_bounded(f, "count", vt_json_count(json), out, error);
    for (size_t i = 0; i < vt_json_count(json) && sdk_ok(error); i++) {
        put_element(f->record, vt_json_item(json, i), out, error);
        if (!sdk_ok(error)) {
            sdk_wrap(error, error->kind, "[%zu]", i);
        }
    }
}

/* Returns the value of an integer, which may select later fields. */
static uint64_t put_field(const struct sdk_field *field,
                          const struct vt_field_type *f,
                          const struct vt_json *json, struct vt_buf *out,
                          vtc_error *error)
{
    struct vt_address address = {{0}};
    struct vt_hash hash = {{0}};

    if (field->type[0] == 'u' || sdk_is_type(field, "bool")) {
        return put_integer(field, f, json, out, error);
    }
    if (sdk_is_type(field, "amount")) {
        put_amount(json, out, error);
    } else if (sdk_is_type(field, "hash")) {
        (void)sdk_parse_hash(expect_string(json, error), "it", &hash, error);
        (void)vt_buf_put(out, hash.b, sizeof hash.b);
    } else if (sdk_is_type(field, "address")) {
        (void)sdk_parse_address(expect_string(json, error), &address, error);
        (void)vt_buf_put(out, address.b, sizeof address.b);
    } else if (f->record == NULL) {
        put_bytes(field, f, json, out, error);
    } else if (f->layout == VT_LAYOUT_RECORD) {
        put_element(f->record, json, out, error);
    } else {
        put_list(f, json, out, error);
    }
    return 0;
}

/* A misspelt optional field would otherwise be dropped silently. */
static int check_names(const struct sdk_field *fields,
                       const struct vt_json *json, vtc_error *error)
{
    const char *name = NULL;

    if (!vt_json_is_object(json)) {
        sdk_fail(error, VTC_INPUT, "expected an object");
    }
    for (size_t i = 0; sdk_ok(error) && vt_json_member(json, i, &name); i++) {
        const struct sdk_field *field = fields;

        while (field->name != NULL && strcmp(field->name, name) != 0) {
            field++;
        }
        if (field->name == NULL) {
            sdk_fail(error, VTC_INPUT, "there is no field '%.60s'", name);
        }
    }
    return sdk_ok(error);
}

static void put_record(const struct sdk_record *record,
                       const struct vt_json *json, struct vt_buf *out,
                       vtc_error *error)
{
    const struct vt_record_type *type = record->type;
    uint64_t variant = 0;

    if (!check_names(record->fields, json, error)) {
        return;
    }
    (void)vt_buf_put(out, &type->tag, type->tag != 0);
    for (uint32_t i = 0; i < type->field_count && sdk_ok(error); i++) {
        const struct vt_field_type *f = &type->fields[i];
        const struct vt_json *value = vt_json_at(json, f->name);

        if (i == 0) {
            variant = put_field(record->fields, f, value, out, error);
        } else if (f->omits_zero) {
            continue; /* As in the other SDKs, the flag is no field. */
        } else if (f->variants == 0 ||
                   (variant < 32 && (f->variants >> variant & 1) != 0)) {
            (void)put_field(&record->fields[i], f, value, out, error);
        } else if (!vt_json_is_null(value)) {
            sdk_fail(error, VTC_INPUT, "it does not exist with this '%s'",
                     type->fields[0].name);
        }
        if (!sdk_ok(error)) {
            sdk_wrap(error, error->kind, "%s", f->name);
        }
    }
}

/* NOLINTEND(misc-no-recursion) */

void sdk_encode(const struct sdk_record *record, const struct vt_json *json,
                struct vt_buf *out, vtc_error *error)
{
    union vt_any_record decoded;

    if (!sdk_ok(error)) {
        return;
    }
    put_record(record, json, out, error);
    if (out->failed == VT_E_LIMIT) {
        sdk_fail(error, VTC_INPUT, "it exceeds %zu bytes", out->max);
    }
    if (sdk_check(out->failed, VTC_SYSTEM, NULL, error) &&
        vt_record_decode(record->type, vt_buf_view(out), &decoded) != VT_OK) {
        sdk_fail(error, VTC_INPUT,
                 "the fields contradict each other, or a list is not in "
                 "ascending order; see the module's reference page");
    }
    if (!sdk_ok(error)) {
        sdk_wrap(error, error->kind, "%s", record->type->name);
    }
}

void sdk_entry_key(const struct sdk_record *entry, const struct vt_json *key,
                   struct vt_hash *out, vtc_error *error)
{
    SDK_BUF bytes = VT_BUF_INIT(VT_ENTRY_KEY_MAX);

    (void)check_names(entry->key, key, error);
    for (const struct sdk_field *part = entry->key;
         part->name != NULL && sdk_ok(error); part++) {
        /* The parts of a key have no length in front of them. */
        const int is_number = part->type[0] == 'u';
        const struct vt_field_type f = {.width = is_number ? part->width : 0,
                                        .max = UINT64_MAX};
        const uint64_t number =
            put_field(part, &f, vt_json_at(key, part->name), &bytes, error);

        if (!sdk_check(bytes.failed, VTC_INPUT, NULL, error)) {
            sdk_wrap(error, error->kind, "the key's %s", part->name);
        } else if (is_number && entry->is_ordered) {
            uint8_t big_endian[8];

            vt_put_u64be(big_endian, number);
            memcpy(bytes.data + bytes.len - f.width, big_endian + 8 - f.width,
                   f.width);
        }
    }
    if (sdk_ok(error) && entry->ignores_scheme) {
        uint8_t *address = bytes.data + bytes.len - VT_ADDRESS_LEN;

        memmove(address, address + 1, VT_ADDRESS_LEN - 1);
        bytes.len--;
    }
    if (sdk_ok(error) && entry->domain != NULL) {
        vt_hash_bytes(entry->domain, bytes.data, bytes.len, out);
        if (entry->key_prefix > 0) {
            memcpy(out->b, bytes.data + bytes.len - sizeof out->b,
                   entry->key_prefix);
        }
    } else if (sdk_ok(error) && bytes.len == sizeof out->b) {
        memcpy(out->b, bytes.data, sizeof out->b);
    }
}

vtc_value *vtc_record_encode(const char *record, vtc_error *error,
                             const char *format, ...)
{
    const struct sdk_record *found = sdk_record_named("", record, error);
    SDK_BUF bytes = VT_BUF_INIT(SDK_RECORD_MAX);
    SDK_JSON fields = NULL;
    SDK_JSON wrapped = NULL;
    struct vt_json_maker m;

    SDK_FORMAT_ARGUMENTS(fields, error, format);
    sdk_encode(found, fields, &bytes, error);
    vt_json_begin_array(&m);
    vt_json_put_hex(&m, NULL, vt_buf_view(&bytes));
    wrapped = sdk_end(&m, error);
    return sdk_owned(vt_json_hold(vt_json_item(wrapped, 0)));
}
