/* SPDX-License-Identifier: Apache-2.0
 *
 * chain.c - a chain's life and its ways in: frames, peers, ticks, jobs that
 * come back. Every way in ends in leave().
 */
#include "chain/chain.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/log.h"
#include "base/status.h"
#include "chain/attest.h"
#include "chain/driver/driver.h"
#include "ledger/timer.h"

#include <inttypes.h>
#include <stdio.h>

#define ROUNDS_MAX 4u /* flushes of one tick */
#define DUMP_MAX (1u << 20)

/* ---- halting ------------------------------------------------------------- */

static void save_recorder(struct vt_chain *chain, char where[256])
{
    struct vt_buf text = VT_BUF_INIT(DUMP_MAX);
    const struct vt_plugin *desc = &chain->ctx.args.parts->module->desc;
    char name[96];

    (void)vt_buf_printf(&text,
                        "chain %s\nengine %s %s protocol %" PRIu32
                        "\nheight %" PRIu64 "\nreason %s\n",
                        chain->ctx.args.config->name, desc->id, desc->version,
                        desc->protocol, chain->ctx.tip.height,
                        chain->ctx.halted_why);
    vt_recorder_print(&chain->engine.recorder, &text);
    (void)snprintf(name, sizeof name, "halted-%s-%" PRIu64 ".txt",
                   chain->ctx.args.config->name, chain->ctx.tip.height);
    where[0] = '\0';
    chain->ctx.args.world->ops->save(chain->ctx.args.world, name,
                                     vt_buf_view(&text), where);
    vt_buf_fini(&text);
}

/* A main chain tells its subchains whether their view of it is current. */
static void note_contact(const struct vt_chain *chain)
{
    const struct vt_ctx *ctx = &chain->ctx;
    struct vt_world *world = ctx->args.world;

    if (ctx->main_chain != NULL && !ctx->args.rules->is_subchain) {
        vt_main_chain_note_contact(
            ctx->main_chain, vt_quorum_is_in_touch(&chain->sync),
            world->ops->wall_ms(world), ctx->tip.time_ms);
    }
}

static void halt(struct vt_chain *chain)
{
    struct vt_chain_event event = {.type = VT_CHAIN_HALTED,
                                   .text = chain->ctx.halted_why};
    char where[256];

    vt_quorum_release_waiters(&chain->sync);
    vt_gate_release(&chain->intake);
    note_contact(chain);
    save_recorder(chain, where);
    vt_log("chain", VT_LOG_ERROR, "%s is halted at height %" PRIu64 ": %s%s%s",
           chain->ctx.args.config->name, chain->ctx.tip.height,
           chain->ctx.halted_why,
           where[0] == '\0' ? "" : "; the last events are in ", where);
    vt_ctx_publish(&chain->ctx, &event);
    if (vt_ctx_is_forked(&chain->ctx)) {
        vt_sync_show_fork(&chain->sync, VT_PEER_ALL, &chain->ctx.conflict.fork);
    }
}

void vt_chain_halt(struct vt_chain *chain, const char *why)
{
    vt_ctx_fail(&chain->ctx, "%s", why);
    vt_ctx_leave(&chain->ctx);
}

int vt_chain_halted_on_io(const struct vt_chain *chain)
{
    return chain->ctx.is_halted && chain->ctx.halted_status == VT_E_IO;
}

/* ---- what the parts call ------------------------------------------------- */

static void on_written(struct vt_chain *chain)
{
    if (vt_ctx_works(&chain->ctx)) {
        vt_build_retry(&chain->pipe);
    }
    vt_prune_tick(chain);
    vt_ctx_leave(&chain->ctx);
}

/* ethers polls every four seconds, and reports a log again for each later block
 * that the same poll finds. A block with work is therefore followed by a pause.
 */
static int64_t pause_end_ms(const struct vt_chain *chain)
{
    const int64_t pause_intervals = 3;

    return chain->worked_ms +
           pause_intervals * vt_epochs_rules(&chain->epochs)->empty_block_ms;
}

/* Proofs wait for the block after one with work, so an engine does not keep to
 * the pause with that one. Ethereum's tools see it only with the next. */
static void note_pace(struct vt_chain *chain, const struct vt_header *header)
{
    const uint64_t worked_height = chain->duties.checkpoints.changed_height;

    if (header->height == worked_height) {
        chain->worked_ms = header->time_ms;
    } else if (header->height == worked_height + 1 &&
               header->time_ms < pause_end_ms(chain)) {
        chain->early_height = header->height;
    }
}

