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

/* What the sheets of a workbook share. */
struct vt_workbook_tables {
    const char **strings;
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

/* Copies a string of the format to the arena, trimmed, with "\n" line ends and
 * without its _xHHHH_ escapes. Returns NULL if the arena is full. */
const char *vt_worksheet_string(struct vt_buf *raw, struct vt_arena *arena);
/* Is this the text of a string, and not its phonetic guide? */
int vt_worksheet_is_string(const char *name, const char *parent);

#endif
