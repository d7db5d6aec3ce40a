/* SPDX-License-Identifier: Apache-2.0
 *
 * check_decisions.c - what a main chain and a subchain decide for each other.
 */
#include "modules/decisions/decisions.h"

#include "modules/bank/controls.h"
#include "modules/moves/tests/exit_fixture.h"

static const struct vt_address first_key = {{VT_SCHEME_SCHNORR, 1}};
static const struct vt_address second_key = {{VT_SCHEME_SCHNORR, 2}};
static const struct vt_address third_key = {{VT_SCHEME_SCHNORR, 3}};
static uint32_t gold_genesis_rules;

static void use_rules(uint32_t version)
{
    set_rules(&parent, version, 0);
    set_rules(&gold, version, 0);
}

static void begin_new(void)
{
    begin();
    use_rules(4);
    gold_genesis_rules = 4;
}

static struct vt_decision_party party_of(const struct ledger *l)
{
    return (struct vt_decision_party){l->state, l->id, l->rules->version,
                                      l == &gold ? gold_genesis_rules : 3,
                                      l == &gold};
}

/* Returns 0 if `to` lacks nothing. */
static int write_vote(const struct ledger *to, struct vt_buf *bytes,
                      struct vt_tx_relay *out)
{
    const struct vt_decision_party home = party_of(other(to));
    const struct vt_decision_party follower = party_of(to);

    vt_buf_clear(bytes);
    return vt_decisions_pending(&home, &follower, bytes) != 0 &&
           vt_tx_relay_decode(vt_buf_view(bytes), out) == VT_OK;
}

/* Returns the number of decisions. */
static uint32_t catch_up(struct ledger *to)
{
    struct vt_buf bytes = VT_BUF_INIT(VT_TX_MAX / 4);
    struct vt_tx_relay vote;
    uint32_t count = 0;

    while (write_vote(to, &bytes, &vote)) {
        ck_done(send(to, VALIDATOR, VT_TX_RELAY, &vote));
        ck_code(send(to, VALIDATOR, VT_TX_RELAY, &vote), RELAYED);
        count += vote.count;
    }
    vt_buf_fini(&bytes);
    return count;
}

static int rules_carol(const struct ledger *l, const struct vt_address *key)
{
    return vt_key_owns(l->state, key, &people[CAROL]);
}

static struct vt_hash register_deposit(struct ledger *l)
{
    struct vt_hash id;

    ck_done(send(l, ALICE, VT_TX_ASSET_REGISTER_CONTROLLED,
                 &(struct vt_tx_asset_register_controlled){
                     .symbol = vt_view_str("DEP"),
                     .name = vt_view_str("Deposit"),
                     .controls = VT_CONTROLS_ALL}));
    vt_asset_id(&people[ALICE], vt_view_str("DEP"), &id);
    return id;
}

static void approve(struct ledger *l, const struct vt_hash *asset)
{
    ck_done(send(l, ALICE, VT_TX_ASSET_DESTINATION,
                 &(struct vt_tx_asset_destination){VT_DESTINATION_APPROVE,
                                                   *asset, other(l)->id}));
}

static uint32_t decide(struct ledger *l, const struct vt_hash *asset,
                       enum vt_decision_kind what, struct vt_address account)
{
    return send(l, ALICE, VT_TX_ASSET_CONTROL,
                &(struct vt_tx_asset_control){what, *asset, account,
                                              vt_view_str("case")});
}

static struct vt_hash copy_on(const struct ledger *l,
                              const struct vt_hash *asset)
{
    struct vt_hash copy;

    vt_moved_asset(&other(l)->id, asset, &copy);
    return copy;
}

static struct vt_asset_holder holder_on(const struct ledger *l,
                                        const struct vt_hash *asset,
                                        struct vt_address account)
{
    const struct vt_hash copy = copy_on(l, asset);
    struct vt_asset_holder holder;

    (void)vt_asset_holder_get(l->state, &copy, &account, &holder);
    return holder;
}

