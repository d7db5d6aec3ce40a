/* SPDX-License-Identifier: Apache-2.0
 *
 * check_data.c - ranges, indexes and migrations in steps.
 */
#include "ledger/index.h"
#include "ledger/timer.h"
#include "modules/contracts/tests/harness.h"

#include <ctype.h>
#include <stdlib.h>

#define RUN "{'name':'run','params':[{'name':'s','type':'int32'}]}"
#define CONVERTER(version)                                                     \
    ",{'name':'migrate_rows_v" #version                                        \
    "','internal':true,'returns':'int?','params':[{'name':'k','type':'int'},{" \
    "'name':'old','type':'int'}]}"
#define MIGRATE ",{'name':'migrate'}"
#define BOOK(top, indexes, methods)                                            \
    "{'name':'B'," top                                                         \
    "'storage':[{'name':'rows','key':['int'],'value':'int'" indexes            \
    "},{'name':'sum','value':'int'}],'methods':[" RUN methods "]}"
#define VERSION(number) "'data_version':" #number ","
#define INDEX ",'indexes':[{'name':'by'}]"
#define UNIQUE ",'indexes':[{'name':'by','unique':true}]"
#define OK(call) ck_assert_uint_eq(call, VT_TX_DONE)

enum { OP_RETURN = 1, OP_FAIL = 2, OP_PUT = 4, OP_RANGE = 19, KEYS = 1500 };

static long bad_key = -1;
static const char *bad_request; /* NULL fails the converter */
static uint32_t bad_operation, calls, owner;
static uint64_t random_state;

static long draw(long count)
{
    random_state = random_state * 6364136223846793005u + 1442695040888963407u;
    return (long)((random_state >> 33) % (uint64_t)count);
}

/* Returns the answer, which lasts until the next request. */
static const char *ask(const struct vt_vm_host *host, struct vt_vm_frame *frame,
                       uint32_t operation, const char *request)
{
    struct vt_view answer = {NULL, 0};
    uint32_t verdict;

    (void)host->request(frame, operation, vt_view_str(expand(request)),
                        &verdict, &answer);
    vt_buf_clear(&h.answers);
    (void)vt_buf_put(&h.answers, answer.ptr, answer.len);
    return vt_buf_text(&h.answers);
}

/* It multiplies by 10, and so shows every repetition. */
static void convert(const struct vt_vm_host *host, struct vt_vm_frame *frame)
{
    const char *comma = memchr(frame->input.ptr, ',', frame->input.len);
    char text[200];
    char *rest;
    long key;

    calls++;
    if (comma == NULL) { /* migrate */
        return;
    }
    key = strtol(comma + 1, &rest, 10);
    if (key == bad_key) {
        (void)snprintf(text, sizeof text, "%s",
                       bad_request == NULL
                           ? "['Bad','','']"
                           : ask(host, frame, bad_operation, bad_request));
        (void)ask(host, frame, OP_FAIL, text);
        return;
    }
    (void)snprintf(text, sizeof text, "[%ld]", 10 * strtol(rest + 1, NULL, 10));
    (void)ask(host, frame, OP_RETURN, text);
}

static uint32_t install(enum vt_invoke_act act, const char *interface)
{
    const struct vt_hash code = upload_package(interface, "code");

    h.scripts[0] = NULL; /* `migrate` would run it. */
    return invoke(owner, act, 0, &code, "");
}

static uint32_t upgrade(const char *interface)
{
    return install(VT_INVOKE_UPGRADE, interface);
}

/* Row k has the value k + 1. A step has gas for about 250 rows. */
static void begin(const char *interface, uint32_t rows)
{
    harness_begin();
    h.box.rules->version = 3;
    h.box.rules->block_gas = h.box.gas_limit;
    h.raw = convert;
    bad_key = -1;
    bad_request = NULL;
    OK(install(VT_INVOKE_DEPLOY, interface));
    for (uint32_t first = 0; first < rows; first += 100) {
        struct vt_buf script = VT_BUF_INIT(4000);

        for (uint32_t k = first; k < first + 100 && k < rows; k++) {
            (void)vt_buf_printf(&script, "put ['rows',%u,%u]\n", k, k + 1);
        }
        OK(run(vt_buf_text(&script)));
        vt_buf_fini(&script);
    }
    calls = 0;
}

