/* SPDX-License-Identifier: Apache-2.0
 *
 * check_directions.c - the direction of a market, turning it round, and the
 * orders that are converted into it.
 */
#include "base/rng.h"
#include "ledger/rules.h"
#include "modules/bank/bank.h"
#include "modules/exchange/tests/orders.h"

/* An order in the direction that version 2 does not allow. */
static uint32_t try_reversed(uint32_t who, enum vt_side side, uint64_t quantity,
                             const char *price)
{
    struct vt_tx_order p = order_of(side, quantity, price);

    p.base = low;
    p.quote = high;
    return send_record(who, VT_TX_ORDER, &p);
}

static void start_reversed(const char *tick)
{
    start(3);
    ck_assert_uint_eq(set_terms(0, &low, &high, tick, 1), VT_TX_DONE);
}

static void expect_resting(uint64_t id, enum vt_side side, uint64_t quantity,
                           const char *price)
{
    struct vt_open_order order;

    ck_assert_int_eq(
        vt_open_order_get(box.state, &box.people[TAKER], id, &order), VT_OK);
    ck_assert(vt_hash_eq(&order.base, &low));
    ck_assert_uint_eq(order.side, side);
    ck_assert_uint_eq(order.quantity.lo, quantity);
    ck_assert_int_eq(vt_amount_cmp(order.price, price_of(price)), 0);
}

START_TEST(a_pair_has_one_market)
{
    struct vt_market market;
    struct vt_tx_order p;
    uint64_t bid;

    start(2);
    ck_assert_uint_eq(try_reversed(1, VT_SIDE_SELL, 100, "30"), VT_TX_BAD_PAIR);
    box.rules->version = 3;
    if (_i == 0) {
        ck_assert_uint_eq(try_reversed(1, VT_SIDE_SELL, 100, "30"), VT_TX_DONE);
    }
    bid = offer(2, VT_SIDE_BUY, 4000, "0.025");
    if (_i == 1) {
        ck_assert_uint_eq(try_reversed(1, VT_SIDE_SELL, 100, "30"),
                          VT_TX_BAD_PAIR);
        ck_assert_uint_eq(set_terms(0, &low, &high, "0", 0), VT_TX_DONE);
        ck_assert_uint_eq(left_of(2, bid), 0);
        ck_assert_uint_eq(try_reversed(1, VT_SIDE_SELL, 100, "30"), VT_TX_DONE);
        offer(2, VT_SIDE_BUY, 4000, "0.025");
    }
    ck_assert_int_ne(vt_market_get(box.state, &high, &low, &market), VT_OK);
    ck_assert_uint_eq(pay(200, &low, 9000), VT_TX_DONE);
    ck_assert_uint_eq(result, 3000 + 4000);

    /* No order makes the token the base of a registered asset. */
    p = order_of(VT_SIDE_SELL, 100, "1");
    p.base = *TOKEN;
    ck_assert_uint_eq(send_record(1, VT_TX_ORDER, &p), VT_TX_BAD_PAIR);
    end();
}
END_TEST

START_TEST(an_order_in_the_direction_of_version_2_is_converted)
{
    uint64_t id;

    start_reversed("0.5");
    ck_assert_uint_eq(try_reversed(1, VT_SIDE_SELL, 10, "30"), VT_TX_DONE);
    id = offer(TAKER, VT_SIDE_SELL, 1000, "0.03");
    ck_assert_uint_eq(result, 300);
    ck_assert_uint_eq(balance(TAKER, &low), FUNDS + 10);
    expect_resting(id, VT_SIDE_BUY, 21, "33");
    ck_assert_uint_eq(send_record(TAKER, VT_TX_ORDER_CANCEL, &id), VT_TX_DONE);
    ck_assert_uint_eq(balance(TAKER, &high), FUNDS - 300);

    ck_assert_uint_eq(try_reversed(1, VT_SIDE_BUY, 100, "40"), VT_TX_DONE);
    /* A generous limit buys no more than the quantity. */
    offer(TAKER, VT_SIDE_BUY, 410, "5");
    ck_assert_uint_eq(result, 400);
    EXPECT_EVENT("\"filled\":\"400\",\"cancelled\":\"10\"");
    ck_assert_uint_eq(balance(TAKER, &low), FUNDS);
    id = offer(TAKER, VT_SIDE_BUY, 1000, "0.024");
    expect_resting(id, VT_SIDE_SELL, 23, "42");
    ck_assert_uint_eq(set_terms(0, &low, &high, "0.5", 50), VT_TX_DONE);
    ck_assert_uint_eq(try_order(TAKER, VT_SIDE_BUY, 1000, "0.024"),
                      VT_TX_ORDER_BELOW_MINIMUM);
    end();
}
END_TEST

