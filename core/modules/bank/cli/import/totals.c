/* SPDX-License-Identifier: Apache-2.0
 *
 * totals.c - keeps rows of totals from being paid, and compares every control
 * total and count of a file with its rows.
 */
#include "base/bytes.h"
#include "cli/csv/number.h"
#include "cli/csv/words.h"
#include "modules/bank/cli/import/import.h"

#include <ctype.h>
#include <inttypes.h>

#define DIGITS "0123456789"

static const char subtotals[] = "subtotal sub-total zwischensumme 小计 小計";
static const char grand_totals[] =
    "grand-total grandtotal gesamtsumme 总计 總計";
static const char totals[] =
    "total totals totalamount sum checksum summe gesamt gesamtbetrag 合计 总额 "
    "总金额 共计 合計";
static const char counts[] =
    "count number-of no-of rows records 笔数 人数 条数";
/* A label has only these words. */
static const char label_words[] =
    "total totals subtotal sub grand grandtotal totalamount sum checksum "
    "control batch check amount amounts net of to pay due payable payment "
    "payments count number no row rows record records transaction transactions "
    "items payees summe zwischensumme gesamtsumme gesamt gesamtbetrag 合计 "
    "总计 小计 总额 总金额 共计 合計 總計 小計 合计金额 金额合计 笔数 总笔数 "
    "人数 总人数 条数 总条数";

/* Returns the kind of total that the text mentions. *is_label tells whether it
 * says nothing else, apart from what is in brackets. */
static enum vt_total_kind kind_of(const char *text, size_t len, int *is_label)
{
    char start[VT_PHRASE_SIZE / 2];
    struct vt_phrase phrase;
    const char *p = phrase.text;
    char *wide;

    (void)snprintf(start, sizeof start, "%.*s", (int)len, text);
    wide = strstr(start, "（");
    start[wide != NULL ? (size_t)(wide - start) : strcspn(start, "([")] = '\0';
    *is_label = vt_phrase_has_only(label_words, vt_phrase_of(start, &phrase));
    return vt_phrase_has(counts, p) && *is_label ? VT_TOTAL_COUNT
           : vt_phrase_has(subtotals, p)         ? VT_TOTAL_SUB
           : vt_phrase_has(grand_totals, p)      ? VT_TOTAL_GRAND
           : vt_phrase_has(totals, p)            ? VT_TOTAL_PLAIN
                                                 : VT_TOTAL_NONE;
}

/* ---- sums ---------------------------------------------------------------- */

struct sum {
    struct vt_amount amount;
    uint32_t decimals;
};

/* Adds the rows from `first` to before `end`, or those of the total's asset. A
 * spreadsheet's sum ignores assets, so their amounts get the same scale. */
static struct sum add_up(const struct vt_import *im,
                         const struct vt_import_total *total, size_t first,
                         size_t end)
{
    struct sum sum = {{0, 0}, 0};

    if (total->kind == VT_TOTAL_COUNT) {
        return (struct sum){vt_amount_u64(end - first), 0};
    }
    for (size_t i = 0; i < im->asset_count; i++) {
        if (im->assets[i].asset.decimals > sum.decimals) {
            sum.decimals = im->assets[i].asset.decimals;
        }
    }
    for (size_t i = first; i < end; i++) {
        const struct vt_import_row *row = &im->rows[i];
        struct vt_amount amount = row->amount;

        for (uint32_t d = row->asset->asset.decimals; d < sum.decimals; d++) {
            if (!vt_amount_mul_u64(amount, 10, &amount)) {
                amount = (struct vt_amount){UINT64_MAX, UINT64_MAX};
            }
        }
        if (total->asset == NULL || total->asset == row->asset) {
            sum.amount = vt_amount_add_or_max(sum.amount, amount);
        }
    }
    return sum;
}

/* A total only confirms the rows, so either decimal mark will do. */
static int is_sum(const struct vt_import *im,
                  const struct vt_import_total *total, size_t first, size_t end)
{
    const struct sum sum = add_up(im, total, first, end);
    const char *scale = total->kind == VT_TOTAL_COUNT ? "1" : im->scale;
    struct vt_amount stated;

    for (const char *mark = ".,"; *mark != '\0'; mark++) {
        if ((total->mark == '\0' || total->mark == *mark) &&
            vt_csv_amount(total->figure, *mark, scale, sum.decimals, &stated,
                          NULL) == VT_OK &&
            vt_amount_cmp(stated, sum.amount) == 0) {
            return 1;
        }
    }
    return 0;
}

/* ---- finding totals ------------------------------------------------------ */

/* Takes the number that `text` begins with, without a unit after it. */
static void take_figure(struct vt_import_total *total, const char *text)
{
    size_t len = strspn(text, DIGITS ".,' ");

    while (len > 0 && !isdigit((uint8_t)text[len - 1])) {
        len--;
    }
    (void)snprintf(total->figure, sizeof total->figure, "%.*s", (int)len, text);
}

