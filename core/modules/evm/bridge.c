/* SPDX-License-Identifier: Apache-2.0
 *
 * bridge.c - calls between the EVM and the chain's other VMs. Both sides share
 * one call tree, and so its savepoints, events and read-only mode.
 */
#include "base/bytes.h"
#include "base/status.h"
#include "modules/evm/private.h"

/* What Ethereum charges for calling a cold account. */
#define ENTRY_GAS 2600u

void vt_evm_call_foreign(struct vt_evm_session *s,
                         const struct vt_evm_message *message,
                         struct vt_evm_ending *answer)
{
    struct vt_run_message m = {
        .caller = vt_evm_owner(s->x, message->from),
        .to = vt_evm_owner(s->x, message->to),
        .asset = vt_asset_gas,
        .is_read_only = (message->flags & VT_EVM_READ_ONLY) != 0,
        .gas = (int64_t)(message->gas * VT_ETHEREUM_GAS_FACTOR),
        .input = message->input};
    struct vt_sink output;
    struct vt_wei value;

    if (!vt_wei_of_word(s->x->rules, message->value, &value) ||
        value.rest != 0) {
        vt_evm_refuse(s, answer,
                      "the value has more decimals than the gas asset");
        return;
    }
    if (m.input.len > VT_VM_TEXT_MAX) {
        vt_evm_refuse(s, answer, "another VM takes at most 65536 bytes");
        return;
    }
    if (!m.is_read_only) {
        vt_evm_link(s->x, &m.to);
    }
    m.amount = value.units;
    s->context.self = m.caller;
    vt_buf_clear(&s->answer);
    vt_buf_sink(&s->answer, &output);
    vt_run_send(s->context.run, &s->context, &m, &output);
    vt_run_check_memory(s->x, &s->answer);
    answer->outcome = (uint32_t)m.result.outcome;
    answer->gas_left = (uint64_t)m.result.gas_left / VT_ETHEREUM_GAS_FACTOR;
    answer->output = vt_buf_view(&s->answer);
}

/* A contract that calls is no transaction's origin. It gets the zero address,
 * so that it cannot pass for a person. */
static struct vt_evm_transaction inner_call(const struct vt_xctx *frame,
                                            const struct vt_run_message *m)
{
    const struct vt_exec *x = frame->run->x;
    const struct vt_evm_session *outer = vt_evm_running(x);
    struct vt_evm_transaction call = {
        .size = VT_UPTO(struct vt_evm_transaction, authorizations),
        .flags = VT_EVM_INNER | (frame->is_read_only ? VT_EVM_READ_ONLY : 0),
        .revision = vt_evm_machine(x->rules)->revision,
        .gas_limit = (uint64_t)m->gas / VT_ETHEREUM_GAS_FACTOR - ENTRY_GAS,
        .input = m->input};

    vt_wei_to_word(x->rules, (struct vt_wei){m->amount, 0}, call.value);
    vt_run_amount(vt_evm_base_fee(x->rules), call.gas_price);
    memcpy(call.sender, vt_evm_shown(&m->caller), sizeof call.sender);
    memcpy(call.to, vt_evm_shown(&m->to), sizeof call.to);
    if (outer != NULL) {
        memcpy(call.origin, outer->transaction->origin, sizeof call.origin);
    } else if (m->caller.b[0] != 0) {
        memcpy(call.origin, call.sender, sizeof call.origin);
    }
    return call;
}

static void run_inner(struct vt_xctx *frame, struct vt_run_message *m,
                      struct vt_buf *output)
{
    const struct vt_evm_session *outer = vt_evm_running(frame->run->x);
    const struct vt_evm_transaction call = inner_call(frame, m);
    struct vt_evm_session s = {.context = *frame,
                               .principal =
                                   outer != NULL ? outer->principal : m->caller,
                               .is_paid = 1};
    struct vt_err err = VT_ERR_INIT;
    struct vt_evm_result result;
    struct vt_sink sink;

    vt_buf_sink(output, &sink);
    vt_evm_transact(&s, &call, &result, &sink, &err);
    m->result.outcome = (int32_t)result.outcome;
    m->result.gas_left = result.outcome > VT_OUT_REVERTED
                             ? 0
                             : m->gas - (int64_t)((result.gas_run + ENTRY_GAS) *
                                                  VT_ETHEREUM_GAS_FACTOR);
}

/* Returns NULL, or why the EVM cannot take the call. */
static const char *find_obstacle(const struct vt_xctx *frame,
                                 const struct vt_run_message *m)
{
    struct vt_exec *x = frame->run->x;
    struct vt_address owner;

    if (!vt_amount_is_zero(m->amount) &&
        !vt_hash_eq(&m->asset, &vt_asset_gas)) {
        return "a call to Solidity can carry only the gas asset; use the "
               "asset's ERC-20 contract";
    }
    if (frame->is_read_only) {
        return NULL;
    }
    vt_evm_link(x, &m->caller);
    owner = vt_evm_owner(x, vt_evm_shown(&m->caller));
    return vt_address_eq(&owner, &m->caller)
               ? NULL
               : "another account has the caller's Ethereum address";
}

void vt_evm_run_code(struct vt_xctx *frame, struct vt_run_message *message,
                     struct vt_sink *output)
{
    struct vt_exec *x = frame->run->x;
    struct vt_buf bytes = VT_BUF_INIT(SIZE_MAX); /* Gas limits it. */
    const char *obstacle;

    if (!vt_evm_is_on(x->rules) ||
        vt_evm_standing(x->store, &message->to) == VT_STANDING_NONE) {
        return;
    }
    obstacle = find_obstacle(frame, message);
    if (obstacle != NULL) {
        message->result.outcome = VT_OUT_REVERTED;
        vt_evm_put_error(&bytes, obstacle);
    } else if (message->gas < (int64_t)ENTRY_GAS * VT_ETHEREUM_GAS_FACTOR) {
        message->result.outcome = VT_OUT_NO_GAS;
        message->result.gas_left = 0;
    } else {
        run_inner(frame, message, &bytes);
    }
    vt_run_check_memory(x, &bytes);
    vt_run_deliver(frame, message, vt_buf_view(&bytes), output);
    vt_buf_fini(&bytes);
}
