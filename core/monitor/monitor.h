/* SPDX-License-Identifier: Apache-2.0
 *
 * monitor.h - the security monitor of one chain. It only reads: nothing that it
 * finds changes what the chain decides. Its work is a task (net/task.h),
 * which has a low priority. docs/monitor.md describes the checks.
 *
 *   new -> start -> stop -> (the runner stops) -> free
 */
#ifndef VT_MONITOR_MONITOR_H
#define VT_MONITOR_MONITOR_H

#include "config/node_config.h"
#include "monitor/findings.h"
#include "net/runner.h"

#define VT_TRACE_REQUESTS_MAX 16u   /* that wait for one chain's monitor */
#define VT_TRACE_BYTES_MAX 2097152u /* of the steps of one transaction */

struct vt_monitor;

/* The chain is open. It and the runner are borrowed until vt_monitor_free.
 * Returns VT_OK or VT_E_NOMEM. Thread: any, before the runner starts. */
vt_status vt_monitor_new(const struct vt_monitor_config *config,
                         struct vt_chain *chain, struct vt_runner *runner,
                         struct vt_monitor **out, struct vt_err *err);
void vt_monitor_start(struct vt_monitor *monitor);
/* Waits for the current step and fails the waiting trace requests. */
void vt_monitor_stop(struct vt_monitor *monitor);
/* NULL is fine. */
void vt_monitor_free(struct vt_monitor *monitor);

/* Thread: the chain's. */
void vt_monitor_on_event(struct vt_monitor *monitor,
                         const struct vt_chain_event *event);

/* Borrowed until vt_monitor_free. Thread: any. */
struct vt_findings *vt_monitor_findings(const struct vt_monitor *monitor);
/* Adds the members of monitor.status to the open object. `state` is the chain's
 * latest. Thread: any. */
void vt_monitor_describe(struct vt_monitor *monitor,
                         const struct vt_state *state,
                         struct vt_json_maker *json);

/* Asks for the trace of the transaction at a position in a final block. */
struct vt_trace_request {
    struct vt_list list;
    uint64_t height;
    uint32_t index;
    /* Called once, on the monitor's thread. With VT_OK, it takes over `trace`,
     * an object with the members `steps` and `truncated` of tx.trace.
     * VT_E_NOTFOUND: the state is gone by now. VT_E_CORRUPT: the replay gave
     * another receipt. VT_E_STATE: the monitor stops. */
    void (*done)(struct vt_trace_request *request, vt_status status,
                 struct vt_json *trace);
};
/* Returns VT_OK and borrows the request until `done`; VT_E_NOTFOUND if the
 * state before that block is not kept; VT_E_LIMIT if too many requests wait;
 * VT_E_STATE. Thread: any. */
vt_status vt_monitor_trace(struct vt_monitor *monitor,
                           struct vt_trace_request *request);
/* The lowest height that can be traced, or 0 if none can. Thread: any. */
uint64_t vt_monitor_oldest_trace(struct vt_monitor *monitor);

#endif
