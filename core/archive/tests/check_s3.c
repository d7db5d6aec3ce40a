/* SPDX-License-Identifier: Apache-2.0
 *
 * check_s3.c - the S3 bucket, against a server on the loopback that holds one
 * object, demands its checksum and fails as a script says. The objects of the
 * probe and the claims are outside the script.
 */
#include "archive/bucket.h"

#include "archive/credentials.h"
#include "base/bytes.h"
#include "base/md5.h"
#include "base/status.h"
#include "unit/suite.h"
#include "wire/archive_note.h"

#include <netinet/in.h>
#include <pthread.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#define OK(call) ck_assert_msg((call) == VT_OK, "%s: %s", #call, err.text)
#define SCRIPT(...) play((const char *const[]){__VA_ARGS__, NULL})
#define COUNT(array) ((int)(sizeof(array) / sizeof *(array)))

static struct vt_err err = VT_ERR_INIT;
static struct vt_archive_config config;
static struct vt_bucket *bucket;
static _Atomic int stop;

/* ---- the server ---------------------------------------------------------- */

static int listener;
static pthread_t thread;
static char object[64]; /* "" while there is none */
static _Atomic int requests;
static _Atomic enum { OBEYS, REFUSES, IGNORES } conditions;
static struct {
    char name[64], bytes[sizeof object];
    size_t len;
} markers[4];
/* For each request "STATUS CODE", "reset", "lose" the answer, "cut" it, or
 * "stop" the client. After the last, the server works. */
static const char *const *_Atomic script;

static void play(const char *const *steps)
{
    requests = 0;
    script = steps;
}

static void answer(int fd, long status, const char *body, size_t missing)
{
    char text[512];
    const int len = snprintf(text, sizeof text,
                             "HTTP/1.1 %ld X\r\nx-amz-bucket-region: "
                             "eu-west-1\r\nContent-Length: %zu\r\n\r\n%s",
                             status, strlen(body), body);

    (void)send(fd, text, (size_t)len - missing, MSG_NOSIGNAL);
}

static void refuse(int fd, const char *step)
{
    char body[128];

    (void)snprintf(body, sizeof body,
                   "<Error><Code>%s</Code><Key>hush</Key></Error>", step + 4);
    answer(fd, strtol(step, NULL, 10), body, 0);
}

static long number_after(const char *head, const char *label)
{
    const char *at = strstr(head, label);

    return at == NULL ? 0 : strtol(at + strlen(label), NULL, 10);
}

static int receive(int fd, char head[2048], char body[sizeof object])
{
    size_t len = 0;

    while (strstr(head, "\r\n\r\n") == NULL) {
        if (len == 2047 || recv(fd, head + len++, 1, 0) != 1) {
            return 0;
        }
    }
    len = (size_t)number_after(head, "Content-Length: ") % sizeof object;
    return len == 0 || recv(fd, body, len, MSG_WAITALL) == (ssize_t)len;
}

static const char *check_condition(const char *head, bool exists)
{
    if (strstr(head, "If-None-Match: *") == NULL || conditions == IGNORES) {
        return NULL;
    }
    return conditions == REFUSES ? "501 NotImplemented"
           : exists              ? "412 PreconditionFailed"
                                 : NULL;
}

static void serve_marker(int fd, const char *head, const char *body)
{
    const char *path = strchr(head, '/');
    const char *refusal;
    char name[sizeof markers->name];
    auto m = markers;

    (void)snprintf(name, sizeof name, "%.*s", (int)strcspn(path, " "), path);
    while (m->len > 0 && strcmp(m->name, name) != 0) {
        m++;
    }
    refusal = head[0] == 'P' ? check_condition(head, m->len > 0)
              : m->len == 0  ? "404 NoSuchKey"
                             : NULL;
    if (refusal != NULL) {
        refuse(fd, refusal);
    } else if (head[0] == 'P') {
        memcpy(m->name, name, sizeof name);
        memcpy(m->bytes, body, sizeof m->bytes);
        m->len = (size_t)number_after(head, "Content-Length: ");
        answer(fd, 200, "", 0);
    } else {
        const size_t asked = (size_t)number_after(head, "bytes=0-") + 1;
        const size_t len = asked < m->len ? asked : m->len;

        (void)dprintf(fd, "HTTP/1.1 206 X\r\nContent-Length: %zu\r\n\r\n", len);
        (void)send(fd, m->bytes, len, MSG_NOSIGNAL);
    }
}

