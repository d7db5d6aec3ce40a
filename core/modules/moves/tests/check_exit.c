/* SPDX-License-Identifier: Apache-2.0
 *
 * check_exit.c - the rules of an exit, on two ledgers with one clock. The
 * subchain has one validator. Alice owns it, and she and Bob govern the parent.
 */
#include "modules/moves/tests/exit_fixture.h"

#include "modules/moves/origin.h"

/* ---- closing ------------------------------------------------------------- */

START_TEST(a_subchain_without_funds_is_archived_at_once)
{
    deposit();
    ck_done(move(&gold, BOB, BOB, &voucher, 300));
    ck_done(attest(&gold));
    ck_done(relay(&parent, VT_MOVE_CLAIM, 0));
    ck_done(archive());
    ck_assert(is_archived());
    ck_assert_uint_eq(act(BOB, VT_EXIT_REQUEST), VT_TX_CHAIN_ARCHIVED);
}
END_TEST

START_TEST(a_wind_down_ends_with_the_last_state)
{
    struct vt_exit_total total;

    deposit();
    ck_done(archive());
    ck_assert_uint_eq(archive(), VT_TX_CHAIN_CLOSING);
    ck_assert_uint_eq(move(&parent, ALICE, BOB, &vt_asset_token, 1),
                      VT_TX_CHAIN_CLOSING);
    ck_done(move(&gold, BOB, BOB, &voucher, 100));
    ck_done(attest(&gold));
    ck_done(relay(&parent, VT_MOVE_CLAIM, 0));
    ck_assert_uint_eq(claim(BOB), VT_TX_EXIT_EARLY);
    bob_pays(&people[CAROL], 50);
    pass(WIND_DOWN_MS);
    ck_assert_uint_eq(phase(), VT_EXIT_CLOSING);
    ck_done(attest(&gold));
    ck_assert_int_gt(closes_ms(), 0);
    ck_assert_int_le(closes_ms(), (int64_t)gold.time_ms);
    ck_assert_uint_eq(attest(&gold), VT_TX_CHAIN_CLOSING);

    ck_done(claim(BOB));
    ck_assert_uint_eq(claim(BOB), VT_TX_EXIT_PAID);
    ck_assert_uint_eq(relay(&parent, VT_MOVE_CLAIM, 0), VT_TX_MOVE_OVER);
    ck_assert(!is_archived());
    pass(CHALLENGE_MS);
    ck_assert(is_archived());
    ck_done(claim(CAROL));
    ck_assert_uint_eq(tokens(BOB), 250);
    ck_assert_uint_eq(tokens(CAROL), 50);
    ck_assert_uint_eq(locked(), 0);
    (void)vt_exit_total_get(parent.state, &gold.id, &vt_asset_token, &total);
    ck_assert_uint_eq(total.amount.lo, 200);
}
END_TEST

START_TEST(a_live_subchain_answers_a_request)
{
    ck_assert_uint_eq(act(CAROL, VT_EXIT_REQUEST), VT_TX_EXIT_UNUSED);
    deposit();
    ck_done(act(CAROL, VT_EXIT_REQUEST));
    ck_assert_uint_eq(act(CAROL, VT_EXIT_REQUEST), VT_TX_EXIT_REQUESTED);
    ck_assert_uint_eq(act(CAROL, VT_EXIT_EXPIRE), VT_TX_EXIT_EARLY);
    ck_done(attest(&gold));

    /* The timer of the first request must not end the second. */
    pass(CHALLENGE_MS / 2);
    ck_done(act(CAROL, VT_EXIT_REQUEST));
    pass(CHALLENGE_MS / 2);
    ck_assert_uint_eq(phase(), VT_EXIT_CHALLENGED);
    ck_done(attest(&gold));
    pass(CHALLENGE_MS);
    ck_assert_uint_eq(phase(), 0);
}
END_TEST

/* The owner archives it in the first run, and the governors in the second. */
START_TEST(a_request_does_not_stop_a_subchain_that_never_attested)
{
    deposit();
    let_die();
    ck_assert_int_eq(closes_ms(), 0);
    ck_assert_uint_eq(act(CAROL, VT_EXIT_EXPIRE), VT_TX_EXIT_EARLY);
    pass(3 * CHALLENGE_MS);
    ck_assert(!is_archived());
    ck_assert_uint_eq(move(&parent, ALICE, BOB, &vt_asset_token, 1),
                      VT_TX_CHAIN_CLOSING);
    ck_assert_uint_eq(attest(&gold), VT_TX_CHAIN_CLOSING);
    ck_done(send(&parent, BOB, VT_TX_MOVE,
                 &(struct vt_tx_move){.act = VT_MOVE_SHOW, .chain = gold.id}));
    if (_i == 0) {
        ck_done(archive());
    } else {
        ck_done(act(ALICE, VT_EXIT_CLOSE));
        ck_done(act(BOB, VT_EXIT_CLOSE));
    }
    ck_assert(is_archived());
    ck_done(relay(&parent, VT_MOVE_RETURN, 0));
    ck_assert_uint_eq(tokens(ALICE), SUPPLY);
}
END_TEST

