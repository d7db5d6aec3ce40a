/* SPDX-License-Identifier: Apache-2.0
 *
 * quorum.h - what the peers say about this node's view of the chain: whether it
 * is up to date, and whether enough validators are in reach to extend it.
 * Private to core/chain. Everything runs on the chain's thread and cannot fail.
 */
#ifndef VT_CHAIN_SYNC_QUORUM_H
#define VT_CHAIN_SYNC_QUORUM_H

#include "base/list.h"
#include "chain/chain.h"
#include "chain/epoch/epoch.h"
#include "plugin/fault_model.h"

static inline void vt_power_add(struct vt_voting_power *power,
                                const struct vt_epoch *epoch, uint32_t index)
{
    power->count++;
    power->weight += epoch->weights[index];
}

struct vt_voting_power vt_power_total(const struct vt_epoch *epoch);
/* Whether these validators can finalise blocks by themselves. */
int vt_power_is_quorum(const struct vt_voting_power *power,
                       const struct vt_epoch *epoch);
/* 0 for a protocol like proof of work, in which any one validator can. */
int vt_epoch_needs_quorum(const struct vt_epoch *epoch);

struct vt_quorum_view {
    /* This node, and the validators whose reported height it has reached. */
    struct vt_voting_power level;
    uint32_t peers_ahead; /* validators or not */
    int is_caught_up;
    uint64_t hold_until_ns; /* waiters are released then at the latest */
    uint64_t poll_at_ns;
    struct vt_list waiters; /* struct vt_catch_up_waiter */
    /* Validators that this node hears of only through other nodes. */
    struct vt_voting_power indirect;
    uint64_t indirect_until_ns;
};

void vt_quorum_start(struct vt_chain *chain);
/* Call it when a peer, a peer's height or the tip may have changed. */
void vt_quorum_update(struct vt_chain *chain);
uint64_t vt_quorum_deadline(const struct vt_chain *chain);
void vt_quorum_release_waiters(struct vt_chain *chain);
/* Fills the fields of the status that are about peers. */
void vt_quorum_status(const struct vt_chain *chain,
                      struct vt_chain_status *out);

#endif
