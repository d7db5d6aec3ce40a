/* SPDX-License-Identifier: Apache-2.0
 *
 * typed_unit.c - durations, sizes and booleans.
 */
#include "base/typed.h"

#include "base/bytes.h"
#include "base/status.h"
#include "base/text.h"

#include <stdckdint.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#define NUMBER_CHARACTERS "0123456789.,'_ +"
#define PLACES 9u
#define ONE INT64_C(1000000000) /* with PLACES decimals */
#define SECOND INT64_C(1000000000)

/* A table of these ends with a row without names. */
struct unit {
    const char *names;
    int64_t factor;
};

static const struct unit time_units[] = {
    {"ns nsec nanosecond nanoseconds 纳秒", 1},
    {"us \u00b5s \u03bcs usec microsecond microseconds 微秒", 1000},
    {"ms msec msecs millisecond milliseconds 毫秒", 1000000},
    {"s sec secs second seconds 秒", SECOND},
    {"m min mins minute minutes 分 分钟", 60 * SECOND},
    {"h hr hrs hour hours 小时", 3600 * SECOND},
    {"d day days 天", 86400 * SECOND},
    {"w week weeks 周", 604800 * SECOND},
    {NULL, 0}};

static const struct unit size_units[] = {{"b byte bytes 字节", 1},
                                         {"kb", 1000},
                                         {"mb", 1000000},
                                         {"gb", 1000000000},
                                         {"tb", INT64_C(1000000000000)},
                                         {"k ki kib", INT64_C(1) << 10},
                                         {"m mi mib", INT64_C(1) << 20},
                                         {"g gi gib", INT64_C(1) << 30},
                                         {"t ti tib", INT64_C(1) << 40},
                                         {NULL, 0}};

static const struct unit truth[] = {
    {"no n off false $false 0 disable disabled 否", 0},
    {"yes y on true $true 1 enable enabled 是", 1},
    {NULL, 0}};

static const struct unit *find(const struct unit *units, const char *name,
                               size_t len)
{
    for (; units->names != NULL; units++) {
        const char *names = units->names;
        const char *word;
        size_t word_len;

        while ((word_len = vt_typed_word(&names, &word)) > 0) {
            if (word_len == len && strncasecmp(word, name, len) == 0) {
                return units;
            }
        }
    }
    return NULL;
}

/* Adds the number and unit at *text to *sum, and moves behind them. A part of a
 * byte or nanosecond is dropped. *factor limits the unit and becomes it, so the
 * terms of "1h 30m" must descend. Returns VT_E_NOTFOUND for a malformed term.
 */
static vt_status add_term(const struct unit *units, const char **text,
                          int64_t *factor, int64_t *sum, struct vt_err *err)
{
    const size_t number_len = strspn(*text, NUMBER_CHARACTERS);
    const char *name = *text + number_len;
    const size_t name_len = strcspn(name, NUMBER_CHARACTERS);
    const struct unit *unit = find(units, name, name_len);
    char number[VT_TYPED_SIZE];
    char plain[VT_TYPED_SIZE];
    struct vt_amount value;
    vt_status status;

    if (unit == NULL || unit->factor >= *factor) {
        return VT_E_NOTFOUND;
    }
    (void)snprintf(number, sizeof number, "%.*s", (int)number_len, *text);
    status =
        vt_typed_decimal(number, unit->factor == 1 ? 0 : PLACES, plain, err);
    if (status != VT_OK) {
        return status;
    }
    if (vt_amount_parse(plain, PLACES, &value, NULL) != VT_OK ||
        (unit->factor == 1 && strchr(plain, '.') != NULL) ||
        !vt_amount_mul_div(value, (uint64_t)unit->factor, ONE, &value) ||
        value.hi != 0 || ckd_add(sum, *sum, value.lo)) {
        return VT_E_NOTFOUND;
    }
    *text = name + name_len;
    *factor = unit->factor;
    return VT_OK;
}

vt_status vt_typed_duration(const char *text, int64_t *out, struct vt_err *err)
{
    char folded[VT_TYPED_SIZE];
    const int fits = vt_text_fold(vt_view_str(text), folded, sizeof folded);
    const char *rest = folded + (strncasecmp(folded, "PT", 2) == 0 ? 2 : 0);
    vt_status status = fits ? VT_OK : VT_E_NOTFOUND;
    int64_t factor = INT64_MAX;
    int64_t sum = 0;

    if (folded[0] == '\0' || folded[strspn(folded, "0")] != '\0') {
        while (status == VT_OK && (*rest != '\0' || factor == INT64_MAX)) {
            status = add_term(time_units, &rest, &factor, &sum, err);
        }
    }
    if (status == VT_OK) {
        *out = sum;
    }
    return status != VT_E_NOTFOUND
               ? status
               : vt_err_set(err, VT_E_INVALID,
                            "'%.60s' is not a time with its unit, as 250ms or "
                            "5s",
                            text);
}

vt_status vt_typed_size(const char *text, int64_t *out, struct vt_err *err)
{
    char folded[VT_TYPED_SIZE + 1];
    const int fits = vt_text_fold(vt_view_str(text), folded, VT_TYPED_SIZE);
    const size_t len = strlen(folded);
    const char *rest = folded;
    int64_t factor = INT64_MAX;
    int64_t sum = 0;
    vt_status status;

    if (strspn(folded, NUMBER_CHARACTERS) == len) {
        memcpy(folded + len, "B", 2);
    }
    status =
        fits ? add_term(size_units, &rest, &factor, &sum, err) : VT_E_NOTFOUND;
    if (status == VT_E_NOTFOUND || (status == VT_OK && *rest != '\0')) {
        return vt_err_set(err, VT_E_INVALID,
                          "'%.60s' is not a size, as 512KiB or 64MiB", text);
    }
    if (status == VT_OK) {
        *out = sum;
    }
    return status;
}

vt_status vt_typed_bool(const char *text, int *out, struct vt_err *err)
{
    char folded[VT_TYPED_SIZE];
    const struct unit *word =
        vt_text_fold(vt_view_str(text), folded, sizeof folded)
            ? find(truth, folded, strlen(folded))
            : NULL;

    if (word == NULL) {
        return vt_err_set(err, VT_E_INVALID, "'%.60s' is not yes or no", text);
    }
    *out = (int)word->factor;
    return VT_OK;
}
