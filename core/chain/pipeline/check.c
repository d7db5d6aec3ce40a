/* SPDX-License-Identifier: Apache-2.0
 *
 * check.c - a block from bytes to a verdict and a version of the state: header
 * against its parent, signatures that nobody checked yet, effects in a cache
 * (the verdict is known here), then the state tree.
 */
#include "base/alloc.h"
#include "base/bytes.h"
#include "base/status.h"
#include "chain/pipeline/pipeline.h"
#include "chain/rules.h"
#include "ledger/missing.h"
#include "ledger/speculate.h"
#include "ledger/timer.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#define CHUNK 256u     /* signatures of one job, at least */
#define CHUNKS_MAX 16u /* jobs of one block */

/* One block being checked; shared by the signature jobs and the one that
 * executes. */
struct check {
    struct vt_job job;
    struct vt_pipeline *pipe;
    struct vt_candidate *c;
    struct vt_state *parent; /* referenced */
    int64_t parent_time_ms;
    const struct vt_tx **unknown; /* signatures nobody checked yet */
    size_t unknown_count;
    uint32_t chunks; /* jobs under way */
    int is_bad;
    const struct vt_tx *unsigned_tx; /* the first without a good signature */
    vt_status status;
    char why[160];
};

struct chunk {
    struct vt_job job;
    struct check *check;
    size_t first, count;
    vt_status status;
    uint8_t verdicts[];
};

int vt_check_parent(struct vt_pipeline *pipe, const struct vt_hash *id,
                    struct vt_parent *out)
{
    const struct vt_candidate *p;

    memset(out, 0, sizeof *out);
    if (vt_hash_eq(&pipe->ctx->tip.id, id)) {
        out->height = pipe->ctx->tip.height;
        out->time_ms = pipe->ctx->tip.time_ms;
        out->state = pipe->ctx->tip.state;
        out->receipts_root = pipe->ctx->tip.receipts_root;
        out->is_known = 1;
        return 1;
    }
    p = vt_blocks_get(&pipe->blocks, id);
    if (p == NULL) {
        return 0;
    }
    out->is_known = 1;
    out->bad = p->stage == VT_BLOCK_BAD ? p : NULL;
    if (p->stage != VT_BLOCK_EXECUTED) {
        return 0;
    }
    out->height = p->block->header.height;
    out->time_ms = p->block->header.time_ms;
    out->state = p->state;
    out->receipts_root = p->receipts_root;
    return 1;
}

/* The engine learns of the end from the final state, which may lag behind its
 * votes by more than switch_freeze. It would then decide blocks above the end.
 * Tentative blocks do no harm there, and an engine may need them to finalise.
 */
bool vt_check_awaits_seal(const struct vt_pipeline *pipe,
                          const struct vt_parent *parent)
{
    return vt_chain_rule_seals() && pipe->engine->sealed == 0 &&
           !vt_head_is_used(pipe->epochs) &&
           vt_handover_is_tail(pipe->epochs, parent->state, parent->height + 1);
}

/* ---- the verdict --------------------------------------------------------- */

/* The latest request goes first: a plugin may give up a block when it gets a
 * verdict that it no longer waits for. */
static void answer(struct vt_pipeline *pipe, struct vt_candidate *c,
                   uint32_t verdict)
{
    while (!vt_list_empty(&c->waits)) {
        struct vt_wait *wait =
            VT_CONTAINER(c->waits.prev, struct vt_wait, list);

        vt_list_remove(&wait->list);
        vt_engine_validated(pipe->engine, wait->token, verdict, c->block,
                            verdict == VT_BAD ? vt_buf_view(&c->flaw)
                                              : vt_view_of(NULL, 0));
        vt_free(wait);
    }
}

static void fail_decided(struct vt_pipeline *pipe, const struct vt_candidate *c)
{
    vt_ctx_fail(pipe->ctx,
                "block %" PRIu64 " was decided by the others but is not "
                "valid here: %s",
                c->block->header.height, c->why);
}

static void refuse(struct vt_pipeline *pipe, struct vt_candidate *c,
                   const char *fmt, ...) __attribute__((format(printf, 3, 4)));

static void refuse(struct vt_pipeline *pipe, struct vt_candidate *c,
                   const char *fmt, ...)
{
    va_list args;

    va_start(args, fmt);
    (void)vsnprintf(c->why, sizeof c->why, fmt, args);
    va_end(args);
    c->stage = VT_BLOCK_BAD;
    if (c->is_final) {
        fail_decided(pipe, c);
        return;
    }
    answer(pipe, c, VT_BAD);
    vt_check_children(pipe, &c->block->id);
}