/* Returns the error of a migration that has stopped, or "". */
static const char *finish(void)
{
    static char text[400];
    struct vt_contract_migration m;

    while (vt_contract_migration_get(h.box.state, &h.contracts[0], &m) ==
               VT_OK &&
           m.error.len == 0) {
        ck_assert_int_ne(vt_timers_next(h.box.state), 0);
        idle();
    }
    (void)snprintf(text, sizeof text, "%.*s%.*s", (int)m.row.len,
                   m.row.len == 0 ? "" : (const char *)m.row.ptr,
                   (int)m.error.len,
                   m.error.len == 0 ? "" : (const char *)m.error.ptr);
    return text;
}

/* Counts the entries whose keys start so, and adds their values to *sum. */
static uint32_t count_entries(const char *start, long *sum)
{
    static const uint8_t seed[16];
    struct vt_ledger_store store;
    struct vt_view value;
    struct vt_scan scan;
    uint32_t count = 0;

    vt_store_init(&store, h.box.state, seed);
    vt_storage_seek(&h.contracts[0], vt_view_str(start),
                    VT_ADDRESS_LEN + strlen(start), &scan);
    for (; vt_storage_next(&store, &scan, &value); count++) {
        char text[24];

        (void)snprintf(text, sizeof text, "%.*s", (int)value.len, value.ptr);
        *sum += strtol(text, NULL, 10);
    }
    vt_store_fini(&store);
    return count;
}

static void expect_rows(uint32_t rows, long factor, uint32_t indexed)
{
    long sum = 0;
    long ones = 0;

    ck_assert_uint_eq(count_entries("rows.", &ones), indexed);
    ck_assert_uint_eq(count_entries("rows", &sum), rows + indexed);
    ck_assert_int_eq(sum - ones, factor * rows * (rows + 1) / 2);
}

/* ---- ranges and indexes -------------------------------------------------- */

static long model[KEYS]; /* 0 is absent */

static void write_at_random(const struct vt_vm_host *host,
                            struct vt_vm_frame *frame)
{
    const long start = draw(KEYS);
    const int deletes =
        draw(3) == 0; /* A run of deletions removes whole pages. */

    for (long i = 0; i < 150; i++) {
        const long key = deletes ? (start + i) % KEYS : draw(KEYS);
        char text[64];

        model[key] = deletes ? 0 : 1 + draw(40);
        (void)snprintf(text, sizeof text,
                       deletes ? "['rows',%ld,null]" : "['rows',%ld,%ld]",
                       key - KEYS / 2, model[key]);
        ck_assert_str_eq(ask(host, frame, OP_PUT, text), "null");
    }
}

struct query {
    int by_index, is_reverse;
    long from, to;
};

static void list_model(const struct query *q, struct vt_buf *out)
{
    const long count = q->by_index ? 41 * KEYS : KEYS;

    for (long n = 0; n < count; n++) {
        const long at = q->is_reverse ? count - 1 - n : n;
        const long key = at % KEYS;
        const long part = q->by_index ? at / KEYS : key - KEYS / 2;

        if (model[key] != 0 && (!q->by_index || model[key] == part) &&
            part >= q->from && part < q->to) {
            (void)vt_buf_printf(out, "[%ld,%ld,", key - KEYS / 2, model[key]);
        }
    }
}

static void read_at_random(const struct vt_vm_host *host,
                           struct vt_vm_frame *frame)
{
    struct query q = {.by_index = draw(2) == 0, .is_reverse = draw(2) == 0};
    struct vt_buf wanted = VT_BUF_INIT(1u << 20);
    struct vt_buf got = VT_BUF_INIT(1u << 20);
    char cursor[80] = "null";
    const char *row;

    q.from = q.by_index ? draw(42) : draw(KEYS + 200) - KEYS / 2 - 100;
    q.to = q.from + (q.by_index ? draw(9) - 1 : draw(400) - 20);
    do {
        char text[200];

        (void)snprintf(text, sizeof text,
                       "['rows',%s,null,[%ld],[%ld],%s,%s,%ld]",
                       q.by_index ? "'by'" : "null", q.from, q.to, cursor,
                       q.is_reverse ? "true" : "false", 1 + draw(60));
        row = strchr(ask(host, frame, OP_RANGE, text) + 1, '[');
        for (const char *at = row; at != NULL; at = strchr(at + 1, '[')) {
            const char *quote = strchr(at, '"');

            (void)vt_buf_put(&got, at, (size_t)(quote - at));
            (void)snprintf(cursor, sizeof cursor, "%.*s",
                           (int)strcspn(quote, "]"), quote);
        }
    } while (row != NULL);
    list_model(&q, &wanted);
    ck_assert(vt_view_eq(vt_buf_view(&got), vt_buf_view(&wanted)));
    vt_buf_fini(&wanted);
    vt_buf_fini(&got);
}

