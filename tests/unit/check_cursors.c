/* SPDX-License-Identifier: Apache-2.0
 *
 * check_cursors.c - events of transactions, and subscribers whose place a node
 * remembers.
 */
#include "api/cursors.h"
#include "base/status.h"
#include "support/event_reader.h"
#include "support/rpc_probe.h"

#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#define SHOP "chain=main&types=final,transaction&cursor=shop"

static struct reader r;

static void join(const char *query, const char *more)
{
    ck_assert_int_eq(reader_open(&r, solo_endpoint(rpc_node), query, more),
                     200);
}

/* These events and no more. */
static void hears(const char *ids)
{
    for (int i = 0; i < 200 && strlen(r.ids) < strlen(ids); i++) {
        (void)reader_listen(&r, 20);
    }
    (void)reader_listen(&r, 50);
    ck_assert_str_eq(r.ids, ids);
}

/* Transactions, each in a block of its own. */
static void pay(uint64_t count)
{
    char params[160];
    uint64_t nonce;

    (void)snprintf(params, sizeof params,
                   "{\"chain\":\"main\",\"address\":\"%s\"}",
                   solo_address(rpc_node, 0));
    rpc_good("account.get", params);
    nonce = rpc_number("next_nonce");
    for (uint64_t i = 0; i < count; i++) {
        rpc_submit_final(rpc_transfer(nonce + i, 1));
    }
}

static void ack(const char *event)
{
    char params[160];

    (void)snprintf(params, sizeof params,
                   "{\"chain\":\"main\",\"cursor\":\"shop\",\"event\":\"%s\"}",
                   event);
    rpc_good("events.ack", params);
}

/* ---- transactions -------------------------------------------------------- */

START_TEST(a_transaction_is_an_event_before_its_block)
{
    pay(1);
    solo_blocks(rpc_node, 1);
    join("chain=main&types=final,transaction&from=1", "");
    hears("1.1 1 2 ");
    pay(1);
    hears("1.1 1 2 3.1 3 ");
    reader_close(&r);
    join("chain=main&types=transaction&from=0&proof=true", "");
    hears("1.1 3.1 ");
    ck_assert_ptr_nonnull(strstr(r.text, "\"topic\":\"transaction\""));
    ck_assert_ptr_nonnull(strstr(r.text, "\"code\":\"done\""));
    reader_close(&r);
    join("chain=main&types=participant&from=0", "");
    hears("");
    reader_close(&r);
    join("chain=main&types=final,transaction", "Last-Event-ID: 1.1\r\n");
    hears("1 2 3.1 3 ");
    reader_close(&r);
}
END_TEST

/* ---- cursors ------------------------------------------------------------- */

START_TEST(a_cursor_goes_on_behind_what_was_acknowledged)
{
    pay(3);
    join(SHOP "&from=1", "");
    hears("1.1 1 2.1 2 3.1 3 ");
    reader_close(&r);
    join(SHOP "&from=3", ""); /* nothing was: from is for new ones */
    hears("1.1 1 2.1 2 3.1 3 ");
    ack("2.1");
    ack("1"); /* never back */
    ck_assert_str_eq(rpc_field("event"), "2.1");
    reader_close(&r);
    join(SHOP, "");
    hears("2 3.1 3 ");
    reader_close(&r);
    join(SHOP, "Last-Event-ID: 3.1\r\n"); /* as good as a word */
    hears("3 ");
    reader_close(&r);
    join(SHOP, "");
    hears("3 ");
    reader_close(&r);
}
END_TEST

START_TEST(one_subscriber_has_a_cursor)
{
    struct reader first;

    join(SHOP, "");
    first = r;
    first.sse.ctx = &first;
    join(SHOP, "");
    ck_assert_int_eq(reader_listen(&first, 2000), 0);
    ck_assert_uint_eq(first.evicted, 1);
    ck_assert_ptr_nonnull(strstr(first.text, "another subscriber"));
    solo_blocks(rpc_node, 1);
    hears("1 ");
    reader_close(&first);
    rpc_good("events.forget", "{\"chain\":\"main\",\"cursor\":\"shop\"}");
    ck_assert_int_eq(reader_listen(&r, 2000), 0);
    ck_assert_ptr_nonnull(strstr(r.text, "deleted"));
    reader_close(&r);
    rpc_bad("events.forget", "{\"chain\":\"main\",\"cursor\":\"shop\"}",
            -32001);
    rpc_good("events.cursors", "{\"chain\":\"main\"}");
    ck_assert_uint_eq(vt_json_count(rpc_result), 0);
}
END_TEST

