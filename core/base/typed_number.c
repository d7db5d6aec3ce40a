/* SPDX-License-Identifier: Apache-2.0
 *
 * typed_number.c - digit groups, amounts, whole numbers and hexadecimal.
 */
#include "base/typed.h"

#include "base/bytes.h"
#include "base/status.h"
#include "base/text.h"
#include "base/utf8.h"

#include <stdckdint.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#define DIGITS "0123456789"

/* Checks the first len bytes for digits with one kind of separator. Groups have
 * three digits, or four as in China, or two before the last three as in India.
 * Underscores may stand between any digits. */
static int is_grouped(const char *text, size_t len)
{
    const size_t first = strspn(text, DIGITS);
    const char separator = text[first];
    size_t middle = 0;
    size_t last = 0;

    if (first >= len) {
        return 1;
    }
    if (first == 0 || strchr(",.' _", separator) == NULL) {
        return 0;
    }
    for (size_t at = first; at < len; at += last + 1) {
        if (separator != '_' && middle != 0 && middle != last) {
            return 0;
        }
        middle = last;
        last = strspn(text + at + 1, DIGITS);
        if (text[at] != separator || last == 0) {
            return 0;
        }
    }
    middle = middle == 0 ? last : middle;
    return separator == '_' || (text[0] != '0' && first <= middle &&
                                ((last == 3 && (middle == 2 || middle == 3)) ||
                                 (last == 4 && middle == 4)));
}

/* Returns the decimal point or comma, or the end of a whole number. A mark that
 * occurs twice separates groups. */
static const char *decimal_mark(const char *text, uint32_t decimals)
{
    const char *end = text + strlen(text);
    const char *mark = end;

    for (const char *p = text; p < end; p++) {
        mark = *p == '.' || *p == ',' ? p : mark;
    }
    if (mark == end || strchr(text, *mark) != mark ||
        (*mark == ',' && decimals == 0 &&
         is_grouped(text, (size_t)(end - text)))) {
        return end;
    }
    return mark;
}

/* Could the only separator of the number also separate digit groups? */
static int is_ambiguous(const char *text, const char *mark, uint32_t decimals)
{
    const size_t before = strspn(text, DIGITS);
    const size_t after = *mark == '\0' ? 0 : strlen(mark + 1);

    if (text + before != mark || before == 0 || text[0] == '0') {
        return 0;
    }
    return *mark == ',' ? after == 3 || after == 4
                        : after == 3 && before <= 3 && decimals < 3;
}

/* Advises only forms that the parser accepts. */
static vt_status refuse_ambiguous(const char *number, const char *mark,
                                  uint32_t decimals, struct vt_err *err)
{
    const int whole = (int)(mark - number);
    int places = (int)strlen(mark + 1);

    while (places > (int)decimals && mark[places] == '0') {
        places--;
    }
    if (*mark == '.' && places > (int)decimals) {
        return vt_err_set(err, VT_E_INVALID,
                          "'%.40s' has too many decimal places", number);
    }
    return vt_err_set(err, VT_E_INVALID,
                      "'%.40s' is ambiguous: write %.*s%s if the separator "
                      "groups digits, or %.*s%s%.*s if it marks decimals",
                      number, whole, number, mark + 1, whole, number,
                      places > 0 ? "." : "", places, mark + 1);
}

vt_status vt_typed_decimal(const char *text, uint32_t decimals,
                           char out[VT_TYPED_SIZE], struct vt_err *err)
{
    char folded[VT_TYPED_SIZE - 1];
    const int fits = vt_text_fold(vt_view_str(text), folded, sizeof folded);
    const char *number = folded + (folded[0] == '+');
    const char *mark = decimal_mark(number, decimals);
    const char *fraction = *mark == '\0' ? mark : mark + 1;
    const int whole = (int)(mark - number);
    size_t places = strlen(fraction);
    size_t len = 0;

    if (!fits || number[0] == '\0' || !is_grouped(number, (size_t)whole) ||
        (*mark != '\0' && (places == 0 || strspn(fraction, DIGITS) < places))) {
        return VT_E_NOTFOUND;
    }
    if (is_ambiguous(number, mark, decimals)) {
        return refuse_ambiguous(number, mark, decimals, err);
    }
    for (const char *p = number; p < mark; p++) {
        out[len] = *p;
        len += *p >= '0' && *p <= '9';
    }
    while (places > decimals && fraction[places - 1] == '0') {
        places--;
    }
    (void)snprintf(out + len, VT_TYPED_SIZE - len, "%s%s%.*s",
                   len == 0 ? "0" : "", places > 0 ? "." : "", (int)places,
                   fraction);
    return VT_OK;
}

int vt_typed_has_exponent(const char *text)
{
    const char *mark = text + strspn(text, DIGITS ".,+");
    const char *end;

    if (mark == text || (*mark != 'e' && *mark != 'E')) {
        return 0;
    }
    end = mark + 1 + strspn(mark + 1, DIGITS "+-");
    return end > mark + 1 && (*end == '\0' || *end == ' ');
}

