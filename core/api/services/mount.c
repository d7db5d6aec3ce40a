/* SPDX-License-Identifier: Apache-2.0
 *
 * mount.c - see mount.h.
 */
#include "api/services/mount.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/log.h"
#include "base/status.h"
#include "json/value.h"
#include "plugin/service_check.h"

#include <stdio.h>

#define PREFIX "/services/"

_Static_assert((int)VT_SV_READ == (int)VT_RIGHT_READ &&
                   (int)VT_SV_SUBMIT == (int)VT_RIGHT_SUBMIT &&
                   (int)VT_SV_SUBSCRIBE == (int)VT_RIGHT_SUBSCRIBE &&
                   (int)VT_SV_ADMINISTER == (int)VT_RIGHT_ADMINISTER,
               "the ABI's rights are those of grants");

struct request {
    struct vt_list list;
    struct vt_mount *mount;
    const struct vt_sv_endpoint *endpoint;
    struct vt_caller caller;
    struct vt_claimant claimant;
    struct vt_call *call;      /* of a method */
    struct vt_http_call *http; /* of a route */
    uint64_t id, deadline_ns;
};

static const struct vt_sv_endpoint *endpoint_at(const struct vt_mount *mount,
                                                uint32_t index)
{
    return VT_AT(struct vt_sv_endpoint, mount->table->endpoints, index);
}

static int starts_with(struct vt_view text, const char *prefix)
{
    return text.len >= strlen(prefix) &&
           memcmp(text.ptr, prefix, strlen(prefix)) == 0;
}

/* ---- responses ----------------------------------------------------------- */

static int http_status_of(int32_t error)
{
    switch (error) {
    case 0:
        return 200;
    case VT_RPC_DENIED:
        return 403;
    case VT_RPC_METHOD:
    case VT_RPC_NOT_FOUND:
        return 404;
    case VT_RPC_FORKED:
        return 409;
    case VT_RPC_PRUNED:
        return 410;
    case VT_RPC_INTERNAL:
        return 500;
    case VT_RPC_BUSY:
    case VT_RPC_HALTED:
        return 503;
    case VT_RPC_TIME_OVER:
        return 504;
    default:
        return 400;
    }
}

static void answer_route(struct vt_http_call *http,
                         const struct vt_sv_response *r)
{
    const int status =
        r->http_status != 0 ? (int)r->http_status : http_status_of(r->error);
    struct vt_buf body = VT_BUF_INIT(VT_SV_BODY_MAX);

    if (r->error != 0) {
        vt_http_answer_text(http, status, r->message);
        return;
    }
    (void)vt_buf_put(&body, r->body.ptr, r->body.len);
    vt_http_answer(http, status,
                   r->media_type != NULL ? r->media_type : "application/json",
                   &body);
}

static void answer_method(struct vt_call *call, const struct vt_sv_response *r)
{
    struct vt_json *data = NULL;
    struct vt_json_maker m;

    call->on_end = NULL;
    if (r->error == 0) {
        vt_call_end_printed(call, r->body);
        return;
    }
    vt_call_begin_error(call, &m, r->error, r->message);
    if (vt_json_parse_value(r->body, &data) == VT_OK) {
        vt_json_put(&m, "data", data);
    }
    vt_json_free(data);
    vt_call_end(call, &m);
}

static void answer(const struct request *request,
                   const struct vt_sv_response *response)
{
    if (request->call != NULL) {
        answer_method(request->call, response);
    } else if (request->http != NULL) {
        answer_route(request->http, response);
    }
}

static void fail(const struct request *request, enum vt_rpc_code code,
                 const char *cause)
{
    char message[400];
    const struct vt_sv_response response = {.error = code, .message = message};

    (void)snprintf(message, sizeof message, "service %s, %s: %s",
                   request->mount->name, request->endpoint->name, cause);
    answer(request, &response);
}

/* ---- open requests ------------------------------------------------------- */

static void request_free(struct request *request)
{
    request->mount->request_count--;
    vt_list_remove(&request->list);
    vt_free(request);
}

