/* SPDX-License-Identifier: Apache-2.0
 *
 * store_writes.h - which entries a block has changed, and who wrote them last.
 * Thread: any, once the block is finished.
 */
#ifndef VT_LEDGER_STORE_WRITES_H
#define VT_LEDGER_STORE_WRITES_H

#include "ledger/store.h"

/* The views belong to the store. The value is the encoded record, and is
 * empty for a deleted entry. */
typedef void vt_write_visitor(void *ctx, struct vt_view key,
                              struct vt_view value,
                              struct vt_posting_origin writer);
/* Visits the entries of this record type whose value differs from the one that
 * they had in the parent state. */
void vt_store_visit_writes(const struct vt_ledger_store *store,
                           const struct vt_record_type *record,
                           vt_write_visitor *visit, void *ctx);

#endif
