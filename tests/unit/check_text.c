/* SPDX-License-Identifier: Apache-2.0
 *
 * check_text.c - the reader of text files and the parsers of typed values.
 * The C library's gmtime serves as an independent reference.
 */
#include "base/bytes.h"
#include "base/rng.h"
#include "base/status.h"
#include "base/text.h"
#include "base/typed.h"
#include "config/value.h"
#include "unit/suite.h"

#include <iconv.h>
#include <inttypes.h>
#include <stdio.h>
#include <time.h>

#define COUNT(table) ((int)(sizeof(table) / sizeof((table)[0])))
#define PICK(rng, table) ((table)[vt_rng_below(rng, COUNT(table))])
#define RAW(text)                                                              \
    {                                                                          \
        (const uint8_t *)(text), sizeof(text) - 1                              \
    }
#define ROUNDS 2000

/* A row gives `want`, or an error that contains what follows a "!". */
static void expect(const char *text, vt_status status, const char *got,
                   const struct vt_err *err, const char *want)
{
    ck_assert_msg(want[0] == '!'
                      ? status != VT_OK && strstr(err->text, want + 1) != NULL
                      : status == VT_OK && strcmp(got, want) == 0,
                  "'%s' gives '%s', expected '%s'", text,
                  status == VT_OK ? got : err->text, want);
}

static const struct {
    struct vt_view raw;
    uint32_t flags;
    const char *want;
} files[] = {
    {RAW(""), 0, ""},
    {RAW("\xef\xbb\xbf\xef\xbb\xbfx\r\ny\rz\n\x1a"), 0, "x\ny\nz\n"},
    {RAW("x\r\ny\r"), VT_TEXT_KEEP_LINE_ENDS, "x\r\ny\r"},
    {RAW("\xff\xfe\xc6\x5b\x01\x78\r\0\n\0"), 0, "密码\n"},
    {RAW("x\r\n\xb1\xb1"), 0, "!f:2: the text is not UTF-8"},
    {RAW("\xb1\xb1\r\n"), VT_TEXT_ANY_BYTES, "\xb1\xb1\n"},
    {RAW("first\nx\0y\0"), 0, "!f:2: the text is not UTF-8, as it has a NUL"},
    {RAW("x\0\n\0"), 0, "!f:1: the text is not UTF-8"},
    {RAW("\xff\xfex\0y"), VT_TEXT_ANY_BYTES, "!f:1: the text is not UTF-16LE"},
    {RAW("\xff\xfe\0\xd8x\0"), 0, "!not UTF-16LE"},
    {RAW("0123456789abcdef"), 0, "0123456789abcdef"},
    {RAW("0123456789abcdefg"), 0, "!f: larger than 16 bytes"}};

START_TEST(files_are_decoded_or_refused_with_their_place)
{
    struct vt_buf text = VT_BUF_INIT(16);
    struct vt_err err = VT_ERR_INIT;
    const vt_status status =
        vt_text_decode("f", files[_i].raw, files[_i].flags, &text, &err);

    expect("file", status, vt_buf_text(&text), &err, files[_i].want);
    vt_buf_fini(&text);
}
END_TEST

static size_t convert(const char *encoding, struct vt_buf *text, char *out,
                      size_t size)
{
    iconv_t converter = iconv_open(encoding, "UTF-8");
    char *from = (char *)text->data;
    size_t from_left = text->len;
    size_t left = size;

    ck_assert_uint_eq(iconv(converter, &from, &from_left, &out, &left), 0);
    (void)iconv_close(converter);
    return size - left;
}

