/* SPDX-License-Identifier: Apache-2.0
 *
 * envelope.c - signs and decodes transactions without a node.
 */
#include "internal.h"

#include "base/utf8.h"
#include "wire/salt.h"

#include <time.h>

#define REQUEST_KEY_MAX 256u

void sdk_random(void *out, size_t size, vtc_error *error)
{
    if (sdk_ok(error) && vt_random(out, size) != VT_OK) {
        sdk_fail(error, VTC_SYSTEM, "the system gives no random numbers");
    }
}

void sdk_set_request_key(struct vt_tx *tx, const char *key, vtc_error *error)
{
    const struct vt_view text = vt_view_str(key);
    size_t valid = 0;

    for (size_t step = 1; step > 0 && valid < text.len; valid += step) {
        step = vt_utf8_len(text.ptr + valid, text.len - valid);
    }
    if (text.len == 0 || text.len > REQUEST_KEY_MAX || valid < text.len) {
        sdk_fail(error, VTC_INPUT,
                 "the request id has %zu bytes; give 1 to %u bytes of UTF-8, "
                 "such as an order number",
                 text.len, REQUEST_KEY_MAX);
    }
    tx->guard = VT_GUARD_REQUEST_KEY;
    vt_request_id_of_key(text, &tx->request_id);
}

void sdk_set_random_id(struct vt_tx *tx, vtc_error *error)
{
    tx->guard = VT_GUARD_RANDOM_ID;
    sdk_random(&tx->request_id, sizeof tx->request_id, error);
    vt_request_id_add_expiry(tx);
}

int sdk_parse_tx(const char *text, struct vt_buf *raw, struct vt_tx *out,
                 vtc_error *error)
{
    struct vt_err why = VT_ERR_INIT;

    return sdk_parse_hex(text, "the transaction", raw, error) &&
           sdk_check(vt_tx_decode(vt_buf_view(raw), out, &why), VTC_INPUT, &why,
                     error);
}

struct vt_json *sdk_describe_tx(const struct vt_tx *tx, vtc_error *error)
{
    const struct sdk_record *record = sdk_record_of_kind(tx->kind);
    /* A block may hold a newer kind, or a payload that failed as malformed. */
    vtc_error undecoded = {0};
    SDK_JSON payload =
        record == NULL ? NULL : sdk_decode(record, tx->payload, &undecoded);
    struct vt_json_maker m;

    vt_json_begin(&m);
    vt_json_put_hash(&m, "id", &tx->id);
    vt_json_put_text(&m, "sender", sdk_address_text(&tx->sender).text);
    if (tx->form == VT_FORM_ACCOUNT) {
        vt_json_put_text(&m, "signer", sdk_address_text(&tx->signer).text);
    }
    vt_json_put_u64(&m, "version", tx->version);
    vt_json_put_hash(&m, "chain_id", &tx->chain_id);
    sdk_put_number(&m, "nonce", tx->nonce);
    sdk_put_number(&m, "valid_until", tx->valid_until);
    if (vt_tx_has_request_id(tx)) {
        vt_json_put_hash(&m, "request_id", &tx->request_id);
        vt_json_put_bool(&m, "is_keyed", tx->guard == VT_GUARD_REQUEST_KEY);
        sdk_put_number(&m, "expires_ms", tx->expires_ms);
    }
    sdk_put_number(&m, "gas_limit", tx->gas_limit);
    vt_json_put_amount(&m, "fee", tx->fee, 0);
    if (payload != NULL) {
        vt_json_put_text(&m, "kind", record->type->name);
        vt_json_put(&m, "payload", payload);
    } else {
        vt_json_put_u64(&m, "kind", tx->kind);
        vt_json_put_hex(&m, "payload", tx->payload);
    }
    return sdk_end(&m, error);
}

vtc_value *vtc_decode_transaction(const char *raw, vtc_error *error)
{
    SDK_BUF bytes = VT_BUF_INIT(VT_TX_MAX);
    struct vt_tx tx;

    return sdk_parse_tx(raw, &bytes, &tx, error)
               ? sdk_owned(sdk_describe_tx(&tx, error))
               : NULL;
}

static void read_number(const struct vt_json *json, const char *name,
                        uint64_t *out, vtc_error *error)
{
    if (!sdk_get_number(json, name, out)) {
        sdk_fail(error, VTC_INPUT, "'%s' must be an unsigned integer", name);
    }
}

