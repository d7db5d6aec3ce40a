/* SPDX-License-Identifier: Apache-2.0
 *
 * check_lifecycle.c - uploading, loading, upgrading, pausing, retiring and
 * collecting contracts.
 */
#include "base/alloc.h"
#include "ledger/ending.h"
#include "modules/contracts/prices.h"
#include "modules/contracts/tests/harness.h"

/* The chain in tests/compat pins the other figures. Reaching this one would
 * take seconds in each replay. */
_Static_assert(VT_GAS_LOAD_MAX == 2000000000,
               "another limit for loading needs a new rule version");

#define DEPLOY(contract, code, input)                                          \
    invoke(0, VT_INVOKE_DEPLOY, contract, code, input)
#define SCRIPT "'params':[{'name':'s','type':'int32'}]"

static struct vt_collector totals(void)
{
    struct vt_collector collector;

    ck_assert_int_eq(vt_collector_get(h.box.state, &collector), VT_OK);
    return collector;
}

static int has_file(const struct vt_hash *id)
{
    struct vt_code_file file;

    return vt_code_file_get(h.box.state, id, &file) == VT_OK;
}

static void let_a_day_pass(void)
{
    h.box.height += VT_GARBAGE_GRACE_MS;
    idle();
}

static uint32_t manage(uint32_t who, enum vt_manage_act act, int as_governor)
{
    const struct vt_tx_manage p = {.act = act,
                                   .contract = h.contracts[0],
                                   .as_governor = as_governor != 0};

    return submit(who, VT_TX_MANAGE, &p);
}

static uint32_t upgrade(const char *interface)
{
    const struct vt_hash code = upload_package(interface, "code");

    return invoke(0, VT_INVOKE_UPGRADE, 0, &code, "");
}

START_TEST(files_arrive_in_pieces_and_unused_ones_are_collected)
{
    uint8_t *bytes = vt_alloc(VT_CODE_FILE_MAX);
    struct vt_tx_upload piece = {.size = 600, .data = {bytes, 300}};
    struct vt_hash id;

    harness_begin();
    id = upload(vt_view_of(bytes, VT_CODE_FILE_MAX));
    ck_assert(has_file(&id));
    ck_assert_uint_eq(DEPLOY(0, &id, ""), VT_TX_BAD_CODE);
    EXPECT_OUTPUT("['BadCode','the file is not a package','']");
    ck_assert_uint_eq(DEPLOY(0, &piece.file, ""), VT_TX_NO_FILE);
    ck_assert_uint_eq(submit(1, VT_TX_UPLOAD, &piece), VT_TX_DONE);
    ck_assert_uint_eq(submit(2, VT_TX_UPLOAD, &piece), VT_TX_DONE);
    piece.offset = 300;
    ck_assert_uint_eq(submit(0, VT_TX_UPLOAD, &piece), VT_TX_BAD_PIECE);
    ck_assert_uint_eq(submit(1, VT_TX_UPLOAD, &piece), VT_TX_BAD_FILE);
    ck_assert_uint_eq(submit(1, VT_TX_UPLOAD, &piece), VT_TX_BAD_PIECE);
    ck_assert_uint_eq(totals().bytes, 600);
    deploy(0);
    let_a_day_pass();
    ck_assert(!has_file(&id));
    ck_assert_uint_eq(totals().bytes, VT_CODE_FILE_MAX + 900);
    ck_assert_uint_eq(totals().waiting, 0);
    vt_machines_limit(h.machines, 0);
    ck_assert_uint_eq(run("log ['']"), VT_TX_DONE);
    vt_free(bytes);
    harness_end();
}
END_TEST

START_TEST(refused_code_says_why_and_leaves_no_contract)
{
    struct vt_hash code;

    harness_begin();
    code = upload_package("{'name':'A'}", "bad");
    ck_assert_uint_eq(DEPLOY(0, &code, ""), VT_TX_BAD_CODE);
    EXPECT_OUTPUT("['BadCode','line 1: bad','']");
    ck_assert_uint_eq(run(""), VT_TX_NO_CONTRACT);
    code = upload_package(
        "{'name':'A','methods':[{'name':'m','returns':'float'}]}", "code");
    ck_assert_uint_eq(DEPLOY(0, &code, ""), VT_TX_BAD_CODE);
    EXPECT_OUTPUT(
        "['BadCode','interface: methods: m: expected a built-in or declared "
        "type, but got \\'float\\'','']");
    h.box.rules->version = 1;
    ck_assert_uint_eq(DEPLOY(0, &code, ""), VT_TX_UNKNOWN_KIND);
    harness_end();
}
END_TEST

