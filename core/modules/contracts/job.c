/* SPDX-License-Identifier: Apache-2.0
 *
 * job.c - what all ways to run a contract share: room in the block, the call,
 * and its result.
 */
#include "modules/contracts/job.h"

#include "base/bytes.h"
#include "modules/contracts/frame.h"

int vt_contract_job_begin(struct vt_contract_job *job, struct vt_exec *x,
                          const struct vt_address *sender, uint64_t gas_limit)
{
    *job = (struct vt_contract_job){.x = x,
                                    .gas_limit = gas_limit,
                                    .message = {.caller = *sender},
                                    .output = VT_BUF_INIT(VT_RUN_OUTPUT_MAX)};
    return !vt_store_fail(x->store, vt_run_begin(x, &job->run));
}

void vt_contract_job_end(struct vt_contract_job *job)
{
    vt_run_end(&job->run);
    vt_buf_fini(&job->output);
}

int vt_contract_job_spend(struct vt_contract_job *job, uint64_t gas)
{
    const int has_gas = gas <= job->gas_limit - job->prepared;

    job->prepared = has_gas ? job->prepared + gas : job->gas_limit;
    return has_gas;
}

uint32_t vt_contract_job_call(struct vt_contract_job *job)
{
    job->message.gas = (int64_t)(job->gas_limit - job->prepared);
    job->message.refusal = 0;
    vt_run_call(&job->run, &job->message, &job->output);
    job->has_result = 1;
    switch (job->message.result.outcome) {
    case VT_OUT_DONE:
        return VT_TX_DONE;
    case VT_OUT_REVERTED:
        return job->message.refusal != 0 ? job->message.refusal
                                         : VT_TX_RUN_REVERTED;
    case VT_OUT_NO_FUNDS:
        return VT_TX_NO_FUNDS;
    case VT_OUT_NO_GAS:
        return VT_TX_RUN_NO_GAS;
    default:
        return job->run.has_bad_code ? VT_TX_BAD_CODE : VT_TX_RUN_FAILED;
    }
}

void vt_contract_job_refuse(struct vt_contract_job *job, const char *error,
                            const char *message)
{
    job->has_result = job->message.is_json = 1;
    job->message.result.outcome = VT_OUT_REVERTED;
    job->message.result.gas_left = (int64_t)(job->gas_limit - job->prepared);
    vt_put_failure(&job->output, error, vt_view_str(message));
    vt_run_check_memory(job->x, &job->output);
}

static uint64_t gas_used(const struct vt_contract_job *job)
{
    return job->has_result
               ? job->gas_limit - (uint64_t)job->message.result.gas_left
               : job->prepared;
}

void vt_contract_job_result(const struct vt_contract_job *job,
                            struct vt_buf *out)
{
    static const uint8_t yes = 1;
    const struct vt_run_message *m = &job->message;
    const int has_output = m->is_json || m->result.outcome <= VT_OUT_REVERTED;
    const struct vt_run_result result = {
        .outcome = (uint32_t)m->result.outcome,
        .gas_used = gas_used(job),
        .contract = m->to,
        .output = has_output ? vt_buf_view(&job->output) : vt_view_of(NULL, 0),
        .event_count = job->run.event_count,
        .events = vt_buf_view(&job->run.events),
        .is_json = vt_view_of(&yes, m->is_json != 0)};

    (void)vt_run_result_encode(&result, out);
}

void vt_contract_job_settle(struct vt_contract_job *job)
{
    struct vt_exec *x = job->x;

    if (x->store->failed != VT_OK) {
        return;
    }
    x->receipt.burned = job->run.burned;
    x->receipt.gas_used = gas_used(job);
    job->run.block->gas += job->prepared + (uint64_t)job->run.used;
    if (job->has_result) {
        vt_contract_job_result(job, &x->result);
        job->run.block->result_bytes += x->result.len;
    }
}

void vt_contract_add_version(struct vt_contract_job *job, struct vt_contract *c)
{
    const struct vt_contract_version version = {job->x->block.height, c->code};

    c->versions++;
    vt_contract_version_save(job->x->store, &job->message.to, c->versions,
                             &version);
    vt_contract_save(job->x->store, &job->message.to, c);
}

/* ---- room in the block --------------------------------------------------- */

int vt_block_has_room(const struct vt_block_usage *used)
{
    return used->result_bytes + VT_CALL_RESULT_MAX <=
               VT_BLOCK_RESULT_BYTES_MAX &&
           vt_map_count(used->slots) + used->entries + VT_RUN_SLOTS_MAX <=
               VT_BLOCK_SLOTS_MAX &&
           used->accounts + VT_RUN_ACCOUNTS_MAX <= VT_BLOCK_ACCOUNTS_MAX &&
           used->written + VT_RUN_WRITTEN_MAX <= VT_BLOCK_WRITTEN_MAX;
}

/* There must be room for the most that one call can do: what others did in the
 * block is no reason for it to fail. */
uint32_t vt_contract_fits(struct vt_exec *x, const struct vt_tx *tx)
{
    const struct vt_block_usage *used = x->scratch[VT_MODULE_INDEX_CONTRACTS];

    if (used == NULL || used->runs == 0 ||
        tx->gas_limit > x->rules->block_gas) {
        return VT_TX_DONE; /* the latter never: it is refused */
    }
    return tx->gas_limit <= x->rules->block_gas - used->gas &&
                   vt_block_has_room(used)
               ? VT_TX_DONE
               : VT_TX_BLOCK_GAS;
}
