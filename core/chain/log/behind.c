/* SPDX-License-Identifier: Apache-2.0
 *
 * behind.c - executed blocks wait in a list; one job at a time writes all but
 * the newest: first their index rows, and then the pages that are due.
 */
#include "chain/log/behind.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/status.h"
#include "chain/log/balances.h"
#include "chain/log/behind_queue.h"
#include "chain/log/history.h"
#include "chain/log/posting_steps.h"
#include "chain/log/postings.h"
#include "chain/log/tx_index.h"
#include "chain/log/wipe.h"
#include "chain/log/write_scope.h"
#include "modules/contracts/contracts.h"

#include <string.h>

#define BACKLOG_MAX 256u /* blocks */
/* An account takes about 60 bytes of living pages. The more dead ones may stay,
 * the less often a store copies the living ones to free their files. */
#define SLACK_PER_ENTRY 128u
/* Small blocks that follow each other closely share a write. */
#define GATHER_NS (100 * VT_MS)
#define GATHER_BLOCKS 16u
#define GATHER_TXS 256u
#define SUSPECT_KEY "suspect"

struct vt_behind *vt_behind_new(struct vt_ctx *ctx)
{
    struct vt_behind *behind = vt_alloc(sizeof *behind);

    if (behind == NULL) {
        return NULL;
    }
    behind->ctx = ctx;
    behind->pages.ledger = ctx->args.ledger;
    behind->pages.cache_bytes = ctx->args.config->state_cache_bytes;
    behind->pages.slack_per_entry = SLACK_PER_ENTRY;
    behind->waiting_since_ns = UINT64_MAX;
    behind->is_paused = 1;
    vt_list_init(&behind->pending);
    return behind;
}

static void pending_free(struct vt_behind *behind, struct pending *p)
{
    vt_list_remove(&p->list);
    behind->count--;
    vt_map_free(p->txs);
    vt_exec_free(p->done.exec);
    vt_state_unref(p->done.state);
    vt_block_unref(p->done.block);
    vt_free(p);
}

static void forget_all(struct vt_behind *behind)
{
    while (!vt_list_empty(&behind->pending)) {
        pending_free(behind,
                     VT_CONTAINER(behind->pending.next, struct pending, list));
    }
    vt_state_unref(behind->indexed.tip.state);
}

static void note_checkpoint(struct vt_behind *behind)
{
    behind->checkpoint_height = behind->indexed.tip.height;
    behind->checkpoint_txs = behind->indexed.tip.txs_total;
    behind->waiting_since_ns = UINT64_MAX;
}

void vt_behind_reset(struct vt_behind *behind,
                     const struct vt_checkpoint *point)
{
    forget_all(behind);
    behind->indexed = *point;
    (void)vt_state_ref(point->tip.state);
    behind->postings_first =
        vt_postings_first(&behind->ctx->args, point->tip.height);
    note_checkpoint(behind);
    behind->is_paused = 0;
}

void vt_behind_pause(struct vt_behind *behind)
{
    behind->is_paused = 1;
}

/* A start reads hardly any page, so it must be told to look for damage. */
static vt_status set_suspect(const struct vt_behind *behind, int is_suspect,
                             struct vt_err *err)
{
    struct vt_writer w = {.store = &behind->pages.ledger[VT_LEDGER_ASSET],
                          .refusal = STATE_REFUSAL,
                          .err = err};

    if (is_suspect) {
        vt_writer_put(&w, STATE_META, vt_view_str(SUSPECT_KEY),
                      vt_view_str(""));
    } else {
        vt_writer_del(&w, STATE_META, vt_view_str(SUSPECT_KEY));
    }
    return vt_writer_commit(&w, VT_COMMIT_SYNC);
}

void vt_behind_free(struct vt_behind *behind)
{
    struct vt_err err = VT_ERR_INIT;

    if (behind == NULL) {
        return;
    }
    if (behind->status == VT_E_CORRUPT ||
        (behind->pages.pager != NULL &&
         vt_pager_failure(behind->pages.pager) == VT_E_CORRUPT)) {
        (void)set_suspect(behind, 1, &err);
    }
    forget_all(behind);
    vt_pages_close(&behind->pages);
    vt_free(behind);
}

