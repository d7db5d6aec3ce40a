/* SPDX-License-Identifier: Apache-2.0
 *
 * exchange.h - reads order books, plans trades and makes payments.
 * Ownership, threads and errors are as in ledger/module.h.
 */
#ifndef VT_MODULES_EXCHANGE_EXCHANGE_H
#define VT_MODULES_EXCHANGE_EXCHANGE_H

#include "ledger/index.h"
#include "ledger/ledger.h"
#include "modules/exchange/schema.h"
#include "modules/rates/rates.h"

/* Gas, besides that of an action and of its events. */
#define VT_GAS_ORDER_READ 8000u
#define VT_GAS_ORDER_WRITE 60000u

/* Whether the assets are the base and the quote of a market, in this order. */
int vt_pair_is_good(const struct vt_hash *base, const struct vt_hash *quote);
/* The smallest units of the quote asset that a quantity costs at a price.
 * Returns 0 if that does not fit. */
VT_MUST_USE int vt_market_total(const struct vt_market *market,
                                struct vt_amount quantity,
                                struct vt_amount price,
                                enum vt_rounding rounding,
                                struct vt_amount *out);

/* Adds a later candle that has trades. */
void vt_candle_merge(struct vt_candle *candle, const struct vt_candle *later);

/* A resting order, and the price at which it trades now. */
struct vt_offer {
    struct vt_open_order order;
    struct vt_amount price;
    /* It has expired, or the rate has taken it beyond its worst price. */
    int is_void;
};

/* One side of a market. It merges the limit orders and the pegged ones, and
 * holds no resources. */
struct vt_book {
    struct vt_ledger_store *store;
    int64_t time_ms;
    enum vt_side side;
    struct vt_amount rate;
    int lacks_rate; /* There are pegged orders, which are left out. */
    struct vt_book_lane {
        struct vt_scan scan;
        struct vt_offer head;
        enum { VT_LANE_UNREAD, VT_LANE_READ, VT_LANE_ENDED } state;
    } lanes[2];
};
void vt_book_open(struct vt_book *book, struct vt_ledger_store *store,
                  const struct vt_market *market, enum vt_side side,
                  int64_t time_ms);
/* The best offer that is left, by price and then by time. Returns 0 at the end.
 */
int vt_book_next(struct vt_book *book, struct vt_offer *out);

/* The trades of one taker in one market. */
struct vt_match {
    struct vt_market market;
    enum vt_side side; /* the taker's */
    struct vt_amount quantity, total;
    int lacks_rate;
    int is_cut; /* It stopped before an order that it would accept. */
    uint32_t count;
    struct vt_fill {
        struct vt_offer offer;
        struct vt_amount quantity, total; /* zero for a void offer */
    } fills[VT_MATCHES_MAX];
};

/* How a payer gets an amount of one asset for another. */
struct vt_route {
    struct vt_amount cost;
    uint32_t leg_count;
    struct vt_match legs[2]; /* in the order in which they trade */
    uint32_t orders_read;    /* also for the route that was not taken */
};
static inline const struct vt_hash *vt_order_escrow_asset(
    const struct vt_open_order *order)
{
    return order->side == VT_SIDE_BUY ? &order->quote : &order->base;
}

/* Finds the cheaper route. Returns VT_TX_DONE, VT_TX_BAD_PAIR,
 * VT_TX_BAD_AMOUNT, VT_TX_STALE_RATE or VT_TX_NO_LIQUIDITY. */
uint32_t vt_route_find(struct vt_ledger_store *store, int64_t time_ms,
                       const struct vt_hash *from, const struct vt_hash *to,
                       struct vt_amount amount, struct vt_route *out);

/* Does what a `pay` transaction of `payer` does, and sets the result. It needs
 * a running meter. After an error the caller fails its transaction. */
uint32_t vt_exchange_pay(struct vt_exec *x, const struct vt_address *payer,
                         const struct vt_tx_pay *p, enum vt_reason reason);

#endif
