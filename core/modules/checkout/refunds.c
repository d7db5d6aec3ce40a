/* SPDX-License-Identifier: Apache-2.0
 *
 * refunds.c - pays back what a checkout has received. A refund is the
 * merchant's withdrawal. One with a claim key locks nothing until its customer
 * names the address.
 */
#include "base/bytes.h"
#include "modules/checkout/private.h"
#include "modules/permissions/permissions.h"

#include <string.h>
#include <strings.h>

/* The fee limit and the claim key are not a part of it, because a repeated
 * command may choose them anew. */
static struct vt_hash digest_of(const struct vt_tx_checkout_refund *p)
{
    uint8_t numbers[18] = {(uint8_t)p->portion, p->deducts_fee != 0};
    const struct vt_view parts[] = {{p->asset.b, VT_HASH_LEN},
                                    {numbers, sizeof numbers},
                                    vt_view_str(p->destination)};
    struct vt_hash digest;

    vt_amount_put(p->amount, numbers + 2);
    vt_hash_tagged("VTC/refundterms/1", parts, 3, &digest);
    return digest;
}

/* With coins, it allows for a doubled rate, and what is not spent comes back.
 * With accounts, the fee is fixed. */
static struct vt_amount fee_limit(struct vt_exec *x,
                                  const struct vt_tx_checkout_refund *p,
                                  const struct vt_tx_custody_asset *terms,
                                  struct vt_amount amount)
{
    struct vt_outside_costs costs;
    struct vt_network network;
    struct vt_vault vault;
    struct vt_amount quote;
    uint32_t coins;

    vt_network_load(x->store, terms->network, &network);
    if (!vt_amount_is_zero(p->fee_max)) {
        return network.ledger.model == VT_MODEL_COINS ||
                       vt_amount_cmp(p->fee_max, terms->withdrawal_fee) < 0
                   ? p->fee_max
                   : terms->withdrawal_fee;
    }
    if (network.ledger.model != VT_MODEL_COINS ||
        !vt_vault_load(x->store, network.number, network.vault, &vault) ||
        !vt_custody_costs(x->store, &p->asset, &vault,
                          (uint64_t)x->block.time_ms, &costs)) {
        return terms->withdrawal_fee;
    }
    coins =
        vt_custody_coins_needed(x->store, &p->asset, vault.number, amount.lo);
    quote = vt_amount_u64(2 * vt_custody_fee(&costs, coins + 1));
    return vt_amount_cmp(quote, terms->withdrawal_fee) > 0
               ? quote
               : terms->withdrawal_fee;
}

static uint32_t measure(struct vt_exec *x, const struct vt_checkout *c,
                        const struct vt_tx_checkout_refund *p,
                        struct vt_shop_refund *refund)
{
    const uint32_t i = vt_checkout_find_asset(c, &p->asset);
    struct vt_checkout_status status;
    struct vt_outside_asset asset;

    vt_checkout_assess(x->store, c, (uint64_t)x->block.time_ms, &status);
    if (status.refund_count >= VT_CHECKOUT_REFUNDS_MAX) {
        return VT_TX_TOO_MANY_REFUNDS;
    }
    if (i == c->asset_count) {
        return VT_TX_REFUND_TOO_LARGE;
    }
    refund->amount = p->portion == VT_PORTION_EXCESS ? status.excess[i]
                     : p->portion == VT_PORTION_ALL  ? status.kept[i]
                                                     : p->amount;
    if (vt_amount_is_zero(refund->amount) ||
        vt_amount_cmp(refund->amount, status.kept[i]) > 0) {
        return VT_TX_REFUND_TOO_LARGE;
    }
    vt_outside_asset_load(x->store, &p->asset, &asset);
    refund->is_early = !status.is_settled;
    refund->fee_max = fee_limit(x, p, &asset.terms, refund->amount);
    if (vt_amount_cmp(refund->fee_max, asset.terms.withdrawal_fee) < 0) {
        return VT_TX_LOW_OUTSIDE_FEE;
    }
    return vt_amount_sub(refund->amount,
                         p->deducts_fee ? refund->fee_max : vt_amount_u64(0),
                         &refund->sent) &&
                   vt_amount_cmp(refund->sent, asset.terms.amount_min) >= 0
               ? VT_TX_DONE
               : VT_TX_DUST;
}

/* Customers copy it from the payment in their wallet's history. Case is
 * ignored, because hex and bech32 addresses can be written in either. */
static int is_own_address(struct vt_exec *x, const struct vt_checkout *c,
                          const char *text)
{
    struct vt_slot_address own;

    for (uint32_t i = 0; i < c->asset_count; i++) {
        if (vt_slot_address_load(x->store, c->assets[i].network,
                                 c->assets[i].slot, &own) &&
            (strcasecmp(text, own.plain) == 0 ||
             strcasecmp(text, own.address) == 0)) {
            return 1;
        }
    }
    return 0;
}

/* An empty destination leaves it to be claimed. */
static uint32_t issue(struct vt_exec *x, struct vt_checkout *c,
                      struct vt_shop_refund *refund, const char *destination)
{
    struct vt_tx_withdraw withdrawal = {.asset = refund->asset,
                                        .amount = refund->sent,
                                        .fee_max = refund->fee_max};
    uint32_t code = VT_TX_DONE;

