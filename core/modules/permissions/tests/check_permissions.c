/* SPDX-License-Identifier: Apache-2.0
 *
 * check_permissions.c - the policy and the return of funds inside of blocks.
 *
 * Accounts 0 to 2 govern, and the last one is the registrar.
 */
#include <vt/signature.h>

#include "base/status.h"
#include "ledger/module.h"
#include "modules/anchors/schema.h"
#include "modules/bank/controls.h"
#include "modules/certificates/certificates.h"
#include "modules/compound/tests/actions.h"
#include "modules/permissions/permissions.h"
#include "modules/sponsor/sponsor.h"
#include "modules/staking/schema.h"
#include "modules/subchains/subchains.h"

#define DONE(code) ck_assert_uint_eq(code, VT_TX_DONE)
#define IS(code, name) ck_assert_uint_eq(code, VT_TX_##name)
#define AT(who) (h.box.people[who])
#define DAY_MS UINT64_C(86400000)

enum { GOVERNOR, CUSTOMER = 3, STRANGER, REGISTRAR };

static const char closed[] =
    "rules = 3\n[permissions]\ntransact = customer, bank\ndeploy = bank\n"
    "register_assets = bank\ncreate_chains = bank\n";

/* Takes the policy from a genesis file whose [chain] continues with `text`. */
static vt_status read_policy(const char *text, struct vt_buf *canonical,
                             struct vt_err *err)
{
    struct vt_chain_config *config = NULL;
    struct vt_rules *rules = NULL;
    char ini[512];
    vt_status status;

    (void)snprintf(ini, sizeof ini,
                   "[chain]\nname = t\nconsensus = pbft\n"
                   "genesis_time = 1000000\n%s",
                   text);
    status = vt_chain_config_load_text("t.ini", ini, strlen(ini), &config, err);
    status = status != VT_OK ? status : vt_rules_new(config, &rules, err);
    if (status == VT_OK && canonical != NULL) {
        (void)vt_chain_config_canonical(config, vt_view_of(NULL, 0), canonical);
    } else if (status == VT_OK) {
        h.box.rules->permissions = rules->permissions;
    }
    vt_rules_free(rules);
    vt_chain_config_free(config);
    return status;
}

static uint32_t enroll(uint32_t who, const char *roles)
{
    return submit(
        REGISTRAR, VT_TX_ENROLLMENT,
        &(struct vt_tx_enrollment){AT(who), vt_view_str(roles), 1, 0});
}

static uint32_t revoke_account(uint32_t who)
{
    return submit(REGISTRAR, VT_TX_ACCOUNT_REVOCATION, &AT(who));
}

static uint32_t pay(uint32_t who)
{
    return submit(who, VT_TX_TRANSFER,
                  &(struct vt_tx_transfer){.to = AT(1), .amount = {1, 0}});
}

/* The second registrar, if there is one, is REGISTRAR. */
static void appoint(uint32_t first, uint32_t count)
{
    struct vt_address list[] = {AT(first), AT(REGISTRAR)};

    if (count == 2 && memcmp(&list[0], &list[1], sizeof *list) > 0) {
        list[0] = AT(REGISTRAR);
        list[1] = AT(first);
    }
    for (uint32_t who = 0; who < 2; who++) {
        DONE(submit(who, VT_TX_REGISTRARS,
                    &(struct vt_tx_registrars){
                        count, vt_view_of(list, count * sizeof *list)}));
    }
}

static void begin(void)
{
    struct vt_err err = VT_ERR_INIT;

    harness_begin();
    h.box.rules->version = 3;
    h.box.rules->burn_rate = 0;
    deploy(0);
    for (uint32_t who = CUSTOMER; who <= REGISTRAR; who++) {
        add_transfer(who, &vt_asset_token, 1000);
        add_transfer(who, &vt_asset_gas, 1000);
    }
    DONE(send_actions(GOVERNOR, NULL));
    appoint(REGISTRAR, 1);
    ck_assert_msg(read_policy(closed, NULL, &err) == VT_OK, "%s", err.text);
    DONE(enroll(CUSTOMER, "seller,customer"));
}

