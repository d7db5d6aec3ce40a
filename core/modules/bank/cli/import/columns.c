/* SPDX-License-Identifier: Apache-2.0
 *
 * columns.c - refuses a file whose other columns or titles could change an
 * amount, a recipient or whether a row is paid. A column that the user has
 * named with --columns is not questioned.
 */
#include "base/bytes.h"
#include "base/typed.h"
#include "cli/csv/words.h"
#include "modules/bank/cli/import/import.h"

#include <strings.h>

#define DAY_MS INT64_C(86400000)

/* Headers. */
static const char allowing[] =
    "approved approval authorized authorised confirmed verified include "
    "included active enabled selected release released freigegeben 是否支付 "
    "是否发放 是否付款 审批 审核 批准";
static const char allowing_alone[] = "pay send ok valid transfer payable";
static const char forbidding[] =
    "paid sent done processed settled skip hold cancel cancelled canceled void "
    "exclude excluded ignore inactive disabled blocked rejected deleted do-not "
    "bezahlt 已付 已支付 已发 作废 取消 暂停 冻结";
static const char states[] = "status result action direction dr-cr "
                             "debit-credit 状态 结果 方向 收支 借贷";
static const char sums[] =
    "amount net gross pay payable payout payment salary wage wages total due "
    "deduction deductions deduct tax vat withholding withheld fee bonus price "
    "rate discount factor multiplier scale decimals quantity qty value percent "
    "% advance adjustment correction corrected debit credit share times betrag "
    "金额 实发 应发 实付 应付 扣 税 奖金 单价 汇率 比例 折扣 数量 倍";
static const char labels[] = "id no nr number code date day period month year "
                             "ref reference by to for 号 日期";
static const char assets[] =
    "currency ccy denomination asset token coin symbol 币种 货币 代币 资产";
static const char dates[] =
    "pay-on pay-date payment-date pay-after execute execution scheduled "
    "not-before value-date send-on release-date 付款日 支付日 发放日 执行日";

/* Cells. */
static const char yes[] =
    "yes y true 1 x ok ja oui approved ✓ ✔ 是 通过 已通过 已批准 已审核 同意";
static const char no[] = "no n false 0 nein non unpaid 否 未付 未支付";
static const char ready[] =
    "approved ok open due ready new pending unpaid unsent active pay to-pay "
    "send payable out outgoing 待付 待付款 待支付 待发放 未付 未支付 正常 支出 "
    "已批准 已审核 通过";
static const char stops[] =
    "cancelled canceled cancel void voided hold on-hold stop stopped skip "
    "rejected declined duplicate deleted blocked suspended disputed storniert "
    "作废 已作废 取消 已取消 暂缓 暂停 冻结 驳回";
static const char other_stops[] =
    "done sent settled completed reversed draft terminated inactive "
    "received incoming receivable credit-note bezahlt 已付 已付款 已支付 "
    "已发放 "
    "离职 已离职 收入";
static const char orders[] =
    "do-not-pay don-t-pay dont-pay not-to-be-paid do-not-send do-not-import "
    "do-not-process already-paid paid-already already-sent not-approved "
    "nicht-zahlen 勿付 勿发 不要支付 不要付 暂不支付 暂不发 不予支付 停发";

struct column {
    int index;
    struct vt_phrase title;
    int is_label;              /* as in "Tax no." or "Approved by" */
    int has_yes, has_approval; /* in any row */
};

static int is_other_account(const struct vt_import *im, const char *cell,
                            const struct vt_address *recipient)
{
    struct vt_address address;

    return vt_read_account(cell, &address, NULL) == VT_OK &&
           !vt_address_eq(&address, &im->key.account) &&
           (recipient == NULL || !vt_address_eq(&address, recipient));
}

