/* SPDX-License-Identifier: Apache-2.0
 *
 * subscription.c - see subscription.h.
 */
#include "subscription.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define HEIGHT_DIGITS_MAX 15U
#define INDEX_DIGITS_MAX 9U

enum { CHAIN, TYPES, CONTRACTS, SHARED, IDS, PROOF, CALLS, FROM, PARAMETERS };

/* Returns what follows the number, or NULL without one. */
static const char *read_number(const char *text, size_t digits_max,
                               uint64_t *out)
{
    const size_t len = strspn(text, "0123456789");

    *out = strtoull(text, NULL, 10);
    return len == 0 || len > digits_max ? NULL : text + len;
}

int web_position_set_block(struct web_position *position, const char *text)
{
    if (strspn(text, "0123456789abcdef") != WEB_BLOCK_DIGITS) {
        return 0;
    }
    memcpy(position->block, text, WEB_BLOCK_DIGITS);
    position->block[WEB_BLOCK_DIGITS] = '\0';
    return 1;
}

int web_position_read(const char *id, struct web_position *out)
{
    const char *rest;

    *out = (struct web_position){0};
    rest = read_number(id, HEIGHT_DIGITS_MAX, &out->height);
    if (rest != NULL && *rest == '.') {
        rest = read_number(rest + 1, INDEX_DIGITS_MAX, &out->index);
        rest = out->index == 0 ? NULL : rest;
    } else {
        out->height++;
    }
    if (rest != NULL && *rest == '@' && web_position_set_block(out, rest + 1)) {
        rest += 1 + WEB_BLOCK_DIGITS;
    }
    return rest != NULL && (*rest == '\0' || *rest == '\n');
}

void web_position_write(const struct web_position *position, int with_block,
                        char out[WEB_ID_SIZE])
{
    const char *block = with_block ? position->block : "";
    const char *mark = block[0] == '\0' ? "" : "@";

    out[0] = '\0';
    if (position->index > 0) {
        (void)snprintf(out, WEB_ID_SIZE, "%" PRIu64 ".%" PRIu64 "%s%s",
                       position->height, position->index, mark, block);
    } else if (position->height > 0) {
        (void)snprintf(out, WEB_ID_SIZE, "%" PRIu64 "%s%s",
                       position->height - 1, mark, block);
    }
}

int web_position_cmp(const struct web_position *a, const struct web_position *b)
{
    return a->height != b->height
               ? (a->height > b->height) - (a->height < b->height)
               : (a->index > b->index) - (a->index < b->index);
}

/* Another spelling or a repetition of a parameter could mean to the node what
 * it does not mean here, and so share one customer's stream with others. */
static int split(char *query, const char *values[PARAMETERS], char *target)
{
    static const char *const names[PARAMETERS] = {
        "chain=", "types=", "contracts=", "shared=",
        "ids=",   "proof=", "calls=",     "from="};
    size_t len = 0;

    for (const char *pair; (pair = strsep(&query, "&")) != NULL;) {
        size_t i = 0;

        while (i < PARAMETERS &&
               strncmp(pair, names[i], strlen(names[i])) != 0) {
            i++;
        }
        if (i == PARAMETERS || values[i] != NULL) {
            return 0;
        }
        values[i] = pair + strlen(names[i]);
        if (i != FROM) { /* It is never longer than the request's target. */
            len += (size_t)snprintf(
                target + len, VT_HEAD_LINE_MAX - len, "%s%s",
                len == 0 ? VT_HTTP_EVENTS_PATH "?" : "&", pair);
        }
    }
    return values[CHAIN] != NULL;
}

static int is(const char *value, const char *wanted)
{
    return value != NULL && strcmp(value, wanted) == 0;
}

/* The node tells each subscriber the active findings anew. */
static int wants_findings(const struct vt_http_call *request)
{
    char key[VT_HEAD_LINE_MAX];
    char value[VT_HEAD_LINE_MAX];
    size_t i = 0;

    while (vt_http_query(request, i++, key, value, sizeof key) == VT_OK) {
        if (is(key, "types") && strstr(value, "finding") != NULL) {
            return 1;
        }
    }
    return 0;
}

static int read_position(const struct vt_http_call *request, const char *from,
                         struct web_subscription *s)
{
    char values[2][WEB_HEADER_SIZE];
    const char *id = web_header(request, "Last-Event-ID", values[0]);
    const char *block = web_header(request, "Last-Event-Block", values[1]);

    s->has_position = id != NULL || from != NULL;
    s->is_reconnect = id != NULL;
    if (from != NULL &&
        !is(read_number(from, HEIGHT_DIGITS_MAX, &s->position.height), "")) {
        return 0;
    }
    if (id == NULL) {
        return block == NULL;
    }
    return web_position_read(id, &s->position) &&
           (block == NULL || (strlen(block) == WEB_BLOCK_DIGITS &&
                              web_position_set_block(&s->position, block)));
}

int web_subscription_read(const struct vt_http_call *request,
                          struct web_subscription *out,
                          char target[VT_HEAD_LINE_MAX])
{
    const char *values[PARAMETERS] = {0};
    char given[VT_HEAD_LINE_MAX];
    char *query = strchr(web_target(request, given), '?');

    *out = (struct web_subscription){0};
    if (query == NULL || !split(query + 1, values, target) ||
        wants_findings(request)) {
        return 0;
    }
    out->is_shared = is(values[SHARED], "true");
    out->wants_block_ids = is(values[IDS], "block");
    return read_position(request, values[FROM], out);
}
