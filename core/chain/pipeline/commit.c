/* SPDX-License-Identifier: Apache-2.0
 *
 * commit.c - decided blocks: record them, wait until they are durable and
 * executed, then make them the tip and tell everybody, in height order.
 */
#include "base/alloc.h"
#include "chain/pipeline/pipeline.h"
#include "chain/rules.h"

#include <inttypes.h>

/* Final blocks and retired batches stay in memory for peers that are a little
 * late. Under load they are large, so their encoded bytes have a limit too. */
#define KEPT_BYTES (8u << 20)
#define RETIRED_MIN 16u

/* A decided block that is not published yet. */
struct vt_decided {
    struct vt_list list;
    struct vt_candidate *c;
    struct vt_buf seal;
    int is_durable;
};

vt_status vt_pipeline_init(struct vt_pipeline *pipe, struct vt_disk *disk,
                           struct vt_engine *engine, struct vt_intake *intake)
{
    pipe->ctx = disk->ctx;
    pipe->disk = disk;
    pipe->epochs = engine->epochs;
    pipe->engine = engine;
    pipe->intake = intake;
    vt_list_init(&pipe->decided);
    vt_list_init(&pipe->builds);
    vt_list_init(&pipe->running_builds);
    return vt_blocks_init(&pipe->blocks, pipe->ctx->args.seed);
}

void vt_pipeline_fini(struct vt_pipeline *pipe)
{
    vt_commit_drop_all(pipe);
    vt_build_drop_all(pipe);
    vt_blocks_fini(&pipe->blocks);
    for (size_t i = 0; i < VT_RECENT_BLOCKS; i++) {
        vt_block_unref(pipe->recent[i]);
    }
}

struct vt_candidate *vt_commit_have(struct vt_pipeline *pipe,
                                    struct vt_block *block, uint32_t from)
{
    struct vt_candidate *c;

    if ((!vt_header_is_batch(&block->header) &&
         block->header.height <= pipe->ctx->tip.height) ||
        vt_blocks_add(&pipe->blocks, block, from, &c) != VT_OK) {
        return NULL;
    }
    if (from == block->header.proposer_index) {
        vt_timestamp_arrived(pipe, from, block->header.time_ms);
    }
    if (vt_header_is_batch(&block->header)) {
        vt_batched_arrived(pipe->intake, c);
    }
    pipe->ctx->hooks->arrived(pipe->ctx->chain, c);
    return c;
}

void vt_commit_mark(struct vt_pipeline *pipe, struct vt_candidate *c)
{
    if (!c->is_marked) {
        c->is_marked = 1;
        vt_candidate_filter(c);
        vt_mempool_block_add(pipe->intake->pool, c->block);
    }
}

static void unmark(struct vt_pipeline *pipe, struct vt_candidate *c)
{
    if (c->is_marked) {
        c->is_marked = 0;
        vt_mempool_block_drop(pipe->intake->pool, c->block);
    }
}

/* What a block held waits again, here too where it came with the block. What
 * was joined is in its batches still. */
static void readd(struct vt_pipeline *pipe, const struct vt_candidate *c)
{
    if ((c->stage == VT_BLOCK_GOOD || c->stage == VT_BLOCK_EXECUTED) &&
        !c->is_retired && !c->is_joined) {
        vt_submit_readd(pipe->intake, c->block);
    }
}

void vt_commit_unmark(struct vt_pipeline *pipe, struct vt_candidate *c)
{
    unmark(pipe, c);
    vt_submit_readd(pipe->intake, c->block);
}

vt_status vt_commit_store(struct vt_pipeline *pipe, struct vt_candidate *c)
{
    struct vt_log_key key;
    uint32_t space;

    if (c->is_stored) {
        return VT_OK;
    }
    vt_candidate_keep(c, 1);
    space = vt_log_key_block(c->block, &key);
    return vt_journal_put_block(pipe->disk->journal, space,
                                vt_log_key_view(&key), c->block);
}

