/* SPDX-License-Identifier: Apache-2.0
 *
 * route.c - finds the cheapest way to get an amount of one asset for another.
 */
#include "modules/exchange/private.h"

/* Enough for every plan of vt_match_plan, and the start of a second round. */
#define LEG_READS_MAX (UINT64_C(6) * VT_ORDER_READS_MAX)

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

/* Plans how to get *amount of `to` in the pair's market, and replaces it with
 * the cost in `from`. Returns 0 if the market does not offer that much. */
static int plan_in_market(struct finder *f, const struct vt_hash *from,
                          const struct vt_hash *to, struct vt_amount *amount,
                          struct vt_match *leg)
{
    const int buys = vt_market_load(f->search->store, to, from, &leg->market);
    struct vt_goal goal = {.amount = *amount, .is_total = !buys};

    if (!buys && !vt_market_load(f->search->store, from, to, &leg->market)) {
        return 0;
    }
    leg->side = buys ? VT_SIDE_BUY : VT_SIDE_SELL;
    vt_match_plan(f->search, &goal, leg);
    if (!vt_amount_is_zero(vt_goal_lack(&goal, leg))) {
        f->lacks_rate |= leg->lacks_rate;
        return 0;
    }
    if (f->search->version >= VT_RULES_MARKET_TERMS &&
        takes_coarse_order(leg)) {
        struct vt_match trial = {.market = leg->market, .side = leg->side};

        goal.avoids_rounding = 1;
        vt_match_plan(f->search, &goal, &trial);
        if (vt_amount_is_zero(vt_goal_lack(&goal, &trial)) &&
            vt_amount_cmp(cost_of(&trial), cost_of(leg)) < 0) {
            *leg = trial;
        }
    }
    *amount = cost_of(leg);
    return 1;
}

/* The same with reads of its own, so that no market uses up those of another.
 */
static int plan_leg(struct finder *f, const struct vt_hash *from,
                    const struct vt_hash *to, struct vt_amount *amount,
                    struct vt_match *leg)
{
    struct vt_search *search = f->search;
    const uint64_t reads_max = search->reads_max;
    int is_found;

    if (search->reads + LEG_READS_MAX < reads_max) {
        search->reads_max = search->reads + LEG_READS_MAX;
    }
    is_found = plan_in_market(f, from, to, amount, leg);
    search->reads_max = reads_max;
    return is_found;
}

uint32_t vt_route_find(struct vt_search *search, const struct vt_hash *from,
                       const struct vt_hash *to, struct vt_amount amount,
                       struct vt_route *out)
{
    const struct vt_hash *token = &vt_asset_token;
    struct finder f = {.search = search};
    struct vt_amount direct_cost = amount;
    struct vt_match direct;
    int has_direct;

    out->leg_count = 0;
    if (vt_hash_eq(from, to) || vt_amount_is_zero(amount)) {
        return vt_hash_eq(from, to) ? VT_TX_BAD_PAIR : VT_TX_BAD_AMOUNT;
    }
    has_direct = plan_leg(&f, from, to, &direct_cost, &direct);
    out->cost = amount;
    if (!vt_hash_eq(from, token) && !vt_hash_eq(to, token) &&
        plan_leg(&f, token, to, &out->cost, &out->legs[1]) &&
        plan_leg(&f, from, token, &out->cost, &out->legs[0])) {
        out->leg_count = 2;
    }
    if (has_direct &&
        (out->leg_count == 0 || vt_amount_cmp(direct_cost, out->cost) <= 0)) {
        out->leg_count = 1;
        out->legs[0] = direct;
        out->cost = direct_cost;
    }
    return out->leg_count > 0 ? VT_TX_DONE
           : f.lacks_rate     ? VT_TX_STALE_RATE
                              : VT_TX_NO_LIQUIDITY;
}
