/* SPDX-License-Identifier: Apache-2.0
 *
 * draft.c - from actions to an envelope: payload, gas limit, fee, and a request
 * id or a nonce.
 */
#include "client.h"

#include "modules/compound/schema.h"

#include <inttypes.h>
#include <stdlib.h>
#include <time.h>

#define VALID_FOR_DEFAULT 1000u
/* A proposal lasts as long as the chain allows, but at most a day. */
#define PROPOSAL_MS_MAX 86400000u
#define CLOCK_MARGIN_MS 60000u
#define GAS_SALT_RANGE (1u << 14)
/* Such a limit may be the chain's maximum, and the salt is under a thousandth
 * of it. */
#define GAS_AMPLE (1u << 24)
/* The limit for a random id, and the least that a chain may set for a key. */
#define EXPIRY_ALWAYS_MS 600000u

/* One action without a sponsor is a transaction of its own kind. */
static void make_payload(struct sdk_draft *d, vtc_error *error)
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

static struct vt_json *simulate_invoke(struct sdk_connection *c,
                                       const struct sdk_draft *d,
                                       const char *caller, vtc_error *error)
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
    return sdk_call_with(c, "contract.simulate", params, error);
}

static void simulate(struct sdk_connection *c, struct sdk_draft *d,
                     vtc_error *error)
{
    const vtc_text caller = vtc_key_address(d->key);
    SDK_JSON trial =
        d->envelope.kind == VT_TX_INVOKE
            ? simulate_invoke(c, d, caller.text, error)
            : sdk_call(c, "tx.simulate", error,
                       "{\"caller\":\"%s\",\"payload\":\"%s\"}", caller.text,
                       sdk_hex(d->envelope.payload, &d->hex, error));
    const char *code;

    if (trial == NULL) {
        return;
    }
    code = vt_json_text_or(trial, "code", "");
    if (strcmp(code, "done") != 0) {
        sdk_fail_run(error, vt_json_at(trial, "run"), code,
                     vt_json_text_or(trial, "text", code));
    } else if (!sdk_get_number(trial, "gas_estimate", &d->envelope.gas_limit)) {
        sdk_fail(error, VTC_UNAVAILABLE, "the node did not estimate the gas");
    }
}

/* A transaction that would fail is not sent, and so costs nothing. But a repeat
 * may fail only because the first attempt has run. It runs nothing, so it needs
 * no gas, and its submission returns the first outcome. */
static void estimate_gas(struct sdk_connection *c, void *context,
                         vtc_error *error)
{
    struct sdk_draft *d = context;
    vtc_error lookup = {0};
    SDK_JSON found = NULL;

    simulate(c, d, error);
    if (sdk_ok(error) || error->kind == VTC_UNAVAILABLE ||
        d->options->request_id == NULL) {
        return;
    }
    found = sdk_call(c, "ledger.request", &lookup,
                     "{\"sender\":\"%s\",\"id\":\"%s\"}",
                     vtc_key_address(d->key).text,
                     sdk_hash_text(&d->envelope.request_id).text);
    d->is_repeat = vt_json_at(found, "value.tx") != NULL;
    if (d->is_repeat || (!sdk_ok(&lookup) && lookup.kind != VTC_RPC)) {
        *error = lookup;
    }
}

static void ask_fee(struct sdk_draft *d, vtc_error *error)
{
    VTC_AUTO(vtc_value) quote = NULL;

    sdk_key_describe(d->key, &d->envelope);
    quote =
        vtc_rpc(d->tx->client, "tx.fee", error,
                "{\"kind\":%d,\"payload\":\"%s\",\"gas\":%" PRIu64
                ",\"signatures\":%u}",
                d->envelope.kind, sdk_hex(d->envelope.payload, &d->hex, error),
                d->envelope.gas_limit, vt_tx_sig_count(&d->envelope));
    if (vt_json_get_amount(sdk_json(quote), "units", 0, &d->envelope.fee,
                           NULL) != VT_OK) {
        sdk_fail(error, VTC_UNAVAILABLE, "the node did not state a fee");
    }
}

static int is_metered(const struct vt_tx *envelope)
{
    return (sdk_record_of_kind(envelope->kind)->flags & VT_KIND_METERED) != 0;
}

/* A salt gives different ids to equal transactions that have one nonce or one
 * key. Otherwise they would be one transaction, and both senders would get its
 * receipt. */
static uint64_t random_salt(vtc_error *error)
{
    uint64_t bits = 0;

    sdk_random(&bits, sizeof bits, error);
    return bits % (UINT64_C(1) << 52);
}

