/* SPDX-License-Identifier: Apache-2.0
 *
 * check_gate.c - time and room: slow clients, many clients, clients that do
 * not read; connections that are kept, closed and left.
 */
#include "unit/suite.h"

#include "base/alloc.h"
#include "base/rng.h"
#include "base/status.h"
#include "support/http_probe.h"

#include <errno.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#define ECHO "GET /echo HTTP/1.1\r\nHost: localhost\r\n\r\n"
#define CHUNKED                                                                \
    "POST /echo HTTP/1.1\r\nHost: localhost\r\nTransfer-Encoding: chunked\r\n"
#define AS_EVENT_SOURCE "Host: localhost\r\nAccept: text/event-stream\r\n\r\n"
#define DRIPS 50

static struct probe_server *server;
static char out[16384];

static void set_up(void)
{
    struct probe_args args = {.listen = NULL};

    server = probe_start(&args);
}

static void tear_down(void)
{
    probe_stop(server);
}

static int client(void)
{
    return probe_connect(probe_endpoint(server));
}

static int ask(int fd, const char *request)
{
    probe_send_text(fd, request);
    return probe_answer(fd, out, sizeof out, 3000);
}

/* ---- deadlines ----------------------------------------------------------- */

START_TEST(a_head_that_drips_is_cut_at_the_deadline)
{
    static const char head[] = ECHO;
    uint64_t start = probe_now_ms();
    int fd = client();
    int status = -1;

    /* The answer must come while bytes still arrive. */
    for (size_t i = 0; i < sizeof head - 2 && status == -1; i++) {
        probe_send(fd, head + i, 1);
        status = probe_answer(fd, out, sizeof out, 50);
    }
    ck_assert_int_eq(status, 408);
    ck_assert_uint_ge(probe_now_ms() - start, 250);
    ck_assert(probe_closed(fd, 2000));
    ck_assert_uint_eq(probe_calls(server), 0);
    (void)close(fd);
}
END_TEST

START_TEST(the_deadline_holds_for_the_second_request_too)
{
    int fd = client();

    ck_assert_int_eq(ask(fd, ECHO), 200);
    ck_assert_int_eq(ask(fd, "GET /echo HT"), 408);
    ck_assert(probe_closed(fd, 2000));
    (void)close(fd);
}
END_TEST

START_TEST(a_client_that_says_nothing_is_let_go)
{
    int fd = client();

    ck_assert_int_eq(probe_answer(fd, out, sizeof out, 2000), 0);
    ck_assert_str_eq(out, "");
    (void)close(fd);
}
END_TEST

START_TEST(a_body_has_a_deadline)
{
    int fd = client();

    ck_assert_int_eq(ask(fd, "POST /echo HTTP/1.1\r\nHost: localhost\r\n"
                             "Content-Length: 10\r\n\r\nhello"),
                     408);
    ck_assert(probe_closed(fd, 2000));
    (void)close(fd);
}
END_TEST

START_TEST(fifty_drips_do_not_delay_an_honest_client)
{
    struct probe_args args = {.clients_max = 100, .head_deadline_ms = 600000};
    struct probe_server *patient = probe_start(&args);
    int fds[DRIPS];
    int fd;

    for (int i = 0; i < DRIPS; i++) {
        fds[i] = probe_connect(probe_endpoint(patient));
        probe_send_text(fds[i], "GET /echo HTTP/1.1\r\nX-Drip: ");
    }
    fd = probe_connect(probe_endpoint(patient));
    for (int round = 0; round < 40; round++) {
        for (int i = 0; i < DRIPS; i++) {
            probe_send_text(fds[i], "x");
        }
        ck_assert_int_eq(ask(fd, ECHO), 200);
    }
    (void)close(fd);
    /* Each slow request was still pending during all of those answers. */
    for (int i = 0; i < DRIPS; i++) {
        ck_assert_int_eq(ask(fds[i], "\r\nHost: localhost\r\n\r\n"), 200);
        (void)close(fds[i]);
    }
    probe_stop(patient);
}
END_TEST

/* ---- room ---------------------------------------------------------------- */

