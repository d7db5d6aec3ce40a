/* SPDX-License-Identifier: Apache-2.0
 *
 * check_compound.c - actions take effect together or not at all, and a sponsor
 * pays only within its terms. Account 0 proposes every block.
 */
#include "modules/compound/compound.h"

#include "base/rng.h"
#include "modules/certificates/certificates.h"
#include "modules/compound/tests/actions.h"
#include "modules/contracts/prices.h"
#include "modules/moves/moves.h"
#include "modules/sponsor/sponsor.h"

enum { SPONSOR = 1, USER = 2, FEE = 1000000 };

static void begin(void)
{
    harness_begin();
    deploy(0);
    deploy(1);
    h.scripts[0] = "put ['count',1]\nemit ['Paid',$1,5]";
    h.scripts[1] = "get ['count']\nemit ['Paid',$2,6]\nreturn ['7']";
    h.scripts[2] = "fail ['No','why','a.js:3']";
    h.scripts[3] = "get ['count']";
}

START_TEST(later_actions_see_earlier_ones)
{
    const struct vt_view symbol = vt_view_str("GOLD");
    struct vt_tx_asset_issue issue = {.amount = vt_amount_u64(9)};

    begin();
    vt_asset_id(&h.box.people[0], symbol, &issue.asset);
    issue.to = h.box.people[0];
    add(VT_TX_ASSET_REGISTER,
        &(struct vt_tx_asset_register){.symbol = symbol, .name = symbol});
    add(VT_TX_ASSET_ISSUE, &issue);
    add_call(0, "['run',0]");
    add_call(0, "['run',1]");
    add_transfer(1, &issue.asset, 4);
    ck_assert_uint_eq(send_actions(0, NULL), VT_TX_DONE);
    ck_assert_uint_eq(balance(1, &issue.asset), 4);
    ck_assert_ptr_nonnull(strstr(vt_buf_text(&h.answers), "\n1\n"));
    EXPECT_OUTPUT("7");
    ck_assert_uint_eq(h.run.event_count, 2);
    ck_assert_uint_gt(h.run.gas_used, 3 * (uint64_t)VT_GAS_ACTION);
    ck_assert_uint_eq(h.run.gas_used, h.box.last.gas_used);
    harness_end();
}
END_TEST

START_TEST(a_failure_undoes_every_action)
{
    begin();
    add_transfer(1, &vt_asset_token, 100000000);
    add_call(0, "['run',0]");
    if (_i == 0) {
        add_call(1, "['run',2]");
        ck_assert_uint_eq(send_actions(0, NULL), VT_TX_RUN_REVERTED);
        EXPECT_OUTPUT("['No','why','a.js:3']");
        ck_assert(vt_address_eq(&h.run.contract, &h.contracts[1]));
    } else {
        add_transfer(1, &vt_asset_token, UINT64_MAX);
        ck_assert_uint_eq(send_actions(0, NULL), VT_TX_NO_FUNDS);
        EXPECT_OUTPUT("['ActionFailed','action 3 failed','']");
    }
    ck_assert(h.run.event_count == 0 && vt_amount_is_zero(h.box.last.burned));
    ck_assert_uint_eq(balance(1, &vt_asset_token), 0);
    ck_assert_uint_eq(invoke(0, VT_INVOKE_CALL, 0, NULL, "['run',3]"),
                      VT_TX_DONE);
    EXPECT_ANSWERS("null\n");
    harness_end();
}
END_TEST

START_TEST(actions_share_the_gas_limit)
{
    begin();
    h.box.gas_limit = 2 * (uint64_t)VT_GAS_ACTION - (uint64_t)_i;
    add_transfer(1, &vt_asset_gas, 1);
    add_transfer(1, &vt_asset_gas, 1);
    ck_assert_uint_eq(send_actions(0, NULL),
                      _i == 0 ? VT_TX_DONE : VT_TX_RUN_NO_GAS);
    ck_assert_uint_eq(balance(1, &vt_asset_gas), _i == 0 ? 2 : 0);
    ck_assert_uint_eq(h.box.last.gas_used, h.box.gas_limit);
    harness_end();
}
END_TEST

START_TEST(only_listed_kinds_are_actions)
{
    begin();
    add(VT_TX_SPONSOR, &(struct vt_tx_sponsor){.budget = vt_amount_u64(1)});
    ck_assert_uint_eq(send_actions(0, NULL), VT_TX_NOT_ACTION);
    add(VT_TX_INVOKE, &(struct vt_tx_invoke){.act = VT_INVOKE_DEPLOY});
    ck_assert_uint_eq(send_actions(0, NULL), VT_TX_NOT_ACTION);
    add_bytes(VT_TX_TRANSFER, vt_view_str("x"));
    ck_assert_uint_eq(send_actions(0, NULL), VT_TX_NOT_ACTION);
    h.box.rules->version = 1;
    add_transfer(1, &vt_asset_gas, 1);
    ck_assert_uint_eq(send_actions(0, &h.box.people[SPONSOR]),
                      VT_TX_UNKNOWN_KIND);
    h.box.rules->version = 2;
    harness_end();
}
END_TEST

