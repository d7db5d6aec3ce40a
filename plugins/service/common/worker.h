/* SPDX-License-Identifier: Apache-2.0
 *
 * worker.h - what a service plugin needs around its own work: a bounded event
 * queue, the thread that empties it, retries with backoff, and failure reports.
 *
 * Thread: the worker's, unless a function says otherwise.
 */
#ifndef SERVICE_COMMON_WORKER_H
#define SERVICE_COMMON_WORKER_H

#include <vt/vt.h>

#include <pthread.h>
#include <stdatomic.h>

#define SV_MESSAGE_SIZE 400u
#define SV_NS_PER_MS 1000000u

/* A copy of a vt_sv_event in one allocation. */
struct sv_event {
    struct sv_event *next;
    uint64_t number;
    const char *chain, *name, *id;
    const char *data; /* JSON with a terminating NUL */
    size_t len;       /* of data */
};

/* All members are private to worker.c, except `feed`. */
struct sv_worker {
    const struct vt_sv_feed *feed;
    const struct vt_host *host;
    const struct vt_svc_log *log;
    const struct vt_svc_metrics *metrics;
    uint32_t metric_failures, metric_failing;
    uint64_t backoff_ms; /* the last delay; 0 after a success */
    char failure[SV_MESSAGE_SIZE];
    pthread_t thread;
    _Atomic int is_stopping;

    pthread_mutex_t lock; /* guards the members below */
    pthread_cond_t wake;
    struct sv_event *first, **end;
    size_t queued_bytes;
};

/* The `needs` of a plugin that uses a worker. Both are optional. */
#define SV_WORKER_NEEDS                                                        \
    {VT_SVC_LOG, VT_UPTO(struct vt_svc_log, put), 1},                          \
    {                                                                          \
        VT_SVC_METRICS, VT_UPTO(struct vt_svc_metrics, set), 1                 \
    }

/* The members of the descriptor that all these services share. `minor` is that
 * of the oldest plugin ABI that the service works with. */
#define SV_DESCRIPTOR(stem)                                                    \
    .magic = VT_PLUGIN_MAGIC, .size = VT_UPTO(struct vt_plugin, self_test),    \
    .abi_major = VT_ABI_MAJOR, .abi_minor = 2, .protocol = 1,                  \
    .id = "org.vtchain." stem, .name = (stem), .version = "0.4.0",             \
    .vendor = "VTChain", .license = "Apache-2.0",                              \
    .url = "https://vtchain.org", .build = ""

/* Fills err, which may be NULL, and returns status. Thread: any. */
vt_status sv_error(struct vt_err *err, vt_status status, const char *format,
                   ...) __attribute__((format(printf, 3, 4)));
/* A string option, which is valid during `create`. Thread: init. */
const char *sv_option(const struct vt_cfg *cfg, uint32_t key);
/* Milliseconds that never go back. Thread: any. */
uint64_t sv_now_ms(void);

/* Borrows host and feed. Allocates nothing. Thread: init. */
void sv_worker_init(struct sv_worker *w, const struct vt_host *host,
                    const struct vt_sv_feed *feed);
/* Declare a metric and return its handle, or 0. Thread: init. */
uint32_t sv_worker_counter(struct sv_worker *w, const char *name,
                           const char *help);
uint32_t sv_worker_gauge(struct sv_worker *w, const char *name,
                         const char *help);
/* Runs run(ctx), which must return once the worker is stopping. Returns VT_OK
 * or VT_E_NOMEM. Thread: init. */
vt_status sv_worker_start(struct sv_worker *w, void *(*run)(void *), void *ctx,
                          struct vt_err *err);
/* Joins a started worker and frees the queue. Thread: init. */
void sv_worker_stop(struct sv_worker *w);
/* The plugin's `put`. Returns VT_OK or VT_E_LIMIT. Thread: chain. */
vt_status sv_worker_put(struct sv_worker *w, const struct vt_sv_event *event);

int sv_worker_is_stopping(const struct sv_worker *w);
/* Returns the oldest event, which the caller frees with free(), or NULL after
 * the timeout or when the worker is stopping. */
struct sv_event *sv_worker_next(struct sv_worker *w, uint64_t timeout_ms);
void sv_worker_add(const struct sv_worker *w, uint32_t counter, uint64_t delta);
void sv_worker_set(const struct sv_worker *w, uint32_t gauge, uint64_t value);

/* Writes a line to the node's log, at the level info. */
void sv_worker_log(const struct sv_worker *w, const char *format, ...)
    __attribute__((format(printf, 2, 3)));
/* Shows a failure in the log, the node's status and the metrics. */
void sv_worker_fail(struct sv_worker *w, const char *message);
/* Clears the failure and resets the backoff. */
void sv_worker_succeed(struct sv_worker *w);
/* Waits before a retry: min_ms the first time, then twice as long each time up
 * to max_ms, plus up to a quarter of jitter. Returns early when stopping. */
void sv_worker_back_off(struct sv_worker *w, uint64_t min_ms, uint64_t max_ms);

#endif
