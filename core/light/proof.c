/* SPDX-License-Identifier: Apache-2.0
 *
 * proof.c - header, key and path against each other, and what an answer says
 * against the entry they prove.
 */
#include "light/proof.h"

#include "base/bytes.h"
#include "base/status.h"
#include "modules/bank/bank.h"

#include <inttypes.h>

static vt_status check_header(const struct vt_json *answer,
                              const struct vt_hash *chain_id,
                              struct vt_proven *p, struct vt_err *err)
{
    struct vt_header header;
    uint64_t height = 0;
    vt_status status = vt_header_decode(vt_buf_view(&p->header), &header, err);

    if (status != VT_OK) {
        (void)vt_err_wrap(err, "header");
        return VT_E_CORRUPT;
    }
    vt_header_id(vt_buf_view(&p->header), &p->block_id);
    if (!vt_hash_eq(&header.chain_id, chain_id) &&
        !vt_hash_eq(&p->block_id, chain_id)) { /* block 0 is the chain's id */
        return vt_err_set(err, VT_E_CORRUPT, "the header is of another chain");
    }
    if (!vt_hash_eq(&header.state_root, &p->state_root)) {
        return vt_err_set(err, VT_E_CORRUPT,
                          "state_root is not the one in the header");
    }
    status = vt_json_get_u64(answer, "height", &height, err);
    if (status == VT_OK && header.exec_height != height) {
        status = vt_err_set(err, VT_E_CORRUPT,
                            "the header holds the state after block %" PRIu64
                            ", the answer is for %" PRIu64,
                            header.exec_height, height);
    }
    p->block_height = header.height;
    return status;
}

vt_status vt_proof_check(const struct vt_json *answer,
                         const struct vt_hash *chain_id,
                         const struct vt_hash *key, struct vt_proven *out,
                         struct vt_err *err)
{
    struct vt_hash named;
    vt_status status;

    memset(out, 0, sizeof *out);
    vt_buf_init(&out->header, VT_HEADER_MAX);
    vt_buf_init(&out->proof, VT_PROOF_MAX);
    status = vt_json_get_hash(answer, "state_root", &out->state_root, err);
    if (status == VT_OK) {
        status = vt_json_get_hash(answer, "key", &named, err);
    }
    if (status == VT_OK) {
        status = vt_json_get_hex(answer, "header", &out->header, err);
    }
    if (status == VT_OK) {
        status = vt_json_get_hex(answer, "proof", &out->proof, err);
    }
    if (status == VT_OK && !vt_hash_eq(&named, key)) {
        status = vt_err_set(err, VT_E_CORRUPT, "the proof is for another key");
    }
    if (status == VT_OK) {
        status = check_header(answer, chain_id, out, err);
    }
    if (status == VT_OK &&
        vt_state_check_proof(&out->state_root, VT_LEDGER_ASSET, key,
                             vt_buf_view(&out->proof), &out->present,
                             &out->value) != VT_OK) {
        status = vt_err_set(err, VT_E_CORRUPT,
                            "the path does not lead to the state root");
    }
    return status;
}

void vt_proof_fini(struct vt_proven *proven)
{
    vt_buf_fini(&proven->header);
    vt_buf_fini(&proven->proof);
}

/* ---- what was said ------------------------------------------------------- */

/* Amount the answer has for an asset, zero when it lists none. */
static vt_status said(const struct vt_json *answer, const struct vt_hash *id,
                      uint32_t decimals, struct vt_amount *out,
                      struct vt_err *err)
{
    const struct vt_json *list = NULL;
    vt_status status = vt_json_get_array(answer, "balances", &list, err);

    *out = vt_amount_u64(0);
    for (size_t i = 0; i < vt_json_count(list) && status == VT_OK; i++) {
        const struct vt_json *row = vt_json_item(list, i);
        struct vt_hash at;

        status = vt_json_get_hash(row, "asset", &at, err);
        if (status == VT_OK && vt_hash_eq(&at, id)) {
            return vt_json_get_amount(row, "amount", decimals, out, err);
        }
    }
    return status;
}

