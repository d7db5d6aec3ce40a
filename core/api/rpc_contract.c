/* SPDX-License-Identifier: Apache-2.0
 *
 * rpc_contract.c - contract.get and contract.ask; contracts and what their runs
 * came to as JSON.
 */
#include "api/methods.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "modules/contracts/contracts.h"

#include <stdio.h>

#define VERSIONS_MAX 1000u   /* the newest ones */
#define GAS_DEFAULT 1000000u /* of a question */
#define GAS_MAX 10000000u    /* nobody pays for it */

/* ---- forms --------------------------------------------------------------- */

static void put_event(struct vt_json_maker *m, const struct vt_api_chain *chain,
                      const struct vt_run_event *event)
{
    vt_json_open_object(m, NULL);
    vt_show_address(m, "contract", chain, &event->contract);
    vt_json_open_array(m, "topics");
    for (uint32_t i = 0; i < event->topic_count; i++) {
        vt_json_put_hex(m, NULL, vt_view_of(event->topic[i].b, 32));
    }
    vt_json_close(m);
    vt_json_put_hex(m, "data", event->data);
    vt_json_close(m);
}

void vt_show_run(struct vt_json_maker *m, const char *key,
                 const struct vt_api_chain *chain, struct vt_view result)
{
    struct vt_run_result run;
    struct vt_run_event event;

    if (result.len == 0 || vt_run_result_decode(result, &run) != VT_OK) {
        return;
    }
    vt_json_open_object(m, key);
    vt_show_address(m, "contract", chain, &run.contract);
    vt_json_put_u64(m, "outcome", run.outcome);
    vt_json_put_text(m, "text", vt_outcome_text(run.outcome));
    vt_show_u64(m, "gas_used", run.gas_used);
    vt_json_put_hex(m, "output", run.output);
    vt_json_open_array(m, "events");
    while (vt_run_event_take(&run.events, &event)) {
        put_event(m, chain, &event);
    }
    vt_json_close(m);
    vt_json_close(m);
}

void vt_show_machines(struct vt_json_maker *m, const struct vt_api_chain *chain)
{
    const struct vt_machines *machines = vt_rules_machines(chain->rules);
    const struct vt_machine *machine = vt_machines_at(machines, 0);

    if (machine == NULL) {
        vt_json_put_null(m, "contracts");
        return;
    }
    vt_json_open_object(m, "contracts");
    vt_json_put_amount(m, "gas_price",
                       vt_amount_u64(vt_rules_gas_price(chain->rules)),
                       vt_rules_asset_decimals(chain->rules, 1));
    vt_show_u64(m, "block_gas", vt_rules_block_gas(chain->rules));
    vt_json_open_array(m, "engines");
    for (uint32_t i = 0; machine != NULL;
         machine = vt_machines_at(machines, ++i)) {
        vt_json_open_object(m, NULL);
        vt_json_put_text(m, "bytecode", machine->table->bytecode);
        vt_show_u64(m, "revision", machine->revision);
        vt_json_close(m);
    }
    vt_json_close(m);
    vt_json_close(m);
}

/* ---- contract.get -------------------------------------------------------- */

static void put_versions(struct vt_json_maker *m, const struct vt_state *state,
                         const struct vt_address *address,
                         const struct vt_contract *c)
{
    uint32_t first =
        c->versions > VERSIONS_MAX ? c->versions - VERSIONS_MAX : 0;

    vt_json_open_array(m, "versions");
    for (uint32_t i = first + 1; i <= c->versions; i++) {
        struct vt_contract_version v;

        if (vt_contract_version_get(state, address, i, &v) == VT_OK) {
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

    vt_show_address(m, "contract", chain, &args->address);
    if (vt_address_eq(&c->owner, &vt_address_black_hole)) {
        vt_json_put_null(m, "owner");
    } else {
        vt_show_address(m, "owner", chain, &c->owner);
    }
    vt_show_u64(m, "since", c->since);
    vt_json_put_view(m, "bytecode", c->bytecode);
    (void)vt_code_get(state, &c->code, &code);
    vt_json_put_hex(m, "code", code);
    vt_json_put_u64(m, "version", c->versions);
    put_versions(m, state, &args->address, c);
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
        vt_call_begin(call, &m);
        vt_json_open_object(&m, "result");
        put_contract(&m, args, args->snap->state, &c);
        vt_show_u64(&m, "height", args->snap->status.executed_height);
        vt_json_close(&m);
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

static struct ask_hop *ask_of(struct vt_hop *hop)
{
    return VT_CONTAINER(hop, struct ask_hop, hop);
}

static void on_answer(void *ctx, vt_status status, struct vt_view result)
{
    struct ask_hop *a = ctx;

    a->status = status == VT_OK ? vt_buf_put(&a->result, result.ptr, result.len)
                                : status;
    vt_hop_return(&a->hop);
}

static int ask(struct vt_hop *hop)
{
    struct ask_hop *a = ask_of(hop);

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
    struct ask_hop *a = ask_of(hop);
    struct vt_json_maker m;

    if (a->status == VT_E_NOTFOUND) {
        vt_call_fail(hop->call, VT_RPC_NOT_FOUND,
                     a->question.bytecode[0] == '\0'
                         ? "there is no contract at this address"
                         : "no virtual machine of this chain runs such code");
    } else if (a->status == VT_E_LIMIT || a->status == VT_E_STATE) {
        vt_call_fail(hop->call, VT_RPC_BUSY,
                     a->status == VT_E_LIMIT
                         ? "too many contracts are asked: try again"
                         : "the chain goes to its next epoch, or stops: try "
                           "again");
    } else if (a->status != VT_OK) {
        vt_call_fail(hop->call, VT_RPC_INTERNAL,
                     "the contract cannot be run here (status %d); see the "
                     "node's log",
                     (int)a->status);
    } else {
        vt_call_begin(hop->call, &m);
        if (a->question.bytecode[0] == '\0') {
            vt_show_run(&m, "result", hop->chain, vt_buf_view(&a->result));
        } else {
            put_verdict(&m, vt_buf_view(&a->result));
        }
        vt_call_end(hop->call, &m);
    }
}

static void free_ask(struct vt_hop *hop)
{
    struct ask_hop *a = ask_of(hop);

    vt_buf_fini(&a->result);
    vt_free(a->input);
    vt_free(a);
}

/* The call's input goes along, and perhaps what code it is. */
static void send(struct vt_call *call, struct vt_args *args, uint64_t gas)
{
    const struct vt_buf *input = args->has_code ? &args->code : &args->input;
    struct ask_hop *a = vt_alloc(sizeof *a);

    if (a != NULL) {
        a->input = vt_memdup(input->data, input->len);
    }
    if (a == NULL || a->input == NULL) {
        vt_free(a);
        vt_call_fail(call, VT_RPC_BUSY, "no memory for a question");
        return;
    }
    vt_buf_init(&a->result, VT_RUN_RESULT_MAX);
    (void)snprintf(a->question.bytecode, sizeof a->question.bytecode, "%s",
                   args->has_bytecode ? args->bytecode : "");
    a->question.contract = args->address;
    a->question.caller = args->caller;
    a->question.input = vt_view_of(a->input, input->len);
    a->question.gas = gas;
    a->hop.ask = ask;
    a->hop.tell = tell;
    a->hop.free = free_ask;
    vt_call_send(call, &a->hop, args->chain, VT_API_CALL_MS);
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
        vt_call_fail(call, VT_RPC_PARAMS,
                     "'gas' is above %llu, all that a question may use here",
                     (unsigned long long)most);
        return;
    }
    send(call, args, gas);
}
