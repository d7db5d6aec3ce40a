/* SPDX-License-Identifier: Apache-2.0
 *
 * effects.c - what becomes of an effect. Outward ones (SEND, PENALIZE,
 * EVIDENCE, REQUEUE, SIGN, COMMIT) wait in the journal until everything
 * persisted before them is durable (R36); the others are done at once.
 */
#include "base/alloc.h"
#include "base/bytes.h"
#include "base/log.h"
#include "base/status.h"
#include "chain/driver/driver.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

static struct vt_hash id_of(const uint8_t bytes[32])
{
    struct vt_hash id;

    memcpy(id.b, bytes, sizeof id.b);
    return id;
}

/* ---- durable things ------------------------------------------------------ */

static void on_persisted(void *ctx, uint64_t token)
{
    struct vt_chain *chain = ctx;

    vt_engine_done(&chain->engine, VT_EV_PERSISTED, token, VT_OK,
                   vt_view_of(NULL, 0));
    vt_ctx_leave(&chain->ctx);
}

static void then_persisted(struct vt_chain *chain, uint64_t token)
{
    if (token != 0 && vt_journal_then(chain->disk.journal, on_persisted, NULL,
                                      chain, token) != VT_OK) {
        vt_ctx_fail(&chain->ctx, "no memory for the journal");
    }
    vt_ctx_dirty(&chain->ctx);
}

static void do_persist(struct vt_chain *chain, const struct vt_eff_persist *e)
{
    struct vt_log_key key;
    vt_status status;

    vt_log_key_slot(chain->engine.epoch.epoch, e->slot, &key);
    if (!vt_engine_note_slot(&chain->engine, e->slot, e->bytes.len) ||
        chain->engine.slot_bytes > VT_CS_SLOTS_MAX) {
        vt_engine_blame(&chain->engine, "persists more than %u bytes",
                        VT_CS_SLOTS_MAX);
        return;
    }
    /* a deletion must be as durable as what it replaces: an empty value */
    status = e->bytes.len == 0
                 ? vt_journal_del(chain->disk.journal, VT_LOG_SLOT,
                                  vt_log_key_view(&key))
                 : vt_journal_put(chain->disk.journal, VT_LOG_SLOT,
                                  vt_log_key_view(&key), e->bytes);
    if (status != VT_OK) {
        vt_ctx_fail(&chain->ctx, "the journal takes no more records");
        return;
    }
    then_persisted(chain, e->h.token);
}

static void do_store(struct vt_chain *chain, const struct vt_eff_block *e)
{
    const struct vt_hash id = id_of(e->id);
    struct vt_candidate *c = vt_blocks_get(&chain->pipe.blocks, &id);

    if (c != NULL && vt_commit_store(&chain->pipe, c) != VT_OK) {
        vt_ctx_fail(&chain->ctx, "the journal takes no more records");
        return;
    }
    if (c == NULL && vt_block_is_final(&chain->pipe, &id) == 0) {
        vt_engine_done(&chain->engine, VT_EV_PERSISTED, e->h.token,
                       VT_E_NOTFOUND, vt_view_of(NULL, 0));
        return;
    }
    then_persisted(chain, e->h.token);
}

/* ---- signing ------------------------------------------------------------- */

static void on_signed(void *ctx, uint64_t token, struct vt_view signature)
{
    struct vt_chain *chain = ctx;

    vt_engine_done(&chain->engine, VT_EV_SIGNED, token,
                   signature.len == 0 ? VT_E_INTERNAL : VT_OK, signature);
    vt_ctx_leave(&chain->ctx);
}

static void enqueue_vote(void *signing, uint64_t token)
{
    vt_sign_queue_add(signing, token);
}

static void drop_vote(void *signing, uint64_t token)
{
    (void)token;
    vt_free(signing);
}

/* The signer learns of a vote only when the node's own record is durable. */
static vt_status sign_externally(struct vt_chain *chain,
                                 const struct vt_eff_sign *e)
{
    struct vt_signing *signing = vt_engine_vote_new(&chain->engine, e);
    const vt_status status =
        signing == NULL ? VT_E_NOMEM
                        : vt_journal_then(chain->disk.journal, enqueue_vote,
                                          drop_vote, signing, e->h.token);

    if (status != VT_OK) {
        vt_free(signing);
    }
    return status;
}

