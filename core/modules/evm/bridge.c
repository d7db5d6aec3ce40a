/* SPDX-License-Identifier: Apache-2.0
 *
 * bridge.c - calls between the EVM and the chain's other VMs. Both sides share
 * one call tree, and so its savepoints, events and read-only mode.
 */
#include "base/bytes.h"
#include "base/list.h"
#include "base/status.h"
#include "modules/contracts/frame.h"
#include "modules/evm/abi.h"
#include "modules/evm/private.h"

/* What Ethereum charges for calling a cold account. */
#define ENTRY_GAS 2600u
#define REVERT_DATA_MAX 1024u /* that a calling contract gets to see */

/* ---- from the EVM -------------------------------------------------------- */

/* A call to a contract of another VM. */
struct outgoing {
    struct vt_translator translator;
    struct vt_abi abi;
    struct vt_buf json;
    struct vt_buf result; /* in Solidity's ABI */
};

static struct outgoing *outgoing_of(const struct vt_frame *f)
{
    struct outgoing *call =
        VT_CONTAINER(f->message->translator, struct outgoing, translator);

    call->abi = (struct vt_abi){
        .x = f->x, .gas_max = (uint64_t)f->shown.gas, .err = VT_ERR_INIT};
    return call;
}

static int read_input(struct vt_frame *f, struct vt_view *input)
{
    struct outgoing *call = outgoing_of(f);
    const int is_good =
        vt_abi_read_call(&call->abi, f->interface, *input, &call->json);

    if (vt_frame_charge(f, call->abi.gas) && !is_good) {
        vt_frame_fail(f, VT_OUT_REVERTED, call->abi.error,
                      vt_view_str(call->abi.err.text));
    }
    *input = vt_buf_view(&call->json);
    call->abi.gas = 0;
    call->abi.error = NULL;
    return !f->has_ended;
}

/* The frame has ended, so conclude() takes the gas and reports an error. */
static void write_output(const struct vt_frame *f)
{
    struct outgoing *call = outgoing_of(f);

    if (f->method->result != NULL) {
        (void)vt_abi_write_result(&call->abi, f->method->result,
                                  vt_buf_view(&f->output), &call->result);
    }
}

/* Turns ["Name","message","place"] into "Name: message". */
static void explain_failure(struct vt_exec *x, struct vt_view json,
                            struct vt_buf *out)
{
    struct vt_buf tokens = VT_TOKENS_INIT;
    struct vt_err err = VT_ERR_INIT;
    const struct vt_token *root;

    if (vt_tokens_parse(json, &tokens, &root, &err) == VT_OK &&
        root->kind == VT_TOKEN_ARRAY && root->count >= 2 &&
        root[1].kind == VT_TOKEN_STRING && root[2].kind == VT_TOKEN_STRING) {
        vt_token_put_text(&root[1], out);
        vt_put_literal(out, root[2].text.len > 0 ? ": " : "");
        vt_token_put_text(&root[2], out);
    }
    vt_run_check_memory(x, &tokens);
    vt_buf_fini(&tokens);
}

/* Replaces the callee's JSON in s->answer. If this makes the call fail, the EVM
 * leaves its frame with that outcome, which undoes the callee's work. */
static void conclude(struct vt_evm_session *s, struct outgoing *call,
                     struct vt_vm_result *result)
{
    struct vt_buf *text = &call->json;

    vt_buf_clear(text);
    if (result->outcome != VT_OUT_DONE) {
        call->abi.gas += VT_GAS_JSON_BYTE * s->answer.len;
        explain_failure(s->x, vt_buf_view(&s->answer), text);
    } else if (call->abi.error != NULL) {
        result->outcome = VT_OUT_REVERTED;
        (void)vt_buf_printf(text, "%s: %s", call->abi.error,
                            call->abi.err.text);
    }
    result->gas_left -= (int64_t)call->abi.gas;
    if (result->gas_left < 0) {
        result->gas_left = 0;
        result->outcome =
            result->outcome > VT_OUT_REVERTED ? result->outcome : VT_OUT_NO_GAS;
    }
    vt_buf_clear(&s->answer);
    if (result->outcome == VT_OUT_DONE) {
        (void)vt_buf_put(&s->answer, call->result.data, call->result.len);
    } else if (result->outcome == VT_OUT_REVERTED) {
        vt_evm_put_error(&s->answer, vt_buf_text(text));
    } else {
        (void)vt_buf_put(&s->answer, text->data, text->len);
    }
    vt_run_check_memory(s->x, text);
}