/* ---- the header ---------------------------------------------------------- */

static const char *header_fault(const struct vt_pipeline *pipe,
                                const struct vt_block *block,
                                const struct vt_parent *parent, uint64_t epoch)
{
    const struct vt_header *h = &block->header;
    struct vt_address proposer;

    if (h->version != VT_HEADER_VERSION) {
        return "it is a batch";
    }
    if (!vt_hash_eq(&h->chain_id, &pipe->ctx->chain_id)) {
        return "it is for another chain";
    }
    if (h->height != parent->height + 1) {
        return "its height does not follow its parent's";
    }
    if (h->exec_height != parent->height) {
        return "its executed height is not its parent's height";
    }
    if (h->epoch != epoch) {
        return "it is of another epoch";
    }
    if (!vt_hash_eq(&h->params, &pipe->epochs->current->params)) {
        return "its chain parameters differ from ours";
    }
    if (vt_header_is_recovery(h)) {
        return vt_recovery_find(pipe->ctx->args.recoveries, &block->id) != NULL
                   ? NULL
                   : "it is a recovery that is not installed here";
    }
    if (h->time_ms <= parent->time_ms) {
        return "its time is not after its parent's";
    }
    if (!vt_member_address(pipe->epochs, h->proposer_index, &proposer) ||
        memcmp(&proposer, &h->proposer, sizeof proposer) != 0) {
        return "its proposer is not that member";
    }
    return NULL;
}

static int is_too_early(struct vt_pipeline *pipe, const struct vt_candidate *c,
                        const struct vt_parent *parent)
{
    const struct vt_header *h = &c->block->header;

    return !c->is_synced && !c->is_final &&
           vt_timestamp_is_early(pipe, h->proposer_index, h->time_ms,
                                 parent->time_ms);
}

/* ---- executing, on the pool ---------------------------------------------- */

static void note_bad(struct check *k, const char *fmt, ...)
    __attribute__((format(printf, 2, 3)));

static void note_bad(struct check *k, const char *fmt, ...)
{
    va_list args;

    va_start(args, fmt);
    (void)vsnprintf(k->why, sizeof k->why, fmt, args);
    va_end(args);
    k->is_bad = 1;
}

static void note_verdicts(struct check *k, size_t first, size_t count,
                          const uint8_t *verdicts)
{
    for (size_t i = 0; i < count && !k->is_bad; i++) {
        if (verdicts[i] != VT_GOOD) {
            char id[65];

            vt_hex_encode(k->unknown[first + i]->id.b, 32, id);
            note_bad(k, "the signature of transaction %.16s... does not fit",
                     id);
            k->unsigned_tx = k->unknown[first + i];
        }
    }
}

static void verify_rest(struct check *k)
{
    uint8_t verdicts[CHUNK];

    if (k->unknown_count == 0 || k->unknown_count > CHUNK) {
        return; /* none, or done by the chunk jobs */
    }
    k->status = vt_txs_verify(k->pipe->epochs->current->schemes, k->unknown,
                              k->unknown_count, verdicts);
    if (k->status == VT_OK) {
        note_verdicts(k, 0, k->unknown_count, verdicts);
    }
}

static void exec_run(struct vt_job *job)
{
    struct check *k = VT_CONTAINER(job, struct check, job);
    const struct vt_block *block = k->c->block;

    verify_rest(k);
    if (vt_header_is_batch(&block->header)) {
        if (k->unsigned_tx != NULL &&
            vt_flaw_encode(block, (uint32_t)(k->unsigned_tx - block->txs),
                           &k->c->flaw) != VT_OK) {
            vt_buf_fini(&k->c->flaw); /* it is as bad, only nobody sees why */
        }
        return; /* its effects are seen in the block it is joined to */
    }
    if (k->status == VT_OK && !k->is_bad) {
        k->status = vt_epochs_exec(k->pipe->epochs, &block->header, k->parent,
                                   k->parent_time_ms, &k->c->exec);
        vt_exec_expect(k->c->exec, k->pipe->ctx->args.world->speculator,
                       block->txs, block->header.tx_count);
    }
    for (uint32_t i = 0; i < block->header.tx_count; i++) {
        uint32_t code = 0;

        if (k->status != VT_OK || k->is_bad) {
            break;
        }
        k->status = vt_exec_tx(k->c->exec, &block->txs[i], &code);
        if (k->status == VT_OK && vt_tx_code_is_void(code)) {
            note_bad(k, "transaction %" PRIu32 ": %s", i,
                     vt_tx_code_text(code));
        }
    }
}

