/* SPDX-License-Identifier: Apache-2.0
 *
 * The writer's connection: becoming the only writer, and committing.
 */
#ifndef POSTGRES_WRITER_H
#define POSTGRES_WRITER_H

#include "changes.h"
#include "store.h"

/* Connects, creates the store if it is new, checks the database against the
 * marker and, except in a dry run, fences out every earlier writer. It does not
 * retry. Returns VT_OK, VT_E_INVALID, VT_E_CORRUPT or VT_E_IO. */
vt_status pg_writer_open(struct vt_db *db, struct vt_err *err);

/* Stores the changes exactly once, as commit db->number + 1, and leaves it to
 * the caller to raise db->number. No snapshot is older than `horizon`. Returns
 * VT_OK, VT_E_NOMEM or VT_E_IO; err is required. One thread at a time. */
vt_status pg_writer_commit(struct vt_db *db, const struct pg_changes *changes,
                           uint64_t horizon, struct vt_err *err);

#endif
