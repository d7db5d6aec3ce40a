/* SPDX-License-Identifier: Apache-2.0
 *
 * pipeline.h - the part of a chain that takes a block from its bytes, or from
 * the mempool, to a verdict, a state and the tip. Private to core/chain. One
 * thread.
 */
#ifndef VT_CHAIN_PIPELINE_PIPELINE_H
#define VT_CHAIN_PIPELINE_PIPELINE_H

#include "chain/mempool/intake.h"
#include "chain/pipeline/window.h"
#include "chain/timestamps.h"

#define VT_BATCHES_RETIRED 128u
#define VT_RECENT_BLOCKS 64u

/* Members whose blocks have another state than this node computed. */
struct vt_divergence {
    uint64_t height; /* of the blocks it is about */
    uint64_t weight; /* of those who made them */
    uint64_t told_height;
    uint8_t members[VT_MEMBERS_MAX / 8u];
};

struct vt_pipeline {
    struct vt_ctx *ctx;
    const struct vt_disk *disk;
    const struct vt_epochs *epochs;
    struct vt_engine *engine;
    struct vt_intake *intake;
    struct vt_blocks blocks;
    uint64_t head_height; /* tentative; the tip's, or above it */
    struct vt_hash head_id;
    struct vt_list decided; /* in height order */
    uint64_t decided_height;
    struct vt_list builds; /* wait for their parent or for room */
    size_t build_count;
    struct vt_list running_builds;
    struct vt_block *recent[VT_RECENT_BLOCKS];  /* by height */
    struct vt_hash retired[VT_BATCHES_RETIRED]; /* the newest ones given up */
    uint64_t retired_count;
    struct vt_divergence divergence;
    struct vt_skewed_proposal skewed;
    struct vt_call_window window;
    uint64_t window_shut_ns; /* until when no batch is tried, or 0 */
};

/* ---- check.c: from HAVE to EXECUTED -------------------------------------- */
/* The engine, sync or a decision wants this block checked. */
void vt_check_want(struct vt_pipeline *pipe, struct vt_candidate *c);
/* It is good: whoever asked is told. */
void vt_check_good(struct vt_pipeline *pipe, struct vt_candidate *c);
/* A block was executed or became the tip: those on top of it can go on. */
void vt_check_children(struct vt_pipeline *pipe, const struct vt_hash *parent);
/* c is GOOD with an exec inside: make its version of the state. */
void vt_check_finish(struct vt_pipeline *pipe, struct vt_candidate *c);
/* State after block id with its height, time and receipts root: the tip's or
 * an executed candidate's. Returns 1, or 0 when there is none. */
struct vt_parent {
    uint64_t height;
    int64_t time_ms;
    struct vt_state *state; /* borrowed */
    struct vt_hash receipts_root;
    const struct vt_candidate *bad; /* it, when it was refused */
    int is_known;
};
int vt_check_parent(struct vt_pipeline *pipe, const struct vt_hash *id,
                    struct vt_parent *out);
/* Must a block on this parent wait until the engine knows that its epoch ends
 * below it? */
bool vt_check_awaits_seal(const struct vt_pipeline *pipe,
                          const struct vt_parent *parent);
/* Those of this height that have waited for that can go on. */
void vt_check_height(struct vt_pipeline *pipe, uint64_t height);
/* NULL, or what is wrong with the header or size of a block of this epoch. */
const char *vt_check_fault(const struct vt_pipeline *pipe,
                           const struct vt_block *block,
                           const struct vt_parent *parent, uint64_t epoch);

/* ---- diverge.c: members whose executor came to another state ------------- */
#define VT_WHY_MAX 200u
/* What c's header says about the state below must be what we have. If not, why
 * says what differs, and an alarm is raised. */
int vt_state_fits(struct vt_pipeline *pipe, const struct vt_candidate *c,
                  const struct vt_parent *parent, char why[VT_WHY_MAX]);

/* ---- build.c ------------------------------------------------------------- */
void vt_build_want(struct vt_pipeline *pipe, const struct vt_eff_build *build);
/* The block that batches make. */
void vt_build_join(struct vt_pipeline *pipe, const struct vt_eff_join *join);
/* Something a waiting build may need has happened. */
void vt_build_retry(struct vt_pipeline *pipe);
void vt_build_drop_all(struct vt_pipeline *pipe);
/* The bytes that transactions may take in a block or batch with an engine's
 * payload of this length. max_bytes is the engine's own limit, or 0. */
size_t vt_build_room(const struct vt_pipeline *pipe, uint64_t max_bytes,
                     size_t payload_len);
/* Copies ready transactions into one allocation that the caller frees. The
 * limits of a block apply besides the wish. Returns VT_OK or VT_E_NOMEM. */
