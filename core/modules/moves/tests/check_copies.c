/* SPDX-License-Identifier: Apache-2.0
 *
 * check_copies.c - an issuer's controls against transfers and exits. Alice
 * issues DEP on the parent. Bob has 700 there and 300 on the subchain.
 */
#include "modules/moves/tests/exit_fixture.h"

#include "modules/bank/controls.h"

static struct vt_hash original, copy;

static const struct vt_hash *dep_on(const struct ledger *l)
{
    return l == &parent ? &original : &copy;
}

static uint64_t owned(const struct ledger *l, const struct vt_address *owner)
{
    struct vt_amount amount;

    ck_assert_int_eq(vt_balance_get(l->state, owner, dep_on(l), &amount), 0);
    return amount.lo;
}

static uint64_t has(const struct ledger *l, enum person who)
{
    return owned(l, &people[who]);
}

/* With no transfer under way, the escrow is the supply of the copy. */
static void ck_backed(uint64_t amount)
{
    struct vt_address escrow;
    struct vt_asset asset;

    vt_moved_escrow(&gold.id, &escrow);
    (void)vt_asset_get(gold.state, &copy, &asset);
    ck_assert_uint_eq(owned(&parent, &escrow), amount);
    ck_assert_uint_eq(asset.supply.lo, amount);
}

static uint32_t decide_as(struct ledger *l, enum person officer,
                          enum vt_decision_kind what, enum person who)
{
    return send(l, officer, VT_TX_ASSET_CONTROL,
                &(struct vt_tx_asset_control){.act = what,
                                              .asset = *dep_on(l),
                                              .address = people[who],
                                              .reason = vt_view_str("case")});
}

static void decide(struct ledger *l, enum vt_decision_kind what,
                   enum person who)
{
    ck_done(decide_as(l, ALICE, what, who));
}

static uint32_t claw_back(struct ledger *l, const struct vt_address *from,
                          uint64_t amount)
{
    return send(l, ALICE, VT_TX_ASSET_CLAWBACK,
                &(struct vt_tx_asset_clawback){.asset = *dep_on(l),
                                               .holder = *from,
                                               .amount = vt_amount_u64(amount),
                                               .reason = vt_view_str("case")});
}

static uint32_t choose(struct ledger *l, enum person by,
                       enum vt_destination_act act, const struct vt_hash *chain)
{
    return send(l, by, VT_TX_ASSET_DESTINATION,
                &(struct vt_tx_asset_destination){act, *dep_on(l), *chain});
}

/* Proves on this ledger what a state of the other has for the asset. */
static uint32_t prove(struct ledger *l, const struct vt_state *state,
                      uint64_t height)
{
    struct vt_buf controls = VT_BUF_INIT(VT_PROOF_MAX);
    struct vt_buf asset = VT_BUF_INIT(VT_PROOF_MAX);
    struct vt_buf officers = VT_BUF_INIT(VT_PROOF_MAX);
    struct vt_buf approval = VT_BUF_INIT(VT_PROOF_MAX);
    struct vt_tx_controls_sync p = {
        .chain = other(l)->id, .asset = *dep_on(other(l)), .height = height};
    struct vt_hash key;
    uint32_t code;

    vt_asset_key(&p.asset, &key);
    (void)vt_state_prove(state, VT_LEDGER_ASSET, &key, &asset);
    vt_asset_controls_key(&p.asset, &key);
    (void)vt_state_prove(state, VT_LEDGER_LOG, &key, &controls);
    p.asset_proof = vt_buf_view(&asset);
    p.controls_proof = vt_buf_view(&controls);
    (void)vt_officer_keys_prove(state, &p.asset, &officers);
    p.key_proofs = vt_buf_view(&officers);
    vt_destination_key(&p.asset, &l->id, &key);
    (void)vt_state_prove(state, VT_LEDGER_LOG, &key, &approval);
    p.destination_proof = vt_buf_view(&approval);
    code = send(l, CAROL, VT_TX_CONTROLS_SYNC, &p);
    vt_buf_fini(&approval);
    vt_buf_fini(&officers);
    vt_buf_fini(&controls);
    vt_buf_fini(&asset);
    return code;
}

