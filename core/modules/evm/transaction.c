/* SPDX-License-Identifier: Apache-2.0
 *
 * transaction.c - checks and runs Ethereum transactions, and queries like them.
 */
#include "base/bytes.h"
#include "base/status.h"
#include "modules/contracts/job.h"
#include "modules/evm/private.h"
#include "modules/permissions/permissions.h"

#include <inttypes.h>

struct vt_address vt_ethereum_target(const struct vt_tx *tx)
{
    struct vt_eth_tx inner;

    if (vt_eth_tx_decode(tx->payload, &inner) == NULL && inner.creates) {
        vt_eth_address_of_creation(vt_evm_shown(&tx->sender), inner.nonce,
                                   inner.to);
    }
    return vt_evm_alias(inner.to);
}

int vt_ethereum_creates(const struct vt_tx *tx)
{
    struct vt_eth_tx inner;

    return vt_eth_tx_decode(tx->payload, &inner) == NULL && inner.creates;
}

static struct vt_evm_transaction for_machine(const struct vt_rules *rules,
                                             const struct vt_eth_tx *tx,
                                             const uint8_t sender[20])
{
    struct vt_evm_transaction out = {
        .size = VT_UPTO(struct vt_evm_transaction, authorizations),
        .flags = tx->creates ? VT_EVM_CREATES : 0,
        .revision = vt_evm_machine(rules)->revision,
        .gas_limit = tx->gas_limit,
        .nonce = tx->nonce,
        .type = tx->type,
        .input = tx->input,
        .access_list = tx->access_list,
        .authorizations = tx->authorizations};

    memcpy(out.value, tx->value, sizeof out.value);
    vt_run_amount(vt_evm_price(rules, tx), out.gas_price);
    memcpy(out.sender, sender, sizeof out.sender);
    memcpy(out.origin, sender, sizeof out.origin);
    memcpy(out.to, tx->to, sizeof out.to);
    return out;
}

/* ---- before a block ------------------------------------------------------ */

static uint32_t refuse(struct vt_err *err, uint32_t code, const char *reason)
{
    (void)vt_err_set(err, VT_E_INVALID, "%s", reason);
    return code;
}

static uint32_t ask_machine(const struct vt_rules *rules,
                            const struct vt_eth_tx *tx, struct vt_err *err)
{
    const struct vt_machine *m = vt_evm_machine(rules);
    struct vt_evm_transaction check = for_machine(rules, tx, tx->to);
    struct vt_evm_result result = {.size = sizeof result};
    struct vt_err reason = VT_ERR_INIT;

    check.flags |= VT_EVM_CHECK;
    if (m->stable->transact(m->vm, NULL, &check, &result, NULL, &reason) !=
        VT_OK) {
        return refuse(err, VT_TX_NODE_FAILURE, "the EVM has failed");
    }
    return result.outcome == VT_EVM_INVALID
               ? refuse(err, VT_TX_EVM_INVALID, reason.text)
               : VT_TX_DONE;
}

uint32_t vt_evm_check(const struct vt_rules *rules, const struct vt_eth_tx *tx,
                      struct vt_amount *fee, struct vt_err *err)
{
    struct vt_wei cost;

    if (!vt_evm_is_on(rules)) {
        return refuse(err, VT_TX_EVM_OFF, vt_tx_code_text(VT_TX_EVM_OFF));
    }
    if (tx->gas_limit > vt_evm_block_gas(rules)) {
        return refuse(err, VT_TX_EVM_INVALID, "exceeds block gas limit");
    }
    if (tx->gas_limit > VT_EVM_GAS_MAX) {
        return refuse(err, VT_TX_EVM_INVALID, "transaction gas limit too high");
    }
    if (vt_amount_cmp(vt_evm_price(rules, tx), vt_evm_base_fee(rules)) < 0) {
        return refuse(err, VT_TX_FEE_TOO_LOW,
                      "max fee per gas less than block base fee");
    }
    if (!vt_evm_cost(rules, tx, tx->gas_limit, &cost)) {
        return refuse(err, VT_TX_NO_FEE_FUNDS,
                      "insufficient funds for gas * price + value");
    }
    *fee = cost.units;
    return ask_machine(rules, tx, err);
}

