/* SPDX-License-Identifier: Apache-2.0
 *
 * check_ranges.c - ranges, loops and indexes.
 */
#include "modules/contracts/tests/book.h"

#include <stdlib.h>

static uint64_t random_state;

static long draw(long count)
{
    random_state = random_state * 6364136223846793005u + 1442695040888963407u;
    return (long)((random_state >> 33) % (uint64_t)count);
}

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

int main(void)
{
    const TTest *const tests[] = {
        ranges_agree_with_a_sorted_list,
        a_cursor_cannot_leave_its_range,
        loops_agree_with_a_model_while_rows_move,
        a_loop_knows_its_inner_calls_but_no_earlier_call,
        a_duplicate_changes_nothing,
        version_2_knows_none_of_it};
    Suite *suite = suite_create("contract ranges");

    VT_SUITE_ADD(suite, "ranges", tests);
    return vt_suite_run(suite);
}
