/* SPDX-License-Identifier: Apache-2.0
 *
 * check_bridge.c - calls between the real engines. The EVM's contracts are the
 * simulation's puppets, and those in WebAssembly have the code of its tills.
 */
#include "base/pool_each.h"
#include "base/rng.h"
#include "base/status.h"
#include "ledger/speculate.h"
#include "modules/bank/controls.h"
#include "modules/compound/schema.h"
#include "modules/contracts/sim/part.h"
#include "modules/evm/abi.h"
#include "modules/evm/sim/puppet.h"
#include "modules/evm/tests/fixture.h"
#include "modules/moves/schema.h"

#include <stdio.h>

#define POCKET 1000u /* units that each contract begins with */
#define GAS 2000000u
#define NOTE VT_TILL_PUT "['note',1]"
#define RETURN_5 "b[5]"

/* The code of a till expects names of three letters. */
#define METHOD(name, rest)                                                     \
    "{\"name\":\"" name "\",\"params\":[{\"name\":\"request\",\"type\":"       \
    "\"string\"}]," rest "}"
static const char interface[] =
    "{\"name\":\"Till\",\"storage\":[{\"name\":\"note\",\"value\":\"int\"}],"
    "\"events\":[{\"name\":\"Ping\"}],\"methods\":["
    /* clang-format off */
    METHOD("run", "\"payable\":true,\"returns\":\"int?\"") ","
    METHOD("see", "\"view\":true,\"returns\":\"int?\"") ","
    METHOD("any", "\"reentrant\":true") ","
    METHOD("big", "\"payable\":true,\"returns\":\"bigint\"") "]}";
/* clang-format on */

static struct vt_address till, puppet, other_puppet, payee;
static struct vt_buf pieces[2048]; /* They last until the test ends. */
static size_t piece_count;
static const struct vt_view nothing;

/* ---- inputs -------------------------------------------------------------- */

static struct vt_buf *piece(void)
{
    ck_assert_uint_lt(piece_count, sizeof pieces / sizeof *pieces);
    vt_buf_init(&pieces[piece_count], VT_TX_MAX);
    return &pieces[piece_count++];
}

static const char *text_of(const struct vt_address *address)
{
    char *text = (char *)vt_buf_grow(piece(), 91);

    ck_assert_int_eq(vt_address_format("vt", address, text), VT_OK);
    return text;
}

static const char *hex_of(struct vt_view bytes)
{
    char *text = (char *)vt_buf_grow(piece(), 2 * bytes.len + 1);

    vt_hex_encode(bytes.ptr, bytes.len, text);
    return text;
}

static __attribute__((format(printf, 1, 2))) const char *format(const char *fmt,
                                                                ...)
{
    char *text = (char *)vt_buf_grow(piece(), 4096);
    va_list args;

    va_start(args, fmt);
    ck_assert_int_lt(vsnprintf(text, 4096, fmt, args), 4096);
    va_end(args);
    return text;
}

static struct vt_view order(enum vt_puppet_act act, const struct vt_address *to,
                            uint64_t units, struct vt_view input)
{
    struct vt_buf *out = piece();

    vt_puppet_put_order(act, vt_evm_shown(to), vt_amount_u64(units * UNIT),
                        out);
    (void)vt_buf_put(out, input.ptr, input.len);
    return vt_buf_view(out);
}

/* Makes a puppet pay the payee. */
static struct vt_view payment(enum vt_puppet_act act, uint64_t units)
{
    return order(act, &payee, units, nothing);
}

static struct vt_view in_abi(const char *method, const char *request)
{
    struct vt_buf *out = piece();

    vt_puppet_put_text_call(format("%s(string)", method), request, out);
    return vt_buf_view(out);
}

/* Makes a puppet call the till. */
static struct vt_view to_till(enum vt_puppet_act act, uint64_t units,
                              const char *method, const char *request)
{
    return order(act, &till, units, in_abi(method, request));
}

/* Makes the till call a contract on the EVM. */
static const char *to_evm(const struct vt_address *to, uint64_t units,
                          struct vt_view input)
{
    return format(VT_TILL_CALL "['%s','%s',%u,'BVG']", text_of(to),
                  hex_of(input), (unsigned)units);
}

