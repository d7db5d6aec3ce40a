/* SPDX-License-Identifier: Apache-2.0
 *
 * check_custody.c - deposits, single payouts and pauses, as they have been
 * since rule version 2.
 */
#include "modules/custody/tests/fixture.h"

#include "base/rng.h"

#include <stdio.h>

START_TEST(one_operator_can_mint_nothing_and_name_no_address)
{
    struct vt_deposit_address address;

    begin(VT_MODEL_COINS);
    EXPECT("not_operator", report(USER, "a", 1000));
    EXPECT("done", report(FIRST, "a", 9000));
    EXPECT("reported", report(FIRST, "a", 9000));
    EXPECT("done", report(SECOND, "a", 1000));
    ck_assert_uint_eq(balance(USER), 0);
    EXPECT("done", report(THIRD, "a", 1000));
    EXPECT("reported", report(FIRST, "a", 1000));
    EXPECT("reported", report(SECOND, "a", 1000));
    EXPECT("dust", report(FIRST, "b", SMALLEST - 1));
    ck_assert_uint_eq(balance(USER), 1000);
    EXPECT("not_issuer", SEND(0, ASSET_ISSUE, asset_issue, toy, box.people[0],
                              vt_amount_u64(1)));

    EXPECT("done",
           SEND(FIRST, REPORT_ADDRESS, report_address, 1, 1, "own", ""));
    EXPECT("done", SEND(THIRD, REPORT_ADDRESS, report_address, 1, 1, "ok", ""));
    (void)vt_deposit_address_get(box.state, 1, &box.people[USER], &address);
    ck_assert_str_eq(address.address, "");
    EXPECT("done",
           SEND(SECOND, REPORT_ADDRESS, report_address, 1, 1, "ok", ""));
    (void)vt_deposit_address_get(box.state, 1, &box.people[USER], &address);
    ck_assert_str_eq(address.address, "ok");
    vt_box_end(&box);
}
END_TEST

START_TEST(every_attempt_spends_the_same_coins_and_one_is_paid)
{
    begin(VT_MODEL_COINS);
    deposit("large", 100000);
    deposit("fitting", 1000);
    deposit("small", 100);
    EXPECT("dust", withdraw(SMALLEST - 1, FEE));
    EXPECT("low_outside_fee", withdraw(500, FEE - 1));
    EXPECT("no_funds", withdraw(101100, FEE));
    EXPECT("done", withdraw(500, FEE));
    EXPECT("done", approve(FIRST, USER, 1, 1000000));
    EXPECT("no_payout", sign(FIRST, 1, 0));
    EXPECT("done", approve(SECOND, USER, 1, 5));
    ck_assert_uint_eq(payout(USER, 1).rate, 5);
    EXPECT("no_payout", cancel(USER, 1));
    EXPECT("done", sign(SECOND, 1, 1));
    EXPECT("reported", sign(SECOND, 1, 1));
    EXPECT("not_operator", sign(USER, 1, 1));
    EXPECT("done", approve(THIRD, USER, 1, 9));
    EXPECT("no_payout", sign(THIRD, 1, 1));
    EXPECT("vault_short",
           SEND(USER, WITHDRAW_RAISE, withdraw_raise, 1, toy, {501, 0}));
    EXPECT("done", SEND(USER, WITHDRAW_RAISE, withdraw_raise, 1, toy, {50, 0}));
    ck_assert_uint_eq(payout(USER, 1).attempt, 3);
    ck_assert_uint_eq(payout(USER, 1).signature_count, 0);
    ck_assert_uint_eq(payout(USER, 1).coin_count, 1);
    ck_assert(vt_view_eq(payout(USER, 1).coins[0].id, vt_view_str("fitting")));
    EXPECT("bad_report", finish(USER, 1, 1, 51));
    EXPECT("done", finish(USER, 1, 1, 30));
    EXPECT("no_payout", finish(USER, 1, 1, 30));
    ck_assert_uint_eq(balance(USER), 101100 - 530);
    ck_assert_uint_eq(asset().held.lo, 101100 - 530);
    vt_box_end(&box);
}
END_TEST

