/* SPDX-License-Identifier: Apache-2.0
 *
 * typed_time.c - dates and times. The result never depends on the machine's
 * time zone or locale, because it can become part of a chain's id.
 */
#include "base/typed.h"

#include "base/bytes.h"
#include "base/status.h"
#include "base/text.h"

#include <string.h>
#include <strings.h>

#define DIGITS "0123456789"

struct date {
    int year, month, day;
    int is_year_last; /* The day and the month may be swapped. */
};

/* Moves behind `word` if the text continues with it. */
static int skip(const char **p, const char *word)
{
    const int is_there = strncasecmp(*p, word, strlen(word)) == 0;

    *p += is_there ? strlen(word) : 0;
    return is_there;
}

/* Reads from `least` to `most` digits. Returns -1 if there are fewer. */
static int number(const char **p, size_t least, size_t most)
{
    size_t count = 0;
    int value = 0;

    for (; count < most && **p >= '0' && **p <= '9'; count++) {
        value = 10 * value + *(*p)++ - '0';
    }
    return count < least ? -1 : value;
}

static int read_date(const char **p, struct date *d)
{
    const size_t digits = strspn(*p, DIGITS);
    const char separator[2] = {(*p)[digits], '\0'};
    const int first = number(p, 1, 4);
    int is_chinese;

    if (digits == 8) {
        d->year = first;
        d->month = number(p, 2, 2);
        d->day = number(p, 2, 2);
        return 1;
    }
    is_chinese = digits == 4 && skip(p, "年");
    if (!is_chinese && (strspn(separator, "-/.") == 0 || !skip(p, separator))) {
        return 0;
    }
    d->month = number(p, 1, 2);
    if (!skip(p, is_chinese ? "月" : separator)) {
        return 0;
    }
    d->is_year_last = digits <= 2;
    d->year = d->is_year_last ? number(p, 4, 4) : first;
    d->day = d->is_year_last ? first : number(p, 1, 2);
    if (d->is_year_last && d->month > 12) {
        d->day = d->month;
        d->month = first;
    }
    return !is_chinese || skip(p, "日");
}

/* Returns the days since 1970, or -1 if there is no such date. */
static int64_t days_of(const struct date *d)
{
    static const int before[] = {0,   31,  59,  90,  120, 151, 181,
                                 212, 243, 273, 304, 334, 365};
    const int is_leap =
        d->year % 4 == 0 && (d->year % 100 != 0 || d->year % 400 == 0);
    const int past = d->year - 1;
    const int leap_days = past / 4 - past / 100 + past / 400 - 477;

    if (d->year < 1970 || d->month < 1 || d->month > 12 || d->day < 1 ||
        d->day > before[d->month] - before[d->month - 1] +
                     (is_leap && d->month == 2)) {
        return -1;
    }
    return 365 * (d->year - 1970) + leap_days + before[d->month - 1] +
           (is_leap && d->month > 2) + d->day - 1;
}

/* Returns the milliseconds since midnight, or -1. */
static int read_clock(const char **p)
{
    int hour = number(p, 1, 2);
    const int has_colons = skip(p, ":");
    const int minute = number(p, 2, 2);
    const int has_seconds = has_colons ? skip(p, ":") : strspn(*p, DIGITS) > 0;
    const int second = has_seconds ? number(p, 2, 2) : 0;
    int ms = 0;
    int is_pm;

    if (has_seconds && (skip(p, ".") || skip(p, ","))) {
        for (int scale = 100; **p >= '0' && **p <= '9'; scale /= 10) {
            ms += scale * (*(*p)++ - '0');
        }
    }
    (void)skip(p, " ");
    is_pm = skip(p, "pm");
    if (is_pm || skip(p, "am")) {
        hour = hour < 1 || hour > 12 ? -1 : hour % 12 + 12 * is_pm;
    }
    if (hour < 0 || hour > 23 || minute < 0 || minute > 59 || second < 0 ||
        second > 59) {
        return -1;
    }
    return ((hour * 60 + minute) * 60 + second) * 1000 + ms;
}

/* Reads the zone, if any, as minutes east of UTC. Returns 1 if the text ends
 * behind it. */
static int read_zone(const char *p, int *minutes)
{
    int sign;
    int hours;
    int rest;

    (void)skip(&p, " ");
    if (skip(&p, "Z")) {
        return *p == '\0';
    }
    (void)(skip(&p, "UTC") || skip(&p, "GMT"));
    sign = skip(&p, "+") ? 1 : skip(&p, "-") ? -1 : 0;
    if (sign == 0) {
        return *p == '\0';
    }
    hours = number(&p, 1, 2);
    rest = skip(&p, ":") || *p != '\0' ? number(&p, 2, 2) : 0;
    *minutes = sign * (60 * hours + rest);
    return hours >= 0 && hours <= 14 && rest >= 0 && rest < 60 && *p == '\0';
}

vt_status vt_typed_day_or_time(const char *text, int64_t *out, int *is_day,
                               struct vt_err *err)
{
    char folded[VT_TYPED_SIZE];
    const char *p = folded;
    struct date d = {0, 0, 0, 0};
    int64_t ms = -1;
    int clock = 0;
    int zone = 0;

    *is_day = 0;
    if (vt_typed_i64(text, &ms, NULL) != VT_OK &&
        vt_text_fold(vt_view_str(text), folded, sizeof folded) &&
        read_date(&p, &d) && days_of(&d) >= 0) {
        if (skip(&p, "T") ||
            ((skip(&p, " ") || skip(&p, "\t")) && strspn(p, DIGITS) > 0)) {
            clock = read_clock(&p);
        } else {
            *is_day = 1;
        }
        if (clock >= 0 && read_zone(p, &zone)) {
            ms = days_of(&d) * 86400000 + clock - zone * INT64_C(60000);
        }
    }
    if (ms < 0) {
        return vt_err_set(err, VT_E_INVALID,
                          "'%.60s' is not a date from 1970 on, as 2025-03-01 "
                          "or 2025-03-01T12:00:00Z, or a whole number of "
                          "milliseconds since 1970",
                          text);
    }
    if (d.is_year_last && d.day <= 12 && d.day != d.month) {
        return vt_err_set(err, VT_E_INVALID,
                          "'%.60s' is ambiguous: write %d-%02d-%02d if the day "
                          "comes first, or %d-%02d-%02d if the month does",
                          text, d.year, d.month, d.day, d.year, d.day, d.month);
    }
    *out = ms;
    return VT_OK;
}

vt_status vt_typed_time(const char *text, int64_t *out, struct vt_err *err)
{
    int is_day;

    return vt_typed_day_or_time(text, out, &is_day, err);
}
