/* SPDX-License-Identifier: Apache-2.0
 *
 * check_calls.c - the operations that contracts on stable VMs can use.
 */
#include "ledger/module.h"
#include "modules/certificates/certificates.h"
#include "modules/contracts/tests/harness.h"

#define CALL(who, contract, input)                                             \
    invoke(who, VT_INVOKE_CALL, contract, NULL, input)
#define ZEROS "00000000000000000000000000000000000000000000000000000000000000"

static void begin(void)
{
    harness_begin();
    deploy(0);
    deploy(1);
}

START_TEST(storage_is_typed_and_ordered)
{
    begin();
    ck_assert_uint_eq(
        run("put ['rows','b',-10,{'note':'x','n':'1'}]\n"
            "put ['rows','b',9,{'n':2}]\nput ['rows','b',10,{'n':3}]\n"
            "put ['rows','b',-9,{'n':4}]\nput ['rows','b b',0,{'n':5}]\n"
            "put ['rows','a',0,{'n':6}]\nput ['count',7]"),
        VT_TX_DONE);
    ck_assert_uint_eq(
        run("put ['rows','b',9,null]\nget ['rows','b','-10']\n"
            "get ['rows','b',9]\nscan ['rows',['b'],['b',-10],9]\n"
            "scan ['rows',[],null,1]\nscan ['rows',[],['b',10],9]\n"
            "scan ['rows',['a'],['b',0],9]\nscan ['count',[],null,9]\n"
            "put ['count','x']\nget ['nothing']\nget ['rows','a']\nreturn "
            "['7']"),
        VT_TX_DONE);
    EXPECT_ANSWERS(
        "null\n{'n':1,'note':'x'}\nnull\n"
        "[['b',-9,{'n':4,'note':null}],['b',10,{'n':3,'note':null}]]\n"
        "[['a',0,{'n':6,'note':null}]]\n[['b "
        "b',0,{'n':5,'note':null}]]\n[]\n[[7]]\n"
        "!['TypeError','value of count: expected an integer of 64 bits, but "
        "got \\'x\\'','']\n"
        "!['TypeError','expected the name of a storage, but got "
        "\\'nothing\\'','']\n"
        "!['TypeError','a key of rows has 2 parts','']\n");
    EXPECT_OUTPUT("7");
    h.scripts[0] = "get ['count']";
    ck_assert_uint_eq(CALL(0, 1, "['run',0]"), VT_TX_DONE);
    EXPECT_ANSWERS("null\n");
    harness_end();
}
END_TEST

START_TEST(a_failure_undoes_everything_and_keeps_unused_gas)
{
    begin();
    ck_assert_uint_eq(
        run("put ['count',1]\nemit ['Paid',$1,5]\nfail ['No','why','a.js:3']"),
        VT_TX_RUN_REVERTED);
    EXPECT_OUTPUT("['No','why','a.js:3']");
    ck_assert(h.run.event_count == 0 && h.run.gas_used < 100000 &&
              h.run.is_json.len == 1);
    ck_assert_uint_eq(run("put ['count',1]\ntrap"), VT_TX_RUN_FAILED);
    EXPECT_OUTPUT("['Trap','unreachable','']");
    ck_assert_uint_eq(h.run.gas_used, h.box.gas_limit);
    ck_assert_uint_eq(run("put ['count',1]\nreturn [true]"),
                      VT_TX_RUN_REVERTED);
    ck_assert_uint_eq(run("get ['count']"), VT_TX_DONE);
    EXPECT_ANSWERS("null\n");
    harness_end();
}
END_TEST