static void check_free(struct check *k)
{
    vt_state_unref(k->parent);
    vt_free((void *)(uintptr_t)k->unknown);
    vt_free(k);
}

static void exec_done(struct vt_job *job)
{
    struct check *k = VT_CONTAINER(job, struct check, job);
    struct vt_pipeline *pipe = k->pipe;
    struct vt_candidate *c = k->c;

    if (c->is_gone) {
        answer(pipe, c, VT_LATER); /* The plugin learns how long it took. */
    }
    if (vt_candidate_release(c)) {
        check_free(k);
        return;
    }
    if (k->status != VT_OK) {
        vt_behind_check_reads(pipe->disk->behind);
        vt_ctx_fail(pipe->ctx, "block %" PRIu64 " cannot be executed: %s",
                    c->block->header.height,
                    vt_exec_failure_text(c->exec, k->status));
    } else if (k->is_bad) {
        refuse(pipe, c, "%s", k->why);
    } else {
        c->stage = VT_BLOCK_GOOD;
        vt_check_good(pipe, c);
        if (!vt_header_is_batch(&c->block->header)) {
            vt_check_finish(pipe, c);
        }
    }
    check_free(k);
}

static void start_exec(struct check *k)
{
    const enum vt_stage stage =
        k->unknown_count > 0 && k->unknown_count <= CHUNK ? VT_STAGE_VERIFY
                                                          : VT_STAGE_EXECUTE;

    k->job.is_short =
        vt_txs_are_short(k->c->block->txs, k->c->block->header.tx_count);
    k->c->jobs++;
    if (vt_ctx_run(k->pipe->ctx, VT_LANE_POOL, &k->job, stage, exec_run,
                   exec_done) != VT_OK) {
        k->c->jobs--;
        k->c->stage = VT_BLOCK_HAVE; /* a later try may find the pool free */
        check_free(k);
    }
}

/* ---- signatures, in chunks ----------------------------------------------- */

static void chunk_run(struct vt_job *job)
{
    struct chunk *chunk = VT_CONTAINER(job, struct chunk, job);
    const struct check *k = chunk->check;

    chunk->status =
        vt_txs_verify(k->pipe->epochs->current->schemes,
                      k->unknown + chunk->first, chunk->count, chunk->verdicts);
    /* Several chunks wait for the disk at once; the execution could not. */
    if (chunk->status == VT_OK && k->parent != NULL &&
        vt_state_exceeds_cache(k->parent)) {
        vt_ledger_prefetch(k->parent, k->unknown + chunk->first,
                           chunk->verdicts, chunk->count);
    }
}

static void chunk_done(struct vt_job *job)
{
    struct chunk *chunk = VT_CONTAINER(job, struct chunk, job);
    struct check *k = chunk->check;
    struct vt_candidate *c = k->c;

    k->chunks--;
    if (chunk->status != VT_OK) {
        k->status = chunk->status;
    } else {
        note_verdicts(k, chunk->first, chunk->count, chunk->verdicts);
    }
    vt_free(chunk);
    if (vt_candidate_release(c)) {
        check_free(k); /* the last job of a block that is gone */
    } else if (k->chunks == 0 && k->status == VT_E_LIMIT) {
        c->stage = VT_BLOCK_HAVE; /* the pool was full: asked again later */
        check_free(k);
    } else if (k->chunks == 0) {
        start_exec(k);
    }
}

/* Returns VT_OK when at least one chunk runs. */
static vt_status start_chunks(struct check *k)
{
    size_t size = (k->unknown_count + CHUNKS_MAX - 1) / CHUNKS_MAX;

    size = size < CHUNK ? CHUNK : size;
    for (size_t at = 0; at < k->unknown_count; at += size) {
        size_t left = k->unknown_count - at;
        const size_t count = left < size ? left : size;
        struct chunk *chunk = vt_alloc(sizeof *chunk + count);

        if (chunk != NULL) {
            chunk->check = k;
            chunk->first = at;
            chunk->count = count;
        }
        if (chunk == NULL ||
            vt_ctx_run(k->pipe->ctx, VT_LANE_POOL, &chunk->job, VT_STAGE_VERIFY,
                       chunk_run, chunk_done) != VT_OK) {
            vt_free(chunk);
            k->status = VT_E_LIMIT;
            break;
        }
        k->c->jobs++;
        k->chunks++;
    }
    return k->chunks > 0 ? VT_OK : VT_E_LIMIT;
}

