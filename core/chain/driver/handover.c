/* SPDX-License-Identifier: Apache-2.0
 *
 * handover.c - from one epoch to the next. The state says what was agreed
 * (ledger/switch.h), so every node that has executed the same blocks does the
 * same: tells its engine where to stop, lets go of it when that height is
 * final, and makes the next one on top. The mempool stays.
 */
#include "base/alloc.h"
#include "base/bytes.h"
#include "base/log.h"
#include "base/status.h"
#include "chain/driver/driver.h"
#include "chain/rules.h"
#include "modules/governance/governance.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#define SOON_NS (10 * VT_MS)

static int epoch_is_over(const struct vt_chain *chain)
{
    struct vt_epoch_entry entry;

    return vt_epoch_entry_get(chain->ctx.tip.state,
                              chain->epochs.current->cs.epoch + 1,
                              &entry) == VT_OK &&
           entry.start_height == chain->ctx.tip.height + 1;
}

/* Readiness that came too late would wait for ever. */
static void tell_outcome(struct vt_chain *chain)
{
    struct vt_switch_last last;

    vt_mempool_expire(chain->intake.pool, chain->ctx.tip.height + 1,
                      chain->ctx.tip.time_ms);
    if (vt_switch_last_get(chain->ctx.tip.state, &last) != VT_OK) {
        return;
    }
    vt_readiness_end(&chain->duties, last.at);
    if (last.outcome == VT_SWITCH_WITHDRAWN) {
        VT_CTX_LOG(&chain->ctx, VT_LOG_INFO,
                   "the switch after block %" PRIu64 " was withdrawn", last.at);
    } else if (last.outcome == VT_SWITCH_NOT_READY) {
        VT_CTX_LOG(&chain->ctx, VT_LOG_WARN,
                   "the epoch goes on after block %" PRIu64 ": only %" PRIu64
                   " of %" PRIu64 " of the next members' weight was ready",
                   last.at, last.ready, last.total);
    }
}

void vt_handover_follow(struct vt_chain *chain)
{
    const int was_scheduled = chain->is_switch_scheduled;
    const int wanted = chain->ctx.wants_blocks;
    struct vt_switch sw;

    if (!vt_ctx_works(&chain->ctx)) {
        return;
    }
    chain->ctx.wants_blocks = chain->is_switch_scheduled = 0;
    if (vt_switch_get(chain->ctx.tip.state, &sw) == VT_OK) {
        chain->is_switch_scheduled = sw.phase != VT_SWITCH_PROPOSED;
        chain->ctx.wants_blocks = chain->is_switch_scheduled;
        if (sw.phase == VT_SWITCH_PROPOSED) {
            chain->ctx.wants_blocks =
                vt_upgrade_follow(&chain->duties, sw.phase);
        } else if (sw.phase == VT_SWITCH_SCHEDULED) {
            vt_readiness_report(&chain->duties, &sw);
            chain->ctx.wants_blocks =
                !vt_readiness_in_grace(&chain->duties, &sw);
        } else if (sw.phase == VT_SWITCH_SEALING &&
                   chain->engine.sealed != sw.at && vt_chain_rule_seals()) {
            chain->engine.sealed = sw.at;
            vt_readiness_end(&chain->duties, sw.at);
            vt_engine_seal(&chain->engine, sw.at, &sw.digest);
            vt_check_height(&chain->pipe, sw.at + 1);
        }
    } else if (epoch_is_over(chain)) {
        chain->ctx.is_suspended = 1;
        vt_ctx_dirty(&chain->ctx);
    } else {
        if (was_scheduled) {
            tell_outcome(chain);
        }
        chain->ctx.wants_blocks = vt_upgrade_follow(&chain->duties, 0);
    }
    if (chain->ctx.wants_blocks != wanted) {
        vt_ctx_dirty(&chain->ctx);
    }
}

static void stop_engine(struct vt_chain *chain)
{
    static const uint8_t no_target[32];

    (void)chain->ctx.args.world->ops->work(chain->ctx.args.world, 0,
                                           vt_view_of(NULL, 0), no_target);
    vt_engine_fini(&chain->engine);
    vt_gossip_lanes(&chain->intake, NULL);
}

/* A validator that may have lost votes starts paused: see rejoin.c. */
static vt_status init_engine(struct vt_chain *chain, struct vt_err *err)
{
    const int is_paused =
        vt_vote_record_loss(chain->disk.votes) != VT_LOSS_NONE &&
        chain->epochs.current->self != VT_PEER_NONE &&
        (vt_epoch_needs_quorum(chain->epochs.current) ||
         chain->ctx.tip.height < vt_vote_record_height(chain->disk.votes));

    return vt_engine_init(&chain->engine, is_paused, err);
}

void vt_handover_clear(struct vt_chain *chain)
{
    vt_build_drop_all(&chain->pipe);
    vt_fetch_drop_all(&chain->sync);
    VT_LIST_FOR_SAFE (item, next, &chain->pipe.blocks.all) {
        vt_commit_drop(&chain->pipe,
                       VT_CONTAINER(item, struct vt_candidate, all));
    }
    stop_engine(chain);
}

