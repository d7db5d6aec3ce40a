/* SPDX-License-Identifier: Apache-2.0
 *
 * gate_conn.h - the inside of the HTTP server, for gate*.c and http.c.
 *
 *   HEAD -> BODY -> BUSY -> FLUSH -> IDLE -> HEAD ...
 *      any of them -> LINGER -> closed
 */
#ifndef VT_HTTP_GATE_CONN_H
#define VT_HTTP_GATE_CONN_H

#include "chunked.h"
#include "http.h"

#include <event2/bufferevent.h>

#include <sys/queue.h>

#define VT_GATE_FIELDS_SIZE 4096u /* a redirect repeats the target */
#define VT_GATE_ROUND_CALLERS 32u /* further ones do not wait for a turn */

enum vt_gate_state {
    VT_CONN_HEAD,
    VT_CONN_BODY,
    VT_CONN_BUSY,
    VT_CONN_FLUSH,
    VT_CONN_IDLE,
    VT_CONN_FULL, /* as VT_CONN_HEAD, but beyond the limit */
    VT_CONN_LINGER
};

struct vt_gate_conn {
    LIST_ENTRY(vt_gate_conn) entry;
    struct vt_gate *http;
    struct bufferevent *socket;
    struct event *timer;
    enum vt_gate_state state;
    bool is_admitted;            /* until its answer has been sent */
    bool is_waiting;             /* for its turn */
    struct vt_claimant claimant; /* of the request that was judged last */
    uint64_t turn_key;           /* of vt_gate_claimant */
    TAILQ_ENTRY(vt_gate_conn) in_line;
    struct vt_gate_client client;
    size_t thrown_away;
    int must_close;
    bool is_surplus;
    uint64_t idle_since_ns; /* since it has waited for its client */
    /* the current request */
    struct vt_head_scan scan;
    struct vt_http_buf head_bytes;
    struct vt_head head; /* points into head_bytes */
    uint64_t body_len;   /* counted in http->body_bytes while not 0 */
    uint64_t body_began_ns;
    struct vt_chunked chunks;  /* also holds a body that came in one piece */
    struct vt_http_call *call; /* NULL unless it waits for its answer */
    void (*on_drained)(void *ctx);
    void (*on_input)(void *ctx, struct evbuffer *in); /* after an upgrade */
    void *ctx;
};

struct vt_gate {
    struct vt_gate_args args;
    struct evconnlistener *listener;
    struct event *retry; /* accepting again after a shortage */
    LIST_HEAD(, vt_gate_conn) conns;
    struct vt_gate_conn *spare; /* for the next client, who waits without it */
    uint32_t clients;
    uint64_t body_bytes;
    size_t backlogs;
    /* A round serves one request of each caller, and then the loop looks at
     * its sockets again. */
    struct event *round;
    uint64_t served[VT_GATE_ROUND_CALLERS];
    size_t served_count;
    TAILQ_HEAD(, vt_gate_conn) waiting;
};

/* It may outlive both its connection and the server. */
struct vt_http_call {
    struct vt_gate_conn *conn; /* NULL: the client is gone */
    void (*on_gone)(void *ctx);
    void *ctx;
    /* The answer's header fields. They need no allocation, so that a shortage
     * of memory can still be reported. */
    char fields[VT_GATE_FIELDS_SIZE];
    size_t fields_len; /* at least the size if they did not fit */
};

/* gate_in.c: the monotonic clock. */
uint64_t vt_gate_now_ns(void);
/* gate_in.c: the socket's read callback; ctx is the connection. */
void vt_gate_on_input(struct bufferevent *socket, void *ctx);

/* gate_tls.c. Returns the buffer with the plaintext received so far; without
 * TLS that is in. */
struct evbuffer *vt_gate_decrypt(struct vt_gate_conn *conn,
                                 struct evbuffer *in);
/* Queues bytes for the client. Returns VT_OK or VT_E_IO. */
vt_status vt_gate_send(struct vt_gate_conn *conn, struct vt_view bytes);
/* The same, but `owned` is as for vt_http_send, also after an error. */
vt_status vt_gate_send_owned(struct vt_gate_conn *conn, struct vt_view bytes,
                             void *owned);

/* gate_share.c. The caller by what the request's head says. */
struct vt_claimant vt_gate_claimant(const struct vt_gate_conn *conn);
/* Whether that caller may have another long body under way. */
bool vt_gate_may_upload(const struct vt_gate_conn *self);
/* Returns false if the complete request may be dispatched now. */
bool vt_gate_wait_for_turn(struct vt_gate_conn *conn);
void vt_gate_leave_line(struct vt_gate_conn *conn);
/* The callback of the event `round`; ctx is the server. */
void vt_gate_on_round(evutil_socket_t fd, short what, void *ctx);

/* http.c: hands the complete request to the server's owner. */
void vt_gate_dispatch(struct vt_gate_conn *conn);
/* The last words on this connection. */
void vt_gate_refuse(struct vt_gate_conn *conn, int status, const char *text);

/* gate.c */
void vt_gate_notify(const struct vt_gate *http, enum vt_gate_notice what,
                    int value);
void vt_gate_timer(struct vt_gate_conn *conn, uint64_t ns);
void vt_gate_timer_ms(struct vt_gate_conn *conn, uint32_t ms);
/* Writes without waiting for the socket to say that it can; what it does not
 * take goes the usual way. */
void vt_gate_write(struct vt_gate_conn *conn);
/* The whole answer is queued: forgets the request and writes. The next state is
 * VT_CONN_FLUSH, or VT_CONN_LINGER after a refusal. */
void vt_gate_done(struct vt_gate_conn *conn, enum vt_gate_state next);
/* Closes from the loop, so that no caller finds the connection freed. */
void vt_gate_cut(struct vt_gate_conn *conn);

#endif