static uint32_t admit(uint32_t who, const struct vt_electorate *now)
{
    const struct vt_tx tx = {.version = 1,
                             .scheme = 1,
                             .nonce = h.box.nonces[who],
                             .kind = VT_TX_TRANSFER,
                             .sender = AT(who)};
    const struct vt_exec_block next = {
        .time_ms = 1000000 + (int64_t)h.box.height, .now = *now};

    return vt_ledger_admit_to(h.box.rules, h.box.state, &next, &tx);
}

START_TEST(only_a_policy_that_restricts_enters_the_chain_id)
{
    struct vt_buf text = VT_BUF_INIT(65536);
    struct vt_err err = VT_ERR_INIT;

    ck_assert_int_eq(read_policy("rules = 3\n", &text, &err), VT_OK);
    ck_assert_ptr_null(strstr(vt_buf_text(&text), "permissions"));
    ck_assert_int_eq(read_policy(closed, &text, &err), VT_OK);
    ck_assert_ptr_nonnull(strstr(vt_buf_text(&text), "deploy=bank"));
    ck_assert_int_eq(
        read_policy("rules = 2\n[permissions]\ndeploy = a\n", &text, &err),
        VT_E_INVALID);
    ck_assert_ptr_nonnull(strstr(err.text, "rules = 3"));
    ck_assert_int_eq(
        read_policy("rules = 3\n[permissions]\ndeploy = a, anybody\n", &text,
                    &err),
        VT_E_INVALID);
    vt_buf_fini(&text);
}
END_TEST

START_TEST(a_stranger_stays_out_of_the_mempool_and_of_blocks)
{
    const struct vt_electorate nobody = {0};

    begin();
    IS(admit(STRANGER, &nobody), MAY_NOT_TRANSACT);
    IS(pay(STRANGER), MAY_NOT_TRANSACT);
    ck_assert(vt_tx_code_is_void(VT_TX_MAY_NOT_TRANSACT));
    IS(invoke(STRANGER, VT_INVOKE_CALL, 0, NULL, "['run',0]"),
       MAY_NOT_TRANSACT);
    vt_box_open(&h.box);
    IS(vt_box_say(&h.box, STRANGER, 9999, vt_view_str("x")), MAY_NOT_TRANSACT);
    IS(vt_box_say(&h.box, STRANGER, VT_TX_MOVE, vt_view_str("x")),
       MAY_NOT_TRANSACT);
    vt_box_close(&h.box);
    IS(submit(STRANGER, VT_TX_PROPOSAL_VOTE,
              &(struct vt_tx_proposal_vote){.proposal = 1,
                                            .choice = VT_VOTE_APPROVE}),
       MAY_NOT_TRANSACT);
    DONE(enroll(STRANGER, "auditor"));
    IS(pay(STRANGER), MAY_NOT_TRANSACT);
    DONE(pay(CUSTOMER));
    DONE(pay(GOVERNOR));
    DONE(pay(REGISTRAR));
    DONE(admit(STRANGER,
               &(struct vt_electorate){.members = &AT(STRANGER), .count = 1}));
    harness_end();
}
END_TEST

START_TEST(an_open_payment_reads_nothing_for_the_policy)
{
    struct vt_err err = VT_ERR_INIT;
    const struct vt_tx tx = {.kind = VT_TX_TRANSFER, .sender = {{1}}};

    begin();
    ck_assert_int_eq(
        read_policy("rules = 3\n[permissions]\ndeploy = bank\n", NULL, &err),
        VT_OK);
    vt_box_open(&h.box);
    DONE(vt_permissions_check(h.box.exec, &tx));
    ck_assert_uint_eq(vt_store_touched(h.box.exec->store), 0);
    vt_box_close(&h.box);
    harness_end();
}
END_TEST

START_TEST(revocation_and_expiry_end_the_permission)
{
    uint64_t revocations;

    begin();
    IS(submit(GOVERNOR, VT_TX_ACCOUNT_REVOCATION, &AT(CUSTOMER)),
       NOT_REGISTRAR);
    IS(revoke_account(STRANGER), NOT_CERTIFIED);
    DONE(revoke_account(CUSTOMER));
    IS(pay(CUSTOMER), MAY_NOT_TRANSACT);
    IS(revoke_account(CUSTOMER), CERT_REVOKED);
    (void)vt_revocation_count_get(h.box.state, &revocations);
    ck_assert_uint_eq(revocations, 0); /* That list is for nodes. */
    DONE(enroll(CUSTOMER, "customer"));
    h.box.gap_ms = DAY_MS - 1;
    DONE(pay(CUSTOMER));
    IS(pay(CUSTOMER), MAY_NOT_TRANSACT);
    harness_end();
}
END_TEST