START_TEST(governors_extend_and_cancel_a_request)
{
    uint64_t until_ms;

    deposit();
    ck_done(attest(&gold));
    ck_done(act(CAROL, VT_EXIT_REQUEST));
    until_ms = now_ms + CHALLENGE_MS;
    ck_assert_uint_eq(defer(CAROL, VT_EXIT_EXTEND, until_ms),
                      VT_TX_NOT_GOVERNOR);
    for (int i = 0; i < 2; i++, until_ms += CHALLENGE_MS) {
        ck_done(defer(ALICE, VT_EXIT_EXTEND, until_ms));
        ck_done(defer(BOB, VT_EXIT_EXTEND, until_ms));
        ck_assert_uint_eq(defer(BOB, VT_EXIT_EXTEND, until_ms),
                          VT_TX_EXIT_NO_REQUEST);
        pass(CHALLENGE_MS);
        ck_assert_uint_eq(phase(), VT_EXIT_CHALLENGED);
    }
    ck_done(defer(ALICE, VT_EXIT_CANCEL, until_ms));
    ck_assert_uint_eq(phase(), VT_EXIT_CHALLENGED);
    ck_done(defer(BOB, VT_EXIT_CANCEL, until_ms));
    pass(CHALLENGE_MS);
    ck_assert_uint_eq(phase(), 0);

    let_die();
    ck_assert_int_gt(closes_ms(), 0);
    pass(CHALLENGE_MS);
    ck_assert(is_archived());
}
END_TEST

/* In the second run a late deposit of another asset stays locked. In the third,
 * late transfers were made under version 2, so the state cannot tell. */
START_TEST(many_transfers_do_not_delay_an_archive)
{
    set_rules(&parent, _i == 2 ? 2 : 3, 0);
    for (uint64_t n = 0; n < 1002; n++) {
        if (n == 1001) {
            set_rules(&parent, 3, 0);
        }
        ck_done(move(&parent, ALICE, BOB, &vt_asset_token, 1));
        now_ms += DEADLINE_MS;
        ck_done(attest(&gold));
        ck_done(relay(&parent, VT_MOVE_RETURN, n));
    }
    if (_i == 1) {
        ck_done(move(&parent, ALICE, BOB, &vt_asset_gas, 1));
    }
    ck_done(archive());
    ck_assert_int_eq(is_archived(), _i == 0);
}
END_TEST

START_TEST(an_outage_of_the_parent_extends_the_deadline_once)
{
    deposit();
    ck_done(act(CAROL, VT_EXIT_REQUEST));
    pass(2 * CHALLENGE_MS);
    ck_assert_uint_eq(phase(), VT_EXIT_CHALLENGED);
    pass(2 * CHALLENGE_MS);
    ck_assert_uint_eq(phase(), VT_EXIT_CLOSED);
}
END_TEST

START_TEST(governors_close_with_a_wind_down)
{
    deposit();
    ck_assert_uint_eq(act(CAROL, VT_EXIT_CLOSE), VT_TX_NOT_GOVERNOR);
    ck_done(act(ALICE, VT_EXIT_CLOSE));
    ck_assert_uint_eq(phase(), 0);
    ck_done(act(BOB, VT_EXIT_CLOSE));
    pass(WIND_DOWN_MS);
    ck_assert_uint_eq(phase(), VT_EXIT_CLOSING);
    pass(WIND_DOWN_MS);

    /* No state was ever attested, so the deposit goes back to its sender. */
    ck_done(relay(&parent, VT_MOVE_RETURN, 0));
    ck_assert_uint_eq(relay(&parent, VT_MOVE_RETURN, 0), VT_TX_MOVE_OVER);
    ck_assert_uint_eq(tokens(ALICE), SUPPLY);
}
END_TEST

/* ---- claims -------------------------------------------------------------- */

START_TEST(only_the_exit_root_counts_and_only_for_the_owner)
{
    struct vt_tx_exit p = {.act = VT_EXIT_CLAIM, .owner = people[BOB]};
    struct vt_state *earlier;

    deposit();
    ck_done(attest(&gold));
    earlier = vt_state_ref(gold.state);
    bob_pays(&people[CAROL], 100);
    ck_done(attest(&gold));
    bob_pays(&people[ALICE], 7);
    let_die();
    ck_assert_uint_eq(present(BOB, earlier, &people[BOB], p),
                      VT_TX_EXIT_BAD_PROOF);
    ck_assert_uint_eq(present(BOB, gold.state, &people[BOB], p),
                      VT_TX_EXIT_BAD_PROOF);
    ck_assert_uint_eq(present(BOB, gold.attested, &people[CAROL], p),
                      VT_TX_EXIT_BAD_PROOF);
    p.asset = vt_asset_gas;
    ck_assert_uint_eq(present(BOB, gold.attested, &people[BOB], p),
                      VT_TX_EXIT_BAD_PROOF);
    ck_assert_uint_eq(claim(ALICE), VT_TX_EXIT_BAD_PROOF);
    ck_done(claim(BOB));
    ck_assert_uint_eq(tokens(BOB), 200);
    vt_state_unref(earlier);
}
END_TEST

