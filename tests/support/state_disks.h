/* SPDX-License-Identifier: Apache-2.0
 *
 * state_disks.h - the four ledgers' stores on simulated disks that fail after a
 * chosen number of commits.
 */
#ifndef VT_TESTS_SUPPORT_STATE_DISKS_H
#define VT_TESTS_SUPPORT_STATE_DISKS_H

#include "chain/log/behind_space.h"
#include "sim/disk.h"

enum state_fault { STATE_POWER_LOSS, STATE_DISK_FULL };

struct state_disks {
    struct vt_sim_disk *disk[VT_LEDGER_COUNT];
    unsigned count;
    struct vt_store ledger[VT_LEDGER_COUNT]; /* i is on disk i % count */
    enum state_fault fault;
    uint64_t fuse; /* commits until the fault; 0: none is planned */
    int has_failed;
};

/* The struct must not move afterwards. */
void state_disks_init(struct state_disks *d, unsigned count);
void state_disks_fini(struct state_disks *d);
/* Ends the fault. Each disk loses a random part of what was not synced. */
void state_disks_restart(struct state_disks *d, struct vt_rng *rng);
/* Rows of a space on all disks. */
uint64_t state_disks_rows(const struct state_disks *d, uint32_t space);

#endif