static void start_stream(int fd)
{
    probe_send_text(fd, "GET /stream?n=0 HTTP/1.1\r\nHost: localhost\r\n\r\n");
    ck_assert_int_gt(recv(fd, out, sizeof out, 0), 0);
}

START_TEST(one_client_too_many_is_told_so)
{
    struct probe_args args = {.clients_max = 2, .head_deadline_ms = 600000};
    struct probe_server *small = probe_start(&args);
    int one = probe_connect(probe_endpoint(small));
    int two = probe_connect(probe_endpoint(small));
    int three;

    start_stream(one);
    start_stream(two);
    three = probe_connect(probe_endpoint(small));
    ck_assert_int_eq(probe_answer(three, out, sizeof out, 2000), 503);
    ck_assert_ptr_nonnull(strstr(out, "Retry-After: 1\r\n"));
    ck_assert(probe_closed(three, 3000));
    (void)close(three);
    three = probe_connect(probe_endpoint(small));
    ck_assert_int_eq(ask(three, "GET /echo HTTP/1.1\r\n" AS_EVENT_SOURCE), 503);
    (void)close(three);
    three = probe_connect(probe_endpoint(small));
    ck_assert_int_eq(ask(three, "GET /events HTTP/1.1\r\n" AS_EVENT_SOURCE),
                     200);
    ck_assert_ptr_nonnull(strstr(out, "Content-Type: text/event-stream\r\n"));
    ck_assert_str_eq(strstr(out, "\r\n\r\n") + 4,
                     ": 503 too many clients at a time\nretry: 1000\n");
    ck_assert(probe_closed(three, 3000));
    ck_assert_uint_eq(probe_calls(small), 2);
    ck_assert_uint_eq(probe_gone(small), 0);
    (void)close(two);
    (void)close(three);
    for (int i = 0; i < 50; i++) {
        two = probe_connect(probe_endpoint(small));
        if (ask(two, ECHO) == 200) {
            break;
        }
        (void)close(two);
        (void)usleep(20000);
    }
    ck_assert_int_eq(ask(two, ECHO), 200);
    (void)close(one);
    (void)close(two);
    probe_stop(small);
}
END_TEST

START_TEST(the_longest_idle_connection_gives_way)
{
    struct probe_args args = {.clients_max = 2, .head_deadline_ms = 600000};
    struct probe_server *small = probe_start(&args);
    const int one = probe_connect(probe_endpoint(small));
    const int two = probe_connect(probe_endpoint(small));
    int three;

    ck_assert_int_eq(ask(two, ECHO), 200);
    ck_assert_int_eq(ask(one, ECHO), 200);
    (void)usleep(2 * VT_GATE_GIVE_WAY_MS * 1000);
    three = probe_connect(probe_endpoint(small));
    ck_assert_int_eq(ask(three, ECHO), 200);
    ck_assert(probe_closed(two, 3000));
    ck_assert_int_eq(ask(one, ECHO), 200);
    (void)close(one);
    (void)close(two);
    (void)close(three);
    probe_stop(small);
}
END_TEST

START_TEST(connections_without_a_request_give_way)
{
    struct probe_args args = {.clients_max = 2, .head_deadline_ms = 600000};
    struct probe_server *small = probe_start(&args);
    const int silent = probe_connect(probe_endpoint(small));
    const int busy = probe_connect(probe_endpoint(small));

    start_stream(busy);
    (void)usleep(VT_GATE_GIVE_WAY_MS * 1000);
    ck_assert_int_eq(probe_once(probe_endpoint(small), ECHO, strlen(ECHO)),
                     200);
    ck_assert(probe_closed(silent, 3000));
    ck_assert_uint_eq(probe_gone(small), 0);
    (void)close(silent);
    (void)close(busy);
    probe_stop(small);
}
END_TEST

#define NUMBER_FOR(token)                                                      \
    "GET /number HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer " token  \
    "\r\n\r\n"

