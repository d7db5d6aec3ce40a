/* SPDX-License-Identifier: Apache-2.0
 *
 * gate.c - the listener, its connections, their clocks and their end. What
 * comes in is in gate_in.c, and what goes out in http.c.
 */
#include "gate.h"

#include "gate_conn.h"

#include <event2/buffer.h>
#include <event2/event.h>
#include <event2/listener.h>

#include <errno.h>
#include <string.h>
#include <sys/socket.h>

#define RETRY_S 1

static void accept_if_room(struct vt_gate *http);

static void *new_zeroed(const struct vt_gate_args *args, size_t size)
{
    void *block = args->resize(NULL, size);

    return block == NULL ? NULL : memset(block, 0, size);
}

void vt_gate_notify(const struct vt_gate *http, enum vt_gate_notice what,
                    int value)
{
    http->args.on_notice(http->args.ctx, what, value);
}

void vt_gate_timer(struct vt_gate_conn *conn, uint64_t ns)
{
    struct timeval tv = {(time_t)(ns / 1000000000u),
                         (suseconds_t)(ns % 1000000000u / 1000u)};

    (void)event_add(conn->timer, &tv);
}

void vt_gate_timer_ms(struct vt_gate_conn *conn, uint32_t ms)
{
    vt_gate_timer(conn, (uint64_t)ms * 1000000u);
}

static void forget_request(struct vt_gate_conn *conn)
{
    vt_gate_leave_line(conn);
    conn->http->body_bytes -= conn->body_len;
    conn->body_len = 0;
    vt_chunked_fini(&conn->chunks);
    vt_http_buf_fini(&conn->head_bytes);
    conn->head = (struct vt_head){.method = VT_HTTP_GET};
    conn->scan = (struct vt_head_scan){0};
    conn->call = NULL;
    conn->on_drained = NULL;
    conn->on_input = NULL;
}

void vt_gate_cut(struct vt_gate_conn *conn)
{
    conn->state = VT_CONN_LINGER; /* nothing more is read or sent */
    (void)event_del(conn->timer);
    bufferevent_trigger_event(conn->socket, BEV_EVENT_READING | BEV_EVENT_EOF,
                              BEV_TRIG_DEFER_CALLBACKS);
}

/* ---- output -------------------------------------------------------------- */

void vt_gate_write(struct vt_gate_conn *conn)
{
    struct evbuffer *out = bufferevent_get_output(conn->socket);

    if (evbuffer_get_length(out) > 0) {
        (void)evbuffer_unfreeze(out, 1);
        (void)evbuffer_write(out, bufferevent_getfd(conn->socket));
        (void)evbuffer_freeze(out, 1);
    }
    if (evbuffer_get_length(out) > 0) {
        (void)bufferevent_enable(conn->socket, EV_WRITE);
    }
}

static void start_linger(struct vt_gate_conn *conn)
{
    conn->state = VT_CONN_LINGER;
    if (conn->client.tls != NULL) {
        conn->http->args.tls->shutdown(conn->client.tls,
                                       bufferevent_getfd(conn->socket));
    }
    /* no more from us, but the client shall be able to read it: closing with
     * unread input would reset the connection */
    (void)shutdown(bufferevent_getfd(conn->socket), SHUT_WR);
    vt_gate_timer_ms(conn, VT_GATE_LINGER_MS);
    accept_if_room(conn->http); /* It can give way now. */
}

static void on_flushed(struct vt_gate_conn *conn)
{
    (void)bufferevent_disable(conn->socket, EV_WRITE);
    switch (conn->state) {
    case VT_CONN_FLUSH:
        (void)bufferevent_enable(conn->socket, EV_READ);
        if (conn->must_close) {
            start_linger(conn);
        } else {
            conn->state = VT_CONN_IDLE;
            conn->is_admitted = false;
            conn->idle_since_ns = vt_gate_now_ns();
            vt_gate_timer_ms(conn, VT_GATE_IDLE_MS);
        }
        break;
    case VT_CONN_LINGER:
        start_linger(conn);
        break;
    case VT_CONN_BUSY:
        if (conn->on_drained != NULL) {
            conn->on_drained(conn->ctx);
        }
        break;
    case VT_CONN_HEAD:
    case VT_CONN_BODY:
    case VT_CONN_IDLE:
    case VT_CONN_FULL:
        break;
    }
}

static void on_output(struct evbuffer *out, const struct evbuffer_cb_info *info,
                      void *ctx)
{
    struct vt_gate_conn *conn = ctx;

    conn->http->backlogs += info->n_added;
    conn->http->backlogs -= info->n_deleted;
    if (info->n_deleted > 0 && evbuffer_get_length(out) == 0) {
        on_flushed(conn);
    }
}

