/* SPDX-License-Identifier: Apache-2.0
 *
 * build.c - a block for the engine: choose ready transactions, execute them on
 * the parent's version (what turns out not to fit is left out), make the block.
 * It is GOOD from birth: nobody needs to check it again here. The transactions
 * come from the mempool, or from batches that members put together before: then
 * everybody who joins the same ones gets the same block.
 *
 * A plugin cannot tell a slow build from a lost request, and asks again. Such a
 * request takes over the build that is under way instead of starting another.
 */
#include "base/alloc.h"
#include "base/bytes.h"
#include "chain/genesis.h"
#include "chain/pipeline/pipeline.h"
#include "chain/rules.h"
#include "ledger/missing.h"
#include "ledger/speculate.h"
#include "modules/contracts/contracts.h"
#include "modules/moves/schema.h"

#include <inttypes.h>
#include <string.h>

#define BUILDS_MAX 64u
#define REPEATS_MAX 1024u /* of one build that get an answer */
#define HEADER_ROOM 1024u /* header without the engine's payload */
#define TX_PREFIX 4u      /* its length in a body */

struct build {
    struct vt_list list; /* in pipe->builds or pipe->running_builds */
    struct vt_job job;
    struct vt_pipeline *pipe;
    uint64_t token, height, max_bytes;
    struct vt_buf earlier; /* tokens of the requests that `token` repeats */
    struct vt_hash parent_id;
    int allow_empty, is_tail;
    int asked_empty;         /* allow_empty as the plugin gave it */
    int is_past_exit;        /* it leaves out all that was chosen */
    int is_join;             /* of batches */
    int64_t time_ms;         /* of a join */
    uint32_t proposer;       /* of a join */
    struct vt_block **batch; /* of a join, in order */
    size_t batch_count;
    struct vt_buf handoff; /* at the ends of an epoch */
    uint8_t *payload;
    size_t payload_len;
    struct vt_state *parent; /* referenced while the job runs */
    int64_t parent_time_ms;
    struct vt_header header;
    struct vt_tx *chosen; /* those of a join borrow from its batches */
    uint32_t *codes;      /* of each; VT_TX_DONE: it is in the block */
    size_t chosen_count;
    struct vt_exec *exec;
    struct vt_block *block;
    vt_status status;
};

static void build_free(struct build *b)
{
    vt_list_remove(&b->list);
    vt_state_unref(b->parent);
    vt_exec_free(b->exec);
    vt_block_unref(b->block);
    for (size_t i = 0; i < b->batch_count; i++) {
        vt_block_unref(b->batch[i]);
    }
    vt_free(b->batch);
    vt_buf_fini(&b->handoff);
    vt_buf_fini(&b->earlier);
    vt_free(b->payload);
    vt_free(b->chosen);
    vt_free(b->codes);
    vt_free(b);
}

/* Only the latest request gets the block, because a plugin gives up a block
 * that it no longer waits for. The other answers tell it how long it took. */
static void answer(const struct build *b, vt_status status,
                   const struct vt_block *block)
{
    struct vt_engine *engine = b->pipe->engine;

    vt_engine_block(engine, VT_EV_BUILT, b->token, status,
                    block == NULL ? 0 : VT_GOOD, block);
    for (size_t at = 0; at < b->earlier.len; at += sizeof b->token) {
        vt_engine_block(engine, VT_EV_BUILT, vt_get_u64(b->earlier.data + at),
                        VT_E_STATE, 0, NULL);
    }
}

static void fail(struct build *b, vt_status status)
{
    answer(b, status, NULL);
    build_free(b);
}

/* ---- on the pool --------------------------------------------------------- */

