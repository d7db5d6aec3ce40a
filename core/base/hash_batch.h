/* SPDX-License-Identifier: Apache-2.0
 *
 * hash_batch.h - many independent hashes with one tag, which some processors
 * compute several at a time. The results are those of vt_hash_bytes().
 *
 * A batch belongs to one thread, owns no memory and cannot fail.
 */
#ifndef VT_BASE_HASH_BATCH_H
#define VT_BASE_HASH_BATCH_H

#include "base/hash.h"

#define VT_HASH_BATCH_WIDTH 8u

struct vt_hash_batch {
    const char *tag;
    const struct vt_sha256_vector *vector; /* NULL: nothing waits */
    size_t count;
    struct vt_hash *out[VT_HASH_BATCH_WIDTH];
    uint32_t len[VT_HASH_BATCH_WIDTH];
    _Alignas(32) uint8_t bytes[VT_HASH_BATCH_WIDTH][512]; /* with padding */
};

/* The tag is borrowed. */
void vt_hash_batch_init(struct vt_hash_batch *batch, const char *tag);
/* The input is copied. *out is written at any time up to the next flush. */
void vt_hash_batch_add(struct vt_hash_batch *batch, const void *bytes,
                       size_t len, struct vt_hash *out);
void vt_hash_batch_add_pair(struct vt_hash_batch *batch,
                            const struct vt_hash *left,
                            const struct vt_hash *right, struct vt_hash *out);
/* Writes all results. The batch can then be used again. */
void vt_hash_batch_flush(struct vt_hash_batch *batch);

#endif
