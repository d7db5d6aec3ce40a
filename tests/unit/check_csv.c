/* SPDX-License-Identifier: Apache-2.0
 *
 * check_csv.c - reading and writing CSV: encodings, layouts, numbers and text.
 */
#include "base/bytes.h"
#include "base/rng.h"
#include "base/status.h"
#include "base/text.h"
#include "cli/csv/number.h"
#include "cli/csv/sheet.h"
#include "unit/suite.h"

#include <iconv.h>

#define COUNT(array) (sizeof(array) / sizeof((array)[0]))
#define PICK(rng, array) (array)[vt_rng_below(rng, COUNT(array))]
#define ROWS_MAX 8u

static vt_status read_sheet(struct vt_view raw, const char *encoding,
                            struct vt_sheet *sheet, struct vt_err *err)
{
    struct vt_buf text = VT_BUF_INIT(VT_SHEET_BYTES_MAX);
    vt_status status = vt_text_decode_as("f", raw, encoding, 0, &text, err);

    memset(sheet, 0, sizeof *sheet);
    if (status == VT_OK) {
        status = vt_sheet_read(vt_buf_view(&text), NULL, sheet, err);
    }
    vt_buf_fini(&text);
    return status;
}

static const char *cell(const struct vt_sheet *sheet, size_t row,
                        enum vt_sheet_field field)
{
    return vt_csv_cell(&sheet->rows[row], sheet->column[field]);
}

START_TEST(numbers)
{
    static const struct {
        const char *cell;
        char mark;
        const char *units; /* with two decimal places */
        const char *error;
    } cases[] = {
        {"12.5", 0, "1250", NULL},
        {"12,5", 0, "1250", NULL},
        {"100", 0, "10000", NULL},
        {"0.00", 0, "0", NULL},
        {"0,250", 0, "25", NULL},
        {"1.2500", 0, "125", NULL},
        {"1234,560", 0, "123456", NULL},
        {"1,250.50", 0, "125050", NULL},
        {"1.250,50", 0, "125050", NULL},
        {"1.250.000", 0, "125000000", NULL},
        {"1\xc2\xa0"
         "250,5",
         0, "125050", NULL},
        {"'１２．５", 0, "1250", NULL},
        {"1,250", '.', "125000", NULL},
        {"1,250", ',', "125", NULL},
        {"1.250", '.', "125", NULL},
        {"1.250", ',', "125000", NULL},
        {"1,250", 0, NULL, "1250 with --decimal point, and 1.250 with"},
        {"1.250", 0, NULL, "1.250 with --decimal point, and 1250 with"},
        {"1,255", 0, NULL, "ambiguous"},
        {"12,5", '.', NULL, "does not fit"},
        {"1.250,5", '.', NULL, "does not fit"},
        {"12.5", ',', NULL, "does not fit"},
        {"1.23457E+11", 0, NULL, "scientific notation"},
        {"1,5e-07", ',', NULL, "scientific notation"},
        {"-5", 0, NULL, "not a number"},
        {"(5)", 0, NULL, "not a number"},
        {"=A1", 0, NULL, "not a number"},
        {"'", 0, NULL, "not a number"},
        {"0.001", 0, NULL, "decimal"}};

    for (size_t i = 0; i < COUNT(cases); i++) {
        struct vt_err err = VT_ERR_INIT;
        struct vt_amount amount;
        char units[64] = "";

        if (vt_csv_amount(cases[i].cell, cases[i].mark, "1", 2, &amount,
                          &err) == VT_OK) {
            vt_amount_format(amount, 0, units);
        }
        ck_assert_msg(cases[i].error != NULL
                          ? strstr(err.text, cases[i].error) != NULL
                          : strcmp(units, cases[i].units) == 0,
                      "%s: %s%s", cases[i].cell, units, err.text);
    }
}
END_TEST

