/* SPDX-License-Identifier: Apache-2.0
 *
 * decimal.h - exact sums of amounts, which SQLite would round. Thread: any.
 */
#ifndef SQL_DECIMAL_H
#define SQL_DECIMAL_H

#include <stddef.h>

/* An amount has at most 39 digits, of which at most 20 follow the point. */
#define SQL_DECIMAL_WHOLE 50u
#define SQL_DECIMAL_FRACTION 20u
#define SQL_DECIMAL_DIGITS (SQL_DECIMAL_WHOLE + SQL_DECIMAL_FRACTION)
#define SQL_DECIMAL_SIZE (SQL_DECIMAL_DIGITS + 2u)

/* Digits in ten's complement, the most significant first. Zeroed, it is 0. */
struct sql_decimal {
    unsigned char digits[SQL_DECIMAL_DIGITS];
};

/* Adds an amount such as "12.5" if `sign` is 1, and subtracts it if `sign` is
 * -1. Returns 0, and changes nothing, if the text is NULL or no amount. */
int sql_decimal_add(struct sql_decimal *sum, const char *text, int sign);
void sql_decimal_merge(struct sql_decimal *sum, const struct sql_decimal *term);
/* Writes the absolute value, with at least `width` digits before the point and
 * no zero at the end of a fraction. Returns the sign: -1, 0 or 1. */
int sql_decimal_format(const struct sql_decimal *sum, size_t width,
                       char out[SQL_DECIMAL_SIZE]);

#endif
