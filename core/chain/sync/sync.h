/* SPDX-License-Identifier: Apache-2.0
 *
 * sync.h - the part of a chain that deals with its peers: where they are,
 * and blocks and snapshots from and for them. Private to core/chain. One
 * thread.
 */
#ifndef VT_CHAIN_SYNC_SYNC_H
#define VT_CHAIN_SYNC_SYNC_H

#include "chain/pipeline/pipeline.h"
#include "chain/sync/snapshot.h"

/* What is known of a peer's history, on this connection. */
struct vt_branch {
    int has_claim; /* it waits to be compared */
    uint64_t claimed_height;
    struct vt_hash claimed_id;
    int agrees;
    uint64_t ask_height;      /* a block that may conflict, or 0 */
    uint64_t compared_height; /* of the last search, or 0 */
    uint64_t rest_until_ns;
    struct vt_fork fork; /* a proven one, or height 0 */
    int is_abandoned;    /* by this node's operator */
};

/* The search for the first block in which a peer differs. */
struct vt_probe {
    uint64_t asked; /* a height; 0: there is no search */
    uint64_t low, high, deadline_ns;
    uint64_t compared_height; /* the peer has this node's block there, or 0 */
    int is_checking;          /* an answer is on the pool */
    struct vt_fork_evidence found;
    int is_conclusive; /* its proof alone stops the chain */
    size_t turn;
};

/* From this rule version on, a status says how many nodes lie between its
 * sender and a quorum. Nodes that cannot run it take that for malformed. */
#define VT_RULES_QUORUM_DISTANCE 4u
/* A distance is 1 for a node that is connected to a quorum, and 0 if a status
 * does not tell. This one stands for no quorum in reach. */
#define VT_DISTANCE_CUT_OFF 8u

#define VT_PEERS_TRACKED 512u
struct vt_peer_state {
    uint32_t id;
    int up;
    uint64_t final_height;
    uint64_t first_height; /* it has said that it pruned the blocks below */
    int has_reported;      /* its height, on this connection */
    uint8_t distance;      /* to a quorum, as it has reported */
    int is_paused,
        was_paused;          /* see rejoin.c; the second: on this connection */
    uint64_t target_height;  /* this node is level with it from there on */
    uint64_t awaited_height; /* a final block that its restore knew of; or 0 */
    int only_presumes;       /* that block, so the claim ends with the link */
    struct vt_branch branch;
};

static inline int vt_peer_is_forked(const struct vt_peer_state *peer)
{
    return peer != NULL && peer->branch.fork.height != 0;
}

struct vt_quorum_view {
    /* This node, and the validators whose reported height it has reached. */
    struct vt_voting_power level;
    uint32_t peers_ahead; /* validators or not */
    _Atomic int is_caught_up;
    uint64_t hold_until_ns; /* waiters are released then at the latest */
    uint64_t poll_at_ns;
    struct vt_list waiters; /* struct vt_catch_up_waiter */
    /* Validators that this node hears of only through other nodes. */
    struct vt_voting_power indirect;
    uint64_t indirect_until_ns;
    uint8_t distance; /* the one that this node reports */
};

struct vt_sync {
    struct vt_ctx *ctx;
    const struct vt_epochs *epochs;
    struct vt_engine *engine;
    struct vt_pipeline *pipe;
    struct vt_peer_state peers[VT_PEERS_TRACKED];
    size_t peer_count;
    struct vt_quorum_view quorum;
    struct vt_list fetches; /* bodies asked for */
    size_t fetch_count;
    struct vt_list parked;   /* messages that wait for their compact blocks */
    uint64_t refused_height; /* of the last recovery that was warned about */
    uint32_t decoding;       /* blocks being decoded */
    struct vt_snapshot snapshots[VT_SNAPSHOTS_MAX];
    int64_t snapshot_due_ms;    /* the block time when one was last due, or 0 */
    uint32_t snapshots_served;  /* answers being made */
    struct vt_taking *taking;   /* NULL: no state is being taken over */
    uint32_t taking_attempts;   /* so far */
    struct vt_landing *landing; /* one that was */
    struct vt_probe probe;
    int has_met_fork;     /* some peer has, or had, another history */
    int64_t abandoned_ms; /* see vt_chain_recall_conflict */
    /* Catching up with the others. */
    uint64_t wanted;  /* highest height somebody claims or the engine wants */
    size_t next_peer; /* whose turn it is to be asked */
    uint32_t asked;   /* peer with a request under way, or VT_PEER_NONE */
    uint64_t asked_first;
    uint64_t retry_at_ns;
    uint64_t stalled_since_ns; /* behind without progress since */
    uint64_t stalled_height;
    uint64_t status_at_ns; /* next time to tell the others where we are */
    uint64_t told_height;
    /* Every peer that is ahead has pruned this height, since then; or 0. */
    uint64_t pruned_height, pruned_since_ns;
    uint64_t blocked_height; /* the same, if no snapshot may skip it */
    uint32_t serving;        /* jobs that read blocks for peers */
    int is_taking;           /* an answer is being checked */
};

/* ---- sync.c -------------------------------------------------------------- */
void vt_sync_status(struct vt_sync *sync, uint32_t peer,
                    struct vt_view payload);
void vt_sync_get_blocks(struct vt_sync *sync, uint32_t peer,
                        struct vt_view payload);
void vt_sync_blocks(struct vt_sync *sync, uint32_t peer,
                    struct vt_view payload);
