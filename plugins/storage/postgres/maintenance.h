/* SPDX-License-Identifier: Apache-2.0
 *
 * The calls that read a whole store. vt/storage.h states their contract.
 */
#ifndef POSTGRES_MAINTENANCE_H
#define POSTGRES_MAINTENANCE_H

#include "store.h"

/* The copy is a new schema in the same database; dir gets its marker. */
vt_status pg_checkpoint(struct vt_db *db, const char *dir, struct vt_err *err);
vt_status pg_verify(struct vt_db *db, uint32_t depth, struct vt_err *err);

#endif
