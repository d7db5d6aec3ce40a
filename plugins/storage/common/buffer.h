/* SPDX-License-Identifier: Apache-2.0
 *
 * buffer.h - a growing array of bytes. Thread: one at a time for each buffer.
 */
#ifndef STORAGE_COMMON_BUFFER_H
#define STORAGE_COMMON_BUFFER_H

#include <stdint.h>
#include <stdlib.h>

/* All zeros is an empty buffer. Its owner frees `data`. */
struct storage_buf {
    uint8_t *data;
    size_t len, capacity;
};

/* Returns the added bytes, which are not cleared, or NULL without memory. */
static inline uint8_t *storage_buf_grow(struct storage_buf *b, size_t more)
{
    if (b->data == NULL || more > b->capacity - b->len) {
        const size_t capacity = 2 * b->len + more + 1;
        uint8_t *data = realloc(b->data, capacity);

        if (data == NULL) {
            return NULL;
        }
        b->data = data;
        b->capacity = capacity;
    }
    b->len += more;
    return b->data + b->len - more;
}

#endif
