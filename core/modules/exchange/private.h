/* SPDX-License-Identifier: Apache-2.0
 *
 * private.h - what the files of the exchange share. Ownership, threads and
 * errors are as in ledger/module.h.
 */
#ifndef VT_MODULES_EXCHANGE_PRIVATE_H
#define VT_MODULES_EXCHANGE_PRIVATE_H

#include "modules/exchange/exchange.h"
#include "modules/exchange/internal.h"

static inline enum vt_side vt_other_side(enum vt_side side)
{
    return side == VT_SIDE_BUY ? VT_SIDE_SELL : VT_SIDE_BUY;
}

/* Whether a party on this side would refuse `price`, given its worst one. */
static inline int vt_price_is_worse(enum vt_side side, struct vt_amount price,
                                    struct vt_amount worst)
{
    return side == VT_SIDE_BUY ? vt_amount_cmp(price, worst) > 0
                               : vt_amount_cmp(price, worst) < 0;
}

/* book.c */
/* The smallest quantity whose total is at least `total`. Returns 0 if that does
 * not fit. */
int vt_market_quantity(const struct vt_market *market, struct vt_amount total,
                       struct vt_amount price, struct vt_amount *out);
/* Whether the quantity is worth at least a smallest unit at the price. */
int vt_market_has_value(const struct vt_market *market,
                        struct vt_amount quantity, struct vt_amount price);
/* Stores an order whose escrow was taken, and starts its timer. */
void vt_order_open(struct vt_exec *x, struct vt_open_order *order);
/* Removes an order and returns its escrow. */
void vt_order_close(struct vt_exec *x, const struct vt_open_order *order);

/* match.c */
struct vt_goal {
    struct vt_amount amount;
    int is_total; /* The amount is what a seller wants, and not a quantity. */
    struct vt_amount worst_price; /* zero for any */
};
/* Fills in the rest of *match, whose market and side are set. */
void vt_match_plan(struct vt_ledger_store *store, int64_t time_ms,
                   const struct vt_goal *goal, struct vt_match *match);

/* settle.c: carries out a match, and updates and stores match->market. */
uint32_t vt_match_settle(struct vt_exec *x, const struct vt_address *taker,
                         struct vt_match *match);

/* candles.c */
void vt_candles_add(struct vt_exec *x, const struct vt_match *match);

#endif
