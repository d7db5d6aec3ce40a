/* SPDX-License-Identifier: Apache-2.0
 *
 * rejoin.c - when a validator that may have lost votes can vote again.
 *
 * Until then its engine gets no events, and the node follows the chain by
 * block sync. docs/recovery.md states the rules for operators.
 */
#include "base/bytes.h"
#include "base/log.h"
#include "chain/driver/driver.h"
#include "modules/staking/staking.h"

#include <inttypes.h>
#include <stdio.h>

/* The other validators get this long to finalise what was under way, and
 * longer when this node knows of a final block that none of them reports. */
#define SETTLE_NS (3000 * VT_MS)
#define ROLLBACK_NS (10000 * VT_MS)
#define LAUNCH_MS 5000
#define WARN_NS (60000 * VT_MS)
/* For the clocks of two machines. It is less than SETTLE_NS, so that it hides
 * no block of validators that were restored together. */
#define SKEW_MS 1000

static enum vt_vote_loss loss_of(const struct vt_chain *chain)
{
    return vt_vote_record_loss(chain->disk.votes);
}

/* A log in memory is meant to begin anew. */
static int has_empty_log(const struct vt_chain *chain)
{
    return chain->pipe.decided_height == 0 &&
           (chain->ctx.args.log.table->flags & VT_SF_VOLATILE) == 0;
}

/* A node that only follows the chain may keep no vote record. */
static int may_have_lost_data(const struct vt_chain *chain)
{
    return loss_of(chain) != VT_LOSS_NONE || has_empty_log(chain);
}

static int is_rolled_back(const struct vt_chain *chain)
{
    return chain->pipe.decided_height <
           vt_vote_record_height(chain->disk.votes);
}

/* This validator, and the others that have paused since they connected. */
static struct vt_voting_power power_without_votes(struct vt_chain *chain)
{
    const struct vt_epoch *epoch = chain->epochs.current;
    struct vt_voting_power power = {0};

    for (uint32_t i = 0; i < epoch->cs.members.count; i++) {
        const struct vt_peer_state *peer = vt_peer_get(&chain->sync, i);

        if (i == epoch->self || (peer != NULL && peer->was_paused)) {
            vt_power_add(&power, epoch, i);
        }
    }
    return power;
}

/* The validators that kept their votes finalise a lost block again, but they
 * are sure to know of it only if the others are no quorum. */
static int could_undo_blocks(struct vt_chain *chain)
{
    struct vt_voting_power lost;

    if (!is_rolled_back(chain)) {
        return 0;
    }
    lost = power_without_votes(chain);
    return has_empty_log(chain) ||
           (chain->engine.is_paused &&
            vt_power_is_quorum(&lost, chain->epochs.current));
}

/* Nobody has consented to undo that block. */
static int awaits_block(const struct vt_chain *chain)
{
    return chain->ctx.tip.height < vt_disk_awaited_height(&chain->disk);
}

void vt_rejoin_publish(struct vt_chain *chain)
{
    chain->rejoin.lacks_block = awaits_block(chain);
}

/* The peers are told of these heights, so that validators which know nothing
 * themselves wait, too. */
static void update_awaited(struct vt_chain *chain)
{
    struct vt_disk *disk = &chain->disk;

    disk->recorded_height =
        could_undo_blocks(chain) ? vt_vote_record_height(disk->votes) : 0;
    disk->presumed_height =
        chain->rejoin.expects_archive && may_have_lost_data(chain)
            ? chain->pipe.decided_height + 1
            : 0;
    vt_rejoin_publish(chain);
}

void vt_rejoin_start(struct vt_chain *chain)
{
    struct vt_world *world = chain->ctx.args.world;

    chain->rejoin.started_ms = world->ops->wall_ms(world);
    /* An ordinary first start is over before this. */
    chain->rejoin.warn_at_ns =
        vt_ctx_now(&chain->ctx) +
        (loss_of(chain) == VT_LOSS_EMPTY ? SETTLE_NS : 0);
    update_awaited(chain);
}

