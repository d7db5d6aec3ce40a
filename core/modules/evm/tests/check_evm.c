/* SPDX-License-Identifier: Apache-2.0
 *
 * check_evm.c - the module's rules, with the real engine.
 */
#include "base/status.h"
#include "ledger/timer.h"
#include "modules/accounts/schema.h"
#include "modules/bank/controls.h"
#include "modules/compound/compound.h"
#include "modules/evm/private.h"
#include "modules/evm/tests/fixture.h"
#include "modules/permissions/permissions.h"

#include <stdio.h>

#define NOTHING ((struct vt_view){NULL, 0})
#define AT(who) (f.keys[who].address)

enum selector {
    APPROVE = 0x095ea7b3,
    BALANCE_OF = 0x70a08231,
    DECIMALS = 0x313ce567,
    TOTAL_SUPPLY = 0x18160ddd,
    TRANSFER_FROM = 0x23b872dd
};
#define SYMBOL 0x95d89b41u
#define TRANSFER 0xa9059cbbu

static uint64_t gas_used(void)
{
    return f.box.last.gas_used / VT_ETHEREUM_GAS_FACTOR;
}

static uint64_t units_at(const uint8_t *address, const struct vt_hash *asset)
{
    const struct vt_address alias = vt_evm_alias(address);

    return units_of(&alias, asset);
}

static int output_has(const char *text)
{
    return memmem(f.result.output.ptr, f.result.output.len, text,
                  strlen(text)) != NULL;
}

/* ---- the envelope -------------------------------------------------------- */

static void expect_refusal(struct vt_eth_tx tx, const char *reason)
{
    struct vt_err err = VT_ERR_INIT;
    struct vt_tx envelope;

    ck_assert_int_eq(sign(ALICE, tx, &envelope, &err), VT_E_INVALID);
    ck_assert_msg(strstr(err.text, reason) != NULL, "%s", err.text);
}

START_TEST(bad_transactions_get_the_words_that_clients_know)
{
    const struct vt_eth_tx good = draft(AT(BOB), 1, NOTHING);
    struct vt_eth_tx tx = good;

    tx.chain_id = 1;
    expect_refusal(tx, "invalid chain id");
    tx.type = VT_ETH_LEGACY;
    tx.chain_id = 0;
    expect_refusal(tx, "only replay-protected");
    tx = good;
    tx.gas_limit = 20999;
    expect_refusal(tx, "intrinsic gas too low");
    tx.gas_limit = vt_evm_block_gas(f.box.rules) + 1;
    expect_refusal(tx, "exceeds block gas limit");
    f.box.rules->block_gas *= 100;
    tx.gas_limit = VT_EVM_GAS_MAX + 1;
    expect_refusal(tx, "gas limit too high");
    tx = good;
    tx.max_fee[0] = tx.max_tip[0] = 1;
    expect_refusal(tx, "insufficient funds");
    f.box.rules->gas_price = 1;
    expect_refusal(good, "less than block base fee");
}
END_TEST

/* Whoever relays a transaction must not be able to change what it costs or
 * whose it is. */
START_TEST(no_byte_of_an_envelope_can_change)
{
    struct vt_eth_tx inner = draft(AT(BOB), UNIT, NOTHING);
    struct vt_tx tx;
    const struct vt_tx *one = &tx;

    set_word(inner.max_fee, UNIT / 1000);
    set_word(inner.max_tip, UNIT / 1000);
    ck_assert_int_eq(sign(ALICE, inner, &tx, NULL), VT_OK);
    for (size_t i = 0; i < f.envelope.len; i++) {
        uint8_t verdict = VT_BAD;

        f.envelope.data[i] ^= 1;
        if (vt_tx_decode(vt_buf_view(&f.envelope), &tx, NULL) == VT_OK) {
            ck_assert_int_eq(vt_txs_verify(&f.schemes, &one, 1, &verdict),
                             VT_OK);
        }
        ck_assert(verdict == VT_BAD || vt_tx_code_is_void(run(&tx)));
        f.envelope.data[i] ^= 1;
    }
    ck_assert_int_eq(vt_tx_decode(vt_buf_view(&f.envelope), &tx, NULL), VT_OK);
    ck_assert_uint_eq(vt_box_send(&f.box, 0, VT_TX_ETHEREUM, &tx.payload, NULL),
                      VT_TX_BAD_ENCODING);
    f.box.rules->machines = NULL;
    ck_assert_uint_eq(run(&tx), VT_TX_EVM_OFF);
    f.box.rules->machines = f.setup.machines;
    ck_assert_uint_eq(run(&tx), VT_TX_DONE);
    ck_assert_uint_eq(run(&tx), VT_TX_REPLAY);
}
END_TEST

