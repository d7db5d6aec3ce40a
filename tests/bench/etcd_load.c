/* SPDX-License-Identifier: Apache-2.0
 *
 * etcd_load.c - puts to an etcd cluster through its native gRPC API, from one
 * thread. It prints one JSON object.
 *
 *   etcd_load WINDOW BYTES SECONDS IPV4:PORT...
 *
 * WINDOW puts of BYTES each are in flight. The members take turns, and each has
 * one HTTP/2 connection, as with etcd's own client.
 */
#include "base/hash.h"
#include "net/loop.h"

#include <arpa/inet.h>
#include <errno.h>
#include <inttypes.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <nghttp2/nghttp2.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#define MEMBERS_MAX 16u
#define WINDOW_MAX 65536u
#define VALUE_MIN 128u /* so that its length takes two bytes */
#define VALUE_MAX 4096u
#define SAMPLES_MAX (1u << 22)
#define KEYS 256u /* as many as the other side has accounts */
#define KEY_AT 7u /* in the request */
#define IO_BYTES 65536u
#define NS_PER_S UINT64_C(1000000000)
#define DRAIN_NS (10 * NS_PER_S)
#define HEADER(name, value)                                                    \
    {                                                                          \
        (uint8_t *)(uintptr_t)(name), (uint8_t *)(uintptr_t)(value),           \
            sizeof(name) - 1, sizeof(value) - 1, NGHTTP2_NV_FLAG_NONE          \
    }

struct member {
    int fd;
    nghttp2_session *session;
    uint8_t out[IO_BYTES]; /* gathers many frames for one write */
    size_t out_len;
};

struct put {
    uint64_t sent_ns;
    size_t written; /* bytes of the request */
    uint8_t key;
    int is_ok;
};

static struct member members[MEMBERS_MAX];
static size_t member_count;
static uint8_t request[VALUE_MAX + 16];
static size_t request_len;
static uint32_t samples_us[SAMPLES_MAX];
static size_t sample_count;
static uint64_t started, ended, failed;

static _Noreturn void die(const char *what, const char *why)
{
    (void)fprintf(stderr, "etcd_load: %s: %s\n", what, why);
    exit(1);
}

static void require(ssize_t result, const char *what)
{
    if (result < 0) {
        die(what, nghttp2_strerror((int)result));
    }
}

/* A gRPC message is a flag, a big-endian length and the protocol buffer, here
 * PutRequest {bytes key = 1; bytes value = 2;} with a key of one byte. */
static void make_request(size_t bytes)
{
    const size_t message = 6 + bytes;
    const uint8_t head[] = {
        0, 0, 0,    (uint8_t)(message >> 8), (uint8_t)message,     0x0a,
        1, 0, 0x12, (uint8_t)(bytes | 0x80), (uint8_t)(bytes >> 7)};

    if (bytes < VALUE_MIN || bytes > VALUE_MAX) {
        die("BYTES", "it must be from 128 to 4096");
    }
    memcpy(request, head, sizeof head);
    request_len = sizeof head + bytes;
    if (vt_random(request + sizeof head, bytes) != VT_OK) {
        die("the value", "no random numbers");
    }
}

/* ---- what nghttp2 calls -------------------------------------------------- */

static ssize_t on_body(nghttp2_session *session, int32_t stream, uint8_t *buf,
                       size_t room, uint32_t *flags,
                       nghttp2_data_source *source, void *user)
{
    struct put *put = source->ptr;
    const size_t left = request_len - put->written;
    const size_t len = left < room ? left : room;

    (void)session, (void)stream, (void)user;
    request[KEY_AT] = put->key;
    memcpy(buf, request + put->written, len);
    put->written += len;
    if (len == left) {
        *flags |= NGHTTP2_DATA_FLAG_EOF;
    }
    return (ssize_t)len;
}

static ssize_t on_send(nghttp2_session *session, const uint8_t *bytes,
                       size_t len, int flags, void *user)
{
    struct member *m = user;
    const size_t room = sizeof m->out - m->out_len;

    (void)session, (void)flags;
    len = len < room ? len : room;
    memcpy(m->out + m->out_len, bytes, len);
    m->out_len += len;
    return len > 0 ? (ssize_t)len : NGHTTP2_ERR_WOULDBLOCK;
}

