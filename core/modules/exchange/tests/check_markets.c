/* SPDX-License-Identifier: Apache-2.0
 *
 * check_markets.c - the exchange under rule version 3: limits after rounding,
 * the terms of markets, obstacles in the book, and the upgrade from version 2.
 */
#include "base/bytes.h"
#include "base/rng.h"
#include "base/status.h"
#include "ledger/rules.h"
#include "ledger/rules_change.h"
#include "modules/bank/bank.h"
#include "modules/contracts/contracts.h"
#include "modules/exchange/tests/orders.h"

#include <stdlib.h>

/* ---- limits -------------------------------------------------------------- */

/* 60 at 0.033333333 are worth 1.99999998, which version 2 rounds to 1. */
START_TEST(a_taker_keeps_its_limit_after_rounding)
{
    start(2);
    offer(1, VT_SIDE_BUY, 300, "0.033333333");
    offer(TAKER, VT_SIDE_SELL, 60, "0.033333333");
    ck_assert_uint_eq(balance(TAKER, &low), FUNDS + 1);
    box.rules->version = 3;
    ck_assert_uint_eq(try_order(TAKER, VT_SIDE_SELL, 60, "0.033333333"),
                      VT_TX_ORDER_ROUNDING);
    offer(TAKER, VT_SIDE_SELL, 60, "0.032");
    ck_assert_uint_eq(result, 31);
    ck_assert_uint_eq(balance(TAKER, &low), FUNDS + 2);
    EXPECT_EVENT(
        "\"filled\":\"31\",\"cancelled\":\"29\",\"reason\":\"rounding\"");
    end();
}
END_TEST

START_TEST(a_tiny_remainder_gives_way_to_a_larger_order)
{
    uint64_t bid;
    uint64_t ask;

    start(3);
    bid = offer(1, VT_SIDE_BUY, 19, "1.5");
    ask = offer(TAKER, VT_SIDE_SELL, 604, "1.5");
    ck_assert_uint_eq(result, 18);
    EXPECT_EVENT("\"cancelled\":\"1\",\"reason\":\"rounding\"");
    ck_assert_uint_eq(left_of(1, bid), 0);
    ck_assert_uint_eq(left_of(TAKER, ask), 586);
    ck_assert_uint_eq(balance(1, &low), FUNDS - 27);
    end();
}
END_TEST

START_TEST(nobody_cancels_a_large_order_by_rounding)
{
    uint64_t ask;

    start(3);
    ask = offer(1, VT_SIDE_SELL, 5000, "1.0000001");
    ck_assert_uint_eq(try_order(TAKER, VT_SIDE_BUY, 9000, "1.0000001"),
                      VT_TX_ORDER_ROUNDING);
    ck_assert_uint_eq(left_of(1, ask), 5000);
    offer(TAKER, VT_SIDE_BUY, 5000, "1.001");
    ck_assert_uint_eq(balance(TAKER, &low), FUNDS - 5001);
    end();
}
END_TEST

/* Prices are in thousandths. */
START_TEST(random_orders_keep_their_limits_and_account_for_every_unit)
{
    uint32_t cuts = 0;
    uint64_t traded = 0;
    struct vt_rng rng;

    start(3);
    vt_rng_init(&rng, 1);
    for (uint32_t step = 0; step < 1500; step++) {
        const uint32_t who = 1 + (uint32_t)vt_rng_below(&rng, 4);
        const int buys = vt_rng_chance(&rng, 1, 2);
        const uint64_t price = 600 + vt_rng_below(&rng, 100);
        const char *cut;
        struct vt_tx_order p = order_of(
            buys ? VT_SIDE_BUY : VT_SIDE_SELL,
            2 + vt_rng_below(&rng, vt_rng_chance(&rng, 1, 9) ? 9000 : 40), "1");
        uint64_t total = 0;
        uint32_t code;

        p.price = vt_amount_u64(price * UINT64_C(1000000000000000));
        code = send_record(who, VT_TX_ORDER, &p);
        if (code != VT_TX_DONE) {
            ck_assert_uint_eq(code, VT_TX_ORDER_ROUNDING);
            continue;
        }
        for (const char *at = events; (at = strstr(at, "\"total\":\""));) {
            at += strlen("\"total\":\"");
            total += strtoull(at, NULL, 10);
        }
        ck_assert(buys ? total * 1000 <= result * price
                       : total * 1000 >= result * price);
        cut = strstr(events, "OrderCut");
        cut = cut == NULL ? "0"
                          : strstr(cut, "cancelled") + strlen("cancelled\":\"");
        ck_assert_uint_eq(result + left_of(who, p.id) + strtoull(cut, NULL, 10),
                          p.quantity.lo);
        cuts += cut[0] != '0';
        traded += result;
    }
    ck_assert_msg(cuts > 10 && traded > 10000, "only %u cuts", cuts);
    end();
}
END_TEST

