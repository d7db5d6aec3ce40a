/* SPDX-License-Identifier: Apache-2.0
 *
 * model.c - the exchange in the model of the ledger simulation. It books the
 * trades that events report, and holds each to the terms that both sides
 * signed. tests/check_model.c checks which orders are matched.
 */
#include "modules/exchange/sim/model.h"

#include "modules/bank/sim/part.h"
#include "modules/contracts/sim/part.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

struct order *vt_order_model_find(struct vt_lsim_chain *c,
                                  const struct vt_address *owner, uint64_t id)
{
    struct order *orders = model_of(c)->orders;

    for (struct order *o = orders; o < orders + ORDERS_MAX; o++) {
        if (o->terms.quantity.lo == 0
                ? owner == NULL
                : owner != NULL && vt_address_eq(&o->owner, owner) &&
                      o->terms.id == id) {
            return o;
        }
    }
    return NULL;
}

int vt_total_compare(const struct vt_market *market, uint64_t total,
                     uint64_t quantity, struct vt_amount price)
{
    struct vt_amount scaled = vt_amount_u64(total);

    for (uint32_t i = market->quote_decimals;
         i < VT_PRICE_DECIMALS + market->base_decimals; i++) {
        (void)!vt_amount_mul_u64(scaled, 10, &scaled);
    }
    (void)!vt_amount_mul_u64(price, quantity, &price);
    return vt_amount_cmp(scaled, price);
}

/* A maker's limit holds for each trade, and a taker's for all of them so far.
 */
static void fill(struct vt_lsim_chain *c, struct order *o,
                 const struct trade *t, int buys)
{
    const int is_taker = buys == t->buys;
    const int excess = vt_total_compare(
        &t->market, t->total + (is_taker ? o->total : 0),
        t->quantity + (is_taker ? o->traded : 0), o->terms.price);

    if (!vt_hash_eq(&o->terms.base, &t->market.base) ||
        !vt_hash_eq(&o->terms.quote, &t->market.quote) ||
        (o->terms.side == VT_SIDE_BUY) != buys ||
        (o->terms.side == VT_SIDE_BUY ? excess > 0 : excess < 0) ||
        t->quantity > o->terms.quantity.lo) {
        vt_lsim_violation(c,
                          "beyond the signed limit: %s %s %" PRIu64
                          " %s for %" PRIu64 " %s on %s",
                          vt_lsim_account_name(c, &o->owner),
                          o->terms.side == VT_SIDE_BUY ? "bought" : "sold",
                          t->quantity, vt_lsim_asset_name(c, &t->market.base),
                          t->total, vt_lsim_asset_name(c, &t->market.quote),
                          c->name);
    }
    o->terms.quantity.lo -= t->quantity;
    o->traded += t->quantity;
    o->total += t->total;
}

/* A converted order sees the trade with base and quote exchanged. So does one
 * that rests, until the next check. */
static void fill_as_signed(struct vt_lsim_chain *c, struct order *o,
                           struct trade t, int is_taker)
{
    const struct trade seen = t;

    if (vt_hash_eq(&o->terms.base, &seen.market.quote)) {
        t.market =
            (struct vt_market){.base = seen.market.quote,
                               .quote = seen.market.base,
                               .base_decimals = seen.market.quote_decimals,
                               .quote_decimals = seen.market.base_decimals};
        t.quantity = seen.total;
        t.total = seen.quantity;
        t.buys = !seen.buys;
    }
    fill(c, o, &t, is_taker ? t.buys : !t.buys);
}

