/* SPDX-License-Identifier: Apache-2.0
 *
 * text.c - converts a text file to UTF-8 with iconv, and unifies its line ends.
 */
#include "base/text.h"

#include "base/bytes.h"
#include "base/file.h"
#include "base/status.h"
#include "base/utf8.h"

#include <errno.h>
#include <iconv.h>
#include <string.h>

#define BYTE_ORDER_MARK 0xfeffu
/* `copy a+b` and `copy con` of cmd.exe end a file with this character. */
#define DOS_END_OF_FILE 0x1au

/* Returns the encoding that a byte-order mark declares, or else `named`. */
static const char *encoding_of(struct vt_view raw, const char *named)
{
    /* UTF-32 comes first because its mark begins like that of UTF-16LE. */
    static const struct {
        const char *bytes;
        size_t len;
        const char *encoding;
    } marks[] = {{"\xff\xfe\0\0", 4, "UTF-32LE"},
                 {"\0\0\xfe\xff", 4, "UTF-32BE"},
                 {"\xff\xfe", 2, "UTF-16LE"},
                 {"\xfe\xff", 2, "UTF-16BE"},
                 {"\xef\xbb\xbf", 3, NULL}};

    for (size_t i = 0; i < sizeof marks / sizeof marks[0]; i++) {
        if (raw.len >= marks[i].len &&
            memcmp(raw.ptr, marks[i].bytes, marks[i].len) == 0) {
            return marks[i].encoding;
        }
    }
    return named;
}

static vt_status too_large(const char *name, size_t max, struct vt_err *err)
{
    const int shift = max == 0 || max % 1024 != 0 ? 0
                      : max % 1048576 != 0        ? 10
                                                  : 20;

    return vt_err_set(err, VT_E_LIMIT,
                      "%s: larger than %zu %s, the limit for this kind of "
                      "file; check that it is the right file",
                      name, max >> shift,
                      shift == 0    ? "bytes"
                      : shift == 10 ? "KiB"
                                    : "MiB");
}

struct output {
    const char *name;
    uint32_t flags;
    uint8_t *text;
    size_t size, len, line;
    uint32_t previous; /* the last character of the input */
    struct vt_err *err;
};

static vt_status malformed(const struct output *out, const char *encoding)
{
    return vt_err_set(out->err, VT_E_INVALID,
                      "%s:%zu: the text is not %.40s: save it as UTF-8 text",
                      out->name, out->line, encoding);
}

static vt_status append(struct output *out, struct vt_view utf8)
{
    const int keeps_ends = (out->flags & VT_TEXT_KEEP_LINE_ENDS) != 0;

    for (size_t at = 0, len = 0; at < utf8.len; at += len) {
        const uint32_t c =
            vt_utf8_next(vt_view_of(utf8.ptr + at, utf8.len - at), &len);
        const int is_second_half = c == '\n' && out->previous == '\r';

        if ((c == UINT32_MAX || c == 0) &&
            (out->flags & VT_TEXT_ANY_BYTES) == 0) {
            return malformed(out,
                             c == 0 ? "UTF-8, as it has a NUL byte" : "UTF-8");
        }
        out->previous = c;
        out->line += c == '\r' || (c == '\n' && !is_second_half);
        if ((c == BYTE_ORDER_MARK && out->len == 0) ||
            (is_second_half && !keeps_ends)) {
            continue;
        }
        if (len > out->size - out->len) {
            return too_large(out->name, out->size, out->err);
        }
        memcpy(out->text + out->len,
               c == '\r' && !keeps_ends ? (const uint8_t *)"\n" : utf8.ptr + at,
               len);
        out->len += len;
    }
    return VT_OK;
}

