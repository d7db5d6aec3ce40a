/* SPDX-License-Identifier: Apache-2.0
 *
 * row.c - comments and quotes in the values of an INI file.
 */
#include "config/row.h"

#include "base/bytes.h"
#include "base/text.h"

#include <dirent.h>
#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

static struct vt_view rest(struct vt_view text, size_t at)
{
    return vt_view_of(text.ptr + at, text.len - at);
}

/* Returns the length of the quotation that text begins with, or 0. */
static size_t quotation(struct vt_view text)
{
    const char *closing = "";
    const size_t open = vt_text_quote(text, &closing);
    const uint8_t *end = open == 0 ? NULL
                                   : memmem(text.ptr + open, text.len - open,
                                            closing, strlen(closing));

    return end == NULL ? 0 : (size_t)(end - text.ptr) + strlen(closing);
}

struct vt_view vt_row_cut_comment(struct vt_view text)
{
    int starts_item = 1; /* An apostrophe inside a word opens no quotation. */
    int follows_gap = 0;
    size_t at = 0;

    while (at < text.len) {
        const uint8_t c = text.ptr[at];
        const size_t space = vt_text_space(rest(text, at));
        const size_t quoted = starts_item ? quotation(rest(text, at)) : 0;

        if (follows_gap && (c == '#' || c == ';')) {
            break;
        }
        follows_gap = space + quoted > 0;
        starts_item = c == ',' || (starts_item && space > 0);
        at += follows_gap ? space + quoted : 1;
    }
    return vt_text_trim(vt_view_of(text.ptr, at));
}

static char *append(char *out, struct vt_view text)
{
    if (text.len > 0) {
        memcpy(out, text.ptr, text.len);
    }
    out[text.len] = '\0';
    return out + text.len;
}

/* An item loses its quotes and any unusual spaces around it, but an ordinary
 * space stays, so that a list without either is copied unchanged. */
static char *append_item(char *out, struct vt_view item)
{
    const struct vt_view inner = vt_text_unquote(item);
    size_t blanks = 0;

    for (size_t i = 0; i < item.len; i++) {
        blanks += item.ptr[i] == ' ' && (item.ptr + i < inner.ptr ||
                                         item.ptr + i >= inner.ptr + inner.len);
    }
    if (inner.len + blanks == item.len) {
        return append(out, item);
    }
    return append(append(out, vt_view_of(" ", vt_text_space(item) > 0)), inner);
}

void vt_row_unquote(struct vt_view text, char *out)
{
    const uint8_t *comma;

    if (text.len == 0 || quotation(text) == text.len) {
        (void)append(out, vt_text_unquote(text));
        return;
    }
    while ((comma = memchr(text.ptr, ',', text.len)) != NULL) {
        const size_t len = (size_t)(comma - text.ptr);

        out = append_item(out, vt_view_of(text.ptr, len));
        *out++ = ',';
        text = rest(text, len + 1);
    }
    (void)append_item(out, text);
}

int vt_row_is_plain(const char *text)
{
    char line[VT_INI_LINE_MAX + 2];
    char value[sizeof line];

    (void)snprintf(line, sizeof line, " %s", text);
    vt_row_unquote(vt_row_cut_comment(vt_view_str(line)), value);
    return strcmp(value, text) == 0 && strstr(line, " ;") == NULL &&
           strstr(line, "\t;") == NULL;
}

void vt_row_put(const char *key, const char *value, int is_literal,
                struct vt_buf *out)
{
    static const char *const quotes[][2] = {
        {"\"", "\""}, {"'", "'"}, {"\u00ab", "\u00bb"}, {"\u300c", "\u300d"}};
    size_t i = 0;

    if (is_literal || vt_row_is_plain(value)) {
        /* After a space, a leading ';' or '#' would begin a comment. */
        (void)vt_buf_printf(out, "%s =%s%s", key,
                            value[0] == ';' || value[0] == '#' ? "" : " ",
                            value);
        return;
    }
    while (i + 1 < sizeof quotes / sizeof quotes[0] &&
           strstr(value, quotes[i][1]) != NULL) {
        i++;
    }
    (void)vt_buf_printf(out, "%s = %s%s%s", key, quotes[i][0], value,
                        quotes[i][1]);
}

const char *vt_row_as_written(const struct vt_config_row *row)
{
    return strlen(row->literal_value) > strlen(row->quoted) ? row->literal_value
                                                            : row->quoted;
}

static int holds_data(const char *path)
{
    DIR *dir = opendir(path);
    const struct dirent *entry;
    int found = 0;

    if (dir == NULL) {
        return (errno == ENOTDIR || errno == EACCES) && access(path, F_OK) == 0;
    }
    while (!found && (entry = readdir(dir)) != NULL) {
        found =
            strcmp(entry->d_name, ".") != 0 && strcmp(entry->d_name, "..") != 0;
    }
    (void)closedir(dir);
    return found;
}

char *vt_row_path(const struct vt_config_row *row, const char *dir)
{
    char *literal = row->literal_value;
    char path[PATH_MAX];

    return literal[0] != '\0' && strcmp(literal, row->value) != 0 &&
                   snprintf(path, sizeof path, "%s/%s",
                            literal[0] == '/' ? "" : dir, literal) < PATH_MAX &&
                   holds_data(path)
               ? literal
               : row->value;
}

const char *vt_row_surplus(const char *literal)
{
    const struct vt_view text = vt_text_trim(vt_view_str(literal));
    const char *closing;

    if (literal[0] == '#' || vt_row_cut_comment(text).len < text.len) {
        return "the comment";
    }
    for (size_t at = 0; at < text.len; at++) {
        if (vt_text_quote(rest(text, at), &closing) > 0) {
            return "the quotes";
        }
    }
    return "an invisible or no-break space";
}

void vt_row_lower(char *text, char stop)
{
    for (; *text != '\0' && *text != stop; text++) {
        if (*text >= 'A' && *text <= 'Z') {
            *text = (char)(*text - 'A' + 'a');
        }
    }
}
