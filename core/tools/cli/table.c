/* SPDX-License-Identifier: Apache-2.0
 *
 * table.c - widths first, then lines.
 */
#include "cli/table.h"

#include "cli/term.h"

#include <string.h>

#define TABLE_MAX (UINT32_C(16) << 20)
#define CELL_MAX 512u

void vt_table_init(struct vt_table *t, const struct vt_column *columns,
                   size_t column_count)
{
    memset(t, 0, sizeof *t);
    t->columns = columns;
    t->column_count = column_count;
    vt_buf_init(&t->cells, TABLE_MAX);
}

void vt_table_fini(struct vt_table *t)
{
    vt_buf_fini(&t->cells);
}

void vt_table_cell(struct vt_table *t, const char *text)
{
    char clean[CELL_MAX];

    if (text == NULL || text[0] == '\0') {
        text = "-";
    }
    (void)vt_text_clean(text, clean, sizeof clean);
    (void)vt_buf_put(&t->cells, clean, strlen(clean) + 1);
    t->cell_count++;
}

/* Only such words can be listed without quotes and stay unambiguous. */
static int is_list_of_words(const struct vt_json *value)
{
    const struct vt_json *array = NULL;

    if (vt_json_get_array(value, "", &array, NULL) != VT_OK) {
        return 0;
    }
    VT_JSON_FOR (item, array) {
        const char *word = vt_json_text_or(item, "", "");

        if (word[0] == '\0' ||
            word[strspn(word, "abcdefghijklmnopqrstuvwxyz_")] != '\0') {
            return 0;
        }
    }
    return vt_json_count(array) > 0;
}

const char *vt_json_shown(const struct vt_json *value, char *out, size_t size)
{
    SCOPED_BUF printed = VT_BUF_INIT(CELL_MAX);
    const char *text = NULL;
    int flag = 0;

    if (vt_json_is_null(value)) {
        text = "-";
    } else if (vt_json_get_bool(value, "", &flag, NULL) == VT_OK) {
        text = flag ? "yes" : "no";
    } else if (is_list_of_words(value)) {
        VT_JSON_FOR (word, value) {
            (void)vt_buf_printf(&printed, "%s%s", printed.len > 0 ? ", " : "",
                                vt_json_text_or(word, "", ""));
        }
        text = vt_buf_text(&printed);
    } else if (vt_json_get_text(value, "", &text, NULL) != VT_OK) {
        (void)vt_json_print(value, 0, &printed);
        text = vt_buf_text(&printed);
    }
    (void)vt_text_clean(text, out, size);
    return out;
}

static const struct vt_json *member_to_show(const struct vt_json *json,
                                            const char *path)
{
    const size_t len = strlen(path);
    const size_t suffix_len = strlen("symbol");
    const struct vt_json *label = NULL;
    char label_path[64];

    if (len >= suffix_len && strcmp(path + len - suffix_len, "symbol") == 0) {
        (void)snprintf(label_path, sizeof label_path, "%.*slabel",
                       (int)(len - suffix_len), path);
        label = vt_json_at(json, label_path);
    }
    return label != NULL ? label : vt_json_at(json, path);
}

const char *vt_json_label(const struct vt_json *json, const char *path)
{
    return vt_json_text_or(member_to_show(json, path), "", "");
}

void vt_json_expand(const struct vt_json *json, const char *template,
                    struct vt_buf *out)
{
    for (const char *open; (open = strchr(template, '{')) != NULL;
         template = strchr(open, '}') + 1) {
        const size_t len = strcspn(open + 1, ":}");
        const char *format = open + 1 + len;
        char path[64];
        char text[PATH_MAX];

        (void)snprintf(path, sizeof path, "%.*s", (int)len, open + 1);
        if (*format == '}') {
            (void)vt_json_shown(member_to_show(json, path), text, sizeof text);
        } else if (strncmp(format, ":date}", strlen(":date}")) == 0) {
            vt_cli_date((int64_t)vt_json_u64_or(json, path, 0), text);
        } else {
            vt_duration_text(vt_json_u64_or(json, path, 0), text);
        }
        (void)vt_buf_printf(out, "%.*s%s", (int)(open - template), template,
                            text);
    }
    (void)vt_buf_printf(out, "%s", template);
}

void vt_json_show(const struct vt_json *json, const char *template)
{
    SCOPED_BUF text = VT_BUF_INIT(TABLE_MAX);

    vt_json_expand(json, template, &text);
    (void)fputs(vt_buf_text(&text), stdout);
}