/* Finds the figure of a label that ends the cell before it, or stands before it
 * in its own cell, as in "December, total: 3,500". */
static int find_figure(const struct vt_import *im,
                       const struct vt_csv_record *record, int column,
                       struct vt_import_total *out)
{
    const char *cell = record->cells[column];
    struct vt_phrase phrase;
    int next = column + 1;
    int is_label = 0;

    while (next < (int)record->count && record->cells[next][0] == '\0') {
        next++;
    }
    for (size_t at = 0; cell[at] != '\0' && at < VT_PHRASE_SIZE; at++) {
        const size_t len = strcspn(cell + at, DIGITS "$");
        const int place = cell[at + len] != '\0' ? column : next;
        const char *rest =
            place == column ? cell + at + len : vt_csv_cell(record, next);

        if (at > 0 && isalpha((uint8_t)cell[at - 1])) {
            continue;
        }
        out->kind = kind_of(cell + at, len, &is_label);
        /* Any words may follow "Total" if the figure is clearly set apart. */
        is_label |= at == 0 &&
                    vt_phrase_begins(totals, vt_phrase_of(cell, &phrase)) &&
                    (place != column || memchr(cell, ':', len) != NULL) &&
                    rest[strspn(rest, DIGITS ".,' ")] == '\0';
        if (out->kind != VT_TOTAL_NONE && is_label &&
            strpbrk(rest, DIGITS) != NULL) {
            take_figure(out, strpbrk(rest, DIGITS));
            out->mark = vt_import_mark(im, record, place);
            return 1;
        }
    }
    return 0;
}

/* Returns the column that mentions a total, or -1. A label is preferred, and
 * one outside the memo. */
static int find_label(const struct vt_import *im, struct vt_import_total *total,
                      int *is_label)
{
    const struct vt_csv_record *record = total->record;
    int found = -1;

    for (int i = 0; i < (int)record->count; i++) {
        const char *cell = record->cells[i];
        int is_exact = 0;
        const enum vt_total_kind kind = kind_of(cell, strlen(cell), &is_exact);

        if (kind != VT_TOTAL_NONE &&
            (found < 0 ||
             (is_exact &&
              (!*is_label || found == im->sheet.column[VT_FIELD_MEMO])))) {
            found = i;
            total->kind = kind;
            *is_label = is_exact;
        }
    }
    return found;
}

static int has_only_funds(const struct vt_import *im,
                          const struct vt_csv_record *record)
{
    for (int i = 0; i < (int)record->count; i++) {
        if (i != im->sheet.column[VT_FIELD_AMOUNT] &&
            i != im->sheet.column[VT_FIELD_ASSET] &&
            record->cells[i][0] != '\0') {
            return 0;
        }
    }
    return 1;
}

/* Is it the sum of two or more rows, since the last total or since the top? */
static int sums_rows_above(const struct vt_import *im,
                           const struct vt_import_total *total)
{
    const size_t end = im->row_count;
    const size_t first =
        im->total_count == 0 ? 0 : im->totals[im->total_count - 1].position;

    return (end >= first + 2 && is_sum(im, total, first, end)) ||
           (end >= 2 && first > 0 && is_sum(im, total, 0, end));
}

int vt_import_take_total(struct vt_import *im,
                         const struct vt_csv_record *record, int recipient)
{
    const int amount = im->sheet.column[VT_FIELD_AMOUNT];
    const char *asset = vt_import_cell(im, record, VT_FIELD_ASSET);
    const char *cell = vt_csv_cell(record, amount);
    struct vt_import_total total = {.record = record,
                                    .position = im->row_count,
                                    .kind = VT_TOTAL_SUB,
                                    .mark = vt_import_mark(im, record, amount)};
    int has_figure_beside = 0;
    int is_label = 0;
    const int label = find_label(im, &total, &is_label);
    const int has_recipient =
        vt_csv_cell(record, recipient)[0] != '\0' && label != recipient;
    const int is_certain =
        is_label &&
        (!has_recipient || (label != im->sheet.column[VT_FIELD_MEMO] &&
                            total.kind != VT_TOTAL_COUNT));

    if (vt_import_cell(im, record, VT_FIELD_METHOD)[0] != '\0' ||
        (label < 0 && !has_only_funds(im, record))) {
        return 0;
    }
    take_figure(&total, cell + strcspn(cell, DIGITS));
    if (total.figure[0] == '\0' && label >= 0 && !has_recipient) {
        struct vt_import_total beside = total;

        has_figure_beside = find_figure(im, record, label, &beside);
        total = has_figure_beside ? beside : total;
    }
    for (size_t i = 0; i < im->asset_name_count && asset[0] != '\0'; i++) {
        if (strcmp(im->asset_names[i].text, asset) == 0) {
            total.asset = im->asset_names[i].asset;
        }
    }
    if (!is_certain && !has_figure_beside && !sums_rows_above(im, &total)) {
        return 0;
    }
    if (has_recipient) {
        vt_import_problem(im, record, VT_FIELDS,
                          "this looks like a row of totals but has a "
                          "recipient; remove the recipient, or to pay it, the "
                          "word '%.20s'",
                          record->cells[label]);
    } else {
        im->totals[im->total_count++] = total;
        vt_import_warning(im, record, VT_FIELDS,
                          "this row of totals is not sent");
    }
    return 1;
}