START_TEST(every_encoding_and_line_end_gives_the_same_text)
{
    static const char *const encodings[] = {"UTF-8", "UTF-16LE", "UTF-16BE",
                                            "UTF-32LE", "UTF-32BE"};
    static const char *const ends[] = {"\n", "\r\n", "\r"};
    static const char *const pieces[] = {"a",  " = ", "ü",      "北京",
                                         "一", "😀",   "\u3000", "\n"};
    struct vt_rng rng;

    vt_rng_init(&rng, 1);
    for (int i = 0; i < ROUNDS; i++) {
        struct vt_buf clean = VT_BUF_INIT(1024);
        struct vt_buf saved = VT_BUF_INIT(1024);
        struct vt_buf text = VT_BUF_INIT(1024);
        const char *end = PICK(&rng, ends);
        const char *encoding = PICK(&rng, encodings);
        const int has_mark = i % 2 || encoding != encodings[0];
        char raw[4096];
        size_t len;

        (void)vt_buf_printf(&clean, "[section]\n");
        (void)vt_buf_printf(&saved, "%s[section]%s", has_mark ? "\ufeff" : "",
                            end);
        for (uint64_t n = vt_rng_below(&rng, 12); n > 0; n--) {
            const char *piece = PICK(&rng, pieces);

            (void)vt_buf_printf(&clean, "%s", piece);
            (void)vt_buf_printf(&saved, "%s", piece[0] == '\n' ? end : piece);
        }
        len = convert(encoding, &saved, raw, sizeof raw);
        ck_assert_int_eq(
            vt_text_decode("f", vt_view_of(raw, len), 0, &text, NULL), VT_OK);
        ck_assert_str_eq(vt_buf_text(&text), vt_buf_text(&clean));
        vt_buf_fini(&clean);
        vt_buf_fini(&saved);
        vt_buf_fini(&text);
    }
}
END_TEST

static const struct {
    uint32_t type;
    const char *text;
    const char *want;
} values[] = {
    {VT_T_BOOL, "False", "no"},
    {VT_T_BOOL, "on", "on"},
    {VT_T_BOOL, "是", "yes"},
    {VT_T_BOOL, "", "!not yes or no"},
    {VT_T_ENUM, "\u00a0“PBFT”\u200b", "pbft"},
    {VT_T_ENUM, "pbf", "!not one of raft|pbft"},
    {VT_T_UINT, "007", "007"},
    {VT_T_UINT, "1,000", "1000"},
    {VT_T_UINT, "１，０００，０００", "1000000"},
    {VT_T_UINT, "0xFF", "255"},
    {VT_T_UINT, "5.0", "5"},
    {VT_T_UINT, "1.000", "!write 1000 if the separator groups digits, or 1 if"},
    {VT_T_UINT, "1,5", "!not a whole number"},
    {VT_T_UINT, "1, 2", "!not a whole number"},
    {VT_T_UINT, "-1", "!not a whole number"},
    {VT_T_UINT, "9223372036854775808", "!not a whole number"},
    {VT_T_UINT, "1E+09", "!instead of an exponent"},
    {VT_T_INT, "\u22121 000", "-1000"},
    {VT_T_BYTES, "16MB", "15625KiB"},
    {VT_T_BYTES, "16 mib", "16MiB"},
    {VT_T_BYTES, "1.5G", "1536MiB"},
    {VT_T_BYTES, "65,536", "64KiB"},
    {VT_T_BYTES, "1,024 KiB", "!ambiguous"},
    {VT_T_BYTES, "1.5", "!not a size"},
    {VT_T_BYTES, "1G 1M", "!not a size"},
    {VT_T_BYTES, "", "!not a size"},
    {VT_T_DURATION_NS, "250 MS", "250ms"},
    {VT_T_DURATION_NS, "0.5s", "500ms"},
    {VT_T_DURATION_NS, "０。５秒", "500ms"},
    {VT_T_DURATION_NS, "1h 30min", "90m"},
    {VT_T_DURATION_NS, "PT1M5S", "65s"},
    {VT_T_DURATION_NS, "5\u00b5s", "5us"},
    {VT_T_DURATION_NS, " 0 ", "0ns"},
    {VT_T_DURATION_NS, "250", "!with its unit"},
    {VT_T_DURATION_NS, "1s 1s", "!with its unit"},
    {VT_T_DURATION_NS, "300000d", "!with its unit"},
    {VT_T_HEX, "0XaB01", "aB01"},
    {VT_T_HEX, "ab:01 ０２", "ab0102"},
    {VT_T_HEX, "abc", "!3 hexadecimal digits"},
    {VT_T_HEX, "abxy", "!character 3"},
    {VT_T_STRING, " \"as typed\" ", " \"as typed\" "}};