static uint32_t follow(void)
{
    ck_done(attest(&parent));
    return prove(&gold, parent.attested, parent.attested_height);
}

static uint32_t arrive(struct ledger *l, uint64_t number)
{
    ck_done(attest(other(l)));
    return relay(l, VT_MOVE_CLAIM, number);
}

static void refund(struct ledger *l, uint64_t number)
{
    pass(DEADLINE_MS);
    ck_done(attest(other(l)));
    ck_done(relay(l, VT_MOVE_RETURN, number));
}

static void register_deposit(void)
{
    begin();
    vt_asset_id(&people[ALICE], vt_view_str("DEP"), &original);
    vt_moved_asset(&parent.id, &original, &copy);
    ck_done(send(&parent, ALICE, VT_TX_ASSET_REGISTER_CONTROLLED,
                 &(struct vt_tx_asset_register_controlled){
                     .symbol = vt_view_str("DEP"),
                     .name = vt_view_str("Deposit"),
                     .controls = VT_CONTROLS_ALL}));
    decide(&parent, VT_DECISION_ALLOW, BOB);
    decide(&parent, VT_DECISION_ALLOW, CAROL);
    ck_done(send(&parent, ALICE, VT_TX_ASSET_ISSUE,
                 &(struct vt_tx_asset_issue){original, people[BOB],
                                             vt_amount_u64(1000)}));
}

static void issue(void)
{
    register_deposit();
    ck_code(move(&parent, BOB, BOB, &original, 300), CHAIN_NOT_APPROVED);
    ck_done(choose(&parent, ALICE, VT_DESTINATION_APPROVE, &gold.id));
    ck_done(move(&parent, BOB, BOB, &original, 300));
}

static void spread(void)
{
    issue();
    set_rules(&gold, 3, 0);
    ck_done(follow());
    decide(&gold, VT_DECISION_ALLOW, BOB);
    decide(&gold, VT_DECISION_ALLOW, CAROL);
    ck_done(arrive(&gold, 0));
}

/* ---- the controls follow the asset --------------------------------------- */

START_TEST(older_rules_take_no_controlled_asset)
{
    ck_code(arrive(&gold, 0), BAD_PROOF);
    ck_assert_uint_ne(follow(), VT_TX_DONE);
    refund(&parent, 0);
    ck_assert_uint_eq(has(&parent, BOB), 1000);
    ck_backed(0);
}
END_TEST

START_TEST(an_asset_arrives_only_after_its_controls)
{
    set_rules(&gold, 3, 0);
    ck_code(arrive(&gold, 0), CONTROLS_MISSING);
    ck_code(prove(&gold, parent.attested, parent.height + 1), NOT_VOUCHED);
    ck_code(prove(&gold, gold.state, parent.attested_height), BAD_PROOF);
    ck_done(follow());
    ck_code(arrive(&gold, 0), RECIPIENT_NOT_ALLOWED);
    ck_code(decide_as(&gold, BOB, VT_DECISION_ALLOW, BOB), NOT_CONTROLLER);
    decide(&gold, VT_DECISION_ALLOW, BOB);
    ck_done(arrive(&gold, 0));
    ck_backed(300);
}
END_TEST

START_TEST(a_stranger_cannot_bring_a_pause_that_has_ended)
{
    set_rules(&gold, 3, 0);
    decide(&parent, VT_DECISION_PAUSE, BOB);
    ck_done(attest(&parent));
    decide(&parent, VT_DECISION_RESUME, BOB);
    ck_done(prove(&gold, parent.attested, parent.attested_height));
    decide(&gold, VT_DECISION_ALLOW, BOB);
    ck_done(arrive(&gold, 0));
}
END_TEST

static const struct vt_address new_key = {{VT_SCHEME_SCHNORR, 1}};