static void predict_trade(struct vt_lsim_chain *c, const struct trade *t)
{
    const struct vt_address *buyer = t->buys ? &t->taker : &t->maker;
    const struct vt_address *seller = t->buys ? &t->maker : &t->taker;
    struct order *resting = vt_order_model_find(c, &t->maker, t->order);

    if (vt_till_is_stopped(c, &t->maker)) {
        vt_lsim_violation(c,
                          "stopped contract traded: %" PRIu64
                          " %s left %s on %s, which is paused or retired",
                          t->quantity, vt_lsim_asset_name(c, &t->market.base),
                          vt_lsim_account_name(c, &t->maker), c->name);
    }
    /* Rule version 3 lets a payment to another account take own orders. */
    if (vt_address_eq(buyer, seller) &&
        (model_of(c)->taker != NULL || model_of(c)->converts_for_self ||
         vt_rules_version(c->rules) >= VT_RULES_NO_SELF_TRADE)) {
        vt_lsim_violation(c, "self-trade: %s on %s",
                          vt_lsim_account_name(c, buyer), c->name);
    }
    vt_lsim_book(c, seller, buyer, &t->market.base, t->quantity);
    vt_lsim_book(c, buyer, seller, &t->market.quote, t->total);
    /* Payments have no order. */
    if (model_of(c)->taker != NULL) {
        fill_as_signed(c, model_of(c)->taker, *t, 1);
    }
    if (resting != NULL) {
        fill_as_signed(c, resting, *t, 0);
    } else {
        vt_lsim_violation(
            c, "trade without an order: %s has no order %" PRIu64 " on %s",
            vt_lsim_account_name(c, &t->maker), t->order, c->name);
    }
}

static void check_limit(struct vt_lsim_chain *c, const struct vt_tx *tx,
                        const struct vt_tx_pay *p, uint64_t spent)
{
    if (spent > p->limit.amount.lo) {
        vt_lsim_violation(
            c, "beyond the limit of a payment: %s spent %" PRIu64 " on %s",
            vt_lsim_account_name(c, &tx->sender), spent, c->name);
    }
}

/* The trades must buy the whole amount, also for a payment to oneself. */
static void check_conversion(struct vt_lsim_chain *c,
                             const struct vt_lsim_outcome *o)
{
    struct model *m = model_of(c);
    const struct vt_tx_pay *p = &m->payment;
    struct vt_view events = vt_outcome_events(o);
    uint64_t spent = 0;
    uint64_t bought = 0;
    struct trade t;

    if (!m->has_payment || o->receipt == NULL) {
        return;
    }
    m->has_payment = 0;
    while (vt_events_take_trade(c, &events, &t)) {
        if (vt_hash_eq(t.buys ? &t.market.quote : &t.market.base,
                       &p->limit.asset)) {
            spent += t.buys ? t.total : t.quantity;
        }
        if (vt_hash_eq(t.buys ? &t.market.base : &t.market.quote, &p->asset)) {
            bought += t.buys ? t.quantity : t.total;
        }
    }
    check_limit(c, o->tx, p, spent);
    if (bought < p->amount.lo) {
        vt_lsim_violation(c,
                          "payment falls short: %s bought %" PRIu64
                          " of %" PRIu64 " %s on %s",
                          vt_lsim_account_name(c, &o->tx->sender), bought,
                          p->amount.lo, vt_lsim_asset_name(c, &p->asset),
                          c->name);
    }
}

void vt_lsim_predict_payment(struct vt_lsim_chain *c,
                             const struct vt_lsim_outcome *o,
                             const struct vt_tx_pay *p)
{
    const int converts = !vt_hash_eq(&p->limit.asset, &p->asset);
    struct model *m = model_of(c);

    if (converts) {
        m->payment = (struct vt_tx_pay){
            .asset = p->asset, .amount = p->amount, .limit = p->limit};
        m->has_payment = m->has_matched = 1;
        check_conversion(c, o);
    } else {
        check_limit(c, o->tx, p, p->amount.lo);
    }
    if (!converts || !vt_address_eq(&p->to, &o->tx->sender)) {
        (void)vt_lsim_pay(c, &o->tx->sender, &p->to, &p->asset, p->amount.lo);
    }
}

static void add_order(struct vt_lsim_chain *c, const struct vt_address *owner,
                      const struct vt_tx_order *p)
{
    const struct order order = {.owner = *owner, .terms = *p};
    struct model *m = model_of(c);

    forget(vt_order_model_find(c, owner, p->id));
    m->taker = vt_order_model_find(c, NULL, 0);
    if (m->taker != NULL) {
        *m->taker = order;
    }
}

/* Returns the next argument of a till's request, and moves *at behind it. */
static const char *take_argument(struct vt_lsim_chain *c, const char **at)
{
    const char *start = *at + strspn(*at, "',");
    const size_t len = strcspn(start, "',");

    *at = start + len;
    return vt_lsim_text(c, "%.*s", (int)len, start);
}

