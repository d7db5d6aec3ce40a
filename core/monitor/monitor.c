/* SPDX-License-Identifier: Apache-2.0
 *
 * monitor.c - the monitor's task, and the order and pace of its work.
 *
 * Trace requests and the counting of outcomes run at once. Inspections and
 * scans each have a share of the CPU, and pay for a step by waiting after it.
 */
#include "monitor/monitor.h"

#include "base/alloc.h"
#include "base/queue.h"
#include "base/status.h"
#include "modules/contracts/interface.h"
#include "monitor/inside.h"
#include "net/loop.h"
#include "plugin/host.h"

#define LOOK_NS VT_SECOND_NS
/* A share that was idle may catch up on this much time. */
#define CREDIT_NS (10 * VT_SECOND_NS)
/* A node that has just started has read its log, and has better things to do.
 */
#define FIRST_SCAN_NS (10 * VT_SECOND_NS)

/* ---- on the chain's thread ----------------------------------------------- */

static void look(void *arg)
{
    struct vt_monitor *m = arg;
    struct vt_chain_status status;

    vt_chain_get_status(m->chain, &status);
    vt_view_update(m, status.first_height, status.rules);
    vt_peers_check(m, &status);
    m->is_looking = 0;
}

void vt_monitor_on_event(struct vt_monitor *m,
                         const struct vt_chain_event *event)
{
    if (event->type == VT_CHAIN_FINAL && vt_recent_add(m, event)) {
        vt_task_wake(m->task);
    } else if (event->type == VT_CHAIN_LANDED) {
        vt_recent_clear(m); /* they would keep the whole old state alive */
    } else if (event->type == VT_CHAIN_EVIDENCE) {
        m->peers.has_new_evidence = 1;
    } else if (event->type == VT_CHAIN_ALARM) {
        vt_findings_report(
            m->findings,
            &(struct vt_report){.kind = VT_FINDING_STATE_DIVERGED,
                                .height = m->view.height},
            "%s", event->text);
    }
}

/* ---- on the monitor's thread --------------------------------------------- */

/* Inspections and scans each get half of cpu_max. */
static void pay(const struct vt_monitor *m, uint64_t *ready_ns,
                uint64_t cost_ns)
{
    const uint64_t began_ns = vt_clock_mono_ns() - cost_ns;

    if (*ready_ns + CREDIT_NS < began_ns) {
        *ready_ns = began_ns - CREDIT_NS;
    }
    *ready_ns += cost_ns * 200 / m->config.cpu_percent;
}

/* Each of these is called with the lock held, and releases it while it works.
 * It returns 0 if it had nothing to do. */

static int serve_request(struct vt_monitor *m)
{
    struct vt_trace_request *request;
    struct vt_recent_block *recent;
    struct vt_json *trace = NULL;
    vt_status status = VT_E_NOTFOUND;

    if (vt_list_empty(&m->requests)) {
        return 0;
    }
    request = VT_CONTAINER(m->requests.next, struct vt_trace_request, list);
    vt_list_remove(&request->list);
    m->request_count--;
    recent = vt_recent_find(m, request->height);
    (void)pthread_mutex_unlock(&m->lock);
    if (recent != NULL) {
        status = vt_trace_describe(m, recent, request->index, &trace);
    }
    vt_recent_release(recent);
    request->done(request, status, trace);
    (void)pthread_mutex_lock(&m->lock);
    return 1;
}

static int count_block(struct vt_monitor *m)
{
    struct vt_recent_block *recent = vt_recent_next(m, &m->recent.counted);

    if (recent == NULL) {
        return 0;
    }
    (void)pthread_mutex_unlock(&m->lock);
    vt_outcomes_count(m, recent);
    vt_recent_release(recent);
    (void)pthread_mutex_lock(&m->lock);
    return 1;
}

static uint64_t inspection_due(const struct vt_monitor *m,
                               const struct vt_monitor_schedule *at)
{
    return m->config.cpu_percent == 0 ||
                   m->recent.inspected >= m->recent.counted
               ? UINT64_MAX
               : at->inspect_ns;
}