static void give_freeze_to(enum person who)
{
    ck_done(send(&parent, ALICE, VT_TX_ASSET_ASSIGN,
                 &(struct vt_tx_asset_assign){original, VT_CONTROL_FREEZE,
                                              people[who]}));
}

/* Carol becomes an officer, or the issuer with none of the roles. */
START_TEST(a_replaced_key_gets_no_role_on_a_later_chain)
{
    if (_i == 0) {
        give_freeze_to(CAROL);
    } else {
        ck_done(send(&parent, ALICE, VT_TX_ASSET_ASSIGN,
                     &(struct vt_tx_asset_assign){original, VT_CONTROLS_ALL,
                                                  people[BOB]}));
        ck_done(send(&parent, ALICE, VT_TX_ASSET_OFFER,
                     &(struct vt_tx_asset_offer){original, people[CAROL]}));
        ck_done(send(&parent, CAROL, VT_TX_ASSET_ACCEPT, &original));
    }
    rotate(&parent, &new_key);
    set_rules(&gold, 3, 0);
    ck_code(follow(), OFFICER_KEY);
    ck_code(arrive(&gold, 0), CONTROLS_MISSING);
    rotate(&gold, &new_key);
    ck_done(follow());
}
END_TEST

START_TEST(a_state_from_before_the_approval_gives_no_role)
{
    struct vt_state *old;
    uint64_t old_height;

    set_rules(&gold, 3, 0);
    give_freeze_to(CAROL);
    ck_done(
        choose(&parent, ALICE, VT_DESTINATION_APPROVE, &(struct vt_hash){{7}}));
    ck_code(follow(), CHAIN_NOT_APPROVED);
    old = vt_state_ref(parent.attested);
    old_height = parent.attested_height;
    rotate(&parent, &new_key);
    ck_done(choose(&parent, ALICE, VT_DESTINATION_APPROVE, &gold.id));
    ck_code(follow(), OFFICER_KEY);
    ck_code(prove(&gold, old, old_height), CHAIN_NOT_APPROVED);
    vt_state_unref(old);
    rotate(&gold, &new_key);
    ck_done(follow());
}
END_TEST

START_TEST(an_asset_without_controls_needs_no_approval)
{
    set_rules(&gold, 3, 0);
    ck_done(send(&parent, ALICE, VT_TX_ASSET_RENOUNCE,
                 &(struct vt_tx_asset_renounce){original, VT_CONTROLS_ALL}));
    ck_done(follow());
}
END_TEST

START_TEST(the_controls_follow_funds_that_left_before_a_revocation)
{
    set_rules(&gold, 3, 0);
    ck_done(choose(&parent, ALICE, VT_DESTINATION_REVOKE, &gold.id));
    ck_done(follow());
    decide(&gold, VT_DECISION_ALLOW, BOB);
    ck_done(arrive(&gold, 0));
}
END_TEST

START_TEST(an_officer_with_another_key_can_lose_its_role)
{
    give_freeze_to(CAROL);
    ck_done(follow());
    rotate(&parent, &new_key);
    give_freeze_to(BOB);
    ck_done(follow());
    give_freeze_to(CAROL);
    ck_code(follow(), OFFICER_KEY);
    ck_code(decide_as(&gold, CAROL, VT_DECISION_FREEZE, BOB), NOT_CONTROLLER);
}
END_TEST

START_TEST(a_replaced_key_gets_no_role_through_its_ethereum_form)
{
    struct vt_tx_asset_assign role = {original, VT_CONTROL_FREEZE,
                                      people[CAROL]};

    role.to.b[0] = VT_SCHEME_SECP256K1;
    ck_done(send(&parent, ALICE, VT_TX_ASSET_ASSIGN, &role));
    rotate(&parent, &new_key);
    ck_done(follow());
    set_rules(&gold, 4, 0);
    ck_code(decide_as(&gold, CAROL, VT_DECISION_FREEZE, BOB), NOT_CONTROLLER);
}
END_TEST

