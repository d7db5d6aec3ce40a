/* SPDX-License-Identifier: Apache-2.0
 *
 * check_xlsx.c - reading workbooks: numbers, formats, strings, sheets and
 * limits.
 */
#include "base/amount.h"
#include "base/rng.h"
#include "cli/csv/cell_format.h"
#include "cli/csv/package.h"
#include "cli/csv/workbook.h"
#include "support/xlsx.h"
#include "unit/suite.h"

#include <stdlib.h>

#define COUNT(array) (sizeof(array) / sizeof((array)[0]))
#define TEXT(text) "<c t='inlineStr'><is><t>" text "</t></is></c>"
#define HEADER "<row>" TEXT("to") TEXT("amount") TEXT("memo") "</row>"
#define SHEET(rows)                                                            \
    "<worksheet><sheetData>" HEADER rows "</sheetData></worksheet>"
#define BOOK(more)                                                             \
    "<workbook xmlns:r='r'><sheets><sheet name='May' r:id='a'/>" more
#define ONE_SHEET BOOK("</sheets></workbook>")
#define TWO_SHEETS                                                             \
    BOOK("<sheet name='June' state='hidden' r:id='b'/></sheets></workbook>")

static struct vt_sheet sheet;
static struct vt_err err;

static vt_status read_book(const char *workbook, const char *first,
                           const char *second, const char *name)
{
    const struct vt_view parts[VT_XLSX_PARTS] = {
        vt_view_str(first),
        vt_view_str(
            "<sst><si><t> plain </t></si><si><r><t>工</t></r><r><t>资"
            "_x000D_\n_x005F_x0041_</t></r><rPh><t>gong</t></rPh></si>"
            "<si><r><rPr><strike/></rPr><t>50</t></r><r><t> 450</t></r></si>"
            "</sst>"),
        vt_view_str("<styleSheet><numFmts><numFmt numFmtId='164' "
                    "formatCode='#,##0,'/></numFmts><fonts><font/><font>"
                    "<strike/></font></fonts><cellStyleXfs><xf numFmtId='9'/>"
                    "</cellStyleXfs><cellXfs><xf/><xf numFmtId='164'/>"
                    "<xf fontId='1'/></cellXfs></styleSheet>"),
        vt_view_str(workbook), vt_view_str(second)};
    struct vt_buf archive = VT_BUF_INIT(VT_SHEET_BYTES_MAX);
    vt_status status;

    vt_sheet_fini(&sheet);
    err = (struct vt_err)VT_ERR_INIT;
    vt_xlsx_pack(parts, 1, &archive);
    status = vt_workbook_read(vt_buf_view(&archive), name, NULL, &sheet, &err);
    vt_buf_fini(&archive);
    return status;
}

static void assert_refused(vt_status status, const char *cause)
{
    ck_assert_int_eq(status, VT_E_INVALID);
    ck_assert_msg(strstr(err.text, cause) != NULL, "%s", err.text);
    vt_sheet_fini(&sheet);
}

START_TEST(numbers_and_formats)
{
    static const struct {
        const char *stored, *code;
        int is_formula;
        const char *text, *shown, *unit, *doubt;
    } cases[] = {
        {"0.10000000000000001", "General", 0, "0.1", "", "", NULL},
        {"1.1000000000000001E-7", "General", 0, "0.00000011", "", "", NULL},
        {"0.30000000000000004", "General", 1, "0.3", "", "", NULL},
        {"0.10000000000002274", "0.00", 1, "0.1", "", "", NULL},
        {"1250.5", "#,##0.00_);[Red](#,##0.00)", 0, "1250.5", "", "", NULL},
        {"-5", "0;0", 0, "-5", "", "", NULL},
        {"7", "000", 0, "007", "", "", NULL},
        {"1.005", "0.00", 0, "1.005", "1.01", "", NULL},
        {"33.333333333333336", "0.00", 1, "33.3333333333333", "33.33", "",
         NULL},
        {"0.5", "0%", 0, "0.5", "50%", "", NULL},
        {"1250000", "#,##0,", 0, "1250000", "1250", "", NULL},
        {"1250000", "0.00,,\"M\"", 0, "1250000", "1.25", "M", NULL},
        {"12345", "0\\.00", 0, "12345", "something else", ".", NULL},
        {"5", ";;;", 0, "5", "something else", "", NULL},
        {"5", "[>999]0,;0", 0, "5", "something else", "", NULL},
        {"5", "#,##0.00\\ [$€-407]", 0, "5", "", "€", NULL},
        {"5", "_(\"$\"* #,##0.00_)", 0, "5", "", "$", NULL},
        {"46357", "d.m.yyyy", 0, "2026-12-01", "", NULL, "date"},
        {"1.23456789012346E+17", "0", 0, NULL, "", "", "15 digits"},
        {"123456789.12345678", "General", 0, NULL, "", "", "15 digits"},
        {"0x10", "General", 0, NULL, "", "", "not a number"},
        {"NaN", "General", 0, NULL, "", "", "not a number"}};

    for (size_t i = 0; i < COUNT(cases); i++) {
        struct vt_cell_format format;
        struct vt_cell_number n;

        vt_cell_format_parse(cases[i].code, &format);
        vt_cell_number(cases[i].stored, &format, cases[i].is_formula, 0, &n);
        ck_assert_str_eq(n.text, cases[i].text != NULL ? cases[i].text
                                                       : cases[i].stored);
        ck_assert_str_eq(n.shown, cases[i].shown);
        ck_assert_msg(cases[i].unit == NULL ||
                          strcmp(format.unit, cases[i].unit) == 0,
                      "%s: %s", cases[i].code, format.unit);
        ck_assert_msg(cases[i].doubt == NULL
                          ? n.doubt == NULL
                          : n.doubt != NULL && strstr(n.doubt, cases[i].doubt),
                      "%s", cases[i].stored);
    }
}
END_TEST