static struct vt_tx_invoke call_of(const char *method, const char *request)
{
    return (struct vt_tx_invoke){
        .act = VT_INVOKE_CALL,
        .contract = till,
        .input = vt_view_str(format("[\"%s\",\"%s\"]", method, request))};
}

/* ---- transactions -------------------------------------------------------- */

static struct vt_eth_tx draft_for(const struct vt_address *to,
                                  struct vt_view input)
{
    struct vt_eth_tx tx = draft(vt_evm_shown(to), 0, input);

    tx.gas_limit = GAS;
    return tx;
}

static uint32_t by_key(const struct vt_address *to, struct vt_view input)
{
    return submit(ALICE, draft_for(to, input));
}

static uint32_t by_person(const char *method, const char *request)
{
    const struct vt_tx_invoke p = call_of(method, request);

    return vt_box_send(&f.box, 0, VT_TX_INVOKE, &p, NULL);
}

static struct vt_address deploy_code(const char *hex)
{
    uint8_t address[VT_ETH_ADDRESS_LEN];

    deploy(hex, address);
    return vt_evm_alias(address);
}

static struct vt_address deploy_puppet(void)
{
    struct vt_address address;

    ck_assert_uint_eq(submit(ALICE, draft(NULL, 0, vt_puppet_creation())),
                      VT_TX_DONE);
    address = f.result.contract;
    pay(&address, &vt_asset_gas, POCKET);
    return address;
}

static void deploy_till(void)
{
    struct vt_tx_invoke p = {.act = VT_INVOKE_DEPLOY};
    struct vt_buf *package = piece();

    (void)vt_package_encode(
        &(struct vt_package){.magic = VT_PACKAGE_MAGIC,
                             .bytecode = vt_view_str("wasm"),
                             .interface = vt_view_str(interface),
                             .code = vt_till_code()},
        package);
    vt_hash_plain(package->data, package->len, &p.code);
    ck_assert_uint_eq(
        vt_box_send(&f.box, 0, VT_TX_UPLOAD,
                    &(struct vt_tx_upload){.file = p.code,
                                           .size = (uint32_t)package->len,
                                           .data = vt_buf_view(package)},
                    NULL),
        VT_TX_DONE);
    vt_contract_address(&f.box.people[0], f.box.nonces[0], &till);
    ck_assert_uint_eq(vt_box_send(&f.box, 0, VT_TX_INVOKE, &p, NULL),
                      VT_TX_DONE);
    pay(&till, &vt_asset_gas, POCKET);
}

static void begin(void)
{
    static char stem[] = "wasm";
    struct vt_err err = VT_ERR_INIT;
    struct vt_chain_config *config;

    set_up();
    config = f.box.config;
    vt_setup_free_machines(&f.setup);
    config->engines[1] = stem;
    config->engine_revisions[config->engine_count++] = 1;
    ck_assert_msg(vt_setup_load_machines(&f.setup, &err) == VT_OK, "%s",
                  err.text);
    f.box.gas_limit = (uint64_t)GAS * VT_ETHEREUM_GAS_FACTOR;
    payee = (struct vt_address){{VT_SCHEME_SECP256K1, 0x77}};
    deploy_till();
    puppet = deploy_puppet();
    other_puppet = deploy_puppet();
}

static void end(void)
{
    tear_down();
    while (piece_count > 0) {
        vt_buf_fini(&pieces[--piece_count]);
    }
}

/* ---- outcomes ------------------------------------------------------------ */

static uint64_t gas_of(const struct vt_address *owner)
{
    return units_of(owner, &vt_asset_gas);
}

static int has_note(void)
{
    struct vt_view value;

    return vt_storage_get(f.box.state, &till, vt_view_of("note", 5), &value) ==
           VT_OK;
}

static void expect_no_change(void)
{
    ck_assert(!has_note());
    ck_assert_uint_eq(gas_of(&till), POCKET);
    ck_assert_uint_eq(gas_of(&puppet), POCKET);
    ck_assert_uint_eq(gas_of(&other_puppet), POCKET);
    ck_assert_uint_eq(gas_of(&payee), 0);
}

