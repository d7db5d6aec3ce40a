/* SPDX-License-Identifier: Apache-2.0
 *
 * web_server.c - see web_server.h.
 */
#include "cli/web_server.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/utf8.h"
#include "cli/node.h"

#include <event2/buffer.h>
#include <event2/event.h>
#include <event2/http.h>

#include <signal.h>
#include <strings.h>

#define PORT_TRIES 100u
#define HEAD_MAX 16384u
#define ANSWER_MAX (16u << 20)

/* ---- replies ------------------------------------------------------------- */

const char *vt_web_header(struct evhttp_request *exchange, const char *name)
{
    const char *value =
        evhttp_find_header(evhttp_request_get_input_headers(exchange), name);

    return value == NULL ? "" : value;
}

void vt_web_add_header(struct evhttp_request *exchange, const char *name,
                       const char *value)
{
    (void)evhttp_add_header(evhttp_request_get_output_headers(exchange), name,
                            value);
}

const char *vt_web_media_type(const char *path)
{
    static const char *const types[][2] = {
        {".html", "text/html; charset=utf-8"},
        {".js", "text/javascript"},
        {".mjs", "text/javascript"},
        {".css", "text/css"},
        {".json", "application/json"},
        {".wasm", "application/wasm"},
        {".svg", "image/svg+xml"}};
    const char *ending = strrchr(path, '.');

    for (size_t i = 0; ending != NULL && i < sizeof types / sizeof *types;
         i++) {
        if (strcasecmp(ending, types[i][0]) == 0) {
            return types[i][1];
        }
    }
    return "application/octet-stream"; /* Browsers recognise images. */
}

void vt_web_reply(struct evhttp_request *exchange, enum vt_web_status status,
                  const char *type, struct vt_view body)
{
    vt_web_add_header(exchange, "Content-Type", type);
    vt_web_add_header(exchange, "Cache-Control", "no-store");
    if (body.len > 0 && evbuffer_add(evhttp_request_get_output_buffer(exchange),
                                     body.ptr, body.len) != 0) {
        status = VT_WEB_UNAVAILABLE;
    }
    evhttp_send_reply(exchange, (int)status, NULL, NULL);
}

void vt_web_reply_json(struct evhttp_request *exchange,
                       enum vt_web_status status, struct vt_json_maker *m)
{
    struct vt_buf text = VT_BUF_INIT(ANSWER_MAX);
    struct vt_json *answer = NULL;

    if (vt_json_end(m, &answer) == VT_OK &&
        vt_json_print(answer, 0, &text) == VT_OK) {
        vt_web_reply(exchange, status, "application/json", vt_buf_view(&text));
    } else {
        evhttp_send_error(exchange, VT_WEB_UNAVAILABLE, NULL);
    }
    vt_json_free(answer);
    vt_buf_fini(&text);
}

void vt_web_refuse(struct evhttp_request *exchange, enum vt_web_status status,
                   const char *code, const char *message)
{
    struct vt_json_maker m;
    char clean[1024];

    vt_utf8_clean(vt_view_str(message), clean, sizeof clean);
    vt_json_begin(&m);
    vt_json_open_object(&m, "error");
    vt_json_put_text(&m, "code", code);
    vt_json_put_text(&m, "message", clean);
    vt_json_close(&m);
    vt_web_reply_json(exchange, status, &m);
}

/* ---- calls to the node --------------------------------------------------- */

static void put_answer(struct vt_cli *cli, const struct vt_json *call,
                       struct vt_json_maker *m)
{
    struct vt_client *client = NULL;
    struct vt_json *result = NULL;
    vt_status status = VT_E_IO;

    vt_json_put_text(m, "jsonrpc", "2.0");
    vt_json_put(m, "id", vt_json_at(call, "id"));
    if (vt_cli_client(cli, &client) == 0) {
        status = vt_client_call(client, vt_json_text_or(call, "method", ""),
                                vt_json_at(call, "params"), 0, &result, NULL);
    }
    if (status == VT_OK || status == VT_E_DENIED) {
        vt_json_put(m, status == VT_OK ? "result" : "error",
                    status == VT_OK ? result : vt_client_error(client));
    } else {
        /* The node may come back on another port of the same context. */
        vt_client_free(cli->client);
        cli->client = NULL;
        vt_cli_forget_error(cli);
        m->failed = status;
    }
    vt_json_free(result);
}

void vt_web_forward_call(const struct vt_web_request *request,
                         struct vt_cli *cli)
{
    struct vt_json *call = NULL;
    struct vt_json_maker m;

