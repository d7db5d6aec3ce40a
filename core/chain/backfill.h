/* SPDX-License-Identifier: Apache-2.0
 *
 * backfill.h - what a chain offers to the part of a node that finds old blocks
 * (archive/history.h): frames to and from peers, and a way to put blocks back
 * below the beginning of the log. Thread: the chain's, unless said otherwise.
 */
#ifndef VT_CHAIN_BACKFILL_H
#define VT_CHAIN_BACKFILL_H

#include "chain/chain.h"

/* It sees every frame first, and returns 1 if it has dealt with it. */
struct vt_history_port {
    int (*take)(void *ctx, uint32_t peer, const struct vt_frame *frame);
    void *ctx;
};
/* Thread: init. */
void vt_chain_set_port(struct vt_chain *chain, struct vt_history_port port);
/* Returns NULL without a port. Thread: any. */
void *vt_chain_port_context(const struct vt_chain *chain);
/* As world.send. It does nothing while the chain does not work. */
void vt_chain_send(struct vt_chain *chain, uint32_t peer, uint8_t kind,
                   uint32_t klass, struct vt_view payload);

/* What the chain's retention promises and its stores lack. */
struct vt_backfill_need {
    uint64_t height; /* the next block, which is the highest; 0: none */
    uint64_t lowest; /* a retention by time or size may end above it */
    /* Only that block can tell whether the retention reaches it. */
    int is_doubtful;
    int may_change; /* without a snapshot, so ask again */
    /* The chain cannot go on, because all peers have pruned this block. */
    uint64_t blocked_at;
};
void vt_chain_backfill_need(const struct vt_chain *chain,
                            struct vt_backfill_need *out);

/* The caller has verified all of it. */
struct vt_backfill_block {
    const struct vt_block *block;
    struct vt_view seal;
    const struct vt_receipt *receipts;
    const struct vt_view *results;
};

/* Borrowed until `done` is called. */
struct vt_backfill_step {
    const struct vt_backfill_block *blocks; /* consecutive and descending */
    size_t count;
    void (*done)(struct vt_backfill_step *step);
    /* VT_OK; VT_E_STATE while the stores are busy; or a store's failure. */
    vt_status status;
    struct vt_err err;
};
/* Durably stores those of the blocks that are needed. `done` is called once,
 * perhaps before this returns. A failure or a crash loses only this step. */
void vt_chain_backfill(struct vt_chain *chain, struct vt_backfill_step *step);

#endif
