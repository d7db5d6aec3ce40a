/* SPDX-License-Identifier: Apache-2.0
 *
 * bucket.h - named byte strings that are written once, in a folder or on an S3
 * server. Private to core/archive. Thread: any, but only one thread writes.
 */
#ifndef VT_ARCHIVE_BUCKET_H
#define VT_ARCHIVE_BUCKET_H

#include "base/buf.h"
#include "config/node_config.h"

#define VT_OBJECT_NAME_MAX 160u

/* The first member of an implementation. Its errors name the object. */
struct vt_bucket {
    /* Returns VT_OK once the bytes are durable; VT_E_STATE if the name is
     * taken; VT_E_IO, after which the object is either whole or absent. */
    vt_status (*create)(struct vt_bucket *bucket, const char *name,
                        struct vt_view bytes, struct vt_err *err);
    /* Appends `len` bytes from `offset`, or fewer if the object ends before.
     * Returns VT_OK, VT_E_NOTFOUND, VT_E_IO or VT_E_NOMEM. */
    vt_status (*read)(struct vt_bucket *bucket, const char *name,
                      uint64_t offset, size_t len, struct vt_buf *out,
                      struct vt_err *err);
    /* Makes an object durable whose writer may have been killed. Returns VT_OK
     * or VT_E_IO. NULL if every visible object is durable. */
    vt_status (*sync)(struct vt_bucket *bucket, const char *name,
                      struct vt_err *err);
    void (*close)(struct vt_bucket *bucket);
    /* As create, but takes the place of a damaged object. After VT_E_IO, the
     * name has either the old bytes or the new ones. */
    vt_status (*replace)(struct vt_bucket *bucket, const char *name,
                         struct vt_view bytes, struct vt_err *err);
};

/* Neither function touches the storage. They borrow their arguments, and return
 * VT_OK, VT_E_INVALID for a bad option, or VT_E_NOMEM. */
vt_status vt_folder_new(const char *path, struct vt_bucket **out,
                        struct vt_err *err);
/* A request is repeated after a failure that may pass, for at most a minute,
 * and ends early once *stop is set. */
vt_status vt_s3_new(const struct vt_archive_config *config,
                    const _Atomic int *stop, struct vt_bucket **out,
                    struct vt_err *err);

#endif