/* ---- the coin ------------------------------------------------------------ */

static uint64_t next_random(uint64_t *state)
{
    *state = *state * 6364136223846793005u + 1442695040888963407u;
    return *state ^ *state >> 29;
}

START_TEST(wei_convert_exactly_for_all_decimals)
{
    struct vt_rules rules = {0};
    uint64_t seed = 1;
    uint8_t word[32];
    struct vt_wei back;

    for (uint32_t i = 0; i < 19 * 200; i++) {
        struct vt_wei wei = {{next_random(&seed), next_random(&seed) >> i % 64},
                             next_random(&seed)};

        rules.gas_decimals = i % 19;
        wei.rest %= vt_evm_wei_per_unit(&rules);
        vt_wei_to_word(&rules, wei, word);
        ck_assert(vt_wei_of_word(&rules, word, &back));
        ck_assert(vt_amount_cmp(back.units, wei.units) == 0 &&
                  back.rest == wei.rest);
    }
    rules.gas_decimals = 8;
    vt_wei_to_word(&rules, (struct vt_wei){{12, 0}, 34}, word);
    ck_assert_uint_eq(number_of(word), 120000000034u);
    rules.gas_decimals = 18;
    word[15] = 1;
    ck_assert(!vt_wei_of_word(&rules, word, &back));
}
END_TEST

START_TEST(payments_and_fees_are_exact_to_the_wei)
{
    uint64_t expected[KEYS] = {FUNDS * UNIT, FUNDS * UNIT, FUNDS * UNIT};
    uint64_t seed = 7;

    f.box.rules->fee_min = vt_amount_u64(10);
    for (uint32_t i = 0; i < 200; i++) {
        const uint32_t from = (uint32_t)(next_random(&seed) % KEYS);
        const uint32_t to = (uint32_t)(next_random(&seed) % KEYS);
        const uint64_t value = next_random(&seed) % (3 * UNIT);
        const uint64_t base = vt_evm_base_fee(f.box.rules).lo;
        const uint64_t tip = next_random(&seed) % base;
        struct vt_eth_tx tx = draft(AT(to), value, NOTHING);

        set_word(tx.max_tip, tip);
        set_word(tx.max_fee, 5 * base);
        ck_assert_uint_eq(submit(from, tx), VT_TX_DONE);
        ck_assert_uint_eq(gas_used(), 21000);
        ck_assert_uint_ge(f.box.last.fee.lo, 10);
        expected[from] -= value + 21000 * (base + tip);
        expected[to] += value;
        ck_assert_uint_eq(wei_of(AT(from)), expected[from]);
        ck_assert_uint_eq(wei_of(AT(to)), expected[to]);
        ck_assert_uint_eq(units_at(AT(to), &vt_asset_gas), expected[to] / UNIT);
    }
}
END_TEST

static uint32_t admission(struct vt_eth_tx inner)
{
    struct vt_tx tx;

    ck_assert_int_eq(sign(ALICE, inner, &tx, NULL), VT_OK);
    return vt_ledger_admit_to(f.box.rules, f.box.state,
                              &(struct vt_exec_block){.height = 300}, &tx);
}

START_TEST(an_account_can_send_its_last_wei_but_no_more)
{
    struct vt_eth_tx tx;
    uint64_t all;

    f.box.rules->fee_min = vt_amount_u64(10);
    all = FUNDS * UNIT - 21000 * vt_evm_base_fee(f.box.rules).lo;
    tx = draft(AT(BOB), all + 1, NOTHING);
    tx.gas_limit = 21000;
    ck_assert_uint_eq(admission(tx), VT_TX_NO_FUNDS);
    ck_assert_uint_eq(submit(CAROL, tx), VT_TX_NO_FUNDS);
    ck_assert_uint_eq(wei_of(AT(CAROL)), all);
    set_word(tx.value, all);
    tx.value[0] = 1;
    ck_assert_uint_eq(admission(tx), VT_TX_NO_FUNDS);
    tx.value[0] = 0;
    ck_assert_uint_eq(admission(tx), VT_TX_DONE);
    ck_assert_uint_eq(submit(ALICE, tx), VT_TX_DONE);
    ck_assert_uint_eq(wei_of(AT(ALICE)), 0);
    ck_assert_uint_eq(wei_of(AT(BOB)), FUNDS * UNIT + all);
}
END_TEST

/* ---- code ---------------------------------------------------------------- */