START_TEST(a_caller_waits_for_one_request_of_another)
{
    struct probe_args args = {.is_shared = true};
    struct probe_server *shared = probe_start(&args);
    constexpr unsigned count = 22;
    int fds[count];

    for (unsigned i = 0; i < count; i++) {
        fds[i] = probe_connect(probe_endpoint(shared));
        ck_assert_int_eq(ask(fds[i], ECHO), 200);
    }
    probe_send_text(fds[0], "GET /hold HTTP/1.1\r\nHost: localhost\r\n\r\n");
    while (probe_calls(shared) == count) {
        (void)usleep(1000);
    }
    /* In the middle, it is not first in whichever order the sockets are read.
     */
    for (unsigned i = 1; i < count; i++) {
        probe_send_text(fds[i], i == count / 2 ? NUMBER_FOR("modest")
                                               : NUMBER_FOR("eager"));
    }
    probe_release(shared);
    for (unsigned i = 0; i < count; i++) {
        ck_assert_int_eq(probe_answer(fds[i], out, sizeof out, 30000), 200);
        if (i == count / 2) {
            ck_assert_uint_le(strtoul(strstr(out, "\r\n\r\n"), nullptr, 10),
                              count + 4);
        }
        (void)close(fds[i]);
    }
    probe_stop(shared);
}
END_TEST

/* Reads no more than the status. */
static bool gets_long_answer(int fd, const char *token)
{
    (void)snprintf(out, sizeof out,
                   "GET /big?n=8000000 HTTP/1.1\r\nHost: "
                   "localhost\r\nAuthorization: Bearer %s\r\n\r\n",
                   token);
    probe_send_text(fd, out);
    ck_assert_int_eq(recv(fd, out, 12, MSG_WAITALL), 12);
    return memcmp(out, "HTTP/1.1 200", 12) == 0;
}

START_TEST(unread_answers_leave_room_for_another_caller)
{
    struct probe_args args = {.is_shared = true, .stall_ms = 600000};
    struct probe_server *shared = probe_start(&args);
    int fds[40];
    size_t count = 0;

    do {
        ck_assert_uint_lt(count, 39);
        fds[count] = probe_connect(probe_endpoint(shared));
    } while (gets_long_answer(fds[count++], "deaf"));
    fds[count] = probe_connect(probe_endpoint(shared));
    ck_assert(gets_long_answer(fds[count++], "other"));
    while (count > 0) {
        (void)close(fds[--count]);
    }
    probe_stop(shared);
}
END_TEST

START_TEST(a_crowd_comes_and_goes)
{
    struct probe_args args = {.clients_max = 4};
    struct probe_server *small = probe_start(&args);
    int fds[200];
    int fd = -1;

    for (int i = 0; i < 200; i++) {
        fds[i] = probe_connect(probe_endpoint(small));
    }
    for (int i = 0; i < 200; i++) {
        (void)close(fds[i]);
    }
    for (int i = 0; i < 100; i++) {
        fd = probe_connect(probe_endpoint(small));
        if (ask(fd, ECHO) == 200) {
            break;
        }
        (void)close(fd);
        fd = -1;
        (void)usleep(30000);
    }
    ck_assert_int_ge(fd, 0);
    (void)close(fd);
    probe_stop(small);
}
END_TEST

START_TEST(bodies_under_way_have_a_common_limit)
{
    char head[200];
    int fds[12];
    int refused = 0;

    (void)snprintf(head, sizeof head,
                   "POST /echo HTTP/1.1\r\nHost: localhost\r\n"
                   "Content-Length: 65536\r\n\r\nbegin");
    for (int i = 0; i < 12; i++) {
        fds[i] = client();
        probe_send_text(fds[i], head);
    }
    for (int i = 0; i < 120 && refused < 12 - (int)VT_GATE_BODIES; i++) {
        refused += probe_answer(fds[i % 12], out, sizeof out, 10) == 503;
    }
    for (int i = 0; i < 12; i++) {
        (void)close(fds[i]);
    }
    ck_assert_int_eq(refused, 12 - VT_GATE_BODIES);
    for (int i = 0; i < 50 && probe_calls(server) == 0; i++) {
        int fd = client();

        (void)ask(fd, "POST /echo HTTP/1.1\r\nHost: localhost\r\n"
                      "Content-Length: 2\r\n\r\nok");
        (void)close(fd);
    }
    ck_assert_uint_gt(probe_calls(server), 0);
}
END_TEST

