/* SPDX-License-Identifier: Apache-2.0
 *
 * gate.h - an HTTP server, its limits, and what is known of a client.
 *
 * The gate holds back a request until it is whole and its head has passed
 * head.h. What does not pass is answered there and the connection closed. No
 * deadline can be put off by sending a little. Thread: loop.
 */
#ifndef VT_HTTP_GATE_H
#define VT_HTTP_GATE_H

#include "buf.h"
#include "head.h"
#include "share.h"

#include <netinet/in.h>

struct evbuffer;
struct event_base;
struct vt_gate;
/* One request, until it is answered. */
struct vt_http_call;
struct vt_https;
struct vt_https_session;

#define VT_GATE_IDLE_MS 30000u /* between two requests of a connection */
#define VT_GATE_GIVE_WAY_MS                                                    \
    1000u /* the same if another client needs its place */
#define VT_GATE_BODY_RATE 65536u /* bytes a second a body must come with */
#define VT_GATE_BODIES 8u /* largest bodies that may be under way together */
#define VT_GATE_ANSWER_MS 90000u   /* from a whole request to its answer */
#define VT_GATE_FLUSH_MS 30000u    /* for the client to take an answer */
#define VT_GATE_STALL_MS 10000u    /* for it to take anything at all */
#define VT_GATE_LINGER_MS 1000u    /* to read our last words before we close */
#define VT_GATE_LINGER_MAX 262144u /* bytes thrown away meanwhile */
#define VT_GATE_SURPLUS_MAX                                                    \
    32u /* connections beyond the limit, for one answer */
#define VT_GATE_FULL_TEXT "too many clients at a time"
#define VT_GATE_TOKEN_SIZE 136U

/* What a connection and its current request say about the client. A field that
 * does not fit is left empty. */
struct vt_gate_client {
    int fd;
    /* IPv4 is mapped into IPv6, and a unix socket's peer is 127.0.0.1. */
    struct in6_addr peer;
    struct vt_https_session *tls; /* NULL without TLS */
    int is_forwarded;             /* it seems to come through a proxy */
    int wants_events;             /* see struct vt_head */
    int has_token;
    char token[VT_GATE_TOKEN_SIZE];
    char cors_origin[VT_ORIGIN_MAX + 1];
    char forwarded_for[VT_ADDRESS_TEXT];
};

/* Server-side TLS from buffer to buffer; tls_session.h has the contracts. */
struct vt_gate_tls {
    struct vt_https_session *(*accept)(struct vt_https *https);
    struct evbuffer *(*decrypt)(struct vt_https_session *session,
                                struct evbuffer *received,
                                struct evbuffer *wire);
    vt_status (*encrypt)(struct vt_https_session *session, struct vt_view plain,
                         struct evbuffer *wire);
    void (*shutdown)(struct vt_https_session *session, int fd);
    void (*free)(struct vt_https_session *session);
};

/* What the server's owner may want to count or to log. */
enum vt_gate_notice {
    VT_GATE_CLIENTS,      /* the value is the new number of connections */
    VT_GATE_REFUSED,      /* the status of a refusal */
    VT_GATE_CANNOT_ACCEPT /* an errno */
};

/* The server borrows the socket and all that the pointers refer to. */
struct vt_gate_args {
    struct event_base *base;
    int socket; /* listening, and does not block */
    struct vt_head_rules rules;
    const struct vt_gate_tls *tls; /* these two are used if rules.is_tls */
    struct vt_https *https;
    uint64_t head_deadline_ns;
    uint32_t clients_max;
    /* Callers take turns on the loop, and on_call decides with vt_http_admit
     * who is one too many. Otherwise that is whoever connects last. */
    bool is_shared;
    uint32_t stall_ms;  /* a client takes nothing, 0: VT_GATE_STALL_MS */
    uint32_t answer_ms; /* a call stays open, 0: VT_GATE_ANSWER_MS */
    vt_http_realloc *resize;
    /* Takes the call over: answer it now or later, exactly once. */
    void (*on_call)(void *ctx, struct vt_http_call *call);
    void (*on_notice)(void *ctx, enum vt_gate_notice what, int value);
    void *ctx;
};

/* Calls come once the loop runs. Returns NULL if out of memory. */
struct vt_gate *vt_gate_new(const struct vt_gate_args *args);
/* Closes all connections; calls that are open are gone. NULL is fine. */
void vt_gate_free(struct vt_gate *http);

#endif