START_TEST(a_revert_undoes_storage_logs_and_value)
{
    /* It counts calls in slot 0, logs, and returns the count. With input it
     * then reverts instead. */
    const char *counter = "5f54600101805f555f525f5fa036601557"
                          "60205ff35b60205ffd";
    uint8_t contract[20];

    deploy(counter, contract);
    ck_assert_uint_eq(submit(BOB, draft(contract, 5, NOTHING)), VT_TX_DONE);
    ck_assert_uint_eq(f.result.event_count, 1);
    ck_assert_uint_eq(submit(BOB, draft(contract, UNIT, bytes_of("01"))),
                      VT_TX_RUN_REVERTED);
    ck_assert_uint_eq(f.result.event_count, 0);
    ck_assert_uint_eq(submit(BOB, draft(contract, 0, NOTHING)), VT_TX_DONE);
    ck_assert_uint_eq(number_of(f.result.output.ptr), 2);
    ck_assert_uint_eq(wei_of(contract), 5);
    ck_assert_uint_eq(account_of(AT(BOB)).nonce, 3);
}
END_TEST

START_TEST(logs_fill_a_receipt_up_to_their_limit)
{
    uint8_t contract[20];
    uint8_t size[32];
    struct vt_eth_tx tx;

    deploy("5f355fa0", contract); /* One log of as many bytes as it is told. */
    tx = draft(contract, 0, vt_view_of(size, sizeof size));
    tx.gas_limit = 16000000;
    set_word(size, VT_LOG_BYTES_MAX - 26);
    ck_assert_uint_eq(submit(ALICE, tx), VT_TX_DONE);
    ck_assert_uint_eq(f.result.events.len, VT_LOG_BYTES_MAX);
    set_word(size, VT_LOG_BYTES_MAX - 25);
    ck_assert_uint_eq(submit(ALICE, tx), VT_TX_RUN_FAILED);
    ck_assert_uint_eq(f.result.event_count, 0);
}
END_TEST

/* Each round of the loop reads another slot. */
START_TEST(a_huge_block_gas_cannot_exhaust_the_store)
{
    struct vt_tx_invoke p = {.act = VT_INVOKE_CALL};
    struct vt_buf payload = VT_BUF_INIT(VT_TX_MAX);
    struct vt_tx tx = {.version = VT_TX_VERSION,
                       .scheme = VT_SCHEME_SECP256K1,
                       .kind = VT_TX_INVOKE,
                       .sender = vt_evm_alias(AT(BOB)),
                       .gas_limit = UINT64_C(1) << 40};
    uint32_t code = VT_TX_RUN_NO_GAS;
    uint8_t contract[20];

    f.box.rules->block_gas = UINT64_C(1000000000000000);
    deploy("5b5a54505f56", contract);
    p.contract = vt_evm_alias(contract);
    ck_assert_int_eq(vt_tx_invoke_encode(&p, &payload), VT_OK);
    tx.payload = vt_buf_view(&payload);
    vt_box_open(&f.box);
    for (; code == VT_TX_RUN_NO_GAS && tx.nonce < 20; tx.nonce++) {
        ck_assert_int_eq(vt_exec_tx(f.box.exec, &tx, &code), VT_OK);
    }
    ck_assert_uint_eq(code, VT_TX_BLOCK_GAS);
    ck_assert_uint_eq(tx.nonce, 16);
    vt_box_close(&f.box);
    vt_buf_fini(&payload);
}
END_TEST

static void give_role(const uint8_t *address, uint8_t role)
{
    const struct vt_address alias = vt_evm_alias(address);

    vt_box_open(&f.box);
    vt_evm_address_save(f.box.exec->store, &alias,
                        &(struct vt_evm_address){.role = role, .scheme = 1});
    vt_box_close(&f.box);
}

START_TEST(the_first_owner_of_twenty_bytes_keeps_them)
{
    uint8_t created[20];

    give_role(AT(BOB), VT_EVM_ROLE_CONTRACT);
    ck_assert_uint_eq(submit(BOB, draft(AT(ALICE), 1, NOTHING)),
                      VT_TX_EVM_INVALID);
    vt_eth_address_of_creation(AT(ALICE), 0, created);
    give_role(created, VT_EVM_ROLE_LINKED);
    ck_assert_uint_eq(submit(ALICE, draft(NULL, 0, NOTHING)), VT_TX_RUN_FAILED);
}
END_TEST

