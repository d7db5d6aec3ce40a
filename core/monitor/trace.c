/* SPDX-License-Identifier: Apache-2.0
 *
 * trace.c - turns the lines of modules/contracts/trace.h into JSON values.
 */
#include "base/bytes.h"
#include "monitor/inside.h"

#define DIGITS_MAX 15u /* that every JSON reader keeps exactly */
/* A step lies this deep in the response to a batch. */
#define OPEN "[[[["
#define CLOSE "]]]]"
#define INSIDE "[0][0][0][0]"

static int is_in_number(uint8_t c)
{
    return c != '\0' && strchr("0123456789+-.eE", c) != NULL;
}

static void copy_readably(struct vt_view text, struct vt_buf *out)
{
    int is_in_string = 0;
    size_t len;

    for (size_t at = 0; at < text.len; at += len) {
        const uint8_t *p = text.ptr + at;
        const size_t left = text.len - at;
        size_t quotes;

        len = *p == '\\' && left > 1 ? 2 : 1;
        is_in_string ^= *p == '"';
        if (left >= 6 && memcmp(p, "\\u0000", 6) == 0) {
            (void)vt_buf_put(out, "\\ufffd", len = 6);
            continue;
        }
        while (!is_in_string && len < left && is_in_number(*p) &&
               is_in_number(p[len])) {
            len++;
        }
        quotes = len > DIGITS_MAX;
        (void)vt_buf_put(out, "\"", quotes);
        (void)vt_buf_put(out, p, len);
        (void)vt_buf_put(out, "\"", quotes);
    }
}

static struct vt_json *parse(struct vt_view text, const char *tail)
{
    struct vt_buf copy = VT_BUF_INIT(2 * text.len + 64);
    struct vt_json *wrapped = NULL;
    struct vt_json *value = NULL;

    (void)vt_buf_printf(&copy, OPEN);
    copy_readably(text, &copy);
    if (vt_buf_printf(&copy, "%s" CLOSE, tail) == VT_OK &&
        vt_json_parse(vt_buf_view(&copy), copy.len, &wrapped, NULL) == VT_OK) {
        const struct vt_json *inside = vt_json_at(wrapped, INSIDE);

        if (vt_json_is_array(inside) || vt_json_is_object(inside)) {
            value = vt_json_hold(inside);
        }
    }
    vt_json_free(wrapped);
    vt_buf_fini(&copy);
    return value;
}

struct vt_json *vt_contract_json(struct vt_view text)
{
    return parse(text, "");
}

struct vt_json *vt_trace_take_step(struct vt_view *lines)
{
    const uint8_t *end =
        lines->len == 0 ? NULL : memchr(lines->ptr, '\n', lines->len);
    struct vt_view line = {lines->ptr, 0};
    struct vt_json *step;
    size_t head = 0;

    if (end == NULL) {
        return NULL;
    }
    line.len = (size_t)(end - line.ptr);
    *lines = vt_view_of(end + 1, lines->len - line.len - 1);
    step = parse(line, "");
    if (step != NULL) {
        return step;
    }
    /* The three members that every step has come first. */
    for (int commas = 0; head < line.len && commas < 3; head++) {
        commas += line.ptr[head] == ',';
    }
    return parse(vt_view_of(line.ptr, head), "\"omitted\":true}");
}

static vt_status describe_steps(const struct vt_buf *steps,
                                struct vt_json **out)
{
    struct vt_view lines = vt_buf_view(steps);
    struct vt_json_maker json;
    struct vt_json *step;

    vt_json_begin(&json);
    vt_json_open_array(&json, "steps");
    while ((step = vt_trace_take_step(&lines)) != NULL) {
        vt_json_put(&json, NULL, step);
        vt_json_free(step);
    }
    vt_json_close(&json);
    vt_json_put_bool(&json, "truncated",
                     steps->failed != VT_OK || lines.len > 0);
    return vt_json_end(&json, out);
}

vt_status vt_trace_describe(struct vt_monitor *m,
                            const struct vt_recent_block *recent,
                            uint32_t index, struct vt_json **out)
{
    struct vt_replay replay;
    vt_status status = vt_replay_begin(&replay, m, recent, 0);

    if (status == VT_OK) {
        status = vt_replay_trace(&replay, index);
    }
    if (status == VT_OK) {
        status = describe_steps(&replay.trace.steps, out);
    }
    vt_replay_end(&replay);
    return status;
}
