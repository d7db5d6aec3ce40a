/* SPDX-License-Identifier: Apache-2.0
 *
 * bench_delay.c - distance between the nodes. Their peers' addresses lead to
 * relays on loopback, which hold all bytes for a fixed time. One thread of the
 * benchmark serves them, so the nodes neither know of it nor pay for it.
 */
#include "cli/bench/bench.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/file.h"
#include "base/status.h"
#include "net/loop.h"

#include <arpa/inet.h>
#include <errno.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#define INI_MAX 65536u
#define READ_MAX (256u << 10)
/* In one direction. Above it the sender waits, as behind a TCP window. */
#define HELD_MAX (32u << 20)
/* Each node may dial each other one. */
#define LINKS_MAX (VT_DEVNET_NODES_MAX * VT_DEVNET_NODES_MAX)
#define NAP_NS UINT64_C(100000000)

/* One without bytes stands for the end of the stream. */
struct chunk {
    struct chunk *next;
    uint64_t due_ns;
    size_t len, written;
    uint8_t bytes[];
};

/* A socket, with what was read from it and waits for the link's other one. */
struct end {
    int fd, has_ended;
    struct chunk *first, *last;
    size_t held;
};

struct link {
    struct end ends[2];
};

struct vt_bench_relay {
    const struct vt_devnet *net;
    uint64_t delay_ns;
    pthread_t thread;
    int is_started;
    _Atomic int stop;
    uint32_t listener_count, link_count;
    int listeners[VT_DEVNET_NODES_MAX];
    struct link links[LINKS_MAX];
    struct pollfd polled[VT_DEVNET_NODES_MAX + 2 * LINKS_MAX];
    uint8_t buffer[READ_MAX];
};

static struct sockaddr_in loopback(uint16_t port)
{
    return (struct sockaddr_in){.sin_family = AF_INET,
                                .sin_port = htons(port),
                                .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
}

static void drop_first(struct end *from)
{
    struct chunk *chunk = from->first;

    from->first = chunk->next;
    from->held -= chunk->len;
    vt_free(chunk);
}

static void close_link(struct vt_bench_relay *relay, struct link *link)
{
    for (struct end *end = link->ends; end < link->ends + 2; end++) {
        while (end->first != NULL) {
            drop_first(end);
        }
        (void)close(end->fd);
    }
    *link = relay->links[--relay->link_count];
}

/* If the node does not listen yet, the caller is dropped and dials again. */
static void accept_link(struct vt_bench_relay *relay, uint32_t node)
{
    static const int on = 1;
    const struct sockaddr_in to = loopback(relay->net->nodes[node].port);
    const int in = accept4(relay->listeners[node], NULL, NULL, SOCK_CLOEXEC);
    const int out =
        in < 0 ? -1 : socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);

    if (out >= 0 && relay->link_count < LINKS_MAX &&
        connect(out, (const struct sockaddr *)&to, sizeof to) == 0) {
        (void)setsockopt(in, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on);
        (void)setsockopt(out, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on);
        relay->links[relay->link_count++] =
            (struct link){{{.fd = in}, {.fd = out}}};
        return;
    }
    if (out >= 0) {
        (void)close(out);
    }
    if (in >= 0) {
        (void)close(in);
    }
}

/* Returns 0 if there is no memory. */
static int take_in(struct vt_bench_relay *relay, struct end *from)
{
    const ssize_t got = recv(from->fd, relay->buffer, READ_MAX, MSG_DONTWAIT);
    const size_t len = got > 0 ? (size_t)got : 0;
    struct chunk *chunk;

    if (got < 0 && (errno == EAGAIN || errno == EINTR)) {
        return 1;
    }
    chunk = vt_alloc(sizeof *chunk + len);
    if (chunk == NULL) {
        return 0;
    }
    chunk->due_ns = vt_clock_mono_ns() + relay->delay_ns;
    chunk->len = len;
    memcpy(chunk->bytes, relay->buffer, len);
    *(from->first == NULL ? &from->first : &from->last->next) = chunk;
    from->last = chunk;
    from->held += len;
    from->has_ended = len == 0;
    return 1;
}

/* Writes what is due and fits. Returns 0 when the link is over. */
static int pass_on(struct end *from, int to, uint64_t now)
{
    while (from->first != NULL && from->first->due_ns <= now) {
        struct chunk *chunk = from->first;
        ssize_t put;

        if (chunk->len == 0) {
            return 0;
        }
        put = send(to, chunk->bytes + chunk->written,
                   chunk->len - chunk->written, MSG_DONTWAIT | MSG_NOSIGNAL);
        if (put < 0) {
            return errno == EAGAIN || errno == EINTR;
        }
        chunk->written += (size_t)put;
        if (chunk->written == chunk->len) {
            drop_first(from);
        }
    }
    return 1;
}

/* Shortens *nap_ns to when the next bytes for this end are due. */
static struct pollfd watch(const struct end *end, const struct end *other,
                           uint64_t now, uint64_t *nap_ns)
{
    const struct chunk *next = other->first;
    int events = end->has_ended || end->held >= HELD_MAX ? 0 : POLLIN;

    if (next != NULL && next->due_ns <= now) {
        events |= POLLOUT;
    } else if (next != NULL && next->due_ns - now < *nap_ns) {
        *nap_ns = next->due_ns - now;
    }
    return (struct pollfd){events == 0 ? -1 : end->fd, (short)events, 0};
}

