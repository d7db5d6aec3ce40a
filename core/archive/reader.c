/* SPDX-License-Identifier: Apache-2.0
 *
 * reader.c - see reader.h.
 */
#include "archive/reader.h"

#include "archive/index.h"
#include "archive/inside.h"
#include "base/alloc.h"
#include "base/status.h"

struct vt_archive_reader {
    const struct vt_archive_config *config;
    struct vt_catalog own, gap; /* Each is open once it has a bucket. */
    struct vt_cursor cursor;
    uint64_t lost_last; /* of the lost segments that end the archive; or 0 */
    _Atomic int stop;   /* never set */
};

static void close_catalog(struct vt_catalog *catalog)
{
    if (catalog->bucket != NULL) {
        vt_catalog_fini(catalog);
        catalog->bucket = NULL;
    }
}

/* After a scan has met damage: finds the intact segments, provided that the
 * archive's last height is known. */
static int salvage(struct vt_catalog *catalog, struct vt_contents *out)
{
    struct vt_series *segments = &out->segments;
    struct vt_err unused = VT_ERR_INIT;
    uint64_t low;
    uint64_t high;
    uint64_t count;

    if (vt_catalog_survey(catalog, out, &unused) != VT_OK ||
        segments->newest.last == 0) {
        return 0;
    }
    count = segments->count;
    segments->count = segments->newest.name.number + 1;
    for (uint64_t n = segments->count; n < count; n++) {
        if (vt_index_heights(catalog, n, &low, &high, &unused) != VT_OK) {
            return 0;
        }
    }
    return 1;
}

static vt_status open_catalog(struct vt_archive_reader *reader,
                              struct vt_catalog *catalog,
                              const struct vt_hash *chain_id, uint64_t gap,
                              struct vt_err *err)
{
    const struct vt_archive_config *config = reader->config;
    struct vt_bucket *bucket = NULL;
    struct vt_contents contents;
    vt_status status = config->folder[0] != '\0'
                           ? vt_folder_new(config->folder, &bucket, err)
                           : vt_s3_new(config, &reader->stop, &bucket, err);

    if (status != VT_OK) {
        return status;
    }
    vt_cursor_fini(&reader->cursor);
    close_catalog(catalog);
    bucket->sync = NULL; /* The folder may be mounted read-only. */
    vt_catalog_init(catalog, bucket, chain_id);
    catalog->gap = gap;
    catalog->rewrites_newest = 1;
    status = vt_catalog_scan(catalog, &contents, err);
    if (status == VT_E_CORRUPT && salvage(catalog, &contents)) {
        status = VT_OK;
    }
    if (status == VT_OK) {
        vt_catalog_publish(catalog, &contents);
    }
    return status;
}

static struct vt_object_header newest_of(struct vt_catalog *catalog)
{
    return catalog->bucket == NULL
               ? (struct vt_object_header){0}
               : vt_catalog_contents(catalog).segments.newest;
}

static struct vt_object_name name_after(struct vt_catalog *catalog)
{
    return (struct vt_object_name){VT_OBJECT_SEGMENT, 0,
                                   vt_catalog_contents(catalog).segments.count};
}

/* A segment that a running node has added since the scan is not lost. */
static vt_status find_lost_end(struct vt_archive_reader *reader,
                               struct vt_err *err)
{
    struct vt_catalog *own = &reader->own;
    vt_status status = VT_OK;

    for (struct vt_object_name name = name_after(own); status == VT_OK;
         name.number++) {
        uint64_t first;
        uint64_t last;

        status = vt_index_heights(own, name.number, &first, &last, err);
        if (status == VT_OK && vt_catalog_confirm(own, name, err) != VT_OK) {
            reader->lost_last = last;
        }
        /* A damaged segment without an index object had at least one block. */
        if (status == VT_E_NOTFOUND &&
            vt_catalog_has(own, name, err) == VT_OK &&
            vt_catalog_confirm(own, name, err) != VT_OK) {
            reader->lost_last =
                1 + (reader->lost_last > 0 ? reader->lost_last
                                           : newest_of(own).last);
        }
    }
    return status == VT_E_NOTFOUND ? VT_OK : status;
}

