/* SPDX-License-Identifier: Apache-2.0
 *
 * reply.c - see reply.h.
 */
#include "reply.h"

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>

#define HTTP_TEMPORARY_REDIRECT 307
#define KERNEL_UNSENT_MAX 32768
#define LOCATION_SIZE 4096
#define REFUSAL_SIZE 512

const char *web_header(const struct vt_http_call *request, const char *name,
                       char out[WEB_HEADER_SIZE])
{
    const struct vt_view value = vt_http_field(request, name);

    (void)snprintf(out, WEB_HEADER_SIZE, "%.*s", (int)value.len,
                   (const char *)value.ptr);
    return value.len == 0 ? NULL : out;
}

const char *web_target(const struct vt_http_call *request,
                       char out[VT_HEAD_LINE_MAX])
{
    const struct vt_view target = vt_http_head(request)->target;

    (void)snprintf(out, VT_HEAD_LINE_MAX, "%.*s", (int)target.len,
                   (const char *)target.ptr);
    return out;
}

void web_add_header(struct vt_http_call *request, const char *name,
                    const char *value)
{
    if (value != NULL) {
        vt_http_add_field(request, name, value);
    }
}

/* There is no Cross-Origin-Opener-Policy, because it would cut a page off from
 * the wallet's window. */
void web_describe(struct vt_http_call *request, const char *type,
                  const char *policy)
{
    web_add_header(request, "Content-Type", type);
    web_add_header(request, "Content-Security-Policy", policy);
    web_add_header(request, "X-Content-Type-Options", "nosniff");
    web_add_header(request, "Referrer-Policy", "same-origin");
    web_add_header(request, "Origin-Agent-Cluster", "?1");
    web_add_header(request, "Permissions-Policy",
                   "camera=(), microphone=(), geolocation=(), payment=()");
}

static void send_data(struct vt_http_call *request, int status,
                      const char *type, const void *bytes, size_t len)
{
    web_describe(request, type, WEB_POLICY_INERT);
    web_add_header(request, "Cache-Control", "no-store");
    web_add_header(request, "Cross-Origin-Resource-Policy", "same-origin");
    vt_http_send(request, status, NULL, (struct vt_view){bytes, len}, NULL);
}

void web_reply(struct vt_http_call *request, int status, const char *type,
               struct evbuffer *body)
{
    const size_t len = body == NULL ? 0 : evbuffer_get_length(body);
    const void *bytes = len == 0 ? (const void *)"" : evbuffer_pullup(body, -1);

    send_data(request, bytes == NULL ? WEB_UNAVAILABLE : status, type, bytes,
              bytes == NULL ? 0 : len);
}

void web_reply_text(struct vt_http_call *request, int status, const char *type,
                    const char *text)
{
    send_data(request, status, type, text, strlen(text));
}

void web_reply_json(struct vt_http_call *request, const json_t *value)
{
    char *text = json_dumps(value, JSON_COMPACT | JSON_REAL_PRECISION(15));

    if (text == NULL) {
        web_refuse(request, WEB_UNAVAILABLE, "out of memory");
    } else {
        web_reply_text(request, WEB_OK, WEB_JSON, text);
    }
    free(text);
}

void web_begin_stream(struct vt_http_call *request,
                      void (*on_drained)(void *ctx), void *ctx)
{
    const int unsent_max = KERNEL_UNSENT_MAX;

    /* The kernel would keep megabytes for each browser that does not read. */
    (void)setsockopt(vt_http_client(request)->fd, IPPROTO_TCP,
                     TCP_NOTSENT_LOWAT, &unsent_max, sizeof unsent_max);
    web_describe(request, VT_HTTP_EVENTS_TYPE, WEB_POLICY_INERT);
    web_add_header(request, "Cache-Control", "no-store");
    web_add_header(request, "X-Accel-Buffering", "no");
    if (!vt_http_head(request)->wants_close) { /* else the server adds it */
        web_add_header(request, "Connection", "close");
    }
    (void)vt_http_stream(request, NULL, on_drained, ctx);
}

void web_refuse(struct vt_http_call *request, int status, const char *text)
{
    char body[REFUSAL_SIZE] = "{\"error\":\"";
    size_t len = strlen(body);

    for (; *text != '\0' && len < sizeof body - sizeof "\"}\n"; text++) {
        const int is_plain =
            *text >= ' ' && *text <= '~' && *text != '"' && *text != '\\';

        body[len++] = *(is_plain ? text : "?");
    }
    (void)snprintf(body + len, sizeof body - len, "\"}\n");
    web_reply_text(request, status, WEB_JSON, body);
}

void web_redirect(struct vt_http_call *request, const char *origin,
                  const char *path)
{
    char location[LOCATION_SIZE];

    (void)snprintf(location, sizeof location, "%s%s", origin, path);
    web_add_header(request, "Location", location);
    web_reply(request, HTTP_TEMPORARY_REDIRECT, "text/plain", NULL);
}
