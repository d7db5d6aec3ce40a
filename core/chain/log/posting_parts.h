/* SPDX-License-Identifier: Apache-2.0
 *
 * posting_parts.h - the stored form of a block's postings: parts that can each
 * be read alone. A store that compacts writes every byte several times, so a
 * part leaves out repeated addresses. README.md has the bytes.
 *
 * Private to core/chain. Arguments are borrowed. Thread: any.
 */
#ifndef VT_CHAIN_LOG_POSTING_PARTS_H
#define VT_CHAIN_LOG_POSTING_PARTS_H

#include "ledger/posting.h"

/* A statement reads a part for each entry, so a part is about as large as what
 * a store reads at once. */
#define VT_PART_POSTINGS 64u
/* A posting gains at most an id. The encoder also writes up to 16 bytes past
 * the end. */
#define VT_PART_MAX (VT_PART_POSTINGS * (VT_POSTING_MAX + VT_HASH_LEN) + 16u)

/* Takes the next part from a list, and returns its length, or 0 at the end.
 * Unless `txs` is NULL, it has the block's transactions, whose ids are stored.
 */
size_t vt_part_encode(struct vt_view *list, const struct vt_tx *txs,
                      uint8_t out[VT_PART_MAX]);

struct vt_part_reader {
    struct vt_rd rd;
    uint32_t count;            /* read so far */
    struct vt_posting posting; /* the last of them; it borrows from the part */
    const uint8_t *tx; /* its id; NULL if it has none, or none is stored */
    const uint8_t *addresses[2 * VT_PART_POSTINGS];
    uint32_t address_count;
};
void vt_part_open(struct vt_part_reader *reader, struct vt_view part);
/* Returns 0 at the end, and then rd.failed says if the part is malformed. */
int vt_part_next(struct vt_part_reader *reader);

#endif
