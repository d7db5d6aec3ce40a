/* SPDX-License-Identifier: Apache-2.0
 *
 * window.c - the lanes begin with even shares of a block. A lane that holds
 * calls back takes more while blocks have room, and gives way when one is full.
 */
#include "chain/pipeline/window.h"

/* The rest of a block is for the error of the estimate. */
#define FILL 0.75
#define SPARSE 0.125
#define GROWTH 1.125
#define SPARSE_GROWTH 2.0
#define SHRINKAGE 0.5
#define SIZE_MAX_GAS 1e18

static double clamp(double value, double least, double most)
{
    return value < least ? least : value > most ? most : value;
}

void vt_call_window_learn(struct vt_call_window *window,
                          const struct vt_block_calls *calls)
{
    const double block = (double)calls->block_gas;
    double share = window->share;
    double fill;

    if (calls->limits == 0 || (share == 0 && !calls->is_full)) {
        return;
    }
    /* The last call of a block needs room for its whole limit. */
    fill = calls->is_full
               ? 1
               : ((double)calls->used + (double)calls->largest) / block;
    if (calls->is_full) {
        share *= SHRINKAGE;
    } else if (window->was_shut && fill * GROWTH < FILL) {
        share *= fill < SPARSE ? SPARSE_GROWTH : GROWTH;
    }
    window->share = clamp(share, FILL / calls->lanes, FILL);
    window->capacity = (double)calls->limits / clamp(fill, 0, 1);
    window->was_shut = 0;
}

uint64_t vt_call_window_size(const struct vt_call_window *window)
{
    return window->share == 0
               ? 0
               : (uint64_t)clamp(window->share * window->capacity, 1,
                                 SIZE_MAX_GAS);
}
