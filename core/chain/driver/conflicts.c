/* SPDX-License-Identifier: Apache-2.0
 *
 * conflicts.c - see chain/conflicts.h.
 */
#include "chain/conflicts.h"

#include "chain/driver/driver.h"

#include <stdio.h>

void vt_chain_recall_conflict(struct vt_chain *chain,
                              const struct vt_fork_evidence *stop,
                              int64_t abandoned_ms)
{
    const struct vt_fork *fork = &stop->fork;
    struct vt_hash id = fork->id; /* a pruned block cannot have been replaced */

    chain->sync.abandoned_ms = abandoned_ms;
    if (fork->height == 0 || fork->height > chain->ctx.tip.height) {
        return;
    }
    (void)vt_commit_id_at(&chain->pipe, fork->height, &id);
    if (vt_hash_eq(&id, &fork->id)) {
        chain->ctx.conflict = *stop;
    }
}

const struct vt_fork_evidence *vt_chain_stopped_at(const struct vt_chain *chain)
{
    return vt_ctx_is_forked(&chain->ctx) ? &chain->ctx.conflict : NULL;
}

int vt_chain_anchor_conflict(const struct vt_chain *chain, struct vt_fork *out)
{
    const struct vt_anchors *anchors = &chain->duties.anchors;
    struct vt_block *block = NULL;
    int is_open;

    *out = (struct vt_fork){.effect = VT_FORK_STOPS_READER,
                            .height = anchors->fixed,
                            .other_id = anchors->fixed_id};
    (void)snprintf(out->other, sizeof out->other, "the anchor on %s",
                   chain->ctx.args.config->parent);
    if (!vt_commit_id_at(&chain->pipe, out->height, &out->id) ||
        out->height == 0 || vt_hash_eq(&out->id, &out->other_id)) {
        return 0;
    }
    is_open = vt_chain_stored_block(chain, out->height, &block) != VT_OK ||
              block->header.time_ms > chain->sync.abandoned_ms;
    vt_block_unref(block);
    return is_open;
}

int vt_chain_peer_history(const struct vt_chain *chain, size_t index,
                          struct vt_peer_history *out)
{
    const struct vt_peer_state *peer;

    if (index >= chain->sync.peer_count) {
        return 0;
    }
    peer = &chain->sync.peers[index];
    *out = (struct vt_peer_history){peer->id, peer->branch.agrees,
                                    vt_peer_is_forked(peer) ? &peer->branch.fork
                                                            : NULL};
    return 1;
}
