/* SPDX-License-Identifier: Apache-2.0
 *
 * posting_count.h - numbers the debits and credits of each balance, so that a
 * proof can show that none is missing. README.md has the format of the
 * counters. Arguments are borrowed. Thread: any, but one at a time for each
 * store.
 */
#ifndef VT_LEDGER_POSTING_COUNT_H
#define VT_LEDGER_POSTING_COUNT_H

#include "ledger/ledger.h"

/* Gives each address in the store's postings its sequence number, and saves the
 * counters. It runs once, when the list of a block is complete, so rollbacks
 * and parallel calls never meet a counter. Errors stay in the store. */
void vt_postings_number(struct vt_ledger_store *store);

/* Returns the last sequence number of a balance. Errors stay in the store. */
uint64_t vt_balance_count_load(struct vt_ledger_store *store,
                               const struct vt_address *owner,
                               const struct vt_hash *asset);

/* Appends the state proof of that number. Fails if the state cannot be read. */
vt_status vt_balance_count_prove(const struct vt_state *state,
                                 const struct vt_address *owner,
                                 const struct vt_hash *asset,
                                 struct vt_buf *proof);
/* Reads the number from such a proof. Returns VT_E_CORRUPT if the proof is for
 * another root or another balance. */
vt_status vt_balance_count_check(const struct vt_hash *root,
                                 const struct vt_address *owner,
                                 const struct vt_hash *asset,
                                 struct vt_view proof, uint64_t *out);

#endif
