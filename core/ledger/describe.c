/* SPDX-License-Identifier: Apache-2.0
 *
 * describe.c - the JSON formats of field values, and the transaction envelope.
 */
#include "ledger/describe.h"

#include "base/utf8.h"
#include "ledger/module.h"

#include <stdio.h>

#define EXACT_MAX (UINT64_C(1) << 53)
#define KEY_SIZE 64

void vt_describe_number(const struct vt_describe *d, const char *key,
                        uint64_t number)
{
    if (number <= EXACT_MAX) {
        vt_json_put_u64(d->json, key, number);
    } else {
        vt_json_put_amount(d->json, key, vt_amount_u64(number), 0);
    }
}

static const char *with_suffix(const char *key, const char *suffix,
                               char out[KEY_SIZE])
{
    if (key == NULL) {
        return NULL;
    }
    (void)snprintf(out, KEY_SIZE, "%s_%s", key, suffix);
    return out;
}

void vt_describe_text(const struct vt_describe *d, const char *key,
                      struct vt_view text)
{
    char hex_key[KEY_SIZE];

    if (vt_utf8_is_plain(text)) {
        vt_json_put_view(d->json, key, text);
    } else {
        vt_json_put_hex(d->json, with_suffix(key, "hex", hex_key), text);
    }
}

static void put_address(const struct vt_describe *d, const char *key,
                        const struct vt_address *address, int is_remote)
{
    const int is_subchain = d->rules != NULL && d->rules->is_subchain;
    char text[91] = "";

    (void)vt_address_format(is_subchain == is_remote ? "vt" : "vs", address,
                            text);
    vt_json_put_text(d->json, key, text);
}

void vt_describe_address(const struct vt_describe *d, const char *key,
                         struct vt_address address)
{
    put_address(d, key, &address, 0);
}

void vt_describe_remote_address(const struct vt_describe *d, const char *key,
                                struct vt_address address)
{
    put_address(d, key, &address, 1);
}

void vt_describe_optional_address(const struct vt_describe *d, const char *key,
                                  struct vt_address address)
{
    if (vt_address_eq(&address, &vt_address_black_hole)) {
        vt_json_put_null(d->json, key);
    } else {
        put_address(d, key, &address, 0);
    }
}

static void put_native(const struct vt_describe *d, const char *key,
                       struct vt_amount amount, int is_gas)
{
    char units_key[KEY_SIZE];

    if (d->rules == NULL) {
        vt_json_put_amount(d->json, with_suffix(key, "units", units_key),
                           amount, 0);
    } else {
        vt_json_put_amount(d->json, key, amount,
                           vt_rules_asset_decimals(d->rules, is_gas));
    }
}

void vt_describe_token(const struct vt_describe *d, const char *key,
                       struct vt_amount amount)
{
    put_native(d, key, amount, 0);
}

void vt_describe_gas(const struct vt_describe *d, const char *key,
                     struct vt_amount amount)
{
    put_native(d, key, amount, 1);
}

void vt_describe_payload(const struct vt_describe *d, const struct vt_tx *tx)
{
    const struct vt_describe inner = {d->json, d->rules, d->state, tx};
    const struct vt_tx_type *type = vt_tx_type_find(tx->kind);
    union vt_any_record payload;

    if (type != NULL &&
        vt_record_decode(type->record, tx->payload, &payload) == VT_OK) {
        vt_describe_name(d, "kind", type->record->name);
        type->describe(&inner, &payload);
    } else {
        vt_describe_number(d, "kind", tx->kind);
        vt_describe_hex(d, "payload", tx->payload);
    }
}

void vt_describe_tx(const struct vt_describe *d, const char *key,
                    const struct vt_tx *tx)
{
    vt_json_open_object(d->json, key);
    vt_describe_hash(d, "id", tx->id);
    vt_describe_address(d, "sender", tx->sender);
    if (tx->form == VT_FORM_ACCOUNT) {
        vt_describe_address(d, "signer", tx->signer);
    }
    vt_describe_number(d, "nonce", tx->nonce);
    vt_describe_number(d, "valid_until", tx->valid_until);
    if (vt_tx_has_request_id(tx)) {
        vt_describe_hash(d, "request_id", tx->request_id);
        vt_describe_number(d, "request_expires_ms", tx->expires_ms);
    }
    vt_describe_number(d, "gas_limit", tx->gas_limit);
    vt_describe_gas(d, "fee", tx->fee);
    vt_describe_payload(d, tx);
    vt_describe_number(d, "scheme", tx->scheme);
    vt_describe_hex(d, "public_key", tx->pk);
    vt_describe_hex(d, "signature", tx->sig);
    vt_describe_number(d, "size_bytes", tx->raw.len);
    vt_json_close(d->json);
}