/* Returns when the chain next needs a block without transactions, or 0. Regular
 * empty blocks are no timers of the ledger, so a subchain does not attest them.
 */
static int64_t next_block_ms(const struct vt_chain *chain)
{
    const int64_t interval_ms = vt_epochs_rules(&chain->epochs)->empty_block_ms;
    int64_t due_ms = chain->ctx.tip.time_ms + interval_ms;

    if (due_ms < pause_end_ms(chain)) {
        due_ms = pause_end_ms(chain);
    }
    if (due_ms < chain->proposed_ms + interval_ms) {
        due_ms = chain->proposed_ms + interval_ms;
    }
    return interval_ms == 0 || (chain->work_ms != 0 && chain->work_ms < due_ms)
               ? chain->work_ms
               : due_ms;
}

/* An engine that heard of the need until the block is final and executed would
 * propose several. If this one is lost, the need returns after an interval. Any
 * peer can send a block, so only the first one for each height counts. */
static void postpone_empty_block(struct vt_chain *chain)
{
    struct vt_ctx *ctx = &chain->ctx;

    if (chain->proposed_height > ctx->tip.height) {
        return;
    }
    chain->proposed_height = ctx->tip.height + 1;
    chain->proposed_ms = ctx->args.world->ops->wall_ms(ctx->args.world);
    ctx->timer_ms = next_block_ms(chain);
    if (ctx->is_timer_due && ctx->timer_ms > chain->proposed_ms) {
        ctx->is_timer_due = 0;
        vt_ctx_dirty(ctx);
    }
}

static void on_arrived(struct vt_chain *chain, const struct vt_candidate *c)
{
    vt_compact_arrived(&chain->sync, &c->block->id);
    vt_fetch_arrived(&chain->sync, c);
    if (vt_epochs_rules(&chain->epochs)->empty_block_ms != 0 &&
        !vt_header_is_batch(&c->block->header)) {
        postpone_empty_block(chain);
    }
}

static void on_final(struct vt_chain *chain, struct vt_block *block)
{
    vt_decisions_show(&chain->duties);
    vt_kept_states_note(&chain->duties.moves.kept, block, chain->ctx.tip.state);
    vt_checkpoints_note(&chain->duties, block);
    note_pace(chain, &block->header);
    if (block->header.height == chain->epochs.current->cs.start_height) {
        vt_epochs_record_retired(&chain->epochs);
    }
    vt_transfers_note_block(&chain->duties, block);
    vt_snapshot_note(&chain->sync);
    vt_rejoin_publish(chain);
}

static void find_timer(struct vt_chain *chain)
{
    chain->work_ms = vt_checkpoints_plan(&chain->duties,
                                         vt_timers_next(chain->ctx.tip.state));
    chain->ctx.timer_ms = next_block_ms(chain);
    chain->ctx.is_timer_due = 0;
}

/* Returns when the ledger's next timer is due, on the monotonic clock. */
static uint64_t timer_deadline(const struct vt_ctx *ctx)
{
    const int64_t day_ms = 86400000;
    int64_t wait_ms;

    if (ctx->timer_ms == 0 || ctx->is_timer_due) {
        return UINT64_MAX;
    }
    wait_ms = ctx->timer_ms - ctx->args.world->ops->wall_ms(ctx->args.world);
    return wait_ms <= 0
               ? 0
               : vt_ctx_now(ctx) +
                     (uint64_t)(wait_ms < day_ms ? wait_ms : day_ms) * VT_MS;
}

static void follow_duties(struct vt_chain *chain)
{
    vt_handover_follow(chain);
    vt_decisions_follow(&chain->duties);
    vt_offences_follow(&chain->duties);
    vt_successions_follow(&chain->duties);
    vt_moves_follow(&chain->duties);
    vt_anchors_send(&chain->duties);
    vt_transfers_follow(&chain->duties);
}

static void on_published(struct vt_chain *chain)
{
    find_timer(chain);
    vt_intake_drop_if_closed(&chain->intake);
    vt_unpayable_sweep(&chain->intake);
    vt_gate_update(&chain->intake);
    follow_duties(chain);
    vt_anchors_follow(&chain->duties);
}

static void leave(struct vt_chain *chain);