/* txs[i] becomes NULL when the batch holds the same bytes. */
static size_t strike(const struct vt_map *map, const struct vt_block *batch)
{
    size_t struck = 0;

    for (uint32_t i = 0; i < batch->header.tx_count; i++) {
        const struct vt_tx **place = vt_map_get(map, batch->txs[i].id.b);

        if (place != NULL && *place != NULL &&
            vt_view_eq((*place)->raw, batch->txs[i].raw)) {
            *place = NULL;
            struck++;
        }
    }
    return struck;
}

/* Is c a batch that was checked here and may share transactions with block? An
 * author repeats only what a join left out of its earlier batches. */
static int may_overlap(const struct vt_candidate *c,
                       const struct vt_block *block)
{
    const struct vt_header *h = &c->block->header;

    return c->stage == VT_BLOCK_GOOD && vt_header_is_batch(h) &&
           (!vt_header_is_batch(&block->header) ||
            (c->has_rest && h->proposer_index == block->header.proposer_index));
}

/* From the id of each transaction to its place in txs; NULL without memory. */
static struct vt_map *places_of(const struct vt_pipeline *pipe,
                                const struct vt_tx **txs, size_t count)
{
    struct vt_map *map = vt_map_new(32, count, pipe->ctx->args.seed);

    for (size_t i = 0; map != NULL && i < count; i++) {
        (void)vt_map_put(map, txs[i]->id.b, (void *)(uintptr_t)&txs[i], NULL);
    }
    return map;
}

/* Which of these transactions of block no batch holds whose signatures were
 * checked here: they move to the front, in order. Returns how many. */
static size_t batch_unchecked(const struct vt_pipeline *pipe,
                              const struct vt_block *block,
                              const struct vt_tx **txs, size_t count)
{
    struct vt_map *map = NULL;
    size_t left = count;
    size_t at = 0;

    if (count <= VT_SHORT_TXS || !pipe->epochs->current->has_batches) {
        return count; /* to check them again is right, too */
    }
    VT_LIST_FOR (item, &pipe->blocks.all) {
        const struct vt_candidate *c =
            VT_CONTAINER(item, struct vt_candidate, all);

        if (left > 0 && may_overlap(c, block)) {
            map = map != NULL ? map : places_of(pipe, txs, count);
            left -= map != NULL ? strike(map, c->block) : 0;
        }
    }
    for (size_t i = 0; i < count; i++) {
        if (txs[i] != NULL) {
            txs[at++] = txs[i];
        }
    }
    vt_map_free(map);
    return at;
}

/* Signatures in the mempool and in batches were checked when they came in: the
 * same bytes need no second look. Who is late gets blocks whole, and would fall
 * behind further. */
static vt_status find_unknown(struct check *k)
{
    const struct vt_block *block = k->c->block;

    k->unknown =
        vt_alloc_array(block->header.tx_count + 1u, sizeof *k->unknown);
    if (k->unknown == NULL) {
        return VT_E_NOMEM;
    }
    for (uint32_t i = 0; i < block->header.tx_count; i++) {
        const struct vt_tx *tx = &block->txs[i];
        const struct vt_pooled *p =
            vt_mempool_get(k->pipe->intake->pool, &tx->id);

        if (p == NULL || !vt_view_eq(p->tx.raw, tx->raw)) {
            k->unknown[k->unknown_count++] = tx;
        }
    }
    k->unknown_count =
        batch_unchecked(k->pipe, block, k->unknown, k->unknown_count);
    return VT_OK;
}

/* parent: NULL for a batch. */
static void start_check(struct vt_pipeline *pipe, struct vt_candidate *c,
                        const struct vt_parent *parent)
{
    struct check *k = vt_alloc(sizeof *k);

    if (k == NULL) {
        return; /* the engine's timer asks again */
    }
    k->pipe = pipe;
    k->c = c;
    if (parent != NULL) {
        k->parent = vt_state_ref(parent->state);
        k->parent_time_ms = parent->time_ms;
    }
    if (find_unknown(k) != VT_OK) {
        check_free(k);
        return;
    }
    c->stage = VT_BLOCK_CHECKING;
    if (k->unknown_count <= CHUNK) {
        start_exec(k);
    } else if (start_chunks(k) != VT_OK) {
        c->stage = VT_BLOCK_HAVE;
        check_free(k);
    }
}

