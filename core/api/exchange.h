/* SPDX-License-Identifier: Apache-2.0
 *
 * exchange.h - one HTTP request by libevent's own client, on a loop that lives
 * as long as the request, for processes that must stay small: libcurl and what
 * it brings take 7 MiB. No connection is kept: it would be one more thing that
 * can be stale when it is needed. Private to core/api.
 */
#ifndef VT_API_EXCHANGE_H
#define VT_API_EXCHANGE_H

#include "base/buf.h"

struct vt_exchange {
    /* the request; all borrowed */
    const char *host;    /* to connect to */
    const char *name;    /* in the Host header, with a port if it has one */
    const char *path;    /* and what follows it */
    const char *type;    /* Content-Type; "" without a body */
    struct vt_view body; /* empty: GET, else POST */
    uint16_t port;
    int is_tls;
    const char *ca_file;       /* trusted besides the system's CAs; or NULL */
    const char *token;         /* bearer token; NULL or "": none */
    const char *authorization; /* that header, without a token; NULL or "" */
    const char *const
        *fields; /* more of them: name, value, ..., NULL; or NULL */
    uint64_t limit_ms;
    uint32_t connect_ms;     /* the part of it for connecting; 0: all */
    const _Atomic int *stop; /* not 0: nobody waits any more; or NULL */
    struct vt_buf *answer;   /* its max is how long the answer may be */
    /* what became of it */
    int status;       /* of HTTP; 0: no answer came */
    uint64_t date_ms; /* the answer's field Date; 0 without one */
    int was_sent;     /* the server may have got the request */
    int is_over;      /* else time was */
    int is_overlong;  /* it would not fit */
    int is_malformed; /* the answer is not HTTP */
    int is_late;      /* it is over because the server was silent */
    char trouble[80]; /* with the server's certificate; "" */
};

/* Waits for the answer, limit_ms at most, with looking the host's name up.
 * Returns VT_OK, whatever came; VT_E_NOMEM. Thread: any. */
vt_status vt_exchange_run(struct vt_exchange *exchange);

#endif
