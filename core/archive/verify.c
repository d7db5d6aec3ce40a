/* SPDX-License-Identifier: Apache-2.0
 *
 * verify.c - see verify.h.
 */
#include "archive/verify.h"

#include "archive/index.h"
#include "archive/segments.h"
#include "archive/snapshots.h"
#include "base/alloc.h"
#include "base/status.h"

#include <inttypes.h>

#define GAPS_NESTED_MAX 16u

/* The segments of the archive's own catalog, or of one that fills a gap. */
struct series {
    struct vt_catalog *catalog;
    struct vt_contents contents;
    uint32_t depth;
    /* The segment before this one, unless that was skipped or damaged. */
    int has_before;
    struct vt_object_header before;
};

struct walk {
    struct vt_catalog *catalog; /* the archive's own */
    const struct vt_verify_args *args;
    struct vt_verified *out;
    uint64_t next; /* the height after the last segment; 0: not known */
    /* What the header above this height must say. */
    uint64_t height;
    struct vt_hash id, receipts_root;
};

/* Damage is reported and passed over. Other failures end the walk. */
static vt_status tolerate(const struct walk *w, vt_status status,
                          const struct vt_err *err)
{
    if (status == VT_E_CORRUPT) {
        w->args->damage(w->args->ctx, err->text);
    }
    return status == VT_E_CORRUPT ? VT_OK : status;
}

/* ---- blocks -------------------------------------------------------------- */

static vt_status receipts_root(const struct vt_archived *archived,
                               struct vt_hash *out, struct vt_err *err)
{
    const uint32_t count = archived->block->header.tx_count;
    struct vt_hash *leaves = vt_alloc_array(count, sizeof *leaves);
    vt_status status = leaves == NULL ? VT_E_NOMEM : VT_OK;

    if (status == VT_OK) {
        vt_receipt_leaves(archived->receipts, count, leaves);
        status = vt_merkle_root(leaves, count, out);
    }
    vt_free(leaves);
    return status == VT_OK
               ? VT_OK
               : vt_err_set(err, VT_E_NOMEM, "no memory for receipts");
}

/* A broken link does not keep the following blocks from being checked. */
static void check_link(const struct walk *w, const struct vt_header *header)
{
    const int follows = header->height == w->height + 1;
    struct vt_err err = VT_ERR_INIT;

    if (!vt_hash_eq(&header->chain_id, &w->catalog->chain_id)) {
        (void)vt_err_set(&err, VT_E_CORRUPT,
                         "block %" PRIu64 " belongs to another chain",
                         header->height);
    } else if (follows && !vt_hash_eq(&header->parent, &w->id)) {
        (void)vt_err_set(&err, VT_E_CORRUPT,
                         "block %" PRIu64 " does not follow block %" PRIu64
                         ": the archive mixes two histories",
                         header->height, w->height);
    } else if (follows && w->height > 0 &&
               !vt_hash_eq(&header->receipts_root, &w->receipts_root)) {
        (void)vt_err_set(&err, VT_E_CORRUPT,
                         "the receipts of block %" PRIu64
                         " do not fit the next header",
                         w->height);
    }
    (void)tolerate(w, err.code, &err);
}

static vt_status check_block(struct walk *w, const struct series *s,
                             struct vt_cursor *cursor, uint64_t height,
                             struct vt_index_entries *entries,
                             struct vt_err *err)
{
    struct vt_archived archived;
    vt_status status =
        vt_segments_read(s->catalog, cursor, height, &archived, err);
    const struct vt_block *block = archived.block;

    if (status != VT_OK) {
        return status;
    }
    check_link(w, &block->header);
    status = receipts_root(&archived, &w->receipts_root, err);
    w->height = w->out->last_height = height;
    w->id = w->out->last_id = block->id;
    w->out->first_height =
        w->out->blocks++ == 0 ? height : w->out->first_height;
    w->out->txs += block->header.tx_count;
    vt_index_add(entries, s->contents.archive_id, &block->id, height);
    for (uint32_t i = 0; i < block->header.tx_count; i++) {
        vt_index_add(entries, s->contents.archive_id, &block->txs[i].id,
                     height);
    }
    vt_archived_fini(&archived);
    return status;
}

/* An announcement rests on `since`, and a search on the order of heights. */
static int is_in_place(const struct series *s,
                       const struct vt_object_header *header)
{
    const uint64_t next = s->before.last + 1;
    const uint64_t since =
        header->first == next && next > 1 ? s->before.since : header->first;

    return header->first > 0 && header->first <= header->last &&
           header->last <= s->contents.segments.newest.last &&
           (!s->has_before ||
            (header->first >= next && header->since == since));
}

static vt_status check_gap(struct walk *w, uint64_t last, uint32_t depth,
                           struct vt_err *err);

static vt_status check_segment(struct walk *w, struct series *s,
                               uint64_t number, struct vt_err *err)
{
    const struct vt_object_name name = {VT_OBJECT_SEGMENT, 0, number};
    struct vt_cursor cursor = {.catalog = s->catalog};
    struct vt_index_entries entries = {0};
    vt_status status = vt_catalog_open(s->catalog, name, &cursor.segment, err);
    const struct vt_object_header header = cursor.segment.header;

    if (status == VT_OK && !is_in_place(s, &header)) {
        status = vt_catalog_malformed(s->catalog, name, err);
    }
    if (status == VT_OK && w->next != 0 && header.first > w->next) {
        status = check_gap(w, header.first - 1, s->depth + 1, err);
    }
    s->has_before = status == VT_OK;
    s->before = header;
    w->next = status == VT_OK ? header.last + 1 : 0;
    for (uint64_t h = header.first; status == VT_OK && h <= header.last; h++) {
        status = check_block(w, s, &cursor, h, &entries, err);
    }
    vt_cursor_fini(&cursor);
    if (status == VT_E_NOTFOUND) {
        status = vt_catalog_malformed(s->catalog, name, err);
    }
    if (status == VT_OK) {
        w->out->segments++;
        /* The index of the newest segment may not be written yet. */
        status = vt_index_verify(s->catalog, number, &entries,
                                 number + 1 == s->contents.segments.count, err);
    }
    vt_index_entries_fini(&entries);
    return tolerate(w, status, err);
}

