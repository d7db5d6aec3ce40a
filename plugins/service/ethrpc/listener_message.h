/* SPDX-License-Identifier: Apache-2.0
 *
 * listener_message.h - a client's JSON-RPC message on its way to the node.
 *
 * The node's URL also has the node's own methods, so the port sorts the calls
 * and sends only what it has parsed itself. Thread: the listener's.
 */
#ifndef ETHRPC_LISTENER_MESSAGE_H
#define ETHRPC_LISTENER_MESSAGE_H

#include "../common/upstream.h"

#define ETH_BATCH_MAX 1000u
#define ETH_NO_NODE_TEXT                                                       \
    "the node does not answer; see the options node and ca of this service"

enum eth_port_error {
    ETH_PORT_PARSE = -32700,
    ETH_PORT_REQUEST = -32600,
    ETH_PORT_NO_METHOD = -32601,
    ETH_PORT_PARAMS = -32602,
    ETH_PORT_INTERNAL = -32603,
    ETH_PORT_BUSY = -32002,
    ETH_PORT_DENIED = -32005
};

/* Who asks, and where. All is borrowed. */
struct eth_caller {
    struct web_upstream *upstream;
    const char *target;
    struct vt_http_call *call;
};

/* The JSON values are arrays. */
struct eth_message {
    json_t *answers;     /* those that the port gives itself */
    json_t *for_node;    /* the calls to pass on */
    json_t *subscribing; /* those of eth_subscribe and eth_unsubscribe */
    /* The node takes shorter batches than Ethereum's libraries send. */
    json_t *later;    /* the calls beyond one of its batches */
    size_t collected; /* bytes of its answers to the parts so far */
    int is_batch, is_split;
};

/* Whether the text is one call, or one batch that the node takes, of the simple
 * form in which transactions arrive. The port has nothing to add to its answer,
 * so it can be sent as it is. */
int eth_message_is_plain(struct vt_view text);
/* Returns 0 if out of memory. Call eth_message_fini in both cases. */
int eth_message_read(struct vt_view text, int can_subscribe,
                     struct eth_message *out);
void eth_message_fini(struct eth_message *message);
/* Adds the answer to a call, unless that is a notification. It takes over
 * `value`, which becomes the member `name`: "result" or "error". */
void eth_message_answer(struct eth_message *message, const json_t *call,
                        const char *name, json_t *value);
json_t *eth_port_error(enum eth_port_error code, const char *text);
/* The error that stands for an answer whose HTTP status is no success. */
json_t *eth_port_failure(const struct web_answer *answer);
/* The calls for the node in the client's form; NULL if there are none. */
const json_t *eth_message_question(const struct eth_message *message);
/* For a message that is split: keeps the answer to its question, and moves on
 * to the next part. */
void eth_message_collect(struct eth_message *message,
                         const struct web_answer *answer);
/* Joins the port's answers to the node's in `body`, which may be empty. Returns
 * 0 if out of memory. */
int eth_message_complete(const struct eth_message *message,
                         struct evbuffer *body);

/* Returns NULL, or why the URL's path cannot be used as a token. */
const char *eth_caller_flaw(const struct vt_http_call *call);
/* As vt_http_claimant, but the token may also be the path. */
struct vt_claimant eth_caller_claimant(const struct vt_http_call *call);
/* These send a question in the caller's name, and work as web_fetch_start. */
struct web_fetch *eth_caller_send(
    const struct eth_caller *caller, struct vt_view text,
    void (*on_end)(void *ctx, const struct web_answer *answer), void *ctx);
struct web_fetch *eth_caller_ask(
    const struct eth_caller *caller, const json_t *question,
    void (*on_end)(void *ctx, const struct web_answer *answer), void *ctx);

#endif
