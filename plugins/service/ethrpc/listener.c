/* SPDX-License-Identifier: Apache-2.0
 *
 * listener.c - see listener.h.
 */
#include "listener.h"

#include "../common/certificate.h"
#include "../common/port.h"
#include "websocket.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/eventfd.h>
#include <unistd.h>

#define TICK_US 250000
/* These two are the defaults of a node's API. */
#define BODY_MAX (4U << 20)
#define DEADLINE_NS UINT64_C(5000000000)
#define LIST_SIZE 1001u
#define NO_CONTENT 204

struct eth_listener {
    struct sv_worker worker;
    union web_address address;
    char hosts[LIST_SIZE], origins[LIST_SIZE];
    char target[128];                    /* /services/NAME/rpc */
    struct web_certificate *certificate; /* NULL without TLS */
    struct web_upstream *upstream;
    struct vt_gate_args args;
    struct vt_gate *gate; /* NULL, and no socket, while the port is not ours */
    int is_standby, is_started;
    int stop_fd;
    struct event *on_stop, *on_tick;
};

/* ---- requests over HTTP -------------------------------------------------- */

struct request {
    struct eth_caller caller;
    struct eth_message message;
    int is_gone; /* the client */
};

static void forget(struct request *r)
{
    if (r != NULL) {
        eth_message_fini(&r->message);
        free(r);
    }
}

static void on_answer(void *request, const struct web_answer *answer)
{
    struct request *r = request;
    const int is_good =
        answer->status == WEB_OK || answer->status == NO_CONTENT;

    if (answer->status == 0) {
        vt_http_answer_text(r->caller.call, WEB_BAD_GATEWAY, ETH_NO_NODE_TEXT);
    } else if (answer->body == NULL ||
               (is_good && !eth_message_complete(&r->message, answer->body)) ||
               (evbuffer_get_length(answer->body) > 0 &&
                evbuffer_pullup(answer->body, -1) == NULL)) {
        vt_http_answer_text(r->caller.call, WEB_UNAVAILABLE, "out of memory");
    } else {
        const struct vt_view body = {evbuffer_pullup(answer->body, -1),
                                     evbuffer_get_length(answer->body)};

        vt_http_send(r->caller.call,
                     !is_good       ? answer->status
                     : body.len > 0 ? WEB_OK
                                    : NO_CONTENT,
                     is_good || answer->type == NULL ? WEB_JSON : answer->type,
                     body, NULL);
    }
    forget(r);
}

static void answer_alone(struct request *r)
{
    const struct web_answer none = {.status = WEB_OK, .body = evbuffer_new()};

    on_answer(r, &none);
    if (none.body != NULL) {
        evbuffer_free(none.body);
    }
}

static void give_up(struct vt_http_call *call, struct request *r)
{
    vt_http_answer_text(call, WEB_UNAVAILABLE, WEB_BUSY_TEXT);
    forget(r);
}

static void on_part(void *request, const struct web_answer *answer);

static void proceed(struct request *r)
{
    const json_t *question = eth_message_question(&r->message);

    if (question == NULL) {
        answer_alone(r);
    } else if (r->is_gone ||
               eth_caller_ask(&r->caller, question,
                              r->message.is_split ? on_part : on_answer,
                              r) == NULL) {
        give_up(r->caller.call, r);
    }
}

static void on_part(void *request, const struct web_answer *answer)
{
    struct request *r = request;

    eth_message_collect(&r->message, answer);
    proceed(r);
}

static void on_gone(void *request)
{
    struct request *r = request;

    r->is_gone = 1;
}

static void pass_on(const struct eth_caller *caller)
{
    const struct vt_view text = vt_http_body(caller->call);
    const int is_plain = eth_message_is_plain(text);
    struct request *r = calloc(1, sizeof *r);

    if (r == NULL || (!is_plain && !eth_message_read(text, 0, &r->message))) {
        give_up(caller->call, r);
        return;
    }
    r->caller = *caller;
    vt_http_on_gone(caller->call, on_gone, r);
    if (!is_plain) {
        proceed(r);
    } else if (eth_caller_send(&r->caller, text, on_answer, r) == NULL) {
        give_up(caller->call, r);
    }
}

