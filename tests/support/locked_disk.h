/* SPDX-License-Identifier: Apache-2.0
 *
 * locked_disk.h - the simulator's disk for a node with real threads.
 */
#ifndef VT_TESTS_SUPPORT_LOCKED_DISK_H
#define VT_TESTS_SUPPORT_LOCKED_DISK_H

#include <vt/storage.h>

/* Returns vt_sim_disk_table with a lock around its reads and commits. The table
 * is static. Thread: any. */
const struct vt_storage *locked_disk_table(void);

#endif
