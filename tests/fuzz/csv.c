/* SPDX-License-Identifier: Apache-2.0
 *
 * csv.c - the fuzz targets for the files of `vtchain tx import`.
 */
#include "base/bytes.h"
#include "base/status.h"
#include "base/text.h"
#include "cli/csv/number.h"
#include "cli/csv/sheet.h"
#include "cli/csv/words.h"
#include "cli/csv/workbook.h"
#include "fuzz/targets.h"
#include "support/xlsx.h"

static void check_number(const char *cell)
{
    char guessed[VT_TYPED_SIZE];
    char told[VT_TYPED_SIZE];
    struct vt_err err = VT_ERR_INIT;

    if (vt_csv_number(cell, '\0', guessed, &err) != VT_OK) {
        vt_fuzz_must(err.text[0] != '\0', "a refused number has a reason");
        return;
    }
    vt_fuzz_must(guessed[strspn(guessed, "0123456789.")] == '\0',
                 "a number has only digits and a point");
    for (const char *mark = ".,"; *mark != '\0'; mark++) {
        vt_fuzz_must(vt_csv_number(cell, *mark, told, NULL) != VT_OK ||
                         strcmp(told, guessed) == 0,
                     "a number that needs no decimal mark has one reading");
    }
}

static void check_sheet(const struct vt_sheet *sheet)
{
    uint32_t line = sheet->header.line;

    for (size_t i = 0; i < sheet->count; i++) {
        const struct vt_csv_record *row = &sheet->rows[i];
        struct vt_phrase phrase;

        vt_fuzz_must(row->line > line, "rows are in the order of their lines");
        vt_fuzz_must(row->count > 0 && row->count <= row->width &&
                         row->cells[row->count - 1][0] != '\0',
                     "a row ends with a cell that is not empty");
        line = row->line;
        check_number(vt_csv_cell(row, sheet->column[VT_FIELD_AMOUNT]));
        vt_fuzz_must(strchr(vt_phrase_of(row->cells[0], &phrase), ' ') == NULL,
                     "a phrase can be an entry of a list");
    }
}

void vt_fuzz_csv(const struct vt_fuzz_target *self, struct vt_view bytes)
{
    struct vt_buf text = VT_BUF_INIT(VT_SHEET_BYTES_MAX);
    struct vt_err err = VT_ERR_INIT;
    struct vt_sheet sheet = {0};

    (void)self;
    if (vt_text_decode("f", bytes, 0, &text, &err) == VT_OK &&
        vt_sheet_read(vt_buf_view(&text), NULL, &sheet, &err) == VT_OK) {
        check_sheet(&sheet);
    } else {
        vt_fuzz_must(err.text[0] != '\0', "a refused file has a reason");
    }
    vt_sheet_fini(&sheet);
    vt_buf_fini(&text);
}

/* A checksum would stop almost every mutation of an archive, so the input is
 * the XML of the parts, with form feeds between them. */
void vt_fuzz_xlsx(const struct vt_fuzz_target *self, struct vt_view bytes)
{
    struct vt_buf archive = VT_BUF_INIT(VT_SHEET_BYTES_MAX);
    struct vt_view parts[VT_XLSX_PARTS] = {{0}};
    struct vt_err err = VT_ERR_INIT;
    struct vt_sheet sheet;

    (void)self;
    for (size_t i = 0; i < VT_XLSX_PARTS && bytes.len > 0; i++) {
        const uint8_t *end = memchr(bytes.ptr, '\f', bytes.len);
        const size_t len = end == NULL ? bytes.len : (size_t)(end - bytes.ptr);
        const size_t used = len + (end != NULL);

        parts[i] = vt_view_of(bytes.ptr, len);
        bytes = vt_view_of(bytes.ptr + used, bytes.len - used);
    }
    vt_xlsx_pack(parts, 0, &archive);
    if (vt_workbook_read(vt_buf_view(&archive), "", NULL, &sheet, &err) ==
        VT_OK) {
        check_sheet(&sheet);
    } else {
        vt_fuzz_must(err.text[0] != '\0', "a refused workbook has a reason");
    }
    vt_sheet_fini(&sheet);
    vt_buf_fini(&archive);
}
