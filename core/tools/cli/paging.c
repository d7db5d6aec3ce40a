/* SPDX-License-Identifier: Apache-2.0
 *
 * paging.c - fetches all pages of a list.
 */
#include "cli/node.h"

#include "api/codes.h"
#include "base/status.h"
#include "cli/table.h"

#include <string.h>

#define PAGE_SIZE 256u /* no list is cut off below this length */
#define PAGES_MAX 40000u
#define SCAN_PAGE 200u
#define SCAN_PAGES_MAX 5000u

struct listing {
    const char *method, *key;
    struct vt_json *params;
    int is_forward; /* pages continue with `after`, not `before` */
};

/* Nodes of earlier releases refuse the parameter `count`. */
static int has_paging(struct vt_cli *cli, const struct listing *l)
{
    struct vt_client *client = NULL;
    SCOPED_JSON params =
        vt_json_object(MEMBERS_OF(l->params), AS_NUMBER("count", 0));
    SCOPED_JSON result = NULL;
    int64_t code = 0;

    if (params != NULL && vt_cli_client(cli, &client) == 0 &&
        vt_client_call(client, l->method, params, 0, &result, NULL) ==
            VT_E_DENIED) {
        (void)vt_json_get_i64(vt_client_error(client), "code", &code, NULL);
    }
    return code != VT_RPC_PARAMS;
}

/* Adds the list of each page to the array that `pages` has open. */
static int fetch_pages(struct vt_cli *cli, const struct listing *l,
                       struct vt_json_maker *pages)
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

/* Replaces the list in *result by the items of all pages. */
static vt_status join(const struct listing *l, const struct vt_json *pages,
                      struct vt_json **result)
{
    const size_t count = vt_json_count(pages);
    const struct vt_json *value;
    const char *key = NULL;
    struct vt_json_maker m;

    if (l->key[0] == '\0') {
        vt_json_begin_array(&m);
    } else {
        vt_json_begin(&m);
        for (size_t i = 0; (value = vt_json_member(*result, i, &key)) != NULL;
             i++) {
            if (strcmp(key, l->key) != 0 && strcmp(key, "incomplete") != 0) {
                vt_json_put(&m, key, value);
            }
        }
        vt_json_open_array(&m, l->key);
    }
    for (size_t i = 0; i < count; i++) {
        const struct vt_json *page =
            vt_json_item(pages, l->is_forward ? i : count - 1 - i);

        VT_JSON_FOR (item, page) {
            vt_json_put(&m, NULL, item);
        }
    }
    vt_json_free(*result);
    *result = NULL;
    return vt_json_end(&m, result);
}

static int complete(struct vt_cli *cli, const struct listing *l,
                    struct vt_json **result)
{
    SCOPED_JSON pages = NULL;
    struct vt_json_maker m;
    int code;

    vt_json_begin_array(&m);
    code = fetch_pages(cli, l, &m);
    if (vt_json_end(&m, &pages) != VT_OK || join(l, pages, result) != VT_OK) {
        code = code != 0 ? code
                         : vt_cli_bad_answer(
                               cli, l->method,
                               &(struct vt_err){.text = "a page has no list"});
    }
    if (code != 0) {
        vt_json_free(*result);
        *result = NULL;
    }
    return code;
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
                      : vt_json_count(vt_json_at(*out, key)) >= PAGE_SIZE) &&
        has_paging(cli, &l)) {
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

int vt_cli_scan_all(struct vt_cli *cli, const char *method,
                    struct vt_json_maker *params, struct vt_json **out)
{
    SCOPED_JSON fixed = vt_cli_made(cli, params);
    SCOPED_JSON page = NULL;
    struct vt_json_maker all;
    int code = fixed == NULL ? cli->exit_code : 0;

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
                                SCAN_PAGE * SCAN_PAGES_MAX, method)
                : vt_cli_query(cli, method, &page, MEMBERS_OF(fixed),
                               AS_NUMBER("count", SCAN_PAGE),
                               IF_TEXT("after", next));
        VT_JSON_FOR (item, vt_json_at(page, "items")) {
            vt_json_put(&all, NULL, item);
        }
    }
    *out = vt_cli_made(cli, &all);
    return code != 0 || *out != NULL ? code : cli->exit_code;
}