START_TEST(roles_the_issuer_and_given_up_controls_follow)
{
    struct vt_tx_asset_assign role = {copy, VT_CONTROL_FREEZE, people[CAROL]};
    struct vt_state *old;
    uint64_t old_height;

    ck_done(attest(&parent));
    old = vt_state_ref(parent.attested);
    old_height = parent.attested_height;
    ck_code(send(&gold, ALICE, VT_TX_ASSET_ASSIGN, &role), NOT_ISSUING_CHAIN);
    role.asset = original;
    ck_done(send(&parent, ALICE, VT_TX_ASSET_ASSIGN, &role));
    decide(&gold, VT_DECISION_PAUSE, BOB);
    ck_done(follow());
    ck_code(prove(&gold, old, old_height), CONTROLS_OUTDATED);
    vt_state_unref(old);
    ck_code(decide_as(&gold, ALICE, VT_DECISION_FREEZE, BOB), NOT_CONTROLLER);
    ck_done(decide_as(&gold, CAROL, VT_DECISION_FREEZE, BOB));
    ck_code(move(&gold, BOB, BOB, &copy, 1), TRANSFERS_PAUSED);

    ck_done(send(&parent, ALICE, VT_TX_ASSET_RENOUNCE,
                 &(struct vt_tx_asset_renounce){
                     original, VT_CONTROL_FREEZE | VT_CONTROL_PAUSE}));
    ck_done(send(&parent, ALICE, VT_TX_ASSET_OFFER,
                 &(struct vt_tx_asset_offer){original, people[CAROL]}));
    ck_done(follow());
    ck_code(send(&gold, CAROL, VT_TX_ASSET_ACCEPT, &copy), NO_ASSET_OFFER);
    ck_done(send(&parent, CAROL, VT_TX_ASSET_ACCEPT, &original));
    ck_done(follow());
    ck_code(claw_back(&gold, &people[BOB], 1), NOT_CONTROLLER);
    ck_done(decide_as(&gold, CAROL, VT_DECISION_ALLOW, VALIDATOR));
    ck_done(move(&gold, BOB, BOB, &copy, 1));

    ck_done(attest(&gold));
    ck_code(prove(&parent, gold.attested, gold.attested_height),
            CONTROLS_FROM_COPY);
}
END_TEST

START_TEST(only_a_change_is_free)
{
    ck_done(send(&parent, ALICE, VT_TX_ASSET_RENOUNCE,
                 &(struct vt_tx_asset_renounce){original, VT_CONTROL_PAUSE}));
    ck_done(attest(&parent));
    set_rules(&gold, 3, 1);
    ck_done(prove(&gold, parent.attested, parent.attested_height));
    ck_code(follow(), FEE_TOO_LOW);
}
END_TEST

START_TEST(a_copy_keeps_its_backing)
{
    const struct vt_amount one = vt_amount_u64(1);
    struct vt_address escrow;

    vt_moved_escrow(&gold.id, &escrow);
    ck_code(claw_back(&parent, &escrow, 1), NO_CLAWBACK_SOURCE);
    ck_code(send(&gold, BOB, VT_TX_ASSET_BURN,
                 &(struct vt_tx_asset_burn){copy, one}),
            NOT_BURNABLE);
    ck_code(send(&gold, BOB, VT_TX_ASSET_REDEEM,
                 &(struct vt_tx_asset_redeem){copy, one, vt_view_str("1")}),
            NOT_BURNABLE);
    ck_code(send(&gold, ALICE, VT_TX_ASSET_ISSUE,
                 &(struct vt_tx_asset_issue){copy, people[ALICE], one}),
            NOT_ISSUER);
    ck_done(claw_back(&gold, &people[BOB], 100));
    ck_backed(300);

    /* A frozen escrow would stop everybody. */
    ck_done(send(&parent, ALICE, VT_TX_ASSET_CONTROL,
                 &(struct vt_tx_asset_control){VT_DECISION_FREEZE, original,
                                               escrow, vt_view_str("case")}));
    ck_done(move(&gold, ALICE, ALICE, &copy, 100));
    ck_done(arrive(&parent, 0));
    ck_assert_uint_eq(has(&parent, ALICE), 100);
    ck_backed(200);
}
END_TEST

