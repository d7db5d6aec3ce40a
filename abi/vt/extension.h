/* SPDX-License-Identifier: Apache-2.0
 *
 * extension.h - interface "vt.service/1": services, which extend a node.
 *
 * A service may receive chain events (service.h), call the node's JSON-RPC
 * methods, and add methods and HTTP routes of its own. Since ABI 1.2.
 *
 *   create -> start -> put, serve, complete, cancel ... -> destroy
 *
 *   client -> serve -> call -> complete -> respond -> client
 *
 * Threads: put, serve, complete and cancel run one at a time on the thread of
 * the node's API, and must not block (R46). Slow work belongs on a thread of
 * the plugin, which may respond later. No host function blocks or calls back
 * into the plugin.
 *
 * Ownership: arguments are borrowed until the function returns, in both
 * directions (R27). A request is identified by a number that is never reused,
 * so it is safe to name one that has ended.
 *
 * Shutdown: before destroy, every open request is cancelled and every accepted
 * call is completed. From then on, call and respond return VT_E_STATE.
 *
 * The conformance tests also require:
 *  - Each request gets a well-formed response within its timeout, also if its
 *    input is malformed or its calls fail. The service goes on after cancelled
 *    requests.
 *  - It names only requests that it has received, and does not use the API
 *    after destroy.
 */
#ifndef VT_EXTENSION_H
#define VT_EXTENSION_H

#include <vt/service.h>

VT_BEGIN_DECLS

#define VT_IF_EXTENSION "vt.service/1"

/* The limits of one instance. A later host may allow more. */
#define VT_SV_NAME_MAX 64u           /* bytes of a method's name or a path */
#define VT_SV_OPEN_MAX 1024u         /* open requests; also open calls */
#define VT_SV_BODY_MAX 8388608u      /* bytes of parameters or of a body */
#define VT_SV_QUEUE_MAX 67108864u    /* bytes that wait for the API's thread */
#define VT_SV_TIMEOUT_MS 10000u      /* the default time for a response */
#define VT_SV_TIMEOUT_MAX_MS 120000u /* the longest that can be declared */

enum vt_sv_endpoint_kind {
    VT_SV_METHOD = 1, /* at POST /rpc and POST /services/NAME/rpc */
    VT_SV_GET = 2,    /* a route below /services/NAME; it also answers HEAD */
    VT_SV_POST = 3
};

enum vt_sv_right {
    VT_SV_READ = 1,
    VT_SV_SUBMIT = 2,
    VT_SV_SUBSCRIBE = 4,
    VT_SV_ADMINISTER = 8
};

/*
 * A method or a route. An instance with endpoints serves one chain.
 *
 * name        A method's name has letters, digits and underscores, as in
 *             "acme_price". Names with a dot are reserved for the node. A
 *             route's name is a path other than "/rpc", as in "/price.csv". If
 *             it ends with a slash, it also matches all paths below it. The
 *             first route that matches is used.
 * openrpc     For a method, its OpenRPC method object without "name", as JSON
 *             text. It must have "params" and "result". The host publishes it
 *             but does not check requests against it. NULL for a route.
 * right       The one right that a client needs on the instance's chain.
 * timeout_ms  When the host gives up on a request; 0 selects the default.
 */
struct vt_sv_endpoint {
    const char *name;
    const char *openrpc;
    uint32_t kind;  /* enum vt_sv_endpoint_kind */
    uint32_t right; /* enum vt_sv_right */
    uint32_t timeout_ms;
    uint32_t reserved;
};

/*
 * A request that has passed authentication, the rate limit and the check of the
 * endpoint's right. Its contents are untrusted (R26).
 *
 * principal  "token NAME", "certificate NAME" or "service NAME"; "" for an
 *            anonymous or local client.
 * path       For a route, what follows /services/NAME, not percent-decoded.
 * query      For a route, what follows the "?", not percent-decoded.
 * body       For a method, its parameters as a JSON array or object, and "[]"
 *            if there are none. For a route, the body of the request.
 */
