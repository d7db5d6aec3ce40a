/* SPDX-License-Identifier: Apache-2.0
 *
 * record.h - a final block with its seal and receipts, as a segment holds it.
 * Thread: any.
 */
#ifndef VT_ARCHIVE_RECORD_H
#define VT_ARCHIVE_RECORD_H

#include "ledger/ledger.h"

/* It owns all its members. A zeroed one is empty. */
struct vt_archived {
    struct vt_block *block;
    struct vt_view seal;
    struct vt_receipt *receipts; /* one for each transaction */
    struct vt_view *results;     /* the same; see vt_chain_run_result */
    uint8_t *bytes;              /* behind the views */
};

/* A record is a block and its seal, followed by a receipt for each transaction.
 * Failures stay in out->failed. */
void vt_archived_put_block(struct vt_buf *out, const struct vt_block *block,
                           struct vt_view seal);
void vt_archived_put_receipt(struct vt_buf *out,
                             const struct vt_receipt *receipt,
                             struct vt_view result);
/* Copies what it needs. Returns VT_OK, or VT_E_CORRUPT or VT_E_NOMEM with `out`
 * empty. */
vt_status vt_archived_decode(struct vt_view record, struct vt_archived *out,
                             struct vt_err *err);
void vt_archived_fini(struct vt_archived *archived);

/* The cost of executing a block again, in bytes of transfers. */
uint64_t vt_replay_work(const struct vt_block *block,
                        const struct vt_receipt *receipts);

#endif
