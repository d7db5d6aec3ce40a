/* SPDX-License-Identifier: Apache-2.0
 *
 * call.c - evm.call and evm.estimate, which run a transaction that nobody has
 * signed.
 */
#include "modules/contracts/contracts.h"

#include "modules/evm/rpc/rpc.h"

#include <inttypes.h>

#define INPUT_MAX (1u << 20)
#define OUTPUT_MAX (3u << 20)
#define ITEM_MAX 256u            /* bytes of an encoded authorization */
#define OSAKA_GAS_CAP (1u << 24) /* EIP-7825 */
#define CALL_STIPEND 2300u
#define ESTIMATE_PRECISION 64u /* It is at most 1/64 too high. */

/* ---- parameters ---------------------------------------------------------- */

static void put_list(struct vt_buf *out, const struct vt_rlp_writer *head,
                     struct vt_view rest)
{
    uint8_t bytes[VT_RLP_HEAD_MAX];
    struct vt_rlp_writer w = {bytes, sizeof bytes, 0};

    vt_rlp_put_head(&w, VT_RLP_LIST, head->len + rest.len);
    (void)vt_buf_put(out, bytes, w.len);
    (void)vt_buf_put(out, head->bytes, head->len);
    (void)vt_buf_put(out, rest.ptr, rest.len);
}

static const struct vt_json *list_at(struct vt_evm_job *job,
                                     const struct vt_json *json,
                                     const char *key)
{
    const struct vt_json *list = vt_json_at(json, key);

    if (!vt_json_is_null(list) && !vt_json_is_array(list)) {
        vt_evm_fail_param(job, key, "an array");
        return NULL;
    }
    return list;
}

static void put_address(struct vt_evm_job *job, const struct vt_json *item,
                        struct vt_rlp_writer *w)
{
    uint8_t address[VT_ETH_ADDRESS_LEN] = {0};

    if (!vt_evm_parse_fixed(job, vt_json_at(item, "address"), "an address",
                            address, sizeof address)) {
        vt_evm_fail_param(job, "an item of a list",
                          "an object with an address");
    }
    vt_rlp_put_string(w, vt_view_of(address, sizeof address));
}

static void read_access(struct vt_evm_call_job *c, const struct vt_json *item)
{
    const struct vt_json *keys = list_at(&c->job, item, "storageKeys");
    struct vt_buf slots = VT_BUF_INIT(INPUT_MAX);
    uint8_t bytes[ITEM_MAX];
    struct vt_rlp_writer w = {bytes, sizeof bytes, 0};

    for (size_t i = 0; i < vt_json_count(keys); i++) {
        uint8_t slot[1 + 32] = {VT_RLP_STRING + 32};

        (void)vt_evm_parse_fixed(&c->job, vt_json_item(keys, i),
                                 "a storage key", slot + 1, 32);
        (void)vt_buf_put(&slots, slot, sizeof slot);
    }
    put_address(&c->job, item, &w);
    vt_rlp_put_head(&w, VT_RLP_LIST, slots.len);
    put_list(&c->access_list, &w, vt_buf_view(&slots));
    (void)vt_evm_fail_on(&c->job, slots.failed);
    vt_buf_fini(&slots);
}

static void put_number(struct vt_evm_job *job, const struct vt_json *item,
                       const char *key, struct vt_rlp_writer *w)
{
    uint8_t word[32] = {0};

    (void)vt_evm_parse_word(job, vt_json_at(item, key), key, word);
    vt_rlp_put_word(w, word);
}

static void read_authorization(struct vt_evm_call_job *c,
                               const struct vt_json *item)
{
    uint8_t bytes[ITEM_MAX];
    struct vt_rlp_writer w = {bytes, sizeof bytes, 0};

    put_number(&c->job, item, "chainId", &w);
    put_address(&c->job, item, &w);
    put_number(&c->job, item, "nonce", &w);
    put_number(&c->job, item, "yParity", &w);
    put_number(&c->job, item, "r", &w);
    put_number(&c->job, item, "s", &w);
    put_list(&c->authorizations, &w, vt_view_of(NULL, 0));
}

