/* SPDX-License-Identifier: Apache-2.0
 *
 * withdrawals.c - what the owner of a payout can do, and the funds that it
 * locks in the custody account.
 */
#include "base/bytes.h"
#include "modules/custody/private.h"
#include "modules/governance/governance.h"

static uint32_t move(struct vt_exec *x, const struct vt_address *from,
                     const struct vt_address *to, const struct vt_hash *asset,
                     struct vt_amount amount)
{
    return vt_amount_is_zero(amount) ? VT_TX_DONE
                                     : vt_bank_send(x, from, to, asset, amount,
                                                    NULL, VT_CAUSE(WITHDRAWAL));
}

uint32_t vt_payout_open(struct vt_exec *x, const struct vt_address *owner,
                        uint64_t number, struct vt_payout *payout,
                        struct vt_custody *c)
{
    return vt_own_payout_load(x->store, owner, number, payout) &&
                   payout->state <= VT_PAYOUT_STARTED
               ? vt_custody_load_asset(x, &payout->asset, c)
               : VT_TX_NO_PAYOUT;
}

void vt_payout_save(struct vt_exec *x, const struct vt_payout *payout)
{
    vt_own_payout_save(x->store, &payout->owner, payout->number, payout);
    if (payout->state <= VT_PAYOUT_STARTED) {
        vt_open_payout_save(x->store, payout->network, payout->number, payout);
    } else {
        vt_open_payout_delete(x->store, payout->network, payout->number);
    }
}

void vt_payout_next_attempt(const struct vt_exec *x, struct vt_payout *payout)
{
    payout->attempt++;
    payout->signature_count = 0;
    payout->changed_ms = (uint64_t)x->block.time_ms;
}

uint32_t vt_payout_end(struct vt_exec *x, struct vt_custody *c,
                       struct vt_payout *payout, enum vt_payout_state state)
{
    struct vt_amount rest = {0, 0};

    (void)!vt_amount_sub(payout->fee_max, payout->fee, &rest);
    if (state != VT_PAYOUT_PAID) {
        rest = vt_amount_add_or_max(rest, vt_payout_principal(payout));
        /* Otherwise anybody could use up the daily limit at no cost. */
        if (payout->requested_ms / VT_CUSTODY_DAY_MS == c->asset.day) {
            (void)!vt_amount_sub(c->asset.withdrawn,
                                 vt_payout_principal(payout),
                                 &c->asset.withdrawn);
        }
    }
    payout->state = (uint8_t)state;
    payout->changed_ms = (uint64_t)x->block.time_ms;
    payout->coin_count = 0;
    payout->rate_count = 0;
    payout->signature_count = 0;
    c->network.payouts--;
    vt_payout_save(x, payout);
    vt_network_save(x->store, c->network.number, &c->network);
    vt_outside_asset_save(x->store, &payout->asset, &c->asset);
    return move(x, &vt_address_outside, &payout->owner, &payout->asset, rest);
}

/* Completes a new payout, and locks its funds. */
static uint32_t request(struct vt_exec *x, const struct vt_tx *tx,
                        struct vt_custody *c, struct vt_payout *payout)
{
    const struct vt_view symbol = c->asset.terms.symbol;
    struct vt_custody_counts counts;
    struct vt_amount locked;

    if (c->asset.paused != 0) {
        return VT_TX_ASSET_PAUSED;
    }
    if (c->network.payouts++ == VT_PAYOUTS_MAX) {
        return VT_TX_CUSTODY_FULL;
    }
    if (!vt_amount_add(payout->amount, payout->fee_max, &locked)) {
        return VT_TX_NO_FUNDS;
    }
    vt_custody_counts_load(x->store, &counts);
    payout->owner = tx->sender;
    payout->number = ++counts.payouts;
    payout->state = VT_PAYOUT_WAITING;
    payout->network = c->network.number;
    payout->asset = c->asset.asset;
    memcpy(payout->symbol, symbol.ptr, symbol.len);
    payout->decimals = c->asset.terms.decimals;
    payout->requested_ms = (uint64_t)x->block.time_ms;
    payout->changed_ms = payout->requested_ms;
    vt_payout_save(x, payout);
    vt_custody_counts_save(x->store, &counts);
    vt_network_save(x->store, c->network.number, &c->network);
    vt_outside_asset_save(x->store, &payout->asset, &c->asset);
    return move(x, &tx->sender, &vt_address_outside, &payout->asset, locked);
}

uint32_t vt_withdraw_execute(struct vt_exec *x, const struct vt_tx *tx,
                             const struct vt_tx_withdraw *p)
{
    struct vt_payout payout = {.amount = p->amount, .fee_max = p->fee_max};
    struct vt_custody c;
    const uint32_t code = vt_custody_load_asset(x, &p->asset, &c);

    if (code != VT_TX_DONE) {
        return code;
    }
    if (!vt_outside_address_is_good(&c.network.ledger, p->destination)) {
        return VT_TX_BAD_DESTINATION;
    }
    if (vt_amount_cmp(p->amount, c.asset.terms.amount_min) < 0) {
        return VT_TX_DUST;
    }
    if (vt_amount_cmp(p->fee_max, c.asset.terms.withdrawal_fee) < 0) {
        return VT_TX_LOW_OUTSIDE_FEE;
    }
    if (!vt_daily_add(&c.asset, &c.asset.withdrawn, p->amount)) {
        return VT_TX_DAILY_LIMIT;
    }
    if (!vt_custody_has_coins(&c)) {
        payout.fee_max = c.asset.terms.withdrawal_fee;
    }
    memcpy(payout.to, p->destination, sizeof payout.to);
    return request(x, tx, &c, &payout);
}

