/* SPDX-License-Identifier: Apache-2.0
 *
 * actions.c - runs the actions of a compound transaction as one job, so that
 * together they stay within the room that a block keeps for one call.
 */
#include "base/bytes.h"
#include "modules/contracts/job.h"
#include "modules/contracts/value.h"

#include <stdio.h>

struct vt_address vt_action_callee(const struct vt_tx *action)
{
    struct vt_tx_invoke p;

    return action->kind == VT_TX_INVOKE &&
                   vt_tx_invoke_decode(action->payload, &p) == VT_OK &&
                   p.act == VT_INVOKE_CALL
               ? p.contract
               : vt_address_black_hole;
}

static uint32_t call(struct vt_contract_job *job, const struct vt_tx *action)
{
    struct vt_tx_invoke p;
    uint32_t code;

    if (job->x->rules->machines == NULL ||
        vt_tx_invoke_decode(action->payload, &p) != VT_OK ||
        !vt_run_can_call(job->x, &p.contract)) {
        return VT_TX_NO_CONTRACT;
    }
    /* A call does not pass through vt_exec_action, which does this for others.
     */
    job->x->listed = vt_amount_add_or_max(job->x->listed,
                                          vt_tx_charge(job->x->rules, action));
    job->message = (struct vt_run_message){.caller = action->sender,
                                           .to = p.contract,
                                           .asset = p.asset,
                                           .amount = p.amount,
                                           .input = p.input};
    vt_buf_clear(&job->output);
    code = vt_contract_job_call(job);
    /* A draft VM's refund is a share of one call, and does not apply here. */
    job->prepared += (uint64_t)job->run.used;
    job->run.used = job->run.refund = 0;
    return code;
}

static uint32_t apply(struct vt_contract_job *job, const struct vt_tx *action)
{
    struct vt_meter meter = {.run = &job->run,
                             .gas_left = job->gas_limit - job->prepared};
    const uint32_t code = vt_meter_act(&meter, action);

    job->prepared = job->gas_limit - meter.gas_left;
    if (code == VT_TX_DONE && meter.has_result) {
        job->has_result = 1;
        job->message =
            (struct vt_run_message){.to = vt_address_ledger, .is_json = 1};
        vt_buf_clear(&job->output);
        vt_put_json_amount(&job->output, meter.result);
        vt_run_check_memory(job->x, &job->output);
    }
    return code;
}

/* A call that failed has explained itself. Any other failure gets a result that
 * names the action, in place of the output of an earlier call. */
static void explain(struct vt_contract_job *job, uint32_t index)
{
    char message[32];

    job->run.event_count = 0;
    job->run.events.len = 0;
    job->run.burned = vt_amount_u64(0);
    if (job->has_result && job->message.result.outcome != VT_OUT_DONE) {
        return;
    }
    (void)snprintf(message, sizeof message, "action %u failed", index + 1);
    job->message.to = vt_address_black_hole;
    vt_buf_clear(&job->output);
    vt_contract_job_refuse(job, "ActionFailed", message);
}

uint32_t vt_actions_run(struct vt_exec *x, const struct vt_tx *actions,
                        uint32_t count)
{
    struct vt_contract_job job;
    uint32_t code = VT_TX_DONE;

    (void)vt_contract_job_begin(&job, x, &actions->sender, actions->gas_limit);
    for (uint32_t i = 0;
         i < count && code == VT_TX_DONE && x->store->failed == VT_OK; i++) {
        code = actions[i].kind == VT_TX_INVOKE ? call(&job, &actions[i])
                                               : apply(&job, &actions[i]);
        if (code != VT_TX_DONE) {
            explain(&job, i);
        }
    }
    job.message.result.gas_left = (int64_t)(job.gas_limit - job.prepared);
    vt_contract_job_settle(&job);
    vt_contract_job_end(&job);
    return code;
}