static void on_call(void *listener, struct vt_http_call *call)
{
    const struct eth_listener *l = listener;
    const struct eth_caller caller = {l->upstream, l->target, call};
    const char *flaw = eth_caller_flaw(call);

    if (!vt_http_admit(call, eth_caller_claimant(call))) {
        return;
    }
    if (flaw != NULL) {
        vt_http_answer_text(call, WEB_BAD_REQUEST, flaw);
    } else if (vt_http_method(call) == VT_HTTP_POST) {
        pass_on(&caller);
    } else if (vt_http_method(call) == VT_HTTP_OPTIONS) {
        vt_http_send(call, NO_CONTENT, WEB_JSON, (struct vt_view){0}, NULL);
    } else if (eth_websocket_is_wanted(call)) {
        eth_websocket_start(l->args.base, &caller);
    } else {
        vt_http_answer_text(call, WEB_BAD_METHOD,
                            "this is Ethereum's JSON-RPC; POST a request, or "
                            "connect with WebSocket");
    }
}

/* ---- the port ------------------------------------------------------------ */

static void on_notice(void *listener, enum vt_gate_notice what, int value)
{
    const struct eth_listener *l = listener;

    if (what == VT_GATE_CANNOT_ACCEPT) {
        sv_worker_log(&l->worker, "cannot accept a client: %s; see ulimit -n",
                      strerror(value));
    }
}

static void on_tick(evutil_socket_t fd, short what, void *listener)
{
    struct eth_listener *l = listener;
    char message[SV_MESSAGE_SIZE];
    const char *flaw = NULL;

    (void)fd;
    (void)what;
    if (l->gate == NULL) {
        const int error = web_take_port(&l->address, &l->args, &l->gate);

        (void)snprintf(message, sizeof message,
                       "cannot listen on port %u: %s; free it, or change the "
                       "option listen",
                       ntohs(l->address.v4.sin_port), strerror(error));
        if (error != 0 && !(error == EADDRINUSE && l->is_standby)) {
            flaw = message;
        }
    } else if (l->certificate != NULL) {
        flaw = web_certificate_refresh(l->certificate, &l->worker);
    }
    if (flaw == NULL) {
        sv_worker_succeed(&l->worker);
    } else {
        sv_worker_fail(&l->worker, flaw);
    }
}

/* ---- options ------------------------------------------------------------- */

static vt_status read_port(const struct vt_cfg *cfg, struct eth_listener *l,
                           struct vt_err *err)
{
    const char *chain = sv_option(cfg, ETH_KEY_CERTIFICATE);
    const char *key = sv_option(cfg, ETH_KEY_CERTIFICATE_KEY);
    const char *hosts = sv_option(cfg, ETH_KEY_HOSTS);
    const int is_tls = chain[0] != '\0';

    if (is_tls != (key[0] != '\0')) {
        return sv_error(
            err, VT_E_INVALID,
            "give both certificate and certificate_key, or neither");
    }
    if (!web_read_address(sv_option(cfg, ETH_KEY_LISTEN), &l->address) ||
        (!web_is_loopback(&l->address) && !is_tls &&
         cfg->u64(cfg, ETH_KEY_EXPOSE) == 0)) {
        return sv_error(err, VT_E_INVALID,
                        "listen: give 127.0.0.1:PORT; another IP address needs "
                        "certificate, or expose = on behind a proxy with TLS");
    }
    /* A certificate already keeps a browser from being sent here by DNS. */
    (void)snprintf(l->hosts, sizeof l->hosts, "%s",
                   is_tls && hosts[0] == '\0' ? "*" : hosts);
    (void)snprintf(l->origins, sizeof l->origins, "%s",
                   sv_option(cfg, ETH_KEY_ORIGINS));
    l->is_standby = cfg->u64(cfg, ETH_KEY_STANDBY) != 0;
    return is_tls ? web_certificate_new(chain, key, &l->certificate, err)
                  : VT_OK;
}

/* Filters live on one node, so there is no second one to turn to. */
static vt_status read_node(const struct vt_cfg *cfg, struct eth_listener *l,
                           struct vt_err *err)
{
    const char *node = sv_option(cfg, ETH_KEY_NODE);
    const vt_status status =
        strpbrk(node, ", ") != NULL
            ? VT_E_INVALID
            : web_upstream_new(l->args.base, node, sv_option(cfg, ETH_KEY_CA),
                               &l->upstream, err);

    return status == VT_E_INVALID
               ? sv_error(err, status,
                          "node: listen needs the address of this node's API, "
                          "as http://HOST:PORT, https://HOST:PORT or "
                          "unix:/PATH")
               : status;
}

/* Leaves a listener in *out also after an error, unless there is no memory. */
static vt_status configure(const struct vt_cfg *cfg, struct eth_listener **out,
                           struct vt_err *err)
{
    struct eth_listener *l = calloc(1, sizeof *l);
    vt_status status;

