/* SPDX-License-Identifier: Apache-2.0
 *
 * record.h - a final block with its seal and receipts, as a segment holds it.
 * Thread: any.
 */
#ifndef VT_ARCHIVE_RECORD_H
#define VT_ARCHIVE_RECORD_H

#include "chain/stored.h"

/* It owns all its members. A zeroed one is empty. */
struct vt_archived {
    struct vt_block *block;
    struct vt_view seal;
    struct vt_receipt *receipts; /* one for each transaction */
    struct vt_view *results;     /* the same; see vt_chain_run_result */
    uint32_t effects;            /* enum vt_block_effect: which it has */
    struct vt_view timers, postings, balances;
    uint8_t *bytes; /* behind the views */
};

/* A record is a block and its seal, followed by a receipt for each transaction.
 * Failures stay in out->failed. */
void vt_archived_put_block(struct vt_buf *out, const struct vt_block *block,
                           struct vt_view seal);
void vt_archived_put_receipt(struct vt_buf *out,
                             const struct vt_receipt *receipt,
                             struct vt_view result);
/* A record may end with the effects that `from` has. */
void vt_archived_put_effects(struct vt_buf *out,
                             const struct vt_archived *from);
/* Appends a whole record. */
void vt_archived_encode(const struct vt_archived *from, struct vt_buf *out);
/* Copies what it needs. Returns VT_OK, or VT_E_CORRUPT or VT_E_NOMEM with `out`
 * empty. */
vt_status vt_archived_decode(struct vt_view record, struct vt_archived *out,
                             struct vt_err *err);
void vt_archived_fini(struct vt_archived *archived);

/* Returns VT_OK if the receipts have this root, VT_E_CORRUPT or VT_E_NOMEM. */
vt_status vt_archived_check_receipts(const struct vt_archived *archived,
                                     const struct vt_hash *root);

/* The cost of executing a block again, in bytes of transfers. */
uint64_t vt_replay_work(const struct vt_block *block,
                        const struct vt_receipt *receipts);

#endif
