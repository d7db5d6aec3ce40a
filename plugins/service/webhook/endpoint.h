/* SPDX-License-Identifier: Apache-2.0
 *
 * endpoint.h - the receiver: one libcurl handle, which keeps its connection.
 */
#ifndef WEBHOOK_ENDPOINT_H
#define WEBHOOK_ENDPOINT_H

#include "message.h"

#define WEBHOOK_SECRETS 2u /* the current and the previous one */

/* The strings are copied, and may be empty except for the URL. */
struct webhook_endpoint_args {
    const char *url, *ca, *proxy;
    uint64_t timeout_ms;
    struct webhook_secret secrets[WEBHOOK_SECRETS];
    const struct sv_worker *worker; /* a request ends when it stops */
};

struct webhook_outcome {
    long status; /* HTTP; 0 without an answer */
    uint64_t retry_after_ms;
    char error[SV_MESSAGE_SIZE]; /* never quotes the URL's path or password */
};

struct webhook_endpoint;

/* Does not connect. Returns VT_OK, VT_E_INVALID or VT_E_NOMEM. Thread: init. */
vt_status webhook_endpoint_new(const struct webhook_endpoint_args *args,
                               struct webhook_endpoint **out,
                               struct vt_err *err);
/* NULL is fine. Thread: init. */
void webhook_endpoint_free(struct webhook_endpoint *endpoint);
/* Makes one attempt. Returns 1 if the receiver answered with a 2xx status.
 * Thread: the worker's. */
int webhook_endpoint_post(struct webhook_endpoint *endpoint,
                          const struct webhook_message *message,
                          struct webhook_outcome *out);

#endif
