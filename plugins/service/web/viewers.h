/* SPDX-License-Identifier: Apache-2.0
 *
 * viewers.h - browsers that subscribe to /events, many to one stream from the
 * node.
 *
 *   request -> with shared=true, the node: may this browser open it?
 *           -> a feed that has its position, or a new one -> its events
 *
 * Feeds that have come to the same place are merged. When one ends, the viewer
 * whose request it was gets the node's reason, and the others go on in a new
 * one. Thread: the server's.
 */
#ifndef WEB_VIEWERS_H
#define WEB_VIEWERS_H

#include "../common/upstream.h"

struct web_viewers;

/* Borrows base and upstream. `private_max` limits the streams that serve only
 * one token. Returns VT_OK or VT_E_NOMEM. */
vt_status web_viewers_new(struct event_base *base,
                          struct web_upstream *upstream, size_t private_max,
                          struct web_viewers **out, struct vt_err *err);
/* Ends all streams. NULL is fine. */
void web_viewers_free(struct web_viewers *viewers);
/* Takes the request over. */
void web_viewers_serve(struct web_viewers *viewers,
                       struct vt_http_call *request);

#endif
