/* SPDX-License-Identifier: Apache-2.0
 *
 * rpc.c - tickers, depth, trades and quotes. They depend on the time
 * and on many entries, so no query of the schema can answer them.
 */
#include "api/methods/rpc_account.h"
#include "ledger/rules.h"
#include "modules/bank/bank.h"
#include "modules/exchange/exchange.h"

/* These run on the event loop, so each side is read only this far. */
#define ORDERS_READ_MAX 500u
#define HOUR_MS UINT64_C(3600000)

struct reader {
    struct vt_ledger_store store;
    struct vt_json_maker json;
    struct vt_describe d;
    int64_t time_ms;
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

static void open_reader(const struct vt_args *args, struct reader *r)
{
    const struct vt_chain_status *status = &args->snap->status;

    r->time_ms = vt_api_next_time_ms(args->snap);
    r->d = (struct vt_describe){
        .json = &r->json, .rules = status->rules, .state = args->snap->state};
    vt_store_init(&r->store, args->snap->state, status->chain_id.b);
}

static void end_answer(struct vt_call *call, const struct vt_args *args,
                       struct reader *r)
{
    vt_show_u64(&r->json, "height", args->snap->status.executed_height);
    if (r->store.failed != VT_OK) {
        r->json.failed = r->store.failed;
    }
    vt_store_fini(&r->store);
    vt_call_end(call, &r->json);
}

static void put_price(struct reader *r, const char *key, struct vt_amount price)
{
    if (vt_amount_is_zero(price)) {
        vt_json_put_null(&r->json, key);
    } else {
        vt_json_put_amount(&r->json, key, price, VT_PRICE_DECIMALS);
    }
}

/* Begins the answer with the market of the parameters, in either order. Returns
 * 0 after it has failed the call. */
static int begin_market(struct vt_call *call, const struct vt_args *args,
                        struct reader *r, struct vt_market *market)
{
    struct vt_asset asset;
    struct vt_hash a;
    struct vt_hash b;
    int is_ordered;

    if (!find_asset(call, args, args->base, &a, &asset) ||
        !find_asset(call, args, args->quote, &b, &asset)) {
        return 0;
    }
    is_ordered = vt_pair_is_good(&a, &b);
    if (vt_market_get(args->snap->state, is_ordered ? &a : &b,
                      is_ordered ? &b : &a, market) != VT_OK) {
        vt_call_fail(call, VT_RPC_NOT_FOUND,
                     "these assets have no market yet; the first limit order "
                     "creates it");
        return 0;
    }
    open_reader(args, r);
    vt_call_begin_object(call, &r->json);
    vt_json_open_object(&r->json, "market");
    vt_market_describe(&r->d, market);
    vt_json_close(&r->json);
    put_price(
        r, "rate",
        vt_rate_between(&r->store, &market->base, &market->quote, r->time_ms));
    return 1;
}

struct levels {
    struct vt_book book;
    struct vt_offer next;
    uint32_t reads_left;
    int has_next;
};

static void advance(struct levels *l)
{
    do {
        l->has_next = l->reads_left > 0 && vt_book_next(&l->book, &l->next);
        l->reads_left -= (uint32_t)l->has_next;
    } while (l->has_next && l->next.is_void);
}

static void open_levels(struct reader *r, const struct vt_market *market,
                        enum vt_side side, struct levels *l)
{
    vt_book_open(&l->book, &r->store, market, side, r->time_ms);
    l->reads_left = ORDERS_READ_MAX;
    advance(l);
}

static void put_levels(struct reader *r, const struct vt_market *market,
                       enum vt_side side, uint64_t count)
{
    struct levels l;

