/* SPDX-License-Identifier: Apache-2.0
 *
 * check_contract.c - contracts in the ledger, on the draft engine in
 * tests/support/draft_vm: what stays of a call, what it costs, and that
 * nothing stays of one that fails.
 */
#include "unit/suite.h"

#include <vt/plugin.h>

#include "base/bytes.h"
#include "modules/contracts/contracts.h"
#include "support/ledger_box.h"

#include <string.h>

extern const struct vt_plugin VT_PLUGIN_SYMBOL(newplugin);

#define ALICE 0u
#define BOB 1u
#define GAS 100000u

static const char counter[] =
    "0 load 0 arg if 0 arg + dup 0 store dup event then return";

static struct vt_ledger_box box;
static struct vt_machines *machines;
static struct vt_run_result last; /* of the last transaction */
static uint8_t last_bytes[VT_RUN_RESULT_MAX];

static void begin(void)
{
    struct vt_machine m = {
        .table = VT_AT(struct vt_iface, VT_PLUGIN_SYMBOL(newplugin).ifaces, 0)
                     ->table,
        .revision = 1};
    struct vt_err err = {.size = sizeof err};

    vt_box_begin(&box, NULL, 0);
    machines = vt_machines_new();
    ck_assert_int_eq(m.table->create(NULL, NULL, &m.vm, &err), VT_OK);
    ck_assert_int_eq(vt_machines_add(machines, &m), VT_OK);
    ck_assert_int_eq(vt_machines_add(machines, &m), VT_E_INVALID);
    vt_rules_run_on(box.rules, machines);
}

static void end(void)
{
    vt_box_end(&box);
    vt_machines_free(machines);
}

/* Anew, by the changed configuration. */
static void make_rules(void)
{
    struct vt_err err = {.size = sizeof err};

    vt_rules_free(box.rules);
    ck_assert_int_eq(vt_rules_new(box.config, &box.rules, &err), VT_OK);
    vt_rules_run_on(box.rules, machines);
}

/* ---- saying things ------------------------------------------------------- */

/* In a block of its own. */
static uint32_t say(uint32_t who, const struct vt_tx_contract *p, uint64_t gas)
{
    struct vt_buf payload = VT_BUF_INIT(VT_TX_MAX);
    uint32_t code;
    struct vt_view result;

    ck_assert_int_eq(vt_tx_contract_encode(p, &payload), VT_OK);
    vt_box_open(&box);
    box.gas_limit = gas;
    code = vt_box_say(&box, who, VT_TX_CONTRACT, vt_buf_view(&payload));
    result = vt_tx_code_is_void(code) ? vt_view_of(NULL, 0)
                                      : vt_exec_results(box.exec)[0];
    memset(&last, 0, sizeof last);
    if (result.len > 0) {
        memcpy(last_bytes, result.ptr, result.len);
        ck_assert_int_eq(
            vt_run_result_decode(vt_view_of(last_bytes, result.len), &last),
            VT_OK);
    }
    vt_box_close(&box);
    vt_buf_fini(&payload);
    return code;
}

static uint32_t publish(uint32_t who, const char *code)
{
    const struct vt_tx_contract p = {.act = VT_CONTRACT_PUBLISH,
                                     .bytecode = vt_view_str("newplugin"),
                                     .code = vt_view_str(code)};

    return say(who, &p, GAS);
}

static uint32_t call(uint32_t who, const struct vt_address *contract,
                     uint8_t number, uint64_t value)
{
    const uint8_t input[8] = {0, 0, 0, 0, 0, 0, 0, number};
    const struct vt_tx_contract p = {.act = VT_CONTRACT_CALL,
                                     .contract = *contract,
                                     .value = vt_amount_u64(value),
                                     .input = vt_view_of(input, sizeof input)};

    return say(who, &p, GAS);
}

/* At so many entries, of a contract that does. */
static uint32_t look(const struct vt_address *contract, uint64_t entries)
{
    uint8_t input[16] = {0, 0, 0, 0, 0, 0, 0, 1};
    const struct vt_tx_contract p = {.act = VT_CONTRACT_CALL,
                                     .contract = *contract,
                                     .input = vt_view_of(input, sizeof input)};

    vt_put_u64be(input + 8, entries);
    return say(ALICE, &p, 100 * GAS);
}