static void expect_revert(uint32_t code, const char *start)
{
    struct vt_view text;

    ck_assert_uint_eq(code, VT_TX_RUN_REVERTED);
    ck_assert(vt_abi_read_error(f.result.output, &text));
    ck_assert_msg(text.len >= strlen(start) &&
                      memcmp(text.ptr, start, strlen(start)) == 0,
                  "%.*s", (int)text.len, text.ptr);
}

/* ---- tests --------------------------------------------------------------- */

START_TEST(values_and_results_cross)
{
    ck_assert_uint_eq(
        by_key(&puppet, to_till(VT_PUPPET_CALL, 7, "run", RETURN_5)),
        VT_TX_DONE);
    ck_assert_str_eq(hex_of(f.result.output),
                     format("%064x%064x%064x", 32, 1, 5));
    ck_assert_uint_eq(gas_of(&till), POCKET + 7);
    ck_assert_uint_eq(by_key(&till, in_abi("run", NOTE)), VT_TX_DONE);
    ck_assert(has_note());
    ck_assert_uint_eq(
        by_person("run", to_evm(&puppet, 30, payment(VT_PUPPET_CALL, 20))),
        VT_TX_DONE);
    ck_assert_uint_eq(gas_of(&till), POCKET + 7 - 30);
    ck_assert_uint_eq(gas_of(&puppet), POCKET - 7 + 10);
    ck_assert_uint_eq(gas_of(&payee), 20);
}
END_TEST

START_TEST(errors_reach_solidity_as_text)
{
    expect_revert(by_key(&puppet, to_till(VT_PUPPET_CALL, 1, "run",
                                          "c['Nope','not now','a.c:1']")),
                  "Nope: not now");
    expect_revert(by_key(&puppet, to_till(VT_PUPPET_CALL, 1, "any", "")),
                  "NotPayable: ");
    expect_revert(by_key(&till, in_abi("fly", "")), "UnknownMethod: ");
    expect_revert(by_key(&puppet, order(VT_PUPPET_CALL, &till, 1, nothing)),
                  "UnknownMethod: ");
    expect_revert(by_key(&till, in_abi("run", "\xff")),
                  "TypeError: run: request: the string is not UTF-8");
    expect_revert(
        submit(ALICE, draft(vt_evm_shown(&till), 1, in_abi("run", ""))),
        "the value has more decimals");
    expect_no_change();
}
END_TEST

START_TEST(a_failure_undoes_both_sides)
{
    const char *paying = to_evm(&other_puppet, 5, payment(VT_PUPPET_CALL, 9));
    const char *failing =
        to_evm(&other_puppet, 5, payment(VT_PUPPET_REVERT, 9));

    ck_assert_uint_eq(
        by_key(&puppet, to_till(VT_PUPPET_REVERT, 3, "run", NOTE)),
        VT_TX_RUN_REVERTED);
    ck_assert_uint_eq(
        by_key(&puppet, to_till(VT_PUPPET_REVERT, 3, "run", paying)),
        VT_TX_RUN_REVERTED);
    ck_assert_uint_eq(
        by_key(&puppet, to_till(VT_PUPPET_TRY, 3, "run", failing)), VT_TX_DONE);
    ck_assert_uint_eq(by_person("run", failing), VT_TX_RUN_FAILED);
    /* This call fails only after the contract has returned. */
    expect_revert(by_key(&puppet, to_till(VT_PUPPET_CALL, 3, "big",
                                          format("b['1%080d']", 0))),
                  "TypeError: the result does not fit");
    ck_assert_uint_eq(by_key(&puppet, to_till(VT_PUPPET_TRY, 3, "big",
                                              format("b['1%080d']", 0))),
                      VT_TX_DONE);
    expect_no_change();
}
END_TEST

