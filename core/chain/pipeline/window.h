/* SPDX-License-Identifier: Apache-2.0
 *
 * window.h - how many calls a lane may have in flight, so that those of all
 * lanes fit into the next block. A call shows only its gas limit, so the window
 * is a sum of limits, and executed blocks tell how much of them is used. Each
 * node keeps its own window, and no rule of the chain depends on it.
 *
 * Private to core/chain. One thread.
 */
#ifndef VT_CHAIN_PIPELINE_WINDOW_H
#define VT_CHAIN_PIPELINE_WINDOW_H

#include <stdint.h>

/* All zeros is the window of a chain whose blocks have never been full. */
struct vt_call_window {
    double capacity; /* the sum of limits that would fill a block */
    double share;    /* of that, for this lane */
    int was_shut;    /* the lane has held calls back since the last block */
};

/* The calls of a block that was joined from batches. */
struct vt_block_calls {
    uint64_t block_gas, used;
    uint64_t limits, largest; /* the sum and the maximum of the gas limits */
    uint32_t lanes;
    int is_full; /* further calls did not fit */
};

void vt_call_window_learn(struct vt_call_window *window,
                          const struct vt_block_calls *calls);
/* Returns 0 for no limit. */
uint64_t vt_call_window_size(const struct vt_call_window *window);

#endif