/* Unused gas is refunded, and a kind that is not metered ignores the limit. */
static void salt_gas(struct sdk_draft *d, vtc_error *error)
{
    uint64_t *gas = &d->envelope.gas_limit;

    if (!sdk_ok(error) || (!d->needs_nonce && d->options->request_id == NULL)) {
        return;
    }
    if (!is_metered(&d->envelope)) {
        *gas = random_salt(error);
    } else if (d->needs_nonce) {
        const uint64_t salt = random_salt(error) % GAS_SALT_RANGE;

        *gas = *gas >= GAS_AMPLE ? *gas - salt : *gas + salt;
    }
}

void sdk_draft_begin(struct sdk_draft *d, vtc_error *error)
{
    const vtc_send_options *o = d->options;

    d->payload = (struct vt_buf)VT_BUF_INIT(VT_TX_MAX);
    d->needs_nonce = o->ordered != 0 || o->valid_for != 0;
    if (d->tx->is_incomplete) {
        sdk_fail(error, VTC_INPUT,
                 "an action could not be added; make a new transaction");
    } else if (d->tx->count == 0) {
        sdk_fail(error, VTC_INPUT, "the count of actions must be at least 1");
    } else if (o->request_id != NULL && d->needs_nonce) {
        sdk_fail(error, VTC_INPUT,
                 "a request id replaces the nonce, so it excludes ordered and "
                 "valid_for; use request_expiry_ms to limit the time");
    } else if (o->request_id != NULL) {
        sdk_set_request_key(&d->envelope, o->request_id, error);
    } else if (o->request_expiry_ms != 0 && d->needs_nonce) {
        sdk_fail(error, VTC_INPUT,
                 "ordered and valid_for use a nonce, so leave out "
                 "request_expiry_ms");
    } else if (d->is_proposal && !d->needs_nonce) {
        /* Only a key may outlast ten minutes, so the random id counts as one.
         */
        d->envelope.guard = VT_GUARD_REQUEST_KEY;
        sdk_random(&d->envelope.request_id, sizeof d->envelope.request_id,
                   error);
    }
    if (!sdk_given(d->key, "the key", error)) {
        return;
    }
    make_payload(d, error);
    d->envelope.gas_limit = o->gas_limit;
    if (o->gas_limit == 0 && (d->envelope.kind == VT_TX_INVOKE ||
                              d->envelope.kind == VT_TX_COMPOUND)) {
        sdk_run(d->tx->client, SDK_HEALTHY, 0, estimate_gas, d, error);
    }
    salt_gas(d, error);
    if (o->fee == NULL) {
        ask_fee(d, error);
    }
}

