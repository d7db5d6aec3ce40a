/* SPDX-License-Identifier: Apache-2.0
 *
 * check_payments.c - who can be paid or given a role on a chain without the
 * EVM. Each test that loops runs under rule versions 3 and 4.
 */
#include <vt/signature.h>

#include "base/status.h"
#include "modules/accounts/schema.h"
#include "modules/bank/controls.h"
#include "modules/contracts/run.h"
#include "modules/contracts/tests/harness.h"
#include "modules/governance/amendment.h"

#define DONE(code) ck_assert_uint_eq(code, VT_TX_DONE)
#define SINCE_4(code) (_i >= 4 ? (code) : VT_TX_DONE)

enum { OWNER, STRANGER, HOLDER };

static const struct vt_address unlisted = {{VT_SCHEME_P256, 7}};

static uint32_t pay(uint32_t who, struct vt_address to, struct vt_hash asset,
                    uint64_t amount)
{
    return submit(who, VT_TX_TRANSFER,
                  &(struct vt_tx_transfer){
                      .to = to, .asset = asset, .amount = {amount, 0}});
}

static uint64_t total(const struct vt_address *owner, struct vt_hash asset)
{
    struct vt_amount amount;

    ck_assert_int_eq(
        vt_balance_total(h.box.rules, h.box.state, owner, &asset, &amount),
        VT_OK);
    return amount.lo;
}

static void begin(int version)
{
    harness_begin();
    h.box.rules->version = (uint32_t)version;
    deploy(0);
    DONE(pay(OWNER, h.box.people[STRANGER], vt_asset_token, 100));
    DONE(pay(OWNER, h.box.people[STRANGER], vt_asset_gas, 100));
}

static struct vt_hash register_gold(void)
{
    const struct vt_tx_asset_register_controlled p = {
        .symbol = vt_view_str("GOLD"),
        .name = vt_view_str("Gold"),
        .controls = VT_CONTROL_FREEZE | VT_CONTROL_CLAWBACK};
    struct vt_hash id;

    DONE(submit(OWNER, VT_TX_ASSET_REGISTER_CONTROLLED, &p));
    vt_asset_id(&h.box.people[OWNER], p.symbol, &id);
    return id;
}

static uint32_t issue(struct vt_hash asset, struct vt_address to)
{
    return submit(OWNER, VT_TX_ASSET_ISSUE,
                  &(struct vt_tx_asset_issue){asset, to, {10, 0}});
}

/* ---- contracts ----------------------------------------------------------- */

START_TEST(a_contract_declines_the_plain_payment_of_a_stranger)
{
    const uint32_t declined = SINCE_4(VT_TX_PAYMENT_DECLINED);
    struct vt_hash gold;

    begin(_i);
    gold = register_gold();
    ck_assert_uint_eq(pay(STRANGER, h.contracts[0], vt_asset_token, 5),
                      declined);
    ck_assert_uint_eq(pay(STRANGER, h.contracts[0], vt_asset_gas, 5), declined);
    ck_assert_uint_eq(total(&h.contracts[0], vt_asset_token), _i >= 4 ? 0 : 5);
    h.amount = 5;
    DONE(invoke(STRANGER, VT_INVOKE_CALL, 0, NULL, "['pay',0]"));
    DONE(pay(OWNER, h.contracts[0], vt_asset_token, 5));
    DONE(issue(gold, h.contracts[0]));
    DONE(make_immutable(0));
    ck_assert_uint_eq(pay(OWNER, h.contracts[0], vt_asset_token, 5), declined);
    ck_assert_uint_eq(issue(gold, h.contracts[0]), declined);
    harness_end();
}
END_TEST

static uint32_t pay_after(enum vt_invoke_act act, const char *interface)
{
    const struct vt_hash code = upload_package(interface, "code");

    DONE(invoke(OWNER, act, 1, &code, ""));
    return pay(STRANGER, h.contracts[1], vt_asset_token, 5);
}

