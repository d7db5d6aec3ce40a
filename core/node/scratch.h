/* SPDX-License-Identifier: Apache-2.0
 *
 * scratch.h - a temporary folder for commands that only check.
 *
 * Opening a store repairs it and records the genesis parameters, and storage
 * plugins have no read-only mode. A check therefore opens a copy of the data,
 * and asks stores that keep theirs elsewhere for a dry run (vt/dryrun.h).
 * Thread: main, before other threads exist.
 */
#ifndef VT_NODE_SCRATCH_H
#define VT_NODE_SCRATCH_H

#include "config/node_config.h"

#include <limits.h>
#include <sys/types.h>

struct vt_scratch {
    char dir[PATH_MAX];
    pid_t remover; /* 0: there is no folder */
    int pipe_fd;
};

/* Makes a folder in TMPDIR that goes away even if the process is killed.
 * Returns VT_OK or VT_E_IO. */
vt_status vt_scratch_new(struct vt_scratch *scratch, struct vt_err *err);
/* Copies the data of the node's chains into it. A chain that does not fit is
 * left out with a warning. Returns VT_OK, or VT_E_IO for a file or folder that
 * a start could not read or write either. */
vt_status vt_scratch_copy_data(const struct vt_scratch *scratch,
                               const struct vt_node_config *config,
                               struct vt_err *err);
/* Makes an error about the copy name the original folder. */
void vt_scratch_translate(const struct vt_scratch *scratch,
                          const char *original, struct vt_err *err);
/* Removes the folder. A zeroed struct is fine. */
void vt_scratch_free(struct vt_scratch *scratch);

#endif
