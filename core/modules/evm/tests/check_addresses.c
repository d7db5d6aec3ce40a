/* SPDX-License-Identifier: Apache-2.0
 *
 * check_addresses.c - under rule version 4, all forms of an address are one
 * account, and an Ethereum address is judged by what it is.
 */
#include "base/status.h"
#include "modules/accounts/schema.h"
#include "modules/bank/controls.h"
#include "modules/certificates/schema.h"
#include "modules/evm/abi.h"
#include "modules/evm/private.h"
#include "modules/evm/sim/puppet.h"
#include "modules/evm/tests/fixture.h"
#include "modules/governance/governance.h"
#include "modules/ownership/ownership.h"
#include "modules/permissions/permissions.h"
#include "modules/sponsor/sponsor.h"

#include <stdio.h>

#define DONE(code) ck_assert_uint_eq(code, VT_TX_DONE)
#define NOTHING ((struct vt_view){NULL, 0})
#define BALANCE_OF 0x70a08231u
#define TRANSFER 0xa9059cbbu

enum { GOVERNOR, DAVE };

static const struct vt_address *dave;
static struct vt_address daves_alias;
static uint8_t token[VT_ETH_ADDRESS_LEN];

static void begin(void)
{
    set_up();
    f.box.rules->version = VT_RULES_ADDRESSES;
    vt_rules_read_schemes(f.box.rules, "schnorr, secp256k1");
    dave = &f.box.people[DAVE];
    daves_alias = vt_evm_alias(vt_evm_shown(dave));
    vt_evm_token_address(&vt_asset_token, token);
}

static uint32_t offer(uint32_t who, struct vt_address to, struct vt_hash asset,
                      uint64_t units)
{
    const struct vt_tx_transfer p = {
        .to = to, .asset = asset, .amount = {units, 0}};

    return vt_box_send(&f.box, who, VT_TX_TRANSFER, &p, NULL);
}

static uint64_t total(const struct vt_address *owner)
{
    struct vt_amount amount;

    ck_assert_int_eq(vt_balance_total(f.box.rules, f.box.state, owner,
                                      &vt_asset_token, &amount),
                     VT_OK);
    return amount.lo;
}

static uint64_t balance_of(const uint8_t *holder)
{
    DONE(call(CAROL, token, BALANCE_OF, holder, NULL, 0));
    return number_of(f.result.output.ptr);
}

static struct vt_address deploy_wallet(void)
{
    uint8_t address[VT_ETH_ADDRESS_LEN];

    deploy("00", address);
    return vt_evm_alias(address);
}

/* ---- one account --------------------------------------------------------- */

START_TEST(both_forms_show_one_balance_from_the_first_credit)
{
    pay(dave, &vt_asset_gas, 3);
    pay(&daves_alias, &vt_asset_gas, 4);
    pay(dave, &vt_asset_token, 10);
    pay(&daves_alias, &vt_asset_token, 20);
    for (int has_signed = 0; has_signed < 2; has_signed++) {
        ck_assert_uint_eq(total(dave), 30);
        ck_assert_uint_eq(total(&daves_alias), 30);
        ck_assert_uint_eq(balance_of(vt_evm_shown(dave)), 30);
        ck_assert_uint_eq(wei_of(vt_evm_shown(dave)), 7 * UNIT);
        DONE(offer(DAVE, daves_alias, vt_asset_token, 30));
    }
    pay(&daves_alias, &vt_asset_token, 5);
    ck_assert_uint_eq(units_of(dave, &vt_asset_token), 35);
}
END_TEST

START_TEST(a_role_goes_to_the_account_of_an_ethereum_address)
{
    const struct vt_tx_asset_register p = {.symbol = vt_view_str("EUR"),
                                           .name = vt_view_str("Euro")};
    struct vt_tx_asset_offer heir = {.to = daves_alias};

    vt_asset_id(&f.box.people[GOVERNOR], p.symbol, &heir.asset);
    DONE(vt_box_send(&f.box, GOVERNOR, VT_TX_ASSET_REGISTER, &p, NULL));
    DONE(vt_box_send(&f.box, DAVE, VT_TX_EVM_TOKEN, &vt_asset_gas, NULL));
    DONE(vt_box_send(&f.box, GOVERNOR, VT_TX_ASSET_OFFER, &heir, NULL));
    DONE(vt_box_send(&f.box, DAVE, VT_TX_ASSET_ACCEPT, &heir.asset, NULL));
}
END_TEST

