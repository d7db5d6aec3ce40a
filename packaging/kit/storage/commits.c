/* SPDX-License-Identifier: Apache-2.0
 *
 * commits.c - bytes of the journal, its numbers little-endian.
 *
 *   commit  length u64, checksum u64, changes
 *   change  space, length of key, length of value plus one (0: the key goes),
 *           each u32; key; value
 */
#define _POSIX_C_SOURCE 200809L /* also with -std=c11 */

#include "commits.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define CHANGE_LEN 12u

static void put_number(uint8_t *p, uint64_t v, int len)
{
    for (int i = 0; i < len; i++) {
        p[i] = (uint8_t)(v >> (8 * i));
    }
}

static uint64_t get_number(const uint8_t *p, int len)
{
    uint64_t v = 0;

    for (int i = len - 1; i >= 0; i--) {
        v = v << 8 | p[i];
    }
    return v;
}

/* FNV-1a of the place and the bytes: no commit is taken for another one. */
static uint64_t checksum(uint64_t place, const uint8_t *p, size_t len)
{
    uint64_t sum = UINT64_C(0xcbf29ce484222325) ^ place;

    for (size_t i = 0; i < len; i++) {
        sum = (sum ^ p[i]) * UINT64_C(0x100000001b3);
    }
    return sum * UINT64_C(0x100000001b3) ^ len;
}

int write_at(int file, const uint8_t *p, size_t len, uint64_t place)
{
    while (len > 0) {
        const ssize_t n = pwrite(file, p, len, (off_t)place);

        if (n < 0 && errno != EINTR) {
            return -1;
        }
        if (n > 0) {
            p += n;
            len -= (size_t)n;
            place += (uint64_t)n;
        }
    }
    return 0;
}

int read_at(int file, uint8_t *p, size_t len, uint64_t place)
{
    while (len > 0) {
        const ssize_t n = pread(file, p, len, (off_t)place);

        if (n == 0 || (n < 0 && errno != EINTR)) {
            return -1;
        }
        if (n > 0) {
            p += n;
            len -= (size_t)n;
            place += (uint64_t)n;
        }
    }
    return 0;
}

/* ---- changes ------------------------------------------------------------- */

vt_status changes_add(struct changes *c, struct key key,
                      const struct vt_view *val)
{
    const size_t val_len = val == NULL ? 0 : val->len;
    const size_t len = CHANGE_LEN + key.bytes.len + val_len;
    uint8_t *p;

    if (c->room - c->len < len) {
        const size_t room = (c->room + len) * 2;

        p = (uint8_t *)realloc(c->ptr, room);
        if (p == NULL) {
            return VT_E_NOMEM;
        }
        c->ptr = p;
        c->room = room;
    }
    p = c->ptr + c->len;
    put_number(p, key.space, 4);
    put_number(p + 4, key.bytes.len, 4);
    put_number(p + 8, val == NULL ? 0 : val_len + 1, 4);
    memcpy(p + CHANGE_LEN, key.bytes.ptr, key.bytes.len);
    if (val_len > 0) {
        memcpy(p + CHANGE_LEN + key.bytes.len, val->ptr, val_len);
    }
    c->len += len;
    return VT_OK;
}

vt_status each_change(const uint8_t *p, size_t len, change_fn fn, void *ctx)
{
    vt_status status = VT_OK;

    while (len > 0 && status == VT_OK) {
        struct key key;
        struct vt_view val;
        size_t val_len;

        if (len < CHANGE_LEN) {
            return VT_E_CORRUPT;
        }
        key.space = (uint32_t)get_number(p, 4);
        key.bytes.ptr = p + CHANGE_LEN;
        key.bytes.len = (size_t)get_number(p + 4, 4);
        val_len = (size_t)get_number(p + 8, 4);
        val.len = val_len > 0 ? val_len - 1 : 0;
        len -= CHANGE_LEN;
        if (key.bytes.len > len || val.len > len - key.bytes.len) {
            return VT_E_CORRUPT;
        }
        val.ptr = key.bytes.ptr + key.bytes.len;
        len -= key.bytes.len + val.len;
        p = val.ptr + val.len;
        status = fn(ctx, key, val_len == 0 ? NULL : &val);
    }
    return status;
}

/* ---- commits ------------------------------------------------------------- */

int write_commit(int file, uint64_t place, const uint8_t *p, size_t len)
{
    uint8_t head[HEAD_LEN];

    put_number(head, len, 8);
    put_number(head + 8, checksum(place, p, len), 8);
    return write_at(file, head, sizeof head, place) != 0 ||
                   write_at(file, p, len, place + HEAD_LEN) != 0
               ? -1
               : 0;
}

vt_status read_commit(int file, uint64_t size, uint64_t place,
                      struct changes *out)
{
    uint8_t head[HEAD_LEN];
    uint64_t len;

    memset(out, 0, sizeof *out);
    if (size - place < HEAD_LEN || read_at(file, head, sizeof head, place)) {
        return VT_E_CORRUPT;
    }
    len = get_number(head, 8);
    if (len > size - place - HEAD_LEN) {
        return VT_E_CORRUPT;
    }
    out->ptr = len < SIZE_MAX ? (uint8_t *)malloc((size_t)len + 1) : NULL;
    if (out->ptr == NULL) {
        return VT_E_NOMEM;
    }
    out->len = (size_t)len;
    if (read_at(file, out->ptr, out->len, place + HEAD_LEN) != 0 ||
        checksum(place, out->ptr, out->len) != get_number(head + 8, 8)) {
        free(out->ptr);
        return VT_E_CORRUPT;
    }
    return VT_OK;
}
