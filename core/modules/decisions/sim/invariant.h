/* SPDX-License-Identifier: Apache-2.0
 *
 * invariant.h - what a chain has decided, for the ledger simulation. Private to
 * this folder. Ownership and threads are as in sim/ledger/part.h.
 */
#ifndef VT_MODULES_DECISIONS_SIM_INVARIANT_H
#define VT_MODULES_DECISIONS_SIM_INVARIANT_H

#include "sim/parts.h"

/* The first three have the height since which a restriction has held without a
 * break, or 0. Keys are indexed by the account and then the key's actor. */
struct vt_decided {
    uint64_t key_ended[VT_LSIM_ACTORS][VT_LSIM_ACTORS];
    uint64_t revoked[VT_LSIM_ACTORS];
    uint64_t stopped[VT_LSIM_ASSETS_MAX][VT_LSIM_USERS];
    /* On a subchain: the parent's height when it granted this limited key. */
    uint64_t key_granted[VT_LSIM_ACTORS][VT_LSIM_ACTORS];
    struct vt_address keys[VT_LSIM_ACTORS]; /* zero for the original one */
};

/* The share of invariant.c in the part's hooks. */
void vt_decided_follow(struct vt_lsim_chain *c,
                       const struct vt_lsim_outcome *o);
void vt_decided_check_booking(struct vt_lsim_chain *c,
                              const struct vt_lsim_outcome *o,
                              const struct vt_address *from,
                              const struct vt_address *to,
                              const struct vt_hash *id);

#endif