START_TEST(a_rotation_ends_the_old_key_and_what_it_set_up_on_the_subchain)
{
    const struct vt_tx_key_limit limit = {.key = third_key,
                                          .expires_ms = INT64_MAX};
    struct vt_account_keys found;

    ck_done(send(&gold, CAROL, VT_TX_KEY_LIMIT, &limit));
    ck_done(send(&gold, CAROL, VT_TX_KEY_OFFER, &second_key));
    rotate(&parent, &first_key);
    ck_assert_uint_eq(catch_up(&gold), 1);
    ck_assert(rules_carol(&gold, &first_key));
    ck_code(send_by(&gold, CAROL, &people[CAROL], VT_TX_KEY_LIMIT, &limit),
            NOT_SIGNER);
    ck_code(send_by(&gold, CAROL, &second_key, VT_TX_KEY_ACCEPT, &second_key),
            NOT_SIGNER);
    ck_assert_int_eq(vt_account_keys_get(gold.state, &people[CAROL], &found),
                     VT_OK);
    ck_assert_uint_eq(found.limited_count, 0);

    ck_done(send(&gold, CAROL, VT_TX_KEY_LIMIT, &limit));
    ck_done(send(&parent, CAROL, VT_TX_KEY_REVOKE, &third_key));
    ck_assert_uint_eq(catch_up(&gold), 1);
    ck_code(send(&gold, CAROL, VT_TX_KEY_REVOKE, &third_key), NO_LIMITED_KEY);
}
END_TEST

START_TEST(an_account_is_paid_only_where_its_current_key_can_sign)
{
    static const struct vt_address foreign = {{VT_SCHEME_P256, 1}};
    struct vt_tx_asset_issue issue = {.to = people[CAROL], .amount = {1, 0}};
    const struct vt_tx_asset_register p = {.symbol = vt_view_str("EUR"),
                                           .name = vt_view_str("Euro")};

    ck_done(send(&gold, ALICE, VT_TX_ASSET_REGISTER, &p));
    vt_asset_id(&people[ALICE], p.symbol, &issue.asset);
    rotate(&parent, &foreign);
    catch_up(&gold);
    ck_code(send(&gold, ALICE, VT_TX_ASSET_ISSUE, &issue), DEAD_RECIPIENT);
    rotate(&parent, &first_key);
    catch_up(&gold);
    ck_done(send(&gold, ALICE, VT_TX_ASSET_ISSUE, &issue));
}
END_TEST

START_TEST(a_key_of_its_own_stays_until_it_meets_the_main_chains)
{
    rotate(&gold, &first_key);
    rotate(&parent, &second_key);
    catch_up(&gold);
    ck_assert(rules_carol(&gold, &first_key));
    rotate(&gold, &second_key);
    rotate(&parent, &third_key);
    catch_up(&gold);
    ck_assert(rules_carol(&gold, &third_key));
}
END_TEST

START_TEST(a_key_of_version_3_reaches_only_new_subchains)
{
    gold_genesis_rules = 3 + (uint32_t)_i;
    use_rules(3);
    rotate(&parent, &first_key);
    use_rules(4);
    ck_assert_uint_eq(catch_up(&gold), 0);
    ck_done(move(&parent, ALICE, CAROL, &vt_asset_token, 1));
    catch_up(&gold);
    ck_assert(rules_carol(&gold, _i == 0 ? &people[CAROL] : &first_key));
    rotate(&parent, &second_key);
    catch_up(&gold);
    ck_assert(rules_carol(&gold, &second_key));
}
END_TEST

static struct vt_address ethereum_form(enum person who)
{
    struct vt_address form = people[who];

    form.b[0] = VT_SCHEME_SECP256K1;
    return form;
}

static uint32_t admit_payment(struct vt_address to)
{
    const struct vt_decision_party home = party_of(&parent);
    const struct vt_decision_party follower = party_of(&gold);
    struct vt_buf payload = VT_BUF_INIT(VT_TX_MAX);
    struct vt_tx tx = {.kind = VT_TX_TRANSFER, .sender = people[BOB]};
    uint32_t code;

    (void)vt_tx_transfer_encode(
        &(struct vt_tx_transfer){.to = to, .asset = voucher}, &payload);
    tx.payload = vt_buf_view(&payload);
    code = vt_decisions_admit(&home, &follower, &tx);
    vt_buf_fini(&payload);
    return code;
}

START_TEST(a_stale_key_is_not_paid_under_its_ethereum_form)
{
    gold_genesis_rules = 3;
    use_rules(3);
    rotate(&parent, &first_key);
    ck_code(admit_payment(people[CAROL]), KEY_REPLACED_ON_MAIN);
    ck_code(admit_payment(ethereum_form(CAROL)), KEY_REPLACED_ON_MAIN);
    ck_done(admit_payment(ethereum_form(ALICE)));
}
END_TEST

