/* SPDX-License-Identifier: Apache-2.0
 *
 * record.c - encodes and decodes records by their field tables. Recursion is
 * as deep as the schema's nesting, whatever the input.
 */
#include "wire/record.h"

#include "base/bytes.h"

/* NOLINTBEGIN(misc-no-recursion) */

uint64_t vt_field_integer(const struct vt_field_type *field, const void *value)
{
    const void *at = (const uint8_t *)value + field->offset;

    return field->size == 8   ? *(const uint64_t *)at
           : field->size == 4 ? *(const uint32_t *)at
           : field->size == 2 ? *(const uint16_t *)at
                              : *(const uint8_t *)at;
}

int vt_field_is_present(const struct vt_record_type *type,
                        const struct vt_field_type *field, const void *value)
{
    uint64_t variant;

    if (field->variants == 0) {
        return 1;
    }
    variant = vt_field_integer(&type->fields[0], value);
    return variant < 32 && (field->variants >> variant & 1) != 0;
}

const char *vt_field_value_name(const struct vt_field_type *field,
                                uint64_t number)
{
    const struct vt_named_value *v = field->values;

    while (v->name != NULL && v->value != number) {
        v++;
    }
    return v->name;
}

/* ---- encoding ------------------------------------------------------------ */

static void put_integer(struct vt_buf *out, uint64_t number, size_t width)
{
    uint8_t bytes[8];

    vt_put_u64(bytes, number);
    (void)vt_buf_put(out, bytes, width);
}

static void put_field(const struct vt_field_type *f, const uint8_t *value,
                      struct vt_buf *out)
{
    const void *at = value + f->offset;
    struct vt_view bytes = vt_view_of(at, f->size);
    uint32_t count;

    switch (f->layout) {
    case VT_LAYOUT_INTEGER:
        if (!f->omits_zero || vt_field_integer(f, value) != 0) {
            put_integer(out, vt_field_integer(f, value), f->width);
        }
        return;
    case VT_LAYOUT_AMOUNT:
        (void)vt_buf_put_amount(out, *(const struct vt_amount *)at);
        return;
    case VT_LAYOUT_RECORD:
        (void)vt_record_encode(f->record, at, out);
        return;
    case VT_LAYOUT_ARRAY:
        memcpy(&count, value + f->count_offset, sizeof count);
        put_integer(out, count, f->width);
        for (size_t i = 0; i < count && i < f->max; i++) {
            (void)vt_record_encode(f->record, bytes.ptr + i * f->record->size,
                                   out);
        }
        return;
    case VT_LAYOUT_LIST:
        memcpy(&count, value + f->count_offset, sizeof count);
        put_integer(out, count, f->width);
        bytes = *(const struct vt_view *)at;
        break;
    case VT_LAYOUT_VIEW:
    case VT_LAYOUT_STRING:
        bytes = f->layout == VT_LAYOUT_VIEW ? *(const struct vt_view *)at
                                            : vt_view_str(at);
        put_integer(out, bytes.len, f->width);
        break;
    case VT_LAYOUT_FIXED:
        break;
    }
    (void)vt_buf_put(out, bytes.ptr, bytes.len);
}

vt_status vt_record_encode(const struct vt_record_type *type, const void *value,
                           struct vt_buf *out)
{
    if (type->tag != 0) {
        (void)vt_buf_put_u8(out, type->tag);
    }
    for (uint32_t i = 0; i < type->field_count; i++) {
        if (vt_field_is_present(type, &type->fields[i], value)) {
            put_field(&type->fields[i], value, out);
        }
    }
    return out->failed;
}

/* ---- decoding ------------------------------------------------------------ */

static int read_record(const struct vt_record_type *type, struct vt_rd *rd,
                       void *out);

static uint64_t read_number(struct vt_rd *rd, size_t width)
{
    const struct vt_view bytes = vt_rd_bytes(rd, width);
    uint64_t number = 0;

    if (bytes.len == sizeof number) {
        return vt_get_u64(bytes.ptr);
    }
    for (size_t i = bytes.len; i > 0; i--) {
        number = number << 8 | bytes.ptr[i - 1];
    }
    return number;
}

static int read_integer(const struct vt_field_type *f, struct vt_rd *rd,
                        void *at)
{
    const uint64_t number = read_number(rd, f->width);

    if (f->size == 8) {
        *(uint64_t *)at = number;
    } else if (f->size == 4) {
        *(uint32_t *)at = (uint32_t)number;
    } else if (f->size == 2) {
        *(uint16_t *)at = (uint16_t)number;
    } else {
        *(uint8_t *)at = (uint8_t)number;
    }
    return number >= f->min && number <= f->max &&
           (number != 0 || !f->omits_zero) &&
           (f->values == NULL || vt_field_value_name(f, number) != NULL);
}

