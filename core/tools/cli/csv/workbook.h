/* SPDX-License-Identifier: Apache-2.0
 *
 * workbook.h - reads the table of an .xlsx workbook. Thread: any.
 */
#ifndef VT_CLI_CSV_WORKBOOK_H
#define VT_CLI_CSV_WORKBOOK_H

#include "cli/csv/sheet.h"

#define VT_WORKBOOK_SHEETS_MAX 256u
#define VT_WORKBOOK_STYLES_MAX 65536u /* also of fonts, and of formats */
#define VT_WORKBOOK_STRINGS_MAX 2000000u

/* Does the file begin like a ZIP archive? */
int vt_workbook_is(struct vt_view raw);
/* Reads the sheet called `name`, or for "" the only one that has values.
 * `columns` is as for vt_sheet_read. Returns VT_OK, VT_E_NOMEM, or VT_E_INVALID
 * with "ROW: cause" or " cause" in err. Call vt_sheet_fini in any case. */
vt_status vt_workbook_read(struct vt_view raw, const char *name,
                           const struct vt_sheet_columns *columns,
                           struct vt_sheet *out, struct vt_err *err);

#endif
