/* SPDX-License-Identifier: Apache-2.0
 *
 * timestamps.h - compares the timestamps of proposals with this node's clock.
 *
 * This decides only whether the node votes for a block now. A final block is
 * accepted whatever the clock says. Thread: the chain's.
 */
#ifndef VT_CHAIN_TIMESTAMPS_H
#define VT_CHAIN_TIMESTAMPS_H

#include <stdint.h>

struct vt_chain;

/* The latest proposal whose timestamp was ahead by more than time_drift. */
struct vt_skewed_proposal {
    uint64_t seen_ns;      /* monotonic */
    uint64_t final_height; /* of the chain at that moment */
    uint64_t epoch;
    int64_t time_ms;
    uint32_t proposer;
    int is_confirmed; /* its proposer has sent no timely one since */
};

/* Returns NULL unless there is a confirmed one in the current epoch. Borrowed
 * until the chain's next input. */
const struct vt_skewed_proposal *vt_timestamp_skew(
    const struct vt_chain *chain);

#endif
