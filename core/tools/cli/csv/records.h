/* SPDX-License-Identifier: Apache-2.0
 *
 * records.h - reads and writes CSV records (RFC 4180) through libcsv.
 *
 * All text is UTF-8 and borrowed. Thread: any.
 */
#ifndef VT_CLI_CSV_RECORDS_H
#define VT_CLI_CSV_RECORDS_H

#include "base/arena.h"

#include <stdio.h>

#define VT_CSV_COLUMNS_MAX 256u /* without the empty ones at the end */
#define VT_CSV_CELL_MAX 65536u  /* bytes */

/* What a workbook knows about a cell besides its text. */
struct vt_csv_detail {
    const char *doubt;  /* NULL, or why the text cannot be taken as a number */
    const char *shown;  /* NULL, or what its format shows instead */
    const char *unit;   /* NULL, or the text that its format adds */
    const char *rest;   /* NULL, or the text without its struck-out part */
    uint8_t is_number;  /* so it has a decimal point in every locale */
    uint8_t is_unknown; /* the text is only a placeholder for the value */
};

struct vt_csv_record {
    uint32_t line;  /* where it begins, from 1 */
    uint32_t count; /* of cells, up to the last one that is not empty */
    uint32_t width; /* of cells as written */
    const char **cells;
    const struct vt_csv_detail *details; /* NULL in CSV */
    int is_hidden, is_struck_out;
};

/* Returns "" for a column that the record does not have, or a negative one. */
const char *vt_csv_cell(const struct vt_csv_record *record, int column);
/* Returns empty details for such a column, and in CSV. */
const struct vt_csv_detail *vt_csv_detail(const struct vt_csv_record *record,
                                          int column);

struct vt_csv_source {
    struct vt_view text; /* with "\n" line ends and no NUL */
    uint32_t first_line;
    char separator;
    struct vt_arena *arena; /* receives the cells */
    /* Gets each record that is not empty, with its cells trimmed. Any status
     * but VT_OK ends the reading. */
    vt_status (*visit)(void *ctx, const struct vt_csv_record *record);
    void *ctx;
};
/* Returns VT_OK, the status of `visit`, VT_E_NOMEM, or VT_E_INVALID with
 * "LINE: cause" in err. */
vt_status vt_csv_read(const struct vt_csv_source *source, struct vt_err *err);

/* Write errors stay in the stream. */
struct vt_csv_writer {
    FILE *to;
    int has_decimal_comma; /* and semicolons between the cells */
    int is_in_record;
};

/* Writes the byte-order mark, without which Excel assumes a legacy encoding,
 * and the header. `titles` ends with NULL. */
void vt_csv_begin(struct vt_csv_writer *w, const char *const *titles);
/* Writes text that a spreadsheet must not evaluate or convert. An apostrophe
 * goes before anything that it could take for a formula, a number or a date. */
void vt_csv_put_text(struct vt_csv_writer *w, const char *text);
/* Writes an address, an id or a time. Text with other characters than those
 * have is written as vt_csv_put_text does. */
void vt_csv_put_word(struct vt_csv_writer *w, const char *word);
/* Writes a decimal such as "12.5" as a number, or as text if a spreadsheet
 * would round it. */
void vt_csv_put_amount(struct vt_csv_writer *w, const char *amount);
void vt_csv_put_u64(struct vt_csv_writer *w, uint64_t number);
void vt_csv_end_record(struct vt_csv_writer *w);

#endif
