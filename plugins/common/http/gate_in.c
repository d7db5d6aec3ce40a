/* SPDX-License-Identifier: Apache-2.0
 *
 * gate_in.c - a request from its first byte until it is whole.
 */
#include "gate_conn.h"

#include "view.h"

#include <event2/buffer.h>
#include <event2/event.h>

#include <time.h>

#define TOO_MANY_BODIES "too many requests at a time"
#define SHORT_BODY_DIVISOR 64u /* of the largest size */
#define NO_MEMORY "no memory for a request"

uint64_t vt_gate_now_ns(void)
{
    struct timespec now = {0};

    (void)clock_gettime(CLOCK_MONOTONIC, &now);
    return (uint64_t)now.tv_sec * 1000000000u + (uint64_t)now.tv_nsec;
}

static void throw_away(struct vt_gate_conn *conn, struct evbuffer *in)
{
    size_t len = evbuffer_get_length(in);

    (void)evbuffer_drain(in, len);
    conn->thrown_away += len;
    if (conn->thrown_away <= VT_GATE_LINGER_MAX) {
        return;
    }
    if (conn->state == VT_CONN_LINGER) {
        /* The timer closes it. A reset now could fail the client's write
         * before it has read the reason. */
        (void)bufferevent_disable(conn->socket, EV_READ);
    } else {
        vt_gate_cut(conn);
    }
}

static void keep_field(struct vt_view value, char *out, size_t size)
{
    memset(out, 0, size);
    if (value.len > 0 && value.len < size) {
        memcpy(out, value.ptr, value.len);
    }
}

/* Overwrites every field: a proxy sends many clients over one connection. */
static void keep_client(struct vt_gate_conn *conn, const struct vt_head *head)
{
    struct vt_gate_client *client = &conn->client;

    client->fd = bufferevent_getfd(conn->socket);
    /* By default nginx adds no field, but it speaks HTTP/1.0. */
    client->is_forwarded = head->is_forwarded || head->is_http10;
    client->wants_events = head->wants_events && head->method == VT_HTTP_GET;
    client->has_token = head->token.ptr != NULL;
    keep_field(head->token, client->token, sizeof client->token);
    keep_field(head->cors_origin, client->cors_origin,
               sizeof client->cors_origin);
    keep_field(head->forwarded_for, client->forwarded_for,
               sizeof client->forwarded_for);
}

/* The complete body is in `in`, or in the decoder. */
static void hand_over(struct vt_gate_conn *conn, struct evbuffer *in)
{
    /* reserve_body() has limited it. */
    const size_t len = (size_t)conn->head.content_length;
    uint8_t *room;

    if (evbuffer_get_length(in) > len) {
        vt_gate_refuse(conn, 400,
                       "more bytes than the request has: send one request at "
                       "a time");
        return;
    }
    if (len > 0) {
        room = vt_http_buf_grow(&conn->chunks.body, len);
        if (room == NULL) {
            vt_gate_refuse(conn, 503, NO_MEMORY);
            return;
        }
        (void)evbuffer_remove(in, room, len);
    }
    conn->state = VT_CONN_BUSY;
    vt_gate_timer_ms(conn, conn->http->args.answer_ms);
    /* A client may close its half and still wait for the answer, so the end of
     * its input must not be seen yet. It thus also keeps its place until the
     * work that it has started is over. */
    (void)bufferevent_disable(conn->socket, EV_READ);
    if (!conn->http->args.is_shared || !vt_gate_wait_for_turn(conn)) {
        vt_gate_dispatch(conn);
    }
}

/* Grants memory and time for a body that is now known to have at least `len`
 * bytes. Returns 0 if the bodies of all clients leave no room. A short one is
 * always taken, so that a few stalled uploads cannot stop ordinary calls. */
static int reserve_body(struct vt_gate_conn *conn, uint64_t len)
{
    struct vt_gate *http = conn->http;
    const uint64_t largest = http->args.rules.body_max_bytes;
    const uint64_t total = http->body_bytes - conn->body_len + len;
    const uint64_t spent_ns = vt_gate_now_ns() - conn->body_began_ns;
    const uint64_t allowed_ns =
        http->args.head_deadline_ns + len * 1000000000u / VT_GATE_BODY_RATE;

    if (len > largest / SHORT_BODY_DIVISOR &&
        (total > largest * VT_GATE_BODIES || !vt_gate_may_upload(conn))) {
        return 0;
    }
    http->body_bytes = total;
    conn->body_len = len;
    vt_gate_timer(conn, allowed_ns > spent_ns ? allowed_ns - spent_ns : 0);
    return 1;
}