static vt_status execute(struct build *b)
{
    vt_status status = vt_epochs_exec(b->pipe->epochs, &b->header, b->parent,
                                      b->parent_time_ms, &b->exec);

    if (b->is_past_exit) {
        for (size_t i = 0; i < b->chosen_count; i++) {
            b->codes[i] = VT_TX_CHAIN_CLOSING;
        }
        return status;
    }
    vt_exec_expect(b->exec, b->pipe->ctx->args.world->speculator, b->chosen,
                   b->chosen_count);
    for (size_t i = 0; i < b->chosen_count && status == VT_OK; i++) {
        status = vt_exec_tx(b->exec, &b->chosen[i], &b->codes[i]);
        if (!vt_tx_code_is_void(b->codes[i])) {
            b->codes[i] =
                VT_TX_DONE; /* refused by the rules, but in the block */
        }
    }
    return status;
}

/* A client learns that its request will never run only from a block of a later
 * time, so an idle chain makes an empty one. */
static int passes_an_expiry(const struct build *b)
{
    for (size_t i = 0; i < b->chosen_count; i++) {
        if (b->codes[i] == VT_TX_REQUEST_EXPIRED &&
            (int64_t)b->chosen[i].expires_ms >= b->parent_time_ms) {
            return 1;
        }
    }
    return 0;
}

static void build_run(struct vt_job *job)
{
    struct build *b = VT_CONTAINER(job, struct build, job);
    struct vt_tx *fit = vt_alloc_array(b->chosen_count, sizeof *fit);
    uint32_t count = 0;

    b->codes = vt_alloc_array(b->chosen_count + 1, sizeof *b->codes);
    b->status = fit == NULL || b->codes == NULL ? VT_E_NOMEM : execute(b);
    for (size_t i = 0; i < b->chosen_count && b->status == VT_OK; i++) {
        if (b->codes[i] == VT_TX_DONE) {
            fit[count++] = b->chosen[i];
        }
    }
    if (b->status == VT_OK && count == 0 && !b->allow_empty &&
        !passes_an_expiry(b)) {
        b->status = VT_E_NOTFOUND;
    }
    if (b->status == VT_OK) {
        b->status = vt_block_of(&b->header, fit, count, &b->block, NULL);
    }
    vt_free(fit);
}

/* ---- back on the chain's thread ------------------------------------------ */

/* What did not fit the parent's state can never fit, but for a nonce gap and a
 * block that had no gas left. What lost its nonce or request id leaves when
 * the winner is final. */
static void drop_unfit(struct build *b)
{
    for (size_t i = 0; i < b->chosen_count; i++) {
        const uint32_t code = b->codes[i];

        if (code != VT_TX_DONE && code != VT_TX_NONCE_GAP &&
            code != VT_TX_BLOCK_GAS && code != VT_TX_REPLAY &&
            code != VT_TX_REQUEST_REPEATED && code != VT_TX_REQUEST_CONFLICT) {
            vt_intake_drop(b->pipe->intake, &b->chosen[i].id, code);
        }
    }
}

/* What a join leaves out comes again in a later batch, see find_unknown(). */
static void note_rests(const struct build *b)
{
    size_t at = 0;

    for (size_t i = 0; i < b->batch_count; i++) {
        struct vt_candidate *c =
            vt_blocks_get(&b->pipe->blocks, &b->batch[i]->id);
        const size_t end = at + b->batch[i]->header.tx_count;

        while (at < end && at < b->chosen_count && b->codes[at] == VT_TX_DONE) {
            at++;
        }
        if (at < end && c != NULL) {
            c->has_rest = 1;
        }
        at = end;
    }
}

