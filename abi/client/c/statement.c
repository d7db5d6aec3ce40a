/* SPDX-License-Identifier: Apache-2.0
 *
 * statement.c - joins the pages of an account's statement.
 */
#include "client.h"

#define PAGE_MAX 1000u

struct paging {
    const char *address;
    const vtc_statement_options *options;
    struct vt_json *end;  /* the page of the newest entry */
    struct vt_json *last; /* the page that was read last, or NULL */
};

static struct vt_json *make_params(const struct paging *p, int is_end,
                                   vtc_error *error)
{
    const vtc_statement_options *o = p->options;
    const uint64_t size = o->page_size == 0 ? PAGE_MAX : o->page_size;
    struct vt_json_maker m;

    vt_json_begin(&m);
    vt_json_put_text(&m, "address", p->address);
    vt_json_put_bool(&m, "newest_first", is_end);
    vt_json_put_u64(&m, "count", is_end ? 1 : size);
    sdk_put_number(&m, "from_ms", o->from_ms);
    if (o->to_ms != 0) {
        sdk_put_number(&m, "to_ms", o->to_ms);
    }
    if (o->asset != NULL) {
        vt_json_put_text(&m, "asset", sdk_asset_name(o->asset, error).text);
    }
    if (p->last != NULL) {
        vt_json_put(&m, "page", vt_json_at(p->last, "next"));
    }
    return sdk_end(&m, error);
}

static int is_same_text(const struct vt_json *a, const char *path_a,
                        const struct vt_json *b, const char *path_b)
{
    return strcmp(vt_json_text_or(a, path_a, ""),
                  vt_json_text_or(b, path_b, "")) == 0;
}

static uint64_t number_of(const struct vt_json *json, const char *path)
{
    uint64_t number;

    return sdk_get_number(json, path, &number) ? number : 0;
}

static uint64_t last_height(const struct vt_json *page)
{
    const struct vt_json *entries = vt_json_at(page, "entries");
    const size_t count = vt_json_count(entries);

    return count == 0 ? 0
                      : number_of(vt_json_item(entries, count - 1), "height");
}

static int continues(const struct paging *p, const struct vt_json *page)
{
    const uint64_t height = number_of(page, "height");

    return height >= number_of(p->end, "height") &&
           height >= last_height(p->end) &&
           is_same_text(page, "opening", p->last, "closing") &&
           number_of(page, "complete_from") <= last_height(p->last) &&
           !is_same_text(page, "next", p->last, "next");
}

static struct vt_json *ask(struct sdk_connection *c, const struct paging *p,
                           int is_end, vtc_error *error)
{
    SDK_JSON params = make_params(p, is_end, error);

    return sdk_call_with(c, "account.statement", params, error);
}

static void ask_page(struct sdk_connection *c, void *context, vtc_error *error)
{
    struct paging *p = context;
    SDK_JSON page = NULL;

    /* The end is fixed first, because the account may go on paying meanwhile.
     */
    if (p->last == NULL) {
        vt_json_free(p->end);
        p->end = ask(c, p, 1, error);
    }
    page = ask(c, p, 0, error);
    if (p->last != NULL && !continues(p, page)) {
        sdk_fail(error, VTC_UNAVAILABLE,
                 "%s lacks entries of this statement, as it is behind or has "
                 "pruned them",
                 c->node->args.endpoint);
    }
    if (sdk_ok(error)) {
        vt_json_free(p->last);
        p->last = vt_json_hold(page);
    }
}

/* Returns whether to go on with another page. */
static int visit_page(const struct paging *p, vtc_entry_fn *visit,
                      void *context, vtc_error *error)
{
    const struct vt_json *entries = vt_json_at(p->last, "entries");
    const uint64_t end = last_height(p->end);

    for (size_t i = 0; i < vt_json_count(entries) && sdk_ok(error); i++) {
        if (number_of(vt_json_item(entries, i), "height") > end) {
            return 0;
        }
        if (visit != NULL &&
            visit(context, sdk_borrowed(vt_json_item(entries, i))) != 0) {
            sdk_fail(error, VTC_INPUT,
                     "the function for entries has ended the statement");
        }
    }
    return sdk_ok(error) && vt_json_text_or(p->last, "next", NULL) != NULL;
}

vtc_value *vtc_statement(vtc_client *client, const char *address,
                         const vtc_statement_options *options,
                         vtc_entry_fn *visit, void *context, vtc_error *error)
{
    static const vtc_statement_options defaults;
    struct paging p = {.address = address,
                       .options = options == NULL ? &defaults : options};
    SDK_JSON first = NULL;
    struct vt_address parsed;
    struct vt_json_maker m;

    if (!sdk_given(client, "the client", error) ||
        !sdk_parse_address(address, &parsed, error)) {
        return NULL;
    }
    sdk_run(client, SDK_HEALTHY, 0, ask_page, &p, error);
    first = vt_json_hold(p.last);
    while (visit_page(&p, visit, context, error)) {
        sdk_run(client, SDK_HEALTHY, 0, ask_page, &p, error);
    }
    vt_json_begin(&m);
    vt_json_put(&m, "opening", vt_json_at(first, "opening"));
    vt_json_put(&m, "closing", vt_json_at(p.end, "closing"));
    vt_json_put(&m, "complete_from", vt_json_at(first, "complete_from"));
    vt_json_free(p.last);
    vt_json_free(p.end);
    return sdk_owned(sdk_end(&m, error));
}