START_TEST(a_payable_method_declares_that_it_accepts_them)
{
    begin(VT_RULES_ADDRESSES);
    ck_assert_uint_eq(
        pay_after(VT_INVOKE_DEPLOY,
                  "{'name':'A','methods':[{'name':'acceptPayments'}]}"),
        VT_TX_PAYMENT_DECLINED);
    DONE(pay_after(
        VT_INVOKE_UPGRADE,
        "{'name':'A','methods':[{'name':'acceptPayments','payable':true}]}"));
    DONE(pay_after(
        VT_INVOKE_DEPLOY,
        "{'name':'B','methods':[{'name':'accept_payments','payable':true}]}"));
    ck_assert_uint_eq(pay_after(VT_INVOKE_UPGRADE,
                                "{'name':'B','data_version':2,"
                                "'methods':[{'name':'migrate'}]}"),
                      VT_TX_PAYMENT_DECLINED);
    harness_end();
}
END_TEST

START_TEST(anybody_can_refill_a_contract_that_runs_timers)
{
    begin(VT_RULES_ADDRESSES);
    DONE(run("schedule [0,['run',1],1000000]"));
    idle();
    DONE(pay(STRANGER, h.contracts[0], vt_asset_gas, 5));
    ck_assert_uint_eq(pay(STRANGER, h.contracts[0], vt_asset_token, 5),
                      VT_TX_PAYMENT_DECLINED);
    harness_end();
}
END_TEST

START_TEST(no_contract_declines_a_refund_from_another)
{
    begin(VT_RULES_ADDRESSES);
    deploy(1);
    DONE(pay(OWNER, h.contracts[0], vt_asset_token, 9));
    DONE(run("transfer [$B,'9','BVC']"));
    ck_assert_uint_eq(total(&h.contracts[1], vt_asset_token), 9);
    harness_end();
}
END_TEST

/* A has 9 tokens, and B is immutable with code of this rule version. */
static void begin_with_immutable_recipient(int version)
{
    begin(version);
    deploy(1);
    h.box.rules->version = VT_RULES_ADDRESSES;
    DONE(make_immutable(1));
    DONE(pay(OWNER, h.contracts[0], vt_asset_token, 9));
}

static uint32_t award_of(struct vt_hash asset, uint32_t governor,
                         uint64_t amount)
{
    struct vt_address declined;

    vt_declined_address(&h.contracts[1], &declined);
    return submit(governor, VT_TX_CONTRACT_AWARD,
                  &(struct vt_tx_contract_award){.contract = h.contracts[0],
                                                 .paid_to = declined,
                                                 .asset = asset,
                                                 .amount = {amount, 0},
                                                 .to = h.box.people[HOLDER]});
}

static uint32_t award(uint32_t governor, uint64_t amount)
{
    return award_of(vt_asset_token, governor, amount);
}

START_TEST(the_governors_return_what_a_new_immutable_contract_declines)
{
    const uint32_t code = _i >= 4 ? VT_TX_DONE : VT_TX_NOT_UNDELIVERED;

    begin_with_immutable_recipient(_i);
    DONE(run("transfer [$B,'4','BVC']\ntransfer [$B,'5','BVC']"));
    /* The recipient cannot spend what the governors may award. */
    ck_assert_uint_eq(total(&h.contracts[1], vt_asset_token), _i >= 4 ? 0 : 9);
    ck_assert_uint_eq(award(0, 10), VT_TX_NOT_UNDELIVERED);
    ck_assert_uint_eq(award(0, 9), code);
    ck_assert_uint_eq(award(1, 9), code);
    ck_assert_uint_eq(total(&h.box.people[HOLDER], vt_asset_token),
                      _i >= 4 ? 9 : 0);
    harness_end();
}
END_TEST

START_TEST(what_a_contract_declines_is_awarded_only_by_its_records)
{
    struct vt_tx_contract_award whole = {.asset = vt_asset_token,
                                         .amount = {4, 0}};

    begin_with_immutable_recipient(4);
    DONE(run("transfer [$B,'4','BVC']"));
    vt_declined_address(&h.contracts[1], &whole.paid_to);
    whole.contract = whole.paid_to;
    whole.to = h.box.people[HOLDER];
    ck_assert_uint_eq(submit(0, VT_TX_CONTRACT_AWARD, &whole),
                      VT_TX_NOT_UNDELIVERED);
    harness_end();
}
END_TEST

