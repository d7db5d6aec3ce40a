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

#define VT_SHEET_NAMED_MAX 128u
#define VT_SHEET_NAME_SIZE 160u

/* The columns that the user has named. */
struct vt_sheet_columns {
    struct {
        enum vt_sheet_field field; /* VT_FIELDS for a column to ignore */
        char title[VT_SHEET_NAME_SIZE];
    } named[VT_SHEET_NAMED_MAX];
    size_t count;
};
/* Parses "amount=Net pay, ignore=Status". Returns VT_OK, or VT_E_INVALID with
 * the cause in err. */
vt_status vt_sheet_columns_parse(const char *text, struct vt_sheet_columns *out,
                                 struct vt_err *err);

/* A sheet owns everything that it points to, except `columns`. */
struct vt_sheet {
    const struct vt_sheet_columns *columns;
    char separator; /* 0 in a workbook */
    char name[128]; /* of a workbook's sheet */
    struct vt_csv_record titles[VT_SHEET_TITLES_MAX];
    size_t title_count;
    struct vt_csv_record header;
    int column[VT_FIELDS]; /* -1 if the file does not have it */
    uint8_t is_column_named[VT_CSV_COLUMNS_MAX]; /* by the user */
    uint8_t is_column_hidden[VT_CSV_COLUMNS_MAX];
    char
        unit[VT_SHEET_NAME_SIZE]; /* "BVC" of a header such as "Amount (BVC)" */
    struct vt_csv_record *rows;
    size_t count, capacity;
    size_t restart;     /* the row below the last repeated header, or 0 */
    int lacks_line_end; /* after the last row of CSV */
    struct vt_arena arena;
};

/* Reads decoded CSV. `columns` may be NULL, and must outlive the sheet. Returns
 * VT_OK, VT_E_NOMEM, or VT_E_INVALID with "LINE: cause" in err. Call
 * vt_sheet_fini in any case. */
vt_status vt_sheet_read(struct vt_view text,
                        const struct vt_sheet_columns *columns,
                        struct vt_sheet *out, struct vt_err *err);
void vt_sheet_fini(struct vt_sheet *sheet);

/* For the readers of other formats. vt_sheet_add takes the next record, whose
 * cells are in the sheet's arena. It returns VT_OK, VT_E_NOMEM, VT_E_INVALID
 * with the cause in err, or VT_E_NOTFOUND after too many rows without a header.
 */
void vt_sheet_init(struct vt_sheet *sheet,
                   const struct vt_sheet_columns *columns);
vt_status vt_sheet_add(struct vt_sheet *sheet,
                       const struct vt_csv_record *record, struct vt_err *err);
/* Returns VT_E_INVALID, with "1: cause" in err. */
vt_status vt_sheet_no_header(const struct vt_sheet *sheet, struct vt_err *err);

/* Returns the field that this column holds, or VT_FIELDS. */
enum vt_sheet_field vt_sheet_field_at(const struct vt_sheet *sheet, int column);

#endif
