/* SPDX-License-Identifier: Apache-2.0
 *
 * sha256_vector.h - SHA-256 of several messages at once, for which OpenSSL
 * exports no function. Private to core/base and its tests.
 * Thread: any. Nothing here can fail.
 */
#ifndef VT_BASE_SHA256_VECTOR_H
#define VT_BASE_SHA256_VECTOR_H

#include "base/hash_batch.h"

#define VT_SHA256_PADDING_MIN 9u /* bytes that are appended to a message */

static inline uint32_t vt_hash_blocks_of(uint32_t len)
{
    return (len + VT_SHA256_PADDING_MIN + 63) / 64;
}

struct vt_sha256_vector {
    /* Hashes the batch's padded messages from this state on, and writes their
     * results. */
    void (*run)(const uint32_t start[8], const struct vt_hash_batch *batch);
    unsigned count_min; /* Fewer messages are faster one by one. */
};

/* Returns what this processor can run, fastest first, and then NULL. */
const struct vt_sha256_vector *vt_sha256_vector_at(unsigned index);

/* Gets the state after the tag's block, and adds to vt_hash_block_count(). */
void vt_hash_begin_blocks(const char *tag, size_t blocks, uint32_t out[8]);

#endif
