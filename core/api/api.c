/* SPDX-License-Identifier: Apache-2.0
 *
 * api.c - the API's life, and which path goes where.
 */
#include "api/api.h"

#include "api/cursor_access.h"
#include "api/events/events.h"
#include "api/events/feeds.h"
#include "api/events/stream.h"
#include "api/pages.h"
#include "api/rpc_read.h"
#include "api/services/link.h"
#include "api/submit_batch.h"
#include "api/waiters.h"
#include "base/alloc.h"
#include "base/bytes.h"
#include "base/log.h"
#include "base/status.h"
#include "net/https.h"
#include "plugin/host.h"
#include "plugin/service_check.h"

#include <event2/event.h>

#include <stdio.h>

struct vt_api {
    struct vt_api_node node;
    struct vt_auth auth;
    struct vt_rpc rpc;
    struct vt_events *events;
    struct vt_feeds feeds;
    struct event *clock; /* refresh */
};

/* ---- paths --------------------------------------------------------------- */

enum route { RPC, EVENTS, METRICS, HEALTH, READY, INDEX, ROUTE_COUNT };
static const char *const paths[ROUTE_COUNT] = {
    "/rpc", VT_HTTP_EVENTS_PATH, "/metrics", "/health", "/ready", "/"};

static void serve(struct vt_api *api, enum route route,
                  const struct vt_caller *caller, struct vt_http_call *http)
{
    switch (route) {
    case RPC:
        vt_rpc_on_call(&api->rpc, caller, http, NULL);
        break;
    case EVENTS:
        vt_events_on_call(api->events, caller, http);
        break;
    case METRICS:
        vt_page_metrics(&api->node, caller, http);
        break;
    case HEALTH:
        vt_page_health(&api->node, caller, http);
        break;
    case READY:
        vt_page_ready(&api->node, caller, http);
        break;
    default:
        vt_page_index(http, 200);
    }
}

static void serve_other(struct vt_api *api, const struct vt_caller *caller,
                        struct vt_http_call *http)
{
    struct vt_view path;
    struct vt_mount *mount =
        vt_mounts_find(&api->rpc, caller, vt_http_path(http), &path);

    if (mount == NULL) {
        vt_page_index(http, 404);
    } else if (!vt_view_eq(path, vt_view_str(VT_SERVICE_RPC_PATH))) {
        vt_mount_serve_route(mount, caller, http, path);
    } else if (vt_http_method(http) == VT_HTTP_POST) {
        vt_rpc_on_call(&api->rpc, caller, http, mount);
    } else {
        vt_http_answer_text(http, 405, "this path is for POST");
    }
}

/* These are answered at once, also when every connection is taken. */
static bool is_probe(struct vt_view path)
{
    return vt_view_eq(path, vt_view_str(paths[HEALTH])) ||
           vt_view_eq(path, vt_view_str(paths[READY]));
}

static void on_call(void *ctx, struct vt_http_call *http)
{
    struct vt_api *api = ctx;
    struct vt_view path = vt_http_path(http);
    enum vt_http_method method = vt_http_method(http);
    struct vt_buf nothing = VT_BUF_INIT(0);
    struct vt_caller caller;

    /* A CORS preflight carries no credentials. */
    if (method == VT_HTTP_OPTIONS) {
        vt_http_answer(http, 204, "", &nothing);
        return;
    }
    if (!vt_auth_admit(&api->auth, http, &caller) ||
        (!is_probe(path) &&
         !vt_http_admit(http, vt_caller_claimant(&caller)))) {
        return;
    }
    for (size_t i = 0; vt_module_services[i] != NULL; i++) {
        if (vt_module_services[i]->on_call(api->node.args.modules[i],
                                           &api->node, &caller, http)) {
            return;
        }
    }
    if (vt_submit_batch_on_call(&api->node, &caller, http)) {
        return;
    }
    for (enum route i = RPC; i < ROUTE_COUNT; i++) {
        if (!vt_view_eq(path, vt_view_str(paths[i]))) {
            continue;
        }
        if ((method == VT_HTTP_POST) == (i == RPC)) {
            serve(api, i, &caller, http);
        } else {
            vt_http_answer_text(http, 405,
                                i == RPC ? "this path is for POST"
                                         : "this path is for GET");
        }
        return;
    }
    serve_other(api, &caller, http);
}

/* ---- clocks -------------------------------------------------------------- */