static void forget_body(struct vt_pipeline *pipe, struct vt_candidate *c)
{
    struct vt_log_key key;
    uint32_t space;

    if (c->is_stored) {
        c->is_stored = 0;
        space = vt_log_key_block(c->block, &key);
        (void)vt_journal_del(pipe->disk->journal, space, vt_log_key_view(&key));
    }
}

static void trim_retired(struct vt_pipeline *pipe)
{
    for (uint64_t age = VT_BATCHES_RETIRED;
         age > RETIRED_MIN && pipe->blocks.bytes > KEPT_BYTES; age--) {
        struct vt_candidate *c = vt_blocks_get(
            &pipe->blocks,
            &pipe->retired[(pipe->retired_count - age) % VT_BATCHES_RETIRED]);

        if (c != NULL && c->is_retired) {
            vt_commit_drop(pipe, c);
        }
    }
}

/* A batch is given up: what it holds is in a block by now or waits again.
 * Others may still ask for it, so the newest of them stay in memory. */
void vt_batch_retire(struct vt_pipeline *pipe, struct vt_candidate *c)
{
    struct vt_hash *place =
        &pipe->retired[pipe->retired_count % VT_BATCHES_RETIRED];
    struct vt_candidate *oldest = vt_blocks_get(&pipe->blocks, place);

    if (c->is_retired) {
        return;
    }
    c->is_retired = 1;
    unmark(pipe, c); /* what is not in the pool was found unfit for ever */
    forget_body(pipe, c);
    if (pipe->retired_count++ >= VT_BATCHES_RETIRED && oldest != NULL &&
        oldest != c && oldest->is_retired) {
        vt_commit_drop(pipe, oldest);
    }
    *place = c->block->id;
    trim_retired(pipe);
}

/* A stored body was promised to the other members: a later view may hold a
 * certificate for it. It goes when its height is final. */
void vt_commit_requeue(struct vt_pipeline *pipe, struct vt_candidate *c)
{
    if (!c->is_stored) {
        vt_commit_drop(pipe, c);
        return;
    }
    unmark(pipe, c);
    readd(pipe, c);
}

void vt_commit_drop(struct vt_pipeline *pipe, struct vt_candidate *c)
{
    unmark(pipe, c);
    readd(pipe, c);
    forget_body(pipe, c);
    vt_blocks_remove(&pipe->blocks, c);
}

/* ---- deciding ------------------------------------------------------------ */

static void on_durable(void *ctx, uint64_t height)
{
    struct vt_pipeline *pipe = ctx;

    VT_LIST_FOR (item, &pipe->decided) {
        struct vt_decided *d = VT_CONTAINER(item, struct vt_decided, list);

        if (d->c->block->header.height == height) {
            d->is_durable = 1;
        }
    }
    vt_commit_publish(pipe);
}

static vt_status record(struct vt_pipeline *pipe, const struct vt_decided *d)
{
    struct vt_candidate *c = d->c;
    uint64_t height = c->block->header.height;
    struct vt_buf value = VT_BUF_INIT(VT_SEAL_MAX + 32u);
    struct vt_log_key key;
    vt_status status = vt_chain_rule_keeps() ? vt_commit_store(pipe, c) : VT_OK;

    (void)vt_buf_put(&value, c->block->id.b, 32);
    (void)vt_buf_put(&value, d->seal.data, d->seal.len);
    vt_log_key_final(height, &key);
    if (status == VT_OK) {
        status =
            value.failed != VT_OK
                ? value.failed
                : vt_journal_put(pipe->disk->journal, VT_LOG_FINAL,
                                 vt_log_key_view(&key), vt_buf_view(&value));
    }
    vt_buf_fini(&value);
    if (status == VT_OK) {
        status = vt_journal_then(pipe->disk->journal, on_durable, NULL, pipe,
                                 height);
    }
    return status;
}

