/* SPDX-License-Identifier: Apache-2.0
 *
 * http.c - a call: what its request says, and the bytes of its answer.
 */
#include "http.h"

#include "gate_conn.h"
#include "view.h"

#include <event2/buffer.h>
#include <event2/event.h>

#include <ctype.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>

#define REFUSAL_MAX 512u
#define LINE_SIZE 96u

/* ---- requests ------------------------------------------------------------ */

void vt_gate_dispatch(struct vt_gate_conn *conn)
{
    struct vt_http_call *call = conn->http->args.resize(NULL, sizeof *call);

    if (call == NULL) {
        vt_gate_refuse(conn, 503, "no memory for a request");
        return;
    }
    call->conn = conn;
    call->on_gone = NULL;
    call->fields[0] = '\0';
    call->fields_len = 0;
    conn->call = call;
    /* Nobody need work for a reader of the API that has left. */
    if (conn->head.method != VT_HTTP_POST &&
        !conn->http->args.rules.is_for_pages) {
        (void)bufferevent_enable(conn->socket, EV_READ);
    }
    if (conn->is_surplus && !conn->http->args.is_shared) {
        vt_http_answer_later(call, 503, VT_GATE_FULL_TEXT);
    } else {
        conn->http->args.on_call(conn->http->args.ctx, call);
    }
}

const struct vt_head *vt_http_head(const struct vt_http_call *call)
{
    return &call->conn->head;
}

enum vt_http_method vt_http_method(const struct vt_http_call *call)
{
    return call->conn->head.method;
}

struct vt_view vt_http_field(const struct vt_http_call *call, const char *name)
{
    return vt_head_field(vt_http_buf_view(&call->conn->head_bytes), name);
}

const struct vt_gate_client *vt_http_client(const struct vt_http_call *call)
{
    return &call->conn->client;
}

/* Returns what precedes the first `mark`, and leaves what follows in *text. */
static struct vt_view split(struct vt_view *text, char mark)
{
    const uint8_t *at = memchr(text->ptr, mark, text->len);
    const struct vt_view before = vt_view_of(
        text->ptr, at == NULL ? text->len : (size_t)(at - text->ptr));
    const size_t skip = before.len + (at != NULL);

    *text = vt_view_of(text->ptr + skip, text->len - skip);
    return before;
}

struct vt_view vt_http_path(const struct vt_http_call *call)
{
    struct vt_view target = call->conn->head.target;

    return split(&target, '?');
}

struct vt_view vt_http_raw_query(const struct vt_http_call *call)
{
    struct vt_view target = call->conn->head.target;

    (void)split(&target, '?');
    return target;
}

/* Percent-decodes text, which head.h has checked for %00, and writes `plus` for
 * each "+". Returns 0 if the result does not fit. */
static int decode(struct vt_view text, char plus, char *out, size_t size)
{
    size_t len = 0;

    for (size_t i = 0; i < text.len; i++) {
        uint8_t c = text.ptr[i] == '+' ? (uint8_t)plus : text.ptr[i];

        if (len + 1 >= size) {
            return 0;
        }
        if (c == '%' && i + 2 < text.len && isxdigit(text.ptr[i + 1]) &&
            isxdigit(text.ptr[i + 2])) {
            const char digits[] = {(char)text.ptr[i + 1], (char)text.ptr[i + 2],
                                   '\0'};

            c = (uint8_t)strtoul(digits, NULL, 16);
            i += 2;
        }
        out[len++] = (char)c;
    }
    out[len] = '\0';
    return 1;
}

void vt_http_decode_path(const struct vt_http_call *call,
                         char out[VT_HEAD_LINE_MAX])
{
    (void)decode(vt_http_path(call), '+', out, VT_HEAD_LINE_MAX);
}

vt_status vt_http_query(const struct vt_http_call *call, size_t index,
                        char *key, char *value, size_t size)
{
    struct vt_view rest = vt_http_raw_query(call);
    const uint8_t *end = rest.ptr + rest.len;
    struct vt_view pair = split(&rest, '&');
    struct vt_view name;
    size_t pair_len;

    if (pair.ptr == end) {
        return VT_E_NOTFOUND;
    }
    for (size_t i = 0; i < index; i++) {
        if (pair.ptr + pair.len == end) {
            return VT_E_NOTFOUND;
        }
        pair = split(&rest, '&');
    }
    pair_len = pair.len;
    name = split(&pair, '=');
    return name.len > 0 && name.len < pair_len &&
                   decode(name, ' ', key, size) &&
                   decode(pair, ' ', value, size)
               ? VT_OK
               : VT_E_INVALID;
}

