/* SPDX-License-Identifier: Apache-2.0
 *
 * gate.h - the limits of an HTTP connection, and what is known of its client.
 *
 * The gate holds back a request until it is whole and its head has passed
 * head.h. What does not pass is answered there and the connection closed. No
 * deadline can be put off by sending a little. Thread: loop.
 */
#ifndef VT_API_GATE_H
#define VT_API_GATE_H

#include "api/allowlist.h"
#include "api/grants.h"
#include "api/head.h"

struct event_base;
struct vt_https;
struct vt_https_session;

#define VT_GATE_IDLE_MS 30000u   /* between two requests of a connection */
#define VT_GATE_BODY_RATE 65536u /* bytes a second a body must come with */
#define VT_GATE_BODIES 8u /* largest bodies that may be under way together */
#define VT_GATE_ANSWER_MS 90000u    /* from a whole request to its answer */
#define VT_GATE_FLUSH_MS 30000u     /* for the client to take an answer */
#define VT_GATE_STALL_MS 10000u     /* for it to take anything at all */
#define VT_GATE_LINGER_MS 1000u     /* to read our last words before we close */
#define VT_GATE_LINGER_MAX 262144u  /* bytes thrown away meanwhile */
#define VT_GATE_TURNED_AWAY_MAX 32u /* clients being told that it is full */
#define VT_GATE_FULL_TEXT "too many clients at a time"

/* What a connection and its current request say about the client. A field that
 * does not fit is left empty. */
struct vt_gate_client {
    int fd;
    struct vt_https_session *tls; /* NULL without TLS */
    int is_exposed;               /* see struct vt_head */
    int wants_events;             /* see struct vt_head */
    int is_over_limit; /* one client too many: its request must be refused */
    int has_token;
    char token[VT_TOKEN_SIZE];
    char cors_origin[VT_ORIGIN_MAX + 1];
    char forwarded_for[VT_ADDRESS_TEXT];
};

#endif
