/* SPDX-License-Identifier: Apache-2.0
 *
 * actions.c - collects the actions of a transaction.
 */
#include "client.h"

#include "modules/bank/schema.h"
#include "modules/compound/schema.h"

vtc_tx *vtc_tx_new(vtc_client *client, vtc_error *error)
{
    vtc_tx *tx = sdk_given(client, "the client", error)
                     ? sdk_alloc(sizeof *tx, error)
                     : NULL;

    if (tx != NULL) {
        tx->client = client;
        vt_buf_init(&tx->actions, VT_TX_MAX);
    }
    return tx;
}

vtc_tx *vtc_tx_restore(vtc_client *client, const char *raw, vtc_error *error)
{
    SDK_BUF bytes = VT_BUF_INIT(VT_TX_MAX);
    struct vt_tx decoded;
    vtc_tx *tx = vtc_tx_new(client, error);

    if (tx != NULL && sdk_parse_tx(raw, &bytes, &decoded, error)) {
        (void)sdk_hex(decoded.raw, &tx->raw, error);
        tx->id = sdk_hash_text(&decoded.id);
        tx->may_be_held = 1;
    }
    if (!sdk_ok(error)) {
        vtc_tx_free(tx);
        return NULL;
    }
    return tx;
}

void vtc_tx_free(vtc_tx *tx)
{
    if (tx != NULL) {
        vt_buf_fini(&tx->actions);
        vt_buf_fini(&tx->raw);
        vt_json_free(tx->outcome);
        vt_free(tx);
    }
}

const char *vtc_tx_raw(const vtc_tx *tx)
{
    return tx == NULL || tx->raw.len == 0 ? NULL : (const char *)tx->raw.data;
}

const char *vtc_tx_id(const vtc_tx *tx)
{
    return vtc_tx_raw(tx) == NULL ? NULL : tx->id.text;
}

const vtc_value *vtc_tx_outcome(const vtc_tx *tx)
{
    return tx == NULL ? NULL : sdk_borrowed(tx->outcome);
}

static void append(vtc_tx *tx, uint16_t kind, const struct vt_buf *payload,
                   vtc_error *error)
{
    const struct vt_action action = {kind, vt_buf_view(payload)};

    if (!sdk_given(tx, "the transaction", error)) {
        if (tx != NULL) {
            tx->is_incomplete = 1;
        }
        return;
    }
    if (vtc_tx_raw(tx) != NULL) {
        sdk_fail(error, VTC_INPUT, "the transaction is signed already");
    } else if (tx->count++ >= VT_ACTIONS_MAX) {
        sdk_fail(error, VTC_INPUT, "the count of actions is at most %u",
                 VT_ACTIONS_MAX);
    } else if (payload->failed == VT_E_LIMIT ||
               vt_action_encode(&action, &tx->actions) == VT_E_LIMIT) {
        sdk_fail(error, VTC_INPUT, "the transaction exceeds %u bytes",
                 VT_TX_MAX);
    }
    tx->is_incomplete |=
        !sdk_check(payload->failed, VTC_SYSTEM, NULL, error) ||
        !sdk_check(tx->actions.failed, VTC_SYSTEM, NULL, error);
}

void sdk_add_action(vtc_tx *tx, uint16_t kind, const void *payload,
                    vtc_error *error)
{
    SDK_BUF bytes = VT_BUF_INIT(VT_TX_MAX);

    if (sdk_ok(error)) {
        (void)vt_record_encode(sdk_record_of_kind(kind)->type, payload, &bytes);
    }
    append(tx, kind, &bytes, error);
}

void vtc_tx_add(vtc_tx *tx, const char *kind, vtc_error *error,
                const char *format, ...)
{
    const struct sdk_record *record = sdk_record_named("tx_", kind, error);
    SDK_BUF payload = VT_BUF_INIT(VT_TX_MAX);
    SDK_JSON fields = NULL;

    SDK_FORMAT_ARGUMENTS(fields, error, format);
    sdk_encode(record, fields, &payload, error);
    append(tx, record == NULL ? 0 : record->kind, &payload, error);
}

void vtc_tx_transfer(vtc_tx *tx, const char *to, const char *amount,
                     const char *asset, const char *memo, vtc_error *error)
{
    struct vt_tx_transfer transfer = {
        .memo = vt_view_str(memo == NULL ? "" : memo)};

    if (transfer.memo.len > VT_MEMO_MAX) {
        sdk_fail(error, VTC_INPUT, "a memo has at most %u bytes", VT_MEMO_MAX);
    }
    if (sdk_given(tx, "the transaction", error) &&
        sdk_parse_address(to, &transfer.to, error)) {
        (void)sdk_units(tx->client, amount, asset, &transfer.asset,
                        &transfer.amount, error);
    }
    sdk_add_action(tx, VT_TX_TRANSFER, &transfer, error);
}