/* ---- obstacles ----------------------------------------------------------- */

START_TEST(no_number_of_small_orders_hides_a_large_one)
{
    const int buys = _i == 0;
    const enum vt_side makers = buys ? VT_SIDE_SELL : VT_SIDE_BUY;

    start(3);
    flood(1, order_of(makers, 1, buys ? "2" : "4"), VT_ORDER_READS_MAX + 200);
    offer(2, makers, 100000, "3");
    /* 24 small orders trade first, each for a unit less than the large one. */
    ck_assert_uint_eq(buys ? pay(1000, &high, 3000) : pay(3000, &low, 1000),
                      VT_TX_DONE);
    ck_assert_uint_eq(result, buys ? 3000 - 24 : 1000 - 8);
    offer(TAKER, buys ? VT_SIDE_BUY : VT_SIDE_SELL, 1000, "3");
    ck_assert_uint_eq(result, 1000);
    end();
}
END_TEST

/* In the second case, one of 64 leads the size class of the orders of 100. */
START_TEST(small_orders_use_up_none_of_the_trades_that_a_payment_needs)
{
    start(3);
    flood(1, order_of(VT_SIDE_SELL, 1, "2"), _i == 0 ? 40 : VT_ORDER_READS_MAX);
    flood(1, order_of(VT_SIDE_SELL, 64, "2"), (uint32_t)_i);
    flood(2, order_of(VT_SIDE_SELL, 100, "3"), VT_MATCHES_MAX);
    offer(3, VT_SIDE_SELL, 3200, "300");
    ck_assert_uint_eq(pay(3200, &high, FUNDS), VT_TX_DONE);
    ck_assert_uint_eq(result, 9600);
    end();
}
END_TEST

/* Its owner's bids keep the sweep from indexing the good order in time. */
START_TEST(a_dear_order_hides_none_from_version_2)
{
    struct vt_tx_order p;

    start(2);
    flood(2, order_of(VT_SIDE_BUY, 1, "1"), 2 * VT_SWEEP_PER_BLOCK);
    p = order_of(VT_SIDE_SELL, 5000, "3");
    p.id = UINT64_MAX;
    ck_assert_uint_eq(send_record(2, VT_TX_ORDER, &p), VT_TX_DONE);
    box.rules->version = 3;
    flood(1, order_of(VT_SIDE_SELL, 1, "2"), VT_MATCHES_MAX);
    offer(1, VT_SIDE_SELL, 1000, "300");
    ck_assert_uint_eq(pay(1000, &high, FUNDS), VT_TX_DONE);
    ck_assert_uint_eq(result, 3000);
    end();
}
END_TEST

/* The search may read less than the route through the token would take. */
START_TEST(small_orders_in_other_markets_block_no_quote)
{
    struct vt_tx_order p;
    struct vt_search search = {.version = 3, .reads_max = VT_ORDER_READS_MAX};
    struct vt_ledger_store store;
    struct vt_route route;

    start(3);
    p = order_of(VT_SIDE_SELL, 1, "1.01");
    p.quote = *TOKEN;
    flood(1, p, VT_ORDER_READS_MAX);
    offer(2, VT_SIDE_SELL, 1000, "3");
    vt_store_init(&store, box.state, (const uint8_t[16]){0});
    search.store = &store;
    ck_assert_uint_eq(
        vt_route_find(&search, &low, &high, vt_amount_u64(1000), &route),
        VT_TX_DONE);
    ck_assert_uint_eq(route.cost.lo, 3000);
    vt_store_fini(&store);
    end();
}
END_TEST

