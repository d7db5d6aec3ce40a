/* SPDX-License-Identifier: Apache-2.0
 *
 * client.h - the inside of a client and of a transaction.
 */
#ifndef VT_ABI_CLIENT_C_CLIENT_H
#define VT_ABI_CLIENT_C_CLIENT_H

#include "api/client.h"
#include "base/map.h"
#include "internal.h"

#include <pthread.h>

#define SDK_NODES_MAX 32u
#define SDK_IDLE_MAX 8u /* connections that are kept open to one node */
#define SDK_ASSETS_MAX 32u

struct sdk_verdict {
    uint64_t height, until_ms;
};

struct sdk_node {
    struct vt_client_args args;
    struct vt_client *idle[SDK_IDLE_MAX];
    size_t idle_count;
    struct sdk_verdict verdict;
};

struct sdk_asset {
    vtc_text name;
    struct vt_hash id;
    uint64_t decimals;
};

struct vtc_client {
    struct vt_secret *strings; /* copies of the options, tokens among them */
    const char *chain;
    uint32_t timeout_ms;
    int allows_stale;
    int (*on_outage)(void *context, const vtc_error *error);
    void *outage_context;
    size_t node_count;
    _Atomic size_t current; /* the node to ask first */

    /* It guards what follows, and is never held during a request. */
    pthread_mutex_t lock;
    struct sdk_node nodes[SDK_NODES_MAX];
    uint64_t written; /* the last block with a transaction of this client */
    struct vt_hash chain_id;
    int has_chain_id;
    struct vt_map *accounts; /* from addresses to nonces */
    struct sdk_asset assets[SDK_ASSETS_MAX];
    size_t assets_seen;
};

struct vtc_tx {
    vtc_client *client;
    /* The actions, encoded as in a compound transaction. */
    struct vt_buf actions;
    uint32_t count;
    int is_incomplete;
    /* Once it is signed: */
    vtc_text id;
    struct vt_buf raw; /* hexadecimal, with its NUL */
    int may_be_held;   /* whether some node may have it */
    struct vt_json *outcome;
};

/* ---- transport.c --------------------------------------------------------- */

/* A connection that one task has to itself. */
struct sdk_connection {
    vtc_client *client;
    struct sdk_node *node;
    struct vt_client *http;
};

/* What a node is needed for. */
enum sdk_use {
    SDK_HEALTHY,
    /* The task is right on a node in any state, as a submission is, so it gets
     * the others if no node is healthy. */
    SDK_ANY
};

typedef void sdk_task(struct sdk_connection *connection, void *context,
                      vtc_error *error);
/* Runs the task on one healthy node after another while they are unavailable. A
 * node that refuses access is not asked again. What one node does not find, the
 * others are asked for once. A timeout of 0 is that of the client. */
void sdk_run(vtc_client *client, enum sdk_use use, uint32_t timeout_ms,
             sdk_task *task, void *context, vtc_error *error);
/* Makes the next run start with another node. */
void sdk_leave(vtc_client *client, struct sdk_node *node);
int sdk_takes_chain(const char *method);
uint64_t sdk_now_ms(void);
void sdk_sleep(uint32_t ms);
/* As vtc_rpc. */
struct vt_json *sdk_rpc(vtc_client *client, const char *method,
                        const struct vt_json *params, vtc_error *error);
/* These two call one node once. */
struct vt_json *sdk_call_with(struct sdk_connection *connection,
                              const char *method, const struct vt_json *params,
                              vtc_error *error);
struct vt_json *sdk_call(struct sdk_connection *connection, const char *method,
                         vtc_error *error, const char *format, ...)
    VTC_FORMAT(4);
/* Classifies a failed request of the core's HTTP client. */
void sdk_fail_request(const struct sdk_connection *connection, vt_status status,
                      const struct vt_err *why, vtc_error *error);

/* ---- health.c ------------------------------------------------------------ */