/* nghttp2 terminates names and values with a NUL. */
static int on_header(nghttp2_session *session, const nghttp2_frame *frame,
                     const uint8_t *name, size_t name_len, const uint8_t *value,
                     size_t value_len, uint8_t flags, void *user)
{
    struct put *put =
        nghttp2_session_get_stream_user_data(session, frame->hd.stream_id);

    (void)name_len, (void)flags, (void)user;
    if (put != NULL && strcmp((const char *)name, "grpc-status") == 0) {
        put->is_ok = strcmp((const char *)value, "0") == 0;
    } else if (strcmp((const char *)name, "grpc-message") == 0 &&
               value_len > 0 && failed == 0) {
        (void)fprintf(stderr, "etcd_load: %.200s\n", (const char *)value);
    }
    return 0;
}

static int on_close(nghttp2_session *session, int32_t stream, uint32_t error,
                    void *user)
{
    struct put *put = nghttp2_session_get_stream_user_data(session, stream);
    const uint64_t us = (vt_clock_mono_ns() - put->sent_ns) / 1000;

    (void)user;
    ended++;
    if (error != 0 || !put->is_ok) {
        failed++;
    } else if (sample_count < SAMPLES_MAX) {
        samples_us[sample_count++] = (uint32_t)us;
    }
    free(put);
    return 0;
}

/* ---- one connection ------------------------------------------------------ */

static int connect_to(const char *endpoint)
{
    struct sockaddr_in address = {.sin_family = AF_INET};
    const char *colon = strrchr(endpoint, ':');
    char host[64] = "";
    int one = 1;
    int fd;

    if (colon != NULL && (size_t)(colon - endpoint) < sizeof host) {
        memcpy(host, endpoint, (size_t)(colon - endpoint));
        address.sin_port = htons((uint16_t)strtoul(colon + 1, NULL, 10));
    }
    if (inet_pton(AF_INET, host, &address.sin_addr) != 1) {
        die(endpoint, "it is not IPV4:PORT");
    }
    fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    if (fd < 0 ||
        connect(fd, (const struct sockaddr *)&address, sizeof address) != 0) {
        die(endpoint, strerror(errno));
    }
    (void)setsockopt(fd, IPPROTO_TCP, TCP_NODELAY, &one, sizeof one);
    return fd;
}

static void open_member(struct member *m, const char *endpoint)
{
    nghttp2_session_callbacks *calls;

    m->fd = connect_to(endpoint);
    require(nghttp2_session_callbacks_new(&calls), "callbacks");
    nghttp2_session_callbacks_set_send_callback(calls, on_send);
    nghttp2_session_callbacks_set_on_header_callback(calls, on_header);
    nghttp2_session_callbacks_set_on_stream_close_callback(calls, on_close);
    require(nghttp2_session_client_new(&m->session, calls, m), "session");
    nghttp2_session_callbacks_del(calls);
    require(nghttp2_submit_settings(m->session, NGHTTP2_FLAG_NONE, NULL, 0),
            "settings");
    /* Flow control must never hold etcd's answers back. */
    require(nghttp2_session_set_local_window_size(m->session, NGHTTP2_FLAG_NONE,
                                                  0, 1 << 30),
            "window");
}

static void start_put(struct member *m)
{
    static const nghttp2_nv headers[] = {
        HEADER(":method", "POST"),
        HEADER(":scheme", "http"),
        HEADER(":authority", "etcd"),
        HEADER(":path", "/etcdserverpb.KV/Put"),
        HEADER("content-type", "application/grpc"),
        HEADER("te", "trailers")};
    struct put *put = calloc(1, sizeof *put);
    const nghttp2_data_provider body = {.source.ptr = put,
                                        .read_callback = on_body};

    if (put == NULL) {
        die("a put", "no memory");
    }
    put->key = (uint8_t)(started++ % KEYS);
    put->sent_ns = vt_clock_mono_ns();
    require(nghttp2_submit_request(m->session, NULL, headers,
                                   sizeof headers / sizeof headers[0], &body,
                                   put),
            "a put");
}

