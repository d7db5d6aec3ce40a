/* SPDX-License-Identifier: Apache-2.0
 *
 * send.c - from actions to an outcome: payload, gas limit, fee, nonce,
 * signature and delivery.
 */
#include "client.h"

#include "modules/compound/schema.h"
#include "wire/salt.h"

#include <inttypes.h>

struct draft {
    vtc_tx *tx;
    const vtc_key *key;
    const vtc_send_options *options;
    struct vt_tx envelope;
    struct vt_buf payload, hex;
    uint64_t gas_decimals, next_nonce;
};

/* One action without a sponsor is a transaction of its own kind. */
static void make_payload(struct draft *d, vtc_error *error)
{
    struct vt_tx_compound compound = {.count = d->tx->count,
                                      .actions = vt_buf_view(&d->tx->actions)};
    struct vt_view rest = compound.actions;
    struct vt_action action;

    if (d->options->sponsor != NULL) {
        (void)sdk_parse_address(d->options->sponsor, &compound.sponsor, error);
    }
    while (vt_action_take(&rest, &action)) {
        const struct sdk_record *record = sdk_record_of_kind(action.kind);

        if (compound.count == 1 && d->options->sponsor == NULL) {
            d->envelope.kind = action.kind;
            d->envelope.payload = action.payload;
            return;
        }
        if ((record->flags & VT_KIND_ACTION) == 0) {
            sdk_fail(error, VTC_INPUT,
                     "'%s' must be a transaction of its own, without a sponsor",
                     record->type->name);
        }
    }
    if (vt_tx_compound_encode(&compound, &d->payload) == VT_E_LIMIT) {
        sdk_fail(error, VTC_INPUT, "the transaction exceeds %u bytes",
                 VT_TX_MAX);
    }
    (void)sdk_check(d->payload.failed, VTC_SYSTEM, NULL, error);
    d->envelope.kind = VT_TX_COMPOUND;
    d->envelope.payload = vt_buf_view(&d->payload);
}

static struct vt_json *simulate_invoke(struct draft *d, const char *caller,
                                       vtc_error *error)
{
    SDK_JSON params = NULL;
    struct vt_tx_invoke invoke;
    struct vt_json_maker m;

    (void)vt_tx_invoke_decode(d->envelope.payload, &invoke);
    vt_json_begin(&m);
    if (invoke.act != VT_INVOKE_CALL) {
        vt_json_put_hash(&m, "package", &invoke.code);
    }
    if (invoke.act != VT_INVOKE_DEPLOY) {
        vt_json_put_text(&m, "address",
                         sdk_address_text(&invoke.contract).text);
    }
    vt_json_put_text(&m, "caller", caller);
    vt_json_put_hex(&m, "input", invoke.input);
    vt_json_put_hash(&m, "asset", &invoke.asset);
    vt_json_put_amount(&m, "units", invoke.amount, 0);
    params = sdk_end(&m, error);
    return sdk_rpc(d->tx->client, "contract.simulate", params, error);
}

/* A transaction that would fail is not sent, and so costs nothing. */
static void estimate_gas(struct draft *d, vtc_error *error)
{
    const vtc_text caller = vtc_key_address(d->key);
    SDK_JSON params = NULL;
    SDK_JSON trial = NULL;
    const char *code;
    uint64_t used;

    if (d->envelope.kind == VT_TX_INVOKE) {
        trial = simulate_invoke(d, caller.text, error);
    } else if (d->envelope.kind == VT_TX_COMPOUND) {
        params = sdk_format(error, "{\"caller\":\"%s\",\"payload\":\"%s\"}",
                            caller.text,
                            sdk_hex(d->envelope.payload, &d->hex, error));
        trial = sdk_rpc(d->tx->client, "tx.simulate", params, error);
    }
    if (trial == NULL) {
        return;
    }
    code = vt_json_text_or(trial, "code", "");
    if (strcmp(code, "done") != 0) {
        sdk_fail_run(error, vt_json_at(trial, "run"), code,
                     vt_json_text_or(trial, "text", code));
    } else if (!sdk_get_number(trial, "gas_estimate", &d->envelope.gas_limit)) {
        sdk_fail(error, VTC_UNAVAILABLE, "the node did not estimate the gas");
    } else if (d->options->valid_for != 0 &&
               sdk_get_number(trial, "gas_used", &used)) {
        d->envelope.gas_limit = vt_salt_estimate(d->envelope.gas_limit, used,
                                                 vtc_random_salt(error));
    }
}