START_TEST(a_registrar_cannot_undo_the_revocation_of_another)
{
    struct vt_tx_enrollment again = {.roles = vt_view_str("bank"), .days = 1};

    begin();
    again.account = AT(CUSTOMER);
    appoint(GOVERNOR, 2);
    DONE(revoke_account(CUSTOMER));
    IS(submit(GOVERNOR, VT_TX_ENROLLMENT, &again), OTHER_REGISTRAR);
    IS(submit(GOVERNOR, VT_TX_PARTICIPANT,
              &(struct vt_tx_participant){.account = AT(CUSTOMER)}),
       OTHER_REGISTRAR);
    appoint(GOVERNOR, 1);
    DONE(submit(GOVERNOR, VT_TX_ENROLLMENT, &again));
    DONE(pay(CUSTOMER));
    harness_end();
}
END_TEST

static uint32_t enroll_in_open_block(const char *roles)
{
    struct vt_buf payload = VT_BUF_INIT(256);
    uint32_t code;

    (void)vt_tx_enrollment_encode(
        &(struct vt_tx_enrollment){AT(STRANGER), vt_view_str(roles), 1, 0},
        &payload);
    code =
        vt_box_say(&h.box, REGISTRAR, VT_TX_ENROLLMENT, vt_buf_view(&payload));
    vt_buf_fini(&payload);
    return code;
}

START_TEST(an_enrollment_can_be_corrected_in_its_block)
{
    uint64_t revocations;

    begin();
    vt_box_open(&h.box);
    DONE(enroll_in_open_block("auditor"));
    DONE(enroll_in_open_block("seller"));
    DONE(vt_box_say(&h.box, REGISTRAR, VT_TX_ACCOUNT_REVOCATION,
                    vt_view_of(AT(STRANGER).b, VT_ADDRESS_LEN)));
    DONE(enroll_in_open_block("customer"));
    vt_box_close(&h.box);
    DONE(pay(STRANGER));
    (void)vt_revocation_count_get(h.box.state, &revocations);
    ck_assert_uint_eq(revocations, 0);
    harness_end();
}
END_TEST

START_TEST(an_enrollment_is_an_action_of_registrars_only)
{
    struct vt_tx_enrollment p = {.roles = vt_view_str("customer"), .days = 1};

    begin();
    p.account = AT(STRANGER);
    add(VT_TX_ENROLLMENT, &p);
    IS(send_actions(CUSTOMER, NULL), NOT_REGISTRAR);
    add(VT_TX_ENROLLMENT, &p);
    add_transfer(STRANGER, &vt_asset_token, 1000000);
    IS(send_actions(REGISTRAR, NULL), NO_FUNDS);
    IS(pay(STRANGER), MAY_NOT_TRANSACT);
    add(VT_TX_ENROLLMENT, &p);
    add_transfer(STRANGER, &vt_asset_token, 1);
    DONE(send_actions(REGISTRAR, NULL));
    DONE(pay(STRANGER));
    harness_end();
}
END_TEST

static const struct vt_tx_asset_register gold = {
    .symbol = {(const uint8_t *)"GLD", 3}, .name = {(const uint8_t *)"G", 1}};

/* Its one validator has the key of STRANGER. */
static uint32_t create_chain(uint32_t who)
{
    const uint8_t key[32] = {STRANGER + 1};
    struct vt_buf list = VT_BUF_INIT(256);
    struct vt_buf members = VT_BUF_INIT(256);
    uint32_t code;

    (void)vt_switch_member_encode(
        &(struct vt_switch_member){
            .name = vt_view_str("n"), .pk = {key, sizeof key}, .weight = 1},
        &list);
    (void)vt_tx_switch_encode(
        &(struct vt_tx_switch){.member_count = 1,
                               .members = vt_buf_view(&list)},
        &members);
    code = submit(who, VT_TX_SUBCHAIN,
                  &(struct vt_tx_subchain){.act = VT_SUBCHAIN_REGISTER,
                                           .name = vt_view_str("gold"),
                                           .chain = {{7}},
                                           .members = vt_buf_view(&members)});
    vt_buf_fini(&members);
    vt_buf_fini(&list);
    return code;
}

