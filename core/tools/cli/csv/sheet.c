/* SPDX-License-Identifier: Apache-2.0
 *
 * sheet.c - see sheet.h.
 */
#include "cli/csv/sheet.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/status.h"
#include "base/text.h"
#include "base/typed.h"
#include "cli/csv/words.h"

#include <ctype.h>
#include <inttypes.h>
#include <stdlib.h>
#include <strings.h>

#define NAME_SIZE VT_SHEET_NAME_SIZE
/* Each cell takes a pointer and an aligned copy. */
#define ARENA_MAX (16 * (size_t)VT_SHEET_BYTES_MAX)

/* Names are in lower case and without punctuation. A vague name, which may also
 * head a column of people's names or of comments, yields to a plain one. */
static const struct {
    const char *plain, *vague;
} names[VT_FIELD_ARG1] = {
    [VT_FIELD_TO] = {"to address toaddress recipientaddress walletaddress "
                     "地址 收款地址 钱包地址 接收地址",
                     "recipient payee account wallet 收款人 收款方 收款账户 "
                     "收款账号 账户 账号"},
    [VT_FIELD_CONTRACT] = {"contractaddress 合约地址", "contract 合约"},
    [VT_FIELD_FROM] = {"from sender 付款地址 发送地址", ""},
    [VT_FIELD_AMOUNT] = {"amount 金额 转账金额 付款金额",
                         "value quantity 数量"},
    [VT_FIELD_ASSET] = {"asset 资产 币种", "token currency symbol 代币"},
    [VT_FIELD_MEMO] = {"memo 附言", "note notes reference 备注 摘要"},
    [VT_FIELD_METHOD] = {"method 方法", "function 函数"},
    [VT_FIELD_GAS] = {"gas gaslimit 燃料上限", ""},
    [VT_FIELD_ARGS] = {"args arguments 参数", ""}};

/* Reduces "Amount (BVC)*" to "amount". Returns what stood in the brackets,
 * which is also kept in `name`. */
static const char *simplify(const char *cell, char name[NAME_SIZE])
{
    char *rest;
    const char *unit = "";
    size_t len = 0;

    if (!vt_text_fold(vt_view_str(cell), name, NAME_SIZE)) {
        name[0] = '\0';
    }
    rest = strpbrk(name, "([");
    if (rest != NULL) {
        *rest++ = '\0';
        rest[strcspn(rest, ")]")] = '\0';
        unit = rest + (strncasecmp(rest, "in ", 3) == 0 ? 3 : 0);
    }
    for (const char *p = name; *p != '\0'; p++) {
        if (strchr(" \n_-*:.#", *p) == NULL) {
            name[len++] = (char)tolower((uint8_t)*p);
        }
    }
    name[len] = '\0';
    return unit;
}

static enum vt_sheet_field field_named(const char *name, int is_vague)
{
    const size_t stem = strcspn(name, "0123456789");
    char word[NAME_SIZE];
    char *end = NULL;
    const unsigned long number = strtoul(name + stem, &end, 10);

    for (int field = 0; field < VT_FIELD_ARG1; field++) {
        if (vt_phrase_is(is_vague ? names[field].vague : names[field].plain,
                         name)) {
            return (enum vt_sheet_field)field;
        }
    }
    (void)snprintf(word, sizeof word, "%.*s", (int)stem, name);
    return !is_vague && vt_phrase_is("arg argument 参数", word) &&
                   *end == '\0' && number >= 1 && number <= VT_SHEET_ARGS_MAX
               ? (enum vt_sheet_field)(VT_FIELD_ARG1 + number - 1)
               : VT_FIELDS;
}

enum vt_sheet_field vt_sheet_field_at(const struct vt_sheet *sheet, int column)
{
    int field = 0;

    while (field < VT_FIELDS && sheet->column[field] != column) {
        field++;
    }
    return (enum vt_sheet_field)field;
}

vt_status vt_sheet_columns_parse(const char *text, struct vt_sheet_columns *out,
                                 struct vt_err *err)
{
    char entry[NAME_SIZE];
    vt_status status;

    out->count = 0;
    while ((status = vt_typed_name(&text, entry, sizeof entry, err)) == VT_OK) {
        const size_t len = strcspn(entry, "=");
        const struct vt_view title =
            vt_text_unquote(vt_view_str(entry + len + (entry[len] == '=')));
        char name[NAME_SIZE];
        enum vt_sheet_field field;

        entry[len] = '\0';
        (void)simplify(entry, name);
        field = field_named(name, 0);
        field = field != VT_FIELDS ? field : field_named(name, 1);
        if (title.len == 0 ||
            (field == VT_FIELDS && strcmp(name, "ignore") != 0)) {
            return vt_err_set(err, VT_E_INVALID,
                              "'%.60s' is not of the form FIELD=HEADER; write "
                              "'amount=Net pay,ignore=Status', for example",
                              entry);
        }
        if (out->count == VT_SHEET_NAMED_MAX) {
            return vt_err_set(err, VT_E_INVALID,
                              "at most %u columns can be named",
                              VT_SHEET_NAMED_MAX);
        }
        out->named[out->count].field = field;
        (void)snprintf(out->named[out->count++].title, NAME_SIZE, "%.*s",
                       (int)title.len, (const char *)title.ptr);
    }
    return status == VT_E_NOTFOUND ? VT_OK : status;
}

