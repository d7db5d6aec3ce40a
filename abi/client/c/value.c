/* SPDX-License-Identifier: Apache-2.0
 *
 * value.c - the public face of core/json.
 */
#include "internal.h"

#define EXACT_MAX (UINT64_C(1) << 53)

void sdk_put_number(struct vt_json_maker *m, const char *key, uint64_t number)
{
    if (number <= EXACT_MAX) {
        vt_json_put_u64(m, key, number);
    } else {
        vt_json_put_amount(m, key, vt_amount_u64(number), 0);
    }
}

static int parse_digits(const char *text, uint64_t *out)
{
    struct vt_amount number;

    if (vt_amount_parse(text, 0, &number, NULL) != VT_OK || number.hi != 0) {
        return 0;
    }
    *out = number.lo;
    return 1;
}

int sdk_get_number(const struct vt_json *json, const char *path, uint64_t *out)
{
    return vt_json_get_u64(json, path, out, NULL) == VT_OK ||
           parse_digits(vt_json_text_or(json, path, ""), out);
}

struct vt_json *sdk_end(struct vt_json_maker *m, vtc_error *error)
{
    struct vt_json *json = NULL;

    if (!sdk_check(vt_json_end(m, &json), VTC_INPUT, NULL, error)) {
        vt_json_free(json);
        return NULL;
    }
    return json;
}

vtc_value *vtc_value_new(vtc_error *error, const char *format, ...)
{
    struct vt_json *json;

    SDK_FORMAT_ARGUMENTS(json, error, format);
    return sdk_owned(json);
}

vtc_value *vtc_value_copy(const vtc_value *value)
{
    return sdk_owned(vt_json_hold(sdk_json(value)));
}

void vtc_value_free(vtc_value *value)
{
    vt_json_free((struct vt_json *)(void *)value);
}

char *vtc_value_json(const vtc_value *value, vtc_error *error)
{
    SDK_BUF text = VT_BUF_INIT(SIZE_MAX / 2);
    char *copy;

    if (!sdk_given(value, "the value", error) ||
        !sdk_check(vt_json_print(sdk_json(value), 0, &text), VTC_SYSTEM, NULL,
                   error)) {
        return NULL;
    }
    copy = sdk_alloc(text.len + 1, error);
    return copy == NULL ? NULL : memcpy(copy, text.data, text.len);
}

const vtc_value *vtc_value_at(const vtc_value *value, const char *path)
{
    return sdk_borrowed(vt_json_at(sdk_json(value), path));
}

const char *vtc_value_text(const vtc_value *value, const char *path)
{
    return vt_json_text_or(sdk_json(value), path, NULL);
}

int64_t vtc_value_int(const vtc_value *value, const char *path,
                      int64_t fallback)
{
    const struct vt_json *json = vt_json_at(sdk_json(value), path);
    const char *text = vt_json_text_or(json, "", "");
    const unsigned is_negative = text[0] == '-';
    uint64_t magnitude = 0;
    int64_t number = fallback;
    int flag = 0;

    if (vt_json_get_bool(json, "", &flag, NULL) == VT_OK) {
        return flag;
    }
    if (parse_digits(text + is_negative, &magnitude) &&
        magnitude <= (uint64_t)INT64_MAX + is_negative) {
        return (int64_t)(is_negative ? 0 - magnitude : magnitude);
    }
    (void)vt_json_get_i64(json, "", &number, NULL);
    return number;
}

size_t vtc_value_count(const vtc_value *value)
{
    return vt_json_count(sdk_json(value));
}

const vtc_value *vtc_value_item(const vtc_value *value, size_t index,
                                const char **name)
{
    const struct vt_json *json = sdk_json(value);

    if (name != NULL) {
        *name = NULL;
    }
    return sdk_borrowed(vt_json_is_object(json)
                            ? vt_json_member(json, index, name)
                            : vt_json_item(json, index));
}
