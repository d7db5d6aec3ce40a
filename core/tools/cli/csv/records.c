/* SPDX-License-Identifier: Apache-2.0
 *
 * records.c - see records.h.
 */
#include "cli/csv/records.h"

#include "base/bytes.h"
#include "base/status.h"
#include "base/text.h"

#include <csv.h>

#include <ctype.h>
#include <inttypes.h>
#include <strings.h>

#define LENIENT (CSV_REPALL_NL | CSV_STRICT_FINI)
#define STRICT (LENIENT | CSV_STRICT)
#define DIGITS "0123456789"
#define SPREADSHEET_DIGITS 15u /* the precision that spreadsheets keep */

/* ---- reading ------------------------------------------------------------- */

struct reader {
    const struct vt_csv_source *source;
    struct csv_parser parser;
    struct vt_csv_record record;
    const char *cells[VT_CSV_COLUMNS_MAX];
    uint32_t line;
    vt_status status;
    struct vt_err *err;
};

const char *vt_csv_cell(const struct vt_csv_record *record, int column)
{
    return column >= 0 && (uint32_t)column < record->count
               ? record->cells[column]
               : "";
}

const struct vt_csv_detail *vt_csv_detail(const struct vt_csv_record *record,
                                          int column)
{
    static const struct vt_csv_detail none;

    return record->details != NULL && column >= 0 &&
                   (uint32_t)column < record->count
               ? &record->details[column]
               : &none;
}

static void on_cell(void *bytes, size_t len, void *ctx)
{
    struct reader *r = ctx;
    const struct vt_view text = vt_text_trim(vt_view_of(len ? bytes : "", len));
    const uint32_t column = r->record.width++;
    char *copy;

    if (r->status != VT_OK || text.len == 0) {
        return;
    }
    if (column >= VT_CSV_COLUMNS_MAX || text.len > VT_CSV_CELL_MAX) {
        r->status =
            vt_err_set(r->err, VT_E_INVALID,
                       "%" PRIu32 ": a row may have at most %u "
                       "columns, and a cell at most %u bytes",
                       r->record.line, VT_CSV_COLUMNS_MAX, VT_CSV_CELL_MAX);
        return;
    }
    copy = vt_arena_alloc(r->source->arena, text.len + 1);
    if (copy == NULL) {
        r->status = VT_E_NOMEM;
        return;
    }
    while (r->record.count < column) {
        r->cells[r->record.count++] = "";
    }
    r->cells[r->record.count++] = memcpy(copy, text.ptr, text.len);
}

static void on_record(int terminator, void *ctx)
{
    struct reader *r = ctx;

    (void)terminator;
    if (r->status == VT_OK && r->record.count > 0) {
        r->record.cells = vt_arena_dup(r->source->arena, r->cells,
                                       r->record.count * sizeof *r->cells);
        r->status = r->record.cells == NULL
                        ? VT_E_NOMEM
                        : r->source->visit(r->source->ctx, &r->record);
    }
    r->record = (struct vt_csv_record){.line = r->line + 1};
}

static void fail_quote(struct reader *r)
{
    r->status = vt_err_set(r->err, VT_E_INVALID,
                           "%" PRIu32 ": cell %" PRIu32 " begins with a quote "
                           "but does not end with one; close the quote, and "
                           "double every quote inside the cell",
                           r->record.line, r->record.width + 1);
}

/* Strict parsing keeps a lost closing quote from swallowing the next rows. A
 * quote inside an unquoted cell is harmless, so that one byte is let through.
 */
static void feed(struct reader *r, const uint8_t *bytes, size_t len)
{
    size_t at = 0;

    while (at < len && r->status == VT_OK) {
        at +=
            csv_parse(&r->parser, bytes + at, len - at, on_cell, on_record, r);
        if (at == len || r->status != VT_OK) {
            break;
        }
        if (csv_error(&r->parser) != CSV_EPARSE) {
            r->status = VT_E_NOMEM;
        } else if (r->parser.quoted) {
            fail_quote(r);
        } else {
            (void)csv_set_opts(&r->parser, LENIENT);
            at += csv_parse(&r->parser, bytes + at, 1, on_cell, on_record, r);
            (void)csv_set_opts(&r->parser, STRICT);
        }
    }
}

