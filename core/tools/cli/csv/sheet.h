/* SPDX-License-Identifier: Apache-2.0
 *
 * sheet.h - finds the separator, the header and the rows of a file to import.
 * docs/csv.md lists the names of the columns. Thread: any.
 */
#ifndef VT_CLI_CSV_SHEET_H
#define VT_CLI_CSV_SHEET_H

#include "cli/csv/records.h"

#define VT_SHEET_BYTES_MAX (UINT32_C(32) << 20)
#define VT_SHEET_ROWS_MAX 100000u
#define VT_SHEET_TITLES_MAX 20u /* rows above the header */
#define VT_SHEET_ARGS_MAX 64u

enum vt_sheet_field {
    VT_FIELD_TO,
    VT_FIELD_CONTRACT,
    VT_FIELD_FROM,
    VT_FIELD_AMOUNT,
    VT_FIELD_ASSET,
    VT_FIELD_MEMO,
    VT_FIELD_METHOD,
    VT_FIELD_GAS,
    VT_FIELD_ARGS,
    VT_FIELD_ARG1, /* and the further arguments */
    VT_FIELDS = VT_FIELD_ARG1 + VT_SHEET_ARGS_MAX
};

/* A sheet owns everything that it points to. */
struct vt_sheet {
    char separator;
    struct vt_csv_record titles[VT_SHEET_TITLES_MAX];
    size_t title_count;
    struct vt_csv_record header;
    int column[VT_FIELDS]; /* -1 if the file does not have it */
    char unit[128];        /* "BVC" of a header such as "Amount (BVC)" */
    struct vt_csv_record *rows;
    size_t count, capacity;
    struct vt_arena arena;
};

/* Reads decoded text. Returns VT_OK, VT_E_NOMEM, or VT_E_INVALID with
 * "LINE: cause" in err. Call vt_sheet_fini in any case. */
vt_status vt_sheet_read(struct vt_view text, struct vt_sheet *out,
                        struct vt_err *err);
void vt_sheet_fini(struct vt_sheet *sheet);

/* Returns the field that this column holds, or VT_FIELDS. */
enum vt_sheet_field vt_sheet_field_at(const struct vt_sheet *sheet, int column);
/* Does the cell label a row of totals? */
int vt_sheet_is_totals_label(const char *cell);

#endif