START_TEST(values_are_rewritten_in_the_strict_grammar)
{
    const uint32_t type = values[_i].type;
    const char *range = type == VT_T_ENUM ? "raft|pbft" : NULL;
    const char *text = values[_i].text;
    struct vt_err err = VT_ERR_INIT;
    char clean[VT_VALUE_SIZE];
    int64_t number;

    expect(text, vt_value_clean(type, range, text, clean, &err), clean, &err,
           values[_i].want);
    /* Transactions are parsed with vt_value_number, which must not learn. */
    if (type <= VT_T_ENUM) {
        ck_assert_int_eq(vt_value_number(type, range, text, &number, NULL) ==
                             VT_OK,
                         strcmp(text, values[_i].want) == 0);
    }
}
END_TEST

static const char *const amounts[][2] = {
    {"1.250", "1.25"},
    {"1,250", "!write 1250 if the separator groups digits, or 1.250 if"},
    {"1,2500", "!ambiguous"},
    {"1,250,000.50", "1250000.5"},
    {"1.250,00", "1250"},
    {"1\u202f250,5", "1250.5"},
    {"1\u2019250.5", "1250.5"},
    {"12,50,000", "1250000"},
    {"1,0000,0000", "100000000"},
    {"0,250", "0.25"},
    {"12,5", "12.5"},
    {".5", "0.5"},
    {"+1.5000000000", "1.5"},
    {"1.000000001", "!more than 8 decimal places"},
    {"1,000,00", "!not an amount"},
    {"1,000 000.5", "!not an amount"},
    {"50\n450", "!not an amount"},
    {"120\r\n300.50", "!not an amount"},
    {"50\t450", "!not an amount"},
    {"50\u2028\u200b\uff14\uff15\uff10", "!not an amount"},
    {"\t50 450\n", "50450"},
    {"1__0", "!not an amount"},
    {"1.", "!not an amount"},
    {"-1", "!not an amount"},
    {"1.23457E+11", "!instead of an exponent"}};

START_TEST(amounts_have_one_reading)
{
    struct vt_err err = VT_ERR_INIT;
    struct vt_amount amount = {0, 0};
    const vt_status status = vt_typed_amount(amounts[_i][0], 8, &amount, &err);
    char got[64];

    vt_amount_format(amount, 8, got);
    expect(amounts[_i][0], status, got, &err, amounts[_i][1]);
}
END_TEST

START_TEST(digit_groups_do_not_change_an_amount)
{
    static const char *const styles[][2] = {
        {",", "."}, {".", ","}, {" ", ","}, {"_", "."}, {"\u00a0", "."}};
    struct vt_rng rng;

    vt_rng_init(&rng, 2);
    for (int i = 0; i < ROUNDS; i++) {
        const uint64_t cents = vt_rng_u64(&rng) >> vt_rng_below(&rng, 64);
        const char *const *style = PICK(&rng, styles);
        struct vt_buf text = VT_BUF_INIT(128);
        struct vt_amount amount;
        char digits[24];
        const int len =
            snprintf(digits, sizeof digits, "%" PRIu64, cents / 100);

        for (int k = 0; k < len; k++) {
            (void)vt_buf_printf(&text, "%s%c",
                                k > 0 && (len - k) % 3 == 0 ? style[0] : "",
                                digits[k]);
        }
        (void)vt_buf_printf(&text, "%s%02d", style[1], (int)(cents % 100));
        ck_assert_msg(vt_typed_amount(vt_buf_text(&text), 2, &amount, NULL) ==
                              VT_OK &&
                          amount.lo == cents,
                      "%s", vt_buf_text(&text));
        vt_buf_fini(&text);
    }
}
END_TEST

static const char *const times[][2] = {
    {"20261225", "20261225"},
    {"2025-03-01", "1740787200000"},
    {"2025/3/1", "1740787200000"},
    {"2025年3月1日 20：00 UTC+8", "1740830400000"},
    {"20250301T120000Z", "1740830400000"},
    {"2025-03-01T07:00:00.1239999-05:00", "1740830400123"},
    {"2025-03-01 12:00 AM", "1740787200000"},
    {"25.12.2025", "1766620800000"},
    {"12/25/2025", "1766620800000"},
    {"03/04/2025", "!2025-04-03 if the day comes first, or 2025-03-04 if"},
    {"2025-02-29", "!not a date"},
    {"2025-03-01T24:00", "!not a date"},
    {"2025-03-01 12:00 CST", "!not a date"},
    {"1/2/25", "!not a date"},
    {"1969-12-31", "!not a date"},
    {"-1", "!not a date"}};

