/* SPDX-License-Identifier: Apache-2.0
 *
 * plugin_note.c - see plugin_note.h.
 */
#include "wire/plugin_note.h"

#include "base/bytes.h"
#include "base/status.h"

#include <string.h>

void vt_plugin_note_text(char *out, size_t size, const char *text)
{
    size_t len = 0;

    while (text[len] != '\0' && len + 1 < size) {
        out[len] =
            (char)(text[len] >= 0x20 && text[len] < 0x7f ? text[len] : '?');
        len++;
    }
    out[len] = '\0';
}

vt_status vt_plugin_notes_encode(const struct vt_plugin_note *notes,
                                 uint32_t count, struct vt_buf *out)
{
    if (count > VT_PLUGIN_NOTES_MAX) {
        return VT_E_LIMIT;
    }
    (void)vt_buf_put_u32(out, count);
    for (uint32_t i = 0; i < count; i++) {
        const struct vt_plugin_note *n = &notes[i];

        (void)vt_buf_put_var(out, vt_view_str(n->id));
        (void)vt_buf_put_var(out, vt_view_str(n->version));
        (void)vt_buf_put_u32(out, n->protocol);
        (void)vt_buf_put(out, n->sha256, sizeof n->sha256);
        (void)vt_buf_put_var(out, vt_view_str(n->publisher));
        (void)vt_buf_put(out, n->publisher_key, sizeof n->publisher_key);
    }
    return out->failed;
}

static int read_text(struct vt_rd *rd, char *out, size_t size)
{
    struct vt_view v = vt_rd_var(rd, size - 1);

    for (size_t i = 0; i < v.len; i++) {
        if (v.ptr[i] < 0x20 || v.ptr[i] >= 0x7f) {
            return 0;
        }
    }
    if (v.len > 0) {
        memcpy(out, v.ptr, v.len);
    }
    out[v.len] = '\0';
    return !rd->failed;
}

static int read_note(struct vt_rd *rd, struct vt_plugin_note *n)
{
    if (!read_text(rd, n->id, sizeof n->id) || n->id[0] == '\0' ||
        !read_text(rd, n->version, sizeof n->version)) {
        return 0;
    }
    n->protocol = vt_rd_u32(rd);
    vt_rd_copy(rd, n->sha256, sizeof n->sha256);
    if (!read_text(rd, n->publisher, sizeof n->publisher)) {
        return 0;
    }
    vt_rd_copy(rd, n->publisher_key, sizeof n->publisher_key);
    return !rd->failed;
}

vt_status vt_plugin_notes_decode(struct vt_view bytes,
                                 struct vt_plugin_note out[VT_PLUGIN_NOTES_MAX],
                                 uint32_t *out_count, struct vt_err *err)
{
    struct vt_rd rd;
    uint32_t count;
    int good;

    vt_rd_init(&rd, bytes);
    count = vt_rd_u32(&rd);
    good = !rd.failed && count <= VT_PLUGIN_NOTES_MAX;
    for (uint32_t i = 0; i < count && good; i++) {
        good = read_note(&rd, &out[i]);
    }
    if (!good || !vt_rd_end(&rd)) {
        return vt_err_set(err, VT_E_CORRUPT, "list of plugins is malformed");
    }
    *out_count = count;
    return VT_OK;
}
