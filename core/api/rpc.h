/* SPDX-License-Identifier: Apache-2.0
 *
 * rpc.h - open requests and calls, and how a handler ends a call.
 * Thread: loop.
 */
#ifndef VT_API_RPC_H
#define VT_API_RPC_H

#include "api/auth.h"
#include "api/codes.h"
#include "base/heap.h"

#define VT_API_ANSWER_MAX 8388608u /* bytes of the answer to a request */
#define VT_API_CALL_MS 10000u      /* for a chain to answer */
#define VT_API_MESSAGE_MAX 512u    /* bytes of an error's message */

/* All open requests of one API. */
struct vt_rpc {
    struct vt_api_node *node;
    struct vt_events *events; /* for the methods events.* */
    struct vt_http *http;     /* NULL while the API does not listen */
    struct event *deadline;   /* of calls */
    struct vt_heap deadlines;
    struct vt_list batches;
    struct vt_list mounts; /* of services, in the order of their start */
    struct vt_auth *auth;
    size_t held_bytes; /* of answers in batches that are not complete */
    uint32_t *metric_calls, metric_errors; /* calls: one for each method */
};

/* Receives the response to a call made inside the node, or NULL if it could not
 * be built. A result that is text already is in `printed` instead. Both are
 * borrowed. */
typedef void (*vt_rpc_receiver)(void *ctx, const struct vt_json *response,
                                struct vt_view printed);

/* A request under way. */
struct vt_batch {
    struct vt_list list; /* of the API */
    struct vt_rpc *rpc;
    struct vt_http_call *http; /* NULL if it has a receiver */
    vt_rpc_receiver receiver;
    void *receiver_ctx;
    const struct vt_mount *mount; /* the service that its URL names, or NULL */
    struct vt_caller caller;
    struct vt_claimant claimant;
    struct vt_list calls; /* open ones */
    uint32_t calls_begun, calls_open;
    int is_array;
    int is_reading; /* more calls may come */
    struct vt_buf out;
};

/* Answers the request when nothing of it is open any more. */
void vt_batch_finish(struct vt_batch *batch);

struct vt_call {
    struct vt_list list; /* of the batch */
    struct vt_batch *batch;
    struct vt_api_node *node;
    struct vt_json *id; /* NULL: a notification */
    struct vt_hop *hop; /* under way for it */
    struct vt_heap_item deadline;
    /* Ends the call when its hop is late. NULL: with a plain error. */
    void (*on_timeout)(struct vt_call *call);
    uint32_t timeout_ms; /* for its hop; a handler may change it */
    /* May be NULL. Tells a handler without a hop that the call has ended. */
    void (*on_end)(void *ctx);
    void *ctx;
    /* Set if the caller has only the right `own`; see own/own.h. */
    struct {
        const struct vt_own_rule *rule;
        char chain[33];
        int is_named;   /* by the rule's parameter */
        int takes_over; /* its key does not rule the account yet */
    } own;
};

/* Sends a job as vt_hop_send does. Its tell ends the call, and runs only while
 * the call is open. If the job cannot be sent, the call fails. */
void vt_call_send(struct vt_call *call, struct vt_api_chain *chain,
                  struct vt_hop *job, size_t size);
/* Fails the calls whose jobs wait for their turn at a chain that has gone. */
void vt_calls_cancel(struct vt_turns *turns);

/* Begin the response with its result open, or without one: then put "result".
 * vt_call_end closes what is open, and frees the call. */
void vt_call_begin_object(struct vt_call *call, struct vt_json_maker *m);
void vt_call_begin_array(struct vt_call *call, struct vt_json_maker *m);
void vt_call_begin(struct vt_call *call, struct vt_json_maker *m);
void vt_call_end(struct vt_call *call, struct vt_json_maker *m);
/* Ends the call with a result that is JSON text already. */
void vt_call_end_printed(struct vt_call *call, struct vt_view result);
/* Ends the call with an error. */
void vt_call_fail(struct vt_call *call, enum vt_rpc_code code, const char *fmt,
                  ...) __attribute__((format(printf, 3, 4)));
/* An error with any code: put "data" if there is some, then vt_call_end. */
void vt_call_begin_error(struct vt_call *call, struct vt_json_maker *m,
                         int32_t code, const char *message);
/* An error with data: put members between, then vt_call_end. */
void vt_call_begin_fail(struct vt_call *call, struct vt_json_maker *m,
                        enum vt_rpc_code code, const char *message);

/* Fails the call for one parameter, or with an empty name for all. */
void vt_call_fail_param(struct vt_call *call, const char *name,
                        const char *allowed, const char *message);
/* Fails the call for a chain that is unknown, hidden or out of service. */
void vt_call_fail_no_chain(struct vt_call *call, const char *name);
/* Returns 1 if the caller has a right on a chain; otherwise fails the call. */
int vt_call_require(struct vt_call *call, uint32_t right, const char *chain);

/* Answers everything that is open. */
void vt_rpc_stop(struct vt_rpc *rpc);
void vt_rpc_on_clock(struct vt_rpc *rpc);

#endif
