/* SPDX-License-Identifier: Apache-2.0
 *
 * repairs.c - how the books are put right after a reorganisation or a restore.
 */
#include "modules/custody/tests/fixture.h"

#define WEEK_MS (7 * VT_CUSTODY_DAY_MS)

/* Withdrawals 1 and 2 are in batch 3, which has the only coin. */
static void begin_with_batch(void)
{
    begin_checked(VT_MODEL_COINS);
    deposit("only", 1000);
    quote(1, 1, 1);
    EXPECT("done", withdraw(100, FEE));
    EXPECT("done", withdraw(200, FEE));
    EXPECT("done", start_batch());
}

static const char *cancel_by_vote(uint64_t number)
{
    return GOVERN(WITHDRAW_CANCEL, withdraw_cancel, box.people[USER], number);
}

static void pause_by_operators(void)
{
    EXPECT("done",
           AGREE(CUSTODY_PAUSE, custody_pause, toy, VT_PAUSE_REORGANISATION));
}

static const char *undo(uint64_t number)
{
    return AGREE(REPORT_UNDONE, report_undone, 1, number);
}

START_TEST(the_governors_abandon_a_batch_as_a_whole)
{
    uint64_t number;

    begin_with_batch();
    EXPECT("no_payout", cancel_by_vote(1));
    EXPECT("done", pause_by(0));
    EXPECT("not_governor", cancel(USER, 1));
    EXPECT("done", cancel(0, 1));
    ck_assert_uint_eq(batch(3).state, VT_PAYOUT_STARTED);
    EXPECT("done", cancel(1, 1));
    ck_assert_uint_eq(payout(USER, 2).state, VT_PAYOUT_CANCELLED);
    ck_assert_uint_eq(balance(USER), 1000);
    EXPECT_ABSENT(vt_batch_of_get(box.state, 2, &number));
    EXPECT("no_payout", finish_batch(3, 5));
    resume();
    EXPECT("done", withdraw(900, FEE));
    EXPECT("done", start_batch());
    vt_box_end(&box);
}
END_TEST

START_TEST(a_vote_to_abandon_never_reverts_what_is_paid_meanwhile)
{
    begin_with_batch();
    EXPECT("done", pause_by(0));
    EXPECT("done", cancel(0, 1));
    EXPECT("done", finish_batch(3, 5));
    EXPECT("no_payout", cancel(1, 1));
    pass_time(VT_REVERT_AFTER_MS);
    EXPECT("done", cancel(1, 1));
    ck_assert_uint_eq(payout(USER, 1).state, VT_PAYOUT_PAID);
    EXPECT("done", cancel(0, 1));
    ck_assert_uint_eq(balance(USER), 1000);
    vt_box_end(&box);
}
END_TEST

START_TEST(paid_payouts_are_reverted_from_the_last_to_the_first)
{
    struct vt_recent_payout recent;

    begin_with_batch();
    EXPECT("done", finish_batch(3, 5));
    EXPECT("done", withdraw(400, FEE));
    EXPECT("done", start(USER, 4));
    EXPECT("done", finish(USER, 4, 1, 7));
    EXPECT("done",
           SEND(FIRST, REPORT_NOTE, report_note, 1, box.people[USER], 0,
                vt_view_of("\4\0\0\0\0\0\0", 8), .reason = VT_NOTE_UNDONE));
    EXPECT("no_payout", cancel_by_vote(4));
    pause_by_operators();
    EXPECT("not_governor", cancel(USER, 4));
    EXPECT_FOUND(vt_recent_payout_get(box.state, 1, 4, &recent));
    EXPECT("coin_returns",
           SEND(0, CUSTODY_COVER, custody_cover, toy, 1,
                {recent.change[0].units, 0}, recent.change[0].id));
    EXPECT("done", cancel(0, 4));
    pass_time(VT_REVERT_AFTER_MS);
    EXPECT("vault_short", cancel_by_vote(2));
    EXPECT("done", cancel(1, 4));
    EXPECT("vault_short", undo(1));
    EXPECT("done", cancel_by_vote(2));
    EXPECT("no_payout", cancel_by_vote(1));
    ck_assert_uint_eq(payout(USER, 1).state, VT_PAYOUT_CANCELLED);
    ck_assert_uint_eq(balance(USER), 1000);
    EXPECT("done", undo(1));
    ck_assert_uint_eq(asset().held.lo, 0);
    vt_box_end(&box);
}
END_TEST

