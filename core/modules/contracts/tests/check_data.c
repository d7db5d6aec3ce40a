/* SPDX-License-Identifier: Apache-2.0
 *
 * check_data.c - migrations in steps.
 */
#include "ledger/index.h"
#include "ledger/timer.h"
#include "modules/contracts/tests/book.h"

#include <ctype.h>
#include <stdlib.h>

START_TEST(migrate_runs_only_when_it_is_asked_for)
{
    static const struct {
        const char *interface;
        uint32_t code, calls;
    } steps[] = {
        {BOOK("", "", MIGRATE), VT_TX_DONE, 1},
        {BOOK("", "", MIGRATE), VT_TX_BAD_MIGRATION, 0},
        {BOOK("'help':'',", "", MIGRATE), VT_TX_BAD_MIGRATION, 0},
        {BOOK("", "", ""), VT_TX_DONE, 0},
        {BOOK("", "", MIGRATE), VT_TX_BAD_MIGRATION, 0},
        {BOOK(VERSION(1), "", MIGRATE), VT_TX_BAD_MIGRATION, 0},
        {BOOK("", "", CONVERTER(2)), VT_TX_BAD_MIGRATION, 0},
        {BOOK(VERSION(1), "", CONVERTER(2)), VT_TX_BAD_CODE, 0},
        {BOOK(VERSION(3), "", ""), VT_TX_BAD_MIGRATION, 0},
        {BOOK(VERSION(2), "", ",{'name':'migrateRowV2'}"), VT_TX_BAD_CODE, 0},
        {BOOK(VERSION(2), "", ",{'name':'migrateRowsV2','internal':true}"),
         VT_TX_BAD_CODE, 0},
        {"{'name':'B'," VERSION(2) "'methods':[{'name':'migrate'}]}",
         VT_TX_INCOMPATIBLE, 0},
        {BOOK(VERSION(2), "", MIGRATE CONVERTER(2)), VT_TX_DONE, 4},
        {BOOK(VERSION(2), "", MIGRATE CONVERTER(2)), VT_TX_DONE, 0},
        {BOOK("", "", ""), VT_TX_BAD_MIGRATION, 0},
        {BOOK(VERSION(3), "", CONVERTER(2)), VT_TX_DONE, 0},
        {BOOK(VERSION(3), "", CONVERTER(3)), VT_TX_BAD_MIGRATION, 0},
        {BOOK(VERSION(3), "", ""), VT_TX_DONE, 0},
        /* A converter for a version that has passed cannot be new. */
        {BOOK(VERSION(4), "", CONVERTER(3)), VT_TX_BAD_MIGRATION, 0},
        {BOOK(VERSION(3), "", CONVERTER(1)), VT_TX_BAD_MIGRATION, 0},
        {BOOK(VERSION(3), "", CONVERTER(2)), VT_TX_DONE, 0}, /* a rollback */
        /* The empty cell may go. */
        {"{'name':'B'," VERSION(
             4) "'storage':[{'name':'rows','key':['int'],'value':'int'}]}",
         VT_TX_DONE, 0}};

    begin(BOOK("", "", ""), 3);
    for (size_t i = 0; i < sizeof steps / sizeof *steps; i++) {
        calls = 0;
        ck_assert_msg(upgrade(steps[i].interface) == steps[i].code &&
                          calls == steps[i].calls,
                      "step %zu: %u calls, %s", i, calls, output());
    }
    expect_rows(3, 10, 0);
    harness_end();
}
END_TEST

static void count_call(const struct vt_vm_host *host, struct vt_vm_frame *frame)
{
    (void)host;
    (void)frame;
    calls++;
}

#define MIGRATE_WITH(type)                                                     \
    ",{'name':'migrate','params':[{'name':'n','type':'" type "'}]}"