static void deploy_another(uint32_t number)
{
    char text[16];
    struct vt_hash code;

    (void)snprintf(text, sizeof text, "%u", number);
    code = upload_package("{'name':'A'}", text);
    ck_assert_uint_eq(DEPLOY(1, &code, ""), VT_TX_DONE);
}

/* The loop varies the cache, which must not change any price. */
START_TEST(loading_is_paid_for_unless_the_code_is_warm)
{
    const uint64_t cache_bytes[] = {0, 8u << 20, 1u << 30};
    uint64_t warm;

    harness_begin();
    vt_machines_limit(h.machines, cache_bytes[_i]);
    deploy(0);
    (void)run("");
    warm = h.run.gas_used;
    ck_assert_uint_lt(warm, 10000);
    for (uint32_t i = 0; i < VT_WARM_CODE_MAX; i++) {
        ck_assert(run("") == VT_TX_DONE && h.run.gas_used == warm);
        deploy_another(i);
        ck_assert_uint_le(h.loaded, 1 + (cache_bytes[_i] >> 20));
    }
    h.box.gas_limit = LOAD_GAS;
    ck_assert_uint_eq(run(""), VT_TX_RUN_NO_GAS);
    h.box.gas_limit *= 2;
    ck_assert_uint_eq(run(""), VT_TX_DONE);
    /* The package has 51 bytes and an interface of 672. */
    ck_assert_uint_eq(h.run.gas_used - warm,
                      30000 + 8 * 723 + 100 * 672 + LOAD_GAS);
    ck_assert(run("") == VT_TX_DONE && h.run.gas_used == warm);
    harness_end();
}
END_TEST

static uint32_t deploy_on(int contract, const struct vt_hash *runtime,
                          const char *text)
{
    const struct vt_package package = {.magic = VT_PACKAGE_MAGIC,
                                       .bytecode = vt_view_str("script"),
                                       .runtime = *runtime,
                                       .interface =
                                           vt_view_str("{\"name\":\"A\"}"),
                                       .code = vt_view_str(text)};
    struct vt_buf bytes = VT_BUF_INIT(VT_CODE_FILE_MAX);
    struct vt_hash id;

    ck_assert_int_eq(vt_package_encode(&package, &bytes), VT_OK);
    id = upload(vt_buf_view(&bytes));
    vt_buf_fini(&bytes);
    return DEPLOY(contract, &id, "");
}

START_TEST(only_a_runtime_is_large_and_only_from_rule_version_3)
{
    uint8_t *bytes = vt_alloc(VT_CODE_FILE_MAX + 2);
    const struct vt_tx_upload piece = {.size = VT_CODE_FILE_MAX + 1,
                                       .data = {bytes, 300}};
    struct vt_hash id;

    harness_begin();
    ck_assert_uint_eq(submit(0, VT_TX_UPLOAD, &piece), VT_TX_BAD_PAYLOAD);
    h.box.rules->version = 3;
    id = upload(vt_view_of(bytes, VT_CODE_FILE_MAX + 1));
    ck_assert_uint_eq(DEPLOY(0, &id, ""), VT_TX_BAD_CODE);
    ck_assert_uint_eq(deploy_on(0, &id, "code"), VT_TX_DONE);
    id = upload(vt_view_of(bytes, VT_CODE_FILE_MAX + 2));
    ck_assert_uint_eq(deploy_on(1, &id, "code"), VT_TX_BAD_CODE);
    ck_assert_ptr_nonnull(
        strstr(output(), "too large for this virtual machine"));
    vt_free(bytes);
    harness_end();
}
END_TEST