/* ---- order of work ------------------------------------------------------- */

const char *vt_check_fault(const struct vt_pipeline *pipe,
                           const struct vt_block *block,
                           const struct vt_parent *parent, uint64_t epoch)
{
    const char *fault = header_fault(pipe, block, parent, epoch);

    if (fault == NULL && block->header.tx_count > 0 &&
        vt_handover_is_tail(pipe->epochs, parent->state,
                            block->header.height)) {
        fault = "it is above the end of its epoch and not empty";
    }
    if (fault == NULL) {
        fault = vt_handover_fault(pipe->epochs, parent->state, &block->header);
    }
    if (fault == NULL &&
        block->raw.len > pipe->epochs->current->config->block_max_bytes) {
        fault = "it is larger than block_max";
    }
    return fault;
}

static int header_ok(struct vt_pipeline *pipe, struct vt_candidate *c,
                     const struct vt_parent *parent)
{
    const char *fault =
        vt_check_fault(pipe, c->block, parent, pipe->engine->epoch.epoch);
    char why[sizeof c->why];

    if (fault != NULL) {
        refuse(pipe, c, "%s", fault);
        return 0;
    }
    if (!vt_state_fits(pipe, c, parent, why)) {
        refuse(pipe, c, "%s", why);
        return 0;
    }
    return 1;
}

/* The reason is that of the lowest one, whoever asks. */
static void refuse_above(struct vt_pipeline *pipe, struct vt_candidate *c,
                         const struct vt_candidate *bad)
{
    if (strncmp(bad->why, "block ", 6) == 0) {
        refuse(pipe, c, "%s", bad->why);
    } else {
        refuse(pipe, c, "block %" PRIu64 " below it is not valid: %s",
               bad->block->header.height, bad->why);
    }
}

/* Whatever is wrong with one of its transactions can be shown. */
static int fits_evidence(const struct vt_block *batch)
{
    if (batch->header.handoff.len > 0) {
        return 0;
    }
    for (uint32_t i = 0; i < batch->header.tx_count; i++) {
        if (batch->txs[i].raw.len > vt_batch_tx_max(&batch->txs[i])) {
            return 0;
        }
    }
    return 1;
}

static void check_batch(struct vt_pipeline *pipe, struct vt_candidate *c)
{
    const struct vt_header *h = &c->block->header;
    struct vt_address proposer;

    if (!vt_hash_eq(&h->chain_id, &pipe->ctx->chain_id) ||
        h->epoch != pipe->engine->epoch.epoch ||
        !vt_hash_eq(&h->params, &pipe->epochs->current->params)) {
        refuse(pipe, c, "it is a batch of another chain or epoch");
    } else if (!vt_member_address(pipe->epochs, h->proposer_index, &proposer) ||
               !vt_address_eq(&proposer, &h->proposer)) {
        refuse(pipe, c, "its author is not that member");
    } else if (!fits_evidence(c->block)) {
        refuse(pipe, c,
               "it could not be shown what is wrong with its transactions");
    } else if (c->block->raw.len >
               pipe->epochs->current->config->block_max_bytes) {
        refuse(pipe, c, "it is larger than block_max");
    } else {
        start_check(pipe, c, NULL);
    }
}

static void try_check(struct vt_pipeline *pipe, struct vt_candidate *c)
{
    struct vt_parent parent;

    if (c->stage != VT_BLOCK_HAVE || !c->want_check || pipe->ctx->is_halted) {
        return;
    }
    if (vt_header_is_batch(&c->block->header)) {
        check_batch(pipe, c);
        return;
    }
    if (!vt_check_parent(pipe, &c->block->header.parent, &parent)) {
        if (parent.bad != NULL) {
            refuse_above(pipe, c, parent.bad);
        } else if (c->block->header.height <= pipe->ctx->tip.height) {
            refuse(pipe, c, "its height is decided already");
        }
        return; /* its parent's turn comes first */
    }
    if (!c->is_final && vt_check_awaits_seal(pipe, &parent)) {
        return;
    }
    if (is_too_early(pipe, c, &parent)) {
        answer(pipe, c, VT_LATER);
        return;
    }
    if (header_ok(pipe, c, &parent)) {
        start_check(pipe, c, &parent);
    }
}