START_TEST(a_transfer_to_an_ethereum_form_publishes_and_names_the_key)
{
    use_rules(3);
    rotate(&parent, &first_key);
    use_rules(4);
    ck_done(send(&parent, ALICE, VT_TX_MOVE,
                 &(struct vt_tx_move){.act = VT_MOVE_SEND,
                                      .chain = gold.id,
                                      .to = ethereum_form(CAROL),
                                      .amount = {5, 0},
                                      .until_ms = now_ms + DEADLINE_MS}));
    ck_done(attest(&parent));
    ck_code(relay(&gold, VT_MOVE_CLAIM, 0), OTHER_KEY);
    ck_assert_uint_eq(catch_up(&gold), 1);
    ck_done(relay(&gold, VT_MOVE_CLAIM, 0));
}
END_TEST

START_TEST(decisions_after_a_restore_still_arrive)
{
    struct vt_state *backup = vt_state_ref(parent.state);

    rotate(&parent, &first_key);
    catch_up(&gold);
    vt_state_unref(parent.state);
    parent.state = backup;
    rotate(&parent, &second_key);
    ck_assert_uint_eq(catch_up(&gold), 1);
    ck_assert(rules_carol(&gold, &second_key));
}
END_TEST

START_TEST(a_transfer_arrives_after_the_next_rotation)
{
    rotate(&parent, &first_key);
    ck_done(move(&parent, ALICE, CAROL, &vt_asset_token, 5));
    rotate(&parent, &second_key);
    ck_done(attest(&parent));
    ck_code(relay(&gold, VT_MOVE_CLAIM, 0), OTHER_KEY);
    catch_up(&gold);
    ck_done(relay(&gold, VT_MOVE_CLAIM, 0));
}
END_TEST

START_TEST(a_chain_learns_of_an_asset_only_once_it_is_approved)
{
    const uint32_t holders = 2 * VT_RESTATED_PER_BLOCK;
    const struct vt_hash asset = register_deposit(&parent);
    const struct vt_hash copy = copy_on(&gold, &asset);
    struct vt_address account = first_key;
    struct vt_asset_controls controls;

    for (uint32_t i = 0; i < holders; i++) {
        vt_put_u32(account.b + 1, i);
        ck_done(decide(&parent, &asset, VT_DECISION_FREEZE, account));
    }
    ck_done(decide(&parent, &asset, VT_DECISION_DISALLOW, people[ALICE]));
    ck_assert_uint_eq(catch_up(&gold), 0);

    approve(&parent, &asset);
    catch_up(&gold);
    ck_assert_int_eq(vt_asset_controls_get(gold.state, &copy, &controls),
                     VT_E_NOTFOUND);
    ck_done(decide(&parent, &asset, VT_DECISION_PAUSE, account));
    pass(1);
    catch_up(&gold);
    ck_assert_int_eq(vt_asset_controls_get(gold.state, &copy, &controls), 0);
    ck_assert(controls.is_paused && controls.controls == VT_CONTROLS_ALL);
    for (uint32_t i = 0; i < holders; i++) {
        vt_put_u32(account.b + 1, i);
        ck_assert(holder_on(&gold, &asset, account).is_frozen);
    }
    ck_assert_uint_eq(holder_on(&gold, &asset, people[ALICE]).listing,
                      VT_LISTING_REMOVED);
    ck_code(decide(&gold, &copy, VT_DECISION_RESUME, account),
            NOT_ISSUING_CHAIN);
}
END_TEST

START_TEST(a_subchain_decides_only_about_its_own_assets)
{
    const struct vt_hash asset = register_deposit(&gold);
    struct vt_buf list = VT_BUF_INIT(VT_TX_MAX);
    struct vt_tx_relay vote = {.chain = gold.id, .count = 1};

    approve(&gold, &asset);
    ck_done(decide(&gold, &asset, VT_DECISION_FREEZE, people[BOB]));
    rotate(&gold, &first_key);
    catch_up(&parent);
    ck_assert(holder_on(&parent, &asset, people[BOB]).is_frozen);
    ck_assert(rules_carol(&parent, &people[CAROL]));

    (void)vt_decision_encode(&(struct vt_decision){.subject = VT_DECIDED_KEY,
                                                   .number = INT64_MAX,
                                                   .account = people[CAROL],
                                                   .key = first_key},
                             &list);
    vote.decisions = vt_buf_view(&list);
    ck_code(send(&parent, VALIDATOR, VT_TX_RELAY, &vote), BAD_PAYLOAD);
    ck_code(send(&gold, CAROL, VT_TX_RELAY, &vote), NOT_MEMBER);
    vt_buf_fini(&list);
}
END_TEST

/* Alice issues the asset on the subchain, and lets Bob hold it. */
static struct vt_hash issue_for_the_parent(void)
{
    const struct vt_hash asset = register_deposit(&gold);

