/* SPDX-License-Identifier: Apache-2.0
 *
 * subscription.c - see subscription.h.
 */
#include "subscription.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define SPAN_MAX 64u
#define FAILURES_MAX 10u /* in a row, a tick apart */

/* ---- questions and answers ----------------------------------------------- */

/* Takes over the parameters. */
static json_t *call_of(int id, const char *method, json_t *params)
{
    return json_pack("{sssissso}", "jsonrpc", "2.0", "id", id, "method", method,
                     "params", params);
}

static json_t *question_of(const char *method, json_t *params)
{
    return json_pack("[o]", call_of(0, method, params));
}

static json_t *quantity_of(uint64_t number)
{
    return json_sprintf("0x%" PRIx64, number);
}

static uint64_t number_of(const json_t *quantity)
{
    const char *text = json_string_value(quantity);

    return text == NULL ? 0 : strtoull(text, NULL, 16);
}

/* Gives the result of the call 0, or else the first error. Free both. */
static json_t *read_answer(const struct web_answer *answer, json_t **error)
{
    json_t *root = NULL;
    json_t *result = NULL;

    if (answer->status == WEB_OK) {
        root = json_loadb((const char *)evbuffer_pullup(answer->body, -1),
                          evbuffer_get_length(answer->body), 0, NULL);
    }
    *error = json_object_get(root, "error");
    for (size_t i = 0; i < json_array_size(root) && *error == NULL; i++) {
        const json_t *item = json_array_get(root, i);

        *error = json_object_get(item, "error");
        if (json_integer_value(json_object_get(item, "id")) == 0) {
            result = json_object_get(item, "result");
        }
    }
    result = *error == NULL ? json_incref(result) : NULL;
    *error = *error == NULL && result == NULL ? eth_port_failure(answer)
                                              : json_incref(*error);
    json_decref(root);
    return result;
}

/* ---- subscribing --------------------------------------------------------- */

static json_t *parameter(const json_t *call, size_t index)
{
    return json_array_get(json_object_get(call, "params"), index);
}

static int is_text(const json_t *value, const char *text)
{
    return json_is_string(value) && strcmp(json_string_value(value), text) == 0;
}

static enum eth_topic topic_of(const json_t *call)
{
    const json_t *name = parameter(call, 0);

    return is_text(name, "newHeads")                 ? ETH_NEW_HEADS
           : is_text(name, "logs")                   ? ETH_LOGS
           : is_text(name, "newPendingTransactions") ? ETH_PENDING
                                                     : ETH_TOPICS;
}

/* As in other nodes, a range of blocks has no effect. */
static json_t *filter_of(const json_t *call)
{
    const json_t *given = parameter(call, 1);

    return json_pack("{sO*sO*}", "address", json_object_get(given, "address"),
                     "topics", json_object_get(given, "topics"));
}

static json_t *unsubscribe(struct eth_subscriptions *all,
                           struct eth_message *message, const json_t *call)
{
    json_t *question = NULL;
    size_t i = 0;

    while (i < all->count && !is_text(parameter(call, 0), all->items[i].id)) {
        i++;
    }
    eth_message_answer(message, call, "result", json_boolean(i < all->count));
    if (i < all->count) {
        struct eth_subscription *s = &all->items[i];

        if (s->topic == ETH_PENDING) {
            question =
                question_of("eth_uninstallFilter", json_pack("[O]", s->filter));
        }
        json_decref(s->filter);
        *s = all->items[--all->count];
    }
    return question;
}

static const char *flaw_of(const struct eth_subscriptions *all,
                           const json_t *call)
{
    const enum eth_topic topic = topic_of(call);
    const json_t *given = parameter(call, 1);

    if (topic == ETH_TOPICS) {
        return "subscribe to newHeads, logs or newPendingTransactions";
    }
    if (topic == ETH_LOGS && given != NULL && !json_is_object(given) &&
        !json_is_null(given)) {
        return "the filter of logs is an object with address and topics";
    }
    if (topic == ETH_PENDING && json_is_true(given)) {
        return "only the hashes of pending transactions are sent; use "
               "eth_getTransactionByHash";
    }
    return all->count == ETH_SUBSCRIPTIONS_MAX
               ? "a connection has at most 32 subscriptions; end one, or give "
                 "a filter several addresses"
               : NULL;
}

static int is_subscribe(const json_t *call)
{
    return is_text(json_object_get(call, "method"), "eth_subscribe");
}

/* The node judges a filter by running it on the latest block. */
json_t *eth_subscriptions_begin(struct eth_subscriptions *all,
                                struct eth_message *message, const json_t *call)
{
    const char *flaw = flaw_of(all, call);
    json_t *question;

    if (!is_subscribe(call)) {
        return unsubscribe(all, message, call);
    }
    if (flaw != NULL) {
        eth_message_answer(message, call, "error",
                           eth_port_error(ETH_PORT_PARAMS, flaw));
        return NULL;
    }
    question = question_of(topic_of(call) == ETH_PENDING
                               ? "eth_newPendingTransactionFilter"
                               : "eth_blockNumber",
                           json_array());
    if (topic_of(call) == ETH_LOGS) {
        (void)json_array_append_new(
            question,
            call_of(1, "eth_getLogs", json_pack("[o]", filter_of(call))));
    }
    return question;
}