START_TEST(blocks_are_remembered_and_follow_a_transaction)
{
    const uint8_t *history = (const uint8_t *)"\x00\x00\xf9\x08\x27\xf1\xc5\x3a"
                                              "\x10\xcb\x7a\x02\x33\x5b\x17\x53"
                                              "\x20\x00\x29\x35";
    const struct vt_hash id = {{1, 2, 3}};
    const uint64_t height = f.box.height;
    uint8_t contract[20];
    uint8_t number[32];

    vt_box_open(&f.box);
    f.box.exec->block.parent = id;
    vt_box_close(&f.box);
    ck_assert_int_eq(vt_timers_next(f.box.state), 0);
    deploy("5f35405f5260205ff3", contract);
    set_word(number, height);
    for (int i = 0; i < 2; i++) {
        ck_assert_uint_eq(submit(BOB, draft(i == 0 ? contract : history, 0,
                                            vt_view_of(number, sizeof number))),
                          VT_TX_DONE);
        ck_assert_mem_eq(f.result.output.ptr, id.b, sizeof id.b);
    }
    for (uint32_t i = 0; i < VT_EVM_TRAILING_BLOCKS; i++) {
        ck_assert_int_ne(vt_timers_next(f.box.state), 0);
        vt_box_open(&f.box);
        vt_box_close(&f.box);
    }
    ck_assert_int_eq(vt_timers_next(f.box.state), 0);
}
END_TEST

START_TEST(rule_version_4_has_multicall_and_no_trailing_blocks)
{
    uint8_t multicall[20];

    memcpy(multicall, bytes_of("ca11bde05977b3631167028862be2a173976ca11").ptr,
           sizeof multicall);
    ck_assert(!has_code(multicall));
    f.box.rules->version = 4;
    ck_assert(has_code(multicall));
    /* getBlockNumber() */
    ck_assert_uint_eq(submit(BOB, draft(multicall, 0, bytes_of("42cbb15c"))),
                      VT_TX_DONE);
    ck_assert_uint_eq(number_of(f.result.output.ptr), f.box.height);
    ck_assert_int_eq(vt_timers_next(f.box.state), 0);
}
END_TEST

/* ---- assets -------------------------------------------------------------- */

/* Registers an asset, of which Alice gets 1,000 units. */
static struct vt_hash issue(const char *symbol, uint8_t controls,
                            uint8_t token[20])
{
    const struct vt_tx_asset_register_controlled asset = {
        vt_view_str(symbol), vt_view_str("A deposit"), 2, {0, 0}, controls};
    struct vt_tx_asset_issue p = {.to = vt_evm_alias(AT(ALICE)),
                                  .amount = vt_amount_u64(1000)};

    vt_asset_id(&f.box.people[0], asset.symbol, &p.asset);
    ck_assert_uint_eq(
        vt_box_send(&f.box, 0, VT_TX_ASSET_REGISTER_CONTROLLED, &asset, NULL),
        VT_TX_DONE);
    ck_assert_uint_eq(vt_box_send(&f.box, 0, VT_TX_ASSET_ISSUE, &p, NULL),
                      VT_TX_DONE);
    vt_evm_token_address(&p.asset, token);
    return p.asset;
}

static void control(enum vt_decision_kind act, const struct vt_hash *asset,
                    const uint8_t *address)
{
    const struct vt_tx_asset_control p = {
        act, *asset,
        address == NULL ? vt_address_black_hole : vt_evm_alias(address),
        vt_view_str("a court order")};

    ck_assert_uint_eq(vt_box_send(&f.box, 0, VT_TX_ASSET_CONTROL, &p, NULL),
                      VT_TX_DONE);
}

static uint64_t view(const uint8_t *token, uint32_t selector,
                     const uint8_t *holder)
{
    ck_assert_uint_eq(call(CAROL, token, selector, holder, NULL, 0),
                      VT_TX_DONE);
    ck_assert_uint_ge(f.result.output.len, 32);
    return number_of(f.result.output.ptr);
}

START_TEST(an_asset_is_an_erc20_token)
{
    uint8_t token[20];
    const struct vt_hash id = issue("EUR", VT_CONTROL_FREEZE, token);

    ck_assert_uint_eq(view(token, DECIMALS, NULL), 2);
    ck_assert_uint_eq(view(token, TOTAL_SUPPLY, NULL), 1000);
    (void)view(token, SYMBOL, NULL);
    ck_assert(output_has("\003EUR"));
    ck_assert_uint_eq(call(ALICE, token, TRANSFER, AT(BOB), NULL, 300), 0);
    ck_assert_uint_eq(f.result.event_count, 1);
    ck_assert_uint_eq(call(BOB, token, TRANSFER, AT(BOB), NULL, 300), 0);
    ck_assert_uint_eq(call(BOB, token, TRANSFER, AT(ALICE), NULL, 301),
                      VT_TX_RUN_REVERTED);
    ck_assert_uint_eq(call(BOB, token, APPROVE, AT(CAROL), NULL, 50), 0);
    ck_assert_uint_eq(call(CAROL, token, TRANSFER_FROM, AT(BOB), AT(CAROL), 40),
                      0);
    ck_assert_uint_eq(call(CAROL, token, TRANSFER_FROM, AT(BOB), AT(CAROL), 11),
                      VT_TX_RUN_REVERTED);
    ck_assert_uint_eq(view(token, BALANCE_OF, AT(BOB)), 260);
    ck_assert_uint_eq(units_at(AT(ALICE), &id), 700);
    ck_assert_uint_eq(units_at(AT(BOB), &id), 260);
    ck_assert_uint_eq(units_at(AT(CAROL), &id), 40);
}
END_TEST

