/* SPDX-License-Identifier: Apache-2.0
 *
 * worker.c - see worker.h.
 */
#include "worker.h"

#include <errno.h>
#include <signal.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

/* The node reads further events from the chain when there is room again. */
#define QUEUE_BYTES_MAX ((size_t)16 << 20)

vt_status sv_error(struct vt_err *err, vt_status status, const char *format,
                   ...)
{
    va_list args;

    if (err != NULL && VT_HAS(struct vt_err, err, text)) {
        err->code = status;
        va_start(args, format);
        (void)vsnprintf(err->text, sizeof err->text, format, args);
        va_end(args);
    }
    return status;
}

const char *sv_option(const struct vt_cfg *cfg, uint32_t key)
{
    const struct vt_view text = cfg->bytes(cfg, key);

    return text.len == 0 ? "" : (const char *)text.ptr;
}

uint64_t sv_now_ms(void)
{
    struct timespec now = {0};

    (void)clock_gettime(CLOCK_MONOTONIC, &now);
    return (uint64_t)now.tv_sec * 1000 + (uint64_t)now.tv_nsec / SV_NS_PER_MS;
}

/* ---- metrics and failures ------------------------------------------------ */

uint32_t sv_worker_counter(struct sv_worker *w, const char *name,
                           const char *help)
{
    return w->metrics == NULL
               ? 0
               : w->metrics->counter(w->host, name, "total", help);
}

uint32_t sv_worker_gauge(struct sv_worker *w, const char *name,
                         const char *help)
{
    return w->metrics == NULL ? 0 : w->metrics->gauge(w->host, name, "", help);
}

void sv_worker_add(const struct sv_worker *w, uint32_t counter, uint64_t delta)
{
    if (w->metrics != NULL) {
        w->metrics->add(w->host, counter, delta);
    }
}

void sv_worker_set(const struct sv_worker *w, uint32_t gauge, uint64_t value)
{
    if (w->metrics != NULL) {
        w->metrics->set(w->host, gauge, (int64_t)value);
    }
}

void sv_worker_log(const struct sv_worker *w, const char *format, ...)
{
    char line[SV_MESSAGE_SIZE];
    va_list args;

    va_start(args, format);
    (void)vsnprintf(line, sizeof line, format, args);
    va_end(args);
    if (w->log != NULL) {
        w->log->put(w->host, VT_LOG_INFO, line, strlen(line));
    }
}

/* Publishes w->failure, which is empty after a recovery. */
static void publish(const struct sv_worker *w)
{
    const int is_failing = w->failure[0] != '\0';
    const char *line = is_failing ? w->failure : "the service works again";

    sv_worker_set(w, w->metric_failing, (uint64_t)is_failing);
    if (w->log != NULL) {
        w->log->put(w->host, is_failing ? VT_LOG_WARN : VT_LOG_INFO, line,
                    strlen(line));
    }
    if (VT_HAS(struct vt_sv_feed, w->feed, report)) {
        w->feed->report(w->feed, w->failure);
    }
}

/* Libraries write several lines, in the encoding of some other system. */
static void to_one_line(const char *text, char out[SV_MESSAGE_SIZE])
{
    size_t len = 0;

    for (; *text != '\0' && len < SV_MESSAGE_SIZE - 1; text++) {
        const unsigned char c = (unsigned char)*text;

        if (c > ' ') {
            out[len++] = (char)(c < 0x7f ? c : '?');
        } else if (len > 0 && out[len - 1] != ' ') {
            out[len++] = ' ';
        }
    }
    out[len > 0 && out[len - 1] == ' ' ? len - 1 : len] = '\0';
}

void sv_worker_fail(struct sv_worker *w, const char *message)
{
    char line[SV_MESSAGE_SIZE] = "";

    if (sv_worker_is_stopping(w)) {
        return; /* The shutdown interrupted the work. */
    }
    to_one_line(message, line);
    sv_worker_add(w, w->metric_failures, 1);
    if (strcmp(line, w->failure) != 0) {
        memcpy(w->failure, line, sizeof line);
        publish(w);
    }
}

void sv_worker_succeed(struct sv_worker *w)
{
    w->backoff_ms = 0;
    if (w->failure[0] != '\0') {
        w->failure[0] = '\0';
        publish(w);
    }
}

/* ---- the queue ----------------------------------------------------------- */

static const char *append(char **end, const void *bytes, size_t len)
{
    char *copy = *end;

    if (len > 0) {
        memcpy(copy, bytes, len);
    }
    copy[len] = '\0';
    *end += len + 1;
    return copy;
}

static struct sv_event *copy_event(const struct vt_sv_event *event)
{
    const size_t chain = strlen(event->chain);
    const size_t name = strlen(event->name);
    const size_t id = strlen(event->id);
    struct sv_event *copy =
        malloc(sizeof *copy + chain + name + id + event->data.len + 4);

    if (copy != NULL) {
        char *end = (char *)(copy + 1);

        *copy =
            (struct sv_event){.number = event->number, .len = event->data.len};
        copy->chain = append(&end, event->chain, chain);
        copy->name = append(&end, event->name, name);
        copy->id = append(&end, event->id, id);
        copy->data = append(&end, event->data.ptr, event->data.len);
    }
    return copy;
}