START_TEST(migrate_is_neither_repeated_nor_dropped_silently)
{
    static const char second[] = BOOK(VERSION(2), "", MIGRATE_WITH("int"));
    static const char third[] = BOOK(VERSION(3), "", MIGRATE_WITH("int"));
    static const char confirmed[] = "{'confirmed':['migrate',5]}";
    static const struct {
        const char *interface, *input;
        uint32_t code, calls;
    } steps[] = {{second, "['migrate',5]", VT_TX_DONE, 1},
                 {second, "['migrate',5]", VT_TX_BAD_MIGRATION, 0},
                 {second, "['migrate']", VT_TX_DONE, 0},
                 {BOOK(VERSION(2), "", MIGRATE_WITH("bool")), "",
                  VT_TX_BAD_MIGRATION, 0},
                 {BOOK(VERSION(2), "", MIGRATE), "", VT_TX_BAD_MIGRATION, 0},
                 {BOOK(VERSION(3), "", MIGRATE), "", VT_TX_BAD_MIGRATION, 0},
                 {third, "['migrate',5]", VT_TX_BAD_MIGRATION, 0},
                 {third, "{'confirmed':['run',5]}", VT_TX_RUN_REVERTED, 0},
                 {third, confirmed, VT_TX_DONE, 1},
                 {third, confirmed, VT_TX_BAD_MIGRATION, 0}};

    begin(BOOK("", "", ""), 0);
    h.raw = count_call;
    for (size_t i = 0; i < sizeof steps / sizeof *steps; i++) {
        const struct vt_hash code = upload_package(steps[i].interface, "code");

        calls = 0;
        ck_assert_msg(invoke(0, VT_INVOKE_UPGRADE, 0, &code, steps[i].input) ==
                              steps[i].code &&
                          calls == steps[i].calls,
                      "step %zu: %u calls, %s", i, calls, output());
    }
    harness_end();
}
END_TEST

/* It deletes the odd rows, and forgets to return anything for `bad_key`. */
static void delete_odd(const struct vt_vm_host *host, struct vt_vm_frame *frame)
{
    const char *comma = memchr(frame->input.ptr, ',', frame->input.len);
    const long key = strtol(comma + 1, NULL, 10);

    if (key != bad_key) {
        (void)ask(host, frame, OP_RETURN, key % 2 == 1 ? "[null]" : "[1]");
    }
}

START_TEST(only_null_deletes_a_row_and_deletions_are_counted)
{
    long deleted = 0;
    long sum = 0;

    begin(BOOK("", "", ""), 6);
    h.raw = delete_odd;
    bad_key = 3;
    OK(upgrade(BOOK(VERSION(2), "", CONVERTER(2))));
    ck_assert_ptr_nonnull(strstr(
        finish(), expand("[3]['TypeError','migrate_rows_v2 returned nothing")));
    ck_assert_uint_eq(count_entries("rows", &sum), 5);
    bad_key = -1;
    OK(upgrade(BOOK(VERSION(2), "", CONVERTER(2))));
    ck_assert_str_eq(finish(), "");
    ck_assert_uint_eq(count_entries("rows", &sum), 3);
    (void)count_entries(".deleted", &deleted);
    ck_assert_int_eq(deleted, 3);
    OK(upgrade(BOOK(VERSION(3), "", CONVERTER(3))));
    ck_assert_str_eq(finish(), "");
    ck_assert_uint_eq(count_entries(".deleted", &deleted), 0);
    harness_end();
}
END_TEST

#define LIKE_CONVERTER(name, flags)                                            \
    ",{'name':'" name "'," flags "'returns':'int','params':[{'name':'k',"      \
    "'type':'int'},{'name':'old','type':'int'}]}"
#define INTERNAL "'internal':true,"