struct vt_view vt_http_body(struct vt_http_call *call)
{
    return vt_http_buf_view(&call->conn->chunks.body);
}

void vt_http_on_gone(struct vt_http_call *call, void (*fn)(void *ctx),
                     void *ctx)
{
    call->on_gone = fn;
    call->ctx = ctx;
}

/* ---- answers ------------------------------------------------------------- */

static const char *reason_of(int status)
{
    static const struct {
        int status;
        const char *reason;
    } names[] = {{101, "Switching Protocols"},
                 {200, "OK"},
                 {201, "Created"},
                 {202, "Accepted"},
                 {204, "No Content"},
                 {304, "Not Modified"},
                 {307, "Temporary Redirect"},
                 {400, "Bad Request"},
                 {401, "Unauthorized"},
                 {403, "Forbidden"},
                 {404, "Not Found"},
                 {405, "Method Not Allowed"},
                 {408, "Request Timeout"},
                 {409, "Conflict"},
                 {410, "Gone"},
                 {411, "Length Required"},
                 {413, "Content Too Large"},
                 {414, "URI Too Long"},
                 {415, "Unsupported Media Type"},
                 {417, "Expectation Failed"},
                 {426, "Upgrade Required"},
                 {429, "Too Many Requests"},
                 {431, "Request Header Fields Too Large"},
                 {500, "Internal Server Error"},
                 {501, "Not Implemented"},
                 {502, "Bad Gateway"},
                 {503, "Service Unavailable"},
                 {504, "Gateway Timeout"},
                 {505, "HTTP Version Not Supported"},
                 {507, "Insufficient Storage"}};

    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        if (names[i].status == status) {
            return names[i].reason;
        }
    }
    /* A service plugin may choose any status. */
    return status < 400   ? "Success"
           : status < 500 ? "Client Error"
                          : "Server Error";
}

static const char *methods_of(const struct vt_gate_conn *conn)
{
    return conn->http->args.rules.is_for_pages ? VT_HTTP_METHODS ", PUT, DELETE"
                                               : VT_HTTP_METHODS;
}

void vt_gate_refuse(struct vt_gate_conn *conn, int status, const char *text)
{
    const int has_body = conn->head.method != VT_HTTP_HEAD;
    char extra[LINE_SIZE] = "";
    char answer[REFUSAL_MAX];

    if (status == 405) {
        (void)snprintf(extra, sizeof extra, "Allow: %s\r\n", methods_of(conn));
    }
    (void)snprintf(answer, sizeof answer,
                   "HTTP/1.1 %d %s\r\nContent-Type: text/plain; "
                   "charset=utf-8\r\nContent-Length: %zu\r\nConnection: "
                   "close\r\n%s\r\n%s%s",
                   status, reason_of(status), strlen(text) + 1,
                   status == 503 ? "Retry-After: 1\r\n" : extra,
                   has_body ? text : "", has_body ? "\n" : "");
    vt_gate_notify(conn->http, VT_GATE_REFUSED, status);
    if (vt_gate_send(conn, vt_view_str(answer)) != VT_OK) {
        vt_gate_cut(conn);
    }
    vt_gate_done(conn, VT_CONN_LINGER);
}

void vt_http_add_field(struct vt_http_call *call, const char *name,
                       const char *value)
{
    if (call->fields_len < sizeof call->fields &&
        strpbrk(value, "\r\n") == NULL) {
        call->fields_len += (size_t)snprintf(
            call->fields + call->fields_len,
            sizeof call->fields - call->fields_len, "%s: %s\r\n", name, value);
    }
}

static void add_cors_fields(struct vt_http_call *call)
{
    const char *origin = vt_http_client(call)->cors_origin;
    const char *listed = call->conn->http->args.rules.origins;

    if (origin[0] == '\0') {
        return;
    }
    vt_http_add_field(call, "Access-Control-Allow-Origin", origin);
    vt_http_add_field(call, "Access-Control-Expose-Headers",
                      "Retry-After, Date");
    vt_http_add_field(call, "Vary", "Origin");
    /* Only sites listed by name may use what a browser sends by itself. */
    if (vt_allowlist_has(listed, vt_view_str(origin)) &&
        strchr(listed, '*') == NULL) {
        vt_http_add_field(call, "Access-Control-Allow-Credentials", "true");
    }
    if (vt_http_method(call) == VT_HTTP_OPTIONS) {
        vt_http_add_field(call, "Access-Control-Allow-Methods", "GET, POST");
        vt_http_add_field(call, "Access-Control-Allow-Headers",
                          "Authorization, Content-Type, Last-Event-ID, "
                          "Last-Event-Block");
        vt_http_add_field(call, "Access-Control-Max-Age", "600");
    }
}