enum sdk_use sdk_use_of(const char *method);
/* Returns why a node with this chain.status is not healthy, or NULL. */
const char *sdk_fault_of(const struct vt_json *status);
/* Tells the program that no node is healthy, and returns its answer. */
int sdk_report_outage(const vtc_client *client, const vtc_error *outage);
/* Sets the error unless the node is healthy. */
void sdk_check_health(struct sdk_connection *connection, vtc_error *error);
void sdk_forget_health(vtc_client *client, struct sdk_node *node);
/* Notes that the node has reported a transaction as final in this block. */
void sdk_record_write(struct sdk_connection *connection, uint64_t height);

/* ---- client.c ------------------------------------------------------------ */

/* Turns NULL and ISSUER/SYMBOL into ids; a node knows only native symbols. */
vtc_text sdk_asset_name(const char *asset, vtc_error *error);
/* Finds an asset's id, and an amount in its smallest units. */
int sdk_units(vtc_client *client, const char *amount, const char *asset,
              struct vt_hash *id, struct vt_amount *units, vtc_error *error);

/* ---- nonces.c ------------------------------------------------------------ */

/* One sender's use of an account, from its turn until its outcome. */
struct sdk_nonce {
    struct sdk_account *account;
    struct sdk_nonce *next;   /* among those in flight */
    struct sdk_nonce *behind; /* in the queue for the turn */
    pthread_cond_t is_first;
    uint64_t number;
};

/* Waits until no other thread is submitting for this account, so that a
 * rejection leaves no gap that would block later transactions. It fails with
 * VTC_UNAVAILABLE once it has waited `timeout_ms` without any turn ending with
 * `is_taken`, which means that a node has taken the transaction. */
int sdk_nonce_begin_turn(vtc_client *client, const struct vt_address *sender,
                         uint32_t timeout_ms, struct sdk_nonce *nonce,
                         vtc_error *error);
void sdk_nonce_end_turn(vtc_client *client, struct sdk_nonce *nonce,
                        int is_taken);
/* Reserves the lowest free nonce, given the next one according to a node. */
void sdk_nonce_reserve(vtc_client *client, struct sdk_nonce *nonce,
                       uint64_t reported);
/* Does nothing if none was reserved. */
void sdk_nonce_release(vtc_client *client, struct sdk_nonce *nonce,
                       int is_final);
void sdk_account_free(struct sdk_account *account);

/* ---- draft.c ------------------------------------------------------------- */

/* A transaction that still lacks its signature. */
struct sdk_draft {
    vtc_tx *tx;
    const vtc_key *key;
    const vtc_send_options *options;
    int is_proposal;
    int needs_nonce;
    int is_repeat; /* The request id is known to be used. */
    struct vt_tx envelope;
    struct vt_buf payload, hex;
    uint64_t gas_decimals;
};

/* Checks the options, and settles the payload, the gas limit and the fee. Call
 * sdk_draft_end afterwards, also after an error. */
void sdk_draft_begin(struct sdk_draft *draft, vtc_error *error);
/* Fills in the rest for one attempt, and returns whether it has. The nonce is
 * the next one according to a node. */
int sdk_draft_complete(struct sdk_draft *draft, vtc_error *error);
void sdk_draft_end(struct sdk_draft *draft);

/* ---- actions.c and delivery.c -------------------------------------------- */

/* Appends a decoded payload. After any error, also an earlier one, it marks the
 * transaction as incomplete instead. */
void sdk_add_action(vtc_tx *tx, uint16_t kind, const void *payload,
                    vtc_error *error);
/* Turns an error into the unknown outcome of this transaction. */
void sdk_fail_unknown(const vtc_tx *tx, vtc_error *error);
/* Submits a signed transaction, and returns the answer at this stage. */
struct vt_json *sdk_deliver(vtc_tx *tx, const char *stage, uint32_t timeout_ms,
                            vtc_error *error);

/* Appends ["method", argument...] in canonical form. It may ask a node. */
void sdk_put_input(vtc_client *client, const struct vt_json *interface,
                   const char *method, const struct vt_json *args,
                   struct vt_buf *out, vtc_error *error);

#endif
