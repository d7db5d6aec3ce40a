/* SPDX-License-Identifier: Apache-2.0
 *
 * rpc_trace.c - tx.trace. The chain's thread finds the transaction, and the
 * monitor's thread replays it.
 */
#include "api/methods.h"

#include "api/pruned.h"
#include "base/status.h"
#include "monitor/monitor.h"

#include <inttypes.h>
#include <stdio.h>

#define REPLAY_MS 60000u

struct trace_hop {
    struct vt_hop hop;
    struct vt_trace_request request;
    struct vt_hash id;
    struct vt_tx_status where;
    struct vt_buf run;
    vt_status lookup, replay;
    struct vt_json *trace; /* NULL if no contract ran */
};

static void on_replayed(struct vt_trace_request *request, vt_status status,
                        struct vt_json *trace)
{
    struct trace_hop *t = VT_CONTAINER(request, struct trace_hop, request);

    t->replay = status;
    t->trace = trace;
    vt_hop_return(&t->hop);
}

static int ask(struct vt_hop *hop)
{
    struct trace_hop *t = (struct trace_hop *)hop;
    vt_status status;

    t->lookup = vt_chain_tx(hop->chain->chain, &t->id, &t->where);
    if (t->lookup != VT_OK || vt_hash_is_zero(&t->where.receipt.result)) {
        return 1;
    }
    t->lookup = vt_chain_run_result(hop->chain->chain, &t->id, &t->run);
    if (t->lookup != VT_OK) {
        return 1;
    }
    t->request = (struct vt_trace_request){.height = t->where.height,
                                           .index = t->where.index,
                                           .done = on_replayed};
    status = vt_monitor_trace(hop->chain->monitor, &t->request);
    if (status != VT_OK) { /* otherwise the job is the monitor's now */
        t->replay = status;
    }
    return status != VT_OK;
}

static void fail_too_old(const struct trace_hop *t)
{
    const uint64_t oldest = vt_monitor_oldest_trace(t->hop.chain->monitor);
    char kept[64] = "holds no earlier state";

    if (oldest != 0) {
        (void)snprintf(kept, sizeof kept, "can trace from block %" PRIu64,
                       oldest);
    }
    vt_call_fail(t->hop.call, VT_RPC_NOT_FOUND,
                 "the transaction in block %" PRIu64
                 " is too old to trace: this node %s. It keeps the states of "
                 "recent blocks in memory until it stops; raise [monitor] "
                 "trace_blocks and trace_changes to keep more",
                 t->where.height, kept);
}

static void fail_replay(const struct trace_hop *t)
{
    struct vt_call *call = t->hop.call;

    if (t->replay == VT_E_NOTFOUND) {
        fail_too_old(t);
    } else if (t->replay == VT_E_LIMIT || t->replay == VT_E_STATE) {
        vt_call_fail(call, VT_RPC_BUSY,
                     "too many traces are waiting, or the chain is stopping; "
                     "try again");
    } else if (t->replay == VT_E_CORRUPT) {
        vt_call_fail(call, VT_RPC_INTERNAL,
                     "the replay gives another receipt than the chain has; see "
                     "`vtchain monitor`");
    } else {
        vt_call_fail(call, VT_RPC_INTERNAL, "the block cannot be replayed: %s",
                     vt_status_text(t->replay));
    }
}

static void answer(const struct trace_hop *t)
{
    const struct vt_rules *rules = t->hop.chain->rules;
    struct vt_json_maker m;

    vt_call_begin_object(t->hop.call, &m);
    vt_show_u64(&m, "height", t->where.height);
    vt_json_put_u64(&m, "index", t->where.index);
    vt_show_receipt(&m, rules, &t->where.receipt);
    vt_show_run(&m, "run", rules, vt_buf_view(&t->run));
    if (t->trace != NULL) {
        vt_json_put_members(&m, t->trace);
    } else {
        vt_json_open_array(&m, "steps");
        vt_json_close(&m);
        vt_json_put_bool(&m, "truncated", 0);
    }
    vt_call_end(t->hop.call, &m);
}

static void tell(struct vt_hop *hop)
{
    const struct trace_hop *t = (struct trace_hop *)hop;

    if (vt_call_fail_missing_tx(hop->call, hop->chain, t->lookup, &t->where,
                                0)) {
        return;
    }
    if (t->lookup != VT_OK) {
        vt_call_fail(hop->call, VT_RPC_INTERNAL,
                     "the transaction cannot be read: %s",
                     vt_status_text(t->lookup));
    } else if (t->where.where != VT_TX_FINAL) {
        vt_call_fail(
            hop->call, VT_RPC_NOT_FOUND,
            t->where.where == VT_TX_WAITING
                ? "the transaction is pending; trace it once it is final"
                : "this node knows no transaction with this id");
    } else if (t->replay != VT_OK) {
        fail_replay(t);
    } else {
        answer(t);
    }
}

static void release(struct vt_hop *hop)
{
    struct trace_hop *t = (struct trace_hop *)hop;

    vt_json_free(t->trace);
    vt_buf_fini(&t->run);
}

void vt_rpc_tx_trace(struct vt_call *call, struct vt_args *args)
{
    struct trace_hop job = {
        .hop = {.ask = ask, .tell = tell, .release = release},
        .id = args->id,
        .run = VT_BUF_INIT(VT_RUN_RESULT_MAX)};

    job.hop.turns = &args->chain->queues[VT_QUEUE_TRACES];
    call->timeout_ms = REPLAY_MS;
    vt_call_send(call, args->chain, &job.hop, sizeof job);
}
