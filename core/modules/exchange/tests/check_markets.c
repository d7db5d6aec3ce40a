/* SPDX-License-Identifier: Apache-2.0
 *
 * check_markets.c - the exchange under rule version 3: limits after rounding,
 * the terms of markets, and the upgrade from version 2.
 */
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
    suite_add_tcase(suite, loops);
    return vt_suite_run(suite);
}
