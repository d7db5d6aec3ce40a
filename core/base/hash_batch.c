/* SPDX-License-Identifier: Apache-2.0
 *
 * hash_batch.c - see hash_batch.h.
 */
#include "base/hash_batch.h"

#include "base/bytes.h"
#include "base/sha256_vector.h"

void vt_hash_batch_init(struct vt_hash_batch *batch, const char *tag)
{
    batch->tag = tag;
    batch->vector = vt_sha256_vector_at(0);
    batch->count = 0;
}

/* Returns the place for a message, with the padding already behind it. */
static inline uint8_t *reserve(struct vt_hash_batch *batch, uint32_t len,
                               struct vt_hash *out)
{
    const size_t padded = (size_t)vt_hash_blocks_of(len) * 64;
    uint8_t *bytes;

    if (batch->count == VT_HASH_BATCH_WIDTH) {
        vt_hash_batch_flush(batch);
    }
    batch->len[batch->count] = len;
    batch->out[batch->count] = out;
    bytes = batch->bytes[batch->count++];
    /* Two fixed sizes cover the padding, which has 9 to 72 bytes. */
    memset(bytes + padded - 64, 0, 64);
    vt_put_u64(bytes + len, 0x80);
    vt_put_u64be(bytes + padded - 8, 8 * (64 + (uint64_t)len));
    return bytes;
}

void vt_hash_batch_add(struct vt_hash_batch *batch, const void *bytes,
                       size_t len, struct vt_hash *out)
{
    if (batch->vector == NULL || len == 0 ||
        len > sizeof batch->bytes[0] - VT_SHA256_PADDING_MIN) {
        vt_hash_bytes(batch->tag, bytes, len, out);
    } else {
        /* Unlike a bounded memcpy(), this stays a call of the library. */
        memmove(reserve(batch, (uint32_t)len, out), bytes, len);
    }
}

void vt_hash_batch_add_pair(struct vt_hash_batch *batch,
                            const struct vt_hash *left,
                            const struct vt_hash *right, struct vt_hash *out)
{
    uint8_t *both;

    if (batch->vector == NULL) {
        vt_hash_pair(batch->tag, left, right, out);
        return;
    }
    both = reserve(batch, 64, out);
    memcpy(both, left->b, 32);
    memcpy(both + 32, right->b, 32);
}

void vt_hash_batch_flush(struct vt_hash_batch *batch)
{
    if (batch->count > 0 && batch->count >= batch->vector->count_min) {
        uint32_t start[8];
        size_t blocks = 0;

        for (size_t i = 0; i < batch->count; i++) {
            blocks += vt_hash_blocks_of(batch->len[i]);
        }
        vt_hash_begin_blocks(batch->tag, blocks, start);
        batch->vector->run(start, batch);
    } else {
        for (size_t i = 0; i < batch->count; i++) {
            vt_hash_bytes(batch->tag, batch->bytes[i], batch->len[i],
                          batch->out[i]);
        }
    }
    batch->count = 0;
}