START_TEST(the_interface_guards_each_method)
{
    static const char *const refusals[][2] = {
        {"['nope']", "['UnknownMethod','Test has no method \\'nope\\'','']"},
        {"['run']", "['TypeError','run: s: expected an integer of 32 bits, but "
                    "got nothing','']"},
        {"['run',0,1]",
         "['TypeError','run: expected at most 1 values, but got 2','']"},
        {"['run',",
         "['TypeError','invalid JSON at byte 8: expected a value','']"},
        {"['tick',0]",
         "['NotAllowed','only the contract itself may call this method','']"}};

    begin();
    h.scripts[0] = "put ['count',1]\ntransfer [$1,0,null]";
    for (size_t i = 0; i < sizeof refusals / sizeof refusals[0]; i++) {
        ck_assert_uint_eq(CALL(0, 0, refusals[i][0]), VT_TX_RUN_REVERTED);
        EXPECT_OUTPUT(refusals[i][1]);
    }
    h.amount = 1;
    ck_assert_uint_eq(CALL(0, 0, "['run',0]"), VT_TX_RUN_REVERTED);
    EXPECT_OUTPUT("['NotPayable','this method does not accept assets','']");
    ck_assert_uint_eq(CALL(0, 0, "['look',0]"), VT_TX_DONE);
    EXPECT_ANSWERS(
        "!['ReadOnly','a view or a query cannot change anything','']\n"
        "!['ReadOnly','a view or a query cannot change anything','']\n");
    harness_end();
}
END_TEST

START_TEST(any_asset_moves_and_events_are_typed)
{
    struct vt_run_event event;

    begin();
    h.scripts[0] =
        "assets []\ncaller []\nbalance [$A,'BVG']\ntransfer [$1,'2','BVG']\n"
        "transfer [$1,9,'BVG']\nbalance [$1,'BVG']\nemit ['Paid',$1,2]";
    h.asset = vt_asset_gas;
    h.amount = 5;
    ck_assert_uint_eq(CALL(0, 0, "['pay',0]"), VT_TX_DONE);
    EXPECT_ANSWERS("['BVC','BVG']\n$0\n'5'\nnull\n!['InsufficientFunds','the "
                   "contract does not have "
                   "that much of the asset','']\n'2'\nnull\n");
    ck_assert(vt_run_event_take(&h.run.events, &event));
    ck_assert(vt_view_eq(
        event.data, vt_view_str(expand("['Paid',{'to':$1,'amount':'2'}]"))));
    h.amount = 5;
    ck_assert_uint_eq(CALL(2, 0, "['pay',0]"), VT_TX_NO_FUNDS);
    harness_end();
}
END_TEST

START_TEST(calls_nest_and_reentry_is_refused)
{
    begin();
    h.scripts[1] =
        "caller []\ncall [$A,['run',2]]\ncall [$A,['again',2]]\nreturn [4]";
    h.scripts[2] = "put ['count',3]";
    h.scripts[3] = "put ['count',1]\ntrap";
    ck_assert_uint_eq(
        run("call [$B,['run',1]]\nget ['count']\ncall [$1,['run',1]]\n"
            "call [$B,['run',3],0,null,200000]\ncall "
            "[$B,['run',2],0,null,9000]"),
        VT_TX_DONE);
    EXPECT_ANSWERS(
        "$A\n!['Reentry','the contract is running already and does not allow "
        "re-entry','']\nnull\nnull\n4\n3\n"
        "!['NoContract','there is no contract at this address','']\n"
        "null\n!['Trap','unreachable','']\n!['OutOfGas','the call ran out of "
        "gas','']\n");
    ck_assert_uint_eq(run("call [$B,['run',3]]\nlog ['not reached']"),
                      VT_TX_RUN_FAILED);
    EXPECT_OUTPUT("['Trap','unreachable','']");
    h.scripts[1] = "call [$A,['again',1]]";
    ck_assert_uint_eq(run(h.scripts[1]), VT_TX_RUN_FAILED);
    ck_assert_uint_eq(h.run.outcome, VT_OUT_DEPTH);
    harness_end();
}
END_TEST

START_TEST(every_smaller_gas_limit_runs_out)
{
    const char *script =
        "put ['count',1]\ncall [$B,['run',1]]\nput ['count',null]\nreturn [1]";
    uint64_t needed;

    begin();
    h.scripts[1] = "scan ['rows',[],null,5]\nemit ['Paid',$1,2]";
    ck_assert_uint_eq(run(script), VT_TX_DONE);
    needed = h.run.gas_used;
    for (uint64_t gas = 0; gas < needed; gas += 1 + (needed - gas) / 20) {
        h.box.gas_limit = gas;
        ck_assert_uint_eq(run(script), VT_TX_RUN_NO_GAS);
    }
    h.box.gas_limit = needed;
    ck_assert_uint_eq(run(script), VT_TX_DONE);
    harness_end();
}
END_TEST

