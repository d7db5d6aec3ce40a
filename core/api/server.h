/* SPDX-License-Identifier: Apache-2.0
 *
 * server.h - the HTTP server of the API, the enrolment service, the IDE and the
 * application preview. It gives plugins/common/http a socket, TLS, memory,
 * metrics and the log. Thread: loop.
 */
#ifndef VT_API_SERVER_H
#define VT_API_SERVER_H

#include "../../plugins/common/http/http.h"
#include "base/buf.h"

struct vt_http;

struct vt_http_args {
    struct event_base *base;
    const char *listen; /* see listen.h */
    /* If listen is NULL, a listening socket that does not block. The server
     * closes it, also after an error, and answers only to a loopback Host. */
    int socket;
    int may_expose;
    struct vt_https *https;      /* borrowed; NULL: plain HTTP */
    const char *hosts, *origins; /* borrowed; see allowlist.h */
    uint64_t body_max_bytes, head_deadline_ns;
    uint32_t clients_max;
    bool is_shared;     /* see struct vt_gate_args */
    uint32_t stall_ms;  /* a client takes nothing, 0: VT_GATE_STALL_MS */
    uint32_t answer_ms; /* a call stays open, 0: VT_GATE_ANSWER_MS */
    int is_for_pages;   /* see struct vt_head_rules */
    /* Takes the call over: answer it now or later, exactly once. */
    void (*on_call)(void *ctx, struct vt_http_call *call);
    void *ctx;
};

/* Listens; calls come once the loop runs. Returns VT_OK, or what vt_listen_open
 * does, VT_E_NOMEM. */
vt_status vt_http_new(const struct vt_http_args *args, struct vt_http **out,
                      struct vt_err *err);
/* Closes all connections; calls that are open are gone. NULL is fine. */
void vt_http_free(struct vt_http *http);
const char *vt_http_endpoint(const struct vt_http *http);

/* As vt_http_send; body is emptied. If it has failed, the status is 503. */
void vt_http_answer(struct vt_http_call *call, int status, const char *type,
                    struct vt_buf *body);

#endif
