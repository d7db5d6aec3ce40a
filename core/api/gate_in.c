/* SPDX-License-Identifier: Apache-2.0
 *
 * gate_in.c - a request from its first byte to evhttp: held back until it is
 * whole, read, and handed over with a head written here.
 */
#include "api/gate_conn.h"

#include "base/bytes.h"
#include "net/loop.h"

#include <event2/buffer.h>

#include <inttypes.h>

#define TOO_MANY_BODIES "too many requests at a time"

static enum bufferevent_filter_result throw_away(struct vt_gate_conn *conn,
                                                 struct evbuffer *in)
{
    size_t len = evbuffer_get_length(in);

    (void)evbuffer_drain(in, len);
    conn->thrown_away += len;
    if (conn->thrown_away > VT_GATE_LINGER_MAX) {
        vt_gate_cut(conn);
    }
    return BEV_NEED_MORE;
}

static enum bufferevent_filter_result turn_down(struct vt_gate_conn *conn,
                                                struct evbuffer *in, int status,
                                                const char *text)
{
    vt_gate_refuse(conn, status, text);
    return throw_away(conn, in);
}

static vt_status write_canon(struct vt_gate_conn *conn,
                             const struct vt_head *head)
{
    struct vt_buf *canon = &conn->canon;

    vt_buf_clear(canon);
    (void)vt_buf_printf(canon, "%s %.*s HTTP/1.1\r\nHost: %.*s\r\n",
                        vt_head_method_name(head->method),
                        (int)head->target.len, (const char *)head->target.ptr,
                        (int)head->host.len, (const char *)head->host.ptr);
    if (head->last_event_id.len > 0) {
        (void)vt_buf_printf(canon, "Last-Event-ID: %.*s\r\n",
                            (int)head->last_event_id.len,
                            (const char *)head->last_event_id.ptr);
    }
    return canon->failed;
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
    client->is_exposed = head->is_exposed;
    client->wants_events = head->wants_events && head->method == VT_HTTP_GET;
    client->is_over_limit = conn->state == VT_CONN_FULL;
    client->has_token = head->token.ptr != NULL;
    keep_field(head->token, client->token, sizeof client->token);
    keep_field(head->cors_origin, client->cors_origin,
               sizeof client->cors_origin);
    keep_field(head->forwarded_for, client->forwarded_for,
               sizeof client->forwarded_for);
}

/* Moves the complete body from `in`, or from the decoder, behind its head. */
static enum bufferevent_filter_result hand_over(struct vt_gate_conn *conn,
                                                struct evbuffer *in,
                                                struct evbuffer *out)
{
    const struct vt_buf *decoded = &conn->chunks.body;

    if (evbuffer_get_length(in) > (conn->is_chunked ? 0 : conn->body_len)) {
        return turn_down(conn, in, 400,
                         "more bytes than the request has: send one request "
                         "at a time");
    }
    if (conn->method == VT_HTTP_POST) {
        (void)vt_buf_printf(&conn->canon, "Content-Length: %" PRIu64 "\r\n",
                            conn->body_len);
    }
    if (vt_buf_put(&conn->canon, "\r\n", 2) != VT_OK ||
        evbuffer_add(out, conn->canon.data, conn->canon.len) != 0 ||
        (decoded->len > 0 &&
         evbuffer_add(out, decoded->data, decoded->len) != 0) ||
        evbuffer_add_buffer(out, in) != 0) {
        return turn_down(conn, in, 503, "no memory for a request");
    }
    vt_buf_fini(&conn->canon);
    vt_chunked_fini(&conn->chunks);
    conn->state = VT_CONN_BUSY;
    vt_gate_timer_ms(conn, VT_GATE_ANSWER_MS);
    return BEV_OK;
}

/* Grants memory and time for a body that is now known to have at least `len`
 * bytes. Returns 0 if the bodies of all clients leave no room. */
static int reserve_body(struct vt_gate_conn *conn, uint64_t len)
{
    struct vt_gate *gate = conn->gate;
    const uint64_t total = gate->body_bytes - conn->body_len + len;
    const uint64_t spent_ns = vt_clock_mono_ns() - conn->body_began_ns;
    const uint64_t allowed_ns =
        gate->args.head_deadline_ns + len * 1000000000u / VT_GATE_BODY_RATE;

    if (total > gate->args.rules.body_max_bytes * VT_GATE_BODIES) {
        return 0;
    }
    gate->body_bytes = total;
    conn->body_len = len;
    vt_gate_timer(conn, allowed_ns > spent_ns ? allowed_ns - spent_ns : 0);
    return 1;
}

static enum bufferevent_filter_result on_chunks(struct vt_gate_conn *conn,
                                                struct evbuffer *in,
                                                struct evbuffer *out)
{
    struct vt_head_fault fault = {400, ""};
    const size_t len = evbuffer_get_length(in);
    const uint8_t *bytes = evbuffer_pullup(in, -1);
    size_t used = 0;
    vt_status status;

