/* SPDX-License-Identifier: Apache-2.0
 *
 * check_directions.c - what other people's orders can do to the direction of a
 * market, and to an order that is converted into it.
 */
#include "ledger/rules.h"
#include "modules/exchange/tests/harness.h"
#include "unit/suite.h"

#include <string.h>

#define TAKER 4u

/* An order in the direction of rule version 2. */
static struct vt_tx_order order_of(enum vt_side side, uint64_t quantity,
                                   const char *price)
{
    return (struct vt_tx_order){.id = box.height,
                                .type = VT_ORDER_LIMIT,
                                .side = side,
                                .base = high,
                                .quote = low,
                                .quantity = vt_amount_u64(quantity),
                                .price = price_of(price)};
}

static void offer(uint32_t who, enum vt_side side, uint64_t quantity,
                  const char *price)
{
    const struct vt_tx_order p = order_of(side, quantity, price);

    ck_assert_uint_eq(send_record(who, VT_TX_ORDER, &p), VT_TX_DONE);
}

static void offer_reversed(enum vt_side side, uint64_t quantity,
                           const char *price, uint32_t count)
{
    for (uint32_t i = 0; i < count; i++) {
        struct vt_tx_order p = order_of(side, quantity, price);

        p.base = low;
        p.quote = high;
        ck_assert_uint_eq(send_record(1, VT_TX_ORDER, &p), VT_TX_DONE);
    }
}

static uint32_t reverse(void)
{
    const struct vt_tx_market_set p = {
        .base = low, .quote = high, .minimum = vt_amount_u64(1)};

    return send_record(0, VT_TX_MARKET_SET, &p);
}

static void start(void)
{
    begin();
    box.gas_limit = 50000000;
    box.rules->version = 3;
}

static void start_reversed(void)
{
    start();
    ck_assert_uint_eq(reverse(), VT_TX_DONE);
}

/* 24 small orders and 200 of the dear one cost exactly 3,001. */
START_TEST(dust_and_a_dear_order_do_not_steer_a_converted_sale)
{
    start_reversed();
    offer_reversed(VT_SIDE_SELL, 1, "2", 40);
    offer_reversed(VT_SIDE_SELL, 100, "3", VT_MATCHES_MAX);
    offer_reversed(VT_SIDE_SELL, 300, "14.765", 1);
    offer(TAKER, VT_SIDE_SELL, 3001, "0.05");
    ck_assert_uint_eq(balance(TAKER, &low), FUNDS + 1000);
    ck_assert_ptr_nonnull(strstr(
        events,
        "\"filled\":\"3000\",\"cancelled\":\"1\",\"reason\":\"rounding\""));
    end();
}
END_TEST

START_TEST(dust_and_a_low_bid_do_not_steer_a_converted_purchase)
{
    start_reversed();
    offer_reversed(VT_SIDE_BUY, 1, "4", 40);
    offer_reversed(VT_SIDE_BUY, 100, "3", VT_MATCHES_MAX);
    offer_reversed(VT_SIDE_BUY, 5000, "1", 1);
    offer(TAKER, VT_SIDE_BUY, 3001, "2");
    ck_assert_uint_eq(result, 3000);
    ck_assert_uint_eq(balance(TAKER, &low), FUNDS - 1000);
    end();
}
END_TEST

START_TEST(an_unaffordable_order_makes_no_converted_plan_complete)
{
    start_reversed();
    offer_reversed(VT_SIDE_SELL, 1, "2", 40);
    offer_reversed(VT_SIDE_SELL, 100, "3", VT_MATCHES_MAX);
    offer_reversed(VT_SIDE_SELL, 1, "2990", 1);
    offer(TAKER, VT_SIDE_SELL, 3001, "0.000334");
    ck_assert_uint_eq(balance(TAKER, &low), FUNDS + 1000);
    end();
}
END_TEST

/* Sized at its limit, it would sell only 200 of the 5,000. */
START_TEST(a_pegged_sale_is_not_converted)
{
    struct vt_tx_order p;

    start_reversed();
    report(&low, "40");
    report(&high, "1");
    p = order_of(VT_SIDE_SELL, 5000, "0.001");
    p.type = VT_ORDER_PEGGED;
    ck_assert_uint_eq(send_record(TAKER, VT_TX_ORDER, &p), VT_TX_BAD_PAIR);
    ck_assert_uint_eq(balance(TAKER, &high), FUNDS);
    end();
}
END_TEST

START_TEST(a_waiting_order_keeps_the_direction_until_it_is_taken)
{
    start();
    offer(1, VT_SIDE_SELL, 100, "2");
    ck_assert_uint_eq(reverse(), VT_TX_BAD_PAIR);
    offer(2, VT_SIDE_BUY, 100, "2");
    ck_assert_uint_eq(reverse(), VT_TX_DONE);
    offer_reversed(VT_SIDE_SELL, 100, "2", 1);
    end();
}
END_TEST

int main(void)
{
    const TTest *const tests[] = {
        dust_and_a_dear_order_do_not_steer_a_converted_sale,
        dust_and_a_low_bid_do_not_steer_a_converted_purchase,
        an_unaffordable_order_makes_no_converted_plan_complete,
        a_pegged_sale_is_not_converted,
        a_waiting_order_keeps_the_direction_until_it_is_taken};
    Suite *suite = suite_create("directions");

    VT_SUITE_ADD(suite, "rules", tests);
    return vt_suite_run(suite);
}