/* Each image takes 41 of the 128 places, and so does the runtime. */
START_TEST(images_leave_the_warm_list_by_weight_and_keep_their_runtime)
{
    struct vt_hash runtime;
    uint64_t warm, first;

    harness_begin();
    deploy(0);
    (void)run("");
    warm = h.run.gas_used;
    h.box.rules->version = 3;
    ck_assert(run("") == VT_TX_DONE && h.run.gas_used == warm);
    ck_assert_uint_eq(h.loads, 2); /* once under each version */
    runtime = upload(vt_view_str("runtime"));
    h.weight = 120u << 20;
    ck_assert_uint_eq(deploy_on(1, &runtime, "a"), VT_TX_DONE);
    first = h.run.gas_used;
    for (char name[] = "b"; name[0] < 'g'; name[0]++) {
        ck_assert_uint_eq(deploy_on(1, &runtime, name), VT_TX_DONE);
        ck_assert_uint_eq(first - h.run.gas_used, 30000 + 8 * 7 + LOAD_GAS);
    }
    ck_assert(run("") == VT_TX_DONE && h.run.gas_used > warm + LOAD_GAS);
    harness_end();
}
END_TEST

/* Of nine files, those that count as warm must be in a cache of the default
 * size. Under rule version 2 each has one place, whatever it weighs. */
START_TEST(a_file_has_all_its_places_on_the_warm_list_or_none)
{
    static const struct {
        uint32_t version, mib, warm_files;
    } cases[] = {{3, 2, 9}, {3, 64, 5}, {3, 383, 1}, {3, 384, 0}, {2, 48, 9}};
    struct vt_address contracts[9];
    uint32_t warm_files = 0;

    harness_begin();
    vt_machines_limit(h.machines, 512u << 20);
    h.box.rules->version = cases[_i].version;
    h.weight = (uint64_t)cases[_i].mib << 20;
    for (uint32_t i = 0; i < 9; i++) {
        const struct vt_hash code =
            upload_package(usual_interface, (char[]){(char)('a' + i), '\0'});

        ck_assert_uint_eq(DEPLOY(0, &code, ""), VT_TX_DONE);
        contracts[i] = h.contracts[0];
    }
    h.box.gas_limit = LOAD_GAS; /* too little for a cold file */
    for (uint32_t i = 0; i < 9; i++) {
        h.contracts[0] = contracts[i];
        h.loads = 0;
        if (run("") == VT_TX_DONE) {
            ck_assert_uint_eq(h.loads, 0);
            warm_files++;
        }
    }
    ck_assert_uint_eq(warm_files, cases[_i].warm_files);
    harness_end();
}
END_TEST

/* Each of the two files weighs 67 of the 128 places. */
START_TEST(a_file_from_rule_version_2_is_weighed_at_its_next_call)
{
    struct vt_address first;
    struct vt_hash code;

    harness_begin();
    h.weight = 200u << 20;
    deploy(0);
    first = h.contracts[0];
    code = upload_package(usual_interface, "second");
    ck_assert_uint_eq(DEPLOY(0, &code, ""), VT_TX_DONE);
    h.box.rules->version = 3;
    h.box.gas_limit = LOAD_GAS; /* too little for a cold file */
    ck_assert_uint_eq(run(""), VT_TX_DONE);
    h.contracts[1] = h.contracts[0];
    h.contracts[0] = first;
    ck_assert_uint_eq(run(""), VT_TX_DONE);
    h.contracts[0] = h.contracts[1];
    ck_assert_uint_eq(run(""), VT_TX_RUN_NO_GAS);
    harness_end();
}
END_TEST

START_TEST(a_timer_runs_although_its_code_is_no_longer_warm)
{
    harness_begin();
    deploy(0);
    h.scripts[1] = "log ['']";
    ck_assert_uint_eq(run("schedule [2000000,['tick',1],10000]"), VT_TX_DONE);
    for (uint32_t i = 0; i < VT_WARM_CODE_MAX; i++) {
        deploy_another(i);
    }
    let_a_day_pass();
    EXPECT_ANSWERS("null\n");
    harness_end();
}
END_TEST

#define VERSION(fields, methods)                                               \
    "{'name':'A','types':[{'name':'Row','fields':[" fields "]}],"              \
    "'storage':[{'name':'row','value':'Row'}],'methods':[{'name':'run'"        \
    "," SCRIPT "}" methods "]}"
