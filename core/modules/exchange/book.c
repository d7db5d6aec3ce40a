/* SPDX-License-Identifier: Apache-2.0
 *
 * book.c - keeps resting orders, and reads them in the order in which they
 * trade.
 */
#include "base/bytes.h"
#include "ledger/timer.h"
#include "modules/bank/bank.h"
#include "modules/exchange/private.h"

#define BOOK_PREFIX_LEN 9u /* the market's number and the book's */

int vt_pair_is_good(const struct vt_hash *base, const struct vt_hash *quote)
{
    return !vt_hash_eq(base, &vt_asset_gas) &&
           (vt_hash_eq(quote, &vt_asset_gas) ||
            memcmp(quote, base, sizeof *base) < 0);
}

static struct vt_amount divisor_of(const struct vt_market *market)
{
    return vt_power_of_ten(VT_PRICE_DECIMALS + market->base_decimals -
                           market->quote_decimals);
}

int vt_market_total(const struct vt_market *market, struct vt_amount quantity,
                    struct vt_amount price, enum vt_rounding rounding,
                    struct vt_amount *out)
{
    return vt_amount_scale(quantity, price, divisor_of(market), rounding, out);
}

int vt_market_quantity(const struct vt_market *market, struct vt_amount total,
                       struct vt_amount price, struct vt_amount *out)
{
    return vt_amount_scale(total, divisor_of(market), price, VT_ROUND_UP, out);
}

int vt_market_has_value(const struct vt_market *market,
                        struct vt_amount quantity, struct vt_amount price)
{
    struct vt_amount total;

    return vt_market_total(market, quantity, price, VT_ROUND_DOWN, &total) &&
           !vt_amount_is_zero(total);
}

/* ---- writing ------------------------------------------------------------- */

static uint8_t book_number(uint32_t type, uint32_t side)
{
    return (uint8_t)(2 * type + side);
}

static struct vt_amount rank_of(const struct vt_open_order *order)
{
    if (order->type == VT_ORDER_PEGGED) {
        return vt_amount_u64(order->spread);
    }
    return order->side == VT_SIDE_SELL
               ? order->price
               : (struct vt_amount){~order->price.lo, ~order->price.hi};
}

void vt_order_open(struct vt_exec *x, struct vt_open_order *order)
{
    const struct vt_amount rank = rank_of(order);

    if (order->expires_ms != 0) {
        uint8_t id[8];
        struct vt_timer timer = {.due_ms = order->expires_ms,
                                 .sender = order->owner,
                                 .kind = VT_TX_ORDER_CANCEL,
                                 .payload = {id, sizeof id}};

        vt_put_u64(id, order->id);
        vt_timer_add(x, &timer);
        order->timer = timer.number;
    }
    vt_open_order_save(x->store, &order->owner, order->id, order);
    vt_book_item_save(x->store, order->market,
                      book_number(order->type, order->side), rank.hi, rank.lo,
                      order->sequence,
                      &(struct vt_book_item){order->owner, order->id});
}

void vt_order_close(struct vt_exec *x, const struct vt_open_order *order)
{
    const struct vt_amount rank = rank_of(order);

    if (order->expires_ms != 0) {
        vt_timer_cancel(x, order->expires_ms, order->timer);
    }
    vt_open_order_delete(x->store, &order->owner, order->id);
    vt_book_item_delete(x->store, order->market,
                        book_number(order->type, order->side), rank.hi, rank.lo,
                        order->sequence);
    if (!vt_amount_is_zero(order->escrow)) {
        /* The escrow and the balance are parts of one supply. */
        (void)vt_bank_credit(x, &order->owner, vt_order_escrow_asset(order),
                             order->escrow, VT_CAUSE(ORDER_REFUND));
    }
}

/* Orders may hold an asset's whole supply. */
int vt_exchange_held_asset(const struct vt_record_type *record,
                           struct vt_view entry, struct vt_hash *out)
{
    struct vt_open_order order;

    if ((record != NULL && record != &vt_open_order_record) ||
        vt_open_order_decode(entry, &order) != VT_OK) {
        return 0;
    }
    *out = *vt_order_escrow_asset(&order);
    return !vt_asset_is_native(out);
}

/* ---- reading ------------------------------------------------------------- */

static struct vt_amount pegged_price(const struct vt_book *book,
                                     uint32_t spread)
{
    const int buys = book->side == VT_SIDE_BUY;

    return vt_price_scale(book->rate,
                          vt_amount_u64(buys ? VT_BASIS_POINTS - spread
                                             : VT_BASIS_POINTS + spread),
                          vt_amount_u64(VT_BASIS_POINTS),
                          buys ? VT_ROUND_DOWN : VT_ROUND_UP);
}

static void read_head(struct vt_book *book, struct vt_book_lane *lane)
{
    struct vt_offer *head = &lane->head;
    struct vt_book_item item;

    if (lane->state != VT_LANE_UNREAD) {
        return;
    }
    if (!vt_book_item_next(book->store, &lane->scan, &item) ||
        !vt_open_order_load(book->store, &item.owner, item.id, &head->order)) {
        lane->state = VT_LANE_ENDED;
        return;
    }
    lane->state = VT_LANE_READ;
    head->price = head->order.type == VT_ORDER_PEGGED
                      ? pegged_price(book, head->order.spread)
                      : head->order.price;
    /* An expired order is still here if its timer waits behind many others. */
    head->is_void =
        vt_amount_is_zero(head->price) ||
        vt_price_is_worse(book->side, head->price, head->order.price) ||
        (head->order.expires_ms != 0 &&
         head->order.expires_ms <= (uint64_t)book->time_ms);
}

void vt_book_open(struct vt_book *book, struct vt_ledger_store *store,
                  const struct vt_market *market, enum vt_side side,
                  int64_t time_ms)
{
    struct vt_book_lane *pegged = &book->lanes[1];
    struct vt_book_item item;
    struct vt_scan scan;

    *book = (struct vt_book){.store = store, .time_ms = time_ms, .side = side};
    vt_book_item_seek(market->number, book_number(VT_ORDER_LIMIT, side), 0, 0,
                      0, BOOK_PREFIX_LEN, &book->lanes[0].scan);
    vt_book_item_seek(market->number, book_number(VT_ORDER_PEGGED, side), 0, 0,
                      0, BOOK_PREFIX_LEN, &pegged->scan);
    scan = pegged->scan;
    if (vt_book_item_next(store, &scan, &item)) {
        book->rate =
            vt_rate_between(store, &market->base, &market->quote, time_ms);
        book->lacks_rate = vt_amount_is_zero(book->rate);
    }
    if (vt_amount_is_zero(book->rate)) {
        pegged->state = VT_LANE_ENDED;
    }
}

static int comes_first(enum vt_side side, const struct vt_offer *a,
                       const struct vt_offer *b)
{
    const int order = vt_amount_cmp(a->price, b->price);

    return order == 0 ? a->order.sequence < b->order.sequence
                      : (order > 0) == (side == VT_SIDE_BUY);
}

int vt_book_next(struct vt_book *book, struct vt_offer *out)
{
    struct vt_book_lane *best = NULL;

    for (struct vt_book_lane *lane = book->lanes; lane < book->lanes + 2;
         lane++) {
        read_head(book, lane);
        if (lane->state == VT_LANE_READ &&
            (best == NULL ||
             comes_first(book->side, &lane->head, &best->head))) {
            best = lane;
        }
    }
    if (best != NULL) {
        *out = best->head;
        best->state = VT_LANE_UNREAD;
    }
    return best != NULL;
}
