/* SPDX-License-Identifier: Apache-2.0
 *
 * proxy.c - see proxy.h.
 */
#include "proxy.h"

#include <event2/bufferevent.h>

#include <stdlib.h>

#define UNSENT_MAX                                                             \
    ((size_t)256 << 10) /* of a stream, before the node waits                  \
                         */
#define WRITE_TIMEOUT_S 30

/* ---- calls and files ----------------------------------------------------- */

void web_proxy_relay(struct evhttp_request *request,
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

static void pass_on(struct web_upstream *upstream,
                    struct evhttp_request *request, struct web_fetch_args args)
{
    struct evbuffer *input = evhttp_request_get_input_buffer(request);

    if (args.body_type != NULL) {
        const char *body = (const char *)evbuffer_pullup(input, -1);

        args.body = body == NULL ? "" : body;
        args.body_len = body == NULL ? 0 : evbuffer_get_length(input);
    }
    args.browser = args.ctx = request;
    args.on_end = on_answer;
    if (web_fetch_start(upstream, &args) == NULL) {
        web_refuse(request, HTTP_SERVUNAVAIL, "out of memory");
    }
}

void web_proxy_call(struct web_upstream *upstream,
                    struct evhttp_request *request)
{
    pass_on(upstream, request,
            (struct web_fetch_args){.target = "/rpc", .body_type = WEB_JSON});
}

void web_proxy_file(struct web_upstream *upstream,
                    struct evhttp_request *request)
{
    const int is_upload =
        evhttp_request_get_command(request) == EVHTTP_REQ_POST;

    pass_on(upstream, request,
            (struct web_fetch_args){
                .target = evhttp_request_get_uri(request),
                .body_type = is_upload ? "application/octet-stream" : NULL,
                .wants_success = 1});
}

/* ---- event streams ------------------------------------------------------- */

struct stream {
    struct evhttp_request *request;
    struct evhttp_connection *connection; /* NULL before the first byte */
    struct web_fetch *fetch;
};

static void on_browser_left(struct evhttp_connection *connection, void *stream)
{
    struct stream *s = stream;

    (void)connection;
    web_fetch_cancel(s->fetch);
    /* evhttp frees only a request that is still attached. */
    if (evhttp_request_get_connection(s->request) == NULL) {
        evhttp_request_free(s->request);
    }
    free(s);
}

static void begin_stream(struct stream *s)
{
    static const struct timeval patience = {WRITE_TIMEOUT_S, 0};
    struct bufferevent *socket;

    s->connection = evhttp_request_get_connection(s->request);
    web_describe(s->request, "text/event-stream", WEB_POLICY_INERT);
    web_add_header(s->request, "Cache-Control", "no-store");
    web_add_header(s->request, "X-Accel-Buffering", "no");
    web_add_header(s->request, "Connection", "close");
    evhttp_send_reply_start(s->request, HTTP_OK, NULL);
    evhttp_connection_set_closecb(s->connection, on_browser_left, s);
    /* Only reading shows at once that the browser has left, which frees one of
     * the node's few subscriptions. */
    socket = evhttp_connection_get_bufferevent(s->connection);
    (void)bufferevent_set_timeouts(socket, NULL, &patience);
    bufferevent_setwatermark(socket, EV_READ, 0, 1);
    (void)bufferevent_enable(socket, EV_READ);
}

static void on_sent(struct evhttp_connection *connection, void *stream)
{
    const struct stream *s = stream;

    (void)connection;
    web_fetch_resume(s->fetch);
}

static enum web_flow on_stream_data(void *stream, const char *data, size_t len)
{
    struct stream *s = stream;
    struct evbuffer *piece = evhttp_request_get_output_buffer(s->request);

    if (evhttp_request_get_connection(s->request) == NULL) {
        return WEB_ABORT; /* The browser left before the first byte. */
    }
    if (s->connection == NULL) {
        begin_stream(s);
    }
    if (evbuffer_get_length(bufferevent_get_output(
            evhttp_connection_get_bufferevent(s->connection))) > UNSENT_MAX) {
        return WEB_PAUSE;
    }
    (void)evbuffer_add(piece, data, len);
    evhttp_send_reply_chunk_with_cb(s->request, piece, on_sent, s);
    return WEB_TAKEN;
}

static void on_stream_end(void *stream, const struct web_answer *answer)
{
    struct stream *s = stream;

    if (s->connection == NULL) {
        web_proxy_relay(s->request, answer);
    } else {
        evhttp_connection_set_closecb(s->connection, NULL, NULL);
        evhttp_send_reply_end(s->request);
    }
    free(s);
}

void web_proxy_events(struct web_upstream *upstream,
                      struct evhttp_request *request)
{
    struct stream *s = calloc(1, sizeof *s);
    const struct web_fetch_args args = {.browser = request,
                                        .target =
                                            evhttp_request_get_uri(request),
                                        .on_data = on_stream_data,
                                        .on_end = on_stream_end,
                                        .ctx = s};

    if (s != NULL) {
        s->request = request;
        s->fetch = web_fetch_start(upstream, &args);
    }
    if (s == NULL || s->fetch == NULL) {
        free(s);
        web_refuse(request, HTTP_SERVUNAVAIL, "out of memory");
    }
}
