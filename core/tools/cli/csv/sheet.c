/* SPDX-License-Identifier: Apache-2.0
 *
 * sheet.c - see sheet.h.
 */
#include "cli/csv/sheet.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/status.h"
#include "base/text.h"

#include <ctype.h>
#include <inttypes.h>
#include <stdlib.h>
#include <strings.h>

#define NAME_SIZE 160u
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

static int is_listed(const char *list, const char *name)
{
    const size_t len = strlen(name);

    for (const char *p = list; len > 0 && (p = strstr(p, name)) != NULL; p++) {
        if ((p == list || p[-1] == ' ') && (p[len] == ' ' || p[len] == '\0')) {
            return 1;
        }
    }
    return 0;
}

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
        unit = rest;
    }
    for (const char *p = name; *p != '\0'; p++) {
        if (strchr(" \n_-*:.#", *p) == NULL) {
            name[len++] = (char)tolower((uint8_t)*p);
        }
    }
    name[len] = '\0';
    return unit;
}

int vt_sheet_is_totals_label(const char *cell)
{
    char name[NAME_SIZE];

    (void)simplify(cell, name);
    return is_listed("total totals subtotal grandtotal totalamount sum summe "
                     "gesamt 合计 总计 小计 总额 共计 合計 總計",
                     name);
}

static enum vt_sheet_field field_named(const char *name, int is_vague)
{
    const size_t stem = strcspn(name, "0123456789");
    char word[NAME_SIZE];
    char *end = NULL;
    const unsigned long number = strtoul(name + stem, &end, 10);

    for (int field = 0; field < VT_FIELD_ARG1; field++) {
        if (is_listed(is_vague ? names[field].vague : names[field].plain,
                      name)) {
            return (enum vt_sheet_field)field;
        }
    }
    (void)snprintf(word, sizeof word, "%.*s", (int)stem, name);
    return !is_vague && is_listed("arg argument 参数", word) && *end == '\0' &&
                   number >= 1 && number <= VT_SHEET_ARGS_MAX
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

/* Assigns the columns as if the record were the header. Returns a column whose
 * field another one claims equally well, or -1; *twin is that other one. */
static int assign(struct vt_sheet *sheet, const struct vt_csv_record *record,
                  int *twin)
{
    int was_vague[VT_FIELDS] = {0};
    int clash = -1;

    for (int field = 0; field < VT_FIELDS; field++) {
        sheet->column[field] = -1;
    }
    for (uint32_t i = 0; i < 2 * record->count; i++) {
        const int is_vague = i >= record->count;
        const int column = (int)(i % record->count);
        char name[NAME_SIZE];
        const char *unit = simplify(record->cells[column], name);
        const enum vt_sheet_field field = field_named(name, is_vague);

        if (field != VT_FIELDS && sheet->column[field] < 0) {
            sheet->column[field] = column;
            was_vague[field] = is_vague;
            if (field == VT_FIELD_AMOUNT) {
                (void)snprintf(sheet->unit, sizeof sheet->unit, "%s", unit);
            }
        } else if (field != VT_FIELDS && was_vague[field] == is_vague) {
            clash = column;
            *twin = sheet->column[field];
        }
    }
    return clash;
}

struct search {
    struct vt_sheet *sheet;
    struct vt_err *err;
};

static vt_status try_header(struct search *s,
                            const struct vt_csv_record *record)
{
    struct vt_sheet *sheet = s->sheet;
    const int *column = sheet->column;
    int twin = 0;
    int clash;

    sheet->unit[0] = '\0';
    clash = assign(sheet, record, &twin);
    if ((column[VT_FIELD_TO] < 0 && column[VT_FIELD_CONTRACT] < 0) ||
        (column[VT_FIELD_AMOUNT] < 0 && column[VT_FIELD_METHOD] < 0)) {
        if (sheet->title_count == VT_SHEET_TITLES_MAX) {
            return VT_E_NOTFOUND;
        }
        sheet->titles[sheet->title_count++] = *record;
        return VT_OK;
    }
    sheet->header = *record;
    return clash < 0 ? VT_OK
                     : vt_err_set(s->err, VT_E_INVALID,
                                  "%" PRIu32 ": the columns '%.60s' and "
                                  "'%.60s' mean the same; rename the one that "
                                  "should be ignored",
                                  record->line, record->cells[twin],
                                  record->cells[clash]);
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

static vt_status on_record(void *ctx, const struct vt_csv_record *record)
{
    struct search *s = ctx;
    struct vt_sheet *sheet = s->sheet;
    struct vt_csv_record *rows;

    if (sheet->header.count == 0) {
        return try_header(s, record);
    }
    if (repeats_header(sheet, record)) {
        return VT_OK;
    }
    if (sheet->count == VT_SHEET_ROWS_MAX) {
        return vt_err_set(s->err, VT_E_INVALID,
                          "%" PRIu32 ": a file may have at most %u rows; split "
                          "it",
                          record->line, VT_SHEET_ROWS_MAX);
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
vt_status vt_sheet_read(struct vt_view text, struct vt_sheet *out,
                        struct vt_err *err)
{
    const char declared[2] = {declared_separator(&text), '\0'};
    struct search search = {out, err};
    struct vt_csv_source source = {.text = text,
                                   .first_line = declared[0] != '\0' ? 2 : 1,
                                   .arena = &out->arena,
                                   .visit = on_record,
                                   .ctx = &search};
    int is_malformed = 1;

    memset(out, 0, sizeof *out);
    vt_arena_init(&out->arena, ARENA_MAX);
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
    return is_malformed
               ? VT_E_INVALID
               : vt_err_set(err, VT_E_INVALID,
                            "1: no header was found; add a first row that "
                            "names the columns, such as `to,amount,asset,memo` "
                            "or `contract,method,arg1`, separated by commas, "
                            "semicolons or tabs");
}

void vt_sheet_fini(struct vt_sheet *sheet)
{
    vt_free(sheet->rows);
    vt_arena_fini(&sheet->arena);
    memset(sheet, 0, sizeof *sheet);
}