START_TEST(a_withdrawal_waits_for_change_and_can_be_cancelled)
{
    begin(VT_MODEL_COINS);
    deposit("only", 1000);
    for (int i = 0; i < 3; i++) {
        EXPECT("done", withdraw(100, FEE));
    }
    EXPECT("done", start(USER, 1));
    EXPECT("vault_short", start(USER, 2));
    EXPECT("not_governor", cancel(FIRST, 3));
    EXPECT("done", cancel(USER, 3));
    EXPECT("done", finish(USER, 1, 1, 7));
    EXPECT("done", start(USER, 2));
    ck_assert_uint_eq(payout(USER, 2).coins[0].units, 893);
    ck_assert_uint_eq(payout(USER, 2).coins[0].slot, 0);
    ck_assert_uint_eq(balance(USER), 893 - 120);
    vt_box_end(&box);
}
END_TEST

START_TEST(with_accounts_the_operators_share_the_fee_even_of_a_failure)
{
    begin(VT_MODEL_ACCOUNTS);
    deposit("a", 1000);
    EXPECT("done", withdraw(100, 500));
    EXPECT("done", withdraw(200, FEE));
    EXPECT("done", start(USER, 1));
    EXPECT("done", start(USER, 2));
    EXPECT("done", finish(USER, 1, 1, 0));
    EXPECT("done", finish(USER, 2, 0, 0));
    ck_assert_uint_eq(payout(USER, 2).state, VT_PAYOUT_FAILED);
    ck_assert_uint_eq(balance(USER), 900 - 2 * FEE);
    ck_assert_uint_eq(balance(FIRST) + balance(SECOND), 28);
    ck_assert_uint_eq(balance(THIRD), 12);
    ck_assert_uint_eq(asset().held.lo, 900);
    vt_box_end(&box);
}
END_TEST

START_TEST(the_daily_limit_refuses_withdrawals_and_delays_deposits)
{
    struct vt_tx_deposit_release release = {.number = 2};

    begin(VT_MODEL_ACCOUNTS);
    release.account = box.people[USER];
    deposit("a", 1000);
    EXPECT("done", set_asset(0, 500));
    deposit("b", 400);
    EXPECT("daily_limit", submit(FIRST, VT_TX_DEPOSIT_RELEASE, &release));
    EXPECT("done", withdraw(300, FEE));
    EXPECT("daily_limit", withdraw(201, FEE));
    EXPECT("done", cancel(0, 1));
    EXPECT("done", withdraw(500, FEE));
    ck_assert_uint_eq(balance(USER), 480);
    box.gap_ms = VT_CUSTODY_DAY_MS;
    EXPECT("done", submit(FIRST, VT_TX_DEPOSIT_RELEASE, &release));
    EXPECT("reported", submit(FIRST, VT_TX_DEPOSIT_RELEASE, &release));
    EXPECT("done", withdraw(500, FEE));
    ck_assert_uint_eq(balance(USER), 360);
    vt_box_end(&box);
}
END_TEST

static void add_hold(void *sum, const struct vt_hold *hold)
{
    *(uint64_t *)sum += hold->amount.lo;
}

static uint64_t held_for_user(void)
{
    struct vt_ledger_store store;
    uint64_t sum = 0;
    struct vt_hold_search search = {.store = &store,
                                    .owner = box.people[USER],
                                    .handle = add_hold,
                                    .ctx = &sum};

    vt_store_init(&store, box.state, (const uint8_t[16]){0});
    do {
        search.reads_left = 1;
    } while (vt_holds_list(&search));
    vt_store_fini(&store);
    return sum;
}