static void read_lists(struct vt_evm_call_job *c, const struct vt_json *message)
{
    const struct vt_json *access = list_at(&c->job, message, "accessList");
    const struct vt_json *grants =
        list_at(&c->job, message, "authorizationList");
    struct vt_eth_authorization authorization;
    struct vt_rlp written;

    for (size_t i = 0; i < vt_json_count(access); i++) {
        read_access(c, vt_json_item(access, i));
    }
    for (size_t i = 0; i < vt_json_count(grants); i++) {
        read_authorization(c, vt_json_item(grants, i));
    }
    (void)vt_evm_fail_on(&c->job, c->access_list.failed);
    (void)vt_evm_fail_on(&c->job, c->authorizations.failed);
    /* The VM relies on well-formed lists. */
    written = (struct vt_rlp){.rest = vt_buf_view(&c->authorizations)};
    while (vt_eth_authorization_take(&written, &authorization)) {
        c->query.tx.type = VT_ETH_SET_CODE;
    }
    if (!vt_rlp_is_complete(&written)) {
        vt_evm_fail_param(&c->job, "an authorization", "as in EIP-7702");
    }
}

static void read_fields(struct vt_evm_call_job *c,
                        const struct vt_json *message)
{
    const struct vt_json *input = vt_json_at(message, "input");
    const struct vt_json *data = vt_json_at(message, "data");
    struct vt_evm_job *job = &c->job;
    struct vt_eth_tx *tx = &c->query.tx;

    (void)vt_evm_parse_fixed(job, vt_json_at(message, "from"), "from",
                             c->query.sender, VT_ETH_ADDRESS_LEN);
    tx->creates = !vt_evm_parse_fixed(job, vt_json_at(message, "to"), "to",
                                      tx->to, VT_ETH_ADDRESS_LEN);
    (void)vt_evm_parse_u64(job, vt_json_at(message, "gas"), "gas",
                           &tx->gas_limit);
    (void)vt_evm_parse_word(job, vt_json_at(message, "value"), "value",
                            tx->value);
    (void)vt_evm_parse_word(job, vt_json_at(message, "gasPrice"), "gasPrice",
                            tx->max_fee);
    memcpy(tx->max_tip, tx->max_fee, sizeof tx->max_tip);
    (void)vt_evm_parse_word(job, vt_json_at(message, "maxFeePerGas"),
                            "maxFeePerGas", tx->max_fee);
    (void)vt_evm_parse_word(job, vt_json_at(message, "maxPriorityFeePerGas"),
                            "maxPriorityFeePerGas", tx->max_tip);
    (void)vt_evm_parse_bytes(job, vt_json_is_null(input) ? data : input,
                             "input", &c->input);
    if (!vt_json_is_null(input) && !vt_json_is_null(data) &&
        !vt_json_equal(input, data)) {
        vt_evm_fail_param(job, "data", "absent, or equal to input");
    }
}

void vt_evm_parse_call(struct vt_evm_call_job *c, const struct vt_args *args,
                       const struct vt_json *overrides)
{
    const struct vt_json *message = vt_json_at(args->json, "message");
    struct vt_eth_tx *tx = &c->query.tx;
    uint64_t chain_id = vt_ethereum_chain_id(&args->chain->id);

    vt_buf_init(&c->input, INPUT_MAX);
    vt_buf_init(&c->access_list, INPUT_MAX);
    vt_buf_init(&c->authorizations, INPUT_MAX);
    vt_buf_init(&c->output, OUTPUT_MAX);
    if (!vt_json_is_object(message)) {
        vt_evm_fail_param(&c->job, "the call", "an object");
    }
    vt_evm_parse_overrides(&c->job, overrides, &c->overrides);
    *tx = (struct vt_eth_tx){.type = VT_ETH_DYNAMIC_FEE, .chain_id = chain_id};
    read_fields(c, message);
    read_lists(c, message);
    (void)vt_evm_parse_tag(&c->job, vt_json_at(args->json, "at"), "the block",
                           &c->job.tag);
    (void)vt_evm_parse_u64(&c->job, vt_json_at(message, "chainId"), "chainId",
                           &chain_id);
    if (chain_id != tx->chain_id) {
        vt_evm_fail(&c->job, VT_RPC_REFUSED,
                    "chainId does not match node's (have=%" PRIu64
                    ", want=%" PRIu64 ")",
                    chain_id, tx->chain_id);
    }
    tx->input = vt_buf_view(&c->input);
    tx->access_list = vt_buf_view(&c->access_list);
    tx->authorizations = vt_buf_view(&c->authorizations);
}