static void cancel(struct request *request, enum vt_rpc_code code,
                   const char *cause)
{
    const struct vt_mount *mount = request->mount;

    fail(request, code, cause);
    if (mount->table->cancel != NULL) {
        mount->table->cancel(mount->sv, request->id);
    }
    request_free(request);
}

static void on_gone(void *ctx)
{
    struct request *request = ctx;

    request->call = NULL; /* The dispatcher has ended it. */
    cancel(request, VT_RPC_INTERNAL, "the client is gone");
}

static int authorize(const struct request *request)
{
    const char *chain = request->mount->chain;
    const uint32_t right = request->endpoint->right;
    char cause[160];

    if ((vt_caller_rights(&request->caller, chain) & right) != 0) {
        return 1;
    }
    (void)snprintf(
        cause, sizeof cause,
        "it needs a token or client certificate with the right %s:%s", chain,
        vt_right_name(right));
    fail(request, VT_RPC_DENIED, cause);
    return 0;
}

static int has_rights(const struct vt_mount *mount,
                      const struct vt_caller *caller)
{
    return (vt_caller_rights(caller, mount->chain) & VT_RIGHTS_ALL) != 0;
}

static bool has_share(struct vt_mount *mount, struct vt_claimant claimant)
{
    const size_t used = mount->request_count;
    size_t held = 0;

    if (vt_has_share(claimant.rank, used, used, VT_SV_OPEN_MAX)) {
        return true;
    }
    VT_LIST_FOR (item, &mount->requests) {
        held += VT_CONTAINER(item, struct request, list)->claimant.key ==
                claimant.key;
    }
    return vt_has_share(claimant.rank, held, used, VT_SV_OPEN_MAX);
}

/* Every request to a service passes here. */
static void begin(struct request *incoming, struct vt_sv_request *input)
{
    struct vt_mount *mount = incoming->mount;
    struct request *request = NULL;
    vt_status status;

    incoming->claimant = vt_caller_claimant(&incoming->caller);
    incoming->endpoint = endpoint_at(mount, input->endpoint);
    if (!has_rights(mount, &incoming->caller)) {
        fail(incoming, VT_RPC_BUSY, "the chain " VT_CHAIN_OUTAGE_TEXT);
        return;
    }
    if (!authorize(incoming)) {
        return;
    }
    if (has_share(mount, incoming->claimant)) {
        request = vt_memdup(incoming, sizeof *incoming);
    }
    if (request == NULL) {
        fail(incoming, VT_RPC_BUSY, "too many requests are open; try again");
        return;
    }
    mount->request_count++;
    vt_list_append(&mount->requests, &request->list);
    request->deadline_ns =
        vt_clock_mono_ns() +
        UINT64_C(1000000) * vt_endpoint_timeout_ms(request->endpoint);
    input->size = VT_UPTO(struct vt_sv_request, body);
    input->id = request->id = ++mount->last_id;
    input->principal = request->caller.principal;
    status = mount->table->serve(mount->sv, input);
    if (status != VT_OK) {
        fail(request,
             status == VT_E_INVALID ? VT_RPC_PARAMS
             : status == VT_E_LIMIT ? VT_RPC_BUSY
                                    : VT_RPC_INTERNAL,
             vt_status_text(status));
        request_free(request);
    } else if (request->call != NULL) {
        request->call->on_end = on_gone;
        request->call->ctx = request;
    } else {
        vt_http_on_gone(request->http, on_gone, request);
    }
}

static struct request *find_request(struct vt_mount *mount, uint64_t id)
{
    VT_LIST_FOR (at, &mount->requests) {
        struct request *request = VT_CONTAINER(at, struct request, list);

        if (request->id == id) {
            return request;
        }
    }
    return NULL;
}

const struct vt_caller *vt_mount_caller(struct vt_mount *mount, uint64_t id)
{
    const struct request *request = find_request(mount, id);

    return request == NULL ? NULL : &request->caller;
}