/* Whether nothing would stop a second signature, and it would cost stake. */
static int risks_stake(const struct vt_chain *chain)
{
    const struct vt_epoch *epoch = chain->epochs.current;
    struct vt_stake stake;

    return loss_of(chain) != VT_LOSS_RECORDED &&
           (vt_stake_get(chain->ctx.tip.state, &epoch->addresses[epoch->self],
                         &stake) != VT_OK ||
            !vt_amount_is_zero(vt_stake_sum(&stake)));
}

/* Whether it waits until the others have passed all that it may have signed. */
static int takes_no_risk(const struct vt_chain *chain)
{
    return loss_of(chain) == VT_LOSS_RESTORED || risks_stake(chain);
}

/* The peer that awaits the highest such block that this node lacks, or NULL. */
static const struct vt_peer_state *awaiting_peer(const struct vt_chain *chain)
{
    const struct vt_peer_state *found = NULL;
    uint64_t height = chain->pipe.decided_height;

    for (size_t i = 0; i < chain->sync.peer_count; i++) {
        const struct vt_peer_state *peer = &chain->sync.peers[i];

        if (!vt_peer_is_forked(peer) && peer->awaited_height > height) {
            height = peer->awaited_height;
            found = peer;
        }
    }
    return found;
}

/* Whether this node keeps a validator waiting without being paused itself, for
 * a block that no connected node has. */
static int holds_others_up(const struct vt_chain *chain)
{
    if (chain->engine.is_paused || chain->sync.quorum.peers_ahead > 0 ||
        chain->pipe.decided_height >= vt_disk_awaited_height(&chain->disk)) {
        return 0;
    }
    for (size_t i = 0; i < chain->sync.peer_count; i++) {
        if (chain->sync.peers[i].is_paused &&
            chain->sync.peers[i].id < VT_PEER_OBSERVER) {
            return 1;
        }
    }
    return 0;
}

/* Without the awaited id, a block up to that height shows by its time that the
 * validators have made it anew. */
static int replaces_awaited(const struct vt_restore_mark *mark,
                            const struct vt_block *block)
{
    if (vt_hash_is_zero(&mark->awaited_id)) {
        return block->header.time_ms >
               (int64_t)mark->awaited_since_ms + SKEW_MS;
    }
    return block->header.height == mark->awaited_height &&
           !vt_hash_eq(&block->id, &mark->awaited_id);
}

/* Stops the chain if the validators have gone on without the awaited block,
 * unless the operator has given that up since. A snapshot may skip it. */
static void check_awaited(struct vt_chain *chain)
{
    const struct vt_restore_mark *mark = &chain->disk.mark;
    const uint64_t tip = chain->ctx.tip.height;
    struct vt_fork_evidence found = {
        .fork = {.other = "the history before its restore",
                 .height =
                     tip < mark->awaited_height ? tip : mark->awaited_height,
                 .other_id = mark->awaited_id},
        .peer = VT_PEER_NONE,
        .time_ms = (int64_t)mark->awaited_since_ms};
    struct vt_block *block = NULL;

    if (found.fork.height <= chain->rejoin.checked_height ||
        found.time_ms <= chain->sync.abandoned_ms) {
        return;
    }
    chain->rejoin.checked_height = found.fork.height;
    if (vt_chain_block(chain, found.fork.height, &block, NULL) == VT_OK &&
        replaces_awaited(mark, block)) {
        found.fork.id = block->id;
        vt_ctx_stop_at_fork(&chain->ctx, &found);
    }
    vt_block_unref(block);
}

/* Then the whole network was restored, and nobody remembers the lost votes. */
static int all_have_lost_votes(struct vt_chain *chain)
{
    return power_without_votes(chain).count ==
           chain->epochs.current->cs.members.count;
}

/* ---- the reasons to resume ----------------------------------------------- */

