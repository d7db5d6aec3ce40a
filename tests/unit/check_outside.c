/* SPDX-License-Identifier: Apache-2.0
 *
 * check_outside.c - what an adapter to another ledger may ask, and that nobody
 * waits for a name service that is silent.
 */
#include "unit/suite.h"

#include "api/outside.h"
#include "base/buf.h"
#include "unit/fake_http.h"

#include <arpa/inet.h>
#include <net/if.h>
#include <pthread.h>
#include <sched.h>
#include <stdio.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/mount.h>
#include <sys/socket.h>
#include <unistd.h>

static _Atomic int stop;

static vt_status add(struct vt_sink *sink, const void *data, size_t len)
{
    return vt_buf_put(sink->ctx, data, len);
}

static vt_status ask(const char *hosts, const char *url, const char *body,
                     uint32_t answer_max, struct vt_buf *answer,
                     struct vt_err *err)
{
    struct vt_outside outside = {.hosts = hosts, .stop = &stop};
    struct vt_sink sink = {.ctx = answer, .write = add};
    const struct vt_net_request request = {
        .url = url,
        .type = "text/plain",
        .body = {(const uint8_t *)body, strlen(body)},
        .answer_max = answer_max};
    uint32_t http_status = 0;
    const vt_status status =
        vt_outside_ask(&outside, &request, &http_status, &sink, err);

    ck_assert_uint_eq(http_status, status == VT_OK ? 200 : 0);
    return status;
}

static void echo(void *ctx, const char *line, const char *body,
                 struct vt_buf *out)
{
    char text[200];

    (void)ctx;
    (void)snprintf(text, sizeof text, "%s|%s", line, body);
    fake_http_answer(out, 200, "text/plain", text);
}

START_TEST(a_named_host_answers)
{
    struct fake_http *server = fake_http_start(NULL, echo, NULL);
    const char *port = strrchr(fake_http_endpoint(server), ':');
    struct vt_buf answer = VT_BUF_INIT(1000);
    struct vt_err err = {0};
    char host[60];
    char url[100];

    (void)snprintf(host, sizeof host, "localhost%s", port);
    (void)snprintf(url, sizeof url, "http://%s/rate?of=eth", host);
    ck_assert_int_eq(ask(host, url, "", 1000, &answer, &err), VT_OK);
    ck_assert_int_eq(ask(host, url, "x", 1000, &answer, &err), VT_OK);
    ck_assert_int_eq(vt_buf_put(&answer, "", 1), VT_OK);
    ck_assert_str_eq((char *)answer.data, "GET /rate?of=eth HTTP/1.1|"
                                          "POST /rate?of=eth HTTP/1.1|x");
    ck_assert_int_eq(ask(host, url, "", 10, &answer, &err), VT_E_LIMIT);
    ck_assert_int_eq(ask("other.example", url, "", 9, &answer, &err),
                     VT_E_DENIED);
    ck_assert_ptr_nonnull(strstr(err.text, "add it to `hosts`"));
    vt_buf_fini(&answer);
    fake_http_stop(server);
}
END_TEST

/* Gives this process a network of its own, in which a name service takes
 * questions and never answers. Returns its socket, -1 where that is not
 * allowed. */
static int silence_names(void)
{
    char file[] = "/tmp/vt-names.XXXXXX";
    static const char line[] = "nameserver 127.0.0.1\n";
    const struct sockaddr_in at = {.sin_family = AF_INET,
                                   .sin_port = htons(53),
                                   .sin_addr = {htonl(INADDR_LOOPBACK)}};
    struct ifreq lo = {.ifr_name = "lo", .ifr_flags = IFF_UP};
    const int fd = mkstemp(file);
    int is_alone;
    int names;

    ck_assert_int_ge(fd, 0);
    ck_assert_int_eq(write(fd, line, strlen(line)), (ssize_t)strlen(line));
    (void)close(fd);
    is_alone = unshare(CLONE_NEWUSER | CLONE_NEWNS | CLONE_NEWNET) == 0 &&
               mount(file, "/etc/resolv.conf", "", MS_BIND, NULL) == 0;
    (void)unlink(file);
    if (!is_alone) {
        return -1;
    }
    names = socket(AF_INET, SOCK_DGRAM, 0);
    ck_assert_int_eq(ioctl(names, SIOCSIFFLAGS, &lo), 0);
    ck_assert_int_eq(bind(names, (const struct sockaddr *)&at, sizeof at), 0);
    return names;
}

/* Says stop once the first question for the name has come. */
static void *end_at_question(void *ctx)
{
    char question[512];

    ck_assert_int_gt(recv(*(int *)ctx, question, sizeof question, 0), 0);
    stop = 1;
    return NULL;
}

START_TEST(a_silent_name_service_holds_nobody)
{
    struct vt_buf answer = VT_BUF_INIT(1000);
    struct vt_err err = {0};
    pthread_t thread;
    int names = silence_names();

    if (names < 0) {
        (void)puts("no namespaces here: a silent name service is not tried");
        return;
    }
    ck_assert_int_eq(pthread_create(&thread, NULL, end_at_question, &names), 0);
    ck_assert_int_eq(
        ask("a.example", "http://a.example/", "", 9, &answer, &err), VT_E_IO);
    ck_assert_int_eq(
        ask("a.example", "https://a.example/", "", 9, &answer, &err), VT_E_IO);
    ck_assert_int_eq(pthread_join(thread, NULL), 0);
    vt_buf_fini(&answer);
    (void)close(names);
}
END_TEST

int main(void)
{
    const TTest *const all[] = {a_named_host_answers};
    const TTest *const silent[] = {a_silent_name_service_holds_nobody};
    Suite *suite = suite_create("outside");
    TCase *names = tcase_create("names");

    VT_SUITE_ADD(suite, "requests", all);
    /* the C library gives up after 10 s */
    tcase_set_timeout(names, 5);
    tcase_add_test(names, silent[0]);
    suite_add_tcase(suite, names);
    return vt_suite_run(suite);
}
