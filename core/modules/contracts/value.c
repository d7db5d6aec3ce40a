/* SPDX-License-Identifier: Apache-2.0
 *
 * value.c - checks lists, records, enums and the arguments of a call.
 */
#include "modules/contracts/value.h"

#include "base/bytes.h"
#include "base/status.h"

#define GAS_VALUE 60u
#define GAS_NAME 4u /* for each name that a search passes */

static int in_place(struct vt_checker *c, struct vt_view name)
{
    (void)vt_err_wrap(c->err, "%.*s", VT_QUOTE(name));
    return 0;
}

/* Returns d->count if the token names no member. */
static uint32_t find_member(struct vt_checker *c,
                            const struct vt_declaration *d,
                            const struct vt_token *name)
{
    uint32_t i = 0;

    while (i < d->count && !vt_view_eq(d->members[i].name, name->text)) {
        i++;
    }
    c->gas += (uint64_t)GAS_NAME * i;
    return i;
}

static int check_enum(struct vt_checker *c, const struct vt_type *type,
                      const struct vt_token *token)
{
    const struct vt_declaration *d = type->declaration;

    if (token == NULL || token->kind != VT_TOKEN_STRING ||
        find_member(c, d, token) == d->count) {
        (void)vt_check_fail(c, token, "one of the enum's values");
        return in_place(c, d->name);
    }
    vt_token_put_string(token, c->out);
    return 1;
}

static int check_list(struct vt_checker *c, const struct vt_type *type,
                      const struct vt_token *token)
{
    const struct vt_token *item;

    if (token == NULL || token->kind != VT_TOKEN_ARRAY) {
        return vt_check_fail(c, token, "a list");
    }
    item = token + 1;
    vt_put_literal(c->out, "[");
    for (uint32_t i = 0; i < token->count; i++, item = vt_token_next(item)) {
        (void)vt_buf_put(c->out, ",", i > 0);
        if (!vt_check_value(c, type->item, item)) {
            (void)vt_err_wrap(c->err, "item %u", i + 1);
            return 0;
        }
    }
    vt_put_literal(c->out, "]");
    return 1;
}

static int put_members(struct vt_checker *c, const struct vt_declaration *d,
                       const struct vt_token *const *values, int as_object)
{
    (void)vt_buf_put(c->out, "{", as_object != 0);
    for (uint32_t i = 0; i < d->count; i++) {
        const struct vt_typed_name *member = &d->members[i];

        (void)vt_buf_put(c->out, ",", i > 0 || !as_object);
        if (as_object) {
            vt_put_literal(c->out, "\"");
            (void)vt_buf_put(c->out, member->name.ptr, member->name.len);
            vt_put_literal(c->out, "\":");
        }
        if (!vt_check_value(c, member->type, values[i])) {
            return in_place(c, member->name);
        }
    }
    (void)vt_buf_put(c->out, "}", as_object != 0);
    return 1;
}

static int check_record(struct vt_checker *c, const struct vt_type *type,
                        const struct vt_token *token)
{
    const struct vt_declaration *d = type->declaration;
    const struct vt_token *values[VT_FIELDS_MAX] = {NULL};
    const struct vt_token *name;

    if (token == NULL || token->kind != VT_TOKEN_OBJECT) {
        (void)vt_check_fail(c, token, "a record");
        return in_place(c, d->name);
    }
    name = token + 1;
    for (uint32_t n = 0; n < token->count;
         n++, name = vt_token_next(name + 1)) {
        const uint32_t i = find_member(c, d, name);

        if (i == d->count || values[i] != NULL) {
            (void)vt_check_fail(c, name, "each of its fields once");
            return in_place(c, d->name);
        }
        values[i] = name + 1;
    }
    return put_members(c, d, values, 1);
}

static int check_kind(struct vt_checker *c, const struct vt_type *type,
                      const struct vt_token *token)
{
    switch (type->kind) {
    case VT_TYPE_OPTIONAL:
        if (token != NULL && token->kind != VT_TOKEN_NULL) {
            return vt_check_value(c, type->item, token);
        }
        vt_put_literal(c->out, "null");
        return 1;
    case VT_TYPE_LIST:
        return check_list(c, type, token);
    case VT_TYPE_RECORD:
        return check_record(c, type, token);
    case VT_TYPE_ENUM:
        return check_enum(c, type, token);
    default:
        return vt_check_scalar(c, type->kind, token);
    }
}