/* It buys 5,000 at 20 % below the rate: first at 0.02, and then at 0.04. */
START_TEST(a_converted_pegged_purchase_buys_its_quantity_at_any_rate)
{
    struct vt_tx_order p;

    start_reversed("0");
    p = order_of(VT_SIDE_BUY, 5000, "1");
    p.type = VT_ORDER_PEGGED;
    p.spread = 2000;
    ck_assert_uint_eq(send_record(TAKER, VT_TX_ORDER, &p), VT_TX_DONE);
    report(&low, "40");
    report(&high, "1");
    ck_assert_uint_eq(try_reversed(1, VT_SIDE_BUY, 40, "60"), VT_TX_DONE);
    ck_assert_uint_eq(balance(TAKER, &high), FUNDS + 2000);
    report(&high, "2");
    ck_assert_uint_eq(try_reversed(1, VT_SIDE_BUY, 900, "60"), VT_TX_DONE);
    ck_assert_uint_eq(balance(TAKER, &high), FUNDS + 5000);
    ck_assert_uint_eq(balance(TAKER, &low), FUNDS - 40 - 120);
    end();
}
END_TEST

/* Prices are in thousandths. Each order is taken or cancelled at once, so the
 * balances show all that it did. */
START_TEST(random_converted_orders_keep_their_limits)
{
    uint32_t trades = 0;
    struct vt_rng rng;

    start_reversed("0");
    vt_rng_init(&rng, 2);
    for (uint32_t step = 0; step < 300; step++) {
        const int buys = vt_rng_chance(&rng, 1, 2);
        const uint64_t price = 200 + vt_rng_below(&rng, 3000);
        const uint64_t base = balance(TAKER, &high);
        const uint64_t quote = balance(TAKER, &low);
        struct vt_tx_order p = order_of(buys ? VT_SIDE_BUY : VT_SIDE_SELL,
                                        2 + vt_rng_below(&rng, 900), "1");
        uint64_t quantity;
        uint64_t total;

        p.price = vt_amount_u64(price * UINT64_C(1000000000000000));
        (void)try_reversed(1, p.side, 300, buys ? "0.7" : "1.3");
        (void)send_record(TAKER, VT_TX_ORDER, &p);
        (void)try_reversed(2, p.side, 300, buys ? "1.7" : "0.6");
        (void)send_record(TAKER, VT_TX_ORDER_CANCEL, &p.id);
        quantity =
            buys ? balance(TAKER, &high) - base : base - balance(TAKER, &high);
        total =
            buys ? quote - balance(TAKER, &low) : balance(TAKER, &low) - quote;
        ck_assert_uint_le(quantity, p.quantity.lo);
        ck_assert(buys ? total * 1000 <= quantity * price
                       : total * 1000 >= quantity * price);
        trades += quantity > 0;
    }
    ck_assert_uint_gt(trades, 100);
    end();
}
END_TEST

static void offer_reversed(enum vt_side side, uint64_t quantity,
                           const char *price, uint32_t count)
{
    for (uint32_t i = 0; i < count; i++) {
        ck_assert_uint_eq(try_reversed(1, side, quantity, price), VT_TX_DONE);
    }
}

/* 24 small orders and 200 of the dear one cost exactly 3,001. */
START_TEST(dust_and_a_dear_order_do_not_steer_a_converted_sale)
{
    start_reversed("0");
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
    start_reversed("0");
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
    start_reversed("0");
    offer_reversed(VT_SIDE_SELL, 1, "2", 40);
    offer_reversed(VT_SIDE_SELL, 100, "3", VT_MATCHES_MAX);
    offer_reversed(VT_SIDE_SELL, 1, "2990", 1);
    offer(TAKER, VT_SIDE_SELL, 3001, "0.000334");
    ck_assert_uint_eq(balance(TAKER, &low), FUNDS + 1000);
    end();
}
END_TEST

