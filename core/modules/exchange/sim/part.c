/* SPDX-License-Identifier: Apache-2.0
 *
 * part.c - orders and payments in the ledger simulation.
 */
#include "modules/exchange/sim/part.h"

#include "modules/bank/bank.h"
#include "modules/contracts/sim/part.h"
#include "modules/exchange/sim/model.h"

#include <inttypes.h>

#define FIRST_SMALL_ID 100u
#define FIRST_VOID_ID 200u

/* A step's price is in smallest units for a smallest unit of the base. */
static struct vt_amount price_in(struct vt_lsim_chain *c,
                                 const struct vt_tx_order *p, const char *text)
{
    struct vt_asset base = {0};
    struct vt_asset quote = {0};
    struct vt_amount price = {0, 0};

    (void)vt_asset_find(c->rules, c->store->parent, &p->base, &base);
    (void)vt_asset_find(c->rules, c->store->parent, &p->quote, &quote);
    (void)vt_amount_parse(text, VT_PRICE_DECIMALS - 8, &price, NULL);
    (void)!vt_amount_mul_u64(
        price, vt_power_of_ten(8u + base.decimals - quote.decimals).lo, &price);
    return price;
}

/* The asset trades against the token, and the token against the gas asset. */
static struct vt_tx_order new_order(struct vt_lsim_chain *c, const char *price)
{
    struct vt_tx_order p = {.id = vt_lsim_number(c, "id"),
                            .type = VT_ORDER_LIMIT,
                            .side = vt_lsim_is(c, "side", "buy") ? VT_SIDE_BUY
                                                                 : VT_SIDE_SELL,
                            .base = vt_lsim_asset(c, "asset"),
                            .quote = vt_asset_token,
                            .quantity = vt_lsim_amount(c, "quantity")};

    if (vt_asset_is_native(&p.base)) {
        p.base = vt_asset_token;
        p.quote = vt_asset_gas;
    }
    p.price = price_in(c, &p, price);
    return p;
}

static void order(struct vt_lsim_chain *c)
{
    struct vt_tx_order p = new_order(c, vt_lsim_word(c, "price"));

    if (vt_lsim_is(c, "type", "market")) {
        p.type = VT_ORDER_MARKET;
    } else if (vt_lsim_is(c, "type", "expiring")) {
        p.expires_ms = vt_lsim_now_ms(c) + 2000;
    }
    (void)vt_lsim_offer(c, vt_lsim_user(c, "by"), VT_TX_ORDER, &p);
}

/* The governors give the market the other direction, in which orders like `p`
 * are converted. */
static void turn_market(struct vt_lsim_chain *c, const struct vt_tx_order *p)
{
    (void)vt_lsim_propose(
        c, VT_TX_MARKET_SET,
        &(struct vt_tx_market_set){.base = p->quote, .quote = p->base});
}

static void opposite_order(struct vt_lsim_chain *c)
{
    struct vt_tx_order p = new_order(c, "1");
    const struct vt_hash base = p.quote;

    turn_market(c, &p);
    p.quote = p.base;
    p.base = base;
    p.price = price_in(c, &p, vt_lsim_word(c, "price"));
    (void)vt_lsim_offer(c, vt_lsim_user(c, "by"), VT_TX_ORDER, &p);
}

static void set_market(struct vt_lsim_chain *c)
{
    const struct vt_tx_order pair = {.base = vt_lsim_asset(c, "asset"),
                                     .quote = vt_lsim_asset(c, "quote")};
    const struct vt_tx_market_set p = {
        .base = pair.base,
        .quote = pair.quote,
        .tick = price_in(c, &pair, vt_lsim_word(c, "tick")),
        .minimum = vt_amount_u64(vt_lsim_number(c, "minimum"))};

    if (vt_lsim_is(c, "by", "governors")) {
        (void)vt_lsim_propose(c, VT_TX_MARKET_SET, &p);
    } else {
        (void)vt_lsim_offer(c, vt_lsim_user(c, "by"), VT_TX_MARKET_SET, &p);
    }
}

static void pegged_order(struct vt_lsim_chain *c)
{
    struct vt_tx_order p =
        new_order(c, vt_lsim_is(c, "side", "buy") ? "3" : "1");

    p.type = VT_ORDER_PEGGED;
    p.spread = vt_lsim_number(c, "spread");
    (void)vt_lsim_offer(c, vt_lsim_user(c, "by"), VT_TX_ORDER, &p);
}

