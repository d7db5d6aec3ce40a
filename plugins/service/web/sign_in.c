/* SPDX-License-Identifier: Apache-2.0
 *
 * sign_in.c - see sign_in.h.
 */
#include "sign_in.h"

#include "pages.h"
#include "proxy.h"

#include <jansson.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define POLICY_SIZE 1024u
#define ORIGIN_MAX 400u

struct visit {
    struct vt_http_call *request;
    const char *folder;
};

/* Returns 0 unless the URL begins with an origin that is safe in a header. */
static size_t origin_length(const char *url)
{
    const size_t start = strncmp(url, "https://", 8) == 0  ? 8
                         : strncmp(url, "http://", 7) == 0 ? 7
                                                           : 0;
    const size_t end =
        start + strspn(url + start, "abcdefghijklmnopqrstuvwxyz0123456789"
                                    "ABCDEFGHIJKLMNOPQRSTUVWXYZ.-:[]");
    const int is_whole = url[end] == '\0' || url[end] == '/';

    return start > 0 && end > start && end <= ORIGIN_MAX && is_whole ? end : 0;
}

static void send_page(const struct visit *visit, const json_t *access)
{
    const char *given = json_string_value(
        json_object_get(json_object_get(access, "oidc"), "issuer"));
    const char *issuer = given == NULL ? "" : given;
    char policy[POLICY_SIZE];

    (void)snprintf(policy, sizeof policy, "%s %.*s", WEB_POLICY_PAGE,
                   (int)origin_length(issuer), issuer);
    web_pages_serve_with(visit->request, visit->folder, WEB_SIGN_IN_PATH,
                         policy);
}

static void on_access(void *ctx, const struct web_answer *answer)
{
    struct visit *visit = ctx;

    if (answer->status == WEB_OK) {
        json_t *reply =
            json_loadb((const char *)evbuffer_pullup(answer->body, -1),
                       evbuffer_get_length(answer->body), 0, NULL);

        send_page(visit, json_object_get(reply, "result"));
        json_decref(reply);
    } else {
        web_proxy_relay(visit->request, answer);
    }
    free(visit);
}

void web_sign_in_serve(struct web_upstream *upstream, const char *folder,
                       struct vt_http_call *request)
{
    static const char call[] =
        "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"access.get\"}";
    struct visit *visit = malloc(sizeof *visit);
    const struct web_fetch_args args = {.browser = request,
                                        .target = "/rpc",
                                        .body = call,
                                        .body_type = WEB_JSON,
                                        .body_len = sizeof call - 1,
                                        .on_end = on_access,
                                        .ctx = visit};

    if (visit != NULL) {
        *visit = (struct visit){request, folder};
    }
    if (visit == NULL || web_fetch_start(upstream, &args) == NULL) {
        free(visit);
        web_refuse(request, WEB_UNAVAILABLE, "the service is busy; try again");
    }
}
