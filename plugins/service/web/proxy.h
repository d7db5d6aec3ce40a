/* SPDX-License-Identifier: Apache-2.0
 *
 * proxy.h - passes a browser's request to a node, and the answer back.
 *
 * Each function takes the request over. Thread: the server's.
 */
#ifndef WEB_PROXY_H
#define WEB_PROXY_H

#include "../common/upstream.h"

void web_proxy_call(struct web_upstream *upstream,
                    struct vt_http_call *request);
void web_proxy_file(struct web_upstream *upstream, struct vt_http_call *request,
                    const char *target);
/* The browser gets a stream of its own from the node. */
void web_proxy_events(struct web_upstream *upstream,
                      struct vt_http_call *request);
/* Sends a node's answer as it is, or 502 if there is none. */
void web_proxy_relay(struct vt_http_call *request,
                     const struct web_answer *answer);

#endif