START_TEST(nodes_without_a_vm_must_agree_on_gas)
{
    struct vt_buf text = VT_BUF_INIT(65536);

    vt_box_begin(&h.box, NULL, 0);
    h.box.config->rule_version = 1 + (uint32_t)_i;
    ck_assert_int_eq(
        vt_chain_config_canonical(h.box.config, vt_view_str(""), &text), VT_OK);
    ck_assert_int_eq(strstr(vt_buf_text(&text), "gas_price") != NULL, _i);
    vt_buf_fini(&text);
    vt_box_end(&h.box);
}
END_TEST

/* The model adds up what single transfers would do. */
START_TEST(random_transfers_happen_all_or_none)
{
    struct vt_rng rng;

    begin();
    vt_rng_init(&rng, (uint64_t)_i);
    for (int round = 0; round < 40; round++) {
        const uint32_t from = round == 0 ? 0 : (uint32_t)vt_rng_below(&rng, 3);
        uint64_t before[3];
        uint64_t after[3];
        uint64_t burned = 0;
        int is_covered = 1;

        for (uint32_t i = 0; i < 3; i++) {
            before[i] = after[i] = balance(i, &vt_asset_token);
        }
        for (uint64_t n = 1 + vt_rng_below(&rng, 6); n > 0; n--) {
            const uint32_t to = (uint32_t)vt_rng_below(&rng, 3);
            const uint64_t units = 1 + vt_rng_below(&rng, before[from] / 2 + 1);
            const uint64_t burn =
                vt_economy_burn(h.box.rules, vt_amount_u64(units)).lo;

            add_transfer(to, &vt_asset_token, units);
            is_covered &= units <= after[from];
            after[from] -= units;
            after[to] += units - burn;
            burned += burn;
        }
        ck_assert_uint_eq(send_actions(from, NULL),
                          is_covered ? VT_TX_DONE : VT_TX_NO_FUNDS);
        ck_assert_uint_eq(h.box.last.burned.lo, is_covered ? burned : 0);
        for (uint32_t i = 0; i < 3; i++) {
            ck_assert_uint_eq(balance(i, &vt_asset_token),
                              is_covered ? after[i] : before[i]);
        }
    }
    harness_end();
}
END_TEST

/* ---- sponsors ------------------------------------------------------------ */

/* Afterwards each unit of gas costs one smallest unit, and FEE is the limit. */
static void offer(struct vt_tx_sponsor terms, uint64_t funds)
{
    h.box.rules->gas_price = h.box.fee = 0;
    if (funds > 0) {
        add_transfer(SPONSOR, &vt_asset_gas, funds);
        ck_assert_uint_eq(send_actions(0, NULL), VT_TX_DONE);
    }
    ck_assert_uint_eq(submit(SPONSOR, VT_TX_SPONSOR, &terms), VT_TX_DONE);
    h.box.rules->gas_price = 1;
    h.box.fee = h.box.gas_limit = FEE;
}

static uint32_t call_as_user(int contract, const char *input)
{
    add_call(contract, input);
    return send_actions(USER, &h.box.people[SPONSOR]);
}

START_TEST(a_sponsor_pays_what_was_used_even_for_a_failure)
{
    const struct vt_address *sponsor = &h.box.people[SPONSOR];
    struct vt_tx_sponsor terms = {.budget = vt_amount_u64(2 * (uint64_t)FEE)};
    struct vt_sponsorship left;
    struct vt_sponsored use;
    uint64_t paid;

    begin();
    offer(terms, 3 * (uint64_t)FEE);
    add_call(0, "['run',0]");
    ck_assert_uint_eq(send_actions(USER, NULL), VT_TX_NO_FEE_FUNDS);
    ck_assert_uint_eq(call_as_user(0, "['run',0]"), VT_TX_DONE);
    paid = h.box.last.fee.lo;
    ck_assert(paid > 0 && paid < FEE && paid == h.box.last.gas_used);
    ck_assert_uint_eq(call_as_user(0, "['run',2]"), VT_TX_RUN_REVERTED);
    paid += h.box.last.fee.lo;
    ck_assert_uint_eq(balance(USER, &vt_asset_gas), 0);
    ck_assert_uint_eq(balance(SPONSOR, &vt_asset_gas),
                      3 * (uint64_t)FEE - paid);
    ck_assert_int_eq(vt_sponsorship_get(h.box.state, sponsor, &left), VT_OK);
    ck_assert_uint_eq(left.budget.lo, 2 * (uint64_t)FEE - paid);
    ck_assert_int_eq(
        vt_sponsored_get(h.box.state, sponsor, &h.box.people[USER], &use),
        VT_OK);
    ck_assert(use.transactions == 2 && use.paid.lo == paid);
    h.box.nonces[USER]--;
    ck_assert_uint_eq(call_as_user(0, "['run',0]"), VT_TX_REPLAY);
    harness_end();
}
END_TEST