START_TEST(a_limited_key_is_revoked_by_either_form)
{
    const struct vt_tx_key_limit terms = {.key = daves_alias,
                                          .expires_ms = INT64_MAX};

    DONE(vt_box_send(&f.box, DAVE, VT_TX_EVM_TOKEN, &vt_asset_gas, NULL));
    DONE(vt_box_send(&f.box, GOVERNOR, VT_TX_KEY_LIMIT, &terms, NULL));
    DONE(vt_box_send(&f.box, GOVERNOR, VT_TX_KEY_REVOKE, &daves_alias, NULL));
    ck_assert_uint_eq(
        vt_box_send(&f.box, GOVERNOR, VT_TX_KEY_REVOKE, dave, NULL),
        VT_TX_NO_LIMITED_KEY);
}
END_TEST

START_TEST(an_account_is_revoked_and_enrolled_again_by_its_ethereum_form)
{
    const struct vt_tx_enrollment p = {daves_alias, vt_view_str("staff"), 1, 0};
    const struct vt_tx_registrars registrars = {
        1, {f.box.people[GOVERNOR].b, VT_ADDRESS_LEN}};

    DONE(vt_box_send(&f.box, GOVERNOR, VT_TX_REGISTRARS, &registrars, NULL));
    DONE(vt_box_send(&f.box, DAVE, VT_TX_EVM_TOKEN, &vt_asset_gas, NULL));
    DONE(vt_box_send(&f.box, GOVERNOR, VT_TX_ENROLLMENT, &p, NULL));
    DONE(vt_box_send(&f.box, GOVERNOR, VT_TX_ACCOUNT_REVOCATION, &daves_alias,
                     NULL));
    ck_assert_uint_eq(
        vt_box_send(&f.box, DAVE, VT_TX_EVM_TOKEN, &vt_asset_gas, NULL),
        VT_TX_MAY_NOT_TRANSACT);
    DONE(vt_box_send(&f.box, GOVERNOR, VT_TX_ENROLLMENT, &p, NULL));
    DONE(vt_box_send(&f.box, DAVE, VT_TX_EVM_TOKEN, &vt_asset_gas, NULL));
}
END_TEST

/* ---- roles that were given before the first signature -------------------- */

