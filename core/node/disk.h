/* SPDX-License-Identifier: Apache-2.0
 *
 * disk.h - a chain's share of the disk: looked at while blocks come, and when
 * it is used up the chain is halted here before the others have no room.
 */
#ifndef VT_NODE_DISK_H
#define VT_NODE_DISK_H

#include "base/status.h"

#include <stdint.h>

#define VT_DISK_WHY_BYTES 200u

struct vt_disk_share {
    const char *dir;    /* of the chain, borrowed */
    uint64_t max_bytes; /* 0: no limit, nothing is looked at */
    uint64_t looked_ns;
    char why[VT_DISK_WHY_BYTES];
};

/* Looks at most once in ten seconds. Returns 1 when the files take more than
 * they may; why has the numbers and the cure. Thread: the chain's. */
int vt_disk_is_used_up(struct vt_disk_share *share);

/* The functions below may block and run on any thread. */

/* Bytes that the files of a chain's folder take on the disk. */
uint64_t vt_disk_used(const char *dir);

struct vt_disk_space {
    uint64_t size_bytes, free_bytes;
    const char *lacks; /* "space" or "inodes" when it is full, else NULL */
};
/* Returns 0 if the file system of dir does not tell. */
int vt_disk_space(const char *dir, struct vt_disk_space *out);
/* For work that can wait. Returns VT_OK, or VT_E_LIMIT with the cure if no more
 * than a reserve is left of the disk or of max_bytes, which may be 0. */
vt_status vt_disk_check_reserve(const char *dir, uint64_t max_bytes,
                                struct vt_err *err);
/* Tries with a temporary file whether the largest file of a chain's folder
 * could grow by 1 MiB. Returns 0 or the errno. */
int vt_disk_probe(const char *dir);
/* After a failed fsync Linux keeps unwritten pages as if they were on the disk.
 * Dropping them lets the recovery of a closed store see what really is. */
void vt_disk_drop_cache(const char *dir);

/* Notes in a chain's folder that it has stopped in order and without a failure.
 * Without the note the next start is only slower, so errors are ignored. */
void vt_disk_note_clean_stop(const char *dir);
/* Returns 1 if that note was there and is now durably gone. */
int vt_disk_take_clean_stop(const char *dir);

#endif
