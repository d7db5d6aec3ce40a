/* SPDX-License-Identifier: Apache-2.0
 *
 * execute.c - transfers, asset registration and issuance.
 */
#include "base/bytes.h"
#include "base/status.h"
#include "modules/bank/controls.h"
#include "modules/bank/internal.h"

vt_status vt_bank_configure(const struct vt_chain_config *config,
                            struct vt_rules *rules, struct vt_err *err)
{
    const struct vt_fee_config *fees = &config->fees;

    if (rules->version < 2 &&
        (fees->transfer | fees->asset | fees->contract | fees->application |
         fees->rent | fees->data_reward) != 0) {
        return vt_err_set(
            err, VT_E_INVALID,
            "[fees] needs rule version 2 or later: set `rules = %u` in "
            "[chain] for a new chain, or use `vtchain chain set` on a running "
            "one",
            VT_RULES_NEWEST);
    }
    rules->fees =
        (struct fee_rules){.transfer = fees->transfer,
                           .asset = fees->asset,
                           .contract = fees->contract,
                           .application = fees->application,
                           .rent = fees->rent,
                           .data_share = fees->data_share,
                           .data_reward = fees->data_reward,
                           .period_ms = (int64_t)(fees->period_ns / 1000000),
                           .warning_ms = (int64_t)(fees->warning_ns / 1000000),
                           .grace_ms = (int64_t)(fees->grace_ns / 1000000)};
    return VT_OK;
}

struct vt_amount vt_bank_charge(const struct vt_rules *rules,
                                const struct vt_tx *tx)
{
    return vt_amount_u64(tx->kind == VT_TX_TRANSFER ? rules->fees.transfer
                                                    : rules->fees.asset);
}

struct vt_amount vt_payment_charge(const struct vt_rules *rules,
                                   const struct vt_tx *tx)
{
    (void)tx;
    return vt_amount_u64(rules->version >= 3 ? rules->fees.transfer : 0);
}

uint32_t vt_transfer_execute(struct vt_exec *x, const struct vt_tx *tx,
                             const struct vt_tx_transfer *p)
{
    struct vt_asset asset;

    if (vt_amount_is_zero(p->amount)) {
        return VT_TX_BAD_AMOUNT;
    }
    if (!vt_asset_is_native(&p->asset) &&
        !vt_asset_load(x->store, &p->asset, &asset)) {
        return VT_TX_NO_ASSET;
    }
    return vt_bank_send(x, &tx->sender, &p->to, &p->asset, p->amount,
                        &x->receipt.burned,
                        (struct vt_posting_cause){VT_REASON_TRANSFER, p->memo});
}

uint32_t vt_asset_register_execute(struct vt_exec *x, const struct vt_tx *tx,
                                   const struct vt_tx_asset_register *p)
{
    struct vt_asset asset = {.issuer = tx->sender,
                             .decimals = p->decimals,
                             .supply_max = p->supply_max};
    struct vt_hash id;

    if (vt_view_eq(p->symbol, vt_view_str(x->rules->token_name)) ||
        vt_view_eq(p->symbol, vt_view_str(x->rules->gas_name))) {
        return VT_TX_ASSET_EXISTS;
    }
    memcpy(asset.symbol, p->symbol.ptr, p->symbol.len);
    memcpy(asset.name, p->name.ptr, p->name.len);
    vt_asset_id(&tx->sender, p->symbol, &id);
    return vt_bank_register(x, &id, &asset);
}

uint32_t vt_asset_register_controlled_execute(
    struct vt_exec *x, const struct vt_tx *tx,
    const struct vt_tx_asset_register_controlled *p)
{
    const struct vt_tx_asset_register plain = {p->symbol, p->name, p->decimals,
                                               p->supply_max};
    const uint32_t code = vt_asset_register_execute(x, tx, &plain);
    struct vt_hash id;

    if (code == VT_TX_DONE) {
        vt_asset_id(&tx->sender, p->symbol, &id);
        vt_controls_register(
            x, &id,
            &(struct vt_asset_controls){.controls = p->controls,
                                        .issuer = tx->sender});
    }
    return code;
}