struct vt_pages *vt_behind_pages(struct vt_behind *behind)
{
    return &behind->pages;
}

vt_status vt_behind_wipe(const struct vt_store *ledger, struct vt_err *err)
{
    struct vt_writer w = {.store = &ledger[VT_LEDGER_ASSET], .err = err};

    w.status = vt_stores_wipe(ledger, STATE_META, STATE_META, err);
    (void)vt_writer_begin(&w);
    if (vt_writer_commit(&w, VT_COMMIT_SYNC) == VT_OK) {
        w.status = vt_stores_wipe(ledger, STATE_ENTRY, STATE_PAGE - 1, err);
    }
    return w.status == VT_OK
               ? vt_stores_wipe(ledger, STATE_ASSET, STATE_SPACES - 1, err)
               : w.status;
}

/* ---- pages that cannot be read ------------------------------------------- */

vt_status vt_behind_read_failure(const struct vt_behind *behind,
                                 struct vt_err *err)
{
    const vt_status status = behind->pages.pager == NULL
                                 ? VT_OK
                                 : vt_pager_failure(behind->pages.pager);

    if (status == VT_E_CORRUPT) {
        return vt_err_set(err, VT_E_IO,
                          "a page of the state store is damaged; the next "
                          "start makes it again from the log, or asks for "
                          "`vtchain db repair`");
    }
    return status == VT_OK
               ? VT_OK
               : vt_err_set(err, status, "the state store has failed: %s",
                            vt_status_text(status));
}

void vt_behind_check_reads(struct vt_behind *behind)
{
    struct vt_err err;

    if (vt_pager_failure(behind->pages.pager) != VT_OK) {
        err.size = sizeof err;
        (void)vt_behind_read_failure(behind, &err);
        behind->failed = 1;
        vt_ctx_fail_with(behind->ctx, "the state cannot be read", &err);
    }
}

vt_status vt_behind_check_suspect(struct vt_behind *behind, struct vt_err *err)
{
    const struct vt_store *ledger = behind->pages.ledger;
    struct vt_buf value = VT_BUF_INIT(1);
    vt_status status = vt_log_read(&ledger[VT_LEDGER_ASSET], STATE_META,
                                   vt_view_str(SUSPECT_KEY), &value);

    vt_buf_fini(&value);
    if (status == VT_E_NOTFOUND) {
        return VT_OK;
    }
    VT_CTX_LOG(behind->ctx, VT_LOG_INFO, "%s",
               "the last run met damage: verifying the whole state");
    status = vt_checkpoint_verify(ledger, NULL, NULL, err);
    for (int i = 0; i < VT_LEDGER_COUNT && status == VT_OK; i++) {
        if (is_first_store(ledger, i)) {
            status = ledger[i].table->verify(ledger[i].db, 1, err);
        }
    }
    return status == VT_OK ? set_suspect(behind, 0, err) : status;
}

/* ---- blocks that wait ---------------------------------------------------- */

vt_status vt_behind_add(struct vt_behind *behind,
                        const struct vt_behind_block *done)
{
    struct pending *p = vt_alloc(sizeof *p);

    if (p == NULL ||
        vt_pager_accept(behind->pages.pager, done->state) != VT_OK) {
        vt_exec_free(done->exec);
        vt_free(p);
        return VT_E_NOMEM;
    }
    p->done = *done;
    (void)vt_block_ref(done->block);
    (void)vt_state_ref(done->state);
    vt_list_append(&behind->pending, &p->list);
    behind->count++;
    return VT_OK;
}

/* ---- the write, on the POOL lane ----------------------------------------- */

static void put_height(struct vt_writer *w, const struct vt_block *block)
{
    uint8_t value[8];

    vt_put_u64(value, block->header.height);
    vt_writer_put(w, STATE_BLOCK, vt_view_of(block->id.b, 32),
                  vt_view_of(value, sizeof value));
}

static void put_timers(struct vt_writer *w, const struct vt_behind_block *done)
{
    const struct vt_view results = vt_timer_results(done->exec);
    uint8_t key[8];

    if (results.len > 0) {
        vt_put_u64be(key, done->block->header.height);
        vt_writer_put(w, STATE_TIMERS, vt_view_of(key, sizeof key), results);
    }
}