/* Somebody knows of a final block at this height. */
void vt_sync_want(struct vt_sync *sync, uint64_t height, uint32_t peer);
void vt_sync_peer(struct vt_sync *sync, uint32_t peer, int up);
/* Asks all peers for their heights. */
void vt_sync_poll(struct vt_sync *sync);
/* Sends the status to the peers that are no validators. */
void vt_sync_tell_observers(struct vt_sync *sync);
void vt_sync_tick(struct vt_sync *sync, uint64_t now_ns);
/* One that says it is ahead, each in its turn; VT_PEER_NONE. */
uint32_t vt_sync_next_peer(struct vt_sync *sync);
/* Whether only a snapshot can help, because the peers have pruned. */
int vt_sync_is_cut_off(const struct vt_sync *sync);
uint64_t vt_sync_deadline(const struct vt_sync *sync);
void vt_sync_init(struct vt_sync *sync, struct vt_pipeline *pipe);
/* NULL when the peer is not tracked. */
struct vt_peer_state *vt_peer_get(struct vt_sync *sync, uint32_t id);
/* Notes a link's state. Returns 0 when the peer is not tracked. */
int vt_peer_set(struct vt_sync *sync, uint32_t peer, int up);
void vt_peer_forget(struct vt_sync *sync, uint32_t peer);

/* A halted chain shows its side of a fork, so that the other one notices. */
void vt_sync_show_fork(struct vt_sync *sync, uint32_t peer,
                       const struct vt_fork *fork);
/* After a fork or an alarm it takes only the frames that compare histories. */
void vt_sync_halted_frame(struct vt_sync *sync, uint32_t peer,
                          const struct vt_frame *frame);

/* ---- branches.c: peers with another history ------------------------------ */
/* The peer's newest block, before `has_reported` is set. A zero id says
 * nothing. */
void vt_branch_claim(struct vt_sync *sync, struct vt_peer_state *peer,
                     uint64_t height, const struct vt_hash *id);
/* Whether a block that the peer has sent stands on this node's history. */
int vt_branch_continues(struct vt_sync *sync, uint32_t from, uint64_t height,
                        const struct vt_hash *parent);
/* Returns 1 if this frame of blocks answers the search. */
int vt_branch_take(struct vt_sync *sync, uint32_t peer, struct vt_view payload);
void vt_branches_tick(struct vt_sync *sync, uint64_t now_ns);
uint64_t vt_branches_deadline(const struct vt_sync *sync);

/* ---- fetch.c ------------------------------------------------------------- */
void vt_fetch_want(struct vt_sync *sync, const struct vt_eff_fetch *fetch);
/* The block arrived by whatever way. */
void vt_fetch_arrived(struct vt_sync *sync, const struct vt_candidate *c);
void vt_fetch_get_body(struct vt_sync *sync, uint32_t peer,
                       struct vt_view payload);
void vt_fetch_body(struct vt_sync *sync, uint32_t peer, struct vt_view payload);
void vt_fetch_tick(struct vt_sync *sync, uint64_t now_ns);
uint64_t vt_fetch_deadline(const struct vt_sync *sync);
/* Forgets all that is asked for, parked messages included. */
void vt_fetch_drop_all(struct vt_sync *sync);

/* ---- compact.c ----------------------------------------------------------- */
/* Sends an engine's message with `block` attached, which may be NULL. */
void vt_compact_send(struct vt_sync *sync, const struct vt_eff_send *send,
                     const struct vt_block *block);
/* A validator's message with a compact block that is not held yet. */
void vt_compact_take(struct vt_sync *sync, uint32_t peer,
                     const struct vt_consensus_msg *msg);
void vt_compact_get_txs(struct vt_sync *sync, uint32_t peer,
                        struct vt_view payload);
void vt_compact_block_txs(struct vt_sync *sync, uint32_t peer,
                          struct vt_view payload);
/* The block is held now: the engine gets the messages that waited for it. */
void vt_compact_arrived(struct vt_sync *sync, const struct vt_hash *id);
/* When the peer was last asked to complete the block; UINT64_MAX if not. */
uint64_t vt_compact_asked_ns(const struct vt_sync *sync, uint32_t peer,
                             const struct vt_hash *id);
void vt_compact_drop_all(struct vt_sync *sync);

/* ---- frames.c: decode large frames on the pool, small ones at once ------- */
void vt_frames_consensus(struct vt_sync *sync, uint32_t peer,
                         const struct vt_frame *frame);
/* A body that was asked for. */
void vt_frames_body(struct vt_sync *sync, uint32_t peer, struct vt_view raw);

/* ---- quorum.c ------------------------------------------------------------ */
void vt_quorum_start(struct vt_sync *sync);
/* Call it when a peer, a peer's height or the tip may have changed. */
void vt_quorum_update(struct vt_sync *sync);
/* Links or members have changed: the next update counts them again. */
void vt_quorum_recount(struct vt_sync *sync);
/* As vt_chain_await_catch_up(). */
void vt_quorum_await(struct vt_sync *sync, struct vt_catch_up_waiter *waiter);
uint64_t vt_quorum_deadline(const struct vt_sync *sync);
void vt_quorum_release_waiters(struct vt_sync *sync);
/* Whether the chain runs, is up to date and is connected to a quorum. */
bool vt_quorum_is_in_touch(const struct vt_sync *sync);
/* Fills the fields of the status that are about peers. */
void vt_quorum_status(const struct vt_sync *sync, struct vt_chain_status *out);

#endif
