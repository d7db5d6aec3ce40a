/* SPDX-License-Identifier: Apache-2.0
 *
 * listener_message.c - see listener_message.h.
 */
#include "listener_message.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define NODE_BATCH_MAX 64u
#define COLLECTED_MAX ((size_t)8 << 20)
#define VALUES_MAX 65536u
#define UNAUTHORIZED 401
#define TOO_MANY_REQUESTS 429

/* ---- calls and their answers --------------------------------------------- */

json_t *eth_port_error(enum eth_port_error code, const char *text)
{
    return json_pack("{siss}", "code", code, "message", text);
}

json_t *eth_port_failure(const struct web_answer *answer)
{
    const int status = answer->status;
    char text[256] = ETH_NO_NODE_TEXT;

    if (status != 0) {
        const ev_ssize_t len =
            evbuffer_copyout(answer->body, text, sizeof text - 1);
        ev_ssize_t end = 0;

        while (end < len && isprint((unsigned char)text[end])) {
            end++;
        }
        text[end] = '\0';
    }
    return eth_port_error(status == UNAUTHORIZED || status == WEB_FORBIDDEN
                              ? ETH_PORT_DENIED
                          : status == 0 || status == TOO_MANY_REQUESTS ||
                                  status == WEB_UNAVAILABLE
                              ? ETH_PORT_BUSY
                              : ETH_PORT_INTERNAL,
                          text);
}

static void add_answer(struct eth_message *m, json_t *id, const char *name,
                       json_t *value)
{
    (void)json_array_append_new(
        m->answers,
        json_pack("{sssO?so}", "jsonrpc", "2.0", "id", id, name, value));
}

void eth_message_answer(struct eth_message *message, const json_t *call,
                        const char *name, json_t *value)
{
    json_t *id = json_object_get(call, "id");

    if (id == NULL) {
        json_decref(value);
    } else {
        add_answer(message, id, name, value);
    }
}

static void refuse(struct eth_message *m, const json_t *call, const char *text)
{
    eth_message_answer(m, call, "error",
                       eth_port_error(ETH_PORT_NO_METHOD, text));
}

/* Only the node's own methods have a dot. Returns 0 if out of memory. */
static int sort(struct eth_message *m, json_t *call, int can_subscribe)
{
    const char *method = json_string_value(json_object_get(call, "method"));

    if (method == NULL) {
        add_answer(m, json_object_get(call, "id"), "error",
                   eth_port_error(ETH_PORT_REQUEST,
                                  "a request is an object with a method"));
    } else if (strchr(method, '.') != NULL) {
        refuse(m, call,
               "this port has only Ethereum's methods; call the others at the "
               "node's API");
    } else if (strcmp(method, "eth_subscribe") != 0 &&
               strcmp(method, "eth_unsubscribe") != 0) {
        m->is_split = json_array_size(m->for_node) == NODE_BATCH_MAX;
        return json_array_append(m->is_split ? m->later : m->for_node, call) ==
               0;
    } else if (can_subscribe) {
        return json_array_append(m->subscribing, call) == 0;
    } else {
        refuse(m, call, "notifications not supported; connect with WebSocket");
    }
    return 1;
}

/* A parsed value takes some hundred bytes, and the sender may have no token.
 * Marks inside strings count too, but Ethereum's strings have none. */
static int has_too_many_values(struct vt_view text)
{
    size_t count = 0;

    for (size_t i = 0; i < text.len; i++) {
        count += text.ptr[i] == ',' || text.ptr[i] == '[' || text.ptr[i] == '{';
    }
    return count > VALUES_MAX;
}

int eth_message_read(struct vt_view text, int can_subscribe,
                     struct eth_message *out)
{
    const int is_too_large = has_too_many_values(text);
    json_t *root =
        is_too_large
            ? NULL
            : json_loadb((const char *)text.ptr, text.len,
                         JSON_DECODE_ANY | JSON_REJECT_DUPLICATES, NULL);
    const size_t count = json_array_size(root);
    int ok = 1;

    *out =
        (struct eth_message){.answers = json_array(),
                             .for_node = json_array(),
                             .subscribing = json_array(),
                             .later = json_array(),
                             .is_batch = count > 0 && count <= ETH_BATCH_MAX};
    if (is_too_large) {
        add_answer(out, NULL, "error",
                   eth_port_error(
                       ETH_PORT_REQUEST,
                       "request too large; send at most 65536 JSON values"));
    } else if (root == NULL) {
        add_answer(out, NULL, "error",
                   eth_port_error(ETH_PORT_PARSE, "parse error"));
    } else if (count > ETH_BATCH_MAX) {
        add_answer(out, NULL, "error",
                   eth_port_error(ETH_PORT_REQUEST,
                                  "batch too large; send at most 1000 calls"));
    } else if (!out->is_batch) {
        ok = sort(out, root, can_subscribe);
    }
    for (size_t i = 0; ok && out->is_batch && i < count; i++) {
        ok = sort(out, json_array_get(root, i), can_subscribe);
    }
    json_decref(root);
    return ok && out->answers != NULL;
}

