/* SPDX-License-Identifier: Apache-2.0
 *
 * server.c - see server.h.
 */
#include "server.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/eventfd.h>
#include <sys/resource.h>
#include <unistd.h>

#define TICK_US 250000
/* These two are the defaults of a node's API. */
#define BODY_MAX (4U << 20)
#define DEADLINE_NS UINT64_C(5000000000)
/* Descriptors that browsers leave to the node, and to requests to it. */
#define FILES_RESERVED 4096U
/* A request may time out at every node and archive in turn. */
#define ANSWER_MS (30U * 60U * 1000U)

/* ---- listening ----------------------------------------------------------- */

static void on_call(void *listener, struct vt_http_call *request)
{
    const struct web_listener *l = listener;
    const struct web_server *s = l->server;
    const int is_wallet = s->port_count == 1
                              ? web_is_for(&s->routes, WEB_WALLET, request)
                              : l == &s->listeners[WEB_WALLET];

    if (vt_http_admit(request, vt_http_claimant(request))) {
        web_route(&s->routes, is_wallet ? WEB_WALLET : WEB_MAIN, request);
    }
}

static void on_notice(void *listener, enum vt_gate_notice what, int value)
{
    const struct web_listener *l = listener;

    if (what == VT_GATE_CANNOT_ACCEPT) {
        sv_worker_log(&l->server->worker,
                      "cannot accept a client: %s; see ulimit -n",
                      strerror(value));
    }
}

/* Returns 0 or an errno. */
static int take_port(struct web_listener *l)
{
    struct vt_gate_args args = {
        .base = l->server->base,
        .rules = {.body_max_bytes = BODY_MAX,
                  .is_tls = l->server->certificate != NULL,
                  .is_for_pages = 1},
        .tls = &web_tls,
        .https = (void *)l->server->certificate,
        .head_deadline_ns = DEADLINE_NS,
        .clients_max = l->server->clients_max,
        .is_shared = true,
        .answer_ms = ANSWER_MS,
        .resize = realloc,
        .on_call = on_call,
        .on_notice = on_notice,
        .ctx = l};
    const int error = web_take_port(&l->address, &args, &l->gate);

    l->socket = args.socket;
    return error;
}

static void release_ports(struct web_server *s)
{
    for (size_t i = 0; i < WEB_SITES; i++) {
        struct web_listener *l = &s->listeners[i];

        if (l->gate != NULL) {
            vt_gate_free(l->gate);
            (void)close(l->socket);
            l->gate = NULL;
        }
    }
}

/* Takes both ports or neither, so that one process serves both origins. */
static void take_ports(struct web_server *s)
{
    struct web_listener *first = &s->listeners[WEB_MAIN];
    struct web_listener *last = first;
    char message[SV_MESSAGE_SIZE];
    int error = take_port(first);

    if (error == 0 && s->port_count > 1) {
        last = &s->listeners[WEB_WALLET];
        error = take_port(last);
    }
    if (error != 0) {
        release_ports(s);
    }
    if (error == 0 || (error == EADDRINUSE && s->is_standby && last == first)) {
        sv_worker_succeed(&s->worker);
        return;
    }
    (void)snprintf(message, sizeof message,
                   "cannot listen on port %u: %s; free it, or change the "
                   "option %s",
                   ntohs(last->address.v4.sin_port), strerror(error),
                   last == first ? "listen" : "wallet_listen");
    sv_worker_fail(&s->worker, message);
}

static void on_tick(evutil_socket_t fd, short what, void *server)
{
    struct web_server *s = server;

    (void)fd;
    (void)what;
    if (s->listeners[WEB_MAIN].gate == NULL) {
        take_ports(s);
    } else if (s->certificate != NULL) {
        const char *flaw = web_certificate_refresh(s->certificate, &s->worker);

        if (flaw == NULL) {
            sv_worker_succeed(&s->worker);
        } else {
            sv_worker_fail(&s->worker, flaw);
        }
    }
}

/* Raises the process's soft limit, or else lowers the number of clients. */
static void reserve_files(struct web_server *s)
{
    const rlim_t wanted =
        (rlim_t)s->clients_max * s->port_count + FILES_RESERVED;
    struct rlimit files = {0};
    struct rlimit raised;
    rlim_t spare;

    if (getrlimit(RLIMIT_NOFILE, &files) != 0 || files.rlim_cur >= wanted) {
        return;
    }
    raised = files;
    raised.rlim_cur = wanted < files.rlim_max ? wanted : files.rlim_max;
    if (setrlimit(RLIMIT_NOFILE, &raised) == 0) {
        files = raised;
    }
    spare = files.rlim_cur / 2 < FILES_RESERVED
                ? files.rlim_cur / 2
                : files.rlim_cur - FILES_RESERVED;
    if (spare / s->port_count < s->clients_max) {
        s->clients_max = (uint32_t)(spare / s->port_count);
        sv_worker_log(&s->worker,
                      "clients is lowered to %u by the limit on file "
                      "descriptors (ulimit -Hn)",
                      s->clients_max);
    }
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

    (void)event_base_dispatch(s->base);
    return NULL;
}

vt_status web_server_start(struct web_server *s, struct vt_err *err)
{
    static const struct timeval tick = {0, TICK_US};
    vt_status status;

    s->stop_fd = eventfd(0, EFD_CLOEXEC);
    s->on_stop = event_new(s->base, s->stop_fd, EV_READ, on_stop, s->base);
    s->on_tick = event_new(s->base, -1, EV_PERSIST, on_tick, s);
    if (s->stop_fd < 0 || s->on_stop == NULL || s->on_tick == NULL ||
        event_add(s->on_stop, NULL) != 0 || event_add(s->on_tick, &tick) != 0) {
        return sv_error(err, VT_E_NOMEM, "cannot create the web server");
    }
    s->listeners[WEB_MAIN].server = s;
    s->listeners[WEB_WALLET].server = s;
    reserve_files(s);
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
    web_viewers_free(s->routes.viewers);
    web_upstream_free(s->routes.upstream);
    web_index_free(s->routes.index);
    web_enrolment_free(s->routes.enrolment);
    web_branding_fini(&s->routes.branding);
    release_ports(s);
    web_certificate_free(s->certificate);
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
