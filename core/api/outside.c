/* SPDX-License-Identifier: Apache-2.0
 *
 * outside.c - see outside.h.
 */
#include "api/outside.h"

#include "api/exchange.h"
#include "base/items.h"
#include "base/status.h"
#include "identity/basic_auth.h"
#include "plugin/host.h"

#include <event2/http.h>

#include <stdio.h>
#include <string.h>
#include <strings.h>

#define DEFAULT_LIMIT_MS 30000u
#define HOST_MAX 260u
#define PATH_MAX_BYTES 2048u

/* A URL in its parts. */
struct target {
    char host[HOST_MAX], name[HOST_MAX + 8], path[PATH_MAX_BYTES];
    char authorization[VT_BASIC_AUTH_TEXT];
    uint16_t port;
    int is_tls;
};

static int split(const struct evhttp_uri *uri, struct target *out)
{
    const char *scheme = evhttp_uri_get_scheme(uri);
    const char *host = evhttp_uri_get_host(uri);
    const char *path = evhttp_uri_get_path(uri);
    const char *query = evhttp_uri_get_query(uri);
    const int port = evhttp_uri_get_port(uri);

    out->is_tls = scheme != NULL && strcasecmp(scheme, "https") == 0;
    if (scheme == NULL || host == NULL || host[0] == '\0' ||
        strlen(host) >= HOST_MAX ||
        !vt_basic_auth(evhttp_uri_get_userinfo(uri), out->authorization) ||
        (!out->is_tls && strcasecmp(scheme, "http") != 0)) {
        return 0;
    }
    out->port = (uint16_t)(port > 0 ? port : out->is_tls ? 443 : 80);
    if (host[0] == '[') { /* an IPv6 address */
        (void)snprintf(out->host, sizeof out->host, "%.*s",
                       (int)strlen(host) - 2, host + 1);
    } else {
        (void)snprintf(out->host, sizeof out->host, "%s", host);
    }
    (void)snprintf(out->name, sizeof out->name, "%s", host);
    if (port > 0 && port != (out->is_tls ? 443 : 80)) {
        (void)snprintf(out->name, sizeof out->name, "%s:%d", host, port);
    }
    return snprintf(out->path, sizeof out->path, "%s%s%s",
                    path == NULL || path[0] == '\0' ? "/" : path,
                    query == NULL ? "" : "?",
                    query == NULL ? "" : query) < (int)sizeof out->path;
}

static vt_status find_target(const char *url, struct target *out,
                             struct vt_err *err)
{
    struct evhttp_uri *uri = evhttp_uri_parse(url);
    const int good = uri != NULL && split(uri, out);

    if (uri != NULL) {
        evhttp_uri_free(uri);
    }
    return good ? VT_OK
                : vt_err_set(err, VT_E_INVALID,
                             "'%.120s' is not an http:// or https:// address",
                             vt_url_after_userinfo(url));
}

static int is_named(const char *list, const char *name)
{
    const char *item;
    size_t len;

    while ((len = vt_item_next(&list, &item)) > 0) {
        if (len == strlen(name) && strncasecmp(item, name, len) == 0) {
            return 1;
        }
    }
    return 0;
}

static vt_status judge(const struct vt_exchange *x, struct vt_err *err)
{
    if (x->is_overlong || x->answer->failed != VT_OK) {
        return vt_err_set(err, VT_E_LIMIT, "%s: its response is too long",
                          x->name);
    }
    if (x->status > 0) {
        return VT_OK;
    }
    return vt_err_set(err, VT_E_IO, "%s: %s%s", x->name,
                      x->trouble[0] != '\0' ? "its certificate is not trusted: "
                      : x->is_over
                          ? "no connection, or it was closed without an answer"
                          : "it did not answer in time",
                      x->trouble);
}

vt_status vt_outside_ask(void *ctx, const struct vt_net_request *request,
                         uint32_t *http_status, struct vt_sink *answer,
                         struct vt_err *err)
{
    return vt_outside_ask_with(ctx, NULL, request, http_status, answer, err);
}

vt_status vt_outside_ask_with(const struct vt_outside *outside,
                              const char *const *fields,
                              const struct vt_net_request *request,
                              uint32_t *http_status, struct vt_sink *answer,
                              struct vt_err *err)
{
    struct vt_buf body = VT_BUF_INIT(request->answer_max < VT_NET_ANSWER_MAX
                                         ? request->answer_max
                                         : VT_NET_ANSWER_MAX);
    struct target to;
    struct vt_exchange x = {.host = to.host,
                            .name = to.name,
                            .path = to.path,
                            .authorization = to.authorization,
                            .fields = fields,
                            .type = request->type,
                            .body = request->body,
                            .limit_ms = outside->limit_ms != 0
                                            ? outside->limit_ms
                                            : DEFAULT_LIMIT_MS,
                            .stop = outside->stop,
                            .ca_file = outside->ca_file,
                            .answer = &body};
    vt_status status = find_target(request->url, &to, err);

    if (status != VT_OK) {
        return status;
    }
    if (outside->hosts != NULL && !is_named(outside->hosts, to.name)) {
        return vt_err_set(
            err, VT_E_DENIED,
            "%s is not among the allowed hosts; add it to `hosts`", to.name);
    }
    x.port = to.port;
    x.is_tls = to.is_tls;
    status = vt_exchange_run(&x);
    status =
        status == VT_OK
            ? judge(&x, err)
            : vt_err_set(err, status, "no memory for a request to %s", to.name);
    if (status == VT_OK) {
        *http_status = (uint32_t)x.status;
        status = answer->write(answer, body.data, body.len);
    }
    vt_buf_fini(&body);
    return status;
}

vt_status vt_outside_ask_hosts(const char *hosts,
                               const struct vt_net_request *request,
                               uint32_t *http_status, struct vt_sink *answer,
                               struct vt_err *err)
{
    static const _Atomic int never = 0;
    struct vt_outside outside = {.hosts = hosts, .stop = &never};

    return vt_outside_ask(&outside, request, http_status, answer, err);
}