START_TEST(what_cannot_be_acknowledged_is_refused)
{
    join(SHOP, "");
    rpc_bad("events.ack",
            "{\"chain\":\"main\",\"cursor\":\"shop\",\"event\":\"99\"}",
            -32001);
    rpc_bad("events.ack",
            "{\"chain\":\"main\",\"cursor\":\"shop\",\"event\":\"1.\"}",
            -32602);
    rpc_bad("events.ack",
            "{\"chain\":\"main\",\"cursor\":\"ship\",\"event\":\"0\"}", -32001);
    reader_close(&r);
}
END_TEST

/* ---- other histories ----------------------------------------------------- */

#define OTHER_BLOCK                                                            \
    "abababababababababababababababababababababababababababababababab"

/* Writes the text with the id of that block after it. */
static const char *with_block(const char *text, unsigned height,
                              const char *end)
{
    static char out[200];
    char params[64];

    (void)snprintf(params, sizeof params, "{\"chain\":\"main\",\"height\":%u}",
                   height);
    rpc_good("block.get", params);
    (void)snprintf(out, sizeof out, "%s%s%s", text, rpc_field("id"), end);
    return out;
}

static void is_refused(const char *query, const char *more, int status)
{
    ck_assert_int_eq(reader_open(&r, solo_endpoint(rpc_node), query, more),
                     status);
    reader_close(&r);
}

START_TEST(a_stream_resumes_only_on_its_own_history)
{
    static const char query[] = "chain=main&types=final,transaction";

    pay(2);
    join(query, with_block("Last-Event-ID: 2.1@", 2, "\r\n"));
    hears("2 ");
    ck_assert_ptr_nonnull(strstr(r.text, with_block("\"block\":\"", 2, "")));
    reader_close(&r);
    join(query,
         with_block("Last-Event-ID: 1\r\nLast-Event-Block: ", 1, "\r\n"));
    hears("2.1 2 ");
    reader_close(&r);
    is_refused(query, with_block("Last-Event-ID: 2@", 1, "\r\n"), 409);
    is_refused(query, "Last-Event-ID: 1.1@" OTHER_BLOCK "\r\n", 409);
    is_refused(query,
               "Last-Event-ID: 1\r\nLast-Event-Block: " OTHER_BLOCK "\r\n",
               409);
    is_refused(query, "Last-Event-ID: 1@abab\r\n", 400);
    is_refused(query, "Last-Event-ID: @" OTHER_BLOCK "\r\n", 400);
    is_refused(query, "Last-Event-Block: " OTHER_BLOCK "\r\n", 400);
    is_refused("chain=main&ids=long", "", 400);
}
END_TEST

START_TEST(ids_name_their_block_on_request)
{
    pay(1);
    join("chain=main&types=transaction&from=1&ids=block", "");
    for (int i = 0; i < 200 && r.ids[0] == '\0'; i++) {
        (void)reader_listen(&r, 20);
    }
    ck_assert_int_eq(strncmp(r.ids, with_block("1.1@", 1, ""), VT_SSE_NAME_MAX),
                     0);
    reader_close(&r);
}
END_TEST

START_TEST(a_position_ahead_is_checked_when_the_chain_gets_there)
{
    join("chain=main", "Last-Event-ID: 2@" OTHER_BLOCK "\r\n");
    solo_blocks(rpc_node, 3);
    ck_assert_int_eq(reader_listen(&r, 20000), 0);
    ck_assert_uint_eq(r.count, 0);
    ck_assert_ptr_nonnull(strstr(r.text, "\"other_id\":\"" OTHER_BLOCK));
    ck_assert_ptr_nonnull(strstr(r.text, with_block("\"id\":\"", 2, "")));
    reader_close(&r);
}
END_TEST

START_TEST(another_history_does_not_move_a_cursor)
{
    pay(2);
    join(SHOP "&from=1", "");
    reader_close(&r);
    is_refused(SHOP, "Last-Event-ID: 2@" OTHER_BLOCK "\r\n", 409);
    rpc_bad("events.ack",
            "{\"chain\":\"main\",\"cursor\":\"shop\",\"event\":\"2@" OTHER_BLOCK
            "\"}",
            -32008);
    ck_assert_str_eq(rpc_error("data.fork.other_id"), OTHER_BLOCK);
    ack(with_block("1@", 1, ""));
    join(SHOP, "");
    hears("2.1 2 ");
    reader_close(&r);
}
END_TEST

START_TEST(a_cursor_can_be_rewound)
{
    pay(2);
    join(SHOP "&from=1", "");
    hears("1.1 1 2.1 2 ");
    ack("2");
    rpc_bad("events.seek",
            "{\"chain\":\"main\",\"cursor\":\"shop\",\"height\":4}", -32001);
    rpc_good("events.seek",
             "{\"chain\":\"main\",\"cursor\":\"shop\",\"height\":2}");
    ck_assert_int_eq(reader_listen(&r, 20000), 0);
    reader_close(&r);
    ack("2"); /* It comes late, as does the id of the reconnection. */
    ck_assert_str_eq(rpc_field("event"), "1");
    join(SHOP, "Last-Event-ID: 2@" OTHER_BLOCK "\r\n");
    hears("2.1 2 ");
    reader_close(&r);
    join(SHOP, "Last-Event-ID: 2.1\r\n");
    hears("2 ");
    reader_close(&r);
    ack("2");
    ck_assert_str_eq(rpc_field("event"), "2");
}
END_TEST

