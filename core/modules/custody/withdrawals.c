/* SPDX-License-Identifier: Apache-2.0
 *
 * withdrawals.c - what the owner of a payout can do, and the funds that it
 * locks in the custody account.
 */
#include "base/bytes.h"
#include "modules/custody/private.h"
#include "modules/governance/governance.h"

#include <strings.h>

/* The rest of the queue is kept for withdrawals that can start. */
#define UNDERPAID_QUEUE_MAX (VT_PAYOUTS_MAX / 4 * 3)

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

/* Returns what the owner gets back. */
static struct vt_amount unlock(struct vt_exec *x, struct vt_custody *c,
                               const struct vt_payout *payout,
                               enum vt_payout_state state)
{
    struct vt_amount rest = {0, 0};
    struct vt_stray stray;

    (void)!vt_amount_sub(payout->fee_max, payout->fee, &rest);
    if (state != VT_PAYOUT_PAID) {
        rest = vt_amount_add_or_max(rest, vt_payout_principal(payout));
        /* Otherwise anybody could use up the daily limit at no cost. */
        if (payout->requested_ms / VT_CUSTODY_DAY_MS == c->asset.day) {
            (void)!vt_amount_sub(c->asset.withdrawn,
                                 vt_payout_principal(payout),
                                 &c->asset.withdrawn);
        }
        if (vt_payout_returns_stray(x, payout, &stray)) {
            vt_returned_stray_delete(x->store, payout->number);
            vt_stray_list(x, &stray);
        }
    }
    return rest;
}

int vt_payout_returns_stray(struct vt_exec *x, const struct vt_payout *payout,
                            struct vt_stray *out)
{
    return vt_custody_has_checks(x) && vt_amount_is_zero(payout->amount) &&
           vt_returned_stray_load(x->store, payout->number, out);
}

uint32_t vt_payout_end(struct vt_exec *x, struct vt_custody *c,
                       struct vt_payout *payout, enum vt_payout_state state)
{
    const int is_batch = vt_payout_is_batch(payout);
    const struct vt_amount rest =
        is_batch ? vt_amount_u64(0) : unlock(x, c, payout, state);
    const uint32_t code =
        is_batch ? vt_batch_end(x, c, payout, state) : VT_TX_DONE;

