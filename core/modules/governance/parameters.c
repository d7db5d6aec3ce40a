/* SPDX-License-Identifier: Apache-2.0
 *
 * parameters.c - shows and reads the values of parameters; see parameters.h.
 */
#include "modules/governance/parameters.h"

#include "base/bytes.h"
#include "base/text.h"
#include "base/typed.h"
#include "base/utf8.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#define SECOND INT64_C(1000000000)

/* A table of these descends, and ends with the factor 1. */
struct step {
    int64_t factor;
    const char *one, *many, *zh;
};

static const struct step times[] = {
    {86400 * SECOND, "day", "days", "天"},
    {3600 * SECOND, "hour", "hours", "小时"},
    {60 * SECOND, "minute", "minutes", "分钟"},
    {SECOND, "second", "seconds", "秒"},
    {1000000, "millisecond", "milliseconds", "毫秒"},
    {1, "nanosecond", "nanoseconds", "纳秒"}};

static const struct step sizes[] = {{1 << 30, "GiB", "GiB", "GiB"},
                                    {1 << 20, "MiB", "MiB", "MiB"},
                                    {1 << 10, "KiB", "KiB", "KiB"},
                                    {1, "byte", "bytes", "字节"}};

static struct vt_reading in_words(const char *en, const char *zh)
{
    struct vt_reading reading = {};

    vt_utf8_clean(vt_view_str(en), reading.en, sizeof reading.en);
    vt_utf8_clean(vt_view_str(zh), reading.zh, sizeof reading.zh);
    return reading;
}

static struct vt_reading in_unit(const struct vt_parameter *p,
                                 struct vt_amount units)
{
    struct vt_reading reading = p->unit.en != nullptr
                                    ? in_words(p->unit.en, p->unit.zh)
                                    : in_words("", "");

    vt_amount_format(units, p->decimals, reading.number);
    return reading;
}

/* It takes the largest unit that divides the number, so nothing is rounded. */
static struct vt_reading in_steps(const struct step *step, int64_t number)
{
    struct vt_reading reading = {.number = "0"};

    while (number % step->factor != 0) {
        step++;
    }
    if (number != 0) {
        reading =
            in_words(number == step->factor ? step->one : step->many, step->zh);
        (void)snprintf(reading.number, sizeof reading.number, "%" PRId64,
                       number / step->factor);
    }
    return reading;
}

static struct vt_reading as_text(const struct vt_key *key, const char *value)
{
    /* A key's default, a value of that key, and its Chinese. */
    static const char *const words[][3] = {{"anybody", "anybody", "任何人"},
                                           {"equal", "equal", "均等"},
                                           {"equal", "stake", "按质押"}};

    for (size_t i = 0; key != nullptr && key->defval != nullptr &&
                       i < sizeof words / sizeof *words;
         i++) {
        if (strcmp(key->defval, words[i][0]) == 0 &&
            strcmp(value, words[i][1]) == 0) {
            return in_words(value, words[i][2]);
        }
    }
    return in_words(value, value);
}

struct vt_reading vt_parameter_show(const struct vt_parameter *p,
                                    const char *value)
{
    const uint32_t type = p->key != nullptr ? p->key->type : VT_T_STRING;
    struct vt_amount units;
    int64_t number;

    if (type == VT_T_STRING && p->unit.en != nullptr &&
        vt_amount_parse(value, p->decimals, &units, nullptr) == VT_OK) {
        return in_unit(p, units);
    }
    if (type == VT_T_ENUM ||
        vt_value_number(type, nullptr, value, &number, nullptr) != VT_OK) {
        return as_text(p->key, value);
    }
    switch (type) {
    case VT_T_UINT:
        return in_unit(p, vt_amount_u64((uint64_t)number));
    case VT_T_DURATION_NS:
        return in_steps(times, number);
    case VT_T_BYTES:
        return in_steps(sizes, number);
    case VT_T_BOOL:
        return number != 0 ? in_words("yes", "是") : in_words("no", "否");
    default:
        return as_text(p->key, value);
    }
}

/* A symbol such as 5G must not take the last digit of the number. */
static bool cut_suffix(char *text, const char *unit)
{
    const size_t len = strlen(text);
    const size_t start = len - strlen(unit);

    if (len <= strlen(unit) || strcasecmp(text + start, unit) != 0 ||
        (strspn(unit, "0123456789.,") > 0 && text[start - 1] != ' ')) {
        return false;
    }
    text[start] = '\0';
    return true;
}

