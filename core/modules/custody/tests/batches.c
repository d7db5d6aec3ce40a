/* SPDX-License-Identifier: Apache-2.0
 *
 * batches.c - quotes, batches, merges and boosts.
 */
#include "modules/custody/tests/fixture.h"

#include <stdio.h>

static void withdraw_many(uint32_t count, uint64_t amount, uint64_t fee_max)
{
    const struct vt_tx_withdraw p = {toy, {amount, 0}, {fee_max, 0}, "out"};

    vt_box_open(&box);
    for (uint32_t i = 0; i < count; i++) {
        EXPECT("done", say(USER, VT_TX_WITHDRAW, &p));
    }
    close_block();
}

static void deposit_many(uint32_t count, uint64_t amount)
{
    vt_box_open(&box);
    for (uint32_t i = 0; i < count; i++) {
        struct vt_tx_report_deposit p = {toy, box.people[USER], 1,
                                         .amount = {amount, 0}};
        char coin[32];

        (void)snprintf(coin, sizeof coin, "coin %u", i);
        p.coin = vt_view_str(coin);
        EXPECT("done", say(SECOND, VT_TX_REPORT_DEPOSIT, &p));
        EXPECT("done", say(THIRD, VT_TX_REPORT_DEPOSIT, &p));
    }
    close_block();
}

static const char *vote(uint32_t who, uint64_t through, uint64_t refused)
{
    return SEND(who, BATCH_START, batch_start, toy, through, refused != 0,
                {refused});
}

static const char *boost(uint32_t who, uint64_t number, uint64_t amount)
{
    return SEND(who, PAYOUT_BOOST, payout_boost, box.people[USER], number, toy,
                {amount, 0});
}

static void begin_with_coin(uint64_t amount)
{
    begin_checked(VT_MODEL_COINS);
    deposit("large", amount);
    quote(4, 6, 3);
}

START_TEST(five_hundred_withdrawals_leave_one_coin_in_two_batches)
{
    begin_with_coin(10000000);
    withdraw_many(500, 1000, FEE);
    EXPECT("done", start_batch());
    ck_assert_uint_eq(batch(501).amount.lo, 250 * 1000);
    ck_assert_uint_eq(batch(501).fee_max.lo, 250 * FEE);
    EXPECT("vault_short", start_batch());
    EXPECT("done", finish_batch(501, 772));
    EXPECT("done", start_batch());
    ck_assert_uint_eq(batch(502).coin_count, 1);
    ck_assert_uint_eq(batch(502).coins[0].units, (10000000 - 250772) / 4);
    EXPECT("done", finish_batch(502, 249));
    EXPECT("no_payout", start_batch());
    for (uint64_t i = 1; i <= 500; i++) {
        const struct vt_payout paid = payout(USER, i);

        ck_assert_uint_eq(paid.state, VT_PAYOUT_PAID);
        ck_assert_uint_eq(paid.fee.lo, i <= 22 ? 4 : i <= 250 ? 3 : i < 500);
        ck_assert_str_eq(paid.reference, "tx");
    }
    ck_assert_uint_eq(balance(USER), 10000000 - 500000 - 772 - 249);
    ck_assert_uint_eq(asset().held.lo, balance(USER));
    vt_box_end(&box);
}
END_TEST

/* With the least limit that the quote allows, and with an ample one. */
START_TEST(five_hundred_small_coins_leave_as_one_withdrawal)
{
    const uint64_t needed =
        vt_custody_fee(&(struct vt_outside_costs){5, 4, 6, 3}, 500);
    const uint64_t limit = _i == 0 ? needed : 10 * needed;
    uint64_t fees = 0;
    uint64_t number = 1;

    begin_checked(VT_MODEL_COINS);
    deposit_many(500, 100000);
    quote(4, 6, 3);
    EXPECT("done", withdraw(50000000 - limit, limit));
    for (int round = 0; round < 2; round++) {
        EXPECT("done", start_batch());
        ck_assert_uint_eq(last_payout() - number, round == 0 ? 32 : 2);
        EXPECT("vault_short", start_batch());
        while (number < last_payout()) {
            const uint64_t cost = 4 + 3 + 6 * payout(USER, ++number).coin_count;

            EXPECT("done", finish(USER, number, 1, cost));
            fees += cost;
        }
    }
    EXPECT("done", start_batch());
    EXPECT("done", finish_batch(number + 1, 4 + 2 * 6 + 2 * 3));
    ck_assert_uint_eq(payout(USER, 1).state, VT_PAYOUT_PAID);
    ck_assert_uint_eq(fees + payout(USER, 1).fee.lo, needed);
    ck_assert_uint_eq(balance(USER), limit - needed);
    vt_box_end(&box);
}
END_TEST

