/* SPDX-License-Identifier: Apache-2.0
 *
 * decimal.c - see decimal.h.
 */
#include "decimal.h"

#include <string.h>

#define AMOUNT_DIGITS_MAX 39u

static void add(struct sql_decimal *sum, const struct sql_decimal *term,
                int sign)
{
    int carry = 0;

    for (size_t i = SQL_DECIMAL_DIGITS; i-- > 0;) {
        const int digit = sum->digits[i] + sign * term->digits[i] + carry;

        carry = (digit > 9) - (digit < 0);
        sum->digits[i] = (unsigned char)(digit - 10 * carry);
    }
}

void sql_decimal_merge(struct sql_decimal *sum, const struct sql_decimal *term)
{
    add(sum, term, 1);
}

int sql_decimal_add(struct sql_decimal *sum, const char *text, int sign)
{
    static const char digits[] = "0123456789";
    const size_t whole = text == NULL ? 0 : strspn(text, digits);
    struct sql_decimal term = {{0}};
    const char *fraction;
    size_t len;

    if (whole == 0 || whole > AMOUNT_DIGITS_MAX) {
        return 0;
    }
    fraction = text + whole + (text[whole] == '.');
    len = strspn(fraction, digits);
    if (len > SQL_DECIMAL_FRACTION || fraction[len] != '\0') {
        return 0;
    }
    for (size_t i = 0; i < whole + len; i++) {
        term.digits[SQL_DECIMAL_WHOLE - whole + i] =
            (unsigned char)((i < whole ? text[i] : fraction[i - whole]) - '0');
    }
    add(sum, &term, sign);
    return 1;
}

int sql_decimal_format(const struct sql_decimal *sum, size_t width,
                       char out[SQL_DECIMAL_SIZE])
{
    static const struct sql_decimal zero;
    const int sign = sum->digits[0] >= 5 ? -1 : 1;
    struct sql_decimal value = zero;
    size_t first = 0;
    size_t end = SQL_DECIMAL_DIGITS;

    add(&value, sum, sign);
    while (first + 1 < SQL_DECIMAL_WHOLE && first + width < SQL_DECIMAL_WHOLE &&
           value.digits[first] == 0) {
        first++;
    }
    while (end > SQL_DECIMAL_WHOLE && value.digits[end - 1] == 0) {
        end--;
    }
    for (size_t i = first; i < end; i++) {
        if (i == SQL_DECIMAL_WHOLE) {
            *out++ = '.';
        }
        *out++ = (char)('0' + value.digits[i]);
    }
    *out = '\0';
    return memcmp(&value, &zero, sizeof zero) == 0 ? 0 : sign;
}