static void decide(struct vt_hash asset, enum vt_decision_kind act,
                   struct vt_address address)
{
    DONE(submit(OWNER, VT_TX_ASSET_CONTROL,
                &(struct vt_tx_asset_control){.act = act,
                                              .asset = asset,
                                              .address = address,
                                              .reason = vt_view_str("case")}));
}

START_TEST(the_decisions_about_a_contract_hold_for_what_it_declines)
{
    const struct vt_tx_asset_register_controlled p = {
        .symbol = vt_view_str("DEP"),
        .name = vt_view_str("Deposit"),
        .controls = VT_CONTROL_FREEZE | VT_CONTROL_ALLOWLIST};
    struct vt_hash id;
    char hex[2 * VT_HASH_LEN + 1];
    char script[128];

    begin_with_immutable_recipient(VT_RULES_ADDRESSES);
    DONE(submit(OWNER, VT_TX_ASSET_REGISTER_CONTROLLED, &p));
    vt_asset_id(&h.box.people[OWNER], p.symbol, &id);
    decide(id, VT_DECISION_ALLOW, h.contracts[0]);
    decide(id, VT_DECISION_ALLOW, h.contracts[1]);
    decide(id, VT_DECISION_ALLOW, h.box.people[HOLDER]);
    DONE(issue(id, h.contracts[0]));
    vt_hex_encode(id.b, sizeof id.b, hex);
    (void)snprintf(script, sizeof script, "transfer [$B,'9','%s']", hex);
    DONE(run(script));
    decide(id, VT_DECISION_FREEZE, h.contracts[1]);
    ck_assert_uint_eq(award_of(id, 0, 9), VT_TX_SENDER_FROZEN);
    decide(id, VT_DECISION_UNFREEZE, h.contracts[1]);
    DONE(award_of(id, 0, 9));
    DONE(award_of(id, 1, 9));
    ck_assert_uint_eq(total(&h.box.people[HOLDER], id), 9);
    harness_end();
}
END_TEST

START_TEST(a_contract_keeps_what_it_is_paid_in_its_own_call)
{
    begin_with_immutable_recipient(VT_RULES_ADDRESSES);
    h.scripts[1] = "call [$A,['run',2]]";
    h.scripts[2] = "transfer [$B,'9','BVC']";
    DONE(invoke(STRANGER, VT_INVOKE_CALL, 1, NULL, "['run',1]"));
    ck_assert_uint_eq(total(&h.contracts[1], vt_asset_token), 9);
    ck_assert_uint_eq(award(0, 1), VT_TX_NOT_UNDELIVERED);
    harness_end();
}
END_TEST

static uint32_t name(struct vt_address address)
{
    char text[91];
    char input[128];

    ck_assert_int_eq(vt_address_format("vt", &address, text), VT_OK);
    (void)snprintf(input, sizeof input, "['credit','%s']", text);
    return invoke(OWNER, VT_INVOKE_CALL, 1, NULL, input);
}

START_TEST(no_contract_is_given_an_ethereum_form_that_has_not_signed)
{
    struct vt_address alias;
    struct vt_hash code;

    begin(_i);
    code = upload_package("{'name':'A','methods':[{'name':'credit','params':"
                          "[{'name':'to','type':'address'}]}]}",
                          "code");
    DONE(invoke(OWNER, VT_INVOKE_DEPLOY, 1, &code, ""));
    alias = h.box.people[STRANGER];
    DONE(name(alias));
    alias.b[0] = VT_SCHEME_SECP256K1;
    ck_assert_uint_eq(name(alias), SINCE_4(VT_TX_RUN_REVERTED));
    alias.b[1] ^= 1;
    ck_assert_uint_eq(name(alias), SINCE_4(VT_TX_RUN_REVERTED));
    harness_end();
}
END_TEST

/* ---- keys ---------------------------------------------------------------- */

