/* SPDX-License-Identifier: Apache-2.0
 *
 * rlp.c - see rlp.h.
 */
#include "rlp.h"

#include <string.h>

#define SHORT_MAX 55u /* A longer item has its length after the first byte. */

static struct vt_view fail(struct vt_rlp *r)
{
    *r = (struct vt_rlp){.has_failed = 1};
    return r->rest;
}

static struct vt_view take(struct vt_rlp *r, uint64_t len)
{
    const struct vt_view taken = {r->rest.ptr, (size_t)len};

    if (r->has_failed || len > r->rest.len) {
        return fail(r);
    }
    if (len > 0) {
        r->rest.ptr += len;
        r->rest.len -= (size_t)len;
    }
    return taken;
}

static uint64_t number_of(struct vt_view bytes)
{
    uint64_t number = 0;

    for (size_t i = 0; i < bytes.len; i++) {
        number = number << 8 | bytes.ptr[i];
    }
    return number;
}

static struct vt_view take_contents(struct vt_rlp *r, uint32_t kind)
{
    const struct vt_view first = take(r, 1);
    struct vt_view length;
    uint32_t code;

    if (first.len == 0 || (first.ptr[0] & VT_RLP_LIST) != kind) {
        return fail(r);
    }
    code = first.ptr[0] - kind;
    if (code <= SHORT_MAX) {
        return take(r, code);
    }
    length = take(r, code - SHORT_MAX);
    return length.len == 0 || length.ptr[0] == 0 ||
                   number_of(length) <= SHORT_MAX
               ? fail(r)
               : take(r, number_of(length));
}

struct vt_view vt_rlp_string(struct vt_rlp *r)
{
    struct vt_view bytes;

    if (r->rest.len > 0 && r->rest.ptr[0] < VT_RLP_STRING) {
        return take(r, 1);
    }
    bytes = take_contents(r, VT_RLP_STRING);
    return bytes.len == 1 && bytes.ptr[0] < VT_RLP_STRING ? fail(r) : bytes;
}

struct vt_view vt_rlp_list(struct vt_rlp *r)
{
    return take_contents(r, VT_RLP_LIST);
}

static void align_right(struct vt_view bytes, uint8_t *out, size_t len)
{
    memset(out, 0, len);
    if (bytes.len > 0) {
        memcpy(out + len - bytes.len, bytes.ptr, bytes.len);
    }
}

void vt_rlp_fixed(struct vt_rlp *r, uint8_t *out, size_t len)
{
    const struct vt_view bytes = vt_rlp_string(r);

    align_right(bytes.len == len ? bytes : fail(r), out, len);
}

static struct vt_view take_number(struct vt_rlp *r, size_t most)
{
    const struct vt_view bytes = vt_rlp_string(r);

    return bytes.len > most || (bytes.len > 0 && bytes.ptr[0] == 0) ? fail(r)
                                                                    : bytes;
}

uint64_t vt_rlp_u64(struct vt_rlp *r)
{
    return number_of(take_number(r, sizeof(uint64_t)));
}

void vt_rlp_word(struct vt_rlp *r, uint8_t out[32])
{
    align_right(take_number(r, 32), out, 32);
}

/* ---- writing ------------------------------------------------------------- */

void vt_rlp_put_raw(struct vt_rlp_writer *w, struct vt_view encoded)
{
    if (encoded.len > 0 && w->len + encoded.len <= w->room) {
        memcpy(w->bytes + w->len, encoded.ptr, encoded.len);
    }
    w->len += encoded.len;
}

static struct vt_view trimmed(const uint8_t *number, size_t len)
{
    for (; len > 0 && number[0] == 0; len--) {
        number++;
    }
    return (struct vt_view){number, len};
}

static struct vt_view bytes_of(uint64_t number, uint8_t room[8])
{
    for (size_t i = 0; i < 8; i++) {
        room[i] = (uint8_t)(number >> (56 - 8 * i));
    }
    return trimmed(room, 8);
}

void vt_rlp_put_head(struct vt_rlp_writer *w, uint32_t kind, size_t len)
{
    uint8_t room[8];
    const struct vt_view length = bytes_of(len <= SHORT_MAX ? 0 : len, room);
    const uint8_t first =
        (uint8_t)(kind + (len <= SHORT_MAX ? len : SHORT_MAX + length.len));

    vt_rlp_put_raw(w, (struct vt_view){&first, 1});
    vt_rlp_put_raw(w, length);
}

void vt_rlp_put_string(struct vt_rlp_writer *w, struct vt_view bytes)
{
    if (bytes.len != 1 || bytes.ptr[0] >= VT_RLP_STRING) {
        vt_rlp_put_head(w, VT_RLP_STRING, bytes.len);
    }
    vt_rlp_put_raw(w, bytes);
}

void vt_rlp_put_list(struct vt_rlp_writer *w, struct vt_view contents)
{
    vt_rlp_put_head(w, VT_RLP_LIST, contents.len);
    vt_rlp_put_raw(w, contents);
}

void vt_rlp_put_u64(struct vt_rlp_writer *w, uint64_t number)
{
    uint8_t room[8];

    vt_rlp_put_string(w, bytes_of(number, room));
}

void vt_rlp_put_word(struct vt_rlp_writer *w, const uint8_t word[32])
{
    vt_rlp_put_string(w, trimmed(word, 32));
}