static int read_bytes(const struct vt_field_type *f, struct vt_rd *rd, void *at)
{
    const uint64_t len = f->width == 0 ? rd->left : read_number(rd, f->width);
    const struct vt_view bytes = vt_rd_bytes(rd, (size_t)len);

    if (rd->failed || len < f->min || len > f->max ||
        (len > 0 && f->check != NULL && !f->check(bytes))) {
        return 0;
    }
    if (f->layout == VT_LAYOUT_VIEW) {
        *(struct vt_view *)at = bytes;
        return 1;
    }
    if (len > 0) {
        memcpy(at, bytes.ptr, bytes.len);
    }
    return strlen(at) == len;
}

static int read_elements(const struct vt_field_type *f, struct vt_rd *rd,
                         uint8_t *value)
{
    const uint64_t stated = f->width == 0 ? 0 : read_number(rd, f->width);
    const struct vt_field_type *first = &f->record->fields[0];
    /* Elements sort by their content, not by the length in front of it. */
    const size_t skip = first->layout == VT_LAYOUT_VIEW ? first->width : 0;
    struct vt_view all = vt_view_of(rd->ptr, rd->left);
    struct vt_view previous = {NULL, 0};
    union vt_any_record unused;
    uint32_t count = 0;

    for (; f->width == 0 ? rd->left > 0 : count < stated; count++) {
        struct vt_view bytes = vt_view_of(rd->ptr, rd->left);
        void *element =
            f->layout == VT_LAYOUT_LIST
                ? unused.bytes
                : value + f->offset + (size_t)count * f->record->size;

        if (count == f->max || !read_record(f->record, rd, element)) {
            return 0;
        }
        bytes = vt_view_of(bytes.ptr + skip, bytes.len - rd->left - skip);
        if (f->is_ascending && count > 0 && vt_view_cmp(previous, bytes) >= 0) {
            return 0;
        }
        previous = bytes;
    }
    if (f->layout == VT_LAYOUT_LIST) {
        all.len -= rd->left;
        memcpy(value + f->offset, &all, sizeof all);
    }
    memcpy(value + f->count_offset, &count, sizeof count);
    return count >= f->min;
}

static int read_field(const struct vt_field_type *f, struct vt_rd *rd,
                      uint8_t *value)
{
    void *at = value + f->offset;

    switch (f->layout) {
    case VT_LAYOUT_INTEGER:
        return (f->omits_zero && rd->left == 0) || read_integer(f, rd, at);
    case VT_LAYOUT_AMOUNT:
        *(struct vt_amount *)at = vt_rd_amount(rd);
        return 1;
    case VT_LAYOUT_FIXED:
        vt_rd_copy(rd, at, f->size);
        return 1;
    case VT_LAYOUT_VIEW:
    case VT_LAYOUT_STRING:
        return read_bytes(f, rd, at);
    case VT_LAYOUT_LIST:
    case VT_LAYOUT_ARRAY:
        return read_elements(f, rd, value);
    case VT_LAYOUT_RECORD:
        return read_record(f->record, rd, at);
    }
    return 0;
}

static int read_record(const struct vt_record_type *type, struct vt_rd *rd,
                       void *out)
{
    memset(out, 0, type->size);
    if (type->tag != 0 && vt_rd_u8(rd) != type->tag) {
        return 0;
    }
    for (uint32_t i = 0; i < type->field_count; i++) {
        const struct vt_field_type *f = &type->fields[i];

        if (vt_field_is_present(type, f, out) && !read_field(f, rd, out)) {
            return 0;
        }
    }
    return !rd->failed && (type->is_valid == NULL || type->is_valid(out));
}

/* NOLINTEND(misc-no-recursion) */

int vt_record_take(const struct vt_record_type *type, struct vt_view *list,
                   void *out)
{
    struct vt_rd rd;

    vt_rd_init(&rd, *list);
    if (!read_record(type, &rd, out)) {
        return 0;
    }
    *list = vt_view_of(rd.ptr, rd.left);
    return 1;
}

vt_status vt_record_decode(const struct vt_record_type *type,
                           struct vt_view bytes, void *out)
{
    if (vt_record_take(type, &bytes, out) && bytes.len == 0) {
        return VT_OK;
    }
    memset(out, 0, type->size);
    return VT_E_CORRUPT;
}