    vt_json_open_array(&r->json, side == VT_SIDE_BUY ? "bids" : "asks");
    for (open_levels(r, market, side, &l); l.has_next && count > 0; count--) {
        const struct vt_amount price = l.next.price;
        struct vt_amount quantity = {0, 0};
        uint32_t orders = 0;

        for (; l.has_next && vt_amount_cmp(l.next.price, price) == 0;
             advance(&l)) {
            quantity = vt_amount_add_or_max(quantity, l.next.order.quantity);
            orders++;
        }
        vt_json_open_object(&r->json, NULL);
        put_price(r, "price", price);
        vt_json_put_amount(&r->json, "quantity", quantity,
                           market->base_decimals);
        vt_json_put_u64(&r->json, "orders", orders);
        vt_json_close(&r->json);
    }
    vt_json_close(&r->json);
}

void vt_rpc_exchange_depth(struct vt_call *call, struct vt_args *args)
{
    struct vt_market market;
    struct reader r;

    if (begin_market(call, args, &r, &market)) {
        put_levels(&r, &market, VT_SIDE_BUY, args->page_size);
        put_levels(&r, &market, VT_SIDE_SELL, args->page_size);
        end_answer(call, args, &r);
    }
}

void vt_rpc_exchange_trades(struct vt_call *call, struct vt_args *args)
{
    struct vt_market market;
    struct vt_trade trade;
    struct reader r;

    if (!begin_market(call, args, &r, &market)) {
        return;
    }
    vt_json_open_array(&r.json, "trades");
    for (uint64_t i = 0;
         i < args->page_size && i < market.trades && i < VT_TRADES_KEPT; i++) {
        if (vt_trade_load(&r.store, market.number,
                          (uint32_t)((market.trades - i) % VT_TRADES_KEPT),
                          &trade)) {
            vt_json_open_object(&r.json, NULL);
            vt_trade_describe(&r.d, &trade);
            vt_json_close(&r.json);
        }
    }
    vt_json_close(&r.json);
    end_answer(call, args, &r);
}

static void put_day(struct reader *r, const struct vt_market *market)
{
    const uint64_t now_ms = (uint64_t)r->time_ms;
    struct vt_candle day = {.base_decimals = market->base_decimals,
                            .start_ms =
                                now_ms - now_ms % HOUR_MS - 23 * HOUR_MS};
    struct vt_candle hour;

    for (uint64_t start_ms = day.start_ms; start_ms <= now_ms;
         start_ms += HOUR_MS) {
        if (vt_candle_load(&r->store, market->number, 3600, ~start_ms, &hour)) {
            vt_candle_merge(&day, &hour);
        }
    }
    if (day.trades == 0) {
        vt_json_put_null(&r->json, "day");
        return;
    }
    vt_json_open_object(&r->json, "day");
    vt_candle_describe(&r->d, &day);
    vt_json_close(&r->json);
}

void vt_rpc_exchange_ticker(struct vt_call *call, struct vt_args *args)
{
    struct vt_market market;
    struct levels l;
    struct reader r;

    if (begin_market(call, args, &r, &market)) {
        open_levels(&r, &market, VT_SIDE_BUY, &l);
        put_price(&r, "bid", l.has_next ? l.next.price : vt_amount_u64(0));
        open_levels(&r, &market, VT_SIDE_SELL, &l);
        put_price(&r, "ask", l.has_next ? l.next.price : vt_amount_u64(0));
        put_day(&r, &market);
        end_answer(call, args, &r);
    }
}

static void put_legs(struct reader *r, const struct vt_route *route)
{
    vt_json_open_array(&r->json, "legs");
    for (uint32_t i = 0; i < route->leg_count; i++) {
        const struct vt_match *leg = &route->legs[i];

        vt_json_open_object(&r->json, NULL);
        vt_json_put_text(&r->json, "side",
                         leg->side == VT_SIDE_BUY ? "buy" : "sell");
        vt_json_put_text(&r->json, "base_symbol", leg->market.base_symbol);
        vt_json_put_text(&r->json, "quote_symbol", leg->market.quote_symbol);
        vt_json_put_amount(&r->json, "quantity", leg->quantity,
                           leg->market.base_decimals);
        vt_json_put_amount(&r->json, "total", leg->total,
                           leg->market.quote_decimals);
        vt_json_put_u64(&r->json, "orders", leg->count);
        vt_json_close(&r->json);
    }
    vt_json_close(&r->json);
}

void vt_rpc_exchange_quote(struct vt_call *call, struct vt_args *args)
{
    struct vt_asset wanted;
    struct vt_asset spent;
    struct vt_amount amount;
    struct vt_amount fair;
    struct vt_route route;
    struct vt_hash from;
    struct vt_hash to;
    struct reader r;
    uint32_t code;

    if (!find_asset(call, args, args->asset, &to, &wanted) ||
        !find_asset(call, args, args->pay_with, &from, &spent)) {
        return;
    }
    if (vt_amount_parse(args->units, 0, &amount, NULL) != VT_OK) {
        vt_call_fail_param(call, "units", "a string of digits",
                           "'units' is not a whole amount");
        return;
    }
    open_reader(args, &r);
    code = vt_route_find(&r.store, r.time_ms, &from, &to, amount, &route);
    vt_call_begin_object(call, &r.json);
    vt_json_put_text(&r.json, "code", vt_tx_code_name(code));
    vt_json_put_text(&r.json, "text", vt_tx_code_text(code));
    if (code == VT_TX_DONE) {
        vt_json_put_amount(&r.json, "cost", route.cost, spent.decimals);
        put_legs(&r, &route);
    }
    if (vt_market_total(&(struct vt_market){.base_decimals = wanted.decimals,
                                            .quote_decimals = spent.decimals},
                        amount,
                        vt_rate_between(&r.store, &to, &from, r.time_ms),
                        VT_ROUND_UP, &fair) &&
        !vt_amount_is_zero(fair)) {
        vt_json_put_amount(&r.json, "cost_at_rate", fair, spent.decimals);
    }
    end_answer(call, args, &r);
}
