/* SPDX-License-Identifier: Apache-2.0
 *
 * history.c - the life cycle of a history, its worker, and the problem that it
 * reports.
 */
#include "archive/history.h"

#include "archive/sources.h"
#include "base/alloc.h"
#include "base/queue.h"
#include "base/status.h"
#include "net/problems.h"

#include <inttypes.h>
#include <time.h>

#define NS_PER_S (1000 * VT_NS_PER_MS)
#define IDLE_NS (250 * VT_NS_PER_MS)
#define RETRY_NS (500 * VT_NS_PER_MS)
/* Peers connect and archives open meanwhile. */
#define PATIENCE_NS (5 * NS_PER_S)
#define MISSING_RETRY_NS (3 * NS_PER_S)
/* Work that fails again after a few steps has not recovered. */
#define RECOVERY_STEPS 64u

int vt_history_wait(struct vt_history *h, uint64_t until_ns)
{
    const struct timespec until = {(time_t)(until_ns / NS_PER_S),
                                   (long)(until_ns % NS_PER_S)};

    return !h->is_stopping &&
           pthread_cond_timedwait(&h->wake, &h->lock, &until) == 0;
}

/* ---- gaps ---------------------------------------------------------------- */

void vt_progress_note(struct vt_progress *p, vt_status status,
                      const struct vt_err *err)
{
    uint64_t now_ns;

    if (status == VT_OK) {
        if (p->failing_since_ns != 0 && ++p->successes >= RECOVERY_STEPS) {
            p->failing_since_ns = 0;
            p->is_missing = 0;
        }
        return;
    }
    if (status == VT_E_STATE) {
        return;
    }
    now_ns = vt_clock_mono_ns();
    if (p->failing_since_ns == 0) {
        p->failing_since_ns = now_ns;
    }
    p->successes = 0;
    p->is_missing = now_ns - p->failing_since_ns >= PATIENCE_NS;
    p->retry_at_ns = now_ns + (p->is_missing ? MISSING_RETRY_NS : RETRY_NS);
    p->err = *err;
    p->err.code = status;
}

void vt_describe_gap(const struct vt_history_task *task,
                     const struct vt_progress *progress, struct vt_err *out)
{
    (void)vt_err_set(out, progress->err.code,
                     "%s %s needs blocks %" PRIu64 " to %" PRIu64 ", but %s",
                     strcmp(task->purpose, "reader") == 0 ? "a" : "the",
                     task->purpose, task->first_height, task->last_height,
                     progress->err.text);
}

static void report_gaps(struct vt_history *h, const struct vt_refill *refill)
{
    struct vt_err own = VT_ERR_INIT;
    struct vt_err other = VT_ERR_INIT;
    const int has_own = vt_refill_find_gap(refill, &own);
    const int has_other =
        vt_streams_find_gap(h, &other) ||
        vt_exchange_find_delay(&h->exchange, vt_clock_mono_ns(), &other);

    if (has_own || has_other) {
        vt_problem_report(VT_CAUSE_HISTORY_GAP, h->name, "%s%s%s", own.text,
                          has_own && has_other ? "; " : "", other.text);
    } else {
        (void)vt_problem_resolve(VT_CAUSE_HISTORY_GAP, h->name);
    }
}

/* ---- the worker ---------------------------------------------------------- */

static void run_worker(void *history)
{
    struct vt_history *h = history;
    struct vt_refill refill = {0};
    int has_more = 1;

    while (!h->is_stopping) {
        (void)pthread_mutex_lock(&h->lock);
        if (!has_more && !h->has_news) {
            (void)vt_history_wait(h, vt_clock_mono_ns() + IDLE_NS);
        }
        refill.is_due |= h->needs_review;
        h->has_news = h->needs_review = 0;
        (void)pthread_mutex_unlock(&h->lock);
        has_more = vt_streams_work(h);
        has_more |= vt_refill_work(h, &refill);
        report_gaps(h, &refill);
    }
    vt_source_fini(&refill.source);
    (void)vt_problem_resolve(VT_CAUSE_HISTORY_GAP, h->name);
}

/* Without a thread, the next call tries again. */
void vt_history_rouse(struct vt_history *h)
{
    if (h->worker == NULL && h->is_started && !h->is_stopping) {
        h->worker = vt_pool_new_serial("vt-history", 1, 1);
        if (h->worker != NULL) {
            (void)vt_pool_submit(h->worker, run_worker, h);
        }
    }
    h->has_news = 1;
    (void)pthread_cond_broadcast(&h->wake);
}

void vt_history_review(struct vt_history *h)
{
    if (h != NULL) {
        (void)pthread_mutex_lock(&h->lock);
        h->needs_review = 1;
        vt_history_rouse(h);
        (void)pthread_mutex_unlock(&h->lock);
    }
}

/* ---- life cycle ---------------------------------------------------------- */

vt_status vt_history_open(const struct vt_archive_args *args,
                          struct vt_archive *archive, struct vt_history **out,
                          struct vt_err *err)
{
    struct vt_history *h = vt_alloc(sizeof *h);

    *out = h;
    if (h == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for a chain's history");
    }
    h->args = *args;
    h->archive = archive;
    h->name = vt_chain_conf(args->chain)->name;
    vt_buf_init(&h->exchange.answer, VT_FRAME_MAX);
    (void)pthread_mutex_init(&h->lock, NULL);
    vt_cond_init(&h->wake);
    vt_chain_set_port(args->chain,
                      (struct vt_history_port){vt_history_take_frame, h});
    return VT_OK;
}

struct vt_history *vt_history_of(const struct vt_chain *chain)
{
    return vt_chain_port_context(chain);
}

void vt_history_start(struct vt_history *h)
{
    struct vt_retention retention;

    if (h == NULL) {
        return;
    }
    vt_chain_retention(h->args.chain, &retention);
    (void)pthread_mutex_lock(&h->lock);
    h->is_started = 1;
    h->needs_review |= retention.complete_from > 1;
    if (h->needs_review || h->has_news) {
        vt_history_rouse(h);
    }
    (void)pthread_mutex_unlock(&h->lock);
}

void vt_history_stop(struct vt_history *h)
{
    if (h == NULL || h->is_stopping) {
        return;
    }
    (void)pthread_mutex_lock(&h->lock);
    h->is_stopping = 1;
    (void)pthread_cond_broadcast(&h->wake);
    (void)pthread_mutex_unlock(&h->lock);
    vt_pool_free(h->worker);
    vt_pool_free(h->server);
}

void vt_history_close(struct vt_history *h)
{
    if (h == NULL) {
        return;
    }
    vt_chain_set_port(h->args.chain, (struct vt_history_port){NULL, NULL});
    vt_streams_free(h);
    vt_buf_fini(&h->exchange.answer);
    (void)pthread_cond_destroy(&h->wake);
    (void)pthread_mutex_destroy(&h->lock);
    vt_free(h);
}
