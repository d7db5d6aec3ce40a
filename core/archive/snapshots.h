/* SPDX-License-Identifier: Apache-2.0
 *
 * snapshots.h - whole states in an archive. Private to core/archive. Threads
 * and errors are those of catalog.h.
 */
#ifndef VT_ARCHIVE_SNAPSHOTS_H
#define VT_ARCHIVE_SNAPSHOTS_H

#include "archive/catalog.h"
#include "ledger/state.h"

struct vt_snapshot_info {
    uint64_t height; /* it is the state after that block */
    struct vt_hash root;
    uint64_t objects, stored_bytes, plain_bytes;
};

/* Stores and publishes a state above the newest snapshot. */
vt_status vt_snapshots_append(struct vt_catalog *catalog, uint64_t height,
                              const struct vt_state *state,
                              const _Atomic int *stop, struct vt_err *err);
/* Finds the newest snapshot at or below a height. Without one, `out` is zero.
 */
vt_status vt_snapshots_find(struct vt_catalog *catalog, uint64_t height,
                            struct vt_snapshot_info *out, struct vt_err *err);
/* Appends a part of that snapshot for a peer: u64 the snapshot's height, u32
 * the address of the next part, and the part. The first one has the address 0.
 * Also returns VT_E_NOTFOUND. */
vt_status vt_snapshots_put_part(struct vt_catalog *catalog, uint64_t height,
                                uint32_t address, struct vt_buf *out,
                                struct vt_err *err);
/* Builds the state in memory. The caller gets a reference. */
vt_status vt_snapshots_load(struct vt_catalog *catalog,
                            const struct vt_snapshot_info *snapshot,
                            struct vt_state **out, struct vt_err *err);
/* Checks all parts of the snapshot with this number against its root, without
 * building the state. */
vt_status vt_snapshots_verify(struct vt_catalog *catalog, uint64_t number,
                              struct vt_snapshot_info *out, struct vt_err *err);

#endif
