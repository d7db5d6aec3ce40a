/* SPDX-License-Identifier: Apache-2.0
 *
 * quorum.c - what the peers say about this node's view of the chain: whether it
 * is up to date, and whether enough validators are in reach to extend it.
 */
#include "chain/sync/sync.h"

#include <stdio.h>
#include <string.h>

#define POLL_NS (250 * VT_MS)
#define HOLD_NS (2000 * VT_MS)
#define RECOUNT_NS (1000 * VT_MS)

static struct vt_voting_power sum(struct vt_voting_power a,
                                  struct vt_voting_power b)
{
    return (struct vt_voting_power){a.count + b.count, a.weight + b.weight};
}

static void report_distance(struct vt_sync *sync);

/* ---- is this node up to date? -------------------------------------------- */

static int is_other_validator(const struct vt_sync *sync, uint32_t peer)
{
    return peer < sync->epochs->current->cs.members.count &&
           peer != sync->epochs->current->self;
}

static struct vt_voting_power own_power(const struct vt_sync *sync)
{
    struct vt_voting_power own = {0};

    if (sync->epochs->current->self != VT_PEER_NONE) {
        vt_power_add(&own, sync->epochs->current, sync->epochs->current->self);
    }
    return own;
}

/* A node may follow a chain through a gateway. The silence of validators that
 * it is not configured to dial tells it nothing. */
static void count_indirect(struct vt_sync *sync)
{
    const struct vt_epoch *epoch = sync->epochs->current;
    struct vt_world *world = sync->ctx->args.world;

    sync->quorum.indirect = (struct vt_voting_power){0};
    for (uint32_t i = 0; i < epoch->cs.members.count; i++) {
        if (i != epoch->self &&
            world->ops->link(world, epoch->names[i]) == VT_LINK_NONE) {
            vt_power_add(&sync->quorum.indirect, epoch, i);
        }
    }
}

/* Returns how many peers have reported a height that this node has reached. */
static uint32_t count_level_peers(struct vt_sync *sync)
{
    struct vt_quorum_view *quorum = &sync->quorum;
    uint32_t level = 0;

    quorum->level = own_power(sync);
    quorum->peers_ahead = 0;
    for (size_t i = 0; i < sync->peer_count; i++) {
        const struct vt_peer_state *peer = &sync->peers[i];

        if (!peer->has_reported) {
            continue;
        }
        if (peer->target_height > sync->ctx->tip.height) {
            quorum->peers_ahead++;
            continue;
        }
        level++;
        if (is_other_validator(sync, peer->id)) {
            vt_power_add(&quorum->level, sync->epochs->current, peer->id);
        }
    }
    return level;
}

/* The least distance of the peers up to a height. A peer that does not tell its
 * own is taken to be next to a quorum. */
static uint8_t nearest_relay(const struct vt_sync *sync, uint64_t height)
{
    uint8_t nearest = VT_DISTANCE_CUT_OFF;

    for (size_t i = 0; i < sync->peer_count; i++) {
        const struct vt_peer_state *peer = &sync->peers[i];

        if (peer->up && peer->has_reported && peer->target_height <= height &&
            peer->distance < nearest && !vt_peer_is_forked(peer)) {
            nearest = peer->distance == 0 ? 1 : peer->distance;
        }
    }
    return nearest;
}

/* Half of the validators overlap every quorum. Heights are not signed, so a
 * minority of peers that claim more cannot take the node out of service. */
static int is_caught_up(const struct vt_sync *sync, uint32_t level_peers)
{
    const struct vt_quorum_view *quorum = &sync->quorum;
    /* Peers that are behind together cannot speak for the validators. */
    const bool has_level_relay = nearest_relay(sync, sync->ctx->tip.height) ==
                                 nearest_relay(sync, UINT64_MAX);
    const struct vt_voting_power heard =
        has_level_relay ? sum(quorum->level, quorum->indirect) : quorum->level;

    if (level_peers <= quorum->peers_ahead) {
        return quorum->peers_ahead == 0 &&
               vt_power_is_quorum(&quorum->level, sync->epochs->current);
    }
    return 2 * heard.count >= sync->epochs->current->cs.members.count ||
           !vt_epoch_needs_quorum(sync->epochs->current) ||
           vt_power_is_quorum(&heard, sync->epochs->current);
}

/* The peers may be level with a node because they have lost blocks, too. */
static int is_up_to_date(const struct vt_sync *sync)
{
    return sync->quorum.is_caught_up &&
           sync->ctx->tip.height >= vt_disk_awaited_height(sync->pipe->disk);
}

static int must_poll(const struct vt_sync *sync)
{
    return !sync->quorum.is_caught_up || sync->engine->is_paused;
}

void vt_quorum_start(struct vt_sync *sync)
{
    sync->quorum.hold_until_ns = vt_ctx_now(sync->ctx) + HOLD_NS;
    sync->quorum.poll_at_ns = vt_ctx_now(sync->ctx) + POLL_NS;
}

