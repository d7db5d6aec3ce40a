/* SPDX-License-Identifier: Apache-2.0
 *
 * rpc.c - tickers, depth, trades and quotes. They depend on the time
 * and on many entries, so they are computed. It also describes a proposal of
 * terms.
 */
#include "api/methods/changes.h"
#include "api/methods/rpc_account.h"
#include "ledger/rules.h"
#include "modules/bank/bank.h"
#include "modules/bank/label.h"
#include "modules/exchange/private.h"

#include <stdio.h>

/* These run on the event loop, so each side is read only this far. */
#define ORDERS_READ_MAX 500u
#define HOUR_MS UINT64_C(3600000)

/* A market at the time of the next block. */
struct reader {
    struct vt_market market;
    struct vt_ledger_store *store;
    int64_t time_ms;
    uint32_t version;
    struct vt_policy policy;
    int is_inverted; /* The answer has the opposite direction. */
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

/* Rounding up keeps the inverse of a high price above zero. */
static struct vt_amount past_inverse(struct vt_amount price)
{
    return vt_amount_is_zero(price) ? price
                                    : vt_price_inverse(price, VT_SIDE_SELL);
}

static struct vt_amount total_or_max(const struct reader *r,
                                     struct vt_amount quantity,
                                     struct vt_amount price,
                                     enum vt_rounding rounding)
{
    return vt_market_total(&r->market, quantity, price, rounding, &quantity)
               ? quantity
               : (struct vt_amount){UINT64_MAX, UINT64_MAX};
}

/* It has no number, because the candles of that number are not inverted. */
static struct vt_market inverse_market(const struct vt_market *m)
{
    struct vt_market inverse = *m;

    inverse.number = 0;
    inverse.base = m->quote;
    inverse.quote = m->base;
    memcpy(inverse.base_symbol, m->quote_symbol, sizeof m->quote_symbol);
    memcpy(inverse.quote_symbol, m->base_symbol, sizeof m->base_symbol);
    inverse.base_decimals = m->quote_decimals;
    inverse.quote_decimals = m->base_decimals;
    inverse.last_price = past_inverse(m->last_price);
    return inverse;
}

static uint8_t shown_decimals(const struct reader *r)
{
    return r->is_inverted ? r->market.quote_decimals : r->market.base_decimals;
}

/* Begins the answer with the market of the parameters, or else the opposite
 * one. Programs for rule version 2 take its direction for granted, so a caller
 * who names that direction gets it. Returns 0 after it has failed the call. */
static int begin_market(struct vt_answer *a, const struct vt_args *args,
                        struct reader *r)
{
    struct vt_asset asset;
    struct vt_market shown;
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
    r->is_inverted =
        vt_pair_is_good(&x, &y) && !vt_hash_eq(&r->market.base, &x);
    shown = r->is_inverted ? inverse_market(&r->market) : r->market;
    r->store = vt_answer_store(a);
    r->time_ms = vt_api_next_time_ms(args->snap);
    r->version = a->d.rules->version;
    r->policy = (struct vt_policy){a->d.rules, args->snap->status.electorate};
    VT_ANSWER_RECORD(a, "market", market, &shown);
    if (r->is_inverted) {
        vt_json_put_bool(&a->json, "inverted", 1);
    }
    put_price(a, "rate",
              vt_rate_between(r->store, &shown.base, &shown.quote, r->time_ms));
    return 1;
}

struct levels {
    const struct reader *reader;
    enum vt_side side; /* in the answer */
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
    if (l->has_next && l->reader->is_inverted) {
        l->next.order.quantity = total_or_max(l->reader, l->next.order.quantity,
                                              l->next.price, VT_ROUND_DOWN);
        l->next.price = vt_price_inverse(l->next.price, l->side);
        l->has_next = !vt_amount_is_zero(l->next.price);
    }
}

static void open_levels(const struct reader *r, enum vt_side side,
                        struct levels *l)
{
    vt_book_open(&l->book, r->store, &r->market,
                 r->is_inverted ? vt_other_side(side) : side, r->time_ms,
                 r->version);
    l->book.policy = r->policy;
    l->reader = r;
    l->side = side;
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
        vt_json_put_amount(&a->json, "quantity", quantity, shown_decimals(r));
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

static void invert_trade(const struct reader *r, struct vt_trade *trade)
{
    trade->quantity =
        total_or_max(r, trade->quantity, trade->price,
                     trade->side == VT_SIDE_BUY ? VT_ROUND_UP : VT_ROUND_DOWN);
    trade->base_decimals = r->market.quote_decimals;
    trade->price = past_inverse(trade->price);
    trade->side = (uint8_t)vt_other_side(trade->side);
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
            if (r.is_inverted) {
                invert_trade(&r, &trade);
            }
            VT_ANSWER_RECORD(a, NULL, trade, &trade);
        }
    }
    vt_json_close(&a->json);
}