/* Nonce, token and gas are one entry of the ledger. */
static vt_status read_account(const struct vt_proven *p,
                              struct vt_account *account, struct vt_err *err)
{
    memset(account, 0, sizeof *account);
    return p->present && vt_account_decode(p->value, account) != VT_OK
               ? vt_err_set(err, VT_E_CORRUPT, "the entry is no account")
               : VT_OK;
}

vt_status vt_proof_account(const struct vt_json *answer,
                           const struct vt_proof_ground *ground,
                           const struct vt_address *address,
                           struct vt_proven *out, struct vt_account *account,
                           struct vt_err *err)
{
    struct vt_amount token = vt_amount_u64(0);
    struct vt_amount gas = vt_amount_u64(0);
    struct vt_hash key;
    vt_status status;

    vt_account_key(address, &key);
    status = vt_proof_check(answer, &ground->chain_id, &key, out, err);
    if (status == VT_OK) {
        status = read_account(out, account, err);
    }
    if (status == VT_OK) {
        status =
            said(answer, &vt_asset_token, ground->token_decimals, &token, err);
    }
    if (status == VT_OK) {
        status = said(answer, &vt_asset_gas, ground->gas_decimals, &gas, err);
    }
    if (status == VT_OK &&
        (vt_amount_cmp(token, account->token) != 0 ||
         vt_amount_cmp(gas, account->gas) != 0 ||
         vt_json_u64_or(answer, "nonce", UINT64_MAX) != account->nonce)) {
        status = vt_err_set(err, VT_E_CORRUPT,
                            "it proves other balances or another nonce than "
                            "the answer shows");
    }
    return status;
}

/* Amount of the asset in the entry that was proven. */
static vt_status read_balance(const struct vt_proven *p,
                              const struct vt_hash *asset,
                              struct vt_amount *out, struct vt_err *err)
{
    struct vt_account account;
    struct vt_holding holding = {0};

    *out = vt_amount_u64(0);
    if (vt_asset_is_native(asset)) {
        vt_status status = read_account(p, &account, err);

        if (status == VT_OK) {
            *out =
                vt_hash_eq(asset, &vt_asset_gas) ? account.gas : account.token;
        }
        return status;
    }
    if (p->present && (vt_holding_decode(p->value, &holding) != VT_OK ||
                       !vt_hash_eq(&holding.asset, asset))) {
        return vt_err_set(err, VT_E_CORRUPT,
                          "the entry is no balance of this asset");
    }
    *out = holding.amount;
    return VT_OK;
}

vt_status vt_proof_balance(const struct vt_json *answer,
                           const struct vt_proof_ground *ground,
                           const struct vt_address *address,
                           const struct vt_hash *asset, uint32_t decimals,
                           struct vt_proven *out, struct vt_err *err)
{
    struct vt_amount claimed = vt_amount_u64(0);
    struct vt_amount proven = claimed;
    struct vt_hash key;
    vt_status status;

    if (vt_asset_is_native(asset)) {
        vt_account_key(address, &key);
    } else {
        vt_holding_key(address, asset, &key);
    }
    status = vt_proof_check(answer, &ground->chain_id, &key, out, err);
    if (status == VT_OK) {
        status = vt_json_get_amount(answer, "amount", decimals, &claimed, err);
    }
    if (status == VT_OK) {
        status = read_balance(out, asset, &proven, err);
    }
    return status == VT_OK && vt_amount_cmp(proven, claimed) != 0
               ? vt_err_set(err, VT_E_CORRUPT,
                            "it proves another balance than the answer shows")
               : status;
}

vt_status vt_proof_asset(const struct vt_json *answer,
                         const struct vt_proof_ground *ground,
                         const struct vt_hash *id, struct vt_proven *out,
                         struct vt_asset *asset, struct vt_err *err)
{
    struct vt_hash key;
    vt_status status;

    vt_asset_key(id, &key);
    status = vt_proof_check(answer, &ground->chain_id, &key, out, err);
    if (status == VT_OK && !out->present) {
        return vt_err_set(err, VT_E_NOTFOUND, "there is no such asset");
    }
    return status == VT_OK && vt_asset_decode(out->value, asset) != VT_OK
               ? vt_err_set(err, VT_E_CORRUPT, "the entry is no asset")
               : status;
}