#define N "{'name':'n','type':'int'}"

START_TEST(an_upgrade_keeps_the_interface_or_migrates)
{
    struct vt_hash first;

    harness_begin();
    first =
        upload_package(VERSION(N, ",{'name':'init'},{'name':'old'}"), "code");
    h.scripts[0] = "put ['row',{'n':1}]";
    ck_assert_uint_eq(DEPLOY(0, &first, ""), VT_TX_DONE);
    ck_assert_uint_eq(invoke(0, VT_INVOKE_CALL, 0, NULL, "['init']"),
                      VT_TX_RUN_REVERTED);
    ck_assert_uint_eq(invoke(1, VT_INVOKE_UPGRADE, 0, &first, ""),
                      VT_TX_NOT_PUBLISHER);
    ck_assert_uint_eq(upgrade(VERSION(N, "")), VT_TX_INCOMPATIBLE);
    EXPECT_OUTPUT("['Incompatible','method old: it is missing','']");
    ck_assert_uint_eq(
        upgrade(VERSION("{'name':'n','type':'bool'}", ",{'name':'old'}")),
        VT_TX_INCOMPATIBLE);
    EXPECT_OUTPUT("['Incompatible','type Row: int became bool','']");
    ck_assert_uint_eq(
        upgrade(VERSION(N ",{'name':'m','type':'int'}", ",{'name':'old'}")),
        VT_TX_INCOMPATIBLE);
    ck_assert_uint_eq(upgrade(""), VT_TX_INCOMPATIBLE);
    ck_assert_uint_eq(
        upgrade(VERSION(N ",{'name':'m','type':'int?'}", ",{'name':'old'}")),
        VT_TX_DONE);
    (void)run("get ['row']");
    EXPECT_ANSWERS("{'n':1,'m':null}\n");
    h.scripts[0] = "get ['row']\nput ['row',{'yes':true}]";
    ck_assert_uint_eq(
        upgrade(VERSION("{'name':'yes','type':'bool'}", ",{'name':'migrate'}")),
        VT_TX_DONE);
    EXPECT_ANSWERS("{'n':1}\nnull\n");
    let_a_day_pass();
    ck_assert(!has_file(&first));
    (void)run("get ['row']");
    EXPECT_ANSWERS("{'yes':true}\n");
    harness_end();
}
END_TEST

START_TEST(the_owner_or_the_governors_pause)
{
    harness_begin();
    deploy(0);
    ck_assert_uint_eq(manage(1, VT_MANAGE_PAUSE, 0), VT_TX_NOT_PUBLISHER);
    ck_assert_uint_eq(manage(0, VT_MANAGE_PAUSE, 0), VT_TX_DONE);
    ck_assert_uint_eq(run(""), VT_TX_RUN_REVERTED);
    EXPECT_OUTPUT("['Paused','the contract is paused','']");
    ck_assert_uint_eq(invoke(0, VT_INVOKE_CALL, 0, NULL, "['look',0]"),
                      VT_TX_DONE);
    ck_assert_uint_eq(manage(0, VT_MANAGE_RESUME, 0), VT_TX_DONE);
    ck_assert_uint_eq(manage(1, VT_MANAGE_PAUSE, 1), VT_TX_DONE);
    ck_assert_uint_eq(run(""), VT_TX_DONE);
    ck_assert_uint_eq(manage(2, VT_MANAGE_PAUSE, 1), VT_TX_DONE);
    ck_assert_uint_eq(manage(0, VT_MANAGE_RESUME, 0), VT_TX_FROZEN);
    ck_assert_uint_eq(manage(0, VT_MANAGE_RETIRE, 0), VT_TX_FROZEN);
    ck_assert_uint_eq(upgrade("{'name':'A','methods':[{'name':'migrate'}]}"),
                      VT_TX_FROZEN);
    ck_assert_uint_eq(run(""), VT_TX_RUN_REVERTED);
    ck_assert_uint_eq(manage(0, VT_MANAGE_RESUME, 1), VT_TX_DONE);
    ck_assert_uint_eq(manage(1, VT_MANAGE_RESUME, 1), VT_TX_DONE);
    ck_assert_uint_eq(run(""), VT_TX_DONE);
    harness_end();
}
END_TEST

