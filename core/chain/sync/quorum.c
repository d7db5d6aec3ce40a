/* SPDX-License-Identifier: Apache-2.0
 *
 * quorum.c - see quorum.h.
 */
#include "chain/sync/quorum.h"

#include "chain/inside.h"

#include <stdio.h>
#include <string.h>

#define POLL_NS (250 * VT_MS)
#define HOLD_NS (2000 * VT_MS)
#define RECOUNT_NS (1000 * VT_MS)

struct vt_voting_power vt_power_total(const struct vt_epoch *epoch)
{
    struct vt_voting_power all = {0};

    for (uint32_t i = 0; i < epoch->cs.members.count; i++) {
        vt_power_add(&all, epoch, i);
    }
    return all;
}

static struct vt_voting_power sum(struct vt_voting_power a,
                                  struct vt_voting_power b)
{
    return (struct vt_voting_power){a.count + b.count, a.weight + b.weight};
}

int vt_power_is_quorum(const struct vt_voting_power *power,
                       const struct vt_epoch *epoch)
{
    return vt_quorum_is_met(vt_fault_model_of(epoch->parts->consensus).quorum,
                            *power, vt_power_total(epoch));
}

int vt_epoch_needs_quorum(const struct vt_epoch *epoch)
{
    return vt_fault_model_of(epoch->parts->consensus).quorum != VT_QUORUM_NONE;
}

/* ---- is this node up to date? -------------------------------------------- */

static int is_other_validator(const struct vt_chain *chain, uint32_t peer)
{
    return peer < chain->epoch->cs.members.count && peer != chain->epoch->self;
}

static struct vt_voting_power own_power(const struct vt_chain *chain)
{
    struct vt_voting_power own = {0};

    if (chain->epoch->self != VT_PEER_NONE) {
        vt_power_add(&own, chain->epoch, chain->epoch->self);
    }
    return own;
}

/* A node may follow a chain through a gateway. The silence of validators that
 * it is not configured to dial tells it nothing. */
static void count_indirect(struct vt_chain *chain)
{
    const struct vt_epoch *epoch = chain->epoch;
    struct vt_world *world = chain->args.world;

    chain->quorum.indirect = (struct vt_voting_power){0};
    for (uint32_t i = 0; i < epoch->cs.members.count; i++) {
        if (i != epoch->self &&
            world->ops->link(world, epoch->names[i]) == VT_LINK_NONE) {
            vt_power_add(&chain->quorum.indirect, epoch, i);
        }
    }
}

/* Returns how many peers have reported a height that this node has reached. */
static uint32_t count_level_peers(struct vt_chain *chain)
{
    struct vt_quorum_view *quorum = &chain->quorum;
    uint32_t level = 0;

    quorum->level = own_power(chain);
    quorum->peers_ahead = 0;
    for (size_t i = 0; i < chain->peer_count; i++) {
        const struct vt_peer_state *peer = &chain->peers[i];

        if (!peer->has_reported) {
            continue;
        }
        if (peer->target_height > chain->tip.height) {
            quorum->peers_ahead++;
            continue;
        }
        level++;
        if (is_other_validator(chain, peer->id)) {
            vt_power_add(&quorum->level, chain->epoch, peer->id);
        }
    }
    return level;
}

/* Half of the validators overlap every quorum. Heights are not signed, so a
 * minority of peers that claim more cannot take the node out of service. */
static int is_caught_up(const struct vt_chain *chain, uint32_t level_peers)
{
    const struct vt_quorum_view *quorum = &chain->quorum;
    const struct vt_voting_power heard = sum(quorum->level, quorum->indirect);

    if (level_peers <= quorum->peers_ahead) {
        return quorum->peers_ahead == 0 &&
               vt_power_is_quorum(&quorum->level, chain->epoch);
    }
    return 2 * heard.count >= chain->epoch->cs.members.count ||
           !vt_epoch_needs_quorum(chain->epoch) ||
           vt_power_is_quorum(&heard, chain->epoch);
}

