/* SPDX-License-Identifier: Apache-2.0
 *
 * block_events.h - the events of a block that was read for a subscriber: each
 * transaction that it wants, then timers, postings, balances and the block.
 * Arguments are borrowed.
 */
#ifndef VT_API_EVENTS_BLOCK_EVENTS_H
#define VT_API_EVENTS_BLOCK_EVENTS_H

#include "api/events/subs.h"

/* Thread: any, for all but the last. */
int vt_tx_is_wanted(uint32_t wants, const struct vt_tx *tx);
/* The recipient of a transfer, or else its sender. */
struct vt_address vt_tx_payee(const struct vt_tx *tx);
/* Whether it is wanted, and is not known to be hidden from the viewer. */
bool vt_tx_is_for(uint32_t wants, const struct vt_viewer *viewer,
                  const struct vt_tx *tx);
/* Whether it can cause a wanted event of the type `contract`, instead of one of
 * its own. */
int vt_tx_may_emit(uint32_t wants, const struct vt_tx *tx);
int vt_told_ends_block(const struct vt_told *told);
/* What a contract made of the transaction; empty if that was not read. */
struct vt_view vt_told_run(const struct vt_told *told, uint32_t index);
bool vt_sub_has_chosen(const struct vt_sub *sub,
                       const struct vt_address *contract);

/* Sends the next event of sub->told, and frees that after its last one. Returns
 * 0 if the subscriber is gone. Thread: loop. */
int vt_sub_send_next(struct vt_sub *sub);

#endif