void vt_gate_done(struct vt_gate_conn *conn, enum vt_gate_state next)
{
    forget_request(conn);
    conn->state = next;
    vt_gate_timer_ms(conn, VT_GATE_FLUSH_MS);
    if (next == VT_CONN_FLUSH &&
        evbuffer_get_length(bufferevent_get_output(conn->socket)) == 0) {
        on_flushed(conn); /* an HTTP/1.0 stream ends without further bytes */
    }
    vt_gate_write(conn);
    /* Neither the next request nor the end of the input cuts an answer short.
     */
    if (conn->state == VT_CONN_FLUSH) {
        (void)bufferevent_disable(conn->socket, EV_READ);
    }
}

/* ---- clocks -------------------------------------------------------------- */

static void on_timer(evutil_socket_t fd, short what, void *ctx)
{
    struct vt_gate_conn *conn = ctx;

    (void)fd;
    (void)what;
    switch (conn->state) {
    case VT_CONN_HEAD:
        if (conn->scan.done == 0) {
            vt_gate_cut(conn); /* connected, and never said a word */
        } else {
            vt_gate_refuse(conn, 408, "the head did not come in time");
        }
        break;
    case VT_CONN_BODY:
        vt_gate_refuse(conn, 408, "the body did not come in time");
        break;
    case VT_CONN_FULL:
        vt_gate_refuse(conn, 503, VT_GATE_FULL_TEXT);
        break;
    case VT_CONN_BUSY:
    case VT_CONN_FLUSH:
    case VT_CONN_IDLE:
    case VT_CONN_LINGER:
        vt_gate_cut(conn);
        break;
    }
}

/* ---- connections --------------------------------------------------------- */

/* on_retry tries again, instead of the loop at once and for ever. */
static void pause_accepting(const struct vt_gate *http)
{
    const struct timeval pause = {RETRY_S, 0};

    (void)evconnlistener_disable(http->listener);
    (void)event_add(http->retry, &pause);
}

static bool waits_for_client(const struct vt_gate_conn *conn)
{
    return conn->state == VT_CONN_IDLE || conn->state == VT_CONN_HEAD ||
           conn->state == VT_CONN_BODY;
}

/* Returns a connection that is over, or else the one that has waited longest
 * for its client, who connects again as after a timeout. Clients that are at
 * work keep their places, so that a flood cannot displace them. */
static struct vt_gate_conn *find_dispensable(const struct vt_gate *http)
{
    uint64_t since_ns =
        vt_gate_now_ns() - VT_GATE_GIVE_WAY_MS * UINT64_C(1000000);
    struct vt_gate_conn *oldest = nullptr;
    struct vt_gate_conn *over = nullptr;

    for (struct vt_gate_conn *conn = LIST_FIRST(&http->conns); conn != nullptr;
         conn = LIST_NEXT(conn, entry)) {
        if (conn->state == VT_CONN_LINGER &&
            evbuffer_get_length(bufferevent_get_output(conn->socket)) == 0) {
            over = conn;
        } else if (waits_for_client(conn) && conn->idle_since_ns <= since_ns) {
            since_ns = conn->idle_since_ns;
            oldest = conn;
        }
    }
    return over != nullptr ? over : oldest;
}

static void accept_if_room(struct vt_gate *http)
{
    if (http->spare == NULL) {
        http->spare = new_zeroed(&http->args, sizeof *http->spare);
    }
    if (http->spare != NULL &&
        (http->clients < http->args.clients_max + VT_GATE_SURPLUS_MAX ||
         find_dispensable(http) != nullptr)) {
        (void)evconnlistener_enable(http->listener);
    } else {
        pause_accepting(http);
    }
}

static void conn_free(struct vt_gate_conn *conn)
{
    struct vt_gate *http = conn->http;
    struct vt_http_call *call = conn->call;
    struct evbuffer *out = bufferevent_get_output(conn->socket);

    if (call != NULL) {
        call->conn = NULL;
        if (call->on_gone != NULL) {
            call->on_gone(call->ctx);
        }
    }
    forget_request(conn);
    http->backlogs -= evbuffer_get_length(out);
    (void)evbuffer_remove_cb(out, on_output, conn);
    bufferevent_free(conn->socket);
    if (conn->timer != NULL) {
        event_free(conn->timer);
    }
    if (conn->client.tls != NULL) {
        http->args.tls->free(conn->client.tls);
    }
    LIST_REMOVE(conn, entry);
    explicit_bzero(conn, sizeof *conn); /* it may hold a token */
    free(conn);
    vt_gate_notify(http, VT_GATE_CLIENTS, (int)--http->clients);
    accept_if_room(http);
}

/* The client has left, has taken nothing for too long, or was cut. */
static void on_end(struct bufferevent *socket, short what, void *ctx)
{
    (void)socket;
    (void)what;
    conn_free(ctx);
}

static void make_room(struct vt_gate *http)
{
    struct vt_gate_conn *conn;

    while (http->clients >= http->args.clients_max &&
           (conn = find_dispensable(http)) != nullptr) {
        conn_free(conn);
    }
}

static struct in6_addr peer_of(const struct sockaddr *address)
{
    const uint8_t *bytes = (const uint8_t *)address;
    struct in6_addr peer = {.s6_addr = {[10] = 0xff, 0xff, 127, 0, 0, 1}};