static void decided_free(struct vt_decided *d)
{
    vt_list_remove(&d->list);
    vt_buf_fini(&d->seal);
    vt_free(d);
}

static struct vt_decided *decided_new(struct vt_candidate *c,
                                      struct vt_view seal)
{
    struct vt_decided *d = vt_alloc(sizeof *d);

    if (d == NULL) {
        return NULL;
    }
    vt_list_init(&d->list);
    vt_buf_init(&d->seal, VT_SEAL_MAX);
    d->c = c;
    if (vt_buf_put(&d->seal, seal.ptr, seal.len) != VT_OK) {
        decided_free(d);
        return NULL;
    }
    return d;
}

int vt_commit_id_at(const struct vt_pipeline *pipe, uint64_t height,
                    struct vt_hash *out)
{
    const struct vt_block *recent = pipe->recent[height % VT_RECENT_BLOCKS];

    if (height == pipe->ctx->tip.height || height == 0) {
        *out = height == 0 ? pipe->ctx->chain_id : pipe->ctx->tip.id;
        return 1;
    }
    if (recent != NULL && recent->header.height == height) {
        *out = recent->id;
        return 1;
    }
    VT_LIST_FOR (item, &pipe->decided) {
        const struct vt_decided *d =
            VT_CONTAINER(item, struct vt_decided, list);

        if (d->c->block->header.height == height) {
            *out = d->c->block->id;
            return 1;
        }
    }
    return height < pipe->ctx->tip.height &&
           height >= pipe->disk->first_height &&
           vt_log_read_final(&pipe->ctx->args.log, height, out, NULL, NULL) ==
               VT_OK;
}

/* A height that was decided before must have been decided the same way. */
static int stops_at_fork(struct vt_pipeline *pipe, uint64_t height,
                         const struct vt_hash *id)
{
    struct vt_fork_evidence conflict = {
        .fork = {.other = "the consensus", .height = height, .other_id = *id},
        .peer = VT_PEER_NONE};

    if (height == 0 || !vt_commit_id_at(pipe, height, &conflict.fork.id) ||
        vt_hash_eq(&conflict.fork.id, id)) {
        return 0;
    }
    vt_ctx_stop_at_fork(pipe->ctx, &conflict);
    return 1;
}

void vt_commit_decide(struct vt_pipeline *pipe, uint64_t height,
                      const struct vt_hash *id, struct vt_view seal)
{
    struct vt_candidate *c = vt_blocks_get(&pipe->blocks, id);
    const struct vt_recovery *recovery = vt_recovery_at(
        pipe->ctx->args.recoveries, &pipe->ctx->chain_id, height);
    struct vt_decided *d;

    if (recovery != NULL && !vt_hash_eq(&recovery->block->id, id)) {
        vt_ctx_fail(pipe->ctx,
                    "the old validators made block %" PRIu64
                    " final, which the installed recovery replaces; stop them, "
                    "or remove the recovery everywhere",
                    height);
        return;
    }
    if (height <= pipe->decided_height) {
        (void)stops_at_fork(pipe, height, id);
        return;
    }
    if (height != pipe->decided_height + 1 || c == NULL ||
        c->block->header.height != height ||
        vt_header_is_batch(&c->block->header)) {
        vt_engine_blame(pipe->engine,
                        "decided height %" PRIu64 " after %" PRIu64
                        " with a block that is %s",
                        height, pipe->decided_height,
                        c == NULL ? "not held" : "of another height");
        return;
    }
    if (stops_at_fork(pipe, height - 1, &c->block->header.parent)) {
        return;
    }
    d = decided_new(c, seal);
    if (d == NULL) {
        vt_ctx_fail(pipe->ctx, "no memory to decide height %" PRIu64, height);
        return;
    }
    c->is_final = 1;
    pipe->decided_height = height;
    vt_list_append(&pipe->decided, &d->list);
    if (record(pipe, d) != VT_OK) {
        vt_ctx_fail(pipe->ctx, "height %" PRIu64 " cannot be recorded", height);
        return;
    }
    vt_ctx_dirty(pipe->ctx);
    vt_check_want(pipe, c);
}

