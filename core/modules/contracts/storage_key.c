/* SPDX-License-Identifier: Apache-2.0
 *
 * storage_key.c - typed keys as bytes that sort in the order of their values.
 *
 * A key is the storage's name and its parts, each followed by a zero byte. A
 * part is its canonical text without quotes. An integer is its digits after a
 * byte that is 128 plus their number; for a negative one the byte is 128 minus
 * their number, and each digit is taken from nine.
 */
#include "base/bytes.h"
#include "base/status.h"
#include "modules/contracts/value.h"

#define ZERO_LENGTH 128u
#define KEY_DIGITS_MAX 39u

static int is_integer(const struct vt_type *type)
{
    return type->kind == VT_TYPE_INT32 || type->kind == VT_TYPE_INT ||
           type->kind == VT_TYPE_AMOUNT;
}

static void complement(uint8_t *digits, size_t len)
{
    for (size_t i = 0; i < len; i++) {
        digits[i] = (uint8_t)('0' + '9' - digits[i]);
    }
}

/* Rewrites the canonical value that `out` holds after a spare byte at `start`.
 */
static void encode_part(struct vt_buf *out, size_t start,
                        const struct vt_type *type)
{
    uint8_t *part = out->data + start;
    const size_t quote = part[1] == '"';
    const size_t sign = is_integer(type) && part[1 + quote] == '-';
    const size_t len = out->len - start - 1 - 2 * quote - sign;
    const size_t prefix = is_integer(type) != 0;

    memmove(part + prefix, part + 1 + quote + sign, len);
    if (is_integer(type)) {
        part[0] = (uint8_t)(sign ? ZERO_LENGTH - len : ZERO_LENGTH + len);
        complement(part + 1, sign ? len : 0);
    }
    out->len = start + prefix + len;
}

int vt_check_key(struct vt_checker *c, const struct vt_declaration *storage,
                 const struct vt_token *first, uint32_t count)
{
    /* What is written costs gas, also after a failure. */
    if (count <= storage->count) {
        (void)vt_buf_put(c->out, storage->name.ptr, storage->name.len);
        (void)vt_buf_put_u8(c->out, 0);
    }
    return vt_check_key_parts(c, storage, 0, first, count);
}

int vt_check_key_parts(struct vt_checker *c,
                       const struct vt_declaration *storage, uint32_t done,
                       const struct vt_token *first, uint32_t count)
{
    if (done + count > storage->count) {
        (void)vt_err_set(c->err, VT_E_INVALID,
                         "a key of %.*s has %u parts, but got %u",
                         VT_QUOTE(storage->name), storage->count, done + count);
        return 0;
    }
    for (uint32_t i = done; i < done + count;
         i++, first = vt_token_next(first)) {
        const size_t start = c->out->len;

        (void)vt_buf_put_u8(c->out, 0);
        if (!vt_check_value(c, storage->members[i].type, first)) {
            (void)vt_err_wrap(c->err, "key of %.*s", VT_QUOTE(storage->name));
            return 0;
        }
        encode_part(c->out, start, storage->members[i].type);
        (void)vt_buf_put_u8(c->out, 0);
    }
    return 1;
}

static int decode_integer(const struct vt_type *type, struct vt_view part,
                          struct vt_buf *out)
{
    const size_t len = part.len - 1;
    uint8_t digits[KEY_DIGITS_MAX];
    int is_negative;

    if (part.len < 2 || len > sizeof digits) {
        return 0;
    }
    is_negative = part.ptr[0] == ZERO_LENGTH - len;
    memcpy(digits, part.ptr + 1, len);
    complement(digits, is_negative ? len : 0);
    for (size_t i = 0; i < len; i++) {
        if (digits[i] < '0' || digits[i] > '9') {
            return 0;
        }
    }
    vt_put_json_digits(out, type->kind, is_negative, vt_view_of(digits, len));
    return is_negative || part.ptr[0] == ZERO_LENGTH + len;
}

static int decode_part(const struct vt_type *type, struct vt_view part,
                       struct vt_buf *out)
{
    const size_t quote = type->kind != VT_TYPE_BOOL;

    if (is_integer(type)) {
        return decode_integer(type, part, out);
    }
    (void)vt_buf_put(out, "\"", quote);
    (void)vt_buf_put(out, part.ptr, part.len);
    (void)vt_buf_put(out, "\"", quote);
    /* UTF-8 never starts with the length byte of a positive integer. */
    return quote ? part.len == 0 || (part.ptr[0] & 0xc0) != ZERO_LENGTH
                 : vt_view_eq(part, vt_view_str("true")) ||
                       vt_view_eq(part, vt_view_str("false"));
}

int vt_storage_key_decode(const struct vt_declaration *storage,
                          struct vt_view key, struct vt_buf *out)
{
    size_t at = storage->name.len + 1;

    for (uint32_t i = 0; i < storage->count; i++) {
        const uint8_t *end =
            at < key.len ? memchr(key.ptr + at, 0, key.len - at) : NULL;
        const size_t len = end == NULL ? 0 : (size_t)(end - key.ptr) - at;

        if (end == NULL || !decode_part(storage->members[i].type,
                                        vt_view_of(key.ptr + at, len), out)) {
            return 0;
        }
        vt_put_literal(out, ",");
        at += len + 1;
    }
    return at == key.len;
}