START_TEST(timers_run_once_unless_cancelled)
{
    struct vt_last_timer last;

    begin();
    h.box.height = 299;
    h.scripts[1] = "caller []\nput ['count',8]\nfail ['Late','','']";
    ck_assert_uint_eq(run("schedule [1000302,['tick',1],900000]\nschedule "
                          "[0,['tick',2],900000]\n"
                          "cancel [2]\nschedule [0,['tick'],1]\nschedule "
                          "[0,['tick',1],99000000]"),
                      VT_TX_DONE);
    ck_assert(strstr(vt_buf_text(&h.answers), "1\n2\nnull\n![\"TypeError") !=
              NULL);
    ck_assert(strstr(vt_buf_text(&h.answers), "TooLarge") != NULL);
    h.scripts[3] = "cancel [1]";
    ck_assert_uint_eq(CALL(0, 1, "['run',3]"), VT_TX_DONE);
    idle();
    EXPECT_ANSWERS("$A\nnull\n");
    ck_assert_int_eq(vt_last_timer_get(h.box.state, &h.contracts[0], &last),
                     VT_OK);
    ck_assert(last.id == 1 && last.height == 302 &&
              last.outcome == VT_OUT_REVERTED);
    idle();
    EXPECT_ANSWERS("");
    ck_assert_uint_eq(submit(0, VT_TX_WAKE, &(struct vt_tx_wake){.gas = 1}),
                      VT_TX_NOT_TIMER);
    h.box.rules->fee_min = vt_amount_u64(1);
    h.box.fee = 1;
    ck_assert_uint_eq(run("schedule [0,['tick',1],1]"), VT_TX_DONE);
    ck_assert(strstr(vt_buf_text(&h.answers), "InsufficientFunds") != NULL);
    harness_end();
}
END_TEST

START_TEST(timers_that_do_not_fit_wait_for_the_next_block)
{
    begin();
    h.scripts[1] = "log ['ran']\ntrap";
    ck_assert_uint_eq(run("schedule [0,['tick',1],30000000]\nschedule "
                          "[0,['tick',1],30000000]"),
                      VT_TX_DONE);
    idle();
    EXPECT_ANSWERS("null\n");
    idle();
    EXPECT_ANSWERS("null\n");
    harness_end();
}
END_TEST

/* The digests of "" and "abc" are the published ones. */
START_TEST(hashes_and_signatures)
{
    begin();
    ck_assert_uint_eq(
        run("hash ['keccak256','']\nhash ['keccak256','616263']\nhash "
            "['sha256','0x616263']\n"
            "verify ['echo','02" ZEROS "','07" ZEROS "','07" ZEROS "']\n"
            "verify ['echo','02" ZEROS "','07" ZEROS "','08" ZEROS "']\n"
            "verify ['other','02" ZEROS "','07" ZEROS "','07" ZEROS "']"),
        VT_TX_DONE);
    EXPECT_ANSWERS(
        "'c5d2460186f7233c927e7db2dcc703c0e500b653ca82273b7bfad8045d85a470'\n"
        "'4e03657aea45a94fc7d47ba826c8d667c0d1e6e33a64a036ec44f58fa12d6c45'\n"
        "'ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad'\n"
        "$1\nnull\nnull\n");
    harness_end();
}
END_TEST

START_TEST(a_rotation_voids_signatures_from_version_4)
{
    begin();
    h.box.rules->version = 3;
    vt_box_open(&h.box);
    vt_exec_mark_rotated(h.box.exec, &h.box.people[1], 1);
    vt_box_close(&h.box);
    ck_assert_uint_eq(
        run("verify ['echo','02" ZEROS "','07" ZEROS "','07" ZEROS "']"),
        VT_TX_DONE);
    EXPECT_ANSWERS("$1\n");
    h.box.rules->version = 4;
    ck_assert_uint_eq(
        run("verify ['echo','02" ZEROS "','07" ZEROS "','07" ZEROS "']\n"
            "verify ['echo','03" ZEROS "','07" ZEROS "','07" ZEROS "']"),
        VT_TX_DONE);
    EXPECT_ANSWERS("null\n$2\n");
    harness_end();
}
END_TEST