    ck_done(decide(&gold, &asset, VT_DECISION_ALLOW, people[BOB]));
    ck_done(send(&gold, ALICE, VT_TX_ASSET_ISSUE,
                 &(struct vt_tx_asset_issue){asset, people[ALICE], {9, 0}}));
    approve(&gold, &asset);
    return asset;
}

static uint32_t send_onward(struct vt_hash asset, enum person to)
{
    return send(&gold, ALICE, VT_TX_MOVE_ONWARD,
                &(struct vt_tx_move_onward){.parent = parent.id,
                                            .chain = {{7}},
                                            .name = vt_view_str("late"),
                                            .to = people[to],
                                            .asset = asset,
                                            .amount = {1, 0},
                                            .until_ms = now_ms + DEADLINE_MS});
}

START_TEST(the_controls_of_its_source_bind_an_onward_transfers_recipient)
{
    const struct vt_hash asset = issue_for_the_parent();

    ck_done(send_onward(asset, BOB));
    ck_code(send_onward(asset, CAROL), RECIPIENT_NOT_ALLOWED);
    ck_done(decide(&gold, &asset, VT_DECISION_FREEZE, people[BOB]));
    ck_code(send_onward(asset, BOB), RECIPIENT_FROZEN);
}
END_TEST

START_TEST(an_onward_transfer_tells_the_parent_the_controls_of_version_3)
{
    struct vt_hash asset;

    use_rules(3);
    asset = issue_for_the_parent();
    use_rules(4);
    ck_assert_uint_eq(catch_up(&parent), 0);
    ck_done(send_onward(asset, BOB));
    catch_up(&parent);
    ck_assert_uint_eq(holder_on(&parent, &asset, people[BOB]).listing,
                      VT_LISTING_ALLOWED);
}
END_TEST

/* The main chain knows four validators of this subchain, of which three are a
 * quorum. One has a shorter list, and one lies. */
START_TEST(a_quorum_applies_what_all_of_it_has_listed)
{
    const struct vt_hash asset = register_deposit(&gold);
    struct vt_buf bytes = VT_BUF_INIT(VT_TX_MAX);
    struct vt_tx_relay vote;

    gold.id.b[1] = 1;
    register_subchain("silver", &gold.id, PEOPLE);
    approve(&gold, &asset);
    ck_done(decide(&gold, &asset, VT_DECISION_FREEZE, first_key));
    ck_assert(write_vote(&parent, &bytes, &vote));
    ck_done(send(&parent, ALICE, VT_TX_RELAY, &vote));
    ck_code(send(&parent, ALICE, VT_TX_RELAY, &vote), RELAYED);

    ck_done(decide(&gold, &asset, VT_DECISION_FREEZE, second_key));
    ck_assert(write_vote(&parent, &bytes, &vote));
    ck_done(send(&parent, BOB, VT_TX_RELAY, &vote));
    bytes.data[VT_HASH_LEN + 5] ^= 1; /* the first decision's number */
    (void)send(&parent, CAROL, VT_TX_RELAY, &vote);
    ck_assert(!holder_on(&parent, &asset, first_key).is_frozen);

    ck_assert(write_vote(&parent, &bytes, &vote));
    ck_done(send(&parent, VALIDATOR, VT_TX_RELAY, &vote));
    ck_assert(holder_on(&parent, &asset, first_key).is_frozen);
    ck_assert(!holder_on(&parent, &asset, second_key).is_frozen);
    ck_assert(write_vote(&parent, &bytes, &vote));
    ck_assert_uint_eq(vote.count, 1);
    vt_buf_fini(&bytes);
}
END_TEST

START_TEST(a_validator_whose_account_has_a_new_key_still_votes)
{
    const struct vt_decision d = {.subject = VT_DECIDED_KEY,
                                  .number = 1,
                                  .account = people[VALIDATOR],
                                  .key = first_key};
    const struct vt_address *own = &people[VALIDATOR];
    struct vt_buf bytes = VT_BUF_INIT(VT_TX_MAX);
    struct vt_tx_relay vote = {.chain = parent.id, .count = 1};

    (void)vt_decision_encode(&d, &bytes);
    vote.decisions = vt_buf_view(&bytes);
    ck_done(send_by(&gold, VALIDATOR, own, VT_TX_RELAY, &vote));
    ck_code(send_by(&gold, VALIDATOR, own, VT_TX_KEY_OFFER, &second_key),
            NOT_SIGNER);
    rotate(&parent, &second_key);
    ck_assert(write_vote(&gold, &bytes, &vote));
    ck_done(send_by(&gold, VALIDATOR, own, VT_TX_RELAY, &vote));
    vt_buf_fini(&bytes);
}
END_TEST