START_TEST(a_sponsor_pays_nothing_beyond_its_limits)
{
    const struct vt_amount fee = vt_amount_u64(FEE);
    const struct vt_amount less = vt_amount_u64(FEE - 1);

    begin();
    offer((struct vt_tx_sponsor){.budget = fee}, FEE - 1);
    ck_assert_uint_eq(call_as_user(0, "['run',3]"), VT_TX_SPONSOR_BUDGET);
    offer((struct vt_tx_sponsor){.budget = less}, FEE);
    ck_assert_uint_eq(call_as_user(0, "['run',3]"), VT_TX_SPONSOR_BUDGET);
    offer((struct vt_tx_sponsor){.budget = fee, .fee_max = less}, 0);
    ck_assert_uint_eq(call_as_user(0, "['run',3]"), VT_TX_SPONSOR_LIMIT);
    offer((struct vt_tx_sponsor){.fee_max = fee}, 0);
    ck_assert_uint_eq(call_as_user(0, "['run',3]"), VT_TX_NO_SPONSORSHIP);
    ck_assert_uint_eq(balance(SPONSOR, &vt_asset_gas), 2 * (uint64_t)FEE - 1);
    offer((struct vt_tx_sponsor){.budget = vt_amount_u64(UINT64_MAX),
                                 .fee_max = fee,
                                 .account_max = fee},
          0);
    ck_assert_uint_eq(call_as_user(0, "['run',3]"), VT_TX_DONE);
    ck_assert_uint_eq(call_as_user(0, "['run',3]"), VT_TX_SPONSOR_LIMIT);
    harness_end();
}
END_TEST

START_TEST(an_offer_ends_with_the_sponsors_key_from_version_4)
{
    begin();
    offer((struct vt_tx_sponsor){.budget = vt_amount_u64(FEE)}, FEE);
    h.box.rules->version = (uint32_t)_i;
    vt_box_open(&h.box);
    vt_moves_note_key(h.box.exec, &h.box.people[SPONSOR], &h.box.people[3]);
    vt_box_close(&h.box);
    ck_assert_uint_eq(call_as_user(0, "['run',3]"),
                      _i == 3 ? VT_TX_DONE : VT_TX_NO_SPONSORSHIP);
    harness_end();
}
END_TEST

START_TEST(a_sponsor_chooses_contracts)
{
    begin();
    offer((struct vt_tx_sponsor){.budget = vt_amount_u64(UINT64_MAX),
                                 .contracts =
                                     vt_view_of(h.contracts, VT_ADDRESS_LEN),
                                 .contract_count = 1},
          2 * (uint64_t)FEE);
    ck_assert_uint_eq(call_as_user(0, "['run',3]"), VT_TX_DONE);
    ck_assert_uint_eq(call_as_user(1, "['run',3]"), VT_TX_NOT_SPONSORED);
    add_transfer(0, &vt_asset_token, 1);
    ck_assert_uint_eq(call_as_user(0, "['run',3]"), VT_TX_NOT_SPONSORED);
    harness_end();
}
END_TEST

/* Returns what becomes of the user's call under the new offer. */
static uint32_t call_under(uint16_t kind, const void *terms, uint32_t expected)
{
    h.box.rules->gas_price = h.box.fee = 0;
    ck_assert_uint_eq(submit(SPONSOR, kind, terms), expected);
    h.box.rules->gas_price = 1;
    h.box.fee = FEE;
    return call_as_user(0, "['run',3]");
}

START_TEST(a_sponsor_pays_only_for_those_whom_it_has_named)
{
    struct vt_tx_sponsor plain = {.budget = vt_amount_u64(UINT64_MAX)};
    struct vt_tx_sponsor_offer named = {.budget = plain.budget,
                                        .account_count = 1};
    const struct vt_tx_sponsor_offer open = {.budget = plain.budget,
                                             .anybody = 1};

    begin();
    offer(plain, 9 * (uint64_t)FEE);
    h.box.rules->version = VT_RULES_NAMED_SPONSORED;
    ck_assert_uint_eq(
        call_under(VT_TX_SPONSOR, &plain, VT_TX_SPONSOR_NAMES_NOBODY),
        VT_TX_NOT_SPONSORED);
    ck_assert_uint_eq(call_under(VT_TX_SPONSOR_OFFER, &open, VT_TX_DONE),
                      VT_TX_DONE);
    ck_assert_uint_eq(call_as_user(0, "['run',3]"), VT_TX_DONE);
    named.accounts = vt_view_of(&h.box.people[0], VT_ADDRESS_LEN);
    ck_assert_uint_eq(call_under(VT_TX_SPONSOR_OFFER, &named, VT_TX_DONE),
                      VT_TX_NOT_SPONSORED);
    named.accounts = vt_view_of(&h.box.people[USER], VT_ADDRESS_LEN);
    ck_assert_uint_eq(call_under(VT_TX_SPONSOR_OFFER, &named, VT_TX_DONE),
                      VT_TX_DONE);
    plain.role = vt_view_str("seller");
    ck_assert_uint_eq(call_under(VT_TX_SPONSOR, &plain, VT_TX_DONE),
                      VT_TX_NOT_SPONSORED);
    harness_end();
}
END_TEST

