/* SPDX-License-Identifier: Apache-2.0
 *
 * workbook.c - see workbook.h. Finds the parts of a workbook, reads the tables
 * that its sheets share, and chooses the sheet.
 */
#include "cli/csv/workbook.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "cli/csv/worksheet.h"

#include <inttypes.h>
#include <strings.h>

#define PATH_SIZE 256u
#define FORMAT_MAX 1024u /* bytes of a number format's code */

struct book {
    struct vt_package package;
    struct vt_sheet *sheet;
    struct vt_err *err;

    char folder[PATH_SIZE]; /* that relationships are relative to */
    char main[PATH_SIZE], strings[PATH_SIZE], styles[PATH_SIZE];
    struct tab {
        char name[128], id[64], part[PATH_SIZE];
        int is_hidden, has_values;
    } tabs[VT_WORKBOOK_SHEETS_MAX];
    size_t tab_count;

    struct vt_workbook_tables tables;
    size_t string_capacity, style_capacity;
    struct vt_string_reader text;
    const char *codes[VT_WORKBOOK_STYLES_MAX]; /* by the id of a format */
    uint8_t is_font_struck[VT_WORKBOOK_STYLES_MAX];
    size_t font_count;
    int is_in_fonts;
};

int vt_workbook_is(struct vt_view raw)
{
    return raw.len >= 4 && memcmp(raw.ptr, "PK\3\4", 4) == 0;
}

static int is(const char *name, const char *expected)
{
    return strcmp(name, expected) == 0;
}

static vt_status too_large(struct book *b, const char *what)
{
    return vt_err_set(b->err, VT_E_INVALID,
                      "the workbook has too many or too long %s; copy the "
                      "table into a new workbook, or save it as CSV",
                      what);
}

/* ---- parts --------------------------------------------------------------- */

static vt_status on_relationship(void *ctx, const char *name,
                                 const char *parent, const char **attributes)
{
    struct book *b = ctx;
    const char *type = strrchr(vt_xml_attribute(attributes, "Type"), '/');
    const char *target = vt_xml_attribute(attributes, "Target");
    char *path = NULL;

    (void)parent;
    if (!is(name, "Relationship") || type == NULL) {
        return VT_OK;
    }
    for (size_t i = 0; i < b->tab_count && is(type, "/worksheet"); i++) {
        if (is(b->tabs[i].id, vt_xml_attribute(attributes, "Id"))) {
            path = b->tabs[i].part;
        }
    }
    path = is(type, "/officeDocument")  ? b->main
           : is(type, "/sharedStrings") ? b->strings
           : is(type, "/styles")        ? b->styles
                                        : path;
    if (path != NULL) {
        char joined[2 * PATH_SIZE];

        (void)snprintf(joined, sizeof joined, "%s%.255s",
                       target[0] == '/' ? "" : b->folder,
                       target + (target[0] == '/'));
        (void)snprintf(path, PATH_SIZE, "%.255s", joined);
    }
    return VT_OK;
}

static vt_status on_workbook(void *ctx, const char *name, const char *parent,
                             const char **attributes)
{
    struct book *b = ctx;

    if (is(name, "workbookPr") && vt_xml_is_set(attributes, "date1904")) {
        b->tables.is_1904 = 1;
    } else if (is(name, "calcPr")) {
        /* Libraries that cannot calculate write 0, and ask for this. */
        b->tables.is_uncalculated =
            vt_xml_is_set(attributes, "fullCalcOnLoad") ||
            (is(vt_xml_attribute(attributes, "calcMode"), "manual") &&
             vt_xml_attribute(attributes, "calcOnSave")[0] != '\0' &&
             !vt_xml_is_set(attributes, "calcOnSave"));
    } else if (is(name, "sheet") && is(parent, "sheets")) {
        const char *state = vt_xml_attribute(attributes, "state");
        struct tab *tab = &b->tabs[b->tab_count];

        if (b->tab_count == VT_WORKBOOK_SHEETS_MAX) {
            return too_large(b, "sheets");
        }
        (void)snprintf(tab->name, sizeof tab->name, "%s",
                       vt_xml_attribute(attributes, "name"));
        (void)snprintf(tab->id, sizeof tab->id, "%s",
                       vt_xml_attribute(attributes, "id"));
        tab->is_hidden = state[0] != '\0' && !is(state, "visible");
        b->tab_count++;
    }
    return VT_OK;
}

