/* SPDX-License-Identifier: Apache-2.0
 *
 * findings.c - collects and shows the problems and warnings of an import.
 */
#include "base/bytes.h"
#include "base/utf8.h"
#include "modules/bank/cli/import/import.h"

#include <inttypes.h>
#include <stdlib.h>

#define TEXT_SIZE 1024u

void vt_import_note(struct vt_import *im, struct vt_import_findings *findings,
                    const struct vt_csv_record *record,
                    enum vt_sheet_field field, const char *fmt, ...)
{
    const size_t index = findings->count++;
    char text[TEXT_SIZE];
    char clean[TEXT_SIZE];
    const char *kept;
    va_list args;

    if (index >= VT_IMPORT_FINDINGS_MAX) {
        return;
    }
    va_start(args, fmt);
    (void)vsnprintf(text, sizeof text, fmt, args);
    va_end(args);
    vt_utf8_clean(vt_view_str(text), clean, sizeof clean);
    kept = vt_arena_dup(&im->arena, clean, strlen(clean) + 1);
    findings->listed[index] = (struct vt_import_finding){
        .line = record == NULL ? 0 : record->line,
        .column = field == VT_FIELDS ? -1 : im->sheet.column[field],
        .order = index,
        .text = kept == NULL ? "out of memory" : kept};
}

static size_t listed_count(const struct vt_import_findings *findings)
{
    return findings->count < VT_IMPORT_FINDINGS_MAX ? findings->count
                                                    : VT_IMPORT_FINDINGS_MAX;
}

static int by_line(const void *left, const void *right)
{
    const struct vt_import_finding *a = left;
    const struct vt_import_finding *b = right;

    return a->line != b->line ? (a->line > b->line) - (a->line < b->line)
                              : (a->order > b->order) - (a->order < b->order);
}

/* "A" to "Z", then "AA", as a spreadsheet shows them. */
static const char *letters(int column, char out[3])
{
    out[0] = (char)('A' + column / 26 - 1);
    out[1] = (char)('A' + column % 26);
    out[2] = '\0';
    return column < 26 ? out + 1 : out;
}

static void print(const struct vt_import *im,
                  const struct vt_import_findings *findings, const char *kind)
{
    for (size_t i = 0; i < listed_count(findings); i++) {
        const struct vt_import_finding *f = &findings->listed[i];
        char title[64];
        char name[3];

        (void)fprintf(stderr, "%s:", im->path);
        if (f->line > 0) {
            (void)fprintf(stderr, "%" PRIu32 ":", f->line);
        }
        (void)fprintf(stderr, " %s: ", kind);
        if (f->column >= 0) {
            vt_utf8_clean(
                vt_view_str(vt_csv_cell(&im->sheet.header, f->column)), title,
                sizeof title);
            (void)fprintf(stderr, "column %s (%s): ", letters(f->column, name),
                          title);
        }
        (void)fprintf(stderr, "%s\n", f->text);
    }
    if (findings->count > listed_count(findings)) {
        (void)fprintf(stderr, "%s: %zu more %ss are not listed\n", im->path,
                      findings->count - listed_count(findings), kind);
    }
}

void vt_import_print_findings(struct vt_import *im)
{
    qsort(im->warnings.listed, listed_count(&im->warnings),
          sizeof *im->warnings.listed, by_line);
    qsort(im->problems.listed, listed_count(&im->problems),
          sizeof *im->problems.listed, by_line);
    if (!im->cli->json) {
        print(im, &im->warnings, "warning");
        print(im, &im->problems, "error");
    }
}

static void put(struct vt_json_maker *m, const char *key,
                const struct vt_import_findings *findings)
{
    vt_json_open_array(m, key);
    for (size_t i = 0; i < listed_count(findings); i++) {
        const struct vt_import_finding *f = &findings->listed[i];
        char name[3];

        vt_json_open_object(m, NULL);
        if (f->line > 0) {
            vt_json_put_u64(m, "line", f->line);
        }
        if (f->column >= 0) {
            vt_json_put_text(m, "column", letters(f->column, name));
        }
        vt_json_put_text(m, "message", f->text);
        vt_json_close(m);
    }
    vt_json_close(m);
}

void vt_import_put_findings(const struct vt_import *im, struct vt_json_maker *m)
{
    put(m, "problems", &im->problems);
    put(m, "warnings", &im->warnings);
}
