/* SPDX-License-Identifier: Apache-2.0
 *
 * refill.c - fills the log back to its retention, from the newest missing block
 * down. The log's own first height is all the progress that a start needs.
 */
#include "archive/sources.h"

#include "base/alloc.h"
#include "base/log.h"
#include "base/status.h"

#include <inttypes.h>
#include <semaphore.h>

#define STEP_BLOCKS 1024u
#define STEP_BYTES ((size_t)4 << 20)
#define STEP_NS (500 * VT_NS_PER_MS)
#define BUSY_NS (2 * VT_NS_PER_MS)
#define BUSY_TRIES 1000u
#define DOUBT_NS (60000 * VT_NS_PER_MS)

/* ---- calls on the chain's thread ----------------------------------------- */

struct call {
    struct vt_backfill_step step;
    struct vt_chain *chain;
    struct vt_backfill_need *need;
    sem_t done;
};

static void end_call(struct vt_backfill_step *step)
{
    struct call *call = VT_CONTAINER(step, struct call, step);

    vt_chain_backfill_need(call->chain, call->need);
    (void)sem_post(&call->done);
}

static void run_call(void *arg)
{
    struct call *call = arg;

    if (call->step.count > 0) {
        vt_chain_backfill(call->chain, &call->step);
    } else {
        end_call(&call->step);
    }
}

/* Stores the blocks, if there are any, and learns what is needed then. */
static vt_status call_chain(struct vt_history *h, struct vt_refill *r,
                            const struct vt_backfill_block *blocks,
                            size_t count, struct vt_err *err)
{
    struct call call = {.step = {blocks, count, end_call, VT_OK, VT_ERR_INIT},
                        .chain = h->args.chain,
                        .need = &r->need};
    vt_status status;

    (void)sem_init(&call.done, 0, 0);
    status = vt_runner_post(h->args.runner, run_call, &call);
    while (status == VT_OK && sem_wait(&call.done) != 0) {
        /* A signal interrupted the wait. */
    }
    (void)sem_destroy(&call.done);
    return vt_err_set(err, status == VT_OK ? call.step.status : VT_E_STATE,
                      "they cannot be stored: %s", call.step.err.text);
}

static vt_status store(struct vt_history *h, struct vt_refill *r,
                       const struct vt_backfill_block *blocks, size_t count,
                       struct vt_err *err)
{
    vt_status status = call_chain(h, r, blocks, count, err);

    for (uint32_t i = 0;
         i < BUSY_TRIES && status == VT_E_STATE && !h->is_stopping; i++) {
        (void)pthread_mutex_lock(&h->lock);
        (void)vt_history_wait(h, vt_clock_mono_ns() + BUSY_NS);
        (void)pthread_mutex_unlock(&h->lock);
        status = call_chain(h, r, blocks, count, err);
    }
    return status;
}

/* ---- one step ------------------------------------------------------------ */

struct batch {
    struct vt_archived records[STEP_BLOCKS];
    struct vt_backfill_block blocks[STEP_BLOCKS];
    size_t count, bytes;
};

/* Ends at the first failure, and keeps the blocks before it. */
static vt_status gather(struct vt_history *h, struct vt_refill *r,
                        struct batch *b, struct vt_err *err)
{
    const uint64_t lowest =
        r->need.is_doubtful ? r->need.height : r->need.lowest;
    const uint64_t began_ns = vt_clock_mono_ns();
    struct vt_commitment next = {0};
    vt_status status =
        vt_commitment_read(h->args.chain, r->need.height, &next, err);

    /* The block above a snapshot may still be on its way. */
    status = status == VT_E_NOTFOUND ? VT_E_STATE : status;
    while (status == VT_OK && next.height >= lowest && b->count < STEP_BLOCKS &&
           b->bytes < STEP_BYTES &&
           (b->count == 0 || vt_clock_mono_ns() - began_ns < STEP_NS)) {
        struct vt_archived *record = &b->records[b->count];

        status = vt_record_fetch(h, &r->source, VT_HISTORY_RECORDS_DOWN,
                                 next.height - lowest + 1, &next, record, err);
        if (status == VT_OK) {
            b->blocks[b->count++] = (struct vt_backfill_block){
                record->block, record->seal, record->receipts, record->results};
            b->bytes += record->block->raw.len + record->seal.len;
            next = vt_commitment_of(&record->block->header);
        }
    }
    return status;
}