    if (code != VT_TX_DONE) {
        return code;
    }
    if (vt_custody_has_checks(x)) {
        vt_note_end_payout(x, payout);
        vt_refusals_forget(x, payout->number);
    }
    if (state == VT_PAYOUT_PAID && c->asset.paused != 0) {
        struct vt_pause_topic topic;

        /* Votes to abandon it must not count as votes to revert it. */
        vt_motion_end(x, VT_TX_WITHDRAW_CANCEL,
                      vt_pause_topic(&payout->asset, c->asset.pauses,
                                     payout->number, &topic));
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

void vt_payout_begin(struct vt_exec *x, struct vt_custody *c,
                     const struct vt_address *owner, struct vt_payout *payout)
{
    const struct vt_view symbol = c->asset.terms.symbol;
    struct vt_custody_counts counts;

    vt_custody_counts_load(x->store, &counts);
    payout->owner = *owner;
    payout->number = ++counts.payouts;
    payout->state = VT_PAYOUT_WAITING;
    payout->network = c->network.number;
    payout->asset = c->asset.asset;
    memcpy(payout->symbol, symbol.ptr, symbol.len);
    payout->decimals = c->asset.terms.decimals;
    payout->requested_ms = (uint64_t)x->block.time_ms;
    payout->changed_ms = payout->requested_ms;
    c->network.payouts++;
    vt_custody_counts_save(x->store, &counts);
    vt_network_save(x->store, c->network.number, &c->network);
}

/* Completes a new payout, and locks its funds. */
static uint32_t request(struct vt_exec *x, const struct vt_address *owner,
                        struct vt_custody *c, struct vt_payout *payout)
{
    struct vt_amount locked;

    if (c->asset.paused != 0) {
        return VT_TX_ASSET_PAUSED;
    }
    if (c->network.payouts >= VT_PAYOUTS_MAX) {
        return VT_TX_CUSTODY_FULL;
    }
    if (!vt_amount_add(payout->amount, payout->fee_max, &locked)) {
        return VT_TX_NO_FUNDS;
    }
    vt_payout_begin(x, c, owner, payout);
    vt_payout_save(x, payout);
    vt_outside_asset_save(x->store, &payout->asset, &c->asset);
    return move(x, owner, &vt_address_outside, &payout->asset, locked);
}

static int is_crowding_out(struct vt_exec *x, const struct vt_custody *c,
                           struct vt_amount fee_max)
{
    struct vt_outside_costs costs;

    return vt_custody_has_checks(x) && vt_custody_has_coins(c) &&
           c->network.payouts >= UNDERPAID_QUEUE_MAX &&
           vt_custody_costs(x->store, &c->asset.asset, &c->vault,
                            (uint64_t)x->block.time_ms, &costs) &&
           vt_units_of(fee_max) < vt_custody_fee(&costs, 1);
}

uint32_t vt_withdrawal_request(struct vt_exec *x, struct vt_custody *c,
                               const struct vt_address *owner,
                               const char *token,
                               const struct vt_tx_withdraw *p, uint64_t *number)
{
    struct vt_payout payout = {.amount = p->amount, .fee_max = p->fee_max};
    uint32_t code;

    if (!vt_outside_address_is_good(&c->network.ledger, p->destination)) {
        return VT_TX_BAD_DESTINATION;
    }
    if (vt_custody_has_checks(x) && strcasecmp(p->destination, token) == 0) {
        return VT_TX_TOKEN_DESTINATION;
    }
    if (vt_amount_cmp(p->fee_max, c->asset.terms.withdrawal_fee) < 0) {
        return VT_TX_LOW_OUTSIDE_FEE;
    }
    if (is_crowding_out(x, c, p->fee_max)) {
        return VT_TX_FEE_BELOW_QUOTE;
    }
    if (!vt_daily_add(&c->asset, &c->asset.withdrawn, p->amount)) {
        return VT_TX_DAILY_LIMIT;
    }
    if (!vt_custody_has_coins(c)) {
        payout.fee_max = c->asset.terms.withdrawal_fee;
    }
    memcpy(payout.to, p->destination, sizeof payout.to);
    code = request(x, owner, c, &payout);
    *number = payout.number;
    return code;
}

uint32_t vt_custody_withdraw(struct vt_exec *x, const struct vt_address *owner,
                             const struct vt_tx_withdraw *p, uint64_t *number)
{
    struct vt_custody c;
    const uint32_t code =
        vt_require_open(x, vt_custody_load_asset(x, &p->asset, &c), &c);

    if (code != VT_TX_DONE) {
        return code;
    }
    if (vt_amount_cmp(p->amount, c.asset.terms.amount_min) < 0) {
        /* Receipts of rule version 2 name a bad address first. */
        return vt_outside_address_is_good(&c.network.ledger, p->destination)
                   ? VT_TX_DUST
                   : VT_TX_BAD_DESTINATION;
    }
    return vt_withdrawal_request(x, &c, owner, c.asset.terms.token, p, number);
}

uint32_t vt_withdraw_execute(struct vt_exec *x, const struct vt_tx *tx,
                             const struct vt_tx_withdraw *p)
{
    uint64_t number;

    return vt_custody_withdraw(x, &tx->sender, p, &number);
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
    return request(x, &tx->sender, &c, &payout);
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
    uint32_t code = vt_require_governor(x, tx);

    if (code != VT_TX_DONE) {
        return code;
    }
    if (payout->state == VT_PAYOUT_PAID) {
        code = vt_recent_revert(x, c, payout);
    } else {
        code = vt_funds_restore(x, c, payout);
        code = code != VT_TX_DONE
                   ? code
                   : vt_payout_end(x, c, payout, VT_PAYOUT_CANCELLED);
    }
    return vt_custody_approve(x, tx, topic, savepoint, code);
}

/* Loads what a cancellation is about: an open payout or, with coins, a paid one
 * that may be undone. For a withdrawal in a batch, that is the whole batch. */
static uint32_t load_cancelled(struct vt_exec *x,
                               const struct vt_tx_withdraw_cancel *p,
                               struct vt_payout *payout, struct vt_custody *c)
{
    uint32_t code = vt_payout_open(x, &p->owner, p->number, payout, c);
    uint64_t batch;

    if (!vt_custody_has_checks(x)) {
        return code;
    }
    if (payout->state == VT_PAYOUT_PAID &&
        vt_custody_load_asset(x, &payout->asset, c) == VT_TX_DONE &&
        c->network.number == payout->network && vt_custody_has_coins(c)) {
        code = VT_TX_DONE;
    }
    if (code == VT_TX_DONE && vt_batch_of_load(x->store, p->number, &batch)) {
        vt_own_payout_load(x->store, &vt_address_outside, batch, payout);
    }
    return code;
}

uint32_t vt_withdraw_cancel_execute(struct vt_exec *x, const struct vt_tx *tx,
                                    const struct vt_tx_withdraw_cancel *p)
{
    struct vt_payout payout;
    struct vt_custody c;
    const uint32_t code = load_cancelled(x, p, &payout, &c);

    if (code != VT_TX_DONE) {
        return code;
    }
    if (payout.state != VT_PAYOUT_WAITING) {
        return c.asset.paused == 0 ? VT_TX_NO_PAYOUT
                                   : abandon(x, tx, &c, &payout);
    }
    return vt_address_eq(&p->owner, &tx->sender) ||
                   vt_require_governor(x, tx) == VT_TX_DONE
               ? vt_payout_end(x, &c, &payout, VT_PAYOUT_CANCELLED)
               : VT_TX_NOT_GOVERNOR;
}

/* Each raise of a payout with coins of its own voids its signatures, so small
 * ones could keep it from ever being sent, and others waiting for its change.
 */
static int is_too_small(const struct vt_payout *payout, struct vt_amount extra)
{
    struct vt_amount least = {0, 0};

    (void)!vt_amount_mul_div(payout->fee_max, 1, 4, &least);
    return payout->coin_count > 0 && vt_amount_cmp(extra, least) < 0;
}

/* A batch keeps its signatures, because the operators decide when it uses more.
 * With accounts, no signature covers the fee. */
static uint32_t raise_limit(struct vt_exec *x, const struct vt_custody *c,
                            const struct vt_address *payer,
                            struct vt_payout *payout, struct vt_amount extra)
{
    const struct vt_amount output =
        payout->to_vault == 0 ? payout->amount : c->asset.terms.amount_min;
    struct vt_payout_batch terms;
    uint64_t batch;

    if (vt_custody_has_checks(x) && is_too_small(payout, extra)) {
        return VT_TX_SMALL_BOOST;
    }
    payout->fee_max = vt_amount_add_or_max(payout->fee_max, extra);
    if (vt_custody_has_checks(x) &&
        vt_payout_in_batch(x->store, payout, &batch)) {
        vt_payout_batch_load(x->store, batch, &terms);
        terms.fee_locked = vt_units_add(terms.fee_locked, vt_units_of(extra));
        vt_payout_batch_save(x->store, batch, &terms);
    } else if (payout->state == VT_PAYOUT_STARTED && vt_custody_has_coins(c)) {
        if (vt_amount_cmp(vt_amount_add_or_max(output, payout->fee_max),
                          vt_payout_funds(payout)) > 0) {
            return VT_TX_VAULT_SHORT;
        }
        vt_payout_next_attempt(x, payout);
    }
    vt_payout_save(x, payout);
    return move(x, payer, &vt_address_outside, &payout->asset, extra);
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
    return raise_limit(x, &c, &tx->sender, &payout, extra);
}

/* With accounts, only a fee in the ledger's own coin can pay for dearer gas. A
 * payout without an amount returns an unlisted token. */
static int can_use_more(const struct vt_custody *c,
                        const struct vt_payout *payout)
{
    return vt_custody_has_coins(c) ||
           (c->asset.terms.token[0] == '\0' && payout->to_vault == 0 &&
            !vt_amount_is_zero(payout->amount));
}

uint32_t vt_payout_boost_execute(struct vt_exec *x, const struct vt_tx *tx,
                                 const struct vt_tx_payout_boost *p)
{
    struct vt_payout payout;
    struct vt_custody c;

    if (vt_payout_open(x, &p->owner, p->number, &payout, &c) != VT_TX_DONE ||
        !vt_hash_eq(&payout.asset, &p->asset) || vt_payout_is_batch(&payout) ||
        !can_use_more(&c, &payout)) {
        return VT_TX_NO_PAYOUT;
    }
    return vt_amount_is_zero(p->amount)
               ? VT_TX_SMALL_BOOST
               : raise_limit(x, &c, &tx->sender, &payout, p->amount);
}