START_TEST(read_only_calls_stay_so)
{
    const char *paying = to_evm(&other_puppet, 0, payment(VT_PUPPET_CALL, 1));
    const char *looking = to_evm(&other_puppet, 0, payment(VT_PUPPET_CALL, 0));

    ck_assert_uint_eq(
        by_key(&puppet, to_till(VT_PUPPET_STATIC, 0, "run", looking)),
        VT_TX_DONE);
    ck_assert_uint_eq(by_person("see", looking), VT_TX_DONE);
    ck_assert_uint_eq(
        by_key(&puppet, to_till(VT_PUPPET_STATIC, 0, "run", NOTE)),
        VT_TX_RUN_REVERTED);
    ck_assert_uint_eq(
        by_key(&puppet, to_till(VT_PUPPET_STATIC, 0, "run", paying)),
        VT_TX_RUN_REVERTED);
    ck_assert_uint_eq(by_person("see", paying), VT_TX_RUN_FAILED);
    ck_assert_uint_eq(
        by_person("see",
                  to_evm(&puppet, 0, to_till(VT_PUPPET_CALL, 0, "any", NOTE))),
        VT_TX_RUN_FAILED);
    expect_no_change();
}
END_TEST

/* A till traps if its request fails. */
START_TEST(reentry_is_refused)
{
    const struct vt_view again = to_till(VT_PUPPET_CALL, 0, "run", NOTE);
    const struct vt_view allowed = to_till(VT_PUPPET_CALL, 0, "any", NOTE);

    ck_assert_uint_eq(by_person("run", to_evm(&puppet, 0, again)),
                      VT_TX_RUN_FAILED);
    ck_assert_uint_eq(by_key(&till, in_abi("run", to_evm(&puppet, 0, again))),
                      VT_TX_RUN_FAILED);
    ck_assert_uint_eq(
        by_key(&puppet,
               to_till(VT_PUPPET_CALL, 0, "run",
                       to_evm(&puppet, 0, payment(VT_PUPPET_CALL, 1)))),
        VT_TX_RUN_REVERTED);
    ck_assert_uint_eq(
        by_key(&puppet,
               to_till(VT_PUPPET_CALL, 0, "run",
                       to_evm(&other_puppet, 0,
                              order(VT_PUPPET_CALL, &puppet, 1, nothing)))),
        VT_TX_RUN_REVERTED);
    expect_no_change();
    ck_assert_uint_eq(
        by_key(&puppet, to_till(VT_PUPPET_CALL, 0, "run",
                                to_evm(&other_puppet, 0, allowed))),
        VT_TX_DONE);
    ck_assert(has_note());
    ck_assert_uint_eq(by_person("run", to_evm(&puppet, 0, allowed)),
                      VT_TX_DONE);
}
END_TEST

START_TEST(any_gas_limit_fails_cleanly)
{
    struct vt_eth_tx tx = draft_for(
        &puppet, to_till(VT_PUPPET_CALL, 3, "run",
                         to_evm(&other_puppet, 5, payment(VT_PUPPET_CALL, 9))));
    uint32_t failures = 0;

    for (tx.gas_limit = 36000; submit(ALICE, tx) != VT_TX_DONE;
         tx.gas_limit += 97) {
        expect_no_change();
        ck_assert_uint_lt(++failures, 2000);
    }
    ck_assert_uint_gt(failures, 100);
    ck_assert_uint_eq(gas_of(&payee), 9);
}
END_TEST

START_TEST(limits_fail_cleanly)
{
    const char *callee = hex_of(vt_view_of(vt_evm_shown(&till), 20));
    /* They return 16,385 bytes; return the success of a DELEGATECALL; and log
     * 33,000 bytes, pass their input on and ignore the outcome. */
    const struct vt_address long_answer = deploy_code("6140015ff3");
    const struct vt_address delegator =
        deploy_code(format("5f5f5f5f73%s5af45f5260205ff3", callee));
    const struct vt_address logger =
        deploy_code(format("6180e85fa0365f5f375f5f365f5f73%s5af1", callee));
    struct vt_view deep = to_till(VT_PUPPET_CALL, 0, "see", RETURN_5);

    ck_assert_uint_eq(by_person("run", to_evm(&long_answer, 1, nothing)),
                      VT_TX_RUN_FAILED);
    ck_assert_uint_eq(by_key(&delegator, nothing), VT_TX_DONE);
    ck_assert_uint_eq(number_of(f.result.output.ptr), 0);
    ck_assert_uint_eq(by_key(&logger, in_abi("run", "l['Ping']")),
                      VT_TX_RUN_FAILED);
    ck_assert_uint_eq(f.result.event_count, 0);
    ck_assert_uint_eq(by_key(&till, in_abi("run", "l['Ping']")), VT_TX_DONE);
    ck_assert_uint_eq(f.result.event_count, 1);
    for (uint32_t frames = 2; frames < VT_EVM_FOREIGN_DEPTH_MAX; frames++) {
        deep = order(VT_PUPPET_CALL, &puppet, 0, deep);
    }
    ck_assert_uint_eq(by_key(&puppet, deep), VT_TX_DONE);
    expect_revert(by_key(&puppet, order(VT_PUPPET_CALL, &puppet, 0, deep)),
                  "another VM cannot be called from this depth");
    expect_no_change();
}
END_TEST