static void ask_fee(struct draft *d, vtc_error *error)
{
    VTC_AUTO(vtc_value)
    quote =
        vtc_rpc(d->tx->client, "tx.fee", error,
                "{\"kind\":%d,\"payload\":\"%s\",\"gas\":%" PRIu64 "}",
                d->envelope.kind, sdk_hex(d->envelope.payload, &d->hex, error),
                d->envelope.gas_limit);

    if (vt_json_get_amount(sdk_json(quote), "units", 0, &d->envelope.fee,
                           NULL) != VT_OK) {
        sdk_fail(error, VTC_UNAVAILABLE, "the node did not state a fee");
    }
}

/* The first id that a client sees is the only one that it signs for. */
static int is_our_chain(vtc_client *client, const struct vt_hash *id)
{
    int is_same;

    (void)pthread_mutex_lock(&client->lock);
    if (!client->has_chain_id) {
        client->chain_id = *id;
        client->has_chain_id = 1;
    }
    is_same = vt_hash_eq(&client->chain_id, id);
    (void)pthread_mutex_unlock(&client->lock);
    return is_same;
}

static void ask_nonce(struct sdk_connection *c, void *context, vtc_error *error)
{
    struct draft *d = context;
    const uint64_t valid_for = d->options->valid_for;
    struct vt_hash *id = &d->envelope.chain_id;
    SDK_JSON status = sdk_call(c, "chain.status", error, "{}");
    SDK_JSON account = NULL;
    uint64_t height = 0;

    if (vt_json_get_hash(status, "chain_id", id, NULL) != VT_OK ||
        !sdk_get_number(status, "final_height", &height) ||
        !sdk_get_number(status, "gas.decimals", &d->gas_decimals)) {
        sdk_fail(error, VTC_UNAVAILABLE, "%s did not describe the chain",
                 c->node->args.endpoint);
    } else if (!is_our_chain(c->client, id)) {
        sdk_fail(error, VTC_ACCESS, "%s serves another chain, whose id is %s",
                 c->node->args.endpoint, sdk_hash_text(id).text);
    }
    d->envelope.valid_until = valid_for == 0 || valid_for > UINT64_MAX - height
                                  ? 0
                                  : height + valid_for;
    account =
        sdk_call(c, "account.get", error, "{\"address\":\"%s\",\"count\":1}",
                 vtc_key_address(d->key).text);
    if (!sdk_get_number(account, "next_nonce", &d->next_nonce)) {
        sdk_fail(error, VTC_UNAVAILABLE, "%s has not caught up yet",
                 c->node->args.endpoint);
    }
}

static int add_salt(struct draft *d, vtc_error *error)
{
    const int is_metered =
        (sdk_record_of_kind(d->envelope.kind)->flags & VT_KIND_METERED) != 0;

    vt_salt_apply(&d->envelope, vtc_random_salt(error), is_metered);
    return sdk_ok(error);
}

static int settle_fee(struct draft *d, vtc_error *error)
{
    const vtc_send_options *o = d->options;
    struct vt_amount most;
    vtc_text fee;

    if (o->fee != NULL) {
        (void)sdk_parse_amount(o->fee, d->gas_decimals, &d->envelope.fee,
                               error);
    }
    if (o->fee_max != NULL &&
        sdk_parse_amount(o->fee_max, d->gas_decimals, &most, error) &&
        vt_amount_cmp(d->envelope.fee, most) > 0) {
        vt_amount_format(d->envelope.fee, (uint32_t)d->gas_decimals, fee.text);
        sdk_fail(error, VTC_INPUT, "the fee is %s, but fee_max is %s", fee.text,
                 o->fee_max);
    }
    return sdk_ok(error);
}

static void sign(struct draft *d, vtc_error *error)
{
    const vtc_send_options *o = d->options;
    SDK_BUF raw = VT_BUF_INIT(VT_TX_MAX);

    sdk_sign(d->key, &d->envelope, &raw, error);
    if (!sdk_ok(error)) {
        return;
    }
    d->tx->id = sdk_hash_text(&d->envelope.id);
    (void)sdk_hex(vt_buf_view(&raw), &d->tx->raw, error);
    if (sdk_ok(error) && o->on_signed != NULL &&
        o->on_signed(o->context, d->tx) != 0) {
        sdk_fail(error, VTC_INPUT, "on_signed failed, so nothing was sent");
        vt_buf_fini(&d->tx->raw);
    }
}

