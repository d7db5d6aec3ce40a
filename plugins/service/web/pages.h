/* SPDX-License-Identifier: Apache-2.0
 *
 * pages.h - the static files of the pages. Thread: the server's.
 */
#ifndef WEB_PAGES_H
#define WEB_PAGES_H

#include "../common/reply.h"

/* It ends with the list of what a page may contact, so that one can add to it.
 */
#define WEB_POLICY_PAGE                                                        \
    "default-src 'none'; script-src 'self'; style-src 'self'; "                \
    "img-src 'self' blob: data:; font-src 'self'; worker-src 'self'; "         \
    "frame-src 'self'; base-uri 'none'; form-action 'none'; "                  \
    "frame-ancestors 'none'; connect-src 'self'"

/* Answers with the file for path, which is "/PAGE/...", below folder. */
void web_pages_serve(struct vt_http_call *request, const char *folder,
                     const char *path);
/* The same with another content security policy. */
void web_pages_serve_with(struct vt_http_call *request, const char *folder,
                          const char *path, const char *policy);

#endif
