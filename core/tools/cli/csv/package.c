/* SPDX-License-Identifier: Apache-2.0
 *
 * package.c - see package.h.
 */
#include "cli/csv/package.h"

#include "base/bytes.h"
#include "cli/zip_memory.h"

#include <expat.h>
#include <zip.h>

#include <stdio.h>
#include <stdlib.h>

#define NAMESPACE_END '|'
#define CURE "open it in a spreadsheet and save it again, as .xlsx or CSV"

struct reading {
    XML_Parser parser;
    const char *part;
    const struct vt_xml_visitor *visitor;
    void *ctx;
    char open[VT_PACKAGE_DEPTH_MAX + 1][32]; /* [0] is the root's parent */
    size_t depth;
    size_t unparsed; /* bytes since the last callback */
    vt_status status;
    struct vt_err *err;
};

static const char *local_name(const char *name)
{
    const char *end = strrchr(name, NAMESPACE_END);

    return end == NULL ? name : end + 1;
}

const char *vt_xml_attribute(const char **attributes, const char *name)
{
    for (; attributes[0] != NULL; attributes += 2) {
        if (strcmp(local_name(attributes[0]), name) == 0) {
            return attributes[1];
        }
    }
    return "";
}

int vt_xml_is_set(const char **attributes, const char *name)
{
    const char *value = vt_xml_attribute(attributes, name);

    return strcmp(value, "1") == 0 || strcmp(value, "true") == 0;
}

uint32_t vt_xml_index(const char *text)
{
    const size_t len = strspn(text, "0123456789");

    return len == 0 || len > 9 || text[len] != '\0'
               ? UINT32_MAX
               : (uint32_t)strtoul(text, NULL, 10);
}

static vt_status refuse(const struct reading *r, const char *cause)
{
    return vt_err_set(r->err, VT_E_INVALID,
                      "the workbook's part %.80s cannot be read (%s); " CURE,
                      r->part, cause);
}

static void conclude(struct reading *r, vt_status status)
{
    r->unparsed = 0;
    r->status = status;
    if (status != VT_OK) {
        (void)XML_StopParser(r->parser, XML_FALSE);
    }
}

static void on_start(void *ctx, const char *name, const char **attributes)
{
    struct reading *r = ctx;

    if (r->status != VT_OK) {
        return;
    }
    if (r->depth == VT_PACKAGE_DEPTH_MAX) {
        conclude(r, refuse(r, "its elements are nested too deeply"));
        return;
    }
    r->depth++;
    (void)snprintf(r->open[r->depth], sizeof *r->open, "%s", local_name(name));
    conclude(r, r->visitor->start(r->ctx, r->open[r->depth],
                                  r->open[r->depth - 1], attributes));
}

static void on_end(void *ctx, const char *name)
{
    struct reading *r = ctx;

    if (r->status == VT_OK) {
        r->depth--;
        conclude(r, r->visitor->end == NULL
                        ? VT_OK
                        : r->visitor->end(r->ctx, local_name(name)));
    }
}

static void on_text(void *ctx, const char *text, int len)
{
    struct reading *r = ctx;

    if (r->status == VT_OK && r->depth > 0) {
        conclude(r, r->visitor->text == NULL
                        ? VT_OK
                        : r->visitor->text(r->ctx, r->open[r->depth],
                                           r->open[r->depth - 1],
                                           vt_view_of(text, (size_t)len)));
    }
}

/* The format forbids it, and without it no entity can expand. */
static void on_doctype(void *ctx, const char *name, const char *system_id,
                       const char *public_id, int has_subset)
{
    (void)name;
    (void)system_id;
    (void)public_id;
    (void)has_subset;
    conclude(ctx, refuse(ctx, "it has a document type declaration"));
}

/* The sizes in an archive's directory may lie, so the bytes are counted. */
static vt_status parse(struct vt_package *package, zip_file_t *file,
                       struct reading *r)
{
    char block[16384];
    zip_int64_t len;

    do {
        len = zip_fread(file, block, sizeof block);
        if (len < 0) {
            return refuse(r, zip_file_strerror(file));
        }
        package->inflated += (size_t)len;
        r->unparsed += (size_t)len;
        if (package->inflated > VT_PACKAGE_INFLATED_MAX) {
            return vt_err_set(r->err, VT_E_INVALID,
                              "the workbook unpacks to more than %u MiB; save "
                              "the sheet alone, or split it",
                              (unsigned)(VT_PACKAGE_INFLATED_MAX >> 20));
        }
        if (r->unparsed > VT_PACKAGE_TAG_MAX) {
            return refuse(r, "a tag is too long");
        }
        if (XML_Parse(r->parser, block, (int)len, len == 0) != XML_STATUS_OK) {
            return r->status != VT_OK
                       ? r->status
                       : refuse(r,
                                XML_ErrorString(XML_GetErrorCode(r->parser)));
        }
    } while (len > 0);
    return r->status;
}

vt_status vt_package_read(struct vt_package *package, const char *part,
                          const struct vt_xml_visitor *visitor, void *ctx,
                          struct vt_err *err)
{
    struct reading r = {
        .part = part, .visitor = visitor, .ctx = ctx, .err = err};
    zip_file_t *file = zip_fopen(package->zip, part, ZIP_FL_NOCASE);
    vt_status status = VT_E_NOMEM;

    if (file == NULL) {
        return refuse(&r, zip_strerror(package->zip));
    }
    r.parser = XML_ParserCreateNS(NULL, NAMESPACE_END);
    if (r.parser != NULL) {
        XML_SetUserData(r.parser, &r);
        XML_SetElementHandler(r.parser, on_start, on_end);
        XML_SetCharacterDataHandler(r.parser, on_text);
        XML_SetStartDoctypeDeclHandler(r.parser, on_doctype);
        status = parse(package, file, &r);
        XML_ParserFree(r.parser);
    }
    (void)zip_fclose(file);
    return status;
}

vt_status vt_package_open(struct vt_view archive, struct vt_package *out,
                          struct vt_err *err)
{
    struct vt_err why = VT_ERR_INIT;

    *out = (struct vt_package){.zip = vt_zip_open(archive, 0, &why)};
    return out->zip != NULL
               ? VT_OK
               : vt_err_set(err, VT_E_INVALID,
                            "the workbook is damaged (%s); " CURE, why.text);
}

void vt_package_close(struct vt_package *package)
{
    zip_discard(package->zip);
    package->zip = NULL;
}