/* Returns the refusal, or NULL. */
static const char *store(const char *head, const char *body)
{
    char checksum[VT_MD5_BASE64_SIZE];

    vt_md5_base64(vt_view_str(body), checksum);
    if (strstr(head, checksum) == NULL ||
        strstr(head, "Content-MD5: ") == NULL) {
        return "400 InvalidRequest";
    }
    if (check_condition(head, object[0] != '\0') != NULL) {
        return check_condition(head, object[0] != '\0');
    }
    (void)snprintf(object, sizeof object, "%s", body);
    return NULL;
}

/* Returns 0 to close the connection. */
static int serve_request(int fd)
{
    char head[2048] = "";
    char body[sizeof object] = "";
    const char *step = "";
    const char *refusal;

    if (!receive(fd, head, body)) {
        return 0;
    }
    if (strstr(head, " /bucket/name ") == NULL) {
        serve_marker(fd, head, body);
        return 1;
    }
    requests++;
    if (script != NULL && *script != NULL) {
        step = *script;
        script = script + 1;
    }
    stop = strcmp(step, "stop") == 0;
    if (stop || strcmp(step, "reset") == 0) {
        return 0;
    }
    refusal = strchr(step, ' ') != NULL ? step
              : head[0] == 'P'          ? store(head, body)
              : object[0] == '\0'       ? "404 NoSuchKey"
                                        : NULL;
    if (strcmp(step, "lose") == 0) {
        return 0;
    }
    if (refusal != NULL) {
        refuse(fd, refusal);
    } else if (head[0] == 'P') {
        answer(fd, 200, "", 0);
    } else {
        const long first = number_after(head, "bytes=");
        const int len = strstr(head, "bytes=0-0\r") != NULL ? 1 : 63;

        (void)snprintf(body, sizeof body, "%.*s", len, object + first);
        answer(fd, 206, body, step[0] == 'c');
    }
    return step[0] != 'c';
}

static void *serve(void *unused)
{
    int fd;

    while ((fd = accept(listener, NULL, NULL)) >= 0) {
        while (serve_request(fd)) {
            /* The client keeps its connection. */
        }
        (void)close(fd);
    }
    return unused;
}

static void set_up(void)
{
    static char url[64], region[] = "us-east-1", none[] = "";
    struct sockaddr_in address = {.sin_family = AF_INET,
                                  .sin_addr = {htonl(INADDR_LOOPBACK)}};
    socklen_t len = sizeof address;

    listener = socket(AF_INET, SOCK_STREAM, 0);
    ck_assert(listener >= 0 &&
              bind(listener, (struct sockaddr *)&address, len) == 0 &&
              listen(listener, 8) == 0 &&
              getsockname(listener, (struct sockaddr *)&address, &len) == 0);
    object[0] = '\0';
    memset(markers, 0, sizeof markers);
    conditions = OBEYS;
    stop = 0;
    play(NULL);
    ck_assert_int_eq(pthread_create(&thread, NULL, serve, NULL), 0);
    (void)snprintf(url, sizeof url, "http://127.0.0.1:%u/bucket",
                   ntohs(address.sin_port));
    (void)setenv("AWS_ACCESS_KEY_ID", "id", 1);
    (void)setenv("AWS_SECRET_ACCESS_KEY", "hush", 1);
    (void)unsetenv("AWS_SESSION_TOKEN");
    config = (struct vt_archive_config){
        .s3 = url, .region = region, .credentials = none, .ca = none};
    OK(vt_s3_new(&config, &stop, &bucket, &err));
}

static void tear_down(void)
{
    bucket->close(bucket);
    (void)shutdown(listener, SHUT_RDWR);
    (void)pthread_join(thread, NULL);
    (void)close(listener);
}

/* ---- the tests ----------------------------------------------------------- */

static vt_status create(const char *text)
{
    return bucket->create(bucket, "name", vt_view_str(text), &err);
}

static void expect_read(uint64_t offset, const char *expected)
{
    struct vt_buf out = VT_BUF_INIT(128);

    (void)vt_buf_put_u8(&out, '>');
    OK(bucket->read(bucket, "name", offset, 64, &out, &err));
    ck_assert_str_eq(vt_buf_text(&out), expected);
    vt_buf_fini(&out);
}