static void build_done(struct vt_job *job)
{
    struct build *b = VT_CONTAINER(job, struct build, job);
    struct vt_pipeline *pipe = b->pipe;
    struct vt_candidate *c;

    if (b->status == VT_OK || b->status == VT_E_NOTFOUND) {
        drop_unfit(b);
        note_rests(b);
    }
    if (b->status == VT_OK && b->is_join) {
        vt_batch_joined(pipe, b->exec, b->chosen, b->codes, b->chosen_count);
    }
    if (b->exec != NULL && b->exec->missing != NULL) {
        vt_ctx_fail(pipe->ctx, "block %" PRIu64 " cannot be built: %s",
                    b->height, vt_exec_failure_text(b->exec, b->status));
    }
    if (b->status != VT_OK || !vt_ctx_works(pipe->ctx)) {
        fail(b, b->status == VT_OK ? VT_E_STATE : b->status);
        return;
    }
    c = vt_commit_have(pipe, b->block, VT_PEER_NONE);
    if (b->is_join && c != NULL && c->stage != VT_BLOCK_HAVE) {
        /* Somebody made or sent the same block before. */
        answer(b, c->stage == VT_BLOCK_BAD ? VT_E_INVALID : VT_OK, c->block);
        c->is_wanted = 1;
        build_free(b);
        return;
    }
    if (c == NULL || c->stage != VT_BLOCK_HAVE) {
        fail(b, VT_E_LIMIT);
        return;
    }
    c->is_wanted = 1;
    c->is_joined = (uint8_t)b->is_join;
    c->stage = VT_BLOCK_GOOD;
    c->exec = b->exec;
    b->exec = NULL;
    vt_check_good(pipe, c);
    answer(b, VT_OK, c->block);
    build_free(b);
    vt_check_finish(pipe, c);
}

/* ---- choosing ------------------------------------------------------------ */

size_t vt_build_room(const struct vt_pipeline *pipe, uint64_t max_bytes,
                     size_t payload_len)
{
    uint64_t max = pipe->epochs->current->config->block_max_bytes;
    const uint64_t used = HEADER_ROOM + payload_len;

    max = max_bytes > 0 && max_bytes < max ? max_bytes : max;
    return max > used ? (size_t)(max - used) : 0;
}

struct gated_wish {
    const struct vt_intake *intake;
    struct vt_mempool_wish wish;
};

static int passes_gate(const void *ctx, struct vt_pooled *p)
{
    const struct gated_wish *g = ctx;

    return vt_gate_passes(g->intake, p) &&
           (g->wish.takes == NULL || g->wish.takes(g->wish.ctx, p));
}

vt_status vt_build_pick(struct vt_pipeline *pipe, struct vt_mempool_wish wish,
                        struct vt_tx **out, size_t *count)
{
    const struct gated_wish gated = {pipe->intake, wish};
    struct vt_pooled **picked;
    size_t total = 0;

    /* An empty block is no work: it would keep the chain awake for as long as
     * the parent decides. */
    if (wish.count_max > 0 && vt_mempool_count(pipe->intake->pool) > 0) {
        vt_gate_update(pipe->intake);
    }
    if (pipe->intake->gate.is_closed) {
        wish.takes = passes_gate;
        wish.ctx = &gated;
    }
    wish.gas_max = vt_rules_block_gas(vt_epochs_rules(pipe->epochs));
    if (wish.count_max > VT_BLOCK_TXS_MAX) {
        wish.count_max = VT_BLOCK_TXS_MAX;
    }
    picked = vt_alloc_array(wish.count_max + 1, sizeof *picked);
    if (picked == NULL) {
        return VT_E_NOMEM;
    }
    *count = vt_mempool_select_of(pipe->intake->pool, &wish, picked);
    for (size_t i = 0; i < *count; i++) {
        total += picked[i]->len;
    }
    *out = vt_alloc(*count * sizeof **out + total);
    for (size_t i = 0, at = 0; *out != NULL && i < *count; i++) {
        uint8_t *copy = (uint8_t *)(*out + *count) + at;

        memcpy(copy, picked[i]->raw, picked[i]->len);
        vt_tx_rebase(&picked[i]->tx, copy, *out + i);
        at += picked[i]->len;
    }
    vt_free(picked);
    return *out == NULL ? VT_E_NOMEM : VT_OK;
}

/* All that the batches hold, up to the limits of a block: what does not fit the
 * state is left out when it is executed. */
