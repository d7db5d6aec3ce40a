/* SPDX-License-Identifier: Apache-2.0
 *
 * check_grants.c - what a key has granted in the EVM ends with that key.
 */
#include "modules/evm/private.h"

#include "modules/evm/tests/fixture.h"
#include "modules/moves/moves.h"

#define AT(who) (f.keys[who].address)
#define ALLOWANCE 0xdd62ed3eu
#define APPROVE 0x095ea7b3u
#define TRANSFER_FROM 0x23b872ddu

static const uint8_t gas_token[VT_ETH_ADDRESS_LEN] = {[18] = 0x10, 0x01};

static void change_key(uint32_t who, uint32_t to)
{
    const struct vt_address account = vt_evm_alias(AT(who));
    const struct vt_address key = vt_evm_alias(AT(to));

    vt_box_open(&f.box);
    vt_exec_mark_rotated(f.box.exec, &account, who != to);
    vt_moves_note_key(f.box.exec, &account, &key);
    vt_box_close(&f.box);
}

static void approve(uint32_t holder, uint64_t units)
{
    ck_assert_uint_eq(call(holder, gas_token, APPROVE, AT(CAROL), NULL, units),
                      VT_TX_DONE);
}

static uint32_t take_from(uint32_t holder, uint64_t units)
{
    return call(CAROL, gas_token, TRANSFER_FROM, AT(holder), AT(CAROL), units);
}

static uint64_t allowance_of(uint32_t holder)
{
    ck_assert_uint_eq(
        call(CAROL, gas_token, ALLOWANCE, AT(holder), AT(CAROL), 0),
        VT_TX_DONE);
    return number_of(f.result.output.ptr);
}

static void expect_token_code(struct vt_view code)
{
    const struct vt_evm_account account = account_of(gas_token);
    uint8_t hash[32];

    vt_keccak256(code, hash);
    ck_assert_mem_eq(hash, account.code_hash, sizeof hash);
}

START_TEST(an_allowance_outlasts_the_upgrade_but_not_the_next_key)
{
    expect_token_code(vt_evm_token_code_v3);
    approve(ALICE, 7);
    approve(BOB, 50);
    change_key(BOB, ALICE);
    ck_assert_uint_eq(take_from(BOB, 10), VT_TX_DONE);

    f.box.rules->version = VT_RULES_GRANTS_END;
    vt_rules_read_schemes(f.box.rules, "schnorr, secp256k1");
    expect_token_code(vt_evm_token_code);
    change_key(BOB, ALICE); /* That key rules already. */
    ck_assert_uint_eq(take_from(BOB, 10), VT_TX_DONE);
    ck_assert_uint_eq(allowance_of(BOB), 30);
    change_key(BOB, CAROL);
    ck_assert_uint_eq(take_from(BOB, 1), VT_TX_RUN_REVERTED);
    ck_assert_uint_eq(allowance_of(BOB), 0);
    ck_assert_uint_eq(allowance_of(ALICE), 7);

    change_key(BOB, BOB);
    ck_assert_uint_eq(allowance_of(BOB), 0);
    approve(BOB, 5);
    ck_assert_uint_eq(take_from(BOB, 3), VT_TX_DONE);
    ck_assert_uint_eq(take_from(BOB, 3), VT_TX_RUN_REVERTED);
}
END_TEST

START_TEST(a_delegation_outlasts_a_revert_but_not_its_key)
{
    uint8_t contract[20];

    f.box.rules->version = (uint32_t)_i;
    deploy("5f5ffd", contract);
    ck_assert_uint_eq(delegate(BOB, contract), VT_TX_RUN_REVERTED);
    ck_assert(has_code(AT(BOB)) && account_of(AT(BOB)).nonce == 1);
    change_key(BOB, CAROL);
    ck_assert_uint_eq(delegate(BOB, contract), VT_TX_DONE);
    ck_assert(!has_code(AT(BOB)) && account_of(AT(BOB)).nonce == 1);
    change_key(BOB, BOB);
    ck_assert_int_eq(has_code(AT(BOB)), _i == 3);
}
END_TEST

static int is_recovered(uint32_t who)
{
    static const uint8_t ecrecover[VT_ETH_ADDRESS_LEN] = {[19] = 1};
    uint8_t input[128] = {7};
    uint8_t signature[VT_ETH_SIGNATURE_LEN];
    uint32_t len;

    ck_assert_int_eq(
        f.schemes.scheme[0]->sign(f.keys[who].secret, input, signature, &len),
        VT_OK);
    input[63] = (uint8_t)(27 + signature[64]);
    memcpy(input + 64, signature, 64);
    ck_assert_uint_eq(
        submit(ALICE, draft(ecrecover, 0, vt_view_of(input, sizeof input))),
        VT_TX_DONE);
    if (f.result.output.len > 0) {
        ck_assert_mem_eq(f.result.output.ptr + 12, AT(who), VT_ETH_ADDRESS_LEN);
    }
    return f.result.output.len > 0;
}

START_TEST(ecrecover_ignores_a_replaced_key_from_version_4)
{
    change_key(BOB, CAROL);
    ck_assert(is_recovered(BOB));
    f.box.rules->version = VT_RULES_GRANTS_END;
    ck_assert(!is_recovered(BOB) && is_recovered(CAROL));
    change_key(BOB, BOB);
    ck_assert(is_recovered(BOB));
}
END_TEST

int main(void)
{
    Suite *suite = suite_create("evm grants");
    TCase *tcase = tcase_create("grants");

    tcase_set_timeout(tcase, 60);
    tcase_add_checked_fixture(tcase, set_up, tear_down);
    tcase_add_test(tcase,
                   an_allowance_outlasts_the_upgrade_but_not_the_next_key);
    tcase_add_loop_test(tcase, a_delegation_outlasts_a_revert_but_not_its_key,
                        3, 5);
    tcase_add_test(tcase, ecrecover_ignores_a_replaced_key_from_version_4);
    suite_add_tcase(suite, tcase);
    return vt_suite_run(suite);
}
