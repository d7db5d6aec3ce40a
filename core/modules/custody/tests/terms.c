/* SPDX-License-Identifier: Apache-2.0
 *
 * terms.c - the operators' checks of vaults and assets, and the correction of
 * mistaken terms.
 */
#include "modules/custody/tests/fixture.h"

#include <vt/signature.h>

#include <stdio.h>

static const char *set_network(const char *identity, uint64_t from_block)
{
    struct vt_tx_custody_network p = {
        {"toy", "toy", "", VT_MODEL_COINS, VT_ADDRESS_ANY, .depth = 2},
        from_block};

    (void)snprintf(p.network.identity, sizeof p.network.identity, "%s",
                   identity);
    return govern(VT_TX_CUSTODY_NETWORK, &p);
}

static void begin_unproven(void)
{
    vt_box_begin(&box, "governors", 2);
    box.rules->version = 3;
    vt_asset_id(&vt_address_outside, vt_view_str("TOY"), &toy);
    EXPECT("done", set_network("toy:typo", 500));
    EXPECT("done", add_vault(FIRST, SECOND, USER));
    EXPECT("done", set_asset(8, 0));
    EXPECT("done", SEND(USER, DEPOSIT_OPEN, deposit_open, 1, box.people[USER]));
}

static const char *name_address(void)
{
    return AGREE(REPORT_ADDRESS, report_address, 1, 1, "address", "");
}

START_TEST(
    a_first_vault_gets_no_address_until_every_operator_has_proven_its_key)
{
    struct vt_vault_proposal proposal;

    begin_unproven();
    EXPECT("not_operator", prove(THIRD, ""));
    EXPECT("done", prove(FIRST, ""));
    EXPECT("reported", prove(FIRST, ""));
    EXPECT("done", add_vault(FIRST, SECOND, THIRD));
    ck_assert_uint_eq(network().vault, 1);
    EXPECT("reported",
           SEND(SECOND, REPORT_VAULT, report_vault, 1, 1, "vault", ""));
    EXPECT("bad_destination",
           SEND(SECOND, REPORT_VAULT, report_vault, 1, 2, "", ""));
    EXPECT("done", prove(SECOND, ""));
    EXPECT("done", prove(THIRD, ""));
    EXPECT("done", prove(FIRST, "this is not my key"));
    EXPECT_FOUND(vt_vault_proposal_get(box.state, 1, &proposal));
    ck_assert_str_eq(proposal.checks[2].problem, "this is not my key");
    EXPECT("vault_unproven", name_address());
    EXPECT("vault_unproven", AGREE(REPORT_STRAY, report_stray, 1, 1, "", {3, 0},
                                   vt_view_str("a"), ""));
    EXPECT("done", prove(FIRST, ""));
    EXPECT_ABSENT(vt_vault_proposal_get(box.state, 1, &proposal));
    EXPECT("done", name_address());
    vt_box_end(&box);
}
END_TEST

START_TEST(an_operator_is_named_by_its_ethereum_form)
{
    struct vt_address own;

    begin_unproven();
    box.rules->version = VT_RULES_ADDRESSES;
    vt_rules_read_schemes(box.rules, "schnorr, secp256k1");
    own = box.people[THIRD];
    box.people[THIRD].b[0] = VT_SCHEME_SECP256K1;
    EXPECT("done", add_vault(FIRST, SECOND, THIRD));
    box.people[THIRD] = own;
    EXPECT("not_operator", prove(USER, ""));
    EXPECT("done", prove(THIRD, ""));
    EXPECT("done", prove(FIRST, ""));
    EXPECT("done", prove(SECOND, ""));
    EXPECT("done",
           SEND(THIRD, REPORT_ADDRESS, report_address, 1, 1, "address", ""));
    vt_box_end(&box);
}
END_TEST

START_TEST(a_later_vault_takes_over_only_once_it_is_proven_in_time)
{
    begin_checked(VT_MODEL_COINS);
    EXPECT("done", add_vault(1, SECOND, THIRD));
    EXPECT("not_operator", prove(FIRST, ""));
    EXPECT("done", prove(SECOND, ""));
    EXPECT("done", prove(THIRD, ""));
    EXPECT("done", report(FIRST, "a", 100));
    pass_time(VT_VAULT_PROPOSAL_MS);
    EXPECT("reported", prove(1, ""));
    EXPECT("done", add_vault(1, SECOND, THIRD));
    EXPECT("done", prove(1, ""));
    EXPECT("done", prove(SECOND, ""));
    ck_assert_uint_eq(network().vault, 1);
    EXPECT("done", prove(THIRD, ""));
    ck_assert_uint_eq(network().vault, 2);
    EXPECT("not_operator", report(FIRST, "b", 100));
    vt_box_end(&box);
}
END_TEST

