/* SPDX-License-Identifier: Apache-2.0
 *
 * view.h - one chain of a series of backups as read-only stores, so that
 * whatever reads a node's stores can read a backup. Cursors only step forward.
 * Thread: one at a time.
 */
#ifndef VT_CLI_BACKUP_VIEW_H
#define VT_CLI_BACKUP_VIEW_H

#include "cli/backup/diff.h"
#include "cli/backup/series.h"

struct vt_backup_view;

/* The series is borrowed. A chain that it lacks has empty stores. Returns NULL
 * without memory. */
VT_MUST_USE struct vt_backup_view *vt_backup_view_new(
    const struct vt_series *series, const char *chain,
    struct vt_store_set *out_stores);
void vt_backup_view_free(struct vt_backup_view *view); /* NULL is fine */
/* Gives stores whose dump has the chain's files as the space VT_DUMP_FILES. */
void vt_backup_view_files(struct vt_backup_view *view,
                          struct vt_store_set *out_stores);
/* Returns `status`. If a page could not be read, it first puts the file and
 * place into err, which the interface of a store cannot tell. */
vt_status vt_backup_view_explain(const struct vt_backup_view *view,
                                 vt_status status, struct vt_err *err);

/* Passes the parts of the files of a chain, or of VT_NODE_FILES, in the order
 * of their keys. Returns VT_OK, VT_E_CORRUPT, VT_E_IO, VT_E_NOMEM, or the
 * failure of `take`. */
vt_status vt_backup_each_part(const struct vt_series *series, const char *chain,
                              vt_change_fn *take, void *sink,
                              struct vt_err *err);

#endif