/* ---- connections --------------------------------------------------------- */

START_TEST(a_connection_serves_many_requests)
{
    int fd = client();

    for (int i = 0; i < 100; i++) {
        ck_assert_int_eq(ask(fd, ECHO), 200);
        ck_assert_ptr_nonnull(strstr(out, "\r\n\r\nempty"));
        ck_assert_ptr_null(strstr(out, "Connection: close"));
    }
    (void)close(fd);
}
END_TEST

START_TEST(who_asks_for_close_gets_all_and_then_the_end)
{
    int fd = client();

    ck_assert_int_eq(ask(fd, "GET /echo HTTP/1.1\r\nHost: localhost\r\n"
                             "Connection: keep-alive, Close\r\n\r\n"),
                     200);
    ck_assert_ptr_nonnull(strstr(out, "Connection: close"));
    ck_assert_ptr_nonnull(strstr(out, "\r\n\r\nempty"));
    ck_assert(probe_closed(fd, 2000));
    (void)close(fd);
    fd = client();
    ck_assert_int_eq(ask(fd, "GET /echo HTTP/1.0\r\nHost: localhost\r\n"
                             "Connection: keep-alive\r\n\r\n"),
                     200);
    ck_assert(probe_closed(fd, 2000));
    (void)close(fd);
}
END_TEST

/* Reads the rest of an answer slowly; returns all its bytes. */
static size_t read_slowly(int fd)
{
    size_t len = 0;
    ssize_t n;

    while ((n = recv(fd, out, sizeof out, 0)) > 0) {
        len += (size_t)n;
        if (len < 500000) {
            (void)usleep(500);
        }
    }
    return len;
}

START_TEST(a_long_answer_arrives_whole_before_the_close)
{
    int fd = client();

    probe_send_text(fd, "GET /big?n=8000000 HTTP/1.1\r\nHost: localhost\r\n"
                        "Connection: close\r\n\r\n");
    (void)usleep(50000);
    ck_assert_uint_ge(read_slowly(fd), 8000000);
    (void)close(fd);
}
END_TEST

START_TEST(who_does_not_take_its_answer_is_cut_off)
{
    struct probe_args args = {.stall_ms = 100};
    struct probe_server *strict = probe_start(&args);
    int fd = probe_connect(probe_endpoint(strict));

    probe_send_text(fd,
                    "GET /big?n=12000000 HTTP/1.1\r\nHost: localhost\r\n\r\n");
    (void)usleep(600000);
    ck_assert_uint_lt(read_slowly(fd), 12000000);
    (void)close(fd);
    probe_stop(strict);
}
END_TEST

START_TEST(a_client_may_close_its_half_after_asking)
{
    int fd = client();

    probe_send_text(fd, ECHO);
    (void)shutdown(fd, SHUT_WR);
    ck_assert_int_eq(probe_answer(fd, out, sizeof out, 2000), 200);
    (void)close(fd);
}
END_TEST

START_TEST(a_closed_half_cuts_no_late_or_long_answer_short)
{
    int fd = client();

    probe_send_text(fd, "POST /later HTTP/1.1\r\nHost: localhost\r\n"
                        "Content-Length: 2\r\n\r\nok");
    (void)shutdown(fd, SHUT_WR);
    ck_assert_int_eq(probe_answer(fd, out, sizeof out, 5000), 200);
    (void)close(fd);
    fd = client();
    probe_send_text(fd,
                    "GET /big?n=8000000 HTTP/1.1\r\nHost: localhost\r\n\r\n");
    (void)shutdown(fd, SHUT_WR);
    ck_assert_uint_gt(read_slowly(fd), 8000000);
    (void)close(fd);
}
END_TEST

START_TEST(a_query_is_split_and_decoded)
{
    static const char *const cases[][2] = {{"n=%33&m=5", "xxx"},
                                           {"%6E=+2", "xx"},
                                           {"n%3D1", ""},
                                           {"&n=1", ""},
                                           {"", ""}};
    const int fd = client();
    char request[80];

    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        (void)snprintf(request, sizeof request,
                       "GET /big?%s HTTP/1.1\r\nHost: localhost\r\n\r\n",
                       cases[i][0]);
        ck_assert_int_eq(ask(fd, request), 200);
        ck_assert_ptr_nonnull(strstr(out, " GMT\r\n"));
        ck_assert_str_eq(strstr(out, "\r\n\r\n") + 4, cases[i][1]);
    }
    (void)close(fd);
}
END_TEST

