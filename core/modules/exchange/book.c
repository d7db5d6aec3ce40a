/* SPDX-License-Identifier: Apache-2.0
 *
 * book.c - keeps resting orders, and reads them in the order in which they
 * trade.
 */
#include "base/bytes.h"
#include "ledger/ending.h"
#include "ledger/timer.h"
#include "modules/bank/bank.h"
#include "modules/exchange/private.h"

_Static_assert(VT_VOID_READS_MAX > 2 * VT_SIZE_CLASSES,
               "the heads of the size classes must not use up the void reads");

#define MARKET_PREFIX_LEN 8u
#define BOOK_PREFIX_LEN 9u /* the market's number and the book's */
#define FIRST_SIZE_BOOK 16u

int vt_pair_is_good(const struct vt_hash *base, const struct vt_hash *quote)
{
    return !vt_hash_eq(base, &vt_asset_gas) &&
           (vt_hash_eq(quote, &vt_asset_gas) ||
            memcmp(quote, base, sizeof *base) < 0);
}

int vt_pair_may_open(const struct vt_hash *base, const struct vt_hash *quote)
{
    return vt_pair_is_good(base, quote) || !vt_asset_is_native(base);
}

struct vt_amount vt_market_divisor(const struct vt_market *market)
{
    return vt_power_of_ten(VT_PRICE_DECIMALS + market->base_decimals -
                           market->quote_decimals);
}

int vt_market_total(const struct vt_market *market, struct vt_amount quantity,
                    struct vt_amount price, enum vt_rounding rounding,
                    struct vt_amount *out)
{
    return vt_amount_scale(quantity, price, vt_market_divisor(market), rounding,
                           out);
}