int vt_cli_say(struct vt_cli *cli, struct vt_json *given, const char *template)
{
    if (given == NULL || cli->json) {
        return vt_cli_show(cli, given, NULL);
    }
    vt_json_show(given, template);
    vt_json_free(given);
    return VT_EXIT_OK;
}

void vt_table_row(struct vt_table *t, const struct vt_json *row)
{
    char cell[CELL_MAX];

    for (size_t i = t->cell_count % t->column_count; i < t->column_count; i++) {
        vt_table_cell(t, vt_json_shown(member_to_show(row, t->columns[i].path),
                                       cell, sizeof cell));
    }
}

static void widen(size_t *width, const char *cell)
{
    size_t columns = vt_text_width(cell);

    *width = columns > *width ? columns : *width;
}

static void print_cell(const char *cell, size_t width, int right, int last,
                       FILE *to)
{
    size_t pad = width - vt_text_width(cell);

    if (right) {
        (void)fprintf(to, "%*s%s", (int)pad, "", cell);
    } else {
        (void)fprintf(to, "%s%*s", cell, last ? 0 : (int)pad, "");
    }
    (void)fputs(last ? "\n" : "  ", to);
}

vt_status vt_table_print(const struct vt_table *t, int titles, FILE *to)
{
    size_t width[VT_TABLE_COLUMNS_MAX] = {0};
    const char *cell = (const char *)t->cells.data;

    if (t->cells.failed != VT_OK) {
        return t->cells.failed;
    }
    for (size_t i = 0; titles && i < t->column_count; i++) {
        widen(&width[i], t->columns[i].title);
    }
    for (size_t i = 0; i < t->cell_count; i++, cell += strlen(cell) + 1) {
        widen(&width[i % t->column_count], cell);
    }
    (void)fputs(titles ? vt_term_style(to, VT_TERM_BOLD) : "", to);
    for (size_t i = 0; titles && i < t->column_count; i++) {
        print_cell(t->columns[i].title, width[i], t->columns[i].right,
                   i + 1 == t->column_count, to);
    }
    (void)fputs(titles ? vt_term_plain(to) : "", to);
    cell = (const char *)t->cells.data;
    for (size_t i = 0; i < t->cell_count; i++, cell += strlen(cell) + 1) {
        size_t at = i % t->column_count;

        print_cell(cell, width[at], t->columns[at].right,
                   at + 1 == t->column_count, to);
    }
    return VT_OK;
}

vt_status vt_table_array(const struct vt_json *rows,
                         const struct vt_column *columns, size_t column_count,
                         const char *none, FILE *to)
{
    struct vt_table t;
    vt_status status;

    if (vt_json_count(rows) == 0) {
        (void)fprintf(to, "%s\n", none);
        return VT_OK;
    }
    vt_table_init(&t, columns, column_count);
    VT_JSON_FOR (row, rows) {
        vt_table_row(&t, row);
    }
    status = vt_table_print(&t, 1, to);
    vt_table_fini(&t);
    return status;
}

vt_status vt_table_fields(const struct vt_json *object,
                          const struct vt_column *fields, size_t count,
                          FILE *to)
{
    static const struct vt_column two[2] = {{"", "", 0}, {"", "", 0}};
    struct vt_table t;
    char value[CELL_MAX];
    vt_status status;

    vt_table_init(&t, two, 2);
    for (size_t i = 0; i < count; i++) {
        const struct vt_json *at = member_to_show(object, fields[i].path);

        if (at != NULL) {
            vt_table_cell(&t, fields[i].title);
            vt_table_cell(&t, vt_json_shown(at, value, sizeof value));
        }
    }
    status = vt_table_print(&t, 0, to);
    vt_table_fini(&t);
    return status;
}

int vt_cli_show_fields(struct vt_cli *cli, struct vt_json *given,
                       const struct vt_column *fields, size_t count)
{
    if (given == NULL || cli->json) {
        return vt_cli_show(cli, given, NULL);
    }
    (void)vt_table_fields(given, fields, count, stdout);
    vt_json_free(given);
    return VT_EXIT_OK;
}

int vt_cli_show_rows(struct vt_cli *cli, int code, struct vt_json_maker *m,
                     const struct vt_column *columns, size_t count,
                     const char *none)
{
    SCOPED_JSON rows = NULL;

    if (code == 0 && cli->json) {
        return vt_cli_emit_made(cli, m);
    }
    if (vt_json_end(m, &rows) != VT_OK) {
        return code == 0 ? vt_cli_no_memory(cli) : code;
    }
    if (code == 0) {
        (void)vt_table_array(rows, columns, count, none, stdout);
    }
    return code;
}