static int is_new_chain(const struct vt_chain *chain)
{
    return loss_of(chain) == VT_LOSS_EMPTY && chain->pipe.decided_height == 0 &&
           chain->sync.quorum.peers_ahead == 0 &&
           awaiting_peer(chain) == NULL &&
           vt_power_is_quorum(&chain->sync.quorum.level, chain->epochs.current);
}

/* A block that was proposed after this node started, and finalised without it,
 * lies beyond every round that it can have voted in. The height backs up the
 * time, since the clock of a new machine may be wrong. */
static int has_new_block(struct vt_chain *chain)
{
    struct vt_rejoin *rejoin = &chain->rejoin;
    const uint64_t drift_ns =
        chain->engine.is_paused ? chain->ctx.args.config->time_drift_ns : 0;

    if (rejoin->new_height == 0 && chain->sync.quorum.is_caught_up) {
        rejoin->new_height = chain->ctx.tip.height + 1;
    }
    return rejoin->new_height != 0 &&
           chain->ctx.tip.height >= rejoin->new_height &&
           chain->ctx.tip.time_ms >
               rejoin->started_ms + (int64_t)(drift_ns / VT_MS) &&
           !is_rolled_back(chain);
}

/* Batches are numbered by their author, so the progress of the others does not
 * pass a lost one. Only a new epoch does. */
static int needs_new_epoch(const struct vt_chain *chain)
{
    return chain->engine.is_paused && chain->epochs.current->has_batches &&
           takes_no_risk(chain);
}

static int others_moved_on(struct vt_chain *chain)
{
    if (!has_new_block(chain)) {
        return 0;
    }
    if (chain->rejoin.new_epoch == 0) {
        chain->rejoin.new_epoch = chain->epochs.current->cs.epoch + 1;
    }
    return !needs_new_epoch(chain) ||
           chain->epochs.current->cs.epoch >= chain->rejoin.new_epoch;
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
    return is_rolled_back(chain) ? ROLLBACK_NS : SETTLE_NS;
}

/* For a chain that is idle or needs this node's vote. When every validator has
 * reported, none can hold a final block that this node does not know of. */
static int all_validators_agree(struct vt_chain *chain, uint64_t now_ns)
{
    struct vt_rejoin *rejoin = &chain->rejoin;

    if (chain->sync.quorum.level.count <
            chain->epochs.current->cs.members.count ||
        chain->sync.quorum.peers_ahead > 0 || awaiting_peer(chain) != NULL) {
        rejoin->settled_ns = 0;
        return 0;
    }
    if (rejoin->settled_ns == 0) {
        rejoin->settled_ns = now_ns + time_to_settle(chain);
    }
    return now_ns >= rejoin->settled_ns &&
           (!chain->engine.is_paused || !takes_no_risk(chain) ||
            all_have_lost_votes(chain));
}

/* ---- resuming ------------------------------------------------------------ */

static void resume(struct vt_chain *chain, int discard, const char *reason)
{
    const char *name = chain->ctx.args.config->name;
    const int is_routine = !chain->rejoin.has_warned;

    if (discard && is_rolled_back(chain)) {
        vt_log("chain", VT_LOG_WARN,
               "%s: the chain is rolled back to block %" PRIu64
               ": this node had finalised block %" PRIu64
               ", but no connected node has it",
               name, chain->ctx.tip.height,
               vt_vote_record_height(chain->disk.votes));
    }
    vt_vote_record_resume(chain->disk.votes, discard);
    chain->rejoin.warn_at_ns = 0;
    if (chain->engine.is_paused) {
        vt_log("chain", is_routine ? VT_LOG_DEBUG : VT_LOG_INFO,
               "%s: this validator votes, because %s", name, reason);
        vt_restart_now(&chain->engine);
        vt_handover_try(chain); /* before the commit, which it would wait for */
    }
    vt_journal_touch(chain->disk.journal);
    vt_ctx_dirty(&chain->ctx);
}