START_TEST(each_transfer_under_way_is_settled_once)
{
    deposit();
    /* Withdrawal 0 and deposit 1 are refunded before the root. */
    ck_done(move(&gold, BOB, CAROL, &voucher, 1));
    ck_done(move(&parent, ALICE, BOB, &vt_asset_token, 2));
    pass(DEADLINE_MS);
    ck_done(attest(&parent));
    ck_done(relay(&gold, VT_MOVE_RETURN, 0));
    ck_done(attest(&gold));
    ck_done(relay(&parent, VT_MOVE_RETURN, 1));
    /* Withdrawal 1 arrives after the root, and 2 is refunded after it. Deposit
     * 2 arrives after it, and so does 3, which is sent after it. */
    ck_done(move(&gold, BOB, CAROL, &voucher, 4));
    ck_done(move(&gold, BOB, CAROL, &voucher, 8));
    ck_done(move(&parent, ALICE, BOB, &vt_asset_token, 16));
    ck_done(attest(&gold));
    ck_done(relay(&parent, VT_MOVE_CLAIM, 1));
    ck_done(move(&parent, ALICE, BOB, &vt_asset_token, 32));
    ck_done(attest(&parent));
    ck_done(relay(&gold, VT_MOVE_CLAIM, 2));
    ck_done(relay(&gold, VT_MOVE_CLAIM, 3));
    pass(DEADLINE_MS);
    ck_done(attest(&parent));
    ck_done(relay(&gold, VT_MOVE_RETURN, 2));
    let_die();

    for (uint64_t round = 0; round < 2; round++) {
        for (uint64_t n = 0; n < 3; n++) {
            ck_assert_uint_eq(relay(&parent, VT_MOVE_CLAIM, n),
                              round == 0 && n == 2 ? VT_TX_DONE
                                                   : VT_TX_MOVE_OVER);
        }
        for (uint64_t n = 0; n < 4; n++) {
            ck_assert_uint_eq(relay(&parent, VT_MOVE_RETURN, n),
                              round == 0 && n >= 2 ? VT_TX_DONE
                                                   : VT_TX_MOVE_OVER);
        }
    }
    ck_done(claim(BOB));
    ck_assert_uint_eq(tokens(ALICE), SUPPLY - 300);
    ck_assert_uint_eq(tokens(BOB), 300 - 4 - 8);
    ck_assert_uint_eq(tokens(CAROL), 4 + 8);
    ck_assert_uint_eq(locked(), 0);
}
END_TEST

START_TEST(a_withdrawal_to_a_dead_address_goes_to_its_sender)
{
    deposit();
    ck_done(send(&gold, BOB, VT_TX_MOVE,
                 &(struct vt_tx_move){.act = VT_MOVE_SEND,
                                      .chain = parent.id,
                                      .to = {{0, 7}},
                                      .asset = voucher,
                                      .amount = vt_amount_u64(9),
                                      .until_ms = now_ms + DEADLINE_MS}));
    ck_done(attest(&gold));
    let_die();
    ck_done(redirect(CAROL, 0, NULL));
    ck_assert_uint_eq(tokens(BOB), 9);
}
END_TEST

START_TEST(the_own_assets_of_a_subchain_are_settled_too)
{
    struct vt_hash gold_token;

    vt_moved_asset(&gold.id, &vt_asset_token, &gold_token);
    ck_done(move(&gold, ALICE, BOB, &vt_asset_token, 40));
    ck_done(attest(&gold));
    ck_done(relay(&parent, VT_MOVE_CLAIM, 0));
    ck_done(archive());
    ck_assert(!is_archived());
    ck_done(move(&parent, BOB, BOB, &gold_token, 10));
    ck_done(move(&gold, ALICE, BOB, &vt_asset_token, 5));
    pass(WIND_DOWN_MS);
    ck_done(attest(&gold));
    ck_done(relay(&parent, VT_MOVE_RETURN, 0));
    ck_done(relay(&parent, VT_MOVE_CLAIM, 1));
    ck_assert_uint_eq(balance(&people[BOB], &gold_token), 45);
}
END_TEST