/* In the second case, the good order is pegged, and a limit order is dear. */
START_TEST(void_orders_hide_only_orders_of_their_own_type_and_size)
{
    struct vt_tx_order p;

    start(3);
    p = order_of(VT_SIDE_SELL, _i == 0 ? 1000 : 1, "50");
    p.type = VT_ORDER_PEGGED;
    flood(1, p, VT_ORDER_READS_MAX + 1);
    offer(2, VT_SIDE_SELL, 1000, _i == 0 ? "4" : "40");
    if (_i == 1) {
        p.quantity = vt_amount_u64(1000);
        p.price = price_of("1");
        ck_assert_uint_eq(send_record(3, VT_TX_ORDER, &p), VT_TX_DONE);
    }
    report(&low, "1");
    report(&high, "3");
    ck_assert_uint_eq(pay(1000, &high, FUNDS), VT_TX_DONE);
    ck_assert_uint_eq(result, _i == 0 ? 4000 : 3000);
    end();
}
END_TEST

/* They ask for at least 50, and are void once the rate is 3. */
static void flood_with_void_orders(uint32_t count)
{
    struct vt_tx_order p = order_of(VT_SIDE_SELL, 1000, "50");

    p.type = VT_ORDER_PEGGED;
    flood(1, p, count);
    p.price = price_of("1");
    p.spread = 100;
    ck_assert_uint_eq(send_record(2, VT_TX_ORDER, &p), VT_TX_DONE);
    report(&low, "1");
    report(&high, "3");
}

/* In the second case, a dear limit order is not hidden. */
START_TEST(large_void_orders_keep_no_payment_from_good_ones)
{
    start(3);
    if (_i == 1) {
        offer(3, VT_SIDE_SELL, 1000, "40");
    }
    flood_with_void_orders(1000);
    ck_assert_uint_eq(pay(1000, &high, 3030), VT_TX_DONE);
    ck_assert_uint_eq(result, 3030);
    end();
}
END_TEST

/* They are more than a payment reads. */
START_TEST(a_crowd_of_void_orders_leaves_the_book)
{
    const uint32_t count = 3600;

    start(3);
    flood_with_void_orders(count);
    ck_assert_uint_ge(FUNDS - balance(1, &high),
                      UINT64_C(1000) * (count - VT_SWEEP_PER_BLOCK));
    idle();
    ck_assert_uint_le(FUNDS - balance(1, &high),
                      UINT64_C(1000) * VT_VOID_READS_MAX);
    ck_assert_uint_eq(pay(1000, &high, 3030), VT_TX_DONE);
    end();
}
END_TEST

START_TEST(a_few_pegged_orders_outlast_a_rate_beyond_their_limit)
{
    start(3);
    flood_with_void_orders(5);
    ck_assert_uint_eq(set_terms(0, &high, &low, "0", 1), VT_TX_DONE);
    report(&high, "50");
    ck_assert_uint_eq(pay(1000, &high, 50000), VT_TX_DONE);
    end();
}
END_TEST

static uint64_t reads_of_payment(void)
{
    struct vt_search search = {.version = 3, .reads_max = UINT64_MAX};
    struct vt_ledger_store store;
    struct vt_route route;

    vt_store_init(&store, box.state, (const uint8_t[16]){0});
    search.store = &store;
    ck_assert_uint_eq(
        vt_route_find(&search, &low, &high, vt_amount_u64(1000), &route),
        VT_TX_DONE);
    ck_assert_uint_le(route.cost.lo, 3000);
    vt_store_fini(&store);
    return search.reads;
}

