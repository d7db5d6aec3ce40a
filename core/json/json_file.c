/* SPDX-License-Identifier: Apache-2.0
 *
 * json_file.c - decodes a JSON file and evens out its spaces before parsing.
 */
#include "json/json_file.h"

#include "base/bytes.h"
#include "base/status.h"
#include "base/text.h"

/* Replaces each space outside strings with an ASCII one. Web pages and mail
 * programs indent with no-break spaces, which JSON does not allow. */
static void even_spaces(struct vt_buf *text)
{
    size_t used = 0;
    int in_string = 0;
    int is_escaped = 0;

    for (size_t at = 0; at < text->len;) {
        const uint8_t c = text->data[at];
        const size_t space =
            in_string || c < 0x80
                ? 0
                : vt_text_space(vt_view_of(text->data + at, text->len - at));

        in_string ^= c == '"' && !is_escaped;
        is_escaped = in_string && c == '\\' && !is_escaped;
        text->data[used++] = space > 0 ? ' ' : c;
        at += space > 0 ? space : 1;
    }
    text->len = used;
}

/* Parses the text if `status`, that of reading it, is VT_OK, and frees it. */
static vt_status parse(const char *name, vt_status status, struct vt_buf *text,
                       struct vt_json **out, struct vt_err *err)
{
    if (status == VT_OK) {
        even_spaces(text);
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
