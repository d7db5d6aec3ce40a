/* SPDX-License-Identifier: Apache-2.0
 *
 * behind_queue.h - the blocks that wait for the state stores, shared by writing
 * (behind.c) and looking up (behind_find.c).
 */
#ifndef VT_CHAIN_LOG_BEHIND_QUEUE_H
#define VT_CHAIN_LOG_BEHIND_QUEUE_H

#include "base/list.h"
#include "base/map.h"
#include "chain/log/behind_space.h"

#define JOB_BLOCKS_MAX 32u

struct pending {
    struct vt_list list;
    struct vt_behind_block done;
    struct vt_map
        *txs; /* by id; made at the first lookup, which few blocks see */
};

struct vt_behind {
    struct vt_job job;
    struct vt_ctx *ctx;
    struct vt_list pending; /* oldest first */
    size_t count;
    struct pending *flight[JOB_BLOCKS_MAX]; /* being written: the oldest */
    size_t flying;
    struct vt_pages pages;
    /* The last block whose rows are written, with a reference to its state. */
    struct vt_checkpoint indexed;
    _Atomic uint64_t
        postings_first; /* the height at which the journal begins */
    uint64_t checkpoint_height, checkpoint_txs;
    /* When a block above the checkpoint was first indexed, or UINT64_MAX. */
    uint64_t waiting_since_ns;
    uint64_t gather_until_ns; /* before which small blocks wait for more */
    int is_gathering;
    /* The write that is under way. */
    int is_busy;
    struct vt_checkpoint next; /* borrows its state */
    enum vt_batch_scope scope;
    vt_status status;
    struct vt_err err;
    int is_paused; /* until the next reset */
    int failed;    /* nothing more is written */
};

/* Returns the execution of a block, or NULL if the stores have it already. */
const struct vt_exec *vt_behind_unwritten(const struct vt_behind *behind,
                                          uint64_t height);

#endif
