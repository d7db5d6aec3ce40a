/* SPDX-License-Identifier: Apache-2.0
 *
 * check.c - turns the records of a sheet into rows that can be sent.
 */
#include "base/alloc.h"
#include "base/bytes.h"
#include "cli/csv/number.h"
#include "cli/tx_warnings.h"
#include "ledger/ending.h"
#include "modules/bank/bank.h"
#include "modules/bank/cli/import/import.h"

#include <inttypes.h>

#define DIGITS "0123456789"
/* Room for the envelope around a payload. */
#define PAYLOAD_MAX (VT_TX_MAX - VT_TX_PK_MAX - VT_TX_SIG_MAX - 128u)

struct checker {
    struct vt_import *im;
    struct vt_map *equal;   /* the last row with each payload */
    struct vt_map *similar; /* the last payment of each amount to an address */
    uint8_t is_good_scheme[UINT8_MAX + 1];
    int has_short_rows; /* so rows may leave out their empty last cells */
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

        if (vt_csv_detail(&im->sheet.rows[i], im->sheet.column[VT_FIELD_AMOUNT])
                ->is_number) {
            continue;
        }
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

static int is_same_record(const struct vt_csv_record *a,
                          const struct vt_csv_record *b)
{
    uint32_t i = 0;

    while (i < a->count && strcmp(a->cells[i], vt_csv_cell(b, (int)i)) == 0) {
        i++;
    }
    return i == a->count && i == b->count;
}

/* Finds the traces of a table that was pasted twice, or of a broken download.
 */
static void check_layout(struct checker *c)
{
    struct vt_import *im = c->im;
    const struct vt_sheet *sheet = &im->sheet;
    const struct vt_csv_record *last;

    if (sheet->count == 0) {
        return;
    }
    last = &sheet->rows[sheet->count - 1];
    for (size_t i = 0; i + 1 < sheet->count; i++) {
        c->has_short_rows |= sheet->rows[i].width < sheet->header.count;
    }
    if (sheet->restart > 0 && sheet->restart < sheet->count &&
        is_same_record(&sheet->rows[0], &sheet->rows[sheet->restart])) {
        vt_import_problem(im, &sheet->rows[sheet->restart], VT_FIELDS,
                          "the table begins again here, so it is either a copy "
                          "or due twice; delete the copy, or to pay both, the "
                          "repeated header");
    }
    if (sheet->lacks_line_end && sheet->count > 1 && !c->has_short_rows &&
        last->width < sheet->header.count) {
        vt_import_problem(
            im, last, VT_FIELDS,
            "the file may be cut off, because it ends inside this "
            "row; if the row is complete, end it with a line break");
    }
    c->has_short_rows |= last->width < sheet->header.count;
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

/* ---- one row ------------------------------------------------------------- */

/* Could "1,250" or "12,50" have been split into the amount and a memo? A
 * number in the next cell is suspicious only with a further sign. */
static int is_split(const struct checker *c, const struct vt_csv_record *record)
{
    const struct vt_sheet *sheet = &c->im->sheet;
    const int amount = sheet->column[VT_FIELD_AMOUNT];
    const enum vt_sheet_field field = vt_sheet_field_at(sheet, amount + 1);
    const char *cell = vt_csv_cell(record, amount);
    const char *next = vt_csv_cell(record, amount + 1);
    const size_t digits = strspn(next, DIGITS);
    const int is_group = digits == 3 && strlen(cell) <= 3;

    return (field == VT_FIELD_MEMO || field == VT_FIELDS) &&
           !sheet->is_column_named[amount + 1] && cell[0] != '\0' &&
           cell[strspn(cell, DIGITS)] == '\0' && (is_group || digits <= 2) &&
           (c->has_short_rows || strcmp(next, "000") == 0 ||
            strcmp(next, "00") == 0 ||
            (is_group && field == VT_FIELD_MEMO &&
             (next[digits] == '.' || sheet->count == 1)));
}

/* An unquoted "12,50" in a comma-separated file shifts the cells after it. */
static int check_width(const struct checker *c,
                       const struct vt_csv_record *record)
{
    struct vt_import *im = c->im;
    const struct vt_sheet *sheet = &im->sheet;
    const int amount = sheet->column[VT_FIELD_AMOUNT];
    const char *cell = vt_csv_cell(record, amount);
    const char *next = amount < 0 ? "" : vt_csv_cell(record, amount + 1);
    const int may_be_split = sheet->separator == ',' && next[0] >= '0' &&
                             next[0] <= '9' &&
                             next[strspn(next, DIGITS ".")] == '\0';

    if (record->count > sheet->header.count ||
        (may_be_split && record->width > sheet->header.width)) {
        vt_import_problem(im, record, VT_FIELDS,
                          "the row has more cells than the header; %sgive "
                          "every column a name",
                          sheet->separator == '\0'
                              ? ""
                              : "put quotes around a cell that contains the "
                                "separator, or ");
        return 0;
    }
    if (may_be_split && is_split(c, record)) {
        vt_import_problem(
            im, record, VT_FIELD_AMOUNT,
            "the amount is either %.20s,%.20s without its quotes, "
            "or %.20s; add the quotes, or name the next column "
            "with --columns",
            cell, next, cell);
        return 0;
    }
    return 1;
}

/* Returns 0 if only a part of a cell that is sent is struck out. */
static int check_corrections(struct vt_import *im,
                             const struct vt_csv_record *record)
{
    const size_t problems = im->problems.count;

    if (record->is_hidden &&
        strcmp(vt_cli_text(im->cli, "hidden_rows"), "skip") == 0) {
        return 1;
    }
    for (int i = 0; i < (int)record->count; i++) {
        const char *rest = vt_csv_detail(record, i)->rest;
        const enum vt_sheet_field field = vt_sheet_field_at(&im->sheet, i);

        if (rest != NULL && field != VT_FIELDS) {
            vt_import_problem(im, record, field,
                              "a part of the cell is struck out, so it is "
                              "either '%.100s' or '%.100s'; delete that part, "
                              "or remove the line through it",
                              record->cells[i], rest);
        }
    }
    return im->problems.count == problems;
}

/* Returns 0 for a workbook's row that is left out. */
static int check_visibility(struct vt_import *im,
                            const struct vt_csv_record *record)
{
    const char *choice = vt_cli_text(im->cli, "hidden_rows");
    const char *state = record->is_hidden ? "hidden" : "struck out";

    if ((!record->is_hidden && !record->is_struck_out) ||
        strcmp(choice, "pay") == 0) {
        return 1;
    }
    if (strcmp(choice, "skip") == 0) {
        vt_import_warning(im, record, VT_FIELDS,
                          "this row is %s and is not sent", state);
    } else {
        vt_import_problem(im, record, VT_FIELDS,
                          "this row is %s; it is paid with --hidden-rows pay, "
                          "and left out with --hidden-rows skip",
                          state);
    }
    return 0;
}

/* A workbook's cell may hold something else than it shows. Returns 0 if a cell
 * that would be sent has no usable value. */
static int check_cells(struct vt_import *im, const struct vt_csv_record *record)
{
    int is_usable = 1;

    for (int i = 0; record->details != NULL && i < (int)record->count; i++) {
        const struct vt_csv_detail *detail = &record->details[i];
        const enum vt_sheet_field field = vt_sheet_field_at(&im->sheet, i);

        if (field == VT_FIELDS ||
            (field == VT_FIELD_MEMO && !detail->is_unknown)) {
            continue;
        }
        if (detail->doubt != NULL) {
            vt_import_problem(im, record, field, "'%.60s' %s", record->cells[i],
                              detail->doubt);
            is_usable = 0;
        } else if (detail->shown != NULL &&
                   !vt_cli_flag(im->cli, "stored_values")) {
            vt_import_problem(
                im, record, field,
                "the cell holds %s, but its format shows %s; "
                "enter or ROUND the number that is meant, or send "
                "what it holds with --stored-values",
                record->cells[i], detail->shown);
        }
    }
    return is_usable;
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
                            !vt_address_eq(&sender, &im->key.account))) {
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

/* A retired contract only gets a warning: it may have been running when an
 * earlier run of this import paid it, and that run must be able to go on. */
static void check_recipient(struct checker *c, const struct vt_import_row *row)
{
    struct vt_import *im = c->im;
    const uint8_t scheme = row->to.b[0];
    const char *doubt = vt_cli_prefix_text(
        im->status, vt_import_cell(im, row->record, VT_FIELD_TO));
    enum vt_cli_recipient verdict;

    if (doubt != NULL) {
        vt_import_warning(im, row->record, VT_FIELD_TO, "%s", doubt);
    }
    if (scheme == im->key.file->address.b[0] || c->is_good_scheme[scheme]) {
        return;
    }
    verdict = vt_cli_judge_recipient(im->cli, vt_cli_chain(im->cli), &row->to);
    if (verdict == VT_RECIPIENT_GOOD) {
        c->is_good_scheme[scheme] = scheme != 0;
    } else if (verdict == VT_RECIPIENT_KEYLESS) {
        vt_import_problem(im, row->record, VT_FIELD_TO,
                          "%s; copy the address again",
                          vt_cli_recipient_text(verdict));
    } else {
        vt_import_warning(im, row->record, VT_FIELD_TO, "%s",
                          vt_cli_recipient_text(verdict));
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

        row->twin = twin;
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
    code = vt_import_check_funds(im, row);
    if (code == 0 && !is_call) {
        if (has_recipient) {
            check_recipient(c, row);
        }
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
    im->totals = vt_alloc_array(im->sheet.count, sizeof *im->totals);
    if (im->rows == NULL || im->totals == NULL || c.equal == NULL ||
        c.similar == NULL) {
        code = vt_cli_no_memory(im->cli);
    }
    if (im->decimal_mark == '\0') {
        im->decimal_mark = guess_mark(im);
    }
    check_layout(&c);
    (void)check_corrections(im, &im->sheet.header);
    for (size_t i = 0; i < im->sheet.count && code == 0; i++) {
        const struct vt_csv_record *record = &im->sheet.rows[i];

        if (check_corrections(im, record) && check_visibility(im, record) &&
            check_width(&c, record) &&
            !vt_import_take_total(
                im, record, im->sheet.column[recipient_field(im, record)]) &&
            check_cells(im, record)) {
            code = check_row(&c, record);
        }
    }
    /* A row with a problem would be missing from the sums. */
    if (code == 0 && im->problems.count == 0) {
        vt_import_check_totals(im);
    }
    if (code == 0) {
        vt_import_check_columns(im);
    }
    if (code == 0 && im->row_count == 0 && im->problems.count == 0) {
        vt_import_problem(im, NULL, VT_FIELDS, "there is no row to send");
    }
    vt_map_free(c.equal);
    vt_map_free(c.similar);
    return code;
}
