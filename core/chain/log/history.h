/* SPDX-License-Identifier: Apache-2.0
 *
 * history.h - which final transactions concern an address, an asset or a
 * certificate. Coordinators keep it in the state store, beside what else is
 * made again from the log. Private to core/chain; chain.h has what others see.
 */
#ifndef VT_CHAIN_LOG_HISTORY_H
#define VT_CHAIN_LOG_HISTORY_H

#include "chain/log/logstore.h"

/* The rows of a block, in the transaction that writes it. Thread: pool. */
void vt_history_put(struct vt_writer *w, const struct vt_block *block);
/* The same for one transaction. `scratch` can hold it and its time. */
void vt_history_put_one(struct vt_writer *w, const struct vt_block *block,
                        uint32_t index, struct vt_buf *scratch);
/* Deletes the rows of one transaction of a block. Thread: pool. */
void vt_history_delete(struct vt_writer *w, const struct vt_block *block,
                       uint32_t index);
/* Says with each write whether the rows are whole: one write without them and
 * they are not. */
void vt_history_sign(struct vt_writer *w, int is_kept);
/* Thread: any. */
int vt_history_is_whole(const struct vt_store *store);
/* Stored rows before a place, newest first, behind the *count there are.
 * Thread: any. */
vt_status vt_history_read(const struct vt_store *store,
                          const struct vt_concern *concern,
                          const struct vt_history_place *before,
                          struct vt_history_row *rows, size_t max,
                          size_t *count);
/* A row of its own bytes. Returns VT_OK, VT_E_NOMEM. */
vt_status vt_history_row(const struct vt_history_place *at, int64_t time_ms,
                         struct vt_view raw, const struct vt_receipt *receipt,
                         struct vt_history_row *out);

#endif
