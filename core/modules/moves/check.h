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

#endif