static int must_poll(const struct vt_chain *chain)
{
    return !chain->quorum.is_caught_up || chain->engine.is_paused;
}

void vt_quorum_start(struct vt_chain *chain)
{
    chain->quorum.hold_until_ns = vt_chain_now(chain) + HOLD_NS;
    chain->quorum.poll_at_ns = vt_chain_now(chain) + POLL_NS;
}

void vt_quorum_update(struct vt_chain *chain)
{
    struct vt_quorum_view *quorum = &chain->quorum;
    const uint64_t now_ns = vt_chain_now(chain);

    if (quorum->is_caught_up) {
        quorum->hold_until_ns = now_ns + HOLD_NS;
    }
    if (now_ns >= quorum->indirect_until_ns) {
        quorum->indirect_until_ns = now_ns + RECOUNT_NS;
        count_indirect(chain);
    }
    quorum->is_caught_up = is_caught_up(chain, count_level_peers(chain));
    if (quorum->is_caught_up || now_ns >= quorum->hold_until_ns) {
        vt_quorum_release_waiters(chain);
    }
    if (must_poll(chain) && now_ns >= quorum->poll_at_ns) {
        quorum->poll_at_ns = now_ns + POLL_NS;
        vt_sync_poll(chain);
    }
}

uint64_t vt_quorum_deadline(const struct vt_chain *chain)
{
    return must_poll(chain) ? chain->quorum.poll_at_ns : UINT64_MAX;
}

void vt_chain_await_catch_up(struct vt_chain *chain,
                             struct vt_catch_up_waiter *waiter)
{
    vt_list_append(&chain->quorum.waiters, &waiter->list);
    if (chain->quorum.is_caught_up || !vt_chain_is_open(chain) ||
        vt_chain_now(chain) >= chain->quorum.hold_until_ns) {
        vt_quorum_release_waiters(chain);
    }
}

void vt_quorum_release_waiters(struct vt_chain *chain)
{
    VT_LIST_FOR_SAFE (item, next, &chain->quorum.waiters) {
        struct vt_catch_up_waiter *waiter =
            VT_CONTAINER(item, struct vt_catch_up_waiter, list);

        vt_list_remove(item);
        waiter->done(waiter, chain->quorum.is_caught_up);
    }
}

/* ---- can it reach a quorum? ---------------------------------------------- */

static void name_unreachable(const struct vt_epoch *epoch, const uint8_t *is_up,
                             struct vt_chain_status *out)
{
    for (uint32_t i = 0; i < epoch->cs.members.count; i++) {
        const size_t len = strlen(out->unreachable);
        const size_t room = sizeof out->unreachable - len;

        if (i != epoch->self && !is_up[i] &&
            strlen(epoch->names[i]) + sizeof ", " <= room) {
            (void)snprintf(out->unreachable + len, room, "%s%s",
                           len == 0 ? "" : ", ", epoch->names[i]);
        }
    }
}

void vt_quorum_status(const struct vt_chain *chain, struct vt_chain_status *out)
{
    struct vt_voting_power reached = own_power(chain);
    uint8_t is_up[VT_MEMBERS_MAX] = {0};

    for (size_t i = 0; i < chain->peer_count; i++) {
        const struct vt_peer_state *peer = &chain->peers[i];

        if (!peer->up) {
            continue;
        }
        out->peers_up++;
        if (peer->final_height > out->best_peer_height) {
            out->best_peer_height = peer->final_height;
        }
        if (is_other_validator(chain, peer->id) && !peer->is_paused) {
            is_up[peer->id] = 1;
            vt_power_add(&reached, chain->epoch, peer->id);
        }
    }
    /* Peers relay blocks and transactions, but not votes. */
    if (chain->epoch->self == VT_PEER_NONE && out->peers_up > 0) {
        reached = sum(reached, chain->quorum.indirect);
    }
    out->lacks_quorum = !vt_power_is_quorum(&reached, chain->epoch);
    out->may_be_behind = !chain->quorum.is_caught_up;
    name_unreachable(chain->epoch, is_up, out);
}