START_TEST(a_deposit_above_the_daily_limit_is_credited_in_parts)
{
    struct vt_tx_deposit_release release = {.number = 2};
    struct vt_deposit entry;

    begin_checked(VT_MODEL_ACCOUNTS);
    release.account = box.people[USER];
    EXPECT("done", set_asset(0, 500));
    deposit("small", 400);
    deposit("large", 1050);
    EXPECT("daily_limit", submit(FIRST, VT_TX_DEPOSIT_RELEASE, &release));
    box.rules->version = VT_RULES_DEPOSIT_PARTS;
    EXPECT("done", submit(FIRST, VT_TX_DEPOSIT_RELEASE, &release));
    EXPECT("daily_limit", submit(FIRST, VT_TX_DEPOSIT_RELEASE, &release));
    ck_assert_uint_eq(balance(USER), 500);
    ck_assert_uint_eq(held_for_user(), 950);
    pass_time(VT_CUSTODY_DAY_MS);
    EXPECT("done", submit(FIRST, VT_TX_DEPOSIT_RELEASE, &release));
    ck_assert_uint_eq(balance(USER), 1000);
    pass_time(VT_CUSTODY_DAY_MS);
    EXPECT("done", submit(FIRST, VT_TX_DEPOSIT_RELEASE, &release));
    EXPECT_FOUND(vt_own_deposit_get(box.state, &release.account, 2, &entry));
    ck_assert(entry.state == VT_DEPOSIT_CREDITED && entry.amount.lo == 1050);
    deposit("undone", 600);
    ck_assert(balance(USER) == 1500 && held_for_user() == 550);
    EXPECT("done", pause_by(0));
    EXPECT("done", AGREE(REPORT_UNDONE, report_undone, 1, 3));
    ck_assert(balance(USER) == 1450 && held_for_user() == 0);
    vt_box_end(&box);
}
END_TEST

START_TEST(a_shortfall_pauses_until_it_is_covered_and_the_governors_resume)
{
    begin(VT_MODEL_COINS);
    deposit("kept", 1000);
    deposit("lost", 300);
    EXPECT("done", SEND(USER, TRANSFER, transfer, box.people[0], toy, {300, 0},
                        vt_view_str("")));
    EXPECT("done", SEND(FIRST, CUSTODY_PAUSE, custody_pause, toy, 1));
    EXPECT("done", SEND(FIRST, REPORT_AUDIT, report_audit, toy, {1300, 0}));
    EXPECT("done", SEND(SECOND, REPORT_AUDIT, report_audit, toy, {0, 0}));
    EXPECT("done", withdraw(100, FEE));
    EXPECT("done", SEND(THIRD, REPORT_AUDIT, report_audit, toy, {300, 0}));
    ck_assert_uint_eq(asset().missing.lo, 300);
    EXPECT("asset_paused", withdraw(100, FEE));
    EXPECT("asset_paused", start(USER, 1));
    deposit("late", 50);
    ck_assert_uint_eq(asset().delayed.lo, 50);
    EXPECT("vault_short", SEND(0, CUSTODY_COVER, custody_cover, toy, 1,
                               {300, 0}, vt_view_str("kept")));
    EXPECT("done", SEND(0, CUSTODY_COVER, custody_cover, toy, 1, {300, 0},
                        vt_view_str("lost")));
    EXPECT("done", govern(VT_TX_CUSTODY_RESUME,
                          &(struct vt_tx_custody_resume){toy, 20}));
    ck_assert_uint_eq(network().progress[0].height, 480);
    EXPECT("reported", SEND(FIRST, REPORT_PROGRESS, report_progress, 1,
                            network().resets - 1, 600, {{1}}, 601));
    /* The vote before the last pause does not count for the next one. */
    EXPECT("done", SEND(SECOND, CUSTODY_PAUSE, custody_pause, toy, 2));
    EXPECT("done", start(USER, 1));
    EXPECT("done", SEND(1, CUSTODY_PAUSE, custody_pause, toy, 1));
    EXPECT("asset_paused", sign(FIRST, 1, 1));
    EXPECT("not_governor", cancel(USER, 1));
    EXPECT("done", cancel(0, 1));
    ck_assert_uint_eq(payout(USER, 1).state, VT_PAYOUT_STARTED);
    EXPECT("done", cancel(1, 1));
    ck_assert_uint_eq(balance(USER), 1000);
    vt_box_end(&box);
}
END_TEST