static const char *add(struct eth_subscriptions *all, const json_t *call,
                       json_t *result)
{
    struct eth_subscription *s = &all->items[all->count++];
    uint64_t id[2];

    *s = (struct eth_subscription){.topic = topic_of(call), .span = SPAN_MAX};
    evutil_secure_rng_get_bytes(id, sizeof id);
    (void)snprintf(s->id, sizeof s->id, "0x%" PRIx64 "%016" PRIx64, id[0],
                   id[1]);
    if (s->topic == ETH_PENDING) {
        s->filter = json_incref(result);
    } else {
        s->filter = filter_of(call);
        s->next = number_of(result) + 1;
    }
    return s->id;
}

void eth_subscriptions_finish(struct eth_subscriptions *all,
                              struct eth_message *message, const json_t *call,
                              const struct web_answer *answer)
{
    json_t *error;
    json_t *result;

    if (!is_subscribe(call)) {
        return;
    }
    result = read_answer(answer, &error);
    if (result == NULL) {
        eth_message_answer(message, call, "error", error);
    } else {
        eth_message_answer(message, call, "result",
                           json_string(add(all, call, result)));
    }
    json_decref(result);
}

void eth_subscriptions_fini(struct eth_subscriptions *all)
{
    while (all->count > 0) {
        json_decref(all->items[--all->count].filter);
    }
}

/* ---- looking for news ---------------------------------------------------- */

void eth_subscriptions_tick(struct eth_subscriptions *all)
{
    if (all->state != ETH_TIP_ASKED) {
        all->state = ETH_TIP_DUE;
    }
}

static uint64_t last_of(const struct eth_subscriptions *all,
                        const struct eth_subscription *s)
{
    return all->tip - s->next < s->span ? all->tip : s->next + s->span - 1;
}

static json_t *ask(const struct eth_subscriptions *all,
                   struct eth_subscription *s)
{
    if (s->topic == ETH_PENDING) {
        s->is_due = 0;
        return question_of("eth_getFilterChanges", json_pack("[O]", s->filter));
    }
    if (s->topic == ETH_NEW_HEADS) {
        return question_of("eth_getBlockByNumber",
                           json_pack("[ob]", quantity_of(s->next), 0));
    }
    return question_of("eth_getLogs",
                       json_pack("[{sO*sO*soso}]", "address",
                                 json_object_get(s->filter, "address"),
                                 "topics", json_object_get(s->filter, "topics"),
                                 "fromBlock", quantity_of(s->next), "toBlock",
                                 quantity_of(last_of(all, s))));
}

json_t *eth_subscriptions_poll(struct eth_subscriptions *all)
{
    if (all->count == 0 || all->state == ETH_TIP_WAITING) {
        return NULL;
    }
    if (all->state != ETH_TIP_KNOWN) {
        all->state = ETH_TIP_ASKED;
        return question_of("eth_blockNumber", json_array());
    }
    for (size_t i = 0; i < all->count; i++) {
        struct eth_subscription *s;

        all->turn = (all->turn + 1) % all->count;
        s = &all->items[all->turn];
        if (s->topic == ETH_PENDING ? s->is_due : s->next <= all->tip) {
            return ask(all, s);
        }
    }
    return NULL;
}

static void notify(const struct eth_subscription *s, json_t *value,
                   json_t *notifications)
{
    (void)json_array_append_new(
        notifications, json_pack("{sssss{sssO}}", "jsonrpc", "2.0", "method",
                                 "eth_subscription", "params", "subscription",
                                 s->id, "result", value));
}

static void advance(const struct eth_subscriptions *all,
                    struct eth_subscription *s, json_t *result,
                    json_t *notifications)
{
    if (s->topic == ETH_NEW_HEADS) {
        (void)json_object_del(result, "transactions");
        (void)json_object_del(result, "uncles");
        (void)json_object_del(result, "withdrawals");
        notify(s, result, notifications);
        s->next++;
        return;
    }
    for (size_t i = 0; i < json_array_size(result); i++) {
        notify(s, json_array_get(result, i), notifications);
    }
    if (s->topic == ETH_LOGS) {
        s->next = last_of(all, s) + 1;
        s->span = s->span < SPAN_MAX ? 2 * s->span : SPAN_MAX;
    }
}

/* Returns 1 if a later question can make up for the failed one. `s` is NULL for
 * the tip's. A filter hands its news out once, so a lost answer is a gap. */
static int can_retry(struct eth_subscriptions *all, struct eth_subscription *s,
                     int status, const json_t *error)
{
    if (s != NULL && s->topic == ETH_PENDING && status == 0) {
        return 0;
    }
    if (s != NULL) {
        s->span = 1;
    }
    return (status != 0 && json_integer_value(json_object_get(error, "code")) ==
                               ETH_PORT_BUSY) ||
           ++*(s == NULL ? &all->failures : &s->failures) < FAILURES_MAX;
}

json_t *eth_subscriptions_take(struct eth_subscriptions *all,
                               const struct web_answer *answer,
                               json_t *notifications)
{
    struct eth_subscription *s =
        all->state == ETH_TIP_ASKED ? NULL : &all->items[all->turn];
    json_t *error;
    json_t *result = read_answer(answer, &error);

    if (json_is_null(result)) {
        return eth_port_error(ETH_PORT_INTERNAL,
                              "the node no longer has the next block");
    }
    if (result == NULL) {
        all->state = ETH_TIP_WAITING;
        if (!can_retry(all, s, answer->status, error)) {
            return error;
        }
    } else if (s != NULL) {
        s->failures = 0;
        advance(all, s, result, notifications);
    } else {
        all->failures = 0;
        all->tip = number_of(result);
        all->state = ETH_TIP_KNOWN;
        for (size_t i = 0; i < all->count; i++) {
            all->items[i].is_due = 1;
        }
    }
    json_decref(result);
    json_decref(error);
    return NULL;
}
