/* SPDX-License-Identifier: Apache-2.0
 *
 * history.h - which final transactions name an address, an asset or a
 * certificate, or have a posting of an address. Coordinators keep it in the
 * state store, beside what else is made again from the log. Private to
 * core/chain; chain.h has what others see.
 */
#ifndef VT_CHAIN_LOG_HISTORY_H
#define VT_CHAIN_LOG_HISTORY_H

#include "chain/log/logstore.h"

/* Writes the rows of a block with these postings. Thread: pool. */
void vt_history_put(struct vt_writer *w, const struct vt_block *block,
                    struct vt_view postings);
/* The same for one transaction whose postings are not known. `scratch` can hold
 * it and its time. */
void vt_history_put_one(struct vt_writer *w, const struct vt_block *block,
                        uint32_t index, struct vt_buf *scratch);
/* Deletes the rows of one transaction of a block. Thread: pool. */
void vt_history_delete(struct vt_writer *w, const struct vt_block *block,
                       uint32_t index);
/* Says with each write whether the rows are whole: one write without them and
 * they are not. */
void vt_history_sign(struct vt_writer *w, int is_kept);
/* If an earlier release has written the rows, this adds those of the accounts
 * that only have a posting, from the journal's blocks `first` to `last`.
 * Returns VT_OK or the store's failure. Thread: any. */
vt_status vt_history_complete(const struct vt_store *store, uint64_t first,
                              uint64_t last, struct vt_err *err);
/* For a block that is not stored yet: sets marks[i] if its transaction i has a
 * posting of that account. Thread: any. */
void vt_history_mark_parties(const struct vt_concern *concern,
                             struct vt_view postings, bool *marks);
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