START_TEST(governors_award_only_the_funds_of_keyless_accounts)
{
    const struct vt_address contract = {{0, 7}};
    const struct vt_address unlisted = {{VT_SCHEME_SM2, 7}};
    struct vt_tx_exit p = {.act = VT_EXIT_CLAIM, .owner = unlisted};

    deposit();
    bob_pays(&contract, 60);
    bob_pays(&unlisted, 5);
    ck_done(attest(&gold));
    let_die();
    ck_done(present(CAROL, gold.attested, &unlisted, p));
    p.owner = contract;
    ck_assert_uint_eq(present(CAROL, gold.attested, &contract, p),
                      VT_TX_EXIT_KEYLESS);
    p.act = VT_EXIT_AWARD;
    p.to = contract;
    ck_assert_uint_eq(present(ALICE, gold.attested, &contract, p),
                      VT_TX_DEAD_RECIPIENT);
    p.to = people[CAROL];
    ck_assert_uint_eq(present(CAROL, gold.attested, &contract, p),
                      VT_TX_NOT_GOVERNOR);
    ck_done(present(ALICE, gold.attested, &contract, p));
    ck_assert_uint_eq(tokens(CAROL), 0);
    ck_done(present(BOB, gold.attested, &contract, p));
    ck_assert_uint_eq(tokens(CAROL), 60);
    ck_assert_uint_eq(present(BOB, gold.attested, &contract, p),
                      VT_TX_EXIT_PAID);

    p.owner = people[BOB];
    ck_assert_uint_eq(present(ALICE, gold.attested, &people[BOB], p),
                      VT_TX_EXIT_HAS_KEY);
    p.owner = vt_address_black_hole;
    ck_assert_uint_eq(present(ALICE, gold.attested, &people[BOB], p),
                      VT_TX_EXIT_BAD_PROOF);
}
END_TEST

/* The subchain has another vendor's scheme, which the parent lacks. */
START_TEST(nothing_is_paid_to_a_key_that_the_parent_cannot_use)
{
    const struct vt_address foreign = {{40, 7}};
    struct vt_tx_exit p = {
        .act = VT_EXIT_CLAIM, .owner = foreign, .to = people[CAROL]};
    const struct vt_moved withdrawal = {.sender = foreign,
                                        .to = foreign,
                                        .asset = vt_asset_token,
                                        .amount = {9, 0},
                                        .symbol = vt_view_str("BVC"),
                                        .flags = VT_MOVED_HOME};
    struct vt_buf value = VT_BUF_INIT(VT_STATE_VALUE_MAX);
    struct vt_state_change change;
    struct vt_state *before;

    deposit();
    bob_pays(&foreign, 60);
    ck_done(move(&gold, BOB, BOB, &voucher, 1));
    /* No key of this test can sign for that sender. */
    before = gold.state;
    (void)vt_moved_encode(&withdrawal, &value);
    vt_moved_key(&parent.id, 1, &change.key);
    change.value = vt_buf_view(&value);
    ck_assert_int_eq(
        vt_state_update(before, VT_LEDGER_LOG, &change, 1, &gold.state), 0);
    ck_done(attest(&gold));
    let_die();
    ck_assert_uint_eq(present(CAROL, gold.attested, &foreign, p),
                      VT_TX_EXIT_KEYLESS);
    p.act = VT_EXIT_AWARD;
    ck_done(present(ALICE, gold.attested, &foreign, p));
    ck_done(present(BOB, gold.attested, &foreign, p));
    ck_assert_uint_eq(tokens(CAROL), 60);

    ck_assert_uint_eq(relay(&parent, VT_MOVE_CLAIM, 1), VT_TX_EXIT_KEYLESS);
    ck_assert_uint_eq(redirect(ALICE, 0, &people[CAROL]), VT_TX_EXIT_HAS_KEY);
    ck_assert_uint_eq(redirect(ALICE, 1, &foreign), VT_TX_DEAD_RECIPIENT);
    ck_assert_uint_eq(redirect(CAROL, 1, &people[CAROL]), VT_TX_NOT_GOVERNOR);
    ck_done(redirect(ALICE, 1, &people[CAROL]));
    ck_assert_uint_eq(tokens(CAROL), 60);
    ck_done(redirect(BOB, 1, &people[CAROL]));
    ck_assert_uint_eq(tokens(CAROL), 69);
    ck_assert_uint_eq(redirect(BOB, 1, &people[CAROL]), VT_TX_MOVE_OVER);
    ck_assert_uint_eq(relay(&parent, VT_MOVE_CLAIM, 1), VT_TX_MOVE_OVER);
    vt_state_unref(gold.state);
    gold.state = before;
    vt_buf_fini(&value);
}
END_TEST

START_TEST(a_false_root_gets_no_more_than_the_escrow)
{
    const struct vt_holding forged = {voucher, {301, 0}};
    struct vt_buf value = VT_BUF_INIT(VT_STATE_VALUE_MAX);
    struct vt_state_change change;
    struct vt_state *honest;

    deposit();
    honest = gold.state;
    (void)vt_holding_encode(&forged, &value);
    vt_balance_key(&people[CAROL], &voucher, &change.key);
    change.value = vt_buf_view(&value);
    ck_assert_int_eq(
        vt_state_update(honest, VT_LEDGER_ASSET, &change, 1, &gold.state), 0);
    ck_done(attest(&gold));
    let_die();
    ck_assert_uint_eq(claim(CAROL), VT_TX_NO_FUNDS);
    vt_state_unref(gold.state);
    gold.state = honest;
    vt_buf_fini(&value);
}
END_TEST

