/* SPDX-License-Identifier: Apache-2.0
 *
 * strays.c - funds that were not credited, and notes about what is on its way.
 */
#include "modules/custody/tests/fixture.h"

#include "modules/custody/internal.h"

#include <stdio.h>

static const struct vt_address nobody;

static struct vt_tx_report_stray stray_of(uint32_t slot, const char *token,
                                          uint64_t units, const char *coin)
{
    struct vt_tx_report_stray p = {1, slot, .units = {units, 0},
                                   .coin = vt_view_str(coin)};

    (void)snprintf(p.token, sizeof p.token, "%s", token);
    return p;
}

static const char *stray(uint32_t slot, const char *token, uint64_t units,
                         const char *coin)
{
    const struct vt_tx_report_stray p = stray_of(slot, token, units, coin);

    return agree(VT_TX_REPORT_STRAY, &p);
}

static const char *claim(uint32_t who, uint64_t number, const char *to,
                         uint64_t units)
{
    struct vt_tx_stray_claim p = {1, box.people[USER], number,
                                  .units = {units, 0}, .fee_max = {FEE, 0}};

    (void)snprintf(p.destination, sizeof p.destination, "%s", to);
    return submit(who, VT_TX_STRAY_CLAIM, &p);
}

static const char *assign(uint64_t number, uint64_t units)
{
    return GOVERN(STRAY_ASSIGN, stray_assign, 1, number, box.people[USER], 1,
                  "", {units, 0});
}

static struct vt_network_tally tally(void)
{
    struct vt_network_tally entry;

    (void)vt_network_tally_get(box.state, 1, &entry);
    return entry;
}

START_TEST(only_its_account_credits_or_returns_a_small_deposit)
{
    const struct vt_tx_report_stray p = stray_of(1, "", 9, "a");

    begin_checked(VT_MODEL_COINS);
    EXPECT("not_operator", submit(USER, VT_TX_REPORT_STRAY, &p));
    EXPECT("done", submit(FIRST, VT_TX_REPORT_STRAY, &p));
    EXPECT("no_stray", claim(USER, 1, "", 0));
    EXPECT("done", submit(SECOND, VT_TX_REPORT_STRAY, &p));
    EXPECT("reported", stray(1, "", 9, "a"));
    EXPECT("reported", report(FIRST, "a", 90));
    EXPECT("bad_report", stray(2, "", 9, "b"));
    EXPECT("bad_report", stray(1, "", 0, "b"));
    EXPECT("not_claimant", claim(FIRST, 1, "", 0));
    quote(1, 9, 1);
    EXPECT("dust", claim(USER, 1, "", 0));
    quote(1, 8, 1);
    EXPECT("done", claim(USER, 1, "", 0));
    EXPECT("no_stray", claim(USER, 1, "", 0));
    ck_assert_uint_eq(balance(USER), 9);

    deposit("fee", 100);
    EXPECT("done", stray(1, "", 9, "b"));
    EXPECT("no_funds", claim(USER, 3, "back", 10));
    EXPECT("dust", claim(USER, 3, "back", 0));
    EXPECT("done", claim(USER, 3, "back", 9));
    EXPECT("done", start_batch());
    EXPECT("done", finish_batch(2, 11));
    ck_assert_uint_eq(balance(USER), 98);
    ck_assert_uint_eq(tally().strays, 0);
    vt_box_end(&box);
}
END_TEST

START_TEST(the_governors_give_an_ownerless_stray_to_an_account)
{
    begin_checked(VT_MODEL_COINS);
    EXPECT("done", stray(0, "", 500, "a"));
    EXPECT("done", stray(1, "", 5, "b"));
    EXPECT("not_claimant",
           SEND(USER, STRAY_CLAIM, stray_claim, 1, nobody, .number = 1));
    EXPECT("not_governor", SEND(FIRST, STRAY_ASSIGN, stray_assign, 1, 1,
                                .account = box.people[FIRST]));
    EXPECT("dead_recipient", GOVERN(STRAY_ASSIGN, stray_assign, 1, 1,
                                    .account = vt_address_outside));
    EXPECT("no_stray", assign(2, 0));
    EXPECT("done", SEND(0, STRAY_ASSIGN, stray_assign, 1, 1, box.people[USER],
                        .vault = 1));
    EXPECT("no_stray", claim(USER, 1, "", 0));
    EXPECT("done", SEND(1, STRAY_ASSIGN, stray_assign, 1, 1, box.people[USER],
                        .vault = 1));
    EXPECT("not_claimant", claim(FIRST, 1, "mine", 400));
    EXPECT("done", claim(FIRST, 1, "", 0));
    ck_assert_uint_eq(balance(USER), 500);
    EXPECT("done", pause_by(0));
    EXPECT("done", AGREE(REPORT_UNDONE, report_undone, 1, 1));
    ck_assert_uint_eq(balance(USER), 0);
    vt_box_end(&box);
}
END_TEST