START_TEST(a_request_during_an_answer_closes_after_it)
{
    int fd = client();

    probe_send_text(fd, "GET /later HTTP/1.1\r\nHost: localhost\r\n\r\n");
    while (probe_calls(server) == 0) {
        (void)usleep(1000);
    }
    probe_send_text(fd, ECHO);
    ck_assert_int_eq(probe_answer(fd, out, sizeof out, 2000), 200);
    ck_assert_ptr_nonnull(strstr(out, "later"));
    /* served after it, or not at all: never mixed up */
    if (probe_answer(fd, out, sizeof out, 2000) == 200) {
        ck_assert_ptr_nonnull(strstr(out, "empty"));
    }
    (void)close(fd);
}
END_TEST

START_TEST(a_client_that_leaves_before_the_answer_does_no_harm)
{
    for (int i = 0; i < 20; i++) {
        int fd = client();

        probe_send_text(fd, "GET /later HTTP/1.1\r\nHost: localhost\r\n\r\n");
        if (i % 2 == 0) {
            struct linger reset = {1, 0};

            (void)setsockopt(fd, SOL_SOCKET, SO_LINGER, &reset, sizeof reset);
        }
        (void)usleep(1000);
        (void)close(fd);
    }
    (void)usleep(150000);
    ck_assert_int_eq(probe_once(probe_endpoint(server), ECHO, strlen(ECHO)),
                     200);
}
END_TEST

START_TEST(continue_is_said_when_the_body_waits_for_it)
{
    int fd = client();

    ck_assert_int_eq(ask(fd, "POST /echo HTTP/1.1\r\nHost: localhost\r\n"
                             "Expect: 100-continue\r\n"
                             "Content-Length: 5\r\n\r\n"),
                     100);
    ck_assert_int_eq(ask(fd, "hello"), 200);
    ck_assert_ptr_nonnull(strstr(out, "\r\n\r\nhello"));
    (void)close(fd);
}
END_TEST

START_TEST(a_large_body_in_pieces_arrives_whole)
{
    char *body = vt_alloc(65536);
    int fd = client();

    memset(body, 'b', 65536);
    probe_send_text(fd, "POST /echo HTTP/1.1\r\nHost: localhost\r\n"
                        "Content-Length: 65536\r\nConnection: close\r\n\r\n");
    for (int i = 0; i < 64; i++) {
        probe_send(fd, body + 1024 * i, 1024);
        (void)usleep(500);
    }
    ck_assert_uint_gt(read_slowly(fd), 65536);
    (void)close(fd);
    vt_free(body);
}
END_TEST

/* Frames the body in random chunks, with random extensions and trailers. */
static void encode_chunks(struct vt_rng *rng, const char *body,
                          struct vt_buf *wire)
{
    static const char *const extensions[] = {"", "", ";a", " ; a = b;c",
                                             ";a=\"x;\\\" y\""};
    size_t left = strlen(body);
    int len;

    do {
        len = left == 0 ? 0 : 1 + (int)vt_rng_below(rng, left);
        (void)vt_buf_printf(wire, vt_rng_chance(rng, 1, 2) ? "%0*x" : "%0*X",
                            (int)vt_rng_below(rng, 17), (unsigned)len);
        (void)vt_buf_printf(wire, "%s\r\n%.*s%s",
                            extensions[vt_rng_below(rng, 5)], len, body,
                            len > 0 ? "\r\n" : "");
        body += len;
        left -= (size_t)len;
    } while (len > 0);
    for (uint64_t n = vt_rng_below(rng, 3); n > 0; n--) {
        (void)vt_buf_printf(wire, "Checksum: %u\r\n", (unsigned)n);
    }
    ck_assert_int_eq(vt_buf_printf(wire, "\r\n"), VT_OK);
}

