/* SPDX-License-Identifier: Apache-2.0
 *
 * cell_format.h - turns the binary number of a workbook's cell into decimal
 * text, and tells whether the cell's number format shows something else.
 * Thread: any.
 */
#ifndef VT_CLI_CSV_CELL_FORMAT_H
#define VT_CLI_CSV_CELL_FORMAT_H

#include <stdint.h>

#define VT_CELL_TEXT_SIZE 64u

/* What the format does to a positive number. */
struct vt_cell_format {
    enum {
        VT_FORMAT_GENERAL, /* shows the number as it is */
        VT_FORMAT_FIXED,
        VT_FORMAT_DATE,
        VT_FORMAT_OTHER /* fractions, exponents, conditions, or no digits */
    } kind;
    int places;    /* after the decimal mark */
    int shift;     /* 2 for a percentage, -3 for thousands */
    int zeros;     /* the width of a format such as 00000 */
    char unit[32]; /* literal text, such as a currency sign */
};

/* `code` is a format such as "#,##0.00". */
void vt_cell_format_parse(const char *code, struct vt_cell_format *out);
/* Returns the static code of a predefined format, or of one with its effect. */
const char *vt_cell_format_builtin(uint32_t id);

struct vt_cell_number {
    char text[VT_CELL_TEXT_SIZE]; /* with a decimal point; a date in ISO form */
    char shown[VT_CELL_TEXT_SIZE]; /* "" if the format shows that number */
    const char *doubt; /* static; NULL, or why `text` is no exact number */
};

/* `stored` is the cell's value in XML. Days count from 1904 if `is_1904`. */
void vt_cell_number(const char *stored, const struct vt_cell_format *format,
                    int is_formula, int is_1904, struct vt_cell_number *out);

#endif