vt_status vt_archive_reader_open(const struct vt_archive_config *config,
                                 const struct vt_hash *chain_id,
                                 struct vt_archive_reader **out, uint64_t *last,
                                 struct vt_err *err)
{
    struct vt_archive_reader *reader = vt_alloc(sizeof *reader);
    vt_status status;

    *out = reader;
    *last = 0;
    if (reader == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for an archive");
    }
    reader->config = config;
    status = open_catalog(reader, &reader->own, chain_id, 0, err);
    status = status == VT_OK ? find_lost_end(reader, err) : status;
    *last = reader->lost_last > 0 ? reader->lost_last
                                  : newest_of(&reader->own).last;
    return status;
}

/* The first height of the segment above a height that the archive skipped. */
static vt_status find_above(struct vt_catalog *own, uint64_t height,
                            uint64_t *out, struct vt_err *err)
{
    const struct vt_series segments = vt_catalog_contents(own).segments;
    struct vt_object_name name = {VT_OBJECT_SEGMENT, 0, 0};
    struct vt_object object;
    vt_status status = vt_catalog_seek(own, &segments, height, &object, err);

    name.number = status == VT_OK ? object.header.name.number + 1 : 0;
    vt_object_fini(&object);
    if (status == VT_OK || status == VT_E_NOTFOUND) {
        status = vt_catalog_open(own, name, &object, err);
        *out = object.header.first;
        vt_object_fini(&object);
    }
    /* A lost segment must not hide the newest gap. */
    if (status == VT_E_CORRUPT) {
        *out = segments.newest.since;
        return VT_OK;
    }
    return status;
}

/* A gap is named after its last height, and may itself begin above another. */
static vt_status open_gap(struct vt_archive_reader *reader, uint64_t height,
                          struct vt_err *err)
{
    uint64_t above = 0;
    vt_status status = find_above(&reader->own, height, &above, err);

    for (unsigned i = 0; status == VT_OK && i < VT_GAPS_MAX && height < above;
         i++) {
        status = open_catalog(reader, &reader->gap, &reader->own.chain_id,
                              above - 1, err);
        above = newest_of(&reader->gap).since;
    }
    return status;
}

/* `outcome` and err tell why the archive's own segments lack the block. They
 * stay unless a gap knows better. */
static vt_status read_gap(struct vt_archive_reader *reader, uint64_t height,
                          vt_status outcome, struct vt_archived *out,
                          struct vt_err *err)
{
    struct vt_err why = VT_ERR_INIT;
    vt_status status = open_gap(reader, height, &why);

    if (status == VT_OK) {
        status = reader->gap.bucket == NULL
                     ? VT_E_NOTFOUND
                     : vt_segments_read(&reader->gap, &reader->cursor, height,
                                        out, &why);
    }
    if (status == VT_OK || status == VT_E_NOTFOUND) {
        return status == VT_OK ? VT_OK : outcome;
    }
    return vt_err_set(err, status, "%s", why.text);
}

vt_status vt_archive_reader_read(struct vt_archive_reader *reader,
                                 uint64_t height, struct vt_archived *out,
                                 struct vt_err *err)
{
    const struct vt_object_header gap = newest_of(&reader->gap);
    const int is_in_gap = gap.since <= height && height <= gap.last;
    vt_status status = vt_segments_read(is_in_gap ? &reader->gap : &reader->own,
                                        &reader->cursor, height, out, err);

    if (status == VT_E_NOTFOUND && height > newest_of(&reader->own).last &&
        height <= reader->lost_last) {
        status =
            vt_catalog_confirm(&reader->own, name_after(&reader->own), err);
        return status == VT_OK ? VT_E_NOTFOUND : status;
    }
    if ((status != VT_E_NOTFOUND && status != VT_E_CORRUPT) || is_in_gap ||
        height >= newest_of(&reader->own).since) {
        return status;
    }
    return read_gap(reader, height, status, out, err);
}

void vt_archive_reader_close(struct vt_archive_reader *reader)
{
    if (reader != NULL) {
        vt_cursor_fini(&reader->cursor);
        close_catalog(&reader->gap);
        close_catalog(&reader->own);
        vt_free(reader);
    }
}
