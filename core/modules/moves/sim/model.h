/* SPDX-License-Identifier: Apache-2.0
 *
 * model.h - what the simulation knows of a chain's transfers. Private to this
 * folder. Ownership and threads are as in sim/ledger/part.h.
 */
#ifndef VT_MODULES_MOVES_SIM_MODEL_H
#define VT_MODULES_MOVES_SIM_MODEL_H

#include "modules/moves/sim/exit.h"

#define VT_LSIM_MOVES_MAX 512u /* from one chain */

struct vt_lsim_move {
    struct vt_lsim_chain *to_chain;
    uint64_t number, height, until_ms, amount;
    struct vt_address sender, to;
    const struct vt_lsim_asset *asset; /* on the chain that it leaves */
    int is_open;
};

struct vt_lsim_moves {
    struct vt_lsim_move moves[VT_LSIM_MOVES_MAX];
    uint32_t count;
    /* Of a subchain: the latest time that a validator has attested to it about
     * its parent, and to the parent about it. */
    uint64_t parent_attested_ms, own_attested_ms;
    struct vt_lsim_exit exit;
};

struct vt_lsim_moves *vt_lsim_moves_of(struct vt_lsim_chain *c);
/* steps.c: the part's `drain`. */
void vt_lsim_moves_drain(struct vt_lsim_chain *c);

#endif