/* ---- transfers ----------------------------------------------------------- */

START_TEST(only_the_issuer_chooses_the_chains)
{
    const struct vt_hash unknown = {{7}};

    ck_code(choose(&parent, ALICE, VT_DESTINATION_REVOKE, &unknown),
            CHAIN_NOT_APPROVED);
    ck_code(choose(&parent, BOB, VT_DESTINATION_REVOKE, &gold.id),
            NOT_ASSET_OWNER);
    ck_done(choose(&parent, ALICE, VT_DESTINATION_REVOKE, &gold.id));
    ck_code(choose(&parent, BOB, VT_DESTINATION_APPROVE, &gold.id),
            NOT_ASSET_OWNER);
    ck_done(choose(&parent, ALICE, VT_DESTINATION_APPROVE, &unknown));
    ck_code(move(&parent, BOB, BOB, &original, 1), CHAIN_NOT_APPROVED);

    ck_done(move(&gold, BOB, BOB, &copy, 300));
    ck_done(arrive(&parent, 0));
    ck_backed(0);

    ck_done(send(&parent, ALICE, VT_TX_ASSET_RENOUNCE,
                 &(struct vt_tx_asset_renounce){original, VT_CONTROLS_ALL}));
    ck_code(choose(&parent, ALICE, VT_DESTINATION_APPROVE, &gold.id),
            NO_CONTROL);
    ck_done(move(&parent, BOB, BOB, &original, 1));
}
END_TEST

START_TEST(a_transfer_ends_within_a_week)
{
    struct ledger *from = _i == 0 ? &parent : &gold;
    struct vt_tx_move p = {.act = VT_MOVE_SEND,
                           .chain = other(from)->id,
                           .to = people[BOB],
                           .asset = *dep_on(from),
                           .amount = vt_amount_u64(1),
                           .until_ms = now_ms + VT_CONTROLLED_MOVE_MS_MAX};

    ck_done(send(from, BOB, VT_TX_MOVE, &p));
    p.until_ms = now_ms + VT_CONTROLLED_MOVE_MS_MAX + DEADLINE_MS;
    ck_code(send(from, BOB, VT_TX_MOVE, &p), MOVE_TOO_LONG);
}
END_TEST

/* A loop test takes each stop, with the parent and then the subchain as the
 * source of the transfer. */
static const struct stop {
    enum vt_decision_kind on, off;
    uint32_t leaving, arriving;
    enum person at_destination;
} stops[] = {{VT_DECISION_FREEZE, VT_DECISION_UNFREEZE, VT_TX_SENDER_FROZEN,
              VT_TX_SENDER_FROZEN, BOB},
             {VT_DECISION_DISALLOW, VT_DECISION_ALLOW, VT_TX_SENDER_NOT_ALLOWED,
              VT_TX_RECIPIENT_NOT_ALLOWED, CAROL},
             {VT_DECISION_PAUSE, VT_DECISION_RESUME, VT_TX_TRANSFERS_PAUSED,
              VT_TX_TRANSFERS_PAUSED, BOB}};
#define STOPS 3

START_TEST(a_stopped_holder_cannot_leave_but_gets_a_refund)
{
    const struct stop *stop = &stops[_i % STOPS];
    struct ledger *from = _i < STOPS ? &parent : &gold;
    const uint64_t before = has(from, BOB);

    ck_done(move(from, BOB, BOB, dep_on(from), 50));
    decide(from, stop->on, BOB);
    ck_assert_uint_eq(move(from, BOB, BOB, dep_on(from), 1), stop->leaving);
    refund(from, from == &parent);
    ck_assert_uint_eq(has(from, BOB), before);
    ck_backed(300);
}
END_TEST