static void add_api_fields(struct vt_http_call *call, int status,
                           const char *type)
{
    vt_http_add_field(call, "Cache-Control", "no-store");
    if (status != 204) {
        vt_http_add_field(call, "Content-Type", type);
    }
    /* An application's preview has files whose type only the browser knows. */
    if (status != 204 && !call->conn->http->args.rules.is_for_pages) {
        vt_http_add_field(call, "X-Content-Type-Options", "nosniff");
    }
    if (status == 405 || status == 204) {
        vt_http_add_field(call, "Allow", methods_of(call->conn));
    }
    add_cors_fields(call);
    if (status == 401) {
        vt_http_add_field(call, "WWW-Authenticate", "Bearer realm=\"vtchain\"");
    }
    if (status == 503 || status == 429) {
        vt_http_add_field(call, "Retry-After", "1");
    }
}

static void add_common_fields(struct vt_http_call *call, int status,
                              const char *type)
{
    char date[LINE_SIZE];

    (void)evutil_date_rfc1123(date, sizeof date, NULL);
    vt_http_add_field(call, "Date", date);
    if (type != NULL) {
        add_api_fields(call, status, type);
    }
    if (call->conn->must_close) {
        vt_http_add_field(call, "Connection", "close");
    }
}

/* A client that would miss a part of its answer is cut, here and below. */
static void send_head(struct vt_http_call *call, int status, const char *type)
{
    char head[LINE_SIZE + VT_GATE_FIELDS_SIZE];

    add_common_fields(call, status, type);
    (void)snprintf(head, sizeof head, "HTTP/1.1 %d %s\r\n%s\r\n", status,
                   reason_of(status), call->fields);
    if (call->conn->state != VT_CONN_BUSY ||
        call->fields_len >= sizeof call->fields ||
        vt_gate_send(call->conn, vt_view_str(head)) != VT_OK) {
        vt_gate_cut(call->conn);
    }
}

static void end_call(struct vt_http_call *call)
{
    struct vt_gate_conn *conn = call->conn;

    if (conn != NULL) {
        vt_gate_done(conn, conn->state == VT_CONN_BUSY ? VT_CONN_FLUSH
                                                       : VT_CONN_LINGER);
    }
    free(call);
}

/* Returns whether a body must follow. */
static int begin_answer(struct vt_http_call *call, int status, const char *type,
                        size_t len)
{
    const int has_body = status != 204 && status != 304;
    char length[LINE_SIZE];

    if (len > VT_HTTP_SHORT_MAX && !vt_http_has_room(call, len, len)) {
        status = 503;
        len = 0;
    }
    if (has_body) {
        (void)snprintf(length, sizeof length, "%zu", len);
        vt_http_add_field(call, "Content-Length", length);
    }
    send_head(call, status, type);
    return call->conn->state == VT_CONN_BUSY && has_body && len > 0 &&
           vt_http_method(call) != VT_HTTP_HEAD;
}

void vt_http_send(struct vt_http_call *call, int status, const char *type,
                  struct vt_view body, void *owned)
{
    if (call->conn == NULL || !begin_answer(call, status, type, body.len)) {
        free(owned);
    } else if (vt_gate_send_owned(call->conn, body, owned) != VT_OK) {
        vt_gate_cut(call->conn);
    }
    end_call(call);
}

static void answer_printf(struct vt_http_call *call, int status,
                          const char *type, const char *format, ...)
    __attribute__((format(printf, 4, 5)));

static void answer_printf(struct vt_http_call *call, int status,
                          const char *type, const char *format, ...)
{
    char *text = NULL;
    va_list args;
    int len;

    va_start(args, format);
    len = vsnprintf(NULL, 0, format, args);
    va_end(args);
    if (call->conn != NULL && (unsigned)len <= VT_HTTP_SHORT_MAX) {
        text = call->conn->http->args.resize(NULL, (size_t)len + 1);
    }
    if (text == NULL) {
        vt_http_send(call, 503, type, vt_view_str(""), NULL);
        return;
    }
    va_start(args, format);
    (void)vsnprintf(text, (size_t)len + 1, format, args);
    va_end(args);
    vt_http_send(call, status, type, vt_view_str(text), text);
}

void vt_http_answer_text(struct vt_http_call *call, int status,
                         const char *text)
{
    answer_printf(call, status, "text/plain; charset=utf-8", "%s\n", text);
}