int vt_commit_synced(struct vt_pipeline *pipe, struct vt_block *block,
                     struct vt_view seal)
{
    struct vt_candidate *c = vt_commit_have(pipe, block, VT_PEER_NONE);

    if (c != NULL) {
        c->is_synced = 1;
        vt_commit_decide(pipe, block->header.height, &block->id, seal);
    }
    return c != NULL;
}

/* ---- publishing ---------------------------------------------------------- */

static void remember(struct vt_pipeline *pipe, struct vt_block *block)
{
    struct vt_block **slot =
        &pipe->recent[block->header.height % VT_RECENT_BLOCKS];
    size_t bytes = block->raw.len;

    vt_block_unref(*slot);
    *slot = vt_block_ref(block);
    for (uint64_t age = 1; age < VT_RECENT_BLOCKS; age++) {
        slot = &pipe->recent[(block->header.height - age) % VT_RECENT_BLOCKS];
        bytes += *slot == NULL ? 0 : (*slot)->raw.len;
        if (bytes > KEPT_BYTES) {
            vt_block_unref(*slot);
            *slot = NULL;
        }
    }
}

/* Undecided blocks at or below the tip have lost. */
static void drop_losers(struct vt_pipeline *pipe)
{
    VT_LIST_FOR_SAFE (item, next, &pipe->blocks.all) {
        struct vt_candidate *c = VT_CONTAINER(item, struct vt_candidate, all);

        if (!c->is_final && !vt_header_is_batch(&c->block->header) &&
            c->block->header.height <= pipe->ctx->tip.height) {
            vt_commit_drop(pipe, c);
        }
    }
}

static void announce(struct vt_pipeline *pipe, const struct vt_decided *d)
{
    struct vt_chain_event event = {.type = VT_CHAIN_FINAL,
                                   .block = d->c->block,
                                   .seal = vt_buf_view(&d->seal),
                                   .receipts = d->c->receipts,
                                   .results = vt_exec_results(d->c->exec),
                                   .parent = pipe->ctx->tip.below,
                                   .exec = d->c->exec};
    struct vt_hash root;

    vt_ctx_publish(pipe->ctx, &event);
    vt_state_root(pipe->ctx->tip.state, &root);
    /* A recovery ends the engine, which could not read that block. */
    if (!vt_header_is_recovery(&d->c->block->header)) {
        vt_engine_applied(pipe->engine, pipe->ctx->tip.height,
                          &pipe->ctx->tip.id, &root);
    }
}

void vt_commit_step(struct vt_pipeline *pipe, struct vt_block *block,
                    struct vt_state *state, const struct vt_hash *receipts_root)
{
    struct vt_tip *tip = &pipe->ctx->tip;

    vt_state_unref(tip->below);
    tip->below = tip->state;
    tip->state = state;
    tip->height = block->header.height;
    tip->id = block->id;
    tip->time_ms = block->header.time_ms;
    tip->receipts_root = *receipts_root;
    tip->txs_total += block->header.tx_count;
    if (pipe->decided_height < tip->height) {
        pipe->decided_height = tip->height;
    }
    remember(pipe, block);
}

void vt_commit_jump(struct vt_pipeline *pipe, const struct vt_tip *tip,
                    struct vt_block *block)
{
    vt_state_unref(pipe->ctx->tip.state);
    vt_state_unref(pipe->ctx->tip.below);
    pipe->ctx->tip = *tip;
    pipe->decided_height = tip->height;
    pipe->head_height = 0;
    if (block != NULL) {
        remember(pipe, block);
    }
}

static void make_tip(struct vt_pipeline *pipe, struct vt_candidate *c)
{
    vt_commit_step(pipe, c->block, vt_state_ref(c->state), &c->receipts_root);
    if (pipe->head_height < pipe->ctx->tip.height) {
        pipe->head_height = pipe->ctx->tip.height;
        pipe->head_id = pipe->ctx->tip.id;
    }
}

