/* SPDX-License-Identifier: Apache-2.0
 *
 * backfill_rows.h - the reverse of prune_rows.h and prune_log.h: puts the rows
 * and blocks back that a retention promises. Private to core/chain.
 */
#ifndef VT_CHAIN_LOG_BACKFILL_ROWS_H
#define VT_CHAIN_LOG_BACKFILL_ROWS_H

#include "chain/backfill.h"
#include "chain/log/prune_rows.h"

/* `rows` names the tip. Thread: any, while nobody changes `rows`. */
void vt_backfill_find_need(const struct vt_prune_rows *rows,
                           uint64_t first_height, struct vt_backfill_need *out);

/* One step. Nobody else may write to the store of its current half. */
struct vt_backfill {
    struct vt_backfill_step *step;
    struct vt_prune_rows rows;          /* a copy, which it moves */
    int has_rows;                       /* some ledger has taken a block */
    uint64_t first_height, base_height; /* of the log; it moves these, too */
};
/* The rows come first, because a start ignores those below the log's first
 * block. Each half is one synced commit, and sets the step's status. */
void vt_backfill_put_rows(struct vt_backfill *fill);
void vt_backfill_put_blocks(struct vt_backfill *fill);

#endif