START_TEST(the_checksum_is_that_of_rfc_1321)
{
    char text[VT_MD5_BASE64_SIZE];

    vt_md5_base64(vt_view_str("abc"), text);
    ck_assert_str_eq(text, "kAFQmDzST7DWlj99KOF/cg==");
}
END_TEST

static const char *const transient[] = {"500 InternalError",
                                        "502 ",
                                        "503 SlowDown",
                                        "504 ",
                                        "408 ",
                                        "429 ",
                                        "400 RequestTimeout",
                                        "400 BadDigest",
                                        "400 KMS.ThrottlingException",
                                        "409 ConditionalRequestConflict",
                                        "409 OperationAborted",
                                        "reset"};

START_TEST(only_a_replacement_overwrites)
{
    OK(create("abc"));
    ck_assert_int_eq(create("def"), VT_E_STATE);
    SCRIPT("403 AccessDenied");
    ck_assert_int_eq(bucket->replace(bucket, "name", vt_view_str("def"), &err),
                     VT_E_IO);
    expect_read(0, ">abc");
    OK(bucket->replace(bucket, "name", vt_view_str("def"), &err));
    expect_read(0, ">def");
}
END_TEST

START_TEST(a_server_without_conditions_loses_no_object)
{
    conditions = _i == 0 ? REFUSES : IGNORES;
    SCRIPT("403 AccessDenied");
    ck_assert_int_eq(create("abc"), VT_E_IO);
    SCRIPT("", "403 AccessDenied");
    ck_assert_int_eq(create("abc"), VT_E_IO);
    SCRIPT("", "lose");
    OK(create("abc"));
    bucket->close(bucket);
    OK(vt_s3_new(&config, &stop, &bucket, &err));
    ck_assert_int_eq(create("d"), VT_E_STATE);
    expect_read(0, ">abc");
}
END_TEST

START_TEST(a_transient_failure_is_retried)
{
    SCRIPT(transient[_i]);
    OK(create("abc"));
    ck_assert_int_eq(requests, 2);
    SCRIPT(transient[_i]);
    expect_read(1, ">bc");
    ck_assert_int_eq(requests, 2);
}
END_TEST

START_TEST(half_a_response_is_discarded)
{
    OK(create("abcd"));
    SCRIPT("cut", "503 SlowDown", "cut");
    expect_read(1, ">bcd");
}
END_TEST

/* On a connection that it has used before, libcurl itself repeats a request. */
START_TEST(a_create_recognises_its_own_object)
{
    struct vt_buf out = VT_BUF_INIT(1);

    if (_i == 1) {
        ck_assert_int_eq(bucket->read(bucket, "name", 0, 1, &out, &err),
                         VT_E_NOTFOUND);
    }
    SCRIPT("lose");
    OK(create("abc"));
    ck_assert_int_eq(requests, 3);
    ck_assert_int_eq(create("abc"), VT_E_STATE);
}
END_TEST

START_TEST(a_create_takes_no_other_object_for_its_own)
{
    static const char *const others[] = {"abd", "ab", "abcd"};

    OK(create("abc"));
    SCRIPT("409 ConditionalRequestConflict");
    ck_assert_int_eq(create(others[_i]), VT_E_STATE);
    SCRIPT("500 InternalError", "", "403 AccessDenied");
    ck_assert_int_eq(create("abc"), VT_E_IO);
}
END_TEST

static const char *const lasting[][2] = {
    {"403 RequestTimeTooSkewed", "clock"},
    {"400 ExpiredToken", "renew the keys"},
    {"400 AuthorizationHeaderMalformed", "region eu-west-1"},
    {"301 PermanentRedirect", "region eu-west-1"},
    {"403 SignatureDoesNotMatch", "AWS_SECRET_ACCESS_KEY"},
    {"403 AccessDenied", "s3:ListBucket"},
    {"404 NoSuchBucket", "create the bucket"},
    {"501 NotImplemented", "HTTP 501 NotImplemented"},
    {"400 Unheard", "HTTP 400 Unheard: name"}};