static void await_work(struct vt_bench_relay *relay)
{
    const uint64_t now = vt_clock_mono_ns();
    uint64_t nap_ns = NAP_NS;
    nfds_t count = 0;

    for (uint32_t i = 0; i < relay->listener_count; i++) {
        relay->polled[count++] =
            (struct pollfd){relay->listeners[i], POLLIN, 0};
    }
    for (uint32_t i = 0; i < relay->link_count; i++) {
        const struct end *ends = relay->links[i].ends;

        relay->polled[count++] = watch(&ends[0], &ends[1], now, &nap_ns);
        relay->polled[count++] = watch(&ends[1], &ends[0], now, &nap_ns);
    }
    (void)ppoll(relay->polled, count,
                &(struct timespec){.tv_nsec = (long)nap_ns}, NULL);
}

static int serve_link(struct vt_bench_relay *relay, struct link *link,
                      const struct pollfd polled[2])
{
    for (int i = 0; i < 2; i++) {
        const int is_readable =
            (polled[i].events & POLLIN) && (polled[i].revents & ~POLLOUT);

        if ((is_readable && !take_in(relay, &link->ends[i])) ||
            !pass_on(&link->ends[i], link->ends[1 - i].fd,
                     vt_clock_mono_ns())) {
            return 0;
        }
    }
    return 1;
}

static void *serve(void *arg)
{
    struct vt_bench_relay *relay = arg;

    while (!relay->stop) {
        await_work(relay);
        /* Backwards, because the last link takes the place of a closed one. */
        for (size_t i = relay->link_count; i-- > 0;) {
            if (!serve_link(relay, &relay->links[i],
                            &relay->polled[relay->listener_count + 2 * i])) {
                close_link(relay, &relay->links[i]);
            }
        }
        for (uint32_t i = 0; i < relay->listener_count; i++) {
            if (relay->polled[i].revents != 0) {
                accept_link(relay, i);
            }
        }
    }
    return NULL;
}

/* ---- setting up ---------------------------------------------------------- */

static vt_status add_listener(struct vt_bench_relay *relay,
                              char out[VT_ENDPOINT_MAX], struct vt_err *err)
{
    struct sockaddr_in address = loopback(0);
    socklen_t len = sizeof address;
    const int fd =
        socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);

    if (fd >= 0) {
        relay->listeners[relay->listener_count++] = fd;
    }
    if (fd < 0 || bind(fd, (const struct sockaddr *)&address, len) != 0 ||
        listen(fd, SOMAXCONN) != 0 ||
        getsockname(fd, (struct sockaddr *)&address, &len) != 0) {
        return vt_err_set(err, VT_E_IO, "--delay: no port for a relay: %s",
                          strerror(errno));
    }
    (void)snprintf(out, VT_ENDPOINT_MAX, "127.0.0.1:%u",
                   ntohs(address.sin_port));
    return VT_OK;
}

static vt_status redirect(const struct vt_devnet *net, uint32_t node,
                          struct vt_devnet_change *peers, struct vt_err *err)
{
    static const char *const drop[] = {NULL};
    SCOPED_BUF old = VT_BUF_INIT(INI_MAX);
    SCOPED_BUF text = VT_BUF_INIT(INI_MAX);
    char path[PATH_MAX];
    int error;

    (void)snprintf(path, sizeof path, "%s/%.16s/node.ini", net->dir,
                   net->nodes[node].name);
    error = vt_file_read(path, &old);
    if (error != 0) {
        return vt_err_set(err, VT_E_IO, "%s: %s", path, strerror(error));
    }
    (void)vt_devnet_ini(vt_buf_text(&old), peers, net->node_count, drop, &text);
    return vt_file_write(path, &text, 0600, err);
}

vt_status vt_bench_relay_new(const struct vt_devnet *net, uint64_t delay_ns,
                             struct vt_bench_relay **out, struct vt_err *err)
{
    struct vt_bench_relay *relay = vt_alloc(sizeof *relay);
    struct vt_devnet_change peers[VT_DEVNET_NODES_MAX];
    char addresses[VT_DEVNET_NODES_MAX][VT_ENDPOINT_MAX];
    vt_status status = VT_OK;

    *out = relay;
    if (relay == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for the relays");
    }
    relay->net = net;
    relay->delay_ns = delay_ns;
    for (uint32_t i = 0; i < net->node_count && status == VT_OK; i++) {
        peers[i] = (struct vt_devnet_change){"peers", net->nodes[i].name,
                                             addresses[i], 0};
        status = add_listener(relay, addresses[i], err);
    }
    for (uint32_t i = 0; i < net->node_count && status == VT_OK; i++) {
        status = redirect(net, i, peers, err);
    }
    if (status != VT_OK) {
        return status;
    }
    relay->is_started = pthread_create(&relay->thread, NULL, serve, relay) == 0;
    return relay->is_started
               ? VT_OK
               : vt_err_set(err, VT_E_NOMEM, "no thread for the relays");
}

void vt_bench_relay_free(struct vt_bench_relay *relay)
{
    if (relay == NULL) {
        return;
    }
    relay->stop = 1;
    if (relay->is_started) {
        (void)pthread_join(relay->thread, NULL);
    }
    while (relay->link_count > 0) {
        close_link(relay, &relay->links[0]);
    }
    for (uint32_t i = 0; i < relay->listener_count; i++) {
        (void)close(relay->listeners[i]);
    }
    vt_free(relay);
}