#define SEND(who, kind, record)                                                \
    vt_box_send(&f.box, who, VT_TX_##kind, record, NULL)
#define FAILS(code, name) ck_assert_uint_eq(code, VT_TX_##name)

enum { STRANGER = DAVE + 1 };

static struct vt_view one(const struct vt_address *address)
{
    return vt_view_of(address, sizeof *address);
}

static uint32_t transact(uint32_t who)
{
    return SEND(who, EVM_TOKEN, &vt_asset_gas);
}

static uint32_t appoint(const struct vt_address *list, uint32_t count)
{
    const struct vt_tx_registrars p = {count,
                                       vt_view_of(list, count * sizeof *list)};

    return SEND(GOVERNOR, REGISTRARS, &p);
}

static uint32_t enroll(uint32_t registrar, struct vt_address account)
{
    const struct vt_tx_enrollment p = {account, vt_view_str("staff"), 1, 0};

    return SEND(registrar, ENROLLMENT, &p);
}

START_TEST(a_guardian_is_named_by_its_ethereum_form)
{
    const struct vt_tx_guardians_set p = {.threshold = 1,
                                          .delay_ms = VT_RECOVERY_DELAY_MIN_MS,
                                          .count = 1,
                                          .guardians = one(&daves_alias)};
    const struct vt_tx_recovery_approve approval = {f.box.people[GOVERNOR],
                                                    {{VT_SCHEME_SCHNORR, 7}}};

    DONE(SEND(GOVERNOR, GUARDIANS_SET, &p));
    FAILS(SEND(STRANGER, RECOVERY_APPROVE, &approval), NOT_GUARDIAN);
    DONE(SEND(DAVE, RECOVERY_APPROVE, &approval));
}
END_TEST

START_TEST(an_officer_and_an_heir_are_named_so_from_version_4)
{
    const struct vt_tx_asset_register_controlled p = {
        .symbol = vt_view_str("EUR"),
        .name = vt_view_str("Euro"),
        .controls = VT_CONTROL_PAUSE};
    struct vt_tx_asset_control pause = {.act = VT_DECISION_PAUSE,
                                        .reason = vt_view_str("case")};

    vt_asset_id(&f.box.people[GOVERNOR], p.symbol, &pause.asset);
    const struct vt_tx_asset_assign officer = {pause.asset, VT_CONTROL_PAUSE,
                                               daves_alias};
    const struct vt_tx_asset_offer heir = {pause.asset, daves_alias};

    DONE(SEND(GOVERNOR, ASSET_REGISTER_CONTROLLED, &p));
    DONE(SEND(GOVERNOR, ASSET_ASSIGN, &officer));
    DONE(SEND(GOVERNOR, ASSET_OFFER, &heir));
    f.box.rules->version = 3;
    FAILS(SEND(DAVE, ASSET_CONTROL, &pause), NOT_CONTROLLER);
    f.box.rules->version = VT_RULES_ADDRESSES;
    FAILS(SEND(STRANGER, ASSET_CONTROL, &pause), NOT_CONTROLLER);
    DONE(SEND(DAVE, ASSET_CONTROL, &pause));
    DONE(SEND(DAVE, ASSET_ACCEPT, &pause.asset));
}
END_TEST

START_TEST(a_registrar_a_governor_and_an_owner_are_named_so)
{
    struct vt_tx tx = {.sender = f.box.people[GOVERNOR],
                       .kind = VT_TX_CONTRACT_OWNERSHIP};
    struct vt_ownership_step step = {.act = VT_OWNERSHIP_OFFER,
                                     .subject = one(dave),
                                     .owner = tx.sender,
                                     .to = daves_alias};
    struct vt_rules rules = *f.box.rules;

    vt_box_open(&f.box);
    DONE(vt_ownership_take(f.box.exec, &tx, &step));
    tx.sender = *dave;
    step.act = VT_OWNERSHIP_ACCEPT;
    DONE(vt_ownership_take(f.box.exec, &tx, &step));
    vt_box_close(&f.box);
    DONE(appoint(&daves_alias, 1));
    FAILS(enroll(STRANGER, *dave), NOT_REGISTRAR);
    DONE(enroll(DAVE, *dave));
    rules.governors = &daves_alias;
    ck_assert_uint_eq(vt_governor_index(&rules, &f.box.now, dave), 0);
    tx.sender.b[0] = 0;
    ck_assert_uint_eq(vt_governor_index(&rules, &f.box.now, &tx.sender),
                      UINT32_MAX);
}
END_TEST

START_TEST(a_sponsor_pays_for_an_account_that_it_has_named_so)
{
    const struct vt_tx_sponsor_offer p = {
        .budget = {9, 0}, .account_count = 1, .accounts = one(&daves_alias)};
    const struct vt_address *sponsor = &f.box.people[GOVERNOR];
    const struct vt_tx own = {.sender = *dave};
    const struct vt_tx other = {.sender = f.box.people[STRANGER]};

    DONE(SEND(GOVERNOR, SPONSOR_OFFER, &p));
    vt_box_open(&f.box);
    DONE(vt_sponsor_check(f.box.exec, sponsor, &own, NULL, 0));
    FAILS(vt_sponsor_check(f.box.exec, sponsor, &other, NULL, 0),
          NOT_SPONSORED);
    vt_box_close(&f.box);
}
END_TEST

START_TEST(a_certificate_admits_the_first_transaction_and_then_moves)
{
    struct vt_tx_participant binding;

    DONE(appoint(&f.box.people[GOVERNOR], 1));
    (void)snprintf(f.box.rules->permissions.transact,
                   sizeof f.box.rules->permissions.transact, "%s", "staff");
    f.box.rules->permissions.restricted = VT_MAY_TRANSACT;
    FAILS(transact(DAVE), MAY_NOT_TRANSACT);
    DONE(enroll(GOVERNOR, daves_alias));
    DONE(transact(DAVE));
    ck_assert_int_eq(vt_participant_get(f.box.state, dave, &binding), VT_OK);
    ck_assert_int_eq(vt_participant_get(f.box.state, &daves_alias, &binding),
                     VT_E_NOTFOUND);
    DONE(SEND(GOVERNOR, ACCOUNT_REVOCATION, dave));
    FAILS(transact(DAVE), MAY_NOT_TRANSACT);
}
END_TEST

START_TEST(any_form_enrols_revokes_and_frees_an_account)
{
    const struct vt_address *forms[] = {dave, &daves_alias};

    DONE(appoint(&f.box.people[GOVERNOR], 1));
    DONE(enroll(GOVERNOR, *forms[_i & 1]));
    DONE(SEND(GOVERNOR, ACCOUNT_REVOCATION, forms[_i >> 1 & 1]));
    FAILS(transact(DAVE), MAY_NOT_TRANSACT);
    DONE(enroll(GOVERNOR, *forms[_i >> 2]));
    DONE(transact(DAVE));
}
END_TEST

START_TEST(no_other_registrar_frees_an_account_by_another_form)
{
    struct vt_address both[] = {f.box.people[GOVERNOR], f.box.people[STRANGER]};
    struct vt_address made_up = *dave;

    if (memcmp(&both[0], &both[1], sizeof *both) > 0) {
        both[0] = both[1];
        both[1] = f.box.people[GOVERNOR];
    }
    made_up.b[0] = VT_SCHEME_P256;
    DONE(appoint(both, 2));
    DONE(enroll(GOVERNOR, *dave));
    FAILS(SEND(STRANGER, ACCOUNT_REVOCATION, &daves_alias), OTHER_REGISTRAR);
    DONE(SEND(GOVERNOR, ACCOUNT_REVOCATION, &daves_alias));
    FAILS(enroll(STRANGER, daves_alias), OTHER_REGISTRAR);
    FAILS(enroll(STRANGER, made_up), OTHER_REGISTRAR);
    FAILS(transact(DAVE), MAY_NOT_TRANSACT);
}
END_TEST

START_TEST(a_registrar_can_sign_and_is_listed_once)
{
    const struct vt_address unfit[] = {deploy_wallet(),
                                       vt_evm_alias(token),
                                       vt_address_black_hole,
                                       {{VT_SCHEME_P256, 7}}};
    const struct vt_address twice[] = {*dave, daves_alias};
    const struct vt_address ethereum_key = vt_evm_alias(f.keys[BOB].address);

    for (size_t i = 0; i < sizeof unfit / sizeof unfit[0]; i++) {
        FAILS(appoint(&unfit[i], 1), CANNOT_SIGN);
    }
    FAILS(appoint(twice, 2), CANNOT_SIGN);
    DONE(appoint(&ethereum_key, 1));
    f.box.rules->version = 3;
    DONE(appoint(&unfit[0], 1));
}
END_TEST

/* ---- made-up forms ------------------------------------------------------- */

/* Anybody can pay such an address, so it must neither take the key's bytes nor
 * show funds that the key cannot spend. */
START_TEST(an_ethereum_key_owns_a_made_up_form_of_its_address)
{
    struct vt_address made_up = vt_evm_alias(f.keys[BOB].address);

    made_up.b[0] = VT_SCHEME_SCHNORR;
    pay(&made_up, &vt_asset_token, 9);
    pay(&made_up, &vt_asset_gas, 9);
    ck_assert_uint_eq(balance_of(f.keys[BOB].address), 9);
    DONE(call(BOB, token, TRANSFER, f.keys[ALICE].address, NULL, 9));
    ck_assert_uint_eq(balance_of(f.keys[ALICE].address), 9);
    ck_assert_uint_eq(balance_of(f.keys[BOB].address), 0);
    ck_assert_uint_eq(units_of(&made_up, &vt_asset_gas), 0);
    ck_assert_uint_eq(wei_of(f.keys[BOB].address), (FUNDS + 9) * UNIT);
}
END_TEST

/* Version 4 refuses a plain payment to a contract. */
static void pay_under_version_3(const struct vt_address *contract,
                                uint64_t units)
{
    const uint32_t version = f.box.rules->version;

    f.box.rules->version = 3;
    pay(contract, &vt_asset_token, units);
    f.box.rules->version = version;
}

START_TEST(a_contract_has_no_other_form)
{
    const struct vt_address wallet = deploy_wallet();
    struct vt_address made_up = wallet;

    made_up.b[0] = VT_SCHEME_SCHNORR;
    pay(&made_up, &vt_asset_token, 9);
    pay_under_version_3(&wallet, 5);
    ck_assert_uint_eq(balance_of(vt_evm_shown(&wallet)), 5);
    ck_assert_uint_eq(total(&made_up), 9);
}
END_TEST

/* Whether a contract of another VM would get the address as an argument. */
static int crosses(const struct vt_address *address)
{
    static const char text[] =
        "{\"name\":\"T\",\"methods\":[{\"name\":\"f\",\"params\":"
        "[{\"name\":\"to\",\"type\":\"address\"}]}]}";
    struct vt_abi abi = {.gas_max = 1000000, .err = VT_ERR_INIT};
    struct vt_buf data = VT_BUF_INIT(VT_TX_MAX);
    struct vt_buf json = VT_BUF_INIT(VT_TX_MAX);
    struct vt_interface *interface;
    int is_good;

    ck_assert_int_eq(
        vt_interface_parse(vt_view_str(text), &interface, &abi.err), VT_OK);
    vt_puppet_put_selector("f(address)", &data);
    vt_puppet_put_address(vt_evm_shown(address), &data);
    vt_box_open(&f.box);
    abi.x = f.box.exec;
    is_good = vt_abi_read_call(&abi, interface, vt_buf_view(&data), &json);
    vt_box_close(&f.box);
    vt_interface_free(interface);
    vt_buf_fini(&data);
    vt_buf_fini(&json);
    return is_good;
}

START_TEST(no_contract_learns_the_wrong_form_of_an_account)
{
    ck_assert(!crosses(dave));
    pay(dave, &vt_asset_token, 1);
    ck_assert(!crosses(dave));
    DONE(offer(DAVE, *dave, vt_asset_token, 1));
    ck_assert(crosses(dave));
}
END_TEST

/* ---- who can spend ------------------------------------------------------- */

START_TEST(the_ledgers_own_addresses_are_not_paid)
{
    static const uint16_t numbers[] = {0x1, 0x100, 0x1000, 0x1001, 0x1002};
    const struct vt_address alice = vt_evm_alias(f.keys[ALICE].address);

    pay(&alice, &vt_asset_token, 1);
    for (size_t i = 0; i < sizeof numbers / sizeof numbers[0]; i++) {
        const uint8_t address[VT_ETH_ADDRESS_LEN] = {
            [18] = (uint8_t)(numbers[i] >> 8), (uint8_t)numbers[i]};

        ck_assert_uint_eq(
            offer(GOVERNOR, vt_evm_alias(address), vt_asset_token, 1),
            VT_TX_DEAD_RECIPIENT);
        ck_assert_uint_eq(call(ALICE, token, TRANSFER, address, NULL, 1),
                          VT_TX_RUN_REVERTED);
        ck_assert_uint_eq(submit(ALICE, draft(address, UNIT, NOTHING)),
                          VT_TX_RUN_REVERTED);
    }
}
END_TEST

START_TEST(only_code_sends_a_value_to_the_zero_address)
{
    const uint8_t *zero = vt_evm_shown(&vt_address_black_hole);
    uint8_t burner[VT_ETH_ADDRESS_LEN];
    const uint64_t before = wei_of(zero);

    ck_assert_uint_eq(submit(BOB, draft(zero, UNIT, NOTHING)),
                      VT_TX_RUN_REVERTED);
    DONE(submit(BOB, draft(zero, 0, NOTHING)));
    deploy("5f5f5f5f345f5af100", burner); /* calls it with the call's value */
    DONE(submit(BOB, draft(burner, UNIT, NOTHING)));
    ck_assert_uint_eq(wei_of(zero), before + UNIT);
}
END_TEST

START_TEST(the_factory_passes_a_value_on_but_takes_no_plain_payment)
{
    const uint8_t *factory = (const uint8_t *)"\x4e\x59\xb4\x48\x47\xb3\x79\x57"
                                              "\x85\x88\x92\x0c\xa7\x8f\xbf\x26"
                                              "\xc0\xb4\x95\x6c";
    const uint8_t input[32 + 4] = {[32] = 0x60, 0x01, 0x5f, 0xf3};

    DONE(submit(BOB, draft(factory, UNIT, vt_view_of(input, sizeof input))));
    ck_assert_uint_eq(wei_of(f.result.output.ptr), UNIT);
    ck_assert_uint_eq(offer(GOVERNOR, vt_evm_alias(factory), vt_asset_token, 1),
                      VT_TX_DEAD_RECIPIENT);
}
END_TEST

START_TEST(a_solidity_contract_is_a_contract_in_every_role)
{
    static const struct vt_electorate nobody;
    const struct vt_address wallet = deploy_wallet();
    const struct vt_tx_guardians_set guardians = {
        .threshold = 1,
        .delay_ms = VT_RECOVERY_DELAY_MIN_MS,
        .count = 1,
        .guardians = {wallet.b, sizeof wallet.b}};

    ck_assert_uint_eq(
        vt_box_send(&f.box, DAVE, VT_TX_GUARDIANS_SET, &guardians, NULL),
        VT_TX_CANNOT_SIGN);
    ck_assert_uint_eq(offer(GOVERNOR, wallet, vt_asset_gas, 1),
                      VT_TX_PAYMENT_DECLINED);
    ck_assert_uint_eq(offer(GOVERNOR, wallet, vt_asset_token, 1),
                      VT_TX_PAYMENT_DECLINED);
    DONE(submit(BOB, draft(vt_evm_shown(&wallet), UNIT, NOTHING)));
    vt_box_open(&f.box);
    ck_assert_pstr_eq(
        vt_permissions_exemption(
            (struct vt_policy){.rules = f.box.rules, .now = &nobody},
            f.box.exec->store, &wallet),
        "contract");
    vt_box_close(&f.box);
}
END_TEST

static uint32_t award(struct vt_address from, uint64_t units)
{
    const struct vt_tx_contract_award p = {
        .contract = from, .paid_to = from, .amount = {units, 0}, .to = *dave};

    return vt_box_send(&f.box, GOVERNOR, VT_TX_CONTRACT_AWARD, &p, NULL);
}

START_TEST(the_governors_return_what_version_3_paid_to_a_token_contract)
{
    const struct vt_address stranded = vt_evm_alias(token);
    const struct vt_address wallet = deploy_wallet();
    const struct vt_address alice = vt_evm_alias(f.keys[ALICE].address);

    f.box.rules->version = 3;
    pay(&stranded, &vt_asset_token, 9);
    pay(&wallet, &vt_asset_token, 9);
    pay(&alice, &vt_asset_token, 9);
    ck_assert_uint_eq(award(stranded, 9), VT_TX_NOT_UNDELIVERED);
    f.box.rules->version = VT_RULES_ADDRESSES;
    ck_assert_uint_eq(award(wallet, 9), VT_TX_NOT_UNDELIVERED);
    ck_assert_uint_eq(award(alice, 9), VT_TX_NOT_UNDELIVERED);
    ck_assert_uint_eq(award(stranded, 10), VT_TX_NOT_UNDELIVERED);
    DONE(award(stranded, 5));
    DONE(award(stranded, 4));
    ck_assert_uint_eq(units_of(dave, &vt_asset_token), 9);
}
END_TEST

static struct vt_address multicall(void)
{
    return vt_evm_alias(
        bytes_of("ca11bde05977b3631167028862be2a173976ca11").ptr);
}

/* aggregate([(asset, transfer(Bob, units))]) */
static uint32_t transfer_by_multicall(const struct vt_hash *asset,
                                      uint64_t units)
{
    enum { WORD = 32, TARGET = 3, INPUT = 6, INPUT_LEN = 4 + 2 * WORD };
    const struct vt_address to = multicall();
    uint8_t input[4 + 9 * WORD] = {0x25, 0x2d, 0xba, 0x42};
    uint8_t(*words)[WORD] = (void *)(input + 4);
    uint8_t *inner = input + 4 + (size_t)INPUT * WORD;

    set_word(words[0], WORD);
    set_word(words[1], 1);
    set_word(words[2], WORD);
    vt_evm_token_address(asset, words[TARGET] + 12);
    set_word(words[TARGET + 1], UINT64_C(2) * WORD);
    set_word(words[TARGET + 2], INPUT_LEN);
    memcpy(inner, bytes_of("a9059cbb").ptr, 4);
    memcpy(inner + 4 + 12, f.keys[BOB].address, VT_ETH_ADDRESS_LEN);
    set_word(inner + 4 + WORD, units);
    return submit(BOB,
                  draft(vt_evm_shown(&to), 0, vt_view_of(input, sizeof input)));
}

START_TEST(only_the_governors_pay_out_what_version_3_paid_to_multicall)
{
    const struct vt_hash *asset = _i == 0 ? &vt_asset_token : &vt_asset_gas;
    const struct vt_address stranded = multicall();
    const struct vt_tx_contract_award p = {.contract = stranded,
                                           .paid_to = stranded,
                                           .asset = *asset,
                                           .amount = {9, 0},
                                           .to = *dave};

    f.box.rules->version = 3;
    pay(&stranded, asset, 9);
    f.box.rules->version = VT_RULES_MULTICALL;
    ck_assert_uint_eq(transfer_by_multicall(asset, 9), VT_TX_RUN_REVERTED);
    ck_assert_ptr_nonnull(memmem(f.result.output.ptr, f.result.output.len,
                                 "call failed", strlen("call failed")));
    DONE(vt_box_send(&f.box, GOVERNOR, VT_TX_CONTRACT_AWARD, &p, NULL));
    ck_assert_uint_eq(units_of(dave, asset), 9);
}
END_TEST

/* The test lacks the key that deploys there, so it copies a wallet's entry. */
START_TEST(a_contract_of_version_3_at_multicalls_address_is_an_ordinary_one)
{
    const struct vt_address wallet = deploy_wallet();
    const struct vt_address there = multicall();
    struct vt_evm_address entry;

    vt_box_open(&f.box);
    vt_evm_address_load(f.box.exec->store, &wallet, &entry);
    vt_evm_address_save(f.box.exec->store, &there, &entry);
    vt_box_close(&f.box);
    ck_assert_uint_eq(offer(GOVERNOR, there, vt_asset_token, 9),
                      VT_TX_PAYMENT_DECLINED);
    pay_under_version_3(&there, 9);
    DONE(submit(BOB, draft(vt_evm_shown(&there), UNIT, NOTHING)));
    ck_assert_uint_eq(wei_of(vt_evm_shown(&there)), UNIT);
    ck_assert_uint_eq(award(there, 9), VT_TX_NOT_UNDELIVERED);
}
END_TEST

int main(void)
{
    const TTest *const tests[] = {
        both_forms_show_one_balance_from_the_first_credit,
        a_role_goes_to_the_account_of_an_ethereum_address,
        a_limited_key_is_revoked_by_either_form,
        an_account_is_revoked_and_enrolled_again_by_its_ethereum_form,
        a_guardian_is_named_by_its_ethereum_form,
        an_officer_and_an_heir_are_named_so_from_version_4,
        a_registrar_a_governor_and_an_owner_are_named_so,
        a_sponsor_pays_for_an_account_that_it_has_named_so,
        a_certificate_admits_the_first_transaction_and_then_moves,
        no_other_registrar_frees_an_account_by_another_form,
        a_registrar_can_sign_and_is_listed_once,
        an_ethereum_key_owns_a_made_up_form_of_its_address,
        a_contract_has_no_other_form,
        no_contract_learns_the_wrong_form_of_an_account,
        the_ledgers_own_addresses_are_not_paid,
        only_code_sends_a_value_to_the_zero_address,
        the_factory_passes_a_value_on_but_takes_no_plain_payment,
        a_solidity_contract_is_a_contract_in_every_role,
        a_contract_of_version_3_at_multicalls_address_is_an_ordinary_one,
        the_governors_return_what_version_3_paid_to_a_token_contract};
    Suite *suite = suite_create("addresses");
    TCase *tcase = tcase_create("addresses");

    tcase_set_timeout(tcase, 60);
    tcase_add_checked_fixture(tcase, begin, tear_down);
    for (size_t i = 0; i < sizeof tests / sizeof tests[0]; i++) {
        tcase_add_test(tcase, tests[i]);
    }
    tcase_add_loop_test(tcase, any_form_enrols_revokes_and_frees_an_account, 0,
                        8);
    tcase_add_loop_test(
        tcase, only_the_governors_pay_out_what_version_3_paid_to_multicall, 0,
        2);
    suite_add_tcase(suite, tcase);
    return vt_suite_run(suite);
}
