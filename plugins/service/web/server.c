/* SPDX-License-Identifier: Apache-2.0
 *
 * server.c - see server.h.
 */
#include "server.h"

#include <event2/buffer.h>
#include <event2/bufferevent.h>
#include <event2/listener.h>

#include <errno.h>
#include <netinet/tcp.h>
#include <stdio.h>
#include <string.h>
#include <sys/eventfd.h>
#include <unistd.h>

#define HEADERS_MAX (16 << 10)
#define BODY_MAX (4 << 20) /* a node's default */
#define IDLE_S 30
#define TICK_US 250000
#define TICKS_PER_S (1000000u / TICK_US)
/* These are the limits of a node's API, with its defaults. */
#define DEADLINE_S 5u
#define BODY_RATE 65536u /* bytes that put the deadline off by a second */
#define RECEIVED_MAX ((size_t)8 * (HEADERS_MAX + BODY_MAX))

/* ---- connections --------------------------------------------------------- */

static void set_accepting(const struct web_server *s, int is_on)
{
    for (size_t i = 0; i < WEB_SITES; i++) {
        if (s->listeners[i].socket != NULL) {
            struct evconnlistener *listener =
                evhttp_bound_socket_get_listener(s->listeners[i].socket);

            (void)(is_on ? evconnlistener_enable(listener)
                         : evconnlistener_disable(listener));
        }
    }
}

static void forget_request(struct web_connection *c)
{
    c->server->received -= c->received;
    c->received = 0;
    c->ticks = 0;
}

/* evhttp closes a connection that reports a timeout. */
static void cut(struct web_connection *c)
{
    forget_request(c);
    bufferevent_trigger_event(c->socket, BEV_EVENT_READING | BEV_EVENT_TIMEOUT,
                              BEV_TRIG_DEFER_CALLBACKS);
}

static void on_input(struct evbuffer *input,
                     const struct evbuffer_cb_info *info, void *connection)
{
    struct web_connection *c = connection;

    (void)input;
    c->received += info->n_added;
    c->server->received += info->n_added;
    if (info->n_added > 0 && c->server->received > RECEIVED_MAX) {
        cut(c);
    }
}

/* evhttp's own timeout starts again with every byte. */
static void cut_late_requests(struct web_server *s)
{
    for (size_t i = 0; i < WEB_CONNECTIONS_MAX; i++) {
        struct web_connection *c = &s->connections[i];

        if (c->received > 0 &&
            ++c->ticks > (DEADLINE_S + c->received / BODY_RATE) * TICKS_PER_S) {
            cut(c);
        }
    }
}

/* evhttp cannot limit connections, and they share the node's descriptors. So we
 * keep a reference to each; one without callbacks has been closed. */
static void forget_closed(struct web_server *s)
{
    for (size_t i = 0; i < WEB_CONNECTIONS_MAX; i++) {
        struct web_connection *c = &s->connections[i];
        bufferevent_event_cb on_event = NULL;

        if (c->socket == NULL) {
            continue;
        }
        bufferevent_getcb(c->socket, NULL, NULL, &on_event, NULL);
        if (on_event == NULL) {
            forget_request(c);
            (void)bufferevent_decref(c->socket);
            c->socket = NULL;
            s->connection_count--;
        }
    }
}

/* Returns the slot of that socket, a free one for NULL, or NULL. */
static struct web_connection *find(struct web_server *s,
                                   const struct bufferevent *socket)
{
    for (size_t i = 0; i < WEB_CONNECTIONS_MAX; i++) {
        if (s->connections[i].socket == socket) {
            return &s->connections[i];
        }
    }
    return NULL;
}

static struct bufferevent *on_connection(struct event_base *base, void *server)
{
    struct web_server *s = server;
    struct bufferevent *socket = bufferevent_socket_new(base, -1, 0);
    struct web_connection *c;

    forget_closed(s);
    c = find(s, NULL);
    if (socket != NULL && c != NULL) {
        bufferevent_incref(socket);
        *c = (struct web_connection){.server = s, .socket = socket};
        (void)evbuffer_add_cb(bufferevent_get_input(socket), on_input, c);
        s->connection_count++;
    }
    if (s->connection_count == WEB_CONNECTIONS_MAX) {
        set_accepting(s, 0);
    }
    return socket;
}

static void on_request(struct evhttp_request *request, void *listener)
{
    const struct web_listener *l = listener;
    struct web_connection *c =
        find(l->server, evhttp_connection_get_bufferevent(
                            evhttp_request_get_connection(request)));

    if (c != NULL) {
        forget_request(c);
    }
    web_route(&l->server->routes, (enum web_site)(l - l->server->listeners),
              request);
}

/* ---- listening ----------------------------------------------------------- */

