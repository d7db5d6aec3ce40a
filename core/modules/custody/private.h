/* SPDX-License-Identifier: Apache-2.0
 *
 * private.h - what the files of the custody module share. A function that
 * returns a code may have written before it fails; the kernel undoes that.
 */
#ifndef VT_MODULES_CUSTODY_PRIVATE_H
#define VT_MODULES_CUSTODY_PRIVATE_H

#include "modules/bank/bank.h"
#include "modules/custody/custody.h"
#include "modules/custody/internal.h"

/* A network, its newest vault, and perhaps one of its assets. */
struct vt_custody {
    struct vt_network network;
    struct vt_vault vault;
    struct vt_outside_asset asset;
};

static inline int vt_custody_has_coins(const struct vt_custody *c)
{
    return c->network.ledger.model == VT_MODEL_COINS;
}

/* What a withdrawal pays out. The funds of a sweep stay in custody. */
static inline struct vt_amount vt_payout_principal(
    const struct vt_payout *payout)
{
    return payout->to_vault == 0 ? payout->amount : vt_amount_u64(0);
}

/* ---- operators.c --------------------------------------------------------- */

uint32_t vt_custody_load(struct vt_exec *x, uint32_t network,
                         struct vt_custody *out);
/* Also starts the asset's daily sums anew if a day has begun. */
uint32_t vt_custody_load_asset(struct vt_exec *x, const struct vt_hash *asset,
                               struct vt_custody *out);
/* Passes a failure on, and otherwise checks the sender. */
uint32_t vt_require_operator(uint32_t code, const struct vt_custody *c,
                             const struct vt_tx *tx);
/*
 * Records the sender's claim about the subject with this number and name; the
 * kind of the transaction is part of the subject. Sets *has_passed once enough
 * operators claim the same, and forgets the ballot then. Returns VT_TX_REPORTED
 * for a repetition that changes nothing.
 */
uint32_t vt_ballot_cast(struct vt_exec *x, const struct vt_tx *tx,
                        const struct vt_vault *vault, uint64_t number,
                        struct vt_view name, struct vt_view claim,
                        int *has_passed);
/* The highest value that `threshold` of them reach; zero if there are fewer. So
 * it takes that many operators to raise it. */
struct vt_amount vt_quorum_value(const struct vt_amount *values, uint32_t count,
                                 uint32_t threshold);
/* Sets every operator of the newest vault to the network's height. */
void vt_progress_reset(struct vt_custody *c);

/* ---- govern.c ------------------------------------------------------------ */

/* A topic for votes that count only until the asset's present or next pause
 * ends. `number` tells payouts apart, and is otherwise 0. */
struct vt_pause_topic {
    uint8_t b[VT_HASH_LEN + 4 + 8];
};
/* Returns a view of *out. */
struct vt_view vt_pause_topic(const struct vt_hash *asset, uint32_t pauses,
                              uint64_t number, struct vt_pause_topic *out);
/* Adds a governor's approval of a change that gave `code`. Undoes what was
 * written since the savepoint, unless this is the approval that it lacked.
 * Changes of one kind with the same `topic` exclude each other. */
uint32_t vt_custody_approve(struct vt_exec *x, const struct vt_tx *tx,
                            struct vt_view topic, size_t savepoint,
                            uint32_t code);

/* ---- funds.c ------------------------------------------------------------- */

/* With coins, the amount becomes a coin with this id and slot. */
uint32_t vt_funds_add(struct vt_exec *x, const struct vt_custody *c,
                      uint32_t vault, struct vt_amount amount,
                      struct vt_view id, uint32_t slot);
/* Removes a loss. With coins, it is the free coin with this id and amount. */
uint32_t vt_funds_remove(struct vt_exec *x, const struct vt_custody *c,
                         uint32_t vault, struct vt_amount amount,
                         struct vt_view id);
/* Sets funds of its vault aside for a payout. A sweep gets its amount here. */
uint32_t vt_funds_take(struct vt_exec *x, const struct vt_custody *c,
                       struct vt_payout *payout);
/* Frees them again. */
uint32_t vt_funds_restore(struct vt_exec *x, const struct vt_custody *c,
                          const struct vt_payout *payout);
/* What a payout that has started holds of its vault's funds. */
struct vt_amount vt_payout_funds(const struct vt_payout *payout);

/* ---- withdrawals.c ------------------------------------------------------- */

/* Returns VT_TX_NO_PAYOUT unless it exists and has not ended. */
uint32_t vt_payout_open(struct vt_exec *x, const struct vt_address *owner,
                        uint64_t number, struct vt_payout *payout,
                        struct vt_custody *c);
void vt_payout_save(struct vt_exec *x, const struct vt_payout *payout);
/* Starts an attempt that needs new signatures. */
void vt_payout_next_attempt(const struct vt_exec *x, struct vt_payout *payout);
/* Returns what the payout has not spent to its owner, and saves everything. */
uint32_t vt_payout_end(struct vt_exec *x, struct vt_custody *c,
                       struct vt_payout *payout, enum vt_payout_state state);

/* ---- reserves.c ---------------------------------------------------------- */

/* Adds an amount to one of the asset's daily sums, if the limit allows. */
VT_MUST_USE int vt_daily_add(const struct vt_outside_asset *asset,
                             struct vt_amount *sum, struct vt_amount amount);

#endif
