/* SPDX-License-Identifier: Apache-2.0
 *
 * execute.c - the transactions of the exchange.
 */
#include "base/bytes.h"
#include "modules/bank/bank.h"
#include "modules/contracts/meter.h"
#include "modules/exchange/private.h"

/* The search stops where the gas would run out, so no work is unpaid. */
static struct vt_search search_of(struct vt_exec *x,
                                  const struct vt_address *taker)
{
    return (struct vt_search){.store = x->store,
                              .time_ms = x->block.time_ms,
                              .version = x->rules->version,
                              .policy = vt_policy_of(x),
                              .taker = *taker,
                              .reads_max =
                                  vt_meter_gas_left(x) / VT_GAS_ORDER_READ};
}

static int is_on_tick(struct vt_amount price, struct vt_amount tick)
{
    const struct vt_amount one = vt_amount_u64(1);
    struct vt_amount down;
    struct vt_amount up;

    return vt_amount_is_zero(tick) ||
           (vt_amount_scale(price, one, tick, VT_ROUND_DOWN, &down) &&
            vt_amount_scale(price, one, tick, VT_ROUND_UP, &up) &&
            vt_amount_cmp(down, up) == 0);
}

/* The terms bind only what may rest, so that any balance can be sold. */
static uint32_t check_terms(const struct vt_tx_order *p,
                            const struct vt_market_terms *terms)
{
    if (p->type == VT_ORDER_LIMIT && !is_on_tick(p->price, terms->tick)) {
        return VT_TX_ORDER_OFF_TICK;
    }
    return p->type != VT_ORDER_MARKET &&
                   vt_amount_cmp(p->quantity, terms->minimum) < 0
               ? VT_TX_ORDER_BELOW_MINIMUM
               : VT_TX_DONE;
}

static int is_converted(const struct vt_tx_order *p,
                        const struct vt_market *market)
{
    return !vt_hash_eq(&p->base, &market->base);
}

/* How much of the asset that the order names has traded. */
static struct vt_amount filled_of(const struct vt_tx_order *p,
                                  const struct vt_match *match)
{
    return is_converted(p, &match->market) ? match->total : match->quantity;
}

static uint32_t check_order(struct vt_exec *x, const struct vt_tx *tx,
                            const struct vt_tx_order *p,
                            const struct vt_market *market)
{
    const struct vt_market opposite = {.base_decimals = market->quote_decimals,
                                       .quote_decimals = market->base_decimals};
    struct vt_open_order existing;
    struct vt_amount total;

    market = is_converted(p, market) ? &opposite : market;
    if (!vt_price_is_good(p->price)) {
        return VT_TX_BAD_PRICE;
    }
    if (!vt_market_has_value(market, p->quantity, p->price) ||
        !vt_market_total(market, p->quantity, p->price, VT_ROUND_UP, &total)) {
        return VT_TX_ORDER_SIZE;
    }
    if (p->expires_ms != 0 && p->expires_ms <= (uint64_t)x->block.time_ms) {
        return VT_TX_ORDER_EXPIRED;
    }
    return vt_open_order_load(x->store, &tx->sender, p->id, &existing)
               ? VT_TX_ORDER_EXISTS
               : vt_trader_check(x, &tx->sender, &p->base, &p->quote);
}

/* Puts an order into the book, with the quantity that the match has left. The
 * cap is as in vt_offer. */
static uint32_t rest(struct vt_exec *x, const struct vt_tx *tx,
                     const struct vt_tx_order *p, struct vt_amount cap,
                     struct vt_match *match)
{
    struct vt_market *market = &match->market;
    const int buys = p->side == VT_SIDE_BUY;
    struct vt_open_order order = {.owner = tx->sender,
                                  .id = p->id,
                                  .type = (uint8_t)p->type,
                                  .side = (uint8_t)p->side,
                                  .base = p->base,
                                  .quote = p->quote,
                                  .base_decimals = market->base_decimals,
                                  .escrow_decimals =
                                      buys ? market->quote_decimals
                                           : market->base_decimals,
                                  .quantity = p->quantity,
                                  .filled = match->quantity,
                                  .price = p->price,
                                  .spread = p->spread,
                                  .expires_ms = p->expires_ms,
                                  .market = market->number,
                                  .sequence = market->orders};
    uint32_t code;