    if (len > 0 && bytes == NULL) {
        return turn_down(conn, in, 503, "no memory for a request");
    }
    status =
        vt_chunked_feed(&conn->chunks, vt_view_of(bytes, len), &used, &fault);
    (void)evbuffer_drain(in, used);
    if (status == VT_E_INVALID) {
        return turn_down(conn, in, fault.status, fault.text);
    }
    if (conn->chunks.announced > conn->body_len &&
        !reserve_body(conn, conn->chunks.announced)) {
        return turn_down(conn, in, 503, TOO_MANY_BODIES);
    }
    return status == VT_OK ? hand_over(conn, in, out) : BEV_NEED_MORE;
}

static enum bufferevent_filter_result on_body(struct vt_gate_conn *conn,
                                              struct evbuffer *in,
                                              struct evbuffer *out)
{
    if (conn->is_chunked) {
        return on_chunks(conn, in, out);
    }
    return evbuffer_get_length(in) < conn->body_len ? BEV_NEED_MORE
                                                    : hand_over(conn, in, out);
}

static enum bufferevent_filter_result on_whole_head(struct vt_gate_conn *conn,
                                                    struct evbuffer *in,
                                                    struct evbuffer *out,
                                                    struct vt_view bytes)
{
    const struct vt_head_rules *rules = &conn->gate->args.rules;
    struct vt_head_fault fault = {400, ""};
    enum bufferevent_filter_result result;
    struct vt_head head;

    if (vt_head_parse(bytes, rules, &head, &fault) != VT_OK) {
        return turn_down(conn, in, fault.status, fault.text);
    }
    keep_client(conn, &head);
    /* An EventSource needs another form of refusal, which http.c gives. */
    if (conn->client.is_over_limit && !conn->client.wants_events) {
        return turn_down(conn, in, 503, VT_GATE_FULL_TEXT);
    }
    conn->body_began_ns = vt_clock_mono_ns();
    if (!reserve_body(conn, head.content_length)) {
        return turn_down(conn, in, 503, TOO_MANY_BODIES);
    }
    if (write_canon(conn, &head) != VT_OK) {
        return turn_down(conn, in, 503, "no memory for a request");
    }
    (void)evbuffer_drain(in, bytes.len); /* ends the views in head */
    vt_chunked_init(&conn->chunks, (size_t)rules->body_max_bytes);
    conn->method = head.method;
    conn->is_chunked = head.is_chunked;
    conn->is_http10 = head.is_http10;
    conn->must_close = head.wants_close || conn->client.is_over_limit;
    conn->state = VT_CONN_BODY;
    result = on_body(conn, in, out);
    if (head.wants_continue && conn->state == VT_CONN_BODY) {
        (void)vt_gate_send(conn, vt_view_str("HTTP/1.1 100 Continue\r\n\r\n"));
        vt_gate_write(conn);
    }
    return result;
}

static enum bufferevent_filter_result on_head(struct vt_gate_conn *conn,
                                              struct evbuffer *in,
                                              struct evbuffer *out)
{
    struct vt_head_fault fault = {400, ""};
    size_t have = evbuffer_get_length(in);
    size_t head_len = 0;
    const uint8_t *bytes;
    vt_status status;

    have = have > VT_HEAD_MAX + 1 ? VT_HEAD_MAX + 1 : have;
    bytes = evbuffer_pullup(in, (ev_ssize_t)have);
    if (bytes == NULL) {
        return turn_down(conn, in, 503, "no memory for a request");
    }
    /* The refusal of a HEAD has no body, even if its head is malformed. */
    if (have >= 5 && memcmp(bytes, "HEAD ", 5) == 0) {
        conn->method = VT_HTTP_HEAD;
    }
    status =
        vt_head_scan(&conn->scan, vt_view_of(bytes, have), &head_len, &fault);
    if (status == VT_OK) {
        return on_whole_head(conn, in, out, vt_view_of(bytes, head_len));
    }
    return status == VT_E_STATE ? BEV_NEED_MORE
                                : turn_down(conn, in, fault.status, fault.text);
}

enum bufferevent_filter_result vt_gate_on_input(
    struct evbuffer *in, struct evbuffer *out, ev_ssize_t limit,
    enum bufferevent_flush_mode mode, void *ctx)
{
    struct vt_gate_conn *conn = ctx;

    (void)limit;
    (void)mode;
    in = vt_gate_decrypt(conn, in);
    if (evbuffer_get_length(in) == 0) {
        return BEV_NEED_MORE;
    }
    switch (conn->state) {
    case VT_CONN_IDLE:
        conn->state = VT_CONN_HEAD;
        conn->method = VT_HTTP_GET;
        memset(&conn->scan, 0, sizeof conn->scan);
        vt_gate_timer(conn, conn->gate->args.head_deadline_ns);
        return on_head(conn, in, out);
    case VT_CONN_HEAD:
    case VT_CONN_FULL:
        return on_head(conn, in, out);
    case VT_CONN_BODY:
        return on_body(conn, in, out);
    case VT_CONN_BUSY:
    case VT_CONN_FLUSH:
        /* who does not wait for an answer gets no second one */
        conn->must_close = 1;
        break;
    case VT_CONN_LINGER:
        break;
    }
    return throw_away(conn, in);
}