static vt_status find_parts(struct book *b)
{
    static const struct vt_xml_visitor links = {.start = on_relationship};
    static const struct vt_xml_visitor workbook = {.start = on_workbook};
    char path[2 * PATH_SIZE + 16];
    const char *file;
    vt_status status =
        vt_package_read(&b->package, "_rels/.rels", &links, b, b->err);

    if (status != VT_OK || b->main[0] == '\0') {
        return vt_err_set(b->err, VT_E_INVALID,
                          "is a ZIP archive but not a readable .xlsx workbook; "
                          "save the sheet as .xlsx or CSV");
    }
    file = strrchr(b->main, '/') == NULL ? b->main : strrchr(b->main, '/') + 1;
    memcpy(b->folder, b->main, (size_t)(file - b->main));
    (void)snprintf(path, sizeof path, "%s_rels/%s.rels", b->folder, file);
    status = vt_package_read(&b->package, b->main, &workbook, b, b->err);
    return status != VT_OK
               ? status
               : vt_package_read(&b->package, path, &links, b, b->err);
}

/* ---- shared strings ------------------------------------------------------ */

static vt_status begin_string(void *ctx, const char *name, const char *parent,
                              const char **attributes)
{
    struct book *b = ctx;

    if (is(name, "si")) {
        vt_string_reader_clear(&b->text);
    }
    vt_string_reader_start(&b->text, name, parent, attributes);
    return VT_OK;
}

static vt_status add_to_string(void *ctx, const char *name, const char *parent,
                               struct vt_view piece)
{
    struct book *b = ctx;

    return !vt_worksheet_is_string(name, parent) ||
                   vt_string_reader_add(&b->text, piece) == VT_OK
               ? VT_OK
               : too_large(b, "texts");
}

static vt_status end_string(void *ctx, const char *name)
{
    struct book *b = ctx;
    struct vt_workbook_tables *t = &b->tables;
    struct vt_cell_string *strings;
    vt_status status;

    if (!is(name, "si")) {
        return VT_OK;
    }
    if (t->string_count == VT_WORKBOOK_STRINGS_MAX) {
        return too_large(b, "texts");
    }
    strings = vt_grow(t->strings, sizeof *strings, t->string_count,
                      &b->string_capacity, 64);
    if (strings == NULL) {
        return VT_E_NOMEM;
    }
    t->strings = strings;
    status = vt_string_reader_take(&b->text, &b->sheet->arena,
                                   &strings[t->string_count++]);
    vt_string_reader_clear(&b->text);
    return status;
}

/* ---- styles -------------------------------------------------------------- */

static vt_status add_style(struct book *b, const char **attributes)
{
    struct vt_workbook_tables *t = &b->tables;
    const char *given = vt_xml_attribute(attributes, "numFmtId");
    const uint32_t id = given[0] == '\0' ? 0 : vt_xml_index(given);
    const uint32_t font = vt_xml_index(vt_xml_attribute(attributes, "fontId"));
    struct vt_cell_style *styles;

    if (t->style_count == VT_WORKBOOK_STYLES_MAX) {
        return too_large(b, "styles");
    }
    styles = vt_grow(t->styles, sizeof *styles, t->style_count,
                     &b->style_capacity, 16);
    if (styles == NULL) {
        return VT_E_NOMEM;
    }
    t->styles = styles;
    vt_cell_format_parse(id < VT_WORKBOOK_STYLES_MAX && b->codes[id] != NULL
                             ? b->codes[id]
                             : vt_cell_format_builtin(id),
                         &styles[t->style_count].format);
    styles[t->style_count++].is_struck_out =
        font < b->font_count && b->is_font_struck[font];
    return VT_OK;
}

static vt_status add_format(struct book *b, const char **attributes)
{
    const uint32_t id = vt_xml_index(vt_xml_attribute(attributes, "numFmtId"));
    const char *code = vt_xml_attribute(attributes, "formatCode");

    if (id >= VT_WORKBOOK_STYLES_MAX || strlen(code) > FORMAT_MAX) {
        return too_large(b, "number formats");
    }
    b->codes[id] = vt_arena_dup(&b->sheet->arena, code, strlen(code) + 1);
    return b->codes[id] == NULL ? VT_E_NOMEM : VT_OK;
}

static vt_status on_style(void *ctx, const char *name, const char *parent,
                          const char **attributes)
{
    struct book *b = ctx;

    if (is(name, "font")) {
        b->is_in_fonts = is(parent, "fonts");
        if (b->is_in_fonts && b->font_count++ == VT_WORKBOOK_STYLES_MAX) {
            return too_large(b, "fonts");
        }
    } else if (is(name, "strike") && b->is_in_fonts) {
        b->is_font_struck[b->font_count - 1] =
            vt_xml_attribute(attributes, "val")[0] == '\0' ||
            vt_xml_is_set(attributes, "val");
    } else if (is(name, "numFmt") && is(parent, "numFmts")) {
        return add_format(b, attributes);
    } else if (is(name, "xf") && is(parent, "cellXfs")) {
        return add_style(b, attributes);
    }
    return VT_OK;
}

