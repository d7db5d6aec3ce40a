/* SPDX-License-Identifier: Apache-2.0
 *
 * rlp.h - Ethereum's recursive-length prefix encoding. The reader is strict, so
 * each value has one encoding. Results borrow from the input, and nothing
 * allocates. Thread: any.
 */
#ifndef VT_ETHEREUM_RLP_H
#define VT_ETHEREUM_RLP_H

#include <vt/types.h>

#define VT_RLP_STRING 0x80u
#define VT_RLP_LIST 0xc0u
#define VT_RLP_HEAD_MAX 9u

/* Reads items in turn. After the first error, every item is empty or zero. */
struct vt_rlp {
    struct vt_view rest;
    int has_failed;
};

/* These return the contents of the next item. */
struct vt_view vt_rlp_string(struct vt_rlp *r);
struct vt_view vt_rlp_list(struct vt_rlp *r);
/* A string of exactly `len` bytes. */
void vt_rlp_fixed(struct vt_rlp *r, uint8_t *out, size_t len);
uint64_t vt_rlp_u64(struct vt_rlp *r);
/* A number, as a big-endian word. */
void vt_rlp_word(struct vt_rlp *r, uint8_t out[32]);

static inline int vt_rlp_has_more(const struct vt_rlp *r)
{
    return !r->has_failed && r->rest.len > 0;
}

static inline int vt_rlp_is_complete(const struct vt_rlp *r)
{
    return !r->has_failed && r->rest.len == 0;
}

/* Counts all bytes in `len`, and stores those that fit into `room`. */
struct vt_rlp_writer {
    uint8_t *bytes;
    size_t room, len;
};

void vt_rlp_put_raw(struct vt_rlp_writer *w, struct vt_view encoded);
/* `kind` is VT_RLP_STRING or VT_RLP_LIST, and `len` that of the contents. */
void vt_rlp_put_head(struct vt_rlp_writer *w, uint32_t kind, size_t len);
void vt_rlp_put_string(struct vt_rlp_writer *w, struct vt_view bytes);
void vt_rlp_put_list(struct vt_rlp_writer *w, struct vt_view contents);
void vt_rlp_put_u64(struct vt_rlp_writer *w, uint64_t number);
void vt_rlp_put_word(struct vt_rlp_writer *w, const uint8_t word[32]);

#endif
