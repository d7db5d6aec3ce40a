/* SPDX-License-Identifier: Apache-2.0
 *
 * query.c - see query.h.
 */
#include "query.h"

#include "statements.h"

#include <event2/http.h>
#include <event2/keyvalq_struct.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define COUNT_DEFAULT 50u
#define COUNT_MAX 200u
#define PAGE_BYTES                                                             \
    ((size_t)2 << 20) /* a page ends with the row that passes it */
#define TYPE_LEN 2    /* of the "t:" before a name */

/* ---- parameters ---------------------------------------------------------- */

/* Returns 0 for a type of text. */
static size_t digits_of(char type)
{
    return type == 'h' ? 18 : type == 'i' ? 9 : type == 'u' ? 39 : 0;
}

static int is_number(const char *text, size_t len, size_t digits_max)
{
    return len > 0 && len <= digits_max && strspn(text, "0123456789") >= len;
}

/* PostgreSQL would fail on invalid UTF-8. */
static int is_utf8(const char *text, size_t len)
{
    json_t *string = json_stringn(text, len);

    json_decref(string);
    return string != NULL;
}

static int add_param(struct web_query *q, char type, const char *text,
                     size_t len)
{
    char *param = q->params[q->param_count++];

    if (digits_of(type) > 0 ? !is_number(text, len, digits_of(type))
                            : len >= WEB_PARAM_SIZE || !is_utf8(text, len)) {
        return 0;
    }
    for (size_t i = 0; i < len; i++) {
        const int is_folded = type == 'p' && text[i] >= 'A' && text[i] <= 'Z';

        param[i] = (char)(text[i] + (is_folded ? 'a' - 'A' : 0));
    }
    return 1;
}

static int add_cursor(struct web_query *q, const char *from)
{
    const char *type = q->statement->cursor;

    if (from == NULL) {
        for (; *type != '\0'; type++) {
            memset(q->params[q->param_count++], '9', digits_of(*type));
        }
        return 1;
    }
    for (; type[0] != '\0' && type[1] != '\0'; type++) {
        const size_t len = strcspn(from, ".");

        if (from[len] == '\0' || !add_param(q, *type, from, len)) {
            return 0;
        }
        from += len + 1;
    }
    return *type != '\0' && add_param(q, *type, from, strlen(from));
}

/* Does the statement take exactly the given parameters, each once? */
static int takes(const struct web_statement *s, const struct evkeyvalq *given)
{
    size_t expected = (size_t)(evhttp_find_header(given, "from") != NULL) +
                      (size_t)(evhttp_find_header(given, "count") != NULL);

    for (size_t i = 0; i < WEB_FILTERS_MAX && s->filters[i] != NULL; i++) {
        if (evhttp_find_header(given, s->filters[i] + TYPE_LEN) == NULL) {
            return 0;
        }
        expected++;
    }
    for (const struct evkeyval *p = given->tqh_first; p != NULL;
         p = p->next.tqe_next) {
        expected--;
    }
    return expected == 0;
}

static const char *bind_params(struct web_query *q,
                               const struct evkeyvalq *given)
{
    const char *const *filters = q->statement->filters;
    const char *count = evhttp_find_header(given, "count");

    for (size_t i = 0; i < WEB_FILTERS_MAX && filters[i] != NULL; i++) {
        const char *value = evhttp_find_header(given, filters[i] + TYPE_LEN);

        if (!add_param(q, filters[i][0], value, strlen(value))) {
            return "a parameter is malformed: give text as at most 256 bytes "
                   "of UTF-8, and span_ms as at most 18 digits";
        }
    }
    if (!add_cursor(q, evhttp_find_header(given, "from"))) {
        return "from is malformed: pass the value of next as it is";
    }
    q->count = count == NULL ? COUNT_DEFAULT
               : is_number(count, strlen(count), 3)
                   ? (unsigned)strtoul(count, NULL, 10)
                   : 0;
    if (q->count == 0 || q->count > COUNT_MAX) {
        return "count must be a number from 1 to 200";
    }
    /* One more row shows whether another page follows. */
    (void)snprintf(q->params[q->param_count++], WEB_PARAM_SIZE, "%u",
                   q->count + (q->statement->cursor[0] != '\0'));
    return NULL;
}

static const char *choose(struct web_query *q, const char *name, size_t len,
                          const struct evkeyvalq *given)
{
    const char *flaw = "there is no such query; the queries are status, "
                       "transactions, events, contracts, changes, holders, "
                       "assets and series";

    for (const struct web_statement *s = web_statements; s->name != NULL; s++) {
        if (strlen(s->name) != len || memcmp(s->name, name, len) != 0) {
            continue;
        }
        if (takes(s, given)) {
            q->statement = s;
            return bind_params(q, given);
        }
        flaw = "a parameter is missing, unknown or repeated; the README of "
               "service/web lists those of each query";
    }
    return flaw;
}

