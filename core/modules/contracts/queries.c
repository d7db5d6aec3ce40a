/* SPDX-License-Identifier: Apache-2.0
 *
 * queries.c - answers questions about contracts and code, outside any block.
 */
#include "base/bytes.h"
#include "modules/contracts/files.h"
#include "modules/contracts/job.h"

#include <string.h>

static vt_status ask_about_code(const struct vt_rules *rules,
                                const struct vt_contract_question *question,
                                struct vt_buf *out)
{
    const struct vt_machine *m =
        vt_rules_draft_vm(rules, vt_view_str(question->bytecode));
    struct vt_err err = {.size = sizeof err};
    uint32_t verdict = VT_BAD;
    vt_status status =
        m == NULL ? VT_E_NOTFOUND
                  : m->table->validate(m->vm, m->revision, question->input,
                                       &verdict, &err);

    if (status == VT_OK) {
        (void)vt_buf_put_u8(out, verdict == VT_GOOD);
        status = vt_buf_put(
            out, err.text,
            verdict == VT_GOOD ? 0 : strnlen(err.text, sizeof err.text));
    }
    return status;
}

vt_status vt_contract_ask(const struct vt_rules *rules, struct vt_state *state,
                          const struct vt_contract_question *question,
                          struct vt_buf *out)
{
    const struct vt_exec_block block = {.chain_id = question->chain_id,
                                        .height = question->height,
                                        .time_ms = question->time_ms,
                                        .seed = question->seed};
    struct vt_contract_job job;
    struct vt_exec *x = NULL;
    vt_status status;

    if (question->bytecode[0] != '\0') {
        return ask_about_code(rules, question, out);
    }
    status = vt_exec_new(rules, state, &block, &x);
    if (status == VT_OK && !vt_run_can_call(x, &question->contract)) {
        status = x->store->failed == VT_OK ? VT_E_NOTFOUND : x->store->failed;
    }
    if (status != VT_OK) {
        vt_exec_free(x);
        return status;
    }
    vt_exec_trace(x, question->trace);
    if (vt_contract_job_begin(&job, x, &question->caller, question->gas)) {
        job.message.to = question->contract;
        job.message.input = question->input;
        job.message.is_read_only = job.run.is_query = 1;
        (void)vt_contract_job_call(&job);
        vt_contract_job_result(&job, out);
    }
    status = x->store->failed == VT_OK ? out->failed : x->store->failed;
    vt_contract_job_end(&job);
    vt_exec_free(x);
    return status;
}

vt_status vt_contract_package(const struct vt_state *state,
                              const struct vt_address *contract,
                              struct vt_buf *bytes, struct vt_package *out)
{
    static const uint8_t seed[16]; /* The keys are not a caller's choice. */
    struct vt_ledger_store store;
    struct vt_deployment deployment;
    struct vt_contract c;
    vt_status status = VT_E_NOTFOUND;

    vt_store_init(&store, state, seed);
    if (vt_deployment_load(&store, contract, &deployment) &&
        deployment.is_package && !deployment.is_retired &&
        vt_contract_load(&store, contract, &c) &&
        vt_code_file_read(&store, &c.code, bytes)) {
        status = vt_package_decode(vt_buf_view(bytes), out);
    }
    status = store.failed == VT_OK ? status : store.failed;
    vt_store_fini(&store);
    return status;
}
