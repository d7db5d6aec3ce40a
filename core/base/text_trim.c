/* SPDX-License-Identifier: Apache-2.0
 *
 * text_trim.c - the spaces, quotes and full-width characters of text.h.
 */
#include "base/text.h"

#include "base/bytes.h"
#include "base/utf8.h"

#include <string.h>

static int is_invisible(uint32_t c)
{
    return c == 0xad || (c >= 0x200b && c <= 0x200f) ||
           (c >= 0x202a && c <= 0x202e) || c == 0x2060 ||
           (c >= 0x2066 && c <= 0x2069) || c == 0xfeff;
}

/* A tab or a line break. */
static int is_break(uint32_t c)
{
    return (c >= '\t' && c <= '\r') || c == 0x85 || c == 0x2028 || c == 0x2029;
}

static int is_digit(char c)
{
    return c >= '0' && c <= '9';
}

static int is_blank(uint32_t c)
{
    return c == ' ' || is_break(c) || c == 0xa0 ||
           (c >= 0x2000 && c <= 0x200a) || c == 0x202f || c == 0x205f ||
           c == 0x3000;
}

size_t vt_text_space(struct vt_view text)
{
    size_t len = 0;
    const uint32_t c = text.len == 0 ? 0 : vt_utf8_next(text, &len);

    return is_blank(c) || is_invisible(c) ? len : 0;
}

struct vt_view vt_text_trim(struct vt_view text)
{
    size_t end = 0;
    size_t len;

    while ((len = vt_text_space(text)) > 0) {
        text = vt_view_of(text.ptr + len, text.len - len);
    }
    for (size_t at = 0; at<text.len; at += len> 0 ? len : 1) {
        len = vt_text_space(vt_view_of(text.ptr + at, text.len - at));
        end = len > 0 ? end : at + 1;
    }
    return vt_view_of(text.ptr, end);
}

size_t vt_text_quote(struct vt_view text, const char **closing)
{
    static const char *const pairs[][2] = {
        {"\"", "\""},         {"'", "'"},           {"\u201c", "\u201d"},
        {"\u2018", "\u2019"}, {"\u201e", "\u201c"}, {"\u00ab", "\u00bb"},
        {"\u300c", "\u300d"}, {"\uff02", "\uff02"}};

    for (size_t i = 0; i < sizeof pairs / sizeof pairs[0]; i++) {
        const size_t len = strlen(pairs[i][0]);

        if (text.len >= len && memcmp(text.ptr, pairs[i][0], len) == 0) {
            *closing = pairs[i][1];
            return len;
        }
    }
    return 0;
}

struct vt_view vt_text_unquote(struct vt_view text)
{
    const struct vt_view all = vt_text_trim(text);
    const char *closing = "";
    const size_t open = vt_text_quote(all, &closing);
    const uint8_t *end;

    if (open == 0) {
        return all;
    }
    end = memmem(all.ptr + open, all.len - open, closing, strlen(closing));
    return end != NULL && end + strlen(closing) == all.ptr + all.len
               ? vt_view_of(all.ptr + open, (size_t)(end - all.ptr) - open)
               : all;
}

/* Returns the ASCII character that c stands for, or 0. */
static char ascii_of(uint32_t c)
{
    if (c >= 0xff01 && c <= 0xff5e) {
        return (char)(c - 0xfee0);
    }
    if ((c >= 0x2010 && c <= 0x2013) || c == 0x2212) {
        return '-';
    }
    if (c == 0x3002) { /* What the point key gives in Chinese input methods. */
        return '.';
    }
    if (c == 0x2019) {
        return '\'';
    }
    return is_blank(c) ? ' ' : '\0';
}

int vt_text_fold(struct vt_view text, char *out, size_t size)
{
    const struct vt_view bare = vt_text_trim(vt_text_unquote(text));
    size_t used = 0;
    size_t break_at = 0; /* of the last break that followed a digit */

    out[0] = '\0';
    for (size_t at = 0, len = 0; at < bare.len; at += len) {
        const uint32_t c =
            vt_utf8_next(vt_view_of(bare.ptr + at, bare.len - at), &len);
        const char ascii = ascii_of(c);
        const size_t count = is_invisible(c) ? 0 : ascii != '\0' ? 1 : len;

        if (c == 0 || count >= size - used) {
            return 0;
        }
        memcpy(out + used, ascii != '\0' ? (const void *)&ascii : bare.ptr + at,
               count);
        /* As a space, it would join two numbers like groups of digits. */
        if (is_break(c) && used > 0 && is_digit(out[used - 1])) {
            break_at = used;
        } else if (count > 0 && break_at > 0 && break_at == used - 1 &&
                   is_digit(out[used])) {
            out[break_at] = '\t';
        }
        used += count;
        out[used] = '\0';
    }
    return 1;
}