static struct vt_hash take_asset(struct vt_lsim_chain *c, const char **at)
{
    const char *text = take_argument(c, at);
    struct vt_hash id = {{0}};

    (void)vt_hex_decode(text, strlen(text), id.b, VT_HASH_LEN);
    return id;
}

/* Reads the order that the step `till-order` has asked a till to place. */
static void predict_call(struct vt_lsim_chain *c, const struct vt_tx_invoke *p)
{
    struct vt_tx_order terms = {.type = VT_ORDER_LIMIT};
    char input[512];
    const char *at;

    (void)snprintf(input, sizeof input, "%.*s", (int)p->input.len,
                   (const char *)p->input.ptr);
    at = strstr(input, "['order',");
    if (at == NULL) {
        return;
    }
    at += strlen("['order',");
    terms.id = strtoull(take_argument(c, &at), NULL, 10);
    (void)take_argument(c, &at);
    terms.side =
        strcmp(take_argument(c, &at), "buy") == 0 ? VT_SIDE_BUY : VT_SIDE_SELL;
    terms.base = take_asset(c, &at);
    terms.quote = take_asset(c, &at);
    (void)vt_amount_parse(take_argument(c, &at), 0, &terms.quantity, NULL);
    (void)vt_amount_parse(take_argument(c, &at), 0, &terms.price, NULL);
    add_order(c, &p->contract, &terms);
}

/* If a converted order was gone before the model could read its rest, the model
 * has it as signed, and so not in the units of a notice. */
static int may_be_converted(struct vt_lsim_chain *c, const struct order *o)
{
    struct vt_market market;

    return o != model_of(c)->taker &&
           (model_of(c)->has_new_terms ||
            vt_market_load(c->store, &o->terms.quote, &o->terms.base, &market));
}

/* A notice must name exactly what was left of an order. Whether it had expired,
 * or the rate had taken it beyond its limit, is left to check_rest. */
static void predict_notices(struct vt_lsim_chain *c, struct vt_view events)
{
    struct vt_run_event e;
    struct vt_address owner;

    while (vt_run_event_take(&events, &e)) {
        struct order *o;

        if ((!vt_event_is_named(c, &e, "OrderCut") &&
             !vt_event_is_named(c, &e, "OrderRemoved")) ||
            vt_address_parse(vt_event_field_text(c, e.data, "owner"), &owner,
                             NULL) != VT_OK) {
            continue;
        }
        o = vt_order_model_find(
            c, &owner,
            strtoull(vt_event_field_text(c, e.data, "order"), NULL, 10));
        if (o == NULL ||
            (!o->is_capped && !may_be_converted(c, o) &&
             o->terms.quantity.lo !=
                 strtoull(vt_event_field_text(c, e.data, "cancelled"), NULL,
                          10))) {
            vt_lsim_violation(c, "wrong notice: %.*s on %s", (int)e.data.len,
                              (const char *)e.data.ptr, c->name);
        }
        if (strcmp(vt_event_field_text(c, e.data, "reason"), "expired") != 0 &&
            strcmp(vt_event_field_text(c, e.data, "reason"), "beyond_limit") !=
                0) {
            forget(o);
        }
    }
}

/* The rest of a converted order waits in the market's direction. It must ask at
 * least the signed price, and be worth no more than what was left. */
static void adopt_converted_rest(struct vt_lsim_chain *c, struct order *o)
{
    const struct vt_amount one = vt_power_of_ten(VT_PRICE_DECIMALS);
    struct vt_tx_order *p = &o->terms;
    struct vt_open_order open;
    struct vt_market market;
    struct vt_amount product;
    uint64_t quantity;
    int buys;

    if (p->quantity.lo == 0 ||
        !vt_open_order_load(c->store, &o->owner, p->id, &open) ||
        !vt_hash_eq(&open.base, &p->quote)) {
        return;
    }
    buys = open.side == VT_SIDE_BUY;
    /* Later transactions of the block may have traded with it. */
    quantity = open.quantity.lo + open.filled.lo - o->total;
    vt_market_load(c->store, &open.base, &open.quote, &market);
    if (open.side == p->side ||
        !vt_amount_scale(open.price, p->price, one,
                         buys ? VT_ROUND_UP : VT_ROUND_DOWN, &product) ||
        vt_price_is_worse(open.side, product, one) ||
        vt_total_compare(&market, p->quantity.lo, quantity, open.price) < 0) {
        vt_lsim_violation(c, "wrong conversion: order %" PRIu64 " of %s on %s",
                          p->id, vt_lsim_account_name(c, &o->owner), c->name);
    }
    o->is_capped = p->type == VT_ORDER_PEGGED;
    if (o->is_capped) {
        return;
    }
    p->base = open.base;
    p->quote = open.quote;
    p->side = open.side;
    p->price = open.price;
    p->spread = open.spread;
    p->quantity = vt_amount_u64(quantity);
}

