/* SPDX-License-Identifier: Apache-2.0
 *
 * check_obstacles.c - small, void and own orders in front of good ones, under
 * rule version 3.
 */
#include "ledger/rules.h"
#include "modules/exchange/tests/orders.h"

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

START_TEST(a_payment_never_takes_the_payers_own_orders)
{
    uint64_t own;

    start(VT_RULES_NO_SELF_TRADE);
    own = offer(TAKER, VT_SIDE_SELL, 50, "2");
    ck_assert_uint_eq(pay(10, &high, 20), VT_TX_NO_LIQUIDITY);
    offer(1, VT_SIDE_SELL, 30, "3");
    ck_assert_uint_eq(pay(10, &high, 20), VT_TX_OVER_LIMIT);
    ck_assert_uint_eq(pay(10, &high, 30), VT_TX_DONE);
    ck_assert_uint_eq(left_of(TAKER, own), 50);
    end();
}
END_TEST

START_TEST(under_version_3_a_payment_falls_back_on_own_orders)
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

int main(void)
{
    const TTest *const tests[] = {
        a_dear_order_hides_none_from_version_2,
        a_few_pegged_orders_outlast_a_rate_beyond_their_limit,
        a_payment_never_takes_the_payers_own_orders,
        under_version_3_a_payment_falls_back_on_own_orders,
        the_rounding_of_small_orders_makes_no_payment_dearer,
        expired_orders_that_wait_for_their_timers_hide_nothing,
        an_account_does_not_trade_with_itself,
        every_order_that_is_read_costs_gas};
    Suite *suite = suite_create("obstacles");
    TCase *loops = tcase_create("cases");

    VT_SUITE_ADD(suite, "rules", tests);
    tcase_set_timeout(loops, 120);
    tcase_add_loop_test(loops, no_number_of_small_orders_hides_a_large_one, 0,
                        2);
    tcase_add_loop_test(
        loops, small_orders_use_up_none_of_the_trades_that_a_payment_needs, 0,
        2);
    tcase_add_test(loops, small_orders_in_other_markets_block_no_quote);
    tcase_add_loop_test(
        loops, void_orders_hide_only_orders_of_their_own_type_and_size, 0, 2);
    tcase_add_loop_test(loops, large_void_orders_keep_no_payment_from_good_ones,
                        0, 2);
    tcase_add_test(loops, a_crowd_of_void_orders_leaves_the_book);
    tcase_add_loop_test(loops, more_dust_costs_a_payment_no_more_gas, 0, 2);
    tcase_add_test(loops, the_upgrade_indexes_all_orders_by_size);
    tcase_add_test(
        loops, a_reader_gets_past_void_orders_and_learns_that_it_missed_some);
    tcase_add_loop_test(loops, void_pegged_orders_hide_nothing, 0, 2);
    tcase_add_loop_test(loops, an_order_that_is_cut_short_says_so, 2, 4);
    suite_add_tcase(suite, loops);
    return vt_suite_run(suite);
}
