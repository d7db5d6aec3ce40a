/* SPDX-License-Identifier: Apache-2.0
 *
 * audit.h - checks a chain's stores without running the chain, and saves what
 * is whole of a damaged log. Thread: any, while no chain uses the stores.
 */
#ifndef VT_CHAIN_AUDIT_H
#define VT_CHAIN_AUDIT_H

#include "chain/dump.h"

struct vt_audit {
    struct vt_err log, state;      /* the first damage in each; VT_OK: none */
    uint64_t first_height, height; /* of the log's blocks */
    uint64_t whole_height; /* up to it they are a chain; 0: none is whole */
    struct vt_hash chain_id, block; /* of the block at whole_height */
    int is_replayable;              /* the state can be rebuilt from the log */
    int has_state;
    uint64_t state_height;
    struct vt_hash state_root;
};

/* Checks the stores' checksums, each block against its id and its parent, and
 * the state against its root and the header that names it. Seals are not
 * checked. A store whose db is NULL is left out. progress counts blocks, then
 * entries. Returns VT_OK, also if it found damage, or VT_E_NOMEM. */
vt_status vt_audit_run(const struct vt_store_set *stores,
                       void (*progress)(void *ctx, uint64_t done,
                                        uint64_t total),
                       void *ctx, struct vt_audit *out);

/* Returns VT_E_INVALID with the first difference if the log was made with other
 * parameters than `canonical`, and otherwise VT_OK. */
vt_status vt_audit_parameters(const struct vt_store *log,
                              struct vt_view canonical, struct vt_err *err);

/* Copies the blocks that an audit found whole into an empty log, without votes,
 * and marks it as restored. Returns VT_OK or the failure of a store. */
vt_status vt_audit_salvage(const struct vt_store *from,
                           const struct vt_audit *audit,
                           const struct vt_store *to, struct vt_err *err);
/* A validator that starts on a log with this mark pauses its voting. Returns
 * VT_OK once the log is durable, or the store's failure. */
vt_status vt_audit_mark_restored(const struct vt_store *log,
                                 struct vt_err *err);

#endif