/* In the second case, rounding makes the dust dearer than the good order. */
START_TEST(more_dust_costs_a_payment_no_more_gas)
{
    const char *price = _i == 0 ? "2" : "2.01";
    uint64_t reads;

    start(3);
    offer(2, VT_SIDE_SELL, 1000, _i == 0 ? "3" : "2.5");
    flood(1, order_of(VT_SIDE_SELL, 1, price), 40);
    reads = reads_of_payment();
    flood(1, order_of(VT_SIDE_SELL, 1, price), VT_ORDER_READS_MAX);
    ck_assert_uint_eq(reads_of_payment(), reads);
    end();
}
END_TEST

START_TEST(the_upgrade_indexes_all_orders_by_size)
{
    start(2);
    flood(1, order_of(VT_SIDE_SELL, 1, "2"), VT_ORDER_READS_MAX + 100);
    offer(2, VT_SIDE_SELL, 1000, "3");
    box.rules->version = 3;
    report(&low, "1");
    idle();
    ck_assert_uint_lt(reads_of_payment(), 100);
    end();
}
END_TEST

/* The ticker and the depth read 500 orders in this way. */
START_TEST(a_reader_gets_past_void_orders_and_learns_that_it_missed_some)
{
    struct vt_ledger_store store;
    struct vt_tx_order p;
    struct vt_market market;
    struct vt_offer next;
    struct vt_book book;
    uint32_t reads = 0;

    start(3);
    p = order_of(VT_SIDE_SELL, 1, "50");
    p.type = VT_ORDER_PEGGED;
    flood(1, p, 500);
    offer(2, VT_SIDE_SELL, 1000, "4");
    report(&low, "1");
    report(&high, "3");
    vt_store_init(&store, box.state, (const uint8_t[16]){0});
    ck_assert(vt_market_load(&store, &high, &low, &market));
    vt_book_open(&book, &store, &market, VT_SIDE_SELL, (int64_t)now_ms(), 3);
    while (vt_book_next(&book, &next) && next.void_reason != VT_NOT_CANCELLED) {
        reads++;
    }
    ck_assert_uint_eq(next.order.quantity.lo, 1000);
    ck_assert_uint_lt(reads, 500);
    ck_assert(book.is_truncated[1]);
    vt_store_fini(&store);
    end();
}
END_TEST

/* Release 0.2.0 allows this, and its SDK scenario does it. */
START_TEST(a_payment_to_another_account_falls_back_on_own_orders)
{
    struct vt_tx_pay conversion = {.amount = vt_amount_u64(10)};
    uint64_t own;

    start(3);
    own = offer(TAKER, VT_SIDE_SELL, 50, "2");
    ck_assert_uint_eq(pay(10, &high, 20), VT_TX_DONE);
    offer(1, VT_SIDE_SELL, 30, "3");
    ck_assert_uint_eq(pay(10, &high, 20), VT_TX_DONE);
    ck_assert_uint_eq(left_of(TAKER, own), 30);
    ck_assert_uint_eq(balance(MERCHANT, &high), 20);
    ck_assert_uint_eq(balance(TAKER, &low), FUNDS);
    conversion.to = box.people[TAKER];
    conversion.asset = high;
    conversion.limit = (struct vt_pay_limit){low, vt_amount_u64(20)};
    ck_assert_uint_eq(send_record(TAKER, VT_TX_PAY, &conversion),
                      VT_TX_OVER_LIMIT);
    end();
}
END_TEST

START_TEST(the_rounding_of_small_orders_makes_no_payment_dearer)
{
    start(3);
    flood(1, order_of(VT_SIDE_SELL, 1, "1.01"), 40);
    offer(2, VT_SIDE_SELL, 1000, "1.1");
    ck_assert_uint_eq(pay(10, &high, 11), VT_TX_DONE);
    end();
}
END_TEST

/* These bid for much, but at a limit so low that they hold next to nothing. */
START_TEST(void_pegged_orders_hide_nothing)
{
    struct vt_tx_order p;

    start(3);
    p = order_of(VT_SIDE_BUY, 100000, "0.00001");
    p.type = VT_ORDER_PEGGED;
    flood(1, p, _i == 0 ? 40 : VT_ORDER_READS_MAX + 200);
    offer(2, VT_SIDE_BUY, 100000, "3");
    report(&low, "1");
    report(&high, "4");
    ck_assert_uint_eq(pay(3000, &low, 1000), VT_TX_DONE);
    if (_i == 0) {
        EXPECT_EVENT("\"cancelled\":\"100000\",\"reason\":\"beyond_limit\"");
        ck_assert_uint_eq(balance(1, &low), FUNDS - 40 + VT_REMOVALS_MAX);
    }
    end();
}
END_TEST

