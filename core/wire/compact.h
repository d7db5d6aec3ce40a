/* SPDX-License-Identifier: Apache-2.0
 *
 * compact.h - a block whose transactions are named by short ids, for a peer
 * that has had them by gossip. README.md has the bytes.
 *
 * The functions keep no state and may run on any thread.
 */
#ifndef VT_WIRE_COMPACT_H
#define VT_WIRE_COMPACT_H

#include "wire/block.h"

/* A short id is the beginning of a transaction's Merkle leaf, which covers the
 * signature too. The header's body root exposes a wrong match. */
#define VT_SHORT_ID_LEN 8u

/* The bytes of a bitmap with one bit for each of `count` transactions. */
#define VT_COMPACT_BITMAP_LEN(count) (((size_t)(count) + 7u) / 8u)

/* The views borrow from the encoded bytes. */
struct vt_compact {
    struct vt_hash id; /* of the block */
    struct vt_header header;
    struct vt_view raw_header;
    struct vt_view included; /* the bitmap of the transactions sent in full */
    struct vt_view items;    /* to be read with vt_compact_next() */
};

/* `included` is a bitmap for the block's transactions, or empty for none.
 * Returns VT_OK, VT_E_INVALID for another bitmap, or the failure of `out`. */
vt_status vt_compact_encode(const struct vt_block *block,
                            struct vt_view included, struct vt_buf *out);
/* Checks the header and the lengths, but not the included transactions. Returns
 * VT_OK, or VT_E_CORRUPT with the cause in err. */
vt_status vt_compact_decode(struct vt_view bytes, struct vt_compact *out,
                            struct vt_err *err);

static inline int vt_compact_includes(struct vt_view bitmap, uint32_t index)
{
    return index / 8 < bitmap.len && (bitmap.ptr[index / 8] >> index % 8 & 1);
}

/* Reads item `index`, a transaction or a short id, from a reader of `items`. */
struct vt_view vt_compact_next(const struct vt_compact *compact,
                               struct vt_rd *rd, uint32_t index);

#endif
