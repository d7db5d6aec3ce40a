/* SPDX-License-Identifier: Apache-2.0
 *
 * ini_scan.c - splits an INI file, as people save it, into rows.
 *
 * libinih cannot do this: it knows no quotes, and its limits of 199 bytes for a
 * line and 49 for a section's name are fixed when a distribution builds it.
 */
#include "config/ini.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/status.h"
#include "base/text.h"
#include "base/utf8.h"

#include <stdio.h>
#include <string.h>

#define TEXT_SIZE (VT_INI_LINE_MAX + 1u)

struct scan {
    vt_ini_scan_fn fn;
    void *ctx;
    char where[600];
    char section[TEXT_SIZE], key[TEXT_SIZE], name[TEXT_SIZE];
    char value[TEXT_SIZE], quoted[TEXT_SIZE];
    char literal_section[TEXT_SIZE], literal_key[TEXT_SIZE];
    char literal_value[TEXT_SIZE];
};

static int is_ascii_space(uint8_t c)
{
    return c == ' ' || (c >= '\t' && c <= '\r');
}

static struct vt_view trim_ascii(struct vt_view text)
{
    while (text.len > 0 && is_ascii_space(text.ptr[0])) {
        text = vt_view_of(text.ptr + 1, text.len - 1);
    }
    while (text.len > 0 && is_ascii_space(text.ptr[text.len - 1])) {
        text.len--;
    }
    return text;
}

/* Returns the text before the first of `stops` or a comment after " ;". */
static struct vt_view before(struct vt_view text, const char *stops)
{
    size_t at = 0;

    while (
        at < text.len &&
        (text.ptr[at] == '\0' || strchr(stops, text.ptr[at]) == NULL) &&
        (at == 0 || text.ptr[at] != ';' || !is_ascii_space(text.ptr[at - 1]))) {
        at++;
    }
    return vt_view_of(text.ptr, at);
}

static int is_utf8(struct vt_view text)
{
    size_t step = 1;

    for (size_t at = 0; at < text.len && step > 0; at += step) {
        step = vt_utf8_len(text.ptr + at, text.len - at);
    }
    return step > 0;
}

static void copy(struct vt_view text, char out[TEXT_SIZE])
{
    (void)snprintf(out, TEXT_SIZE, "%.*s", (int)text.len,
                   text.len == 0 ? "" : (const char *)text.ptr);
}

static vt_status refuse(const struct scan *s, const char *reason,
                        struct vt_err *err)
{
    return vt_err_set(err, VT_E_INVALID, "%s: %s", s->where, reason);
}

/* Checks the part of a line that has a meaning. */
static vt_status check_text(const struct scan *s, struct vt_view text,
                            struct vt_err *err)
{
    if (text.len > VT_INI_LINE_MAX) {
        return vt_err_set(err, VT_E_INVALID,
                          "%s: line is longer than %u bytes: shorten it",
                          s->where, VT_INI_LINE_MAX);
    }
    if (text.len > 0 && memchr(text.ptr, '\0', text.len) != NULL) {
        return refuse(s, "line holds a NUL byte", err);
    }
    return is_utf8(text)
               ? VT_OK
               : refuse(s, "text is not UTF-8: save the file as UTF-8", err);
}

static vt_status refuse_shape(const struct scan *s, struct vt_view line,
                              struct vt_err *err)
{
    return check_text(s, line, err) != VT_OK
               ? VT_E_INVALID
               : refuse(s, "neither [section], key = value nor comment", err);
}

static vt_status read_section(struct scan *s, struct vt_view line,
                              struct vt_err *err)
{
    const struct vt_view head = before(line, "]");
    const struct vt_view name = vt_view_of(head.ptr + 1, head.len - 1);

    if (head.len == line.len || line.ptr[head.len] != ']') {
        return refuse_shape(s, line, err);
    }
    if (check_text(s, head, err) != VT_OK) {
        return VT_E_INVALID;
    }
    copy(name, s->literal_section);
    copy(vt_text_trim(name), s->section);
    vt_row_lower(s->section, '.');
    return VT_OK;
}

/* A name keeps its quotes if it could not be written without them. */
static struct vt_view name_of(struct vt_view key)
{
    const struct vt_view inner = vt_text_trim(vt_text_unquote(key));
    const char *closing;

    return inner.len == 0 || strchr("[#;", inner.ptr[0]) != NULL ||
                   vt_text_quote(inner, &closing) > 0
               ? vt_text_trim(key)
               : inner;
}

/* Returns the length of the separator after a key, or 0. A full-width equals
 * sign counts in a line that has no other separator. */