START_TEST(a_low_limit_blocks_nobody_and_pays_no_more_than_it_has_signed)
{
    begin_with_coin(100000);
    quote(50, 50, 25);
    EXPECT("done", withdraw(100, FEE));
    EXPECT("done", withdraw(100, 25));
    EXPECT("fee_below_quote", start_batch());
    EXPECT("fee_below_quote", start(USER, 1));
    EXPECT("done", withdraw(100, 150));
    EXPECT("done", start_batch());
    ck_assert_uint_eq(payout(USER, 1).state, VT_PAYOUT_WAITING);
    EXPECT("bad_report", finish_batch(4, 176));
    EXPECT("done", finish_batch(4, 170));
    ck_assert_uint_eq(payout(USER, 2).fee.lo, 25);
    ck_assert_uint_eq(payout(USER, 3).fee.lo, 145);
    EXPECT("done", boost(USER, 1, 130));
    EXPECT("done", start_batch());
    vt_box_end(&box);
}
END_TEST

START_TEST(a_small_withdrawal_does_not_pay_for_the_coins_of_a_large_one)
{
    begin_checked(VT_MODEL_COINS);
    deposit_many(16, 200);
    quote(4, 6, 3);
    EXPECT("done", withdraw(2400, 200));
    EXPECT("done", withdraw(100, 40));
    EXPECT("done", start_batch());
    ck_assert_uint_eq(batch(3).amount.lo, 2400);
    EXPECT("done", start_batch());
    ck_assert_uint_eq(batch(4).coin_count, 1);
    vt_box_end(&box);
}
END_TEST

START_TEST(change_on_its_way_keeps_further_change_whole)
{
    struct vt_payout_batch terms;

    begin_with_coin(100000);
    deposit("other", 50000);
    for (uint64_t number = 2; number <= 4; number += 2) {
        EXPECT("done", withdraw(100, 100));
        EXPECT("done", start_batch());
        ck_assert_int_eq(vt_payout_batch_get(box.state, number, &terms), VT_OK);
        ck_assert_uint_eq(terms.change_count, number == 2 ? 3 : 1);
    }
    vt_box_end(&box);
}
END_TEST

START_TEST(low_limits_cannot_fill_the_queue)
{
    begin_with_coin(1000000);
    quote(50, 50, 25);
    withdraw_many(750, 100, FEE);
    EXPECT("fee_below_quote", withdraw(100, 149));
    withdraw_many(250, 100, 150);
    EXPECT("custody_full", withdraw(100, 150));
    EXPECT("done", start_batch());
    ck_assert_uint_eq(batch(1001).amount.lo, 250 * 100);
    vt_box_end(&box);
}
END_TEST

START_TEST(a_quote_takes_enough_operators_and_lasts_two_hours)
{
    begin_checked(VT_MODEL_COINS);
    deposit("a", 1000);
    EXPECT("done", withdraw(100, FEE));
    EXPECT("not_operator",
           SEND(USER, REPORT_COSTS, report_costs, toy, {1, 1, 1, 1}));
    EXPECT("done",
           SEND(FIRST, REPORT_COSTS, report_costs, toy, {900, 900, 900, 900}));
    EXPECT("no_fee_quote", start_batch());
    quote(1, 1, 1);
    pass_time(VT_COSTS_AGE_MAX_MS);
    EXPECT("no_fee_quote", start_batch());
    EXPECT("done",
           SEND(FIRST, REPORT_COSTS, report_costs, toy, {900, 900, 900, 900}));
    quote(1, 1, 1);
    EXPECT("not_operator", vote(USER, 1, 0));
    EXPECT("done", pause_by(0));
    EXPECT("asset_paused", start_batch());
    resume();
    EXPECT("done", start_batch());
    ck_assert_uint_eq(batch(2).rate, 5);
    vt_box_end(&box);

    begin_checked(VT_MODEL_ACCOUNTS);
    EXPECT("bad_report", AGREE(REPORT_COSTS, report_costs, toy, {1, 1, 1, 1}));
    EXPECT("no_fee_quote", start_batch());
    vt_box_end(&box);
}
END_TEST