static const struct vt_hooks hooks = {.leave = leave,
                                      .halted = halt,
                                      .written = on_written,
                                      .effect = vt_effect_do,
                                      .arrived = on_arrived,
                                      .final = on_final,
                                      .published = on_published};

/* ---- making and freeing -------------------------------------------------- */

/* Every part is set up even if one fails, so that all can be freed. */
static vt_status make_parts(struct vt_chain *chain, struct vt_err *err)
{
    int failed = vt_disk_init(&chain->disk, &chain->ctx) != VT_OK;

    vt_epochs_init(&chain->epochs, &chain->disk);
    vt_engine_setup(&chain->engine, &chain->epochs);
    failed |= vt_intake_init(&chain->intake, &chain->engine,
                             &chain->pipe.blocks) != VT_OK;
    failed |= vt_pipeline_init(&chain->pipe, &chain->disk, &chain->engine,
                               &chain->intake) != VT_OK;
    vt_sync_init(&chain->sync, &chain->pipe);
    chain->duties = (struct vt_duties){.ctx = &chain->ctx,
                                       .disk = &chain->disk,
                                       .epochs = &chain->epochs,
                                       .engine = &chain->engine,
                                       .intake = &chain->intake,
                                       .pipe = &chain->pipe};
    vt_list_init(&chain->questions);
    failed |=
        vt_main_chain_join(&chain->ctx.args, &chain->ctx.main_chain) != VT_OK;
    return failed ? vt_err_set(err, VT_E_NOMEM, "no memory for a chain")
                  : VT_OK;
}

vt_status vt_chain_new(const struct vt_chain_args *args, struct vt_chain **out,
                       struct vt_err *err)
{
    struct vt_chain *chain;
    vt_status status;

    *out = NULL;
    chain = vt_alloc(sizeof *chain);
    if (chain == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for a chain");
    }
    chain->ctx.chain = chain;
    chain->ctx.hooks = &hooks;
    status = vt_ctx_init(&chain->ctx, args, err);
    if (status != VT_OK) {
        vt_free(chain);
        return status;
    }
    status = make_parts(chain, err);
    if (status != VT_OK) {
        vt_chain_free(chain);
        return status;
    }
    *out = chain;
    return VT_OK;
}

void vt_chain_free(struct vt_chain *chain)
{
    if (chain == NULL) {
        return;
    }
    chain->ctx.is_halted = 1; /* nothing below may start anything */
    if (!chain->ctx.args.rules->is_subchain) {
        vt_main_chain_withdraw(chain->ctx.main_chain);
    }
    vt_dump_session_fini(&chain->dump);
    vt_engine_fini(&chain->engine);
    vt_taking_free(&chain->sync);
    vt_landing_free(chain->sync.landing);
    vt_snapshot_fini(&chain->sync);
    vt_fetch_drop_all(&chain->sync);
    vt_intake_fini(&chain->intake);
    vt_pipeline_fini(&chain->pipe);
    vt_disk_fini(&chain->disk);
    vt_readiness_reset(&chain->duties);
    vt_evidence_fini(&chain->duties.evidence);
    vt_moves_fini(&chain->duties);
    vt_successions_fini(&chain->duties);
    vt_anchors_fini(&chain->duties);
    vt_transfers_fini(&chain->duties.transfers);
    vt_checkpoints_fini(&chain->duties);
    vt_epochs_fini(&chain->epochs);
    vt_ctx_fini(&chain->ctx);
    vt_free(chain);
}

static void review_peers(struct vt_chain *chain)
{
    vt_quorum_update(&chain->sync);
    vt_rejoin_update(chain);
    note_contact(chain);
    if (chain->sync.quorum.is_caught_up && !chain->duties.moves.has_caught_up) {
        chain->duties.moves.has_caught_up = 1;
        vt_decisions_show(&chain->duties);
        vt_say_soon(&chain->intake);
    }
}

