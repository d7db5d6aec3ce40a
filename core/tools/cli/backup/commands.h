/* SPDX-License-Identifier: Apache-2.0
 *
 * commands.h - the functions of the rows in rows.c. Each returns the exit code.
 */
#ifndef VT_CLI_BACKUP_COMMANDS_H
#define VT_CLI_BACKUP_COMMANDS_H

#include "cli/cli.h"

int vt_cmd_backup_create(struct vt_cli *cli);
int vt_cmd_backup_list(struct vt_cli *cli);
int vt_cmd_backup_verify(struct vt_cli *cli);
int vt_cmd_backup_restore(struct vt_cli *cli);
int vt_cmd_archive_verify(struct vt_cli *cli);
int vt_cmd_chain_keep_history(struct vt_cli *cli);
int vt_cmd_db_check(struct vt_cli *cli);
int vt_cmd_db_repair(struct vt_cli *cli);
int vt_cmd_db_migrate(struct vt_cli *cli);

#endif