vt_status sv_worker_put(struct sv_worker *w, const struct vt_sv_event *event)
{
    struct sv_event *copy = NULL;

    (void)pthread_mutex_lock(&w->lock);
    if (w->queued_bytes < QUEUE_BYTES_MAX) {
        copy = copy_event(event);
    }
    if (copy != NULL) {
        w->queued_bytes += sizeof *copy + copy->len;
        *w->end = copy;
        w->end = &copy->next;
        (void)pthread_cond_signal(&w->wake);
    }
    (void)pthread_mutex_unlock(&w->lock);
    return copy == NULL ? VT_E_LIMIT : VT_OK;
}

int sv_worker_is_stopping(const struct sv_worker *w)
{
    return atomic_load(&w->is_stopping);
}

/* The caller holds the lock. Returns 0 at the deadline or when stopping. */
static int wait_until(struct sv_worker *w, uint64_t deadline_ms)
{
    const struct timespec deadline = {
        .tv_sec = (time_t)(deadline_ms / 1000),
        .tv_nsec = (long)(deadline_ms % 1000 * SV_NS_PER_MS)};

    return !sv_worker_is_stopping(w) &&
           pthread_cond_timedwait(&w->wake, &w->lock, &deadline) != ETIMEDOUT;
}

struct sv_event *sv_worker_next(struct sv_worker *w, uint64_t timeout_ms)
{
    const uint64_t deadline_ms = sv_now_ms() + timeout_ms;
    struct sv_event *event;

    (void)pthread_mutex_lock(&w->lock);
    while (w->first == NULL && timeout_ms > 0 && wait_until(w, deadline_ms)) {
    }
    event = sv_worker_is_stopping(w) ? NULL : w->first;
    if (event != NULL) {
        w->queued_bytes -= sizeof *event + event->len;
        w->first = event->next;
        w->end = w->first == NULL ? &w->first : w->end;
    }
    (void)pthread_mutex_unlock(&w->lock);
    return event;
}

void sv_worker_back_off(struct sv_worker *w, uint64_t min_ms, uint64_t max_ms)
{
    const uint64_t now_ms = sv_now_ms();
    uint64_t delay_ms = 2 * w->backoff_ms < min_ms ? min_ms : 2 * w->backoff_ms;

    w->backoff_ms = delay_ms < max_ms ? delay_ms : max_ms;
    /* Nodes boot at different times, so their clocks spread the retries. */
    delay_ms = w->backoff_ms + now_ms % (w->backoff_ms / 4 + 1);
    (void)pthread_mutex_lock(&w->lock);
    while (wait_until(w, now_ms + delay_ms)) {
    }
    (void)pthread_mutex_unlock(&w->lock);
}

/* ---- life cycle ---------------------------------------------------------- */

void sv_worker_init(struct sv_worker *w, const struct vt_host *host,
                    const struct vt_sv_feed *feed)
{
    w->feed = feed;
    w->host = host;
    w->log = host->service(host, VT_SVC_LOG, VT_UPTO(struct vt_svc_log, put));
    w->metrics = host->service(host, VT_SVC_METRICS,
                               VT_UPTO(struct vt_svc_metrics, set));
    w->metric_failures = sv_worker_counter(w, "failures", "Failed attempts.");
    w->metric_failing =
        sv_worker_gauge(w, "failing", "1 while the service is retrying.");
    w->end = &w->first;
}

static void destroy_locks(struct sv_worker *w)
{
    (void)pthread_cond_destroy(&w->wake);
    (void)pthread_mutex_destroy(&w->lock);
}

vt_status sv_worker_start(struct sv_worker *w, void *(*run)(void *), void *ctx,
                          struct vt_err *err)
{
    pthread_condattr_t monotonic;
    sigset_t all;
    sigset_t previous;
    int result;

    (void)pthread_mutex_init(&w->lock, NULL);
    (void)pthread_condattr_init(&monotonic);
    (void)pthread_condattr_setclock(&monotonic, CLOCK_MONOTONIC);
    (void)pthread_cond_init(&w->wake, &monotonic);
    (void)pthread_condattr_destroy(&monotonic);
    /* Signals belong to the host, and a new thread inherits this mask. */
    (void)sigfillset(&all);
    (void)pthread_sigmask(SIG_SETMASK, &all, &previous);
    result = pthread_create(&w->thread, NULL, run, ctx);
    (void)pthread_sigmask(SIG_SETMASK, &previous, NULL);
    if (result != 0) {
        destroy_locks(w);
        return sv_error(err, VT_E_NOMEM, "cannot start a thread");
    }
    return VT_OK;
}

void sv_worker_stop(struct sv_worker *w)
{
    (void)pthread_mutex_lock(&w->lock);
    atomic_store(&w->is_stopping, 1);
    (void)pthread_cond_signal(&w->wake);
    (void)pthread_mutex_unlock(&w->lock);
    (void)pthread_join(w->thread, NULL);
    while (w->first != NULL) {
        struct sv_event *event = w->first;

        w->first = event->next;
        free(event);
    }
    destroy_locks(w);
}