uint32_t vt_custody_sweep_execute(struct vt_exec *x, const struct vt_tx *tx,
                                  const struct vt_tx_custody_sweep *p)
{
    struct vt_payout payout = {.vault = p->vault, .fee_max = p->fee_max};
    struct vt_vault_funds funds;
    struct vt_custody c;
    uint32_t code = vt_custody_load_asset(x, &p->asset, &c);

    /* A merge ties up the funds of withdrawals, so no operator starts one. */
    if (code == VT_TX_DONE && vt_require_governor(x, tx) != VT_TX_DONE) {
        code = p->vault == c.vault.number ? VT_TX_NOT_GOVERNOR
                                          : vt_require_operator(code, &c, tx);
    }
    if (code != VT_TX_DONE) {
        return code;
    }
    vt_vault_funds_load(x->store, &p->asset, p->vault, &funds);
    if (vt_amount_is_zero(funds.available) ||
        (p->vault == c.vault.number && !vt_custody_has_coins(&c))) {
        return VT_TX_VAULT_SHORT;
    }
    if (vt_custody_has_coins(&c)) {
        if (vt_amount_cmp(p->fee_max, c.asset.terms.withdrawal_fee) < 0) {
            return VT_TX_LOW_OUTSIDE_FEE;
        }
        if (vt_amount_cmp(funds.available,
                          vt_amount_add_or_max(p->fee_max,
                                               c.asset.terms.amount_min)) < 0) {
            return VT_TX_DUST;
        }
    }
    payout.to_vault = c.vault.number;
    return request(x, tx, &c, &payout);
}

/* A payout can never end by itself if a reorganisation took one of its coins.
 * After a resume it may be signed again, so earlier votes must not count. */
static uint32_t abandon(struct vt_exec *x, const struct vt_tx *tx,
                        struct vt_custody *c, struct vt_payout *payout)
{
    const size_t savepoint = vt_store_savepoint(x->store);
    struct vt_pause_topic bytes;
    const struct vt_view topic =
        vt_pause_topic(&payout->asset, c->asset.pauses, payout->number, &bytes);
    uint32_t code = vt_funds_restore(x, c, payout);

    if (code == VT_TX_DONE) {
        code = vt_payout_end(x, c, payout, VT_PAYOUT_CANCELLED);
    }
    return vt_custody_approve(x, tx, topic, savepoint, code);
}

uint32_t vt_withdraw_cancel_execute(struct vt_exec *x, const struct vt_tx *tx,
                                    const struct vt_tx_withdraw_cancel *p)
{
    struct vt_payout payout;
    struct vt_custody c;
    const uint32_t code = vt_payout_open(x, &p->owner, p->number, &payout, &c);

    if (code != VT_TX_DONE) {
        return code;
    }
    if (payout.state == VT_PAYOUT_STARTED) {
        return c.asset.paused == 0 ? VT_TX_NO_PAYOUT
                                   : abandon(x, tx, &c, &payout);
    }
    return vt_address_eq(&p->owner, &tx->sender) ||
                   vt_require_governor(x, tx) == VT_TX_DONE
               ? vt_payout_end(x, &c, &payout, VT_PAYOUT_CANCELLED)
               : VT_TX_NOT_GOVERNOR;
}

uint32_t vt_withdraw_raise_execute(struct vt_exec *x, const struct vt_tx *tx,
                                   const struct vt_tx_withdraw_raise *p)
{
    struct vt_amount extra;
    struct vt_payout payout;
    struct vt_custody c;

    if (vt_payout_open(x, &tx->sender, p->number, &payout, &c) != VT_TX_DONE ||
        !vt_hash_eq(&payout.asset, &p->asset) || !vt_custody_has_coins(&c)) {
        return VT_TX_NO_PAYOUT;
    }
    if (!vt_amount_sub(p->fee_max, payout.fee_max, &extra) ||
        vt_amount_is_zero(extra)) {
        return VT_TX_LOW_OUTSIDE_FEE;
    }
    payout.fee_max = p->fee_max;
    if (payout.state == VT_PAYOUT_STARTED) {
        const struct vt_amount output =
            payout.to_vault == 0 ? payout.amount : c.asset.terms.amount_min;

        if (vt_amount_cmp(vt_amount_add_or_max(output, p->fee_max),
                          vt_payout_funds(&payout)) > 0) {
            return VT_TX_VAULT_SHORT;
        }
        vt_payout_next_attempt(x, &payout);
    }
    vt_payout_save(x, &payout);
    return move(x, &tx->sender, &vt_address_outside, &p->asset, extra);
}