void vt_evm_release_call(struct vt_evm_job *job)
{
    struct vt_evm_call_job *c = (struct vt_evm_call_job *)job;

    vt_buf_fini(&c->input);
    vt_buf_fini(&c->access_list);
    vt_buf_fini(&c->authorizations);
    vt_buf_fini(&c->output);
    vt_evm_release_overrides(&c->overrides);
}

/* ---- one run ------------------------------------------------------------- */

/* Lowers the gas limit to what the sender can pay for beside the value. Returns
 * 0 if it lacks even the value. */
static int fit_to_funds(struct vt_exec *x, struct vt_evm_query *query)
{
    struct vt_evm_place sender;
    struct vt_wei funds;
    struct vt_wei value;
    uint64_t low = 0;

    vt_evm_find(x, query->sender, &sender);
    funds = vt_evm_balance(x, &sender);
    if (!vt_wei_of_word(x->rules, query->tx.value, &value) ||
        !vt_wei_take(x->rules, &funds, value)) {
        return 0;
    }
    for (uint64_t gas = query->tx.gas_limit; low < query->tx.gas_limit;
         gas = low + (query->tx.gas_limit - low + 1) / 2) {
        struct vt_wei rest = funds;
        struct vt_wei cost;

        if (vt_evm_cost(x->rules, &query->tx, gas, &cost) &&
            vt_wei_take(x->rules, &rest, cost)) {
            low = gas;
        } else {
            query->tx.gas_limit = gas - 1;
        }
    }
    return 1;
}

static void run_in(struct vt_exec *x, struct vt_evm_call_job *c)
{
    const uint64_t block = vt_evm_block_gas(x->rules);
    const uint64_t most = block < VT_EVM_GAS_MAX ? block : VT_EVM_GAS_MAX;
    const struct vt_amount price = vt_evm_price(x->rules, &c->query.tx);
    uint64_t *gas = &c->query.tx.gas_limit;
    const uint64_t wanted = *gas == 0 || *gas > most ? most : *gas;

    *gas = wanted;
    if (!vt_amount_is_zero(price) &&
        vt_amount_cmp(price, vt_evm_base_fee(x->rules)) < 0) {
        vt_evm_fail(&c->job, VT_RPC_REFUSED,
                    "max fee per gas less than block base fee");
    } else if (!fit_to_funds(x, &c->query)) {
        vt_evm_fail(&c->job, VT_RPC_REFUSED, VT_EVM_NO_FUNDS_TEXT);
    } else {
        c->query.output = &c->output;
        vt_evm_ask(x, &c->query);
        if (*gas < wanted && c->query.result.outcome == VT_EVM_INVALID &&
            *gas <= OSAKA_GAS_CAP) {
            vt_evm_fail(&c->job, VT_RPC_REFUSED, VT_EVM_NO_FUNDS_TEXT);
        }
    }
}

int vt_evm_run_call(struct vt_evm_call_job *c, struct vt_evm_tracer *tracer)
{
    const struct vt_evm_moment *at = &c->job.moment;
    struct vt_exec *x = NULL;

    if (!vt_evm_is_on(at->rules)) {
        vt_evm_fail(&c->job, VT_RPC_REFUSED,
                    "the chain had no EVM yet at block %" PRIu64,
                    at->context.height);
    } else if (!vt_evm_fail_on(&c->job, vt_exec_new(at->rules, at->state,
                                                    &at->context, &x))) {
        vt_evm_trace(x, tracer);
        if (vt_evm_apply_overrides(&c->job, x, &c->overrides)) {
            run_in(x, c);
        }
        (void)vt_evm_fail_on(&c->job, x->store->failed);
    }
    vt_exec_free(x);
    return !vt_evm_fail_on(&c->job, c->output.failed);
}

struct vt_view vt_evm_failure_text(uint32_t outcome, struct vt_view output)
{
    switch (outcome) {
    case VT_OUT_REVERTED:
        return vt_view_str("execution reverted");
    case VT_OUT_NO_GAS:
        return vt_view_str("out of gas");
    case VT_OUT_NO_FUNDS:
        return vt_view_str("insufficient balance for transfer");
    default:
        return output.len > 0 ? output : vt_view_str(vt_outcome_text(outcome));
    }
}

