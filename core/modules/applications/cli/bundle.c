/* SPDX-License-Identifier: Apache-2.0
 *
 * bundle.c - the rules for a bundle's files, and its archive.
 */
#include "modules/applications/cli/bundle.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/status.h"
#include "base/utf8.h"
#include "cli/zip_memory.h"

#include <zip.h>

#include <stdlib.h>
#include <sys/stat.h>

/* The bytes that ZIP adds for a file besides its name, and at the end. */
#define FILE_OVERHEAD 76u
#define END_OVERHEAD 22u
#define FIRST_DOS_DATE 0x21u /* 1980-01-01 */

/* ---- files --------------------------------------------------------------- */

static vt_status refuse(struct vt_err *err, vt_status status, const char *path,
                        const char *why)
{
    char shown[VT_BUNDLE_PATH_MAX / 2];

    vt_utf8_clean(vt_view_str(path), shown, sizeof shown);
    return vt_err_set(err, status, "'%s' %s", shown, why);
}

static vt_status check_path(const char *path, struct vt_err *err)
{
    if (strlen(path) > VT_BUNDLE_PATH_MAX) {
        return refuse(err, VT_E_LIMIT, path,
                      "has a path of more than 200 bytes; shorten it");
    }
    for (const char *part = path;; part++) {
        const size_t len = strcspn(part, "/");

        /* Windows drops dots and spaces at the end, so ".. " leads up too. */
        if (strspn(part, ". ") >= len) {
            return refuse(err, VT_E_INVALID, path,
                          "could escape the bundle; a path is relative and has "
                          "no empty, '.' or '..' part");
        }
        part += len;
        if (*part == '\0') {
            break;
        }
    }
    return strpbrk(path, "\\:") == NULL && vt_utf8_is_plain(vt_view_str(path))
               ? VT_OK
               : refuse(err, VT_E_INVALID, path,
                        "has a backslash, a colon, a control character or "
                        "bytes that are not UTF-8; rename it");
}

/* *content receives room for the file's bytes. */
static vt_status add_file(struct vt_bundle *bundle, const char *path,
                          uint64_t size, uint8_t **content, struct vt_err *err)
{
    const size_t overhead = FILE_OVERHEAD + 2 * strlen(path);
    const vt_status status = check_path(path, err);
    struct vt_bundle_file *file = NULL;

    if (status != VT_OK) {
        return status;
    }
    if (bundle->count == VT_BUNDLE_FILES_MAX) {
        return refuse(err, VT_E_LIMIT, path,
                      "is past the limit of 10,000 files in a bundle");
    }
    if (size > VT_BUNDLE_BYTES_MAX ||
        bundle->size + overhead + size + END_OVERHEAD > VT_BUNDLE_BYTES_MAX) {
        return refuse(err, VT_E_LIMIT, path,
                      "takes the bundle past its limit of 64 MiB; store large "
                      "files with `vtchain file`");
    }
    if (bundle->files == NULL) {
        bundle->files =
            vt_alloc(VT_BUNDLE_FILES_MAX * sizeof(struct vt_bundle_file *));
    }
    if (bundle->files == NULL ||
        (file = vt_alloc(sizeof *file + (size_t)size)) == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "out of memory");
    }
    memcpy(file->path, path, strlen(path) + 1);
    *content = (uint8_t *)(file + 1);
    file->bytes = vt_view_of(*content, (size_t)size);
    bundle->files[bundle->count++] = file;
    bundle->size += overhead + (size_t)size;
    return VT_OK;
}

vt_status vt_bundle_add(struct vt_bundle *bundle, const char *path,
                        struct vt_view bytes, struct vt_err *err)
{
    uint8_t *content = NULL;
    const vt_status status = add_file(bundle, path, bytes.len, &content, err);

    if (content != NULL && bytes.len > 0) {
        memcpy(content, bytes.ptr, bytes.len);
    }
    return status;
}

const struct vt_bundle_file *vt_bundle_find(const struct vt_bundle *bundle,
                                            const char *path)
{
    for (size_t i = 0; i < bundle->count; i++) {
        if (strcmp(bundle->files[i]->path, path) == 0) {
            return bundle->files[i];
        }
    }
    return NULL;
}

void vt_bundle_fini(struct vt_bundle *bundle)
{
    for (size_t i = 0; i < bundle->count; i++) {
        vt_free(bundle->files[i]);
    }
    vt_free((void *)bundle->files);
    *bundle = (struct vt_bundle){0};
}

/* Letter case does not count, and a slash sorts first. A file is therefore next
 * to any other that some file system would put in its place. */
static int rank(char c)
{
    return c == '/' ? 1 : c >= 'A' && c <= 'Z' ? c - 'A' + 'a' : (uint8_t)c;
}

static size_t common_length(const char *a, const char *b)
{
    size_t i = 0;

    while (a[i] != '\0' && rank(a[i]) == rank(b[i])) {
        i++;
    }
    return i;
}

static int by_path(const void *left, const void *right)
{
    const char *a = (*(struct vt_bundle_file *const *)left)->path;
    const char *b = (*(struct vt_bundle_file *const *)right)->path;
    const size_t at = common_length(a, b);

    return rank(a[at]) - rank(b[at]);
}

static vt_status sort_files(struct vt_bundle *bundle, struct vt_err *err)
{
    if (bundle->count > 0) {
        qsort((void *)bundle->files, bundle->count,
              sizeof(struct vt_bundle_file *), by_path);
    }
    for (size_t i = 1; i < bundle->count; i++) {
        const char *a = bundle->files[i - 1]->path;
        const char *b = bundle->files[i]->path;
        const size_t at = common_length(a, b);

        if (a[at] == '\0' && (b[at] == '\0' || b[at] == '/')) {
            return refuse(err, VT_E_INVALID, a,
                          "is in the bundle twice, perhaps as a folder or in "
                          "another letter case; rename it");
        }
    }
    return VT_OK;
}