static vt_status convert(struct output *out, struct vt_view raw,
                         const char *encoding)
{
    iconv_t converter = iconv_open("UTF-8", encoding);
    char *from = (char *)(uintptr_t)raw.ptr; /* iconv does not write to it */
    char piece[4096];
    vt_status status = VT_OK;

    if ((intptr_t)converter == -1) {
        return vt_err_set(out->err, VT_E_INVALID,
                          "%s: this system cannot read the encoding '%.40s'; "
                          "see `iconv --list`, or save the file as UTF-8 text",
                          out->name, encoding);
    }
    /* The last call, without input, releases a character that is held back. */
    for (int is_last = 0; !is_last && status == VT_OK;) {
        char *to = piece;
        size_t room = sizeof piece;
        int is_bad;

        is_last = raw.len == 0;
        is_bad = iconv(converter, is_last ? NULL : &from, &raw.len, &to,
                       &room) == (size_t)-1 &&
                 errno != E2BIG;
        status = append(out, vt_view_of(piece, sizeof piece - room));
        status = status == VT_OK && is_bad ? malformed(out, encoding) : status;
    }
    vt_wipe(piece, sizeof piece);
    (void)iconv_close(converter);
    return status;
}

vt_status vt_text_decode_into(const char *name, struct vt_view raw,
                              const char *encoding, uint32_t flags,
                              uint8_t *text, size_t *len, struct vt_err *err)
{
    struct output out = {name, flags, NULL, *len, .line = 1, .err = err};
    vt_status status;

    out.text = text;
    encoding = encoding_of(raw, encoding);
    status =
        encoding == NULL ? append(&out, raw) : convert(&out, raw, encoding);
    *len = out.len - (status == VT_OK && out.previous == DOS_END_OF_FILE);
    return status;
}

vt_status vt_text_decode_as(const char *name, struct vt_view raw,
                            const char *encoding, uint32_t flags,
                            struct vt_buf *out, struct vt_err *err)
{
    const size_t before = out->len;
    const size_t most = encoding == NULL ? raw.len + raw.len / 2 : 4 * raw.len;
    size_t len = most < out->max - before ? most : out->max - before;
    uint8_t *text = vt_buf_grow(out, len);
    vt_status status;

    if (text == NULL) {
        return vt_err_set(err, out->failed, "%s: %s", name,
                          vt_status_text(out->failed));
    }
    status = vt_text_decode_into(name, raw, encoding, flags, text, &len, err);
    out->len = before + (status == VT_OK ? len : 0);
    return status;
}

vt_status vt_text_decode(const char *name, struct vt_view raw, uint32_t flags,
                         struct vt_buf *out, struct vt_err *err)
{
    return vt_text_decode_as(name, raw, NULL, flags, out, err);
}

vt_status vt_text_read(const char *path, uint32_t flags, struct vt_buf *out,
                       struct vt_err *err)
{
    const char *name = path == NULL ? "standard input" : path;
    /* UTF-32 takes four bytes for each ASCII character and for its mark. */
    struct vt_buf raw =
        VT_BUF_INIT(out->max < SIZE_MAX / 16 ? 4 * out->max + 4 : SIZE_MAX / 4);
    const int error = vt_file_read(path, &raw);
    vt_status status;

    if (raw.failed == VT_E_NOMEM) {
        status = vt_err_set(err, VT_E_NOMEM, "%s: out of memory", name);
    } else if (error == EFBIG) {
        status = too_large(name, out->max, err);
    } else if (error != 0) {
        status = vt_err_set(err, VT_E_IO, "%s: cannot be read: %s", name,
                            strerror(error));
    } else {
        status = vt_text_decode(name, vt_buf_view(&raw), flags, out, err);
    }
    vt_buf_fini(&raw);
    return status;
}

int vt_text_next_line(struct vt_view *text, struct vt_view *line)
{
    const uint8_t *end;
    size_t used;

    if (text->len == 0) {
        return 0;
    }
    end = memchr(text->ptr, '\n', text->len);
    *line = vt_view_of(text->ptr,
                       end == NULL ? text->len : (size_t)(end - text->ptr));
    used = line->len + (end != NULL);
    *text = vt_view_of(text->ptr + used, text->len - used);
    return 1;
}
