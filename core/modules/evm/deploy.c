/* SPDX-License-Identifier: Apache-2.0
 *
 * deploy.c - creates a contract for an account of any signature scheme. Through
 * a factory, its constructor would see the factory as the sender.
 */
#include "base/bytes.h"
#include "base/status.h"
#include "modules/contracts/job.h"
#include "modules/contracts/prices.h"
#include "modules/evm/private.h"
#include "modules/permissions/permissions.h"

/* A transaction with a request id has no nonce. Its own id stands in, above all
 * nonces that an account can reach. */
static uint64_t nonce_of(const struct vt_tx *tx)
{
    return vt_tx_has_request_id(tx)
               ? UINT64_C(1) << 63 | vt_get_u64(tx->id.b) >> 2
               : tx->nonce;
}

struct vt_address vt_evm_deploy_target(const struct vt_tx *tx)
{
    uint8_t address[VT_ETH_ADDRESS_LEN];

    vt_eth_address_of_creation(vt_evm_shown(&tx->sender), nonce_of(tx),
                               address);
    return vt_evm_alias(address);
}

uint32_t vt_evm_deploy_needs(struct vt_exec *x, const struct vt_tx *tx,
                             const struct vt_tx_evm_deploy *p)
{
    (void)x, (void)tx, (void)p;
    return VT_MAY_TRANSACT | VT_MAY_DEPLOY;
}

uint32_t vt_evm_deploy_admit(struct vt_exec *x, const struct vt_tx *tx,
                             const struct vt_tx_evm_deploy *p)
{
    (void)p;
    return !vt_evm_is_on(x->rules)               ? VT_TX_NO_MACHINE
           : tx->gas_limit > x->rules->block_gas ? VT_TX_GAS_LIMIT
                                                 : VT_TX_DONE;
}

/* As for a call from `invoke`, there is no refund of gas. */
static uint32_t create(struct vt_contract_job *job, const struct vt_tx *tx,
                       const struct vt_tx_evm_deploy *p)
{
    const struct vt_rules *rules = job->x->rules;
    const uint64_t gas = job->gas_limit - job->prepared;
    const uint64_t offered = gas / VT_ETHEREUM_GAS_FACTOR;
    struct vt_evm_transaction creation = {
        .size = VT_UPTO(struct vt_evm_transaction, authorizations),
        .flags = VT_EVM_CREATES | VT_EVM_UNCAPPED,
        .revision = vt_evm_machine(rules)->revision,
        .gas_limit = offered < VT_EVM_GAS_MAX ? offered : VT_EVM_GAS_MAX,
        .nonce = nonce_of(tx),
        .input = p->code};
    struct vt_evm_session s = {.context = {.run = &job->run},
                               .principal = tx->sender};
    struct vt_sink output = vt_evm_receipt_sink(&job->output);
    struct vt_err err = VT_ERR_INIT;
    struct vt_evm_result result;

    vt_wei_to_word(rules, (struct vt_wei){p->value, 0}, creation.value);
    vt_run_amount(vt_evm_base_fee(rules), creation.gas_price);
    memcpy(creation.sender, vt_evm_shown(&tx->sender), sizeof creation.sender);
    memcpy(creation.origin, creation.sender, sizeof creation.origin);
    vt_evm_transact(&s, &creation, &result, &output, &err);
    /* The schema limits the code, so only the intrinsic gas can be missing. */
    if (result.outcome == VT_EVM_INVALID) {
        result.outcome = VT_OUT_NO_GAS;
        result.gas_run = creation.gas_limit;
    }
    if (result.outcome != VT_OUT_REVERTED) {
        vt_buf_clear(&job->output);
    }
    job->has_result = 1;
    job->run.used = (int64_t)(result.gas_run * VT_ETHEREUM_GAS_FACTOR);
    job->message.result.outcome = (int32_t)result.outcome;
    job->message.result.gas_left = (int64_t)gas - job->run.used;
    return vt_evm_receipt_code(result.outcome);
}

static uint32_t deploy(struct vt_contract_job *job, const struct vt_tx *tx,
                       const struct vt_tx_evm_deploy *p)
{
    struct vt_exec *x = job->x;
    struct vt_address owner;
    uint32_t code;

    job->message.to = vt_evm_deploy_target(tx);
    vt_evm_link(x, &tx->sender);
    owner = vt_evm_owner(x, vt_evm_shown(&tx->sender));
    if (!vt_address_eq(&owner, &tx->sender)) {
        vt_contract_job_refuse(
            job, "NotAllowed",
            "another account has the sender's Ethereum address");
        return VT_TX_RUN_REVERTED;
    }
    if (p->description.len > 0 &&
        !vt_contract_job_spend(job, VT_GAS_WRITE + VT_GAS_INDEX +
                                        (uint64_t)VT_GAS_KEPT_BYTE *
                                            p->description.len)) {
        return VT_TX_RUN_NO_GAS;
    }
    code = create(job, tx, p);
    if (code == VT_TX_DONE && p->description.len > 0) {
        job->run.block->written += p->description.len;
        vt_evm_description_save(x->store, &job->message.to, p->description);
    }
    return code;
}

uint32_t vt_evm_deploy_execute(struct vt_exec *x, const struct vt_tx *tx,
                               const struct vt_tx_evm_deploy *p)
{
    struct vt_contract_job job;
    uint32_t code = vt_evm_deploy_admit(x, tx, p);

    if (code != VT_TX_DONE) {
        return code;
    }
    if (vt_contract_job_begin(&job, x, &tx->sender, tx->gas_limit)) {
        code = deploy(&job, tx, p);
    }
    vt_contract_job_settle(&job);
    vt_contract_job_end(&job);
    return code;
}