START_TEST(a_surplus_that_enough_operators_find_is_given_out_once)
{
    struct vt_asset_balance found;

    begin_checked(VT_MODEL_ACCOUNTS);
    EXPECT("not_operator", SEND(USER, REPORT_BALANCE, report_balance, toy,
                                {900, 0}, {900, 0}, 1));
    EXPECT("done", SEND(FIRST, REPORT_BALANCE, report_balance, toy, {900, 0},
                        {900, 0}, 1));
    EXPECT("no_stray", assign(0, 50));
    EXPECT("done",
           AGREE(REPORT_BALANCE, report_balance, toy, {70, 0}, {50, 0}, 1));
    EXPECT_FOUND(vt_asset_balance_get(box.state, &toy, &found));
    ck_assert_uint_eq(found.found.lo, 70);
    EXPECT("no_stray", assign(0, 51));
    EXPECT("done", assign(0, 50));
    EXPECT("done", SEND(FIRST, REPORT_BALANCE, report_balance, toy, {900, 0},
                        {900, 0}, 2));
    EXPECT("no_stray", assign(0, 49));
    EXPECT("done", claim(USER, 1, "", 0));
    ck_assert_uint_eq(balance(USER), 50);
    vt_box_end(&box);
}
END_TEST

START_TEST(an_unlisted_token_is_a_stray_again_unless_its_return_is_paid)
{
    struct vt_stray returned;

    begin_checked(VT_MODEL_ACCOUNTS);
    EXPECT("done", stray(1, "token", 7000, "a"));
    EXPECT("not_outside", claim(USER, 1, "", 0));
    EXPECT("no_funds", claim(USER, 1, "back", 0));
    deposit("fee", 100);
    EXPECT("not_claimant", claim(FIRST, 1, "back", 0));
    EXPECT("token_destination", claim(USER, 1, "Token", 0));
    EXPECT("done", claim(USER, 1, "back", 0));
    EXPECT("no_stray", claim(USER, 1, "back", 0));
    EXPECT("done", cancel(USER, 1));
    EXPECT_ABSENT(vt_returned_stray_get(box.state, 1, &returned));
    ck_assert_uint_eq(balance(USER), 100);

    EXPECT("done", claim(USER, 1, "back", 0));
    EXPECT("done", start(USER, 2));
    EXPECT("no_payout", SEND(USER, PAYOUT_BOOST, payout_boost, box.people[USER],
                             2, toy, {9, 0}));
    EXPECT("done", finish(USER, 2, 0, 0));
    EXPECT("done", claim(USER, 1, "back", 0));
    EXPECT("done", start(USER, 3));
    EXPECT("done", pause_by(0));
    EXPECT("done",
           GOVERN(WITHDRAW_CANCEL, withdraw_cancel, box.people[USER], 3));
    resume();
    EXPECT("done", claim(USER, 1, "back", 0));
    EXPECT("done", start(USER, 4));
    EXPECT("done", finish(USER, 4, 1, 0));
    EXPECT("no_stray", claim(USER, 1, "back", 0));
    EXPECT_FOUND(vt_returned_stray_get(box.state, 4, &returned));
    ck_assert_uint_eq(returned.units.lo, 7000);
    ck_assert_uint_eq(balance(USER), 100 - 2 * FEE);
    ck_assert_uint_eq(asset().held.lo, 100);
    ck_assert_uint_eq(tally().strays, 0);
    vt_box_end(&box);
}
END_TEST

START_TEST(anybody_credits_a_stray_whose_token_has_been_listed)
{
    struct vt_amount amount;
    struct vt_hash id;

    begin_checked(VT_MODEL_ACCOUNTS);
    EXPECT("done", stray(1, "token", 7000, "a"));
    EXPECT("done", set_token("TOK", "token", 0));
    EXPECT("not_claimant", claim(FIRST, 1, "", 0));
    EXPECT("done", confirm(SECOND, "TOK", ""));
    EXPECT("done", confirm(THIRD, "TOK", ""));
    EXPECT("done", claim(FIRST, 1, "", 0));
    vt_asset_id(&vt_address_outside, vt_view_str("TOK"), &id);
    (void)vt_balance_get(box.state, &box.people[USER], &id, &amount);
    ck_assert_uint_eq(amount.lo, 7000);
    vt_box_end(&box);
}
END_TEST