static vt_status fill(struct vt_history *h, struct vt_refill *r,
                      struct vt_err *err)
{
    const uint64_t height = r->need.height;
    struct batch *b = vt_alloc(sizeof *b);
    vt_status status;

    if (b == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "there is no memory");
    }
    status = gather(h, r, b, err);
    if (b->count > 0) {
        status = store(h, r, b->blocks, b->count, err);
    }
    if (status == VT_OK) {
        r->progress = (struct vt_progress){0};
        if (r->filled_from == 0 && r->need.height > 0) {
            vt_log("archive", VT_LOG_INFO,
                   "%s: fetching the blocks from %" PRIu64
                   " down, which the retention asks for",
                   h->name, height);
        }
        r->filled_from = height - b->count + 1;
    }
    for (size_t i = 0; i < b->count; i++) {
        vt_archived_fini(&b->records[i]);
    }
    vt_free(b);
    return status;
}

static struct vt_history_task task_of(const struct vt_refill *r)
{
    const struct vt_backfill_need *need = &r->need;
    const char *state = r->progress.is_missing ? "missing" : "fetching";

    if (need->height == 0 || need->is_doubtful) {
        return (struct vt_history_task){NULL, NULL, 0, 0, 0};
    }
    return (struct vt_history_task){"retention",
                                    r->is_paused ? "paused" : state,
                                    need->lowest, need->height, need->height};
}

static void show(struct vt_history *h, const struct vt_refill *r)
{
    (void)pthread_mutex_lock(&h->lock);
    h->backfill = task_of(r);
    (void)pthread_mutex_unlock(&h->lock);
}

static void finish(struct vt_history *h, struct vt_refill *r)
{
    const uint64_t first = vt_chain_first_height(h->args.chain);

    if (r->filled_from > 0) {
        vt_log("archive", VT_LOG_INFO,
               "%s: the log has what the retention asks for, from block "
               "%" PRIu64 " on",
               h->name, first);
    }
    if (r->filled_from > 0 && h->args.links != NULL) {
        vt_links_set_first(h->args.links, vt_chain_id(h->args.chain), first);
    }
    vt_source_fini(&r->source);
    r->progress = (struct vt_progress){0};
    r->filled_from = 0;
    r->is_due = r->need.blocked_at > 0;
}

int vt_refill_work(struct vt_history *h, struct vt_refill *r)
{
    struct vt_err err = VT_ERR_INIT;
    vt_status status = VT_E_STATE;

    if (!r->is_due || vt_clock_mono_ns() < r->progress.retry_at_ns ||
        call_chain(h, r, NULL, 0, &err) != VT_OK) {
        return 0;
    }
    if (r->need.height > 0) {
        show(h, r);
        status =
            h->args.check_reserve(h->args.dir, h->args.disk_max_bytes, &err);
        r->is_paused = status != VT_OK;
        status = r->is_paused ? status : fill(h, r, &err);
        vt_progress_note(&r->progress, status, &err);
    }
    if (r->progress.is_missing && r->need.is_doubtful) {
        r->progress.retry_at_ns = vt_clock_mono_ns() + DOUBT_NS;
    }
    if (r->need.height == 0 && !r->need.may_change) {
        finish(h, r);
    }
    if (r->need.height > 0 || !r->need.may_change) {
        show(h, r);
        r->shown = task_of(r);
    }
    return status == VT_OK;
}

int vt_refill_find_gap(const struct vt_refill *r, struct vt_err *out)
{
    if (r->need.blocked_at > 0) {
        (void)vt_err_set(out, VT_E_NOTFOUND,
                         "the chain cannot go on, because its peers have "
                         "pruned block %" PRIu64
                         " and this node retains all history",
                         r->need.blocked_at);
        return 1;
    }
    if (r->shown.purpose == NULL || !r->progress.is_missing) {
        return 0;
    }
    vt_describe_gap(&r->shown, &r->progress, out);
    return 1;
}
