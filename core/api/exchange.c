/* SPDX-License-Identifier: Apache-2.0
 *
 * exchange.c - see exchange.h.
 */
#include "api/exchange.h"

#include "net/outgoing.h"
#include "net/resources.h"

#include <event2/buffer.h>
#include <event2/bufferevent.h>
#include <event2/dns.h>
#include <event2/event.h>
#include <event2/http.h>

#include <pthread.h>
#include <stdio.h>
#include <sys/socket.h>
#include <time.h>

#define HEAD_MAX 16384
#define DESCRIPTORS_NEEDED 12u /* six, and a margin for other threads */

struct running {
    struct vt_exchange *x;
    struct event_base *base;
    /* NULL: host is a number, or the C library has to look it up and blocks */
    struct evdns_base *dns;
    struct event *tick, *connect_limit;
    struct evhttp_connection *connection;
};

static uint64_t read_date_ms(struct evhttp_request *request)
{
    const char *date =
        evhttp_find_header(evhttp_request_get_input_headers(request), "Date");
    struct tm parts = {0};
    time_t seconds = 0;

    if (date != NULL &&
        strptime(date, "%a, %d %b %Y %H:%M:%S GMT", &parts) != NULL) {
        seconds = timegm(&parts);
    }
    return seconds > 0 ? (uint64_t)seconds * 1000 : 0;
}

/* request is NULL when the connection ended without an answer. */
static void on_answer(struct evhttp_request *request, void *ctx)
{
    const struct running *r = ctx;
    struct evbuffer *body;
    size_t len;
    uint8_t *room;

    r->x->is_over = 1;
    (void)event_base_loopbreak(r->base);
    if (request == NULL) {
        return;
    }
    r->x->status = evhttp_request_get_response_code(request);
    r->x->date_ms = read_date_ms(request);
    body = evhttp_request_get_input_buffer(request);
    len = evbuffer_get_length(body);
    room = vt_buf_grow(r->x->answer, len);
    if (room != NULL) {
        (void)evbuffer_remove(body, room, len);
    }
}

static void on_trouble(enum evhttp_request_error error, void *ctx)
{
    const struct running *r = ctx;

    r->x->is_overlong = error == EVREQ_HTTP_DATA_TOO_LONG;
    r->x->is_malformed = error == EVREQ_HTTP_INVALID_HEADER;
    r->x->is_late = error == EVREQ_HTTP_TIMEOUT;
}

/* libevent writes a request only when the connection stands. */
static void on_output(struct evbuffer *output,
                      const struct evbuffer_cb_info *change, void *exchange)
{
    (void)output;
    ((struct vt_exchange *)exchange)->was_sent |= change->n_added > 0;
}

static void on_tick(evutil_socket_t fd, short what, void *ctx)
{
    const struct running *r = ctx;

    (void)fd;
    (void)what;
    if (*r->x->stop != 0) {
        (void)event_base_loopbreak(r->base);
    }
}

static void on_connect_limit(evutil_socket_t fd, short what, void *ctx)
{
    const struct running *r = ctx;

    (void)fd;
    (void)what;
    if (!r->x->was_sent) {
        r->x->is_late = 1;
        (void)event_base_loopbreak(r->base);
    }
}

static int limit_connecting(struct running *r)
{
    const uint32_t ms = r->x->connect_ms;
    const struct timeval limit = {(time_t)(ms / 1000),
                                  (suseconds_t)(ms % 1000) * 1000};

    if (ms == 0) {
        return 1;
    }
    r->connect_limit = evtimer_new(r->base, on_connect_limit, r);
    return r->connect_limit != NULL && event_add(r->connect_limit, &limit) == 0;
}

/* Looks now and then whether the caller still wants the answer. */
static int watch(struct running *r)
{
    struct timeval often = {0, 100000};

    if (r->x->stop == NULL) {
        return 1;
    }
    r->tick = event_new(r->base, -1, EV_PERSIST, on_tick, r);
    return r->tick != NULL && event_add(r->tick, &often) == 0;
}

static struct evhttp_connection *new_connection(const struct running *r)
{
    const struct vt_exchange *x = r->x;
    struct evhttp_connection *made;
    struct bufferevent *tls;

    if (!x->is_tls) {
        return evhttp_connection_base_new(r->base, r->dns, x->host, x->port);
    }
    tls = vt_outgoing_new(r->base, x->host, x->ca_file);
    made = tls == NULL ? NULL
                       : evhttp_connection_base_bufferevent_new(
                             r->base, r->dns, tls, x->host, x->port);
    if (made == NULL && tls != NULL) {
        bufferevent_free(tls);
    }
    return made;
}