static int inspect_block(struct vt_monitor *m, struct vt_monitor_schedule *at)
{
    struct vt_recent_block *recent;
    uint64_t from_ns;
    int is_behind;

    if (vt_clock_mono_ns() < inspection_due(m, at)) {
        return 0;
    }
    recent = vt_recent_next(m, &m->recent.inspected);
    is_behind = m->recent.inspected < m->recent.end;
    (void)pthread_mutex_unlock(&m->lock);
    from_ns = vt_clock_cpu_ns();
    if (recent != NULL) {
        vt_inspect_block(m, recent, is_behind);
    }
    vt_recent_release(recent);
    pay(m, &at->inspect_ns, vt_clock_cpu_ns() - from_ns);
    (void)pthread_mutex_lock(&m->lock);
    return 1;
}

static uint64_t scan_due(const struct vt_monitor *m,
                         const struct vt_monitor_schedule *at)
{
    const uint64_t due_ns = vt_scans_due(&m->scans);

    if (m->config.cpu_percent == 0) {
        return UINT64_MAX;
    }
    return due_ns > at->scan_ns ? due_ns : at->scan_ns;
}

/* A scan pays for the elapsed time, so it also backs off from a busy disk. */
static int scan(struct vt_monitor *m, struct vt_monitor_schedule *at)
{
    const uint64_t from_ns = vt_clock_mono_ns();

    if (from_ns < scan_due(m, at)) {
        return 0;
    }
    (void)pthread_mutex_unlock(&m->lock);
    vt_scans_step(m);
    pay(m, &at->scan_ns, vt_clock_mono_ns() - from_ns);
    (void)pthread_mutex_lock(&m->lock);
    return 1;
}

static void ask_for_look(struct vt_monitor *m, struct vt_monitor_schedule *at)
{
    const uint64_t now_ns = vt_clock_mono_ns();
    uint64_t idle_until_ns;

    if (now_ns < at->look_ns) {
        return;
    }
    idle_until_ns = vt_runner_idle_until(m->runner);
    at->look_ns = idle_until_ns == 0 ? now_ns + LOOK_NS : idle_until_ns;
    if (!atomic_exchange(&m->is_looking, 1) &&
        vt_runner_post(m->runner, look, m) != VT_OK) {
        m->is_looking = 0;
    }
}

static uint64_t next_due(const struct vt_monitor *m,
                         const struct vt_monitor_schedule *at)
{
    const uint64_t inspect_ns = inspection_due(m, at);
    const uint64_t scan_ns = scan_due(m, at);
    const uint64_t until_ns = inspect_ns < scan_ns ? inspect_ns : scan_ns;

    return at->look_ns < until_ns ? at->look_ns : until_ns;
}

static int take_turn(struct vt_monitor *m)
{
    const uint64_t from_ns = vt_clock_cpu_ns();
    int worked = serve_request(m);
    uint64_t spent_ns;

    /* All that have arrived, so that clients cannot starve the counting. */
    for (uint64_t n = m->recent.end - m->recent.counted; n > 0; n--) {
        worked |= count_block(m);
    }
    ask_for_look(m, &m->at);
    worked |= inspect_block(m, &m->at);
    worked |= scan(m, &m->at);
    spent_ns = vt_clock_cpu_ns() - from_ns;
    m->cpu_ns += spent_ns;
    vt_metric_add(m->metric_cpu, spent_ns);
    return worked;
}

static uint64_t run(void *arg)
{
    struct vt_monitor *m = arg;
    uint64_t next_ns = UINT64_MAX;

    vt_validate_set_domain("pool");
    (void)pthread_mutex_lock(&m->lock);
    while (m->is_started && !m->is_stopping && take_turn(m)) {
        /* There may be more. */
    }
    if (m->is_stopping) {
        while (serve_request(m)) {
            /* Each replay ends at once with VT_E_STATE. */
        }
        m->is_started = 0;
        (void)pthread_cond_signal(&m->has_stopped);
    } else if (m->is_started) {
        next_ns = next_due(m, &m->at);
    }
    (void)pthread_mutex_unlock(&m->lock);
    return next_ns;
}