START_TEST(any_chunking_gives_the_same_body)
{
    static const char alphabet[] = "0\r\n\r\n;aF \xff";
    struct probe_args args = {.head_deadline_ms = 5000, .body_max_bytes = 600};
    struct probe_server *patient = probe_start(&args);
    const int fd = probe_connect(probe_endpoint(patient));
    const int on = 1;
    struct vt_rng rng;

    (void)setsockopt(fd, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on);
    vt_rng_init(&rng, 9112);
    for (int round = 0; round < 300; round++) {
        struct vt_buf wire = VT_BUF_INIT(65536);
        char body[601] = "";

        /* The first body is exactly as long as the limit. */
        for (size_t n = round == 0 ? 600 : 1 + vt_rng_below(&rng, 600); n > 0;
             n--) {
            body[n - 1] = alphabet[vt_rng_below(&rng, sizeof alphabet - 1)];
        }
        (void)vt_buf_printf(&wire, CHUNKED "\r\n");
        encode_chunks(&rng, body, &wire);
        for (size_t at = 0, len; at < wire.len; at += len) {
            len = 1 + vt_rng_below(&rng, wire.len - at);
            probe_send(fd, wire.data + at, len);
        }
        ck_assert_int_eq(probe_answer(fd, out, sizeof out, 3000), 200);
        ck_assert_str_eq(strstr(out, "\r\n\r\n") + 4, body);
        vt_buf_fini(&wire);
    }
    (void)close(fd);
    probe_stop(patient);
}
END_TEST

START_TEST(a_chunked_body_may_wait_for_continue)
{
    const int fd = client();

    ck_assert_int_eq(ask(fd, CHUNKED "Expect: 100-continue\r\n\r\n"), 100);
    ck_assert_int_eq(ask(fd, "2\r\nok\r\n0\r\n\r\n"), 200);
    ck_assert_str_eq(strstr(out, "\r\n\r\n"), "\r\n\r\nok");
    (void)close(fd);
}
END_TEST

START_TEST(a_chunked_body_has_a_deadline)
{
    const int fd = client();

    ck_assert_int_eq(ask(fd, CHUNKED "\r\n2\r\nok\r\n"), 408);
    ck_assert_uint_eq(probe_calls(server), 0);
    (void)close(fd);
}
END_TEST

START_TEST(chunked_bodies_count_towards_the_common_limit)
{
    struct probe_args args = {.head_deadline_ms = 30000};
    struct probe_server *patient = probe_start(&args);
    int fds[VT_GATE_BODIES + 1];

    for (size_t i = 0; i <= VT_GATE_BODIES; i++) {
        fds[i] = probe_connect(probe_endpoint(patient));
        ck_assert_int_eq(
            ask(fds[i], CHUNKED "Expect: 100-continue\r\n\r\n10000\r\n"),
            i < VT_GATE_BODIES ? 100 : 503);
    }
    for (size_t i = 0; i <= VT_GATE_BODIES; i++) {
        (void)close(fds[i]);
    }
    probe_stop(patient);
}
END_TEST

START_TEST(a_head_request_gets_the_length_but_no_body)
{
    static const char *const cases[][2] = {
        {"HEAD /big?n=77 HTTP/1.0\r\nHost: localhost\r\n\r\n", "200 OK"},
        {"HEAD /none HTTP/1.0\r\nHost: localhost\r\n\r\n", "404 Not Found"},
        {"HEAD /echo HTTP/1.1\r\nHost: other.example\r\n\r\n",
         "403 Forbidden"}};

    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        const int fd = client();

        (void)ask(fd, cases[i][0]); /* reads until the connection closes */
        ck_assert_ptr_nonnull(strstr(out, cases[i][1]));
        ck_assert_ptr_nonnull(strstr(out, i == 0 ? "Content-Length: 77\r\n"
                                                 : "Content-Length: "));
        ck_assert_str_eq(strstr(out, "\r\n\r\n"), "\r\n\r\n");
        (void)close(fd);
    }
}
END_TEST

