/* SPDX-License-Identifier: Apache-2.0
 *
 * reply.c - see reply.h.
 */
#include "reply.h"

#include <stdio.h>

#define HTTP_TEMPORARY_REDIRECT 307
#define LOCATION_SIZE 4096

const char *web_header(struct evhttp_request *request, const char *name)
{
    return evhttp_find_header(evhttp_request_get_input_headers(request), name);
}

void web_add_header(struct evhttp_request *request, const char *name,
                    const char *value)
{
    if (value != NULL) {
        (void)evhttp_add_header(evhttp_request_get_output_headers(request),
                                name, value);
    }
}

/* There is no Cross-Origin-Opener-Policy, because it would cut a page off from
 * the wallet's window. */
void web_describe(struct evhttp_request *request, const char *type,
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

void web_reply(struct evhttp_request *request, int status, const char *type,
               struct evbuffer *body)
{
    web_describe(request, type, WEB_POLICY_INERT);
    web_add_header(request, "Cache-Control", "no-store");
    web_add_header(request, "Cross-Origin-Resource-Policy", "same-origin");
    if (evhttp_request_get_command(request) == EVHTTP_REQ_HEAD) {
        /* evhttp would send the body. */
        (void)evbuffer_drain(evhttp_request_get_output_buffer(request),
                             (size_t)-1);
        body = NULL;
    }
    evhttp_send_reply(request, status, NULL, body);
}

void web_refuse(struct evhttp_request *request, int status, const char *text)
{
    struct evbuffer *body = evhttp_request_get_output_buffer(request);

    (void)evbuffer_add_printf(body, "{\"error\":\"");
    for (; *text != '\0'; text++) {
        const int is_plain =
            *text >= ' ' && *text <= '~' && *text != '"' && *text != '\\';

        (void)evbuffer_add(body, is_plain ? text : "?", 1);
    }
    (void)evbuffer_add_printf(body, "\"}\n");
    web_reply(request, status, WEB_JSON, NULL);
}

void web_redirect(struct evhttp_request *request, const char *origin,
                  const char *path)
{
    char location[LOCATION_SIZE];

    (void)snprintf(location, sizeof location, "%s%s", origin, path);
    web_add_header(request, "Location", location);
    web_reply(request, HTTP_TEMPORARY_REDIRECT, "text/plain", NULL);
}