START_TEST(a_corrected_network_is_checked_again_and_then_fixed)
{
    struct vt_vault_proposal proposal;
    struct vt_asset_proposal checks;

    begin_unproven();
    EXPECT("done", prove(FIRST, ""));
    EXPECT("done", confirm(FIRST, "TOY", ""));
    EXPECT("done", confirm(SECOND, "TOY", ""));
    EXPECT("done", set_network("toy:1", 900));
    ck_assert_uint_eq(network().height, 900);
    EXPECT_FOUND(vt_vault_proposal_get(box.state, 1, &proposal));
    ck_assert_uint_eq(proposal.check_count, 0);
    EXPECT_FOUND(vt_asset_proposal_get(box.state, &toy, &checks));
    EXPECT("done", prove(FIRST, ""));
    EXPECT("done", prove(SECOND, ""));
    EXPECT("done", prove(USER, ""));
    EXPECT("custody_fixed", set_network("toy:2", 0));
    EXPECT("custody_fixed", set_network("toy:1", 901));
    EXPECT("done", set_network("toy:1", 300));
    ck_assert_uint_eq(network().progress[0].height, 300);
    vt_box_end(&box);
}
END_TEST

START_TEST(an_asset_opens_once_enough_operators_confirm_its_last_terms)
{
    struct vt_asset issued;

    begin_unproven();
    EXPECT("not_operator", confirm(THIRD, "TOY", ""));
    EXPECT("not_outside", confirm(FIRST, "NONE", ""));
    EXPECT("done", confirm(FIRST, "TOY", ""));
    EXPECT("done", confirm(SECOND, "TOY", "it has 6 decimals"));
    EXPECT("reported", confirm(SECOND, "TOY", "it has 6 decimals"));
    EXPECT("asset_unchecked", report(FIRST, "a", 100));
    EXPECT("asset_unchecked", withdraw(100, FEE));
    EXPECT("done", set_asset(6, 0));
    EXPECT("reported", SEND(FIRST, REPORT_ASSET, report_asset, toy, 1, ""));
    EXPECT("done", confirm(SECOND, "TOY", ""));
    EXPECT_ABSENT(vt_asset_get(box.state, &toy, &issued));
    EXPECT("done", confirm(FIRST, "TOY", ""));
    EXPECT_FOUND(vt_asset_get(box.state, &toy, &issued));
    ck_assert_uint_eq(issued.decimals, 6);
    EXPECT("vault_unproven", report(FIRST, "a", 100));
    vt_box_end(&box);
}
END_TEST

START_TEST(only_a_paused_asset_without_funds_can_be_corrected)
{
    struct vt_outside_asset entry;
    struct vt_asset_balance found;

    begin_checked(VT_MODEL_ACCOUNTS);
    EXPECT("done",
           AGREE(REPORT_BALANCE, report_balance, toy, {9, 0}, {9, 0}, 1));
    EXPECT("custody_fixed", set_token("TOY", "right", 0));
    EXPECT("done", pause_by(0));
    EXPECT("custody_fixed", set_token("TOY", "right", 2));
    EXPECT("done", set_token("TOY", "right", 0));
    EXPECT_ABSENT(vt_asset_balance_get(box.state, &toy, &found));
    EXPECT("done", confirm(SECOND, "TOY", ""));
    EXPECT("done", confirm(THIRD, "TOY", ""));
    deposit("a", 100);
    EXPECT("custody_fixed", set_token("TOY", "other", 0));
    EXPECT("custody_fixed", set_token("TWIN", "right", 0));
    EXPECT("done", AGREE(REPORT_UNDONE, report_undone, 1, 1));
    EXPECT("done", set_token("TWIN", "right", 2));
    EXPECT_ABSENT(vt_outside_asset_get(box.state, &toy, &entry));
    vt_box_end(&box);
}
END_TEST