START_TEST(a_misnamed_converter_is_refused_with_its_right_name)
{
    static const char *const misnamed[] = {
        BOOK(VERSION(2), "", LIKE_CONVERTER("migrateRows", INTERNAL)),
        BOOK(VERSION(2), "", LIKE_CONVERTER("migrate_rows", "")),
        BOOK(VERSION(2), "", LIKE_CONVERTER("migrateRows2", INTERNAL)),
        BOOK(VERSION(2), "", LIKE_CONVERTER("migrateV2", INTERNAL)),
        BOOK(VERSION(2), "", LIKE_CONVERTER("migrateRowV1", INTERNAL)),
        BOOK(VERSION(2), "", LIKE_CONVERTER("migrateRowV2", INTERNAL)),
        BOOK(VERSION(2), "", LIKE_CONVERTER("convertRowsV2", INTERNAL)),
        BOOK(VERSION(1), "", LIKE_CONVERTER("migrateRows", INTERNAL))};

    begin(BOOK("", "", ""), 3);
    for (size_t i = 0; i < sizeof misnamed / sizeof *misnamed; i++) {
        ck_assert_uint_ne(upgrade(misnamed[i]), VT_TX_DONE);
        ck_assert_msg(strstr(output(), "name it migrateRowsV2") != NULL,
                      "case %zu: %s", i, output());
    }
    /* A source without a data version may use any name, until it gets one. */
    OK(upgrade(BOOK("", "", LIKE_CONVERTER("migrateRows", INTERNAL))));
    ck_assert_uint_eq(upgrade(misnamed[0]), VT_TX_BAD_MIGRATION);
    OK(upgrade(BOOK(VERSION(2), "", LIKE_CONVERTER("add", ""))));
    expect_rows(3, 1, 0);
    harness_end();
}
END_TEST

static long count_skipped(void)
{
    long count = 0;

    (void)count_entries(".skipped", &count);
    return count;
}

#define KEYED(key, value, methods)                                             \
    "{'name':'B','storage':[{'name':'rows','key':['" key "'],'value':'" value  \
    "'}],'methods':[" RUN methods "]}"

START_TEST(rows_with_older_keys_are_skipped_and_counted)
{
    long sum = 0;

    harness_begin();
    OK(install(VT_INVOKE_DEPLOY, KEYED("string", "bool", "")));
    OK(run("put ['rows','ann',true]"));
    /* This key decodes, but is too large for an int. */
    OK(upgrade(KEYED("amount", "bool", MIGRATE)));
    OK(run("put ['rows','99999999999999999999',true]"));
    OK(upgrade(BOOK("", "", MIGRATE)));
    OK(run("put ['rows',1,5]"));
    h.box.rules->version = 3;
    h.box.rules->block_gas = h.box.gas_limit;
    h.raw = convert;
    bad_key = -1;
    OK(upgrade(BOOK(VERSION(2), "", CONVERTER(2))));
    ck_assert_str_eq(finish(), "");
    ck_assert_uint_eq(count_entries("rows", &sum), 3);
    ck_assert_int_eq(sum, 50);
    ck_assert_int_eq(count_skipped(), 2);
    OK(run("scan ['rows',null,null,9]"));
    EXPECT_ANSWERS("[[1,50]]\n");
    OK(upgrade(BOOK(VERSION(2), INDEX, "")));
    ck_assert_str_eq(finish(), "");
    ck_assert_uint_eq(count_entries("rows.", &sum), 1);
    ck_assert_int_eq(count_skipped(), 2);
    OK(run("get ['rows',1]"));
    EXPECT_ANSWERS("50\n");
    harness_end();
}
END_TEST

#define BY_ADDRESS(top, methods)                                               \
    "{'name':'B'," top "'storage':[{'name':'rows','key':['address'],'value':"  \
    "'int'}],'methods':[" RUN methods "]}"
#define ADDRESS_CONVERTER                                                      \
    ",{'name':'migrate_rows_v2','internal':true,'returns':'int','params':[{"   \
    "'name':'k','type':'address'},{'name':'old','type':'int'}]}"

static void convert_to_50(const struct vt_vm_host *host,
                          struct vt_vm_frame *frame)
{
    calls++;
    (void)ask(host, frame, OP_RETURN, "[50]");
}

