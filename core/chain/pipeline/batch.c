/* SPDX-License-Identifier: Apache-2.0
 *
 * batch.c - a batch for the engine: transactions that wait here and belong to
 * its lane, put together outside of the chain. Nothing is executed: what fits
 * is seen when batches are joined to a block. What does not fit is sent again,
 * so the lane holds calls back that its window (window.h) has no room for.
 */
#include "base/alloc.h"
#include "base/bytes.h"
#include "chain/pipeline/pipeline.h"
#include "modules/contracts/contracts.h"
#include "modules/contracts/run.h"

#include <string.h>

#define PUT_OFF_MAX_NS (30000 * VT_MS)

/* Looking past calls that are held back visits all their senders. */
#define SHUT_NS (20 * VT_MS)

struct batch {
    struct vt_job job;
    struct vt_pipeline *pipe;
    uint64_t token;
    struct vt_header header;
    struct vt_tx *txs;
    size_t count;
    uint8_t *payload;
    struct vt_block *block;
    vt_status status;
};

static void batch_free(struct batch *b)
{
    vt_block_unref(b->block);
    vt_free(b->txs);
    vt_free(b->payload);
    vt_free(b);
}

static void refuse(struct vt_pipeline *pipe, uint64_t token, vt_status status)
{
    vt_engine_block(pipe->engine, VT_EV_BUILT, token, status, 0, NULL);
}

/* ---- whose transaction it is --------------------------------------------- */

struct lane {
    const struct vt_eff_batch *want;
    const struct vt_pipeline *pipe;
    uint64_t now_ns;
};

static int is_of_lane(const void *ctx, struct vt_pooled *p)
{
    const struct lane *lane = ctx;
    const struct vt_eff_batch *want = lane->want;
    const struct vt_lanes *lanes = lane->pipe->intake->lanes;
    uint64_t key = vt_lane_key(p);
    uint64_t turns = 0;

    if (p->is_kept) {
        return 1;
    }
    if (p->len > vt_batch_tx_max(&p->tx)) {
        return 0;
    }
    if (want->lane_wait_ns > 0 && lane->now_ns > p->received_ns) {
        turns = (lane->now_ns - p->received_ns) / want->lane_wait_ns;
    }
    return (lanes == NULL ? vt_lane_away(key, want)
                          : vt_lanes_before(lanes, key,
                                            lane->pipe->engine->self)) <= turns;
}

/* ---- the window for calls ------------------------------------------------ */

static uint64_t gas_limit_of(const struct vt_tx *tx)
{
    return vt_tx_has_flag(tx, VT_KIND_METERED) ? tx->gas_limit : 0;
}

static uint64_t gas_limits_of(const struct vt_tx *txs, size_t count)
{
    uint64_t sum = 0;

    for (size_t i = 0; i < count; i++) {
        sum += gas_limit_of(&txs[i]);
    }
    return sum;
}

static int is_own(const struct vt_pipeline *pipe, const struct vt_candidate *c)
{
    return c->is_marked && vt_header_is_batch(&c->block->header) &&
           c->block->header.proposer_index == pipe->engine->self;
}

/* A batch with a rest counts until that is ready again, because its senders'
 * later calls would only find a gap in their nonces. */
static uint64_t gas_in_flight(const struct vt_pipeline *pipe)
{
    uint64_t sum = 0;

    VT_LIST_FOR (item, &pipe->blocks.all) {
        const struct vt_candidate *c =
            VT_CONTAINER(item, struct vt_candidate, all);

        if (is_own(pipe, c) && (!c->is_taken || c->has_rest)) {
            sum += gas_limits_of(c->block->txs, c->block->header.tx_count);
        }
    }
    return sum;
}

/* What waits for a lane that makes progress is not lost. If it were sent to the
 * others, their lanes would spend their windows on the same calls. Higher fees
 * can keep one waiting for ever, though, and then others must have it too. */
static void put_off_gossip(struct vt_pipeline *pipe)
{
    const uint64_t now_ns = vt_ctx_now(pipe->ctx);
    size_t position = 0;
    struct vt_pooled *p;

    while ((p = vt_mempool_next(pipe->intake->pool, &position)) != NULL) {
        if (p->is_kept && now_ns - p->received_ns < PUT_OFF_MAX_NS) {
            p->gossip_ns = now_ns;
        }
    }
}

void vt_batch_taken(struct vt_pipeline *pipe, struct vt_candidate *c)
{
    if (c == NULL) {
        return;
    }
    c->is_taken = 1;
    if (pipe->window_shut_ns != 0 && is_own(pipe, c)) {
        put_off_gossip(pipe);
        /* A plugin that was refused asks again after the next TXS event. */
        pipe->window_shut_ns = 0;
        pipe->engine->told_bytes = UINT64_MAX;
        vt_ctx_dirty(pipe->ctx);
    }
}