    if (vt_json_parse(request->body, request->body.len, &call, NULL) != VT_OK ||
        vt_json_at(call, "id") == NULL) {
        vt_web_refuse(request->exchange, VT_WEB_BAD_REQUEST, "bad_request",
                      "send one JSON-RPC call");
    } else {
        vt_json_begin(&m);
        put_answer(cli, call, &m);
        vt_web_reply_json(request->exchange, VT_WEB_OK, &m);
    }
    vt_json_free(call);
}

/* ---- requests ------------------------------------------------------------ */

static int is_own_page(const struct vt_web_server *server,
                       struct evhttp_request *exchange)
{
    const char *origin = vt_web_header(exchange, "Origin");
    const int is_public =
        server->public_path != NULL && strcmp(origin, "null") == 0 &&
        strcmp(evhttp_request_get_uri(exchange), server->public_path) == 0;

    return strcmp(vt_web_header(exchange, "Host"), server->host) == 0 &&
           (origin[0] == '\0' || is_public ||
            (strncmp(origin, "http://", 7) == 0 &&
             strcmp(origin + 7, server->host) == 0));
}

static const char *method_name(const struct evhttp_request *exchange)
{
    const enum evhttp_cmd_type method = evhttp_request_get_command(exchange);

    return method == EVHTTP_REQ_POST     ? "POST"
           : method == EVHTTP_REQ_PUT    ? "PUT"
           : method == EVHTTP_REQ_DELETE ? "DELETE"
                                         : "GET";
}

static void serve(struct evhttp_request *exchange, void *ctx)
{
    const struct vt_web_server *server = ctx;
    struct evbuffer *input = evhttp_request_get_input_buffer(exchange);
    const char *encoded =
        evhttp_uri_get_path(evhttp_request_get_evhttp_uri(exchange));
    size_t len = 0;
    char *path = encoded == NULL ? NULL : evhttp_uridecode(encoded, 0, &len);
    const struct vt_web_request request = {
        exchange, method_name(exchange), path,
        vt_view_of(evbuffer_pullup(input, -1), evbuffer_get_length(input))};

    if (!is_own_page(server, exchange)) {
        vt_web_refuse(exchange, VT_WEB_FORBIDDEN, "foreign_origin",
                      "use the address that vtchain printed");
    } else if (path == NULL || path[0] != '/' || strlen(path) != len) {
        vt_web_refuse(exchange, VT_WEB_BAD_REQUEST, "bad_request",
                      "the request's path is malformed");
    } else if (request.body.ptr == NULL && request.body.len > 0) {
        evhttp_send_error(exchange, VT_WEB_UNAVAILABLE, NULL);
    } else {
        server->handle(server->ctx, &request);
    }
    vt_free(path);
}

int vt_web_server_open(struct vt_web_server *server, struct vt_cli *cli,
                       uint16_t port)
{
    server->base = event_base_new();
    server->http = server->base == NULL ? NULL : evhttp_new(server->base);
    if (server->http == NULL) {
        return vt_cli_no_memory(cli);
    }
    (void)signal(SIGPIPE, SIG_IGN); /* A browser may hang up at any time. */
    evhttp_set_max_headers_size(server->http, HEAD_MAX);
    evhttp_set_max_body_size(server->http, (ev_ssize_t)server->body_max);
    evhttp_set_gencb(server->http, serve, server);
    for (unsigned at = port; at < port + PORT_TRIES; at++) {
        if (evhttp_bind_socket(server->http, "127.0.0.1", (uint16_t)at) == 0) {
            (void)snprintf(server->host, sizeof server->host, "127.0.0.1:%u",
                           at);
            return 0;
        }
    }
    return vt_cli_failed(cli, "no port from %u on is free; use --port", port);
}

void vt_web_server_turn(struct vt_web_server *server, uint32_t ms)
{
    const struct timeval span = {(time_t)(ms / 1000),
                                 (suseconds_t)(ms % 1000 * 1000)};

    (void)event_base_loopexit(server->base, &span);
    (void)event_base_dispatch(server->base);
}

void vt_web_server_end_turn(struct vt_web_server *server)
{
    (void)event_base_loopbreak(server->base);
}

void vt_web_server_fini(struct vt_web_server *server)
{
    if (server->http != NULL) {
        evhttp_free(server->http);
    }
    if (server->base != NULL) {
        event_base_free(server->base);
    }
}