START_TEST(products_are_exact)
{
    for (unsigned seed = 0; seed < 5000; seed++) {
        struct vt_rng rng;
        uint64_t units[2];
        uint32_t places[2];
        char factors[2][64];
        char expected[64];
        char product[VT_TYPED_SIZE];

        vt_rng_init(&rng, seed);
        for (size_t i = 0; i < 2; i++) {
            units[i] =
                vt_rng_below(&rng, UINT64_C(2) << vt_rng_below(&rng, 31));
            places[i] = (uint32_t)vt_rng_below(&rng, 9);
            vt_amount_format(vt_amount_u64(units[i]), places[i], factors[i]);
        }
        vt_amount_format(vt_amount_u64(units[0] * units[1]),
                         places[0] + places[1], expected);
        ck_assert(vt_csv_multiply(factors[0], factors[1], product));
        ck_assert_str_eq(product, expected);
    }
}
END_TEST

START_TEST(refusals)
{
    static const char *const cases[][2] = {
        {"", "1: no header"},
        {"a,1\nb,2\n", "1: no header"},
        {"to,address,amount\n", "1: the columns 'to' and 'address'"},
        {"to,amount,memo\na,1,\"open\nb,2,c\n",
         "2: cell 3 begins with a quote"},
        {"to,amount,memo\na,1,\"open\nb,2,\"c\"\n", "2: cell 3 begins"},
        {"to,amount\né,é\né,\xff\n", "f:3:"}};

    for (size_t i = 0; i < COUNT(cases); i++) {
        struct vt_err err = VT_ERR_INIT;
        struct vt_sheet sheet;

        ck_assert_int_eq(
            read_sheet(vt_view_str(cases[i][0]), NULL, &sheet, &err),
            VT_E_INVALID);
        ck_assert_msg(strstr(err.text, cases[i][1]) != NULL, "%s", err.text);
        vt_sheet_fini(&sheet);
    }
}
END_TEST

START_TEST(limits)
{
    static const struct {
        const char *piece;
        size_t most;
    } cases[] = {{"a,1\n", VT_SHEET_ROWS_MAX},
                 {"a,", VT_CSV_COLUMNS_MAX},
                 {"a", VT_CSV_CELL_MAX}};

    for (size_t i = 0; i < 2 * COUNT(cases); i++) {
        struct vt_buf text = VT_BUF_INIT(VT_SHEET_BYTES_MAX);
        struct vt_sheet sheet;

        (void)vt_buf_printf(&text, "to,amount\n");
        for (size_t k = 0; k < cases[i / 2].most + i % 2; k++) {
            (void)vt_buf_printf(&text, "%s", cases[i / 2].piece);
        }
        ck_assert_int_eq(read_sheet(vt_buf_view(&text), NULL, &sheet, NULL),
                         i % 2 == 0 ? VT_OK : VT_E_INVALID);
        vt_sheet_fini(&sheet);
        vt_buf_fini(&text);
    }
}
END_TEST

START_TEST(typed_by_hand)
{
    struct vt_sheet sheet;

    ck_assert_int_eq(
        read_sheet(vt_view_str("Recipient, To Address , Amount (BVG)*, Memo\n"
                               "Ann, a, 1, 5\" disk\n"
                               "Recipient, To Address , Amount (BVG)*, Memo\n"
                               "Ben, b, 2, \"x, y\" "),
                   NULL, &sheet, NULL),
        VT_OK);
    ck_assert_uint_eq(sheet.count, 2);
    ck_assert_str_eq(sheet.unit, "BVG");
    ck_assert_str_eq(cell(&sheet, 0, VT_FIELD_TO), "a");
    ck_assert_str_eq(cell(&sheet, 0, VT_FIELD_MEMO), "5\" disk");
    ck_assert_str_eq(cell(&sheet, 1, VT_FIELD_MEMO), "x, y");
    vt_sheet_fini(&sheet);
}
END_TEST

/* A table, and one of the ways in which a spreadsheet could save it. */
struct saved {
    const char *encoding, *line_end;
    char separator;
    size_t first_column;
    struct vt_buf text;
    uint32_t line;
    size_t count;
    struct {
        uint32_t line;
        char cells[3][96];
    } rows[ROWS_MAX];
};