/* Goes through the blocks up to `last` that the archive has fetched later. */
static vt_status check_gap(struct walk *w, uint64_t last, uint32_t depth,
                           struct vt_err *err)
{
    struct series s = {.catalog = vt_alloc(sizeof *s.catalog),
                       .depth = depth,
                       .has_before = 1};
    vt_status status = VT_OK;

    if (s.catalog == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for an archive");
    }
    vt_catalog_init(s.catalog, w->catalog->bucket, &w->catalog->chain_id);
    s.catalog->gap = last;
    if (depth <= GAPS_NESTED_MAX) {
        status = vt_catalog_survey(s.catalog, &s.contents, err);
    }
    for (uint64_t n = 0; status == VT_OK && n < s.contents.segments.count;
         n++) {
        status = check_segment(w, &s, n, err);
    }
    if (status == VT_OK && w->next != 0 && w->next <= last) {
        w->args->gap(w->args->ctx, w->next, last);
    }
    s.catalog->bucket = NULL; /* it is borrowed */
    vt_catalog_fini(s.catalog);
    vt_free(s.catalog);
    return status;
}

/* ---- snapshots ----------------------------------------------------------- */

/* The block that proves the root may not be archived yet, or be damaged. */
static vt_status check_root(const struct walk *w,
                            const struct vt_snapshot_info *snapshot,
                            struct vt_err *err)
{
    struct vt_cursor cursor = {0};
    struct vt_archived above;
    vt_status status = vt_segments_read(w->catalog, &cursor,
                                        snapshot->height + 1, &above, err);

    if (status == VT_E_NOTFOUND || status == VT_E_CORRUPT) {
        status = VT_OK;
    } else if (status == VT_OK &&
               !vt_hash_eq(&above.block->header.state_root, &snapshot->root)) {
        status = vt_err_set(err, VT_E_CORRUPT,
                            "the snapshot of height %" PRIu64
                            " has another root than the next header",
                            snapshot->height);
    }
    vt_archived_fini(&above);
    vt_cursor_fini(&cursor);
    return status;
}

static vt_status check_snapshot(const struct walk *w, uint64_t number,
                                struct vt_err *err)
{
    struct vt_snapshot_info snapshot;
    vt_status status = vt_snapshots_verify(w->catalog, number, &snapshot, err);

    if (status == VT_OK) {
        status = check_root(w, &snapshot, err);
    }
    w->out->snapshots += status == VT_OK;
    return tolerate(w, status, err);
}

/* ---- the whole archive --------------------------------------------------- */

vt_status vt_catalog_verify(struct vt_catalog *catalog,
                            const struct vt_verify_args *args,
                            struct vt_verified *out, struct vt_err *err)
{
    struct walk w = {
        .catalog = catalog, .args = args, .out = out, .id = catalog->chain_id};
    struct series own = {.catalog = catalog};
    vt_status status = vt_catalog_survey(catalog, &own.contents, err);
    const uint64_t segments = own.contents.segments.count;
    const uint64_t total = segments + own.contents.snapshots.count;
    /* The progress counts on through the snapshots. */
    const uint64_t first =
        args->first_segment < segments ? args->first_segment : segments;

    *out = (struct vt_verified){0};
    if (status == VT_OK && total == 0) {
        return vt_err_set(err, VT_E_NOTFOUND, "the archive has no blocks");
    }
    if (status == VT_OK && args->first_segment >= total) {
        return vt_err_set(err, VT_E_INVALID,
                          "--from %" PRIu64
                          " lies beyond the end: the archive has %" PRIu64
                          " segments and snapshots of this chain",
                          args->first_segment, total);
    }
    own.has_before = first <= 1;
    w.next = first <= 1;
    for (uint64_t done = first > 0 ? first - 1 : 0;
         status == VT_OK && done < total; done++) {
        args->progress(args->ctx, done, total);
        status = done < segments ? check_segment(&w, &own, done, err)
                                 : check_snapshot(&w, done - segments, err);
    }
    return status;
}

vt_status vt_archive_verify(const struct vt_verify_args *args,
                            struct vt_verified *out, struct vt_err *err)
{
    static const _Atomic int never = 0;
    struct vt_catalog *catalog = vt_alloc(sizeof *catalog);
    struct vt_bucket *bucket = NULL;
    vt_status status;

    *out = (struct vt_verified){0};
    if (catalog == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for an archive");
    }
    status = args->config->folder[0] != '\0'
                 ? vt_folder_new(args->config->folder, &bucket, err)
                 : vt_s3_new(args->config, &never, &bucket, err);
    if (status == VT_OK) {
        vt_catalog_init(catalog, bucket, &args->chain_id);
        status = vt_catalog_verify(catalog, args, out, err);
        vt_catalog_fini(catalog);
    }
    vt_free(catalog);
    return status;
}
