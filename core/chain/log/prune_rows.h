/* SPDX-License-Identifier: Apache-2.0
 *
 * prune_rows.h - deletes the receipts and index rows of old blocks from the
 * state store, each when the retention of its ledger is over. The progress is
 * stored in the same commit. Private to core/chain.
 */
#ifndef VT_CHAIN_LOG_PRUNE_ROWS_H
#define VT_CHAIN_LOG_PRUNE_ROWS_H

#include "chain/chain.h"
#include "chain/log/holds.h"
#include "chain/log/logstore.h"

/* What a retention judges a block by. */
struct vt_block_measure {
    uint64_t height;
    int64_t time_ms;
    uint64_t bytes; /* with its seal */
};

struct vt_ledger_progress {
    uint64_t from; /* the rows of lower blocks are gone */
    /* With a retention by size: the bytes of the blocks in [from, counted). */
    uint64_t counted, bytes;
    int64_t oldest_ms; /* block `from` is not older; not stored */
    /* The newest block that was found to be too old, if there was one. */
    struct vt_block_measure edge;
    /* As in retention.h at the last backfill; 0 if there was none. */
    uint64_t executed_from;
};

struct vt_prune_rows {
    const struct vt_chain_args *args;
    struct vt_holds *holds;
    struct vt_ledger_progress ledgers[VT_LEDGER_COUNT];
    int is_synced; /* a power loss cannot take this progress back */
    /* The newest block, from which retention counts back. */
    uint64_t tip_height;
    int64_t tip_ms;
    /* What the last step came to. */
    const char *held_by; /* NULL: nothing */
    uint64_t held_at;
    int has_more; /* it ended at its limit */
};

/* Reads the progress, which is at least first_height, and tells the holds.
 * Returns VT_OK, VT_E_CORRUPT, VT_E_IO. Thread: any. */
vt_status vt_prune_rows_open(struct vt_prune_rows *rows, uint64_t first_height,
                             uint64_t base_height, struct vt_err *err);
void vt_prune_rows_put_progress(struct vt_writer *w,
                                const struct vt_prune_rows *rows);
/* Returns 1 if a backfill has put rows into these stores. */
int vt_prune_rows_were_filled(const struct vt_prune_rows *rows);
/* Starts again at a snapshot, in stores that were emptied for it. */
void vt_prune_rows_reset(struct vt_prune_rows *rows, uint64_t first_height);
/* Returns 0 if a step would find nothing to do. */
int vt_prune_rows_is_due(const struct vt_prune_rows *rows);
/* No ledger needs a block below the returned height. */
uint64_t vt_prune_rows_lowest(const struct vt_prune_rows *rows);
/* One bounded step and one synced commit. Nobody else may write to the store
 * meanwhile. A failure changes nothing. Thread: pool. */
vt_status vt_prune_rows_step(struct vt_prune_rows *rows, struct vt_err *err);

#endif
