/* SPDX-License-Identifier: Apache-2.0
 *
 * migration.h - state stores of the first release, which have one row for each
 * entry and a mark, become pages and a checkpoint. The old rows stay untouched
 * until the checkpoint is durable, so after a crash it simply begins again.
 * Private to core/chain. Thread: init.
 */
#ifndef VT_CHAIN_LOG_MIGRATION_H
#define VT_CHAIN_LOG_MIGRATION_H

#include "chain/log/pages.h"

/* Reads the tip and the state root of the mark. Returns VT_OK; VT_E_NOTFOUND if
 * there is none; VT_E_CORRUPT, VT_E_IO. */
vt_status vt_migration_read_mark(const struct vt_store *ledger,
                                 struct vt_checkpoint *out);
/* Opens the pages with the state of that mark, as vt_pages_open() does, and
 * logs its progress. Returns VT_OK; VT_E_LIMIT if the disk lacks room;
 * VT_E_CORRUPT if the rows are not that state; the error of a store. */
vt_status vt_migration_run(const struct vt_ctx *ctx, struct vt_pages *pages,
                           struct vt_checkpoint *point, struct vt_err *err);
/* Deletes the old rows if they are still there. A checkpoint must exist. */
vt_status vt_migration_finish(const struct vt_ctx *ctx, struct vt_err *err);

#endif