static void send_message(struct vt_evm_session *s, struct vt_run_message *m)
{
    struct outgoing call = {.translator = {read_input, write_output},
                            .json = VT_BUF_INIT(VT_VM_TEXT_MAX),
                            .result = VT_BUF_INIT(VT_ABI_BYTES_MAX)};
    struct vt_sink output;

    s->context.self = m->caller;
    vt_buf_clear(&s->answer);
    vt_buf_sink(&s->answer, &output);
    m->translator = &call.translator;
    vt_run_send(s->context.run, &s->context, m, &output);
    m->translator = NULL;
    if (m->is_json) {
        conclude(s, &call, &m->result);
    }
    vt_run_check_memory(s->x, &s->answer);
    vt_buf_fini(&call.json);
    vt_buf_fini(&call.result);
}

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
    if (s->context.depth >= VT_RUN_DEPTH_MAX) {
        vt_evm_refuse(s, answer, "another VM cannot be called from this depth");
        return;
    }
    if (!m.is_read_only) {
        vt_evm_link(s->x, &m.to);
    }
    m.amount = value.units;
    send_message(s, &m);
    answer->outcome = (uint32_t)m.result.outcome;
    answer->gas_left = (uint64_t)m.result.gas_left / VT_ETHEREUM_GAS_FACTOR;
    answer->output = vt_buf_view(&s->answer);
}

/* ---- to the EVM ---------------------------------------------------------- */

/* A contract that calls is no transaction's origin. It gets the zero address,
 * so that it cannot pass for a person. */
static struct vt_evm_transaction inner_call(const struct vt_xctx *frame,
                                            const struct vt_run_message *m)
{
    const struct vt_exec *x = frame->run->x;
    const struct vt_evm_session *outer = vt_evm_running(x);
    const uint64_t gas = (uint64_t)m->gas / VT_ETHEREUM_GAS_FACTOR - ENTRY_GAS;
    const uint64_t most = VT_EVM_GAS_MAX - frame->run->evm_gas;
    struct vt_evm_transaction call = {
        .size = VT_UPTO(struct vt_evm_transaction, authorizations),
        .flags = VT_EVM_INNER | (frame->is_read_only ? VT_EVM_READ_ONLY : 0),
        .revision = vt_evm_machine(x->rules)->revision,
        .gas_limit = gas < most ? gas : most,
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

/* A contract gets revert data as an error of docs/contract-abi.md. */
static void translate_revert(struct vt_exec *x, struct vt_buf *bytes)
{
    struct vt_buf failure = VT_BUF_INIT(VT_RUN_OUTPUT_MAX);
    char digits[2 * REVERT_DATA_MAX + 1];
    struct vt_view text;

    if (vt_abi_read_error(vt_buf_view(bytes), &text)) {
        vt_put_failure(&failure, "Error", text);
    } else {
        vt_hex_encode(bytes->data,
                      bytes->len < REVERT_DATA_MAX ? bytes->len
                                                   : REVERT_DATA_MAX,
                      digits);
        vt_put_failure(&failure, "Reverted", vt_view_str(digits));
    }
    vt_run_check_memory(x, bytes);
    vt_buf_fini(bytes);
    *bytes = failure;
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
    if (message->result.outcome == VT_OUT_REVERTED && frame->parent != NULL) {
        translate_revert(x, &bytes);
        message->is_json = 1;
    }
    vt_run_check_memory(x, &bytes);
    vt_run_deliver(frame, message, vt_buf_view(&bytes), output);
    vt_buf_fini(&bytes);
}
