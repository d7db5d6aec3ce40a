/* SPDX-License-Identifier: Apache-2.0
 *
 * api.c - the API's life, and which path goes where.
 */
#include "api/api.h"

#include "api/inside.h"
#include "api/subs.h"
#include "base/alloc.h"
#include "base/bytes.h"
#include "base/log.h"
#include "base/status.h"
#include "net/https.h"
#include "plugin/host.h"

#include <event2/event.h>

#include <stdio.h>

/* ---- paths --------------------------------------------------------------- */

static void on_events(struct vt_api *api, const struct vt_caller *caller,
                      struct vt_http_call *http)
{
    vt_events_on_call(api->events, caller, http);
}

static void on_index(struct vt_api *api, const struct vt_caller *caller,
                     struct vt_http_call *http)
{
    (void)api;
    (void)caller;
    vt_page_index(http, 200);
}

static const struct {
    const char *path;
    enum vt_http_method method;
    void (*fn)(struct vt_api *api, const struct vt_caller *caller,
               struct vt_http_call *http);
} paths[] = {{"/rpc", VT_HTTP_POST, vt_rpc_on_call},
             {"/events", VT_HTTP_GET, on_events},
             {"/metrics", VT_HTTP_GET, vt_page_metrics},
             {"/health", VT_HTTP_GET, vt_page_health},
             {"/ready", VT_HTTP_GET, vt_page_ready},
             {"/", VT_HTTP_GET, on_index}};

static void on_call(void *ctx, struct vt_http_call *http)
{
    struct vt_view path = vt_http_path(http);
    enum vt_http_method method = vt_http_method(http);
    struct vt_buf nothing = VT_BUF_INIT(0);
    struct vt_caller caller;

    /* A CORS preflight carries no credentials. */
    if (method == VT_HTTP_OPTIONS) {
        vt_http_answer(http, 204, "", &nothing);
        return;
    }
    if (!vt_auth_admit(ctx, http, &caller)) {
        return;
    }
    for (size_t i = 0; i < sizeof paths / sizeof paths[0]; i++) {
        if (!vt_view_eq(path, vt_view_str(paths[i].path))) {
            continue;
        }
        if (method == paths[i].method) {
            paths[i].fn(ctx, &caller, http);
        } else {
            vt_http_answer_text(http, 405,
                                paths[i].method == VT_HTTP_POST
                                    ? "this path is for POST"
                                    : "this path is for GET");
        }
        return;
    }
    vt_page_index(http, 404);
}

/* ---- clocks -------------------------------------------------------------- */

static void on_clock(evutil_socket_t fd, short what, void *ctx)
{
    struct vt_api *api = ctx;

    (void)fd;
    (void)what;
    vt_hops_drain(api);
    vt_api_refresh(api);
    if (api->auth.https != NULL) {
        vt_https_refresh(api->auth.https);
    }
    vt_events_on_clock(api->events);
    vt_feeds_on_clock(api);
}

static void on_deadline(evutil_socket_t fd, short what, void *ctx)
{
    (void)fd;
    (void)what;
    vt_rpc_on_clock(ctx);
}

/* ---- life ---------------------------------------------------------------- */

static vt_status make_parts(struct vt_api *api)
{
    struct event_base *base = vt_loop_base(api->args.loop);

    api->clock = event_new(base, -1, EV_PERSIST, on_clock, api);
    api->deadline = evtimer_new(base, on_deadline, api);
    if (api->clock == NULL || api->deadline == NULL) {
        return VT_E_NOMEM;
    }
    return vt_events_new(api, &api->events);
}

vt_status vt_api_new(const struct vt_api_args *args, struct vt_api **out,
                     struct vt_err *err)
{
    struct vt_api *api = vt_alloc(sizeof *api);
    vt_status status;

    if (api == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for the API");
    }
    api->args = *args;
    api->started_ns = vt_clock_mono_ns();
    api->started_ms = vt_clock_wall_ms();
    vt_list_init(&api->batches);
    vt_list_init(&api->returned);
    vt_heap_init(&api->deadlines, VT_API_HOPS_MAX);
    (void)pthread_mutex_init(&api->lock, NULL);
    if (vt_rpc_metrics(api) != VT_OK || make_parts(api) != VT_OK) {
        vt_api_free(api);
        return vt_err_set(err, VT_E_NOMEM, "no memory for the API");
    }
    status = vt_auth_init(&api->auth, args->config, err);
    if (status != VT_OK) {
        vt_api_free(api);
        return status;
    }
    *out = api;
    return VT_OK;
}

