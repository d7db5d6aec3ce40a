/* SPDX-License-Identifier: Apache-2.0
 *
 * gate_tls.c - TLS between a client's socket and the gate. The socket's buffers
 * hold ciphertext, so the gate's deadlines and backlog limits apply unchanged.
 */
#include "api/gate_conn.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "net/https.h"

#include <event2/buffer.h>

#define TLS_HANDSHAKE_RECORD 0x16

static void start_session(struct vt_gate_conn *conn, struct evbuffer *in)
{
    uint8_t first = 0;

    (void)evbuffer_copyout(in, &first, 1);
    if (first != TLS_HANDSHAKE_RECORD) {
        vt_gate_refuse(conn, 400, "this port speaks TLS; use https://");
        return;
    }
    conn->client.tls = vt_https_accept(conn->http->args.https);
    if (conn->client.tls == NULL) {
        vt_gate_cut(conn);
    }
}

struct evbuffer *vt_gate_decrypt(struct vt_gate_conn *conn, struct evbuffer *in)
{
    struct evbuffer *plain;

    if (conn->http->args.https == NULL || evbuffer_get_length(in) == 0) {
        return in;
    }
    if (conn->client.tls == NULL && conn->state != VT_CONN_LINGER) {
        start_session(conn, in);
    }
    if (conn->state == VT_CONN_LINGER) {
        return in; /* to be discarded */
    }
    plain = vt_https_decrypt(conn->client.tls, in,
                             bufferevent_get_output(conn->socket));
    vt_gate_write(conn);
    if (plain == NULL) {
        vt_gate_cut(conn);
        return in;
    }
    return plain;
}

vt_status vt_gate_send(struct vt_gate_conn *conn, struct vt_view bytes)
{
    struct evbuffer *wire = bufferevent_get_output(conn->socket);

    if (conn->client.tls != NULL) {
        return vt_https_encrypt(conn->client.tls, bytes, wire);
    }
    return evbuffer_add(wire, bytes.ptr, bytes.len) == 0 ? VT_OK : VT_E_IO;
}

static void free_bytes(const void *bytes, size_t len, void *ctx)
{
    (void)bytes;
    (void)len;
    vt_free(ctx);
}

vt_status vt_gate_send_buf(struct vt_gate_conn *conn, struct vt_buf *bytes)
{
    if (bytes->len == 0) {
        return VT_OK;
    }
    if (conn->client.tls != NULL) {
        return vt_gate_send(conn, vt_buf_view(bytes));
    }
    if (evbuffer_add_reference(bufferevent_get_output(conn->socket),
                               bytes->data, bytes->len, free_bytes,
                               bytes->data) != 0) {
        return VT_E_IO;
    }
    vt_buf_init(bytes, bytes->max); /* the bytes are evbuffer's now */
    return VT_OK;
}
