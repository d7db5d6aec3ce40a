/* SPDX-License-Identifier: Apache-2.0
 *
 * report.c - the totals of an import, and the result of each row.
 */
#include "base/bytes.h"
#include "cli/table.h"
#include "modules/bank/bank.h"
#include "modules/bank/cli/import/import.h"

struct vt_import_counts vt_import_count(const struct vt_import *im)
{
    struct vt_import_counts counts = {0};

    for (size_t i = 0; i < im->row_count; i++) {
        const struct vt_attempt *a =
            vt_import_journal_find(&im->journal, &im->rows[i].id);

        counts.unsent += a == NULL;
        counts.done += a != NULL && a->state == VT_ATTEMPT_DONE;
        counts.failed += a != NULL && a->state == VT_ATTEMPT_FAILED;
        counts.pending += a != NULL && a->state == VT_ATTEMPT_PENDING;
    }
    return counts;
}

void vt_import_address(const struct vt_import *im,
                       const struct vt_address *address, char out[91])
{
    const int is_subchain = vt_json_text_or(im->status, "parent", "")[0] != 0;

    (void)vt_address_format(is_subchain ? "vs" : "vt", address, out);
}

/* Symbols are unique only per issuer, so an issued asset goes by its id. */
static const char *asset_name(const struct vt_cli_asset *asset,
                              char id[2 * VT_HASH_LEN + 1])
{
    vt_hex_encode(asset->id.b, VT_HASH_LEN, id);
    return vt_asset_is_native(&asset->id) ? asset->symbol : id;
}

static void put_totals(const struct vt_import *im, struct vt_json_maker *m,
                       const char *key)
{
    vt_json_open_array(m, key);
    for (size_t i = 0; i < im->asset_count; i++) {
        const struct vt_import_asset *a = &im->assets[i];
        const uint32_t decimals = a->asset.decimals;
        const struct vt_amount none = {0, 0};

        if (a->rows == 0 && (a != im->gas || vt_amount_is_zero(im->fees_due))) {
            continue;
        }
        vt_json_open_object(m, NULL);
        vt_json_put_hash(m, "asset", &a->asset.id);
        vt_cli_put_symbol(m, &a->asset);
        vt_json_put_u64(m, "rows", a->rows);
        vt_json_put_amount(m, "total", a->total, decimals);
        vt_json_put_amount(m, "due", a->due, decimals);
        vt_json_put_amount(m, "fees", a == im->gas ? im->fees_due : none,
                           decimals);
        vt_json_put_amount(m, "balance", a->balance, decimals);
        vt_json_close(m);
    }
    vt_json_close(m);
}

void vt_import_print_plan(const struct vt_import *im)
{
    static const struct vt_column columns[] = {
        {"ASSET", "symbol", 0}, {"ROWS", "rows", 1}, {"TOTAL", "total", 1},
        {"TO SEND", "due", 1},  {"FEES", "fees", 1}, {"BALANCE", "balance", 1}};
    /* With --json, the plan is only printed for the question. */
    FILE *to = im->cli->json ? stderr : stdout;
    struct vt_json *made = NULL;
    struct vt_json_maker m;

    (void)fprintf(to, "batch '%s' from %s on chain %s\n", im->batch, im->sender,
                  vt_cli_chain(im->cli));
    if (strcmp(im->scale, "1") != 0) {
        (void)fprintf(to, "the file's amounts are multiplied by %s\n",
                      im->scale);
    }
    vt_json_begin(&m);
    put_totals(im, &m, "totals");
    if (vt_json_end(&m, &made) == VT_OK) {
        (void)vt_table_array(vt_json_at(made, "totals"), VT_COLUMNS(columns),
                             "", to);
    }
    vt_json_free(made);
    (void)fprintf(to, "rows: %zu in the file, %zu done before, %zu to send\n",
                  im->row_count, im->done_before,
                  im->row_count - im->done_before - im->failed_before);
    (void)fflush(to);
}

void vt_import_put_summary(const struct vt_import *im, struct vt_json_maker *m)
{
    const struct vt_import_counts counts = vt_import_count(im);

    vt_json_put_text(m, "batch", im->batch);
    vt_json_put_text(m, "sender", im->sender);
    vt_json_put_bool(m, "dry_run", vt_cli_flag(im->cli, "dry_run"));
    vt_json_put_u64(m, "rows", im->row_count);
    vt_json_put_u64(m, "done", counts.done);
    vt_json_put_u64(m, "done_before", im->done_before);
    vt_json_put_u64(m, "failed", counts.failed);
    vt_json_put_u64(m, "pending", counts.pending);
    vt_json_put_u64(m, "unsent", counts.unsent);
    put_totals(im, m, "totals");
}

static void write_row(const struct vt_import *im,
                      const struct vt_import_row *row, struct vt_csv_writer *w)
{
    static const char *const states[] = {"pending", "done", "failed"};
    const struct vt_attempt *a = vt_import_journal_find(&im->journal, &row->id);
    char text[96] = "";

    vt_csv_put_u64(w, row->record->line);
    vt_csv_put_word(w, a == NULL ? "unsent" : states[a->state]);
    vt_import_address(im, &row->to, text);
    vt_csv_put_word(w, text);
    vt_amount_format(row->amount, row->asset->asset.decimals, text);
    vt_csv_put_amount(w, text);
    vt_csv_put_word(w, asset_name(&row->asset->asset, text));
    vt_csv_put_text(w, vt_import_cell(im, row->record, VT_FIELD_MEMO));
    vt_csv_put_text(w, vt_import_cell(im, row->record, VT_FIELD_METHOD));
    text[0] = '\0';
    if (a != NULL) {
        vt_hex_encode(a->ran.b, VT_HASH_LEN, text);
    }
    vt_csv_put_word(w, text);
    if (a != NULL && a->state != VT_ATTEMPT_PENDING) {
        vt_csv_put_u64(w, a->height);
    } else {
        vt_csv_put_word(w, "");
    }
    vt_csv_put_amount(w, a == NULL ? "" : a->fee);
    vt_csv_put_text(w, a == NULL ? "" : a->text);
    vt_csv_end_record(w);
}

void vt_import_write_result(const struct vt_import *im, FILE *to)
{
    static const char *const titles[] = {
        "line",   "status",      "to",     "amount", "asset", "memo",
        "method", "transaction", "height", "fee",    "error", NULL};
    /* Spreadsheets that separate by semicolons have a decimal comma. */
    struct vt_csv_writer w = {
        .to = to,
        .has_decimal_comma =
            im->decimal_mark == ',' ||
            (im->decimal_mark == '\0' && im->sheet.separator == ';')};

    vt_csv_begin(&w, titles);
    for (size_t i = 0; i < im->row_count; i++) {
        write_row(im, &im->rows[i], &w);
    }
}
