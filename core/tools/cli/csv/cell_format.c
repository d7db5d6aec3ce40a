/* SPDX-License-Identifier: Apache-2.0
 *
 * cell_format.c - see cell_format.h.
 *
 * A spreadsheet stores 0.1 as the nearest double, and may write that as
 * 0.10000000000000001. Every decimal of up to 15 digits survives this, so
 * rounding to 15 digits gives back exactly what was typed.
 */
#include "cli/csv/cell_format.h"

#include "base/bytes.h"
#include "base/utc.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <strings.h>

#define PRECISION 15
#define LARGEST 1e15
#define SMALLEST 1e-30
#define SHIFT_MAX 18
#define PLACES_MAX 20
/* The error of a formula's binary arithmetic: relative, and absolute. */
#define NOISE 1e-12
#define NOISE_MAX 5e-9
#define DAY_SECONDS 86400
#define UNIX_DAY_1900 25569
#define UNIX_DAY_1904 24107
#define LAST_DAY 2957003 /* in the year 9999, counted from either */

/* ---- formats ------------------------------------------------------------- */

const char *vt_cell_format_builtin(uint32_t id)
{
    static const struct {
        uint32_t last;
        const char *code;
    } ranges[] = {{0, "General"}, {1, "0"},      {2, "0.00"},  {3, "0"},
                  {4, "0.00"},    {6, "$0"},     {8, "$0.00"}, {9, "0%"},
                  {10, "0.00%"},  {11, "0E+00"}, {13, "?/?"},  {36, "yy"},
                  {38, "0"},      {40, "0.00"},  {41, "0"},    {42, "$0"},
                  {43, "0.00"},   {44, "$0.00"}, {47, "mm"},   {48, "0E+0"},
                  {49, "@"},      {58, "yy"}};

    for (size_t i = 0; i < sizeof ranges / sizeof *ranges; i++) {
        if (id <= ranges[i].last) {
            return ranges[i].code;
        }
    }
    return "";
}

struct scanner {
    struct vt_cell_format *format;
    int digits, commas; /* placeholders so far; commas after the last one */
    int has_point, is_general, is_date, is_other;
};

static void add_literal(struct scanner *s, const char *text, size_t len)
{
    char *unit = s->format->unit;

    for (size_t i = 0, used = strlen(unit); i < len; i++) {
        /* 0"."00 shows cents as whole units, and 0"000" adds zeros. */
        s->is_other |= isdigit((uint8_t)text[i]) ||
                       (text[i] == '.' && s->digits > 0 && !s->has_point &&
                        (i == 0 || !isalpha((uint8_t)text[i - 1])));
        if (strchr(" ()+", text[i]) == NULL &&
            used + 1 < sizeof s->format->unit) {
            unit[used++] = text[i];
        }
    }
}

/* Reads quoted text, an escaped character, padding or a part in brackets.
 * Returns its length, or 0 if none of them is at p. */
static size_t scan_literal(struct scanner *s, const char *p)
{
    size_t len = 1;

    if (*p == '"' || *p == '[') {
        len += strcspn(p + 1, *p == '"' ? "\"" : "]");
        if (*p == '"') {
            add_literal(s, p + 1, len - 1);
        } else if (p[1] == '$') {
            add_literal(s, p + 2, strcspn(p + 2, "-]"));
        } else {
            s->is_other |= p[1] == '<' || p[1] == '>' || p[1] == '=';
        }
        return len + (p[len] != '\0');
    }
    if (strchr("\\!_*", *p) == NULL || p[1] == '\0') {
        return 0;
    }
    do {
        len++;
    } while (((uint8_t)p[len] & 0xc0) == 0x80);
    if (*p == '\\' || *p == '!') {
        add_literal(s, p + 1, len - 1);
    }
    return len;
}

static void scan_symbol(struct scanner *s, const char *p)
{
    if (strchr("0#?", *p) != NULL) {
        s->digits++;
        s->commas = s->has_point ? s->commas : 0;
        s->format->places += s->has_point;
    } else if (*p == '.') {
        s->has_point = 1;
    } else if (*p == ',') {
        s->commas++;
    } else if (*p == '@') {
        s->is_general = 1;
    } else if (strchr("ymdhsYMDHS", *p) != NULL) {
        s->is_date = 1;
    } else if (*p == '/' ||
               (tolower((uint8_t)*p) == 'e' && (p[1] == '+' || p[1] == '-'))) {
        s->is_other = 1;
    } else if (*p == '%') {
        s->format->shift += 2;
    } else {
        add_literal(s, p, 1);
    }
}

void vt_cell_format_parse(const char *code, struct vt_cell_format *out)
{
    struct scanner s = {.format = out};

    memset(out, 0, sizeof *out);
    for (const char *p = code; *p != '\0' && *p != ';';) {
        const size_t len = scan_literal(&s, p);

        if (len > 0) {
            p += len;
        } else if (strncasecmp(p, "General", strlen("General")) == 0) {
            s.is_general = 1;
            p += strlen("General");
        } else {
            scan_symbol(&s, p++);
        }
    }
    out->shift -= 3 * s.commas;
    if (s.is_date && s.digits == out->places) {
        out->kind = VT_FORMAT_DATE;
    } else if (s.is_other || s.is_date || abs(out->shift) > SHIFT_MAX ||
               (s.digits == 0 && (!s.is_general || out->shift != 0))) {
        out->kind = VT_FORMAT_OTHER;
    } else if (s.digits > 0) {
        out->kind = VT_FORMAT_FIXED;
        out->places = out->places < PLACES_MAX ? out->places : PLACES_MAX;
        out->zeros = code[strspn(code, "0")] == '\0' && s.digits <= PLACES_MAX
                         ? s.digits
                         : 0;
    }
}

