/* SPDX-License-Identifier: Apache-2.0
 *
 * books.c - the invariants of the order books in the ledger simulation.
 */
#include "modules/exchange/sim/part.h"

#include "ledger/rules.h"

#include <inttypes.h>

/* Returns the number of places that the books of a market have. Each must be
 * that of an open order. */
static uint64_t count_places(struct vt_lsim_chain *c,
                             const struct vt_market *market)
{
    struct vt_open_order open;
    struct vt_book_item item;
    struct vt_scan scan;
    uint64_t count = 0;

    vt_book_item_seek(market->number, 0, 0, 0, 0, sizeof market->number, &scan);
    for (; vt_book_item_next(c->store, &scan, &item); count++) {
        if (!vt_open_order_load(c->store, &item.owner, item.id, &open) ||
            open.market != market->number) {
            vt_lsim_violation(c, "book differs: a place without an order on %s",
                              c->name);
        }
    }
    return count;
}

/* Pegged orders may cross, because they only wait. */
static void check_spread(struct vt_lsim_chain *c,
                         const struct vt_market *market)
{
    struct vt_amount bid = {0, 0};
    struct vt_amount ask = {UINT64_MAX, UINT64_MAX};
    struct vt_open_order o;
    struct vt_scan scan;

    vt_open_order_seek(&vt_address_black_hole, 0, 0, &scan);
    while (vt_open_order_next(c->store, &scan, &o)) {
        if (o.market != market->number || o.type != VT_ORDER_LIMIT ||
            o.quantity.lo <
                vt_market_terms_in_force(c->store, c->rules->version, market)
                    .minimum.lo) {
            continue;
        }
        if (o.side == VT_SIDE_SELL) {
            ask = vt_amount_smaller(ask, o.price);
        } else if (vt_amount_cmp(o.price, bid) > 0) {
            bid = o.price;
        }
    }
    if (vt_amount_cmp(bid, ask) >= 0) {
        vt_lsim_violation(c, "crossed book: %s in %s on %s",
                          market->base_symbol, market->quote_symbol, c->name);
    }
}

/* Each order has one place by price, and one in its size class. */
void vt_lsim_check_books(struct vt_lsim_chain *c, uint64_t orders)
{
    struct vt_market market;
    struct vt_scan scan;
    uint64_t places = 0;

    vt_market_seek(&vt_asset_token, &vt_asset_token, 0, &scan);
    while (vt_market_next(c->store, &scan, &market)) {
        struct vt_market opposite;

        if (vt_market_load(c->store, &market.quote, &market.base, &opposite)) {
            vt_lsim_violation(c, "two markets: %s and %s on %s",
                              market.base_symbol, market.quote_symbol, c->name);
        }
        places += count_places(c, &market);
        check_spread(c, &market);
    }
    if (places != 2 * orders) {
        vt_lsim_violation(
            c, "book differs: %" PRIu64 " places for %" PRIu64 " orders on %s",
            places, orders, c->name);
    }
}
