/* SPDX-License-Identifier: Apache-2.0
 *
 * worksheet.c - see worksheet.h.
 */
#include "cli/csv/worksheet.h"

#include "base/bytes.h"
#include "base/text.h"

#include <inttypes.h>
#include <stdlib.h>

#define ROW_LAST 1048576u

struct reader {
    const struct vt_workbook_tables *tables;
    struct vt_sheet *sheet;
    struct vt_err *err;
    uint32_t *fault_line;
    size_t text_bytes; /* of all cells; a shared string counts each time */

    struct vt_csv_record record;
    const char *cells[VT_CSV_COLUMNS_MAX];
    struct vt_csv_detail details[VT_CSV_COLUMNS_MAX];
    uint32_t next_column;

    /* The cell that is being read. */
    char type[16];
    const struct vt_cell_style *style;
    int is_formula;
    struct vt_string_reader value;
};

int vt_worksheet_is_string(const char *name, const char *parent)
{
    return strcmp(name, "t") == 0 && strcmp(parent, "rPh") != 0;
}

/* Only control characters and the underscore are ever escaped. */
static int escaped_byte(const char *p)
{
    return strncmp(p, "_x00", 4) == 0 && p[4] >= '0' && p[4] <= '7' &&
                   strspn(p + 5, "0123456789abcdefABCDEF") == 1 && p[6] == '_'
               ? (int)strtol(p + 4, NULL, 16)
               : 0;
}

static const char *copy_string(struct vt_buf *raw, struct vt_arena *arena)
{
    const char *p = vt_buf_text(raw);
    char *copy = vt_arena_alloc(arena, raw->len + 1);
    struct vt_view trimmed;
    size_t len = 0;

    if (copy == NULL) {
        return NULL;
    }
    for (int last = 0; *p != '\0';) {
        const int escaped = escaped_byte(p);
        const int c = escaped != 0 ? escaped : *p;

        if (c != '\n' || last != '\r') {
            copy[len++] = (char)(c == '\r' ? '\n' : c);
        }
        last = c;
        p += escaped != 0 ? strlen("_x000D_") : 1;
    }
    trimmed = vt_text_trim(vt_view_of(copy, len));
    if (trimmed.len == 0) {
        return "";
    }
    copy += (const char *)trimmed.ptr - copy;
    copy[trimmed.len] = '\0';
    return copy;
}

void vt_string_reader_init(struct vt_string_reader *s)
{
    vt_buf_init(&s->text, VT_CSV_CELL_MAX + 1);
    vt_buf_init(&s->rest[0], VT_CSV_CELL_MAX + 1);
    vt_buf_init(&s->rest[1], VT_CSV_CELL_MAX + 1);
    s->run = VT_RUN_OF_CELL;
}

void vt_string_reader_clear(struct vt_string_reader *s)
{
    vt_buf_clear(&s->text);
    vt_buf_clear(&s->rest[0]);
    vt_buf_clear(&s->rest[1]);
    s->run = VT_RUN_OF_CELL;
}

void vt_string_reader_fini(struct vt_string_reader *s)
{
    vt_buf_fini(&s->text);
    vt_buf_fini(&s->rest[0]);
    vt_buf_fini(&s->rest[1]);
}

void vt_string_reader_start(struct vt_string_reader *s, const char *name,
                            const char *parent, const char **attributes)
{
    if (strcmp(name, "r") == 0) {
        s->run = VT_RUN_OF_CELL;
    } else if (strcmp(name, "rPr") == 0) {
        s->run = VT_RUN_PLAIN;
    } else if (strcmp(name, "strike") == 0 && strcmp(parent, "rPr") == 0 &&
               (vt_xml_attribute(attributes, "val")[0] == '\0' ||
                vt_xml_is_set(attributes, "val"))) {
        s->run = VT_RUN_STRUCK_OUT;
    }
}

vt_status vt_string_reader_add(struct vt_string_reader *s, struct vt_view piece)
{
    vt_status status = vt_buf_put(&s->text, piece.ptr, piece.len);

    if (status == VT_OK && s->run != VT_RUN_STRUCK_OUT) {
        status = vt_buf_put(&s->rest[0], piece.ptr, piece.len);
    }
    if (status == VT_OK && s->run == VT_RUN_PLAIN) {
        status = vt_buf_put(&s->rest[1], piece.ptr, piece.len);
    }
    return status;
}

vt_status vt_string_reader_take(struct vt_string_reader *s,
                                struct vt_arena *arena,
                                struct vt_cell_string *out)
{
    out->text = copy_string(&s->text, arena);
    for (size_t i = 0; i < 2; i++) {
        out->rest[i] = s->rest[i].len == s->text.len ? out->text
                       : s->rest[i].len == 0         ? ""
                                             : copy_string(&s->rest[i], arena);
    }
    return out->text == NULL || out->rest[0] == NULL || out->rest[1] == NULL
               ? VT_E_NOMEM
               : VT_OK;
}