static void put_indexes(struct vt_writer *w, const struct vt_behind *behind)
{
    const int keeps_history = behind->ctx->args.keeps_history;

    /* These come first, because they may commit what was put before them. */
    for (size_t i = 0;
         i < behind->flying && vt_postings_are_kept(&behind->ctx->args); i++) {
        const struct vt_behind_block *done = &behind->flight[i]->done;

        vt_postings_put(w, &behind->ctx->args, behind->postings_first,
                        done->block, vt_exec_postings(done->exec));
    }
    for (size_t i = 0; i < behind->flying; i++) {
        const struct vt_behind_block *done = &behind->flight[i]->done;

        put_height(w, done->block);
        vt_tx_index_put(w, done);
        put_timers(w, done);
        if (keeps_history) {
            vt_posting_step_put(w, done);
        }
        if (behind->ctx->args.keeps_balances) {
            vt_balances_put(w, done->block->header.height, done->exec);
        }
    }
    vt_history_sign(w, keeps_history);
    for (size_t i = 0; i < behind->flying && keeps_history; i++) {
        const struct vt_behind_block *done = &behind->flight[i]->done;

        vt_history_put(w, done->block, vt_exec_postings(done->exec));
    }
    vt_indexed_put(w, &behind->next.tip);
}

static vt_status write_flight(struct vt_behind *behind)
{
    struct vt_writer w = {.store = &behind->pages.ledger[VT_LEDGER_ASSET],
                          .refusal = STATE_REFUSAL,
                          .err = &behind->err};
    struct vt_census census = {vt_census_put_asset, &w};

    if (behind->flying > 0) {
        put_indexes(&w, behind);
    }
    for (size_t i = 0; i < behind->flying; i++) {
        vt_census_count_block(&census, behind->flight[i]->done.exec);
    }
    return vt_writer_commit(&w, 0) == VT_OK
               ? vt_pages_write(&behind->pages, &behind->next, behind->scope,
                                &behind->err)
               : w.status;
}

static void job_run(struct vt_job *job)
{
    struct vt_behind *behind = VT_CONTAINER(job, struct vt_behind, job);

    behind->status = write_flight(behind);
}

/* ---- when to write what -------------------------------------------------- */

static uint64_t age_ns(const struct vt_behind *behind)
{
    return behind->waiting_since_ns == UINT64_MAX
               ? 0
               : vt_ctx_now(behind->ctx) - behind->waiting_since_ns;
}

/* A chain that stops has its checkpoint after the last blocks that wait. */
static enum vt_batch_scope choose_scope(const struct vt_behind *behind,
                                        const struct vt_tip *tip)
{
    struct vt_pager_usage usage;

    if (behind->ctx->is_stopping && behind->count - behind->flying <= 1) {
        return VT_WRITE_CHECKPOINT;
    }
    vt_pager_usage(behind->pages.pager, &usage);
    return vt_write_scope(&usage, age_ns(behind),
                          tip->txs_total - behind->checkpoint_txs);
}

/* This runs after most events, so it takes the pager's lock last. */
static int checkpoint_is_due(const struct vt_behind *behind)
{
    return behind->indexed.tip.height != behind->checkpoint_height &&
           (behind->ctx->is_stopping || age_ns(behind) >= VT_CHECKPOINT_NS) &&
           choose_scope(behind, &behind->indexed.tip) == VT_WRITE_CHECKPOINT;
}

/* The oldest ones that wait, into flight; not the newest. */
static void gather(struct vt_behind *behind)
{
    behind->err.size = sizeof behind->err;
    behind->next = behind->indexed;
    VT_LIST_FOR (item, &behind->pending) {
        struct pending *p = VT_CONTAINER(item, struct pending, list);

        if (behind->flying == JOB_BLOCKS_MAX || item == behind->pending.prev) {
            break;
        }
        behind->flight[behind->flying++] = p;
        behind->next.tip =
            (struct vt_tip){.height = p->done.block->header.height,
                            .id = p->done.block->id,
                            .time_ms = p->done.block->header.time_ms,
                            .state = p->done.state,
                            .receipts_root = p->done.receipts_root,
                            .txs_total = p->done.txs_total};
    }
    behind->scope = choose_scope(behind, &behind->next.tip);
}

