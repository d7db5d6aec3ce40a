/* SPDX-License-Identifier: Apache-2.0
 *
 * show_posting.h - postings as JSON, the same in events and in statements. The
 * functions add members to the open object. Arguments are borrowed, and errors
 * stay in the JSON maker. Thread: any.
 */
#ifndef VT_API_SHOW_POSTING_H
#define VT_API_SHOW_POSTING_H

#include "api/chains.h"
#include "chain/statement.h"
#include "ledger/describe.h"
#include "modules/bank/bank.h"

/* Adds who paid whom how much and why, without the posting's place. */
void vt_show_payment(const struct vt_describe *d,
                     const struct vt_posting *posting,
                     const struct vt_asset *asset);

/* Adds an item to the open array. `d` needs no state. */
void vt_show_statement_entry(const struct vt_describe *d,
                             const struct vt_statement_entry *entry,
                             const struct vt_asset *asset);

/* These two read the postings of a transaction or a timer, as
 * vt_posting_next_of does. The first adds `postings` and `postings_omitted`.
 * The second adds `accounts`, the addresses in them, and advances the reader.
 */
void vt_show_postings_of(const struct vt_describe *d,
                         struct vt_posting_reader reader,
                         struct vt_posting_origin origin, uint32_t tx_count);
void vt_show_accounts_of(const struct vt_describe *d,
                         struct vt_posting_reader *reader,
                         struct vt_posting_origin origin);

/* Adds `postings` and `postings_omitted` from the end of a simulation's answer
 * (vt_chain_ask). `d` needs the state. */
void vt_show_trial_postings(const struct vt_describe *d, struct vt_rd *rd);

/* Adds the posting that the reader has read last, with its block and its
 * transaction. `d` needs the state. */
void vt_show_block_posting(const struct vt_describe *d,
                           const struct vt_block *block,
                           const struct vt_posting_reader *reader);
/* Appends the data of the event of the posting that the reader has read last.
 */
void vt_show_posting_event(struct vt_api_chain *chain,
                           const struct vt_block *block,
                           const struct vt_posting_reader *reader,
                           struct vt_buf *out);

/* The first block from which this node has all postings; at least 1. */
uint64_t vt_api_first_posted(const struct vt_api_chain *chain);

#endif