START_TEST(a_deposit_to_a_closed_subchain_names_the_exit_claim)
{
    deposit();
    ck_done(move(&parent, ALICE, BOB, &vt_asset_token, 7));
    ck_assert_str_eq(command_for_deposit(),
                     "move finish {id} --to-chain {peer}");
    let_die();
    ck_assert_str_eq(command_for_deposit(), "exit claim {peer} {owner}");
}
END_TEST

START_TEST(a_holder_needs_no_gas)
{
    deposit();
    set_rules(&parent, 3, 5);
    ck_done(act(CAROL, VT_EXIT_REQUEST));
    ck_done(attest(&gold));
    ck_assert_uint_eq(act(CAROL, VT_EXIT_REQUEST), VT_TX_FEE_TOO_LOW);
    pass(CHALLENGE_MS);
    let_die();
    ck_done(claim(BOB));
    ck_assert_uint_eq(claim(BOB), VT_TX_FEE_TOO_LOW);
}
END_TEST

/* In the second run, the validators come back to attest the last state. */
START_TEST(funds_archived_under_version_2_are_claimed_after_the_upgrade)
{
    set_rules(&parent, 2, 0);
    deposit();
    ck_done(attest(&gold));
    bob_pays(&people[CAROL], 100);
    ck_done(archive());
    ck_assert(is_archived());
    ck_assert_uint_eq(phase(), 0);
    ck_assert_uint_eq(attest(&gold), VT_TX_CHAIN_ARCHIVED);
    ck_assert_uint_eq(act(BOB, VT_EXIT_REQUEST), VT_TX_UNKNOWN_KIND);

    set_rules(&parent, 3, 0);
    ck_done(act(BOB, VT_EXIT_REQUEST));
    if (_i == 1) {
        ck_done(attest(&gold));
    }
    pass(CHALLENGE_MS);
    ck_assert_uint_eq(relay(&parent, VT_MOVE_RETURN, 0), VT_TX_MOVE_OVER);
    ck_done(claim(BOB));
    ck_assert_uint_eq(tokens(BOB), _i == 1 ? 200 : 300);
}
END_TEST

/* ---- releases ------------------------------------------------------------ */

START_TEST(governors_release_what_is_left_after_the_claim_period)
{
    deposit();
    bob_pays(&people[CAROL], 50);
    ck_done(move(&gold, BOB, BOB, &voucher, 20));
    ck_done(attest(&gold));
    ck_done(move(&parent, ALICE, BOB, &vt_asset_token, 5));
    ck_assert_uint_eq(release(&parent, ALICE, BOB, 250), VT_TX_EXIT_EARLY);
    let_die();
    pass(CLAIM_PERIOD_MS - 3);
    ck_assert_uint_eq(release(&parent, ALICE, BOB, 250), VT_TX_EXIT_EARLY);
    ck_done(release(&parent, ALICE, BOB, 250));
    ck_done(claim(CAROL)); /* Claims go on until a release has passed. */
    ck_assert_uint_eq(release(&parent, CAROL, CAROL, 1), VT_TX_NOT_GOVERNOR);
    ck_assert_uint_eq(release(&parent, BOB, BOB, 256), VT_TX_NO_FUNDS);
    ck_assert_uint_eq(release(&parent, BOB, BOB, 0), VT_TX_BAD_AMOUNT);
    ck_done(release(&parent, ALICE, ALICE, 5));
    ck_assert_uint_eq(locked(), 255);
    ck_done(release(&parent, BOB, BOB, 250));

    ck_assert_uint_eq(release(&parent, ALICE, BOB, 5), VT_TX_EXIT_PAID);
    ck_assert_uint_eq(claim(BOB), VT_TX_EXIT_RELEASED);
    ck_assert_uint_eq(relay(&parent, VT_MOVE_CLAIM, 0), VT_TX_EXIT_RELEASED);
    ck_assert_uint_eq(relay(&parent, VT_MOVE_RETURN, 1), VT_TX_EXIT_RELEASED);
    ck_done(release(&parent, BOB, ALICE, 5));
    ck_assert_uint_eq(tokens(BOB), 250);
    ck_assert_uint_eq(tokens(ALICE), SUPPLY - 300);
    ck_assert_uint_eq(locked(), 0);
}
END_TEST