static void on_chunks(struct vt_gate_conn *conn, struct evbuffer *in)
{
    struct vt_head_fault fault = {400, ""};
    const size_t len = evbuffer_get_length(in);
    const uint8_t *bytes = evbuffer_pullup(in, -1);
    size_t used = 0;
    vt_status status;

    if (len > 0 && bytes == NULL) {
        vt_gate_refuse(conn, 503, NO_MEMORY);
        return;
    }
    status =
        vt_chunked_feed(&conn->chunks, vt_view_of(bytes, len), &used, &fault);
    (void)evbuffer_drain(in, used);
    if (status == VT_E_INVALID) {
        vt_gate_refuse(conn, fault.status, fault.text);
    } else if (conn->chunks.announced > conn->body_len &&
               !reserve_body(conn, conn->chunks.announced)) {
        vt_gate_refuse(conn, 503, TOO_MANY_BODIES);
    } else if (status == VT_OK) {
        hand_over(conn, in);
    }
}

static void on_body(struct vt_gate_conn *conn, struct evbuffer *in)
{
    conn->idle_since_ns = vt_gate_now_ns();
    if (conn->head.is_chunked) {
        on_chunks(conn, in);
    } else if (evbuffer_get_length(in) >= conn->body_len) {
        hand_over(conn, in);
    }
}

static void on_whole_head(struct vt_gate_conn *conn, struct evbuffer *in)
{
    const struct vt_head_rules *rules = &conn->http->args.rules;
    struct vt_head_fault fault = {400, ""};
    struct vt_head *head = &conn->head;

    if (vt_head_parse(vt_http_buf_view(&conn->head_bytes), rules, head,
                      &fault) != VT_OK) {
        vt_gate_refuse(conn, fault.status, fault.text);
        return;
    }
    keep_client(conn, head);
    conn->turn_key = vt_gate_claimant(conn).key;
    /* An EventSource needs another form of refusal, which http.c gives. */
    if (conn->is_surplus && !conn->http->args.is_shared &&
        !conn->client.wants_events) {
        vt_gate_refuse(conn, 503, VT_GATE_FULL_TEXT);
        return;
    }
    conn->body_began_ns = vt_gate_now_ns();
    if (!reserve_body(conn, head->content_length)) {
        vt_gate_refuse(conn, 503, TOO_MANY_BODIES);
        return;
    }
    vt_chunked_init(&conn->chunks, (size_t)rules->body_max_bytes,
                    conn->http->args.resize);
    conn->must_close = head->wants_close || conn->is_surplus;
    conn->state = VT_CONN_BODY;
    on_body(conn, in);
    if (conn->state == VT_CONN_BODY && head->wants_continue) {
        (void)vt_gate_send(conn, vt_view_str("HTTP/1.1 100 Continue\r\n\r\n"));
        vt_gate_write(conn);
    }
}

static void on_head(struct vt_gate_conn *conn, struct evbuffer *in)
{
    struct vt_head_fault fault = {400, ""};
    size_t have = evbuffer_get_length(in);
    size_t head_len = 0;
    const uint8_t *bytes;
    vt_status status;

    have = have > VT_HEAD_MAX + 1 ? VT_HEAD_MAX + 1 : have;
    bytes = evbuffer_pullup(in, (ev_ssize_t)have);
    if (bytes == NULL) {
        vt_gate_refuse(conn, 503, NO_MEMORY);
        return;
    }
    /* The refusal of a HEAD has no body, even if its head is malformed. */
    if (have >= 5 && memcmp(bytes, "HEAD ", 5) == 0) {
        conn->head.method = VT_HTTP_HEAD;
    }
    conn->scan.takes_long_line = conn->http->args.rules.takes_long_line;
    status =
        vt_head_scan(&conn->scan, vt_view_of(bytes, have), &head_len, &fault);
    if (status == VT_E_STATE) {
        return;
    }
    if (status != VT_OK) {
        vt_gate_refuse(conn, fault.status, fault.text);
    } else if (vt_http_buf_grow(&conn->head_bytes, head_len) == NULL) {
        vt_gate_refuse(conn, 503, NO_MEMORY);
    } else {
        (void)evbuffer_remove(in, conn->head_bytes.data, head_len);
        on_whole_head(conn, in);
    }
}

void vt_gate_on_input(struct bufferevent *socket, void *ctx)
{
    struct vt_gate_conn *conn = ctx;
    struct evbuffer *in = vt_gate_decrypt(conn, bufferevent_get_input(socket));

    if (evbuffer_get_length(in) == 0) {
        return;
    }
    switch (conn->state) {
    case VT_CONN_IDLE:
        conn->state = VT_CONN_HEAD;
        conn->idle_since_ns = vt_gate_now_ns();
        vt_gate_timer(conn, conn->http->args.head_deadline_ns);
        on_head(conn, in);
        break;
    case VT_CONN_HEAD:
    case VT_CONN_FULL:
        on_head(conn, in);
        break;
    case VT_CONN_BODY:
        on_body(conn, in);
        break;
    case VT_CONN_BUSY:
    case VT_CONN_FLUSH:
        if (conn->on_input != NULL) {
            conn->on_input(conn->ctx, in);
            break;
        }
        /* who does not wait for an answer gets no second one */
        conn->must_close = 1;
        throw_away(conn, in);
        break;
    case VT_CONN_LINGER:
        break;
    }
    if (conn->state == VT_CONN_LINGER) {
        throw_away(conn, in);
    }
}