void vt_quorum_recount(struct vt_sync *sync)
{
    sync->quorum.indirect_until_ns = 0;
}

void vt_quorum_update(struct vt_sync *sync)
{
    struct vt_quorum_view *quorum = &sync->quorum;
    const uint64_t now_ns = vt_ctx_now(sync->ctx);

    if (quorum->is_caught_up) {
        quorum->hold_until_ns = now_ns + HOLD_NS;
    }
    if (now_ns >= quorum->indirect_until_ns) {
        quorum->indirect_until_ns = now_ns + RECOUNT_NS;
        count_indirect(sync);
    }
    quorum->is_caught_up = is_caught_up(sync, count_level_peers(sync));
    report_distance(sync);
    if (quorum->is_caught_up || now_ns >= quorum->hold_until_ns) {
        vt_quorum_release_waiters(sync);
    }
    if (must_poll(sync) && now_ns >= quorum->poll_at_ns) {
        quorum->poll_at_ns = now_ns + POLL_NS;
        vt_sync_poll(sync);
    }
}

uint64_t vt_quorum_deadline(const struct vt_sync *sync)
{
    return must_poll(sync) ? sync->quorum.poll_at_ns : UINT64_MAX;
}

void vt_quorum_await(struct vt_sync *sync, struct vt_catch_up_waiter *waiter)
{
    vt_list_append(&sync->quorum.waiters, &waiter->list);
    if (sync->quorum.is_caught_up || !vt_ctx_is_open(sync->ctx) ||
        vt_ctx_now(sync->ctx) >= sync->quorum.hold_until_ns) {
        vt_quorum_release_waiters(sync);
    }
}

void vt_quorum_release_waiters(struct vt_sync *sync)
{
    VT_LIST_FOR_SAFE (item, next, &sync->quorum.waiters) {
        struct vt_catch_up_waiter *waiter =
            VT_CONTAINER(item, struct vt_catch_up_waiter, list);

        vt_list_remove(item);
        waiter->done(waiter, is_up_to_date(sync));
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

static bool can_vote(const struct vt_sync *sync,
                     const struct vt_peer_state *peer)
{
    return peer->up && is_other_validator(sync, peer->id) && !peer->is_paused;
}

/* Peers that are cut off together take each other for relays at first. Their
 * distances then rise with each status, until they reach the limit. */
static uint8_t distance_to_quorum(const struct vt_sync *sync)
{
    const struct vt_epoch *epoch = sync->epochs->current;
    struct vt_voting_power reached = own_power(sync);
    uint8_t relay;

    for (size_t i = 0; i < sync->peer_count; i++) {
        if (can_vote(sync, &sync->peers[i])) {
            vt_power_add(&reached, epoch, sync->peers[i].id);
        }
    }
    if (vt_power_is_quorum(&reached, epoch)) {
        return 1;
    }
    /* Peers relay blocks and transactions, but not votes. */
    reached = sum(reached, sync->quorum.indirect);
    relay = epoch->self == VT_PEER_NONE && vt_power_is_quorum(&reached, epoch)
                ? nearest_relay(sync, UINT64_MAX)
                : VT_DISTANCE_CUT_OFF;
    return relay == VT_DISTANCE_CUT_OFF ? relay : (uint8_t)(relay + 1);
}

static void report_distance(struct vt_sync *sync)
{
    const uint8_t distance = vt_rules_version(vt_epochs_rules(sync->epochs)) <
                                     VT_RULES_QUORUM_DISTANCE
                                 ? 0
                                 : distance_to_quorum(sync);

    if (distance != sync->quorum.distance) {
        sync->quorum.distance = distance;
        vt_sync_tell_observers(sync);
    }
}

/* A relay's word is not signed, so it does not count here. */
bool vt_quorum_is_in_touch(const struct vt_sync *sync)
{
    return vt_ctx_is_open(sync->ctx) && is_up_to_date(sync) &&
           distance_to_quorum(sync) == 1;
}

void vt_quorum_status(const struct vt_sync *sync, struct vt_chain_status *out)
{
    uint8_t is_up[VT_MEMBERS_MAX] = {0};

    for (size_t i = 0; i < sync->peer_count; i++) {
        const struct vt_peer_state *peer = &sync->peers[i];

        if (!peer->up) {
            continue;
        }
        out->peers_up++;
        if (peer->final_height > out->best_peer_height) {
            out->best_peer_height = peer->final_height;
        }
        if (can_vote(sync, peer)) {
            is_up[peer->id] = 1;
        }
    }
    out->lacks_quorum = distance_to_quorum(sync) == VT_DISTANCE_CUT_OFF;
    out->may_be_behind = !is_up_to_date(sync);
    name_unreachable(sync->epochs->current, is_up, out);
}