START_TEST(each_further_permission_needs_its_role)
{
    const struct vt_hash code = {{1}};
    const struct vt_tx_upload piece = {.size = 2000,
                                       .data = {(const uint8_t[256]){0}, 256}};

    begin();
    IS(submit(CUSTOMER, VT_TX_UPLOAD, &piece), MAY_NOT_DEPLOY);
    IS(invoke(CUSTOMER, VT_INVOKE_DEPLOY, 1, &code, ""), MAY_NOT_DEPLOY);
    IS(invoke(GOVERNOR, VT_INVOKE_UPGRADE, 0, &code, ""), MAY_NOT_DEPLOY);
    IS(submit(CUSTOMER, VT_TX_CONTRACT,
              &(struct vt_tx_contract){.act = VT_CONTRACT_PUBLISH,
                                       .bytecode = vt_view_str("script"),
                                       .code = vt_view_str("x")}),
       MAY_NOT_DEPLOY);
    IS(submit(CUSTOMER, VT_TX_ASSET_REGISTER, &gold), MAY_NOT_REGISTER);
    IS(create_chain(CUSTOMER), MAY_NOT_CREATE_CHAIN);
    h.scripts[0] = "put ['count',1]";
    DONE(invoke(CUSTOMER, VT_INVOKE_CALL, 0, NULL, "['run',0]"));
    DONE(enroll(CUSTOMER, "bank"));
    DONE(submit(CUSTOMER, VT_TX_UPLOAD, &piece));
    DONE(submit(CUSTOMER, VT_TX_ASSET_REGISTER, &gold));
    DONE(create_chain(CUSTOMER));
    harness_end();
}
END_TEST

static uint32_t anchor(uint32_t who, uint8_t chain)
{
    const struct vt_tx_anchor p = {.chain = {{chain}}, .height = 1};
    struct vt_buf payload = VT_BUF_INIT(256);
    uint32_t code;

    (void)vt_tx_anchor_encode(&p, &payload);
    vt_box_open(&h.box);
    h.box.exec->block.now.scheme = AT(who).b[0];
    code = vt_box_say(&h.box, who, VT_TX_ANCHOR, vt_buf_view(&payload));
    vt_box_close(&h.box);
    vt_buf_fini(&payload);
    return code;
}

START_TEST(a_validator_of_a_subchain_may_only_serve_that_chain)
{
    begin();
    IS(anchor(STRANGER, 7), MAY_NOT_TRANSACT);
    DONE(enroll(CUSTOMER, "bank"));
    DONE(create_chain(CUSTOMER));
    h.box.fee = 1000;
    IS(anchor(STRANGER, 7), MAY_NOT_TRANSACT);
    h.box.fee = 0;
    DONE(anchor(STRANGER, 7));
    IS(anchor(STRANGER, 7), MAY_NOT_TRANSACT);
    IS(anchor(STRANGER, 8), MAY_NOT_TRANSACT);
    IS(pay(STRANGER), MAY_NOT_TRANSACT);
    harness_end();
}
END_TEST

START_TEST(neither_actions_nor_sponsors_lead_around_the_policy)
{
    begin();
    add_transfer(1, &vt_asset_token, 1);
    add(VT_TX_ASSET_REGISTER, &gold);
    IS(send_actions(CUSTOMER, NULL), MAY_NOT_REGISTER);
    DONE(submit(CUSTOMER, VT_TX_SPONSOR,
                &(struct vt_tx_sponsor){.budget = {100, 0}}));
    add_transfer(1, &vt_asset_token, 1);
    IS(send_actions(STRANGER, &AT(CUSTOMER)), MAY_NOT_TRANSACT);
    add_transfer(1, &vt_asset_token, 1);
    DONE(send_actions(GOVERNOR, &AT(CUSTOMER)));
    DONE(revoke_account(CUSTOMER));
    add_transfer(1, &vt_asset_token, 1);
    IS(send_actions(GOVERNOR, &AT(CUSTOMER)), SPONSOR_NOT_PERMITTED);
    harness_end();
}
END_TEST

