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

/* market.c */
/* Loads the market of an order, or describes the one that it would open. It has
 * the opposite direction if the order has to be converted. */
uint32_t vt_market_find(struct vt_exec *x, const struct vt_hash *base,
                        const struct vt_hash *quote, struct vt_market *out);
/* Stores a market that may be new. */
void vt_market_keep(struct vt_exec *x, const struct vt_market *market);

/* convert.c: an order whose base asset is the quote asset of its market. */
/* The order in the market's direction. Its quantity is still in the asset that
 * it names, and its price is zero if that is out of range. */
struct vt_tx_order vt_order_turned(const struct vt_tx_order *p);
/* Gives a turned order the price and the quantity with which it rests, if
 * `left` of its own quantity has not traded. Returns a receipt code. */
uint32_t vt_order_fit(const struct vt_market *market, struct vt_amount tick,
                      struct vt_amount left, struct vt_tx_order *turned);

/* book.c */
/* The price of a pegged order at this rate. */
struct vt_amount vt_pegged_price(struct vt_amount rate, enum vt_side side,
                                 uint32_t spread);
/* A quantity times a price, divided by this, is their total. */
struct vt_amount vt_market_divisor(const struct vt_market *market);
/* The smallest quantity whose total is at least `total`. Returns 0 if that does
 * not fit. */
int vt_market_quantity(const struct vt_market *market, struct vt_amount total,
                       struct vt_amount price, struct vt_amount *out);
/* Whether the quantity is worth at least a smallest unit at the price. */
int vt_market_has_value(const struct vt_market *market,
                        struct vt_amount quantity, struct vt_amount price);
/* Stores an order whose escrow was taken, and starts its timer. The cap is as
 * in vt_offer. */
void vt_order_open(struct vt_exec *x, struct vt_open_order *order,
                   struct vt_amount cap);
/* Gives an order the entries that rule version 3 adds, unless it has them. */
void vt_order_index(struct vt_exec *x, const struct vt_open_order *order,
                    struct vt_amount cap);
/* Why the order cannot trade now. A pegged one without a live rate only waits.
 */
enum vt_cancel_reason vt_order_void_reason(struct vt_exec *x,
                                           const struct vt_market *market,
                                           const struct vt_open_order *order);
/* Stores an order that has traded in part. */
void vt_order_update(struct vt_exec *x, const struct vt_open_order *before,
                     const struct vt_open_order *after);
/* Removes an order and returns its escrow. */
void vt_order_close(struct vt_exec *x, const struct vt_open_order *order);
/* The same for an order, as it is stored, whose last trade has left only
 * `refund` of its escrow. */
void vt_order_end(struct vt_exec *x, const struct vt_open_order *order,
                  struct vt_amount refund);

/* Reads the next order of a lane into its head, unless it is there already. */
void vt_book_read(struct vt_book *book, struct vt_book_lane *lane);
/* Whether `a` trades before `b`, by price and then by time. */
int vt_offer_comes_first(const struct vt_offer *a, const struct vt_offer *b);

/* The escrows in one size class differ by less than a factor of 4. */
#define VT_SIZE_CLASSES 60u
/* Opens the lane of the next size class of the book that has orders, and reads
 * its head. *cursor starts at 0. Returns 0 if there is none. */
int vt_book_next_size(struct vt_book *book, const struct vt_market *market,
                      uint32_t *cursor, struct vt_book_lane *out);

/* fill.c */
struct vt_goal {
    struct vt_amount amount;
    int is_total; /* The amount is of the quote asset, and not a quantity. */
    int is_cap;   /* That total may fall short, but not be exceeded. */
    struct vt_amount worst_price; /* zero for any */
    int may_rest;                 /* The taker is a limit order. */
    int avoids_rounding; /* It leaves out offers that rounding makes dearer. */
};
/* What is still missing of the goal. */
struct vt_amount vt_goal_lack(const struct vt_goal *goal,
                              const struct vt_match *match);
/* The quantity that the taker still wants at the price of this offer. */
struct vt_amount vt_goal_wanted(const struct vt_goal *goal,
                                const struct vt_match *match,
                                const struct vt_offer *offer);
/* Sets the amounts of a trade of this quantity, with the total rounded in the
 * maker's favour. Returns 0 if that is zero, or a sum would overflow. */
int vt_fill_set(const struct vt_match *match, struct vt_amount quantity,
                struct vt_fill *fill);
/* The same for as much of the quantity as the taker's limit allows after
 * rounding. The amounts are zero if it allows none. */
void vt_fill_within_limit(const struct vt_goal *goal,
                          const struct vt_match *match,
                          struct vt_amount quantity, struct vt_fill *fill);
/* Whether rounding changes the total of this quantity by 0.1 % or more. */
int vt_total_is_coarse(const struct vt_market *market,
                       struct vt_amount quantity, struct vt_amount price);
void vt_match_add(struct vt_match *match, const struct vt_fill *fill);

/* match.c and match_v2.c: these fill in the rest of *match, whose market and
 * side are set. The first serves all rule versions. */
void vt_match_plan(struct vt_search *search, const struct vt_goal *goal,
                   struct vt_match *match);
void vt_match_plan_v2(struct vt_search *search, const struct vt_goal *goal,
                      struct vt_match *match);

/* settle.c: carries out a match, and updates and stores match->market. */
uint32_t vt_match_settle(struct vt_exec *x, const struct vt_address *taker,
                         struct vt_match *match);

/* The word for a reason in events. */
const char *vt_cancel_reason_name(enum vt_cancel_reason reason);

/* stopped.c: cancels orders of paused and retired contracts. */
void vt_stopped_orders_cancel(struct vt_exec *x);

/* controlled.c */
/* Whether the controls of both assets let the account trade them. */
uint32_t vt_trader_check(struct vt_exec *x, const struct vt_address *trader,
                         const struct vt_hash *one,
                         const struct vt_hash *other);
/* Lists a new order under its assets with controls. Returns a receipt code. */
uint32_t vt_controlled_order_add(struct vt_exec *x,
                                 const struct vt_open_order *order);
void vt_controlled_order_remove(struct vt_exec *x,
                                const struct vt_open_order *order);

/* sweep.c */
/* Has all open orders checked, from the end of this block on. */
void vt_sweep_request(struct vt_exec *x);
/* Whether every order has its place in a size class. */
int vt_orders_are_indexed(struct vt_ledger_store *store);

/* candles.c */
void vt_candles_add(struct vt_exec *x, const struct vt_match *match);

#endif