START_TEST(a_refused_arrival_is_refunded_and_blocks_no_other)
{
    const struct stop *stop = &stops[_i % STOPS];
    struct ledger *from = _i < STOPS ? &parent : &gold;
    const uint64_t number = from == &parent;
    const uint64_t before = has(from, BOB);

    ck_done(claw_back(from, &people[BOB], 10));
    ck_done(move(from, BOB, CAROL, dep_on(from), 50));
    ck_done(move(from, ALICE, ALICE, dep_on(from), 10));
    decide(other(from), stop->on, stop->at_destination);
    ck_assert_uint_eq(arrive(other(from), number), stop->arriving);
    if (stop->on == VT_DECISION_PAUSE) {
        decide(other(from), stop->off, BOB);
    }
    ck_done(arrive(other(from), number + 1));
    refund(from, number);
    ck_assert_uint_eq(has(from, BOB), before - 10);
    ck_assert_uint_eq(has(other(from), CAROL), 0);
    ck_backed(from == &parent ? 310 : 290);
}
END_TEST

START_TEST(funds_under_way_do_not_escape_a_clawback)
{
    ck_done(move(&parent, BOB, BOB, &original, 700));
    decide(&parent, VT_DECISION_FREEZE, BOB);
    decide(&gold, VT_DECISION_FREEZE, BOB);
    ck_done(arrive(&gold, 1));
    ck_code(move(&gold, BOB, CAROL, &copy, 1), SENDER_FROZEN);
    ck_done(claw_back(&gold, &people[BOB], 1000));
    ck_code(move(&gold, ALICE, BOB, &copy, 1), RECIPIENT_FROZEN);
    ck_backed(1000);
}
END_TEST

/* ---- exits --------------------------------------------------------------- */

static void close_gold(void)
{
    ck_done(attest(&gold));
    let_die();
}

/* Bob's claim, with the proof of what was decided about `shown`. */
static uint32_t claim_with(enum person shown)
{
    struct vt_buf holder = VT_BUF_INIT(VT_PROOF_MAX);
    struct vt_hash key;
    uint32_t code;

    voucher = copy;
    vt_asset_holder_key(&copy, &people[shown], &key);
    (void)vt_state_prove(gold.attested, VT_LEDGER_LOG, &key, &holder);
    code = present(CAROL, gold.attested, &people[BOB],
                   (struct vt_tx_exit){.act = VT_EXIT_CLAIM,
                                       .owner = people[BOB],
                                       .asset = original,
                                       .holder_proof = vt_buf_view(&holder)});
    vt_buf_fini(&holder);
    return code;
}

START_TEST(an_exit_claim_keeps_the_freeze_of_the_subchain)
{
    decide(&gold, VT_DECISION_FREEZE, BOB);
    close_gold();
    ck_code(claim_with(BOB), EXIT_FROZEN);
    ck_code(claim_with(CAROL), EXIT_BAD_PROOF);
    decide(&parent, VT_DECISION_FREEZE, BOB);
    ck_done(claim_with(BOB));
    ck_done(claw_back(&parent, &people[BOB], 1000));
}
END_TEST

START_TEST(an_exit_claim_waits_for_the_allowlist_and_a_pause)
{
    close_gold();
    decide(&parent, stops[_i].on, BOB);
    ck_assert_uint_eq(claim_with(BOB), stops[_i].arriving);
    decide(&parent, stops[_i].off, BOB);
    ck_done(claim_with(BOB));
    ck_assert_uint_eq(has(&parent, BOB), 1000);
}
END_TEST

START_TEST(a_stopped_withdrawal_from_a_closed_subchain_goes_to_its_sender)
{
    ck_done(move(&gold, BOB, CAROL, &copy, 50));
    close_gold();
    decide(&parent, stops[_i].on, stops[_i].at_destination);
    ck_done(redirect(CAROL, 0, NULL));
    ck_assert_uint_eq(has(&parent, BOB), 750);
}
END_TEST

