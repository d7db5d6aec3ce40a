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
#include "modules/permissions/permissions.h"
#include "modules/rates/rates.h"

/* Gas, besides that of an action and of its events. */
#define VT_GAS_ORDER_READ 8000u
#define VT_GAS_ORDER_WRITE 60000u

/* The rule version that brought the terms of markets, and exact limits. */
#define VT_RULES_MARKET_TERMS 3u
/* From this rule version on, no payment falls back on the payer's orders. */
#define VT_RULES_NO_SELF_TRADE 4u

/* Whether the assets are a base and a quote in the order that rule version 2
 * requires. Later versions always accept this order, too. */
int vt_pair_is_good(const struct vt_hash *base, const struct vt_hash *quote);
/* Whether an order can open a market in this direction under rule version 3. */
int vt_pair_may_open(const struct vt_hash *base, const struct vt_hash *quote);
/* The price of the quote asset in the base asset, or zero if that is out of
 * range. It is rounded in favour of whoever trades the quote asset on `side`.
 */
struct vt_amount vt_price_inverse(struct vt_amount price, enum vt_side side);
/* The terms in force. They are zero unless somebody has set them. */
struct vt_market_terms vt_market_terms_in_force(struct vt_ledger_store *store,
                                                uint32_t version,
                                                const struct vt_market *market);
/* For the JSON of a market. The second needs the first to be true. */
int vt_market_shows_terms(const struct vt_describe *d);
struct vt_market_terms vt_market_shown_terms(const struct vt_describe *d,
                                             const struct vt_market *market);
/* The smallest units of the quote asset that a quantity costs at a price.
 * Returns 0 if that does not fit. */
VT_MUST_USE int vt_market_total(const struct vt_market *market,
                                struct vt_amount quantity,
                                struct vt_amount price,
                                enum vt_rounding rounding,
                                struct vt_amount *out);

/* Whether a party on this side would refuse `price`, given its worst one. */
static inline int vt_price_is_worse(enum vt_side side, struct vt_amount price,
                                    struct vt_amount worst)
{
    return side == VT_SIDE_BUY ? vt_amount_cmp(price, worst) > 0
                               : vt_amount_cmp(price, worst) < 0;
}

/* Adds a later candle that has trades. */
void vt_candle_merge(struct vt_candle *candle, const struct vt_candle *later);

/* Why an order is cancelled without its owner's request. */
enum vt_cancel_reason {
    VT_NOT_CANCELLED,
    VT_CANCEL_UNFILLED,
    VT_CANCEL_TOO_MANY_ORDERS,
    VT_CANCEL_ROUNDING,
    VT_CANCEL_BELOW_MINIMUM,
    VT_CANCEL_SELF_TRADE,
    VT_CANCEL_EXPIRED,
    VT_CANCEL_BEYOND_LIMIT,
    VT_CANCEL_OWNER_STOPPED
};

/* A resting order, and the price at which it trades now. */
struct vt_offer {
    struct vt_open_order order;
    struct vt_amount price;
    /* What a converted pegged order has left to trade of the quote asset, or
     * zero. Its quantity here is what that is worth at the price. */
    struct vt_amount cap;
    /* If this is set, the order cannot trade, and whoever meets it removes it.
     */
    enum vt_cancel_reason void_reason;
};

/* One side of a market. It merges the limit orders and the pegged ones, and
 * holds no resources. After `void_reads_max` void orders of one type, a lane
 * of that type ends at its next one, so that they hide no other lane. */
struct vt_book {
    struct vt_ledger_store *store;
    int64_t time_ms;
    uint32_t version;
    struct vt_policy policy; /* open at first */
    enum vt_side side;
    struct vt_amount rate;
    struct vt_amount divisor; /* of a quantity times a price, for a total */
    struct vt_amount minimum; /* Smaller orders are void. */
    int lacks_rate;           /* There are pegged orders, which are left out. */
    uint32_t void_reads[2];   /* of limit orders, and of pegged ones */
    int is_truncated[2];      /* likewise */
    uint32_t void_reads_max;  /* VT_VOID_READS_MAX at first */
    struct vt_book_lane {
        struct vt_scan scan;
        struct vt_offer head;
        enum { VT_LANE_UNREAD, VT_LANE_READ, VT_LANE_ENDED } state;
    } lanes[2];
};
void vt_book_open(struct vt_book *book, struct vt_ledger_store *store,
                  const struct vt_market *market, enum vt_side side,
                  int64_t time_ms, uint32_t version);
/* The best offer that is left, by price and then by time. Returns 0 at the end.
 */
int vt_book_next(struct vt_book *book, struct vt_offer *out);

/* The trades of one taker in one market. */
struct vt_match {
    struct vt_market market;
    enum vt_side side; /* the taker's */
    struct vt_amount quantity, total;
    int lacks_rate;
    /* Why it left an order in the book that the taker would accept. */
    enum vt_cancel_reason obstacle;
    uint32_t count;
    struct vt_fill {
        struct vt_offer offer;
        struct vt_amount quantity, total; /* zero if it is only removed */
        enum vt_cancel_reason removal;    /* of what is left of the offer */
    } fills[VT_MATCHES_MAX + VT_REMOVALS_MAX];
};

/* One taker's reading of the books. The caller sets all but `met_own`,
 * `is_truncated` and `reads`, which counts the orders to pay for. From rule
 * version 3 on, a search gives up once `reads` exceeds `reads_max`. */
struct vt_search {
    struct vt_ledger_store *store;
    int64_t time_ms;
    uint32_t version;
    struct vt_policy policy;
    struct vt_address taker;
    int takes_own;    /* The taker's own orders count like any others. */
    int met_own;      /* It has passed over one of them. */
    int is_thorough;  /* Only `reads_max` limits how far a plan reads. */
    int is_truncated; /* A thorough search might find more. */
    uint64_t reads, reads_max;
};

/* How a payer gets an amount of one asset for another. */
struct vt_route {
    struct vt_amount cost;
    uint32_t leg_count;
    struct vt_match legs[2]; /* in the order in which they trade */
};
static inline const struct vt_hash *vt_order_escrow_asset(
    const struct vt_open_order *order)
{
    return order->side == VT_SIDE_BUY ? &order->quote : &order->base;
}

/* Finds the cheaper route. Returns VT_TX_DONE, VT_TX_BAD_PAIR,
 * VT_TX_BAD_AMOUNT, VT_TX_STALE_RATE or VT_TX_NO_LIQUIDITY. */
uint32_t vt_route_find(struct vt_search *search, const struct vt_hash *from,
                       const struct vt_hash *to, struct vt_amount amount,
                       struct vt_route *out);

/* Does what a `pay` transaction of `payer` does, and sets the result. It needs
 * a running meter. After an error the caller fails its transaction. */
uint32_t vt_exchange_pay(struct vt_exec *x, const struct vt_address *payer,
                         const struct vt_tx_pay *p, enum vt_reason reason);

#endif