/* The last byte of the last output. */
static int output(void)
{
    return last.output.len == 8 ? last.output.ptr[7] : -1;
}

static uint64_t tokens(const struct vt_address *address)
{
    struct vt_account account;

    ck_assert_int_eq(vt_account_get(box.state, address, &account), VT_OK);
    return account.token.lo;
}

/* ---- tests --------------------------------------------------------------- */

START_TEST(a_contract_remembers)
{
    struct vt_run_event event;
    struct vt_address contract;
    struct vt_contract c;
    struct vt_hash word;
    const struct vt_hash key = {{0}};

    ck_assert_uint_eq(publish(ALICE, counter), VT_TX_DONE);
    contract = last.contract;
    ck_assert_uint_eq(call(ALICE, &contract, 5, 0), VT_TX_DONE);
    ck_assert_uint_eq(call(BOB, &contract, 2, 0), VT_TX_DONE);
    ck_assert_int_eq(output(), 7);
    ck_assert_int_eq(vt_run_event_take(&last.events, &event), 1);
    ck_assert(vt_address_eq(&event.contract, &contract));
    ck_assert_uint_eq(event.data.ptr[7], 7);
    ck_assert_int_eq(vt_run_event_take(&last.events, &event), 0);
    ck_assert_int_eq(vt_slot_get(box.state, &contract, &key, &word), VT_OK);
    ck_assert_uint_eq(word.b[31], 7);
    ck_assert_int_eq(vt_contract_get(box.state, &contract, &c), VT_OK);
    ck_assert(vt_address_eq(&c.owner, &box.people[ALICE]));
    ck_assert_uint_eq(c.versions, 1);
}
END_TEST

START_TEST(what_is_no_contract_is_refused)
{
    const struct vt_tx_contract wrong = {.act = VT_CONTRACT_PUBLISH,
                                         .bytecode = vt_view_str("wasm-1"),
                                         .code = vt_view_str("x")};

    ck_assert_uint_eq(publish(ALICE, "what is this"), VT_TX_BAD_CODE);
    ck_assert_uint_eq(say(ALICE, &wrong, GAS), VT_TX_NO_MACHINE);
    ck_assert_uint_eq(call(ALICE, &box.people[BOB], 1, 0), VT_TX_NO_CONTRACT);
    ck_assert_uint_eq(vt_state_count(box.state, VT_LEDGER_CONTRACT), 0);
}
END_TEST

START_TEST(nothing_stays_of_a_call_that_fails)
{
    struct vt_address contract;
    uint64_t before = tokens(&box.people[ALICE]);
    uint64_t entries;

    /* the first call fails, so there is no contract */
    ck_assert_uint_eq(publish(ALICE, "1 0 store 5 fail"), VT_TX_RUN_REVERTED);
    ck_assert_int_eq(output(), 5);
    ck_assert_uint_eq(vt_state_count(box.state, VT_LEDGER_CONTRACT), 0);
    /* 0: nothing; 1: says no; 2: breaks a rule; others go on for ever */
    ck_assert_uint_eq(publish(ALICE,
                              "0 arg 0 = if 0 return then 9 0 store 7 event "
                              "0 arg 1 = if 3 fail then 0 arg 2 = if + then "
                              "begin 0 until"),
                      VT_TX_DONE);
    contract = last.contract;
    entries = vt_state_count(box.state, VT_LEDGER_CONTRACT);
    ck_assert_uint_eq(call(ALICE, &contract, 1, 100), VT_TX_RUN_REVERTED);
    ck_assert_uint_eq(last.event_count, 0);
    ck_assert_uint_lt(last.gas_used, GAS);
    ck_assert_uint_eq(call(ALICE, &contract, 2, 100), VT_TX_RUN_FAILED);
    ck_assert_uint_eq(last.gas_used, GAS);
    ck_assert_uint_eq(call(ALICE, &contract, 3, 100), VT_TX_RUN_NO_GAS);
    ck_assert_uint_eq(call(BOB, &contract, 0, 100), VT_TX_NO_FUNDS);
    ck_assert_uint_eq(vt_state_count(box.state, VT_LEDGER_CONTRACT), entries);
    ck_assert_uint_eq(tokens(&box.people[ALICE]), before);
    ck_assert_uint_eq(tokens(&contract), 0);
}
END_TEST