static void land(struct vt_behind *behind)
{
    const size_t written = behind->flying;

    behind->flying = 0;
    behind->is_busy = 0;
    if (behind->status != VT_OK) {
        return;
    }
    (void)vt_state_ref(behind->next.tip.state);
    vt_state_unref(behind->indexed.tip.state);
    behind->indexed = behind->next;
    for (size_t i = 0; i < written; i++) {
        pending_free(behind, behind->flight[i]);
    }
    if (behind->scope == VT_WRITE_CHECKPOINT) {
        note_checkpoint(behind);
    } else if (behind->waiting_since_ns == UINT64_MAX) {
        behind->waiting_since_ns = vt_ctx_now(behind->ctx);
    }
}

static void job_done(struct vt_job *job)
{
    struct vt_behind *behind = VT_CONTAINER(job, struct vt_behind, job);

    land(behind);
    if (behind->status == VT_OK) {
        vt_behind_flush(behind);
    } else if (!behind->failed) {
        behind->failed = 1;
        /* Opening the chain again may mend damage, too. */
        behind->err.code =
            behind->status == VT_E_CORRUPT ? VT_E_IO : behind->status;
        vt_ctx_fail_with(behind->ctx, "the state store cannot be written",
                         &behind->err);
    }
    behind->ctx->hooks->written(behind->ctx->chain);
}

static int may_write(const struct vt_behind *behind)
{
    return !behind->is_busy && !behind->failed && !behind->ctx->is_state_lent &&
           !behind->is_paused;
}

uint64_t vt_behind_deadline(const struct vt_behind *behind)
{
    return behind->is_gathering && may_write(behind) ? behind->gather_until_ns
                                                     : UINT64_MAX;
}

static int gathers(const struct vt_behind *behind)
{
    return behind->count > 1 &&
           vt_ctx_now(behind->ctx) < behind->gather_until_ns &&
           vt_ctx_works(behind->ctx) && behind->count <= GATHER_BLOCKS &&
           behind->ctx->tip.txs_total - behind->indexed.tip.txs_total <
               GATHER_TXS;
}

void vt_behind_flush(struct vt_behind *behind)
{
    if (!may_write(behind)) {
        return;
    }
    vt_behind_check_reads(behind);
    behind->is_gathering = gathers(behind);
    if (behind->failed || behind->is_gathering ||
        (behind->count <= 1 && !checkpoint_is_due(behind))) {
        return;
    }
    behind->gather_until_ns = vt_ctx_now(behind->ctx) + GATHER_NS;
    gather(behind);
    behind->job.fn = job_run;
    behind->job.done = job_done;
    behind->job.stage = VT_STAGE_STATE;
    behind->is_busy = 1;
    if (behind->ctx->args.world->ops->run(behind->ctx->args.world, VT_LANE_POOL,
                                          &behind->job) != VT_OK) {
        behind->flying = 0; /* the pool is full: the next flush tries */
        behind->is_busy = 0;
    }
}

vt_status vt_behind_write_now(struct vt_behind *behind, int is_end,
                              struct vt_err *err)
{
    while (behind->count > 1) {
        gather(behind);
        behind->scope = is_end ? VT_WRITE_CHECKPOINT : behind->scope;
        behind->status = write_flight(behind);
        land(behind);
        if (behind->status != VT_OK) {
            *err = behind->err;
            return behind->status;
        }
    }
    return VT_OK;
}

uint64_t vt_behind_checkpoint(const struct vt_behind *behind)
{
    for (int i = 0; i < VT_LEDGER_COUNT; i++) {
        if ((behind->pages.ledger[i].table->flags & VT_SF_VOLATILE) != 0) {
            return 0;
        }
    }
    return behind->checkpoint_height;
}

int vt_behind_busy(const struct vt_behind *behind)
{
    return behind->is_busy;
}

/* The end of a write lets a waiting proposal try again. */
int vt_behind_is_full(const struct vt_behind *behind)
{
    struct vt_pager_usage usage;

    vt_pager_usage(behind->pages.pager, &usage);
    return behind->count > BACKLOG_MAX ||
           (behind->is_busy && behind->count > 2 &&
            usage.waiting_leaves > 2 * VT_LEAVES_WAIT_MAX);
}