    *out = l;
    if (l == NULL) {
        return sv_error(err, VT_E_NOMEM, "out of memory");
    }
    l->stop_fd = -1;
    status = read_port(cfg, l, err);
    l->args = (struct vt_gate_args){
        .base = event_base_new(),
        .rules = {.host = "",
                  .is_exposed = !web_is_loopback(&l->address) ||
                                cfg->u64(cfg, ETH_KEY_EXPOSE) != 0,
                  .body_max_bytes = BODY_MAX,
                  .hosts = l->hosts,
                  .origins = l->origins,
                  .is_tls = l->certificate != NULL,
                  .admits_extensions = 1, /* wallets */
                  .takes_long_line = 1,   /* the path may be a token */
                  .site_refusal = "this port does not serve that Host or "
                                  "Origin; see the service's options hosts "
                                  "and origins"},
        .tls = &web_tls,
        .https = (void *)l->certificate,
        .head_deadline_ns = DEADLINE_NS,
        .clients_max = (uint32_t)cfg->u64(cfg, ETH_KEY_CLIENTS),
        .is_shared = true,
        .resize = realloc,
        .on_call = on_call,
        .on_notice = on_notice,
        .ctx = l};
    if (l->args.base == NULL) {
        return sv_error(err, VT_E_NOMEM, "cannot create an event loop");
    }
    return status == VT_OK ? read_node(cfg, l, err) : status;
}

static int is_wanted(const struct vt_cfg *cfg)
{
    return sv_option(cfg, ETH_KEY_LISTEN)[0] != '\0';
}

vt_status eth_listener_check(const struct vt_cfg *cfg, struct vt_err *err)
{
    struct eth_listener *l = NULL;
    const vt_status status = is_wanted(cfg) ? configure(cfg, &l, err) : VT_OK;

    eth_listener_free(l);
    return status;
}

/* ---- life cycle ---------------------------------------------------------- */

static void on_stop(evutil_socket_t fd, short what, void *base)
{
    (void)fd;
    (void)what;
    (void)event_base_loopbreak(base);
}

static void *run(void *base)
{
    (void)event_base_dispatch(base);
    return NULL;
}

static vt_status start(struct eth_listener *l, const struct vt_sv_feed *feed,
                       struct vt_err *err)
{
    static const struct timeval tick = {0, TICK_US};
    struct event_base *base = l->args.base;
    const char *name =
        VT_HAS(struct vt_sv_feed, feed, path) ? strrchr(feed->path, '/') : NULL;
    vt_status status;

    if (name == NULL) {
        return sv_error(err, VT_E_INVALID,
                        "listen needs a node with a data folder; set [node] "
                        "data");
    }
    (void)snprintf(l->target, sizeof l->target, "/services%s/rpc", name);
    l->stop_fd = eventfd(0, EFD_CLOEXEC);
    l->on_stop = event_new(base, l->stop_fd, EV_READ, on_stop, base);
    l->on_tick = event_new(base, -1, EV_PERSIST, on_tick, l);
    if (l->stop_fd < 0 || l->on_stop == NULL || l->on_tick == NULL ||
        event_add(l->on_stop, NULL) != 0 || event_add(l->on_tick, &tick) != 0) {
        return sv_error(err, VT_E_NOMEM, "cannot create the server");
    }
    on_tick(-1, 0, l);
    status = sv_worker_start(&l->worker, run, base, err);
    l->is_started = status == VT_OK;
    return status;
}

vt_status eth_listener_new(const struct vt_host *host, const struct vt_cfg *cfg,
                           const struct vt_sv_feed *feed,
                           struct eth_listener **out, struct vt_err *err)
{
    struct eth_listener *l = NULL;
    vt_status status = is_wanted(cfg) ? configure(cfg, &l, err) : VT_OK;

    if (status == VT_OK && l != NULL) {
        sv_worker_init(&l->worker, host, feed);
        status = start(l, feed, err);
    }
    if (status != VT_OK) {
        eth_listener_free(l);
        return status;
    }
    *out = l;
    return VT_OK;
}

void eth_listener_free(struct eth_listener *l)
{
    if (l == NULL) {
        return;
    }
    if (l->is_started) {
        (void)eventfd_write(l->stop_fd, 1);
        sv_worker_stop(&l->worker);
    }
    if (l->gate != NULL) {
        vt_gate_free(l->gate);
        (void)close(l->args.socket);
    }
    web_upstream_free(l->upstream);
    web_certificate_free(l->certificate);
    if (l->on_tick != NULL) {
        event_free(l->on_tick);
    }
    if (l->on_stop != NULL) {
        event_free(l->on_stop);
    }
    if (l->stop_fd >= 0) {
        (void)close(l->stop_fd);
    }
    if (l->args.base != NULL) {
        event_base_free(l->args.base);
    }
    free(l);
}
