/* SPDX-License-Identifier: Apache-2.0
 *
 * gate_tls.c - TLS between a client's socket and the gate. The socket's buffers
 * hold ciphertext, so the gate's deadlines and backlog limits apply unchanged.
 */
#include "gate_conn.h"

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
    conn->client.tls = conn->http->args.tls->accept(conn->http->args.https);
    if (conn->client.tls == NULL) {
        vt_gate_cut(conn);
    }
}

struct evbuffer *vt_gate_decrypt(struct vt_gate_conn *conn, struct evbuffer *in)
{
    struct evbuffer *plain;

    if (!conn->http->args.rules.is_tls || evbuffer_get_length(in) == 0) {
        return in;
    }
    if (conn->client.tls == NULL && conn->state != VT_CONN_LINGER) {
        start_session(conn, in);
    }
    if (conn->state == VT_CONN_LINGER) {
        return in; /* to be discarded */
    }
    plain = conn->http->args.tls->decrypt(conn->client.tls, in,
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
        return conn->http->args.tls->encrypt(conn->client.tls, bytes, wire);
    }
    return evbuffer_add(wire, bytes.ptr, bytes.len) == 0 ? VT_OK : VT_E_IO;
}

static void free_bytes(const void *bytes, size_t len, void *ctx)
{
    (void)bytes;
    (void)len;
    free(ctx);
}

vt_status vt_gate_send_owned(struct vt_gate_conn *conn, struct vt_view bytes,
                             void *owned)
{
    vt_status status = VT_E_IO;

    if (conn->client.tls != NULL || owned == NULL) {
        status = vt_gate_send(conn, bytes);
    } else if (evbuffer_add_reference(bufferevent_get_output(conn->socket),
                                      bytes.ptr, bytes.len, free_bytes,
                                      owned) == 0) {
        return VT_OK; /* the bytes are evbuffer's now */
    }
    free(owned);
    return status;
}