    memcpy(order.base_symbol, market->base_symbol, sizeof order.base_symbol);
    memcpy(order.quote_symbol, market->quote_symbol, sizeof order.quote_symbol);
    order.escrow = buys ? cap : order.quantity;
    if (buys && vt_amount_is_zero(cap)) {
        (void)!vt_market_total(market, order.quantity, p->price, VT_ROUND_UP,
                               &order.escrow);
    }
    code = vt_meter_spend(x, VT_GAS_ORDER_WRITE);
    if (code == VT_TX_DONE) {
        code = vt_bank_debit(x, &tx->sender, vt_order_escrow_asset(&order),
                             order.escrow, VT_CAUSE(ORDER));
    }
    if (code == VT_TX_DONE) {
        code = vt_controlled_order_add(x, &order);
    }
    if (code == VT_TX_DONE) {
        market->orders++;
        vt_market_keep(x, market);
        vt_order_open(x, &order, cap);
    }
    return code;
}

/* Cancels what the match left of an order. */
static uint32_t cut(struct vt_exec *x, const struct vt_tx *tx,
                    const struct vt_tx_order *p, const struct vt_match *match,
                    enum vt_cancel_reason reason)
{
    const int is_reported = x->rules->version >= VT_RULES_MARKET_TERMS;
    const struct vt_amount filled = filled_of(p, match);
    const struct vt_amount left = vt_amount_left(p->quantity, filled);
    const struct vt_order_cut_event event = {
        .owner = &tx->sender,
        .order = &(struct vt_amount){p->id, 0},
        .filled = &filled,
        .cancelled = &left,
        .reason = vt_cancel_reason_name(reason)};

    /* An order that only removed void offers succeeds, so that they stay away.
     */
    if (match->count == 0 && (is_reported || p->type == VT_ORDER_MARKET)) {
        return reason == VT_CANCEL_ROUNDING        ? VT_TX_ORDER_ROUNDING
               : reason == VT_CANCEL_BELOW_MINIMUM ? VT_TX_ORDER_BELOW_MINIMUM
               : match->lacks_rate                 ? VT_TX_STALE_RATE
                                                   : VT_TX_NO_LIQUIDITY;
    }
    return is_reported ? vt_emit_order_cut(x, &match->market.address, &event)
                       : VT_TX_DONE;
}

static uint32_t take(struct vt_exec *x, const struct vt_tx *tx,
                     const struct vt_tx_order *p, int is_turned,
                     struct vt_match *match)
{
    const struct vt_goal goal = {.amount = p->quantity,
                                 .is_total = is_turned,
                                 .is_cap = is_turned,
                                 .worst_price = p->price,
                                 .may_rest = p->type == VT_ORDER_LIMIT};
    struct vt_search search = search_of(x, &tx->sender);
    uint32_t code;

    vt_match_plan(&search, &goal, match);
    code = vt_meter_spend(x, VT_GAS_ORDER_READ * search.reads);
    return code != VT_TX_DONE ? code : vt_match_settle(x, &tx->sender, match);
}

static uint32_t place(struct vt_exec *x, const struct vt_tx *tx,
                      const struct vt_tx_order *p, struct vt_match *match)
{
    const struct vt_market_terms terms =
        vt_market_terms_in_force(x->store, x->rules->version, &match->market);
    const int is_turned = is_converted(p, &match->market);
    struct vt_tx_order order = is_turned ? vt_order_turned(p) : *p;
    uint32_t code = is_turned ? VT_TX_DONE : check_terms(p, &terms);
    const struct vt_amount cap = is_turned && p->type == VT_ORDER_PEGGED
                                     ? p->quantity
                                     : vt_amount_u64(0);
    struct vt_amount left;

    if (vt_amount_is_zero(order.price)) {
        return VT_TX_BAD_PRICE;
    }
    match->side = order.side;
    if (code == VT_TX_DONE && p->type != VT_ORDER_PEGGED) {
        code = take(x, tx, &order, is_turned, match);
    }
    left = vt_amount_left(p->quantity, filled_of(p, match));
    if (code != VT_TX_DONE || vt_amount_is_zero(left)) {
        return code;
    }
    /* After an obstacle, the rest would cross the book. */
    if (match->obstacle != VT_NOT_CANCELLED) {
        return cut(x, tx, p, match, match->obstacle);
    }
    if (p->type == VT_ORDER_MARKET) {
        return cut(x, tx, p, match, VT_CANCEL_UNFILLED);
    }
    order.quantity = left;
    code = is_turned ? vt_order_fit(&match->market, terms.tick, left, &order)
                     : VT_TX_DONE;
    if (code != VT_TX_DONE) {
        return code;
    }
    return vt_amount_cmp(order.quantity, terms.minimum) >= 0 &&
                   vt_market_has_value(&match->market, order.quantity,
                                       order.price)
               ? rest(x, tx, &order, cap, match)
               : cut(x, tx, p, match, VT_CANCEL_BELOW_MINIMUM);
}

