/* SPDX-License-Identifier: Apache-2.0
 *
 * snapshot.h - a state as a whole, for nodes that are far behind: instead of
 * executing all blocks they take over the state below a recent one, proven by
 * its header, which is final by what leads there from the genesis parameters.
 *
 * Serving (snapshot_serve.c): versions of the state are kept for a while, those
 * after every VT_SNAPSHOT_EVERY blocks, the same on all nodes, so that the
 * parts of one may come from several. Taking (snapshot_take.c): offer ->
 * borders of epochs -> two blocks -> parts of the four ledgers, each checked
 * and put into the log when it comes. Landing (snapshot_land.c): stores and log
 * are made anew, the chain goes on from there. Private to core/chain; chain's
 * thread unless said otherwise.
 *
 * A question, VT_FRAME_GET_STATE, has VT_SNAPSHOT_ASK_LEN bytes: u8 what, u8
 * ledger, u64 at, 32 bytes from. An answer, VT_FRAME_STATE, repeats them; what
 * is behind them depends on the question, nothing: it is not here.
 */
#ifndef VT_CHAIN_SYNC_SNAPSHOT_H
#define VT_CHAIN_SYNC_SNAPSHOT_H

#include "chain/log/disk.h"

struct vt_sync;

enum vt_snapshot_what {
    VT_SNAPSHOT_OFFER = 0,   /* u64 height, u64 transactions so far: a word that
                                nothing proves, and that is only shown */
    VT_SNAPSHOT_BORDERS = 1, /* at: first epoch; (var last header, var handoff
                                of the next)... */
    VT_SNAPSHOT_BLOCKS = 2,  /* at: height; var block, var seal, var header of
                                the next, var its seal */
    VT_SNAPSHOT_PART = 3     /* at: height; vt_state_part() */
};
#define VT_SNAPSHOT_ASK_LEN 42u
#define VT_SNAPSHOT_EVERY 256u
#define VT_SNAPSHOTS_MAX 4u
#define VT_BORDERS_MAX (512u << 20)

struct vt_snapshot_ask {
    enum vt_snapshot_what what;
    enum vt_ledger_kind ledger;
    uint64_t at;
    struct vt_hash from;
};
void vt_snapshot_ask_encode(const struct vt_snapshot_ask *ask,
                            uint8_t out[VT_SNAPSHOT_ASK_LEN]);

/* A version of the state that others may ask for. */
struct vt_snapshot {
    uint64_t height;        /* it is after this block; 0: a free place */
    struct vt_state *state; /* a reference */
    uint64_t txs_total;
    uint64_t made_ns;
    uint64_t used_until_ns; /* 0 until a peer asks for it */
};

/* The tip moved: perhaps the state below it is one to keep. */
void vt_snapshot_note(struct vt_sync *sync);
/* The lowest height whose block a peer may need to load a snapshot, or
 * VT_HOLD_NONE. */
uint64_t vt_snapshot_hold(const struct vt_sync *sync);
void vt_snapshot_get(struct vt_sync *sync, uint32_t peer,
                     struct vt_view payload);
void vt_snapshot_fini(struct vt_sync *sync);

struct vt_taking;
/* This far behind, should this node take a state over? Begins it then. Returns
 * 1 while it is under way: blocks are not asked for. */
int vt_taking_tick(struct vt_sync *sync, uint64_t now_ns);
uint64_t vt_taking_deadline(const struct vt_sync *sync);
void vt_taking_answer(struct vt_sync *sync, uint32_t peer,
                      struct vt_view payload);
void vt_taking_free(struct vt_sync *sync);

/* Hands the landing over to the caller, who frees it. */
struct vt_landing *vt_landing_end(struct vt_sync *sync);

#endif
