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
#define ID_DIGITS_MAX 15u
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

/* ---- plain messages ------------------------------------------------------ */

/* These take something from the beginning of the text, or return 0. They know
 * only a part of JSON that no two parsers read differently. */

static int take_mark(struct vt_view *text, const char *mark)
{
    const size_t len = strlen(mark);

    while (text->len > 0 && text->ptr[0] == ' ') {
        *text = (struct vt_view){text->ptr + 1, text->len - 1};
    }
    if (text->len < len || memcmp(text->ptr, mark, len) != 0) {
        return 0;
    }
    *text = (struct vt_view){text->ptr + len, text->len - len};
    return 1;
}

/* A string of letters, digits and underscores, so no method of the node's. */
static int take_word(struct vt_view *text)
{
    size_t len = 0;

    if (!take_mark(text, "\"")) {
        return 0;
    }
    while (len < text->len && text->ptr[len] < 0x80 &&
           (isalnum(text->ptr[len]) || text->ptr[len] == '_')) {
        len++;
    }
    *text = (struct vt_view){text->ptr + len, text->len - len};
    return text->len > 0 && text->ptr[0] == '"' && take_mark(text, "\"");
}

static int take_id(struct vt_view *text)
{
    size_t len = 0;

    if (take_mark(text, "0")) {
        return 1;
    }
    while (len < text->len && len < ID_DIGITS_MAX && isdigit(text->ptr[len])) {
        len++;
    }
    *text = (struct vt_view){text->ptr + len, text->len - len};
    return len > 0;
}

static int take_version(struct vt_view *text)
{
    return take_mark(text, "\"2.0\"");
}

static int take_method(struct vt_view *text)
{
    return !take_mark(text, "\"eth_subscribe") &&
           !take_mark(text, "\"eth_unsubscribe") && take_word(text);
}

static int take_list(struct vt_view *text, int (*take)(struct vt_view *text))
{
    size_t count = 0;

    if (!take_mark(text, "[")) {
        return 0;
    }
    do {
        if (++count > NODE_BATCH_MAX || !take(text)) {
            return 0;
        }
    } while (take_mark(text, ","));
    return take_mark(text, "]");
}

static int take_params(struct vt_view *text)
{
    return take_list(text, take_word);
}

/* It has each of the four members once, in any order. */
static int take_call(struct vt_view *text)
{
    static const struct {
        const char *key;
        int (*take)(struct vt_view *text);
    } members[] = {{"\"jsonrpc\":", take_version},
                   {"\"id\":", take_id},
                   {"\"method\":", take_method},
                   {"\"params\":", take_params}};
    const size_t count = sizeof members / sizeof members[0];
    unsigned seen = 0;

    for (size_t taken = 0; taken < count; taken++) {
        size_t i = 0;

        if (!take_mark(text, taken == 0 ? "{" : ",")) {
            return 0;
        }
        while (i < count && !take_mark(text, members[i].key)) {
            i++;
        }
        if (i == count || (seen >> i & 1) != 0 || !members[i].take(text)) {
            return 0;
        }
        seen |= 1u << i;
    }
    return take_mark(text, "}");
}

int eth_message_is_plain(struct vt_view text)
{
    struct vt_view batch = text;

    return (take_list(&batch, take_call) && batch.len == 0) ||
           (take_call(&text) && text.len == 0);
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

struct vt_claimant eth_caller_claimant(const struct vt_http_call *call)
{
    const struct vt_view token = token_in_path(call);

    return token.len > 0 ? vt_http_claimant_named(token)
                         : vt_http_claimant(call);
}

struct web_fetch *eth_caller_send(
    const struct eth_caller *caller, struct vt_view text,
    void (*on_end)(void *ctx, const struct web_answer *answer), void *ctx)
{
    const struct vt_view token = token_in_path(caller->call);
    char line[VT_HEAD_MAX + 32];
    const char *const lines[] = {token.len > 0 ? line : NULL, NULL};
    const struct web_fetch_args args = {.browser = caller->call,
                                        .target = caller->target,
                                        .body = (const char *)text.ptr,
                                        .body_type = WEB_JSON,
                                        .body_len = text.len,
                                        .lines = lines,
                                        .on_end = on_end,
                                        .ctx = ctx};

    (void)snprintf(line, sizeof line, "Authorization: Bearer %.*s",
                   (int)token.len, (const char *)token.ptr);
    return web_fetch_start(caller->upstream, &args);
}

struct web_fetch *eth_caller_ask(
    const struct eth_caller *caller, const json_t *question,
    void (*on_end)(void *ctx, const struct web_answer *answer), void *ctx)
{
    char *body = json_dumps(question, JSON_COMPACT);
    struct web_fetch *fetch =
        body == NULL
            ? NULL
            : eth_caller_send(
                  caller, (struct vt_view){(const uint8_t *)body, strlen(body)},
                  on_end, ctx);

    free(body);
    return fetch;
}
