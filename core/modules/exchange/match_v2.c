/* SPDX-License-Identifier: Apache-2.0
 *
 * match_v2.c - plans trades as rule version 2 does, for old chains and blocks.
 * It checks the taker's limit before rounding, counts void offers among the 32,
 * and lets an account trade with itself.
 */
#include "modules/exchange/private.h"

/* Returns 0 if the taker's rest is worth nothing at this price, or the sum
 * would overflow. An offer that is worth nothing as a whole is removed. */
static int size_fill(const struct vt_goal *goal, const struct vt_match *match,
                     struct vt_fill *fill)
{
    const struct vt_market *market = &match->market;
    const struct vt_offer *offer = &fill->offer;
    const struct vt_open_order *order = &offer->order;

    if (offer->void_reason != VT_NOT_CANCELLED) {
        fill->removal = offer->void_reason;
        return 1;
    }
    if (!vt_market_has_value(market, order->quantity, offer->price)) {
        fill->removal = VT_CANCEL_BELOW_MINIMUM;
        return 1;
    }
    if (!vt_fill_set(match,
                     vt_amount_smaller(vt_goal_wanted(goal, match, offer),
                                       order->quantity),
                     fill)) {
        return 0;
    }
    if (!vt_market_has_value(market,
                             vt_amount_left(order->quantity, fill->quantity),
                             order->price)) {
        fill->removal = VT_CANCEL_BELOW_MINIMUM;
    }
    return 1;
}

void vt_match_plan_v2(struct vt_search *search, const struct vt_goal *goal,
                      struct vt_match *match)
{
    struct vt_offer offer;
    struct vt_book book;

    vt_book_open(&book, search->store, &match->market,
                 vt_other_side(match->side), search->time_ms, search->version);
    match->quantity = match->total = vt_amount_u64(0);
    match->lacks_rate = book.lacks_rate;
    match->obstacle = VT_NOT_CANCELLED;
    match->count = 0;
    while (!vt_amount_is_zero(vt_goal_lack(goal, match)) &&
           vt_book_next(&book, &offer)) {
        struct vt_fill fill = {.offer = offer};

        if (offer.void_reason == VT_NOT_CANCELLED &&
            !vt_amount_is_zero(goal->worst_price) &&
            vt_price_is_worse(match->side, offer.price, goal->worst_price)) {
            return;
        }
        if (match->count == VT_MATCHES_MAX || !size_fill(goal, match, &fill)) {
            match->obstacle = VT_CANCEL_TOO_MANY_ORDERS;
            return;
        }
        vt_match_add(match, &fill);
        search->reads++;
    }
}
