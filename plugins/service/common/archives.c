/* SPDX-License-Identifier: Apache-2.0
 *
 * archives.c - see archives.h.
 */
#include "archives.h"

#include "rights.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define ERROR_MAX 16384u /* bytes; a longer answer is a result */
#define RPC_NOT_FOUND (-32001)
#define RPC_DENIED (-32005)
#define RPC_PRUNED (-32007)

static const char *text_of(const json_t *object, const char *key)
{
    const char *text = json_string_value(json_object_get(object, key));

    return text == NULL ? "" : text;
}

int web_is_followed(const char *request, size_t len)
{
    static const char *const methods[] = {"block.get", "tx.get", "tx.proof",
                                          "account.get", "balance.get"};
    json_t *call = len > ERROR_MAX ? NULL : json_loadb(request, len, 0, NULL);
    int is_followed = 0;

    for (size_t i = 0; i < sizeof methods / sizeof *methods; i++) {
        is_followed |= strcmp(text_of(call, "method"), methods[i]) == 0;
    }
    json_decref(call);
    return is_followed;
}

static int is_usable(const struct web_trail *trail, const char *source,
                     const char *url)
{
    const int is_tls = strncmp(url, "https://", 8) == 0;

    for (size_t i = 0; i < trail->count; i++) {
        if (strcmp(url, trail->urls[i]) == 0) {
            return 0;
        }
    }
    return (is_tls || (strncmp(url, "http://", 7) == 0 &&
                       strncmp(source, "https://", 8) != 0)) &&
           strlen(url) < WEB_URL_SIZE &&
           strpbrk(url + (is_tls ? 8 : 7), "/@?#") == NULL;
}

static void add_archives(struct web_trail *trail, const char *source,
                         const json_t *data)
{
    const json_t *archives = json_object_get(data, "archives");
    const json_t *height = json_object_get(data, "height");

    (void)snprintf(trail->chain, sizeof trail->chain, "%s",
                   text_of(data, "chain"));
    for (size_t i = 0;
         i < json_array_size(archives) && trail->count < WEB_HOPS_MAX; i++) {
        const json_t *archive = json_array_get(archives, i);
        const char *url = text_of(archive, "api");

        if (is_usable(trail, source, url) &&
            (!json_is_integer(height) ||
             json_integer_value(json_object_get(archive, "first_height")) <=
                 json_integer_value(height))) {
            (void)snprintf(trail->urls[trail->count++], WEB_URL_SIZE, "%s",
                           url);
        }
    }
}

enum web_verdict web_trail_add(struct web_trail *trail, const char *source,
                               struct evbuffer *answer)
{
    const size_t len = evbuffer_get_length(answer);
    enum web_verdict verdict = WEB_NO_ANSWER;
    const json_t *error;
    json_int_t code;
    json_t *reply;

    if (len == 0 || len > ERROR_MAX) {
        return len == 0 ? WEB_NO_ANSWER : WEB_RESULT;
    }
    reply = json_loadb((const char *)evbuffer_pullup(answer, -1), len, 0, NULL);
    error = json_object_get(reply, "error");
    code = json_integer_value(json_object_get(error, "code"));
    if (json_object_get(reply, "result") != NULL) {
        verdict = WEB_RESULT;
    } else if (code == RPC_PRUNED) {
        add_archives(trail, source, json_object_get(error, "data"));
    } else if (code != 0 && code != RPC_DENIED && code != RPC_NOT_FOUND) {
        verdict = WEB_ERROR;
    }
    json_decref(reply);
    return verdict;
}

char *web_trail_question(const struct web_trail *trail)
{
    json_t *call =
        json_pack("{s:s, s:i, s:s, s:{s:s}}", "jsonrpc", "2.0", "id", 1,
                  "method", "access.get", "params", "chain", trail->chain);
    const size_t len = json_dumpb(call, NULL, 0, JSON_COMPACT);
    char *text = len == 0 ? NULL : calloc(1, len + 1);

    if (text != NULL) {
        (void)json_dumpb(call, text, len, JSON_COMPACT);
    }
    json_decref(call);
    return text;
}

int web_may_follow(struct evbuffer *answer)
{
    json_t *response = json_loadb((const char *)evbuffer_pullup(answer, -1),
                                  evbuffer_get_length(answer), 0, NULL);
    const int may_read = web_has_right(response, "read");

    json_decref(response);
    return may_read;
}