/* The chain's own thread asks: it is not removed before that has ended. */
static struct vt_api_chain *chain_of(struct vt_api *api,
                                     const struct vt_chain *chain)
{
    struct vt_api_chain *found = NULL;

    (void)pthread_mutex_lock(&api->lock);
    for (uint32_t i = 0; i < api->chain_count && found == NULL; i++) {
        found = api->chains[i]->chain == chain ? api->chains[i] : NULL;
    }
    (void)pthread_mutex_unlock(&api->lock);
    return found;
}

void vt_api_on_event(struct vt_api *api, const struct vt_chain_event *event)
{
    struct vt_api_chain *chain = chain_of(api, event->chain);

    if (chain == NULL) {
        return;
    }
    if (event->type == VT_CHAIN_FINAL || event->type == VT_CHAIN_HALTED) {
        /* looked first: who is told that a block is final finds it in the
         * answer to the next question */
        vt_api_look(chain, event);
        vt_api_waiters_on_event(chain, event);
        vt_events_on_event(api->events, chain, event);
    } else if (event->type == VT_CHAIN_STAGE ||
               event->type == VT_CHAIN_LANDED) {
        if (event->type == VT_CHAIN_LANDED) {
            vt_api_look(chain, event); /* the channel policy may be new */
        }
        vt_api_waiters_on_event(chain, event);
    }
}

static vt_status open_cursors(struct vt_api *api, struct vt_err *err)
{
    const char *dir = api->args.config->data_dir;
    char path[4096 + 16];

    if (dir == NULL) {
        return vt_cursors_open(NULL, &api->cursors, err);
    }
    (void)snprintf(path, sizeof path, "%.4096s/cursors", dir);
    return vt_cursors_open(path, &api->cursors, err);
}

/* The Host check stops DNS rebinding. With TLS the certificate does that. */
static const char *allowed_hosts(const struct vt_api *api)
{
    const char *hosts = api->args.config->api_hosts;

    return api->auth.https != NULL && hosts[0] == '\0' ? "*" : hosts;
}

vt_status vt_api_start(struct vt_api *api, struct vt_err *err)
{
    const struct vt_node_config *config = api->args.config;
    struct vt_http_args http = {.base = vt_loop_base(api->args.loop),
                                .listen = config->api_listen,
                                .may_expose = config->api_expose != 0,
                                .https = api->auth.https,
                                .hosts = allowed_hosts(api),
                                .origins = config->api_origins,
                                .body_max_bytes = config->api_body_max_bytes,
                                .head_deadline_ns = config->api_deadline_ns,
                                .clients_max = config->api_clients_max,
                                .on_call = on_call,
                                .ctx = api};
    struct timeval every = {VT_API_REFRESH_MS / 1000, 0};
    vt_status status;

    if (config->api_listen[0] == '\0') {
        return VT_OK;
    }
    status = open_cursors(api, err);
    if (status == VT_OK) {
        status = vt_http_new(&http, &api->http, err);
    }
    if (status != VT_OK) {
        return status;
    }
    if (event_add(api->clock, &every) != 0) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for the API");
    }
    vt_api_refresh(api);
    vt_log("api", VT_LOG_INFO, "listening on %s%s%s",
           http.https != NULL ? "https://" : "", vt_http_endpoint(api->http),
           api->auth.is_exposed
               ? "; listed chains need a token or client certificate"
               : "");
    return VT_OK;
}

const char *vt_api_endpoint(const struct vt_api *api)
{
    return api->http == NULL ? "" : vt_http_endpoint(api->http);
}

/* Submitters that are still waiting come back now, or never. */
static void close_waiters(struct vt_api_chain *chain)
{
    (void)pthread_mutex_lock(&chain->lock);
    chain->is_closed = 1;
    (void)pthread_mutex_unlock(&chain->lock);
}

void vt_api_stop(struct vt_api *api)
{
    uint32_t count = api->chain_count;

    for (uint32_t i = 0; i < count; i++) {
        close_waiters(api->chains[i]);
    }
    api->is_stopping = 1;
    vt_rpc_stop(api);
    vt_events_stop(api->events);
    (void)event_del(api->clock);
    (void)event_del(api->deadline);
    vt_http_free(api->http);
    api->http = NULL;
}

void vt_api_free(struct vt_api *api)
{
    if (api == NULL) {
        return;
    }
    api->is_stopping = 1;
    vt_http_free(api->http);
    vt_hops_drain(api);
    vt_events_free(api->events);
    vt_cursors_close(api->cursors);
    vt_auth_fini(&api->auth);
    if (api->clock != NULL) {
        event_free(api->clock);
    }
    if (api->deadline != NULL) {
        event_free(api->deadline);
    }
    for (uint32_t i = 0; i < VT_CHAINS_MAX; i++) {
        vt_api_chain_free(api->chains[i]);
    }
    vt_free(api->metric_calls);
    vt_json_free(api->openrpc);
    vt_heap_fini(&api->deadlines);
    (void)pthread_mutex_destroy(&api->lock);
    vt_free(api);
}