/* ---- numbers ------------------------------------------------------------- */

/* Writes a value that is not negative with at most 15 significant digits. */
static void put_decimal(double value, char *out, size_t size)
{
    char scientific[32];
    long exponent;
    size_t len;

    (void)snprintf(scientific, sizeof scientific, "%.*e", PRECISION - 1, value);
    exponent = strtol(strchr(scientific, 'e') + 1, NULL, 10);
    (void)snprintf(out, size, "%.*f",
                   exponent < PRECISION ? PRECISION - 1 - (int)exponent : 0,
                   value);
    len = strlen(out);
    while (strchr(out, '.') != NULL && strchr("0.", out[len - 1]) != NULL) {
        out[--len] = '\0';
    }
}

static double distance(double a, double b)
{
    return a > b ? a - b : b - a;
}

static void put_date(double days, int is_1904, struct vt_cell_number *out)
{
    const int64_t seconds =
        (int64_t)(days * DAY_SECONDS + 0.5) -
        (int64_t)DAY_SECONDS * (is_1904 ? UNIX_DAY_1904 : UNIX_DAY_1900);

    if (seconds >= 0) {
        (void)vt_utc_format(1000 * seconds, ' ', out->text);
        out->text[seconds % DAY_SECONDS == 0 ? strlen("2000-01-01")
                                             : VT_UTC_SECONDS_LEN] = '\0';
    }
}

static void apply_fixed(double value, const struct vt_cell_format *format,
                        int is_formula, struct vt_cell_number *out)
{
    const char *point = strchr(out->text, '.');
    char rounded[2 * VT_CELL_TEXT_SIZE];
    double scaled = value;
    double shown;

    if (format->shift == 0 &&
        (point == NULL || strlen(point + 1) <= (size_t)format->places)) {
        if (format->zeros > 1) {
            (void)snprintf(out->text, sizeof out->text, "%0*.0f", format->zeros,
                           value);
        }
        return;
    }
    for (int i = 0; i < abs(format->shift); i++) {
        scaled = format->shift > 0 ? scaled * 10 : scaled / 10;
    }
    /* A spreadsheet rounds a half up, also if its double is a little less. */
    (void)snprintf(rounded, sizeof rounded, "%.*f", format->places,
                   scaled * (1 + 4e-16));
    shown = strtod(rounded, NULL);
    if (format->shift == 0 && is_formula &&
        distance(shown, value) < NOISE * (value < 1 ? 1 : value) &&
        distance(shown, value) < NOISE_MAX) {
        put_decimal(shown, out->text, sizeof out->text);
    } else {
        (void)snprintf(out->shown, sizeof out->shown, "%.60s%s", rounded,
                       format->shift > 0 ? "%" : "");
    }
}

void vt_cell_number(const char *stored, const struct vt_cell_format *format,
                    int is_formula, int is_1904, struct vt_cell_number *out)
{
    const int is_negative = stored[0] == '-';
    char *end = NULL;
    const double value = strtod(stored + is_negative, &end);

    memset(out, 0, sizeof *out);
    if (*end != '\0' || stored[strspn(stored, "0123456789.eE+-")] != '\0' ||
        !isdigit((uint8_t)stored[is_negative]) || value >= LARGEST ||
        (value > 0 && value < SMALLEST)) {
        (void)snprintf(out->text, sizeof out->text, "%.60s", stored);
        out->doubt = "is not a number of up to 15 digits, which is all that a "
                     "spreadsheet keeps; format the cell as text and enter all "
                     "digits again";
        return;
    }
    put_decimal(value, out->text, sizeof out->text);
    /* Two neighbouring doubles still count as the same typed number. */
    if (!is_formula && format->kind != VT_FORMAT_DATE &&
        distance(strtod(out->text, NULL), value) > value * 2.3e-16) {
        (void)snprintf(out->text, sizeof out->text, "%.60s", stored);
        out->doubt = "has more than the 15 digits that a spreadsheet keeps; "
                     "round it, or format the cell as text and enter it again";
        return;
    }
    if (format->kind == VT_FORMAT_DATE) {
        out->doubt = "is a date or a time; format the cell as a number and "
                     "check it";
        if (!is_negative && value < LAST_DAY) {
            put_date(value, is_1904, out);
        }
    } else if (format->kind == VT_FORMAT_OTHER) {
        (void)snprintf(out->shown, sizeof out->shown, "something else");
    } else if (format->kind == VT_FORMAT_FIXED) {
        apply_fixed(value, format, is_formula, out);
    }
    if (is_negative && value > 0) {
        memmove(out->text + 1, out->text, sizeof out->text - 2);
        out->text[0] = '-';
    }
}