/* Writes the text without the unit, and returns whether it had one. */
static bool cut_unit(const struct vt_parameter *p, const char *typed,
                     char out[VT_TYPED_SIZE])
{
    if (!vt_text_fold(vt_view_str(typed), out, VT_TYPED_SIZE)) {
        out[0] = '\0';
    }
    return cut_suffix(out, p->unit.en) || cut_suffix(out, p->unit.zh);
}

bool vt_parameter_names_unit(const struct vt_parameter *p, const char *typed)
{
    char number[VT_TYPED_SIZE];

    return p->unit.en != nullptr && cut_unit(p, typed, number);
}

static void append(char text[VT_VALUE_SIZE], const char *words,
                   const char *number, const char *unit)
{
    const size_t len = strlen(text);

    (void)snprintf(text + len, VT_VALUE_SIZE - len, "%s%s%s%.40s", words,
                   number, number[0] != '\0' && unit[0] != '\0' ? " " : "",
                   unit);
}

static void append_value(struct vt_reading *to, struct vt_phrase words,
                         const struct vt_parameter *p, const char *value,
                         size_t len)
{
    char text[VT_TYPED_SIZE];
    struct vt_reading reading;

    (void)snprintf(text, sizeof text, "%.*s", (int)len, value);
    reading = vt_parameter_show(p, text);
    append(to->en, words.en, reading.number, reading.en);
    append(to->zh, words.zh, reading.number, reading.zh);
}

/* The range of a text is that of its length, which would not help. */
static struct vt_reading advise(const struct vt_parameter *p)
{
    const uint32_t type = p->key != nullptr ? p->key->type : VT_T_STRING;
    const char *range = type != VT_T_STRING ? p->key->range : nullptr;
    const char *dots = range != nullptr ? strstr(range, "..") : nullptr;
    struct vt_reading advice = in_words("", "");
    char places[16];

    if (type == VT_T_BOOL) {
        return in_words("Enter yes or no.", "请输入“是”或“否”。");
    }
    if (dots != nullptr) {
        append_value(&advice, (struct vt_phrase){"Enter ", "请输入 "}, p, range,
                     (size_t)(dots - range));
        append_value(&advice, (struct vt_phrase){" to ", " 至 "}, p, dots + 2,
                     strlen(dots + 2));
    } else if (range != nullptr) {
        append(advice.en, "Enter one of ", "", range);
        append(advice.zh, "请输入其中之一：", "", range);
    } else if (p->unit.en != nullptr) {
        append(advice.en, "Enter an amount of ", "", p->unit.en);
        append(advice.zh, "请输入金额，单位为 ", "", p->unit.zh);
    } else {
        advice = in_words("Enter a shorter value", "请输入较短的值");
    }
    if (p->decimals > 0) {
        (void)snprintf(places, sizeof places, "%" PRIu32, p->decimals);
        append(advice.en, ", with at most ", places, "decimal places");
        append(advice.zh, "，最多 ", places, "位小数");
    }
    append(advice.en, ".", "", "");
    append(advice.zh, "。", "", "");
    return advice;
}

static bool read_value(const struct vt_parameter *p, const char *typed,
                       char out[VT_VALUE_SIZE])
{
    const uint32_t type = p->key != nullptr ? p->key->type : VT_T_STRING;
    const char *range = p->key != nullptr ? p->key->range : nullptr;
    char number[VT_TYPED_SIZE];
    struct vt_amount units;

    if (p->unit.en != nullptr) {
        (void)cut_unit(p, typed, number);
        if (vt_typed_amount(number, p->decimals, &units, nullptr) != VT_OK) {
            return false;
        }
        vt_amount_format(units, type == VT_T_STRING ? p->decimals : 0, number);
        typed = number;
    }
    return vt_value_clean(type, range, typed, out, nullptr) == VT_OK;
}

bool vt_parameter_read(const struct vt_parameter *p, const char *typed,
                       char out[VT_VALUE_SIZE], struct vt_reading *advice)
{
    const bool is_read = read_value(p, typed, out);

    if (!is_read) {
        *advice = advise(p);
    }
    return is_read;
}