START_TEST(a_retired_contract_is_reclaimed_in_bounded_steps)
{
    struct vt_amount left;

    harness_begin();
    deploy(0);
    deploy(1);
    for (uint32_t i = 0; i < 300; i++) {
        char script[64];

        (void)snprintf(script, sizeof script, "put ['rows','',%u,{'n':1}]", i);
        ck_assert_uint_eq(run(script), VT_TX_DONE);
    }
    h.scripts[0] = "put ['count',1]";
    h.amount = 1000;
    ck_assert_uint_eq(invoke(0, VT_INVOKE_CALL, 0, NULL, "['pay',0]"),
                      VT_TX_DONE);
    ck_assert_uint_eq(invoke(0, VT_INVOKE_CALL, 1, NULL, "['run',0]"),
                      VT_TX_DONE);
    ck_assert_uint_eq(manage(0, VT_MANAGE_RETIRE, 0), VT_TX_DONE);
    ck_assert_uint_eq(totals().entries, VT_GARBAGE_STEPS);
    ck_assert_int_eq(
        vt_balance_get(h.box.state, &h.contracts[0], &vt_asset_token, &left),
        VT_OK);
    ck_assert(vt_amount_is_zero(left));
    ck_assert_uint_eq(run("get ['count']"), VT_TX_RUN_REVERTED);
    ck_assert_uint_eq(totals().entries, 301);
    ck_assert_uint_eq(manage(0, VT_MANAGE_RETIRE, 0), VT_TX_DONE);
    let_a_day_pass();
    ck_assert_uint_eq(invoke(0, VT_INVOKE_CALL, 1, NULL, "['run',0]"),
                      VT_TX_DONE);
    EXPECT_ANSWERS("1\n");
    ck_assert_uint_eq(totals().entries, 301);
    harness_end();
}
END_TEST

/* ---- endings; in a loop, _i is the rule version -------------------------- */

static uint32_t seal(void)
{
    return submit(0, VT_TX_CONTRACT,
                  &(struct vt_tx_contract){.act = VT_CONTRACT_SEAL,
                                           .contract = h.contracts[0]});
}

static uint32_t pay(struct vt_address to)
{
    return submit(0, VT_TX_TRANSFER,
                  &(struct vt_tx_transfer){.to = to, .amount = {100, 0}});
}

static uint64_t tokens(const struct vt_address *owner)
{
    struct vt_amount amount;

    ck_assert_int_eq(
        vt_balance_get(h.box.state, owner, &vt_asset_token, &amount), VT_OK);
    return amount.lo;
}

static void resume_as_governors(void)
{
    ck_assert_uint_eq(manage(1, VT_MANAGE_RESUME, 1), VT_TX_DONE);
    ck_assert_uint_eq(manage(2, VT_MANAGE_RESUME, 1), VT_TX_DONE);
}

START_TEST(a_paused_contract_cannot_become_immutable)
{
    harness_begin();
    h.box.rules->version = 3;
    deploy(0);
    ck_assert_uint_eq(manage(0, VT_MANAGE_PAUSE, 0), VT_TX_DONE);
    ck_assert_uint_eq(seal(), VT_TX_SEAL_PAUSED);
    resume_as_governors(); /* The pause stays the owner's. */
    ck_assert_uint_eq(run(""), VT_TX_RUN_REVERTED);
    ck_assert_uint_eq(manage(0, VT_MANAGE_RESUME, 0), VT_TX_DONE);
    ck_assert_uint_eq(seal(), VT_TX_DONE);
    ck_assert_uint_eq(run(""), VT_TX_DONE);
    harness_end();
}
END_TEST

START_TEST(after_the_upgrade_governors_resume_an_immutable_contract)
{
    harness_begin();
    deploy(0);
    ck_assert_uint_eq(manage(0, VT_MANAGE_PAUSE, 0), VT_TX_DONE);
    ck_assert_uint_eq(seal(), VT_TX_DONE);
    resume_as_governors();
    ck_assert_uint_eq(run(""), VT_TX_RUN_REVERTED);
    h.box.rules->version = 3;
    ck_assert_uint_eq(manage(0, VT_MANAGE_RESUME, 0), VT_TX_SEALED);
    resume_as_governors();
    ck_assert_uint_eq(run(""), VT_TX_DONE);
    harness_end();
}
END_TEST