static void on_clock(evutil_socket_t fd, short what, void *ctx)
{
    struct vt_api *api = ctx;

    (void)fd;
    (void)what;
    vt_hops_drain(&api->node.hops);
    vt_api_refresh(&api->node);
    vt_auth_on_clock(&api->auth);
    vt_events_on_clock(api->events);
    vt_feeds_on_clock(&api->feeds);
    vt_service_links_on_clock(&api->rpc);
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
    struct event_base *base = vt_loop_base(api->node.args.loop);

    api->clock = event_new(base, -1, EV_PERSIST, on_clock, api);
    api->rpc.deadline = evtimer_new(base, on_deadline, &api->rpc);
    if (api->clock == NULL || api->rpc.deadline == NULL) {
        return VT_E_NOMEM;
    }
    if (vt_events_new(&api->node, &api->events) != VT_OK) {
        return VT_E_NOMEM;
    }
    api->rpc.events = api->feeds.events = api->events;
    return vt_rpc_metrics(&api->rpc);
}

vt_status vt_api_new(const struct vt_api_args *args, struct vt_api **out,
                     struct vt_err *err)
{
    struct vt_api *api = vt_alloc(sizeof *api);
    vt_status status;

    if (api == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for the API");
    }
    api->node.args = *args;
    api->auth.node = api->rpc.node = &api->node;
    api->node.is_exposed = vt_auth_is_exposed(args->config);
    api->node.hops.loop = args->loop;
    (void)pthread_mutex_init(&api->node.hops.lock, NULL);
    api->node.started_ns = vt_clock_mono_ns();
    api->node.started_ms = vt_clock_wall_ms();
    api->rpc.auth = &api->auth;
    vt_list_init(&api->rpc.batches);
    vt_list_init(&api->rpc.mounts);
    vt_list_init(&api->node.hops.returned);
    vt_heap_init(&api->rpc.deadlines, VT_API_HOPS_MAX);
    (void)pthread_mutex_init(&api->node.lock, NULL);
    if (make_parts(api) != VT_OK) {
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

static vt_status publish(struct vt_api *api, struct vt_api_chain *chain)
{
    vt_api_chain_add(&api->node, chain);
    if (api->rpc.http != NULL) { /* else vt_api_start does */
        vt_api_refresh(&api->node);
        vt_cursor_warn_of_originals(api->events->cursors, chain);
        vt_feeds_on_chain(&api->feeds, chain);
    }
    return VT_OK;
}

vt_status vt_api_add_chain(struct vt_api *api, const char *name,
                           struct vt_runner *runner, struct vt_chain *chain,
                           struct vt_monitor *monitor,
                           struct vt_archive *archive, uint64_t first_height)
{
    struct vt_api_chain *c = NULL;
    vt_status status = vt_api_chain_new(&api->node, name, &c);

    if (status != VT_OK) {
        return status;
    }
    c->route.runner = runner;
    c->chain = chain;
    c->monitor = monitor;
    c->archive = archive;
    c->rules = c->genesis_rules = vt_chain_rules(chain);
    c->config = vt_chain_conf(chain);
    c->id = *vt_chain_id(chain);
    c->first_height = first_height;
    return publish(api, c);
}

vt_status vt_api_add_far(struct vt_api *api, const struct vt_far_args *args,
                         const struct vt_hash *chain_id)
{
    struct vt_api_chain *chain = NULL;
    vt_status status = vt_api_chain_new(&api->node, args->name, &chain);

    if (status != VT_OK) {
        return status;
    }
    chain->rules = chain->genesis_rules = args->rules;
    chain->config = args->config;
    chain->id = *chain_id;
    chain->far = args->table;
    chain->far_ctx = args->ctx;
    chain->route.pool = args->pool;
    return publish(api, chain);
}

void vt_api_remove_chain(struct vt_api *api, const struct vt_chain *chain)
{
    const struct vt_chain_event over = {.type = VT_CHAIN_HALTED,
                                        .chain = chain,
                                        .text = "this node left the chain"};
    struct vt_api_chain *c = vt_api_chain_take(&api->node, chain);

    if (c == NULL) {
        return;
    }
    /* its thread has ended: every question is on its way back, or waits for a
     * block that will not come */
    for (size_t i = 0; i < VT_QUEUE_COUNT; i++) {
        vt_calls_cancel(&c->queues[i]);
    }
    vt_api_waiters_on_event(c, &over);
    vt_hops_drain(&api->node.hops);
    vt_events_remove_chain(api->events, c);
    vt_api_chain_free(c);
}

struct vt_feeds *vt_api_feeds(struct vt_api *api)
{
    return &api->feeds;
}

struct vt_rpc *vt_api_rpc(struct vt_api *api)
{
    return &api->rpc;
}

struct vt_api_node *vt_api_node_of(struct vt_api *api)
{
    return &api->node;
}

void *vt_api_module_service(const struct vt_api_node *node,
                            const struct vt_module_service *service)
{
    for (size_t i = 0; vt_module_services[i] != NULL; i++) {
        if (vt_module_services[i] == service) {
            return node->args.modules[i];
        }
    }
    return NULL;
}

/* The chain's own thread asks: it is not removed before that has ended. */
static struct vt_api_chain *chain_of(struct vt_api *api,
                                     const struct vt_chain *chain)
{
    struct vt_api_chain *found = NULL;

    (void)pthread_mutex_lock(&api->node.lock);
    for (uint32_t i = 0; i < api->node.chain_count && found == NULL; i++) {
        found =
            api->node.chains[i]->chain == chain ? api->node.chains[i] : NULL;
    }
    (void)pthread_mutex_unlock(&api->node.lock);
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
    } else if (event->type == VT_CHAIN_EPOCH) {
        vt_api_look(chain, event); /* the rules may be new */
    } else if (event->type == VT_CHAIN_STAGE ||
               event->type == VT_CHAIN_DROPPED ||
               event->type == VT_CHAIN_LANDED) {
        if (event->type == VT_CHAIN_LANDED) {
            vt_api_look(chain, event); /* the channel policy may be new */
        }
        vt_api_waiters_on_event(chain, event);
    }
}

static vt_status open_cursors(struct vt_api *api, struct vt_err *err)
{
    const char *dir = api->node.args.config->data_dir;
    char path[4096 + 16];

    if (dir == NULL) {
        return vt_cursors_open(NULL, &api->events->cursors, err);
    }
    (void)snprintf(path, sizeof path, "%.4096s/cursors", dir);
    return vt_cursors_open(path, &api->events->cursors, err);
}

/* The Host check stops DNS rebinding. With TLS the certificate does that. */
static const char *allowed_hosts(const struct vt_api *api)
{
    const char *hosts = api->node.args.config->api_hosts;

    return api->auth.https != NULL && hosts[0] == '\0' ? "*" : hosts;
}

vt_status vt_api_start(struct vt_api *api, struct vt_err *err)
{
    const struct vt_node_config *config = api->node.args.config;
    struct vt_http_args http = {.base = vt_loop_base(api->node.args.loop),
                                .listen = config->api_listen,
                                .may_expose = config->api_expose != 0,
                                .https = api->auth.https,
                                .hosts = allowed_hosts(api),
                                .origins = config->api_origins,
                                .body_max_bytes = config->api_body_max_bytes,
                                .head_deadline_ns = config->api_deadline_ns,
                                .clients_max = config->api_clients_max,
                                .is_shared = true,
                                .on_call = on_call,
                                .ctx = api};
    struct timeval every = {VT_API_REFRESH_MS / 1000, 0};
    vt_status status;

    if (config->api_listen[0] == '\0') {
        return VT_OK;
    }
    status = open_cursors(api, err);
    if (status == VT_OK) {
        status = vt_http_new(&http, &api->rpc.http, err);
    }
    if (status != VT_OK) {
        return status;
    }
    if (event_add(api->clock, &every) != 0) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for the API");
    }
    if (!api->node.is_exposed && config->role_bits != 0) {
        vt_admin_token_write(&api->auth.admin_token, config->data_dir,
                             vt_http_endpoint(api->rpc.http));
    }
    vt_api_refresh(&api->node);
    for (uint32_t i = 0; i < api->node.chain_count; i++) {
        vt_cursor_warn_of_originals(api->events->cursors, api->node.chains[i]);
    }
    vt_log("api", VT_LOG_INFO, "listening on %s%s%s",
           http.https != NULL ? "https://" : "",
           vt_http_endpoint(api->rpc.http),
           api->node.is_exposed
               ? "; chains with an allowlist need a token or client certificate"
               : "");
    return VT_OK;
}

