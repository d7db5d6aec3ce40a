/* SPDX-License-Identifier: Apache-2.0
 *
 * gate_tls.c - TLS between a client's socket and the gate. The socket's buffers
 * hold ciphertext, so the gate's deadlines and backlog limits apply unchanged.
 */
#include "api/gate_conn.h"

#include "base/bytes.h"
#include "net/https.h"

#include <event2/buffer.h>

#define TLS_HANDSHAKE_RECORD 0x16

static void abandon(struct vt_gate_conn *conn)
{
    conn->state = VT_CONN_LINGER;
    vt_gate_cut(conn);
}

static void start_session(struct vt_gate_conn *conn, struct evbuffer *in)
{
    uint8_t first = 0;

    (void)evbuffer_copyout(in, &first, 1);
    if (first != TLS_HANDSHAKE_RECORD) {
        vt_gate_refuse(conn, 400, "this port speaks TLS; use https://");
        return;
    }
    conn->client.tls = vt_https_accept(conn->gate->args.https);
    if (conn->client.tls == NULL) {
        abandon(conn);
    }
}

struct evbuffer *vt_gate_decrypt(struct vt_gate_conn *conn, struct evbuffer *in)
{
    struct evbuffer *plain;

    if (conn->gate->args.https == NULL || evbuffer_get_length(in) == 0) {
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
        abandon(conn);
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

enum bufferevent_filter_result vt_gate_encrypt(struct evbuffer *plain,
                                               struct evbuffer *wire,
                                               ev_ssize_t limit,
                                               enum bufferevent_flush_mode mode,
                                               void *ctx)
{
    struct vt_gate_conn *conn = ctx;
    const size_t len = evbuffer_get_length(plain);
    const uint8_t *bytes = evbuffer_pullup(plain, -1);

    (void)limit;
    (void)mode;
    if (len > 0 && (bytes == NULL ||
                    vt_https_encrypt(conn->client.tls, vt_view_of(bytes, len),
                                     wire) != VT_OK)) {
        abandon(conn);
        return BEV_ERROR;
    }
    (void)evbuffer_drain(plain, len);
    return BEV_OK;
}
