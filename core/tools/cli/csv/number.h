/* SPDX-License-Identifier: Apache-2.0
 *
 * number.h - reads a cell whose decimal mark may be a point or a comma.
 * Thread: any.
 */
#ifndef VT_CLI_CSV_NUMBER_H
#define VT_CLI_CSV_NUMBER_H

#include "base/typed.h"

/* Writes the number as digits with at most one point, and keeps its scale.
 * `mark` is '.', ',' or 0 if it is unknown. Returns VT_OK, or VT_E_INVALID with
 * the cause and the cure; an ambiguous number is named with both readings. */
vt_status vt_csv_number(const char *cell, char mark, char out[VT_TYPED_SIZE],
                        struct vt_err *err);
/* The same, multiplied by `scale`, in the smallest units of an asset. */
vt_status vt_csv_amount(const char *cell, char mark, const char *scale,
                        uint32_t decimals, struct vt_amount *out,
                        struct vt_err *err);
/* Writes the exact product of two results of vt_csv_number, without needless
 * zeros. Returns 0 if it does not fit. */
int vt_csv_multiply(const char *a, const char *b, char out[VT_TYPED_SIZE]);
/* Returns the only decimal mark with which the cell is a number, or 0. */
char vt_csv_mark_of(const char *cell);

#endif