START_TEST(scans_pass_over_the_rows_that_a_migration_has_skipped)
{
    char capitals[200];

    harness_begin();
    OK(install(VT_INVOKE_DEPLOY, KEYED("string", "int", "")));
    OK(run("put ['rows','bob',5]\nput ['rows',$1,5]\nput ['rows','zoe',5]"));
    /* This is an address too, but `get` would look for it in lower case. */
    (void)snprintf(capitals, sizeof capitals, "put ['rows',%s,5]",
                   expand("$1"));
    for (char *at = strchr(capitals, ','); *at != '\0'; at++) {
        *at = (char)toupper((unsigned char)*at);
    }
    OK(run(capitals));
    OK(upgrade(BY_ADDRESS("", MIGRATE)));
    h.box.rules->version = 3;
    h.box.rules->block_gas = h.box.gas_limit;
    /* A contract without a data version keeps its results. */
    OK(run("scan ['rows',null,[$1],9]"));
    EXPECT_ANSWERS("[['zoe',5]]\n");
    h.raw = convert_to_50;
    calls = 0;
    OK(upgrade(BY_ADDRESS(VERSION(2), ADDRESS_CONVERTER)));
    ck_assert_str_eq(finish(), "");
    ck_assert_uint_eq(calls, 1);
    ck_assert_int_eq(count_skipped(), 3);
    OK(run("scan ['rows',null,null,1]\nscan ['rows',null,[$1],9]"));
    EXPECT_ANSWERS("[[$1,50]]\n[]\n");
    OK(run("range ['rows',null,null,null,null,null,true,1]"));
    ck_assert_ptr_nonnull(strstr(vt_buf_text(&h.answers), expand("[[$1,50,")));
    harness_end();
}
END_TEST

START_TEST(the_code_of_the_deployment_can_be_restored)
{
    static const char *const deployed[] = {BOOK(VERSION(3), "", CONVERTER(2)),
                                           BOOK(VERSION(3), "", CONVERTER(3))};

    for (size_t i = 0; i < sizeof deployed / sizeof *deployed; i++) {
        begin(deployed[i], 3);
        OK(upgrade(BOOK(VERSION(3), "", "")));
        OK(upgrade(deployed[i]));
        ck_assert_str_eq(finish(), "");
        expect_rows(3, 1, 0);
        harness_end();
    }
}
END_TEST

#define MAP(name) "{'name':'" name "','key':['int'],'value':'int'}"
#define TWO_MAPS(top, first, second, methods)                                  \
    "{'name':'B'," top                                                         \
    "'storage':[" MAP(first) "," MAP(second) "],'methods':[" RUN methods "]}"
#define BOTH_CONVERTERS                                                        \
    CONVERTER(2)                                                               \
    ",{'name':'migrate_rates_v2','internal':true,'returns':'int','params':[{"  \
    "'name':'k','type':'int'},{'name':'old','type':'int'}]}"

/* The converter of row 1 of `rows` needs the rate. */
static void convert_with_rate(const struct vt_vm_host *host,
                              struct vt_vm_frame *frame)
{
    const struct vt_view start = vt_view_str("[\"migrate_rows_v2\",1,");
    const int needs_rate = frame->input.len > start.len &&
                           memcmp(frame->input.ptr, start.ptr, start.len) == 0;

    if (needs_rate && strcmp(ask(host, frame, 3, "['rates',0]"), "70") != 0) {
        (void)ask(host, frame, OP_FAIL, "['NoRate','','']");
    } else {
        convert(host, frame);
    }
}

START_TEST(a_stopped_migration_follows_a_new_order_of_the_storages)
{
    begin(TWO_MAPS("", "rows", "rates", ""), 3);
    OK(run("put ['rates',0,7]"));
    h.raw = convert_with_rate;
    OK(upgrade(TWO_MAPS(VERSION(2), "rows", "rates", BOTH_CONVERTERS)));
    ck_assert_str_eq(finish(), expand("[1]['NoRate','','']"));
    OK(upgrade(TWO_MAPS(VERSION(2), "rates", "rows", BOTH_CONVERTERS)));
    ck_assert_str_eq(finish(), "");
    expect_rows(3, 10, 0);
    harness_end();
}
END_TEST