static void warn_of_wait(struct vt_chain *chain)
{
    const uint64_t now_ns = vt_ctx_now(&chain->ctx);
    char text[VT_PAUSE_TEXT];

    if (now_ns < chain->rejoin.warn_at_ns) {
        return;
    }
    vt_rejoin_describe(chain, text);
    if (text[0] != '\0') {
        chain->rejoin.warn_at_ns = now_ns + WARN_NS;
        chain->rejoin.has_warned = 1;
        VT_CTX_LOG(&chain->ctx, VT_LOG_WARN, "%s", text);
    }
}

void vt_rejoin_update(struct vt_chain *chain)
{
    uint64_t now_ns;

    update_awaited(chain);
    if (vt_ctx_works(&chain->ctx) && chain->sync.taking == NULL) {
        check_awaited(chain);
        if (holds_others_up(chain)) {
            warn_of_wait(chain);
        }
    }
    if (loss_of(chain) == VT_LOSS_NONE || !vt_ctx_works(&chain->ctx) ||
        chain->sync.taking != NULL) {
        return;
    }
    now_ns = vt_ctx_now(&chain->ctx);
    if (awaits_block(chain)) {
        chain->rejoin.settled_ns = 0;
    } else if (is_new_chain(chain)) {
        resume(chain, 0, "the chain is new to a quorum of validators");
    } else if (chain->engine.is_paused &&
               !vt_epoch_needs_quorum(chain->epochs.current)) {
        resume(chain, 0, "it has the blocks that it had lost");
    } else if (others_moved_on(chain)) {
        resume(chain, 0, "the others have finalised a new block without it");
    } else if (all_validators_agree(chain, now_ns)) {
        resume(chain, all_have_lost_votes(chain),
               "it has the final blocks of all validators");
    }
    if (loss_of(chain) != VT_LOSS_NONE && chain->engine.is_paused) {
        warn_of_wait(chain);
    }
}

void vt_chain_expect_archive(struct vt_chain *chain)
{
    chain->rejoin.expects_archive = 1;
}

void vt_chain_set_peer_namer(struct vt_chain *chain, vt_peer_namer *namer,
                             void *ctx)
{
    chain->rejoin.namer = namer;
    chain->rejoin.namer_ctx = ctx;
}

int vt_chain_await_archived(struct vt_chain *chain, uint64_t height,
                            int64_t time_ms)
{
    const int was_waiting =
        chain->rejoin.expects_archive && chain->engine.is_paused;
    const int has_told_peers = vt_disk_awaited_height(&chain->disk) != 0;

    chain->rejoin.expects_archive = 0;
    if (!may_have_lost_data(chain) && !has_told_peers) {
        return 0;
    }
    chain->disk.archived_height =
        time_ms > chain->sync.abandoned_ms ? height : 0;
    if (vt_ctx_works(&chain->ctx)) {
        vt_rejoin_update(chain);
        vt_sync_poll(&chain->sync);
        vt_ctx_leave(&chain->ctx);
    }
    return was_waiting;
}

vt_status vt_chain_resume_voting(struct vt_chain *chain, int discard)
{
    if (chain->disk.votes == NULL || !(chain->engine.is_paused || discard)) {
        return VT_E_NOTFOUND;
    }
    if (!vt_ctx_works(&chain->ctx) || chain->sync.taking != NULL) {
        return VT_E_STATE;
    }
    if (chain->disk.recorded_height != 0 && !discard) {
        return VT_E_INVALID;
    }
    /* The blocks of a restore or an archive are given up there. */
    chain->disk.presumed_height = chain->disk.recorded_height = 0;
    if (awaits_block(chain)) {
        return VT_E_DENIED;
    }
    vt_rejoin_publish(chain);
    resume(chain, discard, "the operator has asked for it");
    vt_ctx_leave(&chain->ctx);
    return VT_OK;
}

