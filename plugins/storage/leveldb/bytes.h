/* SPDX-License-Identifier: Apache-2.0
 *
 * bytes.h - growing buffers, little-endian numbers and the order of keys.
 */
#ifndef LEVELDB_BYTES_H
#define LEVELDB_BYTES_H

#include <vt/types.h>

#include "../common/buffer.h"

#include <stdlib.h>
#include <string.h>

static inline void ldb_put_number(uint8_t *p, uint64_t v, int bytes)
{
    for (int i = 0; i < bytes; i++) {
        p[i] = (uint8_t)(v >> (8 * i));
    }
}

static inline uint64_t ldb_get_number(const uint8_t *p, int bytes)
{
    uint64_t v = 0;

    for (int i = 0; i < bytes; i++) {
        v |= (uint64_t)p[i] << (8 * i);
    }
    return v;
}

static inline uint32_t ldb_get_u32(const uint8_t *p)
{
    return (uint32_t)p[0] | (uint32_t)p[1] << 8 | (uint32_t)p[2] << 16 |
           (uint32_t)p[3] << 24;
}

static inline struct vt_view ldb_view(const void *bytes, size_t len)
{
    return (struct vt_view){bytes, len};
}

/* Searches compare short keys so often that the call of memcmp would count. */
static inline int ldb_compare(struct vt_view a, struct vt_view b)
{
    const size_t common = a.len < b.len ? a.len : b.len;
    size_t at = 0;

    while (at + 8 <= common && memcmp(a.ptr + at, b.ptr + at, 8) == 0) {
        at += 8;
    }
    while (at < common && a.ptr[at] == b.ptr[at]) {
        at++;
    }
    return at < common ? a.ptr[at] - b.ptr[at]
                       : (a.len > b.len) - (a.len < b.len);
}

#endif
