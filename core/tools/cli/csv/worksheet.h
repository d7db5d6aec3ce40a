/* SPDX-License-Identifier: Apache-2.0
 *
 * worksheet.h - reads the rows of one sheet of a workbook, for workbook.c.
 * Thread: any.
 */
#ifndef VT_CLI_CSV_WORKSHEET_H
#define VT_CLI_CSV_WORKSHEET_H

#include "base/buf.h"
#include "cli/csv/cell_format.h"
#include "cli/csv/package.h"
#include "cli/csv/sheet.h"

struct vt_cell_style {
    struct vt_cell_format format;
    int is_struck_out;
};

/* A string whose runs may have fonts of their own. The others have the font of
 * the cell, so what is not struck out depends on that font. */
struct vt_cell_string {
    const char *text;
    const char *rest[2]; /* by is_struck_out of the cell's style */
};

/* Collects such a string from the XML events. */
struct vt_string_reader {
    struct vt_buf text, rest[2];
    enum { VT_RUN_OF_CELL, VT_RUN_PLAIN, VT_RUN_STRUCK_OUT } run;
};

/* What the sheets of a workbook share. */
struct vt_workbook_tables {
    struct vt_cell_string *strings;
    size_t string_count;
    struct vt_cell_style *styles;
    size_t style_count;
    int is_1904;
    int is_uncalculated; /* the results of formulas are placeholders or old */
};

/* Adds the rows of the part to `out`, whose arena receives the cells. Returns
 * VT_OK, VT_E_NOMEM, VT_E_NOTFOUND if there is no header, or VT_E_INVALID with
 * the cause in err. *line is the row at fault, or 0. */
vt_status vt_worksheet_read(struct vt_package *package, const char *part,
                            const struct vt_workbook_tables *tables,
                            struct vt_sheet *out, uint32_t *line,
                            struct vt_err *err);

void vt_string_reader_init(struct vt_string_reader *s);
void vt_string_reader_clear(struct vt_string_reader *s);
void vt_string_reader_fini(struct vt_string_reader *s);
/* Takes the start of any element. */
void vt_string_reader_start(struct vt_string_reader *s, const char *name,
                            const char *parent, const char **attributes);
/* Fails if the string is longer than a cell may be. */
vt_status vt_string_reader_add(struct vt_string_reader *s,
                               struct vt_view piece);
/* Copies the string to the arena, trimmed, with "\n" line ends and without its
 * _xHHHH_ escapes. Returns VT_OK, or VT_E_NOMEM if the arena is full. */
vt_status vt_string_reader_take(struct vt_string_reader *s,
                                struct vt_arena *arena,
                                struct vt_cell_string *out);
/* Is this the text of a string, and not its phonetic guide? */
int vt_worksheet_is_string(const char *name, const char *parent);

#endif
