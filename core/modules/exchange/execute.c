/* SPDX-License-Identifier: Apache-2.0
 *
 * execute.c - the transactions of the exchange.
 */
#include "base/bytes.h"
#include "modules/bank/bank.h"
#include "modules/contracts/meter.h"
#include "modules/exchange/private.h"

/* A pair without a market gets the next number, which has no orders yet. */
static uint32_t find_market(struct vt_exec *x, const struct vt_tx_order *p,
                            struct vt_market *out)
{
    const struct vt_view ids[] = {{p->base.b, VT_HASH_LEN},
                                  {p->quote.b, VT_HASH_LEN}};
    struct vt_asset base;
    struct vt_asset quote;
    struct vt_hash hash;

    if (!vt_pair_is_good(&p->base, &p->quote)) {
        return VT_TX_BAD_PAIR;
    }
    if (vt_market_load(x->store, &p->base, &p->quote, out)) {
        return VT_TX_DONE;
    }
    if (!vt_bank_asset(x, &p->base, &base) ||
        !vt_bank_asset(x, &p->quote, &quote)) {
        return VT_TX_NO_ASSET;
    }
    vt_market_count_load(x->store, &out->number);
    out->number++;
    out->base = p->base;
    out->quote = p->quote;
    out->base_decimals = base.decimals;
    out->quote_decimals = quote.decimals;
    memcpy(out->base_symbol, base.symbol, sizeof base.symbol);
    memcpy(out->quote_symbol, quote.symbol, sizeof quote.symbol);
    /* The first byte stays 0, the scheme that has no keys. */
    vt_hash_tagged("VTC/marketaddress/1", ids, 2, &hash);
    memcpy(out->address.b + 1, hash.b, VT_ADDRESS_LEN - 1);
    return VT_TX_DONE;
}

static uint32_t check_order(struct vt_exec *x, const struct vt_tx *tx,
                            const struct vt_tx_order *p,
                            const struct vt_market *market)
{
    struct vt_open_order existing;
    struct vt_amount total;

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
               : VT_TX_DONE;
}

/* Puts what the match left of an order into the book. */
static uint32_t rest(struct vt_exec *x, const struct vt_tx *tx,
                     const struct vt_tx_order *p, struct vt_match *match)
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
                                  .filled = match->quantity,
                                  .price = p->price,
                                  .spread = p->spread,
                                  .expires_ms = p->expires_ms,
                                  .market = market->number,
                                  .sequence = market->orders};
    uint32_t code;

    (void)!vt_amount_sub(p->quantity, match->quantity, &order.quantity);
    /* The rest of a match that was cut short would cross the book. */
    if (match->is_cut ||
        !vt_market_has_value(market, order.quantity, p->price)) {
        return VT_TX_DONE;
    }
    memcpy(order.base_symbol, market->base_symbol, sizeof order.base_symbol);
    memcpy(order.quote_symbol, market->quote_symbol, sizeof order.quote_symbol);
    order.escrow = order.quantity;
    if (buys) {
        (void)!vt_market_total(market, order.quantity, p->price, VT_ROUND_UP,
                               &order.escrow);
    }
    code = vt_meter_spend(x, VT_GAS_ORDER_WRITE);
    if (code == VT_TX_DONE) {
        code = vt_bank_debit(x, &tx->sender, vt_order_escrow_asset(&order),
                             order.escrow, VT_CAUSE(ORDER));
    }
    if (code == VT_TX_DONE) {
        if (market->orders++ == 0) {
            vt_market_count_save(x->store, market->number);
        }
        vt_market_save(x->store, &p->base, &p->quote, market);
        vt_order_open(x, &order);
    }
    return code;
}

static uint32_t place(struct vt_exec *x, const struct vt_tx *tx,
                      const struct vt_tx_order *p, struct vt_match *match)
{
    const struct vt_goal goal = {.amount = p->quantity,
                                 .worst_price = p->price};
    uint32_t code;

    if (p->type == VT_ORDER_PEGGED) {
        return rest(x, tx, p, match);
    }
    vt_match_plan(x->store, x->block.time_ms, &goal, match);
    code = vt_meter_spend(x, (uint64_t)VT_GAS_ORDER_READ * match->count);
    code = code != VT_TX_DONE ? code : vt_match_settle(x, &tx->sender, match);
    if (code != VT_TX_DONE || p->type == VT_ORDER_LIMIT) {
        return code != VT_TX_DONE ? code : rest(x, tx, p, match);
    }
    /* An order that only removed void offers succeeds, so that they stay away.
     */
    return match->count > 0    ? VT_TX_DONE
           : match->lacks_rate ? VT_TX_STALE_RATE
                               : VT_TX_NO_LIQUIDITY;
}

uint32_t vt_order_execute(struct vt_exec *x, const struct vt_tx *tx,
                          const struct vt_tx_order *p)
{
    struct vt_match match = {.side = p->side};
    uint32_t code;

    if (!vt_meter_is_running(x)) {
        return vt_meter_run(x, tx);
    }
    code = find_market(x, p, &match.market);
    code = code != VT_TX_DONE ? code : check_order(x, tx, p, &match.market);
    code = code != VT_TX_DONE ? code : place(x, tx, p, &match);
    vt_meter_return(x, match.quantity);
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

uint32_t vt_exchange_pay(struct vt_exec *x, const struct vt_address *payer,
                         const struct vt_tx_pay *p, enum vt_reason reason)
{
    struct vt_route route;
    uint32_t code = vt_route_find(x->store, x->block.time_ms, &p->limit.asset,
                                  &p->asset, p->amount, &route);

    if (vt_meter_spend(x, (uint64_t)VT_GAS_ORDER_READ * route.orders_read) !=
        VT_TX_DONE) {
        return VT_TX_RUN_NO_GAS;
    }
    if (code == VT_TX_DONE && vt_amount_cmp(route.cost, p->limit.amount) > 0) {
        code = VT_TX_OVER_LIMIT;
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
    return vt_meter_is_running(x)
               ? vt_exchange_pay(x, &tx->sender, p, VT_REASON_PAYMENT)
               : vt_meter_run(x, tx);
}