START_TEST(only_a_listed_scheme_is_paid)
{
    begin(_i);
    ck_assert_uint_eq(pay(OWNER, unlisted, vt_asset_token, 1),
                      SINCE_4(VT_TX_DEAD_RECIPIENT));
    DONE(pay(OWNER, (struct vt_address){{VT_SCHEME_LISTED, 7}}, vt_asset_token,
             1));
    vt_rules_read_schemes(h.box.rules, "schnorr, p256");
    DONE(pay(OWNER, unlisted, vt_asset_token, 1));
    harness_end();
}
END_TEST

/* The key's owner is known, and spends them once the chain has the scheme. */
START_TEST(the_governors_cannot_award_what_a_contract_paid_to_an_unlisted_key)
{
    char script[160];
    char text[91];

    begin(VT_RULES_ADDRESSES);
    DONE(pay(OWNER, h.contracts[0], vt_asset_gas, 9));
    ck_assert_int_eq(vt_address_format("vt", &unlisted, text), VT_OK);
    (void)snprintf(script, sizeof script, "transfer ['%s','9','BVG']", text);
    DONE(run(script));
    ck_assert_uint_eq(total(&unlisted, vt_asset_gas), 9);
    ck_assert_uint_eq(
        submit(OWNER, VT_TX_CONTRACT_AWARD,
               &(struct vt_tx_contract_award){.contract = h.contracts[0],
                                              .paid_to = unlisted,
                                              .asset = vt_asset_gas,
                                              .amount = {9, 0},
                                              .to = h.box.people[OWNER]}),
        VT_TX_NOT_UNDELIVERED);
    harness_end();
}
END_TEST

START_TEST(only_a_contract_pays_the_burn_address)
{
    const struct vt_address *burn = &vt_address_black_hole;
    char script[160];
    char text[91];
    uint64_t before;

    begin(_i);
    ck_assert_uint_eq(pay(OWNER, *burn, vt_asset_gas, 1),
                      SINCE_4(VT_TX_DEAD_RECIPIENT));
    ck_assert_uint_eq(issue(register_gold(), *burn),
                      SINCE_4(VT_TX_DEAD_RECIPIENT));
    DONE(pay(OWNER, h.contracts[0], vt_asset_token, 9));
    before = total(burn, vt_asset_token);
    ck_assert_int_eq(vt_address_format("vt", burn, text), VT_OK);
    (void)snprintf(script, sizeof script, "transfer ['%s','9','BVC']", text);
    DONE(run(script));
    ck_assert_uint_eq(total(burn, vt_asset_token), before + 9);
    harness_end();
}
END_TEST

START_TEST(a_role_needs_a_key_of_this_chain)
{
    struct vt_tx_asset_assign officer = {.controls = VT_CONTROL_FREEZE};
    struct vt_tx_contract_ownership offer = {.act = 1, .to = unlisted};

    begin(_i);
    officer.asset = register_gold();
    for (int i = 0; i < 2; i++) {
        officer.to = i == 0 ? unlisted : h.contracts[0];
        ck_assert_uint_eq(submit(OWNER, VT_TX_ASSET_ASSIGN, &officer),
                          SINCE_4(VT_TX_CANNOT_SIGN));
        ck_assert_uint_eq(
            submit(OWNER, VT_TX_ASSET_OFFER,
                   &(struct vt_tx_asset_offer){officer.asset, officer.to}),
            SINCE_4(VT_TX_CANNOT_SIGN));
    }
    offer.contract = h.contracts[0];
    ck_assert_uint_eq(submit(OWNER, VT_TX_CONTRACT_OWNERSHIP, &offer),
                      SINCE_4(VT_TX_OFFER_WITHOUT_KEY));
    ck_assert_uint_eq(submit(STRANGER, VT_TX_GUARDIANS_SET,
                             &(struct vt_tx_guardians_set){
                                 .threshold = 1,
                                 .delay_ms = VT_RECOVERY_DELAY_MIN_MS,
                                 .count = 1,
                                 .guardians = {unlisted.b, sizeof unlisted.b}}),
                      SINCE_4(VT_TX_CANNOT_SIGN));
    harness_end();
}
END_TEST

