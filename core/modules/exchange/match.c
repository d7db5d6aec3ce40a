/* SPDX-License-Identifier: Apache-2.0
 *
 * match.c - plans the trades of a taker in one market. It only reads, so the
 * API quotes with the code that a block runs.
 *
 * A taker has 32 trades, which go by price and time. If those do not reach its
 * goal, it makes several more plans that prefer orders large enough to do so,
 * and keeps the best. It finds those in the size classes of the book, so no
 * number of small orders can hide them.
 */
#include "base/alloc.h"
#include "modules/exchange/private.h"

/* After so many offers with a coarse total, a plan leaves their lanes. */
#define SKIPS_MAX VT_MATCHES_MAX

struct strategy {
    uint32_t any_size;     /* how many first trades take an order of any size */
    int uses_size_classes; /* or else it reads the whole book in order */
    int looks_behind; /* It passes over a small head if its class may do. */
};

/* The last one finds orders from rule version 2 until the sweep has put them
 * into their size classes. */
static const struct strategy strategies[] = {{VT_MATCHES_MAX, 0, 0},
                                             {VT_MATCHES_MAX * 3 / 4, 1, 0},
                                             {0, 1, 0},
                                             {0, 1, 1},
                                             {0, 0, 0}};

struct planner {
    struct vt_search *search;
    const struct vt_goal *goal;
    const struct strategy *strategy;
    struct vt_match *match;
    struct vt_book book;
    uint32_t reads, trades, removals;
    uint32_t skips; /* offers that it left out because of their rounding */
};

struct size_lane {
    struct vt_book_lane lane;
    struct vt_amount size; /* of its head */
};

static void note_obstacle(struct planner *p, enum vt_cancel_reason reason)
{
    if (p->match->obstacle != VT_CANCEL_TOO_MANY_ORDERS) {
        p->match->obstacle = reason;
    }
}

/* Returns 0 if the plan may read no further. */
static int count_read(struct planner *p)
{
    if ((p->reads++ < VT_ORDER_READS_MAX || p->search->is_thorough) &&
        p->search->reads++ < p->search->reads_max) {
        return 1;
    }
    note_obstacle(p, VT_CANCEL_TOO_MANY_ORDERS);
    return 0;
}

static int is_complete(const struct planner *p)
{
    return vt_amount_is_zero(vt_goal_lack(p->goal, p->match));
}

static int accepts(const struct planner *p, const struct vt_offer *offer)
{
    return vt_amount_is_zero(p->goal->worst_price) ||
           !vt_price_is_worse(p->match->side, offer->price,
                              p->goal->worst_price);
}

/* ---- one offer ----------------------------------------------------------- */

/* Returns 0 if the offer has to stay, because a plan removes only so many. */
static int plan_removal(struct planner *p, const struct vt_offer *offer,
                        enum vt_cancel_reason reason)
{
    if (p->removals == VT_REMOVALS_MAX) {
        return 0;
    }
    p->removals++;
    vt_match_add(p->match,
                 &(struct vt_fill){.offer = *offer, .removal = reason});
    return 1;
}

/* If rounding keeps two orders apart, one of them has to go, or they would
 * cross. That is the maker's only if it is both the smaller and tiny. */
static enum vt_cancel_reason removal_after(const struct planner *p,
                                           const struct vt_fill *fill,
                                           int wants_all)
{
    const struct vt_market *market = &p->match->market;
    const struct vt_open_order *order = &fill->offer.order;
    const struct vt_amount left =
        vt_amount_left(order->quantity, fill->quantity);

    if (vt_amount_is_zero(left)) {
        return VT_NOT_CANCELLED;
    }
    if (wants_all && vt_total_is_coarse(market, left, fill->offer.price)) {
        return VT_CANCEL_ROUNDING;
    }
    return vt_amount_cmp(left, p->book.minimum) < 0 ||
                   !vt_market_has_value(market, left, order->price)
               ? VT_CANCEL_BELOW_MINIMUM
               : VT_NOT_CANCELLED;
}

/* Returns 0 if no later offer can help the taker. */
static int plan_trade(struct planner *p, const struct vt_offer *offer)
{
    const struct vt_amount offered = offer->order.quantity;
    const struct vt_amount wanted = vt_goal_wanted(p->goal, p->match, offer);
    const int wants_all = vt_amount_cmp(wanted, offered) >= 0;
    struct vt_fill fill = {.offer = *offer};
    int is_gone;

    if (p->goal->avoids_rounding && wants_all &&
        vt_total_is_coarse(&p->match->market, offered, offer->price)) {
        p->skips++;
        return 1;
    }
    if (p->trades == VT_MATCHES_MAX) {
        note_obstacle(p, VT_CANCEL_TOO_MANY_ORDERS);
        return 0;
    }
    vt_fill_within_limit(p->goal, p->match, wants_all ? offered : wanted,
                         &fill);
    fill.removal = removal_after(p, &fill, wants_all);
    if (vt_amount_is_zero(fill.quantity)) {
        is_gone = fill.removal != VT_NOT_CANCELLED &&
                  plan_removal(p, offer, fill.removal);
    } else {
        p->trades++;
        vt_match_add(p->match, &fill);
        is_gone = fill.removal != VT_NOT_CANCELLED ||
                  vt_amount_cmp(fill.quantity, offered) == 0;
    }
    if (!is_gone && !is_complete(p)) {
        note_obstacle(p, VT_CANCEL_ROUNDING);
    }
    return is_gone || wants_all;
}