START_TEST(a_paid_payout_is_signed_again_for_the_fee_that_it_paid)
{
    struct vt_recent_payout recent;

    begin_checked(VT_MODEL_COINS);
    deposit("only", 1000);
    EXPECT("done", withdraw(100, FEE));
    EXPECT("done", start(USER, 1));
    EXPECT("done",
           AGREE(PAYOUT_APPROVE, payout_approve, box.people[USER], 1, 9));
    EXPECT("done", sign(FIRST, 1, 2));
    EXPECT("done", finish(USER, 1, 1, 7));
    pause_by_operators();
    EXPECT("no_payout", sign(FIRST, 1, 2));
    EXPECT("done", sign(FIRST, 1, 3));
    EXPECT_FOUND(vt_recent_payout_get(box.state, 1, 1, &recent));
    ck_assert_uint_eq(recent.payout.fee_max.lo, 7);
    ck_assert_uint_eq(recent.payout.signature_count, 1);
    resume();
    EXPECT("done", AGREE(CUSTODY_PAUSE, custody_pause, toy, VT_PAUSE_BY_HAND));
    EXPECT("asset_paused", sign(SECOND, 1, 3));
    vt_box_end(&box);
}
END_TEST

START_TEST(with_accounts_a_paid_payout_is_never_reverted)
{
    begin_checked(VT_MODEL_ACCOUNTS);
    deposit("a", 1000);
    EXPECT("done", withdraw(100, FEE));
    EXPECT("done", start(USER, 1));
    EXPECT("done", finish(USER, 1, 1, 0));
    pass_time(VT_REVERT_AFTER_MS);
    EXPECT("done", pause_by(0));
    EXPECT("no_payout", cancel_by_vote(1));
    vt_box_end(&box);
}
END_TEST

static struct vt_tx_report_spend spend(uint64_t change)
{
    return (struct vt_tx_report_spend){
        .asset = toy,
        .vault = 1,
        .coin_count = 1,
        .coins = {{vt_view_str("spent"), 1, 1000}},
        .paid_count = 1,
        .paid = {1},
        .cost = 8,
        .change_count = 1,
        .change = {{vt_view_str("change"), 0, change}},
        .reference = "tx"};
}

START_TEST(a_spend_that_pays_a_waiting_withdrawal_ends_it)
{
    struct vt_tx_report_spend p;

    begin_checked(VT_MODEL_COINS);
    deposit("spent", 1000);
    p = spend(892);
    EXPECT("no_payout", agree(VT_TX_REPORT_SPEND, &p));
    EXPECT("done", withdraw(100, FEE));
    EXPECT("not_operator", submit(USER, VT_TX_REPORT_SPEND, &p));
    p = spend(893);
    EXPECT("bad_report", agree(VT_TX_REPORT_SPEND, &p));
    p = spend(892);
    p.paid[p.paid_count++] = 1;
    EXPECT("no_payout", agree(VT_TX_REPORT_SPEND, &p));
    p = spend(892);
    p.coins[0].units++;
    EXPECT("vault_short", agree(VT_TX_REPORT_SPEND, &p));
    p = spend(892);
    EXPECT("done", submit(FIRST, VT_TX_REPORT_SPEND, &p));
    ck_assert_uint_eq(payout(USER, 1).state, VT_PAYOUT_WAITING);
    EXPECT("done", submit(SECOND, VT_TX_REPORT_SPEND, &p));
    EXPECT("vault_short", agree(VT_TX_REPORT_SPEND, &p));
    ck_assert_uint_eq(payout(USER, 1).state, VT_PAYOUT_PAID);
    ck_assert_uint_eq(balance(USER), 892);
    ck_assert_uint_eq(asset().paused, 0);
    vt_box_end(&box);
}
END_TEST