START_TEST(a_lasting_failure_names_its_cure_at_once)
{
    SCRIPT(lasting[_i][0]);
    ck_assert_int_eq(create("abc"), VT_E_IO);
    ck_assert_int_eq(requests, 1);
    ck_assert_msg(strstr(err.text, lasting[_i][1]) != NULL, "%s", err.text);
    ck_assert_ptr_null(strstr(err.text, "hush"));
}
END_TEST

START_TEST(retries_run_out_and_return_with_the_server)
{
    SCRIPT("503 ", "503 ", "503 ", "503 ", "503 ", "503 ", "503 ", "503 ",
           "503 ", "", "503 ");
    ck_assert_int_eq(create("abc"), VT_E_IO);
    ck_assert_int_eq(requests, 8);
    ck_assert_int_eq(create("abc"), VT_E_IO);
    ck_assert_int_eq(requests, 9);
    OK(create("abc"));
    expect_read(0, ">abc");
}
END_TEST

START_TEST(a_stop_ends_the_retries)
{
    SCRIPT("stop");
    ck_assert_int_eq(create("abc"), VT_E_IO);
    ck_assert_int_eq(requests, 1);
}
END_TEST

START_TEST(credentials_are_read_and_never_quoted)
{
    static const char *const bad[] = {
        "AWS_ACCESS_KEY_ID=a\nhush\n",
        "AWS_ACCESS_KEY_ID=a\nAWS_SECRET_ACCESS_KEY=hush hush\n",
        "aws_access_key_id=hush\naws_access_key_id=hush\n"};
    struct vt_s3_credentials keys;

    OK(vt_s3_credentials_parse(
        vt_view_str("[default]\naws_access_key_id = id\n"
                    "AWS_SECRET_ACCESS_KEY=\"a/b+c=\"\n"),
        &keys, &err));
    ck_assert_str_eq(keys.value[VT_S3_KEY_ID], "id");
    ck_assert_str_eq(keys.value[VT_S3_SECRET], "a/b+c=");
    ck_assert_str_eq(keys.value[VT_S3_SESSION], "");
    for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++) {
        ck_assert_int_eq(
            vt_s3_credentials_parse(vt_view_str(bad[i]), &keys, &err),
            VT_E_INVALID);
        ck_assert_ptr_null(strstr(err.text, "hush"));
    }
}
END_TEST

START_TEST(a_note_names_only_a_host_and_a_port)
{
    static const char *const bad[] = {
        "unix:/run/node", "http://host",   "http://u@host:1", "http://:1",
        "http://host:1/", "http://[::1:1", "http://a b:1",    "ftp://host:1"};

    ck_assert(vt_archive_url_ok(vt_view_str("https://data-1.example:7201")));
    ck_assert(vt_archive_url_ok(vt_view_str("http://[::1]:7201")));
    for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++) {
        ck_assert_msg(!vt_archive_url_ok(vt_view_str(bad[i])), "%s", bad[i]);
    }
}
END_TEST

int main(void)
{
    const TTest *const texts[] = {credentials_are_read_and_never_quoted,
                                  a_note_names_only_a_host_and_a_port};
    Suite *suite = suite_create("s3");
    TCase *served = tcase_create("requests");

    VT_SUITE_ADD(suite, "texts", texts);
    tcase_set_timeout(served, 120);
    tcase_add_checked_fixture(served, set_up, tear_down);
    tcase_add_test(served, the_checksum_is_that_of_rfc_1321);
    tcase_add_loop_test(served, a_transient_failure_is_retried, 0,
                        COUNT(transient));
    tcase_add_test(served, only_a_replacement_overwrites);
    tcase_add_loop_test(served, a_server_without_conditions_loses_no_object, 0,
                        2);
    tcase_add_test(served, half_a_response_is_discarded);
    tcase_add_loop_test(served, a_create_recognises_its_own_object, 0, 2);
    tcase_add_loop_test(served, a_create_takes_no_other_object_for_its_own, 0,
                        3);
    tcase_add_loop_test(served, a_lasting_failure_names_its_cure_at_once, 0,
                        COUNT(lasting));
    tcase_add_test(served, retries_run_out_and_return_with_the_server);
    tcase_add_test(served, a_stop_ends_the_retries);
    suite_add_tcase(suite, served);
    return vt_suite_run(suite);
}
