/* SPDX-License-Identifier: Apache-2.0
 *
 * reply.h - answers to browsers, all with the security headers.
 *
 * A function that sends an answer ends the request, also when the browser has
 * left. Thread: the server's.
 */
#ifndef WEB_REPLY_H
#define WEB_REPLY_H

#include <event2/buffer.h>
#include <event2/http.h>

#define WEB_JSON "application/json"
#define WEB_FORBIDDEN 403
#define WEB_BAD_GATEWAY 502

/* The policy of everything that is not a page: it may do nothing. */
#define WEB_POLICY_INERT "default-src 'none'; frame-ancestors 'none'; sandbox"

/* Returns a header of the request, or NULL. */
const char *web_header(struct evhttp_request *request, const char *name);
/* Adds a header to the answer, unless value is NULL. */
void web_add_header(struct evhttp_request *request, const char *name,
                    const char *value);
/* Adds the media type, the content security policy and the common headers. */
void web_describe(struct evhttp_request *request, const char *type,
                  const char *policy);
/* Sends data that must not be cached, and empties body. */
void web_reply(struct evhttp_request *request, int status, const char *type,
               struct evbuffer *body);
/* Sends {"error": text}. */
void web_refuse(struct evhttp_request *request, int status, const char *text);
void web_redirect(struct evhttp_request *request, const char *origin,
                  const char *path);

#endif