/* ---- their file ---------------------------------------------------------- */

START_TEST(a_torn_write_leaves_the_place_before)
{
    static const struct vt_hash chain = {{7}};
    const struct vt_place places[] = {{1, 0}, {2, 5}, {9, 0}};
    char path[] = "/tmp/vt-cursors-XXXXXX";
    struct vt_cursors *cursors = NULL;
    struct vt_cursor *cursor = NULL;
    int fd = mkstemp(path);

    ck_assert_int_eq(vt_cursors_open(path, &cursors, NULL), VT_OK);
    ck_assert_int_eq(vt_cursors_add(cursors, &chain, "a", &places[0], &cursor),
                     VT_OK);
    ck_assert_int_eq(vt_cursors_move(cursors, cursor, &places[1]), VT_OK);
    ck_assert_int_eq(vt_cursors_move(cursors, cursor, &places[2]), VT_OK);
    vt_cursors_close(cursors);
    ck_assert_int_eq(vt_cursors_open(path, &cursors, NULL), VT_OK);
    cursor = vt_cursors_find(cursors, &chain, "a");
    ck_assert_ptr_nonnull(cursor);
    ck_assert_int_eq(vt_place_cmp(&cursor->at, &places[2]), 0);
    vt_cursors_close(cursors);
    /* the third write went where the first was */
    ck_assert_int_eq(pwrite(fd, "torn", 4, 256 + 8), 4);
    ck_assert_int_eq(vt_cursors_open(path, &cursors, NULL), VT_OK);
    cursor = vt_cursors_find(cursors, &chain, "a");
    ck_assert_ptr_nonnull(cursor);
    ck_assert_int_eq(vt_place_cmp(&cursor->at, &places[1]), 0);
    vt_cursors_close(cursors);
    (void)close(fd);
    (void)unlink(path);
}
END_TEST

START_TEST(a_cursor_keeps_its_block_unless_release_0_2_0_writes_it)
{
    static const struct vt_hash chain = {{7}};
    static const struct vt_seen seen = {8, {{9}}, 1};
    static const uint8_t zeros[76];
    const struct vt_place place = {9, 0};
    char path[] = "/tmp/vt-cursors-XXXXXX";
    struct vt_cursors *cursors = NULL;
    struct vt_cursor *cursor = NULL;
    int fd = mkstemp(path);

    ck_assert_int_eq(vt_cursors_open(path, &cursors, NULL), VT_OK);
    ck_assert_int_eq(vt_cursors_add(cursors, &chain, "a", &place, &cursor),
                     VT_OK);
    cursor->is_sought = 1;
    ck_assert_int_eq(vt_cursors_set(cursors, cursor, &place, &seen), VT_OK);
    for (int is_old = 0; is_old <= 1; is_old++) {
        vt_cursors_close(cursors);
        ck_assert_int_eq(vt_cursors_open(path, &cursors, NULL), VT_OK);
        cursor = vt_cursors_find(cursors, &chain, "a");
        ck_assert_ptr_nonnull(cursor);
        ck_assert_int_eq(vt_place_cmp(&cursor->at, &place), 0);
        ck_assert_uint_eq(cursor->seen.height, is_old ? 0 : 8);
        ck_assert_int_eq(vt_hash_eq(&cursor->seen.id, &seen.id), !is_old);
        ck_assert(!cursor->seen.is_checked);
        ck_assert_int_eq(cursor->is_sought, !is_old);
        ck_assert_int_eq(pwrite(fd, zeros, sizeof zeros, 180), sizeof zeros);
    }
    vt_cursors_close(cursors);
    (void)close(fd);
    (void)unlink(path);
}
END_TEST

int main(void)
{
    const TTest *const tests[] = {
        a_transaction_is_an_event_before_its_block,
        a_cursor_goes_on_behind_what_was_acknowledged,
        one_subscriber_has_a_cursor,
        what_cannot_be_acknowledged_is_refused,
        a_stream_resumes_only_on_its_own_history,
        ids_name_their_block_on_request,
        a_position_ahead_is_checked_when_the_chain_gets_there,
        another_history_does_not_move_a_cursor,
        a_cursor_can_be_rewound};
    const TTest *const file[] = {
        a_torn_write_leaves_the_place_before,
        a_cursor_keeps_its_block_unless_release_0_2_0_writes_it};
    Suite *suite = suite_create("api cursors");

    RPC_SUITE_ADD(suite, "cursors", tests);
    VT_SUITE_ADD(suite, "file", file);
    return vt_suite_run(suite);
}
