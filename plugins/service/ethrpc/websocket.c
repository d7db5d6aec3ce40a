/* SPDX-License-Identifier: Apache-2.0
 *
 * websocket.c - see websocket.h. wslay does the framing.
 *
 * A connection takes its messages in order, and its subscriptions have a turn
 * between any two. Callbacks only note what has happened; on_work does the
 * rest, so none of them finds the connection freed.
 */
#include "websocket.h"

#include "subscription.h"

#include <openssl/evp.h>
#include <wslay/wslay.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#define MESSAGE_MAX ((size_t)1 << 20)
/* With this much unread or unsent, the connection waits for the other side. */
#define BACKLOG_MAX ((size_t)1 << 20)
#define POLL_US 200000
#define PING_S 30 /* so that proxies keep an idle connection */
#define KEY_LEN 24u
#define GUID "258EAFA5-E914-47DA-95CA-C5AB0DC85B11" /* of RFC 6455 */
#define REASON_MAX 123u
#define CODE_TRY_LATER 1013
#define NO_CONTENT 204
#define UPGRADE_REQUIRED 426

struct connection {
    struct eth_caller caller;
    wslay_event_context_ptr frames;
    struct event *work, *poll, *ping;
    struct evbuffer *received; /* borrowed during on_input */
    struct evbuffer *inbox;  /* whole messages, each after its size_t length */
    struct evbuffer *outbox; /* frames */
    struct web_fetch *fetch;
    struct eth_message message; /* the current one; zeroed if there is none */
    size_t step;                /* its next call that is about subscriptions */
    struct eth_subscriptions subscriptions;
    int has_polled; /* since the last message */
    int is_closing;
};

static void wake(void *connection)
{
    const struct connection *c = connection;

    event_active(c->work, 0, 0);
}

/* ---- sending ------------------------------------------------------------- */

static void close_with(struct connection *c, uint16_t code, const char *reason)
{
    size_t len = 0;

    /* A reason must be valid UTF-8 also where it is cut. */
    while (len < REASON_MAX && reason[len] >= ' ' && reason[len] <= '~') {
        len++;
    }
    /* wslay would drop the messages that are still queued. */
    (void)wslay_event_send(c->frames);
    (void)wslay_event_queue_close(c->frames, code, (const uint8_t *)reason,
                                  len);
    c->is_closing = 1;
}

static void give_up(struct connection *c)
{
    close_with(c, CODE_TRY_LATER, "the server is short of memory; reconnect");
}

/* The text is NULL if there was no memory for it. */
static void send_text(struct connection *c, const void *text, size_t len)
{
    const struct wslay_event_msg message = {WSLAY_TEXT_FRAME, text, len};

    if (!c->is_closing &&
        (text == NULL || wslay_event_queue_msg(c->frames, &message) != 0)) {
        give_up(c);
    }
}

static ssize_t write_frames(wslay_event_context_ptr frames, const uint8_t *data,
                            size_t len, int flags, void *connection)
{
    const struct connection *c = connection;

    (void)flags;
    if (evbuffer_add(c->outbox, data, len) != 0) {
        wslay_event_set_error(frames, WSLAY_ERR_CALLBACK_FAILURE);
        return -1;
    }
    return (ssize_t)len;
}

/* Returns 0 if the connection is broken, or if its caller has left too much
 * unread. */
static int flush(struct connection *c)
{
    const int is_framed = wslay_event_send(c->frames) == 0;
    const struct vt_view bytes = {evbuffer_pullup(c->outbox, -1),
                                  evbuffer_get_length(c->outbox)};
    const int is_sent =
        is_framed &&
        (bytes.len == 0 ||
         (bytes.ptr != NULL &&
          (bytes.len <= VT_HTTP_SHORT_MAX ||
           vt_http_has_room(c->caller.call, bytes.len, bytes.len)) &&
          vt_http_put(c->caller.call, bytes) == VT_OK));

    (void)evbuffer_drain(c->outbox, bytes.len);
    return is_sent;
}