START_TEST(tokens_come_and_go)
{
    struct vt_address contract;
    uint64_t all;

    /* keeps what comes with 0, pays 40 back for anything else */
    ck_assert_uint_eq(publish(ALICE, "0 arg if 40 pay return then"),
                      VT_TX_DONE);
    contract = last.contract;
    ck_assert_uint_eq(call(ALICE, &contract, 0, 100), VT_TX_DONE);
    ck_assert_uint_eq(tokens(&contract), 100);
    ck_assert_uint_eq(call(BOB, &contract, 1, 0), VT_TX_DONE);
    ck_assert_int_eq(output(), 1);
    ck_assert_uint_eq(tokens(&box.people[BOB]), 40);
    ck_assert_uint_eq(call(BOB, &contract, 1, 0), VT_TX_DONE);
    ck_assert_uint_eq(call(BOB, &contract, 1, 0), VT_TX_DONE);
    ck_assert_int_eq(output(), 0); /* it has only 20 */
    ck_assert_uint_eq(tokens(&contract), 20);
    all = tokens(&contract) + tokens(&box.people[ALICE]) +
          tokens(&box.people[BOB]);
    ck_assert_uint_eq(all, UINT64_C(150000000000));
}
END_TEST

START_TEST(its_publisher_alone_may_change_it)
{
    struct vt_tx_contract p = {.act = VT_CONTRACT_UPGRADE,
                               .bytecode = vt_view_str("newplugin"),
                               .code = vt_view_str("0 load 10 * return")};
    struct vt_contract c;
    struct vt_contract_version first;
    struct vt_contract_version second;
    struct vt_view code;

    ck_assert_uint_eq(publish(ALICE, counter), VT_TX_DONE);
    p.contract = last.contract;
    ck_assert_uint_eq(call(ALICE, &p.contract, 4, 0), VT_TX_DONE);
    ck_assert_uint_eq(say(BOB, &p, GAS), VT_TX_NOT_PUBLISHER);
    ck_assert_uint_eq(say(ALICE, &p, GAS), VT_TX_DONE);
    ck_assert_int_eq(output(), 40); /* entries stay */
    ck_assert_int_eq(vt_contract_get(box.state, &p.contract, &c), VT_OK);
    ck_assert_uint_eq(c.versions, 2);
    ck_assert_int_eq(vt_contract_version_get(box.state, &p.contract, 1, &first),
                     VT_OK);
    ck_assert_uint_eq(first.height, 1);
    ck_assert_int_eq(
        vt_contract_version_get(box.state, &p.contract, 2, &second), VT_OK);
    ck_assert(!vt_hash_eq(&first.code, &second.code));
    ck_assert_int_eq(vt_code_get(box.state, &first.code, &code), VT_OK);
    ck_assert(vt_view_eq(code, vt_view_str(counter)));
    p.act = VT_CONTRACT_SEAL;
    ck_assert_uint_eq(say(BOB, &p, 0), VT_TX_NOT_PUBLISHER);
    ck_assert_uint_eq(say(ALICE, &p, 0), VT_TX_DONE);
    p.act = VT_CONTRACT_UPGRADE;
    ck_assert_uint_eq(say(ALICE, &p, GAS), VT_TX_SEALED);
}
END_TEST

START_TEST(a_block_has_so_much_gas)
{
    struct vt_buf payload = VT_BUF_INIT(VT_TX_MAX);
    struct vt_tx_contract p = {.act = VT_CONTRACT_CALL};
    const uint64_t most = 2 * GAS;

    box.config->block_gas = most;
    make_rules();
    ck_assert_uint_eq(publish(ALICE, "0 arg if begin 0 until then"),
                      VT_TX_DONE);
    p.contract = last.contract;
    ck_assert_uint_eq(say(ALICE, &p, most + 1), VT_TX_GAS_LIMIT);
    p.input = vt_view_str("12345678");
    ck_assert_int_eq(vt_tx_contract_encode(&p, &payload), VT_OK);
    vt_box_open(&box);
    box.gas_limit = most - 10;
    ck_assert_uint_eq(
        vt_box_say(&box, ALICE, VT_TX_CONTRACT, vt_buf_view(&payload)),
        VT_TX_RUN_NO_GAS);
    box.gas_limit = 11;
    ck_assert_uint_eq(
        vt_box_say(&box, ALICE, VT_TX_CONTRACT, vt_buf_view(&payload)),
        VT_TX_BLOCK_GAS);
    box.gas_limit = 10; /* and so the nonce is the same */
    ck_assert_uint_eq(
        vt_box_say(&box, ALICE, VT_TX_CONTRACT, vt_buf_view(&payload)),
        VT_TX_RUN_NO_GAS);
    vt_box_close(&box);
    vt_buf_fini(&payload);
}
END_TEST

