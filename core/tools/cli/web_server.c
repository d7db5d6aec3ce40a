/* SPDX-License-Identifier: Apache-2.0
 *
 * web_server.c - see web_server.h.
 */
#include "cli/web_server.h"

#include "base/bytes.h"
#include "base/utf8.h"
#include "cli/node.h"

#include <event2/event.h>

#include <signal.h>
#include <strings.h>

#define PORT_TRIES 100u
#define CLIENTS_MAX 256u
#define HEAD_DEADLINE_NS UINT64_C(5000000000)
#define ANSWER_MAX (16u << 20)

/* ---- replies ------------------------------------------------------------- */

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

void vt_web_reply(struct vt_http_call *exchange, enum vt_web_status status,
                  const char *type, struct vt_view body)
{
    struct vt_buf copy = VT_BUF_INIT(body.len);

    (void)vt_buf_put(&copy, body.ptr, body.len);
    vt_http_answer(exchange, (int)status, type, &copy);
}

void vt_web_reply_json(struct vt_http_call *exchange, enum vt_web_status status,
                       struct vt_json_maker *m)
{
    struct vt_buf text = VT_BUF_INIT(ANSWER_MAX);
    struct vt_json *answer = NULL;

    if (vt_json_end(m, &answer) == VT_OK &&
        vt_json_print(answer, 0, &text) == VT_OK) {
        vt_http_answer(exchange, (int)status, "application/json", &text);
    } else {
        vt_http_answer_text(exchange, VT_WEB_UNAVAILABLE,
                            "no answer could be made");
    }
    vt_json_free(answer);
    vt_buf_fini(&text);
}

void vt_web_refuse(struct vt_http_call *exchange, enum vt_web_status status,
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
        vt_client_forgo_admin_token(client);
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
                       const struct vt_head *head)
{
    const int is_public =
        server->public_path != NULL &&
        vt_view_eq(head->origin, vt_view_str("null")) &&
        vt_view_eq(head->target, vt_view_str(server->public_path));
    char own[sizeof "http://" + sizeof server->host];

    (void)snprintf(own, sizeof own, "http://%s", server->host);
    return vt_view_eq(head->host, vt_view_str(server->host)) &&
           (head->origin.len == 0 || is_public ||
            vt_view_eq(head->origin, vt_view_str(own)));
}

static void serve(void *ctx, struct vt_http_call *exchange)
{
    const struct vt_web_server *server = ctx;
    const enum vt_http_method method = vt_http_method(exchange);
    char path[VT_HEAD_LINE_MAX];
    const struct vt_web_request request = {
        exchange,
        vt_head_method_name(method == VT_HTTP_HEAD ? VT_HTTP_GET : method),
        path, vt_http_body(exchange)};

    if (!is_own_page(server, vt_http_head(exchange)) ||
        vt_http_client(exchange)->is_forwarded) {
        vt_web_refuse(exchange, VT_WEB_FORBIDDEN, "foreign_origin",
                      "use the address that vtchain printed, without a proxy");
    } else {
        vt_http_decode_path(exchange, path);
        server->handle(server->ctx, &request);
    }
}

int vt_web_server_open(struct vt_web_server *server, struct vt_cli *cli,
                       uint16_t port)
{
    const struct vt_http_args args = {.base = event_base_new(),
                                      .listen = server->host,
                                      .body_max_bytes = server->body_max,
                                      .head_deadline_ns = HEAD_DEADLINE_NS,
                                      .clients_max = CLIENTS_MAX,
                                      .answer_ms = server->answer_ms,
                                      .is_for_pages = 1,
                                      .on_call = serve,
                                      .ctx = server};

    server->base = args.base;
    if (server->base == NULL) {
        return vt_cli_no_memory(cli);
    }
    (void)signal(SIGPIPE, SIG_IGN); /* A browser may hang up at any time. */
    for (unsigned at = port; at < port + PORT_TRIES; at++) {
        (void)snprintf(server->host, sizeof server->host, "127.0.0.1:%u", at);
        if (vt_http_new(&args, &server->http, NULL) == VT_OK) {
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
    vt_http_free(server->http);
    if (server->base != NULL) {
        event_base_free(server->base);
    }
}