/* How well a cell of the header claims a field, from the best to the worst. */
enum claim { NAMED, PLAIN, VAGUE };

struct assignment {
    struct vt_sheet *sheet;
    enum claim best[VT_FIELDS];
    int clash, twin; /* two columns that claim one field equally well */
};

static void claim_field(struct assignment *a, enum vt_sheet_field field,
                        int column, enum claim claim)
{
    if (field != VT_FIELDS && a->sheet->column[field] < 0) {
        a->sheet->column[field] = column;
        a->best[field] = claim;
    } else if (field != VT_FIELDS && a->best[field] == claim) {
        a->clash = column;
        a->twin = a->sheet->column[field];
    }
}

/* Claims the columns with this title, as a whole or without their brackets.
 * Returns 0 if there is none. */
static int claim_named(struct assignment *a, const struct vt_csv_record *record,
                       enum vt_sheet_field field, const char *title,
                       int is_whole)
{
    struct vt_phrase phrase;
    const char *wanted = vt_phrase_of(title, &phrase);
    int is_found = 0;

    for (int i = 0; i < (int)record->count; i++) {
        const char *cell = record->cells[i];
        char start[NAME_SIZE];
        char name[NAME_SIZE];
        struct vt_phrase words;

        (void)simplify(title, start);
        (void)simplify(cell, name);
        if (!a->sheet->is_column_named[i] && cell[0] != '\0' &&
            (is_whole
                 ? strcmp(vt_phrase_of(cell, &words), wanted) == 0
                 : strpbrk(title, "([") == NULL && strcmp(name, start) == 0)) {
            a->sheet->is_column_named[i] = 1;
            claim_field(a, field, i, NAMED);
            is_found = 1;
        }
    }
    return is_found;
}

/* Assigns the columns as if the record were the header. Returns 0 if it cannot
 * be that. */
static int assign(struct assignment *a, const struct vt_csv_record *record)
{
    struct vt_sheet *sheet = a->sheet;
    const struct vt_sheet_columns *columns = sheet->columns;
    const int *column = sheet->column;

    memset(sheet->is_column_named, 0, sizeof sheet->is_column_named);
    for (int field = 0; field < VT_FIELDS; field++) {
        sheet->column[field] = -1;
    }
    for (size_t i = 0; columns != NULL && i < columns->count; i++) {
        const enum vt_sheet_field field = columns->named[i].field;

        if (!claim_named(a, record, field, columns->named[i].title, 1) &&
            !claim_named(a, record, field, columns->named[i].title, 0)) {
            return 0;
        }
    }
    for (uint32_t i = 0; i < 2 * record->count; i++) {
        const int is_vague = i >= record->count;
        const int at = (int)(i % record->count);
        char name[NAME_SIZE];

        (void)simplify(record->cells[at], name);
        if (!sheet->is_column_named[at]) {
            claim_field(a, field_named(name, is_vague), at,
                        is_vague ? VAGUE : PLAIN);
        }
    }
    return (column[VT_FIELD_TO] >= 0 || column[VT_FIELD_CONTRACT] >= 0) &&
           (column[VT_FIELD_AMOUNT] >= 0 || column[VT_FIELD_METHOD] >= 0);
}

static vt_status try_header(struct vt_sheet *sheet,
                            const struct vt_csv_record *record,
                            struct vt_err *err)
{
    struct assignment a = {.sheet = sheet, .clash = -1};
    char name[NAME_SIZE];

    if (!assign(&a, record)) {
        if (sheet->title_count == VT_SHEET_TITLES_MAX) {
            return VT_E_NOTFOUND;
        }
        sheet->titles[sheet->title_count++] = *record;
        return VT_OK;
    }
    sheet->header = *record;
    (void)snprintf(
        sheet->unit, sizeof sheet->unit, "%s",
        simplify(vt_csv_cell(record, sheet->column[VT_FIELD_AMOUNT]), name));
    return a.clash < 0
               ? VT_OK
               : vt_err_set(err, VT_E_INVALID,
                            "the columns '%.60s' and '%.60s' mean the same; "
                            "choose one with --columns, or rename the other",
                            record->cells[a.twin], record->cells[a.clash]);
}