/* Returns as plan_trade. */
static int meet(struct planner *p, const struct vt_offer *offer)
{
    const struct vt_open_order *order = &offer->order;

    if (offer->void_reason != VT_NOT_CANCELLED) {
        (void)plan_removal(p, offer, offer->void_reason);
    } else if (!vt_market_has_value(&p->match->market, order->quantity,
                                    offer->price)) {
        (void)plan_removal(p, offer, VT_CANCEL_BELOW_MINIMUM);
    } else if (p->search->takes_own ||
               !vt_address_eq(&order->owner, &p->search->taker)) {
        return plan_trade(p, offer);
    } else if (!p->goal->may_rest) {
        p->search->met_own = 1;
    } else if (!plan_removal(p, offer, VT_CANCEL_SELF_TRADE)) {
        note_obstacle(p, VT_CANCEL_SELF_TRADE);
    }
    return 1;
}

/* ---- the choice of offers ------------------------------------------------ */

/* What an offer can add to the goal. A buyer's escrow limits that, too, if the
 * rate has taken its price beyond the one that it covers. */
static struct vt_amount size_of(const struct planner *p,
                                const struct vt_offer *offer)
{
    const struct vt_market *market = &p->match->market;
    const struct vt_open_order *order = &offer->order;
    struct vt_amount size;

    if (order->side == VT_SIDE_SELL) {
        return p->goal->is_total &&
                       vt_market_total(market, order->quantity, offer->price,
                                       VT_ROUND_UP, &size)
                   ? size
                   : order->quantity;
    }
    if (p->goal->is_total) {
        return vt_market_total(market, order->quantity, offer->price,
                               VT_ROUND_DOWN, &size)
                   ? vt_amount_smaller(size, order->escrow)
                   : order->escrow;
    }
    return vt_market_quantity(market, order->escrow, offer->price, &size)
               ? vt_amount_smaller(size, order->quantity)
               : order->quantity;
}

/* Whether the trades that are left would reach the goal at this size. */
static int is_large_enough(const struct planner *p, struct vt_amount size)
{
    return p->trades < p->strategy->any_size ||
           !vt_amount_mul_u64(size, VT_MATCHES_MAX - p->trades, &size) ||
           vt_amount_cmp(size, vt_goal_lack(p->goal, p->match)) >= 0;
}

static void walk_in_order(struct planner *p)
{
    const int takes_all = p->strategy->any_size == VT_MATCHES_MAX;
    struct vt_offer offer;

    while (!is_complete(p) && vt_book_next(&p->book, &offer) &&
           accepts(p, &offer) && count_read(p)) {
        if ((takes_all || is_large_enough(p, size_of(p, &offer))) &&
            !meet(p, &offer)) {
            return;
        }
        if (p->skips > SKIPS_MAX) {
            note_obstacle(p, VT_CANCEL_TOO_MANY_ORDERS);
            return;
        }
    }
}

static int is_promising(const struct planner *p, struct vt_amount size)
{
    return (p->strategy->looks_behind && !vt_amount_mul_u64(size, 4, &size)) ||
           is_large_enough(p, size);
}

/* The best head that is large enough, or else the largest. NULL at the end. */
static struct size_lane *choose_lane(const struct planner *p,
                                     struct size_lane *lanes, size_t count)
{
    struct size_lane *best = NULL;
    struct size_lane *largest = NULL;

    for (struct size_lane *l = lanes; l < lanes + count; l++) {
        if (l->lane.state != VT_LANE_READ || !accepts(p, &l->lane.head)) {
            continue;
        }
        if (largest == NULL || vt_amount_cmp(l->size, largest->size) > 0) {
            largest = l;
        }
        if (is_promising(p, l->size) &&
            (best == NULL ||
             vt_offer_comes_first(&l->lane.head, &best->lane.head))) {
            best = l;
        }
    }
    return best != NULL ? best : largest;
}

static void walk_size_classes(struct planner *p)
{
    /* One more, for the read that finds the end. */
    struct size_lane *lanes =
        vt_alloc((2 * VT_SIZE_CLASSES + 1) * sizeof *lanes);
    struct size_lane *l = NULL;
    uint32_t cursor = 0;
    uint32_t skips = 0;
    size_t count = 0;

    if (lanes == NULL) {
        vt_store_fail(p->search->store, VT_E_NOMEM);
        return;
    }
    while (count_read(p) && vt_book_next_size(&p->book, &p->match->market,
                                              &cursor, &lanes[count].lane)) {
        lanes[count].size = size_of(p, &lanes[count].lane.head);
        count++;
    }
    while ((l = choose_lane(p, lanes, count)) != NULL &&
           ((p->strategy->looks_behind && !is_large_enough(p, l->size)) ||
            meet(p, &l->lane.head)) &&
           !is_complete(p) && count_read(p)) {
        l->lane.state = p->skips > skips && p->skips > SKIPS_MAX
                            ? VT_LANE_ENDED
                            : VT_LANE_UNREAD;
        skips = p->skips;
        vt_book_read(&p->book, &l->lane);
        l->size = size_of(p, &l->lane.head);
    }
    vt_free(lanes);
}

