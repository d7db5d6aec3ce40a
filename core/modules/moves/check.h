/* SPDX-License-Identifier: Apache-2.0
 *
 * check.h - the conditions of each step of a transfer. Private to this module.
 */
#ifndef VT_MODULES_MOVES_CHECK_H
#define VT_MODULES_MOVES_CHECK_H

#include "modules/moves/internal.h"

/* Changes nothing. For a claim or a return, *moved is the transfer. */
uint32_t vt_move_check(struct vt_exec *x, const struct vt_tx *tx,
                       const struct vt_tx_move *p, struct vt_moved *moved);
/* Returns 1 if a quorum of the validators has attested this digest. */
int vt_move_has_quorum(struct vt_exec *x, const struct vt_tx_move *p,
                       const struct vt_hash *digest);
/* Earlier releases could not decode a transfer with an `onward` record. */
static inline int vt_moved_is_too_new(const struct vt_exec *x,
                                      const struct vt_moved *moved)
{
    return moved->onward.len > 0 && x->rules->version < VT_RULES_ONWARD_MOVES;
}

/* Whether no chain would pay a transfer to this address. Only the other chain
 * knows its contracts and schemes. */
static inline bool vt_move_has_no_recipient(const struct vt_exec *x,
                                            const struct vt_address *to)
{
    return vt_address_is_void(to) ||
           (x->rules->version >= VT_RULES_ADDRESSES &&
            vt_address_eq(to, &vt_address_black_hole));
}

/* Makes a checked send. `onward` is empty, or the bytes of that record. */
uint32_t vt_move_send(struct vt_exec *x, const struct vt_tx *tx,
                      const struct vt_tx_move *p, struct vt_view onward);
/* The `onward` record for the send that is running. It is empty unless the
 * parent makes that send by itself. */
struct vt_view vt_move_onward_of_send(const struct vt_exec *x);
/* Makes the second transfer, if the one that has just arrived names one. */
void vt_move_pass_on(struct vt_exec *x, const struct vt_tx_move *claim,
                     const struct vt_moved *m);
/* Sends the amount back to its source, if the transfer that has just been
 * refunded was such a second one. */
void vt_move_pass_back(struct vt_exec *x, const struct vt_tx_move *refund,
                       const struct vt_moved *m);

#endif