int vt_rejoin_forbids(struct vt_chain *chain,
                      const struct vt_guard_position *at,
                      const struct vt_hash *message)
{
    const struct vt_fault_model model = vt_fault_model_of(chain->engine.table);
    struct vt_log_key key;

    vt_log_key_guard(chain->epochs.current->cs.epoch, at->role, at->major,
                     at->minor, &key);
    if (chain->disk.votes == NULL ||
        !vt_vote_record_forbids(chain->disk.votes, model.exclusive_roles,
                                vt_log_key_view(&key), message)) {
        return 0;
    }
    if (vt_ctx_now(&chain->ctx) >= chain->rejoin.warn_at_ns) {
        chain->rejoin.warn_at_ns = vt_ctx_now(&chain->ctx) + WARN_NS;
        vt_log("chain", VT_LOG_WARN,
               "%s: a vote is withheld, because it could contradict one that "
               "was lost with the data folder; if the chain stalls, read "
               "`vtchain help chain resume-voting`",
               chain->ctx.args.config->name);
    }
    return 1;
}

int vt_chain_awaits_epoch(const struct vt_chain *chain)
{
    return loss_of(chain) != VT_LOSS_NONE && needs_new_epoch(chain) &&
           !awaits_block(chain) && awaiting_peer(chain) == NULL &&
           !(loss_of(chain) == VT_LOSS_EMPTY &&
             chain->pipe.decided_height == 0);
}

static const char *awaited(const struct vt_chain *chain)
{
    if (chain->rejoin.expects_archive) {
        return "its archive has answered";
    }
    if (loss_of(chain) == VT_LOSS_EMPTY && chain->pipe.decided_height == 0) {
        return "enough validators are connected";
    }
    if (loss_of(chain) == VT_LOSS_RESTORED) {
        return needs_new_epoch(chain)
                   ? "the next epoch, which `vtchain chain switch` can begin"
                   : "the others finalise a block";
    }
    if (needs_new_epoch(chain)) {
        return "the next epoch, to protect its stake";
    }
    return risks_stake(chain)
               ? "the others finalise a block, to protect its stake"
               : "all validators are connected or the others finalise a block";
}

static void describe_record(const struct vt_chain *chain, const char *effect,
                            char out[VT_PAUSE_TEXT])
{
    (void)snprintf(out, VT_PAUSE_TEXT,
                   "%s, because this node has lost final block %" PRIu64
                   "; put its data back, start a node that has the block, or "
                   "restore a backup. To give the lost blocks up, run `vtchain "
                   "chain resume-voting --discard-record`",
                   effect, chain->disk.recorded_height);
}

static void describe_holding(const struct vt_chain *chain,
                             char out[VT_PAUSE_TEXT])
{
    const uint64_t tip = chain->ctx.tip.height;
    const int is_restored = tip < chain->disk.mark.awaited_height;

    if (is_restored || tip < chain->disk.archived_height) {
        (void)snprintf(
            out, VT_PAUSE_TEXT,
            "validators wait for block %" PRIu64 ", because this node's %s; "
            "start a node that has it. To give it up, %s",
            is_restored ? chain->disk.mark.awaited_height
                        : chain->disk.archived_height,
            is_restored ? "restore knew of it" : "archive holds it",
            is_restored
                ? "restore this node again with --replace --accept-loss"
                : "give [archive] an empty folder or prefix on this node");
    } else if (chain->disk.recorded_height != 0) {
        describe_record(chain, "validators wait", out);
    }
}

