/* SPDX-License-Identifier: Apache-2.0
 *
 * check.c - turns the records of a sheet into rows that can be sent.
 */
#include "base/alloc.h"
#include "base/bytes.h"
#include "cli/csv/import.h"
#include "cli/csv/number.h"
#include "modules/bank/bank.h"

#include <inttypes.h>

/* Room for the envelope around a payload. */
#define PAYLOAD_MAX (VT_TX_MAX - VT_TX_PK_MAX - VT_TX_SIG_MAX - 128u)

struct checker {
    struct vt_import *im;
    struct vt_map *equal;   /* the last row with each payload */
    struct vt_map *similar; /* the last payment of each amount to an address */
    size_t section;         /* the first row below the last row of totals */
};

/* ---- the file as a whole ------------------------------------------------- */

/* Another amount such as 12.5 shows that 1.250 has decimals too. Nothing but
 * --decimal settles 1,250, because a wrong guess would pay a thousand times too
 * much. */
static char guess_mark(const struct vt_import *im)
{
    char guess = '\0';

    for (size_t i = 0; i < im->sheet.count; i++) {
        const char *cell =
            vt_import_cell(im, &im->sheet.rows[i], VT_FIELD_AMOUNT);

        if (strchr(cell, ',') != NULL || strstr(cell, "，") != NULL ||
            vt_csv_mark_of(cell) == ',') {
            return '\0';
        }
        if (vt_csv_mark_of(cell) == '.') {
            guess = '.';
        }
    }
    return guess;
}

static void check_layout(struct vt_import *im)
{
    const struct vt_sheet *sheet = &im->sheet;
    struct vt_address address;

    for (int i = 0; i < (int)sheet->header.count; i++) {
        if (vt_sheet_field_at(sheet, i) == VT_FIELDS &&
            sheet->header.cells[i][0] != '\0') {
            vt_import_warning(im, &sheet->header, VT_FIELDS,
                              "the column '%.60s' is ignored",
                              sheet->header.cells[i]);
        }
    }
    for (size_t i = 0; i < sheet->title_count; i++) {
        const struct vt_csv_record *title = &sheet->titles[i];

        if (vt_read_account(vt_import_cell(im, title, VT_FIELD_TO), &address,
                            NULL) == VT_OK) {
            vt_import_warning(im, title, VT_FIELDS,
                              "this row is above the header and is not sent");
        }
    }
}

static const char *asset_name(const struct vt_import *im,
                              const struct vt_csv_record *record)
{
    const char *cell = vt_import_cell(im, record, VT_FIELD_ASSET);

    return cell[0] != '\0'                  ? cell
           : vt_cli_given(im->cli, "asset") ? vt_cli_text(im->cli, "asset")
                                            : im->sheet.unit;
}

static enum vt_sheet_field recipient_field(const struct vt_import *im,
                                           const struct vt_csv_record *record)
{
    const int is_call = vt_import_cell(im, record, VT_FIELD_METHOD)[0] != '\0';

    return im->sheet.column[VT_FIELD_TO] < 0 ||
                   (is_call &&
                    vt_import_cell(im, record, VT_FIELD_CONTRACT)[0] != '\0')
               ? VT_FIELD_CONTRACT
               : VT_FIELD_TO;
}

/* ---- rows of totals ------------------------------------------------------ */

/* Compares the record's amount with the sum of at least `least` rows from
 * number `first` on. Returns 1 if they are equal, 0 if they differ, or -1 if
 * there is nothing to compare. */
static int is_sum(const struct vt_import *im,
                  const struct vt_csv_record *record, size_t first,
                  size_t least)
{
    struct vt_amount sum = {0, 0};
    struct vt_amount stated;

    if (im->row_count < first + least) {
        return -1;
    }
    for (size_t i = first; i < im->row_count; i++) {
        if (im->rows[i].asset != im->rows[first].asset ||
            !vt_amount_add(sum, im->rows[i].amount, &sum)) {
            return -1;
        }
    }
    return vt_csv_amount(
               vt_import_cell(im, record, VT_FIELD_AMOUNT), im->decimal_mark,
               im->rows[first].asset->asset.decimals, &stated, NULL) != VT_OK
               ? -1
               : vt_amount_cmp(sum, stated) == 0;
}

/* Returns the column of a label such as "Total", or -1. *is_bare tells whether
 * the record has nothing but an amount and an asset. */
static int find_label(const struct vt_import *im,
                      const struct vt_csv_record *record, int *is_bare)
{
    const int *column = im->sheet.column;
    int label = -1;

    *is_bare = 1;
    for (int i = 0; i < (int)record->count; i++) {
        if (i != column[VT_FIELD_AMOUNT] && i != column[VT_FIELD_ASSET] &&
            record->cells[i][0] != '\0') {
            *is_bare = 0;
        }
        if ((label < 0 || label == column[VT_FIELD_MEMO]) &&
            vt_sheet_is_totals_label(record->cells[i])) {
            label = i;
        }
    }
    return label;
}

