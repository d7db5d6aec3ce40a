/* SPDX-License-Identifier: Apache-2.0
 *
 * units.c - reads a row's asset and amount, and refuses a file that counts in
 * anything but whole units of that asset, unless --scale converts it.
 */
#include "base/bytes.h"
#include "cli/csv/number.h"
#include "cli/csv/words.h"
#include "modules/bank/cli/import/import.h"

#include <inttypes.h>
#include <strings.h>

#define SMALLEST_UNIT "" /* in place of a factor */

/* A short word means a scale only where a unit is expected. Longer Chinese
 * words come first, because they contain the shorter ones. */
static const struct {
    const char *factor, *words, *short_words;
} scales[] = {
    {SMALLEST_UNIT,
     "smallest-unit smallest-units base-units minor-units atomic-units wei "
     "satoshi satoshis 最小单位",
     "units raw minor atomic base sat sats"},
    {"1000000000", "billion billions 十亿", "b bn mrd"},
    {"100000000", "亿元 億円 单位-亿", "亿 億"},
    {"10000000", "crore crores 千万", "cr"},
    {"1000000", "million millions millionen mio 百万 百萬", "m mm mn mln"},
    {"100000", "lakh lakhs 十万", ""},
    {"10000", "ten-thousand ten-thousands 万元 萬元 万円 单位-万",
     "万 萬 wan 10k 10-000"},
    {"1000",
     "thousand thousands 000s 1000s x1000 x-1000 tausend tsd milliers teur "
     "keur kusd in-1000 in-1-000 1-000s 千元 千円 单位-千",
     "k 000 1000 千"},
    {"100", "hundreds x100 x-100 百元", "百"},
    {"0.1", "单位-角", "角"},
    {"0.01",
     "cents pence pennies centimes centavos rappen hundredths 美分 单位-分",
     "cent ct fen 分 ¢"},
    {"0.001", "thousandths", "milli"},
    {"0.000001", "millionths micros", "micro"}};

static const char currencies[] =
    "usd eur gbp cny rmb jpy chf hkd sgd aud cad nzd inr krw brl mxn sek nok "
    "dkk pln zar aed twd btc eth usdt usdc dollar dollars euro euros pounds "
    "yuan yen francs rupees $ € £ ¥ ￥ ₹ ₩ ₽ 美元 欧元 英镑 "
    "日元 "
    "港币 "
    "港元 "
    "人民币 单位-元";
/* These name a scale and a currency in one word. */
static const char scaled_currencies[] = "teur keur meur kusd musd 美分";
static const char operations[] =
    "percent 百分比 multiplied divided multiply divide";
/* What follows these in a title is a unit. */
static const char unit_labels[] =
    "currency denomination amount-in amounts-in figures-in values-in 币种 货币";

/* Words beside an amount's name that say nothing about its unit. */
static const char fillers[] = "in of net required mandatory whole 必填";

/* Returns the factor of the scale that the phrase names, or NULL. */
static const char *scale_in(const char *phrase, int is_unit)
{
    for (size_t i = 0; i < sizeof scales / sizeof *scales; i++) {
        if (vt_phrase_has(scales[i].words, phrase) ||
            (is_unit && vt_phrase_has(scales[i].short_words, phrase))) {
            return scales[i].factor;
        }
    }
    return NULL;
}

static int names_symbol(const char *phrase, const char *symbol)
{
    struct vt_phrase wanted;

    return vt_phrase_has(vt_phrase_of(symbol, &wanted), phrase);
}

/* Does the unit consist only of fillers, scales and the symbol? */
static int names_only(const char *unit, const char *symbol)
{
    struct vt_phrase phrase;
    struct vt_phrase name;
    struct vt_phrase rest;

    (void)vt_phrase_of(unit, &phrase);
    (void)vt_phrase_of(unit, &rest);
    vt_phrase_strike(vt_phrase_of(symbol, &name), phrase.text, &rest);
    vt_phrase_strike(fillers, phrase.text, &rest);
    for (size_t i = 0; i < sizeof scales / sizeof *scales; i++) {
        vt_phrase_strike(scales[i].words, phrase.text, &rest);
        vt_phrase_strike(scales[i].short_words, phrase.text, &rest);
    }
    return rest.text[strspn(rest.text, "-")] == '\0' &&
           !vt_phrase_has(scaled_currencies, phrase.text);
}

