/* SPDX-License-Identifier: Apache-2.0
 *
 * changes.h - the storage entries that a block changed, for an index.
 *
 * They follow the block's changed balances (bank/changes.h) in the same list,
 * after the byte VT_STORAGE_CHANGES_MARK. A list without that byte is from
 * release 0.2.0, and says nothing about storage. Thread: any.
 */
#ifndef VT_MODULES_CONTRACTS_CHANGES_H
#define VT_MODULES_CONTRACTS_CHANGES_H

#include "modules/contracts/contracts.h"

/* A change of a balance starts with 0 or 1, and one of storage with this. */
#define VT_STORAGE_CHANGES_MARK 2u

/* A migration's step writes as its block, with this index. */
#define VT_MIGRATION_WRITER_INDEX UINT32_MAX

struct vt_storage_change {
    struct vt_posting_origin writer; /* the last one in the block */
    struct vt_address contract;
    struct vt_view key, value; /* The value of a deletion is empty. */
};

/* Appends the changed balances and storage entries of a finished block. Errors
 * stay in the buffer. */
void vt_block_list_changes(const struct vt_exec *x, struct vt_buf *out);
/* Takes the change that follows the mark at the start of the list; *out borrows
 * the list's bytes. The list then starts with the next mark. After the last
 * mark it returns 0, and empties the list. */
int vt_storage_change_take(struct vt_view *list, struct vt_storage_change *out);

#endif
