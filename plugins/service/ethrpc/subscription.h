/* SPDX-License-Identifier: Apache-2.0
 *
 * subscription.h - the subscriptions of one connection, without any I/O.
 *
 * Each one has the next height that it owes, and asks the node with ordinary
 * calls. So it shows only what the caller may read, and a slow caller misses
 * nothing. A connection has one question at the node at a time, and hands the
 * answer back before it makes another call here.
 *
 * Questions are batches, which the caller frees. Thread: the listener's.
 */
#ifndef ETHRPC_SUBSCRIPTION_H
#define ETHRPC_SUBSCRIPTION_H

#include "listener_message.h"

#define ETH_SUBSCRIPTIONS_MAX 32u

enum eth_topic { ETH_NEW_HEADS, ETH_LOGS, ETH_PENDING, ETH_TOPICS };

struct eth_subscription {
    char id[sizeof "0x" + 32];
    enum eth_topic topic;
    json_t
        *filter;   /* of logs; or the id of the node's filter of transactions */
    uint64_t next; /* the first height that it has not reported */
    uint64_t span; /* the heights in its next question for logs */
    unsigned failures;
    int is_due; /* for pending transactions */
};

/* It starts zeroed. */
struct eth_subscriptions {
    struct eth_subscription items[ETH_SUBSCRIPTIONS_MAX];
    size_t count;
    size_t turn; /* the item that asked last */
    uint64_t tip;
    unsigned failures; /* of questions for the tip */
    enum { ETH_TIP_KNOWN, ETH_TIP_DUE, ETH_TIP_ASKED, ETH_TIP_WAITING } state;
};

void eth_subscriptions_fini(struct eth_subscriptions *all);

/* Begins a call of eth_subscribe or eth_unsubscribe. Returns a question for the
 * node, or NULL if the message has its answer already. */
json_t *eth_subscriptions_begin(struct eth_subscriptions *all,
                                struct eth_message *message,
                                const json_t *call);
/* Gives the message the answer to that call. */
void eth_subscriptions_finish(struct eth_subscriptions *all,
                              struct eth_message *message, const json_t *call,
                              const struct web_answer *answer);

/* Makes them look for news again. */
void eth_subscriptions_tick(struct eth_subscriptions *all);
/* Returns the next question, or NULL if there is none before the next tick. */
json_t *eth_subscriptions_poll(struct eth_subscriptions *all);
/* Appends the notifications that its answer yields. Returns NULL, or the error
 * that would leave a gap; the connection must then end, and free that. */
json_t *eth_subscriptions_take(struct eth_subscriptions *all,
                               const struct web_answer *answer,
                               json_t *notifications);

#endif
