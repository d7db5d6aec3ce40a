/* SPDX-License-Identifier: Apache-2.0
 *
 * checks.c - compares the open orders with the model of the ledger simulation.
 */
#include "modules/contracts/sim/part.h"

#include "modules/exchange/sim/model.h"
#include "modules/permissions/sim/part.h"

#include <inttypes.h>

/* Returns 0 if the order's market has been turned round. */
static int load_market(struct vt_lsim_chain *c, const struct vt_open_order *o,
                       struct vt_market *out)
{
    return vt_market_load(c->store, &o->base, &o->quote, out) &&
           out->number == o->market;
}

/* Zero unless the order is pegged and converted. */
static uint64_t cap_of(struct vt_lsim_chain *c, const struct vt_open_order *o)
{
    struct vt_pegged_order pegged;

    vt_pegged_order_load(c->store, &o->owner, o->id, &pegged);
    return pegged.cap.lo;
}

static int has_right_escrow(struct vt_lsim_chain *c,
                            const struct vt_market *market,
                            const struct vt_open_order *o)
{
    const uint64_t cap = cap_of(c, o);

    if (o->side == VT_SIDE_SELL) {
        return cap > 0 ? o->escrow.lo >= o->quantity.lo
                       : o->escrow.lo == o->quantity.lo;
    }
    return cap > 0 ? o->escrow.lo == cap
                   : vt_total_compare(market, o->escrow.lo, o->quantity.lo,
                                      o->price) >= 0;
}

static void check_escrow(struct vt_lsim_chain *c, const struct vt_open_order *o)
{
    const int buys = o->side == VT_SIDE_BUY;
    struct vt_order_sweep sweep;
    struct vt_market market;

    if (!load_market(c, o, &market)) {
        if (!vt_order_sweep_load(c->store, &sweep) || sweep.passes == 0) {
            vt_lsim_violation(
                c, "order without a market: order %" PRIu64 " of %s on %s",
                o->id, vt_lsim_account_name(c, &o->owner), c->name);
        }
    } else if (!has_right_escrow(c, &market, o)) {
        vt_lsim_violation(
            c, "wrong escrow of an order: order %" PRIu64 " of %s on %s", o->id,
            vt_lsim_account_name(c, &o->owner), c->name);
    }
    vt_lsim_hold(c, (struct vt_lsim_claim){
                        o->owner, buys ? o->quote : o->base, o->escrow.lo,
                        vt_till_is_stopped(c, &o->owner)
                            ? "an order of a paused or retired contract"
                            : "an order",
                        vt_lsim_text(c, "order %" PRIu64, o->id)});
}

/* A match removes a pegged order that the rate has taken beyond its limit, and
 * so does a crowded chain. The rate of that moment is unknown if it has changed
 * since. */
static int may_be_void(struct vt_lsim_chain *c, const struct vt_tx_order *p)
{
    const struct model *m = model_of(c);
    const int buys = p->side == VT_SIDE_BUY;
    const struct vt_amount price = vt_price_scale(
        vt_rate_between(c->store, &p->base, &p->quote, (int64_t)c->time_ms),
        vt_amount_u64(buys ? VT_BASIS_POINTS - p->spread
                           : VT_BASIS_POINTS + p->spread),
        vt_amount_u64(VT_BASIS_POINTS), buys ? VT_ROUND_DOWN : VT_ROUND_UP);
    const int excess = vt_amount_cmp(price, p->price);

    return (m->has_matched || m->is_crowded) && m->has_rates &&
           (m->has_new_rates || (buys ? excess > 0 : excess < 0));
}

/* New terms cancel the orders of the opposite market, and those that are too
 * small. */
static int may_break_terms(struct vt_lsim_chain *c, const struct order *o)
{
    struct vt_market_terms terms;
    struct vt_market market;

    if (o->seen.market == 0) {
        return model_of(c)->has_new_terms;
    }
    vt_market_terms_load(c->store, &o->seen.base, &o->seen.quote, &terms);
    return !load_market(c, &o->seen, &market) ||
           (o->is_capped ? 0 : o->terms.quantity.lo) < terms.minimum.lo;
}