/* The digest of "abc" is the first example in GB/T 32905. */
START_TEST(sm3_needs_rule_version_3)
{
    begin();
    ck_assert_uint_eq(run("hash ['sm3','616263']"), VT_TX_DONE);
    EXPECT_ANSWERS("!['TypeError','expected \\'sha256\\' or \\'keccak256\\', "
                   "but got \\'sm3\\'','']\n");
    h.box.rules->version = 3;
    ck_assert_uint_eq(run("hash ['sm3','616263']\nhash ['sm3','']"),
                      VT_TX_DONE);
    EXPECT_ANSWERS(
        "'66c7f0f462eeedd9d1f2d46bdc10e4e24167c4875cf2f7a2297da02b8f4ba8e0'\n"
        "'1ab21d8355cfa17f8e61194831e81a8f22bec8c728fefb747ed035eb5082aa2b'\n");
    harness_end();
}
END_TEST

/* An empty signature is refused before the scheme is called. */
static uint64_t gas_to_verify(const char *scheme)
{
    char script[128];

    (void)snprintf(script, sizeof script, "verify ['%s','','07" ZEROS "','']",
                   scheme);
    ck_assert_uint_eq(run(script), VT_TX_DONE);
    EXPECT_ANSWERS("null\n");
    return h.run.gas_used;
}

START_TEST(the_scheme_sets_the_gas_from_rule_version_3)
{
    static const struct vt_signature schemes[] = {
        {.scheme = "a", .code = VT_SCHEME_SCHNORR},
        {.scheme = "b", .code = VT_SCHEME_ED25519},
        {.scheme = "c", .code = VT_SCHEME_P256},
        {.scheme = "d", .code = VT_SCHEME_PASSKEY},
        {.scheme = "e", .code = VT_SCHEME_MLDSA},
        {.scheme = "f", .code = VT_SCHEME_SM2},
        {.scheme = "g", .code = 64}};
    static const uint64_t surcharges[] = {0,      0,      0,     50000,
                                          200000, 600000, 600000};
    const struct vt_signature *list[7];

    for (size_t i = 0; i < 7; i++) {
        list[i] = &schemes[i];
    }
    harness_begin_with(list, 7);
    deploy(0);
    for (uint32_t version = 2; version <= 3; version++) {
        h.box.rules->version = version;
        (void)gas_to_verify("z"); /* The first call may load the code. */
        for (size_t i = 0; i < 7; i++) {
            const uint64_t unknown = gas_to_verify("z");

            ck_assert_uint_eq(gas_to_verify(schemes[i].scheme) - unknown,
                              version == 3 ? surcharges[i] : 0);
        }
    }
    harness_end();
}
END_TEST

START_TEST(roles_end_with_their_certificate)
{
    struct vt_tx_certificate certificate = {.state = VT_CERTIFICATE_GOOD,
                                            .id = {{9}},
                                            .not_after_ms = 1000300,
                                            .name = vt_view_str("bob")};
    struct vt_tx_participant binding = {.certificate = certificate.id,
                                        .roles = vt_view_str("seller,auditor")};
    struct vt_rules *rules;
    struct vt_address *registrars;

    begin();
    rules = h.box.rules;
    registrars = rules->registrars;
    rules->registrars = h.box.people;
    rules->registrar_count = 1;
    binding.account = h.box.people[1];
    ck_assert_uint_eq(submit(0, VT_TX_PARTICIPANT, &binding),
                      VT_TX_CERT_INVALID);
    ck_assert_uint_eq(submit(0, VT_TX_CERTIFICATE, &certificate), VT_TX_DONE);
    ck_assert_uint_eq(submit(1, VT_TX_PARTICIPANT, &binding),
                      VT_TX_NOT_REGISTRAR);
    ck_assert_uint_eq(submit(0, VT_TX_PARTICIPANT, &binding), VT_TX_DONE);
    (void)run("roles [$1]\nroles [$2]");
    EXPECT_ANSWERS("['seller','auditor']\n[]\n");
    h.box.height += 100 * (uint64_t)_i;
    certificate.state = VT_CERTIFICATE_REVOKED;
    ck_assert(_i == 1 ||
              submit(0, VT_TX_CERTIFICATE, &certificate) == VT_TX_DONE);
    (void)run("roles [$1]");
    EXPECT_ANSWERS("[]\n");
    rules->registrars = registrars;
    harness_end();
}
END_TEST

