/* SPDX-License-Identifier: Apache-2.0
 *
 * relay.c - a service without events that passes its clients' calls to the
 * node, and faults to plant in it. WITH_HOLD adds endpoints that respond late
 * or never, for the test of a real node.
 */
#include <vt/vt.h>

#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define OPENRPC "{\"params\":[],\"result\":{\"name\":\"r\",\"schema\":{}}}"
#define METHOD(name, right, ms)                                                \
    {                                                                          \
        name, OPENRPC, VT_SV_METHOD, right, ms, 0                              \
    }
#define ROUTE(name, kind, right)                                               \
    {                                                                          \
        name, NULL, kind, right, VT_SV_TIMEOUT_MAX_MS, 0                       \
    }
#ifdef FAULT_RESERVED
#define ECHO_NAME "tx.submit"
#else
#define ECHO_NAME "relay_echo"
#endif
#ifdef FAULT_SILENT
#define ECHO_MS 50
#else
#define ECHO_MS 0
#endif

enum { ECHO, REVERT, WHO, AS_CLIENT, AS_SERVICE, RELEASE, GARBLE, FLOOD };
static const struct vt_sv_endpoint endpoints[] = {
    METHOD(ECHO_NAME, VT_SV_READ, ECHO_MS),
    METHOD("relay_revert", VT_SV_SUBMIT, 0),
    ROUTE("/who", VT_SV_GET, VT_SV_SUBMIT),
    ROUTE("/client/", VT_SV_POST, VT_SV_READ),
    ROUTE("/service/", VT_SV_POST, VT_SV_READ),
#ifdef WITH_HOLD
    METHOD("relay_release", VT_SV_READ, 0),
    METHOD("relay_garble", VT_SV_READ, 0),
    METHOD("relay_flood", VT_SV_READ, VT_SV_TIMEOUT_MAX_MS),
    METHOD("relay_hold", VT_SV_READ, VT_SV_TIMEOUT_MAX_MS),
    METHOD("relay_expire", VT_SV_READ, 1),
    ROUTE("/hold", VT_SV_GET, VT_SV_READ),
#endif
};

struct vt_sv {
    const struct vt_host *host;
    const struct vt_sv_api *api;
    uint64_t held;
    int open_calls;
    struct vt_view kept;
};

static struct vt_view view_of(const char *text)
{
    return (struct vt_view){(const uint8_t *)text, strlen(text)};
}

static void note(const struct vt_sv *sv, const char *what, int number)
{
    const struct vt_svc_log *log = sv->host->service(
        sv->host, VT_SVC_LOG, VT_UPTO(struct vt_svc_log, put));
    char line[200];

    (void)snprintf(line, sizeof line, "%s: %d", what, number);
    log->put(sv->host, VT_LOG_INFO, line, strlen(line));
}

static vt_status reply(const struct vt_sv *sv, uint64_t id, int32_t error,
                       struct vt_view body)
{
    const struct vt_sv_response response = {
        .size = VT_UPTO(struct vt_sv_response, reserved),
        .error = error,
        .message = "execution reverted",
        .body = body,
        .media_type = "text/csv",
        .http_status = 202};

    return sv->api->respond(sv->api, id, &response);
}

static vt_status call(struct vt_sv *sv, uint64_t request, const char *method,
                      struct vt_view params, uint64_t tag)
{
    const vt_status status =
        sv->api->call(sv->api, request, method, params, tag);

    sv->open_calls += status == VT_OK;
    return status;
}

/* The rest of the path names the method. */
static vt_status forward(struct vt_sv *sv, const struct vt_sv_request *r)
{
    const size_t skip = strlen(endpoints[r->endpoint].name);
    char method[100];

    (void)snprintf(method, sizeof method, "%.*s", (int)(r->path.len - skip),
                   r->path.ptr + skip);
    note(sv, method, sv->open_calls);
    return call(sv, r->endpoint == AS_CLIENT ? r->id : 0, method, r->body,
                r->id);
}

static vt_status echo(struct vt_sv *sv, const struct vt_sv_request *r)
{
#ifdef FAULT_SILENT
    return VT_OK;
#elif defined(FAULT_GARBLED)
    return reply(sv, r->id, 0, view_of("1,2"));
#elif defined(FAULT_BORROWED)
    sv->kept = sv->kept.len == 0 ? r->body : sv->kept;
    return reply(sv, r->id, 0, sv->kept);
#else
    return reply(sv, r->id, 0, r->body);
#endif
}

