/* SPDX-License-Identifier: Apache-2.0
 *
 * leb.h - takes numbers and bytes off the front of a view. These functions
 * return false if the view does not start with what they are asked for.
 */
#ifndef VT_WASM_LEB_H
#define VT_WASM_LEB_H

#include <vt/types.h>

#include <stdbool.h>

static inline bool take_bytes(struct vt_view *from, uint64_t size,
                              struct vt_view *bytes)
{
    if (size > from->len) {
        return false;
    }
    *bytes = (struct vt_view){from->ptr, (size_t)size};
    if (size > 0) {
        *from = (struct vt_view){from->ptr + size, from->len - (size_t)size};
    }
    return true;
}

/* Unsigned LEB128 of at most `most` bytes, which is below 10. */
static inline bool take_leb(struct vt_view *from, size_t most, uint64_t *number)
{
    struct vt_view byte;

    *number = 0;
    for (size_t i = 0; i < most && take_bytes(from, 1, &byte); i++) {
        *number |= (uint64_t)(*byte.ptr & 0x7f) << 7 * i;
        if (*byte.ptr < 0x80) {
            return true;
        }
    }
    return false;
}

#endif