START_TEST(ranges_agree_with_a_sorted_list)
{
    begin(BOOK("", INDEX, ""), 0);
    random_state = 1;
    for (uint32_t round = 0; round < 90; round++) {
        h.raw = round < 12 || round % 6 == 0 ? write_at_random : read_at_random;
        OK(run(NULL));
    }
    harness_end();
}
END_TEST

START_TEST(a_cursor_cannot_leave_its_range)
{
    begin(BOOK("", "", ""), 5);
    OK(run("range ['rows',null,null,[2],[3],'813000',false,9]\n"
           "range ['rows',null,null,[2],[3],'813000',true,9]\n"
           "range ['rows',null,null,[2],[3],'ff',false,9]\n"
           "range ['rows',null,[2],null,null,'ff',true,9]\n"
           "range ['rows',null,[2],[1],null,null,true,9]\n"
           "range ['rows','by',null,null,null,null,true,9]"));
    EXPECT_ANSWERS("[[2,3,'813200']]\n[]\n[]\n[[2,3,'813200']]\n"
                   "!['TypeError','a key of rows has 1 parts, but got 2','']\n"
                   "!['TypeError','expected the name of an index, but got "
                   "\\'by\\'','']\n");
    harness_end();
}
END_TEST

/* A loop over the index that reads ahead, as an SDK does. */
struct loop {
    char cursor[80];
    int is_reverse;
};

/* Returns the key of the next row, or -1 at the end. */
static long advance(const struct vt_vm_host *host, struct vt_vm_frame *frame,
                    struct loop *loop)
{
    const char *quote;
    const char *row;
    char text[200];

    (void)snprintf(text, sizeof text, "['rows','by',null,null,null,%s,%s,3]",
                   loop->cursor, loop->is_reverse ? "true" : "false");
    row = ask(host, frame, OP_RANGE, text);
    if (strcmp(row, "[]") == 0) {
        return -1;
    }
    ck_assert_msg(row[1] == '[', "%s", row);
    quote = strchr(row, '"');
    (void)snprintf(loop->cursor, sizeof loop->cursor, "%.*s",
                   (int)strcspn(quote, "]"), quote);
    return strtol(row + 2, NULL, 10);
}

enum { LOOP_ROWS = 12 };

/* What one loop must do, by the places of the rows in its direction. */
struct expectation {
    struct loop loop;
    long start, cursor; /* 0 before the first row */
    int has_passed[LOOP_ROWS];
};

static long place_of(const struct expectation *e, long key)
{
    const long place = model[key] * LOOP_ROWS + key;

    return e->loop.is_reverse ? 1000 - place : place;
}

/* Returns the key that the loop has visited. */
static long expect_next(const struct vt_vm_host *host,
                        struct vt_vm_frame *frame, struct expectation *e)
{
    long next = -1;

    for (long key = 0; key < LOOP_ROWS; key++) {
        if (model[key] != 0 && !e->has_passed[key] &&
            place_of(e, key) > e->cursor &&
            (next < 0 || place_of(e, key) < place_of(e, next))) {
            next = key;
        }
    }
    ck_assert_int_eq(advance(host, frame, &e->loop), next);
    if (next >= 0) {
        e->cursor = place_of(e, next);
        e->start = e->start == 0 ? e->cursor : e->start;
    }
    return next;
}

/* Moves or deletes the row, under the eyes of both loops. */
static void move_at_random(const struct vt_vm_host *host,
                           struct vt_vm_frame *frame, long key,
                           struct expectation loops[2])
{
    char text[64];

    for (struct expectation *e = loops; e < loops + 2; e++) {
        e->has_passed[key] |= model[key] != 0 && place_of(e, key) >= e->start &&
                              place_of(e, key) <= e->cursor;
    }
    model[key] = draw(30);
    (void)snprintf(text, sizeof text,
                   model[key] == 0 ? "['rows',%ld,null]" : "['rows',%ld,%ld]",
                   key, model[key]);
    ck_assert_str_eq(ask(host, frame, OP_PUT, text), "null");
}

static void loop_at_random(const struct vt_vm_host *host,
                           struct vt_vm_frame *frame)
{
    struct expectation loops[2] = {{.loop = {"null", 0}},
                                   {.loop = {"null", 1}}};