void vt_mount_respond(struct vt_mount *mount, uint64_t id,
                      const struct vt_sv_response *response)
{
    struct request *request = find_request(mount, id);
    const char *defect;

    if (request == NULL) {
        return;
    }
    defect = vt_service_response_defect(request->endpoint, response);
    if (defect == NULL) {
        answer(request, response);
    } else {
        vt_log("api", VT_LOG_WARN,
               "service %s gave a malformed response to %s: %s; report this to "
               "its vendor",
               mount->name, request->endpoint->name, defect);
        fail(request, VT_RPC_INTERNAL, "the plugin's response is malformed");
    }
    request_free(request);
}

void vt_mount_expire(struct vt_mount *mount)
{
    const uint64_t now_ns = vt_clock_mono_ns();

    VT_LIST_FOR_SAFE (at, next, &mount->requests) {
        struct request *request = VT_CONTAINER(at, struct request, list);

        if (request->deadline_ns <= now_ns) {
            cancel(request, VT_RPC_TIME_OVER, "it did not respond in time");
        }
    }
}

/* ---- finding an endpoint ------------------------------------------------- */

/* In an outage, `begin` tells a caller without rights to try again. */
static int is_visible(const struct vt_mount *mount,
                      const struct vt_caller *caller)
{
    return has_rights(mount, caller) ||
           vt_caller_meets_outage(caller, mount->chain);
}

static int find_endpoint(const struct vt_mount *mount, uint32_t kind,
                         struct vt_view name, uint32_t *out_index)
{
    for (uint32_t i = 0; i < mount->table->endpoints.count; i++) {
        const struct vt_sv_endpoint *e = endpoint_at(mount, i);
        const size_t len = strlen(e->name);

        if (e->kind == kind && starts_with(name, e->name) &&
            (name.len == len || e->name[len - 1] == '/')) {
            *out_index = i;
            return 1;
        }
    }
    return 0;
}

/* The first service with this method, or `only` if that is set. It does not
 * depend on the caller, so that a URL means the same chain for everybody. */
static struct vt_mount *owner_of(struct vt_rpc *rpc,
                                 const struct vt_mount *only,
                                 const char *method, uint32_t *out_index)
{
    VT_LIST_FOR (at, &rpc->mounts) {
        struct vt_mount *mount = VT_CONTAINER(at, struct vt_mount, list);

        if ((only == NULL || only == mount) &&
            find_endpoint(mount, VT_SV_METHOD, vt_view_str(method),
                          out_index)) {
            return mount;
        }
    }
    return NULL;
}

int vt_mounts_serve_method(struct vt_call *call, const char *method,
                           const struct vt_json *params)
{
    const struct vt_batch *batch = call->batch;
    struct vt_sv_request input = {.body = vt_view_str("[]")};
    struct request request = {.caller = batch->caller, .call = call};
    struct vt_buf text = VT_BUF_INIT(VT_SV_BODY_MAX);

    request.mount = owner_of(batch->rpc, batch->mount, method, &input.endpoint);
    if (request.mount == NULL || !is_visible(request.mount, &batch->caller)) {
        return 0;
    }
    if (vt_json_is_null(params)) {
        begin(&request, &input);
    } else if ((vt_json_is_array(params) || vt_json_is_object(params)) &&
               vt_json_print(params, 0, &text) == VT_OK) {
        input.body = vt_buf_view(&text);
        begin(&request, &input);
    } else {
        vt_call_fail_param(call, "", "an array or object",
                           "params must be an array or object of up to 8 MiB");
    }
    vt_buf_fini(&text);
    return 1;
}

struct vt_mount *vt_mounts_find(struct vt_rpc *rpc,
                                const struct vt_caller *caller,
                                struct vt_view path, struct vt_view *rest)
{
    VT_LIST_FOR (at, &rpc->mounts) {
        struct vt_mount *mount = VT_CONTAINER(at, struct vt_mount, list);
        char prefix[128];

        (void)snprintf(prefix, sizeof prefix, PREFIX "%s/", mount->name);
        if (mount->table->endpoints.count > 0 && starts_with(path, prefix) &&
            is_visible(mount, caller)) {
            const size_t skip = strlen(prefix) - 1;

            *rest = vt_view_of(path.ptr + skip, path.len - skip);
            return mount;
        }
    }
    return NULL;
}