int vt_market_quantity(const struct vt_market *market, struct vt_amount total,
                       struct vt_amount price, struct vt_amount *out)
{
    return vt_amount_scale(total, vt_market_divisor(market), price, VT_ROUND_UP,
                           out);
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

static uint32_t first_size_book(uint32_t side)
{
    return FIRST_SIZE_BOOK + (side == VT_SIDE_BUY ? 0 : 2 * VT_SIZE_CLASSES);
}

/* The size is that of the escrow, because only that costs its owner anything.
 * On each side, the limit orders come before the pegged ones. */
static uint8_t size_book_of(const struct vt_open_order *order)
{
    uint32_t size_class = order->escrow.hi == 0 ? 0 : 32;
    uint64_t rest = order->escrow.hi == 0 ? order->escrow.lo : order->escrow.hi;

    for (; rest >= 4 && size_class < VT_SIZE_CLASSES - 1; rest /= 4) {
        size_class++;
    }
    return (uint8_t)(first_size_book(order->side) + size_class +
                     (order->type == VT_ORDER_PEGGED ? VT_SIZE_CLASSES : 0));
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

static void add_item(struct vt_exec *x, const struct vt_open_order *order,
                     uint8_t book)
{
    const struct vt_amount rank = rank_of(order);

    vt_book_item_save(x->store, order->market, book, rank.hi, rank.lo,
                      order->sequence,
                      &(struct vt_book_item){order->owner, order->id});
}

static void delete_item(struct vt_exec *x, const struct vt_open_order *order,
                        uint8_t book)
{
    const struct vt_amount rank = rank_of(order);

    vt_book_item_delete(x->store, order->market, book, rank.hi, rank.lo,
                        order->sequence);
}

static int has_size_books(const struct vt_exec *x)
{
    return x->rules->version >= VT_RULES_MARKET_TERMS;
}

void vt_order_index(struct vt_exec *x, const struct vt_open_order *order,
                    struct vt_amount cap)
{
    struct vt_pegged_order known;
    struct vt_pegged_watch watch;

    add_item(x, order, size_book_of(order));
    if (order->type == VT_ORDER_PEGGED &&
        !vt_pegged_order_load(x->store, &order->owner, order->id, &known)) {
        vt_pegged_order_save(
            x->store, &order->owner, order->id,
            &(struct vt_pegged_order){order->owner, order->id, cap});
        vt_pegged_watch_load(x->store, &watch);
        watch.count++;
        vt_pegged_watch_save(x->store, &watch);
    }
}

static void remove_from_index(struct vt_exec *x,
                              const struct vt_open_order *order)
{
    struct vt_pegged_order known;
    struct vt_pegged_watch watch;

    delete_item(x, order, size_book_of(order));
    if (order->type == VT_ORDER_PEGGED &&
        vt_pegged_order_load(x->store, &order->owner, order->id, &known)) {
        vt_pegged_order_delete(x->store, &order->owner, order->id);
        vt_pegged_watch_load(x->store, &watch);
        watch.count--;
        vt_pegged_watch_save(x->store, &watch);
    }
}

void vt_order_open(struct vt_exec *x, struct vt_open_order *order,
                   struct vt_amount cap)
{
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
    add_item(x, order, book_number(order->type, order->side));
    if (has_size_books(x)) {
        vt_order_index(x, order, cap);
    }
}

void vt_order_update(struct vt_exec *x, const struct vt_open_order *before,
                     const struct vt_open_order *after)
{
    vt_open_order_save(x->store, &after->owner, after->id, after);
    if (has_size_books(x) && size_book_of(before) != size_book_of(after)) {
        delete_item(x, before, size_book_of(before));
        add_item(x, after, size_book_of(after));
    }
}

void vt_order_end(struct vt_exec *x, const struct vt_open_order *order,
                  struct vt_amount refund)
{
    if (order->expires_ms != 0) {
        vt_timer_cancel(x, order->expires_ms, order->timer);
    }
    vt_open_order_delete(x->store, &order->owner, order->id);
    delete_item(x, order, book_number(order->type, order->side));
    if (has_size_books(x)) {
        remove_from_index(x, order);
        vt_controlled_order_remove(x, order);
    }
    if (!vt_amount_is_zero(refund)) {
        /* The escrow and the balance are parts of one supply. */
        (void)vt_bank_credit(x, &order->owner, vt_order_escrow_asset(order),
                             refund, VT_CAUSE(ORDER_REFUND));
    }
}

void vt_order_close(struct vt_exec *x, const struct vt_open_order *order)
{
    vt_order_end(x, order, order->escrow);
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

struct vt_amount vt_pegged_price(struct vt_amount rate, enum vt_side side,
                                 uint32_t spread)
{
    const int buys = side == VT_SIDE_BUY;

    return vt_price_scale(rate,
                          vt_amount_u64(buys ? VT_BASIS_POINTS - spread
                                             : VT_BASIS_POINTS + spread),
                          vt_amount_u64(VT_BASIS_POINTS),
                          buys ? VT_ROUND_DOWN : VT_ROUND_UP);
}

static enum vt_cancel_reason void_reason_of(const struct vt_book *book,
                                            const struct vt_offer *offer)
{
    const struct vt_open_order *order = &offer->order;

    /* An expired order is still here if its timer waits behind many others. */
    if (order->expires_ms != 0 &&
        order->expires_ms <= (uint64_t)book->time_ms) {
        return VT_CANCEL_EXPIRED;
    }
    if (vt_address_is_stopped(book->version, book->store, &order->owner) ||
        vt_permissions_lacking(book->policy, book->store, book->time_ms,
                               &order->owner, VT_MAY_TRANSACT) != 0) {
        return VT_CANCEL_OWNER_STOPPED;
    }
    if (vt_amount_is_zero(offer->price) ||
        vt_price_is_worse(book->side, offer->price, order->price)) {
        return VT_CANCEL_BEYOND_LIMIT;
    }
    return vt_amount_is_zero(order->quantity) ||
                   vt_amount_cmp(order->quantity, book->minimum) < 0
               ? VT_CANCEL_BELOW_MINIMUM
               : VT_NOT_CANCELLED;
}

/* The quantity of a converted pegged order follows its price. */
static void apply_cap(const struct vt_book *book, struct vt_offer *offer)
{
    struct vt_open_order *order = &offer->order;
    struct vt_pegged_order pegged;
    struct vt_amount quantity;

    if (book->version < VT_RULES_MARKET_TERMS ||
        !vt_pegged_order_load(book->store, &order->owner, order->id, &pegged)) {
        return;
    }
    offer->cap = pegged.cap;
    if (!vt_amount_is_zero(offer->cap) && !vt_amount_is_zero(offer->price) &&
        vt_amount_scale(offer->cap, book->divisor, offer->price, VT_ROUND_DOWN,
                        &quantity)) {
        order->quantity = order->side == VT_SIDE_BUY
                              ? quantity
                              : vt_amount_smaller(quantity, order->escrow);
    }
}

/* Fills in the rest of an offer whose order is set. */
static void appraise(const struct vt_book *book, struct vt_offer *offer)
{
    offer->price = offer->order.price;
    offer->cap = vt_amount_u64(0);
    if (offer->order.type == VT_ORDER_PEGGED) {
        offer->price =
            vt_pegged_price(book->rate, book->side, offer->order.spread);
        apply_cap(book, offer);
    }
    offer->void_reason = void_reason_of(book, offer);
}

enum vt_cancel_reason vt_order_void_reason(struct vt_exec *x,
                                           const struct vt_market *market,
                                           const struct vt_open_order *order)
{
    struct vt_offer offer = {.order = *order};
    struct vt_book book;

    vt_book_open(&book, x->store, market, order->side, x->block.time_ms,
                 x->rules->version);
    book.policy = vt_policy_of(x);
    if (order->type == VT_ORDER_PEGGED && book.lacks_rate) {
        return VT_NOT_CANCELLED;
    }
    appraise(&book, &offer);
    return offer.void_reason;
}

void vt_book_read(struct vt_book *book, struct vt_book_lane *lane)
{
    struct vt_offer *head = &lane->head;
    struct vt_book_item item;
    int is_pegged;

    if (lane->state != VT_LANE_UNREAD) {
        return;
    }
    if (!vt_book_item_next(book->store, &lane->scan, &item) ||
        !vt_open_order_load(book->store, &item.owner, item.id, &head->order)) {
        lane->state = VT_LANE_ENDED;
        return;
    }
    lane->state = VT_LANE_READ;
    is_pegged = head->order.type == VT_ORDER_PEGGED;
    appraise(book, head);
    /* Rule version 2 stops matching long before this. */
    if (head->void_reason != VT_NOT_CANCELLED &&
        book->void_reads[is_pegged]++ >= book->void_reads_max) {
        book->is_truncated[is_pegged] = 1;
        lane->state = VT_LANE_ENDED;
    }
}

void vt_book_open(struct vt_book *book, struct vt_ledger_store *store,
                  const struct vt_market *market, enum vt_side side,
                  int64_t time_ms, uint32_t version)
{
    struct vt_book_lane *pegged = &book->lanes[1];
    struct vt_book_item item;
    struct vt_scan scan;

    *book = (struct vt_book){
        .store = store,
        .time_ms = time_ms,
        .version = version,
        .side = side,
        .divisor = vt_market_divisor(market),
        .void_reads_max = VT_VOID_READS_MAX,
        .minimum = vt_market_terms_in_force(store, version, market).minimum};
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

int vt_book_next_size(struct vt_book *book, const struct vt_market *market,
                      uint32_t *cursor, struct vt_book_lane *out)
{
    const uint32_t first = first_size_book(book->side);
    const uint32_t count =
        (vt_amount_is_zero(book->rate) ? 1 : 2) * VT_SIZE_CLASSES;

    if (*cursor >= count) {
        return 0;
    }
    out->state = VT_LANE_UNREAD;
    vt_book_item_seek(market->number, (uint8_t)(first + *cursor), 0, 0, 0,
                      MARKET_PREFIX_LEN, &out->scan);
    vt_book_read(book, out);
    if (out->state != VT_LANE_READ) {
        return 0;
    }
    out->scan.prefix_len = BOOK_PREFIX_LEN;
    *cursor = out->scan.key.bytes[MARKET_PREFIX_LEN] - first + 1;
    return *cursor <= count;
}

int vt_offer_comes_first(const struct vt_offer *a, const struct vt_offer *b)
{
    const int order = vt_amount_cmp(a->price, b->price);

    return order == 0 ? a->order.sequence < b->order.sequence
                      : (order > 0) == (a->order.side == VT_SIDE_BUY);
}

int vt_book_next(struct vt_book *book, struct vt_offer *out)
{
    struct vt_book_lane *best = NULL;

    for (struct vt_book_lane *lane = book->lanes; lane < book->lanes + 2;
         lane++) {
        vt_book_read(book, lane);
        if (lane->state == VT_LANE_READ &&
            (best == NULL || vt_offer_comes_first(&lane->head, &best->head))) {
            best = lane;
        }
    }
    if (best != NULL) {
        *out = best->head;
        best->state = VT_LANE_UNREAD;
    }
    return best != NULL;
}
