/* SPDX-License-Identifier: Apache-2.0
 *
 * text.c - detects the encoding of a text file and converts it to UTF-8.
 */
#include "base/text.h"

#include "base/bytes.h"
#include "base/file.h"
#include "base/status.h"
#include "base/utf8.h"

#include <errno.h>
#include <string.h>

#define BYTE_ORDER_MARK 0xfeffu
/* `copy a+b` and `copy con` of cmd.exe end a file with this character. */
#define DOS_END_OF_FILE 0x1au
#define MALFORMED UINT32_MAX

struct encoding {
    const char *name;
    size_t width; /* of a code unit in bytes */
    int is_big_endian;
};

static const struct encoding utf8 = {"UTF-8", 1, 0};
static const struct encoding marked_utf8 = {"UTF-8 with a byte-order mark", 1,
                                            0};
/* UTF-32 comes first because its mark begins like that of UTF-16LE. */
static const struct encoding wide[] = {{"UTF-32LE", 4, 0},
                                       {"UTF-32BE", 4, 1},
                                       {"UTF-16LE", 2, 0},
                                       {"UTF-16BE", 2, 1}};
#define WIDE_COUNT (sizeof wide / sizeof wide[0])

static uint32_t unit_at(const struct encoding *e, const uint8_t *p)
{
    uint32_t unit = 0;

    for (size_t i = 0; i < e->width; i++) {
        unit = unit << 8 | p[e->is_big_endian ? i : e->width - 1 - i];
    }
    return unit;
}

/* Counts the ASCII characters that raw has in this encoding. Returns 0 if they
 * are too few to tell it from 8-bit text with a stray NUL byte. */
static size_t ascii_evidence(const struct encoding *e, struct vt_view raw)
{
    size_t ascii = 0;
    size_t line_ends = 0;

    for (size_t at = 0; at + e->width <= raw.len; at += e->width) {
        const uint32_t unit = unit_at(e, raw.ptr + at);

        if (unit == 0 || unit > 0x10ffff) {
            return 0;
        }
        ascii += unit < 0x80;
        line_ends += unit == '\n' || unit == '\r';
    }
    return 2 * ascii > raw.len / e->width || (line_ends > 0 && ascii > 1)
               ? ascii
               : 0;
}

static const struct encoding *detect(struct vt_view raw)
{
    const struct encoding *best = &utf8;
    size_t most = 0;

    if (raw.len >= 3 && memcmp(raw.ptr, "\xef\xbb\xbf", 3) == 0) {
        return &marked_utf8;
    }
    for (size_t i = 0; i < WIDE_COUNT; i++) {
        if (raw.len >= wide[i].width &&
            unit_at(&wide[i], raw.ptr) == BYTE_ORDER_MARK) {
            return &wide[i];
        }
    }
    for (size_t i = 0; i < WIDE_COUNT; i++) {
        const size_t ascii = ascii_evidence(&wide[i], raw);

        if (ascii > most) {
            most = ascii;
            best = &wide[i];
        }
    }
    return best;
}

const char *vt_text_encoding(struct vt_view raw)
{
    return detect(raw)->name;
}

/* Returns the character at the start of raw, or MALFORMED, and its length. */
static uint32_t next_wide(const struct encoding *e, struct vt_view raw,
                          size_t *len)
{
    uint32_t c = raw.len < e->width ? MALFORMED : unit_at(e, raw.ptr);

    *len = e->width;
    if (e->width == 2 && c >= 0xd800 && c < 0xdc00 && raw.len >= 4) {
        const uint32_t low = unit_at(e, raw.ptr + 2);

        if (low >= 0xdc00 && low < 0xe000) {
            c = 0x10000 + ((c - 0xd800) << 10) + (low - 0xdc00);
            *len = 4;
        }
    }
    return c > 0x10ffff || (c >= 0xd800 && c < 0xe000) ? MALFORMED : c;
}

static size_t encode(uint32_t c, uint8_t out[4])
{
    static const uint8_t lead[] = {0, 0, 0xc0, 0xe0, 0xf0};
    const size_t len = c < 0x80 ? 1 : c < 0x800 ? 2 : c < 0x10000 ? 3 : 4;

    for (size_t i = len - 1; i > 0; i--, c >>= 6) {
        out[i] = (uint8_t)(0x80 | (c & 0x3f));
    }
    out[0] = (uint8_t)(lead[len] | c);
    return len;
}