/* Only its issuer and the governors decide on the markets of an asset. */
static void predict_terms(struct vt_lsim_chain *c,
                          const struct vt_lsim_outcome *o)
{
    const struct vt_tx_market_set *p = o->payload;

    model_of(c)->has_new_terms = 1;
    if (vt_address_eq(&o->tx->sender, &c->actors[VT_DAVE]) &&
        !vt_address_eq(&o->tx->sender,
                       &vt_bank_sim_asset(c, &p->base)->issuer)) {
        vt_lsim_violation(c, "unauthorised: dave set a market's terms on %s",
                          c->name);
    }
}

/* An account that is stopped loses its orders in that asset. A clawback may
 * cancel them. */
static void predict_control(struct vt_lsim_chain *c,
                            const struct vt_address *owner,
                            const struct vt_hash *asset, int is_clawback)
{
    struct order *orders = model_of(c)->orders;

    for (struct order *o = orders; o < orders + ORDERS_MAX; o++) {
        if (!vt_address_eq(&o->owner, owner) ||
            (!vt_hash_eq(&o->terms.base, asset) &&
             !vt_hash_eq(&o->terms.quote, asset))) {
            continue;
        }
        if (is_clawback) {
            o->may_be_seized = 1;
        } else {
            forget(o);
        }
    }
}

static void on_stop(struct vt_lsim_chain *c, const struct vt_address *account,
                    const struct vt_hash *asset)
{
    predict_control(c, account, asset, 0);
}

/* An action is predicted before its compound transaction, which has the events.
 */
static void predict(struct vt_lsim_chain *c, const struct vt_lsim_outcome *o)
{
    struct model *m = model_of(c);
    struct vt_view events = vt_outcome_events(o);
    struct trade t;

    if (o->kind == VT_TX_ORDER) {
        add_order(c, &o->tx->sender, o->payload);
    } else if (o->kind == VT_TX_INVOKE) {
        predict_call(c, o->payload);
    } else if (o->kind == VT_TX_MARKET_SET) {
        predict_terms(c, o);
    } else if (o->kind == VT_TX_ORDER_CANCEL) {
        forget(vt_order_model_find(c, &o->tx->sender,
                                   *(const uint64_t *)o->payload));
    } else if (o->kind == VT_TX_PAY) {
        const struct vt_tx_pay *p = o->payload;

        m->converts_for_self = vt_address_eq(&p->to, &o->tx->sender);
        vt_lsim_predict_payment(c, o, p);
    } else if (o->kind == VT_TX_ASSET_CLAWBACK) {
        const struct vt_tx_asset_clawback *p = o->payload;

        predict_control(c, &p->holder, &p->asset, 1);
    }
    m->has_matched |= o->kind == VT_TX_ORDER || o->kind == VT_TX_INVOKE;
    m->has_rates |= o->kind == VT_TX_REPORT;
    m->has_new_rates |= o->kind == VT_TX_REPORT || o->kind == VT_TX_FEEDERS;
    if (o->kind == 0 || o->receipt == NULL) {
        return;
    }
    check_conversion(c, o);
    while (vt_events_take_trade(c, &events, &t)) {
        predict_trade(c, &t);
    }
    predict_notices(c, vt_outcome_events(o));
    if (m->taker != NULL) {
        adopt_converted_rest(c, m->taker);
    }
    m->taker = NULL;
    m->converts_for_self = 0;
}

const struct vt_lsim_part vt_exchange_sim = {.data_size = sizeof(struct model),
                                             .predict = predict,
                                             .on_stop = on_stop,
                                             .check = vt_order_model_check,
                                             .drain = vt_lsim_cancel_orders};
