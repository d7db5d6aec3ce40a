/* SPDX-License-Identifier: Apache-2.0
 *
 * carrier.h - the inside of a client: JSON-RPC in client.c, and who carries a
 * request to a node and the answer back. Private to core/api.
 *
 * client_curl.c does so for the command, with all that a person may type;
 * client_plain.c for a process that must stay small, as libcurl and what it
 * brings take 7 MiB. client_lazy.c begins like the second and becomes the
 * first.
 */
#ifndef VT_API_CARRIER_H
#define VT_API_CARRIER_H

#include "api/client.h"
#include "api/endpoint.h"

#define VT_CLIENT_TOKEN_MAX 15000U /* a sign-in carries its signatures */

#define VT_CLIENT_CLOSED "it closed the connection without an answer"
#define VT_CLIENT_LATE "it did not answer in time, the node hangs or is busy"

struct vt_exchange;

struct vt_request {
    const char *path, *type;
    struct vt_view body; /* empty: a GET */
};

struct vt_carrier {
    /* Sends the request; wait_ms on top of the client's timeout. Returns
     * VT_OK with http_status and the body in answer; VT_E_IO, VT_E_CORRUPT,
     * VT_E_NOMEM with words that name the endpoint. */
    vt_status (*post)(struct vt_client *client,
                      const struct vt_request *request, uint32_t wait_ms,
                      struct vt_buf *answer, struct vt_err *err);
    /* Frees the handle; it is not called without one. */
    void (*close)(struct vt_client *client);
    /* Makes a client for an archive. NULL if archives are not followed. */
    vt_status (*open_other)(const struct vt_client_args *args,
                            struct vt_client **out, struct vt_err *err);
};

struct vt_client {
    const struct vt_carrier *carrier;
    void *handle; /* the carrier's */
    struct vt_endpoint where;
    char endpoint[VT_ENDPOINT_MAX], own_nodes[VT_ENDPOINT_MAX];
    uint32_t connect_timeout_ms, total_timeout_ms;
    size_t answer_max;
    const _Atomic int *stop;                 /* may be NULL */
    char *files[VT_CLIENT_FILES];            /* owned; NULL: none */
    char token[VT_CLIENT_TOKEN_MAX + 1];     /* "": none */
    struct vt_buf ca_pem, cert_pem, key_pem; /* those files, converted */
    struct vt_err tls_problem; /* why certificate or key were not converted */
    uint64_t last_id;
    long http_status;
    uint64_t date_ms; /* the last response's field Date; 0 without one */
    unsigned send_count;
    unsigned lazy_count; /* requests that were sent without libcurl */
    int certificate_failed, is_embedded, forgoes_admin_token;
    char detail[256];       /* libcurl's last error message */
    struct vt_json *answer; /* of the last refused call */
};

/* client_credentials.c. Returns VT_OK, or an error that names the file; drop
 * them in both cases. */
vt_status vt_client_load_credentials(struct vt_client *client,
                                     const struct vt_client_args *args,
                                     struct vt_err *err);
void vt_client_drop_credentials(struct vt_client *client);

/* All but the handle. Returns as vt_client_new. */
vt_status vt_client_make(const struct vt_client_args *args,
                         const struct vt_carrier *carrier,
                         struct vt_client **out, struct vt_err *err);
/* client_curl.c. Makes libcurl the client's carrier, if it is not yet. Returns
 * VT_OK, VT_E_IO, VT_E_NOMEM. */
vt_status vt_client_use_curl(struct vt_client *client, struct vt_err *err);
/* client_plain.c. Sends the request, and leaves the outcome in *exchange, whose
 * `answer` the caller has set. Returns as vt_exchange_run. */
vt_status vt_client_exchange(struct vt_client *client,
                             const struct vt_request *request, uint32_t wait_ms,
                             struct vt_exchange *exchange);
/* client_plain.c. Returns VT_OK if the exchange got an answer, or else an error
 * with the cause. An answer that is not HTTP counts as none. */
vt_status vt_client_judge(const struct vt_client *client,
                          const struct vt_exchange *exchange,
                          struct vt_err *err);
/* As vt_client_call, but asks only this node. */
vt_status vt_client_ask(struct vt_client *client, const char *method,
                        const struct vt_json *params, uint32_t wait_ms,
                        struct vt_json **out, struct vt_err *err);
/* client_follow.c. Continues a call that the node has refused. Returns VT_OK
 * and *out, or VT_E_DENIED with the node's error or an archive's. */
vt_status vt_client_follow(struct vt_client *client, const char *method,
                           const struct vt_json *params, struct vt_json **out,
                           struct vt_err *err);
/* Nobody answered, and why. Returns VT_E_IO. */
vt_status vt_client_unreachable(const struct vt_client *client,
                                const char *cause, struct vt_err *err);
/* The answer is not HTTP. Returns VT_E_CORRUPT. */
vt_status vt_client_not_http(const struct vt_client *client,
                             struct vt_err *err);
/* What came is longer than answer_max, or found no memory. Returns it. */
vt_status vt_client_overlong(const struct vt_client *client,
                             const struct vt_buf *answer, struct vt_err *err);

#endif