/* ---- packing ------------------------------------------------------------- */

/* Nothing is compressed, because the result would depend on the compressor. */
static int write_file(zip_t *zip, const struct vt_bundle_file *file)
{
    zip_source_t *source =
        zip_source_buffer(zip, file->bytes.ptr, file->bytes.len, 0);
    const zip_int64_t added =
        source == NULL
            ? -1
            : zip_file_add(zip, file->path, source, ZIP_FL_ENC_UTF_8);
    const zip_uint64_t at = (zip_uint64_t)added;

    if (added < 0) {
        zip_source_free(source);
        return 0;
    }
    return zip_set_file_compression(zip, at, ZIP_CM_STORE, 0) == 0 &&
           zip_file_set_dostime(zip, at, 0, FIRST_DOS_DATE, 0) == 0 &&
           zip_file_set_external_attributes(zip, at, 0, ZIP_OPSYS_UNIX,
                                            (S_IFREG | 0644u) << 16) == 0;
}

static int write_archive(const struct vt_bundle *bundle, zip_source_t *memory)
{
    zip_t *zip = zip_open_from_source(memory, ZIP_TRUNCATE, NULL);
    int is_good = zip != NULL;

    if (is_good) {
        zip_source_keep(memory);
    }
    for (size_t i = 0; is_good && i < bundle->count; i++) {
        is_good = write_file(zip, bundle->files[i]);
    }
    if (is_good && zip_close(zip) == 0) {
        return 1;
    }
    zip_discard(zip);
    return 0;
}

static int copy_archive(zip_source_t *memory, struct vt_buf *out)
{
    uint8_t block[16384];
    zip_int64_t len = -1;

    if (zip_source_open(memory) == 0) {
        while ((len = zip_source_read(memory, block, sizeof block)) > 0) {
            (void)vt_buf_put(out, block, (size_t)len);
        }
        (void)zip_source_close(memory);
    }
    return len == 0 && out->failed == VT_OK;
}

vt_status vt_bundle_pack(struct vt_bundle *bundle, struct vt_buf *out,
                         struct vt_err *err)
{
    vt_status status = sort_files(bundle, err);
    zip_source_t *memory = zip_source_buffer_create(NULL, 0, 0, NULL);

    if (status == VT_OK && (memory == NULL || !write_archive(bundle, memory) ||
                            !copy_archive(memory, out))) {
        status = vt_err_set(err, VT_E_NOMEM, "no memory for the archive");
    }
    zip_source_free(memory);
    return status;
}

/* ---- unpacking ----------------------------------------------------------- */

static int is_special(zip_t *zip, zip_uint64_t at)
{
    zip_uint32_t attributes = 0;
    zip_uint8_t system = 0;
    zip_uint32_t type;

    (void)zip_file_get_external_attributes(zip, at, 0, &system, &attributes);
    type = attributes >> 16 & S_IFMT;
    return type != 0 && type != S_IFREG && type != S_IFDIR;
}

/* Reading on to the end makes libzip compare the checksum. */
static int read_content(zip_t *zip, zip_uint64_t at, uint8_t *out,
                        zip_uint64_t size)
{
    zip_file_t *file = zip_fopen_index(zip, at, 0);
    uint8_t more;
    int is_good = file != NULL &&
                  zip_fread(file, out, size) == (zip_int64_t)size &&
                  zip_fread(file, &more, 1) == 0;

    return (file == NULL || zip_fclose(file) == 0) && is_good;
}

static vt_status read_file(zip_t *zip, zip_uint64_t at, struct vt_bundle *out,
                           struct vt_err *err)
{
    const char *path = zip_get_name(zip, at, ZIP_FL_ENC_RAW);
    uint8_t *content = NULL;
    zip_stat_t info;
    vt_status status;

    if (path == NULL || zip_stat_index(zip, at, 0, &info) != 0) {
        return vt_err_set(err, VT_E_INVALID, "the archive is damaged");
    }
    if (is_special(zip, at)) {
        return refuse(err, VT_E_INVALID, path,
                      "is a link or a device; a bundle has only plain files");
    }
    if (info.size == 0 && path[0] != '\0' && path[strlen(path) - 1] == '/') {
        return VT_OK; /* Other packers list folders too. */
    }
    status = add_file(out, path, info.size, &content, err);
    return status != VT_OK || read_content(zip, at, content, info.size)
               ? status
               : refuse(err, VT_E_INVALID, path, "is damaged or encrypted");
}

static vt_status open_archive(struct vt_view archive, int flags, zip_t **out,
                              struct vt_err *err)
{
    struct vt_err why = VT_ERR_INIT;

    *out = vt_zip_open(archive, flags, &why);
    return *out != NULL
               ? VT_OK
               : vt_err_set(err, VT_E_INVALID, "it is no valid ZIP archive: %s",
                            why.text);
}

vt_status vt_bundle_unpack(struct vt_view archive, struct vt_bundle *out,
                           struct vt_err *err)
{
    zip_t *zip = NULL;
    vt_status status = open_archive(archive, 0, &zip, err);

    for (zip_int64_t i = 0; status == VT_OK && i < zip_get_num_entries(zip, 0);
         i++) {
        status = read_file(zip, (zip_uint64_t)i, out, err);
    }
    zip_discard(zip);
    zip = NULL;
    status = status == VT_OK ? sort_files(out, err) : status;
    /* A reader that goes by the local headers must see the same files. This
     * check comes last, because its errors name no file. */
    if (status == VT_OK) {
        status = open_archive(archive, ZIP_CHECKCONS, &zip, err);
    }
    zip_discard(zip);
    return status;
}
