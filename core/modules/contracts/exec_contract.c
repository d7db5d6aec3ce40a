/* SPDX-License-Identifier: Apache-2.0
 *
 * exec_contract.c - CONTRACT: code is published, upgraded, sealed, called; what
 * its run came to goes into the receipt.
 */
#include "base/bytes.h"
#include "modules/contracts/kept.h"
#include "modules/contracts/migration.h"

uint32_t vt_contract_permit(struct vt_exec *x, const struct vt_tx *tx)
{
    (void)tx;
    return x->rules->machines == NULL ? VT_TX_UNKNOWN_KIND : VT_TX_DONE;
}

const struct vt_machine *vt_rules_draft_vm(const struct vt_rules *rules,
                                           struct vt_view bytecode)
{
    const struct vt_machine *m = vt_machines_find(rules->machines, bytecode);

    return m != NULL && m->table != NULL ? m : NULL;
}

uint32_t vt_contract_admit(struct vt_exec *x, const struct vt_tx *tx,
                           const struct vt_tx_contract *p)
{
    const struct vt_rules *rules = x->rules;
    struct vt_contract c;

    if (tx->gas_limit > rules->block_gas) {
        return VT_TX_GAS_LIMIT;
    }
    if (p->bytecode.len > 0 && vt_rules_draft_vm(rules, p->bytecode) == NULL) {
        return VT_TX_NO_MACHINE;
    }
    /* it may be published by a transaction that waits */
    if (p->act == VT_CONTRACT_PUBLISH || p->act == VT_CONTRACT_CALL ||
        !vt_contract_load(x->store, &p->contract, &c)) {
        return VT_TX_DONE;
    }
    return vt_contract_require_owner(&c, &tx->sender);
}

/* ---- publishing ---------------------------------------------------------- */

/* What it costs to look at code is paid for, good or not. */
static uint32_t check_code(struct vt_contract_job *job,
                           const struct vt_tx_contract *p)
{
    const uint64_t price = VT_RUN_CODE_GAS * (uint64_t)p->code.len;
    const struct vt_machine *m = vt_rules_draft_vm(job->x->rules, p->bytecode);
    struct vt_err err = {.size = sizeof err};
    uint32_t verdict = VT_BAD;

    if (m == NULL) {
        return VT_TX_NO_MACHINE;
    }
    if (job->gas_limit < price) {
        return VT_TX_RUN_NO_GAS;
    }
    if (vt_store_fail(
            job->x->store,
            m->table->validate(m->vm, m->revision, p->code, &verdict, &err)) ||
        verdict != VT_GOOD) {
        job->prepared = price; /* Good code pays the same when it runs. */
        return VT_TX_BAD_CODE;
    }
    return VT_TX_DONE;
}

static uint32_t deploy(struct vt_contract_job *job,
                       const struct vt_tx_contract *p, struct vt_contract *c)
{
    const uint32_t code = check_code(job, p);

    if (code != VT_TX_DONE) {
        return code;
    }
    vt_code_id(p->bytecode, p->code, &c->code);
    c->bytecode = p->bytecode;
    vt_code_save(job->x->store, &c->code, p->code);
    vt_contract_add_version(job, c);
    vt_run_count_changes(&job->run, NULL, 3);
    job->message.kind =
        p->act == VT_CONTRACT_PUBLISH ? VT_CALL_PUBLISH : VT_CALL_UPGRADE;
    return vt_contract_job_call(job);
}

static uint32_t act(struct vt_contract_job *job, const struct vt_tx *tx,
                    const struct vt_tx_contract *p)
{
    struct vt_contract c = {.owner = tx->sender, .since = job->x->block.height};
    struct vt_deployment d;
    uint32_t code;

    job->message.to = vt_tx_contract_target(tx, p);
    job->message.amount = p->value;
    job->message.input = p->input;
    if (p->act == VT_CONTRACT_PUBLISH) {
        return deploy(job, p, &c);
    }
    if (!vt_contract_load(job->x->store, &p->contract, &c)) {
        return VT_TX_NO_CONTRACT;
    }
    if (p->act == VT_CONTRACT_CALL) {
        return vt_contract_job_call(job);
    }
    vt_run_deployment(job->x, &p->contract, &d);
    code = vt_contract_require_owner(&c, &tx->sender);
    code = code == VT_TX_DONE ? vt_deployment_allows_upgrade(&d) : code;
    if (code == VT_TX_DONE && p->act == VT_CONTRACT_UPGRADE) {
        return d.is_package ? VT_TX_INCOMPATIBLE : deploy(job, p, &c);
    }
    if (code == VT_TX_DONE && d.paused_by_owner &&
        job->x->rules->version >= VT_RULES_ENDINGS) {
        return VT_TX_SEAL_PAUSED;
    }
    /* Only an owner can pay for a migration, and mend it. */
    if (code == VT_TX_DONE && vt_contract_is_migrating(job->x, &p->contract)) {
        return VT_TX_MIGRATING;
    }
    /* The owner may have made up for it, and anybody could then retry it. */
    if (code == VT_TX_DONE && vt_may_have_failed_timer(job->x, &p->contract)) {
        return VT_TX_SEAL_FAILED_TIMER;
    }
    if (code == VT_TX_DONE) {
        vt_contract_set_owner(job->x, &p->contract, &vt_address_black_hole);
    }
    return code;
}

uint32_t vt_contract_execute(struct vt_exec *x, const struct vt_tx *tx,
                             const struct vt_tx_contract *p)
{
    struct vt_contract_job job;
    uint32_t code = VT_TX_DONE;

    if (tx->gas_limit > x->rules->block_gas) {
        return VT_TX_GAS_LIMIT;
    }
    if (vt_contract_job_begin(&job, x, &tx->sender, tx->gas_limit)) {
        code = act(&job, tx, p);
    }
    vt_contract_job_settle(&job);
    vt_contract_job_end(&job);
    return code;
}
