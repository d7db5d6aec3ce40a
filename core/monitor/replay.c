/* SPDX-License-Identifier: Apache-2.0
 *
 * replay.c - executes a final block again on its parent state, and compares
 * every receipt with the one that the chain has.
 */
#include "base/bytes.h"
#include "ledger/module.h"
#include "monitor/inside.h"

#include <inttypes.h>

vt_status vt_replay_begin(struct vt_replay *r, struct vt_monitor *m,
                          const struct vt_recent_block *recent, int interpret)
{
    *r = (struct vt_replay){.monitor = m,
                            .recent = recent,
                            .trace.interpret = interpret,
                            .untraced.interpret = interpret};
    vt_buf_init(&r->trace.steps, VT_TRACE_BYTES_MAX);
    return vt_exec_new(recent->rules, recent->parent, &recent->context,
                       &r->exec);
}

void vt_replay_end(struct vt_replay *r)
{
    vt_exec_free(r->exec);
    vt_buf_fini(&r->trace.steps);
    vt_buf_fini(&r->untraced.steps);
}

static const char *mode_of(const struct vt_replay *r)
{
    return r->trace.interpret ? "in the interpreter" : "in the default mode";
}

static vt_status report_receipt(const struct vt_replay *r, uint32_t code)
{
    const struct vt_tx *tx = &r->recent->block->txs[r->next];
    const struct vt_receipt *final = &r->recent->receipts[r->next];
    struct vt_report report = {.kind = VT_FINDING_REPLAY_DIFFERS,
                               .height = r->recent->context.height,
                               .tx = &tx->id};
    struct vt_invocation call;

    if (vt_invocation_read(tx, &call)) {
        report.contract = &call.contract;
        report.method = call.method;
    }
    vt_findings_report(r->monitor->findings, &report,
                       "a replay %s gives another receipt: %s with %" PRIu64
                       " gas, while the chain has %s with %" PRIu64 " gas",
                       mode_of(r), vt_tx_code_name(code),
                       r->exec->receipt.gas_used, vt_tx_code_name(final->code),
                       final->gas_used);
    return VT_E_CORRUPT;
}

static vt_status run_until(struct vt_replay *r, uint32_t end,
                           struct vt_trace *trace)
{
    vt_exec_trace(r->exec, trace);
    for (; r->next < end; r->next++) {
        struct vt_hash ours;
        struct vt_hash final;
        uint32_t code = 0;
        const vt_status status =
            r->monitor->is_stopping
                ? VT_E_STATE
                : vt_exec_tx(r->exec, &r->recent->block->txs[r->next], &code);

        if (status != VT_OK) {
            return status;
        }
        vt_receipt_leaf(&r->exec->receipt, &ours);
        vt_receipt_leaf(&r->recent->receipts[r->next], &final);
        if (!vt_hash_eq(&ours, &final)) {
            return report_receipt(r, code);
        }
    }
    return VT_OK;
}

vt_status vt_replay_trace(struct vt_replay *r, uint32_t index)
{
    const vt_status status = run_until(r, index, &r->untraced);

    vt_buf_clear(&r->trace.steps);
    return status == VT_OK ? run_until(r, index + 1, &r->trace) : status;
}

vt_status vt_replay_finish(struct vt_replay *r)
{
    vt_status status =
        run_until(r, r->recent->block->header.tx_count, &r->untraced);
    const struct vt_receipt *receipts;
    struct vt_state *state = NULL;
    struct vt_hash ours;
    struct vt_hash final;
    size_t count;

    if (status == VT_OK) {
        status = vt_exec_finish(r->exec, &state, &receipts, &count, &ours);
    }
    if (status != VT_OK) {
        vt_state_unref(state);
        return status;
    }
    vt_state_root(state, &ours);
    vt_state_root(r->recent->state, &final);
    vt_state_unref(state);
    if (vt_hash_eq(&ours, &final)) {
        return VT_OK;
    }
    vt_findings_report(r->monitor->findings,
                       &(struct vt_report){.kind = VT_FINDING_REPLAY_DIFFERS,
                                           .height = r->recent->context.height},
                       "a replay of block %" PRIu64
                       " %s gives the same receipts but another "
                       "state",
                       r->recent->context.height, mode_of(r));
    return VT_E_CORRUPT;
}