vt_status vt_handover_make(struct vt_chain *chain, struct vt_err *err)
{
    vt_status status = init_engine(chain, err);

    if (status == VT_OK) {
        status = vt_disk_open_guard(&chain->disk,
                                    chain->epochs.current->cs.epoch, err);
    }
    return status == VT_OK ? vt_engine_open(&chain->engine, err) : status;
}

static void announce(struct vt_chain *chain)
{
    char text[256];
    struct vt_chain_event event = {.type = VT_CHAIN_EPOCH, .text = text};

    /* The rule version may be new. */
    vt_decisions_show(&chain->duties);
    vt_gate_update(&chain->intake);
    (void)snprintf(text, sizeof text,
                   "epoch %" PRIu64 " begins at height %" PRIu64
                   ": %.80s, %" PRIu32 " members, rule version %" PRIu32,
                   chain->epochs.current->cs.epoch,
                   chain->epochs.current->cs.start_height,
                   chain->epochs.current->parts->module->desc.id,
                   chain->epochs.current->cs.members.count,
                   vt_rules_version(chain->epochs.current->rules));
    VT_CTX_LOG(&chain->ctx, VT_LOG_INFO, "%s", text);
    vt_ctx_publish(&chain->ctx, &event);
    vt_transfers_note_epoch(&chain->duties);
}

static void start(struct vt_chain *chain)
{
    vt_readiness_reset(&chain->duties);
    chain->duties.upgrade = (struct vt_upgrade){0};
    vt_quorum_recount(&chain->sync);
    chain->ctx.is_suspended = 0;
    chain->ctx.wants_blocks = chain->is_switch_scheduled = 0;
    chain->engine.sealed = 0;
    vt_restart_end(&chain->engine);
    vt_engine_start(&chain->engine);
    vt_gossip_anew(&chain->intake);
    vt_say_soon(&chain->intake); /* Other rules may want other duties. */
    for (size_t i = 0; i < chain->sync.peer_count; i++) {
        const struct vt_peer_state *p = &chain->sync.peers[i];

        if (p->up && p->id < chain->epochs.current->cs.members.count) {
            vt_engine_peer(&chain->engine, p->id, 1);
        }
    }
    vt_ctx_dirty(&chain->ctx);
}

vt_status vt_handover_begin(struct vt_chain *chain, struct vt_err *err)
{
    vt_status status =
        vt_epochs_enforce_pins(&chain->epochs, chain->epochs.current, err);

    if (status != VT_OK) {
        return status;
    }
    status = vt_handover_make(chain, err);
    if (status == VT_OK) {
        start(chain);
    } else if (vt_restart_create(&chain->engine)) {
        status = VT_OK; /* it comes later */
    }
    if (status == VT_OK) {
        announce(chain);
    }
    return status;
}

static void restart(struct vt_chain *chain)
{
    struct vt_err err = VT_ERR_INIT;
    vt_status status;

    vt_commit_give_back(&chain->pipe);
    stop_engine(chain);
    status = init_engine(chain, &err);
    if (status == VT_OK) {
        status = vt_engine_open(&chain->engine, &err);
    }
    if (status == VT_OK) {
        start(chain);
        /* peers may still think that it is paused */
        vt_sync_poll(&chain->sync);
        vt_handover_follow(chain);
        vt_offences_follow(&chain->duties);
    } else if (!vt_restart_create(&chain->engine)) {
        chain->ctx.is_suspended = 0;
        vt_ctx_fail_with(&chain->ctx, "its engine cannot start again", &err);
    }
}

static void try_restart(struct vt_chain *chain)
{
    const uint64_t now = vt_ctx_now(&chain->ctx);

    vt_build_drop_all(&chain->pipe);
    vt_fetch_drop_all(&chain->sync);
    vt_commit_publish(&chain->pipe);
    if (chain->ctx.jobs > 0 || vt_journal_busy(chain->disk.journal) ||
        chain->ctx.is_halted) {
        return; /* something will come back */
    }
    if (!vt_list_empty(&chain->pipe.decided)) {
        vt_ctx_wake(&chain->ctx, now + SOON_NS); /* the pool was full */
    } else if (now < chain->engine.restart.at_ns) {
        vt_ctx_wake(&chain->ctx, chain->engine.restart.at_ns);
    } else {
        restart(chain);
    }
}

void vt_handover_try(struct vt_chain *chain)
{
    struct vt_err err = VT_ERR_INIT;

    vt_journal_flush(chain->disk.journal);
    if (chain->ctx.jobs > 0 || vt_journal_busy(chain->disk.journal) ||
        chain->ctx.is_stopping || chain->ctx.is_halted) {
        return;
    }
    if (chain->engine.restart.at_ns != 0) {
        try_restart(chain);
        return;
    }
    if (!vt_list_empty(&chain->pipe.decided)) {
        chain->ctx.is_suspended = 0;
        vt_ctx_fail(&chain->ctx,
                    "the engine decided a block above the end of its "
                    "epoch");
        return;
    }
    vt_handover_clear(chain);
    if (vt_epochs_push_next(&chain->epochs, &err) != VT_OK ||
        vt_handover_begin(chain, &err) != VT_OK) {
        chain->ctx.is_suspended = 0;
        vt_ctx_fail_with(&chain->ctx, "the next epoch cannot begin here", &err);
    }
}