static int names_native(const struct vt_import *im, const char *phrase)
{
    return names_symbol(phrase,
                        vt_json_text_or(im->status, "token.symbol", "")) ||
           names_symbol(phrase, im->gas->asset.symbol);
}

static int names_prefixed(const char *phrase, const char *symbol)
{
    char list[4 * VT_PHRASE_SIZE];
    struct vt_phrase name;

    (void)vt_phrase_of(symbol, &name);
    (void)snprintf(list, sizeof list, "k%s m%s u%s", name.text, name.text,
                   name.text);
    return vt_phrase_has(list, phrase);
}

int vt_import_is_other_unit(const struct vt_import *im,
                            const struct vt_import_row *row, const char *phrase)
{
    return scale_in(phrase, 0) != NULL ||
           names_prefixed(phrase, row->asset->asset.symbol) ||
           (!names_symbol(phrase, row->asset->asset.symbol) &&
            (vt_phrase_has(currencies, phrase) ||
             vt_phrase_has(operations, phrase) || names_native(im, phrase)));
}

int vt_import_is_scale(const char *phrase)
{
    return scale_in(phrase, 1) != NULL;
}

/* ---- a row's asset and amount -------------------------------------------- */

static const char *asset_name(const struct vt_import *im,
                              const struct vt_csv_record *record)
{
    const char *cell = vt_import_cell(im, record, VT_FIELD_ASSET);
    const char *gas = im->gas->asset.symbol;
    struct vt_phrase unit;

    if (cell[0] != '\0' || vt_cli_given(im->cli, "asset")) {
        return cell[0] != '\0' ? cell : vt_cli_text(im->cli, "asset");
    }
    (void)vt_phrase_of(im->sheet.unit, &unit);
    if (unit.text[0] != '\0' && strchr(im->sheet.unit, '/') != NULL) {
        return im->sheet.unit;
    }
    if (names_symbol(unit.text, gas) && names_only(im->sheet.unit, gas)) {
        return gas;
    }
    return names_only(im->sheet.unit,
                      vt_json_text_or(im->status, "token.symbol", ""))
               ? ""
               : im->sheet.unit;
}

char vt_import_mark(const struct vt_import *im,
                    const struct vt_csv_record *record, int column)
{
    if (vt_csv_detail(record, column)->is_number) {
        return '.';
    }
    return im->decimal_mark;
}

vt_status vt_import_amount(const struct vt_import *im,
                           const struct vt_csv_record *record, int column,
                           uint32_t decimals, struct vt_amount *out,
                           struct vt_err *err)
{
    return vt_csv_amount(vt_csv_cell(record, column),
                         vt_import_mark(im, record, column), im->scale,
                         decimals, out, err);
}

/* ---- units that the file states ------------------------------------------ */

/* Names both readings of the row's amount. `field` is that of `place`. */
static void refuse(struct vt_import *im, const struct vt_import_row *row,
                   const struct vt_csv_record *place, enum vt_sheet_field field,
                   const char *text)
{
    const struct vt_cli_asset *asset = &row->asset->asset;
    const int column = im->sheet.column[VT_FIELD_AMOUNT];
    const char *cell = vt_csv_cell(row->record, column);
    struct vt_phrase phrase;
    const char *factor = scale_in(vt_phrase_of(text, &phrase), 1);
    char number[VT_TYPED_SIZE];
    char scaled[VT_TYPED_SIZE];
    char smallest[64];

    row->asset->is_unit_refused = 1;
    if (factor != NULL && factor[0] == '\0') {
        vt_amount_format(vt_amount_u64(1), asset->decimals, smallest);
        factor = smallest;
    }
    if (factor != NULL &&
        vt_csv_number(cell, vt_import_mark(im, row->record, column), number,
                      NULL) == VT_OK &&
        vt_csv_multiply(number, factor, scaled)) {
        vt_import_problem(im, place, field,
                          "'%.80s' names a unit: %.40s on line %" PRIu32
                          " is %s %s with --scale %s, and %s %s with --scale 1",
                          text, cell, row->record->line, scaled, asset->symbol,
                          factor, number, asset->symbol);
    } else {
        vt_import_problem(im, place, field,
                          "'%.80s' may name another unit than %s: %.40s on "
                          "line %" PRIu32 " is %.40s %s with --scale 1, or an "
                          "amount in that unit; then name the right asset, or "
                          "give its rate in %s with --scale",
                          text, asset->symbol, cell, row->record->line, cell,
                          asset->symbol, asset->symbol);
    }
}

