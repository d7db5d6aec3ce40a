/* SPDX-License-Identifier: Apache-2.0
 *
 * stored.h - a chain's final history, for readers that must not occupy the
 * chain's thread. They keep what they need with a hold (retention.h).
 * Thread: any, from vt_chain_open() until vt_chain_free().
 */
#ifndef VT_CHAIN_STORED_H
#define VT_CHAIN_STORED_H

#include "chain/chain.h"

/* A final block with a reference, or else NULL. Its seal is appended to `seal`,
 * which may be NULL. Returns VT_OK, VT_E_NOTFOUND, VT_E_CORRUPT, VT_E_IO or
 * VT_E_NOMEM. */
vt_status vt_stored_block(const struct vt_chain *chain, uint64_t height,
                          struct vt_block **out, struct vt_buf *seal,
                          struct vt_err *err);
/* Returns VT_OK once a block's receipts are in the state store, which is after
 * the next block; VT_E_NOTFOUND before that; or the store's error. */
vt_status vt_stored_has_receipts(const struct vt_chain *chain,
                                 const struct vt_hash *block_id);
/* Such a receipt. What vt_chain_run_result gives is appended to `result`.
 * Returns as vt_stored_block. */
vt_status vt_stored_receipt(const struct vt_chain *chain,
                            const struct vt_hash *tx_id, struct vt_receipt *out,
                            struct vt_buf *result);
/* What the execution of a block yields besides its receipts. */
enum vt_block_effect {
    VT_BLOCK_TIMERS = 1,   /* as vt_chain_timers gives them */
    VT_BLOCK_POSTINGS = 2, /* as vt_chain_postings */
    VT_BLOCK_BALANCES = 4, /* as vt_chain_balances */
    VT_BLOCK_EFFECTS = 7
};
/* Returns the set of those that this node keeps of a final block. */
uint32_t vt_stored_effects(const struct vt_chain *chain, uint64_t height);
/* Appends one of a block that has its receipts. It counts only if it is in that
 * set afterwards. Returns VT_OK, VT_E_CORRUPT, VT_E_IO or VT_E_NOMEM. */
vt_status vt_stored_effect(const struct vt_chain *chain, uint64_t height,
                           enum vt_block_effect effect, struct vt_buf *out);
/* Checks the full seal of a block that is known to be final. Returns VT_OK,
 * VT_E_CORRUPT, or what the consensus plugin could not do. */
vt_status vt_stored_check_seal(struct vt_chain *chain,
                               const struct vt_block *block,
                               struct vt_view seal, struct vt_err *err);
/* As vt_chain_short_seal. */
vt_status vt_stored_short_seal(struct vt_chain *chain,
                               const struct vt_block *block,
                               struct vt_view seal, struct vt_buf *out);
/* Executes the transactions of a final block by the rules of its epoch. The
 * caller finishes *out, and frees it in any case. Returns as vt_exec_tx. */
vt_status vt_stored_execute(struct vt_chain *chain,
                            const struct vt_block *block,
                            struct vt_state *parent, int64_t parent_time_ms,
                            struct vt_exec **out);
/* The rules and the facts with which a final block ran, but for its parent's
 * time. Returns VT_OK, VT_E_CORRUPT, or the consensus plugin's error. */
vt_status vt_stored_context(struct vt_chain *chain,
                            const struct vt_header *header,
                            const struct vt_rules **rules,
                            struct vt_exec_block *out);
/* Runs a reader on the pool, as vt_world_ops.run does. Also returns VT_E_STATE
 * while the chain changes its epoch or stops. Thread: the chain's. */
vt_status vt_stored_run(struct vt_chain *chain, struct vt_job *job,
                        void (*fn)(struct vt_job *job),
                        void (*finish)(struct vt_job *job));
/* Makes vt_chain_open() check only the newest MiB of the log, unless
 * `log_check` is 0. The rest follows once the chain runs, and damage then halts
 * it. Thread: the one that opens the chain, before it does. */
void vt_stored_defer_log_check(struct vt_chain *chain);
/* The highest block that this subchain's parent has accepted, or 0. */
uint64_t vt_stored_attested_height(const struct vt_chain *chain);

/* Gives the id of the final block at a height. */
typedef vt_status vt_stored_id_fn(void *ctx, uint64_t height,
                                  struct vt_hash *out, struct vt_err *err);
/* Teaches a chain whose log is behind the epochs up to this one, from a state
 * that has them. The chain must never be started afterwards. Returns VT_OK, or
 * a failure that err explains. Thread: the only one that uses the chain. */
vt_status vt_stored_learn_epochs(struct vt_chain *chain,
                                 const struct vt_state *state, uint64_t epoch,
                                 vt_stored_id_fn *find_id, void *ctx,
                                 struct vt_err *err);

#endif
