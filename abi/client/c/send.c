/* SPDX-License-Identifier: Apache-2.0
 *
 * send.c - signs a draft, delivers it and waits for its outcome.
 */
#include "client.h"

#define RESIGN_PAUSE_FIRST_MS 100u
#define RESIGN_PAUSE_MAX_MS 2000u

static void sign(struct sdk_draft *d, vtc_error *error)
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

/* A node leaves `repeated` out unless it is true. */
static struct vt_json *outcome_of(const struct vt_json *result,
                                  vtc_error *error)
{
    struct vt_json_maker m;

    vt_json_begin(&m);
    vt_json_put_members(&m, result);
    if (vt_json_at(result, "repeated") == NULL) {
        vt_json_put_bool(&m, "repeated", 0);
    }
    return sdk_end(&m, error);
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
        tx->outcome = outcome_of(result, error);
    }
    if (!sdk_ok(error)) {
        sdk_fail_unknown(tx, error);
    } else if (strcmp(code, "done") != 0) {
        sdk_fail_run(error, vt_json_at(result, "run"), code,
                     vt_json_text_or(result, "receipt.text", code));
    }
}

static uint32_t timeout_of(const struct sdk_draft *d)
{
    return d->options->timeout_ms == 0 ? d->tx->client->timeout_ms
                                       : d->options->timeout_ms;
}

static void send_with_nonce(struct sdk_draft *d, vtc_error *error)
{
    const vtc_send_options *o = d->options;
    vtc_client *client = d->tx->client;
    struct sdk_nonce nonce = {.account = NULL};

    if (!sdk_nonce_begin_turn(client, &d->key->address, timeout_of(d), &nonce,
                              error)) {
        return;
    }
    if (sdk_draft_complete(d, error)) {
        sdk_nonce_reserve(client, &nonce, d->envelope.nonce);
        d->envelope.nonce = nonce.number;
        sign(d, error);
        vt_json_free(sdk_deliver(d->tx, "received", o->timeout_ms, error));
    }
    if (!sdk_ok(error)) {
        /* The next sender must find the nonce free. */
        sdk_nonce_release(client, &nonce, 0);
        sdk_nonce_end_turn(client, &nonce, 0);
        return;
    }
    sdk_nonce_end_turn(client, &nonce, 1);
    await_outcome(d->tx, o, error);
    sdk_nonce_release(client, &nonce, d->tx->outcome != NULL);
}

static void attempt(struct sdk_draft *d, vtc_error *error)
{
    if (!sdk_draft_complete(d, error)) {
        return;
    }
    sign(d, error);
    /* No refusal may hide that an earlier attempt has run. */
    d->tx->may_be_held = d->is_repeat && sdk_ok(error);
    vt_json_free(sdk_deliver(d->tx, "received", d->options->timeout_ms, error));
    if (sdk_ok(error)) {
        await_outcome(d->tx, d->options, error);
    }
}

/* Expired bytes never run, and the key keeps all other attempts from running
 * twice, so it is safe to sign again. */
static void send_with_request_id(struct sdk_draft *d, vtc_error *error)
{
    const vtc_send_options *o = d->options;
    const uint64_t deadline = sdk_now_ms() + timeout_of(d);
    uint32_t pause = RESIGN_PAUSE_FIRST_MS;

    attempt(d, error);
    while (o->request_id != NULL && error->kind == VTC_REJECTED &&
           strcmp(error->code, "request_expired") == 0 &&
           sdk_now_ms() < deadline) {
        *error = (vtc_error){0};
        vt_buf_fini(&d->tx->raw);
        /* Each expired attempt makes an idle chain produce a block. */
        sdk_sleep(pause);
        pause =
            2 * pause < RESIGN_PAUSE_MAX_MS ? 2 * pause : RESIGN_PAUSE_MAX_MS;
        attempt(d, error);
    }
}

void vtc_tx_send(vtc_tx *tx, const vtc_key *key,
                 const vtc_send_options *options, vtc_error *error)
{
    static const vtc_send_options defaults;
    struct sdk_draft d = {
        .tx = tx, .key = key, .options = options == NULL ? &defaults : options};

    if (!sdk_given(tx, "the transaction", error)) {
        return;
    }
    if (vtc_tx_raw(tx) != NULL) {
        await_outcome(tx, d.options, error);
        return;
    }
    sdk_draft_begin(&d, error);
    if (sdk_ok(error) && d.needs_nonce) {
        send_with_nonce(&d, error);
    } else if (sdk_ok(error)) {
        send_with_request_id(&d, error);
    }
    sdk_draft_end(&d);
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