vt_status vt_csv_read(const struct vt_csv_source *source, struct vt_err *err)
{
    struct reader r = {.source = source,
                       .record.line = source->first_line,
                       .line = source->first_line,
                       .err = err};
    struct vt_view rest = source->text;
    struct vt_view line;

    (void)csv_init(&r.parser, STRICT);
    csv_set_delim(&r.parser, (unsigned char)source->separator);
    csv_set_blk_size(&r.parser, VT_CSV_CELL_MAX);
    for (; r.status == VT_OK && vt_text_next_line(&rest, &line); r.line++) {
        feed(&r, line.ptr, line.len);
        feed(&r, (const uint8_t *)"\n", 1);
    }
    if (r.status == VT_OK && csv_fini(&r.parser, NULL, NULL, NULL) != 0) {
        fail_quote(&r);
    }
    csv_free(&r.parser);
    return r.status;
}

/* ---- writing ------------------------------------------------------------- */

static void begin_cell(struct vt_csv_writer *w)
{
    if (w->is_in_record) {
        (void)fputc(w->has_decimal_comma ? ';' : ',', w->to);
    }
    w->is_in_record = 1;
}

/* Full-width signs count, as East Asian spreadsheets accept them. */
static int begins_formula(const char *text)
{
    char first[8];
    size_t len = 0;

    for (;; text += len) {
        len = *text == '"' ? 1
                           : vt_text_space(vt_view_of(text, strnlen(text, 4)));
        if (len == 0) {
            break;
        }
    }
    len = (uint8_t)*text == 0xef ? strnlen(text, 3) : strnlen(text, 1);
    return vt_text_fold(vt_view_of(text, len), first, sizeof first) &&
           first[0] != '\0' && strchr("=+-@", first[0]) != NULL;
}

/* Only a word is sure to stay as it is, unless it is a truth value or the month
 * of a date. The scripts of the world begin at U+00C0, and the ranges of
 * punctuation, currency signs and full-width forms are excluded. */
static int stays_text(const char *text)
{
    static const char months[] = "janfebmaraprmayjunjulaugsepoctnovdec";
    const uint8_t lead = (uint8_t)text[0];

    for (const char *m = months; *m != '\0'; m += 3) {
        if (strncasecmp(text, m, 3) == 0 && strpbrk(text, DIGITS) != NULL) {
            return 0;
        }
    }
    return strcasecmp(text, "true") != 0 && strcasecmp(text, "false") != 0 &&
           !begins_formula(text) &&
           (isalpha(lead) || lead == '[' ||
            (lead >= 0xc3 && lead != 0xe2 && lead != 0xef));
}

void vt_csv_put_text(struct vt_csv_writer *w, const char *text)
{
    begin_cell(w);
    if (text[0] == '\0') {
        return;
    }
    (void)fputs(stays_text(text) ? "\"" : "\"'", w->to);
    for (const char *p = text; *p != '\0'; p++) {
        (void)fputc(*p, w->to);
        /* A spreadsheet that expects another separator ignores our quotes and
         * begins a cell after that separator or a line break. */
        if (*p == '"') {
            (void)fputc('"', w->to);
        } else if ((*p == (w->has_decimal_comma ? ',' : ';') ||
                    strchr("\t\r\n", *p) != NULL) &&
                   begins_formula(p + 1)) {
            (void)fputc('\'', w->to);
        }
    }
    (void)fputc('"', w->to);
}

void vt_csv_put_word(struct vt_csv_writer *w, const char *word)
{
    const char *p = word;

    while (isalnum((uint8_t)*p) ||
           (p > word && *p != '\0' && strchr("_-: ", *p) != NULL)) {
        p++;
    }
    if (*p != '\0') {
        vt_csv_put_text(w, word);
        return;
    }
    begin_cell(w);
    (void)fputs(word, w->to);
}

void vt_csv_put_amount(struct vt_csv_writer *w, const char *amount)
{
    const char *significant = amount + strspn(amount, "0.");

    if (amount[strspn(amount, DIGITS ".")] != '\0') {
        vt_csv_put_text(w, amount);
        return;
    }
    begin_cell(w);
    if (strlen(significant) - (strchr(significant, '.') != NULL) >
        SPREADSHEET_DIGITS) {
        (void)fputc('\'', w->to);
    }
    for (const char *p = amount; *p != '\0'; p++) {
        (void)fputc(*p == '.' && w->has_decimal_comma ? ',' : *p, w->to);
    }
}

void vt_csv_put_u64(struct vt_csv_writer *w, uint64_t number)
{
    char text[24];

    (void)snprintf(text, sizeof text, "%" PRIu64, number);
    vt_csv_put_amount(w, text);
}

void vt_csv_end_record(struct vt_csv_writer *w)
{
    (void)fputs("\r\n", w->to);
    w->is_in_record = 0;
}

void vt_csv_begin(struct vt_csv_writer *w, const char *const *titles)
{
    (void)fputs("\xef\xbb\xbf", w->to);
    for (; *titles != NULL; titles++) {
        vt_csv_put_word(w, *titles);
    }
    vt_csv_end_record(w);
}