/* Returns whether orders that the taker would accept may have stayed unread. */
static int plan(struct vt_search *search, const struct vt_goal *goal,
                const struct strategy *strategy, struct vt_match *match)
{
    struct planner p = {
        .search = search, .goal = goal, .strategy = strategy, .match = match};

    vt_book_open(&p.book, search->store, &match->market,
                 vt_other_side(match->side), search->time_ms, search->version);
    p.book.policy = search->policy;
    if (search->is_thorough) {
        p.book.void_reads_max = UINT32_MAX;
    }
    match->quantity = match->total = vt_amount_u64(0);
    match->lacks_rate = p.book.lacks_rate;
    /* Only the first strategy can tell that it has left nothing behind. */
    match->obstacle =
        strategy == strategies ? VT_NOT_CANCELLED : VT_CANCEL_TOO_MANY_ORDERS;
    match->count = 0;
    if (strategy->uses_size_classes) {
        walk_size_classes(&p);
    } else {
        walk_in_order(&p);
    }
    search->is_truncated |= strategy != strategies &&
                            (p.book.is_truncated[0] || p.book.is_truncated[1] ||
                             p.reads > VT_ORDER_READS_MAX);
    /* The rest of an order may cross a pegged order, but no limit order. */
    if (p.book.is_truncated[0]) {
        note_obstacle(&p, VT_CANCEL_TOO_MANY_ORDERS);
    }
    return p.book.is_truncated[0] || p.book.is_truncated[1] ||
           (match->obstacle == VT_CANCEL_TOO_MANY_ORDERS && !is_complete(&p));
}

/* Whether a capped plan lacks less than the worth of one smallest unit of the
 * base asset. Only prices at which it trades count, or else a dear order that
 * it merely meets would make any remainder look small. */
static int fills_cap(const struct vt_goal *goal, const struct vt_match *match)
{
    const struct vt_amount lack = vt_goal_lack(goal, match);

    for (uint32_t i = 0; goal->is_cap && i < match->count; i++) {
        const struct vt_fill *fill = &match->fills[i];
        struct vt_amount unit;

        if (!vt_amount_is_zero(fill->quantity) &&
            vt_market_total(&match->market, vt_amount_u64(1), fill->offer.price,
                            VT_ROUND_UP, &unit) &&
            vt_amount_cmp(lack, unit) < 0) {
            return 1;
        }
    }
    return 0;
}

/* Both plans must trade something. */
static int has_better_average(const struct vt_match *a,
                              const struct vt_match *b)
{
    const int buys = a->side == VT_SIDE_BUY;
    struct vt_amount total; /* of b's quantity at a's average price */

    return vt_amount_scale(a->total, b->quantity, a->quantity,
                           buys ? VT_ROUND_DOWN : VT_ROUND_UP, &total)
               ? vt_price_is_worse(a->side, b->total, total)
               : !buys;
}

/* The plan that lacks less is better, and then the one with the better price.
 * A remainder that a capped plan cannot trade is no lack. */
static int is_better(const struct vt_goal *goal, const struct vt_match *a,
                     const struct vt_match *b)
{
    const int lack =
        vt_amount_cmp(vt_goal_lack(goal, a), vt_goal_lack(goal, b));
    const int other = goal->is_total ? vt_amount_cmp(a->quantity, b->quantity)
                                     : vt_amount_cmp(a->total, b->total);
    const int pays_other = (a->side == VT_SIDE_BUY) != goal->is_total;
    const int is_full = fills_cap(goal, a);

    if (is_full != fills_cap(goal, b)) {
        return is_full;
    }
    if (is_full && has_better_average(a, b) != has_better_average(b, a)) {
        return has_better_average(a, b);
    }
    return lack != 0 ? lack < 0 : pays_other ? other < 0 : other > 0;
}

void vt_match_plan(struct vt_search *search, const struct vt_goal *goal,
                   struct vt_match *match)
{
    size_t count = sizeof strategies / sizeof *strategies;

    if (search->version < VT_RULES_MARKET_TERMS) {
        vt_match_plan_v2(search, goal, match);
        return;
    }
    if (!plan(search, goal, strategies, match)) {
        return;
    }
    count -= (size_t)vt_orders_are_indexed(search->store);
    for (size_t i = 1; i < count; i++) {
        struct vt_match other = {.market = match->market, .side = match->side};

        (void)plan(search, goal, &strategies[i], &other);
        if (is_better(goal, &other, match)) {
            *match = other;
        }
    }
    /* Sending such a remainder again would not help. */
    if (match->obstacle == VT_CANCEL_TOO_MANY_ORDERS &&
        fills_cap(goal, match)) {
        match->obstacle = VT_CANCEL_ROUNDING;
    }
}