    for (uint32_t turn = 0; turn < 60; turn++) {
        const long which = draw(2);
        const long key = expect_next(host, frame, &loops[which]);

        if (key < 0) {
            loops[which] = (struct expectation){.loop = {"null", draw(2) == 0}};
            continue;
        }
        move_at_random(host, frame, draw(3) == 0 ? draw(LOOP_ROWS) : key,
                       loops);
        if (draw(8) == 0) { /* Both go on from one cursor. */
            loops[!which] = loops[which];
        }
    }
}

START_TEST(loops_agree_with_a_model_while_rows_move)
{
    begin(BOOK("", INDEX, ""), 0);
    memset(model, 0, sizeof model);
    OK(run("put ['rows',0,1]\nput ['rows',1,2]\nput ['rows',2,3]"));
    model[0] = 1;
    model[1] = 2;
    model[2] = 3;
    random_state = 1;
    h.raw = loop_at_random;
    for (uint32_t round = 0; round < 30; round++) {
        OK(run(NULL));
    }
    harness_end();
}
END_TEST

#define MOVE                                                                   \
    ",{'name':'move','reentrant':true,'params':[{'name':'s','type':'int32'}]}"
#define BY_FROM(cursor)                                                        \
    "range ['rows','by',null,null,null," cursor ",false,1]\n"
#define FIRST_CURSOR "'ff01000000813100813000'"

START_TEST(a_loop_knows_its_inner_calls_but_no_earlier_call)
{
    begin(BOOK("", INDEX, MOVE), 1);
    h.scripts[1] = "put ['rows',0,5]";
    h.scripts[2] = "put ['rows',1,1]\nput ['rows',1,7]\nfail ['No','','']";
    OK(run(BY_FROM("null") "call [$A,['move',1]]\n" BY_FROM(FIRST_CURSOR)));
    EXPECT_ANSWERS("[[0,1," FIRST_CURSOR "]]\nnull\nnull\n[]\n");
    OK(run(BY_FROM(FIRST_CURSOR)));
    EXPECT_ANSWERS("[[0,5,'ff01000000813500813000']]\n");

    /* Row 1 lies behind the cursor only in the call that fails. */
    OK(run("put ['rows',0,1]\nput ['rows',1,3]\nput ['rows',2,2]"));
    OK(run("range ['rows','by',null,null,null,null,false,2]\n"
           "call [$A,['move',2]]\n" BY_FROM("'ff01000000813200813200'")));
    EXPECT_ANSWERS("[[0,1," FIRST_CURSOR "],[2,2,'ff01000000813200813200']]\n"
                   "null\nnull\n!['No','','']\n"
                   "[[1,3,'ff02000000813300813100']]\n");
    harness_end();
}
END_TEST

START_TEST(a_duplicate_changes_nothing)
{
    begin(
        BOOK("", ",'indexes':[{'name':'any'},{'name':'by','unique':true}]", ""),
        3);
    OK(run("put ['rows',0,2]\nput ['rows',1,2]"));
    EXPECT_ANSWERS("!['Duplicate','index rows.by: another row has the same "
                   "fields','']\nnull\n");
    expect_rows(3, 1, 6);
    harness_end();
}
END_TEST

START_TEST(version_2_knows_none_of_it)
{
    harness_begin();
    ck_assert_uint_eq(install(VT_INVOKE_DEPLOY, BOOK("", INDEX, "")),
                      VT_TX_BAD_CODE);
    EXPECT_OUTPUT("['BadCode','interface: storage: expected only known keys, "
                  "each once, but got \\'indexes\\'','']");
    ck_assert_uint_eq(install(VT_INVOKE_DEPLOY, BOOK(VERSION(1), "", "")),
                      VT_TX_BAD_CODE);
    OK(install(VT_INVOKE_DEPLOY, BOOK("", "", "")));
    ck_assert_uint_eq(run("range ['rows',null,null,null,null,null,true,9]"),
                      VT_TX_RUN_FAILED);
    EXPECT_OUTPUT("['Trap','the operation is unknown, or the contract has no "
                  "interface','']");
    OK(upgrade(BOOK("", "", MIGRATE)));
    OK(upgrade(BOOK("", "", MIGRATE)));
    h.box.rules->version = 3;
    ck_assert_uint_eq(upgrade(BOOK("", "", MIGRATE)), VT_TX_BAD_MIGRATION);
    harness_end();
}
END_TEST

/* ---- migrations ---------------------------------------------------------- */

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
        ranges_agree_with_a_sorted_list,
        a_cursor_cannot_leave_its_range,
        loops_agree_with_a_model_while_rows_move,
        a_loop_knows_its_inner_calls_but_no_earlier_call,
        a_duplicate_changes_nothing,
        version_2_knows_none_of_it,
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