static void converted_pegged_order(struct vt_lsim_chain *c)
{
    const struct vt_tx_order p = new_order(c, "1");

    turn_market(c, &p);
    pegged_order(c);
}

/* Any live rate is beyond their limit, and they are more than a search reads
 * past. So many orders are slow to simulate, so a chain gets them once. */
static void void_orders(struct vt_lsim_chain *c)
{
    struct vt_tx_order p = new_order(c, "1000");

    if (model_of(c)->is_crowded) {
        return;
    }
    p.type = VT_ORDER_PEGGED;
    for (uint32_t i = 0; i <= VT_VOID_READS_MAX; i++) {
        p.id = FIRST_VOID_ID + i;
        vt_lsim_post(c, vt_lsim_user(c, "by"), VT_TX_ORDER, &p);
    }
    vt_lsim_settle(c);
}

static void small_orders(struct vt_lsim_chain *c)
{
    struct vt_tx_order p = new_order(c, "1");

    p.quantity = vt_amount_u64(1);
    for (uint32_t i = 0; i < vt_lsim_number(c, "count"); i++) {
        p.id = FIRST_SMALL_ID + i;
        vt_lsim_post(c, vt_lsim_user(c, "by"), VT_TX_ORDER, &p);
    }
    vt_lsim_settle(c);
}

static struct vt_tx_invoke call_ledger(struct vt_lsim_chain *c,
                                       struct vt_address till,
                                       const char *action)
{
    return vt_till_call(
        c, till,
        vt_lsim_text(c, VT_TILL_CALL "['%s',[%s]]",
                     vt_till_address_text(c, &vt_address_ledger), action));
}

/* The owner pays in first, with a margin for the burn, so that the till offers
 * no deposits. Returns 0 if that fails. */
static int fund_till(struct vt_lsim_chain *c, struct vt_address till,
                     const struct vt_tx_order *p, uint32_t count)
{
    const struct vt_tx_transfer funds = {
        .to = till,
        .asset = p->base,
        .amount = {p->quantity.lo * 2 * count, 0}};

    return vt_lsim_account_name(c, &till) != NULL &&
           vt_lsim_send(c, VT_BOB, VT_TX_TRANSFER, &funds) == VT_TX_DONE;
}

static struct vt_tx_invoke sale_of(struct vt_lsim_chain *c,
                                   struct vt_address till,
                                   const struct vt_tx_order *p)
{
    char price[64];

    vt_amount_format(p->price, 0, price);
    return call_ledger(
        c, till,
        vt_lsim_text(c,
                     "'order',%" PRIu64 ",'limit','sell','%s','%s','%" PRIu64
                     "','%s',0,0",
                     p->id, vt_till_asset_text(c, &p->base),
                     vt_till_asset_text(c, &p->quote), p->quantity.lo, price));
}

static void till_order(struct vt_lsim_chain *c)
{
    const struct vt_tx_order p = new_order(c, vt_lsim_word(c, "price"));
    const struct vt_address till = vt_till_of(c, VT_BOB);

    if (fund_till(c, till, &p, 1)) {
        const struct vt_tx_invoke call = sale_of(c, till, &p);

        (void)vt_lsim_offer(c, VT_BOB, VT_TX_INVOKE, &call);
    }
}

/* A pause cancels only some of so many orders at once. */
static void pause_with_orders(struct vt_lsim_chain *c)
{
    const uint32_t count = VT_CANCELS_AT_ONCE + 2;
    struct vt_tx_order p = new_order(c, vt_lsim_word(c, "price"));
    struct vt_tx_manage act = {.act = VT_MANAGE_PAUSE,
                               .contract = vt_till_of(c, VT_BOB)};

    if (!fund_till(c, act.contract, &p, count)) {
        return;
    }
    for (uint32_t i = 0; i < count; i++, p.id++) {
        const struct vt_tx_invoke call = sale_of(c, act.contract, &p);

        vt_lsim_post(c, VT_BOB, VT_TX_INVOKE, &call);
    }
    vt_lsim_settle(c);
    (void)vt_lsim_send(c, VT_BOB, VT_TX_MANAGE, &act);
    act.act = VT_MANAGE_RESUME;
    (void)vt_lsim_send(c, VT_BOB, VT_TX_MANAGE, &act);
}

