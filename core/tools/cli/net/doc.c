/* SPDX-License-Identifier: Apache-2.0
 *
 * doc.c - see doc.h.
 */
#include "cli/net/doc.h"

#include "base/alloc.h"
#include "base/status.h"
#include "base/typed.h"
#include "config/ini.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#define ROWS_MAX 20000u

void vt_doc_fini(struct vt_doc *doc)
{
    while (doc->first != NULL) {
        struct vt_doc_row *next = doc->first->next;

        vt_free(doc->first);
        doc->first = next;
    }
    *doc = (struct vt_doc){.first = NULL};
}

static const char *keep(char **room, const char *text)
{
    const size_t size = strlen(text) + 1;
    const char *copy = memcpy(*room, text, size);

    *room += size;
    return copy;
}

static int matches(const struct vt_doc_row *row, const char *section,
                   const char *key)
{
    return strcmp(row->section, section) == 0 && strcasecmp(row->key, key) == 0;
}

/* A row and its strings are one allocation. */
static void insert(struct vt_doc *doc, const struct vt_doc_row *row,
                   int replaces)
{
    const char *where = row->where == NULL ? "" : row->where;
    struct vt_doc_row **place = &doc->first;
    struct vt_doc_row *copy =
        vt_alloc(sizeof *copy + strlen(row->section) + strlen(row->key) +
                 strlen(row->value) + strlen(where) + 4);
    char *room;

    if (copy == NULL) {
        doc->has_failed = 1;
        return;
    }
    room = (char *)(copy + 1);
    copy->section = keep(&room, row->section);
    copy->key = keep(&room, row->key);
    copy->value = keep(&room, row->value);
    copy->where = keep(&room, where);
    while (*place != NULL &&
           !(replaces && matches(*place, row->section, row->key))) {
        place = &(*place)->next;
    }
    copy->next = *place == NULL ? NULL : (*place)->next;
    doc->count += *place == NULL;
    vt_free(*place);
    *place = copy;
}

void vt_doc_add(struct vt_doc *doc, const struct vt_doc_row *row)
{
    insert(doc, row, 0);
}

void vt_doc_put(struct vt_doc *doc, const struct vt_doc_row *row)
{
    insert(doc, row, 1);
}

void vt_doc_set(struct vt_doc *doc, const char *section, const char *key,
                const char *format, ...)
{
    char value[2 * VT_INI_LINE_MAX];
    va_list args;

    va_start(args, format);
    (void)vsnprintf(value, sizeof value, format, args);
    va_end(args);
    vt_doc_put(doc, &(struct vt_doc_row){
                        .section = section, .key = key, .value = value});
}

int vt_list_has(const char *list, const char *word)
{
    const char *item;
    size_t len;

    while ((len = vt_typed_word(&list, &item)) > 0) {
        if (len == strlen(word) && memcmp(item, word, len) == 0) {
            return 1;
        }
    }
    return 0;
}

void vt_doc_extend(struct vt_doc *doc, const char *section, const char *key,
                   const char *item)
{
    const char *list = vt_doc_value(doc, section, key, "");

    if (!vt_list_has(list, item)) {
        vt_doc_set(doc, section, key, "%s%s%s", list,
                   list[0] == '\0' ? "" : ", ", item);
    }
}

struct vt_doc_row *vt_doc_find(const struct vt_doc *doc, const char *section,
                               const char *key)
{
    struct vt_doc_row *row = doc->first;

    while (row != NULL && !matches(row, section, key)) {
        row = row->next;
    }
    return row;
}

const char *vt_doc_value(const struct vt_doc *doc, const char *section,
                         const char *key, const char *fallback)
{
    const struct vt_doc_row *row = vt_doc_find(doc, section, key);

    return row == NULL ? fallback : row->value;
}

int vt_doc_has(const struct vt_doc *doc, const struct vt_doc_row *row)
{
    VT_DOC_FOR (other, doc) {
        if (matches(other, row->section, row->key) &&
            strcmp(other->value, row->value) == 0) {
            return 1;
        }
    }
    return 0;
}

size_t vt_doc_count(const struct vt_doc *doc, const char *section)
{
    size_t count = 0;

    VT_DOC_FOR (row, doc) {
        count += strcmp(row->section, section) == 0;
    }
    return count;
}

/* Quotes in a list of organisations protect the commas in their names. */
static int keeps_quotes(const char *key)
{
    const char *dot = strrchr(key, '.');

    return strcasecmp(dot == NULL ? key : dot + 1, "organisations") == 0;
}

static vt_status on_row(void *ctx, const struct vt_config_row *row,
                        struct vt_err *err)
{
    struct vt_doc *doc = ctx;
    char names[2 * VT_INI_LINE_MAX];
    struct vt_doc_row read = {.section = row->section,
                              .key = row->name,
                              .value = row->value,
                              .where = row->where};

    if (doc->count == ROWS_MAX) {
        return vt_err_set(err, VT_E_INVALID, "%s: more than %u rows",
                          row->where, ROWS_MAX);
    }
    if (keeps_quotes(row->key)) {
        struct vt_buf text = VT_BUF_INIT(sizeof names - 1);

        (void)vt_typed_names_respell(row->quoted, 1, &text);
        (void)snprintf(names, sizeof names, "%s", vt_buf_text(&text));
        doc->has_failed |= text.failed != VT_OK;
        vt_buf_fini(&text);
        read.value = names;
    }
    vt_doc_add(doc, &read);
    return doc->has_failed
               ? vt_err_set(err, VT_E_NOMEM, "%s: out of memory", row->where)
               : VT_OK;
}

vt_status vt_doc_read(struct vt_doc *doc, const char *path, struct vt_view raw,
                      struct vt_err *err)
{
    return vt_ini_scan(path, raw, on_row, doc, err);
}

static void print_section(struct vt_doc_row *first, unsigned *line,
                          struct vt_buf *out)
{
    (void)vt_buf_printf(out, "\n[%s]\n", first->section);
    *line += 2;
    for (struct vt_doc_row *row = first; row != NULL; row = row->next) {
        if (strcmp(row->section, first->section) == 0) {
            vt_row_put(row->key, row->value, keeps_quotes(row->key), out);
            (void)vt_buf_put_u8(out, '\n');
            row->line = ++*line;
        }
    }
}

void vt_doc_print(struct vt_doc *doc, struct vt_buf *out)
{
    unsigned line = 0;

    for (size_t i = 0; i < out->len; i++) {
        line += out->data[i] == '\n';
    }
    VT_DOC_FOR (row, doc) {
        row->line = 0;
    }
    VT_DOC_FOR (row, doc) {
        if (row->line == 0) {
            print_section(row, &line, out);
        }
    }
    if (doc->has_failed) {
        out->failed = VT_E_NOMEM;
    }
}

void vt_doc_relocate(const struct vt_doc *doc, const char *name,
                     const char *fallback, const char *message,
                     struct vt_buf *out)
{
    const char *found;

    while ((found = strstr(message, name)) != NULL) {
        const char *rest = found + strlen(name);
        const char *origin = fallback;

        if (rest[0] == ':' && rest[1] >= '0' && rest[1] <= '9') {
            char *end;
            const unsigned long line = strtoul(rest + 1, &end, 10);

            rest = end;
            VT_DOC_FOR (row, doc) {
                if (row->line == line && row->where[0] != '\0') {
                    origin = row->where;
                }
            }
        }
        (void)vt_buf_printf(out, "%.*s%s", (int)(found - message), message,
                            origin);
        message = rest;
    }
    (void)vt_buf_printf(out, "%s", message);
}