/* Does a column that decides about its rows fail to say "pay" for this one? */
static int withholds(const struct vt_import *im, const struct column *c,
                     const char *phrase)
{
    const char *title = c->title.text;
    struct vt_phrase first;

    if (c->has_approval || vt_phrase_has(states, title)) {
        (void)vt_phrase_of(vt_csv_cell(im->rows[0].record, c->index), &first);
        return strcmp(phrase, first.text) != 0 ||
               (phrase[0] != '\0' && !vt_phrase_is(ready, phrase));
    }
    if (vt_phrase_has(forbidding, title) &&
        !vt_phrase_has("by to for", title)) {
        return phrase[0] != '\0' && !vt_phrase_is(no, phrase);
    }
    if (vt_phrase_has(allowing, title) || vt_phrase_is(allowing_alone, title)) {
        return c->is_label || vt_phrase_has("人", title)
                   ? phrase[0] == '\0'
                   : !vt_phrase_is(yes, phrase);
    }
    if (vt_phrase_has("transaction tx txid txhash receipt 交易", title) &&
        strspn(phrase, "0123456789abcdefx") >= 2 * VT_HASH_LEN) {
        return 1;
    }
    return c->has_yes && phrase[0] != '0' &&
           (vt_phrase_is(no, phrase) || vt_phrase_is("debit dr 借", phrase));
}

static int is_other_amount(const struct vt_import *im, const struct column *c,
                           const struct vt_import_row *row)
{
    const int amount = im->sheet.column[VT_FIELD_AMOUNT];
    struct vt_amount other;

    return amount >= 0 && !im->sheet.is_column_named[amount] && !c->is_label &&
           vt_phrase_has(sums, c->title.text) &&
           strpbrk(vt_csv_cell(row->record, c->index), "123456789") != NULL &&
           (vt_import_amount(im, row->record, c->index,
                             row->asset->asset.decimals, &other,
                             NULL) != VT_OK ||
            vt_amount_cmp(other, row->amount) != 0);
}

static int is_other_unit(const struct vt_import *im, const struct column *c,
                         const struct vt_import_row *row, const char *phrase)
{
    const char *cell = vt_csv_cell(row->record, c->index);
    const int is_unit = vt_phrase_has("unit units scale 单位", c->title.text);

    if (cell[0] == '\0' || strcasecmp(cell, row->asset->asset.symbol) == 0 ||
        strcmp(cell, row->asset->asset.label) == 0) {
        return 0;
    }
    return (vt_phrase_has(assets, c->title.text) && !c->is_label) ||
           (is_unit && vt_import_is_scale(phrase)) ||
           ((is_unit || strchr(phrase, '-') == NULL ||
             vt_phrase_has("in", phrase)) &&
            vt_import_is_other_unit(im, row, phrase));
}

/* A day is allowed for, because the file's time zone is unknown. */
static int is_later(const struct vt_import *im, const struct column *c,
                    const char *cell)
{
    int64_t ms = 0;

    return vt_phrase_has(dates, c->title.text) &&
           vt_typed_time(cell, &ms, NULL) == VT_OK && ms > 0 &&
           (uint64_t)ms > im->now_ms + (uint64_t)DAY_MS;
}

/* Returns the other reading that the row's cell suggests, or NULL. */
static const char *other_reading(const struct vt_import *im,
                                 const struct column *c,
                                 const struct vt_import_row *row)
{
    const char *cell = vt_csv_cell(row->record, c->index);
    const int is_comment =
        c->index == 0 &&
        (strncmp(cell, "//", 2) == 0 ||
         (cell[0] == '#' && strpbrk(cell, "0123456789") == NULL));
    struct vt_phrase phrase;

    (void)vt_phrase_of(cell, &phrase);
    if (is_other_account(im, cell, &row->to)) {
        return "is the recipient or the sender";
    }
    if (is_other_amount(im, c, row)) {
        return "is the amount, or changes it";
    }
    if (row->twin != NULL && cell[0] != '\0' &&
        vt_phrase_has("invoice order id no number 单号 编号", c->title.text) &&
        strcmp(cell, vt_csv_cell(row->twin->record, c->index)) == 0) {
        return "shows that the row is a duplicate";
    }
    if (is_comment ||
        (vt_phrase_has("paid", phrase.text) &&
         !vt_phrase_has("be-paid not-paid yet-paid paid-leave paid-time",
                        phrase.text)) ||
        vt_phrase_is(other_stops, phrase.text) ||
        vt_phrase_begins(stops, phrase.text) ||
        vt_phrase_has(orders, phrase.text) || withholds(im, c, phrase.text)) {
        return "decides whether the row is paid";
    }
    if (is_other_unit(im, c, row, phrase.text)) {
        return "is the unit of the amount";
    }
    if (vt_phrase_is("chain network blockchain subchain 链 网络",
                     c->title.text) &&
        cell[0] != '\0' && strcasecmp(cell, vt_cli_chain(im->cli)) != 0 &&
        strcasecmp(cell, "vtchain") != 0) {
        return "is another chain to pay on";
    }
    return is_later(im, c, cell) ? "is a later day to pay on" : NULL;
}

