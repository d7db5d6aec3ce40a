/* SPDX-License-Identifier: Apache-2.0
 *
 * routes.c - see routes.h.
 */
#include "routes.h"

#include "faucet.h"
#include "pages.h"
#include "proxy.h"
#include "sign_in.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

#define SDK_PATH "/sdk/client.js"

static const struct {
    const char *path;
    enum web_site site;
} pages[] = {{"/explorer/", WEB_MAIN},
             {"/wallet/", WEB_WALLET},
             {WEB_SIGN_IN_PATH, WEB_MAIN},
             {"/checkout/", WEB_MAIN},
             {"/enrol/", WEB_MAIN},
             {"/apps/", WEB_MAIN}}; /* The first are the sites' home pages. */

static int starts_with(const char *text, const char *prefix)
{
    return strncmp(text, prefix, strlen(prefix)) == 0;
}

static void serve_page(const struct web_routes *routes, enum web_site site,
                       struct vt_http_call *request, const char *path)
{
    if (strcmp(path, "/") == 0) {
        web_redirect(request, routes->origins[site], pages[site].path);
        return;
    }
    if (site == WEB_MAIN && strcmp(path, WEB_SIGN_IN_PATH) == 0) {
        web_sign_in_serve(routes->upstream, routes->pages, request);
        return;
    }
    if (site == WEB_MAIN && strcmp(path, SDK_PATH) == 0) {
        /* Any site may import it: it is public, and the same for everybody. */
        web_add_header(request, "Access-Control-Allow-Origin", "*");
        web_pages_serve(request, routes->pages, path);
        return;
    }
    for (size_t i = 0; i < sizeof pages / sizeof *pages; i++) {
        const size_t len = strlen(pages[i].path) - 1;

        if (pages[i].site == site && starts_with(path, pages[i].path)) {
            web_pages_serve(request, routes->pages, path);
            return;
        }
        if (strncmp(path, pages[i].path, len) == 0 &&
            (path[len] == '\0' || strcmp(path + len, "/") == 0)) {
            web_redirect(request, routes->origins[pages[i].site],
                         pages[i].path);
            return;
        }
    }
    web_refuse(request, WEB_NOT_FOUND, "there is no such page");
}

static void serve_config(const struct web_routes *routes,
                         struct vt_http_call *request)
{
    json_t *config =
        json_pack("{s:s, s:s, s:o*, s:o*}", "origin", routes->origins[WEB_MAIN],
                  "wallet_origin", routes->origins[WEB_WALLET], "faucet",
                  routes->faucet[0] == '\0' ? NULL : json_true(), "enrolment",
                  routes->enrolment == NULL ? NULL : json_true());

    web_reply_json(request,
                   json_object_update(config, routes->branding.members) == 0
                       ? config
                       : NULL);
    json_decref(config);
}

/* Other sites and sandboxed applications must not reach the node through the
 * user's browser. Programs send neither header. */
static int is_own_page(const char *origin, struct vt_http_call *request)
{
    char values[2][WEB_HEADER_SIZE];
    const char *sender = web_header(request, "Origin", values[0]);
    const char *relation = web_header(request, "Sec-Fetch-Site", values[1]);

    return (sender == NULL || strcmp(sender, origin) == 0) &&
           (relation == NULL || strcmp(relation, "same-origin") == 0 ||
            strcmp(relation, "none") == 0);
}

static void serve(const struct web_routes *routes, enum web_site site,
                  struct vt_http_call *request, const char *target,
                  const char *path)
{
    const enum vt_http_method method = vt_http_method(request);
    const int is_call = strcmp(path, "/rpc") == 0;
    const int is_stream = strcmp(path, "/events") == 0;
    const int is_query = starts_with(path, WEB_INDEX_PREFIX);
    const int is_file = starts_with(path, "/files/");
    const int is_faucet = site == WEB_WALLET && routes->faucet[0] != '\0' &&
                          starts_with(path, WEB_FAUCET_PREFIX);
    const int is_enrolment =
        site == WEB_MAIN && starts_with(path, WEB_ENROLMENT_PREFIX);
    const int needs_post = is_call || is_faucet || is_enrolment;

    if (method != VT_HTTP_GET && method != VT_HTTP_HEAD &&
        method != VT_HTTP_POST) {
        web_refuse(request, WEB_NOT_IMPLEMENTED,
                   "only GET, HEAD and POST are served");
    } else if ((!is_file && needs_post != (method == VT_HTTP_POST)) ||
               (is_stream && method != VT_HTTP_GET)) {
        web_add_header(request, "Allow", needs_post ? "POST" : "GET");
        web_refuse(request, WEB_BAD_METHOD,
                   "use POST for /rpc, /enrolment and uploads, and else GET");
    } else if (strcmp(path, "/config.json") == 0) {
        serve_config(routes, request);
    } else if (strcmp(path, WEB_LOGO_PATH) == 0) {
        web_branding_serve_logo(&routes->branding, request);
    } else if (!needs_post && !is_stream && !is_query && !is_file) {
        serve_page(routes, site, request, path);
    } else if (!is_own_page(routes->origins[site], request)) {
        web_refuse(request, WEB_FORBIDDEN,
                   "requests from other sites are refused");
    } else if (is_call) {
        web_proxy_call(routes->upstream, request);
    } else if (is_stream) {
        web_viewers_serve(routes->viewers, request);
    } else if (is_faucet) {
        web_faucet_ask(request, routes->faucet,
                       path + strlen(WEB_FAUCET_PREFIX));
    } else if (is_enrolment) {
        web_enrolment_serve(routes->enrolment, request,
                            path + strlen(WEB_ENROLMENT_PREFIX));
    } else if (is_query) {
        web_index_serve(routes->index, request,
                        target + strlen(WEB_INDEX_PREFIX));
    } else {
        web_proxy_file(routes->upstream, request, target);
    }
}

int web_is_for(const struct web_routes *routes, enum web_site site,
               const struct vt_http_call *request)
{
    char host[WEB_HEADER_SIZE];

    (void)web_header(request, "Host", host);
    return strcasecmp(host, strstr(routes->origins[site], "://") + 3) == 0;
}

void web_route(const struct web_routes *routes, enum web_site site,
               struct vt_http_call *request)
{
    const char *origin = routes->origins[site];
    char host[WEB_HEADER_SIZE];
    char target[VT_HEAD_LINE_MAX];
    char path[VT_HEAD_LINE_MAX];

    (void)web_header(request, "Host", host);
    (void)web_target(request, target);
    if (web_is_for(routes, site, request)) {
        (void)snprintf(path, sizeof path, "%.*s", (int)strcspn(target, "?"),
                       target);
        serve(routes, site, request, target, path);
    } else if (starts_with(host, "localhost:") &&
               starts_with(origin, "http://")) {
        /* Under a second name the wallet would have a second, empty storage. */
        web_redirect(request, origin, target);
    } else {
        /* Any other name may be a DNS rebinding attack. */
        web_refuse(request, WEB_FORBIDDEN,
                   "this service does not answer to that Host; behind a proxy, "
                   "set the options origin and wallet_origin");
    }
}