START_TEST(a_rotation_moves_the_funds_and_ends_the_votes_of_those_who_left)
{
    begin(VT_MODEL_COINS);
    deposit("a", 1000);
    EXPECT("done", SEND(USER, TRANSFER, transfer, box.people[0], toy, {100, 0},
                        vt_view_str("")));
    EXPECT("not_governor",
           SEND(FIRST, CUSTODY_SWEEP, custody_sweep, toy, 1, {FEE, 0}));
    EXPECT("done", report(FIRST, "b", 500));
    EXPECT("done", add_vault(1, SECOND, THIRD));
    EXPECT("done", report(SECOND, "b", 500));
    EXPECT("not_operator", report(FIRST, "b", 500));
    ck_assert_uint_eq(asset().held.lo, 1000);
    EXPECT("done", report(THIRD, "b", 500));

    EXPECT("done", withdraw(1200, FEE));
    EXPECT("vault_short", start(USER, 1));
    EXPECT("done", SEND(0, CUSTODY_SWEEP, custody_sweep, toy, 1, {FEE, 0}));
    EXPECT("done", SEND(0, CUSTODY_SWEEP, custody_sweep, toy, 1, {FEE, 0}));
    EXPECT("done", start(0, 2));
    EXPECT("done", start(0, 3));
    ck_assert_uint_eq(payout(0, 3).state, VT_PAYOUT_CANCELLED);
    EXPECT("done", SEND(FIRST, PAYOUT_SIGN, payout_sign, box.people[0], 2, 1,
                        vt_view_str("signature")));
    EXPECT("done", finish(0, 2, 1, 15));
    ck_assert_uint_eq(balance(0), 85);
    EXPECT("done", start(USER, 1));
    ck_assert_uint_eq(payout(USER, 1).coins[0].units, 1485);
    ck_assert_uint_eq(payout(USER, 1).coins[0].slot, 2);
    vt_box_end(&box);
}
END_TEST

/* Takes one payout a step further. Returns what left the vaults. */
static uint64_t advance(struct vt_rng *rng, uint64_t number, int has_coins)
{
    const struct vt_payout before = payout(USER, number);
    const uint64_t cost = has_coins ? vt_rng_below(rng, FEE + 1) : 0;
    const int is_paid = vt_rng_below(rng, 4) != 0;

    /* The first operator lies about everything. */
    (void)SEND(FIRST, REPORT_PAYOUT, report_payout, box.people[USER], number,
               (uint8_t)!is_paid, {1, 0}, vt_view_str("false"), "");
    if (before.state == VT_PAYOUT_WAITING) {
        (void)(is_paid ? start(USER, number) : cancel(USER, number));
        return 0;
    }
    return strcmp(finish(USER, number, is_paid, cost), "done") == 0 && is_paid
               ? before.amount.lo + cost
               : 0;
}

START_TEST(random_histories_hold_what_came_in_less_what_went_out)
{
    const int has_coins = _i % 2;
    uint64_t outside = 0;
    uint64_t payouts = 0;
    struct vt_rng rng;

    vt_rng_init(&rng, (uint64_t)_i);
    begin(has_coins ? VT_MODEL_COINS : VT_MODEL_ACCOUNTS);
    for (int step = 0; step < 300; step++) {
        const uint64_t choice = vt_rng_below(&rng, 8);
        const uint64_t amount = SMALLEST + vt_rng_below(&rng, 5000);
        char coin[32];

        (void)snprintf(coin, sizeof coin, "coin %d", step);
        if (choice == 0) {
            (void)report(FIRST, coin, amount + 1);
            deposit(coin, amount);
            outside += amount;
        } else if (choice == 1 || payouts == 0) {
            payouts += strcmp(withdraw(amount, FEE), "done") == 0;
        } else {
            outside -= advance(
                &rng, payouts - vt_rng_below(&rng, payouts < 5 ? payouts : 5),
                has_coins);
        }
        ck_assert_uint_eq(asset().held.lo, outside);
    }
    ck_assert_uint_gt(payouts, 15);
    vt_box_end(&box);
}
END_TEST