static uint32_t approve(uint32_t who, struct vt_address account,
                        struct vt_address to)
{
    return submit(who, VT_TX_FUNDS_RETURN,
                  &(struct vt_tx_funds_return){account, to, vt_view_str("x")});
}

static uint32_t pay_out(uint32_t who, struct vt_hash asset, uint64_t amount)
{
    return submit(who, VT_TX_RETURN_STEP,
                  &(struct vt_tx_return_step){.act = VT_RETURN_PAY,
                                              .account = AT(CUSTOMER),
                                              .asset = asset,
                                              .amount = {amount, 0}});
}

static void decide_return(void)
{
    DONE(revoke_account(CUSTOMER));
    DONE(approve(0, AT(CUSTOMER), AT(REGISTRAR)));
    IS(pay_out(GOVERNOR, vt_asset_token, 1), NO_RETURN);
    DONE(approve(1, AT(CUSTOMER), AT(REGISTRAR)));
}

START_TEST(only_the_governors_return_funds_and_only_those_of_the_excluded)
{
    begin();
    IS(approve(0, AT(CUSTOMER), AT(1)), STILL_PERMITTED);
    IS(approve(0, h.contracts[0], AT(1)), STILL_PERMITTED);
    IS(approve(REGISTRAR, AT(STRANGER), AT(1)), NOT_GOVERNOR);
    IS(approve(0, AT(STRANGER), AT(STRANGER)), RETURN_TO_ITSELF);
    decide_return();
    DONE(enroll(STRANGER, "customer"));
    IS(pay_out(STRANGER, vt_asset_token, 1), NOT_COLLECTOR);
    IS(pay_out(REGISTRAR, vt_asset_token, 1001), NO_FUNDS);
    DONE(pay_out(REGISTRAR, vt_asset_token, 400));
    DONE(pay_out(GOVERNOR, vt_asset_token, 100));
    ck_assert_uint_eq(balance(CUSTOMER, &vt_asset_token), 500);
    ck_assert_uint_eq(balance(REGISTRAR, &vt_asset_token), 1500);
    DONE(enroll(CUSTOMER, "customer"));
    IS(pay_out(GOVERNOR, vt_asset_token, 1), STILL_PERMITTED);
    harness_end();
}
END_TEST

START_TEST(one_decision_covers_all_forms_of_an_account)
{
    struct vt_tx_transfer payment = {.amount = {70, 0}};
    struct vt_address twin; /* the same bytes under a third scheme */

    begin();
    payment.to = AT(CUSTOMER);
    payment.to.b[0] = VT_SCHEME_SECP256K1;
    DONE(submit(GOVERNOR, VT_TX_TRANSFER, &payment));
    h.box.rules->version = VT_RULES_ADDRESSES;
    IS(approve(0, payment.to, AT(REGISTRAR)), STILL_PERMITTED);
    twin = payment.to;
    twin.b[0] = VT_SCHEME_ED25519;
    IS(approve(0, twin, AT(REGISTRAR)), STILL_PERMITTED);
    decide_return();
    IS(approve(0, AT(CUSTOMER), payment.to), RETURN_TO_ITSELF);
    IS(pay_out(GOVERNOR, vt_asset_token, 1071), NO_FUNDS);
    DONE(pay_out(GOVERNOR, vt_asset_token, 1070));
    ck_assert_uint_eq(balance(REGISTRAR, &vt_asset_token), 2070);
    harness_end();
}
END_TEST

START_TEST(a_decision_ends_when_it_is_cancelled_or_old)
{
    begin();
    decide_return();
    h.box.gap_ms = VT_RETURN_LIFETIME_MS;
    IS(pay_out(GOVERNOR, vt_asset_token, 1), NO_RETURN);
    DONE(approve(0, AT(CUSTOMER), AT(REGISTRAR)));
    DONE(approve(2, AT(CUSTOMER), AT(REGISTRAR)));
    DONE(pay_out(GOVERNOR, vt_asset_token, 1));
    DONE(approve(0, AT(CUSTOMER), vt_address_black_hole));
    DONE(approve(2, AT(CUSTOMER), vt_address_black_hole));
    IS(pay_out(GOVERNOR, vt_asset_token, 1), NO_RETURN);
    harness_end();
}
END_TEST