uint32_t vt_order_execute(struct vt_exec *x, const struct vt_tx *tx,
                          const struct vt_tx_order *p)
{
    struct vt_match match = {.side = p->side};
    uint32_t code;

    if (!vt_meter_is_running(x)) {
        return vt_meter_run(x, tx);
    }
    code = vt_market_find(x, &p->base, &p->quote, &match.market);
    code = code != VT_TX_DONE ? code : check_order(x, tx, p, &match.market);
    code = code != VT_TX_DONE ? code : place(x, tx, p, &match);
    vt_meter_return(x, filled_of(p, &match));
    return code;
}

uint32_t vt_order_cancel_execute(struct vt_exec *x, const struct vt_tx *tx,
                                 const uint64_t *p)
{
    struct vt_open_order order;

    if (!vt_open_order_load(x->store, &tx->sender, *p, &order)) {
        return VT_TX_NO_ORDER;
    }
    vt_order_close(x, &order);
    return VT_TX_DONE;
}

static uint32_t find_within_limit(struct vt_search *search,
                                  const struct vt_tx_pay *p,
                                  struct vt_route *route)
{
    const uint32_t code =
        vt_route_find(search, &p->limit.asset, &p->asset, p->amount, route);

    return code == VT_TX_DONE && vt_amount_cmp(route->cost, p->limit.amount) > 0
               ? VT_TX_OVER_LIMIT
               : code;
}

uint32_t vt_exchange_pay(struct vt_exec *x, const struct vt_address *payer,
                         const struct vt_tx_pay *p, enum vt_reason reason)
{
    struct vt_search search = search_of(x, payer);
    struct vt_route route;
    uint32_t code = vt_trader_check(x, payer, &p->limit.asset, &p->asset);

    if (code != VT_TX_DONE) {
        return code;
    }
    code = find_within_limit(&search, p, &route);
    /* Void orders cost more gas only if the payment would fail otherwise. */
    if (code != VT_TX_DONE && search.is_truncated) {
        search.is_thorough = 1;
        code = find_within_limit(&search, p, &route);
        search.is_thorough = 0;
    }
    if (code != VT_TX_DONE && search.met_own &&
        x->rules->version < VT_RULES_NO_SELF_TRADE &&
        !vt_address_eq(&p->to, payer)) {
        search.takes_own = 1;
        code = find_within_limit(&search, p, &route);
    }
    if (vt_meter_spend(x, VT_GAS_ORDER_READ * search.reads) != VT_TX_DONE) {
        return VT_TX_RUN_NO_GAS;
    }
    for (uint32_t i = 0; i < route.leg_count && code == VT_TX_DONE; i++) {
        code = vt_match_settle(x, payer, &route.legs[i]);
    }
    if (code != VT_TX_DONE) {
        return code;
    }
    vt_meter_return(x, route.cost);
    return vt_address_eq(&p->to, payer)
               ? VT_TX_DONE
               : vt_bank_send(x, payer, &p->to, &p->asset, p->amount,
                              &x->receipt.burned,
                              (struct vt_posting_cause){reason, p->memo});
}

uint32_t vt_pay_execute(struct vt_exec *x, const struct vt_tx *tx,
                        const struct vt_tx_pay *p)
{
    if (!vt_meter_is_running(x)) {
        return vt_meter_run(x, tx);
    }
    /* A conversion pays nobody, so its charge comes back. */
    if (vt_address_eq(&p->to, &tx->sender)) {
        x->listed = vt_amount_left(x->listed, vt_payment_charge(x->rules, tx));
    }
    return vt_exchange_pay(x, &tx->sender, p, VT_REASON_PAYMENT);
}
