/* SPDX-License-Identifier: Apache-2.0
 *
 * market.c - opens markets and keeps their terms.
 *
 * A pair has one market, in the direction of whoever opened it. Released
 * programs rely on the direction of rule version 2, so orders in that one are
 * converted if the market has the other.
 */
#include "modules/bank/controls.h"

#include "modules/exchange/private.h"
#include "modules/governance/governance.h"

struct vt_market_terms vt_market_terms_in_force(struct vt_ledger_store *store,
                                                uint32_t version,
                                                const struct vt_market *market)
{
    struct vt_market_terms terms = {{0, 0}, {0, 0}};

    if (version >= VT_RULES_MARKET_TERMS) {
        vt_market_terms_load(store, &market->base, &market->quote, &terms);
    }
    return terms;
}

int vt_market_shows_terms(const struct vt_describe *d)
{
    return d->state != NULL && d->rules != NULL &&
           d->rules->version >= VT_RULES_MARKET_TERMS;
}

struct vt_market_terms vt_market_shown_terms(const struct vt_describe *d,
                                             const struct vt_market *market)
{
    struct vt_market_terms terms = {{0, 0}, {0, 0}};

    /* The state remembers a failed read, which then fails the answer. */
    (void)vt_market_terms_get(d->state, &market->base, &market->quote, &terms);
    return terms;
}

/* A pair without a market gets the next number, which has no orders yet. */
static uint32_t load_or_describe(struct vt_exec *x, const struct vt_hash *base,
                                 const struct vt_hash *quote,
                                 struct vt_market *out)
{
    const struct vt_view ids[] = {{base->b, VT_HASH_LEN},
                                  {quote->b, VT_HASH_LEN}};
    struct vt_asset base_asset;
    struct vt_asset quote_asset;
    struct vt_hash hash;

    if (vt_hash_eq(base, quote)) {
        return VT_TX_BAD_PAIR;
    }
    if (vt_market_load(x->store, base, quote, out)) {
        return VT_TX_DONE;
    }
    if (!vt_bank_asset(x, base, &base_asset) ||
        !vt_bank_asset(x, quote, &quote_asset)) {
        return VT_TX_NO_ASSET;
    }
    vt_market_count_load(x->store, &out->number);
    out->number++;
    out->base = *base;
    out->quote = *quote;
    out->base_decimals = base_asset.decimals;
    out->quote_decimals = quote_asset.decimals;
    memcpy(out->base_symbol, base_asset.symbol, sizeof base_asset.symbol);
    memcpy(out->quote_symbol, quote_asset.symbol, sizeof quote_asset.symbol);
    /* The first byte stays 0, the scheme that has no keys. */
    vt_hash_tagged("VTC/marketaddress/1", ids, 2, &hash);
    memcpy(out->address.b + 1, hash.b, VT_ADDRESS_LEN - 1);
    return VT_TX_DONE;
}

uint32_t vt_market_find(struct vt_exec *x, const struct vt_hash *base,
                        const struct vt_hash *quote, struct vt_market *out)
{
    const struct vt_hash *opposite_base = quote;
    const struct vt_hash *opposite_quote = base;
    const int is_good = vt_pair_is_good(base, quote);

    if (x->rules->version < VT_RULES_MARKET_TERMS) {
        return is_good ? load_or_describe(x, base, quote, out) : VT_TX_BAD_PAIR;
    }
    if (vt_market_load(x->store, base, quote, out)) {
        return VT_TX_DONE;
    }
    if (vt_market_load(x->store, opposite_base, opposite_quote, out)) {
        return is_good ? VT_TX_DONE : VT_TX_BAD_PAIR;
    }
    return vt_pair_may_open(base, quote) ? load_or_describe(x, base, quote, out)
                                         : VT_TX_BAD_PAIR;
}

void vt_market_keep(struct vt_exec *x, const struct vt_market *market)
{
    uint64_t count;

    vt_market_count_load(x->store, &count);
    if (market->number > count) {
        vt_market_count_save(x->store, market->number);
    }
    vt_market_save(x->store, &market->base, &market->quote, market);
}

static int is_issuer(struct vt_exec *x, const struct vt_tx *tx,
                     const struct vt_hash *id)
{
    struct vt_asset asset;

    return vt_bank_asset(x, id, &asset) &&
           vt_asset_is_issuer(x, id, &asset, &tx->sender);
}

/* One issuer cannot replace terms that were set for the other's asset. */
static int may_act_alone(struct vt_exec *x, const struct vt_tx *tx,
                         const struct vt_tx_market_set *p)
{
    struct vt_market_terms terms;

    return is_issuer(x, tx, &p->base) &&
           (!vt_market_terms_load(x->store, &p->quote, &p->base, &terms) ||
            is_issuer(x, tx, &p->quote));
}

/* Its orders stay under its number, where nobody meets them, until the sweep
 * cancels them. */
static void close_opposite(struct vt_exec *x, const struct vt_tx_market_set *p)
{
    const struct vt_hash topic[] = {p->quote, p->base};
    struct vt_market opposite;

    if (vt_market_load(x->store, &p->quote, &p->base, &opposite)) {
        vt_market_delete(x->store, &p->quote, &p->base);
        vt_market_terms_delete(x->store, &p->quote, &p->base);
        /* Or else a vote to restore it would count as a late one. */
        vt_motion_end(x, VT_TX_MARKET_SET, vt_view_of(topic, sizeof topic));
        vt_sweep_request(x);
    }
}

static uint32_t check_set(struct vt_exec *x, const struct vt_tx *tx,
                          const struct vt_tx_market_set *p,
                          struct vt_market *market)
{
    const uint32_t code = load_or_describe(x, &p->base, &p->quote, market);

    if (code != VT_TX_DONE) {
        return code;
    }
    if (!vt_amount_is_zero(p->tick) && !vt_price_is_good(p->tick)) {
        return VT_TX_BAD_PRICE;
    }
    return may_act_alone(x, tx, p) || vt_require_governor(x, tx) == VT_TX_DONE
               ? VT_TX_DONE
               : VT_TX_NOT_MARKET_OWNER;
}

uint32_t vt_market_set_admit(struct vt_exec *x, const struct vt_tx *tx,
                             const struct vt_tx_market_set *p)
{
    struct vt_market market;

    return check_set(x, tx, p, &market);
}

uint32_t vt_market_set_execute(struct vt_exec *x, const struct vt_tx *tx,
                               const struct vt_tx_market_set *p)
{
    struct vt_motion motion = {0}; /* The proposal keeps the votes. */
    struct vt_market market;
    const uint32_t code = check_set(x, tx, p, &market);
    const int acts_alone = code == VT_TX_DONE && may_act_alone(x, tx, p);

    if (acts_alone) {
        vt_motion_overrule(x, tx);
    }
    if (acts_alone ||
        (code == VT_TX_DONE && vt_motion_approve(x, tx, &motion))) {
        close_opposite(x, p);
        if (!vt_amount_is_zero(p->minimum)) {
            vt_sweep_request(x);
        }
        vt_market_keep(x, &market);
        vt_market_terms_save(x->store, &p->base, &p->quote,
                             &(struct vt_market_terms){p->tick, p->minimum});
    }
    return code;
}