static void *respond_to_held(void *ctx)
{
    const struct vt_sv *sv = ctx;

    (void)reply(sv, sv->held, 0, view_of("\"released\""));
    return NULL;
}

/* Ends the held request from another thread, then tries to use its rights. */
static vt_status release(struct vt_sv *sv, uint64_t id)
{
    pthread_t thread;

    if (pthread_create(&thread, NULL, respond_to_held, sv) != 0) {
        return VT_E_NOMEM;
    }
    (void)pthread_join(thread, NULL);
    return call(sv, sv->held, "chain.list", view_of("[]"), id);
}

static vt_status serve(struct vt_sv *sv, const struct vt_sv_request *r)
{
    char text[200];

    switch (r->endpoint) {
    case ECHO:
        return echo(sv, r);
    case REVERT:
        return reply(sv, r->id, 3, view_of("\"0x08c379a0\""));
    case WHO:
        (void)snprintf(text, sizeof text, "%s,%s,%.*s", r->principal,
                       sv->api->chain, (int)r->query.len, r->query.ptr);
        return reply(sv, r->id, 0, view_of(text));
    case AS_CLIENT:
    case AS_SERVICE:
        return forward(sv, r);
    case RELEASE:
        return release(sv, r->id);
    case GARBLE:
        return reply(sv, r->id, 0, view_of("{"));
    case FLOOD:
        while (call(sv, r->id, "relay_hold", view_of("[]"), r->id) == VT_OK) {
        }
        note(sv, "calls at the limit", sv->open_calls);
        return VT_OK;
    default:
        sv->held = r->id;
        note(sv, "holding", (int)r->id);
        return VT_OK;
    }
}

static void complete(struct vt_sv *sv, uint64_t tag,
                     const struct vt_sv_response *response)
{
    sv->open_calls--;
    (void)sv->api->respond(sv->api, tag, response);
}

static void cancel(struct vt_sv *sv, uint64_t request)
{
    note(sv, "cancelled", (int)request);
}

static vt_status create(const struct vt_host *host, const struct vt_cfg *cfg,
                        const struct vt_sv_feed *feed, struct vt_sv **out,
                        struct vt_err *err)
{
    (void)cfg, (void)feed, (void)err;
    *out = calloc(1, sizeof **out);
    if (*out == NULL) {
        return VT_E_NOMEM;
    }
    (*out)->host = host;
    return VT_OK;
}

static vt_status start(struct vt_sv *sv, const struct vt_sv_api *api,
                       struct vt_err *err)
{
    (void)err;
    sv->api = api;
    return call(sv, 0, "chain.list", view_of("[]"), 0);
}

static void destroy(struct vt_sv *sv)
{
    note(sv, "status of a late call",
         call(sv, 0, "chain.list", view_of("[]"), 0));
    note(sv, "calls left open", sv->open_calls);
    free(sv);
}

static const struct vt_service base = {.size = VT_UPTO(struct vt_service, put),
                                       .create = create,
                                       .destroy = destroy};
static const struct vt_extension table = {
    .size = VT_UPTO(struct vt_extension, cancel),
    .base = &base,
    .endpoints = VT_TAB(endpoints),
    .start = start,
    .serve = serve,
    .complete = complete,
    .cancel = cancel};
static const struct vt_iface ifaces[] = {{VT_IF_EXTENSION, &table}};
static const struct vt_need needs[] = {
    {VT_SVC_LOG, VT_UPTO(struct vt_svc_log, put), 0}};

VT_PLUGIN_DEFINE(relay) = {.magic = VT_PLUGIN_MAGIC,
                           .size = VT_UPTO(struct vt_plugin, self_test),
                           .abi_major = VT_ABI_MAJOR,
                           .abi_minor = 2,
                           .protocol = 1,
                           .id = "org.vtchain.test.relay",
                           .name = "relay",
                           .version = "1.0",
                           .vendor = "VTChain",
                           .license = "Apache-2.0",
                           .url = "",
                           .build = "",
                           .ifaces = VT_TAB(ifaces),
                           .needs = VT_TAB(needs)};