START_TEST(dates_have_one_reading)
{
    struct vt_err err = VT_ERR_INIT;
    int64_t ms = 0;
    const vt_status status = vt_typed_time(times[_i][0], &ms, &err);
    char got[24];

    (void)snprintf(got, sizeof got, "%" PRId64, ms);
    expect(times[_i][0], status, got, &err, times[_i][1]);
}
END_TEST

START_TEST(dates_agree_with_the_c_library)
{
    struct vt_rng rng;

    vt_rng_init(&rng, 3);
    for (int i = 0; i < ROUNDS; i++) {
        const time_t seconds = (time_t)vt_rng_below(
            &rng, sizeof(time_t) > 4 ? UINT64_C(253402300800) : INT32_MAX);
        struct tm parts;
        char text[40];
        int64_t ms = 0;

        (void)strftime(text, sizeof text, "%Y-%m-%dT%H:%M:%SZ",
                       gmtime_r(&seconds, &parts));
        ck_assert_int_eq(vt_typed_time(text, &ms, NULL), VT_OK);
        ck_assert_int_eq(ms, (int64_t)seconds * 1000);
    }
}
END_TEST

/* The list, its names, and a part of the warning if there is one. */
static const char *const lists[][3] = {
    {" Acme Bank ,, Beta,", "Acme Bank|Beta|", NULL},
    {"\"Acme Co., Ltd.\", 'O'Neil, Inc.'", "Acme Co., Ltd.|O'Neil, Inc.|",
     NULL},
    {"“甲，乙”，丙、丁\u3000", "甲，乙|丙|丁|", NULL},
    {"\"The \"\"A\"\", Ltd.\",\"\"", "The \"A\", Ltd.|", NULL},
    {"'t Hooft, \"Ltd.\"", "'t Hooft|Ltd.|", NULL},
    {"Acme Co., Ltd.", "Acme Co.|Ltd.|", "quotes: \"Acme Co., Ltd.\""},
    {"X, Banco, S.A.", "X|Banco|S.A.|", "'Banco' and 'S.A.'"},
    {"\"Acme, Beta", "\"Acme|Beta|", "part of the name"}};

START_TEST(names_are_split_at_commas_outside_quotes)
{
    struct vt_buf got = VT_BUF_INIT(256);
    struct vt_err warning = VT_ERR_INIT;
    const char *list = lists[_i][0];
    char name[32];

    ck_assert_int_eq(vt_typed_names_doubt(list, &warning),
                     lists[_i][2] != NULL);
    ck_assert(lists[_i][2] == NULL || strstr(warning.text, lists[_i][2]));
    while (vt_typed_name(&list, name, sizeof name, NULL) == VT_OK) {
        (void)vt_buf_printf(&got, "%s|", name);
    }
    ck_assert_str_eq(vt_buf_text(&got), lists[_i][1]);
    vt_buf_fini(&got);
}
END_TEST

int main(void)
{
    Suite *suite = suite_create("core/text");
    TCase *all = tcase_create("text");

    tcase_set_timeout(all, 60);
    tcase_add_loop_test(all, files_are_decoded_or_refused_with_their_place, 0,
                        COUNT(files));
    tcase_add_test(all, every_encoding_and_line_end_gives_the_same_text);
    tcase_add_loop_test(all, values_are_rewritten_in_the_strict_grammar, 0,
                        COUNT(values));
    tcase_add_loop_test(all, amounts_have_one_reading, 0, COUNT(amounts));
    tcase_add_test(all, digit_groups_do_not_change_an_amount);
    tcase_add_loop_test(all, dates_have_one_reading, 0, COUNT(times));
    tcase_add_test(all, dates_agree_with_the_c_library);
    tcase_add_loop_test(all, names_are_split_at_commas_outside_quotes, 0,
                        COUNT(lists));
    suite_add_tcase(suite, all);
    return vt_suite_run(suite);
}