START_TEST(a_release_ends_the_proofs_of_lower_states_too)
{
    struct vt_state *lower;
    uint64_t height;

    deposit();
    ck_done(move(&parent, ALICE, BOB, &vt_asset_token, 5));
    ck_done(send(&gold, BOB, VT_TX_MOVE,
                 &(struct vt_tx_move){.act = VT_MOVE_SEND,
                                      .chain = parent.id,
                                      .to = people[BOB],
                                      .asset = voucher,
                                      .amount = vt_amount_u64(20),
                                      .until_ms = INT64_MAX}));
    pass(DEADLINE_MS);
    ck_done(attest(&gold));
    lower = vt_state_ref(gold.attested);
    height = gold.attested_height;
    ck_done(attest(&gold));
    let_die();
    pass(CLAIM_PERIOD_MS);
    ck_done(release(&parent, ALICE, ALICE, 5));
    ck_done(release(&parent, BOB, ALICE, 5));
    vt_state_unref(gold.attested);
    gold.attested = lower;
    gold.attested_height = height;
    ck_assert_uint_eq(relay(&parent, VT_MOVE_RETURN, 1), VT_TX_EXIT_RELEASED);
    ck_assert_uint_eq(relay(&parent, VT_MOVE_CLAIM, 0), VT_TX_EXIT_RELEASED);
    ck_assert_uint_eq(locked(), 300);
}
END_TEST

START_TEST(a_subchain_cannot_close_its_parent)
{
    struct vt_tx_move fact = {
        .act = VT_MOVE_VOUCH, .height = VT_FACT_HEIGHT, .state = parent.id};

    set_rules(&gold, 3, 0);
    vt_fact_key(VT_FACT_PARENT, NULL, &fact.chain);
    ck_done(send(&gold, VALIDATOR, VT_TX_MOVE, &fact));
    ck_done(move(&gold, ALICE, BOB, &vt_asset_token, 40));
    ck_assert_uint_eq(
        send(&gold, ALICE, VT_TX_EXIT,
             &(struct vt_tx_exit){.act = VT_EXIT_CLOSE, .chain = parent.id}),
        VT_TX_NOT_MAIN);
}
END_TEST

/* The subchain does not know its parent, which thus stands for a sibling. That
 * is attested never, before the deadline of transfer 1, or after it. */
START_TEST(a_subchain_refunds_nothing_that_a_living_chain_has_paid)
{
    static const uint32_t codes[][2] = {{VT_TX_NOT_VOUCHED, VT_TX_NOT_VOUCHED},
                                        {VT_TX_MOVE_EARLY, VT_TX_MOVE_EARLY},
                                        {VT_TX_MOVE_OVER, VT_TX_DONE}};
    const struct vt_tx_exit close = {.act = VT_EXIT_CLOSE, .chain = parent.id};

    set_rules(&gold, 3, 0);
    ck_done(move(&gold, ALICE, BOB, &vt_asset_token, 40));
    ck_done(move(&gold, ALICE, BOB, &vt_asset_token, 2));
    ck_done(attest(&gold));
    if (_i == 1) {
        ck_done(attest(&parent));
    }
    ck_done(relay(&parent, VT_MOVE_CLAIM, 0));
    pass(DEADLINE_MS);
    if (_i == 2) {
        ck_done(attest(&parent));
    }
    ck_done(send(&gold, ALICE, VT_TX_EXIT, &close));
    ck_done(send(&gold, BOB, VT_TX_EXIT, &close));
    now_ms += 2 * WIND_DOWN_MS;
    (void)send(&gold, ALICE, 0, NULL);
    ck_assert_uint_eq(attest(&parent), VT_TX_CHAIN_CLOSING);
    ck_assert_uint_eq(relay(&gold, VT_MOVE_RETURN, 0), codes[_i][0]);
    ck_assert_uint_eq(relay(&gold, VT_MOVE_RETURN, 1), codes[_i][1]);
}
END_TEST

/* Nobody attests the other chain again, as if it were a dead subchain. */
START_TEST(a_subchain_releases_what_it_locked_under_version_2)
{
    const struct vt_tx_exit close = {.act = VT_EXIT_CLOSE, .chain = parent.id};
    struct vt_amount amount;

    ck_done(move(&gold, ALICE, BOB, &vt_asset_token, 40));
    set_rules(&gold, 3, 0);
    ck_assert_uint_eq(
        send(&gold, ALICE, VT_TX_EXIT,
             &(struct vt_tx_exit){.act = VT_EXIT_REQUEST, .chain = parent.id}),
        VT_TX_NOT_MAIN);
    ck_assert_uint_eq(send(&gold, ALICE, VT_TX_EXIT,
                           &(struct vt_tx_exit){.act = VT_EXIT_CLOSE}),
                      VT_TX_EXIT_UNUSED);
    ck_done(send(&gold, ALICE, VT_TX_EXIT, &close));
    ck_done(send(&gold, BOB, VT_TX_EXIT, &close));
    ck_assert_uint_eq(move(&gold, ALICE, BOB, &vt_asset_token, 1),
                      VT_TX_CHAIN_CLOSING);
    now_ms += 2 * WIND_DOWN_MS;
    ck_assert_uint_eq(release(&gold, ALICE, CAROL, 40), VT_TX_EXIT_EARLY);
    now_ms += CLAIM_PERIOD_MS;
    ck_done(release(&gold, ALICE, CAROL, 40));
    ck_done(release(&gold, BOB, CAROL, 40));
    (void)vt_balance_get(gold.state, &people[CAROL], &vt_asset_token, &amount);
    ck_assert_uint_eq(amount.lo, 40);
}
END_TEST

