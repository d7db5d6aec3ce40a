/* SPDX-License-Identifier: Apache-2.0
 *
 * transfers.h - the notes by which two chains of one node complete or refund
 * the transfers between them; duties/transfers.c has the protocol.
 *
 * A chain publishes each note as a VT_CHAIN_NOTE event. If the owner runs the
 * addressee, it takes the note and passes it to that chain's thread. It may
 * also lose the note, because the sender asks again. Nothing here fails.
 */
#ifndef VT_CHAIN_TRANSFERS_H
#define VT_CHAIN_TRANSFERS_H

#include "chain/chain.h"

/* The id of the chain that is to get it, borrowed from the note. Thread: any.
 */
const struct vt_hash *vt_transfer_note_addressee(
    const struct vt_transfer_note *note);
/* NULL is fine. Thread: any. */
void vt_transfer_note_free(struct vt_transfer_note *note);
/* Takes the note over. Thread: the chain's own. */
void vt_chain_post_transfer_note(struct vt_chain *chain,
                                 struct vt_transfer_note *note);
/* Tells a subchain that the node runs its parent. Both chains then look for
 * pending transfers. Call it when either has started. Thread: the subchain's.
 */
void vt_chain_meet_parent(struct vt_chain *chain, const struct vt_hash *parent);

#endif