vt_status vt_chain_start(struct vt_chain *chain, struct vt_err *err)
{
    if (chain->engine.cs == NULL && chain->engine.restart.at_ns == 0) {
        return vt_err_set(err, VT_E_STATE, "the chain is not open");
    }
    chain->ctx.is_running = 1;
    vt_epochs_record_retired(&chain->epochs);
    vt_decisions_show(&chain->duties);
    if (vt_ctx_is_forked(&chain->ctx)) {
        const struct vt_fork_evidence recalled = chain->ctx.conflict;

        vt_ctx_stop_at_fork(&chain->ctx, &recalled);
        return VT_OK;
    }
    vt_engine_start(&chain->engine);
    find_timer(chain);
    vt_handover_follow(chain);
    vt_offences_follow(&chain->duties);
    vt_quorum_start(&chain->sync);
    vt_rejoin_start(chain);
    vt_prune_start(chain);
    review_peers(chain);
    vt_ctx_dirty(&chain->ctx);
    vt_ctx_leave(&chain->ctx);
    return VT_OK;
}

static void tell_stopped(struct vt_chain *chain)
{
    void (*fn)(void *ctx) = chain->on_stopped;

    if (fn != NULL && chain->ctx.jobs == 0 &&
        !vt_journal_busy(chain->disk.journal) &&
        !vt_behind_busy(chain->disk.behind)) {
        chain->on_stopped = NULL;
        fn(chain->on_stopped_ctx);
    }
}

void vt_chain_stop(struct vt_chain *chain, void (*on_stopped)(void *ctx),
                   void *ctx)
{
    chain->ctx.is_stopping = 1;
    chain->on_stopped = on_stopped;
    chain->on_stopped_ctx = ctx;
    vt_journal_close(chain->disk.journal);
    vt_behind_flush(chain->disk.behind); /* and on, until nothing waits */
    vt_submit_drop_all(&chain->intake);
    vt_quorum_release_waiters(&chain->sync);
    vt_gate_release(&chain->intake);
    note_contact(chain);
    tell_stopped(chain);
}

/* ---- ways in ------------------------------------------------------------- */

static uint64_t next_wake(const struct vt_chain *chain)
{
    uint64_t at = vt_engine_deadline(&chain->engine);
    uint64_t other = vt_fetch_deadline(&chain->sync);

    if (!vt_ctx_works(&chain->ctx)) {
        return vt_ctx_seeks_forks(&chain->ctx)
                   ? vt_branches_deadline(&chain->sync)
                   : UINT64_MAX;
    }
    at = other < at ? other : at;
    other = vt_quorum_deadline(&chain->sync);
    at = other < at ? other : at;
    other = vt_sync_deadline(&chain->sync);
    at = other < at ? other : at;
    other = vt_branches_deadline(&chain->sync);
    at = other < at ? other : at;
    other = vt_submit_deadline(&chain->intake);
    at = other < at ? other : at;
    other = vt_behind_deadline(chain->disk.behind);
    at = other < at ? other : at;
    other = vt_prune_deadline(chain);
    at = other < at ? other : at;
    other = vt_dump_session_deadline(&chain->dump);
    at = other < at ? other : at;
    other = vt_sign_queue_deadline(&chain->ctx);
    at = other < at ? other : at;
    other = timer_deadline(&chain->ctx);
    at = other < at ? other : at;
    return chain->ctx.is_dirty ? 0 : at;
}

static void leave(struct vt_chain *chain)
{
    uint64_t at;

    if (chain->engine.is_pumping) {
        return; /* inside of another way in, which ends in here, too */
    }
    vt_engine_pump(&chain->engine);
    if (chain->ctx.is_stopping) {
        tell_stopped(chain);
        return;
    }
    while (chain->ctx.is_suspended) {
        if (chain->sync.landing != NULL) {
            vt_landing_try(chain);
        } else {
            vt_handover_try(chain);
        }
        if (chain->ctx.is_suspended) {
            return; /* something will come back */
        }
        find_timer(chain); /* The new epoch may have another interval. */
        vt_engine_pump(&chain->engine);
    }
    at = next_wake(chain);
    if (at != UINT64_MAX && at < vt_ctx_now(&chain->ctx)) {
        at = vt_ctx_now(&chain->ctx);
    }
    if (at != chain->ctx.wake_ns) {
        vt_ctx_wake(&chain->ctx, at);
    }
}

/* Towards a switch empty blocks are wanted, too: one transaction that is not
 * there makes an engine propose. */
static void tell_txs(struct vt_chain *chain)
{
    uint64_t count = vt_mempool_ready(chain->intake.pool);

    if (count == 0 && (chain->ctx.wants_blocks || chain->ctx.is_timer_due)) {
        count = 1;
    }
    /* A plugin that found nothing to take asks again after the next event. */
    if (chain->intake.gate.has_opened) {
        chain->intake.gate.has_opened = 0;
        chain->engine.told_bytes = UINT64_MAX;
    }
    vt_engine_txs(&chain->engine, count,
                  vt_mempool_ready_bytes(chain->intake.pool));
}

