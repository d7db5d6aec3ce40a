/* SPDX-License-Identifier: Apache-2.0
 *
 * policy_files.h - shows the access grants and recovery files of a backup.
 * No block vouches for them, so the operator must see them. Both functions
 * print notes and add objects to the open array of m. Thread: main.
 */
#ifndef VT_CLI_BACKUP_POLICY_FILES_H
#define VT_CLI_BACKUP_POLICY_FILES_H

#include "chain/dump.h"
#include "chain/file_dump.h"
#include "cli/cli.h"

/* Lists the file if this part of the node's files begins a grant or a recovery
 * file. vt_file_key_parse has made `key` of the record's key. */
void vt_policy_list(const struct vt_cli *cli, const struct vt_file_key *key,
                    const struct vt_dump_record *record,
                    struct vt_json_maker *m);
/* Lists the files in which the node's folder differs from `saved`, a folder
 * with the backup's that need not exist. */
void vt_policy_compare(const struct vt_cli *cli,
                       const struct vt_file_root *root, const char *saved,
                       struct vt_json_maker *m);

#endif