static void do_sign(struct vt_chain *chain, const struct vt_eff_sign *e)
{
    struct vt_guard_position at = {e->role, e->major, e->minor};
    struct vt_hash digest;
    vt_status status = VT_E_DENIED;

    vt_vote_hash(&chain->engine.epoch, e->role, e->msg, &digest);
    if (vt_rejoin_forbids(chain, &at, &digest)) {
        vt_engine_done(&chain->engine, VT_EV_SIGNED, e->h.token, VT_E_DENIED,
                       vt_view_of(NULL, 0));
        return;
    }
    if (chain->ctx.args.signer != NULL && chain->engine.self != VT_PEER_NONE) {
        status = vt_guard_allow(chain->disk.guard, chain->disk.journal, &at,
                                &digest);
    }
    if (status == VT_OK) {
        status = chain->ctx.args.signer->external != NULL
                     ? sign_externally(chain, e)
                     : vt_journal_sign(chain->disk.journal, digest.b, on_signed,
                                       chain, e->h.token);
        vt_ctx_dirty(&chain->ctx);
    }
    if (status != VT_OK) {
        VT_CTX_LOG(&chain->ctx, VT_LOG_WARN,
                   "a signature was refused: role=%" PRIu32 " major=%" PRIu64
                   " minor=%" PRIu64,
                   e->role, e->major, e->minor);
        vt_engine_done(&chain->engine, VT_EV_SIGNED, e->h.token, status,
                       vt_view_of(NULL, 0));
    }
}

/* ---- outward, once durable ----------------------------------------------- */

static void send_now(struct vt_chain *chain, const struct vt_eff_send *e)
{
    struct vt_block *block = NULL;
    const struct vt_hash id = id_of(e->attach);

    /* A validator that cannot sign must look absent. A leader would otherwise
     * keep its place with unsigned heartbeats. */
    if (chain->ctx.signing.is_stalled) {
        return;
    }
    if (e->has_attach) {
        block = vt_block_in_memory(&chain->pipe, &id);
        if (block == NULL) {
            return; /* decided and forgotten meanwhile: nobody needs it */
        }
    }
    vt_compact_send(&chain->sync, e, block);
    vt_block_unref(block);
}

static void accuse_now(struct vt_chain *chain, const struct vt_eff_accuse *e)
{
    char reason[256];

    vt_ctx_penalize(&chain->ctx, e->peer, vt_log_quote(e->reason, reason));
}

static void evidence_now(struct vt_chain *chain,
                         const struct vt_eff_evidence *e)
{
    char text[192];
    struct vt_chain_event event = {.type = VT_CHAIN_EVIDENCE,
                                   .text = text,
                                   .member = e->member,
                                   .rule = e->kind};
    int is_new = 0;

    event.is_verified = vt_evidence_add(&chain->duties, e, &is_new);
    (void)snprintf(text, sizeof text,
                   event.is_verified ? "member %" PRIu32
                                       " provably broke rule %" PRIu32
                                     : "the engine accuses member %" PRIu32
                                       " of breaking rule %" PRIu32
                                       ", but its own check does not agree",
                   e->member, e->kind);
    if (is_new) { /* a liar must not fill the log, too */
        VT_CTX_LOG(&chain->ctx, VT_LOG_WARN, "%s", text);
    }
    vt_ctx_publish(&chain->ctx, &event);
    if (event.is_verified) {
        vt_offences_follow(&chain->duties);
    }
}

static void requeue_now(struct vt_chain *chain, const struct vt_eff_block *e)
{
    const struct vt_hash id = id_of(e->id);
    struct vt_candidate *c = vt_blocks_get(&chain->pipe.blocks, &id);

    if (c != NULL && vt_header_is_batch(&c->block->header)) {
        vt_batch_retire(&chain->pipe, c);
        vt_ctx_dirty(&chain->ctx);
    } else if (c != NULL && !c->is_final) {
        vt_commit_requeue(&chain->pipe, c);
        vt_ctx_dirty(&chain->ctx);
    }
}

static void run_held(void *ctx, uint64_t arg)
{
    struct vt_effect *effect = ctx;
    struct vt_chain *chain = effect->chain;
    struct vt_hash id;

    (void)arg;
    if (!chain->ctx.is_halted) {
        switch (effect->u.h.type) {
        case VT_EFF_SEND:
            send_now(chain, &effect->u.send);
            break;
        case VT_EFF_PENALIZE:
            accuse_now(chain, &effect->u.accuse);
            break;
        case VT_EFF_EVIDENCE:
            evidence_now(chain, &effect->u.evidence);
            break;
        case VT_EFF_REQUEUE:
            requeue_now(chain, &effect->u.block);
            break;
        case VT_EFF_HEAD:
            memcpy(id.b, effect->u.head.id, 32);
            if (vt_head_move(&chain->pipe, effect->u.head.height, &id,
                             effect->decided)) {
                vt_anchors_follow(&chain->duties);
                vt_ctx_dirty(&chain->ctx);
            }
            break;
        default:
            break;
        }
    }
    vt_free(effect);
}