/* Each link passes fixed bytes to the till, which calls the link before it. */
START_TEST(the_engines_alternate_only_so_often)
{
    struct vt_address link = other_puppet;

    for (uint32_t links = 1; links <= VT_RUN_DEPTH_MAX / 2 + 1; links++) {
        const struct vt_view input = in_abi("any", to_evm(&link, 0, nothing));

        /* The code has 46 bytes, and reverts unless its call succeeds. */
        link = deploy_code(format(
            "60%02zx80602e5f395f5f825f5f73%s5af1602c575f5ffd0000005b00%s",
            input.len, hex_of(vt_view_of(vt_evm_shown(&till), 20)),
            hex_of(input)));
        ck_assert_uint_eq(by_key(&link, nothing), 2 * links <= VT_RUN_DEPTH_MAX
                                                      ? VT_TX_DONE
                                                      : VT_TX_RUN_REVERTED);
    }
}
END_TEST

START_TEST(a_timer_calls_solidity)
{
    ck_assert_uint_eq(
        by_person("run",
                  format(VT_TILL_SCHEDULE "[%u,['run','" VT_TILL_CALL
                                          "[`%s`,`%s`]'],9000000]",
                         (unsigned)f.box.height + 1000003u, text_of(&puppet),
                         hex_of(payment(VT_PUPPET_CALL, 4)))),
        VT_TX_DONE);
    ck_assert_uint_eq(gas_of(&payee), 0);
    for (int i = 0; i < 3; i++) {
        vt_box_open(&f.box);
        vt_box_close(&f.box);
    }
    ck_assert_uint_eq(gas_of(&payee), 4);
}
END_TEST

static uint32_t invoke_twice(enum vt_puppet_act second)
{
    struct vt_buf *actions = piece();

    for (int i = 0; i < 2; i++) {
        const struct vt_tx_invoke p = {
            .act = VT_INVOKE_CALL,
            .contract = puppet,
            .asset = vt_asset_gas,
            .amount = {10, 0},
            .input = payment(i == 0 ? VT_PUPPET_CALL : second, 4)};
        struct vt_buf *payload = piece();

        (void)vt_tx_invoke_encode(&p, payload);
        (void)vt_action_encode(
            &(struct vt_action){VT_TX_INVOKE, vt_buf_view(payload)}, actions);
    }
    return vt_box_send(
        &f.box, 0, VT_TX_COMPOUND,
        &(struct vt_tx_compound){.count = 2, .actions = vt_buf_view(actions)},
        NULL);
}

START_TEST(a_compound_transaction_calls_solidity)
{
    ck_assert_uint_eq(invoke_twice(VT_PUPPET_REVERT), VT_TX_RUN_REVERTED);
    expect_no_change();
    ck_assert_uint_eq(invoke_twice(VT_PUPPET_CALL), VT_TX_DONE);
    ck_assert_uint_eq(gas_of(&puppet), POCKET + 12);
    ck_assert_uint_eq(gas_of(&payee), 8);
}
END_TEST

