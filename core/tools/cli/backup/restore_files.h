/* SPDX-License-Identifier: Apache-2.0
 *
 * restore_files.h - puts back the files that a backup holds beside its chains:
 * hosted files, access grants, cursors, settlement receipts and the like.
 *
 * No file is replaced. So the node's own files are staged until the restore is
 * decided, or those of a refused one would win over the next. Hosted files are
 * named by their content and go straight to their place. Functions return
 * VT_OK, or a failure that err explains. Thread: main.
 */
#ifndef VT_CLI_BACKUP_RESTORE_FILES_H
#define VT_CLI_BACKUP_RESTORE_FILES_H

#include "chain/file_dump.h"
#include "cli/backup/series.h"
#include "cli/backup/stopped.h"

/* It begins zeroed. */
struct vt_restore_files {
    struct vt_stopped *node;
    char stage[PATH_MAX];        /* "" unless the node's files are restored */
    struct vt_file_roots staged; /* the node's roots, within that folder */
    struct vt_hosted_files left; /* the staged marks of left subchains */
    struct vt_buf command;       /* that installs what this user could not */
    uint64_t restored, kept, unused, disabled_grants;
    int omits_enrolment;
};

/* Call it before any chain is loaded: it points node->recoveries to the staged
 * ones if those will be installed. It honours --chain and can be repeated after
 * a kill. It adds `policy_files` and `policy_differences` to the open object of
 * m. The node is borrowed until vt_restore_files_fini. */
vt_status vt_restore_files_stage(struct vt_restore_files *files,
                                 struct vt_stopped *node,
                                 const struct vt_series *series,
                                 struct vt_json_maker *m, struct vt_err *err);
/* Whether the node had left this subchain at the time of the backup. */
int vt_restore_files_has_left(const struct vt_restore_files *files,
                              const char *name);
/* The INIs of the restored subchains must be in place. It also ends all
 * sign-ins, and disables the grants that it puts back. */
vt_status vt_restore_files_install(struct vt_restore_files *files,
                                   struct vt_err *err);
/* Adds the outcome to the open object of m, and removes the staged files. */
void vt_restore_files_fini(struct vt_restore_files *files,
                           struct vt_json_maker *m);

#endif
