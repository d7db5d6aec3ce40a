/* SPDX-License-Identifier: Apache-2.0
 *
 * row.h - one `key = value` line of an INI file, in both of its readings.
 *
 * The ordinary reading drops comments, quotes and stray spaces. The literal
 * reading is that of vt_ini_read_text: it trims ASCII white space and ends at
 * " ;". Chain ids and folder names were made from literal readings, so those
 * stay in force wherever existing data may depend on them.
 *
 * Whoever makes a row owns its strings. Thread: any.
 */
#ifndef VT_CONFIG_ROW_H
#define VT_CONFIG_ROW_H

#include "base/buf.h"

/* The longest line, not counting a comment after " ;" or on its own line. */
#define VT_INI_LINE_MAX 4096u

struct vt_config_row {
    struct vt_config_row *next;
    char *section; /* in lowercase up to its first dot */
    char *key;     /* in lowercase */
    char *name;    /* the key in its own letter case */
    char *value;
    char *quoted; /* the value with its quotes */
    char *literal_section, *literal_key, *literal_value;
    char *where;         /* "file:line" */
    const char *warning; /* NULL if there is none, or if it has been logged */
    int is_final;        /* `value` is in the strict grammar of value.h */
    int is_refused;      /* its error has been reported */
    int taken;           /* 0 while it waits for a plugin's table */
};

/* Returns the part of the text after `=` that precedes a comment, trimmed. */
struct vt_view vt_row_cut_comment(struct vt_view text);
/* Writes such a part without the quotes around it or around the items of a
 * list. `out` has room for text.len + 1 bytes. */
void vt_row_unquote(struct vt_view text, char *out);
/* Returns 1 if both readings of `key = text` are that text. */
int vt_row_is_plain(const char *text);
/* Appends "key = value" so that it reads back as `value`: in the literal
 * reading if is_literal is set, else in the ordinary one. */
void vt_row_put(const char *key, const char *value, int is_literal,
                struct vt_buf *out);
/* Returns a text of the row from which vt_row_put with is_literal makes a line
 * that has both of the row's readings. */
const char *vt_row_as_written(const struct vt_config_row *row);
/* Returns the literal value if it names a file, or a folder that is not empty,
 * and else the ordinary value. Relative paths start at dir. */
char *vt_row_path(const struct vt_config_row *row, const char *dir);
/* Names what a literal text has and its ordinary reading lacks: "the quotes",
 * "the comment" and so on. Returns a static string. */
const char *vt_row_surplus(const char *literal);
/* Turns the ASCII letters before `stop`, or all of them, into lowercase. */
void vt_row_lower(char *text, char stop);

#endif
