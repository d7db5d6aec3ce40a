/* SPDX-License-Identifier: Apache-2.0
 *
 * format.c - builds JSON as printf would, but no argument can change the
 * structure around it.
 */
#include "internal.h"

#include <sys/types.h>

#define TEXT_MAX ((size_t)4 << 20)

/* NOLINTNEXTLINE(misc-no-recursion): the parser limits the depth */
static int has_fraction(const struct vt_json *json)
{
    const char *text;
    int64_t number;
    int flag;

    for (size_t i = 0; i < vt_json_count(json); i++) {
        if (has_fraction(
                sdk_json(vtc_value_item(sdk_borrowed(json), i, NULL)))) {
            return 1;
        }
    }
    return !vt_json_is_array(json) && !vt_json_is_object(json) &&
           !vt_json_is_null(json) &&
           vt_json_get_text(json, "", &text, NULL) != VT_OK &&
           vt_json_get_i64(json, "", &number, NULL) != VT_OK &&
           vt_json_get_bool(json, "", &flag, NULL) != VT_OK;
}

/* The core's parser takes only arrays and objects, hence the brackets. */
static struct vt_json *parse(struct vt_view text, vtc_error *error)
{
    SDK_BUF wrapped = VT_BUF_INIT(TEXT_MAX + 2);
    SDK_JSON array = NULL;
    struct vt_err why = VT_ERR_INIT;

    (void)vt_buf_put_u8(&wrapped, '[');
    (void)vt_buf_put(&wrapped, text.ptr, text.len);
    if (!sdk_check(vt_buf_put_u8(&wrapped, ']'), VTC_INPUT, NULL, error) ||
        !sdk_check(
            vt_json_parse(vt_buf_view(&wrapped), wrapped.len, &array, &why),
            VTC_INPUT, &why, error)) {
        return NULL;
    }
    if (vt_json_count(array) != 1) {
        sdk_fail(error, VTC_INPUT, "expected exactly one JSON value");
    } else if (has_fraction(array)) {
        sdk_fail(error, VTC_INPUT,
                 "write a number with a fraction or an exponent as a string, "
                 "so that no digit is lost");
    }
    return sdk_ok(error) ? vt_json_hold(vt_json_item(array, 0)) : NULL;
}

static void put_text(const char *text, int in_string, struct vt_buf *out,
                     vtc_error *error)
{
    if (!sdk_given(text, "the argument of a %s", error)) {
        return;
    }
    if (!in_string) {
        vt_json_free(parse(vt_view_str(text), error));
        (void)vt_buf_printf(out, " %s ", text);
        return;
    }
    for (const uint8_t *c = (const uint8_t *)text; *c != '\0'; c++) {
        if (*c < ' ' || *c == '"' || *c == '\\') {
            (void)vt_buf_printf(out, "\\u%04x", *c);
        } else {
            (void)vt_buf_put_u8(out, *c);
        }
    }
}

static int take(const char **format, const char *directive)
{
    const size_t len = strlen(directive);
    const int is_next = strncmp(*format, directive, len) == 0;

    *format += is_next ? len : 0;
    return is_next;
}

/* Returns 0 if no directive for an integer is next. */
static int put_integer(const char **format, va_list *args, struct vt_buf *out)
{
    if (take(format, "%d")) {
        (void)vt_buf_printf(out, "%d", va_arg(*args, int));
    } else if (take(format, "%u")) {
        (void)vt_buf_printf(out, "%u", va_arg(*args, unsigned));
    } else if (take(format, "%ld")) {
        (void)vt_buf_printf(out, "%ld", va_arg(*args, long));
    } else if (take(format, "%lu")) {
        (void)vt_buf_printf(out, "%lu", va_arg(*args, unsigned long));
    } else if (take(format, "%lld")) {
        (void)vt_buf_printf(out, "%lld", va_arg(*args, long long));
    } else if (take(format, "%llu")) {
        (void)vt_buf_printf(out, "%llu", va_arg(*args, unsigned long long));
    } else if (take(format, "%zd")) {
        (void)vt_buf_printf(out, "%zd", va_arg(*args, ssize_t));
    } else if (take(format, "%zu")) {
        (void)vt_buf_printf(out, "%zu", va_arg(*args, size_t));
    } else {
        return 0;
    }
    return 1;
}

static void expand(const char *format, va_list *args, struct vt_buf *out,
                   vtc_error *error)
{
    int in_string = 0;
    int is_escaped = 0;

    while (*format != '\0' && sdk_ok(error)) {
        const char c = *format;

        if (c != '%') {
            in_string ^= c == '"' && !is_escaped;
            is_escaped = c == '\\' && !is_escaped;
            (void)vt_buf_put(out, format++, 1);
        } else if (is_escaped) {
            sdk_fail(error, VTC_INPUT, "a format has a %% after a backslash");
        } else if (take(&format, "%%")) {
            (void)vt_buf_put_u8(out, '%');
        } else if (take(&format, "%s")) {
            put_text(va_arg(*args, const char *), in_string, out, error);
        } else if (!put_integer(&format, args, out)) {
            sdk_fail(error, VTC_INPUT,
                     "a format has '%.4s'; use %%s, %%d, %%u or %%%%", format);
        }
    }
}

struct vt_json *sdk_vformat(vtc_error *error, const char *format, va_list args)
{
    SDK_BUF text = VT_BUF_INIT(TEXT_MAX);
    va_list remaining;

    if (!sdk_given(format, "the format", error)) {
        return NULL;
    }
    va_copy(remaining, args);
    expand(format, &remaining, &text, error);
    va_end(remaining);
    if (text.failed == VT_E_LIMIT) {
        sdk_fail(error, VTC_INPUT, "the JSON exceeds %zu bytes", TEXT_MAX);
    }
    return sdk_check(text.failed, VTC_SYSTEM, NULL, error)
               ? parse(vt_buf_view(&text), error)
               : NULL;
}

struct vt_json *sdk_format(vtc_error *error, const char *format, ...)
{
    struct vt_json *json;

    SDK_FORMAT_ARGUMENTS(json, error, format);
    return json;
}
