/* SPDX-License-Identifier: Apache-2.0
 *
 * doc.h - an INI file in memory, whose rows remember the line that they came
 * from. A fault in a generated file can so be reported where the user wrote it.
 *
 * A zeroed document is empty. It copies all strings. After an allocation has
 * failed it stays failed, which printing reports. Thread: any.
 */
#ifndef VT_CLI_NET_DOC_H
#define VT_CLI_NET_DOC_H

#include "base/buf.h"

struct vt_doc_row {
    struct vt_doc_row *next;
    const char *section, *key, *value;
    const char *where; /* "file:line", or "" for a generated row */
    unsigned line;     /* in the text that was printed last */
    int is_taken;      /* for its reader's use */
};

struct vt_doc {
    struct vt_doc_row *first;
    size_t count;
    int has_failed;
};

void vt_doc_fini(struct vt_doc *doc);
#define SCOPED_DOC __attribute__((cleanup(vt_doc_fini))) struct vt_doc
#define VT_DOC_FOR(row, doc)                                                   \
    for (struct vt_doc_row * (row) = (doc)->first; (row) != NULL;              \
         (row) = (row)->next)

/* Appends the rows of a file, or of `raw`. Works as vt_ini_scan. */
vt_status vt_doc_read(struct vt_doc *doc, const char *path, struct vt_view raw,
                      struct vt_err *err);
/* Appends a copy of the row, also if its key is there already. */
void vt_doc_add(struct vt_doc *doc, const struct vt_doc_row *row);
/* The same, but it takes the place of a row with its section and key. */
void vt_doc_put(struct vt_doc *doc, const struct vt_doc_row *row);
/* Puts a generated row. */
void vt_doc_set(struct vt_doc *doc, const char *section, const char *key,
                const char *format, ...) __attribute__((format(printf, 4, 5)));
/* Adds an item to a row's comma-separated list, unless it has that item. */
void vt_doc_extend(struct vt_doc *doc, const char *section, const char *key,
                   const char *item);
/* Returns 1 if a list of words has this one. */
int vt_list_has(const char *list, const char *word);

/* Keys match in any letter case. Returns NULL if there is none. */
struct vt_doc_row *vt_doc_find(const struct vt_doc *doc, const char *section,
                               const char *key);
const char *vt_doc_value(const struct vt_doc *doc, const char *section,
                         const char *key, const char *fallback);

/* Returns 1 if a row has the same section, key and value. */
int vt_doc_has(const struct vt_doc *doc, const struct vt_doc_row *row);
size_t vt_doc_count(const struct vt_doc *doc, const char *section);

/* Appends the sections, in the order of their first rows. Failures are left in
 * out->failed. */
void vt_doc_print(struct vt_doc *doc, struct vt_buf *out);
/* Copies a message about the printed text, which was read as the file `name`.
 * Each "name:LINE" becomes the origin of that row, or else `fallback`. */
void vt_doc_relocate(const struct vt_doc *doc, const char *name,
                     const char *fallback, const char *message,
                     struct vt_buf *out);

#endif