START_TEST(every_typed_number_comes_back)
{
    static const struct vt_cell_format general;

    for (unsigned seed = 0; seed < 50000; seed++) {
        struct vt_cell_number number;
        struct vt_rng rng;
        uint64_t limit = 10;
        char typed[64];
        char stored[64];

        vt_rng_init(&rng, seed);
        for (uint64_t digits = vt_rng_below(&rng, 15); digits > 0; digits--) {
            limit *= 10;
        }
        vt_amount_format(vt_amount_u64(vt_rng_below(&rng, limit)),
                         (uint32_t)vt_rng_below(&rng, 19), typed);
        (void)snprintf(stored, sizeof stored, "%.*G", 15 + (int)(seed % 3),
                       strtod(typed, NULL));
        vt_cell_number(stored, &general, 0, 0, &number);
        if (number.doubt != NULL || strcmp(number.text, typed) != 0) {
            ck_abort_msg("seed %u: %s became %s", seed, typed, number.text);
        }
    }
}
END_TEST

START_TEST(cells)
{
    static const char rows[] = SHEET(
        "<row r='3'><c r='A3' t='s'><v>0</v></c><c r='C3' "
        "t='s'><v>1</v></c></row>"
        "<row hidden='1'><c t='b'><v>1</v></c><c s='1'><v>2000</v></c></row>"
        "<row><c s='2' t='str'><f>A1</f><v>to</v></c><c><f>1+1</f><v/></c>"
        "<c t='e'><v>#N/A</v></c></row>"
        "<row><c t='str'><f>A9</f><v/></c><c><f>1+1</f><v>2</v></c></row>");

    ck_assert_int_eq(read_book(ONE_SHEET, rows, "", ""), VT_OK);
    ck_assert_uint_eq(sheet.count, 4);
    ck_assert_uint_eq(sheet.rows[0].line, 3);
    ck_assert_str_eq(sheet.rows[0].cells[0], "plain");
    ck_assert_str_eq(sheet.rows[0].cells[1], "");
    ck_assert_str_eq(sheet.rows[0].cells[2], "工资\n_x0041_");
    ck_assert(!sheet.rows[0].is_hidden && !sheet.rows[0].is_struck_out);
    ck_assert(sheet.rows[1].is_hidden && sheet.rows[2].is_struck_out);
    ck_assert_str_eq(sheet.rows[1].cells[0], "TRUE");
    ck_assert_str_eq(sheet.rows[1].details[1].shown, "2");
    ck_assert(sheet.rows[2].details[1].is_unknown);
    ck_assert(sheet.rows[2].details[2].is_unknown);
    ck_assert_str_eq(sheet.rows[3].cells[0], "");
    ck_assert_str_eq(sheet.rows[3].cells[1], "2");
    ck_assert_int_eq(
        read_book(BOOK("</sheets><calcPr fullCalcOnLoad='1'/></workbook>"),
                  rows, "", ""),
        VT_OK);
    ck_assert(sheet.rows[3].details[1].is_unknown);
    vt_sheet_fini(&sheet);
}
END_TEST

#define RUN(font, text) "<r>" font "<t>" text "</t></r>"
#define STRUCK "<rPr><strike/></rPr>"
#define RICH(style, runs)                                                      \
    "<row><c s='" style "' t='inlineStr'><is>" runs "</is></c></row>"

