/* SPDX-License-Identifier: Apache-2.0
 *
 * prune_log.h - deletes old blocks and seals from the log, and the slots,
 * batches and signing records of the epochs that ended before them. Evidence
 * and epoch borders stay. Private to core/chain.
 */
#ifndef VT_CHAIN_LOG_PRUNE_LOG_H
#define VT_CHAIN_LOG_PRUNE_LOG_H

#include "chain/log/logstore.h"

#define VT_PRUNED_SPACES 6u

struct vt_prune_log {
    uint64_t first_height, first_epoch; /* what is lower goes */
    /* Where each space goes on, so that no step walks over deleted keys. */
    struct vt_log_key next[VT_PRUNED_SPACES];
    int has_more; /* the last step ended at its limit */
};

/* Adds one bounded step to the writer, and commits it with a sync. A failure
 * changes nothing. Thread: the STORE lane. */
vt_status vt_prune_log_step(struct vt_prune_log *prune, struct vt_writer *w);

#endif
