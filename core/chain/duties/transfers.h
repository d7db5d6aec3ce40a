/* SPDX-License-Identifier: Apache-2.0
 *
 * transfers.h - a validator's duty to complete or refund the transfers that
 * have left this chain. Private to core/chain. Arguments are borrowed unless
 * said otherwise. Without memory, the work is tried again later.
 * Thread: the chain's own.
 */
#ifndef VT_CHAIN_DUTIES_TRANSFERS_H
#define VT_CHAIN_DUTIES_TRANSFERS_H

#include "chain/transfers.h"

struct vt_duties;

/* All zero is empty. */
struct vt_transfers {
    struct vt_destination_watch *watches;
    size_t count, cap;
    uint64_t due_ns; /* No watch is due earlier. */
};

/* Asks the destinations about the transfers that are due. */
void vt_transfers_follow(struct vt_duties *duties);
/* The block is the tip. */
void vt_transfers_note_block(struct vt_duties *duties,
                             const struct vt_block *block);
/* An epoch has begun, whose rules may be the first with this duty. */
void vt_transfers_note_epoch(struct vt_duties *duties);
/* The chain has skipped blocks, so all transfers are looked at again. */
void vt_transfers_note_jump(struct vt_duties *duties);
/* As vt_chain_post_transfer_note() and vt_chain_meet_parent(). */
void vt_transfers_receive(struct vt_duties *duties,
                          struct vt_transfer_note *note);
void vt_transfers_meet_parent(struct vt_duties *duties,
                              const struct vt_hash *parent);
void vt_transfers_fini(struct vt_transfers *transfers);

#endif
