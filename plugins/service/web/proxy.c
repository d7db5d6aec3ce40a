/* SPDX-License-Identifier: Apache-2.0
 *
 * proxy.c - see proxy.h.
 */
#include "proxy.h"

#include <stdlib.h>

/* The unsent bytes of a stream at which the node has to wait. */
#define UNSENT_MAX ((size_t)256 << 10)

/* ---- calls and files ----------------------------------------------------- */

void web_proxy_relay(struct vt_http_call *request,
                     const struct web_answer *answer)
{
    if (answer->status == 0) {
        web_refuse(request, WEB_BAD_GATEWAY,
                   "no node answers; see the option nodes of the web service");
        return;
    }
    web_add_header(request, "Retry-After", answer->retry_after);
    web_reply(request, answer->status, answer->type, answer->body);
}

static void on_answer(void *request, const struct web_answer *answer)
{
    web_proxy_relay(request, answer);
}

static void pass_on(struct web_upstream *upstream, struct vt_http_call *request,
                    struct web_fetch_args args)
{
    const struct vt_view body = vt_http_body(request);

    if (args.body_type != NULL) {
        args.body = body.len == 0 ? "" : (const char *)body.ptr;
        args.body_len = body.len;
    }
    args.browser = args.ctx = request;
    args.on_end = on_answer;
    if (web_fetch_start(upstream, &args) == NULL) {
        web_refuse(request, WEB_UNAVAILABLE, WEB_BUSY_TEXT);
    }
}

void web_proxy_call(struct web_upstream *upstream, struct vt_http_call *request)
{
    pass_on(upstream, request,
            (struct web_fetch_args){.target = "/rpc", .body_type = WEB_JSON});
}

void web_proxy_file(struct web_upstream *upstream, struct vt_http_call *request,
                    const char *target)
{
    const int is_upload = vt_http_method(request) == VT_HTTP_POST;

    pass_on(upstream, request,
            (struct web_fetch_args){
                .target = target,
                .body_type = is_upload ? "application/octet-stream" : NULL,
                .wants_success = 1});
}

/* ---- event streams ------------------------------------------------------- */

struct stream {
    struct vt_http_call *request;
    struct web_fetch *fetch;
    int has_begun, is_paused;
};

/* This frees one of the node's few subscriptions at once. */
static void on_browser_left(void *stream)
{
    struct stream *s = stream;

    web_fetch_cancel(s->fetch);
    vt_http_end(s->request);
    free(s);
}

/* The server also calls this from within vt_http_put. */
static void on_sent(void *stream)
{
    struct stream *s = stream;

    if (s->is_paused) {
        s->is_paused = 0;
        web_fetch_resume(s->fetch);
    }
}

static void begin_stream(struct stream *s)
{
    web_begin_stream(s->request, on_sent, s);
    s->has_begun = 1;
}

static enum web_flow on_stream_data(void *stream, const char *data, size_t len)
{
    struct stream *s = stream;
    const struct vt_view piece = {(const uint8_t *)data, len};

    if (!s->has_begun) {
        begin_stream(s);
    }
    if (vt_http_backlog(s->request) > UNSENT_MAX) {
        s->is_paused = 1;
        return WEB_PAUSE;
    }
    return vt_http_put(s->request, piece) == VT_OK ? WEB_TAKEN : WEB_ABORT;
}

static void on_stream_end(void *stream, const struct web_answer *answer)
{
    struct stream *s = stream;

    if (s->has_begun) {
        vt_http_end(s->request);
    } else {
        web_proxy_relay(s->request, answer);
    }
    free(s);
}

void web_proxy_events(struct web_upstream *upstream,
                      struct vt_http_call *request)
{
    char text[VT_HEAD_LINE_MAX];
    const char *target = web_target(request, text);
    struct stream *s = calloc(1, sizeof *s);
    const struct web_fetch_args args = {.browser = request,
                                        .target = target,
                                        .on_data = on_stream_data,
                                        .on_end = on_stream_end,
                                        .ctx = s};

    if (s != NULL) {
        s->request = request;
        s->fetch = web_fetch_start(upstream, &args);
    }
    if (s == NULL || s->fetch == NULL) {
        free(s);
        web_refuse(request, WEB_UNAVAILABLE, WEB_BUSY_TEXT);
    } else {
        vt_http_on_gone(request, on_browser_left, s);
    }
}
