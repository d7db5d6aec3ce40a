/* SPDX-License-Identifier: Apache-2.0
 *
 * rpc_contract.c - contract.get, contract.check and contract.ask.
 */
#include "api/methods.h"

#include "api/methods/paging.h"
#include "base/alloc.h"
#include "base/bytes.h"
#include "modules/contracts/contracts.h"

#include <stdio.h>

#define GAS_DEFAULT 1000000u /* of a question */
#define GAS_MAX 10000000u    /* nobody pays for it */

/* ---- contract.get -------------------------------------------------------- */

static void put_versions(struct vt_json_maker *m, const struct vt_state *state,
                         const struct vt_args *args,
                         const struct vt_contract *c)
{
    struct vt_paging page = vt_paging_of(args);

    vt_paging_select(&page, c->versions);
    vt_paging_put_next(m, &page);
    vt_json_open_array(m, "versions");
    for (uint64_t i = page.first + 1; i <= page.end; i++) {
        struct vt_contract_version v;

        if (vt_contract_version_get(state, &args->address, (uint32_t)i, &v) ==
            VT_OK) {
            vt_json_open_object(m, NULL);
            vt_json_put_u64(m, "number", i);
            vt_show_u64(m, "height", v.height);
            vt_json_put_hash(m, "code", &v.code);
            vt_json_close(m);
        }
    }
    vt_json_close(m);
}

static void put_contract(struct vt_json_maker *m, const struct vt_args *args,
                         const struct vt_state *state,
                         const struct vt_contract *c)
{
    const struct vt_api_chain *chain = args->chain;
    struct vt_view code = {NULL, 0};
    struct vt_account account;
    struct vt_hash word;

    vt_show_address(m, "contract", chain->rules, &args->address);
    if (vt_address_eq(&c->owner, &vt_address_black_hole)) {
        vt_json_put_null(m, "owner");
    } else {
        vt_show_address(m, "owner", chain->rules, &c->owner);
    }
    vt_show_u64(m, "since", c->since);
    vt_json_put_view(m, "bytecode", c->bytecode);
    (void)vt_code_get(state, &c->code, &code);
    vt_json_put_hex(m, "code", code);
    vt_json_put_u64(m, "version", c->versions);
    put_versions(m, state, args, c);
    if (vt_account_get(state, &args->address, &account) == VT_OK) {
        vt_json_put_amount(m, "balance", account.token,
                           vt_rules_asset_decimals(chain->rules, 0));
    }
    if (args->has_key &&
        vt_slot_get(state, &args->address, &args->key, &word) == VT_OK) {
        vt_json_put_hash(m, "entry", &word);
    }
}

void vt_rpc_contract_get(struct vt_call *call, struct vt_args *args)
{
    struct vt_json_maker m;
    struct vt_contract c;

    if (vt_contract_get(args->snap->state, &args->address, &c) != VT_OK) {
        vt_call_fail(call, VT_RPC_NOT_FOUND,
                     "there is no contract at this address");
    } else {
        vt_call_begin_object(call, &m);
        put_contract(&m, args, args->snap->state, &c);
        vt_show_u64(&m, "height", args->snap->status.executed_height);
        vt_call_end(call, &m);
    }
}

/* ---- contract.ask -------------------------------------------------------- */

struct ask_hop {
    struct vt_hop hop;
    struct vt_contract_question question;
    uint8_t *input;
    vt_status status;
    struct vt_buf result;
};

static void on_answer(void *ctx, vt_status status, struct vt_view result)
{
    struct ask_hop *a = ctx;

    a->status = status == VT_OK ? vt_buf_put(&a->result, result.ptr, result.len)
                                : status;
    vt_hop_return(&a->hop);
}

static int ask(struct vt_hop *hop)
{
    struct ask_hop *a = (struct ask_hop *)hop;

    a->status = vt_chain_ask(hop->chain->chain, &a->question, on_answer, a);
    return a->status != VT_OK;
}

/* About code, before anybody pays for it. */
static void put_verdict(struct vt_json_maker *m, struct vt_view result)
{
    vt_json_open_object(m, "result");
    vt_json_put_bool(m, "good", result.ptr[0]);
    vt_show_words(m, "text", "text_hex",
                  vt_view_of(result.ptr + 1, result.len - 1));
    vt_json_close(m);
}

static void tell(struct vt_hop *hop)
{
    struct ask_hop *a = (struct ask_hop *)hop;
    struct vt_json_maker m;

    if (a->status == VT_E_NOTFOUND) {
        vt_call_fail(hop->call, VT_RPC_NOT_FOUND,
                     a->question.bytecode[0] == '\0'
                         ? "there is no contract at this address"
                         : "no virtual machine of this chain runs such code");
    } else if (a->status == VT_E_LIMIT || a->status == VT_E_STATE) {
        vt_call_fail(
            hop->call, VT_RPC_BUSY,
            a->status == VT_E_LIMIT
                ? "too many contract queries are running; try again"
                : "the chain is changing its epoch or stopping; try again");
    } else if (a->status != VT_OK) {
        vt_call_fail(hop->call, VT_RPC_INTERNAL,
                     "the contract cannot be run here (status %d); see the "
                     "node's log",
                     (int)a->status);
    } else {
        vt_call_begin(hop->call, &m);
        if (a->question.bytecode[0] == '\0') {
            vt_show_run(&m, "result", hop->chain->rules,
                        vt_buf_view(&a->result));
        } else {
            put_verdict(&m, vt_buf_view(&a->result));
        }
        vt_call_end(hop->call, &m);
    }
}

static void free_ask(struct vt_hop *hop)
{
    struct ask_hop *a = (struct ask_hop *)hop;

    vt_buf_fini(&a->result);
    vt_free(a->input);
}

/* The call's input goes along, and perhaps what code it is. */
static void send(struct vt_call *call, struct vt_args *args, uint64_t gas)
{
    const struct vt_buf *input = args->has_code ? &args->code : &args->input;
    struct ask_hop job = {
        .hop = {.ask = ask, .tell = tell, .release = free_ask},
        .question = {.contract = args->address,
                     .caller = args->caller,
                     .gas = gas},
        .input = vt_memdup(input->data, input->len),
        .result = VT_BUF_INIT(VT_RUN_RESULT_MAX)};

    if (job.input == NULL) {
        vt_call_fail(call, VT_RPC_BUSY, "no memory for a request");
        return;
    }
    (void)snprintf(job.question.bytecode, sizeof job.question.bytecode, "%s",
                   args->has_bytecode ? args->bytecode : "");
    job.question.input = vt_view_of(job.input, input->len);
    vt_call_send(call, args->chain, &job.hop, sizeof job);
}

void vt_rpc_contract_check(struct vt_call *call, struct vt_args *args)
{
    send(call, args, 0);
}

void vt_rpc_contract_ask(struct vt_call *call, struct vt_args *args)
{
    uint64_t block = vt_rules_block_gas(args->chain->rules);
    uint64_t most = block < GAS_MAX ? block : GAS_MAX;
    uint64_t usual = most < GAS_DEFAULT ? most : GAS_DEFAULT;
    uint64_t gas = args->gas == 0 ? usual : args->gas;

    if (gas > most) {
        vt_call_fail(
            call, VT_RPC_PARAMS,
            "'gas' is above %llu, the gas limit of a query on this chain",
            (unsigned long long)most);
        return;
    }
    send(call, args, gas);
}
