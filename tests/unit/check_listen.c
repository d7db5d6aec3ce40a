/* SPDX-License-Identifier: Apache-2.0
 *
 * check_listen.c - where the HTTP server listens.
 */
#include "unit/suite.h"

#include "api/listen.h"
#include "base/status.h"
#include "support/http_probe.h"

#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <unistd.h>

#define ECHO "GET /echo HTTP/1.1\r\nHost: localhost\r\n\r\n"

static char dir[64];

static void make_dir(void)
{
    (void)snprintf(dir, sizeof dir, "/tmp/vt-gate-XXXXXX");
    ck_assert_ptr_nonnull(mkdtemp(dir));
}

static void remove_dir(void)
{
    ck_assert_int_eq(rmdir(dir), 0); /* nothing is left in it */
}

static void expect_refusal(const char *listen, vt_status status,
                           const char *word)
{
    struct vt_listen l;
    struct vt_err err = VT_ERR_INIT;

    ck_assert_int_eq(vt_listen_open(listen, 0, &l, &err), status);
    ck_assert_msg(strstr(err.text, word) != NULL, "no '%s' in: %s", word,
                  err.text);
}

START_TEST(only_loopback_unless_exposed)
{
    struct vt_listen l;
    struct vt_err err = VT_ERR_INIT;

    expect_refusal("0.0.0.0:0", VT_E_DENIED, "expose = on");
    expect_refusal("[::]:0", VT_E_DENIED, "expose = on");
    expect_refusal("example.com:80", VT_E_INVALID, "127.0.0.1:PORT");
    expect_refusal("127.0.0.1", VT_E_INVALID, "127.0.0.1:PORT");
    expect_refusal("127.0.0.1:65536", VT_E_INVALID, "127.0.0.1:PORT");
    expect_refusal("::1:80", VT_E_INVALID, "[::1]:PORT");
    ck_assert_int_eq(vt_listen_open("0.0.0.0:0", 1, &l, &err), VT_OK);
    vt_listen_close(&l);
    ck_assert_int_eq(vt_listen_open("localhost:0", 0, &l, &err), VT_OK);
    expect_refusal(l.endpoint, VT_E_IO, "another port");
    vt_listen_close(&l);
}
END_TEST

START_TEST(exposed_it_answers_to_addresses_but_not_to_names)
{
    struct probe_args args = {.listen = "0.0.0.0:0", .may_expose = 1};
    struct probe_server *open = probe_start(&args);
    static const char by_address[] =
        "GET /echo HTTP/1.1\r\nHost: 192.0.2.7:80\r\n\r\n";
    static const char by_name[] =
        "GET /echo HTTP/1.1\r\nHost: evil.example\r\n\r\n";

    ck_assert_int_eq(
        probe_once(probe_endpoint(open), by_address, strlen(by_address)), 200);
    ck_assert_int_eq(probe_once(probe_endpoint(open), by_name, strlen(by_name)),
                     403);
    probe_stop(open);
}
END_TEST

START_TEST(a_unix_socket_is_for_its_user_alone)
{
    char endpoint[128];
    struct probe_args args = {.listen = endpoint};
    struct probe_server *local;
    struct stat st;

    (void)snprintf(endpoint, sizeof endpoint, "unix:%s/api", dir);
    local = probe_start(&args);
    ck_assert_int_eq(stat(endpoint + 5, &st), 0);
    ck_assert_uint_eq(st.st_mode & 07777, 0600);
    ck_assert_int_eq(probe_once(endpoint, ECHO, strlen(ECHO)), 200);
    expect_refusal(endpoint, VT_E_IO, "another process listens");
    ck_assert_int_eq(probe_once(endpoint, ECHO, strlen(ECHO)), 200);
    probe_stop(local);
}
END_TEST

START_TEST(a_socket_left_behind_is_replaced_and_no_other_file)
{
    struct sockaddr_un at = {.sun_family = AF_UNIX};
    char endpoint[128];
    struct vt_listen l;
    struct vt_err err = VT_ERR_INIT;
    int fd = socket(AF_UNIX, SOCK_STREAM, 0);
    FILE *f;

    (void)snprintf(endpoint, sizeof endpoint, "unix:%s/api", dir);
    (void)snprintf(at.sun_path, sizeof at.sun_path, "%s", endpoint + 5);
    ck_assert_int_eq(bind(fd, (struct sockaddr *)&at, sizeof at), 0);
    (void)close(fd);
    ck_assert_msg(vt_listen_open(endpoint, 0, &l, &err) == VT_OK, "%s",
                  err.text);
    vt_listen_close(&l);
    ck_assert_int_ne(access(endpoint + 5, F_OK), 0);
    f = fopen(endpoint + 5, "w");
    (void)fclose(f);
    expect_refusal(endpoint, VT_E_DENIED, "no socket");
    ck_assert_int_eq(unlink(endpoint + 5), 0);
}
END_TEST

START_TEST(paths_of_sockets_are_checked)
{
    char endpoint[200];

    expect_refusal("unix:relative", VT_E_INVALID, "starts with /");
    (void)snprintf(endpoint, sizeof endpoint, "unix:/%0120d", 0);
    expect_refusal(endpoint, VT_E_INVALID, "at most 107 bytes");
    (void)snprintf(endpoint, sizeof endpoint, "unix:%s/no/api", dir);
    expect_refusal(endpoint, VT_E_IO, "folder must exist");
}
END_TEST

int main(void)
{
    Suite *suite = suite_create("core/api/listen");
    TCase *where = tcase_create("where it listens");

    tcase_add_checked_fixture(where, make_dir, remove_dir);
    tcase_add_test(where, only_loopback_unless_exposed);
    tcase_add_test(where, exposed_it_answers_to_addresses_but_not_to_names);
    tcase_add_test(where, a_unix_socket_is_for_its_user_alone);
    tcase_add_test(where, a_socket_left_behind_is_replaced_and_no_other_file);
    tcase_add_test(where, paths_of_sockets_are_checked);
    suite_add_tcase(suite, where);
    return vt_suite_run(suite);
}