vt_status vt_build_pick(struct vt_pipeline *pipe, struct vt_mempool_wish wish,
                        struct vt_tx **out, size_t *count);
/* Whether executing them is a short job. How long a contract runs is unknown.
 */
int vt_txs_are_short(const struct vt_tx *txs, size_t count);

/* ---- batch.c: transactions put together outside of the chain ------------- */
void vt_batch_want(struct vt_pipeline *pipe, const struct vt_eff_batch *want);
/* A join has begun to execute this batch, which may be NULL. */
void vt_batch_taken(struct vt_pipeline *pipe, struct vt_candidate *c);
/* That join is executed, and has given each transaction this code. */
void vt_batch_joined(struct vt_pipeline *pipe, const struct vt_exec *exec,
                     const struct vt_tx *txs, const uint32_t *codes,
                     size_t count);

/* ---- commit.c ------------------------------------------------------------ */
/* id is decided for height with this seal; the block is held. */
void vt_commit_decide(struct vt_pipeline *pipe, uint64_t height,
                      const struct vt_hash *id, struct vt_view seal);
/* Returns 1 and the id of a decided block, or 0 if that is not known here. */
int vt_commit_id_at(const struct vt_pipeline *pipe, uint64_t height,
                    struct vt_hash *out);
/* Publish what is durable and executed. */
void vt_commit_publish(struct vt_pipeline *pipe);
/* Forget an undecided block; its transactions wait again. */
void vt_commit_drop(struct vt_pipeline *pipe, struct vt_candidate *c);
/* The engine gave an undecided block up: its transactions wait again. */
void vt_commit_requeue(struct vt_pipeline *pipe, struct vt_candidate *c);
/* Adds a received block; NULL when there is no room. */
struct vt_candidate *vt_commit_have(struct vt_pipeline *pipe,
                                    struct vt_block *block, uint32_t from);
/* A live tentative block: its transactions wait no longer. */
void vt_commit_mark(struct vt_pipeline *pipe, struct vt_candidate *c);
/* Forgets what is decided and not published. Stored bodies stay in the log. */
void vt_commit_drop_all(struct vt_pipeline *pipe);
/* The engine gave a batch up. */
void vt_batch_retire(struct vt_pipeline *pipe, struct vt_candidate *c);
/* Its transactions wait again, unless another live block holds them. */
void vt_commit_unmark(struct vt_pipeline *pipe, struct vt_candidate *c);
/* Bodies that were stored are promised to others and stay; their transactions
 * wait again, here too, because the engine may remember nothing of them. */
void vt_commit_give_back(struct vt_pipeline *pipe);
/* Puts the body into the journal, once. Returns as vt_journal_put(). */
vt_status vt_commit_store(struct vt_pipeline *pipe, struct vt_candidate *c);
/* Decides a block whose seal was checked. Returns 0 when there is no room. */
int vt_commit_synced(struct vt_pipeline *pipe, struct vt_block *block,
                     struct vt_view seal);
/* The next block becomes the tip. The reference of its state is taken. */
void vt_commit_step(struct vt_pipeline *pipe, struct vt_block *block,
                    struct vt_state *state,
                    const struct vt_hash *receipts_root);
/* The same for a tip that was loaded. Its block may be NULL. */
void vt_commit_jump(struct vt_pipeline *pipe, const struct vt_tip *tip,
                    struct vt_block *block);
/* Was this block decided? Looks into the index, too. */
int vt_block_is_final(struct vt_pipeline *pipe, const struct vt_hash *id);
/* From memory only; a new reference or NULL. */
struct vt_block *vt_block_in_memory(struct vt_pipeline *pipe,
                                    const struct vt_hash *id);
/* Returns VT_OK, VT_E_NOMEM. vt_pipeline_fini() follows a failure, too. */
vt_status vt_pipeline_init(struct vt_pipeline *pipe, struct vt_disk *disk,
                           struct vt_engine *engine, struct vt_intake *intake);
void vt_pipeline_fini(struct vt_pipeline *pipe);

/* ---- head.c: engines that announce before they decide -------------------- */
/* decided: height that the engine had decided itself when it said so. Returns
 * 1 when the head has moved. */
int vt_head_move(struct vt_pipeline *pipe, uint64_t height,
                 const struct vt_hash *id, uint64_t decided);

/* ---- timestamps.c -------------------------------------------------------- */
/* Returns 1 if the proposal must wait for this node's clock, and remembers a
 * skewed timestamp. */
int vt_timestamp_is_early(struct vt_pipeline *pipe, uint32_t proposer,
                          int64_t time_ms, int64_t parent_time_ms);
/* Remembers a block from the future as it arrives from its proposer. Plugins
 * with time slots drop such a block without asking the host to check it. */
void vt_timestamp_arrived(struct vt_pipeline *pipe, uint32_t proposer,
                          int64_t time_ms);

#endif