int vt_check_value(struct vt_checker *c, const struct vt_type *type,
                   const struct vt_token *token)
{
    c->gas += GAS_VALUE;
    if (!check_kind(c, type, token)) {
        return 0;
    }
    if (c->out->failed != VT_OK) {
        (void)vt_err_set(c->err, VT_E_LIMIT, "longer than %zu bytes",
                         c->out->max);
    }
    return c->out->failed == VT_OK;
}

int vt_check_members(struct vt_checker *c, const struct vt_declaration *d,
                     const struct vt_token *first, uint32_t count,
                     int as_object)
{
    const struct vt_token *values[VT_FIELDS_MAX] = {NULL};

    if (count > d->count) {
        (void)vt_err_set(c->err, VT_E_INVALID,
                         "expected at most %u values, but got %u", d->count,
                         count);
        return in_place(c, d->name);
    }
    for (uint32_t i = 0; i < count; i++, first = vt_token_next(first)) {
        values[i] = first;
    }
    return put_members(c, d, values, as_object) || in_place(c, d->name);
}

int vt_check_input(struct vt_checker *c, const struct vt_interface *interface,
                   const struct vt_token *root,
                   const struct vt_declaration **method)
{
    *method = NULL;
    if (root->kind != VT_TOKEN_ARRAY || root->count == 0 ||
        root[1].kind != VT_TOKEN_STRING) {
        return vt_check_fail(c, root, "[\"method\", argument...]");
    }
    c->gas += (uint64_t)GAS_NAME * interface->methods.count;
    *method = vt_declaration_find(&interface->methods, root[1].text);
    if (*method == NULL) {
        (void)vt_err_set(c->err, VT_E_INVALID, "%.*s has no method \"%.*s\"",
                         VT_QUOTE(interface->name), VT_QUOTE(root[1].text));
        return 0;
    }
    vt_put_literal(c->out, "[");
    vt_token_put_string(&root[1], c->out);
    return vt_check_members(c, *method, root + 2, root->count - 1, 0) &&
           vt_buf_put_u8(c->out, ']') == VT_OK;
}

/* ---- the same from text -------------------------------------------------- */

static vt_status conclude(const struct vt_checker *c, struct vt_buf *tokens,
                          int is_good)
{
    const vt_status status = tokens->failed == VT_E_NOMEM ? VT_E_NOMEM
                             : c->out->failed != VT_OK    ? c->out->failed
                             : is_good                    ? VT_OK
                                                          : VT_E_INVALID;

    vt_buf_fini(tokens);
    return status;
}

vt_status vt_value_check(const struct vt_rules *rules,
                         const struct vt_type *type, struct vt_view json,
                         struct vt_buf *out, struct vt_err *err)
{
    struct vt_checker c = {.rules = rules, .out = out, .err = err};
    struct vt_buf tokens = VT_TOKENS_INIT;
    const struct vt_token *root;
    const int is_good = vt_tokens_parse(json, &tokens, &root, err) == VT_OK &&
                        vt_check_value(&c, type, root);

    return conclude(&c, &tokens, is_good);
}

vt_status vt_input_check(const struct vt_rules *rules,
                         const struct vt_interface *interface,
                         struct vt_view json,
                         const struct vt_declaration **method,
                         struct vt_buf *out, struct vt_err *err)
{
    struct vt_checker c = {.rules = rules, .out = out, .err = err};
    struct vt_buf tokens = VT_TOKENS_INIT;
    const struct vt_token *root;
    int is_good = vt_tokens_parse(json, &tokens, &root, err) == VT_OK;

    *method = NULL;
    is_good = is_good && vt_check_input(&c, interface, root, method);
    return conclude(&c, &tokens, is_good);
}

vt_status vt_storage_key_encode(const struct vt_rules *rules,
                                const struct vt_declaration *storage,
                                struct vt_view json, struct vt_buf *out,
                                struct vt_err *err)
{
    struct vt_checker c = {.rules = rules, .out = out, .err = err};
    struct vt_buf tokens = VT_TOKENS_INIT;
    const struct vt_token *root;
    const int is_good =
        vt_tokens_parse(json, &tokens, &root, err) == VT_OK &&
        (root->kind == VT_TOKEN_ARRAY || vt_check_fail(&c, root, "a list")) &&
        vt_check_key(&c, storage, root + 1, root->count);

    return conclude(&c, &tokens, is_good);
}