START_TEST(expired_orders_that_wait_for_their_timers_hide_nothing)
{
    struct vt_tx_order p;

    start(3);
    p = order_of(VT_SIDE_SELL, 1000, "2");
    p.expires_ms = now_ms() + 1000;
    flood(1, p, 100);
    offer(2, VT_SIDE_SELL, 1000, "3");
    box.gap_ms = 2000;
    ck_assert_uint_eq(pay(1000, &high, 3000), VT_TX_DONE);
    EXPECT_EVENT("\"reason\":\"expired\"");
    end();
}
END_TEST

START_TEST(an_account_does_not_trade_with_itself)
{
    uint64_t own;
    uint64_t bid;

    start(3);
    own = offer(TAKER, VT_SIDE_SELL, 50, "2");
    offer(1, VT_SIDE_SELL, 30, "3");
    ck_assert_uint_eq(pay(10, &high, 30), VT_TX_DONE);
    ck_assert_uint_eq(result, 30);
    ck_assert_uint_eq(left_of(TAKER, own), 50);
    bid = offer(TAKER, VT_SIDE_BUY, 25, "3");
    ck_assert_uint_eq(result, 20);
    EXPECT_EVENT("\"cancelled\":\"50\",\"reason\":\"self_trade\"");
    ck_assert_uint_eq(left_of(TAKER, own), 0);
    ck_assert_uint_eq(left_of(TAKER, bid), 5);

    /* The one that stays would cross the rest. */
    flood(TAKER, order_of(VT_SIDE_SELL, 1, "4"), VT_REMOVALS_MAX + 1);
    offer(TAKER, VT_SIDE_BUY, 99, "4");
    EXPECT_EVENT(
        "\"filled\":\"0\",\"cancelled\":\"99\",\"reason\":\"self_trade\"");
    end();
}
END_TEST

START_TEST(an_order_that_is_cut_short_says_so)
{
    uint64_t bid;

    start((uint32_t)_i);
    flood(1, order_of(VT_SIDE_SELL, 10, "2"), VT_MATCHES_MAX + 1);
    bid = offer(TAKER, VT_SIDE_BUY, 1000, "2");
    ck_assert_uint_eq(result, 320);
    ck_assert_uint_eq(left_of(TAKER, bid), 0);
    ck_assert_int_eq(strstr(events, "\"filled\":\"320\",\"cancelled\":\"680\","
                                    "\"reason\":\"too_many_orders\"") != NULL,
                     _i == 3);
    end();
}
END_TEST

START_TEST(every_order_that_is_read_costs_gas)
{
    start(3);
    flood(TAKER, order_of(VT_SIDE_SELL, 1000, "2"), 100);
    offer(1, VT_SIDE_SELL, 1000, "3");
    box.gas_limit = UINT64_C(100) * VT_GAS_ORDER_READ;
    ck_assert_uint_eq(pay(10, &high, 30), VT_TX_RUN_NO_GAS);
    box.gas_limit += 200000;
    ck_assert_uint_eq(pay(10, &high, 30), VT_TX_DONE);
    end();
}
END_TEST

/* ---- markets ------------------------------------------------------------- */