static void read_request(const struct vt_json *json, struct vt_tx *tx,
                         vtc_error *error)
{
    const uint64_t nonce = vt_json_u64_or(json, "nonce", 0);

    tx->expires_ms = (uint64_t)time(NULL) * 1000 + SDK_REQUEST_EXPIRY_MS;
    if (vt_json_at(json, "expires_ms") != NULL) {
        read_number(json, "expires_ms", &tx->expires_ms, error);
    }
    if (vt_json_at(json, "request_key") != NULL) {
        sdk_set_request_key(tx, vt_json_text_or(json, "request_key", ""),
                            error);
    } else if (vt_json_at(json, "request_id") == NULL) {
        sdk_set_random_id(tx, error);
    } else {
        tx->guard = vt_json_bool_or(json, "is_keyed", 0) ? VT_GUARD_REQUEST_KEY
                                                         : VT_GUARD_RANDOM_ID;
        (void)sdk_parse_hash(vt_json_text_or(json, "request_id", NULL),
                             "'request_id'", &tx->request_id, error);
    }
    (void)sdk_get_number(json, "valid_until", &tx->valid_until);
    if (tx->expires_ms > INT64_MAX) {
        sdk_fail(error, VTC_INPUT, "'expires_ms' must be below 2^63");
    } else if (tx->valid_until != 0 ||
               (nonce != 0 && nonce != VT_TX_NO_NONCE)) {
        sdk_fail(
            error, VTC_INPUT,
            "a request id replaces 'nonce' and 'valid_until'; leave them out");
    }
}

static void read_guard(const struct vt_json *json, struct vt_tx *tx,
                       vtc_error *error)
{
    if (vt_json_u64_or(json, "version", 0) == VT_TX_VERSION_3) {
        tx->version = VT_TX_VERSION_3;
    }
    if (vt_json_at(json, "request_key") != NULL ||
        vt_json_at(json, "request_id") != NULL ||
        vt_json_at(json, "nonce") == NULL) {
        read_request(json, tx, error);
    } else {
        read_number(json, "nonce", &tx->nonce, error);
        read_number(json, "valid_until", &tx->valid_until, error);
    }
}

static void read_payload(const struct vt_json *json, struct vt_tx *tx,
                         struct vt_buf *payload, vtc_error *error)
{
    const uint64_t number = vt_json_u64_or(json, "kind", UINT64_MAX);
    const struct sdk_record *record;

    if (number <= UINT16_MAX) {
        tx->kind = (uint16_t)number;
        (void)sdk_parse_hex(vt_json_text_or(json, "payload", NULL),
                            "a hexadecimal 'payload'", payload, error);
        return;
    }
    record = sdk_record_named("tx_", vt_json_text_or(json, "kind", ""), error);
    if (record != NULL) {
        tx->kind = record->kind;
        sdk_encode(record, vt_json_at(json, "payload"), payload, error);
    }
}

void sdk_read_envelope(const struct vt_json *json, struct vt_tx *tx,
                       struct vt_buf *payload, vtc_error *error)
{
    (void)sdk_parse_hash(vt_json_text_or(json, "chain_id", NULL), "'chain_id'",
                         &tx->chain_id, error);
    read_guard(json, tx, error);
    read_number(json, "gas_limit", &tx->gas_limit, error);
    if (vt_json_get_amount(json, "fee", 0, &tx->fee, NULL) != VT_OK) {
        sdk_fail(error, VTC_INPUT, "'fee' must be a string of smallest units");
    }
    read_payload(json, tx, payload, error);
    tx->payload = vt_buf_view(payload);
}

vtc_value *vtc_sign_transaction(const vtc_key *key, vtc_error *error,
                                const char *format, ...)
{
    SDK_BUF payload = VT_BUF_INIT(VT_TX_MAX);
    SDK_BUF raw = VT_BUF_INIT(VT_TX_MAX);
    SDK_JSON json = NULL;
    struct vt_tx tx = {0};
    struct vt_json_maker m;

    SDK_FORMAT_ARGUMENTS(json, error, format);
    sdk_read_envelope(json, &tx, &payload, error);
    if (!sdk_given(key, "the key", error)) {
        return NULL;
    }
    sdk_sign(key, &tx, &raw, error);
    vt_json_begin(&m);
    vt_json_put_hash(&m, "id", &tx.id);
    vt_json_put_hex(&m, "raw", vt_buf_view(&raw));
    return sdk_owned(sdk_end(&m, error));
}
