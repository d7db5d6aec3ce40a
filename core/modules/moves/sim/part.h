/* SPDX-License-Identifier: Apache-2.0
 *
 * part.h - what other parts of the simulation tell the model of transfers.
 * Ownership and threads are as in sim/ledger/part.h.
 */
#ifndef VT_MODULES_MOVES_SIM_PART_H
#define VT_MODULES_MOVES_SIM_PART_H

#include "sim/ledger/part.h"

/* The key has taken over the account. */
void vt_moves_sim_note_key(struct vt_lsim_chain *c,
                           const struct vt_address *account,
                           const struct vt_address *key);
/* A subchain has heard of an asset of its parent. Returns its id there. */
struct vt_hash vt_moves_sim_add_copy(struct vt_lsim_chain *c,
                                     const struct vt_hash *asset);

#endif