static vt_status fail(struct reader *r, const char *cause)
{
    *r->fault_line = r->record.line;
    return vt_err_set(r->err, VT_E_INVALID, "%s", cause);
}

static vt_status damaged(struct reader *r)
{
    return fail(r, "the row or one of its cells is damaged; open the workbook "
                   "in a spreadsheet and save it again");
}

static vt_status too_large(struct reader *r)
{
    *r->fault_line = r->record.line;
    return vt_err_set(r->err, VT_E_INVALID,
                      "a row may have at most %u columns, a cell at most %u "
                      "bytes, and a sheet at most %u MiB of text",
                      VT_CSV_COLUMNS_MAX, VT_CSV_CELL_MAX,
                      (unsigned)(VT_SHEET_BYTES_MAX >> 20));
}

/* ---- cells --------------------------------------------------------------- */

static vt_status begin_cell(struct reader *r, const char **attributes)
{
    static const struct vt_cell_style plain;
    const char *place = vt_xml_attribute(attributes, "r");
    const char *style = vt_xml_attribute(attributes, "s");
    const uint32_t index = style[0] == '\0' ? 0 : vt_xml_index(style);
    const size_t letters = strspn(place, "ABCDEFGHIJKLMNOPQRSTUVWXYZ");
    uint32_t number = place[0] == '\0' ? r->next_column + 1 : 0;

    for (size_t i = 0; i < letters && i < 3; i++) {
        number = 26 * number + (uint32_t)(place[i] - 'A' + 1);
    }
    if (number <= r->next_column || letters > 3 ||
        (letters > 0 && vt_xml_index(place + letters) != r->record.line) ||
        (index > 0 && index >= r->tables->style_count)) {
        return damaged(r);
    }
    r->next_column = number;
    r->style =
        index < r->tables->style_count ? &r->tables->styles[index] : &plain;
    r->is_formula = 0;
    (void)snprintf(r->type, sizeof r->type, "%s",
                   vt_xml_attribute(attributes, "t"));
    vt_string_reader_clear(&r->value);
    return VT_OK;
}

static const char *keep(struct reader *r, const char *text)
{
    return vt_arena_dup(&r->sheet->arena, text, strlen(text) + 1);
}

static const char *read_number(struct reader *r, struct vt_csv_detail *detail)
{
    const struct vt_cell_format *format = &r->style->format;
    struct vt_cell_number number;

    vt_cell_number(vt_buf_text(&r->value.text), format, r->is_formula,
                   r->tables->is_1904, &number);
    detail->is_number = 1;
    detail->doubt = number.doubt;
    if ((number.shown[0] != '\0' &&
         (detail->shown = keep(r, number.shown)) == NULL) ||
        (format->unit[0] != '\0' &&
         (detail->unit = keep(r, format->unit)) == NULL)) {
        return NULL;
    }
    return keep(r, number.text);
}

static const char *read_string(struct reader *r,
                               const struct vt_cell_string *string,
                               struct vt_csv_detail *detail)
{
    const char *rest = string->rest[r->style->is_struck_out != 0];

    if (strcmp(rest, string->text) != 0) {
        r->record.is_struck_out |= rest[0] == '\0';
        detail->rest = rest[0] == '\0' ? NULL : rest;
    }
    return string->text;
}

/* Sets *text to NULL if there is no memory. */
static vt_status read_value(struct reader *r, const char **text,
                            struct vt_csv_detail *detail)
{
    const char *value = vt_buf_text(&r->value.text);
    const int is_text = strcmp(r->type, "str") == 0;

    if (r->is_formula &&
        (r->tables->is_uncalculated || (value[0] == '\0' && !is_text))) {
        *text = "=...";
        detail->is_unknown = 1;
        detail->doubt = "is a formula whose result was not calculated; open "
                        "the workbook in a spreadsheet, recalculate it and "
                        "save it";
    } else if (value[0] == '\0') {
        *text = "";
    } else if (strcmp(r->type, "s") == 0) {
        if (vt_xml_index(value) >= r->tables->string_count) {
            return damaged(r);
        }
        *text =
            read_string(r, &r->tables->strings[vt_xml_index(value)], detail);
    } else if (strcmp(r->type, "b") == 0) {
        *text = value[0] == '1' || value[0] == 't' ? "TRUE" : "FALSE";
    } else if (r->type[0] == '\0' || strcmp(r->type, "n") == 0) {
        *text = read_number(r, detail);
    } else {
        struct vt_cell_string string;

        if (vt_string_reader_take(&r->value, &r->sheet->arena, &string) !=
            VT_OK) {
            return VT_E_NOMEM;
        }
        *text = read_string(r, &string, detail);
        if (strcmp(r->type, "e") == 0) {
            detail->is_unknown = 1;
            detail->doubt = "is an error; correct the cell's formula";
        }
    }
    return VT_OK;
}

