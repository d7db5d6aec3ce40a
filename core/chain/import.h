/* SPDX-License-Identifier: Apache-2.0
 *
 * import.h - appends final blocks to a chain that is open but never started,
 * with the checks of catching up. Arguments are borrowed.
 *
 *   adopt_indexes -> vt_chain_new -> vt_chain_open -> block* -> sync
 *
 * Thread: the only one that uses the chain.
 */
#ifndef VT_CHAIN_IMPORT_H
#define VT_CHAIN_IMPORT_H

#include "chain/chain.h"

/* Makes the chain keep the indexes that its stores have, and no others. */
void vt_chain_import_adopt_indexes(struct vt_chain_args *args);

/* Decides whether a valid block is appended, by the state after it. */
typedef int vt_chain_import_gate_fn(void *ctx, const struct vt_block *block,
                                    const struct vt_state *after);
/* Returns VT_OK; VT_E_INVALID with the reason if this is not the next final
 * block; VT_E_STATE if the gate refused it. After any other failure the chain
 * can only be freed. */
vt_status vt_chain_import_block(struct vt_chain *chain, struct vt_block *block,
                                struct vt_view seal,
                                vt_chain_import_gate_fn *gate, void *ctx,
                                struct vt_err *err);
/* Makes the appended blocks durable. Returns VT_OK or a store's failure. */
vt_status vt_chain_import_sync(struct vt_chain *chain, struct vt_err *err);

/* These read a log that no chain uses. They return VT_OK or the store's
 * failure, and the second also VT_E_NOTFOUND. The caller unrefs the block; its
 * seal is appended unless `seal` is NULL. */
vt_status vt_chain_import_last(const struct vt_store *log, uint64_t *out_height,
                               struct vt_err *err);
vt_status vt_chain_import_read(const struct vt_store *log, uint64_t height,
                               struct vt_block **out, struct vt_buf *seal,
                               struct vt_err *err);

#endif