static void drop_held(void *ctx, uint64_t arg)
{
    (void)arg;
    vt_free(ctx);
}

static void hold(struct vt_chain *chain, struct vt_effect *effect)
{
    if ((effect->u.h.flags & VT_EFF_EARLY) != 0) {
        run_held(effect, 0);
    } else if (vt_journal_then(chain->disk.journal, run_held, drop_held, effect,
                               0) != VT_OK) {
        vt_free(effect);
        vt_ctx_fail(&chain->ctx, "no memory for the journal");
    }
}

/* ---- at once ------------------------------------------------------------- */

static void do_validate(struct vt_chain *chain, const struct vt_eff_block *e)
{
    const struct vt_hash id = id_of(e->id);
    struct vt_candidate *c = vt_blocks_get(&chain->pipe.blocks, &id);
    struct vt_block *block;

    if (c != NULL) {
        if (vt_candidate_wait(c, e->h.token) == VT_OK) {
            vt_check_want(&chain->pipe, c);
        }
        return;
    }
    block = vt_block_in_memory(&chain->pipe, &id);
    vt_engine_block(&chain->engine, VT_EV_VALIDATED, e->h.token,
                    block == NULL ? VT_E_NOTFOUND : VT_OK,
                    block == NULL ? VT_LATER : VT_GOOD, block);
    vt_block_unref(block);
}

static void do_place(struct vt_chain *chain, const struct vt_eff_block *e)
{
    const struct vt_hash id = id_of(e->id);
    struct vt_candidate *c = vt_blocks_get(&chain->pipe.blocks, &id);

    if (c != NULL && vt_header_is_batch(&c->block->header) && !c->is_retired) {
        vt_commit_mark(&chain->pipe, c);
        vt_ctx_dirty(&chain->ctx);
    }
}

static void do_stage(struct vt_chain *chain, const struct vt_eff_stage *e)
{
    struct vt_chain_event event = {.type = VT_CHAIN_STAGE, .stage = e->stage};
    const struct vt_hash id = id_of(e->id);
    struct vt_candidate *c = vt_blocks_get(&chain->pipe.blocks, &id);

    if (c == NULL || e->stage <= c->reached ||
        (e->stage != VT_CS_WITNESSED && e->stage != VT_CS_NOTARIZED) ||
        !vt_candidate_reach(c, e->stage, e->proof)) {
        return; /* it went meanwhile: nobody can be told */
    }
    event.block = c->block;
    event.seal = c->reached_by;
    vt_ctx_publish(&chain->ctx, &event);
}

static void do_commit(struct vt_chain *chain, const struct vt_eff_commit *e)
{
    const struct vt_hash id = id_of(e->id);

    vt_commit_decide(&chain->pipe, e->height, &id, e->proof);
}

static void do_text(struct vt_chain *chain, const struct vt_eff_text *e)
{
    char line[512];
    struct vt_chain_event event = {.type = VT_CHAIN_TRACE, .text = line};

    if (e->h.type == VT_EFF_TRACE && !chain->is_tracing) {
        return;
    }
    (void)snprintf(line, sizeof line, "%.*s",
                   (int)(e->text.len < 500 ? e->text.len : 500),
                   e->text.len == 0 ? "" : (const char *)e->text.ptr);
    if (e->h.type == VT_EFF_HALT) {
        vt_ctx_stop_at_alarm(&chain->ctx, line);
    } else {
        vt_ctx_publish(&chain->ctx, &event);
    }
}

static void do_work(struct vt_chain *chain, const struct vt_eff_work *e)
{
    struct vt_world *world = chain->ctx.args.world;
    vt_status status =
        world->ops->work(world, e->h.token, e->header, e->target);

    if (status != VT_OK && e->header.len > 0) {
        vt_engine_done(&chain->engine, VT_EV_WORKED, e->h.token, status,
                       vt_view_of(NULL, 0));
    }
}

void vt_chain_worked(struct vt_chain *chain, uint64_t token, uint64_t nonce)
{
    uint8_t bytes[8];

    vt_put_u64(bytes, nonce);
    if (vt_ctx_works(&chain->ctx)) {
        vt_engine_done(&chain->engine, VT_EV_WORKED, token, VT_OK,
                       vt_view_of(bytes, sizeof bytes));
    }
    vt_ctx_leave(&chain->ctx);
}

