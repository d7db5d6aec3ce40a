/* SPDX-License-Identifier: Apache-2.0
 *
 * segments.h - the blocks of an archive. A segment holds consecutive blocks. It
 * counts once it is durable, has been read back, and is in the index. Private
 * to core/archive. Threads and errors are those of catalog.h.
 */
#ifndef VT_ARCHIVE_SEGMENTS_H
#define VT_ARCHIVE_SEGMENTS_H

#include "archive/catalog.h"
#include "archive/record.h"

/* Scans the bucket, completes what an earlier writer left, and publishes. */
vt_status vt_segments_open(struct vt_catalog *catalog, struct vt_err *err);
/* Gives the last height, including the segments that are lost or damaged at the
 * end. Each of those counts for one block if its index does not tell. */
vt_status vt_segments_end(struct vt_catalog *catalog, uint64_t *out,
                          struct vt_err *err);
/* Writes the index objects that are due with a segment again, if one is lost.
 * That needs the objects of the earlier segments. */
vt_status vt_segments_reindex(struct vt_catalog *catalog, uint64_t number,
                              struct vt_err *err);

/* The next segment, while it is in memory. */
struct vt_draft {
    struct vt_object_writer writer;
    struct vt_buf frame; /* not compressed yet */
    uint64_t frame_first;
    uint64_t first, last; /* 0 while it is empty */
    uint64_t bytes, work;
    /* After VT_E_DENIED, its block that the lost segment did not have. */
    uint64_t fork_height;
    struct vt_hash fork_id;
};
void vt_draft_init(struct vt_draft *draft);
/* Leaves the draft empty and usable. */
void vt_draft_fini(struct vt_draft *draft);
/* Adds the record of the next height. Failures show when it is appended. */
void vt_draft_add(struct vt_draft *draft, uint64_t height,
                  struct vt_view record, uint64_t work);
/* Stores and publishes a draft, and empties it. After VT_E_IO the call may be
 * repeated with the unchanged draft; after other errors, open again. Returns
 * VT_E_DENIED if it would take the place of a segment of another history. */
vt_status vt_segments_append(struct vt_catalog *catalog, struct vt_draft *draft,
                             struct vt_err *err);
/* The same for a segment that was lost, which it does not index.
 * *below is the segment before it, or zero, and becomes the new one. */
vt_status vt_segments_restore(struct vt_catalog *catalog, uint64_t number,
                              struct vt_object_header *below,
                              struct vt_draft *draft, struct vt_err *err);

/* Keeps the last frame, so that reading in order is cheap. It starts zeroed. */
struct vt_cursor {
    const struct vt_catalog *catalog; /* of the segment */
    struct vt_object segment;
    struct vt_buf frame;
    uint32_t frame_end; /* its number plus 1; 0: there is none */
    struct vt_rd rest;
    uint64_t next; /* the height with which `rest` begins */
    int reads_all; /* also what the catalog refuses; vt_cursor_fini ends that */
};
void vt_cursor_fini(struct vt_cursor *cursor);
/* These also return VT_E_NOTFOUND. The caller ends `out` with vt_archived_fini.
 */
vt_status vt_segments_read(struct vt_catalog *catalog, struct vt_cursor *cursor,
                           uint64_t height, struct vt_archived *out,
                           struct vt_err *err);
/* Finds a transaction and its index, or a block if `index` is NULL. */
vt_status vt_segments_find(struct vt_catalog *catalog, const struct vt_hash *id,
                           struct vt_archived *out, uint32_t *index,
                           struct vt_err *err);

#endif
