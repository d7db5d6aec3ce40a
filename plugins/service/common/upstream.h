/* SPDX-License-Identifier: Apache-2.0
 *
 * upstream.h - requests to the nodes on behalf of a browser.
 *
 * A request goes to the first node that can be reached. It carries the
 * browser's token and tells the node not to trust the local connection, so it
 * has exactly the browser's rights. A call for pruned data goes on to the
 * archives that the node names, without the token, if the browser may read the
 * whole chain. A sign-out goes to all nodes. Thread: the server's.
 */
#ifndef VT_COMMON_UPSTREAM_H
#define VT_COMMON_UPSTREAM_H

#include "reply.h"
#include "worker.h"

#include <event2/event.h>

#define WEB_BUSY_TEXT "too many requests wait for the node; try again"

struct web_upstream;
struct web_fetch;

enum web_flow {
    WEB_TAKEN,
    WEB_PAUSE, /* the piece comes again after web_fetch_resume */
    WEB_ABORT
};

struct web_answer {
    int status;                     /* 0 if no node answered in full */
    const char *type, *retry_after; /* header values, or NULL */
    struct evbuffer *body;
};

struct web_fetch_args {
    struct vt_http_call *browser; /* whose headers are passed on */
    const char *target;           /* path and query */
    const char *body;             /* to post, or NULL for GET */
    const char *body_type;        /* its media type */
    size_t body_len;
    int is_head;
    /* Optional whole header lines, up to a NULL. They replace the browser's
     * Accept, Last-Event-ID and Last-Event-Block. */
    const char *const *lines;
    int wants_success; /* any other status moves on to the next node */
    /* Optional. It gets each piece of a body with status 200. */
    enum web_flow (*on_data)(void *ctx, const char *data, size_t len);
    /* Called once, never before web_fetch_start returns. It ends the fetch. */
    void (*on_end)(void *ctx, const struct web_answer *answer);
    void *ctx;
};

/* Copies the options nodes and ca. Returns VT_OK, VT_E_INVALID or VT_E_NOMEM.
 */
vt_status web_upstream_new(struct event_base *base, const char *nodes,
                           const char *ca, struct web_upstream **out,
                           struct vt_err *err);
/* Ends all fetches with status 0. NULL is fine. */
void web_upstream_free(struct web_upstream *upstream);

/* Copies what it needs. Returns NULL if there is no memory, or if too many
 * requests wait. */
struct web_fetch *web_fetch_start(struct web_upstream *upstream,
                                  const struct web_fetch_args *args);
void web_fetch_resume(struct web_fetch *fetch);
/* Treats a silent node as one that cannot be reached. It may call on_end. */
void web_fetch_time_out(struct web_fetch *fetch);
/* Ends the fetch without calling on_end. */
void web_fetch_cancel(struct web_fetch *fetch);

#endif