/* A candle keeps no total, so its volume is valued at its last price. */
static void invert_candle(const struct reader *r, struct vt_candle *candle)
{
    const struct vt_amount high = candle->high;

    candle->volume =
        total_or_max(r, candle->volume, candle->close, VT_ROUND_DOWN);
    candle->open = past_inverse(candle->open);
    candle->high = past_inverse(candle->low);
    candle->low = past_inverse(high);
    candle->close = past_inverse(candle->close);
}

static void put_day(struct vt_answer *a, const struct reader *r)
{
    const uint64_t now_ms = (uint64_t)r->time_ms;
    struct vt_candle day = {.base_decimals = shown_decimals(r),
                            .start_ms =
                                now_ms - now_ms % HOUR_MS - 23 * HOUR_MS};
    struct vt_candle hour;

    for (uint64_t start_ms = day.start_ms; start_ms <= now_ms;
         start_ms += HOUR_MS) {
        if (vt_candle_load(r->store, r->market.number, 3600, ~start_ms,
                           &hour)) {
            if (r->is_inverted) {
                invert_candle(r, &hour);
            }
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

static const char *explain_quote(const struct vt_search *search, uint32_t code,
                                 const struct vt_hash *from,
                                 const struct vt_hash *to)
{
    struct vt_ledger_store *store = search->store;

    if (code == VT_TX_NO_LIQUIDITY && search->met_own) {
        return "other accounts do not offer enough, and a payment cannot use "
               "your own orders; `vtchain exchange cancel` releases their "
               "funds";
    }
    return code != VT_TX_NO_LIQUIDITY || has_market(store, from, to) ||
                   (has_market(store, from, &vt_asset_token) &&
                    has_market(store, &vt_asset_token, to))
               ? vt_tx_code_text(code)
               : "these assets have no market, directly or through the token; "
                 "`vtchain exchange markets` lists those that exist";
}

/* The least that a payment can cost, with the fallback of vt_exchange_pay. */
static uint32_t find_cheapest(struct vt_search *search,
                              const struct vt_hash *from,
                              const struct vt_hash *to, struct vt_amount amount,
                              struct vt_route *out)
{
    uint32_t code = vt_route_find(search, from, to, amount, out);

    if (search->is_truncated) {
        struct vt_route other;

        search->is_thorough = 1;
        if (vt_route_find(search, from, to, amount, &other) == VT_TX_DONE &&
            (code != VT_TX_DONE || vt_amount_cmp(other.cost, out->cost) < 0)) {
            *out = other;
            code = VT_TX_DONE;
        }
        search->is_thorough = 0;
    }
    return code;
}

/* Without a conversion, the only cost is what a transfer of the token burns. */
static uint32_t find_direct(const struct vt_rules *rules,
                            const struct vt_hash *asset,
                            struct vt_amount amount, struct vt_route *out)
{
    out->leg_count = 0;
    out->cost = amount;
    return !vt_amount_is_zero(amount) &&
                   (!vt_hash_eq(asset, &vt_asset_token) ||
                    vt_economy_gross(rules, amount, &out->cost))
               ? VT_TX_DONE
               : VT_TX_BAD_AMOUNT;
}

void vt_compute_exchange_quote(struct vt_answer *a, const struct vt_args *args)
{
    const int64_t time_ms = vt_api_next_time_ms(args->snap);
    struct vt_ledger_store *store = vt_answer_store(a);
    struct vt_search search = {
        .store = store,
        .time_ms = time_ms,
        .version = a->d.rules->version,
        .policy = {a->d.rules, args->snap->status.electorate},
        .taker = args->caller,
        .reads_max = UINT64_MAX}; /* Each market has a limit. */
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
    code = vt_hash_eq(&from, &to)
               ? find_direct(a->d.rules, &to, amount, &route)
               : find_cheapest(&search, &from, &to, amount, &route);
    vt_json_put_text(&a->json, "code", vt_tx_code_name(code));
    vt_json_put_text(&a->json, "text",
                     explain_quote(&search, code, &from, &to));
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

/* ---- what market_set changes --------------------------------------------- */

struct shown_market {
    struct vt_reading pair, tick, minimum;
};

static struct vt_reading show_term(struct vt_amount amount, uint32_t decimals,
                                   const char *label)
{
    struct vt_reading reading = {.en = "none", .zh = "无"};

    if (!vt_amount_is_zero(amount)) {
        vt_amount_format(amount, decimals, reading.number);
        (void)snprintf(reading.en, sizeof reading.en, "%s", label);
        (void)snprintf(reading.zh, sizeof reading.zh, "%s", label);
    }
    return reading;
}

/* Returns false if the chain lacks one of the assets. */
static bool show_market(const struct vt_describe *d,
                        const struct vt_tx_market_set *p,
                        struct shown_market *out)
{
    struct vt_asset assets[2];
    struct vt_asset_label base;
    struct vt_asset_label quote;

    if (vt_asset_find(d->rules, d->state, &p->base, &assets[0]) != VT_OK ||
        vt_asset_find(d->rules, d->state, &p->quote, &assets[1]) != VT_OK) {
        return false;
    }
    vt_asset_label(d->rules, d->state, &p->base, &assets[0], &base);
    vt_asset_label(d->rules, d->state, &p->quote, &assets[1], &quote);
    *out = (struct shown_market){
        .tick = show_term(p->tick, 18, quote.text),
        .minimum = show_term(p->minimum, assets[0].decimals, base.text)};
    (void)snprintf(out->pair.en, sizeof out->pair.en, "%s at prices in %s",
                   base.text, quote.text);
    (void)snprintf(out->pair.zh, sizeof out->pair.zh, "%s（以 %s 计价）",
                   base.text, quote.text);
    return true;
}

/* Finds the terms of the pair's market, in whichever direction it has. */
static bool find_terms(struct vt_ledger_store *store,
                       const struct vt_tx_market_set *p,
                       struct vt_tx_market_set *out)
{
    struct vt_market_terms terms = {};
    struct vt_market market;

    if (!vt_market_load(store, &p->base, &p->quote, &market) &&
        !vt_market_load(store, &p->quote, &p->base, &market)) {
        return false;
    }
    vt_market_terms_load(store, &market.base, &market.quote, &terms);
    *out = (struct vt_tx_market_set){market.base, market.quote, terms.tick,
                                     terms.minimum};
    return true;
}

static void put_terms(const struct vt_proposed *proposed,
                      const struct shown_market *before,
                      const struct shown_market *after)
{
    const struct vt_parameter_change changes[] = {
        {"market.pair",
         {"Market", "市场"},
         before != nullptr ? &before->pair : nullptr,
         &after->pair},
        {"market.tick",
         {"Step between prices", "最小价格变动"},
         before != nullptr ? &before->tick : nullptr,
         &after->tick},
        {"market.minimum",
         {"Smallest order", "最小委托数量"},
         before != nullptr ? &before->minimum : nullptr,
         &after->minimum}};

    for (size_t i = 0; i < sizeof changes / sizeof *changes; i++) {
        proposed->put(proposed->ctx, &changes[i]);
    }
}

/* Orders come and go until the proposal passes, so this does not count them. */
static void put_cancelled(const struct vt_proposed *proposed,
                          struct vt_phrase which)
{
    static const struct vt_reading before = {.en = "open", .zh = "挂单中"};
    static const struct vt_reading after = {.en = "cancelled", .zh = "撤销"};

    proposed->put(proposed->ctx, &(struct vt_parameter_change){
                                     "market.orders", which, &before, &after});
}

vt_changes_describer vt_exchange_changes;

/* This follows vt_market_set_execute. */
void vt_exchange_changes(struct vt_proposed *proposed)
{
    struct vt_buf opposite = VT_BUF_INIT(VT_TX_MAX);
    struct vt_tx_market_set p;
    struct vt_tx_market_set now;
    struct shown_market before;
    struct shown_market after;

    if (proposed->tx.kind != VT_TX_MARKET_SET ||
        vt_tx_market_set_decode(proposed->tx.payload, &p) != VT_OK ||
        !show_market(proposed->d, &p, &after)) {
        return;
    }
    if (!find_terms(proposed->store, &p, &now) ||
        !show_market(proposed->d, &now, &before)) {
        put_terms(proposed, nullptr, &after);
        return;
    }
    put_terms(proposed, &before, &after);
    if (!vt_hash_eq(&now.base, &p.base)) {
        put_cancelled(proposed, (struct vt_phrase){"All orders of the market",
                                                   "该市场的全部委托"});
        (void)vt_tx_market_set_encode(&now, &opposite);
        proposed->ended_subject =
            vt_proposal_subject(VT_TX_MARKET_SET, vt_buf_view(&opposite));
    } else if (vt_amount_cmp(p.minimum, now.minimum) > 0) {
        put_cancelled(proposed, (struct vt_phrase){"Orders below the minimum",
                                                   "低于最小数量的委托"});
    }
    vt_buf_fini(&opposite);
}
