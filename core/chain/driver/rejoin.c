/* SPDX-License-Identifier: Apache-2.0
 *
 * rejoin.c - see rejoin.h.
 */
#include "chain/driver/rejoin.h"

#include "base/log.h"
#include "chain/inside.h"
#include "modules/staking/staking.h"

#include <inttypes.h>
#include <stdio.h>

/* The other validators get this long to finalise what was under way, and
 * longer when this node knows of a final block that none of them reports. */
#define SETTLE_NS (3000 * VT_MS)
#define ROLLBACK_NS (10000 * VT_MS)
#define LAUNCH_MS 5000
#define WARN_NS (60000 * VT_MS)

static enum vt_vote_loss loss_of(const struct vt_chain *chain)
{
    return vt_vote_record_loss(chain->votes);
}

int vt_rejoin_pauses(const struct vt_chain *chain, const struct vt_epoch *epoch)
{
    return loss_of(chain) != VT_LOSS_NONE && epoch->self != VT_PEER_NONE &&
           vt_epoch_needs_quorum(epoch);
}

void vt_rejoin_start(struct vt_chain *chain)
{
    struct vt_world *world = chain->args.world;

    chain->rejoin.started_ms = world->ops->wall_ms(world);
    /* An ordinary first start is over before this. */
    chain->rejoin.warn_at_ns =
        vt_chain_now(chain) + (loss_of(chain) == VT_LOSS_EMPTY ? SETTLE_NS : 0);
}

/* Whether nothing would stop a second signature, and it would cost stake. */
static int risks_stake(const struct vt_chain *chain)
{
    const struct vt_epoch *epoch = chain->epoch;
    struct vt_stake stake;

    return loss_of(chain) != VT_LOSS_RECORDED &&
           (vt_stake_get(chain->tip.state, &epoch->addresses[epoch->self],
                         &stake) != VT_OK ||
            !vt_amount_is_zero(vt_stake_sum(&stake)));
}

static int is_rolled_back(const struct vt_chain *chain)
{
    return chain->decided_height < vt_vote_record_height(chain->votes);
}

/* Then the whole network was restored, and nobody remembers the lost votes. */
static int all_have_lost_votes(struct vt_chain *chain)
{
    for (uint32_t i = 0; i < chain->epoch->cs.members.count; i++) {
        const struct vt_peer_state *peer = vt_chain_peer(chain, i);

        if (i != chain->epoch->self && (peer == NULL || !peer->was_paused)) {
            return 0;
        }
    }
    return 1;
}

/* ---- the reasons to resume ----------------------------------------------- */

static int is_new_chain(const struct vt_chain *chain)
{
    return loss_of(chain) == VT_LOSS_EMPTY && chain->decided_height == 0 &&
           chain->quorum.peers_ahead == 0 &&
           vt_power_is_quorum(&chain->quorum.level, chain->epoch);
}

/* A block that was proposed after this node started, and finalised without it,
 * lies beyond every round that it can have voted in. The height backs up the
 * time, since the clock of a new machine may be wrong. */
static int has_new_block(struct vt_chain *chain)
{
    struct vt_rejoin *rejoin = &chain->rejoin;
    const uint64_t drift_ns =
        chain->engine.is_paused ? chain->args.config->time_drift_ns : 0;

    if (rejoin->new_height == 0 && chain->quorum.is_caught_up) {
        rejoin->new_height = chain->tip.height + 1;
    }
    return rejoin->new_height != 0 && chain->tip.height >= rejoin->new_height &&
           chain->tip.time_ms >
               rejoin->started_ms + (int64_t)(drift_ns / VT_MS) &&
           !is_rolled_back(chain);
}

/* Batches are numbered by their author, so the progress of the others does not
 * pass a lost one. Only a new epoch does. */
static int needs_new_epoch(const struct vt_chain *chain)
{
    return chain->engine.is_paused && chain->epoch->has_batches &&
           risks_stake(chain);
}

static int others_moved_on(struct vt_chain *chain)
{
    if (!has_new_block(chain)) {
        return 0;
    }
    if (chain->rejoin.new_epoch == 0) {
        chain->rejoin.new_epoch = chain->epoch->cs.epoch + 1;
    }
    return !needs_new_epoch(chain) ||
           chain->epoch->cs.epoch >= chain->rejoin.new_epoch;
}

/* Whether this is the last validator of a network that is just starting. */
static int is_launching(struct vt_chain *chain)
{
    struct vt_block *first = NULL;
    const int is_recent =
        loss_of(chain) == VT_LOSS_EMPTY &&
        vt_chain_block(chain, 1, &first, NULL) == VT_OK &&
        first->header.time_ms + LAUNCH_MS > chain->rejoin.started_ms;

    vt_block_unref(first);
    return is_recent;
}

static uint64_t time_to_settle(struct vt_chain *chain)
{
    if (is_launching(chain)) {
        return 0;
    }
    return is_rolled_back(chain) && chain->epoch->cs.members.count > 1
               ? ROLLBACK_NS
               : SETTLE_NS;
}

/* For a chain that is idle or needs this node's vote. When every validator has
 * reported, none can hold a final block that this node does not know of. */
