/* SPDX-License-Identifier: Apache-2.0
 *
 * prune.h - pruning in the background. Private to the driver. One thread.
 */
#ifndef VT_CHAIN_DRIVER_PRUNE_H
#define VT_CHAIN_DRIVER_PRUNE_H

#include "chain/log/disk.h"

struct vt_pruner {
    struct vt_job job;
    int is_busy; /* the job owns the members below */
    uint64_t due_ns;
    struct vt_prune_rows rows;
    struct vt_prune_log log;
    struct vt_backfill fill;
    uint64_t stored_first; /* the log has the borders up to this height */
    vt_status status;
    struct vt_err err;
    int has_warned;
};

/* After the state stores are open. Errors are those of vt_chain_open(). */
vt_status vt_prune_open(struct vt_chain *chain, struct vt_err *err);
void vt_prune_start(struct vt_chain *chain);
/* The chain goes on from a snapshot. */
void vt_prune_rebase(struct vt_chain *chain);
/* Starts a step if one is due. Call it also when a write of the state ends. */
void vt_prune_tick(struct vt_chain *chain);
uint64_t vt_prune_deadline(const struct vt_chain *chain);

#endif