/* ---- the client's messages ----------------------------------------------- */

static void ask(struct connection *c, const json_t *question,
                void (*on_end)(void *ctx, const struct web_answer *answer))
{
    c->fetch = eth_caller_ask(&c->caller, question, on_end, c);
    if (c->fetch == NULL) {
        close_with(c, CODE_TRY_LATER, WEB_BUSY_TEXT);
    }
}

/* `body` has the node's part of the answer. */
static void end_message(struct connection *c, struct evbuffer *body)
{
    if (body == NULL || !eth_message_complete(&c->message, body)) {
        give_up(c);
    } else if (evbuffer_get_length(body) > 0) {
        send_text(c, evbuffer_pullup(body, -1), evbuffer_get_length(body));
    }
    eth_message_fini(&c->message);
}

/* A client waits for the id of each call, also if the node refuses them all. */
static void on_answer(void *connection, const struct web_answer *answer)
{
    struct connection *c = connection;
    const json_t *calls = c->message.for_node;

    c->fetch = NULL;
    wake(c);
    if (c->message.is_split) {
        eth_message_collect(&c->message, answer);
        return;
    }
    if (answer->status != WEB_OK && answer->status != NO_CONTENT) {
        for (size_t i = 0; i < json_array_size(calls); i++) {
            eth_message_answer(&c->message, json_array_get(calls, i), "error",
                               eth_port_failure(answer));
        }
        (void)evbuffer_drain(answer->body, evbuffer_get_length(answer->body));
    }
    end_message(c, answer->body);
}

static void on_subscribed(void *connection, const struct web_answer *answer)
{
    struct connection *c = connection;

    c->fetch = NULL;
    eth_subscriptions_finish(
        &c->subscriptions, &c->message,
        json_array_get(c->message.subscribing, c->step - 1), answer);
    wake(c);
}

static void continue_message(struct connection *c)
{
    const json_t *call = json_array_get(c->message.subscribing, c->step++);

    if (call != NULL) {
        json_t *question =
            eth_subscriptions_begin(&c->subscriptions, &c->message, call);

        if (question != NULL) {
            ask(c, question, on_subscribed);
        }
        json_decref(question);
    } else if (eth_message_question(&c->message) != NULL) {
        ask(c, eth_message_question(&c->message), on_answer);
    } else {
        struct evbuffer *body = evbuffer_new();

        end_message(c, body);
        if (body != NULL) {
            evbuffer_free(body);
        }
    }
}

static void begin_message(struct connection *c)
{
    struct vt_view text = {NULL, 0};

    (void)evbuffer_remove(c->inbox, &text.len, sizeof text.len);
    text.ptr = evbuffer_pullup(c->inbox, (ev_ssize_t)text.len);
    if (!eth_message_read(text, 1, &c->message)) {
        give_up(c);
    }
    (void)evbuffer_drain(c->inbox, text.len);
    c->step = 0;
    c->has_polled = 0;
}

static void on_message(wslay_event_context_ptr frames,
                       const struct wslay_event_on_msg_recv_arg *message,
                       void *connection)
{
    struct connection *c = connection;
    const size_t len = message->msg_length;

    (void)frames;
    if (!wslay_is_ctrl_frame(message->opcode) &&
        (evbuffer_add(c->inbox, &len, sizeof len) != 0 ||
         (len > 0 && evbuffer_add(c->inbox, message->msg, len) != 0))) {
        c->is_closing = 1;
    }
}

static ssize_t read_frames(wslay_event_context_ptr frames, uint8_t *data,
                           size_t len, int flags, void *connection)
{
    const struct connection *c = connection;
    const int count = evbuffer_remove(c->received, data, len);

    (void)flags;
    if (count <= 0) {
        wslay_event_set_error(frames, WSLAY_ERR_WOULDBLOCK);
        return -1;
    }
    return count;
}

