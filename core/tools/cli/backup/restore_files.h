/* SPDX-License-Identifier: Apache-2.0
 *
 * restore_files.h - puts back the files that a backup holds beside its chains:
 * hosted files, access grants, cursors, settlement receipts and the like.
 * Thread: main.
 */
#ifndef VT_CLI_BACKUP_RESTORE_FILES_H
#define VT_CLI_BACKUP_RESTORE_FILES_H

#include "cli/backup/series.h"
#include "cli/backup/stopped.h"

/* Call it before any chain is replayed, which may need the recovery files. It
 * honours --chain, never replaces a file, and can be repeated after a kill. It
 * adds the member `files` to the open object of m. Returns VT_OK, also for a
 * backup without files, or a failure that err explains. */
vt_status vt_restore_files(const struct vt_stopped *node,
                           const struct vt_series *series,
                           struct vt_json_maker *m, struct vt_err *err);

#endif
