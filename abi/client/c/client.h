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

struct sdk_node {
    struct vt_client_args args;
    struct vt_client *idle[SDK_IDLE_MAX];
    size_t idle_count;
    uint64_t height, healthy_until_ms;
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

typedef void sdk_task(struct sdk_connection *connection, void *context,
                      vtc_error *error);
/* Runs the task on one healthy node after another while they are unavailable. A
 * node that refuses access is not asked again. What one node does not find, the
 * others are asked for once. A timeout of 0 is that of the client. */
void sdk_run(vtc_client *client, uint32_t timeout_ms, sdk_task *task,
             void *context, vtc_error *error);
/* As sdk_run, but it turns to unhealthy nodes after the first round. */
void sdk_run_leniently(vtc_client *client, sdk_task *task, void *context,
                       vtc_error *error);
/* As sdk_run, for a task that submits transactions. */
void sdk_run_submission(vtc_client *client, uint32_t timeout_ms, sdk_task *task,
                        void *context, vtc_error *error);
/* Makes the next run start with another node. */
void sdk_leave(vtc_client *client, struct sdk_node *node);
int sdk_takes_chain(const char *method);
uint64_t sdk_now_ms(void);
void sdk_sleep(uint32_t ms);
/* As vtc_rpc. */
struct vt_json *sdk_rpc(vtc_client *client, const char *method,
                        const struct vt_json *params, vtc_error *error);
/* Calls one node once. */
struct vt_json *sdk_call(struct sdk_connection *connection, const char *method,
                         vtc_error *error, const char *format, ...)
    VTC_FORMAT(4);
/* Classifies a failed request of the core's HTTP client. */
void sdk_fail_request(const struct sdk_connection *connection, vt_status status,
                      const struct vt_err *why, vtc_error *error);

/* ---- health.c ------------------------------------------------------------ */

/* Operators need these methods most when no node is healthy. */
int sdk_is_diagnostic(const char *method);
/* Tells the program that no node is healthy, and returns its answer. */
int sdk_report_outage(const vtc_client *client, const vtc_error *outage);
/* Returns whether the node is healthy, and otherwise sets the error. A client's
 * only node passes with a report, but a read still needs the client's writes.
 */
int sdk_check_health(struct sdk_connection *connection, int is_submission,
                     vtc_error *error);
void sdk_forget_health(vtc_client *client, struct sdk_node *node);
/* Notes that the node has reported a transaction as final in this block. */
void sdk_record_write(struct sdk_connection *connection, uint64_t height);

/* ---- client.c ------------------------------------------------------------ */

/* Finds an asset's id, and an amount in its smallest units. */
int sdk_units(vtc_client *client, const char *amount, const char *asset,
              struct vt_hash *id, struct vt_amount *units, vtc_error *error);

/* ---- nonces.c ------------------------------------------------------------ */

/* One sender's use of an account, from its turn until its outcome. */
struct sdk_nonce {
    struct sdk_account *account;
    struct sdk_nonce *next;
    uint64_t number;
};

/* Waits until no other thread is submitting for this account, so that a
 * rejection leaves no gap that would block later transactions. */
int sdk_nonce_begin_turn(vtc_client *client, const struct vt_address *sender,
                         struct sdk_nonce *nonce, vtc_error *error);
void sdk_nonce_end_turn(struct sdk_nonce *nonce);
/* Reserves the lowest free nonce, given the next one according to a node. */
void sdk_nonce_reserve(vtc_client *client, struct sdk_nonce *nonce,
                       uint64_t reported);
/* Does nothing if none was reserved. */
void sdk_nonce_release(vtc_client *client, struct sdk_nonce *nonce,
                       int is_final);
void sdk_account_free(struct sdk_account *account);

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

#endif
