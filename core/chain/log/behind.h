/* SPDX-License-Identifier: Apache-2.0
 *
 * behind.h - the state stores, written behind the log. The index rows of blocks
 * follow at once and without a sync. The state's pages follow when many wait,
 * and a synced checkpoint every few seconds says up to which height all of it
 * is whole. A start replays the log from there. The newest block always waits
 * for the next one: who starts executes it again, and so has the state below
 * it, the only one that a header proves.
 *
 * Keys and values are in README.md. Private to core/chain. One thread, except
 * where said; writes run on the POOL lane, one job at a time.
 */
#ifndef VT_CHAIN_LOG_BEHIND_H
#define VT_CHAIN_LOG_BEHIND_H

#include "chain/log/census.h"
#include "chain/log/pages.h"
#include "chain/statement.h"

struct vt_behind;

/* A failed write halts the chain. The hook `written` follows every write. */
VT_MUST_USE struct vt_behind *vt_behind_new(struct vt_ctx *ctx);
/* No job may be running. */
void vt_behind_free(struct vt_behind *behind);

/* For whoever opens or replaces the state, while no job runs. */
struct vt_pages *vt_behind_pages(struct vt_behind *behind);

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
/* No write starts until the next reset. A new one is paused, too. */
void vt_behind_pause(struct vt_behind *behind);
/* Forgets what waits: the chain goes on from this checkpoint, which has its
 * state. No write may be under way. */
void vt_behind_reset(struct vt_behind *behind,
                     const struct vt_checkpoint *point);
/* Starts a write if one is due and none is under way. */
void vt_behind_flush(struct vt_behind *behind);
/* When the blocks that wait for others become due, or UINT64_MAX. */
uint64_t vt_behind_deadline(const struct vt_behind *behind);
/* Returns the height at which the state and the index rows are durable. A start
 * needs the log only from there on. It is 0 if a store is volatile. */
uint64_t vt_behind_checkpoint(const struct vt_behind *behind);
/* Write all but the newest on the calling thread, and if it is the end of a
 * replay, a checkpoint. Thread: init. */
vt_status vt_behind_write_now(struct vt_behind *behind, int is_end,
                              struct vt_err *err);
int vt_behind_busy(const struct vt_behind *behind);
/* Returns 1 if so much waits that the chain should propose nothing. */
int vt_behind_is_full(const struct vt_behind *behind);

/* Returns VT_OK, or the error of a page that could not be read. That is VT_E_IO
 * also for damage, because opening the chain again may help. */
vt_status vt_behind_read_failure(const struct vt_behind *behind,
                                 struct vt_err *err);
/* Halts the chain after such an error. */
void vt_behind_check_reads(struct vt_behind *behind);
/* If the last run met damage, this verifies the state and its stores. Returns
 * as vt_checkpoint_verify(). Thread: init. */
vt_status vt_behind_check_suspect(struct vt_behind *behind, struct vt_err *err);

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
/* The same from the asset ledger's store alone. Thread: any. */
vt_status vt_behind_stored_timers(const struct vt_store *store, uint64_t height,
                                  struct vt_buf *out);

/* The journal begins at this height at the earliest. */
void vt_behind_skip_postings(struct vt_behind *behind, uint64_t height);
/* As the functions of chain/statement.h. */
vt_status vt_behind_postings(const struct vt_behind *behind, uint64_t height,
                             struct vt_buf *out);
uint64_t vt_behind_first_posted(const struct vt_behind *behind);
vt_status vt_behind_statement(const struct vt_behind *behind,
                              const struct vt_statement_query *query,
                              struct vt_statement *out);
vt_status vt_behind_posted_assets(const struct vt_behind *behind,
                                  const struct vt_address *address,
                                  struct vt_hash after,
                                  struct vt_posted_assets *out);
vt_status vt_behind_posting_path(const struct vt_behind *behind,
                                 uint64_t height, uint64_t blocks,
                                 uint64_t *number,
                                 struct vt_merkle_branch *out);

/* The same from the stores alone. Thread: any. */
vt_status vt_behind_find_stored(const struct vt_store *ledger,
                                const struct vt_hash *id, uint64_t *out_height);

/* Reports the assets that have been held, up to the newest state. */
vt_status vt_behind_census(const struct vt_behind *behind,
                           struct vt_census *census);

/* Deletes the checkpoint, durably, and then all rows but pages. Thread: any. */
vt_status vt_behind_wipe(const struct vt_store *ledger, struct vt_err *err);

#endif
