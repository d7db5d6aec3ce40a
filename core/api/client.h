/* SPDX-License-Identifier: Apache-2.0
 *
 * client.h - asks a node: blocking JSON-RPC calls and the stream of events.
 *
 * Methods and their results are in methods.yaml. One client by one thread at a
 * time. Proxies of the environment and redirects are
 * not followed: a node is asked directly or not at all.
 */
#ifndef VT_API_CLIENT_H
#define VT_API_CLIENT_H

#include "json/json.h"

#define VT_ENDPOINT_MAX 160u

struct vt_client;

/* The files that authenticate a node and its client to each other. */
enum vt_client_file {
    VT_CLIENT_TOKEN, /* holds the bearer token */
    VT_CLIENT_CA,    /* replaces the system's CAs; a plain client trusts both */
    VT_CLIENT_CERT,  /* this and the next two: not for a plain client */
    VT_CLIENT_KEY,
    VT_CLIENT_KEY_PASSWORD,
    VT_CLIENT_FILES
};

struct vt_client_args {
    const char *endpoint;        /* [http[s]://]host:port, unix:/path */
    uint32_t connect_timeout_ms; /* 0 = 3000 */
    uint32_t total_timeout_ms;   /* of one call; 0 = 10000 */
    size_t answer_max_bytes;     /* 0 = 64 MiB */
    const _Atomic int *stop;     /* plain: not 0 ends a call; may be NULL */
    const char *files[VT_CLIENT_FILES]; /* copied; NULL or "": none */
    const char *token;     /* copied; used without a token file; may be NULL */
    const char *own_nodes; /* copied; archives in this list get the token; may
                              be NULL */
    int is_embedded;       /* errors name no options of the command `vtchain` */
};

/* Connects nothing yet. Returns VT_OK; VT_E_INVALID for an endpoint that is
 * none, an unusable file, or a token that would cross a network without TLS;
 * VT_E_IO without libcurl; VT_E_NOMEM. */
vt_status vt_client_new(const struct vt_client_args *args,
                        struct vt_client **out, struct vt_err *err);
/* The same for a short command. Its first small requests to 127.0.0.1 do not
 * wait for libcurl to be loaded. */
vt_status vt_client_new_lazy(const struct vt_client_args *args,
                             struct vt_client **out, struct vt_err *err);
/* The same without libcurl, for calls and requests: not get and events. The
 * endpoint must be host:port. */
vt_status vt_client_new_plain(const struct vt_client_args *args,
                              struct vt_client **out, struct vt_err *err);
void vt_client_free(struct vt_client *client);
const char *vt_client_endpoint(const struct vt_client *client);

/*
 * One call. params is an object or NULL, borrowed until return. wait_ms is
 * added to the total timeout, for methods that wait on the node. Unless the
 * client is plain, a read of pruned data is repeated at up to four archives
 * that the node names, without the token.
 *
 * Returns VT_OK and *out (vt_json_free it); VT_E_IO when no answer came: err
 * names endpoint, cause and what to do; VT_E_CORRUPT when the answer is no
 * JSON-RPC; VT_E_DENIED when the node says no: err has its words and
 * vt_client_error() all of it; VT_E_NOMEM.
 *
 * If a local node asks for its admin token and this user can read that, a
 * client that is not embedded repeats the call with it, and keeps it.
 */
vt_status vt_client_call(struct vt_client *client, const char *method,
                         const struct vt_json *params, uint32_t wait_ms,
                         struct vt_json **out, struct vt_err *err);
/* For a client that relays the calls of others. */
void vt_client_forgo_admin_token(struct vt_client *client);
/*
 * Up to VT_CLIENT_BATCH_MAX calls of one method in one request. params has
 * count of them, borrowed until return. Returns VT_OK and *out, an array with
 * the node's answers ({id result} or {id error}, ids 0..count-1 in any order;
 * vt_json_free it); else as vt_client_call.
 */
#define VT_CLIENT_BATCH_MAX 64u
vt_status vt_client_batch(struct vt_client *client, const char *method,
                          struct vt_json *const *params, size_t count,
                          struct vt_json **out, struct vt_err *err);
/* The body at a path such as "/metrics", appended to out. Returns VT_OK,
 * VT_E_IO, VT_E_CORRUPT when the answer is not HTTP 200. */
vt_status vt_client_get(struct vt_client *client, const char *path,
                        struct vt_buf *out, struct vt_err *err);
/* One request to a path: a POST of binary data, or without a body a GET. The
 * response's body is appended to out, whatever vt_client_http_status then is.
 * Returns VT_OK; VT_E_IO; VT_E_CORRUPT if out cannot hold it; VT_E_NOMEM. */
vt_status vt_client_request(struct vt_client *client, const char *path,
                            struct vt_view body, struct vt_buf *out,
                            struct vt_err *err);
/* {code message data} of the last call's VT_E_DENIED, NULL otherwise. Borrowed
 * until the next call. */
const struct vt_json *vt_client_error(const struct vt_client *client);

/* The HTTP status of the last call; 0 if there was no response. */
long vt_client_http_status(const struct vt_client *client);
/* How often the last request was sent. libcurl repeats one by itself when a
 * reused connection closes. */
unsigned vt_client_send_count(const struct vt_client *client);
/* The node's time in Unix ms, right after a call: the later of that response's
 * field Date and `final_ms`, the time of the node's last block. */
uint64_t vt_client_time_ms(const struct vt_client *client, uint64_t final_ms);
/* Whether an expiry may count from `node_ms`. A node far ahead of this machine
 * could keep the transaction until the ledger has forgotten its key. Returns
 * VT_OK, or VT_E_DENIED with the cause and the cure in `err`. */
vt_status vt_client_check_time(uint64_t node_ms, struct vt_err *err);
/* Whether the last request failed for a certificate, the node's or ours. Not
 * for a plain client. */
int vt_client_certificate_failed(const struct vt_client *client);

/* One event: its name ("final"), id (height as text), JSON. Non-zero from it
 * ends the stream. */
typedef int (*vt_client_event_fn)(void *ctx, const char *name, const char *id,
                                  const struct vt_json *data);

/*
 * Follow the events of a chain (types such as "final,transaction"; NULL or ""
 * = final and halted). Blocks until fn or *stop (may be NULL; set by any thread
 * or a signal handler) says so: VT_OK; or until the stream breaks: VT_E_IO,
 * VT_E_CORRUPT, VT_E_LIMIT; VT_E_DENIED if the node refuses the client.
 */
vt_status vt_client_events(struct vt_client *client, const char *chain,
                           const char *types, vt_client_event_fn fn, void *ctx,
                           const _Atomic int *stop, struct vt_err *err);

struct vt_client_subscription {
    const char *chain, *types;
    uint64_t from;     /* the first height; 0 for the next block */
    const char *after; /* an event id, which overrides `from`; may be NULL */
    int with_proofs;
    /* If not 0, the stream breaks after this long without a byte, or if it
     * does not begin within the timeout of a call. */
    uint32_t silence_ms;
    /* May be NULL. It gets the `ctx` of the events at each keep-alive comment,
     * and ends the stream by returning non-zero. */
    int (*on_comment)(void *ctx);
};
/* As vt_client_events, with a starting point. */
vt_status vt_client_subscribe(struct vt_client *client,
                              const struct vt_client_subscription *subscription,
                              vt_client_event_fn fn, void *ctx,
                              const _Atomic int *stop, struct vt_err *err);

#endif