void vt_batch_joined(struct vt_pipeline *pipe, const struct vt_exec *exec,
                     const struct vt_tx *txs, const uint32_t *codes,
                     size_t count)
{
    const struct vt_block_usage *usage =
        exec->scratch[VT_MODULE_INDEX_CONTRACTS];
    struct vt_block_calls calls = {.block_gas = vt_rules_block_gas(exec->rules),
                                   .used = usage == NULL ? 0 : usage->gas,
                                   .lanes =
                                       pipe->epochs->current->cs.members.count};

    for (size_t i = 0; i < count; i++) {
        const uint64_t limit =
            codes[i] == VT_TX_DONE ? gas_limit_of(&txs[i]) : 0;

        calls.limits += limit;
        calls.largest = limit > calls.largest ? limit : calls.largest;
        calls.is_full |= codes[i] == VT_TX_BLOCK_GAS;
    }
    vt_call_window_learn(&pipe->window, &calls);
}

/* ---- choosing ------------------------------------------------------------ */

static vt_status choose(struct batch *b, const struct vt_eff_batch *want)
{
    struct vt_pipeline *pipe = b->pipe;
    const struct lane lane = {want, pipe, vt_ctx_now(pipe->ctx)};
    struct vt_mempool_wish wish = {
        .count_max = vt_mempool_ready(pipe->intake->pool),
        .bytes_max = vt_build_room(pipe, want->max_bytes, want->payload.len),
        .gas_window = vt_call_window_size(&pipe->window),
        .takes = is_of_lane,
        .ctx = &lane};
    vt_status status;

    if (lane.now_ns < pipe->window_shut_ns) {
        return VT_E_NOTFOUND;
    }
    wish.gas_sent = wish.gas_window == 0 ? 0 : gas_in_flight(pipe);
    status = vt_build_pick(pipe, wish, &b->txs, &b->count);
    pipe->window_shut_ns = 0;
    if (status == VT_OK && wish.gas_window > 0 && b->count < wish.count_max &&
        wish.gas_sent + gas_limits_of(b->txs, b->count) >= wish.gas_window) {
        pipe->window.was_shut = 1;
        pipe->window_shut_ns = lane.now_ns + SHUT_NS;
    }
    return status == VT_OK && b->count == 0 ? VT_E_NOTFOUND : status;
}

/* ---- making -------------------------------------------------------------- */

static vt_status fill_header(struct batch *b, const struct vt_eff_batch *want)
{
    struct vt_pipeline *pipe = b->pipe;
    struct vt_world *world = pipe->ctx->args.world;
    struct vt_header *h = &b->header;

    b->payload = vt_memdup(want->payload.ptr, want->payload.len);
    if (b->payload == NULL) {
        return VT_E_NOMEM;
    }
    h->version = VT_HEADER_BATCH;
    h->chain_id = pipe->ctx->chain_id;
    h->height = want->height;
    h->epoch = pipe->engine->epoch.epoch;
    memcpy(h->parent.b, want->parent, 32);
    h->time_ms = world->ops->wall_ms(world);
    h->proposer_index = pipe->engine->self;
    h->params = pipe->epochs->current->params;
    h->payload = vt_view_of(b->payload, want->payload.len);
    return vt_member_address(pipe->epochs, h->proposer_index, &h->proposer)
               ? VT_OK
               : VT_E_STATE;
}

static void batch_run(struct vt_job *job)
{
    struct batch *b = VT_CONTAINER(job, struct batch, job);

    b->status =
        vt_block_of(&b->header, b->txs, (uint32_t)b->count, &b->block, NULL);
}

static void batch_done(struct vt_job *job)
{
    struct batch *b = VT_CONTAINER(job, struct batch, job);
    struct vt_pipeline *pipe = b->pipe;
    struct vt_candidate *c = NULL;

    if (b->status == VT_OK && vt_ctx_works(pipe->ctx)) {
        c = vt_commit_have(pipe, b->block, VT_PEER_NONE);
    }
    if (c == NULL) {
        refuse(pipe, b->token, b->status == VT_OK ? VT_E_LIMIT : b->status);
    } else {
        c->is_wanted = 1;
        c->stage = VT_BLOCK_GOOD; /* checked on their way into the pool */
        vt_commit_mark(pipe, c);
        vt_engine_block(pipe->engine, VT_EV_BUILT, b->token, VT_OK, VT_GOOD,
                        c->block);
    }
    batch_free(b);
}

void vt_batch_want(struct vt_pipeline *pipe, const struct vt_eff_batch *want)
{
    struct batch *b = NULL;
    vt_status status = VT_E_INVALID;

    if (want->shards > 0 && want->lanes > 0 && want->shard < want->shards &&
        want->lane < want->lanes) {
        status = vt_ctx_works(pipe->ctx) ? VT_E_NOMEM : VT_E_STATE;
        b = vt_ctx_works(pipe->ctx) ? vt_alloc(sizeof *b) : NULL;
    }
    if (b != NULL) {
        b->pipe = pipe;
        b->token = want->h.token;
        status = choose(b, want);
    }
    if (b != NULL && status == VT_OK) {
        status = fill_header(b, want);
    }
    if (b != NULL && status == VT_OK) {
        b->job.is_short = b->count <= VT_SHORT_TXS;
        status = vt_ctx_run(pipe->ctx, VT_LANE_POOL, &b->job, VT_STAGE_EXECUTE,
                            batch_run, batch_done);
    }
    if (status != VT_OK) {
        if (b != NULL) {
            batch_free(b);
        }
        refuse(pipe, want->h.token, status);
    }
}
