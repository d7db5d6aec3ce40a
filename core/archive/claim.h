/* SPDX-License-Identifier: Apache-2.0
 *
 * claim.h - lets only one writer at a time create an object, on a server that
 * cannot refuse to overwrite. It needs reads that show every finished write.
 * Private to core/archive. Thread: the bucket's writer.
 */
#ifndef VT_ARCHIVE_CLAIM_H
#define VT_ARCHIVE_CLAIM_H

#include "archive/bucket.h"
#include "base/hash.h"

struct vt_claim_writer {
    struct vt_bucket *bucket; /* only `read` and `replace` are used */
    const _Atomic int *stop;
    uint64_t upload_ns; /* how long a claim lasts; the same for all writers */
    /* The last claim that it has won. */
    struct vt_hash subject; /* of the name and the content */
    uint64_t round, since_ns;
};

/* On VT_OK the object is absent, and nobody else writes it before
 * *deadline_ns of the monotonic clock, by when the upload must have ended.
 * Returns VT_E_STATE if it exists, and otherwise VT_E_IO. It waits while an
 * earlier claim lasts, unless *stop is set. */
vt_status vt_claim(struct vt_claim_writer *c, const char *name,
                   struct vt_view bytes, uint64_t *deadline_ns,
                   struct vt_err *err);

#endif
