/* SPDX-License-Identifier: Apache-2.0
 *
 * encoding.c - see encoding.h.
 */
#include "cli/csv/encoding.h"

#include "base/bytes.h"
#include "base/status.h"
#include "base/text.h"
#include "base/utf8.h"

#include <ctype.h>
#include <errno.h>
#include <iconv.h>

#define CURE "save it as CSV UTF-8, or name its encoding with --encoding"

static size_t line_at(struct vt_view raw, size_t offset)
{
    size_t line = 1;

    for (size_t i = 0; i < offset; i++) {
        line += raw.ptr[i] == '\n';
    }
    return line;
}

static vt_status convert(const char *name, struct vt_view raw,
                         const char *encoding, struct vt_buf *out,
                         struct vt_err *err)
{
    iconv_t converter = iconv_open("UTF-8", encoding);
    struct vt_buf utf8 = VT_BUF_INIT(4 * raw.len + 4);
    char *from = (char *)(uintptr_t)raw.ptr; /* iconv does not write to it */
    size_t left = raw.len;
    vt_status status = VT_OK;

    if ((intptr_t)converter == -1) {
        return vt_err_set(err, VT_E_INVALID,
                          "the encoding '%.40s' is unknown; `iconv --list` "
                          "shows the names",
                          encoding);
    }
    while (left > 0 && status == VT_OK) {
        char piece[4096];
        char *to = piece;
        size_t room = sizeof piece;

        if (iconv(converter, &from, &left, &to, &room) == (size_t)-1 &&
            errno != E2BIG) {
            status = vt_err_set(err, VT_E_INVALID,
                                "%s:%zu: the text is not %.40s; " CURE, name,
                                line_at(raw, raw.len - left), encoding);
        } else if (vt_buf_put(&utf8, piece, sizeof piece - room) != VT_OK) {
            status = vt_err_set(err, utf8.failed, "%s: %s", name,
                                vt_status_text(utf8.failed));
        }
    }
    if (status == VT_OK) {
        status = vt_text_decode(name, vt_buf_view(&utf8), 0, out, err);
    }
    (void)iconv_close(converter);
    vt_buf_fini(&utf8);
    return status;
}

/* UTF-8 with a few stray bytes is damaged, and not in another encoding. */
static int is_mostly_utf8(struct vt_view raw)
{
    size_t good = 0;
    size_t bad = 0;

    for (size_t at = 0, len = 0; at < raw.len; at += len + (len == 0)) {
        len = vt_utf8_len(raw.ptr + at, raw.len - at);
        good += len > 1;
        bad += len == 0;
    }
    return good > bad;
}

/* Most Western text is valid GB18030 too. But its accented letters stand alone
 * or inside words, while common Chinese characters are pairs of high bytes. */
static int looks_chinese(struct vt_view raw)
{
    const uint8_t *p = raw.ptr;
    size_t chinese = 0;
    size_t western = 0;

    for (size_t at = 0; at < raw.len; at++) {
        size_t run = 0;

        while (at + run < raw.len && p[at + run] >= 0x80) {
            run++;
        }
        if (run == 1 || (run == 2 && at > 0 && isalpha(p[at - 1]) &&
                         at + run < raw.len && isalpha(p[at + run]))) {
            western++;
        } else {
            chinese += run / 2;
        }
        at += run;
    }
    return chinese > western;
}

vt_status vt_csv_decode(const char *name, struct vt_view raw,
                        const char *encoding, struct vt_buf *out,
                        const char **guess, struct vt_err *err)
{
    vt_status status;

    *guess = NULL;
    if (raw.len >= 4 && memcmp(raw.ptr, "\xd0\xcf\x11\xe0", 4) == 0) {
        return vt_err_set(err, VT_E_INVALID,
                          "%s: is a workbook in the old .xls format or with a "
                          "password; save it as .xlsx without one, or as CSV",
                          name);
    }
    if (encoding[0] != '\0') {
        return convert(name, raw, encoding, out, err);
    }
    status = vt_text_decode(name, raw, 0, out, err);
    if (status != VT_E_INVALID || strcmp(vt_text_encoding(raw), "UTF-8") != 0 ||
        memchr(raw.ptr, 0, raw.len) != NULL || is_mostly_utf8(raw)) {
        return status;
    }
    *guess = "GB18030";
    if (looks_chinese(raw) && convert(name, raw, *guess, out, err) == VT_OK) {
        return VT_OK;
    }
    *guess = "Windows-1252";
    return convert(name, raw, *guess, out, err);
}