const char *web_query_parse(const char *target, struct web_query *out)
{
    const size_t chain_len = strcspn(target, "/?\"\\%");
    const char *name = target + chain_len + 1;
    struct evkeyvalq given;
    const char *flaw;
    size_t len;

    memset(out, 0, sizeof *out);
    if (chain_len == 0 || chain_len >= sizeof out->chain ||
        target[chain_len] != '/') {
        return "the path must be /index/CHAIN/QUERY";
    }
    memcpy(out->chain, target, chain_len);
    if (strcmp(name, "status") == 0) {
        return NULL;
    }
    len = strcspn(name, "?");
    if (strstr(name, "%00") != NULL ||
        evhttp_parse_query_str(name + len + (name[len] == '?'), &given) != 0) {
        return "the parameters must have the form NAME=VALUE&NAME=VALUE";
    }
    flaw = choose(out, name, len, &given);
    evhttp_clear_headers(&given);
    return flaw;
}

/* ---- results ------------------------------------------------------------- */

struct page {
    const struct web_query *query;
    json_t *items;
    char cursor[2 * WEB_PARAM_SIZE]; /* of the last item */
    size_t bytes;
    int has_more, has_failed;
};

static json_t *value_of(char type, const char *text)
{
    if (text == NULL) {
        return json_null();
    }
    return type == 's'
               ? json_string(text)
               : json_loads(text, JSON_DECODE_ANY | JSON_ALLOW_NUL, NULL);
}

static void add_item(void *page, const char *const values[SQL_COLUMNS_MAX])
{
    struct page *p = page;
    const struct web_statement *s = p->query->statement;
    json_t *item;
    size_t i;

    if (s->cursor[0] != '\0' && (json_array_size(p->items) == p->query->count ||
                                 p->bytes > PAGE_BYTES)) {
        p->has_more = 1;
        return;
    }
    item = json_object();
    for (i = 0; s->fields[i] != NULL; i++) {
        p->bytes += values[i] == NULL ? 0 : strlen(values[i]);
        p->has_failed |=
            json_object_set_new(item, s->fields[i] + TYPE_LEN,
                                value_of(s->fields[i][0], values[i]));
    }
    p->has_failed |= json_array_append_new(p->items, item);
    (void)snprintf(p->cursor, sizeof p->cursor, "%s",
                   values[i] == NULL ? "" : values[i]);
}

static int add_page(const struct web_query *q, struct sql_database *db,
                    json_t *answer)
{
    struct page page = {.query = q, .items = json_array()};
    const struct sql_reader reader = {add_item, &page};
    const char *params[WEB_PARAMS_MAX];
    int ok;

    for (int i = 0; i < q->param_count; i++) {
        params[i] = q->params[i];
    }
    ok = sql_select(db, q->statement->sql, params, q->param_count, &reader);
    page.has_failed |= json_object_set_new(answer, "items", page.items);
    page.has_failed |= json_object_set_new(
        answer, "next", page.has_more ? json_string(page.cursor) : json_null());
    return ok && (!page.has_failed ||
                  sql_fail(db, "a row is malformed, or there is no memory"));
}

/* It follows the page, so a deletion in between can only raise the height. */
static int add_coverage(struct sql_database *db, json_t *answer)
{
    char first[SQL_VALUE_SIZE];
    char id[SQL_VALUE_SIZE];

    return sql_query(db,
                     "SELECT CASE WHEN s.next_height < c.next_height THEN "
                     "c.next_height ELSE s.first_height END "
                     "FROM indexed_storage s, indexed_chain c",
                     first) &&
           sql_query(db, "SELECT id FROM indexed_chain", id) &&
           ((json_object_set_new(answer, "chain_id", json_string(id)) == 0 &&
             json_object_set_new(answer, "complete_from",
                                 json_integer(strtoll(first, NULL, 10))) ==
                 0) ||
            sql_fail(db, "out of memory"));
}

json_t *web_query_run(const struct web_query *query, struct sql_database *db)
{
    char height[SQL_VALUE_SIZE];
    json_t *answer;

    if (!sql_query(db, "SELECT stored_height FROM indexed_chain", height)) {
        return NULL;
    }
    answer =
        json_pack("{s:I}", "height", (json_int_t)strtoll(height, NULL, 10));
    if (answer == NULL) {
        (void)sql_fail(db, "out of memory");
    } else if (query->statement != NULL &&
               (!add_page(query, db, answer) ||
                (strcmp(query->statement->name, "changes") == 0 &&
                 !add_coverage(db, answer)))) {
        json_decref(answer);
        return NULL;
    }
    return answer;
}
