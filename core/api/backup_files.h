/* SPDX-License-Identifier: Apache-2.0
 *
 * backup_files.h - the files that a backup holds beside the chains' stores.
 * docs/backup.md lists them. None is a secret. Thread: any.
 */
#ifndef VT_API_BACKUP_FILES_H
#define VT_API_BACKUP_FILES_H

#include "chain/file_dump.h"
#include "config/node_config.h"

/* Gives the folders that the node keeps for a chain, or with NULL its own. */
void vt_backup_roots(const struct vt_node_config *config, const char *chain,
                     struct vt_file_roots *out);

#endif
