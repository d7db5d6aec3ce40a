/* SPDX-License-Identifier: Apache-2.0
 *
 * payouts.c - what the operators do for a payout: they approve it, sign it and
 * report its outcome. Once it has started, its owner cannot end it, because a
 * signature cannot be taken back.
 */
#include "base/bytes.h"
#include "modules/custody/private.h"

/* A withdrawal in a batch has no outside transaction of its own. */
static uint32_t open_own(struct vt_exec *x, const struct vt_address *owner,
                         uint64_t number, struct vt_payout *payout,
                         struct vt_custody *c)
{
    const uint32_t code = vt_payout_open(x, owner, number, payout, c);
    uint64_t batch;

    return code == VT_TX_DONE && vt_custody_has_checks(x) &&
                   vt_payout_in_batch(x->store, payout, &batch)
               ? VT_TX_NO_PAYOUT
               : code;
}

/* A transaction that no node relays would tie its coins up. */
static int is_below_quote(struct vt_exec *x, const struct vt_custody *c,
                          const struct vt_payout *payout)
{
    struct vt_outside_costs costs;

    return vt_custody_has_checks(x) && payout->coin_count > 0 &&
           vt_custody_costs(x->store, &payout->asset, &c->vault,
                            (uint64_t)x->block.time_ms, &costs) &&
           vt_units_of(payout->fee_max) <
               vt_costs_total(&costs, payout->coin_count,
                              payout->to_vault == 0 ? 2 : 1);
}

static uint32_t take_for_withdrawal(struct vt_exec *x,
                                    const struct vt_custody *c,
                                    struct vt_payout *payout)
{
    struct vt_stray stray;

    if (vt_payout_returns_stray(x, payout, &stray)) {
        payout->vault = stray.vault;
        return VT_TX_DONE;
    }
    payout->vault = c->vault.number;
    return vt_funds_take(x, c, payout);
}

/* Returns the rate that enough operators accept, or 0. */
static uint64_t add_rate(struct vt_payout *payout, const struct vt_vault *vault,
                         struct vt_operator_rate mine, int *is_repeated)
{
    struct vt_amount rates[VT_OPERATORS_MAX];
    uint32_t count = 0;

    for (uint32_t i = 0; i < payout->rate_count; i++) {
        const struct vt_operator_rate old = payout->rates[i];

        if (vt_address_eq(&old.account, &mine.account)) {
            *is_repeated = old.rate >= mine.rate;
            mine = *is_repeated ? old : mine;
        } else if (vt_operator_index(vault, &old.account) != UINT32_MAX) {
            payout->rates[count++] = old;
        }
    }
    payout->rates[count++] = mine;
    payout->rate_count = count;
    for (uint32_t i = 0; i < count; i++) {
        rates[i] = vt_amount_u64(payout->rates[i].rate);
    }
    return vt_quorum_value(rates, count, vault->terms.threshold).lo;
}

uint32_t vt_payout_approve_execute(struct vt_exec *x, const struct vt_tx *tx,
                                   const struct vt_tx_payout_approve *p)
{
    struct vt_payout payout;
    struct vt_custody c;
    int is_repeated = 0;
    uint64_t rate;
    const uint32_t code = vt_require_operator(
        open_own(x, &p->owner, p->number, &payout, &c), &c, tx);

    if (code != VT_TX_DONE || c.asset.paused != 0) {
        return code != VT_TX_DONE ? code : VT_TX_ASSET_PAUSED;
    }
    rate =
        add_rate(&payout, &c.vault,
                 (struct vt_operator_rate){tx->sender, p->rate}, &is_repeated);
    if (rate <= payout.rate) {
        vt_payout_save(x, &payout);
        return is_repeated ? VT_TX_REPORTED : VT_TX_DONE;
    }
    if (payout.state == VT_PAYOUT_WAITING && payout.to_vault == 0) {
        if (take_for_withdrawal(x, &c, &payout) != VT_TX_DONE) {
            return VT_TX_VAULT_SHORT;
        }
    } else if (payout.state == VT_PAYOUT_WAITING &&
               (payout.to_vault != c.vault.number ||
                vt_funds_take(x, &c, &payout) != VT_TX_DONE)) {
        /* A rotation or another sweep has made this one pointless. */
        return vt_payout_end(x, &c, &payout, VT_PAYOUT_CANCELLED);
    }
    if (payout.state == VT_PAYOUT_WAITING && is_below_quote(x, &c, &payout)) {
        return VT_TX_FEE_BELOW_QUOTE;
    }
    if (vt_payout_is_batch(&payout)) {
        vt_batch_update_limit(x, &payout);
    }
    payout.state = VT_PAYOUT_STARTED;
    payout.rate = rate;
    vt_payout_next_attempt(x, &payout);
    vt_payout_save(x, &payout);
    return VT_TX_DONE;
}

static uint32_t add_signature(struct vt_exec *x, const struct vt_tx *tx,
                              const struct vt_tx_payout_sign *p, int is_paused,
                              struct vt_payout *payout)
{
    struct vt_vault vault;

    if (payout->attempt != p->attempt) {
        return VT_TX_NO_PAYOUT;
    }
    vt_vault_load(x->store, payout->network, payout->vault, &vault);
    if (vt_operator_index(&vault, &tx->sender) == UINT32_MAX) {
        return VT_TX_NOT_OPERATOR;
    }
    if (is_paused) {
        return VT_TX_ASSET_PAUSED;
    }
    for (uint32_t i = 0; i < payout->signature_count; i++) {
        if (vt_address_eq(&payout->signatures[i].account, &tx->sender)) {
            return VT_TX_REPORTED;
        }
    }
    payout->signatures[payout->signature_count++] =
        (struct vt_operator_signature){tx->sender, p->outside_signature};
    return VT_TX_DONE;
}

