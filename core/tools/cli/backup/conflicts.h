/* SPDX-License-Identifier: Apache-2.0
 *
 * conflicts.h - runs the check of chain/cut.h for a command, and words its
 * findings. Thread: main.
 */
#ifndef VT_CLI_BACKUP_CONFLICTS_H
#define VT_CLI_BACKUP_CONFLICTS_H

#include "chain/cut.h"
#include "cli/backup/series.h"
#include "cli/cli.h"

#define VT_CONFLICTS_SHOWN_MAX 1000u

/* Both print each conflict as a note, and add the members `conflicts`,
 * `conflict_count` and `not_compared` to the open object of m, unless that is
 * NULL. They return VT_OK for a consistent cut; VT_E_STATE with the first
 * conflict and the number of the others; or what vt_cut_check returns. */
vt_status vt_conflicts_of_stores(const struct vt_cli *cli,
                                 const struct vt_cut_chain *chains,
                                 size_t count, struct vt_json_maker *m,
                                 struct vt_err *err);
vt_status vt_conflicts_of_backup(const struct vt_cli *cli,
                                 const struct vt_series *series,
                                 struct vt_json_maker *m, struct vt_err *err);
/* The same for a new backup. A fork is printed but accepted, because no backup
 * of that node would be without it. */
vt_status vt_conflicts_of_draft(const struct vt_cli *cli,
                                const struct vt_series *series,
                                struct vt_json_maker *m, struct vt_err *err);
/* Prints a finding of the kind VT_CONFLICT_NOT_COMPARED. */
void vt_conflicts_note_not_compared(const struct vt_cli *cli,
                                    const struct vt_conflict *conflict);

#endif