void vt_http_answer_later(struct vt_http_call *call, int status,
                          const char *text)
{
    if (call->conn == NULL || !vt_http_client(call)->wants_events ||
        !vt_view_eq(vt_http_path(call), vt_view_str(VT_HTTP_EVENTS_PATH))) {
        vt_http_answer_text(call, status, text);
        return;
    }
    /* No empty line follows: it would clear the client's last event id. */
    answer_printf(call, 200, VT_HTTP_EVENTS_TYPE, ": %d %s\nretry: 1000\n",
                  status, text);
}

/* ---- streams ------------------------------------------------------------- */

void vt_http_answer_stream_head(struct vt_http_call *call, const char *type)
{
    if (call->conn != NULL) {
        send_head(call, 200, type);
    }
    end_call(call);
}

vt_status vt_http_stream(struct vt_http_call *call, const char *type,
                         void (*on_drained)(void *ctx), void *ctx)
{
    struct vt_gate_conn *conn = call->conn;

    if (conn == NULL) {
        return VT_E_STATE;
    }
    if (!conn->head.is_http10) {
        vt_http_add_field(call, "Transfer-Encoding", "chunked");
    } else if (!conn->http->args.rules.is_for_pages) {
        return VT_E_UNSUPPORTED;
    }
    send_head(call, 200, type);
    (void)event_del(conn->timer);
    if (conn->head.method != VT_HTTP_POST) { /* to notice that it has left */
        (void)bufferevent_enable(conn->socket, EV_READ);
    }
    conn->on_drained = on_drained;
    conn->ctx = ctx;
    vt_gate_write(conn);
    return VT_OK;
}

void vt_http_upgrade(struct vt_http_call *call, const char *protocol,
                     void (*on_input)(void *ctx, struct evbuffer *in),
                     void (*on_drained)(void *ctx), void *ctx)
{
    struct vt_gate_conn *conn = call->conn;

    conn->must_close = 0;
    vt_http_add_field(call, "Upgrade", protocol);
    vt_http_add_field(call, "Connection", "Upgrade");
    send_head(call, 101, NULL);
    (void)event_del(conn->timer);
    conn->on_input = on_input;
    conn->on_drained = on_drained;
    conn->ctx = ctx;
    vt_http_pause(call, 0);
    vt_gate_write(conn);
}

void vt_http_pause(struct vt_http_call *call, int is_paused)
{
    if (call->conn != NULL && call->conn->state == VT_CONN_BUSY) {
        (void)(is_paused ? bufferevent_disable
                         : bufferevent_enable)(call->conn->socket, EV_READ);
    }
}

/* An empty chunk ends the stream. A chunk that finds no memory is not sent, so
 * the stream can still say why it ends. */
static vt_status send_chunk(struct vt_gate_conn *conn, struct vt_view bytes)
{
    char *chunk = conn->http->args.resize(NULL, LINE_SIZE + bytes.len);
    struct vt_view sent = bytes; /* HTTP/1.0 has no chunks */
    vt_status status = VT_OK;

    if (chunk == NULL) {
        return VT_E_NOMEM;
    }
    if (!conn->head.is_http10 && conn->on_input == NULL) {
        size_t len = (size_t)snprintf(chunk, LINE_SIZE, "%zx\r\n", bytes.len);

        memcpy(chunk + len, bytes.ptr, bytes.len);
        len += bytes.len;
        chunk[len++] = '\r';
        chunk[len++] = '\n';
        sent = vt_view_of(chunk, len);
    }
    if (vt_gate_send(conn, sent) != VT_OK) {
        vt_gate_cut(conn);
        status = VT_E_IO;
    }
    free(chunk);
    return status;
}

vt_status vt_http_put(struct vt_http_call *call, struct vt_view bytes)
{
    vt_status status = VT_OK;

    if (call->conn == NULL || call->conn->state != VT_CONN_BUSY) {
        return VT_E_STATE;
    }
    if (bytes.len > 0) {
        status = send_chunk(call->conn, bytes);
        vt_gate_write(call->conn);
    }
    return status;
}

size_t vt_http_backlog(const struct vt_http_call *call)
{
    return call->conn == NULL ? 0
                              : evbuffer_get_length(
                                    bufferevent_get_output(call->conn->socket));
}

void vt_http_end(struct vt_http_call *call)
{
    if (call->conn != NULL && call->conn->state == VT_CONN_BUSY) {
        call->conn->must_close = 1;
        if (send_chunk(call->conn, vt_view_str("")) != VT_OK) {
            vt_gate_cut(call->conn);
        }
    }
    end_call(call);
}
