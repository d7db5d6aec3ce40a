/* SPDX-License-Identifier: Apache-2.0
 *
 * pages.c - see pages.h. It joins canonical text, so no number is rounded.
 */
#include "modules/contracts/cli/pages.h"

#include "base/bytes.h"
#include "modules/contracts/tokens.h"

static const struct vt_type *field_type(const struct vt_declaration *record,
                                        const char *name)
{
    for (uint32_t i = 0; i < record->count; i++) {
        if (vt_view_eq(record->members[i].name, vt_view_str(name))) {
            return record->members[i].type;
        }
    }
    return NULL;
}

const struct vt_type *vt_paged_items(const struct vt_declaration *method)
{
    const struct vt_typed_name *after;
    const struct vt_type *items;
    const struct vt_type *next;

    if (method == NULL || (method->flags & VT_METHOD_VIEW) == 0 ||
        method->count == 0 || method->result == NULL ||
        method->result->kind != VT_TYPE_RECORD) {
        return NULL;
    }
    after = &method->members[method->count - 1];
    items = field_type(method->result->declaration, "items");
    next = field_type(method->result->declaration, "next");
    return vt_view_eq(after->name, vt_view_str("after")) &&
                   after->type->kind == VT_TYPE_OPTIONAL && next != NULL &&
                   vt_view_eq(next->text, after->type->text) && items != NULL &&
                   items->kind == VT_TYPE_LIST
               ? items
               : NULL;
}

/* Returns empty text if the object has no such member. */
static struct vt_view member_text(const struct vt_token *object,
                                  const char *wanted)
{
    const struct vt_token *name = object + 1;

    for (uint32_t i = 0; object->kind == VT_TOKEN_OBJECT && i < object->count;
         i++, name = vt_token_next(name + 1)) {
        if (vt_view_eq(name->text, vt_view_str(wanted))) {
            return vt_token_source(name + 1);
        }
    }
    return vt_view_of(NULL, 0);
}

/* Returns where the last argument of a canonical input starts, or 0. */
static size_t find_cursor(const struct vt_buf *input)
{
    SCOPED_BUF tokens = VT_TOKENS_INIT;
    struct vt_err err = VT_ERR_INIT;
    const struct vt_token *root;
    const struct vt_token *last;

    if (vt_tokens_parse(vt_buf_view(input), &tokens, &root, &err) != VT_OK) {
        return 0;
    }
    last = root + 1;
    for (uint32_t i = 1; i < root->count; i++) {
        last = vt_token_next(last);
    }
    return (size_t)(vt_token_source(last).ptr - input->data);
}

/* Adds the items of pages->last, and puts its `next` into the input. The input
 * is emptied after the last page. */
static int take_page(struct vt_cli *cli, struct vt_pages *pages,
                     struct vt_buf *input, size_t cursor_at)
{
    SCOPED_BUF output = VT_BUF_INIT(VT_RUN_OUTPUT_MAX);
    SCOPED_BUF tokens = VT_TOKENS_INIT;
    struct vt_err err = VT_ERR_INIT;
    const struct vt_token *root;
    struct vt_view items;
    struct vt_view next;

    if (vt_json_get_hex(pages->last, "run.output", &output, &err) != VT_OK ||
        vt_tokens_parse(vt_buf_view(&output), &tokens, &root, &err) != VT_OK) {
        return vt_cli_bad_answer(cli, "contract.ask", &err);
    }
    items = member_text(root, "items");
    next = member_text(root, "next");
    if (items.len < 2 || next.len == 0) {
        return vt_cli_failed(
            cli, "the result is no page; was the contract upgraded?");
    }
    (void)vt_buf_put(&pages->items, ",", pages->items.len > 1 && items.len > 2);
    (void)vt_buf_put(&pages->items, items.ptr + 1, items.len - 2);
    if (vt_view_eq(next, vt_view_str("null"))) {
        vt_buf_clear(input);
        return 0;
    }
    if (vt_view_eq(next, vt_view_of(input->data + cursor_at,
                                    input->len - cursor_at - 1))) {
        return vt_cli_failed(
            cli, "the pages never end: `next` is the same as `after`");
    }
    input->len = cursor_at;
    (void)vt_buf_put(input, next.ptr, next.len);
    return vt_buf_put_u8(input, ']') == VT_OK ? 0 : vt_cli_no_memory(cli);
}

static int read_all(struct vt_target *t, struct vt_invocation call,
                    struct vt_buf *input, struct vt_pages *pages)
{
    const size_t cursor_at = find_cursor(input);
    int code = cursor_at == 0 ? vt_cli_no_memory(t->cli) : 0;

    while (code == 0 && input->len > 0) {
        if (pages->count == VT_PAGES_MAX || pages->items.failed != VT_OK) {
            return vt_cli_failed(t->cli,
                                 "--all reads at most %u pages and 64 MiB; "
                                 "ask for less, or for one page at a time",
                                 VT_PAGES_MAX);
        }
        vt_json_free(pages->last);
        pages->last = NULL;
        call.payload.input = vt_buf_view(input);
        code = t->ops->invoke(t, &call, &pages->last);
        if (code != 0 || !vt_outcome_is_done(pages->last)) {
            return code;
        }
        if (pages->count++ == 0) {
            pages->first_height = vt_json_u64_or(pages->last, "run.height", 0);
        }
        pages->gas_used += vt_json_u64_or(pages->last, "run.gas_used", 0);
        code = take_page(t->cli, pages, input, cursor_at);
    }
    return code != 0 || vt_buf_put_u8(&pages->items, ']') == VT_OK
               ? code
               : vt_cli_failed(t->cli, "--all reads at most 64 MiB");
}

int vt_pages_read(struct vt_target *t, const struct vt_interface *interface,
                  const struct vt_invocation *call, struct vt_pages *out)
{
    SCOPED_BUF input = VT_BUF_INIT(2 * (size_t)VT_TX_MAX);
    const struct vt_declaration *method = NULL;
    struct vt_err err = VT_ERR_INIT;

    *out = (struct vt_pages){.items = VT_BUF_INIT(VT_PAGES_BYTES_MAX)};
    (void)vt_buf_put_u8(&out->items, '[');
    if (interface != NULL &&
        vt_input_check(t->rules, interface, call->payload.input, &method,
                       &input, &err) != VT_OK) {
        return vt_cli_bad_input(t->cli, "%s", err.text);
    }
    return vt_paged_items(method) != NULL && call->mode == VT_MODE_QUERY
               ? read_all(t, *call, &input, out)
               : vt_cli_bad_input(t->cli, "--all needs a view whose last "
                                          "parameter is an optional `after`, "
                                          "and whose result has a list `items` "
                                          "and a `next` of that type");
}

void vt_pages_fini(struct vt_pages *pages)
{
    vt_buf_fini(&pages->items);
    vt_json_free(pages->last);
    pages->last = NULL;
}