/* Writes until nothing is left or the socket is full. */
static void write_all(struct member *m)
{
    ssize_t n = 1;

    require(nghttp2_session_send(m->session), "sending");
    while (m->out_len > 0 && n > 0) {
        n = send(m->fd, m->out, m->out_len, MSG_NOSIGNAL | MSG_DONTWAIT);
        if (n > 0) {
            m->out_len -= (size_t)n;
            memmove(m->out, m->out + n, m->out_len);
            require(nghttp2_session_send(m->session), "sending");
        } else if (errno != EAGAIN && errno != EINTR) {
            die("sending", strerror(errno));
        }
    }
}

static void read_some(struct member *m)
{
    uint8_t bytes[IO_BYTES];
    const ssize_t n = recv(m->fd, bytes, sizeof bytes, MSG_DONTWAIT);

    if (n > 0) {
        require(nghttp2_session_mem_recv(m->session, bytes, (size_t)n),
                "an answer");
    } else if (n == 0 || (errno != EAGAIN && errno != EINTR)) {
        die("a connection ended", n == 0 ? "etcd closed it" : strerror(errno));
    }
}

/* ---- the run ------------------------------------------------------------- */

static void exchange(void)
{
    struct pollfd fds[MEMBERS_MAX];

    for (size_t i = 0; i < member_count; i++) {
        write_all(&members[i]);
        fds[i] = (struct pollfd){
            .fd = members[i].fd,
            .events = members[i].out_len > 0 ? POLLIN | POLLOUT : POLLIN};
    }
    (void)poll(fds, member_count, 100);
    for (size_t i = 0; i < member_count; i++) {
        if ((fds[i].revents & ~POLLOUT) != 0) {
            read_some(&members[i]);
        }
    }
}

/* Returns the time until the last answer. */
static uint64_t run(uint64_t window, uint64_t seconds)
{
    const uint64_t start = vt_clock_mono_ns();
    const uint64_t end = start + seconds * NS_PER_S;

    while (vt_clock_mono_ns() < end) {
        while (started - ended < window) {
            start_put(&members[started % member_count]);
        }
        exchange();
    }
    while (ended < started && vt_clock_mono_ns() < end + DRAIN_NS) {
        exchange();
    }
    failed += started - ended;
    return vt_clock_mono_ns() - start;
}

static int by_value(const void *a, const void *b)
{
    const uint32_t *x = a;
    const uint32_t *y = b;

    return *x < *y ? -1 : *x > *y;
}

static double at_permille(size_t permille)
{
    const size_t last = sample_count == 0 ? 0 : sample_count - 1;
    const size_t at = last * permille / 1000;

    return samples_us[at] / 1e3;
}

static void report(uint64_t spent_ns)
{
    const uint64_t done = started - failed;

    qsort(samples_us, sample_count, sizeof *samples_us, by_value);
    (void)printf("{\"done\":%" PRIu64 ",\"failed\":%" PRIu64 ",\"tps\":%.1f,"
                 "\"latency_p50_ms\":%.3f,\"latency_p99_ms\":%.3f}\n",
                 done, failed, (double)done * 1e9 / (double)spent_ns,
                 at_permille(500), at_permille(990));
}

int main(int argc, char **argv)
{
    uint64_t window;

    if (argc < 5 || (size_t)argc > 4 + MEMBERS_MAX) {
        (void)fprintf(stderr, "etcd_load WINDOW BYTES SECONDS IPV4:PORT...\n");
        return 2;
    }
    window = strtoull(argv[1], NULL, 10);
    if (window == 0 || window > WINDOW_MAX) {
        die("WINDOW", "it must be from 1 to 65536");
    }
    make_request(strtoul(argv[2], NULL, 10));
    member_count = (size_t)argc - 4;
    for (size_t i = 0; i < member_count; i++) {
        open_member(&members[i], argv[4 + i]);
    }
    report(run(window, strtoull(argv[3], NULL, 10)));
    return 0;
}
