/* SPDX-License-Identifier: Apache-2.0
 *
 * signers.c - decides who may sign for an account, and charges the budgets of
 * limited keys.
 */
#include "modules/accounts/internal.h"

#include "modules/compound/compound.h"
#include "modules/governance/governance.h"
#include "modules/moves/moves.h"

void vt_keys_of(struct vt_ledger_store *store, const struct vt_address *account,
                struct vt_account_keys *out)
{
    if (!vt_account_keys_load(store, account, out)) {
        out->key = *account;
    }
}

/* The main chain may have given the account a key that cannot sign here. */
void vt_accounts_identify(const struct vt_rules *rules,
                          struct vt_ledger_store *store,
                          struct vt_identity *identity)
{
    struct vt_account_keys keys;

    if (rules->version >= VT_RULES_ADDRESSES &&
        identity->kind != VT_ADDRESS_KEYLESS &&
        vt_account_keys_load(store, &identity->account, &keys)) {
        identity->kind = vt_scheme_is_listed(rules, keys.key.b[0])
                             ? VT_ADDRESS_KEY
                             : VT_ADDRESS_UNLISTED;
    }
}

int vt_key_owns(const struct vt_state *state, const struct vt_address *key,
                const struct vt_address *account)
{
    struct vt_account_keys keys;
    const vt_status status = vt_account_keys_get(state, account, &keys);

    return status == VT_OK
               ? vt_address_eq(key, &keys.key)
               : status == VT_E_NOTFOUND && vt_address_eq(key, account);
}

int vt_key_may_accept(const struct vt_state *state,
                      const struct vt_address *key,
                      const struct vt_address *account, int64_t now_ms)
{
    struct vt_account_keys keys;

    return vt_account_keys_get(state, account, &keys) == VT_OK &&
           (vt_address_eq(key, &keys.offered) ||
            (vt_address_eq(key, &keys.recovery_key) &&
             now_ms >= (int64_t)keys.recovery_ms));
}

/* Returns NULL for an asset without a budget. */
static struct vt_amount *budget_of(struct vt_tx_key_limit *terms,
                                   const struct vt_hash *asset)
{
    for (uint32_t i = 0; i < terms->count; i++) {
        if (vt_hash_eq(&terms->budgets[i].asset, asset)) {
            return &terms->budgets[i].amount;
        }
    }
    return NULL;
}

static int is_delegable(const struct vt_tx *tx)
{
    struct vt_tx_compound p;
    struct vt_tx action;

    if (tx->kind != VT_TX_COMPOUND ||
        vt_tx_compound_decode(tx->payload, &p) != VT_OK) {
        return vt_tx_has_flag(tx, VT_KIND_DELEGABLE);
    }
    while (vt_compound_take(tx, &p.actions, &action)) {
        if (!vt_tx_has_flag(&action, VT_KIND_DELEGABLE)) {
            return 0;
        }
    }
    return 1;
}

static uint32_t authorize_limited(struct vt_exec *x, const struct vt_tx *tx)
{
    struct vt_tx_key_limit terms;
    const struct vt_amount *gas;

    if (!vt_limited_key_load(x->store, &tx->sender, &tx->signer, &terms)) {
        return VT_TX_NOT_SIGNER;
    }
    if (x->block.time_ms > (int64_t)terms.expires_ms) {
        return VT_TX_KEY_EXPIRED;
    }
    if (!is_delegable(tx)) {
        return VT_TX_KEY_LIMITED;
    }
    if (!vt_address_eq(&x->payer, &tx->sender) || vt_amount_is_zero(tx->fee)) {
        return VT_TX_DONE;
    }
    gas = budget_of(&terms, &vt_asset_gas);
    return gas != NULL && vt_amount_cmp(tx->fee, *gas) <= 0
               ? VT_TX_DONE
               : VT_TX_FEE_OVER_BUDGET;
}

/* A subchain's validator may have replaced its account's key on the main chain.
 * Its node must still send its votes, which are free and spend nothing. */
static int is_validators_duty(struct vt_exec *x, const struct vt_tx *tx)
{
    const struct vt_tx_type *type = vt_tx_type_find(tx->kind);
    union vt_any_record payload;

    return x->rules->version >= VT_RULES_DECISIONS && x->rules->is_subchain &&
           tx->form == VT_FORM_KEY && vt_amount_is_zero(tx->fee) &&
           vt_is_validator(&x->block.now, &tx->sender) && type != NULL &&
           type->waive_fee != NULL &&
           vt_record_decode(type->record, tx->payload, &payload) == VT_OK &&
           type->waive_fee(x, tx, &payload) == VT_TX_DONE;
}

uint32_t vt_accounts_authorize(struct vt_exec *x, const struct vt_tx *tx)
{
    /* Anything else could fail, and would cost the account a fee each time. */
    const int accepts =
        tx->kind == VT_TX_KEY_ACCEPT &&
        vt_view_eq(tx->payload, vt_view_of(tx->signer.b, VT_ADDRESS_LEN));
    struct vt_account_keys keys;

    vt_keys_of(x->store, &tx->sender, &keys);
    if (vt_address_eq(&tx->signer, &keys.key) ||
        (accepts && vt_address_eq(&tx->signer, &keys.offered))) {
        return VT_TX_DONE;
    }
    if (accepts && vt_address_eq(&tx->signer, &keys.recovery_key)) {
        return x->block.time_ms < (int64_t)keys.recovery_ms
                   ? VT_TX_RECOVERY_DELAY
                   : VT_TX_DONE;
    }
    return is_validators_duty(x, tx) ? VT_TX_DONE : authorize_limited(x, tx);
}

/* The postings show every way in which funds leave, so no module can forget to
 * charge the budget. Only the unused part of the fee is given back to it. */
uint32_t vt_accounts_spend(struct vt_exec *x, const struct vt_tx *tx,
                           struct vt_view postings)
{
    struct vt_tx_key_limit terms;
    struct vt_posting p;

    if (tx->kind == VT_TX_KEY_ACCEPT ||
        !vt_limited_key_load(x->store, &tx->sender, &tx->signer, &terms)) {
        return VT_TX_DONE;
    }
    while (vt_posting_take(&postings, &p)) {
        struct vt_amount *left = budget_of(&terms, &p.asset);

        if (vt_party_is(&p.from, &tx->sender) &&
            (left == NULL || !vt_amount_sub(*left, p.amount, left))) {
            return VT_TX_OVER_BUDGET;
        }
        if (p.cause.reason == VT_REASON_FEE_REFUND && left != NULL &&
            vt_party_is(&p.to, &tx->sender)) {
            *left = vt_amount_add_or_max(*left, p.amount);
        }
    }
    vt_limited_key_save(x->store, &tx->sender, &tx->signer, &terms);
    return VT_TX_DONE;
}
