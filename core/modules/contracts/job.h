/* SPDX-License-Identifier: Apache-2.0
 *
 * job.h - a transaction, timer or query that runs a contract, from its gas to
 * its result. For this module, and for those with a run_code hook. Ownership,
 * threads and errors are as in ledger/module.h.
 */
#ifndef VT_MODULES_CONTRACTS_JOB_H
#define VT_MODULES_CONTRACTS_JOB_H

#include "modules/contracts/run.h"

struct vt_contract_job {
    struct vt_exec *x;
    uint64_t gas_limit;
    uint64_t prepared; /* gas that was used before the call */
    struct vt_run run;
    struct vt_run_message message; /* The caller fills in all but the gas. */
    struct vt_buf output;
    int has_result;
};

/* Returns 0 without memory. vt_contract_job_end follows in both cases. */
int vt_contract_job_begin(struct vt_contract_job *job, struct vt_exec *x,
                          const struct vt_address *sender, uint64_t gas_limit);
/* Uses gas outside of a call. Returns 0 if it runs out. */
int vt_contract_job_spend(struct vt_contract_job *job, uint64_t gas);
/* Sends job->message with the gas that is left. Returns the receipt's code. */
uint32_t vt_contract_job_call(struct vt_contract_job *job);
/* Gives the job a failure as its result, without a call. */
void vt_contract_job_refuse(struct vt_contract_job *job, const char *error,
                            const char *message);
void vt_contract_job_result(const struct vt_contract_job *job,
                            struct vt_buf *out);
/* Fills in the receipt, and counts the job towards the block's limits. */
void vt_contract_job_settle(struct vt_contract_job *job);
void vt_contract_job_end(struct vt_contract_job *job);

/* Records a new version of a contract, whose code and format are set in *c. */
void vt_contract_add_version(struct vt_contract_job *job,
                             struct vt_contract *c);

/* Returns NULL for a stable VM too, which takes its code only from packages. */
const struct vt_machine *vt_rules_draft_vm(const struct vt_rules *rules,
                                           struct vt_view bytecode);

#endif