static vt_status choose_joined(struct build *b)
{
    uint64_t room = vt_build_room(b->pipe, b->max_bytes, b->payload_len);
    size_t most = 0;

    for (size_t i = 0; i < b->batch_count; i++) {
        most += b->batch[i]->header.tx_count;
    }
    most = most < VT_BLOCK_TXS_MAX ? most : VT_BLOCK_TXS_MAX;
    b->chosen = vt_alloc_array(most + 1, sizeof *b->chosen);
    if (b->chosen == NULL) {
        return VT_E_NOMEM;
    }
    for (size_t i = 0; i < b->batch_count; i++) {
        for (uint32_t k = 0; k < b->batch[i]->header.tx_count; k++) {
            const struct vt_tx *tx = &b->batch[i]->txs[k];

            if (b->chosen_count == most || tx->raw.len + TX_PREFIX > room) {
                return VT_OK;
            }
            room -= tx->raw.len + TX_PREFIX;
            b->chosen[b->chosen_count++] = *tx;
        }
    }
    return VT_OK;
}

static vt_status choose(struct build *b)
{
    const struct vt_mempool_wish wish = {
        .count_max = b->is_tail ? 0 : vt_mempool_ready(b->pipe->intake->pool),
        .bytes_max = vt_build_room(b->pipe, b->max_bytes, b->payload_len)};
    const vt_status status =
        vt_build_pick(b->pipe, wish, &b->chosen, &b->chosen_count);

    return status == VT_OK && b->chosen_count == 0 && !b->allow_empty
               ? VT_E_NOTFOUND
               : status;
}

static vt_status fill_header(struct build *b, const struct vt_parent *parent)
{
    struct vt_pipeline *pipe = b->pipe;
    struct vt_world *world = pipe->ctx->args.world;
    struct vt_header *h = &b->header;

    h->version = VT_HEADER_VERSION;
    h->chain_id = pipe->ctx->chain_id;
    h->height = b->height;
    h->epoch = pipe->engine->epoch.epoch;
    h->parent = b->parent_id;
    if (b->is_join) {
        h->time_ms = b->time_ms;
        h->proposer_index = b->proposer;
    } else {
        h->time_ms = world->ops->wall_ms(world);
        if (h->time_ms <= parent->time_ms) {
            h->time_ms = parent->time_ms + 1;
        }
        h->proposer_index = pipe->engine->self;
    }
    h->exec_height = parent->height;
    vt_header_set_state(h, parent->state, &parent->receipts_root);
    h->params = pipe->epochs->current->params;
    h->payload = vt_view_of(b->payload, b->payload_len);
    h->handoff = vt_buf_view(&b->handoff);
    return vt_member_address(pipe->epochs, h->proposer_index, &h->proposer)
               ? VT_OK
               : VT_E_STATE;
}

/* Can there be such a block on this parent? */
static vt_status fits(const struct build *b, const struct vt_parent *parent)
{
    if (b->height != parent->height + 1) {
        return VT_E_INVALID;
    }
    if (!b->is_join) {
        return VT_OK;
    }
    if (b->time_ms <= parent->time_ms ||
        b->proposer >= b->pipe->epochs->current->cs.members.count ||
        (b->is_tail && b->batch_count > 0)) {
        return VT_E_INVALID;
    }
    return vt_timestamp_is_early(b->pipe, b->proposer, b->time_ms,
                                 parent->time_ms)
               ? VT_E_STATE
               : VT_OK;
}

int vt_txs_are_short(const struct vt_tx *txs, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        if (i == VT_SHORT_TXS || vt_tx_has_flag(&txs[i], VT_KIND_METERED)) {
            return 0;
        }
    }
    return 1;
}