static vt_status read_tables(struct book *b)
{
    static const struct vt_xml_visitor strings = {begin_string, end_string,
                                                  add_to_string};
    static const struct vt_xml_visitor styles = {.start = on_style};
    const vt_status status =
        b->strings[0] == '\0'
            ? VT_OK
            : vt_package_read(&b->package, b->strings, &strings, b, b->err);

    return status != VT_OK || b->styles[0] == '\0'
               ? status
               : vt_package_read(&b->package, b->styles, &styles, b, b->err);
}

/* ---- the sheet ----------------------------------------------------------- */

/* Ends the reading at the first value. */
static vt_status find_value(void *ctx, const char *name, const char *parent,
                            const char **attributes)
{
    (void)ctx;
    (void)name;
    (void)attributes;
    return is(parent, "c") ? VT_E_LIMIT : VT_OK;
}

static vt_status refuse_choice(struct book *b, const char *cause)
{
    vt_buf_clear(&b->text.text);
    for (size_t i = 0; i < b->tab_count; i++) {
        if (b->tabs[i].has_values) {
            (void)vt_buf_printf(
                &b->text.text, "%s'%s'%s", b->text.text.len > 0 ? ", " : "",
                b->tabs[i].name, b->tabs[i].is_hidden ? " (hidden)" : "");
        }
    }
    return b->text.text.len == 0
               ? vt_err_set(b->err, VT_E_INVALID,
                            "the workbook has no sheet with values")
               : vt_err_set(b->err, VT_E_INVALID,
                            "%s; give --sheet one of %.150s", cause,
                            vt_buf_text(&b->text.text));
}

static vt_status choose(struct book *b, const char *name,
                        const struct tab **out)
{
    static const struct vt_xml_visitor visitor = {.start = find_value};
    size_t count = 0;

    for (size_t i = 0; i < b->tab_count; i++) {
        struct tab *tab = &b->tabs[i];
        const vt_status status =
            tab->part[0] == '\0'
                ? VT_OK
                : vt_package_read(&b->package, tab->part, &visitor, b, b->err);

        if (status != VT_OK && status != VT_E_LIMIT) {
            return status;
        }
        tab->has_values = status == VT_E_LIMIT;
        if (tab->has_values &&
            (name[0] == '\0' || strcasecmp(name, tab->name) == 0)) {
            *out = tab;
            count++;
        }
    }
    if (count != 1) {
        return refuse_choice(b, count == 0
                                    ? "no sheet with values has that name"
                                    : "several sheets have values");
    }
    return name[0] == '\0' && (*out)->is_hidden
               ? refuse_choice(b, "only a hidden sheet has values")
               : VT_OK;
}

vt_status vt_workbook_read(struct vt_view raw, const char *name,
                           const struct vt_sheet_columns *columns,
                           struct vt_sheet *out, struct vt_err *err)
{
    struct book *b = vt_alloc(sizeof *b);
    struct vt_err cause = VT_ERR_INIT;
    const struct tab *tab = NULL;
    uint32_t line = 0;
    vt_status status;

    vt_sheet_init(out, columns);
    if (b == NULL) {
        return VT_E_NOMEM;
    }
    b->sheet = out;
    b->err = &cause;
    vt_string_reader_init(&b->text);
    status = vt_package_open(raw, &b->package, &cause);
    status = status != VT_OK ? status : find_parts(b);
    status = status != VT_OK ? status : choose(b, name, &tab);
    status = status != VT_OK ? status : read_tables(b);
    if (status == VT_OK && tab != NULL) {
        memcpy(out->name, tab->name, sizeof out->name);
        status = vt_worksheet_read(&b->package, tab->part, &b->tables, out,
                                   &line, &cause);
    }
    vt_package_close(&b->package);
    vt_string_reader_fini(&b->text);
    vt_free(b->tables.strings);
    vt_free(b->tables.styles);
    vt_free(b);
    if (status == VT_E_NOTFOUND) {
        return vt_sheet_no_header(out, err);
    }
    return status != VT_E_INVALID ? status
           : line == 0
               ? vt_err_set(err, status, " %s", cause.text)
               : vt_err_set(err, status, "%" PRIu32 ": %s", line, cause.text);
}