START_TEST(a_sponsor_chooses_a_role)
{
    static const char *const roles[] = {"seller", "auditor", "sell", "buyer"};
    const struct vt_tx_certificate certificate = {.state = VT_CERTIFICATE_GOOD,
                                                  .id = {{9}},
                                                  .not_after_ms = 2000000,
                                                  .name = vt_view_str("user")};
    struct vt_tx_participant binding = {.certificate = certificate.id,
                                        .roles = vt_view_str("seller,auditor")};
    struct vt_address *registrars;

    begin();
    registrars = h.box.rules->registrars;
    h.box.rules->registrars = h.box.people;
    h.box.rules->registrar_count = 1;
    binding.account = h.box.people[USER];
    ck_assert_uint_eq(submit(0, VT_TX_CERTIFICATE, &certificate), VT_TX_DONE);
    ck_assert_uint_eq(submit(0, VT_TX_PARTICIPANT, &binding), VT_TX_DONE);
    h.box.rules->registrars = registrars;
    h.box.rules->registrar_count = 0;
    offer((struct vt_tx_sponsor){.budget = vt_amount_u64(FEE),
                                 .role = vt_view_str(roles[_i])},
          FEE);
    ck_assert_uint_eq(call_as_user(0, "['run',3]"),
                      _i < 2 ? VT_TX_DONE : VT_TX_NOT_SPONSORED);
    harness_end();
}
END_TEST

/* The payment goes with a call of its own, or with a call that is an action. */
START_TEST(a_call_with_a_payment_is_charged_as_a_transfer)
{
    struct vt_tx_invoke call = {.act = VT_INVOKE_CALL,
                                .input = vt_view_str("[\"pay\",3]")};

    begin();
    call.contract = h.contracts[0];
    h.box.rules->gas_price = 0;
    h.box.rules->fees.transfer = h.box.fee = 70;
    for (uint32_t version = 2; version <= 3; version++) {
        for (uint64_t amount = 0; amount <= 1; amount++) {
            const int is_charged = version == 3 && amount > 0;

            h.box.rules->version = version;
            h.box.fee = is_charged ? 70 : 0;
            call.amount = vt_amount_u64(amount);
            if (_i == 1) {
                add(VT_TX_INVOKE, &call);
            }
            ck_assert_uint_eq(_i == 1 ? send_actions(0, NULL)
                                      : submit(0, VT_TX_INVOKE, &call),
                              VT_TX_DONE);
            ck_assert_uint_eq(h.box.last.fee.lo, h.box.fee);
        }
    }
    h.box.fee = 69;
    ck_assert_uint_eq(submit(0, VT_TX_INVOKE, &call), VT_TX_FEE_TOO_LOW);
    harness_end();
}
END_TEST

int main(void)
{
    const TTest *const tests[] = {
        later_actions_see_earlier_ones,
        only_listed_kinds_are_actions,
        a_sponsor_pays_what_was_used_even_for_a_failure,
        a_sponsor_pays_nothing_beyond_its_limits,
        a_sponsor_chooses_contracts,
        a_sponsor_pays_only_for_those_whom_it_has_named};
    Suite *suite = suite_create("compound transactions");
    TCase *loops = tcase_create("cases");

    VT_SUITE_ADD(suite, "rules", tests);
    tcase_add_loop_test(loops, a_failure_undoes_every_action, 0, 2);
    tcase_add_loop_test(loops, actions_share_the_gas_limit, 0, 2);
    tcase_add_loop_test(loops, nodes_without_a_vm_must_agree_on_gas, 0, 2);
    tcase_add_loop_test(loops, random_transfers_happen_all_or_none, 0, 8);
    tcase_add_loop_test(
        loops, an_offer_ends_with_the_sponsors_key_from_version_4, 3, 5);
    tcase_add_loop_test(loops, a_sponsor_chooses_a_role, 0, 4);
    tcase_add_loop_test(loops, a_call_with_a_payment_is_charged_as_a_transfer,
                        0, 2);
    suite_add_tcase(suite, loops);
    return vt_suite_run(suite);
}