/* Returns 1 if the record is a row of totals, or may be one. */
static int skip_totals(struct checker *c, const struct vt_csv_record *record)
{
    struct vt_import *im = c->im;
    const char *to = vt_import_cell(im, record, recipient_field(im, record));
    const int has_recipient = to[0] != '\0' && !vt_sheet_is_totals_label(to);
    int is_bare = 0;
    const int label = find_label(im, record, &is_bare);
    const int is_in_memo = label == im->sheet.column[VT_FIELD_MEMO];
    const size_t least = label < 0 || has_recipient ? 2 : 1;
    int matches;

    if (vt_import_cell(im, record, VT_FIELD_METHOD)[0] != '\0' ||
        (label < 0 && !is_bare)) {
        return 0;
    }
    matches = is_sum(im, record, c->section, least);
    if (matches != 1 && c->section > 0 && is_sum(im, record, 0, least) == 1) {
        matches = 1;
    }
    if (matches != 1 && (label < 0 || (has_recipient && is_in_memo))) {
        return 0;
    }
    c->section = im->row_count;
    if (has_recipient) {
        vt_import_problem(im, record, VT_FIELDS,
                          "this looks like a row of totals but has a "
                          "recipient; remove the recipient, or to pay it, the "
                          "word '%.20s'",
                          record->cells[label]);
    } else {
        vt_import_warning(im, record, VT_FIELDS,
                          "this row of totals is not sent%s",
                          matches == 0 && im->problems.count == 0
                              ? ", and it is not the sum of the rows above it"
                              : "");
    }
    return 1;
}

/* ---- one row ------------------------------------------------------------- */

/* An unquoted "12,50" in a comma-separated file shifts the cells after it. */
static int check_width(struct vt_import *im, const struct vt_csv_record *record)
{
    const struct vt_sheet *sheet = &im->sheet;
    const int amount = sheet->column[VT_FIELD_AMOUNT];
    const char *next = amount < 0 ? "" : vt_csv_cell(record, amount + 1);
    const int may_be_split = sheet->separator == ',' && next[0] >= '0' &&
                             next[0] <= '9' &&
                             next[strspn(next, "0123456789.")] == '\0';

    if (record->count <= sheet->header.count &&
        !(may_be_split && record->width > sheet->header.width)) {
        return 1;
    }
    vt_import_problem(im, record, VT_FIELDS,
                      "the row has more cells than the header; put quotes "
                      "around a cell that contains the separator, or give "
                      "every column a name");
    return 0;
}

static int check_parties(struct vt_import *im, struct vt_import_row *row)
{
    const struct vt_csv_record *record = row->record;
    const enum vt_sheet_field field = recipient_field(im, record);
    const char *to = vt_import_cell(im, record, field);
    const char *from = vt_import_cell(im, record, VT_FIELD_FROM);
    struct vt_err err = VT_ERR_INIT;
    struct vt_address sender;

    if (from[0] != '\0' && (vt_read_account(from, &sender, NULL) != VT_OK ||
                            !vt_address_eq(&sender, &im->key.file->address))) {
        vt_import_problem(im, record, VT_FIELD_FROM,
                          "'%.60s' is not the address of --key; import each "
                          "sender's rows with that sender's key",
                          from);
    }
    if (field == VT_FIELD_CONTRACT &&
        vt_import_cell(im, record, VT_FIELD_TO)[0] != '\0') {
        vt_import_problem(im, record, VT_FIELD_TO,
                          "a call goes to its contract; leave this cell empty");
    }
    if (to[0] == '\0') {
        vt_import_problem(im, record, field,
                          "the address is missing; enter it or delete the row");
        return 0;
    }
    if (vt_read_account(to, &row->to, &err) != VT_OK) {
        vt_import_problem(im, record, field, "%s; copy the address again",
                          err.text);
        return 0;
    }
    return 1;
}

static void check_amount(struct vt_import *im, struct vt_import_row *row)
{
    const struct vt_cli_asset *asset = &row->asset->asset;
    const char *cell = vt_import_cell(im, row->record, VT_FIELD_AMOUNT);
    struct vt_err err = VT_ERR_INIT;

    if (cell[0] != '\0' &&
        vt_csv_amount(cell, im->decimal_mark, asset->decimals, &row->amount,
                      &err) != VT_OK) {
        vt_import_problem(im, row->record, VT_FIELD_AMOUNT, "%s", err.text);
    } else if (row->kind == VT_TX_TRANSFER && vt_amount_is_zero(row->amount)) {
        vt_import_problem(im, row->record, VT_FIELD_AMOUNT,
                          "a payment needs an amount above zero; enter it or "
                          "delete the row");
    }
}

static void check_payment(struct vt_import *im, const struct vt_import_row *row,
                          struct vt_buf *payload)
{
    const char *memo = vt_import_cell(im, row->record, VT_FIELD_MEMO);
    struct vt_tx_transfer transfer = {
        .to = row->to, .amount = row->amount, .memo = vt_view_str(memo)};