/* Does a text that can only be a unit name anything but the row's asset? */
static int is_foreign(const struct vt_import *im,
                      const struct vt_import_row *row, const char *text)
{
    char known[sizeof fillers + 2 * VT_PHRASE_SIZE];
    struct vt_phrase symbol;
    struct vt_phrase name;
    struct vt_phrase phrase;

    (void)snprintf(known, sizeof known, "%s %s %s", fillers,
                   vt_phrase_of(row->asset->asset.symbol, &symbol),
                   vt_phrase_of(asset_name(im, row->record), &name));
    for (char *p = known; (p = strchr(p, '-')) != NULL;) {
        *p = ' ';
    }
    return !vt_phrase_has_only(known, vt_phrase_of(text, &phrase));
}

/* Is there a scale in brackets, as in "Payroll ('000)"? */
static int has_scale_in_brackets(const char *text)
{
    const char *wide = strstr(text, "（");
    const char *start = wide != NULL ? wide : strpbrk(text, "([");
    struct vt_phrase phrase;

    return start != NULL && scale_in(vt_phrase_of(start, &phrase), 1) != NULL;
}

static void check_header(struct vt_import *im, const struct vt_import_row *row)
{
    const struct vt_sheet *sheet = &im->sheet;

    for (int i = 0; i < (int)sheet->header.count; i++) {
        const char *title = sheet->header.cells[i];
        const char *wide = strstr(title, "（");
        const char *note = wide != NULL ? wide : strpbrk(title, "([");
        const enum vt_sheet_field field = vt_sheet_field_at(sheet, i);
        struct vt_phrase phrase;
        int is_wrong;

        (void)vt_phrase_of(title, &phrase);
        if (field == VT_FIELD_AMOUNT) {
            is_wrong = is_foreign(im, row, note != NULL ? note : sheet->unit) ||
                       scale_in(phrase.text, 1) != NULL ||
                       vt_phrase_has("%", phrase.text) ||
                       vt_import_is_other_unit(im, row, phrase.text);
        } else {
            /* An empty column's header may be a remark on the whole table. */
            is_wrong =
                (field == VT_FIELD_ASSET ||
                 (field == VT_FIELDS && !sheet->is_column_named[i] &&
                  vt_csv_cell(row->record, i)[0] == '\0')) &&
                (vt_import_is_other_unit(im, row, phrase.text) ||
                 (field == VT_FIELD_ASSET && has_scale_in_brackets(title)));
        }
        if (is_wrong && !row->asset->is_unit_refused) {
            refuse(im, row, &sheet->header, field, title);
        }
    }
}

#define TITLE_SIZE (VT_PHRASE_SIZE / 2)

static const char *join(const struct vt_csv_record *title, char out[TITLE_SIZE])
{
    out[0] = '\0';
    for (size_t i = 0; i < title->count; i++) {
        const size_t used = strlen(out);

        (void)snprintf(out + used, TITLE_SIZE - used, "%s%s",
                       used > 0 ? " " : "", title->cells[i]);
    }
    return out;
}

static void check_title(struct vt_import *im, const struct vt_import_row *row,
                        const struct vt_csv_record *title)
{
    char text[TITLE_SIZE];
    struct vt_phrase phrase;
    int is_wrong = 0;

    for (size_t i = 0; i < title->count; i++) {
        is_wrong |= has_scale_in_brackets(title->cells[i]) ||
                    strstr(title->cells[i], "'000") == title->cells[i] ||
                    strstr(title->cells[i], " '000") != NULL;
    }
    (void)vt_phrase_of(join(title, text), &phrase);
    if (vt_phrase_has(unit_labels, phrase.text) ||
        (vt_phrase_begins("asset token", phrase.text) &&
         strchr(phrase.text, '-') == strrchr(phrase.text, '-'))) {
        is_wrong |= !names_symbol(phrase.text, row->asset->asset.symbol);
    }
    is_wrong |= vt_phrase_begins("unit units scale", phrase.text) &&
                scale_in(phrase.text + strcspn(phrase.text, "-"), 1) != NULL;
    if (!row->asset->is_unit_refused &&
        (is_wrong || vt_import_is_other_unit(im, row, phrase.text))) {
        refuse(im, row, title, VT_FIELDS, text);
    }
}