    if (address->sa_family == AF_INET6) {
        memcpy(&peer, bytes + offsetof(struct sockaddr_in6, sin6_addr), 16);
    } else if (address->sa_family == AF_INET) {
        memcpy(&peer.s6_addr[12],
               bytes + offsetof(struct sockaddr_in, sin_addr), 4);
    }
    return peer;
}

/* Returns 0 if out of memory. */
static int conn_start(struct vt_gate_conn *conn)
{
    const struct vt_gate_args *args = &conn->http->args;
    const struct timeval stall = {(time_t)(args->stall_ms / 1000),
                                  (suseconds_t)(args->stall_ms % 1000 * 1000)};

    conn->head_bytes.resize = args->resize;
    conn->timer = evtimer_new(args->base, on_timer, conn);
    if (conn->timer == NULL ||
        evbuffer_add_cb(bufferevent_get_output(conn->socket), on_output,
                        conn) == NULL) {
        return 0;
    }
    conn->idle_since_ns = vt_gate_now_ns();
    conn->is_surplus = conn->http->clients > args->clients_max;
    if (conn->is_surplus) {
        conn->state = VT_CONN_FULL;
        /* The answer depends on the request, if one comes. */
        vt_gate_timer_ms(conn, VT_GATE_LINGER_MS);
    } else {
        vt_gate_timer(conn, args->head_deadline_ns);
    }
    bufferevent_setcb(conn->socket, vt_gate_on_input, NULL, on_end, conn);
    (void)bufferevent_set_timeouts(conn->socket, NULL, &stall);
    (void)bufferevent_disable(conn->socket, EV_WRITE);
    return bufferevent_enable(conn->socket, EV_READ) == 0;
}

static void on_accept(struct evconnlistener *listener, evutil_socket_t fd,
                      struct sockaddr *address, int address_len, void *ctx)
{
    struct vt_gate *http = ctx;
    struct vt_gate_conn *conn = http->spare;

    (void)listener;
    (void)address_len;
    make_room(http);
    conn->client.peer = peer_of(address);
    conn->socket =
        bufferevent_socket_new(http->args.base, fd, BEV_OPT_CLOSE_ON_FREE);
    if (conn->socket == NULL) {
        (void)evutil_closesocket(fd);
        return;
    }
    http->spare = NULL;
    conn->http = http;
    LIST_INSERT_HEAD(&http->conns, conn, entry);
    vt_gate_notify(http, VT_GATE_CLIENTS, (int)++http->clients);
    accept_if_room(http);
    if (!conn_start(conn)) {
        conn_free(conn);
    }
}

/* ---- the server ---------------------------------------------------------- */

static void on_retry(evutil_socket_t fd, short what, void *ctx)
{
    (void)fd;
    (void)what;
    accept_if_room(ctx);
}

/* Out of file descriptors, most likely. */
static void on_accept_error(struct evconnlistener *listener, void *ctx)
{
    (void)listener;
    vt_gate_notify(ctx, VT_GATE_CANNOT_ACCEPT, errno);
    pause_accepting(ctx);
}

/* Returns 0 if out of memory. */
static int start(struct vt_gate *http)
{
    struct vt_gate_args *args = &http->args;

    args->stall_ms = args->stall_ms == 0 ? VT_GATE_STALL_MS : args->stall_ms;
    args->answer_ms =
        args->answer_ms == 0 ? VT_GATE_ANSWER_MS : args->answer_ms;
    http->spare = new_zeroed(&http->args, sizeof *http->spare);
    http->retry = evtimer_new(args->base, on_retry, http);
    http->round = evtimer_new(args->base, vt_gate_on_round, http);
    TAILQ_INIT(&http->waiting);
    http->listener = evconnlistener_new(args->base, on_accept, http,
                                        LEV_OPT_CLOSE_ON_EXEC, 0, args->socket);
    if (http->spare == NULL || http->retry == NULL || http->round == NULL ||
        http->listener == NULL) {
        return 0;
    }
    evconnlistener_set_error_cb(http->listener, on_accept_error);
    return 1;
}

struct vt_gate *vt_gate_new(const struct vt_gate_args *args)
{
    struct vt_gate *http = new_zeroed(args, sizeof *http);

    if (http == NULL) {
        return NULL;
    }
    http->args = *args;
    if (!start(http)) {
        vt_gate_free(http);
        return NULL;
    }
    return http;
}

void vt_gate_free(struct vt_gate *http)
{
    if (http == NULL) {
        return;
    }
    while (!LIST_EMPTY(&http->conns)) {
        conn_free(LIST_FIRST(&http->conns));
    }
    if (http->listener != NULL) {
        evconnlistener_free(http->listener);
    }
    if (http->retry != NULL) {
        event_free(http->retry);
    }
    if (http->round != NULL) {
        event_free(http->round);
    }
    free(http->spare);
    free(http);
}