static void start(struct build *b, const struct vt_parent *parent)
{
    vt_status status;

    b->is_tail = vt_handover_is_tail(b->pipe->epochs, parent->state, b->height);
    status = fits(b, parent);
    b->allow_empty = b->asked_empty || b->pipe->ctx->wants_blocks ||
                     b->pipe->ctx->is_timer_due;
    if (status == VT_OK) {
        status = vt_handover_handoff(b->pipe->epochs, parent->state, b->height,
                                     &b->handoff);
    }
    if (status == VT_OK) {
        status = b->is_join ? choose_joined(b) : choose(b);
    }
    if (status == VT_OK) {
        status = fill_header(b, parent);
    }
    if (status != VT_OK) {
        fail(b, status);
        return;
    }
    b->parent = vt_state_ref(parent->state);
    b->parent_time_ms = parent->time_ms;
    /* A validator that has not heard of the exit joins another block from the
     * same batches. That costs the views that it leads: a block needs a quorum,
     * and so does the attestation that the exit waits for. */
    b->is_past_exit = vt_ctx_is_past_exit(b->pipe->ctx, parent->time_ms);
    b->job.is_short = vt_txs_are_short(b->chosen, b->chosen_count);
    vt_list_remove(&b->list);
    vt_list_append(&b->pipe->running_builds, &b->list);
    for (size_t i = 0; i < b->batch_count; i++) {
        vt_batch_taken(b->pipe,
                       vt_blocks_get(&b->pipe->blocks, &b->batch[i]->id));
    }
    if (vt_ctx_run(b->pipe->ctx, VT_LANE_POOL, &b->job, VT_STAGE_EXECUTE,
                   build_run, build_done) != VT_OK) {
        fail(b, VT_E_LIMIT);
    }
}

/* A new leader may need one more block to decide those that it inherits, and
 * gets none above the end before its engine knows the end. So until then, a
 * leader that extends its own block leaves half of switch_freeze to its
 * successors, whatever its window. The payload tells its terms apart. */
static bool must_leave_room(const struct build *b,
                            const struct vt_parent *parent)
{
    const struct vt_pipeline *pipe = b->pipe;
    const struct vt_candidate *below =
        vt_blocks_get(&pipe->blocks, &b->parent_id);
    struct vt_switch sw;

    return vt_chain_rule_seals() && pipe->engine->sealed == 0 && !b->is_join &&
           !vt_head_is_used(pipe->epochs) && below != nullptr &&
           below->block->header.proposer_index == pipe->engine->self &&
           vt_view_eq(below->block->header.payload,
                      vt_view_of(b->payload, b->payload_len)) &&
           vt_switch_get(parent->state, &sw) == VT_OK &&
           sw.phase == VT_SWITCH_SEALING &&
           b->height + pipe->ctx->args.config->switch_freeze / 2 > sw.at;
}

/* Start it when its parent is executed and the stores keep up. */
static void try_start(struct build *b)
{
    struct vt_pipeline *pipe = b->pipe;
    struct vt_parent parent;

    if (vt_behind_is_full(pipe->disk->behind)) {
        return;
    }
    if (vt_check_parent(pipe, &b->parent_id, &parent)) {
        if (vt_check_awaits_seal(pipe, &parent) ||
            must_leave_room(b, &parent)) {
            return;
        }
        pipe->build_count--;
        start(b, &parent);
    } else if (!parent.is_known || parent.bad != NULL) {
        pipe->build_count--;
        fail(b, VT_E_STATE);
    }
}

/* NULL: the engine was told that there is no room. */
static struct build *build_new(struct vt_pipeline *pipe, uint64_t token,
                               uint64_t height, const uint8_t parent[32],
                               struct vt_view payload)
{
    struct build *b = NULL;

    if (pipe->build_count < BUILDS_MAX && vt_ctx_works(pipe->ctx) &&
        payload.len <= VT_HEADER_PAYLOAD_MAX) {
        b = vt_alloc(sizeof *b);
    }
    if (b != NULL) {
        vt_list_init(&b->list);
        vt_buf_init(&b->handoff, VT_HANDOFF_MAX);
        vt_buf_init(&b->earlier, REPEATS_MAX * sizeof token);
        b->payload = vt_memdup(payload.ptr, payload.len);
    }
    if (b == NULL || b->payload == NULL) {
        vt_free(b);
        vt_engine_block(pipe->engine, VT_EV_BUILT, token, VT_E_LIMIT, 0, NULL);
        return NULL;
    }
    b->pipe = pipe;
    b->token = token;
    b->height = height;
    memcpy(b->parent_id.b, parent, 32);
    b->payload_len = payload.len;
    return b;
}

