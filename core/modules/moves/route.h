/* SPDX-License-Identifier: Apache-2.0
 *
 * route.h - the routes of rule version 3, which give an asset one id on each
 * chain. A subchain exchanges assets only with its parent. What it has from
 * another subchain under older rules can only go back there.
 *
 * Under older rules these functions allow everything and write nothing.
 * Ownership, threads and errors are as in ledger/module.h.
 */
#ifndef VT_MODULES_MOVES_ROUTE_H
#define VT_MODULES_MOVES_ROUTE_H

#include "ledger/module.h"
#include "modules/moves/moves.h"

uint32_t vt_move_route_check_send(struct vt_exec *x,
                                  const struct vt_tx_move *p);
/* Whether this chain may take copies of the assets of that one. */
uint32_t vt_move_route_check_source(struct vt_exec *x,
                                    const struct vt_hash *chain);

/* A transfer to the sender's own account on a main chain earns one send of that
 * asset without a fee. So the way through the parent needs no gas there. */
void vt_move_route_note_arrival(struct vt_exec *x, const struct vt_moved *moved,
                                const struct vt_hash *asset);
int vt_move_route_is_free(struct vt_exec *x, const struct vt_tx *tx,
                          const struct vt_tx_move *p);
void vt_move_route_note_send(struct vt_exec *x, const struct vt_tx *tx,
                             const struct vt_tx_move *p, uint64_t number);
/* The refund of a free send restores it. */
void vt_move_route_note_refund(struct vt_exec *x, const struct vt_tx_move *p,
                               const struct vt_moved *moved);

/* Returns 1 if the validators have attested that this chain is the parent. */
int vt_move_route_is_parent(struct vt_exec *x, const struct vt_hash *chain);

#endif
