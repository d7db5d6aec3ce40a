/* SPDX-License-Identifier: Apache-2.0
 *
 * create.c - fixes the amounts of a new checkout, and opens its slots.
 */
#include "base/bytes.h"
#include "modules/checkout/private.h"
#include "modules/rates/rates.h"

#include <string.h>

/* Any other scheme could run a script in the payment page. */
int vt_checkout_url_is_good(struct vt_view url)
{
    const size_t scheme = url.len > 8 && memcmp(url.ptr, "https://", 8) == 0 ? 8
                          : url.len > 7 && memcmp(url.ptr, "http://", 7) == 0
                              ? 7
                              : 0;
    size_t len = scheme;

    while (len < url.len && url.ptr[len] > ' ' && url.ptr[len] <= '~') {
        len++;
    }
    return scheme != 0 && len == url.len;
}

static uint32_t convert(struct vt_exec *x,
                        const struct vt_checkout_terms *terms,
                        const struct vt_outside_asset *asset,
                        struct vt_amount *due)
{
    const uint32_t decimals = asset->terms.decimals;
    const struct vt_amount of_asset =
        vt_rate_live(x->store, &asset->asset, x->block.time_ms);
    struct vt_amount of_currency = {0, 0};
    struct vt_hash currency;

    if (vt_currency_id(terms->currency, &currency)) {
        of_currency = vt_rate_live(x->store, &currency, x->block.time_ms);
    }
    if (vt_amount_is_zero(of_asset) || vt_amount_is_zero(of_currency)) {
        return VT_TX_STALE_RATE;
    }
    if (!vt_amount_scale(terms->price, of_currency, of_asset, VT_ROUND_UP,
                         due) ||
        !vt_amount_scale(*due, vt_amount_u64(1),
                         vt_power_of_ten(VT_PRICE_DECIMALS - decimals),
                         VT_ROUND_UP, due)) {
        return VT_TX_OVERFLOW;
    }
    *due = vt_checkout_round(*due, decimals);
    return VT_TX_DONE;
}

/* The assets of one network share a slot. */
static uint32_t find_slot(struct vt_exec *x, const struct vt_checkout *c,
                          struct vt_checkout_asset *asset)
{
    const uint32_t sibling = vt_checkout_find_network(c, asset->network);

    if (sibling < c->asset_count) {
        asset->slot = c->assets[sibling].slot;
        return VT_TX_DONE;
    }
    return vt_custody_open_slot(x, asset->network, &c->merchant, &asset->slot);
}

static uint32_t add_offer(struct vt_exec *x, struct vt_checkout *c,
                          const struct vt_checkout_offer *offer)
{
    struct vt_checkout_asset asset = {.asset = offer->asset,
                                      .due = offer->amount};
    struct vt_asset_proposal proposal;
    struct vt_outside_asset outside;
    uint32_t code = VT_TX_DONE;

    if (vt_checkout_find_asset(c, &offer->asset) < c->asset_count) {
        return VT_TX_BAD_PAYLOAD;
    }
    if (!vt_outside_asset_load(x->store, &offer->asset, &outside)) {
        return VT_TX_NOT_OUTSIDE;
    }
    if (vt_asset_proposal_load(x->store, &offer->asset, &proposal)) {
        return VT_TX_ASSET_UNCHECKED;
    }
    if (outside.paused != 0) {
        return VT_TX_ASSET_PAUSED;
    }
    if (vt_amount_is_zero(asset.due)) {
        code = convert(x, &c->terms, &outside, &asset.due);
    }
    if (code == VT_TX_DONE &&
        vt_amount_cmp(asset.due, outside.terms.amount_min) < 0) {
        code = VT_TX_DUST;
    }
    asset.network = outside.terms.network;
    code = code != VT_TX_DONE ? code : find_slot(x, c, &asset);
    if (code == VT_TX_DONE) {
        c->assets[c->asset_count++] = asset;
    }
    return code;
}

/* A shop stays open while one of its assets can be paid. */
static uint32_t add_offers(struct vt_exec *x, struct vt_checkout *c,
                           const struct vt_tx_checkout_create *p)
{
    uint32_t code = VT_TX_DONE;

    for (uint32_t i = 0; i < p->offer_count; i++) {
        code = add_offer(x, c, &p->offers[i]);
        if (code != VT_TX_DONE && code != VT_TX_ASSET_PAUSED &&
            code != VT_TX_DUST) {
            return code;
        }
    }
    return c->asset_count > 0 ? VT_TX_DONE : code;
}

static void save_new(struct vt_exec *x, struct vt_checkout *c)
{
    struct vt_checkout_name name = {.merchant = c->merchant};

    memcpy(name.reference, c->terms.reference, sizeof name.reference);
    vt_checkout_count_load(x->store, &c->number);
    vt_checkout_count_save(x->store, ++c->number);
    vt_own_checkout_save(x->store, &c->merchant, ~c->number, &name);
    for (uint32_t i = 0; i < c->asset_count; i++) {
        vt_checkout_slot_save(x->store, c->assets[i].network, c->assets[i].slot,
                              &name);
    }
    vt_checkout_touch(x, c);
}

uint32_t vt_checkout_create_execute(struct vt_exec *x, const struct vt_tx *tx,
                                    const struct vt_tx_checkout_create *p)
{
    const uint64_t now_ms = (uint64_t)x->block.time_ms;
    struct vt_checkout c;
    struct vt_hash digest;
    uint32_t code;

    vt_hash_tagged("VTC/checkoutterms/1", &tx->payload, 1, &digest);
    if (vt_checkout_load(x->store, &tx->sender, vt_view_str(p->terms.reference),
                         &c)) {
        return vt_hash_eq(&digest, &c.digest) ? VT_TX_DONE
                                              : VT_TX_CHECKOUT_EXISTS;
    }
    if (vt_amount_is_zero(p->terms.price)) {
        return VT_TX_BAD_AMOUNT;
    }
    c = (struct vt_checkout){.merchant = tx->sender,
                             .terms = p->terms,
                             .digest = digest,
                             .created_ms = now_ms,
                             .expires_ms = now_ms + p->lifetime_ms};
    code = add_offers(x, &c, p);
    if (code == VT_TX_DONE) {
        save_new(x, &c);
    }
    return code;
}