static void save_row(struct saved *s, struct vt_rng *rng,
                     const char *const cells[3])
{
    for (size_t i = 0; i < 3; i++) {
        const char *text = cells[(i + s->first_column) % 3];
        const int is_quoted = strpbrk(text, "\"\n") != NULL ||
                              strchr(text, s->separator) != NULL ||
                              vt_rng_chance(rng, 1, 4);

        (void)vt_buf_put(&s->text, &s->separator, i > 0);
        (void)vt_buf_put(&s->text, "\"", (size_t)is_quoted);
        for (const char *p = text; *p != '\0'; p++) {
            s->line += *p == '\n';
            (void)vt_buf_put(&s->text, p, 1);
            (void)vt_buf_put(&s->text, p, *p == '"');
        }
        (void)vt_buf_put(&s->text, "\"", (size_t)is_quoted);
    }
    while (vt_rng_chance(rng, 1, 3)) {
        (void)vt_buf_put(&s->text, &s->separator, 1);
    }
    (void)vt_buf_printf(&s->text, "%s", s->line_end);
    s->line++;
}

static void save_table(struct saved *s, struct vt_rng *rng)
{
    static const char *const headers[][3] = {{"To", "AMOUNT", "memo"},
                                             {"收款地址", "金额", "备注"}};
    static const char *const words[][3] = {{"Müller", "Größe", "café"},
                                           {"工资", "张三", "十二月"}};
    static const char *const marks[] = {",",  ";", "\t",  "\"",
                                        "\n", " ", "\"\""};
    static const char *const title[] = {"Payments, December", "", ""};
    static const char *const empty[] = {"", "", ""};
    const int is_chinese = s->encoding[0] == 'G' ||
                           (s->encoding[0] == 'U' && vt_rng_chance(rng, 1, 2));

    if (s->encoding[0] == 'U' && vt_rng_chance(rng, 1, 2)) {
        (void)vt_buf_printf(&s->text, "\xef\xbb\xbf");
    }
    if (vt_rng_chance(rng, 1, 4)) {
        (void)vt_buf_printf(&s->text, "sep=%c%s", s->separator, s->line_end);
        s->line++;
    }
    if (vt_rng_chance(rng, 1, 2)) {
        save_row(s, rng, title);
    }
    save_row(s, rng, headers[is_chinese]);
    for (size_t i = 0; i < s->count; i++) {
        char(*cells)[96] = s->rows[i].cells;

        if (vt_rng_chance(rng, 1, 4)) {
            save_row(s, rng, empty);
        }
        s->rows[i].line = s->line;
        (void)snprintf(cells[0], sizeof *cells, "vt1row%zu", i);
        (void)snprintf(cells[1], sizeof *cells, "%zu,5", i);
        (void)snprintf(cells[2], sizeof *cells, "%s%s%s%s",
                       PICK(rng, words[is_chinese]), PICK(rng, marks),
                       PICK(rng, marks), PICK(rng, words[is_chinese]));
        save_row(s, rng, (const char *const[]){cells[0], cells[1], cells[2]});
    }
}

static struct vt_view encode(struct saved *s, char *out, size_t size)
{
    iconv_t converter = iconv_open(s->encoding, "UTF-8");
    char *from = (char *)s->text.data;
    char *to = out;
    size_t left = s->text.len;

    ck_assert_uint_eq(iconv(converter, &from, &left, &to, &size), 0);
    (void)iconv_close(converter);
    return vt_view_of(out, (size_t)(to - out));
}