static int all_validators_agree(struct vt_chain *chain, uint64_t now_ns)
{
    struct vt_rejoin *rejoin = &chain->rejoin;

    if (chain->quorum.level.count < chain->epoch->cs.members.count ||
        chain->quorum.peers_ahead > 0) {
        rejoin->settled_ns = 0;
        return 0;
    }
    if (rejoin->settled_ns == 0) {
        rejoin->settled_ns = now_ns + time_to_settle(chain);
    }
    return now_ns >= rejoin->settled_ns &&
           (!chain->engine.is_paused || !risks_stake(chain) ||
            all_have_lost_votes(chain));
}

/* ---- resuming ------------------------------------------------------------ */

static void resume(struct vt_chain *chain, int discard, const char *reason)
{
    const char *name = chain->args.config->name;
    const int is_routine = !chain->rejoin.has_warned;

    if (discard && is_rolled_back(chain)) {
        vt_log("chain", VT_LOG_WARN,
               "%s: the chain is rolled back to block %" PRIu64
               ": this node had finalised block %" PRIu64
               ", but no connected node has it",
               name, chain->tip.height, vt_vote_record_height(chain->votes));
    }
    vt_vote_record_resume(chain->votes, discard);
    chain->rejoin.warn_at_ns = 0;
    if (chain->engine.is_paused) {
        vt_log("chain", is_routine ? VT_LOG_DEBUG : VT_LOG_INFO,
               "%s: this validator votes, because %s", name, reason);
        vt_restart_now(chain);
        vt_handover_try(chain); /* before the commit, which it would wait for */
    }
    vt_journal_touch(chain->journal);
    vt_chain_dirty(chain);
}

void vt_rejoin_update(struct vt_chain *chain)
{
    char text[VT_PAUSE_TEXT];
    uint64_t now_ns;

    if (loss_of(chain) == VT_LOSS_NONE || !vt_chain_works(chain) ||
        chain->taking != NULL) {
        return;
    }
    now_ns = vt_chain_now(chain);
    if (is_new_chain(chain)) {
        resume(chain, 0, "the chain is new to a quorum of validators");
    } else if (others_moved_on(chain)) {
        resume(chain, 0, "the others have finalised a new block without it");
    } else if (all_validators_agree(chain, now_ns)) {
        resume(chain, all_have_lost_votes(chain),
               "it has the final blocks of all validators");
    } else if (chain->engine.is_paused && now_ns >= chain->rejoin.warn_at_ns) {
        chain->rejoin.warn_at_ns = now_ns + WARN_NS;
        chain->rejoin.has_warned = 1;
        vt_rejoin_describe(chain, text);
        vt_log("chain", VT_LOG_WARN, "%s: %s", chain->args.config->name, text);
    }
}

vt_status vt_chain_resume_voting(struct vt_chain *chain, int discard)
{
    if (chain->votes == NULL || !(chain->engine.is_paused || discard)) {
        return VT_E_NOTFOUND;
    }
    if (!vt_chain_works(chain) || chain->taking != NULL) {
        return VT_E_STATE;
    }
    resume(chain, discard, "the operator has asked for it");
    vt_chain_leave(chain);
    return VT_OK;
}

int vt_rejoin_forbids(struct vt_chain *chain,
                      const struct vt_guard_position *at,
                      const struct vt_hash *message)
{
    const struct vt_fault_model model = vt_fault_model_of(chain->engine.table);
    struct vt_log_key key;

    vt_log_key_guard(chain->epoch->cs.epoch, at->role, at->major, at->minor,
                     &key);
    if (chain->votes == NULL ||
        !vt_vote_record_forbids(chain->votes, model.exclusive_roles,
                                vt_log_key_view(&key), message)) {
        return 0;
    }
    if (vt_chain_now(chain) >= chain->rejoin.warn_at_ns) {
        chain->rejoin.warn_at_ns = vt_chain_now(chain) + WARN_NS;
        vt_log("chain", VT_LOG_WARN,
               "%s: a vote is withheld, because it could contradict one that "
               "was lost with the data folder; if the chain stalls, read "
               "`vtchain help chain resume-voting`",
               chain->args.config->name);
    }
    return 1;
}

static const char *awaited(const struct vt_chain *chain)
{
    if (loss_of(chain) == VT_LOSS_EMPTY && chain->decided_height == 0) {
        return "enough validators are connected";
    }
    if (needs_new_epoch(chain)) {
        return "the next epoch, to protect its stake";
    }
    return risks_stake(chain)
               ? "the others finalise a block, to protect its stake"
               : "all validators are connected or the others finalise a block";
}

void vt_rejoin_describe(const struct vt_chain *chain, char out[VT_PAUSE_TEXT])
{
    static const char *const causes[] = {
        [VT_LOSS_RECORDED] = "lacks its last votes",
        [VT_LOSS_EMPTY] = "was empty",
        [VT_LOSS_UNKNOWN] = "was copied or restored"};

    out[0] = '\0';
    if (chain->engine.is_paused && loss_of(chain) != VT_LOSS_NONE) {
        (void)snprintf(out, VT_PAUSE_TEXT,
                       "this validator's data folder %s, so it does not vote "
                       "until %s; if that cannot happen, read `vtchain help "
                       "chain resume-voting`",
                       causes[loss_of(chain)], awaited(chain));
    }
}
