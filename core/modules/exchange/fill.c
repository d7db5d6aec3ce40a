/* SPDX-License-Identifier: Apache-2.0
 *
 * fill.c - works out the quantity and the total of one trade.
 */
#include "modules/exchange/private.h"

/* From this total on, a smallest unit is at most 0.1 % of it. */
#define FINE_TOTAL 1000u

struct vt_amount vt_goal_lack(const struct vt_goal *goal,
                              const struct vt_match *match)
{
    return vt_amount_left(goal->amount,
                          goal->is_total ? match->total : match->quantity);
}

struct vt_amount vt_goal_wanted(const struct vt_goal *goal,
                                const struct vt_match *match,
                                const struct vt_offer *offer)
{
    const struct vt_amount lack = vt_goal_lack(goal, match);
    struct vt_amount wanted;
    struct vt_fill fill = {.offer.price = offer->price};

    if (!goal->is_total) {
        return lack;
    }
    if (!vt_market_quantity(&match->market, lack, offer->price, &wanted)) {
        return offer->order.quantity;
    }
    return goal->is_cap && (!vt_fill_set(match, wanted, &fill) ||
                            vt_amount_cmp(fill.total, lack) > 0)
               ? vt_amount_left(wanted, vt_amount_u64(1))
               : wanted;
}

int vt_fill_set(const struct vt_match *match, struct vt_amount quantity,
                struct vt_fill *fill)
{
    struct vt_amount sum;

    fill->quantity = quantity;
    return vt_market_total(&match->market, quantity, fill->offer.price,
                           match->side == VT_SIDE_BUY ? VT_ROUND_UP
                                                      : VT_ROUND_DOWN,
                           &fill->total) &&
           !vt_amount_is_zero(fill->total) &&
           vt_amount_add(match->total, fill->total, &sum) &&
           vt_amount_add(match->quantity, fill->quantity, &sum);
}

void vt_match_add(struct vt_match *match, const struct vt_fill *fill)
{
    (void)!vt_amount_add(match->quantity, fill->quantity, &match->quantity);
    (void)!vt_amount_add(match->total, fill->total, &match->total);
    match->fills[match->count++] = *fill;
}

int vt_total_is_coarse(const struct vt_market *market,
                       struct vt_amount quantity, struct vt_amount price)
{
    struct vt_amount down;
    struct vt_amount up;

    return vt_market_total(market, quantity, price, VT_ROUND_DOWN, &down) &&
           vt_amount_cmp(down, vt_amount_u64(FINE_TOTAL)) < 0 &&
           vt_market_total(market, quantity, price, VT_ROUND_UP, &up) &&
           vt_amount_cmp(down, up) != 0;
}

/* The limit applies to the taker's trades together, so what it has saved at
 * better prices can pay for the rounding. */
static int try_quantity(const struct vt_goal *goal,
                        const struct vt_match *match, struct vt_amount quantity,
                        struct vt_fill *fill)
{
    struct vt_amount bound;

    if (!vt_fill_set(match, quantity, fill)) {
        return 0;
    }
    return vt_amount_is_zero(goal->worst_price) ||
           (vt_market_total(
                &match->market, vt_amount_add_or_max(match->quantity, quantity),
                goal->worst_price,
                match->side == VT_SIDE_BUY ? VT_ROUND_DOWN : VT_ROUND_UP,
                &bound) &&
            !vt_price_is_worse(match->side,
                               vt_amount_add_or_max(match->total, fill->total),
                               bound));
}

/* The part of a quantity whose total is closest to a whole number. */
static struct vt_amount closest_part(const struct vt_match *match,
                                     struct vt_amount quantity,
                                     struct vt_amount price)
{
    const struct vt_market *market = &match->market;
    struct vt_amount total;

    return vt_market_total(market, quantity, price, VT_ROUND_DOWN, &total) &&
                   vt_amount_scale(total, vt_market_divisor(market), price,
                                   match->side == VT_SIDE_BUY ? VT_ROUND_DOWN
                                                              : VT_ROUND_UP,
                                   &quantity)
               ? quantity
               : vt_amount_u64(0);
}

/* Returns 0, and changes nothing, if that would leave a remainder. */
static int divide_exactly(struct vt_amount *number, uint32_t factor)
{
    struct vt_amount quotient;
    struct vt_amount product;

    if (!vt_amount_mul_div(*number, 1, factor, &quotient) ||
        !vt_amount_mul_u64(quotient, factor, &product) ||
        vt_amount_cmp(product, *number) != 0) {
        return 0;
    }
    *number = quotient;
    return 1;
}

/* The largest part of a quantity whose total needs no rounding. The divisor is
 * a power of ten, so it can share only the factors 2 and 5 with the price. */
static struct vt_amount exact_part(const struct vt_market *market,
                                   struct vt_amount quantity,
                                   struct vt_amount price)
{
    static const uint32_t factors[] = {10, 2, 5};
    const struct vt_amount one = vt_amount_u64(1);
    struct vt_amount step = vt_market_divisor(market);

    for (size_t i = 0; i < sizeof factors / sizeof *factors; i++) {
        struct vt_amount smaller = step;

        while (divide_exactly(&smaller, factors[i]) &&
               divide_exactly(&price, factors[i])) {
            step = smaller;
        }
    }
    return vt_amount_scale(quantity, one, step, VT_ROUND_DOWN, &quantity) &&
                   vt_amount_scale(quantity, step, one, VT_ROUND_DOWN,
                                   &quantity)
               ? quantity
               : vt_amount_u64(0);
}

void vt_fill_within_limit(const struct vt_goal *goal,
                          const struct vt_match *match,
                          struct vt_amount quantity, struct vt_fill *fill)
{
    const struct vt_amount price = fill->offer.price;

    if (!try_quantity(goal, match, quantity, fill) &&
        !try_quantity(goal, match, closest_part(match, quantity, price),
                      fill) &&
        !try_quantity(goal, match, exact_part(&match->market, quantity, price),
                      fill)) {
        fill->quantity = fill->total = vt_amount_u64(0);
    }
}
