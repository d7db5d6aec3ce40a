/* SPDX-License-Identifier: Apache-2.0
 *
 * reply.h - answers to browsers, all with the security headers.
 *
 * A function that sends an answer ends the request, also when the browser has
 * left. Thread: the server's.
 */
#ifndef VT_COMMON_REPLY_H
#define VT_COMMON_REPLY_H

#include "../../common/http/http.h"

#include <event2/buffer.h>
#include <jansson.h>

#define WEB_JSON "application/json"
#define WEB_HEADER_SIZE 4096U

enum {
    WEB_OK = 200,
    WEB_NOT_MODIFIED = 304,
    WEB_BAD_REQUEST = 400,
    WEB_FORBIDDEN = 403,
    WEB_NOT_FOUND = 404,
    WEB_BAD_METHOD = 405,
    WEB_INTERNAL = 500,
    WEB_NOT_IMPLEMENTED = 501,
    WEB_BAD_GATEWAY = 502,
    WEB_UNAVAILABLE = 503
};

/* The policy of everything that is not a page: it may do nothing. */
#define WEB_POLICY_INERT "default-src 'none'; frame-ancestors 'none'; sandbox"

/* Copies what fits of a request's header. Returns out, or NULL without one. */
const char *web_header(const struct vt_http_call *request, const char *name,
                       char out[WEB_HEADER_SIZE]);
/* Copies the request's path and query. Returns out. */
const char *web_target(const struct vt_http_call *request,
                       char out[VT_HEAD_LINE_MAX]);
/* Adds a header to the answer, unless value is NULL. */
void web_add_header(struct vt_http_call *request, const char *name,
                    const char *value);
/* Adds the media type, the content security policy and the common headers. */
void web_describe(struct vt_http_call *request, const char *type,
                  const char *policy);
/* Sends data that must not be cached. Both type and body may be NULL. */
void web_reply(struct vt_http_call *request, int status, const char *type,
               struct evbuffer *body);
void web_reply_text(struct vt_http_call *request, int status, const char *type,
                    const char *text);
/* Sends the status 200. A NULL value means that there was no memory. */
void web_reply_json(struct vt_http_call *request, const json_t *value);
/* Sends the head of an event stream; the callback is as for vt_http_stream. */
void web_begin_stream(struct vt_http_call *request,
                      void (*on_drained)(void *ctx), void *ctx);
/* Sends {"error": text}. */
void web_refuse(struct vt_http_call *request, int status, const char *text);
void web_redirect(struct vt_http_call *request, const char *origin,
                  const char *path);

#endif