START_TEST(the_owners_pause_suspends_the_steps)
{
    struct vt_tx_manage p = {.act = VT_MANAGE_PAUSE};
    uint32_t before;

    begin(BOOK("", "", ""), 900);
    p.contract = h.contracts[0];
    OK(upgrade(BOOK(VERSION(2), "", CONVERTER(2))));
    OK(submit(0, VT_TX_MANAGE, &p));
    before = calls;
    idle();
    ck_assert(calls == before && calls < 900);
    ck_assert_ptr_nonnull(strstr(finish(), "Paused"));
    ck_assert_int_eq(vt_timers_next(h.box.state), 0);
    p.act = VT_MANAGE_RESUME;
    OK(submit(0, VT_TX_MANAGE, &p));
    ck_assert_str_eq(finish(), "");
    expect_rows(900, 10, 0);
    /* An upgrade during a pause migrates, and the pause lasts. */
    p.act = VT_MANAGE_PAUSE;
    OK(submit(0, VT_TX_MANAGE, &p));
    OK(upgrade(BOOK(VERSION(3), "", CONVERTER(3))));
    ck_assert_str_eq(finish(), "");
    expect_rows(900, 100, 0);
    ck_assert_uint_eq(run(""), VT_TX_RUN_REVERTED);
    harness_end();
}
END_TEST

START_TEST(a_stopped_migration_continues_at_its_row)
{
    static const char next[] = BOOK(VERSION(2), INDEX, CONVERTER(2));
    struct vt_tx_contract p = {.act = VT_CONTRACT_SEAL};

    begin(BOOK("", INDEX, ""), 700);
    p.contract = h.contracts[0];
    h.scripts[1] = "put ['sum',7]";
    OK(run("schedule [5000000,['run',1],100000]"));
    bad_key = 600;
    OK(upgrade(next));
    ck_assert(calls > 0 && calls < 600);
    ck_assert_str_eq(finish(), expand("[600]['Bad','','']"));
    ck_assert_uint_eq(run(""), VT_TX_RUN_REVERTED);
    ck_assert_ptr_nonnull(strstr(output(), "Migrating"));
    ck_assert_uint_eq(submit(0, VT_TX_CONTRACT, &p), VT_TX_MIGRATING);
    ck_assert_uint_eq(upgrade(BOOK(VERSION(3), INDEX, "")), VT_TX_MIGRATING);
    ck_assert_uint_eq(upgrade(BOOK(VERSION(2), INDEX, "")), VT_TX_MIGRATING);
    h.box.height += 5000000; /* The timer falls due, and is kept. */
    idle();
    idle();
    ck_assert_int_eq(vt_timers_next(h.box.state), 0);
    bad_key = -1;
    OK(upgrade(next));
    OK(upgrade(next)); /* It runs, and does not begin again. */
    ck_assert_str_eq(finish(), "");
    ck_assert_uint_eq(calls, 701);
    expect_rows(700, 10, 700);
    idle();
    OK(run("get ['sum']\nrange ['rows','by',null,null,null,null,true,1]"));
    EXPECT_ANSWERS("7\n[[699,7000,'ff010000008437303030008336393900']]\n");
    harness_end();
}
END_TEST

START_TEST(a_converter_reaches_only_what_is_ready)
{
    static const struct {
        uint32_t operation;
        const char *request, *error;
    } cases[] = {{OP_PUT, "['rows',2,1]", "Migrating"},
                 {3, "['rows',0]", "Migrating"},
                 {9, "[$1,'1',null]", "NotAllowed"},
                 {10, "[$A,['run',0]]", "NotAllowed"},
                 {12, "[1,['run',0],1]", "NotAllowed"}};

    begin(BOOK("", "", ""), 3);
    bad_key = 1;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        bad_operation = cases[i].operation;
        bad_request = cases[i].request;
        OK(upgrade(BOOK(VERSION(2), "", CONVERTER(2))));
        ck_assert_ptr_nonnull(strstr(finish(), cases[i].error));
    }
    harness_end();
}
END_TEST

