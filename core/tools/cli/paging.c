/* SPDX-License-Identifier: Apache-2.0
 *
 * paging.c - fetches all pages of a list.
 */
#include "cli/node.h"

#include "base/status.h"
#include "cli/table.h"

#include <string.h>

#define PAGE_SIZE 256u /* no list is cut off below this length */
#define PAGES_MAX 40000u
#define READINGS_MAX 5u
#define SCAN_PAGE 200u
#define SCAN_PAGES_MAX 5000u

struct listing {
    const char *method, *key;
    struct vt_json *params;
    int is_forward; /* pages continue with `after`, not `before` */
};

/* The heights of the pages that were read. Lists without one stay at 0. */
struct heights {
    uint64_t first;
    int is_mixed;
};

static void note_height(struct heights *seen, const struct vt_json *page)
{
    const uint64_t height = vt_json_u64_or(page, "height", 0);

    seen->first = seen->first == 0 ? height : seen->first;
    seen->is_mixed |= height != seen->first;
}

/* Nodes answer only from their newest state, so a height cannot be pinned. But
 * if two readings in a row agree, they show the state that lay between them. A
 * service reads again in its next round, and must not starve on a busy chain.
 */
int vt_cli_read_at_one_height(struct vt_cli *cli, vt_cli_list_reader *read,
                              void *context, struct vt_json **out)
{
    SCOPED_JSON previous = NULL;

    for (unsigned i = 0; i < READINGS_MAX; i++) {
        SCOPED_JSON list = NULL;
        int is_mixed = 0;
        const int code = read(cli, context, &list, &is_mixed);

        if (code != 0) {
            return code;
        }
        if (!is_mixed || vt_json_equal(list, previous) || cli->is_service ||
            vt_cli_allows_stale(cli)) {
            *out = vt_json_hold(list);
            return 0;
        }
        vt_json_free(previous);
        previous = vt_json_hold(list);
    }
    return vt_cli_fail(cli, VT_EXIT_FAILED, "list_changed",
                       "the list changed during each of %u readings of its "
                       "pages; try again, or accept rows of several heights "
                       "with --allow-stale",
                       READINGS_MAX);
}

/* Adds the list of each page to the array that `pages` has open. */
static int fetch_pages(struct vt_cli *cli, const struct listing *l,
                       struct vt_json_maker *pages, struct heights *seen)
{
    struct vt_json *next = NULL;

    for (uint32_t i = 0; i < PAGES_MAX; i++) {
        SCOPED_JSON page = NULL;
        struct vt_json_maker m;
        int code;

        vt_json_begin(&m);
        vt_json_put_members(&m, l->params);
        vt_json_put_u64(&m, "count", PAGE_SIZE);
        if (next != NULL) {
            vt_json_put(&m, l->is_forward ? "after" : "before", next);
        }
        vt_json_free(next);
        code = vt_cli_call(cli, l->method, &m, 0, &page);
        if (code != 0) {
            return code;
        }
        note_height(seen, page);
        vt_json_put(pages, NULL,
                    vt_json_at(page, l->key[0] == '\0' ? "items" : l->key));
        next = vt_json_hold(vt_json_at(page, "next"));
        if (vt_json_is_null(next)) {
            vt_json_free(next);
            return 0;
        }
    }
    vt_json_free(next);
    return vt_cli_fail(cli, VT_EXIT_FAILED, "limit",
                       "%s has more than %u pages; use the API to read it",
                       l->method, PAGES_MAX);
}

static int read_list(struct vt_cli *cli, void *context, struct vt_json **out,
                     int *is_mixed)
{
    const struct listing *l = context;
    struct heights seen = {0};
    SCOPED_JSON pages = NULL;
    struct vt_json_maker m;
    size_t count;
    int code;

    vt_json_begin_array(&m);
    code = fetch_pages(cli, l, &m, &seen);
    if (vt_json_end(&m, &pages) != VT_OK || code != 0) {
        return code != 0 ? code
                         : vt_cli_bad_answer(
                               cli, l->method,
                               &(struct vt_err){.text = "a page has no list"});
    }
    count = vt_json_count(pages);
    vt_json_begin_array(&m);
    for (size_t i = 0; i < count; i++) {
        VT_JSON_FOR (item,
                     vt_json_item(pages, l->is_forward ? i : count - 1 - i)) {
            vt_json_put(&m, NULL, item);
        }
    }
    *is_mixed = seen.is_mixed;
    *out = vt_cli_made(cli, &m);
    return *out == NULL ? cli->exit_code : 0;
}