void eth_message_fini(struct eth_message *message)
{
    json_decref(message->answers);
    json_decref(message->for_node);
    json_decref(message->subscribing);
    json_decref(message->later);
    *message = (struct eth_message){0};
}

static const json_t *in_form(const struct eth_message *m, const json_t *list)
{
    return m->is_batch && json_array_size(list) > 0 ? list
                                                    : json_array_get(list, 0);
}

const json_t *eth_message_question(const struct eth_message *message)
{
    return in_form(message, message->for_node);
}

static void take_next_part(struct eth_message *m)
{
    (void)json_array_clear(m->for_node);
    while (json_array_size(m->later) > 0 &&
           json_array_size(m->for_node) < NODE_BATCH_MAX) {
        json_t *call = json_array_get(m->later, 0);

        if (m->collected > COLLECTED_MAX ||
            json_array_append(m->for_node, call) != 0) {
            eth_message_answer(
                m, call, "error",
                eth_port_error(
                    ETH_PORT_REQUEST,
                    "the batch's answers are too large; send this call again"));
        }
        (void)json_array_remove(m->later, 0);
    }
}

void eth_message_collect(struct eth_message *message,
                         const struct web_answer *answer)
{
    const size_t len = evbuffer_get_length(answer->body);
    json_t *root =
        answer->status != WEB_OK
            ? NULL
            : json_loadb((const char *)evbuffer_pullup(answer->body, -1), len,
                         0, NULL);
    json_t *error = json_object_get(root, "error");

    if (json_array_extend(message->answers, root) != 0) {
        for (size_t i = 0; i < json_array_size(message->for_node); i++) {
            eth_message_answer(
                message, json_array_get(message->for_node, i), "error",
                error != NULL ? json_incref(error) : eth_port_failure(answer));
        }
    }
    json_decref(root);
    message->collected += len;
    take_next_part(message);
}

/* The node's answers may be large, so they are not parsed. */
int eth_message_complete(const struct eth_message *message,
                         struct evbuffer *body)
{
    const json_t *own = in_form(message, message->answers);
    char first = '\0';
    char *text;
    int ok;

    (void)evbuffer_copyout(body, &first, 1);
    if (own == NULL || first == '{') { /* It has refused the whole batch. */
        return 1;
    }
    text = json_dumps(own, JSON_COMPACT);
    if (text != NULL && first == '[') {
        (void)evbuffer_drain(body, 1);
        text[strlen(text) - 1] = ',';
    }
    ok = text != NULL && evbuffer_prepend(body, text, strlen(text)) == 0;
    free(text);
    return ok;
}

/* ---- the caller ---------------------------------------------------------- */

/* The path without its slashes at both ends. */
static struct vt_view token_in_path(const struct vt_http_call *call)
{
    const struct vt_view path = vt_http_path(call);
    const size_t end = path.len > 1 && path.ptr[path.len - 1] == '/';

    return (struct vt_view){path.ptr + 1, path.len - 1 - end};
}

const char *eth_caller_flaw(const struct vt_http_call *call)
{
    const struct vt_view token = token_in_path(call);

    for (size_t i = 0; i < token.len; i++) {
        if (!isalnum(token.ptr[i]) && strchr("_-.", token.ptr[i]) == NULL) {
            return "the path must be / or /TOKEN";
        }
    }
    return token.len > 0 && vt_http_head(call)->token.ptr != NULL
               ? "give the token in the path or in Authorization, not in both"
               : NULL;
}

struct web_fetch *eth_caller_ask(
    const struct eth_caller *caller, const json_t *question,
    void (*on_end)(void *ctx, const struct web_answer *answer), void *ctx)
{
    const struct vt_view token = token_in_path(caller->call);
    char line[VT_HEAD_LINE_MAX + 32];
    const char *const lines[] = {token.len > 0 ? line : NULL, NULL};
    char *body = json_dumps(question, JSON_COMPACT);
    const struct web_fetch_args args = {.browser = caller->call,
                                        .target = caller->target,
                                        .body = body,
                                        .body_type = WEB_JSON,
                                        .body_len =
                                            body == NULL ? 0 : strlen(body),
                                        .lines = lines,
                                        .on_end = on_end,
                                        .ctx = ctx};
    struct web_fetch *fetch;

    (void)snprintf(line, sizeof line, "Authorization: Bearer %.*s",
                   (int)token.len, (const char *)token.ptr);
    fetch = body == NULL ? NULL : web_fetch_start(caller->upstream, &args);
    free(body);
    return fetch;
}