/* wslay itself answers a ping, a close, and a frame that is bad or too long. */
static void on_input(void *connection, struct evbuffer *in)
{
    struct connection *c = connection;

    c->received = in;
    if (wslay_event_recv(c->frames) != 0 || !wslay_event_want_read(c->frames)) {
        c->is_closing = 1;
    }
    wake(c);
}

/* ---- subscriptions ------------------------------------------------------- */

static void on_news(void *connection, const struct web_answer *answer)
{
    struct connection *c = connection;
    json_t *notifications = json_array();
    json_t *error =
        eth_subscriptions_take(&c->subscriptions, answer, notifications);
    const char *reason = json_string_value(json_object_get(error, "message"));

    c->fetch = NULL;
    for (size_t i = 0; i < json_array_size(notifications); i++) {
        char *text = json_dumps(json_array_get(notifications, i), JSON_COMPACT);

        send_text(c, text, text == NULL ? 0 : strlen(text));
        free(text);
    }
    if (notifications == NULL) {
        give_up(c);
    } else if (error != NULL) {
        close_with(c, WSLAY_CODE_INTERNAL_SERVER_ERROR,
                   reason == NULL ? "" : reason);
    }
    json_decref(notifications);
    json_decref(error);
    wake(c);
}

static void look_for_news(struct connection *c)
{
    json_t *question = eth_subscriptions_poll(&c->subscriptions);

    c->has_polled = 1;
    if (question != NULL) {
        ask(c, question, on_news);
    }
    json_decref(question);
}

static void on_poll(evutil_socket_t fd, short what, void *connection)
{
    struct connection *c = connection;

    (void)fd;
    (void)what;
    eth_subscriptions_tick(&c->subscriptions);
    wake(c);
}

/* ---- life cycle ---------------------------------------------------------- */

static void connection_free(struct connection *c)
{
    struct event *const events[] = {c->work, c->poll, c->ping};
    struct evbuffer *const buffers[] = {c->inbox, c->outbox};

    if (c->fetch != NULL) {
        web_fetch_cancel(c->fetch);
    }
    for (size_t i = 0; i < sizeof events / sizeof events[0]; i++) {
        if (events[i] != NULL) {
            event_free(events[i]);
        }
    }
    for (size_t i = 0; i < sizeof buffers / sizeof buffers[0]; i++) {
        if (buffers[i] != NULL) {
            evbuffer_free(buffers[i]);
        }
    }
    wslay_event_context_free(c->frames);
    eth_message_fini(&c->message);
    eth_subscriptions_fini(&c->subscriptions);
    free(c);
}

static void end(void *connection)
{
    struct connection *c = connection;

    vt_http_end(c->caller.call);
    connection_free(c);
}

/* Returns 0 if there was nothing to do. */
static int take_step(struct connection *c)
{
    const int has_mail = evbuffer_get_length(c->inbox) > 0;

    if (c->message.answers != NULL) {
        continue_message(c);
    } else if (has_mail && c->has_polled) {
        begin_message(c);
    } else {
        look_for_news(c);
        return has_mail;
    }
    return 1;
}

static int is_congested(const struct connection *c)
{
    return vt_http_backlog(c->caller.call) +
               wslay_event_get_queued_msg_length(c->frames) >
           BACKLOG_MAX;
}

static void on_work(evutil_socket_t fd, short what, void *connection)
{
    static const struct timeval pause = {0, POLL_US};
    struct connection *c = connection;
    int is_busy = 1;

    (void)fd;
    (void)what;
    while (is_busy && !c->is_closing && c->fetch == NULL && !is_congested(c)) {
        is_busy = take_step(c);
    }
    if (!flush(c) || c->is_closing) {
        end(c);
        return;
    }
    vt_http_pause(c->caller.call,
                  is_congested(c) ||
                      evbuffer_get_length(c->inbox) > BACKLOG_MAX);
    if (c->subscriptions.count > 0 && !evtimer_pending(c->poll, NULL)) {
        (void)evtimer_add(c->poll, &pause);
    }
}

