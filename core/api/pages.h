/* SPDX-License-Identifier: Apache-2.0
 *
 * pages.h - the routes besides /rpc and /events. Each answers http.
 * Thread: loop.
 */
#ifndef VT_API_PAGES_H
#define VT_API_PAGES_H

#include "api/auth.h"

void vt_page_metrics(struct vt_api_node *node, const struct vt_caller *caller,
                     struct vt_http_call *http);
void vt_page_health(struct vt_api_node *node, const struct vt_caller *caller,
                    struct vt_http_call *http);
void vt_page_ready(struct vt_api_node *node, const struct vt_caller *caller,
                   struct vt_http_call *http);
void vt_page_index(struct vt_http_call *http, int status);

#endif