/* ---- on other threads ---------------------------------------------------- */

vt_status vt_monitor_trace(struct vt_monitor *m,
                           struct vt_trace_request *request)
{
    struct vt_recent_block *recent;
    vt_status status = VT_OK;

    (void)pthread_mutex_lock(&m->lock);
    recent = vt_recent_find(m, request->height);
    if (m->is_stopping) {
        status = VT_E_STATE;
    } else if (recent == NULL) {
        status = VT_E_NOTFOUND;
    } else if (m->request_count == VT_TRACE_REQUESTS_MAX) {
        status = VT_E_LIMIT;
    } else {
        vt_list_append(&m->requests, &request->list);
        m->request_count++;
        vt_task_wake(m->task);
    }
    (void)pthread_mutex_unlock(&m->lock);
    vt_recent_release(recent);
    return status;
}

struct vt_findings *vt_monitor_findings(const struct vt_monitor *m)
{
    return m->findings;
}

vt_status vt_monitor_new(const struct vt_monitor_config *config,
                         struct vt_chain *chain, struct vt_runner *runner,
                         struct vt_monitor **out, struct vt_err *err)
{
    struct vt_monitor *m = vt_alloc(sizeof *m);
    struct vt_chain_status status;

    *out = NULL;
    if (m == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for the monitor");
    }
    vt_chain_get_status(chain, &status);
    (void)pthread_mutex_init(&m->lock, NULL);
    vt_cond_init(&m->has_stopped);
    vt_list_init(&m->requests);
    m->config = *config;
    m->chain = chain;
    m->runner = runner;
    m->since_ms = vt_clock_wall_ms();
    m->peers.has_new_evidence = 1; /* the log may hold some */
    m->findings =
        vt_findings_new(status.name, status.config->parent[0] != '\0');
    m->recent.ring =
        vt_alloc_array(config->trace_blocks, sizeof(struct vt_recent_block *));
    if (m->findings == NULL || m->recent.ring == NULL ||
        vt_random(m->seed, sizeof m->seed) != VT_OK) {
        vt_monitor_free(m);
        return vt_err_set(err, VT_E_NOMEM, "no memory for the monitor");
    }
    m->task = vt_task_new(run, m);
    if (m->task == NULL) {
        vt_monitor_free(m);
        return vt_err_set(err, VT_E_NOMEM,
                          "no thread for the monitor: too many processes "
                          "(ulimit -u) or out of memory");
    }
    vt_monitor_declare_metrics(m, status.name);
    vt_view_update(m, status.first_height, status.rules);
    *out = m;
    return VT_OK;
}

void vt_monitor_start(struct vt_monitor *m)
{
    const uint64_t interval_ns = m->config.scan_interval_ns;

    for (size_t i = 0; i < VT_SCANS; i++) {
        m->scans.due_ns[i] =
            vt_clock_mono_ns() +
            (interval_ns < FIRST_SCAN_NS ? interval_ns : FIRST_SCAN_NS);
    }
    (void)pthread_mutex_lock(&m->lock);
    m->is_started = 1;
    (void)pthread_mutex_unlock(&m->lock);
    vt_task_wake(m->task);
}

void vt_monitor_stop(struct vt_monitor *m)
{
    (void)pthread_mutex_lock(&m->lock);
    m->is_stopping = 1;
    if (m->scans.walked != NULL) {
        vt_state_cancel(m->scans.walked);
    }
    vt_task_wake(m->task);
    while (m->is_started) {
        (void)pthread_cond_wait(&m->has_stopped, &m->lock);
    }
    (void)pthread_mutex_unlock(&m->lock);
}

void vt_monitor_free(struct vt_monitor *m)
{
    if (m == NULL) {
        return;
    }
    vt_task_free(m->task);
    vt_recent_clear(m);
    vt_free((void *)m->recent.ring);
    vt_state_unref(m->view.state);
    vt_interface_free(m->scans.interface);
    vt_free(m->peers.list);
    vt_findings_free(m->findings);
    (void)pthread_cond_destroy(&m->has_stopped);
    (void)pthread_mutex_destroy(&m->lock);
    vt_free(m);
}