static void await_outcome(vtc_tx *tx, const vtc_send_options *o,
                          vtc_error *error)
{
    SDK_JSON result =
        tx->outcome != NULL && !o->wait_for_proof
            ? vt_json_hold(tx->outcome)
            : sdk_deliver(tx, o->wait_for_proof ? "executed" : "final",
                          o->timeout_ms, error);
    const char *code;

    /* A light node reports a receipt only when the next block has proven it. */
    if (result != NULL && vt_json_is_null(vt_json_at(result, "receipt"))) {
        vt_json_free(result);
        result = sdk_deliver(tx, "executed", o->timeout_ms, error);
    }
    code = vt_json_text_or(result, "receipt.code", NULL);
    if (code == NULL) {
        sdk_fail(error, VTC_OUTCOME_UNKNOWN,
                 "the node gave no receipt for transaction %s; send it again",
                 tx->id.text);
        return;
    }
    if (tx->outcome == NULL) {
        tx->outcome = vt_json_hold(result);
    }
    if (strcmp(code, "done") != 0) {
        sdk_fail_run(error, vt_json_at(result, "run"), code,
                     vt_json_text_or(result, "receipt.text", code));
    }
}

static void send_first(struct draft *d, vtc_error *error)
{
    const vtc_send_options *o = d->options;
    vtc_client *client = d->tx->client;
    struct sdk_nonce nonce = {NULL, NULL, 0};

    if (!sdk_nonce_begin_turn(client, sdk_key_sender(d->key), &nonce, error)) {
        return;
    }
    sdk_run(client, o->timeout_ms, ask_nonce, d, error);
    if (settle_fee(d, error) && add_salt(d, error)) {
        sdk_nonce_reserve(client, &nonce, d->next_nonce);
        d->envelope.nonce = nonce.number;
        sign(d, error);
        vt_json_free(sdk_deliver(d->tx, "received", o->timeout_ms, error));
    }
    if (!sdk_ok(error)) {
        /* The next sender must find the nonce free. */
        sdk_nonce_release(client, &nonce, 0);
        sdk_nonce_end_turn(&nonce);
        return;
    }
    sdk_nonce_end_turn(&nonce);
    await_outcome(d->tx, o, error);
    sdk_nonce_release(client, &nonce, d->tx->outcome != NULL);
}

void vtc_tx_send(vtc_tx *tx, const vtc_key *key,
                 const vtc_send_options *options, vtc_error *error)
{
    static const vtc_send_options defaults;
    struct draft d = {.tx = tx,
                      .key = key,
                      .options = options == NULL ? &defaults : options,
                      .payload = VT_BUF_INIT(VT_TX_MAX)};

    if (!sdk_given(tx, "the transaction", error)) {
        return;
    }
    if (vtc_tx_raw(tx) != NULL) {
        await_outcome(tx, d.options, error);
        return;
    }
    if (tx->is_incomplete) {
        sdk_fail(error, VTC_INPUT,
                 "an action could not be added; make a new transaction");
    } else if (tx->count == 0) {
        sdk_fail(error, VTC_INPUT, "the count of actions must be at least 1");
    }
    if (!sdk_given(key, "the key", error)) {
        return;
    }
    make_payload(&d, error);
    d.envelope.gas_limit = d.options->gas_limit;
    if (d.envelope.gas_limit == 0) {
        estimate_gas(&d, error);
    }
    if (d.options->fee == NULL) {
        ask_fee(&d, error);
    }
    send_first(&d, error);
    vt_buf_fini(&d.payload);
    vt_buf_fini(&d.hex);
}

vtc_tx *vtc_pay(vtc_client *client, const vtc_key *key, const char *to,
                const char *amount, const vtc_send_options *options,
                vtc_error *error)
{
    vtc_tx *tx = vtc_tx_new(client, error);

    vtc_tx_transfer(tx, to, amount, NULL, NULL, error);
    vtc_tx_send(tx, key, options, error);
    return tx;
}
