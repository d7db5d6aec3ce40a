/* SPDX-License-Identifier: Apache-2.0
 *
 * check_replaced_keys.c - transfers and exits pay no key that Carol has
 * replaced on the other chain.
 */
#include "modules/moves/tests/exit_fixture.h"

static const struct vt_address second = {{VT_SCHEME_SCHNORR, 2}};
static const struct vt_address third = {{VT_SCHEME_SCHNORR, 3}};

static void begin_with_new_rules(void)
{
    begin();
    set_rules(&gold, 3, 0);
}

static uint64_t vouchers(enum person who)
{
    struct vt_amount amount;

    ck_assert_int_eq(
        vt_balance_get(gold.state, &people[who], &voucher, &amount), VT_OK);
    return amount.lo;
}

static uint32_t arrive(struct ledger *l, uint64_t number)
{
    ck_done(attest(other(l)));
    return relay(l, VT_MOVE_CLAIM, number);
}

static uint32_t send_to_any_key(struct ledger *from)
{
    return send(from, ALICE, VT_TX_MOVE,
                &(struct vt_tx_move){.act = VT_MOVE_SEND_ANY_KEY,
                                     .chain = other(from)->id,
                                     .to = people[CAROL],
                                     .amount = vt_amount_u64(7),
                                     .until_ms = now_ms + DEADLINE_MS});
}

/* ---- transfers ----------------------------------------------------------- */

START_TEST(a_transfer_waits_until_the_same_key_rules)
{
    rotate(&parent, &second);
    ck_done(move(&parent, ALICE, CAROL, &vt_asset_token, 40));
    ck_code(arrive(&gold, 0), OTHER_KEY);
    rotate(&gold, &third);
    ck_code(arrive(&gold, 0), OTHER_KEY);
    rotate(&gold, &second);
    ck_done(arrive(&gold, 0));
    ck_code(arrive(&gold, 0), MOVE_OVER);
    ck_assert_uint_eq(vouchers(CAROL), 40);
}
END_TEST

/* A program that was written against a release proves the `moved` entry. */
START_TEST(the_entry_without_the_key_pays_nothing)
{
    struct vt_tx_move p = {.act = VT_MOVE_CLAIM, .chain = parent.id};
    struct vt_buf proof = VT_BUF_INIT(VT_PROOF_MAX);
    struct vt_hash key;

    set_rules(&gold, (uint32_t)_i, 0);
    rotate(&parent, &second);
    ck_done(move(&parent, ALICE, CAROL, &vt_asset_token, 40));
    ck_done(attest(&parent));
    vt_moved_key(&gold.id, 0, &key);
    ck_assert_int_eq(
        vt_state_prove(parent.attested, VT_LEDGER_LOG, &key, &proof), VT_OK);
    p.height = parent.attested_height;
    p.proof = vt_buf_view(&proof);
    ck_code(send(&gold, BOB, VT_TX_MOVE, &p), BAD_PROOF);
    vt_buf_fini(&proof);
}
END_TEST

START_TEST(a_refused_transfer_is_refunded)
{
    set_rules(&gold, (uint32_t)_i, 0);
    rotate(&parent, &second);
    ck_done(move(&parent, ALICE, CAROL, &vt_asset_token, 40));
    ck_assert_uint_eq(arrive(&gold, 0),
                      _i < 3 ? VT_TX_BAD_PROOF : VT_TX_OTHER_KEY);
    pass(DEADLINE_MS);
    ck_done(attest(&gold));
    ck_done(relay(&parent, VT_MOVE_RETURN, 0));
    ck_assert_uint_eq(tokens(ALICE), SUPPLY);
}
END_TEST

START_TEST(a_sender_may_trust_any_key)
{
    set_rules(&gold, (uint32_t)_i, 0);
    rotate(&parent, &second);
    ck_done(send_to_any_key(&parent));
    ck_done(arrive(&gold, 0));
    ck_assert_uint_eq(vouchers(CAROL), 7);
    ck_assert_uint_eq(send_to_any_key(&gold),
                      _i < 3 ? VT_TX_BAD_PAYLOAD : VT_TX_DONE);
}
END_TEST

START_TEST(the_original_key_counts_once_the_account_has_returned_to_it)
{
    rotate(&parent, &second);
    rotate(&gold, &second);
    rotate(&parent, &people[CAROL]);
    ck_done(move(&parent, ALICE, CAROL, &vt_asset_token, 40));
    ck_code(arrive(&gold, 0), OTHER_KEY);
    rotate(&gold, &people[CAROL]);
    ck_done(arrive(&gold, 0));
}
END_TEST

/* Leaves Carol with 100 on the subchain, where alone she has a new key. */
static void rotate_on_the_subchain(void)
{
    begin_with_new_rules();
    rotate(&gold, &second);
    ck_done(move(&parent, ALICE, CAROL, &vt_asset_token, 100));
    ck_done(arrive(&gold, 0));
}

START_TEST(the_stop_on_the_parent_needs_the_senders_key)
{
    ck_done(move(&gold, CAROL, CAROL, &voucher, 30));
    ck_assert_uint_eq(vouchers(CAROL), 70);
    ck_code(arrive(&parent, 0), OTHER_KEY);
    rotate(&parent, &second);
    ck_done(arrive(&parent, 0));
    ck_assert_uint_eq(tokens(CAROL), 30);
    ck_assert_uint_eq(locked(), 70);
}
END_TEST