void sdk_draft_end(struct sdk_draft *d)
{
    vt_buf_fini(&d->payload);
    vt_buf_fini(&d->hex);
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

static uint64_t node_time_ms(const struct sdk_connection *c,
                             const struct vt_json *status, vtc_error *error)
{
    const uint64_t now_ms =
        vt_client_time_ms(c->http, vt_json_u64_or(status, "final_time_ms", 0));
    struct vt_err why = VT_ERR_INIT;

    if (vt_client_check_time(now_ms, &why) != VT_OK) {
        sdk_fail(error, VTC_ACCESS, "%s: %s", c->node->args.endpoint, why.text);
    }
    return now_ms;
}

/* Returns UINT64_MAX for a text that is no duration. */
static uint64_t duration_ms(const char *text)
{
    static const struct {
        const char *name;
        uint64_t ms;
    } units[] = {
        {"ms", 1}, {"s", 1000}, {"m", 60000}, {"h", 3600000}, {"d", 86400000}};
    char *unit;
    const uint64_t count = strtoull(text, &unit, 10);

    for (size_t i = 0; i < sizeof units / sizeof *units; i++) {
        if (strcmp(unit, units[i].name) == 0) {
            return count * units[i].ms;
        }
    }
    return UINT64_MAX;
}

/* Returns UINT64_MAX if the node does not know it, as a light node may not. */
static uint64_t request_memory_ms(struct sdk_connection *c, vtc_error *error)
{
    vtc_error lookup = {0};
    SDK_JSON found = sdk_call(c, "chain.params", &lookup, "{}");
    const struct vt_json *all = vt_json_at(found, "parameters");

    if (sdk_ok(error) && lookup.kind != VTC_RPC) {
        *error = lookup;
    }
    for (size_t i = 0; i < vt_json_count(all); i++) {
        const struct vt_json *one = vt_json_item(all, i);

        if (strcmp(vt_json_text_or(one, "name", ""), "chain.request_memory") ==
            0) {
            return duration_ms(vt_json_text_or(one, "value", ""));
        }
    }
    return UINT64_MAX;
}

/* The chain would refuse a long expiry only after everyone has signed. */
static uint64_t choose_expiry(struct sdk_connection *c,
                              const struct sdk_draft *d, vtc_error *error)
{
    const uint64_t given = d->options->request_expiry_ms;
    uint64_t limit;

    if (given == 0 && (!d->is_proposal || d->options->request_id != NULL)) {
        return SDK_REQUEST_EXPIRY_MS;
    }
    if (given != 0 && given <= EXPIRY_ALWAYS_MS) {
        return given;
    }
    if (d->envelope.guard != VT_GUARD_REQUEST_KEY) {
        sdk_fail(error, VTC_INPUT,
                 "the expiry may be at most 10 minutes; for more, give a "
                 "request id");
        return given;
    }
    limit = request_memory_ms(c, error);
    if (given > limit) {
        sdk_fail(error, VTC_INPUT,
                 "the expiry may be at most %" PRIu64
                 " ms, which is chain.request_memory",
                 limit);
    }
    limit = limit < PROPOSAL_MS_MAX ? limit : PROPOSAL_MS_MAX;
    return given != 0 ? given : limit - CLOCK_MARGIN_MS;
}

static void choose_request(struct sdk_connection *c, struct sdk_draft *d,
                           const struct vt_json *status, vtc_error *error)
{
    const uint64_t now_ms = node_time_ms(c, status, error);
    const uint64_t expiry_ms = choose_expiry(c, d, error);
    struct vt_tx *envelope = &d->envelope;

    if (expiry_ms > (uint64_t)INT64_MAX - now_ms) {
        sdk_fail(error, VTC_INPUT, "request_expiry_ms is too large");
    }
    envelope->expires_ms = now_ms + expiry_ms;
    if (envelope->guard != VT_GUARD_REQUEST_KEY) {
        sdk_set_random_id(envelope, error);
    } else if (is_metered(envelope)) {
        envelope->expires_ms -= random_salt(error) % (expiry_ms / 10 + 1);
    }
}

static void ask_nonce(struct sdk_connection *c, struct sdk_draft *d,
                      uint64_t height, const char *fault, vtc_error *error)
{
    const uint64_t valid_for =
        d->options->valid_for == 0 ? VALID_FOR_DEFAULT : d->options->valid_for;
    SDK_JSON account =
        sdk_call(c, "account.get", error, "{\"address\":\"%s\",\"count\":1}",
                 vtc_key_address(d->key).text);

    if (!sdk_get_number(account, "next_nonce", &d->envelope.nonce)) {
        sdk_fail(error, VTC_UNAVAILABLE, "%s: %s", c->node->args.endpoint,
                 fault != NULL ? fault : "it has not caught up yet");
        return;
    }
    d->envelope.valid_until =
        valid_for > UINT64_MAX - height ? 0 : height + valid_for;
}

static void ask_chain(struct sdk_connection *c, void *context, vtc_error *error)
{
    struct sdk_draft *d = context;
    struct vt_hash *id = &d->envelope.chain_id;
    SDK_JSON status = sdk_call(c, "chain.status", error, "{}");
    uint64_t height = 0;

    if (vt_json_get_hash(status, "chain_id", id, NULL) != VT_OK ||
        !sdk_get_number(status, "final_height", &height) ||
        !sdk_get_number(status, "gas.decimals", &d->gas_decimals)) {
        sdk_fail(error, VTC_UNAVAILABLE, "%s did not describe the chain",
                 c->node->args.endpoint);
    } else if (!is_our_chain(c->client, id)) {
        sdk_fail(error, VTC_ACCESS, "%s serves another chain, whose id is %s",
                 c->node->args.endpoint, sdk_hash_text(id).text);
    } else if (!d->needs_nonce) {
        choose_request(c, d, status, error);
    }
    if (d->needs_nonce) {
        ask_nonce(c, d, height, sdk_fault_of(status), error);
    }
}

int sdk_draft_complete(struct sdk_draft *d, vtc_error *error)
{
    const vtc_send_options *o = d->options;
    struct vt_amount most;
    vtc_text fee;

    sdk_run(d->tx->client, SDK_HEALTHY, o->timeout_ms, ask_chain, d, error);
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
