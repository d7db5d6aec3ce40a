/* SPDX-License-Identifier: Apache-2.0
 *
 * rpc_contract_ask.c - contract.check, contract.ask, contract.simulate and
 * tx.simulate, which run a virtual machine.
 */
#include "api/methods.h"

#include "api/methods/rpc_account.h"
#include "api/outcome/outcome.h"
#include "api/show_posting.h"
#include "base/alloc.h"
#include "base/bytes.h"
#include "modules/compound/compound.h"
#include "modules/contracts/contracts.h"

#include <stdio.h>

/* Nobody pays for this gas. That of a stable VM is about a nanosecond. */
#define DRAFT_GAS_DEFAULT 1000000u
#define DRAFT_GAS_MAX 10000000u
#define PACKAGE_GAS_MAX 1000000000u

struct ask_hop {
    struct vt_hop hop;
    struct vt_contract_question question;
    uint8_t *input;
    vt_status status;
    uint64_t height, time_ms; /* for which it is answered */
    struct vt_buf result;
};

static void on_answer(void *ctx, vt_status status, struct vt_view result)
{
    struct ask_hop *a = ctx;
    struct vt_rd rd;

    vt_rd_init(&rd, result);
    a->height = vt_rd_u64(&rd);
    a->time_ms = vt_rd_u64(&rd);
    result = vt_rd_bytes(&rd, rd.left);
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

static void put_moment(struct vt_json_maker *m, const struct ask_hop *a)
{
    vt_show_u64(m, "height", a->height);
    vt_show_u64(m, "time_ms", a->time_ms);
}

static void put_answer(struct vt_json_maker *m, const struct ask_hop *a)
{
    vt_json_open_object(m, "result");
    vt_show_run_members(m, a->hop.chain->rules, vt_buf_view(&a->result));
    put_moment(m, a);
    vt_json_close(m);
}

static void put_simulation(struct vt_json_maker *m, const struct ask_hop *a)
{
    const struct vt_tx tx = {.sender = a->question.caller,
                             .kind = a->question.kind,
                             .payload = a->question.input};
    struct vt_describe d = {.json = m, .rules = a->hop.chain->rules};
    struct vt_snap snap;
    struct vt_rd rd;
    struct vt_view postings;
    uint32_t code;

    vt_rd_init(&rd, vt_buf_view(&a->result));
    code = vt_rd_u32(&rd);
    vt_json_open_object(m, "result");
    vt_json_put_text(m, "code", vt_tx_code_name(code));
    vt_json_put_text(m, "text", vt_tx_code_text(code));
    vt_show_u64(m, "gas_used", vt_rd_u64(&rd));
    vt_show_u64(m, "gas_estimate", vt_rd_u64(&rd));
    vt_show_run(m, "run", a->hop.chain->rules,
                vt_rd_bytes(&rd, vt_rd_u32(&rd)));
    vt_api_snap(a->hop.chain, &snap);
    d.state = snap.state;
    postings = vt_rd_bytes(&rd, rd.left);
    vt_show_trial_outcome(&d, &tx, code, postings);
    vt_rd_init(&rd, postings);
    vt_show_trial_postings(&d, &rd);
    vt_api_snap_fini(&snap);
    put_moment(m, a);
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
                ? "the query needs more memory than is free; try again"
                : "the chain is changing its epoch or stopping; try again");
    } else if (a->status != VT_OK) {
        vt_call_fail(hop->call, VT_RPC_INTERNAL,
                     "the contract cannot be run here (status %d); see the "
                     "node's log",
                     (int)a->status);
    } else {
        vt_call_begin(hop->call, &m);
        if (a->question.kind != 0) {
            put_simulation(&m, a);
        } else if (a->question.bytecode[0] == '\0') {
            put_answer(&m, a);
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

/* The input goes along, and perhaps what code it is. With a `kind`, it is the
 * payload of a transaction to simulate. */
static void send_question(struct vt_call *call, const struct vt_args *args,
                          struct vt_view input, uint64_t gas, uint16_t kind)
{
    struct ask_hop job = {
        .hop = {.ask = ask,
                .tell = tell,
                .release = free_ask,
                .turns = &args->chain->queues[VT_QUEUE_CONTRACTS]},
        .question = {.contract = args->address,
                     .caller = args->caller,
                     .kind = kind,
                     .gas = gas},
        .input = vt_memdup(input.ptr, input.len),
        .result = VT_BUF_INIT(2 * (size_t)VT_RUN_RESULT_MAX +
                              VT_TRIAL_POSTINGS_BYTES)};

    if (job.input == NULL) {
        vt_call_fail(call, VT_RPC_BUSY, "no memory for a request");
        return;
    }
    (void)snprintf(job.question.bytecode, sizeof job.question.bytecode, "%s",
                   args->has_bytecode ? args->bytecode : "");
    job.question.input = vt_view_of(job.input, input.len);
    vt_call_send(call, args->chain, &job.hop, sizeof job);
}

void vt_rpc_contract_check(struct vt_call *call, struct vt_args *args)
{
    send_question(call, args, vt_buf_view(&args->code), 0, 0);
}

/* ---- parameters. Each function returns 0 after it has failed the call. ----
 */

static int choose_gas(struct vt_call *call, const struct vt_args *args,
                      uint64_t *out)
{
    const uint64_t block = vt_rules_block_gas(args->chain->rules);
    struct vt_deployment d = {0};
    uint64_t most;

    (void)vt_deployment_get(args->snap->state, &args->address, &d);
    d.is_package |= args->has_package || args->has_payload ||
                    args->address.b[0] == VT_SCHEME_SECP256K1;
    most = d.is_package ? PACKAGE_GAS_MAX : DRAFT_GAS_MAX;
    most = block < most ? block : most;
    *out = args->gas != 0                             ? args->gas
           : d.is_package || most < DRAFT_GAS_DEFAULT ? most
                                                      : DRAFT_GAS_DEFAULT;
    if (*out > most) {
        vt_call_fail(
            call, VT_RPC_PARAMS,
            "'gas' is above %llu, the gas limit of a query on this chain",
            (unsigned long long)most);
    }
    return *out <= most;
}

/* The JSON parser has rounded such a number already. */
static int has_fraction(struct vt_view json)
{
    int in_string = 0;

    for (size_t i = 1; i < json.len; i++) {
        const uint8_t c = json.ptr[i];
        const uint8_t before = json.ptr[i - 1];

        if (in_string) {
            in_string = c != '"';
            i += c == '\\';
        } else if ((c == '.' || c == 'e') && before >= '0' && before <= '9') {
            return 1;
        } else {
            in_string = c == '"';
        }
    }
    return 0;
}

/* Turns `method` and `args` into args->input. */
static int make_input(struct vt_call *call, struct vt_args *args)
{
    const struct vt_json *list = vt_json_at(args->json, "args");
    const char *problem = NULL;
    struct vt_json *input = NULL;
    struct vt_json_maker m;

    if (!args->has_method_name && list == NULL) {
        return 1;
    }
    if (!args->has_method_name || args->has_input ||
        (list != NULL && !vt_json_is_array(list))) {
        vt_call_fail_param(call, "args", "an array",
                           "give 'method' with an array in 'args', or 'input'");
        return 0;
    }
    vt_json_begin_array(&m);
    vt_json_put_text(&m, NULL, args->method_name);
    for (size_t i = 0; i < vt_json_count(list); i++) {
        vt_json_put(&m, NULL, vt_json_item(list, i));
    }
    vt_buf_init(&args->input, VT_VM_TEXT_MAX);
    if (vt_json_end(&m, &input) != VT_OK ||
        vt_json_print(input, 0, &args->input) != VT_OK) {
        problem = "'args' exceeds 65536 bytes";
    } else if (has_fraction(vt_buf_view(&args->input))) {
        problem = "'args' has a number with a fraction or an exponent: write "
                  "it as a string, so that no digit is lost";
    }
    vt_json_free(input);
    if (problem != NULL) {
        vt_call_fail_param(call, "args", "an array", problem);
    }
    return problem == NULL;
}

static int read_payment(struct vt_call *call, const struct vt_args *args,
                        struct vt_tx_invoke *out)
{
    struct vt_asset asset;

    if (args->has_units &&
        vt_amount_parse(args->units, 0, &out->amount, NULL) != VT_OK) {
        vt_call_fail_param(call, "units", "a string of digits",
                           "'units' is not a whole amount");
        return 0;
    }
    return !args->has_asset || vt_api_find_asset(call, args, args->snap->state,
                                                 &out->asset, &asset);
}

void vt_rpc_contract_ask(struct vt_call *call, struct vt_args *args)
{
    uint64_t gas;

    if (choose_gas(call, args, &gas) && make_input(call, args)) {
        send_question(call, args, vt_buf_view(&args->input), gas, 0);
    }
}

static int can_simulate(struct vt_call *call, const struct vt_args *args)
{
    const int can = vt_rules_version(args->chain->rules) >= 2;

    if (!can) {
        vt_call_fail(call, VT_RPC_DENIED,
                     "a simulation needs rule version 2; the governors "
                     "can run `vtchain chain upgrade %s`",
                     args->chain->name);
    }
    return can;
}

void vt_rpc_contract_simulate(struct vt_call *call, struct vt_args *args)
{
    struct vt_tx_invoke invoke = {.act = !args->has_package  ? VT_INVOKE_CALL
                                         : args->has_address ? VT_INVOKE_UPGRADE
                                                             : VT_INVOKE_DEPLOY,
                                  .code = args->package,
                                  .contract = args->address,
                                  .asset = vt_asset_token};
    struct vt_buf payload = VT_BUF_INIT(VT_TX_MAX);
    uint64_t gas;

    if (!can_simulate(call, args)) {
        return;
    }
    if (!args->has_address && !args->has_package) {
        vt_call_fail_param(call, "address", "an address",
                           "give 'address', 'package' or both");
    } else if (choose_gas(call, args, &gas) && make_input(call, args) &&
               read_payment(call, args, &invoke)) {
        invoke.input = vt_buf_view(&args->input);
        if (vt_tx_invoke_encode(&invoke, &payload) == VT_OK) {
            send_question(call, args, vt_buf_view(&payload), gas, VT_TX_INVOKE);
        } else {
            vt_call_fail_param(call, "input", "at most one transaction",
                               "the input does not fit into a transaction");
        }
    }
    vt_buf_fini(&payload);
}

/* The caller stands in for a sponsor, whose limits a fee for the highest gas
 * limit would exceed. */
void vt_rpc_tx_simulate(struct vt_call *call, struct vt_args *args)
{
    struct vt_buf payload = VT_BUF_INIT(VT_TX_MAX);
    struct vt_tx_compound compound;
    uint64_t gas;

    if (!can_simulate(call, args) || !choose_gas(call, args, &gas)) {
        return;
    }
    if (args->has_kind &&
        vt_tx_has_flag(&(struct vt_tx){.kind = (uint16_t)args->kind},
                       VT_KIND_METERED)) {
        send_question(call, args, vt_buf_view(&args->payload), gas,
                      (uint16_t)args->kind);
        return;
    }
    if (args->has_kind || vt_tx_compound_decode(vt_buf_view(&args->payload),
                                                &compound) != VT_OK) {
        vt_call_fail_param(call, "payload", "bytes in hexadecimal",
                           "'payload' is not that of a compound transaction, "
                           "or of a 'kind' that uses gas");
        return;
    }
    compound.sponsor = vt_address_black_hole;
    if (vt_tx_compound_encode(&compound, &payload) == VT_OK) {
        send_question(call, args, vt_buf_view(&payload), gas, VT_TX_COMPOUND);
    } else {
        vt_call_fail(call, VT_RPC_BUSY, "no memory for a request");
    }
    vt_buf_fini(&payload);
}