START_TEST(a_call_has_bounds)
{
    struct vt_address contract;

    /* looks at as many entries as it is told, each for 200 units */
    ck_assert_uint_eq(publish(ALICE, "0 arg if 0 begin dup load drop 1 + dup "
                                     "1 arg = until then"),
                      VT_TX_DONE);
    contract = last.contract;
    ck_assert_uint_eq(look(&contract, 4096), VT_TX_DONE);
    ck_assert_uint_eq(look(&contract, 4097), VT_TX_RUN_FAILED);
    ck_assert_uint_eq(last.outcome, VT_OUT_LIMIT);
}
END_TEST

START_TEST(unused_gas_comes_back)
{
    box.config->gas_price = 3;
    box.config->fee_min = 50;
    make_rules();
    box.height = 249; /* the next block brings ALICE some of the gas asset */
    vt_box_open(&box);
    vt_box_close(&box);
    box.fee = 3 * GAS + 49;
    ck_assert_uint_eq(publish(ALICE, counter), VT_TX_FEE_TOO_LOW);
    box.fee = 3 * GAS + 57; /* seven more than it must be: a tip */
    ck_assert_uint_eq(publish(ALICE, counter), VT_TX_DONE);
    ck_assert_uint_gt(last.gas_used, 4 * (sizeof counter - 1));
    ck_assert_uint_lt(last.gas_used, GAS);
    ck_assert_uint_eq(box.last.gas_used, last.gas_used);
    ck_assert_uint_eq(box.last.fee.lo, 3 * last.gas_used + 57);
}
END_TEST

START_TEST(who_asks_changes_nothing)
{
    struct vt_contract_question q = {.gas = GAS};
    const uint8_t one[8] = {0, 0, 0, 0, 0, 0, 0, 1};
    struct vt_buf out = VT_BUF_INIT(VT_RUN_RESULT_MAX);

    ck_assert_int_eq(vt_contract_ask(box.rules, box.state, &q, &out),
                     VT_E_NOTFOUND);
    ck_assert_uint_eq(publish(ALICE, counter), VT_TX_DONE);
    q.contract = last.contract;
    ck_assert_uint_eq(call(ALICE, &q.contract, 9, 0), VT_TX_DONE);
    ck_assert_int_eq(vt_contract_ask(box.rules, box.state, &q, &out), VT_OK);
    ck_assert_int_eq(vt_run_result_decode(vt_buf_view(&out), &last), VT_OK);
    ck_assert_int_eq(output(), 9);
    q.input = vt_view_of(one, sizeof one); /* it would store */
    vt_buf_clear(&out);
    ck_assert_int_eq(vt_contract_ask(box.rules, box.state, &q, &out), VT_OK);
    ck_assert_int_eq(vt_run_result_decode(vt_buf_view(&out), &last), VT_OK);
    ck_assert_uint_eq(last.outcome, VT_OUT_TRAP);
    vt_buf_fini(&out);
}
END_TEST

int main(void)
{
    const TTest *const tests[] = {a_contract_remembers,
                                  what_is_no_contract_is_refused,
                                  nothing_stays_of_a_call_that_fails,
                                  tokens_come_and_go,
                                  its_publisher_alone_may_change_it,
                                  a_block_has_so_much_gas,
                                  a_call_has_bounds,
                                  unused_gas_comes_back,
                                  who_asks_changes_nothing};
    Suite *suite = suite_create("contract");
    TCase *tcase = tcase_create("ledger");

    tcase_add_checked_fixture(tcase, begin, end);
    for (size_t i = 0; i < sizeof tests / sizeof tests[0]; i++) {
        tcase_add_test(tcase, tests[i]);
    }
    suite_add_tcase(suite, tcase);
    return vt_suite_run(suite);
}