START_TEST(no_governor_is_added_who_cannot_sign)
{
    static const struct vt_electorate nobody;
    struct vt_address governors[3];
    struct vt_err err = VT_ERR_INIT;
    struct vt_rules after;
    struct vt_rules_change change = {.after = &after, .now = &nobody};

    begin(_i);
    change.before = h.box.rules;
    after = *h.box.rules;
    after.governors = memcpy(governors, h.box.people, sizeof governors);
    governors[2] = h.box.people[3];
    ck_assert_int_eq(vt_amendment_check(&change, h.box.state, &err), VT_OK);
    for (int i = 0; i < 2; i++) {
        governors[2] = i == 0 ? unlisted : h.contracts[0];
        ck_assert_int_eq(vt_amendment_check(&change, h.box.state, &err),
                         VT_E_INVALID);
        ck_assert_ptr_nonnull(strstr(err.text, "governor 3 cannot sign"));
    }
    harness_end();
}
END_TEST

/* ---- what rule version 3 has stranded ------------------------------------ */

START_TEST(an_account_spends_what_its_ethereum_address_was_paid)
{
    struct vt_address alias;
    struct vt_hash gold;

    begin(3);
    gold = register_gold();
    alias = h.box.people[HOLDER];
    alias.b[0] = VT_SCHEME_SECP256K1;
    DONE(issue(gold, alias));
    DONE(issue(gold, h.box.people[HOLDER]));
    DONE(pay(OWNER, alias, vt_asset_gas, 7));
    ck_assert_uint_eq(pay(HOLDER, h.box.people[OWNER], gold, 15),
                      VT_TX_NO_FUNDS);
    h.box.rules->version = VT_RULES_ADDRESSES;
    ck_assert_uint_eq(total(&h.box.people[HOLDER], gold), 20);
    ck_assert_uint_eq(total(&alias, gold), 20);
    ck_assert_uint_eq(pay(OWNER, alias, vt_asset_gas, 7), VT_TX_DEAD_RECIPIENT);
    h.box.fee = 8;
    ck_assert_uint_eq(pay(HOLDER, h.box.people[OWNER], gold, 15),
                      VT_TX_NO_FEE_FUNDS);
    h.box.fee = 3;
    ck_assert_uint_eq(pay(HOLDER, h.box.people[OWNER], gold, 21),
                      VT_TX_NO_FUNDS);
    DONE(pay(HOLDER, h.box.people[OWNER], gold, 15));
    ck_assert_uint_eq(total(&h.box.people[HOLDER], gold), 5);
    ck_assert_uint_eq(total(&h.box.people[HOLDER], vt_asset_gas), 1);
    harness_end();
}
END_TEST

int main(void)
{
    const TTest *const tests[] = {
        a_payable_method_declares_that_it_accepts_them,
        anybody_can_refill_a_contract_that_runs_timers,
        no_contract_declines_a_refund_from_another,
        the_governors_cannot_award_what_a_contract_paid_to_an_unlisted_key,
        what_a_contract_declines_is_awarded_only_by_its_records,
        the_decisions_about_a_contract_hold_for_what_it_declines,
        a_contract_keeps_what_it_is_paid_in_its_own_call,
        an_account_spends_what_its_ethereum_address_was_paid};
    Suite *suite = suite_create("payments");
    TCase *loops = tcase_create("versions");

    VT_SUITE_ADD(suite, "rules", tests);
    tcase_add_loop_test(
        loops, a_contract_declines_the_plain_payment_of_a_stranger, 3, 5);
    tcase_add_loop_test(
        loops, no_contract_is_given_an_ethereum_form_that_has_not_signed, 3, 5);
    tcase_add_loop_test(
        loops, the_governors_return_what_a_new_immutable_contract_declines, 3,
        5);
    tcase_add_loop_test(loops, only_a_listed_scheme_is_paid, 3, 5);
    tcase_add_loop_test(loops, only_a_contract_pays_the_burn_address, 3, 5);
    tcase_add_loop_test(loops, a_role_needs_a_key_of_this_chain, 3, 5);
    tcase_add_loop_test(loops, no_governor_is_added_who_cannot_sign, 3, 5);
    suite_add_tcase(suite, loops);
    return vt_suite_run(suite);
}