START_TEST(an_issuer_with_another_key_has_no_power_over_the_copy)
{
    const struct vt_hash asset = register_deposit(&gold);
    const struct vt_hash copy = copy_on(&parent, &asset);
    const struct vt_tx_asset_assign assign = {asset, VT_CONTROL_CLAWBACK,
                                              people[CAROL]};
    const struct vt_tx_asset_clawback clawback = {.asset = copy,
                                                  .holder = people[BOB],
                                                  .amount = {1, 0},
                                                  .reason = vt_view_str("x")};

    rotate(&gold, &first_key);
    ck_done(send(&gold, ALICE, VT_TX_ASSET_ASSIGN, &assign));
    approve(&gold, &asset);
    catch_up(&parent);
    ck_code(send(&parent, CAROL, VT_TX_ASSET_CLAWBACK, &clawback),
            NOT_CONTROLLER);
    rotate(&parent, &first_key);
    ck_done(send(&gold, ALICE, VT_TX_ASSET_ASSIGN, &assign));
    catch_up(&parent);
    ck_code(send(&parent, CAROL, VT_TX_ASSET_CLAWBACK, &clawback), NO_FUNDS);
}
END_TEST

START_TEST(a_parent_limits_the_free_decisions_of_a_subchain)
{
    struct vt_decision d = {.subject = VT_DECIDED_CONTROL,
                            .control.act = VT_DECISION_ALLOW};
    struct vt_buf list = VT_BUF_INIT(VT_TX_MAX);
    struct vt_tx_relay vote = {.chain = gold.id, .count = VT_RELAYED_MAX};
    uint32_t code = VT_TX_DONE;
    uint64_t applied;

    while (code == VT_TX_DONE && d.number < 10000) {
        vt_buf_clear(&list);
        for (uint32_t i = 0; i < vote.count; i++) {
            d.number++;
            (void)vt_decision_encode(&d, &list);
        }
        vote.decisions = vt_buf_view(&list);
        code = send(&parent, VALIDATOR, VT_TX_RELAY, &vote);
    }
    ck_code(code, RELAY_EARLY);
    (void)vt_applied_decision_get(parent.state, &gold.id, &applied);
    ck_assert_uint_lt(applied, d.number - vote.count);
    pass(1000);
    ck_done(send(&parent, VALIDATOR, VT_TX_RELAY, &vote));
    vt_buf_fini(&list);
}
END_TEST

int main(void)
{
    Suite *suite = suite_create("decisions");
    TCase *tests = tcase_create("decisions");

    tcase_add_checked_fixture(tests, begin_new, end);
    tcase_set_timeout(tests, 120);
    tcase_add_test(
        tests, a_rotation_ends_the_old_key_and_what_it_set_up_on_the_subchain);
    tcase_add_test(tests,
                   a_key_of_its_own_stays_until_it_meets_the_main_chains);
    tcase_add_loop_test(tests, a_key_of_version_3_reaches_only_new_subchains, 0,
                        2);
    tcase_add_test(tests, a_stale_key_is_not_paid_under_its_ethereum_form);
    tcase_add_test(tests,
                   a_transfer_to_an_ethereum_form_publishes_and_names_the_key);
    tcase_add_test(tests,
                   an_account_is_paid_only_where_its_current_key_can_sign);
    tcase_add_test(tests, decisions_after_a_restore_still_arrive);
    tcase_add_test(tests, a_transfer_arrives_after_the_next_rotation);
    tcase_add_test(tests, a_chain_learns_of_an_asset_only_once_it_is_approved);
    tcase_add_test(tests, a_subchain_decides_only_about_its_own_assets);
    tcase_add_test(
        tests, the_controls_of_its_source_bind_an_onward_transfers_recipient);
    tcase_add_test(
        tests, an_onward_transfer_tells_the_parent_the_controls_of_version_3);
    tcase_add_test(tests, a_quorum_applies_what_all_of_it_has_listed);
    tcase_add_test(tests, a_validator_whose_account_has_a_new_key_still_votes);
    tcase_add_test(tests,
                   an_issuer_with_another_key_has_no_power_over_the_copy);
    tcase_add_test(tests, a_parent_limits_the_free_decisions_of_a_subchain);
    suite_add_tcase(suite, tests);
    return vt_suite_run(suite);
}
