/* SPDX-License-Identifier: Apache-2.0
 *
 * behind.h - the state stores, written behind the log without syncs: entries of
 * the four ledgers, an index of transactions and of blocks, and a mark that
 * says up to which height all of it is whole. Whatever is behind, torn or gone
 * after a crash is made again from the log. The newest block always waits for
 * the next one: who starts executes it again, and so has the state below it,
 * the only one that a header proves.
 *
 * Keys and values are in README.md. Private to core/chain. One thread, except
 * where said; writes run on the POOL lane, one job at a time.
 */
#ifndef VT_CHAIN_LOG_BEHIND_H
#define VT_CHAIN_LOG_BEHIND_H

#include "chain/context.h"

struct vt_behind;

/* A failed write halts the chain. The hook `written` follows every write. */
VT_MUST_USE struct vt_behind *vt_behind_new(struct vt_ctx *ctx);
/* No job may be running. */
void vt_behind_free(struct vt_behind *behind);

/* One executed final block. exec is given (the callee frees), block is
 * referenced. */
struct vt_behind_block {
    struct vt_block *block;
    struct vt_exec *exec;
    const struct vt_receipt *receipts; /* borrowed from exec */
    struct vt_state *state;
    struct vt_hash receipts_root;
    uint64_t txs_total;
};
/* Returns VT_OK, VT_E_NOMEM (exec is freed all the same). */
vt_status vt_behind_add(struct vt_behind *behind,
                        const struct vt_behind_block *done);
/* Forgets what waits: the chain goes on from another state. No write may be
 * under way. */
void vt_behind_reset(struct vt_behind *behind);
/* Start a write when more than the newest waits and none is under way. */
void vt_behind_flush(struct vt_behind *behind);
/* Write all but the newest on the calling thread. Thread: init. */
vt_status vt_behind_write_now(struct vt_behind *behind, struct vt_err *err);
int vt_behind_busy(const struct vt_behind *behind);
/* Blocks not written yet; the chain proposes nothing above the limit. */
size_t vt_behind_backlog(const struct vt_behind *behind);
#define VT_BEHIND_MAX 256u

/* Where a final transaction is; looks at what is not written yet, too. What a
 * contract's run came to is appended to result (may be NULL). Returns VT_OK,
 * VT_E_NOTFOUND, VT_E_CORRUPT, VT_E_IO. */
vt_status vt_behind_find_tx(const struct vt_behind *behind,
                            const struct vt_hash *id, struct vt_tx_status *out,
                            struct vt_buf *result);
/* Height of a final block by id. Returns as vt_behind_find_tx. */
vt_status vt_behind_find_block(const struct vt_behind *behind,
                               const struct vt_hash *id, uint64_t *out_height);

/* As vt_behind_find_tx, from the stores alone. Thread: any. */
vt_status vt_behind_find_stored_tx(const struct vt_store *ledger,
                                   const struct vt_hash *id,
                                   struct vt_tx_status *out,
                                   struct vt_buf *result);

/* As vt_chain_history, with what is not written yet. */
vt_status vt_behind_history(const struct vt_behind *behind,
                            const struct vt_concern *concern,
                            struct vt_history_place before,
                            struct vt_history_row *rows, size_t max,
                            size_t *out_count);

/* As vt_chain_balances, for a block that was added. */
vt_status vt_behind_balances(const struct vt_behind *behind, uint64_t height,
                             struct vt_buf *out);
/* As vt_chain_timers. */
vt_status vt_behind_timers(const struct vt_behind *behind, uint64_t height,
                           struct vt_buf *out);

/* The same from the stores alone. Thread: any. */
vt_status vt_behind_find_stored(const struct vt_store *ledger,
                                const struct vt_hash *id, uint64_t *out_height);

/* Read the stores back. Returns VT_OK with the tip at the mark, whose state the
 * caller unrefs; VT_E_NOTFOUND when nothing whole is there (the caller starts
 * from genesis); VT_E_NOMEM. Thread: init. */
vt_status vt_behind_load(const struct vt_store *ledger, struct vt_tip *out,
                         struct vt_err *err);
/* Empty the stores: what is there is of no use. Thread: init. */
vt_status vt_behind_wipe(const struct vt_store *ledger, struct vt_err *err);
/* The entries of the first state into stores that are empty. There is no mark
 * yet: the first block brings it. Thread: init. */
vt_status vt_behind_seed(const struct vt_store *ledger,
                         const struct vt_state *first, struct vt_err *err);

#endif