uint32_t vt_asset_issue_execute(struct vt_exec *x, const struct vt_tx *tx,
                                const struct vt_tx_asset_issue *p)
{
    struct vt_asset asset;
    uint32_t code;

    if (vt_amount_is_zero(p->amount)) {
        return VT_TX_BAD_AMOUNT;
    }
    if (vt_asset_load(x->store, &p->asset, &asset) &&
        !vt_asset_is_issuer(x, &p->asset, &asset, &tx->sender)) {
        return VT_TX_NOT_ISSUER;
    }
    code = vt_exec_check_payment(x, &tx->sender, &p->to, &p->asset);
    if (code == VT_TX_DONE) {
        code = vt_controls_may_receive(x, &p->to, &p->asset);
    }
    return code != VT_TX_DONE
               ? code
               : vt_bank_mint(x, &p->to, &p->asset, p->amount, VT_CAUSE(ISSUE));
}

/* The units of other assets stand for funds in an escrow or a vault, which
 * would stay there for good. */
static uint32_t check_burn(struct vt_exec *x, const struct vt_hash *id,
                           struct vt_amount amount, struct vt_asset *asset)
{
    if (vt_amount_is_zero(amount)) {
        return VT_TX_BAD_AMOUNT;
    }
    if (!vt_bank_asset(x, id, asset)) {
        return VT_TX_NO_ASSET;
    }
    return vt_asset_is_home(id, asset) ? VT_TX_DONE : VT_TX_NOT_BURNABLE;
}

uint32_t vt_asset_burn_execute(struct vt_exec *x, const struct vt_tx *tx,
                               const struct vt_tx_asset_burn *p)
{
    struct vt_asset asset;
    const uint32_t code = check_burn(x, &p->asset, p->amount, &asset);

    /* The token's supply is fixed, and no payment reaches the burn address. */
    if (code == VT_TX_NOT_BURNABLE && vt_hash_eq(&p->asset, &vt_asset_token) &&
        x->rules->version >= VT_RULES_ADDRESSES) {
        return vt_bank_send(x, &tx->sender, &vt_address_black_hole, &p->asset,
                            p->amount, NULL, VT_CAUSE(BURN));
    }
    return code != VT_TX_DONE ? code
                              : vt_bank_burn(x, &tx->sender, &p->asset,
                                             p->amount, VT_CAUSE(BURN));
}

/* The amount passes through the issuer's account, so that the issuer's
 * statement shows who is to be paid. */
uint32_t vt_asset_redeem_execute(struct vt_exec *x, const struct vt_tx *tx,
                                 const struct vt_tx_asset_redeem *p)
{
    const struct vt_posting_cause cause = {VT_REASON_REDEEM, p->reference};
    struct vt_asset_controls controls;
    struct vt_asset asset;
    uint32_t code = check_burn(x, &p->asset, p->amount, &asset);
    const struct vt_address *issuer = vt_controls_load(x, &p->asset, &controls)
                                          ? &controls.issuer
                                          : &asset.issuer;

    if (code == VT_TX_DONE && vt_address_eq(issuer, &tx->sender)) {
        return vt_bank_burn(x, issuer, &p->asset, p->amount, cause);
    }
    if (code == VT_TX_DONE) {
        code = vt_controls_may_send(x, &tx->sender, &p->asset);
    }
    /* The issuer keeps nothing, so its own restrictions do not matter. Unlike a
     * clawback, a redemption must not reach into the holder's orders. */
    if (code == VT_TX_DONE) {
        code = vt_amount_cmp(vt_bank_balance(x, &tx->sender, &p->asset),
                             p->amount) < 0
                   ? VT_TX_NO_FUNDS
                   : vt_bank_force(x, &tx->sender, issuer, &p->asset, p->amount,
                                   cause);
    }
    return code != VT_TX_DONE
               ? code
               : vt_bank_force(x, issuer, NULL, &p->asset, p->amount, cause);
}