static int repeats_header(const struct vt_sheet *sheet,
                          const struct vt_csv_record *record)
{
    uint32_t i = 0;

    while (i < record->count &&
           strcmp(record->cells[i], vt_csv_cell(&sheet->header, (int)i)) == 0) {
        i++;
    }
    return i == record->count && i == sheet->header.count;
}

vt_status vt_sheet_add(struct vt_sheet *sheet,
                       const struct vt_csv_record *record, struct vt_err *err)
{
    struct vt_csv_record *rows;

    if (sheet->header.count == 0) {
        return try_header(sheet, record, err);
    }
    if (repeats_header(sheet, record)) {
        sheet->restart = sheet->count;
        return VT_OK;
    }
    if (sheet->count == VT_SHEET_ROWS_MAX) {
        return vt_err_set(err, VT_E_INVALID,
                          "a file may have at most %u rows; split it",
                          VT_SHEET_ROWS_MAX);
    }
    rows =
        vt_grow(sheet->rows, sizeof *rows, sheet->count, &sheet->capacity, 64);
    if (rows == NULL) {
        return VT_E_NOMEM;
    }
    sheet->rows = rows;
    rows[sheet->count++] = *record;
    return VT_OK;
}

void vt_sheet_init(struct vt_sheet *sheet,
                   const struct vt_sheet_columns *columns)
{
    memset(sheet, 0, sizeof *sheet);
    sheet->columns = columns;
    vt_arena_init(&sheet->arena, ARENA_MAX);
}

vt_status vt_sheet_no_header(const struct vt_sheet *sheet, struct vt_err *err)
{
    return sheet->columns != NULL && sheet->columns->count > 0
               ? vt_err_set(err, VT_E_INVALID,
                            "1: no header was found that has a recipient, an "
                            "amount and every name of --columns; check their "
                            "spelling")
               : vt_err_set(err, VT_E_INVALID,
                            "1: no header was found; add a first row such as "
                            "`to,amount,asset,memo` or `contract,method,arg1`, "
                            "or name the columns, as in --columns "
                            "'to=Payee,amount=Net pay'");
}

struct search {
    struct vt_sheet *sheet;
    struct vt_err *err;
};

static vt_status on_record(void *ctx, const struct vt_csv_record *record)
{
    struct search *s = ctx;
    struct vt_err cause = VT_ERR_INIT;
    const vt_status status = vt_sheet_add(s->sheet, record, &cause);

    return status != VT_E_INVALID
               ? status
               : vt_err_set(s->err, status, "%" PRIu32 ": %s", record->line,
                            cause.text);
}

/* Takes Excel's first line "sep=;" off the text, and returns its character. */
static char declared_separator(struct vt_view *text)
{
    struct vt_view rest = *text;
    struct vt_view line;
    size_t quote;

    if (!vt_text_next_line(&rest, &line) || line.len < 5) {
        return '\0';
    }
    quote = line.ptr[0] == '"' && line.len > 5;
    if (strncasecmp((const char *)line.ptr + quote, "sep=", 4) != 0 ||
        line.ptr[quote + 4] >= 0x80) {
        return '\0';
    }
    *text = rest;
    return (char)line.ptr[quote + 4];
}

/* The separator is the one with which the file has a header. */
vt_status vt_sheet_read(struct vt_view text,
                        const struct vt_sheet_columns *columns,
                        struct vt_sheet *out, struct vt_err *err)
{
    const char declared[2] = {declared_separator(&text), '\0'};
    struct search search = {out, err};
    struct vt_csv_source source = {.text = text,
                                   .first_line = declared[0] != '\0' ? 2 : 1,
                                   .arena = &out->arena,
                                   .visit = on_record,
                                   .ctx = &search};
    int is_malformed = 1;

    vt_sheet_init(out, columns);
    out->lacks_line_end = text.len > 0 && text.ptr[text.len - 1] != '\n';
    for (const char *s = declared[0] != '\0' ? declared : ",;\t"; *s != '\0';
         s++) {
        vt_status status;

        out->title_count = 0;
        out->separator = source.separator = *s;
        status = vt_csv_read(&source, err);
        if (out->header.count > 0 || status == VT_E_NOMEM) {
            return status;
        }
        is_malformed &= status == VT_E_INVALID;
        vt_arena_fini(&out->arena);
    }
    out->title_count = 0;
    return is_malformed ? VT_E_INVALID : vt_sheet_no_header(out, err);
}

void vt_sheet_fini(struct vt_sheet *sheet)
{
    vt_free(sheet->rows);
    vt_arena_fini(&sheet->arena);
    memset(sheet, 0, sizeof *sheet);
}
