/* SPDX-License-Identifier: Apache-2.0
 *
 * pages.h - the pages of the state in the stores of their ledgers.
 *
 * Only a checkpoint is synced, and the asset ledger's store, which has its
 * record, comes last. Nothing that the last checkpoint uses is changed before
 * the next one is durable. So a crash may end the writes of each store at any
 * commit, and a start only has to delete what is newer than the checkpoint.
 *
 * Private to core/chain. Thread: any, one at a time, while nobody else writes
 * to these stores.
 */
#ifndef VT_CHAIN_LOG_PAGES_H
#define VT_CHAIN_LOG_PAGES_H

#include "chain/log/checkpoint.h"

/* The row of dead pages at which a sweep goes on. Holder 0 is its end. */
struct vt_sweep {
    uint64_t holder, first;
};

/* The owner sets the first three members, and must not move it while it is
 * open. */
struct vt_pages {
    const struct vt_store *ledger; /* all four; borrowed */
    uint64_t cache_bytes;
    /* Bytes of dead pages that may stay for each entry of the state. With 0
     * they are deleted as soon as possible. */
    uint32_t slack_per_entry;
    struct vt_pager *pager; /* NULL while closed */
    struct vt_sweep sweeps[VT_LEDGER_COUNT];
};

/* Opens the pager at a checkpoint that was read, and puts a reference to its
 * state into tip.state. It writes nothing and reads only the four root pages.
 * Returns VT_OK; VT_E_CORRUPT, VT_E_IO, VT_E_NOMEM, and then it stays closed.
 */
vt_status vt_pages_open(struct vt_pages *pages, struct vt_checkpoint *point,
                        struct vt_err *err);
/* Deletes what a run wrote after its last checkpoint. Follows vt_pages_open()
 * before the first write. */
vt_status vt_pages_roll_back(struct vt_pages *pages, struct vt_err *err);
/* Deletes all pages, and opens the pager with an empty state. The caller has
 * removed the checkpoint. */
vt_status vt_pages_create(struct vt_pages *pages, struct vt_err *err);
void vt_pages_close(struct vt_pages *pages);

/* Writes what waits up to tip.state, which is accepted, and deletes some dead
 * pages. With VT_WRITE_CHECKPOINT the point becomes the checkpoint. */
vt_status vt_pages_write(struct vt_pages *pages,
                         const struct vt_checkpoint *point,
                         enum vt_batch_scope scope, struct vt_err *err);

#endif