START_TEST(dust_cannot_keep_an_ordinary_amount_off_the_list)
{
    begin_checked(VT_MODEL_COINS);
    vt_box_open(&box);
    vt_network_tally_save(box.exec->store, 1,
                          &(struct vt_network_tally){.strays = VT_STRAYS_MAX});
    close_block();
    EXPECT("custody_full", stray(0, "", SMALLEST - 1, "a"));
    EXPECT("done", stray(0, "", SMALLEST, "a"));
    vt_box_end(&box);
}
END_TEST

static const char *note(uint32_t who, uint32_t slot, struct vt_view name,
                        enum vt_note_reason reason, uint64_t height)
{
    return SEND(who, REPORT_NOTE, report_note, 1, box.people[USER], slot, name,
                reason, .units = {100, 0}, .outside_height = height);
}

START_TEST(a_note_lasts_until_its_deposit_is_final)
{
    const struct vt_view name = vt_view_str("a");
    const struct vt_view second = vt_view_str("its replacement");
    struct vt_outside_note first;
    struct vt_outside_note later;

    begin_checked(VT_MODEL_COINS);
    EXPECT("not_operator", note(USER, 1, name, VT_NOTE_IN_MEMPOOL, 0));
    EXPECT("bad_report", note(FIRST, 2, name, VT_NOTE_IN_MEMPOOL, 0));
    EXPECT("reported", note(FIRST, 1, name, VT_NOTE_ENDED, 0));
    EXPECT("done", note(FIRST, 1, name, VT_NOTE_IN_MEMPOOL, 0));
    EXPECT_FOUND(
        vt_outside_note_get(box.state, 1, &box.people[USER], 1, name, &first));
    EXPECT("reported", note(SECOND, 1, name, VT_NOTE_ENDED, 0));
    EXPECT("done", note(SECOND, 1, name, VT_NOTE_CONFIRMING, 7));
    EXPECT("done",
           note(FIRST, 1, vt_view_str("replaced"), VT_NOTE_IN_MEMPOOL, 0));
    EXPECT_FOUND(vt_outside_note_get(box.state, 1, &box.people[USER], 1,
                                     vt_view_str("replaced"), &later));
    ck_assert_uint_gt(later.seen_ms, first.seen_ms);
    EXPECT("done", note(FIRST, 1, second, VT_NOTE_IN_MEMPOOL, 0));
    EXPECT_FOUND(vt_outside_note_get(box.state, 1, &box.people[USER], 1, second,
                                     &first));
    ck_assert_uint_eq(first.seen_ms, later.seen_ms);
    EXPECT("done", note(FIRST, 1, second, VT_NOTE_ENDED, 0));
    ck_assert_uint_eq(balance(USER), 0);
    deposit("a", 100);
    EXPECT("reported", note(FIRST, 1, name, VT_NOTE_CONFIRMING, 8));
    ck_assert_uint_eq(tally().notes, 1);
    pass_time(VT_NOTE_OWNED_MS);
    EXPECT("done", note(SECOND, 1, vt_view_str("replaced"), VT_NOTE_ENDED, 0));
    ck_assert_uint_eq(tally().notes, 0);
    vt_box_end(&box);
}
END_TEST

START_TEST(a_note_lasts_until_its_payout_ends)
{
    const struct vt_view name = vt_view_of("\1\0\0\0\0\0\0", 8);

    begin_checked(VT_MODEL_ACCOUNTS);
    deposit("a", 1000);
    EXPECT("no_payout", note(FIRST, 0, name, VT_NOTE_NO_GAS, 0));
    EXPECT("done", withdraw(100, FEE));
    EXPECT("done", note(FIRST, 0, name, VT_NOTE_NO_GAS, 0));
    EXPECT("done", cancel(USER, 1));
    ck_assert_uint_eq(tally().notes, 0);
    EXPECT("no_payout", note(FIRST, 0, name, VT_NOTE_NO_GAS, 0));
    vt_box_end(&box);
}
END_TEST

void add_strays(Suite *suite)
{
    const TTest *const tests[] = {
        only_its_account_credits_or_returns_a_small_deposit,
        the_governors_give_an_ownerless_stray_to_an_account,
        a_surplus_that_enough_operators_find_is_given_out_once,
        an_unlisted_token_is_a_stray_again_unless_its_return_is_paid,
        anybody_credits_a_stray_whose_token_has_been_listed,
        dust_cannot_keep_an_ordinary_amount_off_the_list,
        a_note_lasts_until_its_deposit_is_final,
        a_note_lasts_until_its_payout_ends};

    VT_SUITE_ADD(suite, "strays", tests);
}
