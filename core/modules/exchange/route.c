/* SPDX-License-Identifier: Apache-2.0
 *
 * route.c - finds the cheapest way to get an amount of one asset for another.
 */
#include "modules/exchange/private.h"

struct finder {
    struct vt_search *search;
    int lacks_rate;
};

static struct vt_amount cost_of(const struct vt_match *leg)
{
    return leg->side == VT_SIDE_BUY ? leg->total : leg->quantity;
}

/* Whether the plan takes a whole order whose rounding costs noticeably more. */
static int takes_coarse_order(const struct vt_match *leg)
{
    for (uint32_t i = 0; i < leg->count; i++) {
        const struct vt_fill *fill = &leg->fills[i];

        if (vt_amount_cmp(fill->quantity, fill->offer.order.quantity) == 0 &&
            vt_total_is_coarse(&leg->market, fill->quantity,
                               fill->offer.price)) {
            return 1;
        }
    }
    return 0;
}

/* Plans *trial, and copies it to *best if it gets the amount, and is the first
 * to do so or cheaper. */
static void compare(struct finder *f, const struct vt_goal *goal,
                    struct vt_match *trial, struct vt_match *best)
{
    vt_match_plan(f->search, goal, trial);
    if (!vt_amount_is_zero(vt_goal_lack(goal, trial))) {
        f->lacks_rate |= trial->lacks_rate;
    } else if (best->count == 0 ||
               vt_amount_cmp(cost_of(trial), cost_of(best)) < 0) {
        *best = *trial;
    }
}

/* Plans how to get *amount of `to` in one of the pair's two markets, and
 * replaces it with the cost in `from`. Returns 0 if neither offers that much.
 */
static int plan_leg(struct finder *f, const struct vt_hash *from,
                    const struct vt_hash *to, struct vt_amount *amount,
                    struct vt_match *leg)
{
    struct vt_match trial;

    leg->count = 0;
    for (int buys = 1; buys >= 0; buys--) {
        struct vt_goal goal = {.amount = *amount, .is_total = !buys};

        if (!vt_market_load(f->search->store, buys ? to : from,
                            buys ? from : to, &trial.market)) {
            continue;
        }
        trial.side = buys ? VT_SIDE_BUY : VT_SIDE_SELL;
        compare(f, &goal, &trial, leg);
        if (f->search->version >= VT_RULES_MARKET_TERMS &&
            takes_coarse_order(&trial)) {
            goal.avoids_rounding = 1;
            compare(f, &goal, &trial, leg);
        }
    }
    if (leg->count > 0) {
        *amount = cost_of(leg);
    }
    return leg->count > 0;
}

uint32_t vt_route_find(struct vt_search *search, const struct vt_hash *from,
                       const struct vt_hash *to, struct vt_amount amount,
                       struct vt_route *out)
{
    const struct vt_hash *token = &vt_asset_token;
    struct finder f = {.search = search};
    struct vt_amount direct_cost = amount;
    struct vt_match direct;

    out->leg_count = 0;
    if (vt_hash_eq(from, to) || vt_amount_is_zero(amount)) {
        return vt_hash_eq(from, to) ? VT_TX_BAD_PAIR : VT_TX_BAD_AMOUNT;
    }
    out->cost = amount;
    if (!vt_hash_eq(from, token) && !vt_hash_eq(to, token) &&
        plan_leg(&f, token, to, &out->cost, &out->legs[1]) &&
        plan_leg(&f, from, token, &out->cost, &out->legs[0])) {
        out->leg_count = 2;
    }
    if (plan_leg(&f, from, to, &direct_cost, &direct) &&
        (out->leg_count == 0 || vt_amount_cmp(direct_cost, out->cost) <= 0)) {
        out->leg_count = 1;
        out->legs[0] = direct;
        out->cost = direct_cost;
    }
    return out->leg_count > 0 ? VT_TX_DONE
           : f.lacks_rate     ? VT_TX_STALE_RATE
                              : VT_TX_NO_LIQUIDITY;
}
