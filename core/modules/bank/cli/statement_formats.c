/* SPDX-License-Identifier: Apache-2.0
 *
 * statement_formats.c - see statement_formats.h. All formats show the same
 * rows: the opening balance, the entries, the closing balance and any holds.
 */
#include "modules/bank/cli/statement_formats.h"

#include "base/utc.h"
#include "cli/csv/records.h"
#include "cli/table.h"
#include "ledger/posting.h"

#include <inttypes.h>

enum column {
    TIME,
    HEIGHT,
    REASON,
    COUNTERPARTY,
    REFERENCE,
    DEBIT,
    CREDIT,
    BALANCE,
    TRANSACTION,
    COLUMNS
};

struct row {
    const char *cells[COLUMNS];
    char time[VT_UTC_SIZE], height[24];
    char reference[2 * VT_POSTING_REFERENCE_MAX + 3];
};

static const struct vt_column columns[TRANSACTION] = {
    {"TIME (UTC)", "", 0},   {"HEIGHT", "", 1},    {"REASON", "", 0},
    {"COUNTERPARTY", "", 0}, {"REFERENCE", "", 0}, {"DEBIT", "", 1},
    {"CREDIT", "", 1},       {"BALANCE", "", 1}};

static const char *time_at(const struct vt_json *json, const char *path,
                           char out[VT_UTC_SIZE])
{
    if (vt_json_is_null(vt_json_at(json, path))) {
        return "";
    }
    vt_utc_format((int64_t)vt_json_u64_or(json, path, 0), ' ',
                  out)[VT_UTC_SECONDS_LEN] = '\0';
    return out;
}

static void read_entry(const struct vt_json *entry, struct row *row)
{
    const char *amount = vt_json_text_or(entry, "amount", "");
    const char *hex = vt_json_text_or(entry, "reference_hex", NULL);
    const int is_debit = amount[0] == '-';

    (void)snprintf(row->height, sizeof row->height, "%" PRIu64,
                   vt_json_u64_or(entry, "height", 0));
    (void)snprintf(row->reference, sizeof row->reference, "%s%s",
                   hex == NULL ? "" : "0x",
                   hex == NULL ? vt_json_text_or(entry, "reference", "") : hex);
    row->cells[TIME] = time_at(entry, "time_ms", row->time);
    row->cells[HEIGHT] = row->height;
    row->cells[REASON] = vt_json_text_or(entry, "reason", "");
    row->cells[COUNTERPARTY] = vt_json_text_or(entry, "counterparty", "");
    row->cells[REFERENCE] = row->reference;
    row->cells[is_debit ? DEBIT : CREDIT] = amount + is_debit;
    row->cells[BALANCE] = vt_json_text_or(entry, "balance", "");
    row->cells[TRANSACTION] = vt_json_text_or(entry, "tx", "");
}

/* A hold is neither a debit nor a credit, so the columns still add up. */
static int read_hold(const struct vt_json *statement, size_t index,
                     struct row *row)
{
    const struct vt_json *hold =
        vt_json_item(vt_json_at(statement, "holds"), index);
    const char *id = vt_json_text_or(hold, "id", "");

    (void)snprintf(row->height, sizeof row->height, "%" PRIu64,
                   vt_json_u64_or(statement, "held_at", 0));
    (void)snprintf(row->reference, sizeof row->reference, "%s%s%s",
                   vt_json_text_or(hold, "kind", ""), id[0] == '\0' ? "" : " ",
                   id);
    row->cells[HEIGHT] = row->height;
    row->cells[REASON] = "held";
    row->cells[REFERENCE] = row->reference;
    row->cells[BALANCE] = vt_json_text_or(hold, "amount", "");
    return hold != NULL;
}

/* Returns 0 after the last row. */
static int read_row(const struct vt_json *statement, size_t index,
                    struct row *row)
{
    const struct vt_json *entries = vt_json_at(statement, "entries");
    const int is_opening = index == 0;

    for (size_t i = 0; i < COLUMNS; i++) {
        row->cells[i] = "";
    }
    if (!is_opening && index <= vt_json_count(entries)) {
        read_entry(vt_json_item(entries, index - 1), row);
        return 1;
    }
    if (index > vt_json_count(entries) + 1) {
        return read_hold(statement, index - vt_json_count(entries) - 2, row);
    }
    row->cells[TIME] =
        time_at(statement, is_opening ? "from_ms" : "to_ms", row->time);
    row->cells[REASON] = is_opening ? "opening" : "closing";
    row->cells[BALANCE] = vt_json_text_or(statement, row->cells[REASON], "");
    row->cells[REFERENCE] =
        vt_json_text_or(statement, is_opening ? "notice" : "holds_notice", "");
    return 1;
}

