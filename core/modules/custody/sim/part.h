/* SPDX-License-Identifier: Apache-2.0
 *
 * part.h - shared by the files of custody's part of the ledger simulation. The
 * rules of sim/ledger/part.h apply.
 *
 * Each chain has an outside network of coins, with the asset OUT, and one of
 * accounts, with the asset ACC. Erin and Frank are a quorum of their three
 * operators, and report the truth.
 */
#ifndef VT_MODULES_CUSTODY_SIM_PART_H
#define VT_MODULES_CUSTODY_SIM_PART_H

#include "modules/custody/custody.h"
#include "sim/parts.h"

#define VT_LSIM_NETWORK 1u /* that of OUT */
#define VT_LSIM_QUORUM 2u
#define VT_LSIM_AMOUNT_MIN 5u
#define VT_LSIM_WITHDRAWAL_FEE 2u
/* What the governors give out of a surplus at a time. */
#define VT_LSIM_SURPLUS 7u
#define VT_LSIM_PAYOUTS_MAX (8 * VT_LSIM_STEPS_MAX)
#define VT_LSIM_DEPOSITS_MAX (32 * VT_LSIM_STEPS_MAX)

/* What the owner of a payout has signed, and what has become of it. A sweep has
 * no amount, because its funds are not its sender's. */
struct vt_lsim_payout {
    struct vt_address owner;
    struct vt_hash asset;
    uint64_t amount, fee_max, fee;
    uint64_t batch; /* the one that has paid it */
    uint8_t is_known, is_sweep, is_paid, may_be_reverted;
};

/* What the operators have reported. */
struct vt_lsim_deposit {
    struct vt_address account;
    uint32_t units;
    uint8_t has_accounts, is_known, is_listed, is_credited;
};

#define VT_LSIM_DEBTS_MAX 64u

/* The part's data. Its lists go by number, from 1. */
struct vt_lsim_custody {
    uint32_t coins, surplus_votes;
    uint64_t last_payout;
    struct vt_lsim_payout payouts[VT_LSIM_PAYOUTS_MAX];
    struct vt_lsim_deposit deposits[VT_LSIM_DEPOSITS_MAX];
    struct vt_deposit_debt debts[VT_LSIM_DEBTS_MAX]; /* at the last check */
    uint32_t debt_count;
};

struct vt_lsim_outside {
    struct vt_hash asset;
    uint32_t network; /* 0 if it could not be set up */
};

/* ---- part.c -------------------------------------------------------------- */

/* The ids of OUT and ACC. */
struct vt_hash vt_lsim_outside_asset(void);
struct vt_hash vt_lsim_accounts_asset(void);
/* Waits until OUT or ACC is open, and its network has a proven vault. */
struct vt_lsim_outside vt_lsim_set_up_outside(struct vt_lsim_chain *c,
                                              enum vt_model model);
/* The name of a new coin, as a text of vt_lsim_text(). */
struct vt_view vt_lsim_new_coin(struct vt_lsim_chain *c);
/* Waits, and has a quorum of the operators send this. With `is_step`, the last
 * of them offers it. */
void vt_lsim_operate(struct vt_lsim_chain *c, uint16_t kind,
                     const void *payload, int is_step);
/* Both wait, and have the governors pause or resume OUT unless it is so. */
void vt_lsim_pause_outside(struct vt_lsim_chain *c);
void vt_lsim_resume_outside(struct vt_lsim_chain *c);

/* ---- deposits.c ---------------------------------------------------------- */

/* Waits, and opens a slot unless the user has one. */
uint32_t vt_lsim_slot_of(struct vt_lsim_chain *c, uint32_t network,
                         enum vt_lsim_actor user);
/* Waits, and makes `count` deposits of this amount. */
void vt_lsim_deposit(struct vt_lsim_chain *c, enum vt_model model,
                     enum vt_lsim_actor user, uint32_t amount, uint32_t count);
/* Waits, and makes a deposit unless the user has some OUT. */
void vt_lsim_provide_outside_funds(struct vt_lsim_chain *c,
                                   enum vt_lsim_actor user);
/* Their share of the part's hooks. */
void vt_lsim_check_deposits(struct vt_lsim_chain *c);
void vt_lsim_end_deposits(struct vt_lsim_chain *c);

/* ---- payouts.c ----------------------------------------------------------- */

/* Finds the first open payout above this number, on any network. */
int vt_lsim_next_payout(struct vt_lsim_chain *c, uint64_t number,
                        struct vt_payout *out);
/* Waits, and reports a started payout or its batch as paid. With `is_step`, the
 * step's `cost` applies. */
void vt_lsim_report_payout(struct vt_lsim_chain *c,
                           const struct vt_payout *payout, int is_paid,
                           int is_step);
/* Waits, and reports every started payout as paid. */
void vt_lsim_finish_payouts(struct vt_lsim_chain *c);
void vt_lsim_end_payouts(struct vt_lsim_chain *c);

/* ---- batches.c ----------------------------------------------------------- */

void vt_lsim_report_batch(struct vt_lsim_chain *c,
                          const struct vt_payout *batch, uint64_t cost,
                          int is_step);

/* ---- model.c ------------------------------------------------------------- */

/* For `predict`: the transaction has asked for this withdrawal. A part whose
 * module calls vt_custody_withdraw for an account of the model must say so. */
void vt_lsim_expect_withdrawal(struct vt_lsim_chain *c,
                               const struct vt_address *owner,
                               const struct vt_tx_withdraw *p);
void vt_lsim_predict_custody(struct vt_lsim_chain *c,
                             const struct vt_lsim_outcome *o);
void vt_lsim_check_payouts(struct vt_lsim_chain *c);

/* debts.c: the first is for `check`. The second has each debtor deposit what
 * keeps the asset paused. */
void vt_lsim_check_debts(struct vt_lsim_chain *c);
void vt_lsim_clear_debts(struct vt_lsim_chain *c);

#endif