START_TEST(the_issuers_controls_hold)
{
    uint8_t token[20];
    const struct vt_hash id =
        issue("EUR", VT_CONTROL_FREEZE | VT_CONTROL_PAUSE, token);

    ck_assert_uint_eq(call(ALICE, token, APPROVE, AT(BOB), NULL, 50), 0);
    control(VT_DECISION_FREEZE, &id, AT(ALICE));
    ck_assert_uint_eq(call(ALICE, token, TRANSFER, AT(BOB), NULL, 1),
                      VT_TX_RUN_REVERTED);
    ck_assert(output_has(vt_tx_code_text(VT_TX_SENDER_FROZEN)));
    ck_assert_uint_eq(call(BOB, token, TRANSFER_FROM, AT(ALICE), AT(BOB), 1),
                      VT_TX_RUN_REVERTED);
    control(VT_DECISION_UNFREEZE, &id, AT(ALICE));
    control(VT_DECISION_PAUSE, &id, NULL);
    ck_assert_uint_eq(call(ALICE, token, TRANSFER, AT(BOB), NULL, 1),
                      VT_TX_RUN_REVERTED);
    ck_assert_uint_eq(f.result.event_count, 0);
    ck_assert_uint_eq(units_at(AT(ALICE), &id), 1000);
    control(VT_DECISION_RESUME, &id, NULL);
    ck_assert_uint_eq(call(BOB, token, TRANSFER_FROM, AT(ALICE), AT(BOB), 50),
                      0);
}
END_TEST

START_TEST(the_logs_of_the_token_show_its_burn)
{
    const struct vt_address alice = vt_evm_alias(AT(ALICE));
    const uint64_t amount = 100000000;
    const uint64_t burn =
        vt_economy_burn(f.box.rules, vt_amount_u64(amount)).lo;
    struct vt_run_event event;
    uint8_t token[20];

    vt_evm_token_address(&vt_asset_token, token);
    pay(&alice, &vt_asset_token, 2 * amount);
    ck_assert_uint_eq(call(ALICE, token, TRANSFER, AT(BOB), NULL, amount), 0);
    ck_assert(burn > 0 && f.box.last.burned.lo == burn);
    ck_assert_uint_eq(units_at(AT(BOB), &vt_asset_token), amount - burn);
    ck_assert(vt_run_event_take(&f.result.events, &event));
    ck_assert_uint_eq(number_of(event.data.ptr), amount - burn);
    ck_assert(vt_run_event_take(&f.result.events, &event));
    ck_assert_uint_eq(number_of(event.data.ptr), burn);
}
END_TEST

/* ---- native accounts ----------------------------------------------------- */

static void sign_natively(uint32_t who, const struct vt_hash *asset,
                          uint32_t code)
{
    ck_assert_uint_eq(vt_box_send(&f.box, who, VT_TX_EVM_TOKEN, asset, NULL),
                      code);
}