/* At its limit, the 5,000 are worth only 5 units. */
START_TEST(a_converted_pegged_sale_sells_its_quantity_at_any_rate)
{
    struct vt_tx_order p;

    start_reversed("0");
    p = order_of(VT_SIDE_SELL, 5000, "0.001");
    p.type = VT_ORDER_PEGGED;
    ck_assert_uint_eq(send_record(TAKER, VT_TX_ORDER, &p), VT_TX_DONE);
    report(&low, "40");
    report(&high, "1");
    offer_reversed(VT_SIDE_SELL, 50, "1", 1);
    report(&high, "2");
    offer_reversed(VT_SIDE_SELL, 900, "1", 1);
    ck_assert_uint_eq(balance(TAKER, &high), FUNDS - 5000);
    ck_assert_uint_eq(balance(TAKER, &low), FUNDS + 50 + 150);
    ck_assert_uint_eq(left_of(TAKER, p.id), 0);
    end();
}
END_TEST

START_TEST(turning_a_market_returns_its_orders_in_bounded_steps)
{
    const uint32_t count = 5 * VT_SWEEP_PER_BLOCK;
    uint64_t last;

    start(3);
    flood(1, order_of(VT_SIDE_SELL, 1, "2"), count);
    ck_assert_uint_eq(set_terms(0, &low, &high, "0", 0), VT_TX_DONE);
    ck_assert_uint_eq(balance(1, &high), FUNDS - count + VT_SWEEP_PER_BLOCK);
    /* Those that wait do not trade, even if the market is turned back. */
    ck_assert_uint_eq(set_terms(0, &high, &low, "0", 0), VT_TX_DONE);
    ck_assert_uint_eq(pay(1, &high, 2), VT_TX_NO_LIQUIDITY);
    last = offer(2, VT_SIDE_SELL, 7, "2");
    idle();
    ck_assert_uint_eq(balance(1, &high), FUNDS);
    ck_assert_uint_eq(left_of(2, last), 7);
    end();
}
END_TEST

static int has_market(const struct vt_hash *base, const struct vt_hash *quote)
{
    struct vt_market market;

    return vt_market_get(box.state, base, quote, &market) == VT_OK;
}

/* Person 1 issues the asset, and persons 0 and 2 govern. */
START_TEST(an_issuer_and_the_governors_can_correct_a_direction)
{
    const struct vt_view symbol = vt_view_str("OWN");
    struct vt_tx_order p;
    struct vt_hash own;

    start(3);
    box.rules->governors[1] = box.people[2]; /* The array has a spare place. */
    box.rules->governor_count = 2;
    ck_assert_uint_eq(send_record(1, VT_TX_ASSET_REGISTER,
                                  &(struct vt_tx_asset_register){
                                      .symbol = symbol, .name = symbol}),
                      VT_TX_DONE);
    vt_asset_id(&box.people[1], symbol, &own);
    p = order_of(VT_SIDE_SELL, FUNDS, "9000");
    p.quote = own;
    ck_assert_uint_eq(send_record(3, VT_TX_ORDER, &p), VT_TX_DONE);
    ck_assert_uint_eq(set_terms(1, &own, &high, "0", 0), VT_TX_DONE);
    ck_assert_uint_eq(balance(3, &high), FUNDS);
    for (int round = 0; round < 4; round++) {
        const struct vt_hash *base = round % 2 == 0 ? &high : &own;
        const struct vt_hash *quote = round % 2 == 0 ? &own : &high;

        ck_assert_uint_eq(set_terms(0, base, quote, "0", 0), VT_TX_DONE);
        ck_assert(!has_market(base, quote));
        ck_assert_uint_eq(set_terms(2, base, quote, "0", 0), VT_TX_DONE);
        ck_assert(has_market(base, quote));
    }
    end();
}
END_TEST

int main(void)
{
    const TTest *const tests[] = {
        an_order_in_the_direction_of_version_2_is_converted,
        a_converted_pegged_purchase_buys_its_quantity_at_any_rate,
        a_converted_pegged_sale_sells_its_quantity_at_any_rate,
        dust_and_a_dear_order_do_not_steer_a_converted_sale,
        dust_and_a_low_bid_do_not_steer_a_converted_purchase,
        an_unaffordable_order_makes_no_converted_plan_complete,
        an_issuer_and_the_governors_can_correct_a_direction};
    Suite *suite = suite_create("directions");
    TCase *loops = tcase_create("cases");

    VT_SUITE_ADD(suite, "rules", tests);
    tcase_set_timeout(loops, 120);
    tcase_add_loop_test(loops, a_pair_has_one_market, 0, 2);
    tcase_add_test(loops, random_converted_orders_keep_their_limits);
    tcase_add_test(loops, turning_a_market_returns_its_orders_in_bounded_steps);
    suite_add_tcase(suite, loops);
    return vt_suite_run(suite);
}
