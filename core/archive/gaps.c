/* SPDX-License-Identifier: Apache-2.0
 *
 * gaps.c - the blocks that an archive skipped and got later. Segments are
 * numbered in the order of their heights, so each such range has a catalog of
 * its own, which is named after the range's last height.
 */
#include "archive/inside.h"

#include "base/alloc.h"
#include "base/status.h"

#include <inttypes.h>

static vt_status find_gap(struct vt_archive *a, uint64_t last,
                          struct vt_gap **out, struct vt_err *err)
{
    struct vt_bucket *bucket = NULL;

    for (size_t i = 0; i < a->gap_count; i++) {
        if (a->gaps[i]->last == last) {
            *out = a->gaps[i];
            return VT_OK;
        }
    }
    if (a->gap_count == VT_GAPS_MAX) {
        return vt_err_set(err, VT_E_LIMIT,
                          "the archive has more than %u gaps; begin a new one, "
                          "or set [chain] archive_from to %" PRIu64,
                          VT_GAPS_MAX, last + 1);
    }
    *out = vt_alloc(sizeof **out);
    if (*out == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for an archive");
    }
    if (vt_archive_new_bucket(a, &bucket, err) != VT_OK) {
        vt_free(*out);
        return err->code;
    }
    (*out)->last = last;
    vt_catalog_init(&(*out)->catalog, bucket, &a->catalog.chain_id);
    (*out)->catalog.gap = last;
    (*out)->catalog.rewrites_newest = 1;
    a->gaps[a->gap_count] = *out;
    a->gap_count++;
    return VT_OK;
}

/* Sets *out to the newest segment that begins at or below a height, or zero. */
static vt_status seek(struct vt_catalog *catalog, uint64_t height,
                      struct vt_object_header *out, struct vt_err *err)
{
    const struct vt_series segments = vt_catalog_contents(catalog).segments;
    struct vt_object object;
    const vt_status status =
        vt_catalog_seek(catalog, &segments, height, &object, err);

    *out = status == VT_OK ? object.header : (struct vt_object_header){0};
    vt_object_fini(&object);
    return status == VT_E_NOTFOUND ? VT_OK : status;
}

/* Finds the segment that has the block below `since`. If there is none, *below
 * is the nearest one, and *gap is where that block belongs. */
static vt_status look_below(struct vt_archive *a, uint64_t since,
                            struct vt_object_header *below, struct vt_gap **gap,
                            struct vt_err *err)
{
    vt_status status = seek(&a->catalog, since - 1, below, err);
    /* A lost segment must not hide the gap beside it. */
    const int is_unsure = status == VT_E_CORRUPT;
    const struct vt_err why = *err;
    struct vt_series filled;

    if ((status != VT_OK && !is_unsure) || below->last + 1 >= since) {
        return status;
    }
    status = find_gap(a, since - 1, gap, err);
    if (status != VT_OK) {
        return status;
    }
    filled = vt_catalog_contents(&(*gap)->catalog).segments;
    /* A complete one is not opened again, because that hides it from readers.
     */
    if (filled.newest.last + 1 < since) {
        status = vt_segments_open(&(*gap)->catalog, err);
        filled = vt_catalog_contents(&(*gap)->catalog).segments;
    }
    if (is_unsure && filled.count == 0) {
        return vt_err_set(err, VT_E_CORRUPT, "%s", why.text);
    }
    *below = filled.count > 0 ? filled.newest : *below;
    return status;
}

vt_status vt_gaps_survey(struct vt_archive *a, uint64_t wanted, uint64_t *since,
                         struct vt_gap **gap, uint64_t *next,
                         struct vt_err *err)
{
    *since = vt_catalog_contents(&a->catalog).segments.newest.since;
    *gap = NULL;
    while (*since > 1) {
        struct vt_object_header below;
        struct vt_gap *found = NULL;
        const vt_status status = look_below(a, *since, &below, &found, err);

        if (status != VT_OK) {
            return status == VT_E_LIMIT && *since <= wanted ? VT_OK : status;
        }
        if (below.last + 1 < *since) {
            *next = below.last < wanted ? wanted : below.last + 1;
            *gap = *next < *since ? found : NULL;
            break;
        }
        *since = below.since < *since ? below.since : *since - 1;
    }
    return VT_OK;
}

struct vt_catalog *vt_gaps_catalog_of(struct vt_archive *a, uint64_t height)
{
    for (size_t i = 0; i < a->gap_count; i++) {
        const struct vt_object_header newest =
            vt_catalog_contents(&a->gaps[i]->catalog).segments.newest;

        if (height > 0 && newest.since <= height && height <= newest.last) {
            return &a->gaps[i]->catalog;
        }
    }
    return &a->catalog;
}

void vt_gaps_free(struct vt_archive *a)
{
    for (size_t i = 0; i < a->gap_count; i++) {
        vt_catalog_fini(&a->gaps[i]->catalog);
        vt_free(a->gaps[i]);
    }
}
