/* SPDX-License-Identifier: Apache-2.0
 *
 * part.h - shared by the files of custody's part of the ledger simulation. The
 * rules of sim/ledger/part.h apply.
 *
 * Each chain has one outside network of coins, with the asset OUT. Erin and
 * Frank are a quorum of its three operators, and report the truth.
 */
#ifndef VT_MODULES_CUSTODY_SIM_PART_H
#define VT_MODULES_CUSTODY_SIM_PART_H

#include "modules/custody/custody.h"
#include "sim/parts.h"

#define VT_LSIM_NETWORK 1u
#define VT_LSIM_QUORUM 2u

/* What the owner of a payout has signed. A sweep has no amount, because its
 * funds are not its sender's. */
struct vt_lsim_payout {
    struct vt_address owner;
    uint64_t amount, fee_max;
};

/* The part's data. */
struct vt_lsim_custody {
    uint32_t coins, payout_count;
    /* By number, from 1. A step asks for at most one. */
    struct vt_lsim_payout payouts[VT_LSIM_STEPS_MAX + 1];
};

struct vt_hash vt_lsim_outside_asset(void);
/* The name of a new coin, as a text of vt_lsim_text(). */
struct vt_view vt_lsim_new_coin(struct vt_lsim_chain *c);
/* Waits, and has a quorum of the operators send this. With `is_step`, the last
 * of them offers it. */
void vt_lsim_operate(struct vt_lsim_chain *c, uint16_t kind,
                     const void *payload, int is_step);
/* Waits, and makes a deposit unless the user has some of the asset. */
void vt_lsim_provide_outside_funds(struct vt_lsim_chain *c,
                                   enum vt_lsim_actor user);

/* payouts.c: their share of the part's hooks */
void vt_lsim_predict_payout(struct vt_lsim_chain *c,
                            const struct vt_lsim_outcome *o);
void vt_lsim_check_payouts(struct vt_lsim_chain *c);
void vt_lsim_end_payouts(struct vt_lsim_chain *c);

#endif