START_TEST(payments_of_webassembly_have_postings)
{
    const struct vt_view input =
        to_till(VT_PUPPET_CALL, 0, "run",
                format(VT_TILL_TRANSFER "['%s',50,'BVC']", text_of(&payee)));
    struct vt_posting posting;
    struct vt_view postings;
    struct vt_tx tx;
    uint32_t code;

    pay(&till, &vt_asset_token, 100);
    ck_assert_int_eq(sign(ALICE, draft_for(&puppet, input), &tx, NULL), VT_OK);
    vt_box_open(&f.box);
    ck_assert(vt_exec_tx(f.box.exec, &tx, &code) == VT_OK &&
              code == VT_TX_DONE);
    postings = vt_exec_postings(f.box.exec);
    do {
        ck_assert(vt_posting_take(&postings, &posting));
    } while (!vt_hash_eq(&posting.asset, &vt_asset_token));
    ck_assert(vt_address_eq(&posting.from.address, &till) &&
              vt_address_eq(&posting.to.address, &payee));
    ck_assert_uint_eq(posting.amount.lo, 50);
    ck_assert_uint_eq(posting.cause.reason, VT_REASON_CONTRACT);
    vt_box_close(&f.box);
    ck_assert_uint_eq(units_of(&payee, &vt_asset_token), 50);
}
END_TEST

/* end() checks the invariants. */
START_TEST(other_chains_can_see_that_a_contract_has_no_key)
{
    const struct vt_address contract = deploy_puppet();
    struct vt_address key;

    ck_assert_int_eq(vt_ruling_key_get(f.box.state, &contract, &key), VT_OK);
    ck_assert(vt_address_eq(&key, &vt_address_black_hole));
}
END_TEST

START_TEST(a_refusal_to_list_is_not_undone_under_another_form)
{
    const struct vt_tx_asset_register_controlled asset = {
        .symbol = vt_view_str("EUR"),
        .name = vt_view_str("A deposit"),
        .controls = VT_CONTROL_ALLOWLIST};
    struct vt_tx_asset_control p = {.act = VT_DECISION_DISALLOW,
                                    .address = f.box.people[1],
                                    .reason = vt_view_str("sanctions")};

    vt_asset_id(&f.box.people[0], asset.symbol, &p.asset);
    ck_assert_uint_eq(
        vt_box_send(&f.box, 0, VT_TX_ASSET_REGISTER_CONTROLLED, &asset, NULL),
        0);
    ck_assert_uint_eq(vt_box_send(&f.box, 0, VT_TX_ASSET_CONTROL, &p, NULL), 0);
    p.act = VT_DECISION_ALLOW;
    p.address.b[0] = VT_SCHEME_SM2;
    ck_assert_uint_eq(vt_box_send(&f.box, 0, VT_TX_ASSET_CONTROL, &p, NULL),
                      VT_TX_STOPPED_AS_OTHER);
}
END_TEST

START_TEST(a_contract_may_pay_the_reserve)
{
    ck_assert_uint_eq(
        by_person("run", format(VT_TILL_TRANSFER "['%s',1,'BVG']",
                                text_of(&vt_address_evm_reserve))),
        VT_TX_DONE);
}
END_TEST

/* ---- parallel execution -------------------------------------------------- */

#define BLOCK_TXS (KEYS + VT_BOX_PEOPLE)

static struct vt_pool *pool;
static size_t adopted, discarded;

static void run_each(struct vt_speculator *s,
                     void (*fn)(void *arg, size_t index), void *arg,
                     size_t count)
{
    vt_pool_each(pool, s->threads, fn, arg, count);
}

static void report(struct vt_speculator *s, size_t good, size_t bad)
{
    (void)s;
    adopted += good;
    discarded += bad;
}

static const char *random_request(struct vt_rng *rng)
{
    const enum vt_puppet_act act =
        vt_rng_chance(rng, 1, 4) ? VT_PUPPET_REVERT : VT_PUPPET_CALL;
    const struct vt_address *to = &f.box.people[vt_rng_below(rng, 6)];

    return vt_rng_chance(rng, 1, 3)
               ? RETURN_5
               : to_evm(&other_puppet, vt_rng_below(rng, 2),
                        order(act, to, vt_rng_below(rng, 2), nothing));
}

static struct vt_tx random_tx(struct vt_rng *rng, uint32_t index)
{
    struct vt_buf *bytes = piece();
    const uint32_t person = index - KEYS;
    struct vt_tx_invoke p;
    struct vt_tx tx;