START_TEST(only_an_address_that_can_spend_is_paid)
{
    const uint32_t dead = _i == 2 ? VT_TX_DONE : VT_TX_DEAD_RECIPIENT;
    struct vt_tx_asset_issue issue = {.to = vt_address_ledger,
                                      .amount = {1, 0}};
    const struct vt_tx_asset_register gold = {.symbol = vt_view_str("GOLD"),
                                              .name = vt_view_str("Gold")};

    harness_begin();
    h.box.rules->version = (uint32_t)_i;
    deploy(0);
    ck_assert_uint_eq(pay(vt_address_ledger), dead);
    ck_assert_uint_eq(pay((struct vt_address){{0, 7}}), dead);
    ck_assert_uint_eq(pay((struct vt_address){{9, 7}}), dead);
    for (int code = VT_SCHEME_ED25519; code <= VT_SCHEME_SECP256K1; code++) {
        ck_assert_uint_eq(pay((struct vt_address){{(uint8_t)code, 7}}),
                          VT_TX_DONE);
    }
    ck_assert_uint_eq(pay(vt_address_black_hole), VT_TX_DONE);
    vt_rules_read_schemes(h.box.rules,
                          "schnorr, ed25519, p256, sm2, mldsa, passkey");
    ck_assert(!h.box.rules->has_other_schemes);
    vt_rules_read_schemes(h.box.rules, "schnorr ed448");
    ck_assert_uint_eq(pay((struct vt_address){{127, 7}}), VT_TX_DONE);
    ck_assert_uint_eq(pay((struct vt_address){{128, 7}}), dead);
    ck_assert_uint_eq(submit(0, VT_TX_ASSET_REGISTER, &gold), VT_TX_DONE);
    vt_asset_id(&h.box.people[0], gold.symbol, &issue.asset);
    ck_assert_uint_eq(submit(0, VT_TX_ASSET_ISSUE, &issue), dead);
    ck_assert_uint_eq(manage(0, VT_MANAGE_PAUSE, 0), VT_TX_DONE);
    ck_assert_uint_eq(pay(h.contracts[0]), VT_TX_DONE);
    ck_assert_uint_eq(manage(0, VT_MANAGE_RETIRE, 0), VT_TX_DONE);
    ck_assert_uint_eq(pay(h.contracts[0]), dead);
    ck_assert_uint_eq(tokens(&h.contracts[0]), _i == 2 ? 100 : 0);
    h.box.rules->version = 3;
    ck_assert_uint_eq(manage(0, VT_MANAGE_RETIRE, 0), VT_TX_DONE);
    ck_assert_uint_eq(tokens(&h.contracts[0]), 0);
    harness_end();
}
END_TEST

START_TEST(no_recipient_makes_the_transfer_of_a_contract_fail)
{
    struct vt_tx_manage retire = {.act = VT_MANAGE_RETIRE};
    struct vt_hash code;

    harness_begin();
    h.box.rules->version = (uint32_t)_i;
    code = upload_package(usual_interface, "code");
    deploy(0);
    ck_assert_uint_eq(pay(h.contracts[0]), VT_TX_DONE);
    ck_assert_uint_eq(invoke(1, VT_INVOKE_DEPLOY, 1, &code, ""), VT_TX_DONE);
    retire.contract = h.contracts[1];
    ck_assert_uint_eq(submit(1, VT_TX_MANAGE, &retire), VT_TX_DONE);
    h.contracts[2] = (struct vt_address){{0, 7}};
    ck_assert_uint_eq(run("transfer [$B,'30','BVC']\ntransfer [$C,'5','BVC']"),
                      VT_TX_DONE);
    EXPECT_ANSWERS("null\nnull\n");
    ck_assert_uint_eq(tokens(_i == 2 ? &h.contracts[1] : &h.box.people[1]), 30);
    ck_assert_uint_eq(tokens(&h.contracts[0]), 65);
    ck_assert_uint_eq(tokens(&h.contracts[2]), 5);
    harness_end();
}
END_TEST