START_TEST(an_asset_keeps_its_terms_for_a_payout_that_locks_nothing)
{
    begin_checked(VT_MODEL_ACCOUNTS);
    EXPECT("done", GOVERN(CUSTODY_ASSET, custody_asset, 1, vt_view_str("TOY"),
                          .amount_min = {1, 0}));
    EXPECT("done", AGREE(REPORT_STRAY, report_stray, 1, 1, "unlisted", {3, 0},
                         vt_view_str("a"), ""));
    EXPECT("done", SEND(USER, STRAY_CLAIM, stray_claim, 1, box.people[USER], 1,
                        .destination = "back"));
    EXPECT("done", pause_by(0));
    EXPECT("custody_fixed", set_token("TWIN", "", 0));
    EXPECT("done", cancel(USER, 1));
    EXPECT("done", set_token("TWIN", "", 0));
    vt_box_end(&box);
}
END_TEST

START_TEST(a_slot_gets_a_plain_address_beside_one_with_a_memo)
{
    struct vt_deposit_address address;
    struct vt_slot_address named;

    begin_checked(VT_MODEL_ACCOUNTS);
    EXPECT("not_operator", SEND(USER, REPORT_ADDRESSES, report_addresses,
                                {1, 1, "vault", "memo"}, "own"));
    EXPECT("done", SEND(FIRST, REPORT_ADDRESSES, report_addresses,
                        {1, 1, "vault", "memo"}, "own"));
    EXPECT("done", AGREE(REPORT_ADDRESSES, report_addresses,
                         {1, 1, "vault", "memo"}, "plain"));
    EXPECT("reported", name_address());
    EXPECT_FOUND(vt_slot_address_get(box.state, 1, 1, &named));
    ck_assert_str_eq(named.plain, "plain");
    EXPECT_FOUND(
        vt_deposit_address_get(box.state, 1, &box.people[USER], &address));
    ck_assert_str_eq(address.address, "vault");
    ck_assert_str_eq(address.memo, "memo");
    vt_box_end(&box);
}
END_TEST

START_TEST(payouts_of_rule_version_2_end_after_an_upgrade)
{
    struct vt_recent_payout recent;

    begin(VT_MODEL_COINS);
    deposit("a", 1000);
    deposit("b", 1000);
    deposit("c", 1000);
    for (int i = 0; i < 4; i++) {
        EXPECT("done", withdraw(100, FEE));
    }
    EXPECT("done", start(USER, 1));
    EXPECT("done", finish(USER, 1, 1, 5));
    EXPECT("done", start(USER, 2));
    EXPECT("done", approve(FIRST, USER, 3, 5));
    EXPECT("unknown_kind", start_batch());
    box.rules->version = 3;
    quote(1, 1, 1);
    EXPECT("done", start_batch());
    ck_assert_uint_eq(batch(5).amount.lo, 200);
    EXPECT("no_payout", approve(SECOND, USER, 3, 5));
    EXPECT("done", sign(FIRST, 2, 1));
    EXPECT("done", finish(USER, 2, 1, 5));
    EXPECT("done", finish_batch(5, 6));
    EXPECT_ABSENT(vt_recent_payout_get(box.state, 1, 1, &recent));
    EXPECT_FOUND(vt_recent_payout_get(box.state, 1, 2, &recent));
    EXPECT("reported", report(FIRST, "a", 1000));
    EXPECT("done", name_address());
    ck_assert_uint_eq(balance(USER), 3000 - 416);
    vt_box_end(&box);
}
END_TEST

void add_terms(Suite *suite)
{
    const TTest *const tests[] = {
        a_first_vault_gets_no_address_until_every_operator_has_proven_its_key,
        an_operator_is_named_by_its_ethereum_form,
        a_later_vault_takes_over_only_once_it_is_proven_in_time,
        a_corrected_network_is_checked_again_and_then_fixed,
        an_asset_opens_once_enough_operators_confirm_its_last_terms,
        only_a_paused_asset_without_funds_can_be_corrected,
        an_asset_keeps_its_terms_for_a_payout_that_locks_nothing,
        a_slot_gets_a_plain_address_beside_one_with_a_memo,
        payouts_of_rule_version_2_end_after_an_upgrade};

    VT_SUITE_ADD(suite, "terms", tests);
}
