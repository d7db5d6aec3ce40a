/* SPDX-License-Identifier: Apache-2.0
 *
 * decode.c - shows a record, as the node's decoder has read it, in the JSON
 * that encode.c takes. Recursion is as deep as the schema's nesting.
 */
#include "internal.h"

#include "base/utf8.h"

/* NOLINTBEGIN(misc-no-recursion) */

static void put_field(struct vt_json_maker *m, const char *key,
                      const struct sdk_field *field,
                      const struct vt_field_type *f, const uint8_t *value);

static void put_fields(struct vt_json_maker *m, const struct sdk_record *record,
                       const void *value)
{
    for (uint32_t i = 0; i < record->type->field_count; i++) {
        const struct vt_field_type *f = &record->type->fields[i];

        if (!f->omits_zero && vt_field_is_present(record->type, f, value)) {
            put_field(m, f->name, &record->fields[i], f, value);
        }
    }
}

static void put_element(struct vt_json_maker *m, const char *key,
                        const struct vt_record_type *type, const void *value)
{
    const struct sdk_record *record = sdk_record_of_type(type);

    if (record->is_bare) {
        put_field(m, key, record->fields, type->fields, value);
    } else {
        vt_json_open_object(m, key);
        put_fields(m, record, value);
        vt_json_close(m);
    }
}

static void put_list(struct vt_json_maker *m, const char *key,
                     const struct vt_field_type *f, const uint8_t *value)
{
    const uint8_t *at = value + f->offset;
    union vt_any_record element;
    struct vt_view encoded;
    uint32_t count;

    memcpy(&count, value + f->count_offset, sizeof count);
    vt_json_open_array(m, key);
    if (f->layout == VT_LAYOUT_LIST) {
        memcpy(&encoded, at, sizeof encoded);
        while (count-- > 0 && vt_record_take(f->record, &encoded, &element)) {
            put_element(m, NULL, f->record, &element);
        }
    } else {
        for (size_t i = 0; i < count; i++) {
            put_element(m, NULL, f->record, at + i * f->record->size);
        }
    }
    vt_json_close(m);
}

static void put_text(struct vt_json_maker *m, const char *key,
                     struct vt_view text)
{
    size_t done = 0;
    size_t step = 1;

    for (; done < text.len && text.ptr[done] != 0 && step > 0; done += step) {
        step = vt_utf8_len(text.ptr + done, text.len - done);
    }
    if (done == text.len) {
        vt_json_put_view(m, key, text);
    } else {
        vt_json_open_object(m, key);
        vt_json_put_hex(m, "hex", text);
        vt_json_close(m);
    }
}

static void put_field(struct vt_json_maker *m, const char *key,
                      const struct sdk_field *field,
                      const struct vt_field_type *f, const uint8_t *value)
{
    const void *at = value + f->offset;

    if (f->values != NULL) {
        vt_json_put_text(m, key,
                         vt_field_value_name(f, vt_field_integer(f, value)));
    } else if (sdk_is_type(field, "bool")) {
        vt_json_put_bool(m, key, vt_field_integer(f, value) != 0);
    } else if (f->layout == VT_LAYOUT_INTEGER) {
        sdk_put_number(m, key, vt_field_integer(f, value));
    } else if (f->layout == VT_LAYOUT_AMOUNT) {
        vt_json_put_amount(m, key, *(const struct vt_amount *)at, 0);
    } else if (sdk_is_type(field, "address")) {
        vt_json_put_text(m, key, sdk_address_text(at).text);
    } else if (f->layout == VT_LAYOUT_FIXED) {
        vt_json_put_hex(m, key, vt_view_of(at, f->size));
    } else if (sdk_is_type(field, "bytes")) {
        vt_json_put_hex(m, key, *(const struct vt_view *)at);
    } else if (f->layout == VT_LAYOUT_VIEW) {
        put_text(m, key, *(const struct vt_view *)at);
    } else if (f->layout == VT_LAYOUT_STRING) {
        put_text(m, key, vt_view_str(at));
    } else if (f->layout == VT_LAYOUT_RECORD) {
        put_element(m, key, f->record, at);
    } else {
        put_list(m, key, f, value);
    }
}

/* NOLINTEND(misc-no-recursion) */

struct vt_json *sdk_decode(const struct sdk_record *record,
                           struct vt_view bytes, vtc_error *error)
{
    union vt_any_record value;
    struct vt_json_maker m;

    if (vt_record_decode(record->type, bytes, &value) != VT_OK) {
        sdk_fail(error, VTC_INPUT, "the bytes are not a valid %s",
                 record->name);
        return NULL;
    }
    vt_json_begin(&m);
    put_fields(&m, record, &value);
    return sdk_end(&m, error);
}

vtc_value *vtc_record_decode(const char *record, const char *bytes,
                             vtc_error *error)
{
    const struct sdk_record *found = sdk_record_named("", record, error);
    SDK_BUF decoded = VT_BUF_INIT(SDK_RECORD_MAX);

    if (found == NULL || !sdk_parse_hex(bytes, "the record", &decoded, error)) {
        return NULL;
    }
    return sdk_owned(sdk_decode(found, vt_buf_view(&decoded), error));
}
