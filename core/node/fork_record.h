/* SPDX-License-Identifier: Apache-2.0
 *
 * fork_record.h - the file `fork.json` in a chain's folder. It keeps a chain
 * stopped at a fork across restarts, and holds the operator's decision.
 * Functions return VT_OK, or a failure that err explains. Thread: any.
 */
#ifndef VT_NODE_FORK_RECORD_H
#define VT_NODE_FORK_RECORD_H

#include "base/status.h"
#include "chain/conflicts.h"

struct vt_fork_record {
    struct vt_fork_evidence stop;
    int64_t abandoned_ms; /* other histories are given up to this block time */
};

/* Without the file, *out is zero. */
vt_status vt_fork_record_load(const char *dir, struct vt_fork_record *out,
                              struct vt_err *err);
vt_status vt_fork_record_save(const char *dir,
                              const struct vt_fork_record *record,
                              struct vt_err *err);
/* Records that this node keeps its history, and gives up the conflicting blocks
 * made so far. `out` gets the fork at which it had stopped, if any. It takes
 * effect at the chain's next start. */
vt_status vt_fork_record_keep(const char *dir, int64_t now_ms,
                              struct vt_fork *out, struct vt_err *err);

#endif