START_TEST(a_return_respects_the_issuers_freeze)
{
    const struct vt_tx_asset_register_controlled terms = {
        .symbol = gold.symbol,
        .name = gold.name,
        .controls = VT_CONTROL_FREEZE};
    struct vt_tx_asset_control control = {.act = VT_DECISION_FREEZE,
                                          .reason = vt_view_str("court")};

    begin();
    vt_asset_id(&AT(GOVERNOR), gold.symbol, &control.asset);
    control.address = AT(CUSTOMER);
    IS(submit(GOVERNOR, VT_TX_ASSET_REGISTER_CONTROLLED, &terms),
       MAY_NOT_REGISTER);
    DONE(enroll(GOVERNOR, "bank"));
    DONE(submit(GOVERNOR, VT_TX_ASSET_REGISTER_CONTROLLED, &terms));
    DONE(submit(
        GOVERNOR, VT_TX_ASSET_ISSUE,
        &(struct vt_tx_asset_issue){control.asset, AT(CUSTOMER), {9, 0}}));
    DONE(submit(GOVERNOR, VT_TX_ASSET_CONTROL, &control));
    decide_return();
    IS(pay_out(GOVERNOR, control.asset, 9), SENDER_FROZEN);
    control.act = VT_DECISION_UNFREEZE;
    DONE(submit(GOVERNOR, VT_TX_ASSET_CONTROL, &control));
    DONE(pay_out(GOVERNOR, control.asset, 9));
    ck_assert_uint_eq(balance(REGISTRAR, &control.asset), 9);
    harness_end();
}
END_TEST

static void release(const char *kind)
{
    struct vt_buf names = VT_BUF_INIT(256);

    (void)vt_hold_name_encode(&(struct vt_hold_name){.kind = vt_view_str(kind)},
                              &names);
    DONE(submit(GOVERNOR, VT_TX_RETURN_STEP,
                &(struct vt_tx_return_step){.act = VT_RETURN_RELEASE,
                                            .account = AT(CUSTOMER),
                                            .hold_count = 1,
                                            .holds = vt_buf_view(&names)}));
    vt_buf_fini(&names);
}

START_TEST(stake_is_returned_only_after_it_has_unbonded)
{
    begin();
    h.box.rules->election.every = 1000000;
    h.box.rules->election.unbond = 50;
    DONE(submit(CUSTOMER, VT_TX_STAKE, &(struct vt_amount){600, 0}));
    decide_return();
    release("stake");
    release("unbonding");
    IS(pay_out(GOVERNOR, vt_asset_token, 1000), NO_FUNDS);
    h.box.gap_ms = 50;
    release("unbonding");
    DONE(pay_out(GOVERNOR, vt_asset_token, 1000));
    harness_end();
}
END_TEST

int main(void)
{
    const TTest *const tests[] = {
        only_a_policy_that_restricts_enters_the_chain_id,
        a_stranger_stays_out_of_the_mempool_and_of_blocks,
        an_open_payment_reads_nothing_for_the_policy,
        revocation_and_expiry_end_the_permission,
        a_registrar_cannot_undo_the_revocation_of_another,
        an_enrollment_can_be_corrected_in_its_block,
        an_enrollment_is_an_action_of_registrars_only,
        each_further_permission_needs_its_role,
        a_validator_of_a_subchain_may_only_serve_that_chain,
        neither_actions_nor_sponsors_lead_around_the_policy,
        only_the_governors_return_funds_and_only_those_of_the_excluded,
        one_decision_covers_all_forms_of_an_account,
        a_decision_ends_when_it_is_cancelled_or_old,
        a_return_respects_the_issuers_freeze,
        stake_is_returned_only_after_it_has_unbonded};
    Suite *suite = suite_create("permissions");

    VT_SUITE_ADD(suite, "rules", tests);
    return vt_suite_run(suite);
}