static const char *set_network(const char *name, const char *adapter)
{
    struct vt_tx_custody_network p = {.network = {.identity = "toy:1",
                                                  .model = VT_MODEL_COINS,
                                                  .addresses = VT_ADDRESS_ANY,
                                                  .depth = 3}};

    (void)snprintf(p.network.name, sizeof p.network.name, "%s", name);
    (void)snprintf(p.network.adapter, sizeof p.network.adapter, "%s", adapter);
    return govern(VT_TX_CUSTODY_NETWORK, &p);
}

START_TEST(from_rule_version_3_a_new_network_needs_a_listed_adapter)
{
    vt_box_begin(&box, "governors", 2);
    box.rules->version = 3;
    EXPECT("done", set_network("first", "toy"));
    (void)snprintf(box.rules->settlements, sizeof box.rules->settlements,
                   "toys, Bitcoin");
    EXPECT("adapter_not_listed", set_network("second", "toy"));
    EXPECT("done", set_network("second", "bitcoin"));
    EXPECT("done", set_network("first", "toy"));
    box.rules->version = 2;
    EXPECT("done", set_network("third", "toy"));
    vt_box_end(&box);
}
END_TEST

START_TEST(from_rule_version_3_depositors_and_operators_can_spend)
{
    begin(VT_MODEL_COINS);
    box.people[USER] = vt_address_outside;
    EXPECT("done", SEND(FIRST, DEPOSIT_OPEN, deposit_open, .network = 1,
                        .account = box.people[USER]));
    box.rules->version = 3;
    EXPECT("dead_recipient", SEND(FIRST, DEPOSIT_OPEN, deposit_open,
                                  .network = 1, .account = box.people[USER]));
    EXPECT("dead_recipient", add_vault(FIRST, SECOND, USER));
    vt_box_end(&box);
}
END_TEST

START_TEST(proposals_on_two_networks_stand_side_by_side)
{
    const struct vt_tx_custody_network one = {
        {"one", "toy", "toy:2", VT_MODEL_ACCOUNTS, VT_ADDRESS_ANY, .depth = 2},
        0};
    struct vt_tx_custody_network two = one;
    struct vt_custody_counts counts;

    begin(VT_MODEL_ACCOUNTS);
    box.rules->version = 3;
    memcpy(two.network.name, "two", 4);
    EXPECT("done", submit(0, VT_TX_CUSTODY_NETWORK, &one));
    EXPECT("done", submit(0, VT_TX_CUSTODY_NETWORK, &two));
    EXPECT("done", submit(1, VT_TX_CUSTODY_NETWORK, &one));
    (void)vt_custody_counts_get(box.state, &counts);
    ck_assert_uint_eq(counts.networks, 2);
    EXPECT("done", SEND(1, PROPOSAL_VOTE, proposal_vote, 2, VT_VOTE_APPROVE));
    (void)vt_custody_counts_get(box.state, &counts);
    ck_assert_uint_eq(counts.networks, 3);
    vt_box_end(&box);
}
END_TEST

START_TEST(a_vote_to_abandon_a_payout_ends_with_its_pause)
{
    begin(VT_MODEL_COINS);
    box.rules->version = 3;
    deposit("only", 1000);
    EXPECT("done", withdraw(100, FEE));
    EXPECT("done", start(USER, 1));
    EXPECT("done", pause_by(0));
    EXPECT("done", cancel(0, 1));
    resume();
    EXPECT("done", pause_by(FIRST));
    EXPECT("done", pause_by(SECOND));
    EXPECT("done", cancel(1, 1));
    ck_assert_uint_eq(payout(USER, 1).state, VT_PAYOUT_STARTED);
    EXPECT("done", cancel(0, 1));
    ck_assert_uint_eq(payout(USER, 1).state, VT_PAYOUT_CANCELLED);
    vt_box_end(&box);
}
END_TEST