START_TEST(one_operator_neither_adds_to_a_batch_nor_keeps_it_small)
{
    begin_with_coin(100000);
    deposit("other", 100000);
    withdraw_many(4, 100, FEE);
    EXPECT("done", vote(SECOND, 1, 0));
    EXPECT("reported", vote(SECOND, 1, 0));
    EXPECT("done", vote(FIRST, UINT64_MAX, 0));
    ck_assert_uint_eq(batch(5).amount.lo, 100);
    pass_time(60000);
    EXPECT("done", vote(FIRST, 2, 0));
    EXPECT("done", vote(SECOND, 4, 0));
    EXPECT("done", vote(FIRST, 4, 3));
    ck_assert_uint_eq(last_payout(), 5);
    EXPECT("done", vote(THIRD, 4, 0));
    ck_assert_uint_eq(batch(6).amount.lo, 300);
    vt_box_end(&box);
}
END_TEST

START_TEST(what_the_operators_refuse_stays_out_although_their_lists_differ)
{
    begin_with_coin(100000);
    withdraw_many(4, 100, FEE);
    EXPECT("done", vote(SECOND, 2, 1));
    EXPECT("no_payout", vote(SECOND, 2, 1));
    EXPECT("done", SEND(THIRD, BATCH_START, batch_start, toy, 4, 2, {1, 3}));
    EXPECT("done", vote(FIRST, 4, 0));
    ck_assert_uint_eq(batch(5).amount.lo, 100);
    ck_assert_uint_eq(payout(USER, 2).state, VT_PAYOUT_STARTED);
    EXPECT("done", cancel(USER, 1));
    vt_box_end(&box);
}
END_TEST

START_TEST(a_full_list_of_refused_withdrawals_is_refunded)
{
    struct vt_tx_batch_start p = {.through = VT_BATCH_MAX,
                                  .refused_count = VT_BATCH_MAX};

    begin_with_coin(100000);
    withdraw_many(VT_BATCH_MAX + 1, 100, FEE);
    p.asset = toy;
    for (uint32_t i = 0; i < VT_BATCH_MAX; i++) {
        p.refused[i] = i + 1;
    }
    EXPECT("done", submit(FIRST, VT_TX_BATCH_START, &p));
    ck_assert_uint_eq(network().payouts, VT_BATCH_MAX + 1);
    EXPECT("done", submit(SECOND, VT_TX_BATCH_START, &p));
    ck_assert_uint_eq(payout(USER, 1).state, VT_PAYOUT_FAILED);
    ck_assert_uint_eq(balance(USER), 100000 - 100 - FEE);
    EXPECT("done", start_batch());
    vt_box_end(&box);
}
END_TEST

START_TEST(a_withdrawal_in_a_batch_is_paid_only_with_it)
{
    struct vt_tx_report_batch p = {3, 10, 1,
                                   .change = {{vt_view_str("large"), 0, 790}}};

    begin_with_coin(1000);
    withdraw_many(2, 100, FEE);
    EXPECT("done", start_batch());
    EXPECT("no_payout", start(USER, 1));
    EXPECT("no_payout", sign(FIRST, 1, 1));
    EXPECT("no_payout", finish(USER, 1, 1, 1));
    EXPECT("no_payout", cancel(USER, 1));
    EXPECT("no_payout", AGREE(REPORT_PAYOUT, report_payout, vt_address_outside,
                              3, .is_paid = 0));
    EXPECT("not_operator", submit(USER, VT_TX_REPORT_BATCH, &p));
    EXPECT("bad_report", agree(VT_TX_REPORT_BATCH, &p));
    p.change[0] = (struct vt_outside_coin){vt_view_str("change"), 1, 790};
    EXPECT("bad_report", agree(VT_TX_REPORT_BATCH, &p));
    p.change[0] = (struct vt_outside_coin){vt_view_str("change"), 0, 791};
    EXPECT("bad_report", agree(VT_TX_REPORT_BATCH, &p));
    p.change[0].units = 790;
    EXPECT("done", agree(VT_TX_REPORT_BATCH, &p));
    EXPECT("no_payout", agree(VT_TX_REPORT_BATCH, &p));
    EXPECT("reported", report(FIRST, "change", 790));
    ck_assert_uint_eq(balance(USER), 790);
    vt_box_end(&box);
}
END_TEST