vt_status vt_evm_wrap(const struct vt_rules *rules,
                      const struct vt_hash *chain_id, struct vt_view raw,
                      const uint8_t key[VT_ETH_KEY_LEN], struct vt_buf *out,
                      struct vt_err *err)
{
    struct vt_tx tx = {
        .chain_id = *chain_id, .pk = {key, VT_ETH_KEY_LEN}, .payload = raw};
    struct vt_eth_tx inner;
    const char *flaw = vt_eth_tx_decode(raw, &inner);

    if (flaw == NULL && inner.chain_id == 0) {
        flaw = "only replay-protected (EIP-155) transactions allowed over RPC";
    }
    if (flaw != NULL) {
        return vt_err_set(err, VT_E_INVALID, "%s", flaw);
    }
    if (inner.chain_id != vt_ethereum_chain_id(chain_id)) {
        return vt_err_set(err, VT_E_INVALID,
                          "invalid chain id for signer: have %" PRIu64
                          " want %" PRIu64,
                          inner.chain_id, vt_ethereum_chain_id(chain_id));
    }
    return vt_evm_check(rules, &inner, &tx.fee, err) == VT_TX_DONE
               ? vt_ethereum_encode(&tx, out)
               : VT_E_INVALID;
}

uint32_t vt_evm_screen(struct vt_exec *x, const struct vt_tx *tx,
                       const void *payload)
{
    struct vt_eth_tx inner;
    struct vt_amount fee;
    uint32_t code = vt_evm_is_on(x->rules)
                        ? vt_evm_screen_addresses(x, tx, payload)
                        : VT_TX_DONE;

    if (code != VT_TX_DONE || tx->kind != VT_TX_ETHEREUM ||
        x->rules->version < VT_RULES_ETHEREUM) {
        return code;
    }
    if (tx->version != VT_TX_VERSION_ETHEREUM ||
        vt_eth_tx_decode(tx->payload, &inner) != NULL) {
        return VT_TX_BAD_ENCODING;
    }
    code = vt_evm_check(x->rules, &inner, &fee, NULL);
    vt_store_fail(x->store, code == VT_TX_NODE_FAILURE ? VT_E_INTERNAL : VT_OK);
    return code == VT_TX_DONE && vt_amount_cmp(fee, tx->fee) != 0
               ? VT_TX_EVM_FEE_CHANGED
               : code;
}

uint32_t vt_ethereum_needs(struct vt_exec *x, const struct vt_tx *tx,
                           const struct vt_view *p)
{
    struct vt_eth_tx inner;

    (void)x, (void)tx;
    return vt_eth_tx_decode(*p, &inner) == NULL && inner.creates
               ? VT_MAY_TRANSACT | VT_MAY_DEPLOY
               : VT_MAY_TRANSACT;
}

uint32_t vt_ethereum_admit(struct vt_exec *x, const struct vt_tx *tx,
                           const struct vt_view *p)
{
    struct vt_evm_place sender;
    struct vt_eth_tx inner;
    struct vt_wei balance;
    struct vt_wei value;
    struct vt_wei cost;

    (void)vt_eth_tx_decode(*p, &inner);
    vt_evm_find(x, vt_evm_shown(&tx->sender), &sender);
    balance = vt_evm_balance(x, &sender);
    return vt_wei_of_word(x->rules, inner.value, &value) &&
                   vt_evm_cost(x->rules, &inner, inner.gas_limit, &cost) &&
                   vt_wei_take(x->rules, &balance, value) &&
                   vt_wei_take(x->rules, &balance, cost)
               ? VT_TX_DONE
               : VT_TX_NO_FUNDS;
}

/* ---- running ------------------------------------------------------------- */

/* No rule reads the output in a receipt, so a long one is cut. */
static vt_status keep_beginning(struct vt_sink *sink, const void *bytes,
                                size_t len)
{
    struct vt_buf *buf = sink->ctx;
    const size_t room = buf->max - buf->len;

    return vt_buf_put(buf, bytes, len < room ? len : room);
}