/* Cancels the user's open order with the lowest id, or one that is not there.
 */
static void cancel(struct vt_lsim_chain *c)
{
    const struct vt_address owner = vt_lsim_address(c, "by");
    struct vt_open_order first = {0};
    struct vt_scan scan;

    vt_open_order_seek(&owner, 0, sizeof owner, &scan);
    (void)vt_open_order_next(c->store, &scan, &first);
    (void)vt_lsim_offer(c, vt_lsim_user(c, "by"), VT_TX_ORDER_CANCEL,
                        &first.id);
}

static void pay(struct vt_lsim_chain *c)
{
    const struct vt_tx_pay p = {
        .to = vt_lsim_address(c, "to"),
        .asset = vt_lsim_asset(c, "asset"),
        .amount = vt_lsim_amount(c, "amount"),
        .limit = {vt_lsim_asset(c, "with"), vt_lsim_amount(c, "limit")}};

    (void)vt_lsim_offer(c, vt_lsim_user(c, "by"), VT_TX_PAY, &p);
}

#define ID "id:0|1|2|3|4|5|6|7|8|9|10|11|12|13|14|15"
#define ORDER "by:user " ID " side:buy|sell asset:asset quantity:amount"
const struct vt_lsim_generator vt_order_generators[] = {
    {"order", ORDER " price:1|2|3 type:limit|limit|limit|expiring|market",
     .run = order},
    {"fractional-order", ORDER " price:0.0333|1.5|1.5 type:limit|limit|market",
     .run = order, .rarity = 1},
    {"opposite-order", ORDER " price:0.5|1|1.5", .run = opposite_order,
     .rarity = 2},
    {"pegged-order", ORDER " spread:0|100", .run = pegged_order, .rarity = 1},
    {"converted-pegged-order", ORDER " spread:0|100",
     .run = converted_pegged_order, .rarity = 3},
    {"void-orders", "by:user id:0 side:sell asset:asset quantity:1|5",
     .run = void_orders, .rarity = 20},
    {"small-orders", "by:user side:buy|sell asset:asset count:5|33",
     .run = small_orders, .rarity = 5},
    {"till-order", ID " asset:asset quantity:amount price:1|1.5|2",
     .run = till_order, .rarity = 1},
    {"pause-with-orders", "id:1000 asset:asset quantity:100 price:2",
     .run = pause_with_orders, .rarity = 20},
    {0}};
const struct vt_lsim_generator vt_order_cancel_generators[] = {
    {"cancel-order", "by:user", .run = cancel, .rarity = 1}, {0}};
const struct vt_lsim_generator vt_market_set_generators[] = {
    {"set-market",
     "by:alice|bob|dave|governors asset:asset quote:asset tick:0|0.5|1 "
     "minimum:0|5|50",
     .run = set_market, .rarity = 1},
    {0}};
const struct vt_lsim_generator vt_pay_generators[] = {
    {"pay",
     "by:user to:user asset:asset amount:1|7|90 with:asset limit:20|5000",
     .run = pay},
    {0}};

void vt_lsim_cancel_orders(struct vt_lsim_chain *c)
{
    struct vt_open_order o;
    struct vt_scan scan;

    vt_open_order_seek(&vt_address_black_hole, 0, 0, &scan);
    while (vt_open_order_next(c->store, &scan, &o)) {
        const uint32_t user =
            vt_address_find(c->actors, VT_LSIM_USERS, &o.owner);

        if (user != UINT32_MAX) {
            vt_lsim_post(c, (enum vt_lsim_actor)user, VT_TX_ORDER_CANCEL,
                         &o.id);
        } else {
            const struct vt_tx_invoke call = call_ledger(
                c, o.owner, vt_lsim_text(c, "'order_cancel',%" PRIu64, o.id));

            vt_lsim_post(c, VT_BOB, VT_TX_INVOKE, &call);
        }
        /* Posting may wait, which ends the scan. */
        vt_open_order_seek(&o.owner, o.id + 1, 0, &scan);
    }
}