void vt_mount_serve_route(struct vt_mount *mount,
                          const struct vt_caller *caller,
                          struct vt_http_call *http, struct vt_view path)
{
    const int is_post = vt_http_method(http) == VT_HTTP_POST;
    struct request request = {.mount = mount, .caller = *caller, .http = http};
    struct vt_sv_request input = {.path = path,
                                  .query = vt_http_raw_query(http),
                                  .body = vt_http_body(http)};

    if (find_endpoint(mount, is_post ? VT_SV_POST : VT_SV_GET, path,
                      &input.endpoint)) {
        begin(&request, &input);
    } else if (find_endpoint(mount, is_post ? VT_SV_GET : VT_SV_POST, path,
                             &input.endpoint)) {
        vt_http_answer_text(http, 405,
                            is_post ? "this path is for GET"
                                    : "this path is for POST");
    } else {
        vt_http_answer_text(http, 404, "this service has no such route");
    }
}

/* ---- rpc.discover -------------------------------------------------------- */

static void describe(const struct vt_mount *mount, const struct vt_batch *batch,
                     struct vt_buf *out)
{
    for (uint32_t i = 0; i < mount->table->endpoints.count; i++) {
        const struct vt_sv_endpoint *e = endpoint_at(mount, i);
        uint32_t unused;

        if (owner_of(batch->rpc, batch->mount, e->name, &unused) == mount) {
            /* The names need no escapes, and openrpc is a non-empty object. */
            (void)vt_buf_printf(
                out,
                "{\"name\":\"%s\",\"x-service\":\"%s\",\"x-access\":\"%s\",%s,",
                e->name, mount->name, vt_right_name(e->right),
                strchr(e->openrpc, '{') + 1);
        }
    }
}

void vt_mounts_discover(struct vt_call *call, struct vt_view document)
{
    static const char key[] = "\"methods\":[";
    const uint8_t *list = memmem(document.ptr, document.len, key, strlen(key));
    const size_t head = (size_t)(list - document.ptr) + strlen(key);
    struct vt_buf text = VT_BUF_INIT(VT_API_ANSWER_MAX);

    (void)vt_buf_put(&text, document.ptr, head);
    VT_LIST_FOR (at, &call->batch->rpc->mounts) {
        const struct vt_mount *mount = VT_CONTAINER(at, struct vt_mount, list);

        if (has_rights(mount, &call->batch->caller)) {
            describe(mount, call->batch, &text);
        }
    }
    if (vt_buf_put(&text, document.ptr + head, document.len - head) == VT_OK) {
        vt_call_end_printed(call, vt_buf_view(&text));
    } else {
        vt_call_fail(call, VT_RPC_INTERNAL, "the document is too large");
    }
    vt_buf_fini(&text);
}

/* ---- adding and removing ------------------------------------------------- */

void vt_mount_add(struct vt_rpc *rpc, struct vt_mount *mount)
{
    for (uint32_t i = 0; i < mount->table->endpoints.count; i++) {
        const char *name = endpoint_at(mount, i)->name;
        uint32_t unused;
        const struct vt_mount *owner = owner_of(rpc, NULL, name, &unused);

        if (owner != NULL) {
            vt_log("api", VT_LOG_WARN,
                   "services %s and %s both have the method %s; /rpc reaches "
                   "the first, so call the second at " PREFIX "%s/rpc",
                   owner->name, mount->name, name, mount->name);
            break;
        }
    }
    vt_list_init(&mount->requests);
    vt_list_append(&rpc->mounts, &mount->list);
}

void vt_mount_remove(struct vt_mount *mount)
{
    vt_list_remove(&mount->list);
    VT_LIST_FOR_SAFE (at, next, &mount->requests) {
        cancel(VT_CONTAINER(at, struct request, list), VT_RPC_BUSY,
               "the node is stopping");
    }
}