static void add_headers(const struct vt_exchange *x,
                        struct evhttp_request *request)
{
    struct evkeyvalq *headers = evhttp_request_get_output_headers(request);

    (void)evhttp_add_header(headers, "Host", x->name);
    (void)evhttp_add_header(headers, "Connection", "close");
    /* Common firewall rules refuse a request without it. */
    (void)evhttp_add_header(headers, "User-Agent", "vtchain");
    if (x->token != NULL && x->token[0] != '\0') {
        char value[HEAD_MAX];

        (void)snprintf(value, sizeof value, "Bearer %s", x->token);
        (void)evhttp_add_header(headers, "Authorization", value);
    } else if (x->authorization != NULL && x->authorization[0] != '\0') {
        (void)evhttp_add_header(headers, "Authorization", x->authorization);
    }
    for (const char *const *f = x->fields; f != NULL && *f != NULL; f += 2) {
        (void)evhttp_remove_header(headers, f[0]);
        (void)evhttp_add_header(headers, f[0], f[1]);
    }
    if (x->body.len > 0) {
        (void)evhttp_add_header(headers, "Content-Type", x->type);
        (void)evbuffer_add(evhttp_request_get_output_buffer(request),
                           x->body.ptr, x->body.len);
    }
}

/* It reads files, which a number can do without. */
static struct evdns_base *new_resolver(const struct running *r)
{
    struct sockaddr_storage address;
    int len = (int)sizeof address;

    return evutil_parse_sockaddr_port(r->x->host, (struct sockaddr *)&address,
                                      &len) == 0
               ? NULL
               : evdns_base_new(r->base, EVDNS_BASE_INITIALIZE_NAMESERVERS);
}

/* libevent ends the process if a new base cannot get its descriptors. */
static struct event_base *new_base(void)
{
    static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
    struct event_base *base = NULL;

    (void)pthread_mutex_lock(&lock);
    if (vt_probe_descriptors(DESCRIPTORS_NEEDED) == 0) {
        base = event_base_new();
    }
    (void)pthread_mutex_unlock(&lock);
    return base;
}

/* Returns 1 when the request is on its way. */
static int begin(struct running *r)
{
    const struct vt_exchange *x = r->x;
    const struct timeval limit = {(time_t)(x->limit_ms / 1000),
                                  (suseconds_t)(x->limit_ms % 1000 * 1000)};
    struct evhttp_request *request = NULL;

    r->base = new_base();
    if (r->base != NULL) {
        r->dns = new_resolver(r);
        r->connection = new_connection(r);
    }
    if (r->connection != NULL &&
        evbuffer_add_cb(bufferevent_get_output(
                            evhttp_connection_get_bufferevent(r->connection)),
                        on_output, r->x) != NULL) {
        request = evhttp_request_new(on_answer, r);
    }
    if (request == NULL || !watch(r) || !limit_connecting(r)) {
        if (request != NULL) {
            evhttp_request_free(request);
        }
        return 0;
    }
    evhttp_request_set_error_cb(request, on_trouble);
    evhttp_connection_set_timeout_tv(r->connection, &limit);
    evhttp_connection_set_max_headers_size(r->connection, HEAD_MAX);
    evhttp_connection_set_max_body_size(r->connection,
                                        (ev_ssize_t)x->answer->max);
    add_headers(x, request);
    (void)event_base_loopexit(r->base, &limit);
    return evhttp_make_request(r->connection, request,
                               x->body.len > 0 ? EVHTTP_REQ_POST
                                               : EVHTTP_REQ_GET,
                               x->path) == 0;
}

vt_status vt_exchange_run(struct vt_exchange *exchange)
{
    struct running r = {.x = exchange};
    const char *trouble = NULL;
    const int is_begun = begin(&r);

    if (is_begun) {
        if (!exchange->is_over) { /* a name that is not known is told at once */
            (void)event_base_dispatch(r.base);
        }
        if (exchange->is_tls) {
            trouble = vt_outgoing_trouble(
                evhttp_connection_get_bufferevent(r.connection));
        }
    }
    (void)snprintf(exchange->trouble, sizeof exchange->trouble, "%s",
                   trouble == NULL ? "" : trouble);
    if (r.connection != NULL) {
        evhttp_connection_free(r.connection);
    }
    if (r.tick != NULL) {
        event_free(r.tick);
    }
    if (r.connect_limit != NULL) {
        event_free(r.connect_limit);
    }
    if (r.dns != NULL) {
        evdns_base_free(r.dns, 1);
        /* a look-up that was given up holds the connection until it is told */
        (void)event_base_loop(r.base, EVLOOP_NONBLOCK);
    }
    if (r.base != NULL) {
        event_base_free(r.base);
    }
    return is_begun ? VT_OK : VT_E_NOMEM;
}