static void describe_peer(const struct vt_chain *chain,
                          const struct vt_peer_state *peer,
                          char out[VT_PAUSE_TEXT])
{
    char name[65] = "unnamed";

    if (peer->id < chain->epochs.current->cs.members.count) {
        (void)snprintf(name, sizeof name, "%s",
                       chain->epochs.current->names[peer->id]);
    } else if (chain->rejoin.namer != NULL) {
        chain->rejoin.namer(chain->rejoin.namer_ctx, peer->id, name);
    }
    if (peer->only_presumes) {
        (void)snprintf(out, VT_PAUSE_TEXT,
                       "this validator does not vote while %s waits for its "
                       "archive, which may have blocks; see that node's "
                       "status, or read `vtchain help chain resume-voting`",
                       name);
    } else {
        (void)snprintf(out, VT_PAUSE_TEXT,
                       "this validator does not vote until it has block "
                       "%" PRIu64 ", which a peer knows to be final; %s %s, or "
                       "start a node that has the block",
                       peer->awaited_height,
                       peer->up ? "see the status of" : "start and ask", name);
    }
}

void vt_rejoin_describe(const struct vt_chain *chain, char out[VT_PAUSE_TEXT])
{
    static const char *const causes[] = {
        [VT_LOSS_RECORDED] = "lacks its last votes",
        [VT_LOSS_EMPTY] = "was empty",
        [VT_LOSS_UNKNOWN] = "was copied or restored",
        [VT_LOSS_RESTORED] = "was restored from a backup or repaired"};
    const uint64_t tip = chain->ctx.tip.height;

    out[0] = '\0';
    if (holds_others_up(chain)) {
        describe_holding(chain, out);
    }
    if (!chain->engine.is_paused) {
        return;
    }
    if (tip < chain->disk.mark.awaited_height) {
        (void)snprintf(out, VT_PAUSE_TEXT,
                       "this validator was restored from a backup, and does "
                       "not vote until it has block %" PRIu64
                       ", which was final; start a node that has it, or run "
                       "`vtchain backup restore` again with --replace "
                       "--accept-loss",
                       chain->disk.mark.awaited_height);
    } else if (tip < chain->disk.archived_height) {
        (void)snprintf(
            out, VT_PAUSE_TEXT,
            "this validator does not vote until it has block "
            "%" PRIu64
            ", which its archive holds; start a node that has it, or run "
            "`vtchain backup restore --replace`. To give those blocks up, "
            "give [archive] an empty folder or prefix",
            chain->disk.archived_height);
    } else if (chain->disk.recorded_height != 0) {
        describe_record(chain, "voting is paused", out);
    } else if (awaiting_peer(chain) != NULL) {
        describe_peer(chain, awaiting_peer(chain), out);
    } else if (loss_of(chain) != VT_LOSS_NONE) {
        (void)snprintf(out, VT_PAUSE_TEXT,
                       "this validator's data folder %s, so it does not vote "
                       "until %s; if that cannot happen, read `vtchain help "
                       "chain resume-voting`",
                       causes[loss_of(chain)], awaited(chain));
    }
}

/* ---- the pause of custody ------------------------------------------------ */

uint64_t vt_chain_custody_paused_ms(const struct vt_chain *chain)
{
    return chain->disk.mark.custody_paused_ms;
}

uint64_t vt_chain_custody_restored_ms(const struct vt_chain *chain)
{
    return chain->disk.mark.custody_restored_ms;
}

vt_status vt_chain_resume_custody(struct vt_chain *chain)
{
    struct vt_restore_mark resumed = chain->disk.mark;
    uint8_t mark[VT_RESTORE_MARK_LEN];

    if (chain->disk.mark.custody_paused_ms == 0) {
        return VT_E_NOTFOUND;
    }
    resumed.custody_paused_ms = 0;
    vt_restore_mark_encode(&resumed, mark);
    if (!vt_ctx_works(&chain->ctx) ||
        vt_journal_put(chain->disk.journal, VT_LOG_META,
                       vt_view_str(VT_RESTORE_MARK_KEY),
                       vt_view_of(mark, sizeof mark)) != VT_OK) {
        return VT_E_STATE;
    }
    chain->disk.mark.custody_paused_ms = 0;
    vt_ctx_dirty(&chain->ctx);
    vt_ctx_leave(&chain->ctx);
    return VT_OK;
}