static void report_failure(struct vt_evm_call_job *c)
{
    const uint32_t outcome = c->query.result.outcome;
    const struct vt_view output = vt_buf_view(&c->output);
    const struct vt_view text = vt_evm_failure_text(
        outcome, output.len > 0 ? output : vt_view_str(c->query.err.text));

    if (outcome == VT_OUT_REVERTED) {
        vt_evm_fail_reverted(&c->job, output);
    } else {
        vt_evm_fail(&c->job, VT_RPC_REFUSED, "%.*s", (int)text.len,
                    (const char *)text.ptr);
    }
}

static int call_once(struct vt_evm_job *job)
{
    struct vt_evm_call_job *c = (struct vt_evm_call_job *)job;

    if (!vt_evm_run_call(c, NULL)) {
        return 1;
    }
    if (c->query.result.outcome == VT_OUT_DONE) {
        vt_evm_put_data(&job->out, NULL, c->output.data, c->output.len);
    } else {
        report_failure(c);
    }
    return 1;
}

void vt_rpc_evm_call(struct vt_call *call, struct vt_args *args)
{
    struct vt_evm_call_job c = {.job = {.prepare = vt_evm_want_tagged_state,
                                        .work = call_once,
                                        .release = vt_evm_release_call},
                                .query.is_uncapped = 1};

    vt_evm_parse_call(&c, args, vt_json_at(args->json, "overrides"));
    vt_evm_start(call, args, &c.job, sizeof c);
}

/* ---- estimates ----------------------------------------------------------- */

struct estimate {
    struct vt_evm_call_job call;
    uint64_t too_little, enough; /* Both are 0 before the first success. */
    uint64_t gas_run;            /* of that success */
};

/* Runs with the most gas that a transaction of this sender could have. */
static void try_most(struct estimate *e)
{
    struct vt_evm_query *query = &e->call.query;

    if (!vt_evm_run_call(&e->call, NULL)) {
        return;
    }
    if (query->result.outcome == VT_OUT_DONE) {
        e->enough = query->tx.gas_limit;
        e->gas_run = query->result.gas_run;
        e->too_little = e->gas_run - 1;
    } else if (query->result.outcome == VT_EVM_INVALID &&
               query->tx.gas_limit > OSAKA_GAS_CAP) {
        query->tx.gas_limit = OSAKA_GAS_CAP;
    } else if (query->result.outcome == VT_OUT_NO_GAS) {
        vt_evm_fail(&e->call.job, VT_RPC_REFUSED,
                    "gas required exceeds allowance (%" PRIu64 ")",
                    query->tx.gas_limit);
    } else {
        report_failure(&e->call);
    }
}

/* Most transactions need only what they run on, before the refund. A call keeps
 * back 1/64 of its caller's gas, so the others mostly need a little more. */
static uint64_t next_guess(const struct estimate *e)
{
    const uint64_t with_reserve = (e->gas_run + CALL_STIPEND) * 64 / 63;
    const uint64_t middle = e->too_little + (e->enough - e->too_little) / 2;

    if (e->too_little < e->gas_run) {
        return e->gas_run;
    }
    if (e->too_little < with_reserve && with_reserve < e->enough) {
        return with_reserve;
    }
    return middle < 2 * e->too_little ? middle : 2 * e->too_little;
}

static int narrow(struct vt_evm_job *job)
{
    struct estimate *e = (struct estimate *)job;
    struct vt_evm_query *query = &e->call.query;

    if (e->enough == 0) {
        try_most(e);
        return 0;
    }
    if (e->enough - e->too_little <=
        (e->too_little < e->gas_run ? 1 : e->enough / ESTIMATE_PRECISION)) {
        vt_evm_put_u64(&job->out, NULL, e->enough);
        return 1;
    }
    query->tx.gas_limit = next_guess(e);
    if (vt_evm_run_call(&e->call, NULL)) {
        *(query->result.outcome == VT_OUT_DONE ? &e->enough : &e->too_little) =
            query->tx.gas_limit;
    }
    return 0;
}

void vt_rpc_evm_estimate(struct vt_call *call, struct vt_args *args)
{
    struct estimate e = {.call.job = {.prepare = vt_evm_want_tagged_state,
                                      .work = narrow,
                                      .release = vt_evm_release_call}};
    struct vt_evm_job *job = &e.call.job;

    vt_evm_parse_call(&e.call, args, vt_json_at(args->json, "overrides"));
    if (job->tag.kind == VT_EVM_LATEST) { /* It would run in the next block. */
        job->tag.kind = VT_EVM_PENDING;
    }
    vt_evm_start(call, args, job, sizeof e);
}
