/* SPDX-License-Identifier: Apache-2.0
 *
 * preview.c - see preview.h.
 */
#include "cli/app/preview.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "cli/node.h"

#include <event2/buffer.h>
#include <event2/event.h>
#include <event2/http.h>

#include <signal.h>
#include <strings.h>

#define PORT_TRIES 100u
#define HEAD_MAX 16384u
#define REQUEST_MAX (1u << 20)
#define ANSWER_MAX (16u << 20)
#define HTTP_FORBIDDEN 403

static void reply(struct evhttp_request *request, const char *type,
                  struct vt_view body)
{
    struct evkeyvalq *headers = evhttp_request_get_output_headers(request);

    (void)evhttp_add_header(headers, "Content-Type", type);
    (void)evhttp_add_header(headers, "Cache-Control", "no-store");
    (void)evbuffer_add(evhttp_request_get_output_buffer(request), body.ptr,
                       body.len);
    evhttp_send_reply(request, HTTP_OK, "OK", NULL);
}

static const char *media_type(const char *path)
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

static void serve_file(const struct vt_preview *p,
                       struct evhttp_request *request, const char *encoded)
{
    char *decoded = evhttp_uridecode(encoded, 0, NULL);
    const struct vt_bundle_file *file = NULL;
    char path[2 * VT_BUNDLE_PATH_MAX];

    if (decoded != NULL && decoded[0] == '/') {
        (void)snprintf(path, sizeof path, "web%s%s", decoded,
                       decoded[strlen(decoded) - 1] == '/' ? "index.html" : "");
        file = vt_bundle_find(&p->bundle, path);
    }
    vt_free(decoded);
    if (file == NULL) {
        evhttp_send_error(request, HTTP_NOTFOUND, NULL);
    } else {
        reply(request, media_type(file->path), file->bytes);
    }
}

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
        m->failed = status;
    }
    vt_json_free(result);
}

static void serve_call(const struct vt_preview *p,
                       struct evhttp_request *request)
{
    struct evbuffer *input = evhttp_request_get_input_buffer(request);
    const struct vt_view body =
        vt_view_of(evbuffer_pullup(input, -1), evbuffer_get_length(input));
    struct vt_buf text = VT_BUF_INIT(ANSWER_MAX);
    struct vt_json *call = NULL;
    struct vt_json *answer = NULL;
    struct vt_json_maker m;

    if (vt_json_parse(body, REQUEST_MAX, &call, NULL) != VT_OK ||
        vt_json_at(call, "id") == NULL) {
        evhttp_send_error(request, HTTP_BADREQUEST, "Send one JSON-RPC call");
    } else {
        vt_json_begin(&m);
        put_answer(p->cli, call, &m);
        if (vt_json_end(&m, &answer) == VT_OK &&
            vt_json_print(answer, 0, &text) == VT_OK) {
            reply(request, "application/json", vt_buf_view(&text));
        } else {
            evhttp_send_error(request, HTTP_SERVUNAVAIL, NULL);
        }
    }
    vt_json_free(call);
    vt_json_free(answer);
    vt_buf_fini(&text);
}

/* Other sites in the developer's browser must not reach the node through us. */
static int is_own_page(const struct vt_preview *p,
                       struct evhttp_request *request)
{
    const struct evkeyvalq *headers = evhttp_request_get_input_headers(request);
    const char *host = evhttp_find_header(headers, "Host");
    const char *origin = evhttp_find_header(headers, "Origin");

    return host != NULL && strcmp(host, p->host) == 0 &&
           (origin == NULL || (strncmp(origin, "http://", 7) == 0 &&
                               strcmp(origin + 7, p->host) == 0));
}

static void serve(struct evhttp_request *request, void *preview)
{
    const char *path =
        evhttp_uri_get_path(evhttp_request_get_evhttp_uri(request));

    if (path == NULL || !is_own_page(preview, request)) {
        evhttp_send_error(request, HTTP_FORBIDDEN,
                          "Use the address that vtchain printed");
    } else if (evhttp_request_get_command(request) == EVHTTP_REQ_POST &&
               strcmp(path, "/rpc") == 0) {
        serve_call(preview, request);
    } else {
        serve_file(preview, request, path);
    }
}

int vt_preview_init(struct vt_preview *preview, struct vt_cli *cli,
                    uint16_t port)
{
    *preview = (struct vt_preview){.cli = cli, .base = event_base_new()};
    preview->http = preview->base == NULL ? NULL : evhttp_new(preview->base);
    if (preview->http == NULL) {
        return vt_cli_no_memory(cli);
    }
    (void)signal(SIGPIPE, SIG_IGN); /* A browser may hang up at any time. */
    evhttp_set_max_headers_size(preview->http, HEAD_MAX);
    evhttp_set_max_body_size(preview->http, REQUEST_MAX);
    evhttp_set_gencb(preview->http, serve, preview);
    for (unsigned at = port; at < port + PORT_TRIES; at++) {
        if (evhttp_bind_socket(preview->http, "127.0.0.1", (uint16_t)at) == 0) {
            (void)snprintf(preview->host, sizeof preview->host, "127.0.0.1:%u",
                           at);
            return 0;
        }
    }
    return vt_cli_failed(cli, "no port from %u on is free; use --port", port);
}

void vt_preview_turn(struct vt_preview *preview, uint32_t ms)
{
    const struct timeval span = {(time_t)(ms / 1000),
                                 (suseconds_t)(ms % 1000 * 1000)};

    (void)event_base_loopexit(preview->base, &span);
    (void)event_base_dispatch(preview->base);
}

void vt_preview_fini(struct vt_preview *preview)
{
    if (preview->http != NULL) {
        evhttp_free(preview->http);
    }
    if (preview->base != NULL) {
        event_base_free(preview->base);
    }
    vt_bundle_fini(&preview->bundle);
}