static void use_raw_storage(const struct vt_vm_host *host,
                            struct vt_vm_frame *frame)
{
    struct vt_view key = {NULL, 0};
    struct vt_view value;

    (void)host->put(frame, vt_view_str("kb"), vt_view_str("2"));
    (void)host->put(frame, vt_view_str("k"), frame->input);
    (void)host->put(frame, vt_view_str("l"), vt_view_str("3"));
    while (host->next(frame, vt_view_str("k"), key, &key, &value) == VT_OK &&
           key.len > 0) {
        (void)vt_buf_printf(&h.answers, "%.*s=%.*s ", (int)key.len, key.ptr,
                            (int)value.len, value.ptr);
    }
    (void)host->get(frame, vt_view_str("l"), &value);
    (void)host->finish(frame, VT_OUT_DONE, value);
}

static void read_for_ever(const struct vt_vm_host *host,
                          struct vt_vm_frame *frame)
{
    struct vt_view value;

    while (host->get(frame, vt_view_str("k"), &value) == VT_OK) {
    }
}

START_TEST(a_contract_without_an_interface_uses_bytes)
{
    struct vt_hash code;

    begin();
    code = upload_package("", "raw");
    ck_assert_uint_eq(invoke(0, VT_INVOKE_DEPLOY, 2, &code, ""), VT_TX_DONE);
    h.raw = use_raw_storage;
    ck_assert_uint_eq(run("call [$C,'31']"), VT_TX_DONE);
    EXPECT_ANSWERS("k=1 kb=2 '33'\n");
    h.raw = read_for_ever;
    ck_assert_uint_eq(CALL(0, 2, "x"), VT_TX_RUN_FAILED);
    ck_assert_uint_eq(h.run.outcome, VT_OUT_LIMIT);
    harness_end();
}
END_TEST

START_TEST(a_trace_changes_nothing_and_shows_each_step)
{
    struct vt_trace trace = {.steps = VT_BUF_INIT(65536)};
    uint64_t gas_used;

    begin();
    (void)run("put ['count',1]");
    (void)run("put ['count',2]");
    gas_used = h.run.gas_used;
    h.trace = &trace;
    (void)run("put ['count',3]");
    ck_assert_uint_eq(h.run.gas_used, gas_used);
    ck_assert_uint_gt(trace.loading_gas, LOAD_GAS);
    ck_assert(strstr(vt_buf_text(&trace.steps),
                     expand("'input':['run',0],'method':'run'")));
    ck_assert(strstr(
        vt_buf_text(&trace.steps),
        expand("'request':['count',3],'answer':null,'old':2}\n{'step':'end'")));
    vt_buf_fini(&trace.steps);
    harness_end();
}
END_TEST

int main(void)
{
    const TTest *const tests[] = {
        storage_is_typed_and_ordered,
        a_failure_undoes_everything_and_keeps_unused_gas,
        the_interface_guards_each_method,
        any_asset_moves_and_events_are_typed,
        calls_nest_and_reentry_is_refused,
        every_smaller_gas_limit_runs_out,
        timers_run_once_unless_cancelled,
        timers_that_do_not_fit_wait_for_the_next_block,
        hashes_and_signatures,
        a_rotation_voids_signatures_from_version_4,
        sm3_needs_rule_version_3,
        the_scheme_sets_the_gas_from_rule_version_3,
        a_contract_without_an_interface_uses_bytes,
        a_trace_changes_nothing_and_shows_each_step};
    Suite *suite = suite_create("contract calls");
    TCase *roles = tcase_create("roles");

    VT_SUITE_ADD(suite, "calls", tests);
    tcase_add_loop_test(roles, roles_end_with_their_certificate, 0, 2);
    suite_add_tcase(suite, roles);
    return vt_suite_run(suite);
}