START_TEST(a_native_account_gets_what_its_ethereum_address_received)
{
    const struct vt_address *dave = &f.box.people[1];
    const struct vt_address alias = vt_evm_alias(vt_evm_shown(dave));
    struct vt_tx_transfer back = {.to = f.box.people[0], .amount = {1, 0}};
    struct vt_hash ids[VT_EVM_CLAIMS_PER_TX + 2];
    uint8_t token[20];

    for (size_t i = 0; i < sizeof ids / sizeof ids[0]; i++) {
        const char symbol[] = {'X', (char)('A' + i), '\0'};

        ids[i] = issue(symbol, VT_CONTROL_FREEZE, token);
        ck_assert_uint_eq(
            call(ALICE, token, TRANSFER, vt_evm_shown(dave), NULL, 7), 0);
    }
    control(VT_DECISION_FREEZE, &ids[0], vt_evm_shown(dave));
    ck_assert_uint_eq(
        submit(BOB, draft(vt_evm_shown(dave), 3 * UNIT + 1, NOTHING)), 0);
    ck_assert_uint_eq(units_of(dave, &vt_asset_gas), 0);
    sign_natively(1, &vt_asset_gas, VT_TX_DONE);
    sign_natively(1, &vt_asset_gas, VT_TX_DONE);
    for (size_t i = 0; i < sizeof ids / sizeof ids[0]; i++) {
        ck_assert_uint_eq(units_of(dave, &ids[i]), 7);
    }
    back.asset = ids[0];
    ck_assert_uint_eq(vt_box_send(&f.box, 1, VT_TX_TRANSFER, &back, NULL),
                      VT_TX_SENDER_FROZEN);
    /* From now on, Ethereum's payments reach the account, and others name it.
     */
    back.to = alias;
    ck_assert_uint_eq(vt_box_send(&f.box, 0, VT_TX_TRANSFER, &back, NULL),
                      VT_TX_EVM_ALIAS);
    pay(dave, &vt_asset_gas, 10);
    ck_assert_uint_eq(call(ALICE, token, TRANSFER, vt_evm_shown(dave), NULL, 1),
                      0);
    ck_assert_uint_eq(view(token, BALANCE_OF, vt_evm_shown(dave)), 8);
    ck_assert_uint_eq(units_of(dave, &vt_asset_gas), 13);
    ck_assert_uint_eq(wei_of(vt_evm_shown(dave)), 13 * UNIT + 1);
}
END_TEST

START_TEST(the_ethereum_address_pays_the_first_fee)
{
    const struct vt_address *dave = &f.box.people[1];
    struct vt_tx tx = {.version = VT_TX_VERSION,
                       .scheme = dave->b[0],
                       .kind = VT_TX_EVM_TOKEN,
                       .sender = *dave,
                       .payload = vt_view_of(vt_asset_gas.b, VT_HASH_LEN),
                       .fee = vt_amount_u64(6)};

    ck_assert_uint_eq(submit(BOB, draft(vt_evm_shown(dave), 5 * UNIT, NOTHING)),
                      VT_TX_DONE);
    ck_assert_uint_eq(run(&tx), VT_TX_NO_FEE_FUNDS);
    tx.fee = vt_amount_u64(4);
    ck_assert_uint_eq(vt_ledger_admit_to(f.box.rules, f.box.state,
                                         &(struct vt_exec_block){.height = 300},
                                         &tx),
                      VT_TX_DONE);
    ck_assert_uint_eq(run(&tx), VT_TX_DONE);
    ck_assert_uint_eq(units_of(dave, &vt_asset_gas), 1);
    tx.nonce++;
    ck_assert_uint_eq(run(&tx), VT_TX_NO_FEE_FUNDS);
}
END_TEST

static uint32_t decide(enum vt_decision_kind act, const struct vt_hash *asset,
                       struct vt_address address)
{
    const struct vt_tx_asset_control p = {act, *asset, address,
                                          vt_view_str("a court order")};

    return vt_box_send(&f.box, 0, VT_TX_ASSET_CONTROL, &p, NULL);
}

/* The account has never signed, so nobody knows yet that the address is its. */
START_TEST(a_decision_about_the_ethereum_address_holds_for_the_account)
{
    static const struct {
        uint8_t stop, undo;
        uint32_t code;
    } ways[] = {
        {VT_DECISION_FREEZE, VT_DECISION_UNFREEZE, VT_TX_SENDER_FROZEN},
        {VT_DECISION_DISALLOW, VT_DECISION_ALLOW, VT_TX_SENDER_NOT_ALLOWED}};
    const struct vt_tx_asset_register_controlled asset = {
        vt_view_str("EUR"),
        vt_view_str("A deposit"),
        2,
        {0, 0},
        VT_CONTROL_FREEZE | VT_CONTROL_ALLOWLIST};
    struct vt_tx_transfer back = {.to = f.box.people[0], .amount = {1, 0}};

    vt_asset_id(&f.box.people[0], asset.symbol, &back.asset);
    ck_assert_uint_eq(
        vt_box_send(&f.box, 0, VT_TX_ASSET_REGISTER_CONTROLLED, &asset, NULL),
        0);
    for (uint32_t i = 0; i < 2; i++) {
        const struct vt_address own = f.box.people[1 + i];
        const struct vt_address alias = vt_evm_alias(vt_evm_shown(&own));
        const struct vt_tx_asset_issue p = {
            .to = own, .asset = back.asset, .amount = {9, 0}};

        ck_assert_uint_eq(decide(VT_DECISION_ALLOW, &p.asset, own), 0);
        ck_assert_uint_eq(vt_box_send(&f.box, 0, VT_TX_ASSET_ISSUE, &p, NULL),
                          0);
        ck_assert_uint_eq(decide(ways[i].stop, &p.asset, alias), VT_TX_DONE);
        ck_assert_uint_eq(
            vt_box_send(&f.box, 1 + i, VT_TX_TRANSFER, &back, NULL),
            ways[i].code);
        ck_assert_uint_eq(decide(ways[i].undo, &p.asset, own), VT_TX_DONE);
        ck_assert_uint_eq(
            vt_box_send(&f.box, 1 + i, VT_TX_TRANSFER, &back, NULL), 0);
    }
}
END_TEST