/* Replaces the list in *result by the items of all pages. */
static int complete(struct vt_cli *cli, struct listing *l,
                    struct vt_json **result)
{
    SCOPED_JSON first = *result;
    SCOPED_JSON list = NULL;
    const struct vt_json *value;
    const char *key = NULL;
    struct vt_json_maker m;

    *result = NULL;
    if (l->key[0] == '\0') {
        return vt_cli_read_at_one_height(cli, read_list, l, result);
    }
    if (vt_cli_read_at_one_height(cli, read_list, l, &list) != 0) {
        return cli->exit_code;
    }
    vt_json_begin(&m);
    for (size_t i = 0; (value = vt_json_member(first, i, &key)) != NULL; i++) {
        if (strcmp(key, "incomplete") != 0) {
            vt_json_put(&m, key, strcmp(key, l->key) == 0 ? list : value);
        }
    }
    *result = vt_cli_made(cli, &m);
    return *result == NULL ? cli->exit_code : 0;
}

int vt_cli_call_all(struct vt_cli *cli, const char *method,
                    struct vt_json_maker *params, const char *key,
                    struct vt_json **out)
{
    struct listing l = {.method = method, .key = key};
    struct vt_json_maker m;
    int code;

    if (params == NULL || params->failed != VT_OK) {
        return vt_cli_call(cli, method, params, 0, out);
    }
    (void)vt_json_end(params, &l.params);
    vt_json_begin(&m);
    vt_json_put_members(&m, l.params);
    code = vt_cli_call(cli, method, &m, 0, out);
    /* Only account.get says that it is incomplete, and only it pages forward.
     */
    l.is_forward = strcmp(key, "balances") == 0;
    if (code == 0 &&
        (l.is_forward ? vt_json_bool_or(*out, "incomplete", 0)
                      : vt_json_count(vt_json_at(*out, key)) >= PAGE_SIZE)) {
        code = complete(cli, &l, out);
    }
    vt_json_free(l.params);
    return code;
}

int vt_cli_show_list(struct vt_cli *cli, const char *method,
                     struct vt_json_maker *params,
                     const struct vt_column *columns, size_t count,
                     const char *none)
{
    struct vt_json *rows = NULL;
    struct vt_err err = VT_ERR_INIT;
    const struct vt_json *array = NULL;
    int code = vt_cli_call_all(cli, method, params, "", &rows);

    if (code != 0) {
        return code;
    }
    if (cli->json) {
        return vt_cli_emit(cli, rows);
    }
    if (vt_json_get_array(rows, "", &array, &err) != VT_OK) {
        code = vt_cli_bad_answer(cli, method, &err);
    } else {
        (void)vt_table_array(array, columns, count, none, stdout);
    }
    vt_json_free(rows);
    return code;
}

static int read_scan(struct vt_cli *cli, void *context, struct vt_json **out,
                     int *is_mixed)
{
    const struct listing *l = context;
    struct heights seen = {0};
    SCOPED_JSON page = NULL;
    struct vt_json_maker all;
    int code = 0;

    vt_json_begin_array(&all);
    for (uint32_t i = 0; code == 0; i++) {
        SCOPED_JSON previous = page;
        const char *next = vt_json_text_or(previous, "next", NULL);

        page = NULL;
        if (i > 0 && next == NULL) {
            break;
        }
        code =
            i == SCAN_PAGES_MAX
                ? vt_cli_failed(cli, "there are over %u items; page through %s",
                                SCAN_PAGE * SCAN_PAGES_MAX, l->method)
                : vt_cli_query(cli, l->method, &page, MEMBERS_OF(l->params),
                               AS_NUMBER("count", SCAN_PAGE),
                               IF_TEXT("after", next));
        note_height(&seen, page);
        VT_JSON_FOR (item, vt_json_at(page, "items")) {
            vt_json_put(&all, NULL, item);
        }
    }
    *is_mixed = seen.is_mixed;
    *out = vt_cli_made(cli, &all);
    return code != 0 || *out != NULL ? code : cli->exit_code;
}

int vt_cli_scan_all(struct vt_cli *cli, const char *method,
                    struct vt_json_maker *params, struct vt_json **out)
{
    SCOPED_JSON fixed = vt_cli_made(cli, params);
    struct listing l = {.method = method, .params = fixed};

    return fixed == NULL ? cli->exit_code
                         : vt_cli_read_at_one_height(cli, read_scan, &l, out);
}
