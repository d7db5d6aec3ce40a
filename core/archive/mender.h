/* SPDX-License-Identifier: Apache-2.0
 *
 * mender.h - finds the blocks that an archive lacks, and fetches them: those
 * that it once had to skip, and those of segments that are lost or damaged.
 * Private to core/archive. Thread: the archiver's.
 */
#ifndef VT_ARCHIVE_MENDER_H
#define VT_ARCHIVE_MENDER_H

#include "archive/inside.h"

/* Blocks on their way into segments. There is none while `last` is 0. */
struct vt_mending {
    uint64_t next, last;
    uint64_t end;       /* of the draft of a lost segment; 0: not chosen yet */
    int is_planned;     /* a gap's index was asked for that end */
    uint64_t after_gap; /* a height with no archived block right below, or 0 */
    struct vt_draft draft;
    int is_closed; /* the draft may be in the bucket, so it must not change */
    uint64_t due_ns;
    struct vt_err err; /* of the last attempt */
};

struct vt_mender {
    struct vt_archive *archive;
    int is_waiting; /* for blocks that will come soon */
    /* Skipped blocks. With the gaps that are filled, the range that begins at
     * `surveyed` reaches down to `since`. */
    uint64_t surveyed, since;
    struct vt_gap *gap;
    struct vt_mending skipped;
    /* The check of the segments, which goes down from `above`. It takes the
     * archive's own catalog, and then that of each gap. */
    struct vt_catalog *catalog;
    size_t next_catalog; /* 0 for the archive's own, or the gap's number + 1 */
    int is_checking;
    struct vt_object_header above;
    uint64_t unchecked;  /* the number of those below the absent ones */
    uint64_t sound_from; /* a segment below is lost or damaged; 0: none */
    uint64_t check_at_ns;
    struct vt_object_header below; /* the lost ones, which lie between */
    struct vt_mending lost;
    int must_reopen; /* the archive, because its newest segment has changed */
    /* The segments among which index objects are lost; none if end is 0. */
    uint64_t unindexed, unindexed_end;
};

void vt_mender_init(struct vt_mender *mender, struct vt_archive *archive);
/* Leaves it as new. */
void vt_mender_fini(struct vt_mender *mender);
/* One bounded step. Returns 1 if more can be done at once. */
int vt_mender_step(struct vt_mender *mender);
/* The height from which the archive has no gap, as far as is known. */
uint64_t vt_mender_since(const struct vt_mender *mender);
/* Returns what fails at present, or NULL. */
const char *vt_mender_trouble(const struct vt_mender *mender);

#endif