START_TEST(a_stream_starts_and_its_end_is_noticed)
{
    int fd = client();

    ck_assert_int_eq(
        ask(fd, "GET /stream?n=3 HTTP/1.1\r\nHost: localhost\r\n\r\n"), 200);
    ck_assert_ptr_nonnull(strstr(out, "Transfer-Encoding: chunked"));
    ck_assert_uint_eq(probe_gone(server), 0);
    (void)close(fd);
    for (int i = 0; i < 100 && probe_gone(server) == 0; i++) {
        (void)usleep(10000);
    }
    ck_assert_uint_eq(probe_gone(server), 1);
    fd = client();
    ck_assert_int_eq(
        ask(fd, "GET /stream?n=3 HTTP/1.0\r\nHost: localhost\r\n\r\n"), 505);
    (void)close(fd);
}
END_TEST

START_TEST(a_server_may_stop_at_any_moment)
{
    struct probe_args args = {.listen = NULL};
    struct probe_server *other = probe_start(&args);
    int stream = probe_connect(probe_endpoint(other));
    int big = probe_connect(probe_endpoint(other));
    int half = probe_connect(probe_endpoint(other));

    probe_send_text(stream,
                    "GET /stream?n=1 HTTP/1.1\r\nHost: localhost\r\n\r\n");
    probe_send_text(big,
                    "GET /big?n=8000000 HTTP/1.1\r\nHost: localhost\r\n\r\n");
    probe_send_text(half, "GET /e");
    ck_assert_int_eq(probe_answer(stream, out, sizeof out, 2000), 200);
    probe_stop(other);
    ck_assert(probe_closed(stream, 2000));
    ck_assert(probe_closed(big, 2000));
    ck_assert(probe_closed(half, 2000));
    (void)close(stream);
    (void)close(big);
    (void)close(half);
}
END_TEST

static void add(Suite *suite, const char *name, const TTest *const *tests,
                size_t count)
{
    TCase *tcase = tcase_create(name);

    tcase_set_timeout(tcase, 60);
    tcase_add_checked_fixture(tcase, set_up, tear_down);
    for (size_t i = 0; i < count; i++) {
        tcase_add_test(tcase, tests[i]);
    }
    suite_add_tcase(suite, tcase);
}

int main(void)
{
    const TTest *const clocks[] = {
        a_head_that_drips_is_cut_at_the_deadline,
        the_deadline_holds_for_the_second_request_too,
        a_client_that_says_nothing_is_let_go,
        a_body_has_a_deadline,
        a_chunked_body_has_a_deadline,
        fifty_drips_do_not_delay_an_honest_client,
    };
    const TTest *const room[] = {
        one_client_too_many_is_told_so,
        the_longest_idle_connection_gives_way,
        connections_without_a_request_give_way,
        a_caller_waits_for_one_request_of_another,
        unread_answers_leave_room_for_another_caller,
        a_crowd_comes_and_goes,
        bodies_under_way_have_a_common_limit,
        chunked_bodies_count_towards_the_common_limit,
    };
    const TTest *const connections[] = {
        a_connection_serves_many_requests,
        who_asks_for_close_gets_all_and_then_the_end,
        a_long_answer_arrives_whole_before_the_close,
        who_does_not_take_its_answer_is_cut_off,
        a_client_may_close_its_half_after_asking,
        a_closed_half_cuts_no_late_or_long_answer_short,
        a_query_is_split_and_decoded,
        a_request_during_an_answer_closes_after_it,
        a_client_that_leaves_before_the_answer_does_no_harm,
        continue_is_said_when_the_body_waits_for_it,
        a_large_body_in_pieces_arrives_whole,
        any_chunking_gives_the_same_body,
        a_chunked_body_may_wait_for_continue,
        a_head_request_gets_the_length_but_no_body,
        a_stream_starts_and_its_end_is_noticed,
        a_server_may_stop_at_any_moment,
    };
    Suite *suite = suite_create("core/api/gate");

    add(suite, "clocks", clocks, sizeof clocks / sizeof clocks[0]);
    add(suite, "room", room, sizeof room / sizeof room[0]);
    add(suite, "connections", connections,
        sizeof connections / sizeof connections[0]);
    return vt_suite_run(suite);
}