static void flush(struct vt_chain *chain)
{
    for (unsigned i = 0; i < ROUNDS_MAX && chain->ctx.is_dirty; i++) {
        chain->ctx.is_dirty = 0;
        vt_submit_flush(&chain->intake);
        tell_txs(chain);
        vt_engine_pump(&chain->engine);
        vt_journal_flush(chain->disk.journal);
        vt_behind_flush(chain->disk.behind);
    }
}

void vt_chain_tick(struct vt_chain *chain)
{
    uint64_t now = vt_ctx_now(&chain->ctx);

    chain->ctx.wake_ns = UINT64_MAX;
    vt_recover_follow(chain);
    if (vt_dump_session_deadline(&chain->dump) <= now) {
        vt_dump_session_fini(&chain->dump);
    }
    if (timer_deadline(&chain->ctx) == 0) {
        chain->ctx.is_timer_due = 1;
        vt_ctx_dirty(&chain->ctx);
    }
    if (vt_ctx_seeks_forks(&chain->ctx)) {
        vt_branches_tick(&chain->sync, now);
    }
    if (vt_ctx_works(&chain->ctx)) {
        vt_sign_queue_run(&chain->ctx);
        vt_engine_tick(&chain->engine, now);
        vt_fetch_tick(&chain->sync, now);
        vt_sync_tick(&chain->sync, now);
        vt_gossip_tick(&chain->intake, now);
        vt_batched_tick(&chain->intake, now);
        vt_submit_tick(&chain->intake, now);
        vt_engine_pump(&chain->engine);
        vt_commit_publish(&chain->pipe);
        /* a lane that was full takes what it refused before */
        vt_journal_flush(chain->disk.journal);
        vt_behind_flush(chain->disk.behind);
        flush(chain);
        review_peers(chain);
        vt_prune_tick(chain);
        vt_log_check_continue(chain);
    }
    if (vt_ctx_works(&chain->ctx) && vt_say_is_due(&chain->intake, now)) {
        follow_duties(chain);
    }
    vt_ctx_leave(&chain->ctx);
}

void vt_chain_on_frame(struct vt_chain *chain, uint32_t peer,
                       const struct vt_frame *frame)
{
    if (chain->ctx.is_halted && !chain->ctx.is_stopping) {
        vt_sync_halted_frame(&chain->sync, peer, frame);
    }
    if (!vt_ctx_works(&chain->ctx) ||
        (chain->port.take != NULL &&
         chain->port.take(chain->port.ctx, peer, frame))) {
        return;
    }
    switch (frame->kind) {
    case VT_FRAME_CONSENSUS:
        vt_frames_consensus(&chain->sync, peer, frame);
        break;
    case VT_FRAME_TXS:
        vt_submit_frame(&chain->intake, peer, frame->payload);
        break;
    case VT_FRAME_STATUS:
        vt_sync_status(&chain->sync, peer, frame->payload);
        review_peers(chain);
        break;
    case VT_FRAME_GET_BLOCKS:
        vt_sync_get_blocks(&chain->sync, peer, frame->payload);
        break;
    case VT_FRAME_BLOCKS:
        vt_sync_blocks(&chain->sync, peer, frame->payload);
        break;
    case VT_FRAME_GET_STATE:
        vt_snapshot_get(&chain->sync, peer, frame->payload);
        break;
    case VT_FRAME_STATE:
        vt_taking_answer(&chain->sync, peer, frame->payload);
        break;
    case VT_FRAME_GET_BODY:
        vt_fetch_get_body(&chain->sync, peer, frame->payload);
        break;
    case VT_FRAME_BODY:
        vt_fetch_body(&chain->sync, peer, frame->payload);
        break;
    case VT_FRAME_GET_BLOCK_TXS:
        vt_compact_get_txs(&chain->sync, peer, frame->payload);
        break;
    case VT_FRAME_BLOCK_TXS:
        vt_compact_block_txs(&chain->sync, peer, frame->payload);
        break;
    default:
        vt_ctx_penalize(&chain->ctx, peer, "sent a frame no chain takes");
        break;
    }
    vt_ctx_leave(&chain->ctx);
}