static const struct vt_column heading[] = {{"account", "address", 0},
                                           {"chain", "chain", 0},
                                           {"symbol", "symbol", 0},
                                           {"asset", "asset", 0},
                                           {"read at height", "height", 0}};

vt_status vt_statement_print_text(const struct vt_json *statement)
{
    struct vt_table table;
    struct row row;
    vt_status status = vt_table_fields(statement, VT_COLUMNS(heading), stdout);

    (void)putchar('\n');
    vt_table_init(&table, VT_COLUMNS(columns));
    for (size_t i = 0; read_row(statement, i, &row); i++) {
        for (size_t k = 0; k < TRANSACTION; k++) {
            vt_table_cell(&table, row.cells[k]);
        }
    }
    status = status == VT_OK ? vt_table_print(&table, 1, stdout) : status;
    vt_table_fini(&table);
    return status;
}

void vt_statement_print_csv(const struct vt_json *statement,
                            int has_decimal_comma)
{
    static const char *const titles[] = {
        "time_utc", "height", "reason",  "counterparty", "reference",
        "debit",    "credit", "balance", "transaction",  "account",
        "asset",    "symbol", NULL};
    struct vt_csv_writer w = {.to = stdout,
                              .has_decimal_comma = has_decimal_comma};
    struct row row;

    vt_csv_begin(&w, titles);
    for (size_t i = 0; read_row(statement, i, &row); i++) {
        for (size_t k = 0; k < COLUMNS; k++) {
            if (k == REFERENCE) {
                vt_csv_put_text(&w, row.cells[k]);
            } else if (k < TRANSACTION && columns[k].right) {
                vt_csv_put_amount(&w, row.cells[k]);
            } else {
                vt_csv_put_word(&w, row.cells[k]);
            }
        }
        vt_csv_put_word(&w, vt_json_text_or(statement, "address", ""));
        vt_csv_put_word(&w, vt_json_text_or(statement, "asset", ""));
        vt_csv_put_text(&w, vt_json_label(statement, "symbol"));
        vt_csv_end_record(&w);
    }
}

static void put_element(const char *tag, int is_number, const char *text)
{
    (void)printf("<%s%s>", tag, is_number ? " class=\"number\"" : "");
    for (const char *c = text; *c != '\0'; c++) {
        if (*c == '<' || *c == '>' || *c == '&') {
            (void)printf("&#%d;", *c);
        } else {
            (void)putchar(*c);
        }
    }
    (void)printf("</%s>", tag);
}

void vt_statement_print_html(const struct vt_json *statement)
{
    char text[128];
    struct row row;

    (void)fputs(
        "<!doctype html>\n<html lang=\"en\">\n<meta charset=\"utf-8\">\n"
        "<title>Account statement</title>\n<style>\n"
        "@page { size: landscape; margin: 15mm }\n"
        "body { font: 10pt sans-serif; color: #000 }\n"
        "dl { display: grid; grid-template-columns: max-content auto; gap: 2pt "
        "12pt }\n"
        "dd { margin: 0 }\n"
        "table { border-collapse: collapse; width: 100% }\n"
        "th, td { padding: 3pt 6pt; border-bottom: 0.5pt solid #999; "
        "text-align: left; white-space: nowrap }\n"
        "td:nth-child(5) { white-space: normal; overflow-wrap: anywhere; "
        "unicode-bidi: isolate }\n"
        "tr { break-inside: avoid }\n"
        ".total { font-weight: bold }\n"
        ".number { text-align: right }\n"
        "</style>\n<h1>Account statement</h1>\n<dl>",
        stdout);
    for (size_t i = 0; i < sizeof heading / sizeof heading[0]; i++) {
        put_element("dt", 0, heading[i].title);
        put_element("dd", 0,
                    strcmp(heading[i].path, "symbol") == 0
                        ? vt_json_label(statement, "symbol")
                        : vt_json_shown(vt_json_at(statement, heading[i].path),
                                        text, sizeof text));
    }
    (void)fputs("</dl>\n<table>\n<thead><tr>", stdout);
    for (size_t k = 0; k < TRANSACTION; k++) {
        put_element("th", columns[k].right, columns[k].title);
    }
    (void)fputs("</tr></thead>\n<tbody>\n", stdout);
    for (size_t i = 0; read_row(statement, i, &row); i++) {
        const int is_total =
            i == 0 || i == vt_json_count(vt_json_at(statement, "entries")) + 1;

        (void)fputs(is_total ? "<tr class=\"total\">" : "<tr>", stdout);
        for (size_t k = 0; k < TRANSACTION; k++) {
            put_element("td", columns[k].right, row.cells[k]);
        }
        (void)fputs("</tr>\n", stdout);
    }
    (void)fputs("</tbody>\n</table>\n</html>\n", stdout);
}
