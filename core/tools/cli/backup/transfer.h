/* SPDX-License-Identifier: Apache-2.0
 *
 * transfer.h - copies stores into a chain's staging folder, for a restore or a
 * migration. Thread: main.
 */
#ifndef VT_CLI_BACKUP_TRANSFER_H
#define VT_CLI_BACKUP_TRANSFER_H

#include "cli/backup/stopped.h"

#define NO_ROOM_CHECK                                                          \
    FLAG("no_room_check",                                                      \
         "skip the check for free space, as for a store on another machine")

struct vt_transfer {
    struct vt_store_set from;
    const struct vt_setup *setup; /* names the new stores */
    int has_log, has_state;       /* what is copied */
    uint64_t records, bytes;      /* results */
};

/* Checks for room, copies, reopens the copy and compares every record. The
 * command must have the option NO_ROOM_CHECK. Returns VT_OK once the copy is
 * durable and closed; otherwise a failure that err explains. */
vt_status vt_transfer_run(struct vt_transfer *transfer,
                          const struct vt_stopped_chain *chain,
                          struct vt_err *err);

#endif
