/* SPDX-License-Identifier: Apache-2.0
 *
 * scan.h - finds values in the node's JSON without copying or decoding them.
 * Building a tree of each event would cost more than storing it.
 *
 * The text must be compact, as the node prints it, and is borrowed. Other text
 * gives meaningless values, but is never read beyond its end. Thread: any.
 */
#ifndef SQL_SCAN_H
#define SQL_SCAN_H

#include <stddef.h>

/* The text of one value. A missing value has the length 0. */
struct sql_json {
    const char *text;
    size_t len;
};

struct sql_member {
    const char *key; /* needs no escape */
    struct sql_json value;
};

/* Sets the value of each member. Returns 0 if this is not a whole object. */
int sql_json_pick(struct sql_json object, struct sql_member *members,
                  size_t count);
/* The value of one member. */
struct sql_json sql_json_get(struct sql_json object, const char *key);
/* Advances `item`, which starts as zero, to the array's next item. Returns 0
 * after the last one, or if this is not an array. */
int sql_json_next(struct sql_json array, struct sql_json *item);

/* Returns 1 and the part of the value that is its text, for an integer or a
 * string without an escape. */
int sql_json_plain(struct sql_json value, struct sql_json *text);
/* Returns a string's decoded text or an integer's digits, which the caller
 * frees with free(). Returns NULL for other values and for text with a NUL;
 * then it sets *is_out_of_memory if that was the cause. */
char *sql_json_text(struct sql_json value, int *is_out_of_memory);
/* Returns 0 unless the value starts with a digit. */
unsigned long long sql_json_number(struct sql_json value);

#endif
