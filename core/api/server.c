/* SPDX-License-Identifier: Apache-2.0
 *
 * server.c - see server.h.
 */
#include "api/server.h"

#include "api/cursors.h"
#include "api/grants.h"
#include "api/listen.h"
#include "base/alloc.h"
#include "base/log.h"
#include "base/status.h"
#include "net/https.h"
#include "plugin/host.h"

#include <string.h>

_Static_assert(VT_GATE_TOKEN_SIZE == VT_TOKEN_SIZE, "the gate keeps a token");
_Static_assert(VT_HEAD_EVENT_ID_MAX == VT_EVENT_ID_MAX,
               "the gate keeps an event id");

struct vt_http {
    struct vt_http_args args;
    struct vt_listen listen;
    struct vt_gate *gate;
    uint32_t metric_clients, metric_refused;
};

static void on_call(void *ctx, struct vt_http_call *call)
{
    const struct vt_http *http = ctx;

    http->args.on_call(http->args.ctx, call);
}

static void on_notice(void *ctx, enum vt_gate_notice what, int value)
{
    const struct vt_http *http = ctx;

    switch (what) {
    case VT_GATE_CLIENTS:
        vt_metric_set(http->metric_clients, value);
        break;
    case VT_GATE_REFUSED:
        vt_metric_add(http->metric_refused, 1);
        break;
    case VT_GATE_CANNOT_ACCEPT:
        vt_log("api", VT_LOG_WARN,
               "cannot accept a client: %s; see ulimit -n and [api] clients",
               strerror(value));
        break;
    }
}

/* Returns 0 if out of memory. */
static int start(struct vt_http *http)
{
    static const struct vt_gate_tls tls = {vt_https_accept, vt_https_decrypt,
                                           vt_https_encrypt, vt_https_shutdown,
                                           vt_https_session_free};
    const struct vt_http_args *args = &http->args;
    const struct vt_gate_args gate = {
        .base = args->base,
        .socket = http->listen.fd,
        .rules = {.host = http->listen.host,
                  .hosts = args->hosts,
                  .origins = args->origins,
                  .is_tls = args->https != NULL,
                  .is_exposed = args->may_expose,
                  .is_for_pages = args->is_for_pages,
                  .body_max_bytes = args->body_max_bytes},
        .tls = &tls,
        .https = args->https,
        .head_deadline_ns = args->head_deadline_ns,
        .clients_max = args->clients_max,
        .is_shared = args->is_shared,
        .stall_ms = args->stall_ms,
        .answer_ms = args->answer_ms,
        .resize = vt_realloc,
        .on_call = on_call,
        .on_notice = on_notice,
        .ctx = http};

    http->metric_clients =
        vt_metric_gauge("api_clients", NULL, "Connections to the API.");
    http->metric_refused = vt_metric_counter(
        "api_refused_total", NULL, "Requests the gate of the API turned down.");
    http->gate = vt_gate_new(&gate);
    return http->gate != NULL;
}

vt_status vt_http_new(const struct vt_http_args *args, struct vt_http **out,
                      struct vt_err *err)
{
    struct vt_listen given = {.fd = args->listen == NULL ? args->socket : -1};
    struct vt_http *http = vt_alloc(sizeof *http);
    vt_status status;

    if (http == NULL) {
        vt_listen_close(&given);
        return vt_err_set(err, VT_E_NOMEM, "no memory for the API");
    }
    http->args = *args;
    http->listen = given;
    status = args->listen == NULL
                 ? VT_OK
                 : vt_listen_open(args->listen, args->may_expose, &http->listen,
                                  err);
    if (status == VT_OK && !start(http)) {
        status = vt_err_set(err, VT_E_NOMEM, "no memory for the API");
    }
    if (status != VT_OK) {
        vt_http_free(http);
        return status;
    }
    *out = http;
    return VT_OK;
}

void vt_http_free(struct vt_http *http)
{
    if (http != NULL) {
        vt_gate_free(http->gate);
        vt_listen_close(&http->listen);
        vt_free(http);
    }
}

const char *vt_http_endpoint(const struct vt_http *http)
{
    return http->listen.endpoint;
}

void vt_http_answer(struct vt_http_call *call, int status, const char *type,
                    struct vt_buf *body)
{
    struct vt_buf taken = *body;

    vt_buf_init(body, body->max);
    if (taken.failed != VT_OK) {
        status = 503;
        vt_buf_clear(&taken);
    }
    vt_http_send(call, status, type, vt_buf_view(&taken), taken.data);
}