START_TEST(governors_release_only_to_the_allowlist)
{
    struct vt_tx_exit p = {.act = VT_EXIT_RELEASE,
                           .chain = gold.id,
                           .asset = original,
                           .amount = vt_amount_u64(300),
                           .to = people[VALIDATOR]};

    close_gold();
    pass(CLAIM_PERIOD_MS);
    ck_code(send(&parent, ALICE, VT_TX_EXIT, &p), RECIPIENT_NOT_ALLOWED);
    p.to = people[BOB];
    ck_done(send(&parent, ALICE, VT_TX_EXIT, &p));
    ck_done(send(&parent, BOB, VT_TX_EXIT, &p));
    ck_assert_uint_eq(has(&parent, BOB), 1000);
}
END_TEST

/* Validators of release 0.3.0 cannot read a salt, and must get the same
 * receipt.
 */
START_TEST(a_salted_balance_is_paid_once_the_parent_has_rule_version_4)
{
    deposit();
    set_rules(&gold, 4, 0);
    bob_pays(&people[CAROL], 50);
    ck_done(attest(&gold));
    let_die();
    ck_code(claim(CAROL), EXIT_BAD_PROOF);
    set_rules(&parent, 4, 0);
    ck_done(claim(CAROL));
    ck_assert_uint_eq(tokens(CAROL), 50);
}
END_TEST

int main(void)
{
    Suite *suite = suite_create("copies");
    TCase *salts = tcase_create("salts");
    TCase *early = tcase_create("before the approval");
    TCase *first = tcase_create("the first transfer");
    TCase *tc = tcase_create("an asset on two chains");

    tcase_add_checked_fixture(early, register_deposit, end);
    tcase_add_test(early, a_state_from_before_the_approval_gives_no_role);
    tcase_add_test(early, an_asset_without_controls_needs_no_approval);
    tcase_add_checked_fixture(first, issue, end);
    tcase_add_test(first,
                   the_controls_follow_funds_that_left_before_a_revocation);
    tcase_add_test(first, older_rules_take_no_controlled_asset);
    tcase_add_test(first, an_asset_arrives_only_after_its_controls);
    tcase_add_test(first, a_stranger_cannot_bring_a_pause_that_has_ended);
    tcase_add_loop_test(first, a_replaced_key_gets_no_role_on_a_later_chain, 0,
                        2);
    tcase_add_checked_fixture(tc, spread, end);
    tcase_add_test(tc, an_officer_with_another_key_can_lose_its_role);
    tcase_add_test(tc, a_replaced_key_gets_no_role_through_its_ethereum_form);
    tcase_add_test(tc, only_the_issuer_chooses_the_chains);
    tcase_add_loop_test(tc, a_transfer_ends_within_a_week, 0, 2);
    tcase_add_test(tc, roles_the_issuer_and_given_up_controls_follow);
    tcase_add_test(tc, only_a_change_is_free);
    tcase_add_test(tc, a_copy_keeps_its_backing);
    tcase_add_loop_test(tc, a_stopped_holder_cannot_leave_but_gets_a_refund, 0,
                        2 * STOPS);
    tcase_add_loop_test(tc, a_refused_arrival_is_refunded_and_blocks_no_other,
                        0, 2 * STOPS);
    tcase_add_test(tc, funds_under_way_do_not_escape_a_clawback);
    tcase_add_test(tc, an_exit_claim_keeps_the_freeze_of_the_subchain);
    tcase_add_loop_test(tc, an_exit_claim_waits_for_the_allowlist_and_a_pause,
                        1, STOPS);
    tcase_add_loop_test(
        tc, a_stopped_withdrawal_from_a_closed_subchain_goes_to_its_sender, 0,
        2);
    tcase_add_test(tc, governors_release_only_to_the_allowlist);
    tcase_add_checked_fixture(salts, begin, end);
    tcase_add_test(salts,
                   a_salted_balance_is_paid_once_the_parent_has_rule_version_4);
    suite_add_tcase(suite, salts);
    suite_add_tcase(suite, early);
    suite_add_tcase(suite, first);
    suite_add_tcase(suite, tc);
    return vt_suite_run(suite);
}
