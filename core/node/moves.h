/* SPDX-License-Identifier: Apache-2.0
 *
 * moves.h - a node that runs two chains tells the one what became of the other
 * (ledger/move.h): when something leaves for it, or somebody asks. The word
 * counts where this node is a member of the subchain of the two.
 */
#ifndef VT_NODE_MOVES_H
#define VT_NODE_MOVES_H

#include "node/units.h"

/* An event of one unit. The caller holds the lock. Thread: its chain's. */
void vt_moves_event(struct vt_units *units, const struct vt_chain_event *event);
/* Tells a running unit which states its parent wants attested, unless `parent`
 * is another chain. Thread: the parent's, or any before it starts. */
void vt_moves_pass_demand(struct vt_units *units, const struct vt_unit *parent,
                          const struct vt_unit *child);

/* Tells a subchain's parent, if it is among the units, about the subchain's
 * epochs. Call it when either has started. Thread: the subchain's. */
void vt_moves_introduce(struct vt_unit *const *units, size_t count,
                        const struct vt_chain *chain);
/* Lets the two look for pending transfers. The same holds for its calls. */
void vt_moves_meet_parent(struct vt_unit *const *units, size_t count,
                          struct vt_chain *chain);

#endif