/* Returns 0 or an errno. */
static int take_port(struct web_listener *l)
{
    const int on = 1;
    struct evconnlistener *listener = evconnlistener_new_bind(
        l->server->base, NULL, NULL,
        LEV_OPT_CLOSE_ON_FREE | LEV_OPT_CLOSE_ON_EXEC | LEV_OPT_REUSEABLE,
        SOMAXCONN, (const struct sockaddr *)&l->address, sizeof l->address);

    if (listener == NULL) {
        return errno;
    }
    /* Connections inherit this, so the end of an answer is not held back. */
    (void)setsockopt(evconnlistener_get_fd(listener), IPPROTO_TCP, TCP_NODELAY,
                     &on, sizeof on);
    l->socket = evhttp_bind_listener(l->http, listener);
    if (l->socket == NULL) {
        evconnlistener_free(listener);
        return ENOMEM;
    }
    return 0;
}

/* Takes both ports or neither, so that one process serves both origins. */
static void take_ports(struct web_server *s)
{
    struct web_listener *first = &s->listeners[WEB_MAIN];
    struct web_listener *last = first;
    char message[SV_MESSAGE_SIZE];
    int error = take_port(first);

    if (error == 0) {
        last = &s->listeners[WEB_WALLET];
        error = take_port(last);
    }
    if (error != 0 && first->socket != NULL) {
        evhttp_del_accept_socket(first->http, first->socket);
        first->socket = NULL;
    }
    if (error == 0 || (error == EADDRINUSE && s->is_standby && last == first)) {
        sv_worker_succeed(&s->worker);
        return;
    }
    (void)snprintf(message, sizeof message,
                   "cannot listen on port %u: %s; free it, or change the "
                   "option %s",
                   ntohs(last->address.sin_port), strerror(error),
                   last == first ? "listen" : "wallet_listen");
    sv_worker_fail(&s->worker, message);
}

static void on_tick(evutil_socket_t fd, short what, void *server)
{
    struct web_server *s = server;

    (void)fd;
    (void)what;
    if (s->listeners[WEB_MAIN].socket == NULL) {
        take_ports(s);
    }
    forget_closed(s);
    cut_late_requests(s);
    set_accepting(s, s->connection_count < WEB_CONNECTIONS_MAX);
}

/* ---- life cycle ---------------------------------------------------------- */

static void on_stop(evutil_socket_t fd, short what, void *base)
{
    (void)fd;
    (void)what;
    (void)event_base_loopbreak(base);
}

static void *run(void *server)
{
    struct web_server *s = server;

    if (!web_index_start(s->routes.index)) {
        sv_worker_fail(&s->worker, "cannot start a thread for index queries");
    }
    (void)event_base_dispatch(s->base);
    return NULL;
}

static int prepare(struct web_server *s, struct web_listener *l)
{
    l->server = s;
    l->http = evhttp_new(s->base);
    if (l->http == NULL) {
        return 0;
    }
    evhttp_set_allowed_methods(l->http, EVHTTP_REQ_GET | EVHTTP_REQ_HEAD |
                                            EVHTTP_REQ_POST);
    evhttp_set_max_headers_size(l->http, HEADERS_MAX);
    evhttp_set_max_body_size(l->http, BODY_MAX);
    evhttp_set_timeout(l->http, IDLE_S);
    evhttp_set_bevcb(l->http, on_connection, s);
    evhttp_set_gencb(l->http, on_request, l);
    return 1;
}

vt_status web_server_start(struct web_server *s, struct vt_err *err)
{
    static const struct timeval tick = {0, TICK_US};
    vt_status status;

    s->stop_fd = eventfd(0, EFD_CLOEXEC);
    s->on_stop = event_new(s->base, s->stop_fd, EV_READ, on_stop, s->base);
    s->on_tick = event_new(s->base, -1, EV_PERSIST, on_tick, s);
    if (s->stop_fd < 0 || s->on_stop == NULL || s->on_tick == NULL ||
        event_add(s->on_stop, NULL) != 0 || event_add(s->on_tick, &tick) != 0 ||
        !prepare(s, &s->listeners[WEB_MAIN]) ||
        !prepare(s, &s->listeners[WEB_WALLET])) {
        return sv_error(err, VT_E_NOMEM, "cannot create the web server");
    }
    take_ports(s);
    status = sv_worker_start(&s->worker, run, s, err);
    s->is_started = status == VT_OK;
    return status;
}

void web_server_fini(struct web_server *s)
{
    if (s->is_started) {
        (void)eventfd_write(s->stop_fd, 1);
        sv_worker_stop(&s->worker);
    }
    web_upstream_free(s->routes.upstream);
    web_index_free(s->routes.index);
    for (size_t i = 0; i < WEB_SITES; i++) {
        if (s->listeners[i].http != NULL) {
            evhttp_free(s->listeners[i].http);
        }
    }
    forget_closed(s);
    if (s->on_tick != NULL) {
        event_free(s->on_tick);
    }
    if (s->on_stop != NULL) {
        event_free(s->on_stop);
        (void)close(s->stop_fd);
    }
    if (s->base != NULL) {
        event_base_free(s->base);
    }
}
