/* SPDX-License-Identifier: Apache-2.0
 *
 * link.c - see link.h.
 */
#include "api/services/link.h"

#include "api/rpc_read.h"
#include "base/alloc.h"
#include "base/bytes.h"
#include "base/status.h"
#include "plugin/service_check.h"

#include <stdio.h>

#define RESPONSE_SIZE VT_UPTO(struct vt_sv_response, reserved)

struct vt_service_link {
    struct vt_sv_api api; /* first, so that the plugin's pointer leads here */
    struct vt_mount mount;
    struct vt_rpc *rpc;
    struct vt_caller self; /* for calls outside a request */
    pthread_mutex_t lock;  /* of what follows */
    struct vt_list queue;
    size_t queued_bytes;
    uint32_t open_calls;
    int is_posted, is_closed;
};

/* A call if it has parameters, otherwise a response. */
struct message {
    struct vt_list list;
    struct vt_service_link *link;
    uint64_t request, tag;
    struct vt_json *params;
    char method[VT_SV_NAME_MAX + 1];
    struct vt_sv_response response; /* points to the members below */
    char error_text[512];
    char media_type[VT_MEDIA_TYPE_MAX + 2]; /* so that an overlong one shows */
    uint8_t body[];
};

/* ---- on the loop --------------------------------------------------------- */

static void complete(struct message *call,
                     const struct vt_sv_response *response)
{
    struct vt_service_link *link = call->link;

    (void)pthread_mutex_lock(&link->lock);
    link->open_calls--;
    (void)pthread_mutex_unlock(&link->lock);
    link->mount.table->complete(link->mount.sv, call->tag, response);
    vt_free(call);
}

static void fail(struct message *call, enum vt_rpc_code code, const char *text)
{
    const struct vt_sv_response response = {
        .size = RESPONSE_SIZE, .error = code, .message = text};

    complete(call, &response);
}

static void on_response(void *ctx, const struct vt_json *json,
                        struct vt_view printed)
{
    struct vt_sv_response response = {.size = RESPONSE_SIZE, .body = printed};
    struct vt_buf text = VT_BUF_INIT(VT_SV_BODY_MAX);
    const struct vt_json *value;
    int64_t code = 0;

    if (json == NULL) {
        fail(ctx, VT_RPC_INTERNAL, "the response cannot be built");
        return;
    }
    (void)vt_json_get_i64(json, "error.code", &code, NULL);
    response.error = (int32_t)code;
    response.message = vt_json_text_or(json, "error.message", "");
    value = vt_json_at(json, code == 0 ? "result" : "error.data");
    if (value != NULL) {
        (void)vt_json_print(value, 0, &text);
        response.body = vt_buf_view(&text);
    }
    if (text.failed == VT_OK) {
        complete(ctx, &response);
    } else {
        fail(ctx, VT_RPC_BUSY,
             "the response is too large; request fewer items");
    }
    vt_buf_fini(&text);
}

static void dispatch(struct message *call)
{
    struct vt_service_link *link = call->link;
    const struct vt_caller *caller =
        call->request == 0 ? &link->self
                           : vt_mount_caller(&link->mount, call->request);
    struct vt_json *params = call->params;
    char method[sizeof call->method];

    /* The call may complete, and be freed, while its handler still runs. */
    memcpy(method, call->method, sizeof method);
    if (link->is_closed) {
        fail(call, VT_RPC_BUSY, "the node is stopping");
    } else if (caller == NULL) {
        fail(call, VT_RPC_DENIED, "the request of this call has ended");
    } else {
        vt_rpc_call(link->rpc, caller, method, params, on_response, call);
    }
    vt_json_free(params);
}

static void drain(void *ctx)
{
    struct vt_service_link *link = ctx;
    struct vt_list messages;

    vt_list_init(&messages);
    (void)pthread_mutex_lock(&link->lock);
    vt_list_splice(&messages, &link->queue);
    link->queued_bytes = 0;
    link->is_posted = 0;
    (void)pthread_mutex_unlock(&link->lock);
    vt_hops_begin_burst(&link->rpc->node->hops);
    VT_LIST_FOR_SAFE (at, next, &messages) {
        struct message *m = VT_CONTAINER(at, struct message, list);

        if (m->params != NULL) {
            dispatch(m);
        } else {
            vt_mount_respond(&link->mount, m->request, &m->response);
            vt_free(m);
        }
    }
    vt_hops_end_burst(&link->rpc->node->hops);
}

/* ---- on any thread ------------------------------------------------------- */

static struct vt_service_link *link_of(const struct vt_sv_api *api)
{
    return (struct vt_service_link *)(uintptr_t)api;
}

