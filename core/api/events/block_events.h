/* SPDX-License-Identifier: Apache-2.0
 *
 * block_events.h - the events of a block that was read for a subscriber: each
 * transaction that it wants, then timers, postings, balances and the block.
 * Arguments are borrowed.
 */
#ifndef VT_API_EVENTS_BLOCK_EVENTS_H
#define VT_API_EVENTS_BLOCK_EVENTS_H

#include "api/events/subs.h"

/* Thread: any, for these two. */
int vt_tx_is_wanted(uint32_t wants, const struct vt_tx *tx);
/* Whether it can cause a wanted event of the type `contract`. */
int vt_tx_may_emit(uint32_t wants, const struct vt_tx *tx);
int vt_told_ends_block(const struct vt_told *told);

/* Sends the next event of sub->told, and frees that after its last one. Returns
 * 0 if the subscriber is gone. Thread: loop. */
int vt_sub_send_next(struct vt_sub *sub);

#endif
