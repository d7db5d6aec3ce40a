/* SPDX-License-Identifier: Apache-2.0
 *
 * rpc.c - tickers, depth, trades and quotes. They depend on the time
 * and on many entries, so they are computed.
 */
#include "api/methods/rpc_account.h"
#include "ledger/rules.h"
#include "modules/bank/bank.h"
#include "modules/exchange/exchange.h"

/* These run on the event loop, so each side is read only this far. */
#define ORDERS_READ_MAX 500u
#define HOUR_MS UINT64_C(3600000)

/* A market at the time of the next block. */
struct reader {
    struct vt_market market;
    struct vt_ledger_store *store;
    int64_t time_ms;
    uint32_t version;
};

/* Returns 0 after it has failed the call. */
static int find_asset(struct vt_call *call, const struct vt_args *args,
                      const char *name, struct vt_hash *id,
                      struct vt_asset *asset)
{
    struct vt_args named = *args;

    named.asset = name;
    return vt_api_find_asset(call, &named, args->snap->state, id, asset);
}

static void put_price(struct vt_answer *a, const char *key,
                      struct vt_amount price)
{
    if (vt_amount_is_zero(price)) {
        vt_json_put_null(&a->json, key);
    } else {
        vt_json_put_amount(&a->json, key, price, VT_PRICE_DECIMALS);
    }
}

/* Begins the answer with the market of the parameters, or else the opposite
 * one. Programs for rule version 2 take its direction for granted, so the other
 * one is given only to a caller who names it. Returns 0 after it has failed the
 * call. */
static int begin_market(struct vt_answer *a, const struct vt_args *args,
                        struct reader *r)
{
    struct vt_asset asset;
    struct vt_hash x;
    struct vt_hash y;

    if (!find_asset(a->call, args, args->base, &x, &asset) ||
        !find_asset(a->call, args, args->quote, &y, &asset)) {
        return 0;
    }
    if (vt_market_get(a->d.state, &x, &y, &r->market) != VT_OK &&
        vt_market_get(a->d.state, &y, &x, &r->market) != VT_OK) {
        vt_answer_fail(a, VT_RPC_NOT_FOUND,
                       "these assets have no market yet; the first limit order "
                       "creates it");
        return 0;
    }
    if (vt_pair_is_good(&x, &y) && !vt_hash_eq(&r->market.base, &x)) {
        vt_answer_fail(a, VT_RPC_NOT_FOUND,
                       "the market of these assets has the opposite direction, "
                       "so its prices are inverted; name the two assets in the "
                       "other order to read it, or give your order a price");
        return 0;
    }
    r->store = vt_answer_store(a);
    r->time_ms = vt_api_next_time_ms(args->snap);
    r->version = a->d.rules->version;
    VT_ANSWER_RECORD(a, "market", market, &r->market);
    put_price(a, "rate",
              vt_rate_between(r->store, &r->market.base, &r->market.quote,
                              r->time_ms));
    return 1;
}

struct levels {
    struct vt_book book;
    struct vt_offer next;
    uint32_t reads_left;
    int has_next, is_truncated;
};

static void advance(struct levels *l)
{
    do {
        const int has_more = vt_book_next(&l->book, &l->next);

        l->has_next = has_more && l->reads_left > 0;
        l->is_truncated = has_more != l->has_next || l->book.is_truncated[0] ||
                          l->book.is_truncated[1];
        l->reads_left -= (uint32_t)l->has_next;
    } while (l->has_next && l->next.void_reason != VT_NOT_CANCELLED);
}

static void open_levels(const struct reader *r, enum vt_side side,
                        struct levels *l)
{
    vt_book_open(&l->book, r->store, &r->market, side, r->time_ms, r->version);
    l->reads_left = ORDERS_READ_MAX;
    advance(l);
}

static void put_truncated(struct vt_answer *a, int is_truncated)
{
    if (is_truncated) {
        vt_json_put_bool(&a->json, "truncated", 1);
    }
}

/* Returns whether the side is truncated. */
static int put_levels(struct vt_answer *a, const struct reader *r,
                      enum vt_side side, uint64_t count)
{
    struct levels l;

    vt_json_open_array(&a->json, side == VT_SIDE_BUY ? "bids" : "asks");
    for (open_levels(r, side, &l); l.has_next && count > 0; count--) {
        const struct vt_amount price = l.next.price;
        struct vt_amount quantity = {0, 0};
        uint32_t orders = 0;

        for (; l.has_next && vt_amount_cmp(l.next.price, price) == 0;
             advance(&l)) {
            quantity = vt_amount_add_or_max(quantity, l.next.order.quantity);
            orders++;
        }
        vt_json_open_object(&a->json, NULL);
        put_price(a, "price", price);
        vt_json_put_amount(&a->json, "quantity", quantity,
                           r->market.base_decimals);
        vt_json_put_u64(&a->json, "orders", orders);
        vt_json_close(&a->json);
    }
    vt_json_close(&a->json);
    return l.is_truncated;
}

void vt_compute_exchange_depth(struct vt_answer *a, const struct vt_args *args)
{
    struct reader r;

    if (begin_market(a, args, &r)) {
        const int lacks_bids = put_levels(a, &r, VT_SIDE_BUY, args->page_size);
        const int lacks_asks = put_levels(a, &r, VT_SIDE_SELL, args->page_size);

        put_truncated(a, lacks_bids || lacks_asks);
    }
}

