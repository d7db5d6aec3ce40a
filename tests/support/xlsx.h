/* SPDX-License-Identifier: Apache-2.0
 *
 * xlsx.h - packs XML into a workbook, for tests of its reader. Thread: any.
 */
#ifndef VT_TESTS_SUPPORT_XLSX_H
#define VT_TESTS_SUPPORT_XLSX_H

#include "base/buf.h"
#include "base/bytes.h"

#include <zip.h>

enum {
    VT_XLSX_SHEET1, /* the relationship "a" */
    VT_XLSX_STRINGS,
    VT_XLSX_STYLES,
    VT_XLSX_WORKBOOK,
    VT_XLSX_SHEET2, /* the relationship "b" */
    VT_XLSX_PARTS
};

static inline void vt_xlsx_add(zip_t *zip, const char *name,
                               struct vt_view text, int is_deflated)
{
    const zip_int64_t index = zip_file_add(
        zip, name, zip_source_buffer(zip, text.ptr, text.len, 0), 0);

    (void)zip_set_file_compression(zip, (zip_uint64_t)index,
                                   is_deflated ? ZIP_CM_DEFLATE : ZIP_CM_STORE,
                                   is_deflated ? 1 : 0);
}

/* Appends the archive to `out`. */
static inline void vt_xlsx_pack(const struct vt_view parts[VT_XLSX_PARTS],
                                int is_deflated, struct vt_buf *out)
{
    static const char *const names[VT_XLSX_PARTS] = {
        "xl/a.xml", "xl/strings.xml", "xl/styles.xml", "xl/book.xml",
        "xl/b.xml"};
    static const char root[] =
        "<Relationships><Relationship Type='r/officeDocument' "
        "Target='xl/book.xml'/></Relationships>";
    static const char links[] =
        "<Relationships>"
        "<Relationship Id='a' Type='r/worksheet' Target='a.xml'/>"
        "<Relationship Id='b' Type='r/worksheet' Target='/xl/b.xml'/>"
        "<Relationship Type='r/sharedStrings' Target='strings.xml'/>"
        "<Relationship Type='r/styles' Target='styles.xml'/></Relationships>";
    zip_source_t *memory = zip_source_buffer_create(NULL, 0, 0, NULL);
    zip_t *zip = zip_open_from_source(memory, ZIP_TRUNCATE, NULL);
    uint8_t block[4096];
    zip_int64_t len;

    zip_source_keep(memory);
    vt_xlsx_add(zip, "_rels/.rels", vt_view_str(root), 0);
    vt_xlsx_add(zip, "xl/_rels/book.xml.rels", vt_view_str(links), 0);
    for (size_t i = 0; i < VT_XLSX_PARTS; i++) {
        vt_xlsx_add(zip, names[i], parts[i], is_deflated);
    }
    if (zip_close(zip) == 0 && zip_source_open(memory) == 0) {
        while ((len = zip_source_read(memory, block, sizeof block)) > 0) {
            (void)vt_buf_put(out, block, (size_t)len);
        }
        (void)zip_source_close(memory);
    }
    zip_source_free(memory);
}

#endif
