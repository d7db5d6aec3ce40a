/* SPDX-License-Identifier: Apache-2.0
 *
 * catalog_write.c - stores an object, and decides whether it may take the place
 * of another one. See catalog.h.
 */
#include "archive/catalog.h"

#include "base/bytes.h"
#include "base/log.h"
#include "base/status.h"

#include <inttypes.h>
#include <stdio.h>

#define COPY_STEP ((size_t)8 << 20)

/* The prefix has the checksums of all frames, so it stands for the object. */
static vt_status compare(struct vt_bucket *bucket, const char *path,
                         struct vt_view bytes, struct vt_err *err)
{
    const size_t len = vt_object_prefix_len(bytes);
    struct vt_buf stored = VT_BUF_INIT(len);
    vt_status status = bucket->read(bucket, path, 0, len, &stored, err);

    if (status == VT_OK &&
        !vt_view_eq(vt_buf_view(&stored), vt_view_of(bytes.ptr, len))) {
        status = vt_err_set(err, VT_E_STATE,
                            "%s exists with other content; does another node "
                            "write to this archive?",
                            path);
    }
    vt_buf_fini(&stored);
    return status == VT_E_NOTFOUND ? VT_E_IO : status;
}

static vt_status read_all(struct vt_bucket *bucket, const char *path,
                          struct vt_buf *out, struct vt_err *err)
{
    vt_status status = VT_OK;

    for (size_t at = 0; status == VT_OK && out->len == at && at < VT_OBJECT_MAX;
         at += COPY_STEP) {
        status = bucket->read(bucket, path, at, COPY_STEP, out, err);
    }
    return status;
}

/* An object of another format or archive never counts as damaged. */
static int is_damaged(struct vt_view old, const struct vt_object_header *own)
{
    struct vt_err unused = VT_ERR_INIT;
    struct vt_object object;
    const vt_status status = vt_object_parse(old, &object, &unused);
    const int result = status != VT_OK
                           ? status == VT_E_CORRUPT
                           : memcmp(object.header.archive_id, own->archive_id,
                                    sizeof own->archive_id) == 0 &&
                                 !vt_object_is_whole(&object, old);

    vt_object_fini(&object);
    return result;
}

/* The copy is named after its content, so that a repeated attempt finds it and
 * a second damage gets a copy of its own. */
static vt_status replace(struct vt_bucket *bucket, const char *path,
                         struct vt_view old, struct vt_view bytes,
                         struct vt_err *err)
{
    char copy[VT_OBJECT_NAME_MAX];
    struct vt_hash checksum;
    vt_status status;

    vt_hash_plain(old.ptr, old.len, &checksum);
    (void)snprintf(copy, sizeof copy, "%.142s.damaged-%08" PRIx32, path,
                   vt_get_u32(checksum.b));
    status = bucket->create(bucket, copy, old, err);
    if (status == VT_OK || status == VT_E_STATE) {
        status = bucket->replace(bucket, path, bytes, err);
    }
    if (status != VT_OK) {
        return vt_err_wrap(err, "a damaged object cannot be replaced");
    }
    vt_log("archive", VT_LOG_WARN,
           "%s was damaged and has been replaced; its old bytes lie beside it",
           path);
    return VT_OK;
}

/* Deals with a name that is taken. One read may be short or garbled, so the
 * bytes that would be given up have to show the damage, too. */
static vt_status compare_or_replace(struct vt_catalog *catalog,
                                    const struct vt_object_header *header,
                                    const char *path, struct vt_view bytes,
                                    struct vt_err *err)
{
    struct vt_bucket *bucket = catalog->bucket;
    struct vt_buf old = VT_BUF_INIT(VT_OBJECT_MAX);
    struct vt_object_header unused;
    vt_status status = vt_catalog_probe(catalog, header->name, &unused, err);

    if (status == VT_OK || status == VT_E_CORRUPT) {
        return compare(bucket, path, bytes, err);
    }
    if (status == VT_E_NOTFOUND) {
        status = read_all(bucket, path, &old, err);
    }
    if (status == VT_OK) {
        status = is_damaged(vt_buf_view(&old), header)
                     ? replace(bucket, path, vt_buf_view(&old), bytes, err)
                     : compare(bucket, path, bytes, err);
    }
    vt_buf_fini(&old);
    return status == VT_E_NOTFOUND ? VT_E_IO : status;
}

vt_status vt_catalog_write(struct vt_catalog *catalog,
                           struct vt_object_header *header,
                           const struct vt_object_writer *writer,
                           struct vt_err *err)
{
    const struct vt_contents contents = vt_catalog_contents(catalog);
    struct vt_bucket *bucket = catalog->bucket;
    struct vt_buf bytes = VT_BUF_INIT(VT_OBJECT_MAX);
    char path[VT_OBJECT_NAME_MAX];
    vt_status status;

    header->chain_id = catalog->chain_id;
    memcpy(header->archive_id, contents.archive_id, sizeof header->archive_id);
    (void)vt_catalog_path(catalog, header->name, path);
    status = vt_object_finish(writer, header, &bytes);
    status = status == VT_OK
                 ? bucket->create(bucket, path, vt_buf_view(&bytes), err)
                 : vt_err_set(err, status, "%s cannot be made: %s", path,
                              vt_status_text(status));
    if (status == VT_E_STATE) {
        status =
            compare_or_replace(catalog, header, path, vt_buf_view(&bytes), err);
    }
    vt_catalog_uncache(catalog, header->name);
    vt_buf_fini(&bytes);
    return status;
}
