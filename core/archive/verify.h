/* SPDX-License-Identifier: Apache-2.0
 *
 * verify.h - reads all objects of one chain's archive, and checks them against
 * each other. It needs no node and no plugins, so it checks no seals. It writes
 * nothing, and a node may be appending meanwhile. Thread: any.
 */
#ifndef VT_ARCHIVE_VERIFY_H
#define VT_ARCHIVE_VERIFY_H

#include "base/hash.h"
#include "config/node_config.h"

struct vt_verify_args {
    const struct vt_archive_config *config; /* names a folder or a bucket */
    struct vt_hash chain_id;
    /* It begins one segment earlier, to check the link to this one. */
    uint64_t first_segment;
    void *ctx;
    /* Counts segments and then snapshots. */
    void (*progress)(void *ctx, uint64_t done, uint64_t total);
    /* An object is missing, damaged or wrong. The text is borrowed. */
    void (*damage)(void *ctx, const char *text);
    /* These heights were never archived. */
    void (*gap)(void *ctx, uint64_t first, uint64_t last);
};

/* What was found intact. */
struct vt_verified {
    uint64_t segments, snapshots, blocks, txs;
    uint64_t first_height, last_height;
    struct vt_hash last_id;
};

/* Returns VT_OK if it came to the end, whatever it found; VT_E_NOTFOUND if the
 * archive has nothing of the chain; VT_E_INVALID, also for a first segment
 * beyond the end; VT_E_IO or VT_E_NOMEM. */
vt_status vt_archive_verify(const struct vt_verify_args *args,
                            struct vt_verified *out, struct vt_err *err);
/* The same for a catalog that was just initialised. It ignores args->config. */
struct vt_catalog;
vt_status vt_catalog_verify(struct vt_catalog *catalog,
                            const struct vt_verify_args *args,
                            struct vt_verified *out, struct vt_err *err);

#endif
