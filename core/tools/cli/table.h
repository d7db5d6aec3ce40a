/* SPDX-License-Identifier: Apache-2.0
 *
 * table.h - aligned columns for people, filled cell by cell or from JSON.
 */
#ifndef VT_CLI_TABLE_H
#define VT_CLI_TABLE_H

#include "cli/cli.h"

#include <stdio.h>

#define VT_TABLE_COLUMNS_MAX 12u

/* path: where the cell is in a JSON row. right: numbers end at the right. */
struct vt_column {
    const char *title;
    const char *path;
    int right;
};

/* An array of columns as the two arguments that describe it. */
#define VT_COLUMNS(array) array, sizeof(array) / sizeof((array)[0])

struct vt_table {
    const struct vt_column *columns;
    size_t column_count;
    struct vt_buf cells; /* one after the other, a NUL behind each */
    size_t cell_count;
};

void vt_table_init(struct vt_table *table, const struct vt_column *columns,
                   size_t column_count);
void vt_table_fini(struct vt_table *table);
/* Next cell, left to right, row by row; cleaned for a terminal. NULL or "" is
 * shown as "-". */
void vt_table_cell(struct vt_table *table, const char *text);
/* One row, or the rest of the current one, from a JSON object. */
void vt_table_row(struct vt_table *table, const struct vt_json *row);
/* With a heading when titles is set. Returns VT_OK, VT_E_NOMEM. */
vt_status vt_table_print(const struct vt_table *table, int titles, FILE *to);

/* A JSON value as people read it: yes, 12, text; "-" for null or nothing. */
const char *vt_json_shown(const struct vt_json *value, char *out, size_t size);

/* The label beside a member whose path ends in "symbol", or else that member's
 * text, or "". Tables and templates show every such member in this way. */
const char *vt_json_label(const struct vt_json *json, const char *path);

/* Appends a template in which {PATH} stands for that value of the JSON, as
 * vt_json_shown has it. {PATH:date} and {PATH:duration} show milliseconds. */
void vt_json_expand(const struct vt_json *json, const char *template,
                    struct vt_buf *out);
/* The same to stdout. */
void vt_json_show(const struct vt_json *json, const char *template);
/* As vt_cli_show, with a template for the text. */
int vt_cli_say(struct vt_cli *cli, struct vt_json *given, const char *template);

/* All rows of an array as one table; an array without rows prints `none`. */
vt_status vt_table_array(const struct vt_json *rows,
                         const struct vt_column *columns, size_t column_count,
                         const char *none, FILE *to);
/* The fields of one object, a line each: title, value. Fields that are not
 * there are left out. */
vt_status vt_table_fields(const struct vt_json *object,
                          const struct vt_column *fields, size_t count,
                          FILE *to);

/* As vt_cli_show, with vt_table_fields for the text. */
int vt_cli_show_fields(struct vt_cli *cli, struct vt_json *given,
                       const struct vt_column *fields, size_t count);
/* The same for an array of fields and the members of json_members.h. */
#define vt_cli_show_object(cli, fields, ...)                                   \
    vt_cli_show_fields(cli, vt_cli_object(cli, __VA_ARGS__), VT_COLUMNS(fields))
/* Ends the array in m. With code 0 it is the answer: a table, `none` when it is
 * empty, or JSON. Returns code, or that of the answer. */
int vt_cli_show_rows(struct vt_cli *cli, int code, struct vt_json_maker *m,
                     const struct vt_column *columns, size_t count,
                     const char *none);

#endif