START_TEST(any_way_of_saving_reads_the_same)
{
    static const char *const encodings[] = {"UTF-8", "UTF-16LE", "UTF-16BE",
                                            "GB18030", "WINDOWS-1252"};
    static const char *const line_ends[] = {"\n", "\r\n", "\r"};
    static const char separators[] = {',', ';', '\t'};

    for (unsigned seed = 0; seed < 3000; seed++) {
        struct saved s = {.text = VT_BUF_INIT(4096), .line = 1};
        struct vt_err err = VT_ERR_INIT;
        struct vt_sheet sheet;
        struct vt_rng rng;
        char raw[8192];
        int is_same;

        vt_rng_init(&rng, seed);
        s.encoding = PICK(&rng, encodings);
        s.line_end = PICK(&rng, line_ends);
        s.separator = PICK(&rng, separators);
        s.first_column = (size_t)vt_rng_below(&rng, 3);
        s.count = 1 + (size_t)vt_rng_below(&rng, ROWS_MAX);
        save_table(&s, &rng);
        is_same = read_sheet(encode(&s, raw, sizeof raw), s.encoding, &sheet,
                             &err) == VT_OK &&
                  sheet.count == s.count;
        for (size_t i = 0; i < s.count && is_same; i++) {
            is_same =
                sheet.rows[i].line == s.rows[i].line &&
                strcmp(cell(&sheet, i, VT_FIELD_TO), s.rows[i].cells[0]) == 0 &&
                strcmp(cell(&sheet, i, VT_FIELD_AMOUNT), s.rows[i].cells[1]) ==
                    0 &&
                strcmp(cell(&sheet, i, VT_FIELD_MEMO), s.rows[i].cells[2]) == 0;
        }
        ck_assert_msg(is_same, "seed %u, %s: %s\n%s", seed, s.encoding,
                      err.text, vt_buf_text(&s.text));
        vt_sheet_fini(&sheet);
        vt_buf_fini(&s.text);
    }
}
END_TEST

START_TEST(written_cells)
{
    static const struct {
        void (*put)(struct vt_csv_writer *, const char *);
        const char *text, *written;
    } cases[] = {{vt_csv_put_text, "", ""},
                 {vt_csv_put_text, "rent, \"May\"", "\"rent, \"\"May\"\"\""},
                 {vt_csv_put_text, "工资", "\"工资\""},
                 {vt_csv_put_text, "=1+1", "\"'=1+1\""},
                 {vt_csv_put_text, "+1", "\"'+1\""},
                 {vt_csv_put_text, "-1", "\"'-1\""},
                 {vt_csv_put_text, "@A1", "\"'@A1\""},
                 {vt_csv_put_text, " =1", "\"' =1\""},
                 {vt_csv_put_text, "＝1", "\"'＝1\""},
                 {vt_csv_put_text, "\xe3\x80\x80=1", "\"'\xe3\x80\x80=1\""},
                 {vt_csv_put_text, "a;=1\n\"@b", "\"a;'=1\n'\"\"@b\""},
                 {vt_csv_put_text, "007", "\"'007\""},
                 {vt_csv_put_text, "Mar 5", "\"'Mar 5\""},
                 {vt_csv_put_text, "true", "\"'true\""},
                 {vt_csv_put_text, "'a", "\"''a\""},
                 {vt_csv_put_word, "no_funds", "no_funds"},
                 {vt_csv_put_word, "-a", "\"'-a\""},
                 {vt_csv_put_amount, "1234567.12345678", "1234567.12345678"},
                 {vt_csv_put_amount, "12345678.12345678", "'12345678.12345678"},
                 {vt_csv_put_amount, "=1", "\"'=1\""}};

    for (size_t i = 0; i < COUNT(cases); i++) {
        char written[64] = "";
        struct vt_csv_writer w = {.to = fmemopen(written, sizeof written, "w")};

        cases[i].put(&w, cases[i].text);
        ck_assert_int_eq(fclose(w.to), 0);
        ck_assert_str_eq(written, cases[i].written);
    }
}
END_TEST

int main(void)
{
    const TTest *const tests[] = {numbers,
                                  products_are_exact,
                                  refusals,
                                  limits,
                                  typed_by_hand,
                                  written_cells,
                                  any_way_of_saving_reads_the_same};
    Suite *suite = suite_create("csv");

    VT_SUITE_ADD(suite, "csv", tests);
    return vt_suite_run(suite);
}
