/* SPDX-License-Identifier: Apache-2.0
 *
 * cgroup.h - the processors and the memory that this process may use, under
 * control groups of version 1 or 2. Thread: any.
 */
#ifndef VT_BASE_CGROUP_H
#define VT_BASE_CGROUP_H

#include <stdint.h>

/* The lowest limits of the process's group and its ancestors; 0 is none. */
struct vt_cgroup_limits {
    uint64_t cores; /* the CPU quota, rounded up */
    uint64_t memory_bytes;
};

/* `root` is put before each path in /proc and /sys; "" reads the system's. What
 * cannot be read sets no limit. */
struct vt_cgroup_limits vt_cgroup_read(const char *root);
/* The processors of the affinity mask, or the quota if that is lower. It is at
 * least 1. This and the next function keep their first answer. */
uint32_t vt_usable_cores(void);
/* Returns 0 if there is no limit. */
uint64_t vt_memory_limit(void);

#endif
