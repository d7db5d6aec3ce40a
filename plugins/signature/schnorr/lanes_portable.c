/* SPDX-License-Identifier: Apache-2.0
 *
 * lanes_portable.c - batch verification without vector instructions.
 */
#include "task.h"

#ifdef __SIZEOF_INT128__
#include "buckets.h"

const struct task_lanes task_lanes_portable = {.name = "portable",
                                               .batch_min = 33,
                                               .find_y = buckets_find_y,
                                               .sum_is_b = buckets_sum_is_b};
#else
const struct task_lanes task_lanes_portable = {.name = "portable"};
#endif