/* Does it count as a place for transactions from its birth on? */
static int is_live(const struct vt_pipeline *pipe, const struct vt_candidate *c)
{
    return !c->is_final && !vt_head_is_used(pipe->epochs) &&
           !vt_header_is_batch(&c->block->header);
}

void vt_check_good(struct vt_pipeline *pipe, struct vt_candidate *c)
{
    if (is_live(pipe, c)) {
        vt_commit_mark(pipe, c); /* it may have been given back */
    }
    answer(pipe, c, VT_GOOD);
}

void vt_check_want(struct vt_pipeline *pipe, struct vt_candidate *c)
{
    c->is_wanted = 1;
    c->want_check = 1;
    if (c->stage == VT_BLOCK_BAD && c->is_final) {
        fail_decided(pipe, c);
    } else if (c->stage == VT_BLOCK_BAD) {
        answer(pipe, c, VT_BAD);
    } else if (c->stage == VT_BLOCK_GOOD || c->stage == VT_BLOCK_EXECUTED) {
        vt_check_good(pipe, c);
    } else {
        try_check(pipe, c);
    }
}

void vt_check_children(struct vt_pipeline *pipe, const struct vt_hash *parent)
{
    /* refuse() walks down from here: its depth is that of the blocks held,
     * which are few above one parent */
    VT_LIST_FOR_SAFE (item, next, &pipe->blocks.all) {
        struct vt_candidate *c = VT_CONTAINER(item, struct vt_candidate, all);

        if (c->want_check && c->stage == VT_BLOCK_HAVE &&
            vt_hash_eq(&c->block->header.parent, parent)) {
            try_check(pipe, c);
        }
    }
}

void vt_check_height(struct vt_pipeline *pipe, uint64_t height)
{
    VT_LIST_FOR_SAFE (item, next, &pipe->blocks.all) {
        struct vt_candidate *c = VT_CONTAINER(item, struct vt_candidate, all);

        if (c->block->header.height == height) {
            try_check(pipe, c);
        }
    }
}

/* ---- the state tree, on the pool ----------------------------------------- */

struct finish {
    struct vt_job job;
    struct vt_pipeline *pipe;
    struct vt_candidate *c;
    struct vt_state *state;
    const struct vt_receipt *receipts;
    struct vt_hash receipts_root;
    vt_status status;
};

static void finish_run(struct vt_job *job)
{
    struct finish *f = VT_CONTAINER(job, struct finish, job);
    size_t count;

    f->status = vt_exec_finish(f->c->exec, &f->state, &f->receipts, &count,
                               &f->receipts_root);
}

static void finish_done(struct vt_job *job)
{
    struct finish *f = VT_CONTAINER(job, struct finish, job);
    struct vt_pipeline *pipe = f->pipe;
    struct vt_candidate *c = f->c;
    struct vt_hash id = c->block->id;
    int is_gone;

    c->state = f->state; /* freed with c when that is gone */
    c->receipts = f->receipts;
    c->receipts_root = f->receipts_root;
    is_gone = vt_candidate_release(c);
    if (!is_gone && f->status != VT_OK) {
        vt_behind_check_reads(pipe->disk->behind);
        vt_ctx_fail(pipe->ctx, "block %" PRIu64 " cannot be executed: %s",
                    c->block->header.height,
                    vt_exec_failure_text(c->exec, f->status));
    } else if (!is_gone) {
        c->stage = VT_BLOCK_EXECUTED;
        vt_check_children(pipe, &id);
        vt_build_retry(pipe);
        vt_commit_publish(pipe);
    }
    vt_free(f);
}

void vt_check_finish(struct vt_pipeline *pipe, struct vt_candidate *c)
{
    struct finish *f = vt_alloc(sizeof *f);

    if (f == NULL) {
        vt_ctx_fail(pipe->ctx, "no memory to execute block %" PRIu64,
                    c->block->header.height);
        return;
    }
    f->pipe = pipe;
    f->c = c;
    f->job.is_short =
        vt_txs_are_short(c->block->txs, c->block->header.tx_count) &&
        !vt_state_exceeds_cache(pipe->ctx->tip.state) &&
        !vt_timers_are_due(c->exec);
    c->jobs++;
    if (vt_ctx_run(pipe->ctx, VT_LANE_POOL, &f->job, VT_STAGE_EXECUTE,
                   finish_run, finish_done) != VT_OK) {
        c->jobs--;
        vt_free(f);
        vt_ctx_fail(pipe->ctx,
                    "the worker pool takes no job for block %" PRIu64,
                    c->block->header.height);
    }
}