    if (index < KEYS) {
        const struct vt_view input = to_till(
            VT_PUPPET_CALL, vt_rng_below(rng, 2), "run", random_request(rng));

        ck_assert_int_eq(sign(index, draft_for(&puppet, input), &tx, NULL),
                         VT_OK);
        (void)vt_buf_put(bytes, tx.raw.ptr, tx.raw.len);
        ck_assert_int_eq(vt_tx_decode(vt_buf_view(bytes), &tx, NULL), VT_OK);
        return tx;
    }
    p = call_of("run", random_request(rng));
    (void)vt_tx_invoke_encode(&p, bytes);
    return (struct vt_tx){.version = 1,
                          .scheme = VT_SCHEME_SCHNORR,
                          .nonce = f.box.nonces[person]++,
                          .kind = VT_TX_INVOKE,
                          .gas_limit = f.box.gas_limit,
                          .sender = f.box.people[person],
                          .payload = vt_buf_view(bytes)};
}

/* Writes the roots and the postings to `out`, and returns the next state. */
static struct vt_state *execute(const struct vt_tx *txs,
                                struct vt_speculator *speculator,
                                struct vt_buf *out)
{
    const struct vt_receipt *receipts;
    struct vt_hash roots[2];
    struct vt_state *next;
    size_t count;

    vt_box_open(&f.box);
    f.box.height--;
    vt_exec_expect(f.box.exec, speculator, txs, BLOCK_TXS);
    for (size_t i = 0; i < BLOCK_TXS; i++) {
        uint32_t code;

        ck_assert_int_eq(vt_exec_tx(f.box.exec, &txs[i], &code), VT_OK);
    }
    ck_assert_int_eq(
        vt_exec_finish(f.box.exec, &next, &receipts, &count, &roots[0]), VT_OK);
    ck_assert_uint_eq(count, BLOCK_TXS);
    vt_state_root(next, &roots[1]);
    (void)vt_buf_put(out, roots, sizeof roots);
    (void)vt_buf_put_var(out, vt_exec_postings(f.box.exec));
    vt_exec_free(f.box.exec);
    return next;
}

START_TEST(parallel_execution_gives_the_same_roots)
{
    struct vt_speculator speculator = {
        .threads = 3, .is_eager = 1, .run_each = run_each, .report = report};
    struct vt_rng rng;

    pool = vt_pool_new(speculator.threads - 1, 64);
    vt_rng_init(&rng, 1);
    for (int block = 0; block < 20; block++) {
        struct vt_buf *in_order = piece();
        struct vt_buf *parallel = piece();
        struct vt_tx txs[BLOCK_TXS];
        struct vt_state *next;

        for (uint32_t i = 0; i < BLOCK_TXS; i++) {
            txs[i] = random_tx(&rng, (i + (uint32_t)block) % BLOCK_TXS);
        }
        vt_state_unref(execute(txs, NULL, in_order));
        next = execute(txs, &speculator, parallel);
        ck_assert(vt_view_eq(vt_buf_view(in_order), vt_buf_view(parallel)));
        vt_state_unref(f.box.state);
        f.box.state = next;
        f.box.height++;
    }
    ck_assert(adopted > 20 && discarded > 0);
    vt_pool_free(pool);
}
END_TEST

int main(void)
{
    const TTest *const tests[] = {
        values_and_results_cross,
        errors_reach_solidity_as_text,
        a_failure_undoes_both_sides,
        read_only_calls_stay_so,
        reentry_is_refused,
        any_gas_limit_fails_cleanly,
        limits_fail_cleanly,
        the_engines_alternate_only_so_often,
        a_timer_calls_solidity,
        a_compound_transaction_calls_solidity,
        payments_of_webassembly_have_postings,
        other_chains_can_see_that_a_contract_has_no_key,
        a_refusal_to_list_is_not_undone_under_another_form,
        a_contract_may_pay_the_reserve,
        parallel_execution_gives_the_same_roots};
    Suite *suite = suite_create("bridge");
    TCase *cases = tcase_create("bridge");

    tcase_set_timeout(cases, 120);
    tcase_add_checked_fixture(cases, begin, end);
    for (size_t i = 0; i < sizeof tests / sizeof(const TTest *); i++) {
        tcase_add_test(cases, tests[i]);
    }
    suite_add_tcase(suite, cases);
    return vt_suite_run(suite);
}