void vt_chain_on_peer(struct vt_chain *chain, uint32_t peer, int up)
{
    if (!vt_peer_set(&chain->sync, peer, up)) {
        return; /* more observers than are tracked: they ask, we answer */
    }
    vt_quorum_recount(&chain->sync);
    vt_gossip_peer(&chain->intake, peer, up);
    if (vt_ctx_works(&chain->ctx)) {
        if (peer < chain->engine.epoch.members.count) {
            vt_engine_peer(&chain->engine, peer, up);
            vt_say_soon(&chain->intake); /* It may run a newer release now. */
        }
        vt_sync_peer(&chain->sync, peer, up);
        review_peers(chain);
    } else if (up && vt_ctx_is_forked(&chain->ctx)) {
        vt_sync_show_fork(&chain->sync, peer, &chain->ctx.conflict.fork);
    }
    if (!up && peer >= VT_PEER_OBSERVER) {
        vt_peer_forget(&chain->sync, peer);
    }
    vt_ctx_leave(&chain->ctx);
}

void vt_chain_admin(struct vt_chain *chain, struct vt_view bytes)
{
    if (vt_ctx_works(&chain->ctx)) {
        vt_engine_admin(&chain->engine, bytes);
    }
    vt_ctx_leave(&chain->ctx);
}

void vt_chain_set_trace(struct vt_chain *chain, int on)
{
    chain->is_tracing = on;
}

void vt_chain_submit(struct vt_chain *chain, struct vt_view raw,
                     vt_submit_fn done, void *ctx)
{
    vt_submit(&chain->intake, raw, 0, done, ctx);
}

uint64_t vt_chain_next_nonce(const struct vt_chain *chain,
                             const struct vt_address *sender)
{
    return vt_submit_next_nonce(&chain->intake, sender);
}

void vt_chain_await_catch_up(struct vt_chain *chain,
                             struct vt_catch_up_waiter *waiter)
{
    vt_quorum_await(&chain->sync, waiter);
}

void vt_chain_await_decisions(struct vt_chain *chain,
                              struct vt_catch_up_waiter *waiter)
{
    vt_gate_await(&chain->intake, waiter);
    vt_ctx_leave(&chain->ctx);
}

int vt_chain_may_lack_decisions(const struct vt_chain *chain)
{
    return chain->ctx.main_chain != NULL &&
           chain->ctx.args.rules->is_subchain &&
           vt_main_chain_last_decision(chain->ctx.main_chain) !=
               chain->intake.gate.known;
}

void vt_chain_relay(struct vt_chain *chain, struct vt_view payload)
{
    vt_decisions_vote(&chain->duties, payload);
    vt_ctx_leave(&chain->ctx);
}

void vt_chain_vouch(struct vt_chain *chain, struct vt_view payload)
{
    vt_moves_vouch(&chain->duties, payload);
}

void vt_chain_post_successions(struct vt_chain *chain, struct vt_view votes)
{
    vt_successions_post(&chain->duties, votes);
}

void vt_chain_post_confirmation(struct vt_chain *chain,
                                struct vt_view confirmation)
{
    vt_moves_confirm(&chain->duties, confirmation);
}

void vt_chain_post_transfer_note(struct vt_chain *chain,
                                 struct vt_transfer_note *note)
{
    vt_transfers_receive(&chain->duties, note);
}

void vt_chain_meet_parent(struct vt_chain *chain, const struct vt_hash *parent)
{
    if (vt_ctx_is_open(&chain->ctx)) {
        vt_transfers_meet_parent(&chain->duties, parent);
        vt_ctx_leave(&chain->ctx);
    }
}

void vt_attest_on_demand(struct vt_chain *chain,
                         const struct vt_exit_demand *demand)
{
    if (vt_ctx_is_open(&chain->ctx)) {
        vt_checkpoints_demand(&chain->duties, demand);
        vt_intake_drop_if_closed(&chain->intake);
        find_timer(chain);
        vt_ctx_leave(&chain->ctx);
    }
}

void vt_chain_anchored(struct vt_chain *chain, const struct vt_address *sender,
                       const struct vt_tx_anchor *anchor)
{
    vt_anchors_count(&chain->duties, sender, anchor);
}

void vt_chain_post_anchor(struct vt_chain *chain,
                          const struct vt_tx_anchor *anchor)
{
    vt_anchors_post(&chain->duties, anchor);
}