static vt_status end_cell(struct reader *r)
{
    struct vt_csv_detail detail = {0};
    const char *text = NULL;
    const vt_status status = read_value(r, &text, &detail);

    vt_string_reader_clear(&r->value);
    r->is_formula = 0;
    if (status != VT_OK || text == NULL || text[0] == '\0') {
        return status == VT_OK && text == NULL ? VT_E_NOMEM : status;
    }
    if (r->next_column <= r->record.count) {
        return damaged(r);
    }
    r->text_bytes += strlen(text) + r->next_column - r->record.count;
    if (r->next_column > VT_CSV_COLUMNS_MAX ||
        r->text_bytes > VT_SHEET_BYTES_MAX) {
        return too_large(r);
    }
    while (r->record.count < r->next_column - 1) {
        r->details[r->record.count] = (struct vt_csv_detail){0};
        r->cells[r->record.count++] = "";
    }
    r->details[r->record.count] = detail;
    r->cells[r->record.count++] = text;
    r->record.is_struck_out |= r->style->is_struck_out;
    return VT_OK;
}

/* ---- rows and columns ---------------------------------------------------- */

static int is_hidden(const char **attributes, const char *size)
{
    const char *value = vt_xml_attribute(attributes, size);

    return vt_xml_is_set(attributes, "hidden") ||
           (value[0] != '\0' && strtod(value, NULL) <= 0);
}

static vt_status begin_row(struct reader *r, const char **attributes)
{
    const char *given = vt_xml_attribute(attributes, "r");
    const uint32_t line =
        given[0] == '\0' ? r->record.line + 1 : vt_xml_index(given);

    if (line <= r->record.line || line > ROW_LAST) {
        return damaged(r);
    }
    r->record = (struct vt_csv_record){
        .line = line, .is_hidden = is_hidden(attributes, "ht")};
    r->next_column = 0;
    return VT_OK;
}

static vt_status end_row(struct reader *r)
{
    struct vt_csv_record record = r->record;
    struct vt_arena *arena = &r->sheet->arena;
    vt_status status;

    if (record.count == 0) {
        return VT_OK;
    }
    r->record.count = 0;
    record.width = record.count;
    record.cells =
        vt_arena_dup(arena, r->cells, record.count * sizeof *r->cells);
    record.details =
        vt_arena_dup(arena, r->details, record.count * sizeof *r->details);
    if (record.cells == NULL || record.details == NULL) {
        return too_large(r);
    }
    status = vt_sheet_add(r->sheet, &record, r->err);
    *r->fault_line = status == VT_E_INVALID ? record.line : 0;
    return status;
}

static void hide_columns(struct reader *r, const char **attributes)
{
    const uint32_t first = vt_xml_index(vt_xml_attribute(attributes, "min"));
    const uint32_t last = vt_xml_index(vt_xml_attribute(attributes, "max"));

    for (uint32_t i = first; i >= 1 && i <= last && i <= VT_CSV_COLUMNS_MAX;
         i++) {
        r->sheet->is_column_hidden[i - 1] = 1;
    }
}

static vt_status on_start(void *ctx, const char *name, const char *parent,
                          const char **attributes)
{
    struct reader *r = ctx;

    if (strcmp(name, "c") == 0 && strcmp(parent, "row") == 0) {
        return begin_cell(r, attributes);
    }
    if (strcmp(name, "row") == 0 && strcmp(parent, "sheetData") == 0) {
        return begin_row(r, attributes);
    }
    vt_string_reader_start(&r->value, name, parent, attributes);
    if (strcmp(name, "f") == 0 && strcmp(parent, "c") == 0) {
        r->is_formula = 1;
    } else if (strcmp(name, "col") == 0 && strcmp(parent, "cols") == 0 &&
               is_hidden(attributes, "width")) {
        hide_columns(r, attributes);
    }
    return VT_OK;
}

static vt_status on_end(void *ctx, const char *name)
{
    struct reader *r = ctx;

    if (strcmp(name, "c") == 0 && r->style != NULL) {
        return end_cell(r);
    }
    return strcmp(name, "row") == 0 ? end_row(r) : VT_OK;
}

static vt_status on_text(void *ctx, const char *name, const char *parent,
                         struct vt_view piece)
{
    struct reader *r = ctx;
    const int is_value = strcmp(r->type, "inlineStr") == 0
                             ? vt_worksheet_is_string(name, parent)
                             : strcmp(name, "v") == 0;

    return !is_value || vt_string_reader_add(&r->value, piece) == VT_OK
               ? VT_OK
               : too_large(r);
}

vt_status vt_worksheet_read(struct vt_package *package, const char *part,
                            const struct vt_workbook_tables *tables,
                            struct vt_sheet *out, uint32_t *line,
                            struct vt_err *err)
{
    static const struct vt_xml_visitor visitor = {on_start, on_end, on_text};
    struct reader r = {
        .tables = tables, .sheet = out, .err = err, .fault_line = line};
    vt_status status;

    *line = 0;
    vt_string_reader_init(&r.value);
    status = vt_package_read(package, part, &visitor, &r, err);
    vt_string_reader_fini(&r.value);
    return status == VT_OK && out->header.count == 0 ? VT_E_NOTFOUND : status;
}