static vt_status malformed(const char *name, size_t line,
                           const struct encoding *e, uint32_t c,
                           struct vt_err *err)
{
    const char *cause =
        c == 0 ? "the line holds a NUL byte, so the file is binary or mixes "
                 "UTF-8 and UTF-16"
        : e->width > 1
            ? "the UTF-16 or UTF-32 text is damaged or cut short"
            : "the text is not UTF-8; it may be in a legacy code page such as "
              "GBK or Windows-1252";

    return vt_err_set(err, VT_E_INVALID, "%s:%zu: %s: save it as UTF-8 text",
                      name, line, cause);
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

/* Most requests are ASCII that needs no change. Without a NUL byte, ASCII has
 * no evidence for a wide encoding. */
static int is_plain_ascii(struct vt_view raw)
{
    const uint64_t ones = UINT64_MAX / 255;
    uint64_t high = 0;
    size_t at = 0;

    for (; at + 8 <= raw.len; at += 8) {
        high |= vt_get_u64(raw.ptr + at);
    }
    for (; at < raw.len; at++) {
        high |= raw.ptr[at];
    }
    return raw.len > 0 && (high & ones * 0x80) == 0 &&
           raw.ptr[raw.len - 1] != DOS_END_OF_FILE &&
           memchr(raw.ptr, 0, raw.len) == NULL &&
           memchr(raw.ptr, '\r', raw.len) == NULL;
}

static vt_status convert(const char *name, struct vt_view raw, uint32_t flags,
                         uint8_t *out, size_t *len, struct vt_err *err)
{
    const struct encoding *e = detect(raw);
    const int is_lenient = (flags & VT_TEXT_ANY_BYTES) != 0 && e->width == 1;
    const int keeps_ends = (flags & VT_TEXT_KEEP_LINE_ENDS) != 0;
    const size_t size = *len;
    uint32_t previous = 0;
    size_t line = 1;

    *len = 0;
    for (size_t at = 0, step = 0; at < raw.len; at += step) {
        const struct vt_view rest = vt_view_of(raw.ptr + at, raw.len - at);
        uint8_t bytes[4] = {0};
        const uint32_t c = e->width == 1 ? vt_utf8_next(rest, &step)
                                         : next_wide(e, rest, &step);
        const int is_second_half = c == '\n' && previous == '\r';
        size_t count = 1;

        if ((c == MALFORMED || c == 0) && !is_lenient) {
            return malformed(name, line, e, c, err);
        }
        previous = c;
        line += c == '\r' || (c == '\n' && !is_second_half);
        if ((c == BYTE_ORDER_MARK && *len == 0) ||
            (c == DOS_END_OF_FILE && step == rest.len) ||
            (is_second_half && !keeps_ends)) {
            continue;
        }
        if (c == MALFORMED) {
            bytes[0] = rest.ptr[0];
        } else {
            count = encode(c == '\r' && !keeps_ends ? '\n' : c, bytes);
        }
        if (count > size - *len) {
            return too_large(name, size, err);
        }
        memcpy(out + *len, bytes, count);
        *len += count;
    }
    return VT_OK;
}

vt_status vt_text_decode_into(const char *name, struct vt_view raw,
                              uint32_t flags, uint8_t *out, size_t *len,
                              struct vt_err *err)
{
    if (raw.len > *len || !is_plain_ascii(raw)) {
        return convert(name, raw, flags, out, len, err);
    }
    memmove(out, raw.ptr, raw.len);
    *len = raw.len;
    return VT_OK;
}

vt_status vt_text_decode(const char *name, struct vt_view raw, uint32_t flags,
                         struct vt_buf *out, struct vt_err *err)
{
    const size_t before = out->len;
    const size_t most = raw.len + raw.len / 2;
    size_t len = most < out->max - before ? most : out->max - before;
    uint8_t *text = vt_buf_grow(out, len);
    vt_status status;

    if (text == NULL) {
        return vt_err_set(err, out->failed, "%s: %s", name,
                          vt_status_text(out->failed));
    }
    status = vt_text_decode_into(name, raw, flags, text, &len, err);
    out->len = before + (status == VT_OK ? len : 0);
    return status;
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