START_TEST(a_boost_of_a_batch_applies_from_its_next_rate)
{
    begin_with_coin(1000);
    give(0, 100);
    withdraw_many(2, 100, FEE);
    EXPECT("done", start_batch());
    EXPECT("done", SEND(FIRST, PAYOUT_SIGN, payout_sign, vt_address_outside, 3,
                        1, vt_view_str("signature")));
    EXPECT("small_boost", boost(0, 2, 0));
    EXPECT("no_funds", boost(0, 2, 101));
    EXPECT("no_payout", SEND(0, PAYOUT_BOOST, payout_boost, vt_address_outside,
                             3, toy, {9, 0}));
    EXPECT("done", boost(0, 2, 60));
    ck_assert_uint_eq(batch(3).signature_count, 1);
    EXPECT("bad_report", finish_batch(3, 41));
    EXPECT("done",
           AGREE(PAYOUT_APPROVE, payout_approve, vt_address_outside, 3, 6));
    ck_assert_uint_eq(batch(3).signature_count, 0);
    EXPECT("done", finish_batch(3, 90));
    ck_assert_uint_eq(payout(USER, 2).fee.lo, 70);
    ck_assert_uint_eq(balance(USER), 900 - 240 + 10);
    ck_assert_uint_eq(balance(0), 40);
    EXPECT("no_payout", boost(0, 2, 10));
    vt_box_end(&box);
}
END_TEST

START_TEST(a_boost_of_a_single_payout_must_be_worth_its_signatures)
{
    begin_with_coin(200);
    deposit("other", 30);
    give(0, 110);
    EXPECT("done", withdraw(100, FEE));
    EXPECT("done", start(USER, 1));
    EXPECT("small_boost", boost(0, 1, FEE / 4 - 1));
    EXPECT("small_boost",
           SEND(USER, WITHDRAW_RAISE, withdraw_raise, 1, toy, {FEE + 1, 0}));
    EXPECT("vault_short", boost(0, 1, 81));
    EXPECT("done", boost(0, 1, FEE / 4));
    ck_assert_uint_eq(payout(USER, 1).attempt, 2);
    vt_box_end(&box);

    begin_checked(VT_MODEL_ACCOUNTS);
    deposit("a", 1000);
    EXPECT("done", withdraw(100, FEE));
    EXPECT("done", start(USER, 1));
    EXPECT("done", boost(USER, 1, 1));
    ck_assert_uint_eq(payout(USER, 1).attempt, 1);
    EXPECT("done", finish(USER, 1, 1, 0));
    ck_assert_uint_eq(balance(THIRD), 7);
    vt_box_end(&box);
}
END_TEST

void add_batches(Suite *suite)
{
    const TTest *const tests[] = {
        five_hundred_withdrawals_leave_one_coin_in_two_batches,
        a_low_limit_blocks_nobody_and_pays_no_more_than_it_has_signed,
        a_small_withdrawal_does_not_pay_for_the_coins_of_a_large_one,
        change_on_its_way_keeps_further_change_whole,
        low_limits_cannot_fill_the_queue,
        a_quote_takes_enough_operators_and_lasts_two_hours,
        one_operator_neither_adds_to_a_batch_nor_keeps_it_small,
        what_the_operators_refuse_stays_out_although_their_lists_differ,
        a_full_list_of_refused_withdrawals_is_refunded,
        a_withdrawal_in_a_batch_is_paid_only_with_it,
        a_boost_of_a_batch_applies_from_its_next_rate,
        a_boost_of_a_single_payout_must_be_worth_its_signatures};
    TCase *limits = tcase_create("merges");

    VT_SUITE_ADD(suite, "batches", tests);
    tcase_set_timeout(limits, 60);
    tcase_add_loop_test(limits,
                        five_hundred_small_coins_leave_as_one_withdrawal, 0, 2);
    suite_add_tcase(suite, limits);
}