    if (destination[0] != '\0') {
        memcpy(withdrawal.destination, destination, strlen(destination));
        code = is_own_address(x, c, destination)
                   ? VT_TX_REFUND_TO_CHECKOUT
                   : vt_custody_withdraw(x, &c->merchant, &withdrawal,
                                         &refund->payout);
    }
    if (code == VT_TX_DONE) {
        vt_shop_refund_save(x->store, c->number, vt_view_str(refund->name),
                            refund);
        vt_checkout_touch(x, c);
    }
    return code;
}

static int is_claimable(const struct vt_exec *x,
                        const struct vt_shop_refund *refund)
{
    return refund->payout == 0 &&
           (uint64_t)x->block.time_ms < refund->expires_ms;
}

uint32_t vt_checkout_refund_execute(struct vt_exec *x, const struct vt_tx *tx,
                                    const struct vt_tx_checkout_refund *p)
{
    const int has_key = !vt_address_eq(&p->claimant, &vt_address_black_hole);
    const struct vt_hash digest = digest_of(p);
    struct vt_shop_refund refund;
    struct vt_checkout c;
    uint32_t code;

    if (has_key == (p->destination[0] != '\0')) {
        return VT_TX_REFUND_RECIPIENT;
    }
    if (!vt_checkout_load(x->store, &tx->sender, vt_view_str(p->reference),
                          &c)) {
        return VT_TX_NO_CHECKOUT;
    }
    if (vt_shop_refund_load(x->store, c.number, vt_view_str(p->refund),
                            &refund)) {
        if (!vt_hash_eq(&digest, &refund.digest)) {
            return VT_TX_REFUND_EXISTS;
        }
        /* The first link may have been lost with the first attempt. */
        refund.claimant = p->claimant;
        return is_claimable(x, &refund) ? issue(x, &c, &refund, "")
                                        : VT_TX_DONE;
    }
    refund = (struct vt_shop_refund){
        .digest = digest,
        .asset = p->asset,
        .claimant = p->claimant,
        .expires_ms =
            has_key ? (uint64_t)x->block.time_ms + VT_CHECKOUT_CLAIM_MS : 0};
    memcpy(refund.name, p->refund, sizeof refund.name);
    code = measure(x, &c, p, &refund);
    return code != VT_TX_DONE ? code : issue(x, &c, &refund, p->destination);
}

uint32_t vt_refund_revoke(struct vt_exec *x, const struct vt_checkout *c,
                          struct vt_view name)
{
    struct vt_shop_refund refund;

    if (!vt_shop_refund_load(x->store, c->number, name, &refund) ||
        refund.payout != 0) {
        return VT_TX_NO_REFUND;
    }
    refund.expires_ms = 0;
    vt_shop_refund_save(x->store, c->number, name, &refund);
    return VT_TX_DONE;
}

void vt_refunds_revoke_all(struct vt_exec *x, const struct vt_checkout *c)
{
    struct vt_shop_refund refund;
    struct vt_scan scan;

    vt_checkout_seek_refunds(c, &scan);
    while (vt_shop_refund_next(x->store, &scan, &refund)) {
        (void)vt_refund_revoke(x, c, vt_view_str(refund.name));
    }
}

void vt_refunds_deduct_all(struct vt_exec *x, const struct vt_checkout *c)
{
    struct vt_shop_refund refund;
    struct vt_scan scan;

    vt_checkout_seek_refunds(c, &scan);
    while (vt_shop_refund_next(x->store, &scan, &refund)) {
        refund.is_early = 1;
        vt_shop_refund_save(x->store, c->number, vt_view_str(refund.name),
                            &refund);
    }
}

uint32_t vt_checkout_claim_execute(struct vt_exec *x, const struct vt_tx *tx,
                                   const struct vt_tx_checkout_claim *p)
{
    struct vt_shop_refund refund;
    struct vt_checkout c;

    if (!vt_checkout_load(x->store, &p->merchant, vt_view_str(p->reference),
                          &c) ||
        !vt_shop_refund_load(x->store, c.number, vt_view_str(p->refund),
                             &refund) ||
        !is_claimable(x, &refund) ||
        !vt_address_eq(&refund.claimant, &tx->sender)) {
        return VT_TX_NO_REFUND;
    }
    /* The claim key needs no role, and the merchant may hold it itself. */
    return vt_may_transact(x, &c.merchant)
               ? issue(x, &c, &refund, p->destination)
               : VT_TX_MERCHANT_NOT_PERMITTED;
}

/* Only a claim that succeeds is free, so each refund buys one transaction. */
uint32_t vt_checkout_claim_waive_fee(struct vt_exec *x, const struct vt_tx *tx,
                                     const struct vt_tx_checkout_claim *p)
{
    const size_t savepoint = vt_store_savepoint(x->store);
    uint32_t code = vt_checkout_claim_execute(x, tx, p);

    code = code == VT_TX_DONE ? x->refusal : code;
    x->refusal = VT_TX_DONE;
    vt_store_rollback(x->store, savepoint);
    return code;
}

/* A failing claim without a fee is refused in any case. This gives its customer
 * the cause. In a block it must stay fee_too_low, which makes it void. */
uint32_t vt_checkout_screen(struct vt_exec *x, const struct vt_tx *tx,
                            const void *payload)
{
    return x->is_admission && tx->kind == VT_TX_CHECKOUT_CLAIM &&
                   payload != NULL &&
                   vt_amount_cmp(tx->fee, vt_tx_fee_min(x->rules, tx)) < 0
               ? vt_checkout_claim_waive_fee(x, tx, payload)
               : VT_TX_DONE;
}
