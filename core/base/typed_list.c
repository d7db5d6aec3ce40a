/* SPDX-License-Identifier: Apache-2.0
 *
 * typed_list.c - lists of words, and lists of names that may contain spaces.
 */
#include "base/typed.h"

#include "base/bytes.h"
#include "base/status.h"
#include "base/text.h"

#include <string.h>
#include <strings.h>

/* One character is enough for the functions that look at a text's start. */
static struct vt_view head(const char *p)
{
    return vt_view_of(p, strnlen(p, 4));
}

/* Returns the length of the separator of names at p, or 0. */
static size_t comma(const char *p)
{
    if (*p == ',' || *p == '\n' || *p == '\r') {
        return 1;
    }
    return strncmp(p, "\uff0c", 3) == 0 || strncmp(p, "\u3001", 3) == 0 ? 3 : 0;
}

static size_t gap(const char *p)
{
    return comma(p) > 0 ? comma(p) : vt_text_space(head(p));
}

static const char *skip_gaps(const char *p)
{
    while (gap(p) > 0) {
        p += gap(p);
    }
    return p;
}

size_t vt_typed_word(const char **list, const char **word)
{
    struct vt_view bare;

    do {
        const char *start = skip_gaps(*list);

        for (*list = start; **list != '\0' && gap(*list) == 0;) {
            ++*list;
        }
        bare = vt_text_unquote(vt_view_of(start, (size_t)(*list - start)));
    } while (bare.len == 0 && **list != '\0');
    *word = (const char *)bare.ptr;
    return bare.len;
}

struct name {
    struct vt_view text;
    const char *quote; /* the closing one; NULL if the name is not quoted */
};

/* Returns the end of the item if the name at p is quoted, else NULL. A quote
 * closes the name only before a separator, so 'O'Neil, Inc.' is one name. */
static const char *read_quoted(const char *p, struct name *name)
{
    const char *closing = "";
    const char *start = p + vt_text_quote(head(p), &closing);
    const size_t len = strlen(closing);

    for (p = start; len > 0 && (p = strstr(p, closing)) != NULL; p += len) {
        const char *end = p + len;

        if (strncmp(end, closing, len) == 0) {
            p += len;
            continue;
        }
        while (comma(end) == 0 && vt_text_space(head(end)) > 0) {
            end += vt_text_space(head(end));
        }
        if (*end == '\0' || comma(end) > 0) {
            name->text = vt_view_of(start, (size_t)(p - start));
            name->quote = closing;
            return end;
        }
        if (strcmp(closing, "'") != 0) {
            break;
        }
    }
    return NULL;
}

/* Returns 0 at the end of the list. */
static int next_name(const char **list, struct name *name)
{
    do {
        const char *start = skip_gaps(*list);
        const char *end = read_quoted(start, name);

        if (end == NULL) {
            for (end = start; *end != '\0' && comma(end) == 0;) {
                end++;
            }
            name->text = vt_view_of(start, (size_t)(end - start));
            name->quote = NULL;
        }
        name->text = vt_text_trim(name->text);
        *list = end;
    } while (name->text.len == 0 && **list != '\0');
    return name->text.len > 0;
}

vt_status vt_typed_name(const char **list, char *out, size_t size,
                        struct vt_err *err)
{
    struct name name;
    size_t quote_len;
    size_t used = 0;

    if (!next_name(list, &name)) {
        return VT_E_NOTFOUND;
    }
    quote_len = name.quote == NULL ? 0 : strlen(name.quote);
    for (size_t at = 0; at < name.text.len; at++) {
        const char *p = (const char *)name.text.ptr + at;
        const int is_doubled = quote_len > 0 &&
                               at + 2 * quote_len <= name.text.len &&
                               memcmp(p, name.quote, quote_len) == 0 &&
                               memcmp(p + quote_len, p, quote_len) == 0;

        if (used + 1 >= size) {
            return vt_err_set(err, VT_E_INVALID,
                              "name '%.*s...' is longer than %zu bytes",
                              (int)(used < 30 ? used : 30), out, size - 1);
        }
        out[used++] = *p;
        at += is_doubled ? quote_len : 0;
    }
    out[used] = '\0';
    return VT_OK;
}

/* Is the name only a legal form, such as "Ltd." or "S.A."? */
static int is_legal_form(struct vt_view name)
{
    static const char forms[] = " ltd limited inc incorporated llc llp lp plc "
                                "corp co na sa sas sl srl spa sarl gmbh ag bv "
                                "nv kk pte pty ltda coltd pteltd ptyltd ";
    char word[16] = " ";
    size_t len = 1;

    for (size_t i = 0; i < name.len; i++) {
        if (len + 2 == sizeof word) {
            return 0;
        }
        if (name.ptr[i] != '.' && name.ptr[i] != ' ') {
            word[len++] = (char)name.ptr[i];
        }
    }
    word[len] = ' ';
    return strcasestr(forms, word) != NULL;
}

static int shown(struct vt_view text)
{
    return text.len < 64 ? (int)text.len : 64;
}

int vt_typed_names_doubt(const char *list, struct vt_err *warning)
{
    struct name before = {{NULL, 0}, ""};
    struct name name;

    for (; next_name(&list, &name); before = name) {
        const char *closing = "";

        if (name.quote != NULL) {
            continue;
        }
        if (vt_text_quote(name.text, &closing) > 0 && closing[0] != '\'') {
            (void)vt_err_set(warning, VT_E_INVALID,
                             "the quote in %.*s is read as part of the name; "
                             "put quotes around a whole name, and commas "
                             "between names",
                             shown(name.text), (const char *)name.text.ptr);
            return 1;
        }
        if (before.quote == NULL && is_legal_form(name.text)) {
            const struct vt_view both = vt_view_of(
                before.text.ptr,
                (size_t)(name.text.ptr - before.text.ptr) + name.text.len);

            (void)vt_err_set(warning, VT_E_INVALID,
                             "the comma makes '%.*s' and '%.*s' two names; if "
                             "they are one, put it in quotes: \"%.*s\"",
                             shown(before.text), (const char *)before.text.ptr,
                             shown(name.text), (const char *)name.text.ptr,
                             shown(both), (const char *)both.ptr);
            return 1;
        }
    }
    return 0;
}

static int needs_quotes(const struct name *name)
{
    const char *text = (const char *)name->text.ptr;

    for (size_t i = 0; i < name->text.len; i++) {
        if (comma(text + i) > 0 || text[i] == '#' || text[i] == ';' ||
            strncmp(text + i, name->quote, strlen(name->quote)) == 0) {
            return 1;
        }
    }
    return is_legal_form(name->text);
}

static int is_plain_gap(const char *from, const char *to)
{
    while (from < to && (*from == ' ' || *from == '\t' || comma(from) > 0)) {
        from += comma(from) > 0 ? comma(from) : 1;
    }
    return from >= to;
}

int vt_typed_names_respell(const char *list, int may_quote, struct vt_buf *out)
{
    const char *separator = "";
    const char *from = list;
    struct name name;
    int differs = 0;

    for (; next_name(&list, &name); from = list) {
        const char *start = (const char *)name.text.ptr;
        const char *end = start + name.text.len;

        if (may_quote && name.quote != NULL && needs_quotes(&name)) {
            start = skip_gaps(from);
            end = list;
        }
        differs |= !is_plain_gap(from, start) || !is_plain_gap(end, list);
        (void)vt_buf_printf(out, "%s%.*s", separator, (int)(end - start),
                            start);
        separator = ", ";
    }
    return differs || !is_plain_gap(from, list);
}
