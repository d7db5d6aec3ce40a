/* SPDX-License-Identifier: Apache-2.0
 *
 * params.c - parameters of methods: read once for all methods, with
 * an error that names the parameter and what it may be.
 */
#include "api/params.h"

#include "base/bytes.h"
#include "base/status.h"

#include <stdio.h>

static void *member(struct vt_args *args, size_t offset)
{
    return (char *)args + offset;
}

static int read_stage(const char *text, enum vt_api_stage *out)
{
    for (uint32_t i = 0; i < VT_API_STAGES; i++) {
        if (strcmp(text, vt_api_stage_names[i]) == 0) {
            *out = (enum vt_api_stage)i;
            return 1;
        }
    }
    return 0;
}

static vt_status require(const struct vt_param *p, int is_valid,
                         struct vt_err *err)
{
    return is_valid ? VT_OK
                    : vt_err_set(err, VT_E_INVALID, "'%s' is invalid", p->name);
}

static vt_status require_range(const struct vt_param *p, uint64_t value,
                               struct vt_err *err)
{
    const char *problem = p->type == VT_PARAM_INTEGER ? "out of range"
                          : value == 0                ? "empty"
                                                      : "too long";

    return value >= p->min && value <= p->max
               ? VT_OK
               : vt_err_set(err, VT_E_INVALID, "'%s' is %s", p->name, problem);
}

static vt_status read_text(const struct vt_param *p, const char *text,
                           void *out, struct vt_err *err)
{
    switch (p->type) {
    case VT_PARAM_ADDRESS:
        return vt_address_read(text, out, err);
    case VT_PARAM_STAGE:
        return require(p, read_stage(text, out), err);
    case VT_PARAM_PLACE:
        return require(p, vt_place_read(text, out), err);
    default:
        *(const char **)out = text;
        return p->check != NULL ? require(p, p->check(vt_view_str(text)), err)
                                : require_range(p, strlen(text), err);
    }
}

static vt_status read_value(const struct vt_param *p,
                            const struct vt_json *json, void *out,
                            struct vt_err *err)
{
    const char *text = NULL;
    vt_status status;

    switch (p->type) {
    case VT_PARAM_BOOL:
        return vt_json_get_bool(json, p->name, out, err);
    case VT_PARAM_HASH:
        return vt_json_get_hash(json, p->name, out, err);
    case VT_PARAM_INTEGER:
        status = vt_json_get_u64(json, p->name, out, err);
        return status == VT_OK ? require_range(p, *(uint64_t *)out, err)
                               : status;
    case VT_PARAM_HEX:
        vt_buf_init(out, (size_t)p->max);
        status = vt_json_get_hex(json, p->name, out, err);
        return status == VT_OK ? require_range(p, vt_buf_view(out).len, err)
                               : status;
    default:
        status = vt_json_get_text(json, p->name, &text, err);
        return status == VT_OK ? read_text(p, text, out, err) : status;
    }
}

static vt_status read_param(const struct vt_param *p, struct vt_args *args,
                            struct vt_err *err)
{
    const int is_given = vt_json_at(args->json, p->name) != NULL;

    if (!is_given && p->is_required) {
        return vt_err_set(err, VT_E_INVALID, "'%s' is missing", p->name);
    }
    if (!is_given && p->type == VT_PARAM_INTEGER) {
        *(uint64_t *)member(args, p->offset) = p->fallback;
    }
    if (!is_given || p->type == VT_PARAM_JSON) {
        return VT_OK;
    }
    *(int *)member(args, p->given_offset) = 1;
    return read_value(p, args->json, member(args, p->offset), err);
}

static void list_names(const struct vt_method *method,
                       struct vt_param_error *error)
{
    char *list = error->allowed;

    list[0] = '\0';
    for (const struct vt_param *p = method->params; p->name != NULL; p++) {
        const size_t len = strlen(list);

        (void)snprintf(list + len, sizeof error->allowed - len, "%s%s",
                       len == 0 ? "" : ", ", p->name);
    }
}

vt_status vt_params_name(const struct vt_method *method,
                         const struct vt_json *array, struct vt_json **out,
                         struct vt_param_error *error)
{
    const size_t given = vt_json_count(array);
    struct vt_json_maker m;
    size_t count = 0;

    while (method->params[count].name != NULL) {
        count++;
    }
    if (given > count) {
        list_names(method, error);
        error->name[0] = '\0';
        (void)snprintf(
            error->message, sizeof error->message,
            "too many parameters: %zu are given, and %.60s has: %.255s", given,
            method->name, count == 0 ? "none" : error->allowed);
        return VT_E_INVALID;
    }
    vt_json_begin(&m);
    for (size_t i = 0; i < given; i++) {
        if (!vt_json_is_null(vt_json_item(array, i))) {
            vt_json_put(&m, method->params[i].name, vt_json_item(array, i));
        }
    }
    return vt_json_end(&m, out);
}

/* A misspelt optional parameter must not be taken for one not given. */
static int is_known(const struct vt_method *method, const char *name,
                    struct vt_param_error *error)
{
    const char *list = error->allowed;

    for (const struct vt_param *p = method->params; p->name != NULL; p++) {
        if (strcmp(p->name, name) == 0) {
            return 1;
        }
    }
    list_names(method, error);
    (void)snprintf(error->name, sizeof error->name, "%.60s", name);
    (void)snprintf(error->message, sizeof error->message,
                   "%.60s has no parameter '%.60s'; it has: %.255s",
                   method->name, name, list[0] == '\0' ? "none" : list);
    return 0;
}

vt_status vt_args_read(const struct vt_method *method,
                       const struct vt_json *json, struct vt_args *out,
                       struct vt_param_error *error)
{
    struct vt_err err = VT_ERR_INIT;
    const char *name = NULL;

    *out = (struct vt_args){.method = method, .json = json};
    if (json != NULL && !vt_json_is_object(json)) {
        *error =
            (struct vt_param_error){"", "an object or an array",
                                    "'params' must be an object or an array"};
        return VT_E_INVALID;
    }
    for (size_t i = 0; vt_json_member(json, i, &name) != NULL; i++) {
        if (!is_known(method, name, error)) {
            return VT_E_INVALID;
        }
    }
    for (const struct vt_param *p = method->params; p->name != NULL; p++) {
        if (read_param(p, out, &err) != VT_OK) {
            (void)snprintf(error->name, sizeof error->name, "%s", p->name);
            (void)snprintf(error->allowed, sizeof error->allowed, "%s",
                           p->form);
            (void)snprintf(error->message, sizeof error->message,
                           "%.255s; '%s' is %s", err.text, p->name, p->form);
            return VT_E_INVALID;
        }
    }
    return VT_OK;
}

void vt_args_fini(struct vt_args *args)
{
    for (const struct vt_param *p = args->method->params; p->name != NULL;
         p++) {
        if (p->type == VT_PARAM_HEX) {
            vt_buf_fini(member(args, p->offset));
        }
    }
}
