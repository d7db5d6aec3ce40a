/* SPDX-License-Identifier: Apache-2.0
 *
 * settle.c - moves the funds of planned trades, and reports them as events.
 */
#include "modules/bank/bank.h"

#include "modules/contracts/meter.h"
#include "modules/exchange/private.h"

static uint32_t emit_trade(struct vt_exec *x, const struct vt_address *taker,
                           const struct vt_match *match,
                           const struct vt_fill *fill)
{
    const struct vt_open_order *order = &fill->offer.order;
    char price[64];
    const struct vt_trade_event event = {
        .side = match->side == VT_SIDE_BUY ? "buy" : "sell",
        .price = price,
        .quantity = &fill->quantity,
        .total = &fill->total,
        .taker = taker,
        .maker = &order->owner,
        .order = &(struct vt_amount){order->id, 0}};

    vt_amount_format(fill->offer.price, VT_PRICE_DECIMALS, price);
    return vt_emit_trade(x, &match->market.address, &event);
}

/* It replaces the oldest trade in place, which needs no ordered index. */
static void keep_trade(struct vt_exec *x, struct vt_match *match,
                       const struct vt_fill *fill)
{
    struct vt_market *market = &match->market;
    const struct vt_trade trade = {.number = ++market->trades,
                                   .time_ms = (uint64_t)x->block.time_ms,
                                   .side = (uint8_t)match->side,
                                   .price = fill->offer.price,
                                   .base_decimals = market->base_decimals,
                                   .quantity = fill->quantity};

    market->last_price = trade.price;
    vt_trade_save(x->store, market->number,
                  (uint32_t)(trade.number % VT_TRADES_KEPT), &trade);
}

const char *vt_cancel_reason_name(enum vt_cancel_reason reason)
{
    static const char *const names[] = {
        [VT_NOT_CANCELLED] = "",
        [VT_CANCEL_UNFILLED] = "unfilled",
        [VT_CANCEL_TOO_MANY_ORDERS] = "too_many_orders",
        [VT_CANCEL_ROUNDING] = "rounding",
        [VT_CANCEL_BELOW_MINIMUM] = "below_minimum",
        [VT_CANCEL_SELF_TRADE] = "self_trade",
        [VT_CANCEL_EXPIRED] = "expired",
        [VT_CANCEL_BEYOND_LIMIT] = "beyond_limit",
        [VT_CANCEL_OWNER_STOPPED] = "owner_stopped"};

    return names[reason];
}

static uint32_t emit_removals(struct vt_exec *x, const struct vt_match *match)
{
    uint32_t code = VT_TX_DONE;

    for (uint32_t i = 0; i < match->count && code == VT_TX_DONE; i++) {
        const struct vt_fill *fill = &match->fills[i];
        const struct vt_open_order *order = &fill->offer.order;
        const struct vt_amount left =
            vt_amount_left(order->quantity, fill->quantity);
        const struct vt_order_removed_event event = {
            .owner = &order->owner,
            .order = &(struct vt_amount){order->id, 0},
            .cancelled = &left,
            .reason = vt_cancel_reason_name(fill->removal)};

        if (fill->removal != VT_NOT_CANCELLED) {
            code = vt_emit_order_removed(x, &match->market.address, &event);
        }
    }
    return code;
}

/* The cap stays above zero, because a rest that is worth nothing is removed. */
static void reduce_cap(struct vt_exec *x, const struct vt_fill *fill)
{
    const struct vt_open_order *order = &fill->offer.order;

    if (!vt_amount_is_zero(fill->offer.cap)) {
        vt_pegged_order_save(x->store, &order->owner, order->id,
                             &(struct vt_pegged_order){
                                 order->owner, order->id,
                                 vt_amount_left(fill->offer.cap, fill->total)});
    }
}

/* A buyer's escrow covers every fill: it is the total at the worst price,
 * rounded up, and the total of each fill is rounded down. */
static uint32_t fill_order(struct vt_exec *x, const struct vt_fill *fill)
{
    struct vt_open_order order = fill->offer.order;
    const int buys = order.side == VT_SIDE_BUY;
    uint32_t code = VT_TX_DONE;

    if (!vt_amount_is_zero(fill->quantity)) {
        (void)!vt_amount_sub(order.escrow, buys ? fill->total : fill->quantity,
                             &order.escrow);
        (void)!vt_amount_sub(order.quantity, fill->quantity, &order.quantity);
        (void)!vt_amount_add(order.filled, fill->quantity, &order.filled);
        code = vt_bank_pay_out(
            x, &order.owner, buys ? &order.base : &order.quote,
            buys ? fill->quantity : fill->total, VT_CAUSE(TRADE));
    }
    if (fill->removal == VT_NOT_CANCELLED &&
        !vt_amount_is_zero(order.quantity)) {
        vt_order_update(x, &fill->offer.order, &order);
        reduce_cap(x, fill);
    } else {
        vt_order_end(x, &fill->offer.order, order.escrow);
    }
    return code;
}

uint32_t vt_match_settle(struct vt_exec *x, const struct vt_address *taker,
                         struct vt_match *match)
{
    struct vt_market *market = &match->market;
    const int buys = match->side == VT_SIDE_BUY;
    const int trades = !vt_amount_is_zero(match->quantity);
    uint32_t code =
        vt_meter_spend(x, (uint64_t)VT_GAS_ORDER_WRITE * match->count);

    if (code == VT_TX_DONE && trades) {
        code = vt_bank_debit(x, taker, buys ? &market->quote : &market->base,
                             buys ? match->total : match->quantity,
                             VT_CAUSE(TRADE));
    }
    for (uint32_t i = 0; i < match->count && code == VT_TX_DONE; i++) {
        const struct vt_fill *fill = &match->fills[i];

        code = fill_order(x, fill);
        if (code == VT_TX_DONE && !vt_amount_is_zero(fill->quantity)) {
            keep_trade(x, match, fill);
            code = emit_trade(x, taker, match, fill);
        }
    }
    if (code == VT_TX_DONE && x->rules->version >= VT_RULES_MARKET_TERMS) {
        code = emit_removals(x, match);
    }
    if (code != VT_TX_DONE || !trades) {
        return code;
    }
    vt_candles_add(x, match);
    vt_market_save(x->store, &market->base, &market->quote, market);
    return vt_bank_pay_out(x, taker, buys ? &market->base : &market->quote,
                           buys ? match->quantity : match->total,
                           VT_CAUSE(TRADE));
}