void vt_compute_exchange_trades(struct vt_answer *a, const struct vt_args *args)
{
    struct vt_trade trade;
    struct reader r;

    if (!begin_market(a, args, &r)) {
        return;
    }
    vt_json_open_array(&a->json, "trades");
    for (uint64_t i = 0;
         i < args->page_size && i < r.market.trades && i < VT_TRADES_KEPT;
         i++) {
        if (vt_trade_load(r.store, r.market.number,
                          (uint32_t)((r.market.trades - i) % VT_TRADES_KEPT),
                          &trade)) {
            VT_ANSWER_RECORD(a, NULL, trade, &trade);
        }
    }
    vt_json_close(&a->json);
}

static void put_day(struct vt_answer *a, const struct reader *r)
{
    const uint64_t now_ms = (uint64_t)r->time_ms;
    struct vt_candle day = {.base_decimals = r->market.base_decimals,
                            .start_ms =
                                now_ms - now_ms % HOUR_MS - 23 * HOUR_MS};
    struct vt_candle hour;

    for (uint64_t start_ms = day.start_ms; start_ms <= now_ms;
         start_ms += HOUR_MS) {
        if (vt_candle_load(r->store, r->market.number, 3600, ~start_ms,
                           &hour)) {
            vt_candle_merge(&day, &hour);
        }
    }
    if (day.trades == 0) {
        vt_json_put_null(&a->json, "day");
    } else {
        VT_ANSWER_RECORD(a, "day", candle, &day);
    }
}

void vt_compute_exchange_ticker(struct vt_answer *a, const struct vt_args *args)
{
    struct levels bids;
    struct levels asks;
    struct reader r;

    if (begin_market(a, args, &r)) {
        open_levels(&r, VT_SIDE_BUY, &bids);
        put_price(a, "bid", bids.has_next ? bids.next.price : vt_amount_u64(0));
        open_levels(&r, VT_SIDE_SELL, &asks);
        put_price(a, "ask", asks.has_next ? asks.next.price : vt_amount_u64(0));
        put_truncated(a, bids.is_truncated || asks.is_truncated);
        put_day(a, &r);
    }
}

static void put_legs(struct vt_answer *a, const struct vt_route *route)
{
    vt_json_open_array(&a->json, "legs");
    for (uint32_t i = 0; i < route->leg_count; i++) {
        const struct vt_match *leg = &route->legs[i];

        vt_json_open_object(&a->json, NULL);
        vt_json_put_text(&a->json, "side",
                         leg->side == VT_SIDE_BUY ? "buy" : "sell");
        vt_describe_symbol(&a->d, "base_symbol", leg->market.base_symbol,
                           leg->market.base);
        vt_describe_symbol(&a->d, "quote_symbol", leg->market.quote_symbol,
                           leg->market.quote);
        vt_json_put_amount(&a->json, "quantity", leg->quantity,
                           leg->market.base_decimals);
        vt_json_put_amount(&a->json, "total", leg->total,
                           leg->market.quote_decimals);
        vt_json_put_u64(&a->json, "orders", leg->count);
        vt_json_close(&a->json);
    }
    vt_json_close(&a->json);
}

static int has_market(struct vt_ledger_store *store, const struct vt_hash *a,
                      const struct vt_hash *b)
{
    struct vt_market market;

    return vt_market_load(store, a, b, &market) ||
           vt_market_load(store, b, a, &market);
}

static const char *explain_quote(struct vt_ledger_store *store, uint32_t code,
                                 const struct vt_hash *from,
                                 const struct vt_hash *to)
{
    return code != VT_TX_NO_LIQUIDITY || has_market(store, from, to) ||
                   (has_market(store, from, &vt_asset_token) &&
                    has_market(store, &vt_asset_token, to))
               ? vt_tx_code_text(code)
               : "these assets have no market, directly or through the token; "
                 "`vtchain exchange markets` lists those that exist";
}

void vt_compute_exchange_quote(struct vt_answer *a, const struct vt_args *args)
{
    const int64_t time_ms = vt_api_next_time_ms(args->snap);
    struct vt_ledger_store *store = vt_answer_store(a);
    struct vt_search search = {.store = store,
                               .time_ms = time_ms,
                               .version = a->d.rules->version,
                               .taker = args->caller,
                               .reads_max =
                                   UINT64_MAX}; /* Each market has a limit. */
    struct vt_asset wanted;
    struct vt_asset spent;
    struct vt_amount amount;
    struct vt_amount fair;
    struct vt_route route;
    struct vt_hash from;
    struct vt_hash to;
    uint32_t code;

    if (!find_asset(a->call, args, args->asset, &to, &wanted) ||
        !find_asset(a->call, args, args->pay_with, &from, &spent)) {
        return;
    }
    if (vt_amount_parse(args->units, 0, &amount, NULL) != VT_OK) {
        vt_call_fail_param(a->call, "units", "a string of digits",
                           "'units' is not a whole amount");
        return;
    }
    code = vt_route_find(&search, &from, &to, amount, &route);
    if (code != VT_TX_DONE && search.met_own) {
        search.takes_own = 1;
        code = vt_route_find(&search, &from, &to, amount, &route);
    }
    vt_json_put_text(&a->json, "code", vt_tx_code_name(code));
    vt_json_put_text(&a->json, "text", explain_quote(store, code, &from, &to));
    if (code == VT_TX_DONE && search.takes_own) {
        vt_json_put_bool(&a->json, "needs_own_orders", 1);
    }
    if (code == VT_TX_DONE) {
        vt_json_put_amount(&a->json, "cost", route.cost, spent.decimals);
        put_legs(a, &route);
    }
    if (vt_market_total(&(struct vt_market){.base_decimals = wanted.decimals,
                                            .quote_decimals = spent.decimals},
                        amount, vt_rate_between(store, &to, &from, time_ms),
                        VT_ROUND_UP, &fair) &&
        !vt_amount_is_zero(fair)) {
        vt_json_put_amount(&a->json, "cost_at_rate", fair, spent.decimals);
    }
}