static size_t find_key(struct vt_view line, struct vt_view *key)
{
    static const char wide[] = "\uff1d";
    const uint8_t *found;

    *key = before(line, "=:");
    if (key->len < line.len && line.ptr[key->len] != ';') {
        return 1;
    }
    found = memmem(key->ptr, key->len, wide, strlen(wide));
    key->len = found == NULL ? 0 : (size_t)(found - line.ptr);
    return found == NULL ? 0 : strlen(wide);
}

static vt_status read_row(struct scan *s, struct vt_view line,
                          struct vt_err *err)
{
    const struct vt_config_row row = {.section = s->section,
                                      .key = s->key,
                                      .name = s->name,
                                      .value = s->value,
                                      .quoted = s->quoted,
                                      .literal_section = s->literal_section,
                                      .literal_key = s->literal_key,
                                      .literal_value = s->literal_value,
                                      .where = s->where};
    struct vt_view key;
    const size_t separator = find_key(line, &key);
    const size_t start = key.len + separator;
    const struct vt_view after = vt_view_of(line.ptr + start, line.len - start);
    const struct vt_view quoted = vt_row_cut_comment(after);
    const struct vt_view literal = trim_ascii(before(after, ""));

    if (separator == 0) {
        return refuse_shape(s, line, err);
    }
    if (check_text(s, key, err) != VT_OK ||
        check_text(s, quoted, err) != VT_OK) {
        return VT_E_INVALID;
    }
    copy(trim_ascii(key), s->literal_key);
    copy(name_of(key), s->name);
    copy(name_of(key), s->key);
    vt_row_lower(s->key, '\0');
    copy(quoted, s->quoted);
    vt_row_unquote(quoted, s->value);
    /* A comment that is not text was never part of a value. */
    copy(check_text(s, literal, NULL) == VT_OK ? literal : quoted,
         s->literal_value);
    return s->section[0] != '\0'
               ? s->fn(s->ctx, &row, err)
               : vt_err_set(err, VT_E_INVALID,
                            "%s: '%.60s' stands before any [section]", s->where,
                            s->name);
}

static vt_status read_lines(struct scan *s, const char *name,
                            struct vt_view text, struct vt_err *err)
{
    vt_status status = VT_OK;
    struct vt_view line;

    for (unsigned n = 1; status == VT_OK && vt_text_next_line(&text, &line);
         n++) {
        const struct vt_view trimmed = vt_text_trim(line);

        if (trimmed.len == 0 || trimmed.ptr[0] == ';' ||
            trimmed.ptr[0] == '#') {
            continue;
        }
        (void)snprintf(s->where, sizeof s->where, "%s:%u", name, n);
        status = trimmed.ptr[0] == '[' ? read_section(s, trimmed, err)
                                       : read_row(s, trim_ascii(line), err);
    }
    return status;
}

/* Comments may be in any 8-bit encoding. A carriage return ends a line only in
 * a file without line feeds; elsewhere it is white space. */
static vt_status read_text(const char *name, struct vt_view raw,
                           struct vt_buf *text, struct vt_err *err)
{
    const uint32_t flags = VT_TEXT_ANY_BYTES | VT_TEXT_KEEP_LINE_ENDS;
    const vt_status status = raw.ptr == NULL
                                 ? vt_text_read(name, flags, text, err)
                                 : vt_text_decode(name, raw, flags, text, err);

    if (text->len > 0 && memchr(text->data, '\n', text->len) == NULL) {
        for (size_t i = 0; i < text->len; i++) {
            text->data[i] = text->data[i] == '\r' ? '\n' : text->data[i];
        }
    }
    return status == VT_E_LIMIT
               ? vt_err_set(err, VT_E_INVALID, "%s: larger than 1 MiB", name)
               : status;
}

vt_status vt_ini_scan(const char *name, struct vt_view raw, vt_ini_scan_fn fn,
                      void *ctx, struct vt_err *err)
{
    struct vt_buf text = VT_BUF_INIT(VT_INI_FILE_MAX);
    struct scan *s = vt_alloc(sizeof *s);
    vt_status status;

    if (s == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "%s: out of memory", name);
    }
    s->fn = fn;
    s->ctx = ctx;
    status = read_text(name, raw, &text, err);
    if (status == VT_OK) {
        status = read_lines(s, name, vt_buf_view(&text), err);
    }
    vt_free(s);
    vt_buf_fini(&text);
    return status;
}

struct ordinary {
    vt_ini_row_fn fn;
    void *ctx;
};

static vt_status pass_ordinary(void *ctx, const struct vt_config_row *row,
                               struct vt_err *err)
{
    const struct ordinary *o = ctx;

    return o->fn(o->ctx, row->section, row->key, row->value, row->where, err);
}

vt_status vt_ini_read(const char *path, vt_ini_row_fn fn, void *ctx,
                      struct vt_err *err)
{
    struct ordinary o = {fn, ctx};

    return vt_ini_scan(path, vt_view_of(NULL, 0), pass_ordinary, &o, err);
}
