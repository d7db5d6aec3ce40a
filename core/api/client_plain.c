/* SPDX-License-Identifier: Apache-2.0
 *
 * client_plain.c - requests to a node from a process that must stay small.
 */
#include "api/carrier.h"

#include "api/exchange.h"
#include "base/status.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define TARGET_MAX 2048u /* the longest request line that a node takes */

/* "host:port"; an IPv6 address stands in brackets. */
static int split(const char *from, char host[VT_ENDPOINT_MAX], uint16_t *port)
{
    const char *colon = strrchr(from, ':');
    size_t len;

    if (colon == NULL) {
        return 0;
    }
    len = (size_t)(colon - from);
    if (from[0] == '[') {
        from++;
        len -= 2;
    }
    (void)snprintf(host, VT_ENDPOINT_MAX, "%.*s", (int)len, from);
    *port = (uint16_t)strtoul(colon + 1, NULL, 10);
    return 1;
}

vt_status vt_client_judge(const struct vt_client *c,
                          const struct vt_exchange *x, struct vt_err *err)
{
    if (x->answer->failed != VT_OK) {
        return vt_client_overlong(c, x->answer, err);
    }
    if (x->status > 0) {
        return VT_OK;
    }
    if (x->trouble[0] != '\0') {
        return vt_err_set(
            err, VT_E_IO,
            "the certificate of %s is refused: %s; see [network] ca",
            c->endpoint, x->trouble);
    }
    if (!x->is_over || x->is_late) {
        return vt_client_unreachable(c, VT_CLIENT_LATE, err);
    }
    return vt_client_unreachable(
        c, x->was_sent ? VT_CLIENT_CLOSED : "no connection", err);
}

vt_status vt_client_exchange(struct vt_client *c,
                             const struct vt_request *request, uint32_t wait_ms,
                             struct vt_exchange *x)
{
    const char *authority = strchr(c->where.url, '/') + 2;
    const size_t authority_len = strcspn(authority, "/");
    char name[sizeof c->where.url];
    char host[VT_ENDPOINT_MAX];
    char target[TARGET_MAX];
    vt_status status;

    *x = (struct vt_exchange){.host = host,
                              .name = name,
                              .is_tls = c->where.is_tls,
                              .ca_file = c->files[VT_CLIENT_CA],
                              .token = c->token,
                              .path = target,
                              .type = request->type,
                              .body = request->body,
                              .limit_ms =
                                  (uint64_t)c->total_timeout_ms + wait_ms,
                              .connect_ms = c->connect_timeout_ms,
                              .stop = c->stop,
                              .answer = x->answer};
    (void)snprintf(name, sizeof name, "%.*s", (int)authority_len, authority);
    (void)snprintf(target, sizeof target, "%s%s", authority + authority_len,
                   request->path);
    status = split(name, host, &x->port) ? vt_exchange_run(x) : VT_E_NOMEM;
    x->host = x->name = x->path = NULL;
    c->http_status = x->status;
    c->date_ms = x->date_ms;
    c->send_count = (unsigned)x->was_sent;
    if (x->is_overlong && x->answer->failed == VT_OK) {
        x->answer->failed = VT_E_LIMIT;
    }
    return status;
}

static vt_status post(struct vt_client *c, const struct vt_request *request,
                      uint32_t wait_ms, struct vt_buf *answer,
                      struct vt_err *err)
{
    struct vt_exchange x = {.answer = answer};

    return vt_client_exchange(c, request, wait_ms, &x) == VT_OK
               ? vt_client_judge(c, &x, err)
               : vt_err_set(err, VT_E_NOMEM, "no memory for a connection");
}

static const struct vt_carrier plain_carrier = {post, NULL, NULL};

vt_status vt_client_new_plain(const struct vt_client_args *args,
                              struct vt_client **out, struct vt_err *err)
{
    struct vt_client *c = NULL;
    vt_status status = vt_client_make(args, &plain_carrier, &c, err);

    if (status == VT_OK && c->where.socket[0] != '\0') {
        vt_client_free(c);
        return vt_err_set(err, VT_E_INVALID,
                          "node '%.60s': give host:port, a socket's path is "
                          "for commands",
                          args->endpoint);
    }
    if (status == VT_OK) {
        *out = c;
    }
    return status;
}