START_TEST(a_freeze_holds_for_an_account_that_has_nothing_yet)
{
    const struct vt_address own = f.box.people[1];
    uint8_t token[20];
    const struct vt_tx_asset_issue p = {
        .to = own,
        .asset = issue("EUR", VT_CONTROL_FREEZE, token),
        .amount = {9, 0}};

    control(VT_DECISION_FREEZE, &p.asset, vt_evm_shown(&own));
    for (int has_signed = 0; has_signed < 2; has_signed++) {
        ck_assert_uint_eq(vt_box_send(&f.box, 0, VT_TX_ASSET_ISSUE, &p, NULL),
                          VT_TX_RECIPIENT_FROZEN);
        sign_natively(1, &vt_asset_gas, VT_TX_DONE);
    }
    ck_assert_uint_eq(decide(VT_DECISION_UNFREEZE, &p.asset, own), VT_TX_DONE);
    ck_assert_uint_eq(vt_box_send(&f.box, 0, VT_TX_ASSET_ISSUE, &p, NULL), 0);
}
END_TEST

/* Anybody can name such an address, because it needs no key. */
START_TEST(a_decision_about_a_made_up_address_does_not_free_a_key)
{
    struct vt_address made_up = vt_evm_alias(AT(ALICE));
    uint8_t token[20];
    const struct vt_hash id = issue("EUR", VT_CONTROL_FREEZE, token);

    made_up.b[0] = VT_SCHEME_SCHNORR;
    ck_assert_uint_eq(decide(VT_DECISION_FREEZE, &id, made_up), VT_TX_DONE);
    control(VT_DECISION_FREEZE, &id, AT(ALICE));
    ck_assert_uint_eq(decide(VT_DECISION_UNFREEZE, &id, made_up),
                      VT_TX_STOPPED_AS_OTHER);
    ck_assert_uint_eq(call(ALICE, token, TRANSFER, AT(BOB), NULL, 1),
                      VT_TX_RUN_REVERTED);
}
END_TEST

START_TEST(no_right_goes_to_the_alias_of_a_native_account)
{
    const struct vt_address alias =
        vt_evm_alias(vt_evm_shown(&f.box.people[0]));
    const struct vt_tx_guardians_set guardians = {
        .threshold = 1,
        .delay_ms = 1000,
        .count = 1,
        .guardians = {alias.b, sizeof alias.b}};
    const struct vt_tx_asset_offer offer = {.to = alias};
    struct vt_buf inner = VT_BUF_INIT(VT_TX_MAX);
    struct vt_buf actions = VT_BUF_INIT(VT_TX_MAX);

    sign_natively(0, &vt_asset_gas, VT_TX_DONE);
    ck_assert_uint_eq(
        vt_box_send(&f.box, 1, VT_TX_GUARDIANS_SET, &guardians, NULL),
        VT_TX_EVM_ALIAS);
    ck_assert_int_eq(vt_tx_asset_offer_encode(&offer, &inner), VT_OK);
    ck_assert_int_eq(vt_action_encode(&(struct vt_action){VT_TX_ASSET_OFFER,
                                                          vt_buf_view(&inner)},
                                      &actions),
                     VT_OK);
    ck_assert_uint_eq(
        vt_box_send(&f.box, 1, VT_TX_COMPOUND,
                    &(struct vt_tx_compound){.count = 1,
                                             .actions = vt_buf_view(&actions)},
                    NULL),
        VT_TX_EVM_ALIAS);
    vt_buf_fini(&inner);
    vt_buf_fini(&actions);
}
END_TEST

/* ---- permissions --------------------------------------------------------- */

static void restrict_to_banks(uint64_t permission)
{
    struct permission_rules *p = &f.box.rules->permissions;

    (void)snprintf(permission == VT_MAY_DEPLOY ? p->deploy : p->transact,
                   sizeof p->deploy, "bank");
    p->restricted = permission;
}