START_TEST(what_a_spend_does_not_explain_is_a_loss_to_cover)
{
    struct vt_tx_report_spend p;

    begin_checked(VT_MODEL_COINS);
    deposit("spent", 1000);
    give(0, 400);
    EXPECT("done", withdraw(100, FEE));
    p = spend(570);
    p.cost = 30;
    EXPECT("done", agree(VT_TX_REPORT_SPEND, &p));
    ck_assert_uint_eq(payout(USER, 1).fee.lo, FEE);
    ck_assert_uint_eq(asset().paused, VT_PAUSE_SHORTFALL);
    ck_assert_uint_eq(asset().held.lo, 570 + 310);
    EXPECT("done", SEND(0, CUSTODY_COVER, custody_cover, toy, 1, {310, 0},
                        vt_view_str("spent")));
    ck_assert_uint_eq(asset().held.lo, 570);
    vt_box_end(&box);
}
END_TEST

START_TEST(an_undone_deposit_is_taken_back_and_can_arrive_again)
{
    struct vt_deposit entry;

    begin_checked(_i == 0 ? VT_MODEL_COINS : VT_MODEL_ACCOUNTS);
    deposit("credited", 1000);
    deposit("passed on", 500);
    give(0, 100);
    EXPECT("done", AGREE(REPORT_STRAY, report_stray, 1, 1, "", {3, 0},
                         vt_view_str("stray"), ""));
    EXPECT("done", undo(3));
    EXPECT("no_stray", SEND(USER, STRAY_CLAIM, stray_claim, 1, box.people[USER],
                            .number = 3));
    EXPECT("not_paused", undo(1));
    pause_by_operators();
    deposit("delayed", 50);
    EXPECT("not_operator", SEND(USER, REPORT_UNDONE, report_undone, 1, 1));
    EXPECT("done", undo(4));
    EXPECT("done", undo(1));
    EXPECT("reported", undo(1));
    EXPECT("no_funds", undo(2));
    EXPECT_FOUND(vt_own_deposit_get(box.state, &box.people[USER], 1, &entry));
    ck_assert_uint_eq(entry.state, VT_DEPOSIT_UNDONE);
    resume();
    EXPECT("reported",
           SEND(USER, DEPOSIT_RELEASE, deposit_release, box.people[USER], 4));
    ck_assert_uint_eq(balance(USER), 400);
    deposit("credited", 1000);
    ck_assert_uint_eq(balance(USER), 1400);
    vt_box_end(&box);
}
END_TEST

static const char *settle_debt(uint32_t who, enum vt_debt_act act)
{
    return SEND(who, DEBT_SETTLE, debt_settle, act, box.people[USER], 1);
}

static uint64_t debt(void)
{
    struct vt_deposit_debt entry = {0};

    (void)vt_deposit_debt_get(box.state, &toy, &box.people[USER], 1, &entry);
    return entry.amount.lo;
}

/* The customer has passed 700 of 1,000 to the first governor. */
static void begin_with_debt(void)
{
    begin_checked(VT_MODEL_COINS);
    box.rules->version = VT_RULES_DEBTS;
    deposit("spent", 1000);
    give(0, 700);
    pause_by_operators();
    EXPECT("done", undo(1));
    ck_assert(balance(USER) == 0 && debt() == 700 && asset().held.lo == 0);
    EXPECT("debts_uncovered", SEND(0, CUSTODY_RESUME, custody_resume, toy, 0));
}

START_TEST(a_debt_is_collected_or_covered_and_then_owed_to_the_creditor)
{
    begin_with_debt();
    EXPECT("no_funds", settle_debt(FIRST, VT_DEBT_COLLECT));
    EXPECT("done", SEND(0, TRANSFER, transfer, box.people[USER], toy, {200, 0},
                        vt_view_str("")));
    EXPECT("done", settle_debt(FIRST, VT_DEBT_COLLECT));
    EXPECT("no_funds", settle_debt(1, VT_DEBT_COVER));
    EXPECT("done", settle_debt(0, VT_DEBT_COVER));
    EXPECT("no_debt", settle_debt(0, VT_DEBT_COVER));
    ck_assert(balance(USER) == 0 && balance(0) == 0 && debt() == 500);
    resume();
    deposit("spent", 1000);
    ck_assert(balance(USER) == 500 && balance(0) == 500 && debt() == 0);
    vt_box_end(&box);
}
END_TEST