/* ---- recoveries that drop attested blocks -------------------------------- */

START_TEST(a_diverged_subchain_is_archived_and_pays_everybody_once)
{
    uint64_t height;

    deposit();
    height = lose_a_withdrawal(1);
    ck_assert_uint_eq(name_epoch(ALICE, height), VT_TX_RECOVERY_PAID);
    ck_assert_uint_eq(name_epoch(ALICE, 0), VT_TX_RECOVERY_PAID);
    ck_done(move(&gold, BOB, BOB, &voucher, 300));
    ck_done(archive());
    pass(WIND_DOWN_MS);
    ck_assert_uint_eq(attest(&gold), VT_TX_RECOVERY_TOO_LOW);
    pass(WIND_DOWN_MS);
    ck_assert_uint_eq(relay(&parent, VT_MOVE_CLAIM, 0), VT_TX_MOVE_OVER);
    ck_done(claim(BOB));
    ck_assert_uint_eq(tokens(BOB), 300);
    ck_assert_uint_eq(locked(), 0);
}
END_TEST

START_TEST(a_diverged_subchain_goes_on_if_nothing_was_paid)
{
    uint64_t height;

    deposit();
    height = lose_a_withdrawal(0);
    ck_done(name_epoch(ALICE, height));
    ck_done(name_epoch(BOB, height));
    ck_assert_uint_eq(relay(&parent, VT_MOVE_CLAIM, 0), VT_TX_NOT_VOUCHED);
    ck_done(name_epoch(VALIDATOR, height));
    /* This withdrawal has the number of the lost one. */
    ck_done(move(&gold, BOB, CAROL, &voucher, 70));
    ck_done(attest(&gold));
    ck_done(relay(&parent, VT_MOVE_CLAIM, 0));
    let_die();
    ck_done(claim(BOB));
    ck_assert_uint_eq(tokens(CAROL), 70);
    ck_assert_uint_eq(tokens(BOB), 230);
    ck_assert_uint_eq(locked(), 0);
}
END_TEST

START_TEST(the_exit_root_never_falls_below_a_payment)
{
    struct vt_state *paid;
    uint64_t height;

    deposit();
    ck_done(move(&gold, BOB, CAROL, &voucher, 5));
    ck_done(attest(&gold));
    ck_done(relay(&parent, VT_MOVE_CLAIM, 0));
    paid = vt_state_ref(gold.state);
    height = lose_a_withdrawal(0);
    ck_done(name_epoch(ALICE, height));
    ck_done(name_epoch(BOB, height));
    let_die();
    ck_done(present(
        BOB, paid, &people[BOB],
        (struct vt_tx_exit){.act = VT_EXIT_CLAIM, .owner = people[BOB]}));
    ck_assert_uint_eq(tokens(BOB), 295);
    ck_assert_uint_eq(locked(), 0);
    vt_state_unref(paid);
}
END_TEST

/* In the second run, a recovery between the two states is named as well. */
START_TEST(a_rewind_needs_the_state_that_has_paid)
{
    struct vt_tx_appointment found = {0};
    struct vt_hash paid;
    uint64_t paid_height;
    uint64_t recovered_at;

    deposit();
    ck_done(name_epoch(VALIDATOR, 0));
    ck_done(move(&gold, BOB, BOB, &voucher, 100));
    ck_done(attest(&gold));
    ck_done(relay(&parent, VT_MOVE_CLAIM, 0));
    vt_state_root(gold.attested, &paid);
    paid_height = gold.attested_height;
    bob_pays(&people[CAROL], 1);
    ck_done(attest(&gold));
    ck_done(attest(&gold));
    found.foreign_height = gold.attested_height;
    recovered_at = _i == 1 ? gold.attested_height : 0;
    ck_assert_uint_eq(name_epoch_with(ALICE, recovered_at, found),
                      VT_TX_RECOVERY_PAID);
    found.settled_root = paid;
    ck_done(name_epoch_with(ALICE, recovered_at, found));
    ck_done(name_epoch_with(BOB, recovered_at, found));
    ck_assert_uint_eq(root_height(), paid_height);

    /* Validators can still be appointed, but the state stays. */
    ck_done(attest(&gold));
    found = (struct vt_tx_appointment){.foreign_height = gold.attested_height};
    ck_done(name_epoch_with(ALICE, recovered_at, found));
    ck_done(name_epoch_with(BOB, recovered_at, found));
    ck_assert_uint_eq(root_height(), found.foreign_height);
}
END_TEST