START_TEST(struck_out_parts)
{
    static const struct {
        const char *sheet, *rest;
        int is_struck_out;
    } cases[] = {
        {SHEET("<row><c t='s'><v>2</v></c></row>"), "450", 0},
        {SHEET(RICH("0", RUN(STRUCK, "50") RUN("", "450"))), "450", 0},
        {SHEET(RICH("0", RUN("", "450") RUN(STRUCK, "\n50"))), "450", 0},
        {SHEET(RICH("2", RUN("", "50") RUN("<rPr/>", "450"))), "450", 1},
        {SHEET(RICH("0", RUN(STRUCK, "50") RUN("", " "))), NULL, 1},
        {SHEET(
             RICH("0", RUN("<rPr><strike val='0'/></rPr>", "5") RUN("", "0"))),
         NULL, 0}};

    for (size_t i = 0; i < COUNT(cases); i++) {
        ck_assert_int_eq(read_book(ONE_SHEET, cases[i].sheet, "", ""), VT_OK);
        ck_assert_pstr_eq(sheet.rows[0].details[0].rest, cases[i].rest);
        ck_assert_int_eq(sheet.rows[0].is_struck_out, cases[i].is_struck_out);
    }
    vt_sheet_fini(&sheet);
}
END_TEST

START_TEST(sheets)
{
    static const char may[] = SHEET("<row>" TEXT("may") "</row>");
    static const char june[] = SHEET("<row>" TEXT("june") "</row>");

    assert_refused(read_book(TWO_SHEETS, may, june, ""),
                   "one of 'May', 'June' (hidden)");
    assert_refused(read_book(TWO_SHEETS, may, june, "July"), "has that name");
    assert_refused(read_book(TWO_SHEETS, "<worksheet/>", june, ""),
                   "only a hidden sheet");
    ck_assert_int_eq(read_book(TWO_SHEETS, may, june, "june"), VT_OK);
    ck_assert_str_eq(sheet.rows[0].cells[0], "june");
    ck_assert_int_eq(read_book(TWO_SHEETS, may, "<worksheet/>", ""), VT_OK);
    ck_assert_str_eq(sheet.rows[0].cells[0], "may");
    vt_sheet_fini(&sheet);
}
END_TEST

START_TEST(damage)
{
    static const char *const cases[][2] = {
        {"<!DOCTYPE a [<!ENTITY b 'c'>]>" SHEET(""), "document type"},
        {"<worksheet><sheetData>" HEADER, "cannot be read"},
        {SHEET("<row r='1'/>"), "damaged"},
        {SHEET("<row><c r='B2'/><c r='A2'/></row>"), "2: the row"},
        {SHEET("<row><c r='A3'/></row>"), "damaged"},
        {SHEET("<row><c t='s'><v>3</v></c></row>"), "damaged"},
        {SHEET("<row><c s='3'/></row>"), "damaged"},
        {SHEET("<row><c r='IW2'><v>1</v></c></row>"), "at most 256 columns"}};

    for (size_t i = 0; i < COUNT(cases); i++) {
        assert_refused(read_book(ONE_SHEET, cases[i][0], "", ""), cases[i][1]);
    }
}
END_TEST

START_TEST(bombs)
{
    static const struct {
        const char *start, *piece;
        size_t count;
        const char *cause;
    } cases[] = {{"<a>", "<a>", VT_PACKAGE_DEPTH_MAX, "nested"},
                 {"<a b='", "c", 2 * VT_PACKAGE_TAG_MAX, "too long"},
                 {"<w><sheetData><row><c><v>", "1", 2 * VT_CSV_CELL_MAX,
                  "a cell at most"}};
    static const struct vt_xml_visitor visitor = {0};
    struct vt_buf text = VT_BUF_INIT(VT_SHEET_BYTES_MAX);
    struct vt_view parts[VT_XLSX_PARTS] = {{0}};
    struct vt_package package;

    for (size_t i = 0; i < COUNT(cases); i++) {
        (void)vt_buf_printf(&text, "%s", cases[i].start);
        for (size_t k = 0; k < cases[i].count; k++) {
            (void)vt_buf_put(&text, cases[i].piece, strlen(cases[i].piece));
        }
        (void)vt_buf_printf(&text, "</v></c></row></sheetData></w>");
        assert_refused(read_book(ONE_SHEET, vt_buf_text(&text), "", ""),
                       cases[i].cause);
        vt_buf_clear(&text);
    }
    /* The parts before this one have used up all but three bytes. */
    parts[VT_XLSX_SHEET1] = vt_view_str("<a/>");
    vt_xlsx_pack(parts, 1, &text);
    ck_assert_int_eq(vt_package_open(vt_buf_view(&text), &package, &err),
                     VT_OK);
    package.inflated = VT_PACKAGE_INFLATED_MAX - 3;
    assert_refused(vt_package_read(&package, "xl/a.xml", &visitor, NULL, &err),
                   "unpacks to more than 256 MiB");
    vt_package_close(&package);
    vt_buf_fini(&text);
}
END_TEST

int main(void)
{
    const TTest *const tests[] = {numbers_and_formats,
                                  every_typed_number_comes_back,
                                  cells,
                                  struck_out_parts,
                                  sheets,
                                  damage,
                                  bombs};
    Suite *suite = suite_create("xlsx");

    VT_SUITE_ADD(suite, "xlsx", tests);
    return vt_suite_run(suite);
}
