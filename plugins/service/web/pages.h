/* SPDX-License-Identifier: Apache-2.0
 *
 * pages.h - the static files of the pages. Thread: the server's.
 */
#ifndef WEB_PAGES_H
#define WEB_PAGES_H

#include "reply.h"

/* Answers with the file for path, which is "/PAGE/...", below folder. */
void web_pages_serve(struct vt_http_call *request, const char *folder,
                     const char *path);

#endif