/* The runs have rule versions 2 and 3. */
START_TEST(a_restored_subchain_cannot_attest_below_the_root)
{
    struct vt_tx_move late = {
        .act = VT_MOVE_VOUCH, .chain = gold.id, .height = 2, .time_ms = now_ms};

    set_rules(&parent, (uint32_t)_i, 0);
    gold.height = 9;
    ck_done(attest(&gold));
    ck_done(send(&parent, VALIDATOR, VT_TX_MOVE, &late));
    gold.height = 4;
    ck_assert_uint_eq(attest(&gold),
                      _i == 2 ? VT_TX_DONE : VT_TX_RECOVERY_TOO_LOW);
}
END_TEST

/* ---- proofs -------------------------------------------------------------- */

START_TEST(the_pages_of_proofs_list_each_claim_once)
{
    struct vt_exit_query query = {.parent = parent.id, .owner = people[BOB]};
    struct vt_buf after = VT_BUF_INIT(VT_HASH_LEN);
    struct vt_err err = VT_ERR_INIT;
    struct vt_json_maker m;
    struct vt_json *page;
    size_t count = 0;

    deposit();
    for (int i = 0; i < 150; i++) {
        ck_done(move(&gold, BOB, CAROL, &voucher, 1));
    }
    do {
        query.after = vt_buf_view(&after);
        vt_json_begin(&m);
        ck_assert_int_eq(vt_exit_put_proofs(&m, gold.state, &query), VT_OK);
        ck_assert_int_eq(vt_json_end(&m, &page), VT_OK);
        count += vt_json_count(vt_json_at(page, "claims"));
        vt_buf_clear(&after);
        (void)vt_json_get_hex(page, "next", &after, &err);
        vt_json_free(page);
    } while (after.len > 0);
    ck_assert_uint_eq(count, 151);
    query.after = vt_view_str("odd");
    ck_assert_int_eq(vt_exit_put_proofs(&m, gold.state, &query), VT_E_INVALID);
    vt_buf_fini(&after);
}
END_TEST

int main(void)
{
    Suite *suite = suite_create("exit");
    TCase *tc = tcase_create("rules");

    tcase_add_checked_fixture(tc, begin, end);
    tcase_set_timeout(tc, 60);
    tcase_add_test(tc, a_subchain_without_funds_is_archived_at_once);
    tcase_add_test(tc, a_wind_down_ends_with_the_last_state);
    tcase_add_test(tc, a_live_subchain_answers_a_request);
    tcase_add_loop_test(
        tc, a_request_does_not_stop_a_subchain_that_never_attested, 0, 2);
    tcase_add_test(tc, governors_extend_and_cancel_a_request);
    tcase_add_loop_test(tc, many_transfers_do_not_delay_an_archive, 0, 3);
    tcase_add_test(tc, nothing_is_paid_to_a_key_that_the_parent_cannot_use);
    tcase_add_test(tc, an_outage_of_the_parent_extends_the_deadline_once);
    tcase_add_test(tc, governors_close_with_a_wind_down);
    tcase_add_test(tc, only_the_exit_root_counts_and_only_for_the_owner);
    tcase_add_test(tc, each_transfer_under_way_is_settled_once);
    tcase_add_test(tc, a_withdrawal_to_a_dead_address_goes_to_its_sender);
    tcase_add_test(tc, the_own_assets_of_a_subchain_are_settled_too);
    tcase_add_test(tc, governors_award_only_the_funds_of_keyless_accounts);
    tcase_add_test(tc, a_false_root_gets_no_more_than_the_escrow);
    tcase_add_test(tc, a_deposit_to_a_closed_subchain_names_the_exit_claim);
    tcase_add_test(tc, a_holder_needs_no_gas);
    tcase_add_test(tc, governors_release_what_is_left_after_the_claim_period);
    tcase_add_test(tc, a_subchain_releases_what_it_locked_under_version_2);
    tcase_add_loop_test(
        tc, funds_archived_under_version_2_are_claimed_after_the_upgrade, 0, 2);
    tcase_add_test(tc, a_diverged_subchain_is_archived_and_pays_everybody_once);
    tcase_add_test(tc, a_diverged_subchain_goes_on_if_nothing_was_paid);
    tcase_add_test(tc, the_exit_root_never_falls_below_a_payment);
    tcase_add_test(tc, a_release_ends_the_proofs_of_lower_states_too);
    tcase_add_test(tc, a_subchain_cannot_close_its_parent);
    tcase_add_loop_test(
        tc, a_subchain_refunds_nothing_that_a_living_chain_has_paid, 0, 3);
    tcase_add_loop_test(tc, a_rewind_needs_the_state_that_has_paid, 0, 2);
    tcase_add_loop_test(tc, a_restored_subchain_cannot_attest_below_the_root, 2,
                        4);
    tcase_add_test(tc, the_pages_of_proofs_list_each_claim_once);
    suite_add_tcase(suite, tc);
    return vt_suite_run(suite);
}