static void check_units(struct vt_import *im, const struct vt_import_row *row)
{
    const struct vt_csv_detail *detail =
        vt_csv_detail(row->record, im->sheet.column[VT_FIELD_AMOUNT]);
    const char *unit = detail->unit;
    struct vt_phrase phrase;
    const struct vt_csv_record name = {
        .count = 1, .cells = (const char *[]){im->sheet.name}};

    if (!row->asset->is_unit_checked) {
        row->asset->is_unit_checked = 1;
        check_header(im, row);
        check_title(im, row, &name);
        for (size_t i = 0; i < im->sheet.title_count; i++) {
            check_title(im, row, &im->sheet.titles[i]);
        }
    }
    /* The K of a format that shows thousands is no unit of the stored number.
     */
    if (unit != NULL && !row->asset->is_unit_refused &&
        (detail->shown == NULL ||
         !vt_import_is_scale(vt_phrase_of(unit, &phrase))) &&
        is_foreign(im, row, unit)) {
        refuse(im, row, row->record, VT_FIELD_AMOUNT, unit);
    }
}

/* ---- currencies under --scale -------------------------------------------- */

/* Is a word of 3 to 5 capitals, such as XYZ, left after the known ones? A text
 * that is all in capitals tells nothing. */
static int has_ticker(const char *text, const char *symbol)
{
    static const char capitals[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZ";
    char word[8];

    if (strpbrk(text, "abcdefghijklmnopqrstuvwxyz") == NULL) {
        return 0;
    }
    for (size_t len = 0; (text = strpbrk(text + len, capitals)) != NULL;) {
        len = strspn(text, capitals);
        (void)snprintf(word, sizeof word, "%.*s", len > 5 ? 0 : (int)len, text);
        if (len >= 3 && !names_only(word, symbol)) {
            return 1;
        }
    }
    return 0;
}

/* `is_unit` says that the text is about the unit, so that any symbol counts. */
static void check_currency(struct vt_import *im,
                           const struct vt_import_row *row,
                           const struct vt_csv_record *place,
                           enum vt_sheet_field field, const char *text,
                           int is_unit)
{
    const char *symbol = row->asset->asset.symbol;
    struct vt_phrase phrase;
    struct vt_phrase name;
    struct vt_phrase rest;

    (void)vt_phrase_of(text, &phrase);
    rest = phrase;
    vt_phrase_strike(vt_phrase_of(symbol, &name), phrase.text, &rest);
    is_unit |= vt_phrase_has(unit_labels, phrase.text) ||
               scale_in(phrase.text, 0) != NULL ||
               vt_phrase_begins("asset token unit units 单位", phrase.text);
    if (row->asset->is_unit_refused ||
        !(vt_phrase_has(currencies, rest.text) ||
          vt_phrase_has(scaled_currencies, rest.text) ||
          names_native(im, rest.text) ||
          (row->asset != im->gas &&
           names_prefixed(rest.text, im->gas->asset.symbol)) ||
          (is_unit && has_ticker(text, symbol)))) {
        return;
    }
    row->asset->is_unit_refused = 1;
    vt_import_problem(im, place, field,
                      "'%.80s' may name another currency: line %" PRIu32
                      " is paid in that currency, or in %s with --scale as its "
                      "rate; name the asset to pay with --asset",
                      text, row->record->line, symbol);
}

/* --scale gives the factor, but not which asset is paid. */
static void check_currencies(struct vt_import *im,
                             const struct vt_import_row *row)
{
    const struct vt_sheet *sheet = &im->sheet;
    const char *format =
        vt_csv_detail(row->record, sheet->column[VT_FIELD_AMOUNT])->unit;
    char text[TITLE_SIZE];

    if (vt_cli_given(im->cli, "asset") ||
        vt_import_cell(im, row->record, VT_FIELD_ASSET)[0] != '\0') {
        return;
    }
    if (format != NULL) {
        check_currency(im, row, row->record, VT_FIELD_AMOUNT, format, 1);
    }
    if (row->asset->is_unit_checked) {
        return;
    }
    row->asset->is_unit_checked = 1;
    for (int i = 0; i < (int)sheet->header.count; i++) {
        const enum vt_sheet_field field = vt_sheet_field_at(sheet, i);

        if (field == VT_FIELD_AMOUNT || field == VT_FIELD_ASSET ||
            (field == VT_FIELDS && !sheet->is_column_named[i] &&
             vt_csv_cell(row->record, i)[0] == '\0')) {
            check_currency(im, row, &sheet->header, field,
                           sheet->header.cells[i], field == VT_FIELD_AMOUNT);
        }
    }
    check_currency(im, row, NULL, VT_FIELDS, sheet->name, 0);
    for (size_t i = 0; i < sheet->title_count; i++) {
        check_currency(im, row, &sheet->titles[i], VT_FIELDS,
                       join(&sheet->titles[i], text), 0);
    }
}

/* One --scale cannot be the rate of two units. */
static void check_same_unit(struct vt_import *im,
                            const struct vt_import_row *row)
{
    const int column = im->sheet.column[VT_FIELD_AMOUNT];
    const struct vt_csv_detail *detail = vt_csv_detail(row->record, column);
    struct vt_import_asset *asset = row->asset;
    const char *first;

    /* A format that only shows thousands leaves the stored number alone. */
    if (detail->unit == NULL || detail->unit[0] == '\0' ||
        (detail->shown != NULL && names_only(detail->unit, ""))) {
        return;
    }
    if (asset->unit_record == NULL) {
        asset->unit_record = row->record;
    }
    first = vt_csv_detail(asset->unit_record, column)->unit;
    if (!asset->is_unit_refused && strcmp(first, detail->unit) != 0) {
        asset->is_unit_refused = 1;
        vt_import_problem(im, row->record, VT_FIELD_AMOUNT,
                          "this amount is formatted in '%s', but that on line "
                          "%" PRIu32
                          " in '%s', and --scale is one rate for all "
                          "rows; use one format, or a file for each unit",
                          detail->unit, asset->unit_record->line, first);
    }
}

/* People, and merged cells, leave out what is the same as in the row above. */
static void check_ditto(struct vt_import *im, const struct vt_import_row *row)
{
    if (vt_import_cell(im, row->record, VT_FIELD_ASSET)[0] != '\0') {
        im->asset_above = row->asset;
    } else if (im->asset_above != NULL && im->asset_above != row->asset &&
               !vt_cli_given(im->cli, "asset") && im->sheet.unit[0] == '\0') {
        vt_import_problem(im, row->record, VT_FIELD_ASSET,
                          "the empty cell may mean %s as above, or the token "
                          "%s; fill it in, or give --asset",
                          im->asset_above->asset.symbol,
                          row->asset->asset.symbol);
    }
}

int vt_import_check_funds(struct vt_import *im, struct vt_import_row *row)
{
    const struct vt_csv_record *record = row->record;
    const int column = im->sheet.column[VT_FIELD_AMOUNT];
    const int has_amount = vt_csv_cell(record, column)[0] != '\0';
    struct vt_err err = VT_ERR_INIT;
    const int code =
        vt_import_asset(im, record, asset_name(im, record), &row->asset);

    if (code != 0 || row->asset == NULL) {
        return code;
    }
    if (has_amount) {
        check_ditto(im, row);
    }
    if (has_amount && !vt_cli_given(im->cli, "scale")) {
        check_units(im, row);
    } else if (has_amount) {
        check_same_unit(im, row);
        check_currencies(im, row);
    }
    if (has_amount &&
        vt_import_amount(im, record, column, row->asset->asset.decimals,
                         &row->amount, &err) != VT_OK) {
        vt_import_problem(im, record, VT_FIELD_AMOUNT, "%s", err.text);
    } else if (row->kind == VT_TX_TRANSFER && vt_amount_is_zero(row->amount)) {
        vt_import_problem(im, record, VT_FIELD_AMOUNT,
                          "a payment needs an amount above zero; enter it or "
                          "delete the row");
    }
    return 0;
}
