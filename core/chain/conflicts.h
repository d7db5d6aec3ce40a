/* SPDX-License-Identifier: Apache-2.0
 *
 * conflicts.h - the other histories that a chain has met. docs/recovery.md says
 * which of them stop it. Thread: the chain's own.
 */
#ifndef VT_CHAIN_CONFLICTS_H
#define VT_CHAIN_CONFLICTS_H

#include "chain/fork.h"

struct vt_chain;

struct vt_fork_evidence {
    struct vt_fork fork; /* height 0: there is none */
    uint32_t peer;       /* who has shown it, or VT_PEER_NONE */
    int64_t time_ms;     /* of the newest block seen of the other history */
};

/* Tells a chain that is open but not started what an earlier run has stored.
 * The operator has abandoned other histories up to that block time, so these do
 * not stop it. If the log still has this node's block of `stop`, the chain
 * halts when it starts. */
void vt_chain_recall_conflict(struct vt_chain *chain,
                              const struct vt_fork_evidence *stop,
                              int64_t abandoned_ms);
/* The conflict at which the chain has stopped, or NULL. It is valid as long as
 * the chain. */
const struct vt_fork_evidence *vt_chain_stopped_at(
    const struct vt_chain *chain);
/* Returns 1 if the parent has anchored another block than this node's. */
int vt_chain_anchor_conflict(const struct vt_chain *chain, struct vt_fork *out);

/* What is known of a connected peer's history. */
struct vt_peer_history {
    uint32_t peer;
    int agrees;                 /* its last report fitted this node's blocks */
    const struct vt_fork *fork; /* or NULL; valid until the next input */
};
/* Returns 0 for an index beyond the last peer. */
int vt_chain_peer_history(const struct vt_chain *chain, size_t index,
                          struct vt_peer_history *out);

#endif