START_TEST(indexes_are_built_deleted_and_collected_in_steps)
{
    struct vt_tx_manage retire = {.act = VT_MANAGE_RETIRE};
    struct vt_migration_task task;

    begin(BOOK("", "", ""), 300);
    OK(run("put ['rows',298,300]\nput ['rows',297,297]"));
    OK(upgrade(BOOK("", UNIQUE, "")));
    ck_assert_ptr_nonnull(strstr(finish(), expand("[297]['Duplicate'")));
    OK(upgrade(BOOK("", INDEX, "")));
    ck_assert_str_eq(finish(), "");
    expect_rows(300, 1, 300);
    OK(upgrade(BOOK("", "", "")));
    ck_assert_str_eq(finish(), "");
    expect_rows(300, 1, 0);
    OK(upgrade(BOOK("", INDEX, "")));
    retire.contract = h.contracts[0];
    OK(submit(0, VT_TX_MANAGE, &retire));
    idle();
    idle();
    expect_rows(0, 0, 0);
    ck_assert_int_eq(vt_migration_task_get(h.box.state, &h.contracts[0], 1,
                                           vt_view_str("rows.by"), &task),
                     VT_E_NOTFOUND);
    ck_assert_int_eq(vt_timers_next(h.box.state), 0);
    harness_end();
}
END_TEST

static uint64_t gas_of(uint32_t who)
{
    struct vt_amount balance;

    ck_assert_int_eq(vt_balance_get(h.box.state, &h.box.people[who],
                                    &vt_asset_gas, &balance),
                     VT_OK);
    return balance.lo;
}

START_TEST(the_owner_pays_for_the_steps)
{
    struct vt_contract_migration before;
    struct vt_contract_migration after;
    struct vt_tx_transfer funds = {.asset = vt_asset_gas,
                                   .amount = vt_amount_u64(1000000)};
    uint64_t balance;

    owner = 1; /* Account 0 proposes the blocks. */
    begin(BOOK("", "", ""), 900);
    funds.to = h.box.people[1];
    OK(submit(0, VT_TX_TRANSFER, &funds));
    OK(upgrade(BOOK(VERSION(2), "", CONVERTER(2))));
    ck_assert_int_eq(
        vt_contract_migration_get(h.box.state, &h.contracts[0], &before),
        VT_OK);
    balance = gas_of(1);
    h.box.rules->gas_price = balance / 100000;
    ck_assert_uint_gt(h.box.rules->gas_price, 0);
    ck_assert_ptr_nonnull(strstr(finish(), "InsufficientFunds"));
    ck_assert_int_eq(
        vt_contract_migration_get(h.box.state, &h.contracts[0], &after), VT_OK);
    ck_assert_uint_gt(after.rows, before.rows);
    ck_assert_uint_eq(balance - gas_of(1), (after.gas_used - before.gas_used) *
                                               h.box.rules->gas_price);
    h.box.rules->gas_price = 0;
    OK(upgrade(BOOK(VERSION(2), "", CONVERTER(2))));
    ck_assert_str_eq(finish(), "");
    expect_rows(900, 10, 0);
    owner = 0;
    harness_end();
}
END_TEST

int main(void)
{
    const TTest *const tests[] = {
        migrate_runs_only_when_it_is_asked_for,
        migrate_is_neither_repeated_nor_dropped_silently,
        only_null_deletes_a_row_and_deletions_are_counted,
        a_misnamed_converter_is_refused_with_its_right_name,
        rows_with_older_keys_are_skipped_and_counted,
        scans_pass_over_the_rows_that_a_migration_has_skipped,
        the_code_of_the_deployment_can_be_restored,
        a_stopped_migration_follows_a_new_order_of_the_storages,
        the_owners_pause_suspends_the_steps,
        a_stopped_migration_continues_at_its_row,
        a_converter_reaches_only_what_is_ready,
        indexes_are_built_deleted_and_collected_in_steps,
        the_owner_pays_for_the_steps};
    Suite *suite = suite_create("contract data");

    VT_SUITE_ADD(suite, "data", tests);
    return vt_suite_run(suite);
}