struct vt_sv_request {
    uint32_t size;
    uint32_t endpoint; /* an index into the table of endpoints */
    uint64_t id;       /* never 0 */
    const char *principal;
    struct vt_view path;
    struct vt_view query;
    struct vt_view body;
};

/*
 * The response to a request or to a call. One that the plugin receives can be
 * passed on unchanged, for a method or a route.
 *
 * error        0, or any JSON-RPC error code. For a route, the host sends the
 *              message as text, with the closest HTTP status.
 * message      Required with an error; the first 511 bytes are used.
 * body         For a method, one JSON value: the result, or the error's data,
 *              which may be empty. For a route, any bytes.
 * media_type   For a route: up to 127 ASCII characters; NULL means JSON.
 * http_status  For a route: 2xx, 4xx or 5xx; 0 lets the host choose.
 */
struct vt_sv_response {
    uint32_t size;
    int32_t error;
    const char *message;
    struct vt_view body;
    const char *media_type;
    uint32_t http_status;
    uint32_t reserved;
};

/*
 * The node's API, valid from start until destroy returns.
 *
 * chain    The chain of an index or of an instance with endpoints, else "".
 * call     calls any method that rpc.discover lists. params is a JSON array or
 *          object. The call has the rights of the client of `request`, and
 *          fails if that request has ended. With request 0 it has those of the
 *          option `rights` in the service's section. Returns VT_OK, and then
 *          complete receives `tag` exactly once, perhaps before call returns to
 *          another thread; VT_E_INVALID for a malformed name or parameters;
 *          VT_E_LIMIT; VT_E_NOMEM; VT_E_STATE. Thread: any.
 * respond  ends a request, after the calls made for it so far have begun. If it
 *          has already ended, the response is dropped. A malformed response is
 *          logged, and the client gets an internal error. Returns VT_OK;
 *          VT_E_LIMIT or VT_E_NOMEM, which leave the request open; VT_E_INVALID
 *          for a wrong size; VT_E_STATE. Thread: any.
 */
struct vt_sv_api {
    uint32_t size;
    uint32_t reserved;
    const char *chain;
    vt_status (*call)(const struct vt_sv_api *api, uint64_t request,
                      const char *method, struct vt_view params,
                      uint64_t tag) VT_ANY;
    vt_status (*respond)(const struct vt_sv_api *api, uint64_t request,
                         const struct vt_sv_response *response) VT_ANY;
};

/*
 * Only `base` is required. Endpoints need start and serve; calls need start and
 * complete. A plugin may also offer `base` under the draft's id, for older
 * hosts. This host then ignores that entry.
 *
 * base       create, destroy and put, as in service.h. Unless the service is an
 *            index, put may be NULL; it then receives no events.
 * endpoints  Up to 256 of struct vt_sv_endpoint.
 * start      hands over the API. It must not wait for a call. Returns VT_OK, or
 *            an error with its cure, and then only complete and destroy follow.
 *            Thread: init.
 * serve      begins a request. Returns VT_OK if the plugin has responded or
 *            will respond. Any other status ends the request: the client gets
 *            "invalid parameters" for VT_E_INVALID, "busy" for VT_E_LIMIT, and
 *            otherwise an internal error. Thread: chain.
 * complete   delivers the response to a call. Returns nothing. Thread: chain.
 * cancel     reports that a request has ended because its time ran out, its
 *            connection failed or the node is stopping. A client that hangs up
 *            may go unnoticed. The plugin may just have responded. Calls for
 *            the request still complete. Returns nothing. Thread: chain.
 */
struct vt_extension {
    uint32_t size;
    uint32_t reserved;
    const struct vt_service *base;
    struct vt_tab endpoints;
    vt_status (*start)(struct vt_sv *sv, const struct vt_sv_api *api,
                       struct vt_err *err) VT_INIT;
    vt_status (*serve)(struct vt_sv *sv,
                       const struct vt_sv_request *request) VT_CHAIN;
    void (*complete)(struct vt_sv *sv, uint64_t tag,
                     const struct vt_sv_response *response) VT_CHAIN;
    void (*cancel)(struct vt_sv *sv, uint64_t request) VT_CHAIN;
};

VT_END_DECLS
#endif