static void on_ping(evutil_socket_t fd, short what, void *connection)
{
    const struct wslay_event_msg ping = {WSLAY_PING, NULL, 0};
    struct connection *c = connection;

    (void)fd;
    (void)what;
    (void)wslay_event_queue_msg(c->frames, &ping);
    wake(c);
}

/* Returns 0 if out of memory. */
static int set_up(struct connection *c, struct event_base *base)
{
    static const struct timeval interval = {PING_S, 0};
    static const struct wslay_event_callbacks callbacks = {
        .recv_callback = read_frames,
        .send_callback = write_frames,
        .on_msg_recv_callback = on_message};
    wslay_event_context_ptr frames = NULL;

    c->work = evtimer_new(base, on_work, c);
    c->poll = evtimer_new(base, on_poll, c);
    c->ping = event_new(base, -1, EV_PERSIST, on_ping, c);
    c->inbox = evbuffer_new();
    c->outbox = evbuffer_new();
    if (c->work == NULL || c->poll == NULL || c->ping == NULL ||
        c->inbox == NULL || c->outbox == NULL ||
        wslay_event_context_server_init(&frames, &callbacks, c) != 0) {
        return 0;
    }
    c->frames = frames;
    wslay_event_config_set_max_recv_msg_length(frames, MESSAGE_MAX);
    return event_add(c->ping, &interval) == 0;
}

/* ---- the handshake ------------------------------------------------------- */

static int has_field(const struct vt_http_call *call, const char *name,
                     const char *value)
{
    const struct vt_view given = vt_http_field(call, name);

    return given.len == strlen(value) &&
           strncasecmp((const char *)given.ptr, value, given.len) == 0;
}

int eth_websocket_is_wanted(const struct vt_http_call *call)
{
    return vt_http_method(call) == VT_HTTP_GET &&
           !vt_http_head(call)->is_http10 &&
           has_field(call, "Upgrade", "websocket");
}

/* Returns 0 if OpenSSL fails. */
static int add_acceptance(struct vt_http_call *call, struct vt_view key)
{
    char text[KEY_LEN + sizeof GUID];
    unsigned char digest[EVP_MAX_MD_SIZE];
    unsigned char encoded[2 * EVP_MAX_MD_SIZE];
    unsigned len = 0;

    (void)snprintf(text, sizeof text, "%.24s" GUID, (const char *)key.ptr);
    if (EVP_Digest(text, strlen(text), digest, &len, EVP_sha1(), NULL) != 1) {
        return 0;
    }
    (void)EVP_EncodeBlock(encoded, digest, (int)len);
    vt_http_add_field(call, "Sec-WebSocket-Accept", (const char *)encoded);
    return 1;
}

void eth_websocket_start(struct event_base *base,
                         const struct eth_caller *caller)
{
    struct vt_http_call *call = caller->call;
    const struct vt_view key = vt_http_field(call, "Sec-WebSocket-Key");
    struct connection *c;

    if (key.len != KEY_LEN || !has_field(call, "Sec-WebSocket-Version", "13")) {
        vt_http_add_field(call, "Sec-WebSocket-Version", "13");
        vt_http_answer_text(call, UPGRADE_REQUIRED,
                            "use version 13 of WebSocket, with a key");
        return;
    }
    c = calloc(1, sizeof *c);
    if (c == NULL || !set_up(c, base) || !add_acceptance(call, key)) {
        if (c != NULL) {
            connection_free(c);
        }
        vt_http_answer_text(call, WEB_UNAVAILABLE, "out of memory");
        return;
    }
    c->caller = *caller;
    vt_http_on_gone(call, end, c);
    vt_http_upgrade(call, "websocket", on_input, wake, c);
}
