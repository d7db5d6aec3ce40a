/* SPDX-License-Identifier: Apache-2.0
 *
 * client_lazy.c - a client that loads libcurl only when it pays. Most commands
 * send a few small requests to a node on their own machine, which takes less
 * time than loading the library.
 */
#include "api/carrier.h"

#include "api/exchange.h"

#include <string.h>

/* Each of these requests opens a connection. Further ones go through libcurl,
 * which keeps it. */
#define REQUESTS_MAX 16u
/* A request of this size is written at once, so an early refusal can neither
 * get lost nor raise SIGPIPE. */
#define BODY_MAX 8192u
#define LOOPBACK "http://127.0.0.1:"

static int is_simple(const struct vt_client *c,
                     const struct vt_request *request)
{
    return c->lazy_count < REQUESTS_MAX && request->body.len <= BODY_MAX &&
           strncmp(c->where.url, LOOPBACK, strlen(LOOPBACK)) == 0;
}

static vt_status post(struct vt_client *c, const struct vt_request *request,
                      uint32_t wait_ms, struct vt_buf *answer,
                      struct vt_err *err)
{
    struct vt_exchange x = {.answer = answer};
    vt_status status;

    /* If connecting fails at once, libcurl tries again and finds the cause. */
    if (is_simple(c, request) &&
        vt_client_exchange(c, request, wait_ms, &x) == VT_OK &&
        (x.was_sent || x.is_late)) {
        c->lazy_count++;
        return x.is_malformed ? vt_client_not_http(c, err)
                              : vt_client_judge(c, &x, err);
    }
    status = vt_client_use_curl(c, err);
    return status == VT_OK ? c->carrier->post(c, request, wait_ms, answer, err)
                           : status;
}

static const struct vt_carrier lazy_carrier = {post, NULL, vt_client_new};

vt_status vt_client_new_lazy(const struct vt_client_args *args,
                             struct vt_client **out, struct vt_err *err)
{
    return vt_client_make(args, &lazy_carrier, out, err);
}
