/* SPDX-License-Identifier: Apache-2.0
 *
 * archive_note.h - what a data node tells its peers about its archive.
 *
 * A frame of kind VT_FRAME_ARCHIVES holds a note for each chain: chain id 32,
 * first height u64, last height u64, var URL. Thread: any.
 */
#ifndef VT_WIRE_ARCHIVE_NOTE_H
#define VT_WIRE_ARCHIVE_NOTE_H

#include "base/buf.h"
#include "base/hash.h"

#define VT_ARCHIVE_URL_MAX 150u

struct vt_archive_note {
    struct vt_hash chain_id;
    uint64_t first_height, last_height; /* both 0: it holds nothing */
    struct vt_view url;                 /* of its API, borrowed; may be empty */
};

/* Returns 1 for http[s]://HOST:PORT. */
int vt_archive_url_ok(struct vt_view url);
/* Appends a note. Returns out->failed. */
vt_status vt_archive_note_encode(const struct vt_archive_note *note,
                                 struct vt_buf *out);
/* Reads the next note. Returns VT_OK or VT_E_CORRUPT. */
vt_status vt_archive_note_decode(struct vt_rd *rd, struct vt_archive_note *out);

#endif