static const char *exponent_advice(const char *text)
{
    return vt_typed_has_exponent(text)
               ? "; write all digits instead of an exponent"
               : "";
}

vt_status vt_typed_amount(const char *text, uint32_t decimals,
                          struct vt_amount *out, struct vt_err *err)
{
    char plain[VT_TYPED_SIZE];
    const vt_status status = vt_typed_decimal(text, decimals, plain, err);

    if (status == VT_E_NOTFOUND) {
        return vt_err_set(err, VT_E_INVALID,
                          "'%.40s' is not an amount: digits with at most one "
                          "point, as 12.5%s",
                          text, exponent_advice(text));
    }
    return status == VT_OK ? vt_amount_parse(plain, decimals, out, err)
                           : status;
}

static int hex_digit(uint32_t c)
{
    const uint32_t ascii = c >= 0xff01 && c <= 0xff5e ? c - 0xfee0 : c;
    const uint32_t letter = (ascii | 0x20) - 'a';

    if (ascii >= '0' && ascii <= '9') {
        return (int)(ascii - '0');
    }
    return letter < 6 ? (int)letter + 10 : -1;
}

/* Returns VT_E_NOTFOUND unless the folded text is a whole number below 2^64. */
static vt_status magnitude(const char *text, uint64_t *out, struct vt_err *err)
{
    const int is_hex = strncasecmp(text, "0x", 2) == 0 && text[2] != '\0';
    const int base = is_hex ? 16 : 10;
    char plain[VT_TYPED_SIZE] = "";
    const vt_status status =
        is_hex ? VT_OK : vt_typed_decimal(text, 0, plain, err);
    uint64_t value = 0;

    if (status != VT_OK) {
        return status;
    }
    for (const char *p = is_hex ? text + 2 : plain; *p != '\0'; p++) {
        const int digit = hex_digit((uint8_t)*p);

        if (digit < 0 || ckd_mul(&value, value, base) ||
            ckd_add(&value, value, digit)) {
            return VT_E_NOTFOUND;
        }
    }
    *out = value;
    return VT_OK;
}

vt_status vt_typed_u64(const char *text, uint64_t *out, struct vt_err *err)
{
    char folded[VT_TYPED_SIZE];
    const vt_status status =
        vt_text_fold(vt_view_str(text), folded, sizeof folded)
            ? magnitude(folded, out, err)
            : VT_E_NOTFOUND;

    return status != VT_E_NOTFOUND
               ? status
               : vt_err_set(err, VT_E_INVALID,
                            "'%.60s' is not a whole number, as 42%s", text,
                            exponent_advice(text));
}

vt_status vt_typed_i64(const char *text, int64_t *out, struct vt_err *err)
{
    char folded[VT_TYPED_SIZE];
    const int fits = vt_text_fold(vt_view_str(text), folded, sizeof folded);
    const int is_negative = folded[0] == '-' && folded[1] != '+';
    uint64_t value = 0;
    const vt_status status =
        fits ? magnitude(folded + is_negative, &value, err) : VT_E_NOTFOUND;

    if (status == VT_E_NOTFOUND || value > INT64_MAX) {
        return vt_err_set(err, VT_E_INVALID,
                          "'%.60s' is not a whole number, as -7%s", text,
                          exponent_advice(text));
    }
    if (status == VT_OK) {
        *out = is_negative ? -(int64_t)value : (int64_t)value;
    }
    return status;
}

vt_status vt_typed_hex(struct vt_view text, uint8_t *out, size_t size,
                       size_t *len, struct vt_err *err)
{
    const struct vt_view hex = vt_text_trim(vt_text_unquote(text));
    size_t digits = 0;
    size_t column = 1;
    int high = 0;

    for (size_t at = 0, step = 0; at < hex.len; at += step, column++) {
        const struct vt_view rest = vt_view_of(hex.ptr + at, hex.len - at);
        const uint32_t c = vt_utf8_next(rest, &step);
        const int digit = hex_digit(c);

        if (column == 2 && digits == 1 && high == 0 &&
            ((c | 0x20) == 'x' || c == 0xff38 || c == 0xff58)) {
            digits = 0;
        } else if (digit >= 0) {
            if (digits % 2 == 1 && digits / 2 < size) {
                out[digits / 2] = (uint8_t)(high << 4 | digit);
            }
            high = digit;
            digits++;
        } else if (digits % 2 == 1 || (c != ':' && vt_text_space(rest) == 0)) {
            return vt_err_set(err, VT_E_INVALID,
                              "character %zu is not a hexadecimal digit",
                              column);
        }
    }
    if (digits % 2 == 1 || digits / 2 > size ||
        (len == NULL && digits / 2 != size)) {
        return vt_err_set(err, VT_E_INVALID,
                          "%zu hexadecimal digits where %s%zu are expected",
                          digits, len == NULL ? "" : "pairs of at most ",
                          2 * size);
    }
    if (len != NULL) {
        *len = digits / 2;
    }
    return VT_OK;
}
