/* SPDX-License-Identifier: Apache-2.0
 *
 * index.h - answers the routes under /index.
 *
 *   request -> parse -> the node: may the browser read the chain?
 *           -> the reading thread: query -> the loop: answer
 *
 * Thread: the server's.
 */
#ifndef WEB_INDEX_H
#define WEB_INDEX_H

#include "../common/upstream.h"

#define WEB_INDEX_PREFIX "/index/"

struct web_index;

struct web_index_args {
    struct event_base *base;
    struct web_upstream *upstream; /* is freed before the index */
    const struct sv_worker *worker;
    const char *folder, *urls; /* as in catalogue.h; copied */
};

/* Returns VT_OK, VT_E_INVALID or VT_E_NOMEM. */
vt_status web_index_new(const struct web_index_args *args,
                        struct web_index **out, struct vt_err *err);
/* Ends the requests that wait. The worker must be stopping. NULL is fine. */
void web_index_free(struct web_index *index);
/* Takes the request over. `query` is its target after the prefix. */
void web_index_serve(struct web_index *index, struct vt_http_call *request,
                     const char *query);

#endif