static uint32_t award(uint32_t who, struct vt_address from, uint64_t amount,
                      struct vt_address to)
{
    const struct vt_tx_contract_award p = {.contract = h.contracts[0],
                                           .paid_to = from,
                                           .amount = {amount, 0},
                                           .to = to};

    return submit(who, VT_TX_CONTRACT_AWARD, &p);
}

START_TEST(the_governors_award_what_a_contract_paid_to_a_dead_address)
{
    const struct vt_address dead = {{0, 7}};
    const struct vt_address heir = {{VT_SCHEME_ED25519, 7}};

    harness_begin();
    h.box.rules->version = 2;
    deploy(0);
    ck_assert_uint_eq(pay(h.contracts[0]), VT_TX_DONE);
    ck_assert_uint_eq(pay(dead), VT_TX_DONE); /* These could be an escrow's. */
    h.box.rules->version = 3;
    h.contracts[2] = dead;
    for (uint64_t round = 1; round <= 2; round++) {
        ck_assert_uint_eq(
            run("transfer [$C,'5','BVC']\ntransfer [$C,'4','BVC']"),
            VT_TX_DONE);
        ck_assert_uint_eq(award(VT_BOX_PEOPLE - 1, dead, 9, heir),
                          VT_TX_NOT_GOVERNOR);
        ck_assert_uint_eq(award(1, dead, 10, heir), VT_TX_NOT_UNDELIVERED);
        ck_assert_uint_eq(award(1, heir, 1, heir), VT_TX_NOT_UNDELIVERED);
        ck_assert_uint_eq(award(1, dead, 9, dead), VT_TX_DEAD_RECIPIENT);
        ck_assert_uint_eq(award(1, dead, 6, heir), VT_TX_DONE);
        ck_assert_uint_eq(tokens(&dead), 109);
        ck_assert_uint_eq(award(2, dead, 6, heir), VT_TX_DONE);
        ck_assert_uint_eq(award(1, dead, 3, heir), VT_TX_DONE);
        ck_assert_uint_eq(award(2, dead, 3, heir), VT_TX_DONE);
        ck_assert_uint_eq(award(1, dead, 3, heir), VT_TX_NOT_UNDELIVERED);
        ck_assert_uint_eq(tokens(&heir), 9 * round);
        ck_assert_uint_eq(tokens(&dead), 100);
    }
    harness_end();
}
END_TEST

int main(void)
{
    const TTest *const tests[] = {
        files_arrive_in_pieces_and_unused_ones_are_collected,
        refused_code_says_why_and_leaves_no_contract,
        only_a_runtime_is_large_and_only_from_rule_version_3,
        images_leave_the_warm_list_by_weight_and_keep_their_runtime,
        a_file_from_rule_version_2_is_weighed_at_its_next_call,
        a_timer_runs_although_its_code_is_no_longer_warm,
        an_upgrade_keeps_the_interface_or_migrates,
        the_owner_or_the_governors_pause,
        a_paused_contract_cannot_become_immutable,
        the_governors_award_what_a_contract_paid_to_a_dead_address,
        after_the_upgrade_governors_resume_an_immutable_contract,
        a_retired_contract_is_reclaimed_in_bounded_steps};
    Suite *suite = suite_create("contract lifecycle");
    TCase *loading = tcase_create("loading");
    TCase *endings = tcase_create("endings");

    VT_SUITE_ADD(suite, "lifecycle", tests);
    tcase_add_loop_test(loading, loading_is_paid_for_unless_the_code_is_warm, 0,
                        3);
    tcase_add_loop_test(
        loading, a_file_has_all_its_places_on_the_warm_list_or_none, 0, 5);
    tcase_set_timeout(loading, 120);
    suite_add_tcase(suite, loading);
    tcase_add_loop_test(endings, only_an_address_that_can_spend_is_paid, 2, 4);
    tcase_add_loop_test(
        endings, no_recipient_makes_the_transfer_of_a_contract_fail, 2, 4);
    tcase_set_timeout(endings, 120);
    suite_add_tcase(suite, endings);
    return vt_suite_run(suite);
}