static void publish_one(struct vt_pipeline *pipe, struct vt_decided *d)
{
    struct vt_candidate *c = d->c;
    struct vt_behind_block done;

    unmark(pipe, c);
    make_tip(pipe, c);
    vt_mempool_block_final(pipe->intake->pool, c->block);
    pipe->ctx->hooks->final(pipe->ctx->chain, c->block);
    announce(pipe, d);
    vt_intake_drop_ended_keys(pipe->intake, c->block);
    done.block = c->block;
    done.exec = c->exec;
    done.receipts = c->receipts;
    done.state = c->state;
    done.receipts_root = c->receipts_root;
    done.txs_total = pipe->ctx->tip.txs_total;
    c->exec = NULL;
    if (vt_behind_add(pipe->disk->behind, &done) != VT_OK) {
        vt_ctx_fail(pipe->ctx,
                    "no memory to write the state of height %" PRIu64,
                    pipe->ctx->tip.height);
    }
    decided_free(d);
    vt_blocks_remove(&pipe->blocks, c);
}

void vt_commit_publish(struct vt_pipeline *pipe)
{
    int moved = 0;

    while (!vt_list_empty(&pipe->decided) && !pipe->ctx->is_halted) {
        struct vt_decided *d =
            VT_CONTAINER(pipe->decided.next, struct vt_decided, list);

        if (!d->is_durable || d->c->stage != VT_BLOCK_EXECUTED) {
            if (d->c->stage == VT_BLOCK_HAVE) {
                vt_check_want(pipe, d->c);
            }
            break;
        }
        publish_one(pipe, d);
        moved = 1;
    }
    if (moved) {
        pipe->ctx->hooks->published(pipe->ctx->chain);
        drop_losers(pipe);
        vt_check_children(pipe, &pipe->ctx->tip.id);
        vt_build_retry(pipe);
        vt_ctx_dirty(pipe->ctx);
    }
}

void vt_commit_drop_all(struct vt_pipeline *pipe)
{
    while (!vt_list_empty(&pipe->decided)) {
        decided_free(VT_CONTAINER(pipe->decided.next, struct vt_decided, list));
    }
    VT_LIST_FOR (item, &pipe->blocks.all) {
        VT_CONTAINER(item, struct vt_candidate, all)->is_stored = 0;
    }
}

void vt_commit_give_back(struct vt_pipeline *pipe)
{
    VT_LIST_FOR_SAFE (item, next, &pipe->blocks.all) {
        struct vt_candidate *c = VT_CONTAINER(item, struct vt_candidate, all);

        vt_candidate_drop_waits(c);
        if (!c->is_retired) {
            vt_commit_requeue(pipe, c);
        }
    }
}

struct vt_block *vt_block_in_memory(struct vt_pipeline *pipe,
                                    const struct vt_hash *id)
{
    struct vt_candidate *c = vt_blocks_get(&pipe->blocks, id);

    if (c != NULL) {
        return vt_block_ref(c->block);
    }
    for (size_t i = 0; i < VT_RECENT_BLOCKS; i++) {
        struct vt_block *block = pipe->recent[i];

        if (block != NULL && vt_hash_eq(&block->id, id)) {
            return vt_block_ref(block);
        }
    }
    return vt_hash_eq(&pipe->ctx->genesis->id, id)
               ? vt_block_ref(pipe->ctx->genesis)
               : NULL;
}

int vt_block_is_final(struct vt_pipeline *pipe, const struct vt_hash *id)
{
    struct vt_block *block = vt_block_in_memory(pipe, id);
    uint64_t height;
    int in_memory = block != NULL && vt_blocks_get(&pipe->blocks, id) == NULL;

    vt_block_unref(block);
    return in_memory ||
           vt_behind_find_block(pipe->disk->behind, id, &height) == VT_OK;
}