START_TEST(the_issuer_or_the_governors_set_the_terms)
{
    const struct vt_view symbol = vt_view_str("OWN");
    struct vt_market market;
    struct vt_hash own;

    start(2);
    ck_assert_uint_eq(set_terms(0, &high, &low, "1", 1), VT_TX_UNKNOWN_KIND);
    box.rules->version = 3;
    ck_assert_uint_eq(send_record(1, VT_TX_ASSET_REGISTER,
                                  &(struct vt_tx_asset_register){
                                      .symbol = symbol, .name = symbol}),
                      VT_TX_DONE);
    vt_asset_id(&box.people[1], symbol, &own);
    ck_assert_uint_eq(set_terms(1, &high, &own, "1", 1),
                      VT_TX_NOT_MARKET_OWNER);
    ck_assert_uint_eq(set_terms(1, &own, &own, "1", 1), VT_TX_BAD_PAIR);
    ck_assert_uint_eq(set_terms(1, &own, &(struct vt_hash){{9}}, "1", 1),
                      VT_TX_NO_ASSET);
    ck_assert_uint_eq(set_terms(1, &own, &high, "1.00000001", 1),
                      VT_TX_BAD_PRICE);
    ck_assert_uint_eq(set_terms(0, &high, &low, "1", 1), VT_TX_DONE);
    ck_assert_uint_eq(set_terms(1, &own, &high, "1", 1), VT_TX_DONE);
    /* The first order of an older market must not reuse a number. */
    offer(1, VT_SIDE_SELL, 10, "2");
    ck_assert_uint_eq(set_terms(0, TOKEN, &own, "1", 1), VT_TX_DONE);
    ck_assert_int_eq(vt_market_get(box.state, TOKEN, &own, &market), VT_OK);
    ck_assert_uint_eq(market.number, 3);
    end();
}
END_TEST

START_TEST(the_governors_can_restore_terms_that_the_issuer_has_changed)
{
    const struct vt_view symbol = vt_view_str("OWN");
    struct vt_market_terms terms;
    struct vt_hash own;

    start(3);
    box.rules->governors[1] = box.people[2]; /* The array has a spare place. */
    box.rules->governor_count = 2;
    ck_assert_uint_eq(send_record(1, VT_TX_ASSET_REGISTER,
                                  &(struct vt_tx_asset_register){
                                      .symbol = symbol, .name = symbol}),
                      VT_TX_DONE);
    vt_asset_id(&box.people[1], symbol, &own);
    for (int round = 0; round < 2; round++) {
        ck_assert_uint_eq(set_terms(1, &own, &high, "1", 9), VT_TX_DONE);
        ck_assert_uint_eq(set_terms(0, &own, &high, "1", 5), VT_TX_DONE);
        ck_assert_uint_eq(set_terms(2, &own, &high, "1", 5), VT_TX_DONE);
        ck_assert_int_eq(vt_market_terms_get(box.state, &own, &high, &terms),
                         VT_OK);
        ck_assert_uint_eq(terms.minimum.lo, 5);
    }
    end();
}
END_TEST

START_TEST(the_least_block_gas_that_governors_may_set_allows_a_trade)
{
    struct vt_rules after;
    struct vt_rules_change change = {.after = &after,
                                     .now = &(struct vt_electorate){0}};
    struct vt_err err = VT_ERR_INIT;

    start(3);
    offer(1, VT_SIDE_SELL, 10, "2");
    change.before = box.rules;
    after = *box.rules;
    after.block_gas = 1;
    ck_assert_int_eq(vt_rules_change_check(&change, box.state, &err),
                     VT_E_INVALID);
    ck_assert_str_eq(change.feature, "trading on the exchange");
    box.gas_limit = box.rules->block_gas = change.limit;
    offer(2, VT_SIDE_BUY, 10, "2");
    ck_assert_uint_eq(result, 10);
    end();
}
END_TEST

START_TEST(the_terms_bind_what_rests)
{
    struct vt_tx_order p;
    uint64_t ask;

    start(2);
    ask = offer(1, VT_SIDE_SELL, 9, "1");
    box.rules->version = 3;
    /* There is no minimum until somebody sets one. */
    offer(2, VT_SIDE_SELL, 1, "7");
    ck_assert_uint_eq(set_terms(0, &high, &low, "0.5", 10), VT_TX_DONE);
    ck_assert_uint_eq(left_of(1, ask), 0);
    ck_assert_uint_eq(balance(2, &high), FUNDS);
    ck_assert_uint_eq(try_order(1, VT_SIDE_SELL, 10, "2.1"),
                      VT_TX_ORDER_OFF_TICK);
    ck_assert_uint_eq(try_order(1, VT_SIDE_SELL, 9, "2"),
                      VT_TX_ORDER_BELOW_MINIMUM);
    ask = offer(1, VT_SIDE_SELL, 10, "2");
    p = order_of(VT_SIDE_BUY, 2, "2.1");
    p.type = VT_ORDER_MARKET;
    ck_assert_uint_eq(send_record(TAKER, VT_TX_ORDER, &p), VT_TX_DONE);
    EXPECT_EVENT("\"cancelled\":\"8\",\"reason\":\"below_minimum\"");
    ck_assert_uint_eq(left_of(1, ask), 0);
    ck_assert_uint_eq(balance(1, &high), FUNDS - 2);
    end();
}
END_TEST