const char *vt_api_endpoint(const struct vt_api *api)
{
    return api->rpc.http == NULL ? "" : vt_http_endpoint(api->rpc.http);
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
    uint32_t count = api->node.chain_count;

    for (uint32_t i = 0; i < count; i++) {
        close_waiters(api->node.chains[i]);
    }
    api->node.hops.is_stopping = 1;
    vt_service_links_stop(&api->rpc);
    vt_events_stop(api->events);
    (void)event_del(api->clock);
    (void)event_del(api->rpc.deadline);
    vt_http_free(api->rpc.http);
    api->rpc.http = NULL;
}

void vt_api_free(struct vt_api *api)
{
    if (api == NULL) {
        return;
    }
    api->node.hops.is_stopping = 1;
    vt_http_free(api->rpc.http);
    vt_hops_drain(&api->node.hops);
    vt_events_free(api->events);
    vt_auth_fini(&api->auth);
    if (api->clock != NULL) {
        event_free(api->clock);
    }
    if (api->rpc.deadline != NULL) {
        event_free(api->rpc.deadline);
    }
    for (uint32_t i = 0; i < VT_CHAINS_MAX; i++) {
        vt_api_chain_free(api->node.chains[i]);
    }
    vt_free(api->rpc.metric_calls);
    vt_heap_fini(&api->rpc.deadlines);
    (void)pthread_mutex_destroy(&api->node.hops.lock);
    (void)pthread_mutex_destroy(&api->node.lock);
    vt_free(api);
}