static int is_repeat(const struct build *a, const struct build *b)
{
    if (a->height != b->height || !vt_hash_eq(&a->parent_id, &b->parent_id) ||
        a->max_bytes != b->max_bytes || a->is_join != b->is_join ||
        a->time_ms != b->time_ms || a->proposer != b->proposer ||
        a->batch_count != b->batch_count ||
        !vt_view_eq(vt_view_of(a->payload, a->payload_len),
                    vt_view_of(b->payload, b->payload_len))) {
        return 0;
    }
    for (size_t i = 0; i < a->batch_count; i++) {
        if (!vt_hash_eq(&a->batch[i]->id, &b->batch[i]->id)) {
            return 0;
        }
    }
    /* An empty block may have become due while the first build was running. */
    return !a->asked_empty || b->asked_empty;
}

/* Gives the request's token to the build in the list that it repeats. Returns
 * that build, or NULL if there is none. */
static struct build *take_over(struct vt_list *builds,
                               const struct build *request)
{
    VT_LIST_FOR (item, builds) {
        struct build *b = VT_CONTAINER(item, struct build, list);

        if (is_repeat(b, request)) {
            uint8_t *place = b->token == request->token
                                 ? NULL
                                 : vt_buf_grow(&b->earlier, sizeof b->token);

            if (place != NULL) {
                vt_put_u64(place, b->token);
            }
            b->token = request->token;
            b->asked_empty = request->asked_empty;
            return b;
        }
    }
    return NULL;
}

static void enqueue(struct build *b)
{
    struct build *waiting;

    if (take_over(&b->pipe->running_builds, b) != NULL) {
        build_free(b);
        return;
    }
    waiting = take_over(&b->pipe->builds, b);
    if (waiting != NULL) {
        build_free(b);
        try_start(waiting);
        return;
    }
    vt_list_append(&b->pipe->builds, &b->list);
    b->pipe->build_count++;
    try_start(b);
}

void vt_build_want(struct vt_pipeline *pipe, const struct vt_eff_build *want)
{
    struct build *b = build_new(pipe, want->h.token, want->height, want->parent,
                                want->payload);

    if (b != NULL) {
        b->max_bytes = want->max_bytes;
        b->asked_empty = want->allow_empty != 0;
        enqueue(b);
    }
}

/* The batches of a join, referenced. */
static vt_status take_batches(struct build *b, struct vt_view ids)
{
    size_t count = ids.len / 32;

    b->batch = vt_alloc_array(count + 1, sizeof(struct vt_block *));
    if (b->batch == NULL) {
        return VT_E_NOMEM;
    }
    for (size_t i = 0; i < count; i++) {
        const struct vt_candidate *c;
        struct vt_hash id;

        memcpy(id.b, ids.ptr + 32 * i, 32);
        c = vt_blocks_get(&b->pipe->blocks, &id);
        if (c == NULL || !vt_header_is_batch(&c->block->header)) {
            return VT_E_NOTFOUND;
        }
        b->batch[b->batch_count++] = vt_block_ref(c->block);
    }
    return VT_OK;
}

void vt_build_join(struct vt_pipeline *pipe, const struct vt_eff_join *join)
{
    struct build *b = build_new(pipe, join->h.token, join->height, join->parent,
                                join->payload);
    vt_status status;

    if (b == NULL) {
        return;
    }
    b->is_join = 1;
    b->asked_empty = 1;
    b->time_ms = join->time_ms;
    b->proposer = join->proposer;
    status = take_batches(b, join->batches);
    if (status != VT_OK) {
        fail(b, status);
        return;
    }
    enqueue(b);
}

void vt_build_retry(struct vt_pipeline *pipe)
{
    VT_LIST_FOR_SAFE (item, next, &pipe->builds) {
        try_start(VT_CONTAINER(item, struct build, list));
    }
}

void vt_build_drop_all(struct vt_pipeline *pipe)
{
    while (!vt_list_empty(&pipe->builds)) {
        build_free(VT_CONTAINER(pipe->builds.next, struct build, list));
    }
    pipe->build_count = 0;
}