/* ---- exits --------------------------------------------------------------- */

static void close_gold(void)
{
    ck_done(attest(&gold));
    let_die();
}

START_TEST(an_exit_claim_waits_until_that_key_has_ruled_the_parent)
{
    close_gold();
    ck_code(claim(CAROL), EXIT_OTHER_KEY);
    rotate(&parent, &third);
    ck_code(claim(CAROL), EXIT_OTHER_KEY);
    rotate(&parent, &second);
    if (_i == 1) {
        rotate(&parent, &third);
    }
    ck_done(claim(CAROL));
    ck_assert_uint_eq(tokens(CAROL), 100);
}
END_TEST

START_TEST(the_original_key_has_always_ruled_the_parent)
{
    rotate(&gold, &people[CAROL]);
    rotate(&parent, &third);
    close_gold();
    ck_done(claim(CAROL));
    ck_assert_uint_eq(tokens(CAROL), 100);
}
END_TEST

START_TEST(governors_award_only_for_a_key_that_the_parent_cannot_use)
{
    const struct vt_tx_exit award = {
        .act = VT_EXIT_AWARD, .owner = people[CAROL], .to = people[BOB]};

    if (_i == 1) {
        rotate(&gold, &(struct vt_address){{40, 7}});
    } else if (_i == 2) { /* Each chain has its own Solidity contract there. */
        rotate(&gold, &vt_address_black_hole);
        rotate(&parent, &vt_address_black_hole);
    }
    close_gold();
    for (enum person governor = ALICE; governor <= BOB; governor++) {
        ck_assert_uint_eq(
            present(governor, gold.attested, &people[CAROL], award),
            _i > 0 ? VT_TX_DONE : VT_TX_EXIT_OTHER_KEY);
    }
    ck_assert_uint_eq(tokens(BOB), _i > 0 ? 100 : 0);
}
END_TEST

START_TEST(a_withdrawal_for_another_key_goes_to_its_sender)
{
    ck_done(move(&parent, ALICE, BOB, &vt_asset_token, 50));
    ck_done(arrive(&gold, 1));
    ck_done(move(&gold, BOB, CAROL, &voucher, 50));
    ck_done(move(&gold, CAROL, CAROL, &voucher, 30));
    close_gold();
    ck_code(relay(&parent, VT_MOVE_CLAIM, 0), EXIT_KEY_UNPROVEN);
    ck_done(redirect(VALIDATOR, 0, NULL));
    ck_code(redirect(VALIDATOR, 0, NULL), MOVE_OVER);
    ck_assert_uint_eq(tokens(BOB), 50);
    ck_code(redirect(VALIDATOR, 1, NULL), EXIT_OTHER_KEY);
    rotate(&parent, &second);
    ck_done(relay(&parent, VT_MOVE_CLAIM, 1));
    ck_assert_uint_eq(tokens(CAROL), 30);
}
END_TEST

/* An exit ignores the deadline, so only the refund's own mark stops it. */
START_TEST(an_exit_does_not_pay_a_refunded_withdrawal)
{
    ck_done(move(&gold, CAROL, CAROL, &voucher, 30));
    pass(DEADLINE_MS);
    ck_done(attest(&parent));
    ck_done(relay(&gold, VT_MOVE_RETURN, 0));
    ck_assert_uint_eq(vouchers(CAROL), 100);
    close_gold();
    rotate(&parent, &second);
    ck_code(relay(&parent, VT_MOVE_CLAIM, 0), MOVE_OVER);
}
END_TEST

int main(void)
{
    Suite *suite = suite_create("replaced keys");
    TCase *in = tcase_create("a new key on the parent");
    TCase *out = tcase_create("a new key on the subchain");

    tcase_add_checked_fixture(in, begin_with_new_rules, end);
    tcase_add_test(in, a_transfer_waits_until_the_same_key_rules);
    tcase_add_loop_test(in, the_entry_without_the_key_pays_nothing, 2, 4);
    tcase_add_loop_test(in, a_refused_transfer_is_refunded, 2, 4);
    tcase_add_loop_test(in, a_sender_may_trust_any_key, 2, 4);
    tcase_add_test(in,
                   the_original_key_counts_once_the_account_has_returned_to_it);
    tcase_add_checked_fixture(out, rotate_on_the_subchain, end);
    tcase_add_test(out, the_stop_on_the_parent_needs_the_senders_key);
    tcase_add_loop_test(
        out, an_exit_claim_waits_until_that_key_has_ruled_the_parent, 0, 2);
    tcase_add_loop_test(
        out, governors_award_only_for_a_key_that_the_parent_cannot_use, 0, 2);
    tcase_add_test(out, the_original_key_has_always_ruled_the_parent);
    tcase_add_test(out, a_withdrawal_for_another_key_goes_to_its_sender);
    tcase_add_test(out, an_exit_does_not_pay_a_refunded_withdrawal);
    suite_add_tcase(suite, in);
    suite_add_tcase(suite, out);
    return vt_suite_run(suite);
}