/* The last trade of a capped order may leave less than one unit's worth. */
static int may_end_by_rate(struct vt_lsim_chain *c, const struct order *o)
{
    const struct model *m = model_of(c);

    return o->is_capped
               ? m->has_rates && (m->has_matched || m->is_crowded)
               : o->terms.type == VT_ORDER_PEGGED && may_be_void(c, &o->terms);
}

/* A conversion returns what is worth less than one unit. The model takes that
 * from the open order, unless this was filled before the first check. */
static int is_rest_of_conversion(struct vt_lsim_chain *c, const struct order *o)
{
    const struct vt_tx_order *p = &o->terms;
    struct vt_market opposite;
    struct vt_amount worth;

    return o->seen.market == 0 &&
           vt_market_load(c->store, &p->quote, &p->base, &opposite) &&
           vt_market_total(
               &(struct vt_market){.base_decimals = opposite.quote_decimals,
                                   .quote_decimals = opposite.base_decimals},
               p->quantity, p->price, VT_ROUND_DOWN, &worth) &&
           vt_amount_is_zero(worth);
}

/* An order may also vanish when it expires. The model does not follow how a
 * contract's orders are cancelled. */
static void check_rest(struct vt_lsim_chain *c, struct order *o)
{
    const struct vt_tx_order *p = &o->terms;
    struct vt_open_order open;
    const int is_open = vt_open_order_load(c->store, &o->owner, p->id, &open);
    const uint64_t left = o->is_capped ? cap_of(c, &open) : open.quantity.lo;

    if (!is_open &&
        (o->may_be_seized || may_end_by_rate(c, o) || may_break_terms(c, o) ||
         is_rest_of_conversion(c, o) || vt_lsim_was_excluded(c, &o->owner) ||
         (p->expires_ms != 0 && p->expires_ms <= c->time_ms) ||
         vt_address_find(c->actors, VT_LSIM_ACTORS, &o->owner) == UINT32_MAX)) {
        forget(o);
    } else if (left != p->quantity.lo) {
        vt_lsim_violation(c,
                          "order cut short: %" PRIu64 " %s of %s's limit order "
                          "on %s have neither traded nor stayed in the book",
                          p->quantity.lo - left,
                          vt_lsim_asset_name(c, &p->base),
                          vt_lsim_account_name(c, &o->owner), c->name);
    }
    o->seen = open;
    o->may_be_seized = 0;
}

static uint32_t count_pegged(const struct model *m)
{
    uint32_t count = 0;

    for (const struct order *o = m->orders; o < m->orders + ORDERS_MAX; o++) {
        count += o->terms.quantity.lo > 0 && o->terms.type == VT_ORDER_PEGGED;
    }
    return count;
}

void vt_order_model_check(struct vt_lsim_chain *c)
{
    struct model *m = model_of(c);
    struct vt_pegged_watch watch;
    struct vt_open_order open;
    struct vt_market market;
    struct vt_scan scan;
    uint64_t count = 0;
    uint64_t pegged = 0;

    vt_open_order_seek(&vt_address_black_hole, 0, 0, &scan);
    while (vt_open_order_next(c->store, &scan, &open)) {
        count += (uint64_t)load_market(c, &open, &market);
        pegged += open.type == VT_ORDER_PEGGED;
        check_escrow(c, &open);
        if (vt_order_model_find(c, &open.owner, open.id) == NULL) {
            vt_lsim_violation(
                c, "order that nobody placed: order %" PRIu64 " of %s on %s",
                open.id, vt_lsim_account_name(c, &open.owner), c->name);
        }
    }
    vt_lsim_check_books(c, count);
    vt_pegged_watch_load(c->store, &watch);
    if (watch.count != pegged) {
        vt_lsim_violation(c,
                          "book differs: %" PRIu64
                          " pegged orders are counted as %" PRIu64 " on %s",
                          pegged, watch.count, c->name);
    }
    m->is_crowded |= count_pegged(m) > VT_VOID_READS_MAX;
    for (struct order *o = m->orders; o < m->orders + ORDERS_MAX; o++) {
        if (o->terms.quantity.lo > 0) {
            check_rest(c, o);
        }
    }
    m->has_new_rates = m->has_new_terms = m->has_matched = 0;
}