/* A paid payout is signed again to mend what has paused its asset, so only a
 * pause by hand stops that. */
static uint32_t sign_again(struct vt_exec *x, const struct vt_tx *tx,
                           const struct vt_tx_payout_sign *p, uint32_t network)
{
    struct vt_recent_payout recent;
    struct vt_outside_asset asset;
    uint32_t code;

    if (!vt_recent_payout_load(x->store, network, p->number, &recent)) {
        return VT_TX_NO_PAYOUT;
    }
    vt_outside_asset_load(x->store, &recent.payout.asset, &asset);
    code = add_signature(x, tx, p, asset.paused == VT_PAUSE_BY_HAND,
                         &recent.payout);
    vt_recent_payout_save(x->store, network, p->number, &recent);
    return code;
}

uint32_t vt_payout_sign_execute(struct vt_exec *x, const struct vt_tx *tx,
                                const struct vt_tx_payout_sign *p)
{
    struct vt_payout payout;
    struct vt_custody c;
    uint32_t code = open_own(x, &p->owner, p->number, &payout, &c);

    if (payout.state == VT_PAYOUT_PAID && vt_custody_has_checks(x)) {
        return sign_again(x, tx, p, payout.network);
    }
    if (code != VT_TX_DONE || payout.state != VT_PAYOUT_STARTED) {
        return VT_TX_NO_PAYOUT;
    }
    code = add_signature(x, tx, p, c.asset.paused != 0, &payout);
    vt_payout_save(x, &payout);
    return code;
}

/* With accounts, the operators have paid the outside fee themselves. */
static uint32_t share_fee(struct vt_exec *x, const struct vt_custody *c,
                          struct vt_payout *payout)
{
    struct vt_amount rest = payout->fee_max;
    uint32_t code = VT_TX_DONE;

    payout->fee = payout->fee_max;
    for (uint32_t left = c->vault.terms.operator_count;
         left > 0 && code == VT_TX_DONE; left--) {
        struct vt_amount share = {0, 0};

        (void)!vt_amount_mul_div(rest, 1, left, &share);
        (void)!vt_amount_sub(rest, share, &rest);
        if (!vt_amount_is_zero(share)) {
            code = vt_bank_send(x, &vt_address_outside,
                                &c->vault.terms.operators[left - 1].account,
                                &payout->asset, share, NULL, VT_CAUSE(REWARD));
        }
    }
    return code;
}

/* Burns what has left the vaults, and books the rest as change. */
static uint32_t settle(struct vt_exec *x, struct vt_custody *c,
                       struct vt_payout *payout,
                       const struct vt_tx_report_payout *p)
{
    const int is_sweep = payout->to_vault != 0;
    const int is_covered = vt_amount_cmp(p->cost, payout->fee_max) <= 0;
    struct vt_amount gone;
    struct vt_amount change;
    struct vt_outside_coin coin;
    struct vt_vault vault;
    int has_coin;

    /* A token may keep more of a sweep than its sender has locked. The excess
     * stays in the books, where the next audit misses it. */
    if (vt_custody_has_coins(c) || is_sweep) {
        payout->fee = is_covered ? p->cost : payout->fee_max;
    }
    gone = is_sweep ? payout->fee
                    : vt_amount_add_or_max(payout->amount, payout->fee);
    if ((vt_custody_has_coins(c) && !is_covered) ||
        !vt_amount_sub(vt_payout_funds(payout), gone, &change) ||
        !vt_amount_sub(c->asset.held, gone, &c->asset.held) ||
        (!vt_amount_is_zero(gone) &&
         vt_bank_burn(x, &vt_address_outside, &payout->asset, gone,
                      VT_CAUSE(WITHDRAWAL)) != VT_TX_DONE)) {
        return VT_TX_BAD_REPORT;
    }
    vt_vault_load(x->store, payout->network,
                  is_sweep ? payout->to_vault : payout->vault, &vault);
    coin = (struct vt_outside_coin){p->coin, vault.first_slot, change.lo};
    has_coin = vt_custody_has_coins(c) && !vt_amount_is_zero(change);
    vt_recent_keep_payout(x, c, payout, &coin, (uint32_t)has_coin);
    if (has_coin && vt_custody_has_checks(x)) {
        vt_deposit_mark_save(x->store, payout->network, p->coin, 0);
    }
    return vt_funds_add(x, c, vault.number, change, p->coin, vault.first_slot);
}

uint32_t vt_report_payout_execute(struct vt_exec *x, const struct vt_tx *tx,
                                  const struct vt_tx_report_payout *p)
{
    struct vt_payout payout;
    struct vt_custody c;
    int has_passed = 0;
    uint32_t code = vt_require_operator(
        open_own(x, &p->owner, p->number, &payout, &c), &c, tx);

    if (code != VT_TX_DONE || payout.state != VT_PAYOUT_STARTED ||
        vt_payout_is_batch(&payout)) {
        return code != VT_TX_DONE ? code : VT_TX_NO_PAYOUT;
    }
    code = vt_ballot_cast(x, tx, &c.vault, p->number, vt_view_str(""),
                          tx->payload, &has_passed);
    if (!has_passed) {
        return code;
    }
    memcpy(payout.reference, p->reference, sizeof payout.reference);
    code = p->is_paid ? settle(x, &c, &payout, p)
                      : vt_funds_restore(x, &c, &payout);
    if (code == VT_TX_DONE && !vt_custody_has_coins(&c) &&
        payout.to_vault == 0) {
        code = share_fee(x, &c, &payout);
    }
    return code != VT_TX_DONE
               ? code
               : vt_payout_end(x, &c, &payout,
                               p->is_paid ? VT_PAYOUT_PAID : VT_PAYOUT_FAILED);
}
