/* SPDX-License-Identifier: Apache-2.0
 *
 * statements.h - the SQL of each index query, and how to call it.
 */
#ifndef WEB_STATEMENTS_H
#define WEB_STATEMENTS_H

#define WEB_FILTERS_MAX 2

/*
 * The parameters of `sql` are the filters, the parts of the cursor, and the
 * number of rows. A letter gives the type of each:
 *
 *   h  a number below 10^18       t  text
 *   i  a number below 10^9        p  text, which is put in lower case
 *   u  a number below 10^39
 *
 * Without `from`, a number in the cursor is the largest, and text is empty.
 * The columns are the fields and then, with a cursor, the row's own cursor. A
 * field is "TYPE:NAME", where the type is s (string) or j (JSON or a number).
 */
struct web_statement {
    const char *name;
    const char *filters[WEB_FILTERS_MAX]; /* each "TYPE:NAME", or NULL */
    const char *cursor;                   /* the types of its parts */
    const char *const *fields;            /* ends with NULL */
    const char *sql;
};

/* Ends with a row without a name. */
extern const struct web_statement web_statements[];

#endif
