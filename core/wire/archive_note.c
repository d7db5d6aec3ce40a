/* SPDX-License-Identifier: Apache-2.0
 *
 * archive_note.c - see archive_note.h.
 */
#include "wire/archive_note.h"

#include "base/bytes.h"

#define DIGITS "0123456789"
#define HOST "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ._-" DIGITS

int vt_archive_url_ok(struct vt_view url)
{
    char text[VT_ARCHIVE_URL_MAX + 1] = "";
    const char *host;
    const char *end;
    size_t digits;

    if (url.len == 0 || url.len > VT_ARCHIVE_URL_MAX) {
        return 0;
    }
    memcpy(text, url.ptr, url.len);
    if (strncmp(text, "http://", 7) != 0 && strncmp(text, "https://", 8) != 0) {
        return 0;
    }
    host = text + (text[4] == 's' ? 8 : 7);
    end = host + strspn(host, HOST);
    if (host[0] == '[') {
        end = host + 1 + strspn(host + 1, DIGITS "abcdefABCDEF:.");
        end = end[0] == ']' ? end + 1 : host;
    }
    if (end == host || end[0] != ':') {
        return 0;
    }
    digits = strspn(end + 1, DIGITS);
    return digits > 0 && digits <= 5 && end + 1 + digits == text + url.len;
}

vt_status vt_archive_note_encode(const struct vt_archive_note *note,
                                 struct vt_buf *out)
{
    (void)vt_buf_put(out, note->chain_id.b, sizeof note->chain_id.b);
    (void)vt_buf_put_u64(out, note->first_height);
    (void)vt_buf_put_u64(out, note->last_height);
    (void)vt_buf_put_var(out, note->url);
    return out->failed;
}

vt_status vt_archive_note_decode(struct vt_rd *rd, struct vt_archive_note *out)
{
    vt_rd_copy(rd, out->chain_id.b, sizeof out->chain_id.b);
    out->first_height = vt_rd_u64(rd);
    out->last_height = vt_rd_u64(rd);
    out->url = vt_rd_var(rd, VT_ARCHIVE_URL_MAX);
    return !rd->failed && out->first_height <= out->last_height &&
                   (out->url.len == 0 || vt_archive_url_ok(out->url))
               ? VT_OK
               : VT_E_CORRUPT;
}