static void check_ignored(struct vt_import *im, int index)
{
    const char *title = vt_csv_cell(&im->sheet.header, index);
    struct column c = {.index = index};
    struct vt_phrase phrase;

    c.is_label = vt_phrase_has(labels, vt_phrase_of(title, &c.title));
    for (size_t i = 0; i < im->row_count; i++) {
        (void)vt_phrase_of(vt_csv_cell(im->rows[i].record, index), &phrase);
        c.has_yes |=
            vt_phrase_is("yes y true ja oui 是 credit cr 贷", phrase.text);
        c.has_approval |= vt_phrase_is("approved 已批准 已审核", phrase.text);
    }
    for (size_t i = 0; i < im->row_count; i++) {
        const struct vt_csv_record *record = im->rows[i].record;
        const char *reading = other_reading(im, &c, &im->rows[i]);

        if (reading != NULL) {
            vt_import_problem(
                im, record, VT_FIELDS,
                "either '%.60s' in the column '%.60s' %s, or the row is paid "
                "regardless; correct the file, or %ssay what the column is, as "
                "in --columns 'ignore=%.60s'",
                vt_csv_cell(record, index), title, reading,
                title[0] == '\0' ? "give it a header and " : "",
                title[0] == '\0' ? "HEADER" : title);
            return;
        }
    }
    if (title[0] != '\0') {
        vt_import_warning(im, &im->sheet.header, VT_FIELDS,
                          "the column '%.60s' is ignored", title);
    }
}

static void check_memos(struct vt_import *im, const char *title)
{
    for (size_t i = 0; i < im->row_count; i++) {
        const struct vt_import_row *row = &im->rows[i];
        const char *memo = vt_import_cell(im, row->record, VT_FIELD_MEMO);
        struct vt_phrase phrase;

        (void)vt_phrase_of(memo, &phrase);
        if (vt_phrase_is(stops, phrase.text) ||
            vt_phrase_begins("cancelled canceled void on-hold 作废",
                             phrase.text) ||
            vt_phrase_has("in-cents in-thousands in-millions", phrase.text) ||
            vt_phrase_has(orders, phrase.text)) {
            vt_import_problem(
                im, row->record, VT_FIELD_MEMO,
                "either '%.60s' means that the row is not paid as it stands, "
                "or it is the payment's memo; delete the row, or "
                "use --columns 'memo=%.60s'",
                memo, title);
        }
    }
}

static void check_title(struct vt_import *im, const struct vt_csv_record *title)
{
    for (size_t i = 0; i < title->count; i++) {
        struct vt_phrase phrase;

        (void)vt_phrase_of(title->cells[i], &phrase);
        if (is_other_account(im, title->cells[i], NULL)) {
            vt_import_problem(im, title, VT_FIELDS,
                              "this row above the header has an address, so it "
                              "is either a payment or names another sender; "
                              "move it below the header, or delete it");
            return;
        }
        if (vt_phrase_has(orders, phrase.text) ||
            vt_phrase_has("draft entwurf 草稿", phrase.text) ||
            vt_phrase_is(stops, phrase.text)) {
            vt_import_problem(im, title, VT_FIELDS,
                              "either '%.60s' means that the file is not paid, "
                              "or it is only a title; to pay, delete it",
                              title->cells[i]);
            return;
        }
    }
}

void vt_import_check_columns(struct vt_import *im)
{
    const struct vt_sheet *sheet = &im->sheet;

    for (int i = 0; i < (int)sheet->header.count; i++) {
        const enum vt_sheet_field field = vt_sheet_field_at(sheet, i);

        if (sheet->is_column_named[i]) {
            continue;
        }
        if (field == VT_FIELDS) {
            check_ignored(im, i);
        } else if (sheet->is_column_hidden[i]) {
            vt_import_problem(im, &sheet->header, field,
                              "the column is hidden, so it may be out of use; "
                              "show it, or name it with --columns");
        } else if (field == VT_FIELD_MEMO) {
            check_memos(im, sheet->header.cells[i]);
        }
    }
    for (size_t i = 0; i < sheet->title_count; i++) {
        check_title(im, &sheet->titles[i]);
    }
}