START_TEST(no_way_of_deploying_avoids_the_permission)
{
    const uint8_t *factory = (const uint8_t *)"\x4e\x59\xb4\x48\x47\xb3\x79\x57"
                                              "\x85\x88\x92\x0c\xa7\x8f\xbf\x26"
                                              "\xc0\xb4\x95\x6c";
    uint8_t input[32 + 4] = {[32] = 0x60, 0x01, 0x5f, 0xf3};
    const struct vt_view salted = {input, sizeof input};
    const struct vt_tx_evm_deploy native = {.code = {input + 32, 4}};

    ck_assert_uint_eq(submit(BOB, draft(factory, 0, salted)), VT_TX_DONE);
    ck_assert(f.result.output.len == 20 && has_code(f.result.output.ptr));
    f.box.gas_limit = 9000000;
    ck_assert_uint_eq(vt_box_send(&f.box, 1, VT_TX_EVM_DEPLOY, &native, NULL),
                      VT_TX_DONE);
    restrict_to_banks(VT_MAY_DEPLOY);
    ck_assert_uint_eq(vt_box_send(&f.box, 1, VT_TX_EVM_DEPLOY, &native, NULL),
                      VT_TX_MAY_NOT_DEPLOY);
    input[0] = 1;
    ck_assert_uint_eq(submit(BOB, draft(factory, 0, salted)),
                      VT_TX_RUN_REVERTED);
    ck_assert(vt_tx_code_is_void(submit(BOB, draft(NULL, 0, NOTHING))));
}
END_TEST

START_TEST(nobody_spends_for_an_account_that_may_not_transact)
{
    const struct vt_address carol = vt_evm_alias(AT(CAROL));
    uint8_t sweeper[20];
    uint8_t token[20];

    (void)issue("EUR", VT_CONTROL_FREEZE, token);
    /* It pays one wei to its caller, and reverts if that fails. */
    deploy("5f5f5f5f6001335af1600f575f5ffd5b", sweeper);
    ck_assert_uint_eq(delegate(BOB, sweeper), VT_TX_DONE);
    ck_assert_uint_eq(call(ALICE, token, APPROVE, AT(CAROL), NULL, 50), 0);
    f.box.rules->governors[0] = carol; /* A governor needs no role. */
    restrict_to_banks(VT_MAY_TRANSACT);
    ck_assert(vt_tx_code_is_void(submit(BOB, draft(AT(CAROL), 1, NOTHING))));
    ck_assert_uint_eq(submit(CAROL, draft(AT(BOB), 0, NOTHING)),
                      VT_TX_RUN_REVERTED);
    ck_assert_uint_eq(wei_of(AT(BOB)), FUNDS * UNIT - 1);
    ck_assert_uint_eq(
        call(CAROL, token, TRANSFER_FROM, AT(ALICE), AT(CAROL), 1),
        VT_TX_RUN_REVERTED);
    ck_assert(output_has("may not transact"));
}
END_TEST

int main(void)
{
    const TTest *const tests[] = {
        bad_transactions_get_the_words_that_clients_know,
        no_byte_of_an_envelope_can_change,
        wei_convert_exactly_for_all_decimals,
        payments_and_fees_are_exact_to_the_wei,
        an_account_can_send_its_last_wei_but_no_more,
        a_revert_undoes_storage_logs_and_value,
        logs_fill_a_receipt_up_to_their_limit,
        a_huge_block_gas_cannot_exhaust_the_store,
        the_first_owner_of_twenty_bytes_keeps_them,
        blocks_are_remembered_and_follow_a_transaction,
        rule_version_4_has_multicall_and_no_trailing_blocks,
        an_asset_is_an_erc20_token,
        the_issuers_controls_hold,
        the_logs_of_the_token_show_its_burn,
        a_native_account_gets_what_its_ethereum_address_received,
        the_ethereum_address_pays_the_first_fee,
        a_decision_about_the_ethereum_address_holds_for_the_account,
        a_freeze_holds_for_an_account_that_has_nothing_yet,
        a_decision_about_a_made_up_address_does_not_free_a_key,
        no_right_goes_to_the_alias_of_a_native_account,
        no_way_of_deploying_avoids_the_permission,
        nobody_spends_for_an_account_that_may_not_transact};
    Suite *suite = suite_create("evm");
    TCase *tcase = tcase_create("evm");

    tcase_set_timeout(tcase, 60);
    tcase_add_checked_fixture(tcase, set_up, tear_down);
    for (size_t i = 0; i < sizeof tests / sizeof tests[0]; i++) {
        tcase_add_test(tcase, tests[i]);
    }
    suite_add_tcase(suite, tcase);
    return vt_suite_run(suite);
}