    for (int field = VT_FIELD_GAS; field < VT_FIELDS; field++) {
        if (vt_import_cell(im, row->record, (enum vt_sheet_field)field)[0] !=
            '\0') {
            vt_import_problem(im, row->record, (enum vt_sheet_field)field,
                              "only a contract call has this; enter the method "
                              "or empty the cell");
            break;
        }
    }
    if (transfer.memo.len > VT_MEMO_MAX) {
        vt_import_problem(im, row->record, VT_FIELD_MEMO,
                          "the memo has %zu bytes in UTF-8; shorten it to %u",
                          transfer.memo.len, VT_MEMO_MAX);
    } else if (row->asset != NULL) {
        transfer.asset = row->asset->asset.id;
        (void)vt_tx_transfer_encode(&transfer, payload);
    }
}

/* Gives the row its id, and warns if it repeats another. */
static int identify(struct checker *c, struct vt_import_row *row)
{
    const struct vt_view parts[] = {
        vt_view_of(&row->to, sizeof row->to),
        vt_view_of(&row->asset->asset.id, VT_HASH_LEN),
        vt_view_of(&row->amount, sizeof row->amount)};
    struct vt_hash key;
    void *twin = NULL;
    void *alike = NULL;

    vt_import_row_id(row->kind, row->payload, 0, &key);
    if (vt_map_put(c->equal, key.b, row, &twin) != VT_OK) {
        return vt_cli_no_memory(c->im->cli);
    }
    vt_hash_tagged("similar payment", parts, 3, &key);
    if (row->kind == VT_TX_TRANSFER &&
        vt_map_put(c->similar, key.b, row, &alike) != VT_OK) {
        return vt_cli_no_memory(c->im->cli);
    }
    if (twin != NULL || alike != NULL) {
        const struct vt_import_row *other = twin != NULL ? twin : alike;

        row->copy = twin != NULL ? other->copy + 1 : 0;
        vt_import_warning(c->im, row->record, VT_FIELDS,
                          "this row repeats line %" PRIu32 "%s; both are sent",
                          other->record->line,
                          twin != NULL ? "" : " with another memo");
    }
    vt_import_row_id(row->kind, row->payload, row->copy, &row->id);
    return 0;
}

static int keep_row(struct checker *c, struct vt_import_row *row,
                    const struct vt_buf *payload)
{
    struct vt_import *im = c->im;

    if (payload->failed == VT_E_LIMIT) {
        vt_import_problem(im, row->record, VT_FIELDS,
                          "the arguments do not fit into a transaction of %u "
                          "bytes; shorten them",
                          VT_TX_MAX);
        return 0;
    }
    row->payload = vt_view_of(
        vt_arena_dup(&im->arena, payload->data, payload->len), payload->len);
    if (payload->failed != VT_OK || row->payload.ptr == NULL) {
        return vt_cli_no_memory(im->cli);
    }
    im->row_count++;
    return identify(c, row);
}

static int check_row(struct checker *c, const struct vt_csv_record *record)
{
    struct vt_import *im = c->im;
    struct vt_import_row *row = &im->rows[im->row_count];
    const size_t problems = im->problems.count;
    const int is_call = vt_import_cell(im, record, VT_FIELD_METHOD)[0] != '\0';
    struct vt_buf payload = VT_BUF_INIT(PAYLOAD_MAX);
    int has_recipient;
    int code;

    *row = (struct vt_import_row){
        .record = record, .kind = is_call ? VT_TX_INVOKE : VT_TX_TRANSFER};
    has_recipient = check_parties(im, row);
    code = vt_import_asset(im, record, asset_name(im, record), &row->asset);
    if (code == 0 && row->asset != NULL) {
        check_amount(im, row);
    }
    if (code == 0 && !is_call) {
        check_payment(im, row, &payload);
    } else if (code == 0 && has_recipient) {
        code = vt_import_check_call(im, row, &payload);
    }
    if (code == 0 && row->asset != NULL && im->problems.count == problems) {
        code = keep_row(c, row, &payload);
    }
    vt_buf_fini(&payload);
    return code;
}

int vt_import_check(struct vt_import *im)
{
    static const uint8_t seed[16]; /* The keys are hashes already. */
    struct checker c = {
        .im = im,
        .equal = vt_map_new(VT_HASH_LEN, VT_SHEET_ROWS_MAX, seed),
        .similar = vt_map_new(VT_HASH_LEN, VT_SHEET_ROWS_MAX, seed)};
    int code = 0;

    im->rows = vt_alloc_array(im->sheet.count, sizeof *im->rows);
    if (im->rows == NULL || c.equal == NULL || c.similar == NULL) {
        code = vt_cli_no_memory(im->cli);
    }
    if (im->decimal_mark == '\0') {
        im->decimal_mark = guess_mark(im);
    }
    check_layout(im);
    for (size_t i = 0; i < im->sheet.count && code == 0; i++) {
        const struct vt_csv_record *record = &im->sheet.rows[i];

        if (check_width(im, record) && !skip_totals(&c, record)) {
            code = check_row(&c, record);
        }
    }
    if (code == 0 && im->row_count == 0 && im->problems.count == 0) {
        vt_import_problem(im, NULL, VT_FIELDS, "there is no row to send");
    }
    vt_map_free(c.equal);
    vt_map_free(c.similar);
    return code;
}