START_TEST(one_governor_cannot_undo_a_resume_for_seven_days)
{
    begin(VT_MODEL_COINS);
    box.rules->version = 3;
    EXPECT("done", pause_by(0));
    resume();                    /* proposal 1 */
    EXPECT("done", pause_by(0)); /* proposal 2 */
    ck_assert_uint_eq(asset().paused, 0);
    EXPECT("done", SEND(1, PROPOSAL_VOTE, proposal_vote, 2, VT_VOTE_APPROVE));
    ck_assert_uint_eq(asset().paused, VT_PAUSE_BY_HAND);
    EXPECT("proposal_closed",
           SEND(0, PROPOSAL_VOTE, proposal_vote, 1, VT_VOTE_APPROVE));
    resume();
    EXPECT("proposal_closed",
           SEND(0, PROPOSAL_VOTE, proposal_vote, 2, VT_VOTE_APPROVE));
    box.gap_ms = 7 * 24 * 3600 * 1000;
    vt_box_open(&box);
    vt_box_close(&box);
    EXPECT("done", pause_by(0));
    ck_assert_uint_eq(asset().paused, VT_PAUSE_BY_HAND);
    vt_box_end(&box);
}
END_TEST

static const char *report_restore(uint32_t who, uint32_t network)
{
    return submit(who, VT_TX_REPORT_RESTORE, &network);
}

START_TEST(one_operator_or_governor_records_a_restore_for_good)
{
    for (uint32_t who = 0; who <= FIRST; who += FIRST) {
        struct vt_custody_restore record;

        begin(VT_MODEL_ACCOUNTS);
        EXPECT("unknown_kind", report_restore(who, 1));
        box.rules->version = 3;
        EXPECT("not_operator", report_restore(USER, 1));
        EXPECT("no_network", report_restore(FIRST, 2));
        ck_assert_int_eq(vt_custody_restore_get(box.state, &record),
                         VT_E_NOTFOUND);
        EXPECT("done", report_restore(who, who == FIRST));
        EXPECT("done", pause_by(0));
        resume();
        EXPECT("reported", report_restore(SECOND, 1));
        ck_assert_int_eq(vt_custody_restore_get(box.state, &record), VT_OK);
        ck_assert(vt_address_eq(&record.sender, &box.people[who]));
        vt_box_end(&box);
    }
}
END_TEST

static void add_first_rules(Suite *suite)
{
    const TTest *const tests[] = {
        one_operator_or_governor_records_a_restore_for_good,
        proposals_on_two_networks_stand_side_by_side,
        a_vote_to_abandon_a_payout_ends_with_its_pause,
        one_governor_cannot_undo_a_resume_for_seven_days,
        from_rule_version_3_a_new_network_needs_a_listed_adapter,
        from_rule_version_3_depositors_and_operators_can_spend,
        one_operator_can_mint_nothing_and_name_no_address,
        every_attempt_spends_the_same_coins_and_one_is_paid,
        a_withdrawal_waits_for_change_and_can_be_cancelled,
        with_accounts_the_operators_share_the_fee_even_of_a_failure,
        the_daily_limit_refuses_withdrawals_and_delays_deposits,
        a_deposit_above_the_daily_limit_is_credited_in_parts,
        a_shortfall_pauses_until_it_is_covered_and_the_governors_resume,
        a_rotation_moves_the_funds_and_ends_the_votes_of_those_who_left};
    TCase *seeds = tcase_create("seeds");

    VT_SUITE_ADD(suite, "custody", tests);
    tcase_set_timeout(seeds, 60);
    tcase_add_loop_test(
        seeds, random_histories_hold_what_came_in_less_what_went_out, 0, 6);
    suite_add_tcase(suite, seeds);
}

int main(void)
{
    Suite *suite = suite_create("custody");

    add_first_rules(suite);
    add_terms(suite);
    add_batches(suite);
    add_strays(suite);
    add_repairs(suite);
    return vt_suite_run(suite);
}