struct vt_sink vt_evm_receipt_sink(struct vt_buf *output)
{
    return (struct vt_sink){.size = VT_UPTO(struct vt_sink, write),
                            .ctx = output,
                            .write = keep_beginning};
}

uint32_t vt_evm_receipt_code(uint32_t outcome)
{
    switch (outcome) {
    case VT_OUT_DONE:
        return VT_TX_DONE;
    case VT_OUT_REVERTED:
        return VT_TX_RUN_REVERTED;
    case VT_OUT_NO_FUNDS:
        return VT_TX_NO_FUNDS;
    case VT_OUT_NO_GAS:
        return VT_TX_RUN_NO_GAS;
    default:
        return VT_TX_RUN_FAILED;
    }
}

static uint32_t run(struct vt_contract_job *job, const struct vt_tx *tx,
                    const struct vt_eth_tx *inner)
{
    struct vt_exec *x = job->x;
    const struct vt_evm_transaction transaction =
        for_machine(x->rules, inner, vt_evm_shown(&tx->sender));
    struct vt_evm_session s = {.context = {.run = &job->run},
                               .principal = tx->sender};
    struct vt_sink output = vt_evm_receipt_sink(&job->output);
    struct vt_err err = VT_ERR_INIT;
    struct vt_evm_result result;
    struct vt_wei cost = {{0, 0}, 0};

    (void)vt_evm_cost(x->rules, inner, inner->gas_limit, &cost);
    s.fee_rest = cost.rest;
    vt_evm_transact(&s, &transaction, &result, &output, &err);
    /* vt_evm_screen has had the VM check it. */
    vt_store_fail(x->store,
                  result.outcome == VT_EVM_INVALID ? VT_E_INTERNAL : VT_OK);
    if (inner->creates && result.outcome == VT_OUT_DONE) {
        vt_buf_clear(&job->output);
    }
    job->has_result = 1;
    job->message.to = vt_evm_alias(inner->creates ? result.created : inner->to);
    job->message.result.outcome = (int32_t)result.outcome;
    job->message.result.gas_left =
        (int64_t)(tx->gas_limit - result.gas_used * VT_ETHEREUM_GAS_FACTOR);
    job->run.used = (int64_t)(result.gas_run * VT_ETHEREUM_GAS_FACTOR);
    return vt_evm_receipt_code(result.outcome);
}

uint32_t vt_ethereum_execute(struct vt_exec *x, const struct vt_tx *tx,
                             const struct vt_view *p)
{
    struct vt_contract_job job;
    struct vt_eth_tx inner;
    uint32_t code = VT_TX_DONE;

    (void)vt_eth_tx_decode(*p, &inner);
    if (vt_contract_job_begin(&job, x, &tx->sender, tx->gas_limit)) {
        code = run(&job, tx, &inner);
    }
    vt_contract_job_settle(&job);
    vt_contract_job_end(&job);
    /* The failed frames are undone, and the authorizations must stay. */
    if (code != VT_TX_DONE) {
        x->savepoint = vt_store_savepoint(x->store);
    }
    return code;
}

void vt_evm_ask(struct vt_exec *x, struct vt_evm_query *query)
{
    const size_t savepoint = vt_store_savepoint(x->store);
    struct vt_evm_transaction transaction =
        for_machine(x->rules, &query->tx, query->sender);
    struct vt_run run;
    struct vt_evm_session s = {.context = {.run = &run},
                               .principal = vt_evm_owner(x, query->sender),
                               .halt = &query->err};
    struct vt_account sender;
    struct vt_sink output;

    vt_account_load(x->store, &s.principal, &sender);
    transaction.nonce = sender.nonce;
    transaction.flags |= query->is_uncapped ? VT_EVM_UNCAPPED : 0;
    vt_exec_set_nonce(x, &s.principal, sender.nonce + 1);
    vt_buf_clear(query->output);
    vt_buf_sink(query->output, &output);
    query->err = (struct vt_err)VT_ERR_INIT;
    if (!vt_store_fail(x->store, vt_run_begin(x, &run))) {
        vt_evm_transact(&s, &transaction, &query->result, &output, &query->err);
    }
    vt_run_end(&run);
    vt_store_rollback(x->store, savepoint);
}
