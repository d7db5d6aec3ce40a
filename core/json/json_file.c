/* SPDX-License-Identifier: Apache-2.0
 *
 * json_file.c - decodes a JSON file and tidies it for the strict parser.
 */
#include "json/json_file.h"

#include "base/bytes.h"
#include "base/status.h"
#include "base/text.h"

/* Returns the length of the string that text begins with, quotes included. */
static size_t string_length(struct vt_view text)
{
    size_t len = 1;

    while (len < text.len && text.ptr[len] != '"') {
        len += text.ptr[len] == '\\' ? 2 : 1;
    }
    return len < text.len ? len + 1 : text.len;
}

/* Returns the length of the space, line comment or Markdown code fence that
 * text begins with, or 0. */
static size_t filler_length(struct vt_view text)
{
    struct vt_view line;

    if ((text.len >= 2 && memcmp(text.ptr, "//", 2) == 0) ||
        (text.len >= 3 && memcmp(text.ptr, "```", 3) == 0)) {
        (void)vt_text_next_line(&text, &line);
        return line.len;
    }
    return vt_text_space(text);
}

/* Overwrites fillers and trailing commas with ASCII spaces. Line ends stay, so
 * that errors name the right line. */
static void tidy(struct vt_buf *text)
{
    uint8_t *last = NULL; /* the previous token */

    for (size_t at = 0, len = 0; at < text->len; at += len) {
        uint8_t *c = text->data + at;
        const struct vt_view rest = vt_view_of(c, text->len - at);

        len = filler_length(rest);
        if (len > 0) {
            memset(c, *c == '\n' ? '\n' : ' ', len);
            continue;
        }
        if ((*c == '}' || *c == ']') && last != NULL && *last == ',') {
            *last = ' ';
        }
        last = c;
        len = *c == '"' ? string_length(rest) : 1;
    }
}

/* Parses the text if `status`, that of reading it, is VT_OK, and frees it. */
static vt_status parse(const char *name, vt_status status, struct vt_buf *text,
                       struct vt_json **out, struct vt_err *err)
{
    if (status == VT_OK) {
        tidy(text);
        status = vt_json_parse(vt_buf_view(text), text->max, out, err);
        if (status != VT_OK) {
            (void)vt_err_wrap(err, "%s", name);
        }
    }
    vt_buf_fini(text);
    return status;
}

vt_status vt_json_load(const char *path, size_t max_bytes, struct vt_json **out,
                       struct vt_err *err)
{
    struct vt_buf text = VT_BUF_INIT(max_bytes);

    return parse(path == NULL ? "standard input" : path,
                 vt_text_read(path, 0, &text, err), &text, out, err);
}

vt_status vt_json_load_bytes(const char *name, struct vt_view raw,
                             size_t max_bytes, struct vt_json **out,
                             struct vt_err *err)
{
    struct vt_buf text = VT_BUF_INIT(max_bytes);

    return parse(name, vt_text_decode(name, raw, 0, &text, err), &text, out,
                 err);
}