START_TEST(books_from_version_2_go_on)
{
    uint64_t ask;

    start(2);
    flood(1, order_of(VT_SIDE_SELL, 1, "2"), 100);
    ask = offer(2, VT_SIDE_SELL, 5000, "3");
    ck_assert_uint_eq(pay(1000, &high, 3000), VT_TX_NO_LIQUIDITY);
    box.rules->version = 3;
    ck_assert_uint_eq(pay(1000, &high, 3000), VT_TX_DONE);
    ck_assert_uint_eq(pay(3500, &high, 10500), VT_TX_DONE);
    ck_assert_uint_eq(send_record(2, VT_TX_ORDER_CANCEL, &ask), VT_TX_DONE);
    /* By the second payment all are indexed, so 24 small orders trade too. */
    ck_assert_uint_eq(balance(2, &high), FUNDS - 4500 + 24);
    ck_assert_uint_eq(pay(100, &high, 3000), VT_TX_NO_LIQUIDITY);
    end();
}
END_TEST

int main(void)
{
    const TTest *const tests[] = {
        a_taker_keeps_its_limit_after_rounding,
        a_tiny_remainder_gives_way_to_a_larger_order,
        nobody_cancels_a_large_order_by_rounding,
        a_dear_order_hides_none_from_version_2,
        a_payment_to_another_account_falls_back_on_own_orders,
        a_few_pegged_orders_outlast_a_rate_beyond_their_limit,
        the_rounding_of_small_orders_makes_no_payment_dearer,
        expired_orders_that_wait_for_their_timers_hide_nothing,
        an_account_does_not_trade_with_itself,
        every_order_that_is_read_costs_gas,
        the_issuer_or_the_governors_set_the_terms,
        the_governors_can_restore_terms_that_the_issuer_has_changed,
        the_least_block_gas_that_governors_may_set_allows_a_trade,
        the_terms_bind_what_rests,
        books_from_version_2_go_on};
    Suite *suite = suite_create("markets");
    TCase *loops = tcase_create("cases");

    VT_SUITE_ADD(suite, "rules", tests);
    tcase_set_timeout(loops, 120);
    tcase_add_test(loops,
                   random_orders_keep_their_limits_and_account_for_every_unit);
    tcase_add_loop_test(loops, no_number_of_small_orders_hides_a_large_one, 0,
                        2);
    tcase_add_loop_test(loops, void_pegged_orders_hide_nothing, 0, 2);
    tcase_add_loop_test(loops, an_order_that_is_cut_short_says_so, 2, 4);
    tcase_add_loop_test(loops, large_void_orders_keep_no_payment_from_good_ones,
                        0, 2);
    tcase_add_test(loops, a_crowd_of_void_orders_leaves_the_book);
    tcase_add_loop_test(loops, more_dust_costs_a_payment_no_more_gas, 0, 2);
    tcase_add_test(loops, the_upgrade_indexes_all_orders_by_size);
    tcase_add_loop_test(
        loops, small_orders_use_up_none_of_the_trades_that_a_payment_needs, 0,
        2);
    tcase_add_test(loops, small_orders_in_other_markets_block_no_quote);
    tcase_add_loop_test(
        loops, void_orders_hide_only_orders_of_their_own_type_and_size, 0, 2);
    tcase_add_test(
        loops, a_reader_gets_past_void_orders_and_learns_that_it_missed_some);
    suite_add_tcase(suite, loops);
    return vt_suite_run(suite);
}
