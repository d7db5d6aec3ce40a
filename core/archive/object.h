/* SPDX-License-Identifier: Apache-2.0
 *
 * object.h - the format of every object: a header, a table, and frames that are
 * compressed one by one. README.md has the bytes. Private to core/archive.
 * Thread: any.
 */
#ifndef VT_ARCHIVE_OBJECT_H
#define VT_ARCHIVE_OBJECT_H

#include "base/buf.h"
#include "base/hash.h"

#define VT_OBJECT_HEADER_LEN 108u
#define VT_OBJECT_ROW_LEN 48u
#define VT_OBJECT_FRAMES_MAX 4096u
#define VT_OBJECT_FRAME_MAX ((size_t)256 << 20) /* bytes, compressed or not */
#define VT_OBJECT_MAX ((size_t)512 << 20)

enum vt_object_kind {
    VT_OBJECT_SEGMENT = 1,
    VT_OBJECT_INDEX = 2,
    VT_OBJECT_SNAPSHOT = 3,
    VT_OBJECT_STATE = 4
};

struct vt_object_name {
    enum vt_object_kind kind;
    uint64_t group; /* the level of an index, the height of a state, or 0 */
    uint64_t number;
};

struct vt_object_header {
    struct vt_object_name name;
    struct vt_hash chain_id;
    uint8_t archive_id[16];
    /* These four are 0 except in segments and snapshots. */
    uint64_t first, last; /* heights */
    uint64_t since;       /* the archive has no gap from there to `last` */
    uint64_t work;        /* of replaying all segments up to this object */
};

struct vt_object_frame {
    uint64_t key; /* never lower than that of the frame before */
    uint64_t offset;
    uint32_t stored_len, plain_len;
    struct vt_hash checksum;
};

/* What precedes the frames. It owns `frames`. */
struct vt_object {
    struct vt_object_header header;
    struct vt_object_frame *frames;
    uint32_t count;
};

/* Returns the length of header, table and checksum, given the start of an
 * object; 0 if that cannot be an object of this format. */
size_t vt_object_prefix_len(struct vt_view start);
/* Ignores bytes after the prefix. Returns VT_OK, VT_E_NOMEM, VT_E_CORRUPT for
 * damage, or VT_E_UNSUPPORTED for what a later release may have written. */
vt_status vt_object_parse(struct vt_view start, struct vt_object *out,
                          struct vt_err *err);
void vt_object_fini(struct vt_object *object);
/* Returns the last frame whose key is at most `key`, or else 0. */
uint32_t vt_object_find(const struct vt_object *object, uint64_t key);
/* Checks a frame and replaces the content of `out` with its plain bytes.
 * Returns VT_OK, VT_E_CORRUPT or VT_E_NOMEM. */
vt_status vt_object_unpack(const struct vt_object_frame *frame,
                           struct vt_view stored, struct vt_buf *out,
                           struct vt_err *err);
/* Whether the checksums of all frames hold, given the object's bytes. */
int vt_object_is_whole(const struct vt_object *object, struct vt_view bytes);

/* An object being made. Failures are reported by vt_object_finish. */
struct vt_object_writer {
    struct vt_buf table, frames;
};
void vt_object_writer_init(struct vt_object_writer *writer);
/* Leaves the writer empty and usable. */
void vt_object_writer_fini(struct vt_object_writer *writer);
void vt_object_add(struct vt_object_writer *writer, uint64_t key,
                   const struct vt_buf *plain);
/* Fills the empty buffer `out`. Returns VT_OK, VT_E_LIMIT or VT_E_NOMEM. */
vt_status vt_object_finish(const struct vt_object_writer *writer,
                           const struct vt_object_header *header,
                           struct vt_buf *out);

#endif