START_TEST(a_deposit_that_is_mined_again_pays_its_debt_during_the_pause)
{
    begin_with_debt();
    deposit("spent", 1000);
    ck_assert(balance(USER) == 0 && debt() == 0 && asset().delayed.lo == 300);
    EXPECT("asset_paused",
           SEND(USER, DEPOSIT_RELEASE, deposit_release, box.people[USER], 2));
    resume();
    EXPECT("done",
           SEND(USER, DEPOSIT_RELEASE, deposit_release, box.people[USER], 2));
    ck_assert(balance(USER) == 300 && balance(0) == 700);
    vt_box_end(&box);
}
END_TEST

START_TEST(a_vote_to_undo_ends_with_its_pause)
{
    begin_checked(VT_MODEL_COINS);
    deposit("a", 1000);
    pause_by_operators();
    EXPECT("done", SEND(FIRST, REPORT_UNDONE, report_undone, 1, 1));
    resume();
    pause_by_operators();
    EXPECT("done", SEND(SECOND, REPORT_UNDONE, report_undone, 1, 1));
    ck_assert_uint_eq(balance(USER), 1000);
    vt_box_end(&box);
}
END_TEST

static void deposit_and_pay(const char *coin)
{
    deposit(coin, 1000);
    EXPECT("done", withdraw(100, FEE));
    EXPECT("done", start(USER, last_payout()));
    EXPECT("done", finish(USER, last_payout(), 1, 1));
}

START_TEST(recent_deposits_and_payouts_are_kept_for_seven_days)
{
    struct vt_recent_deposit arrived;
    struct vt_recent_payout paid;
    struct vt_batch_item item;

    begin_with_batch();
    EXPECT("done", finish_batch(3, 5));
    pass_time(WEEK_MS - 1000);
    deposit_and_pay("a");
    EXPECT_FOUND(vt_recent_deposit_get(box.state, 1, 1, &arrived));
    EXPECT_FOUND(vt_batch_item_get(box.state, 3, 1, &item));
    pass_time(1000);
    deposit_and_pay("b");
    EXPECT_ABSENT(vt_recent_deposit_get(box.state, 1, 1, &arrived));
    EXPECT_ABSENT(vt_recent_payout_get(box.state, 1, 3, &paid));
    EXPECT_ABSENT(vt_batch_item_get(box.state, 3, 1, &item));
    EXPECT_FOUND(vt_recent_payout_get(box.state, 1, 4, &paid));
    EXPECT("done", pause_by(0));
    EXPECT("no_payout", cancel_by_vote(1));
    EXPECT("reported", undo(1));
    EXPECT("reported", report(FIRST, "only", 1000));
    vt_box_end(&box);
}
END_TEST

void add_repairs(Suite *suite)
{
    const TTest *const tests[] = {
        the_governors_abandon_a_batch_as_a_whole,
        a_vote_to_abandon_never_reverts_what_is_paid_meanwhile,
        paid_payouts_are_reverted_from_the_last_to_the_first,
        a_paid_payout_is_signed_again_for_the_fee_that_it_paid,
        with_accounts_a_paid_payout_is_never_reverted,
        a_spend_that_pays_a_waiting_withdrawal_ends_it,
        what_a_spend_does_not_explain_is_a_loss_to_cover,
        a_vote_to_undo_ends_with_its_pause,
        a_debt_is_collected_or_covered_and_then_owed_to_the_creditor,
        a_deposit_that_is_mined_again_pays_its_debt_during_the_pause,
        recent_deposits_and_payouts_are_kept_for_seven_days};
    TCase *models = tcase_create("undone");

    VT_SUITE_ADD(suite, "repairs", tests);
    tcase_set_timeout(models, 60);
    tcase_add_loop_test(
        models, an_undone_deposit_is_taken_back_and_can_arrive_again, 0, 2);
    suite_add_tcase(suite, models);
}
