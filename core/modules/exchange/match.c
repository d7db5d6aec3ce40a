/* SPDX-License-Identifier: Apache-2.0
 *
 * match.c - plans the trades of an order or a payment. It only reads, so the
 * API quotes with the code that a block runs.
 */
#include "modules/exchange/private.h"

static struct vt_amount smaller(struct vt_amount a, struct vt_amount b)
{
    return vt_amount_cmp(a, b) < 0 ? a : b;
}

/* What is still missing of the goal. */
static struct vt_amount lack_of(const struct vt_goal *goal,
                                const struct vt_match *match)
{
    struct vt_amount lack = {0, 0};

    (void)!vt_amount_sub(
        goal->amount, goal->is_total ? match->total : match->quantity, &lack);
    return lack;
}

/* Returns 0 if the taker's rest is worth nothing at this price, or the sum
 * would overflow. An offer that is worth nothing as a whole becomes void, so
 * that it cannot block the book. */
static int size_fill(const struct vt_goal *goal, const struct vt_match *match,
                     struct vt_fill *fill)
{
    const struct vt_market *market = &match->market;
    struct vt_offer *offer = &fill->offer;
    struct vt_amount wanted = lack_of(goal, match);
    struct vt_amount sum;

    offer->is_void |=
        !vt_market_has_value(market, offer->order.quantity, offer->price);
    if (offer->is_void) {
        return 1;
    }
    if (goal->is_total &&
        !vt_market_quantity(market, wanted, offer->price, &wanted)) {
        wanted = offer->order.quantity;
    }
    fill->quantity = smaller(wanted, offer->order.quantity);
    return vt_market_total(market, fill->quantity, offer->price,
                           match->side == VT_SIDE_BUY ? VT_ROUND_UP
                                                      : VT_ROUND_DOWN,
                           &fill->total) &&
           !vt_amount_is_zero(fill->total) &&
           vt_amount_add(match->total, fill->total, &sum) &&
           vt_amount_add(match->quantity, fill->quantity, &sum);
}

void vt_match_plan(struct vt_ledger_store *store, int64_t time_ms,
                   const struct vt_goal *goal, struct vt_match *match)
{
    struct vt_offer offer;
    struct vt_book book;

    vt_book_open(&book, store, &match->market, vt_other_side(match->side),
                 time_ms);
    match->quantity = match->total = vt_amount_u64(0);
    match->lacks_rate = book.lacks_rate;
    match->is_cut = 0;
    match->count = 0;
    while (!vt_amount_is_zero(lack_of(goal, match)) &&
           vt_book_next(&book, &offer)) {
        struct vt_fill fill = {.offer = offer};

        if (!offer.is_void && !vt_amount_is_zero(goal->worst_price) &&
            vt_price_is_worse(match->side, offer.price, goal->worst_price)) {
            return;
        }
        if (match->count == VT_MATCHES_MAX || !size_fill(goal, match, &fill)) {
            match->is_cut = 1;
            return;
        }
        (void)!vt_amount_add(match->quantity, fill.quantity, &match->quantity);
        (void)!vt_amount_add(match->total, fill.total, &match->total);
        match->fills[match->count++] = fill;
    }
}

/* ---- routes -------------------------------------------------------------- */

struct search {
    struct vt_ledger_store *store;
    int64_t time_ms;
    uint32_t orders_read;
    int lacks_rate;
};

/* Plans how to get *amount of `to`, and replaces it with the cost in `from`.
 * Returns 0 if the market does not offer that much. */
static int plan_leg(struct search *s, const struct vt_hash *from,
                    const struct vt_hash *to, struct vt_amount *amount,
                    struct vt_match *leg)
{
    const int buys = vt_pair_is_good(to, from);
    const struct vt_goal goal = {.amount = *amount, .is_total = !buys};

    if (!vt_market_load(s->store, buys ? to : from, buys ? from : to,
                        &leg->market)) {
        return 0;
    }
    leg->side = buys ? VT_SIDE_BUY : VT_SIDE_SELL;
    vt_match_plan(s->store, s->time_ms, &goal, leg);
    s->orders_read += leg->count;
    *amount = buys ? leg->total : leg->quantity;
    if (vt_amount_is_zero(lack_of(&goal, leg))) {
        return 1;
    }
    s->lacks_rate |= leg->lacks_rate;
    return 0;
}

uint32_t vt_route_find(struct vt_ledger_store *store, int64_t time_ms,
                       const struct vt_hash *from, const struct vt_hash *to,
                       struct vt_amount amount, struct vt_route *out)
{
    const struct vt_hash *token = &vt_asset_token;
    struct search s = {.store = store, .time_ms = time_ms};
    struct vt_amount direct_cost = amount;
    struct vt_match direct;

    out->leg_count = out->orders_read = 0;
    if (vt_hash_eq(from, to) || vt_amount_is_zero(amount)) {
        return vt_hash_eq(from, to) ? VT_TX_BAD_PAIR : VT_TX_BAD_AMOUNT;
    }
    out->cost = amount;
    if (!vt_hash_eq(from, token) && !vt_hash_eq(to, token) &&
        plan_leg(&s, token, to, &out->cost, &out->legs[1]) &&
        plan_leg(&s, from, token, &out->cost, &out->legs[0])) {
        out->leg_count = 2;
    }
    if (plan_leg(&s, from, to, &direct_cost, &direct) &&
        (out->leg_count == 0 || vt_amount_cmp(direct_cost, out->cost) <= 0)) {
        out->leg_count = 1;
        out->legs[0] = direct;
        out->cost = direct_cost;
    }
    out->orders_read = s.orders_read;
    return out->leg_count > 0 ? VT_TX_DONE
           : s.lacks_rate     ? VT_TX_STALE_RATE
                              : VT_TX_NO_LIQUIDITY;
}