/* Takes the message over, also if it fails. */
static vt_status enqueue(struct vt_service_link *link, struct message *m,
                         size_t payload_bytes)
{
    const size_t bytes = sizeof *m + payload_bytes;
    const int is_call = m->params != NULL;
    vt_status status = VT_OK;

    m->link = link;
    (void)pthread_mutex_lock(&link->lock);
    if (link->is_closed) {
        status = VT_E_STATE;
    } else if (link->queued_bytes + bytes > VT_SV_QUEUE_MAX ||
               (is_call && link->open_calls == VT_SV_OPEN_MAX)) {
        status = VT_E_LIMIT;
    } else {
        link->queued_bytes += bytes;
        link->open_calls += (uint32_t)is_call;
        vt_list_append(&link->queue, &m->list);
        /* If the loop's queue is full, the clock drains this one. */
        link->is_posted =
            link->is_posted ||
            vt_loop_post(link->rpc->node->args.loop, drain, link) == VT_OK;
    }
    (void)pthread_mutex_unlock(&link->lock);
    if (status != VT_OK) {
        vt_json_free(m->params);
        vt_free(m);
    }
    return status;
}

static vt_status api_call(const struct vt_sv_api *api, uint64_t request,
                          const char *method, struct vt_view params,
                          uint64_t tag)
{
    struct message *m;
    vt_status status;

    if (link_of(api)->mount.table->complete == NULL) {
        return VT_E_INVALID;
    }
    m = vt_alloc(sizeof *m);
    status = m == NULL ? VT_E_NOMEM
                       : vt_service_call_parse(method, params, &m->params);
    if (status != VT_OK) {
        vt_free(m);
        return status;
    }
    m->request = request;
    m->tag = tag;
    (void)snprintf(m->method, sizeof m->method, "%s", method);
    return enqueue(link_of(api), m, params.len);
}

static const char *copy_text(const char *text, char *out, size_t size)
{
    if (text == NULL) {
        return NULL;
    }
    (void)snprintf(out, size, "%s", text);
    return out;
}

static vt_status api_respond(const struct vt_sv_api *api, uint64_t request,
                             const struct vt_sv_response *response)
{
    struct message *m;

    if (response->size < RESPONSE_SIZE) {
        return VT_E_INVALID;
    }
    if (response->body.len > VT_SV_BODY_MAX) {
        return VT_E_LIMIT;
    }
    m = vt_alloc(sizeof *m + response->body.len);
    if (m == NULL) {
        return VT_E_NOMEM;
    }
    m->request = request;
    memcpy(&m->response, response, RESPONSE_SIZE);
    m->response.message =
        copy_text(response->message, m->error_text, sizeof m->error_text);
    m->response.media_type =
        copy_text(response->media_type, m->media_type, sizeof m->media_type);
    m->response.body.ptr = m->body;
    if (response->body.len > 0) {
        memcpy(m->body, response->body.ptr, response->body.len);
    }
    return enqueue(link_of(api), m, response->body.len);
}

/* ---- start and stop ------------------------------------------------------ */

static void close_link(struct vt_service_link *link)
{
    (void)pthread_mutex_lock(&link->lock);
    link->is_closed = 1;
    (void)pthread_mutex_unlock(&link->lock);
    drain(link);
    vt_mount_remove(&link->mount);
}

vt_status vt_service_link_start(struct vt_rpc *rpc,
                                const struct vt_mount *mount,
                                const char *rights,
                                struct vt_service_link **out,
                                struct vt_err *err)
{
    struct vt_service_link *link = vt_alloc(sizeof *link);
    vt_status status;

    *out = link;
    if (link == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for a service");
    }
    link->api = (struct vt_sv_api){.size = VT_UPTO(struct vt_sv_api, respond),
                                   .chain = mount->chain,
                                   .call = api_call,
                                   .respond = api_respond};
    link->mount = *mount;
    link->rpc = rpc;
    link->self = (struct vt_caller){.auth = rpc->auth, .has_grant = 1};
    (void)snprintf(link->self.principal, sizeof link->self.principal,
                   "service %s", mount->name);
    /* Without a wildcard, other chains would grant the anonymous rights. */
    (void)snprintf(link->self.grant.rights, sizeof link->self.grant.rights,
                   "*:none,%s", rights);
    (void)pthread_mutex_init(&link->lock, NULL);
    vt_list_init(&link->queue);
    vt_mount_add(rpc, &link->mount);
    status = mount->table->start(mount->sv, &link->api, err);
    if (status != VT_OK) {
        close_link(link);
    }
    return status;
}

void vt_service_links_on_clock(struct vt_rpc *rpc)
{
    VT_LIST_FOR (at, &rpc->mounts) {
        struct vt_service_link *link =
            VT_CONTAINER(at, struct vt_service_link, mount.list);

        drain(link);
        vt_mount_expire(&link->mount);
    }
}

void vt_service_links_stop(struct vt_rpc *rpc)
{
    VT_LIST_FOR_SAFE (at, next, &rpc->mounts) {
        close_link(VT_CONTAINER(at, struct vt_service_link, mount.list));
    }
    vt_rpc_stop(rpc);
}

void vt_service_link_free(struct vt_service_link *link)
{
    if (link != NULL) {
        (void)pthread_mutex_destroy(&link->lock);
        vt_free(link);
    }
}