/* The block it seals was COMMITted, its seal is the proof. */
static void do_sealed(struct vt_chain *chain)
{
    if (chain->engine.sealed == 0) {
        vt_engine_blame(&chain->engine, "ended its epoch unasked");
    }
}

static void do_lanes(struct vt_chain *chain, const struct vt_eff_lanes *said)
{
    const struct vt_engine *engine = &chain->engine;
    struct vt_lanes *lanes;
    vt_status status = vt_lanes_new(said, engine->epoch.members.count, &lanes);

    if (status != VT_OK) {
        vt_engine_blame(&chain->engine, "named lanes that cannot be used: %s",
                        vt_status_text(status));
        return;
    }
    for (uint32_t m = 0; m < lanes->count; m++) {
        const struct vt_peer_state *peer = vt_peer_get(&chain->sync, m);

        lanes->member[m].is_up =
            m == engine->self || (peer != NULL && peer->up);
    }
    vt_gossip_lanes(&chain->intake, lanes);
}

/* How transactions get into blocks. */
static void do_assembly(struct vt_chain *chain, const struct vt_effect *effect)
{
    switch (effect->u.h.type) {
    case VT_EFF_BUILD:
        vt_build_want(&chain->pipe, &effect->u.build);
        break;
    case VT_EFF_BATCH:
        vt_batch_want(&chain->pipe, &effect->u.batch);
        break;
    case VT_EFF_JOIN:
        vt_build_join(&chain->pipe, &effect->u.join);
        break;
    case VT_EFF_LANES:
        do_lanes(chain, &effect->u.lanes);
        break;
    default:
        do_place(chain, &effect->u.block);
    }
}

static void do_now(struct vt_chain *chain, const struct vt_effect *effect)
{
    switch ((enum vt_eff_type)effect->u.h.type) {
    case VT_EFF_PERSIST:
        do_persist(chain, &effect->u.persist);
        break;
    case VT_EFF_STORE:
        do_store(chain, &effect->u.block);
        break;
    case VT_EFF_TIMER:
        vt_engine_timer(&chain->engine, effect->u.timer.timer,
                        effect->u.timer.delay_ns);
        break;
    case VT_EFF_BUILD:
    case VT_EFF_BATCH:
    case VT_EFF_JOIN:
    case VT_EFF_LANES:
    case VT_EFF_PLACE:
        do_assembly(chain, effect);
        break;
    case VT_EFF_VALIDATE:
        do_validate(chain, &effect->u.block);
        break;
    case VT_EFF_SIGN:
        do_sign(chain, &effect->u.sign);
        break;
    case VT_EFF_VERIFY:
        vt_engine_verify(&chain->engine, &effect->u.verify);
        break;
    case VT_EFF_PROVE:
        vt_engine_prove(&chain->engine, &effect->u.prove);
        break;
    case VT_EFF_COMMIT:
        do_commit(chain, &effect->u.commit);
        break;
    case VT_EFF_FETCH:
        vt_fetch_want(&chain->sync, &effect->u.fetch);
        break;
    case VT_EFF_SYNC:
        vt_sync_want(&chain->sync, effect->u.head.height, VT_PEER_NONE);
        break;
    case VT_EFF_METRIC:
        vt_metric_set(effect->u.metric.handle, effect->u.metric.value);
        break;
    case VT_EFF_HALT:
    case VT_EFF_TRACE:
        do_text(chain, &effect->u.text);
        break;
    case VT_EFF_SEALED:
        do_sealed(chain);
        break;
    case VT_EFF_WORK:
        do_work(chain, &effect->u.work);
        break;
    case VT_EFF_STAGE:
        do_stage(chain, &effect->u.stage);
        break;
    case VT_EFF_HEAD:
    case VT_EFF_SEND:
    case VT_EFF_PENALIZE:
    case VT_EFF_EVIDENCE:
    case VT_EFF_REQUEUE:
        break; /* held, see vt_effect_do */
    }
}

void vt_effect_do(struct vt_chain *chain, struct vt_effect *effect)
{
    switch (effect->u.h.type) {
    case VT_EFF_HEAD:
    case VT_EFF_SEND:
    case VT_EFF_PENALIZE:
    case VT_EFF_EVIDENCE:
    case VT_EFF_REQUEUE:
        hold(chain, effect);
        break;
    default:
        do_now(chain, effect);
        vt_free(effect);
        break;
    }
}