/* ---- comparing ----------------------------------------------------------- */

static struct vt_import_findings *findings(struct vt_import *im)
{
    return vt_cli_flag(im->cli, "ignore_totals") ? &im->warnings
                                                 : &im->problems;
}

static void report(struct vt_import *im, const struct vt_import_total *total,
                   size_t first, size_t end)
{
    const struct sum sum = add_up(im, total, first, end);
    const int is_count = total->kind == VT_TOTAL_COUNT;
    char text[64];

    vt_amount_format(sum.amount, sum.decimals, text);
    vt_import_note(
        im, findings(im), total->record, VT_FIELDS,
        "the file states a %s of %s%s, but its rows %s %s; correct "
        "one of them, or pay the rows with --ignore-totals",
        is_count ? "count" : "total", total->figure,
        is_count || !vt_cli_given(im->cli, "scale") ? "" : " before --scale",
        is_count ? "number" : "add up to", text);
}

/* Returns the first row that a total at the foot of its rows covers. */
static size_t first_covered(const struct vt_import *im, size_t index)
{
    const struct vt_import_total *total = &im->totals[index];

    while (index-- > 0 && total->kind != VT_TOTAL_GRAND) {
        const struct vt_import_total *above = &im->totals[index];

        if (above->position < total->position &&
            (total->kind == VT_TOTAL_SUB || above->kind != VT_TOTAL_SUB)) {
            return above->position;
        }
    }
    return 0;
}

static size_t next_position(const struct vt_import *im, size_t index)
{
    for (size_t i = index + 1; i < im->total_count; i++) {
        if (im->totals[i].position > im->totals[index].position) {
            return im->totals[i].position;
        }
    }
    return im->row_count;
}

static void check_total(struct vt_import *im, size_t index)
{
    const struct vt_import_total *total = &im->totals[index];
    const int is_on_top =
        im->totals[0].position == 0 && total->position < im->row_count;
    const size_t first = is_on_top ? total->position : first_covered(im, index);
    const size_t end = is_on_top ? next_position(im, index) : total->position;

    if (total->figure[0] == '\0') {
        if (vt_import_cell(im, total->record, VT_FIELD_AMOUNT)[0] != '\0') {
            vt_import_note(im, findings(im), total->record, VT_FIELD_AMOUNT,
                           "the total is no number, so the rows cannot be "
                           "checked; correct it, or use --ignore-totals");
        }
    } else if (!is_sum(im, total, first, end) &&
               !is_sum(im, total, 0, is_on_top ? im->row_count : end)) {
        report(im, total, first, end);
    }
}

static void check_title(struct vt_import *im, const struct vt_csv_record *title)
{
    for (int i = 0; i < (int)title->count; i++) {
        struct vt_import_total total = {.record = title};
        struct vt_import_total count;

        if (!find_figure(im, title, i, &total)) {
            continue;
        }
        /* "Total payments: 3" may be their number. */
        count = total;
        count.kind = VT_TOTAL_COUNT;
        if (!is_sum(im, &total, 0, im->row_count) &&
            !(strstr(title->cells[i], "ayments") != NULL &&
              is_sum(im, &count, 0, im->row_count))) {
            report(im, &total, 0, im->row_count);
        }
    }
}

void vt_import_check_totals(struct vt_import *im)
{
    const struct vt_import_total *last =
        im->total_count == 0 ? NULL : &im->totals[im->total_count - 1];

    for (size_t i = 0; i < im->sheet.title_count; i++) {
        check_title(im, &im->sheet.titles[i]);
    }
    for (size_t i = 0;
         i < im->total_count && findings(im)->count < VT_IMPORT_FINDINGS_MAX;
         i++) {
        check_total(im, i);
    }
    if (last != NULL && im->totals[0].position > 0 &&
        last->position < im->row_count &&
        (last->kind != VT_TOTAL_SUB || has_only_funds(im, last->record))) {
        vt_import_note(im, findings(im), im->rows[last->position].record,
                       VT_FIELDS,
                       "the rows from here on are below the last total, on "
                       "line %" PRIu32 ", so they may or may not be due; move "
                       "the total, or pay them too with --ignore-totals",
                       last->record->line);
    }
}
