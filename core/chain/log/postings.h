/* SPDX-License-Identifier: Apache-2.0
 *
 * postings.h - the journal of postings in the state store: each block's list,
 * and on a coordinator an index by account. README.md has the rows.
 *
 * Private to core/chain. Arguments are borrowed. Reading returns VT_OK,
 * VT_E_CORRUPT, VT_E_IO or VT_E_NOMEM. Thread: any; pool for writing.
 */
#ifndef VT_CHAIN_LOG_POSTINGS_H
#define VT_CHAIN_LOG_POSTINGS_H

#include "chain/log/logstore.h"
#include "chain/statement.h"

static inline int vt_postings_are_kept(const struct vt_chain_args *args)
{
    return args->keeps_postings || args->keeps_history || args->keeps_balances;
}

/* Returns the height from which the store has, up to `height`, all rows that
 * these arguments ask for. Without any, that is height + 1. */
uint64_t vt_postings_first(const struct vt_chain_args *args, uint64_t height);
/* Writes the rows of a block, and that they are complete from `first` on. It
 * may commit the writer. */
void vt_postings_put(struct vt_writer *w, const struct vt_chain_args *args,
                     uint64_t first, const struct vt_block *block,
                     struct vt_view list);
void vt_postings_delete(struct vt_writer *w, const struct vt_chain_args *args,
                        const struct vt_block *block);
/* Appends the list of a block, which is empty if the store has none. */
vt_status vt_postings_read(const struct vt_store *store, uint64_t height,
                           struct vt_buf *out);

/* These append struct vt_statement_entry. The first takes all entries of a
 * block that the query asks for, oldest first. The second follows the query's
 * order and limit, and takes only heights from `first` to before `end`. */
vt_status vt_postings_select(const struct vt_block *block, struct vt_view list,
                             const struct vt_statement_query *query,
                             struct vt_buf *out);
vt_status vt_postings_scan(const struct vt_store *store,
                           const struct vt_statement_query *query,
                           uint64_t first, uint64_t end, struct vt_buf *out);
/* Advances *asset to the next higher id in which the account has a stored row.
 * Returns VT_E_NOTFOUND after the last. */
vt_status vt_postings_next_asset(const struct vt_store *store,
                                 const struct vt_address *address,
                                 struct vt_hash *asset);

#endif
