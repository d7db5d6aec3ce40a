/* SPDX-License-Identifier: Apache-2.0
 *
 * number.c - see number.h. A cell is read once with each decimal mark, and is
 * ambiguous if that gives two numbers.
 */
#include "cli/csv/number.h"

#include "base/bytes.h"
#include "base/status.h"
#include "base/text.h"

#include <stdio.h>

#define DIGITS "0123456789"
#define CELL_SIZE (VT_TYPED_SIZE - 16u)

/* No digit group is this long, so these zeros make a mark the decimal one. */
#define PADDING "00000"

static int read_with(const char *cell, char mark, char out[VT_TYPED_SIZE])
{
    char folded[CELL_SIZE];
    char padded[VT_TYPED_SIZE];
    const char *text = folded;
    const char *at;
    const char *last_point;

    /* An apostrophe is how a spreadsheet keeps a long number as text. */
    if (!vt_text_fold(vt_view_str(cell), folded, sizeof folded)) {
        return 0;
    }
    text += text[0] == '\'';
    at = strchr(text, mark);
    last_point = strrchr(text, '.');
    /* Nobody separates groups of four digits with points. */
    if (strpbrk(text, DIGITS) == NULL ||
        (at != NULL && at[1 + strspn(at + 1, DIGITS)] != '\0') ||
        (mark == ',' && last_point != NULL &&
         strspn(last_point + 1, DIGITS) != 3)) {
        return 0;
    }
    (void)snprintf(padded, sizeof padded, "%s%.*s" PADDING, text, at == NULL,
                   &mark);
    return vt_typed_decimal(padded, at == NULL ? 0 : (uint32_t)strlen(at + 1),
                            out, NULL) == VT_OK;
}

char vt_csv_mark_of(const char *cell)
{
    char number[VT_TYPED_SIZE];
    const int has_point = read_with(cell, '.', number);

    if (has_point == read_with(cell, ',', number)) {
        return '\0';
    }
    return has_point ? '.' : ',';
}

static vt_status explain(const char *cell, struct vt_err *err)
{
    if (strpbrk(cell, "\t\n") != NULL) {
        return vt_err_set(err, VT_E_INVALID,
                          "the cell has a line break or a tab after '%.*s', so "
                          "it may hold two numbers; keep one, on one line",
                          (int)strcspn(cell, "\t\n"), cell);
    }
    if (vt_typed_has_exponent(cell)) {
        return vt_err_set(err, VT_E_INVALID,
                          "'%.40s' is in scientific notation, so the "
                          "spreadsheet may have rounded it; format the column "
                          "as text and enter all digits again",
                          cell);
    }
    if (vt_csv_mark_of(cell) != '\0') {
        return vt_err_set(err, VT_E_INVALID,
                          "'%.40s' does not fit the file's decimal mark; "
                          "correct the cell or --decimal",
                          cell);
    }
    return vt_err_set(err, VT_E_INVALID,
                      "'%.40s' is not a number; write digits such as 12.5, "
                      "without a sign, a unit or a formula",
                      cell);
}

vt_status vt_csv_number(const char *cell, char mark, char out[VT_TYPED_SIZE],
                        struct vt_err *err)
{
    char with_comma[VT_TYPED_SIZE];
    const int has_point = mark != ',' && read_with(cell, '.', out);

    if (mark == '.' || !read_with(cell, ',', with_comma)) {
        return has_point ? VT_OK : explain(cell, err);
    }
    if (has_point && strcmp(out, with_comma) != 0) {
        return vt_err_set(err, VT_E_INVALID,
                          "'%.40s' is ambiguous: it is %.40s with --decimal "
                          "point, and %.40s with --decimal comma",
                          cell, out, with_comma);
    }
    memcpy(out, with_comma, strlen(with_comma) + 1);
    return VT_OK;
}

/* Writes the digits' values, the lowest first, and returns their number. */
static size_t split(const char *number, uint8_t digits[VT_TYPED_SIZE],
                    size_t *places)
{
    size_t count = 0;

    for (size_t i = strlen(number); i-- > 0;) {
        if (number[i] == '.') {
            *places += count;
        } else {
            digits[count++] = (uint8_t)(number[i] - '0');
        }
    }
    return count;
}

int vt_csv_multiply(const char *a, const char *b, char out[VT_TYPED_SIZE])
{
    uint8_t left[VT_TYPED_SIZE];
    uint8_t right[VT_TYPED_SIZE];
    unsigned product[2 * VT_TYPED_SIZE + 1] = {0};
    size_t places = 0;
    const size_t left_count = split(a, left, &places);
    const size_t right_count = split(b, right, &places);
    size_t high = left_count + right_count;
    size_t low = 0;

    for (size_t i = 0; i < left_count; i++) {
        for (size_t k = 0; k < right_count; k++) {
            product[i + k] += (unsigned)left[i] * right[k];
        }
    }
    for (size_t i = 0; i < high; i++) {
        product[i + 1] += product[i] / 10;
        product[i] %= 10;
    }
    while (high > places && product[high] == 0) {
        high--;
    }
    while (low < places && product[low] == 0) {
        low++;
    }
    if (high - low + 3 > VT_TYPED_SIZE) {
        return 0;
    }
    for (size_t i = high + 1; i-- > low;) {
        *out++ = (char)('0' + product[i]);
        if (i == places && i > low) {
            *out++ = '.';
        }
    }
    *out = '\0';
    return 1;
}

vt_status vt_csv_amount(const char *cell, char mark, const char *scale,
                        uint32_t decimals, struct vt_amount *out,
                        struct vt_err *err)
{
    char number[VT_TYPED_SIZE];
    char scaled[VT_TYPED_SIZE];
    const vt_status status = vt_csv_number(cell, mark, number, err);

    if (status != VT_OK) {
        return status;
    }
    return vt_csv_multiply(number, scale, scaled)
               ? vt_amount_parse(scaled, decimals, out, err)
               : vt_err_set(err, VT_E_INVALID, "'%.40s' has too many digits",
                            cell);
}
