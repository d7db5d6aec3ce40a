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

static inline int vt_custody_has_checks(const struct vt_exec *x)
{
    return x->rules->version >= VT_RULES_CUSTODY_CHECKS;
}

static inline int vt_payout_is_batch(const struct vt_payout *payout)
{
    return vt_address_eq(&payout->owner, &vt_address_outside);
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
/* How much of a queue a vote covers. */
struct vt_vote_reach {
    uint64_t through; /* the last number that the sender has checked */
    uint64_t least;   /* votes that differ in that agree only from here on */
};
/* As vt_ballot_cast. Once it passes, `through` is what all the votes cover. */
uint32_t vt_ballot_cast_through(struct vt_exec *x, const struct vt_tx *tx,
                                const struct vt_vault *vault,
                                struct vt_view name,
                                struct vt_vote_reach *reach, int *has_passed);
/* Whether k operators have said that this withdrawal can never be made. */
int vt_is_refused(struct vt_exec *x, const struct vt_vault *vault,
                  uint64_t number);
/* Returns 0 if the sender has said so before. */
int vt_refusal_add(struct vt_exec *x, const struct vt_vault *vault,
                   uint64_t number, const struct vt_address *sender);
void vt_refusals_forget(struct vt_exec *x, uint64_t number);
/* The highest value that `threshold` of them reach; zero if there are fewer. So
 * it takes that many operators to raise it. */
struct vt_amount vt_quorum_value(const struct vt_amount *values, uint32_t count,
                                 uint32_t threshold);
/* In a list whose items of `size` bytes begin with an account, keeps those of
 * the vault's other operators. Returns their number, which is the place for the
 * sender's new item. */
uint32_t vt_reports_of_others(void *items, uint32_t count, size_t size,
                              const struct vt_tx_custody_vault *terms,
                              const struct vt_address *sender);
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

/* ---- vaults.c ------------------------------------------------------------ */

/* Whether the network has no vault, or a first one that is not proven. */
int vt_network_is_unproven(struct vt_exec *x, const struct vt_network *network);
/* Drops the proofs that the network's proposed vault has so far. */
void vt_vault_check_again(struct vt_exec *x, uint32_t network);
/* Records the sender's finding, and counts those without a problem. Returns
 * VT_TX_REPORTED for a repetition. */
uint32_t vt_check_add(struct vt_operator_check *checks, uint32_t *count,
                      const struct vt_tx_custody_vault *terms,
                      const struct vt_address *sender, const char *problem,
                      uint32_t *good_count);

/* ---- assets.c ------------------------------------------------------------ */

/* Makes all assets of a network wait for the operators' checks again. */
void vt_assets_check_again(struct vt_exec *x, uint32_t network);
/* Passes a failure on, and otherwise checks that the asset has opened. */
uint32_t vt_require_open(struct vt_exec *x, uint32_t code,
                         const struct vt_custody *c);
/* Finds the network's asset with this token. Returns 0 if there is none. */
int vt_asset_of_token(struct vt_exec *x, uint32_t network, const char *token,
                      struct vt_outside_asset *out);
int vt_token_is_good(const struct vt_outside_network *network,
                     const char *token);

/* ---- deposits.c ---------------------------------------------------------- */

/* Books funds that have arrived as a deposit of c's asset. Other modules hear
 * of it, unless it `is_returned` at once. */
uint32_t vt_deposit_book(struct vt_exec *x, struct vt_custody *c,
                         const struct vt_stray *funds, int is_returned);
/* Takes such a deposit back. */
uint32_t vt_deposit_undo(struct vt_exec *x, struct vt_custody *c,
                         const struct vt_stray *funds);
/* Gives new funds their number and their time, and marks their coin. */
void vt_deposit_number(struct vt_exec *x, struct vt_stray *funds);

/* ---- strays.c ------------------------------------------------------------ */

/* The mark of a coin whose loss a governor has covered. If it turns up, it is a
 * stray without an account, because its account has been credited. */
#define VT_MARK_COVERED UINT64_MAX

void vt_stray_list(struct vt_exec *x, const struct vt_stray *stray);
void vt_stray_unlist(struct vt_exec *x, const struct vt_stray *stray);

/* ---- notes.c ------------------------------------------------------------- */

/* Removes the note of funds that are final. Returns when they were first seen.
 */
uint64_t vt_note_end_deposit(struct vt_exec *x, const struct vt_stray *funds);
void vt_note_end_payout(struct vt_exec *x, const struct vt_payout *payout);
int vt_note_says_undone(struct vt_exec *x, const struct vt_payout *payout);
/* Whether the coin is the change of a payout with such a note. */
int vt_is_undone_change(struct vt_exec *x, uint32_t network,
                        struct vt_view coin);

/* ---- recent.c ------------------------------------------------------------ */

void vt_recent_keep_deposit(struct vt_exec *x, const struct vt_custody *c,
                            const struct vt_stray *funds);
/* Keeps a payout that is paid, and whose `fee` is set, before it ends. */
void vt_recent_keep_payout(struct vt_exec *x, const struct vt_custody *c,
                           const struct vt_payout *payout,
                           const struct vt_outside_coin *change,
                           uint32_t change_count);
/* Takes a paid payout with coins out of the books, and refunds its owners. It
 * must have an `undone` note, or have been paid for VT_REVERT_AFTER_MS. */
uint32_t vt_recent_revert(struct vt_exec *x, struct vt_custody *c,
                          const struct vt_payout *paid);

/* ---- batches.c ----------------------------------------------------------- */

/* Whether this open payout is paid by a batch, whose number it then gives. */
int vt_payout_in_batch(struct vt_ledger_store *store,
                       const struct vt_payout *payout, uint64_t *batch);
/* Makes a started batch of these waiting withdrawals. The caller has set its
 * vault, its rate and the coins that it has taken. */
uint32_t vt_batch_open(struct vt_exec *x, struct vt_custody *c,
                       struct vt_payout *batch, const uint64_t *numbers,
                       uint32_t count, uint32_t change_count);
/* Lets the batch use what its withdrawals have locked, as far as its coins
 * cover that. */
void vt_batch_update_limit(struct vt_exec *x, struct vt_payout *batch);
/* Ends the withdrawals of a batch, which share its `fee`. */
uint32_t vt_batch_end(struct vt_exec *x, struct vt_custody *c,
                      const struct vt_payout *batch,
                      enum vt_payout_state state);
/* Deletes what is kept about a batch besides its payout. */
void vt_batch_forget(struct vt_exec *x, uint64_t number);

/* ---- funds.c ------------------------------------------------------------- */

/* The part of a coin's key that names the asset and the vault. */
#define VT_VAULT_PREFIX (sizeof(struct vt_hash) + sizeof(uint32_t))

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
/* Sets aside the coins that the caller has put into the payout. */
uint32_t vt_funds_take_coins(struct vt_exec *x, const struct vt_payout *payout);
/* Fills the payout with the largest free coins of its vault, at most `count`.
 */
void vt_funds_choose_largest(struct vt_exec *x, struct vt_payout *payout,
                             uint32_t count);
/* The vault that has given out this slot. Returns 0 if none has. */
int vt_vault_of_slot(struct vt_exec *x, const struct vt_network *network,
                     uint32_t slot, struct vt_vault *out);
/* Frees a payout's funds again. */
uint32_t vt_funds_restore(struct vt_exec *x, const struct vt_custody *c,
                          const struct vt_payout *payout);
/* What a payout that has started holds of its vault's funds. */
struct vt_amount vt_payout_funds(const struct vt_payout *payout);

/* ---- withdrawals.c ------------------------------------------------------- */

/* Returns VT_TX_NO_PAYOUT unless it exists and has not ended. */
uint32_t vt_payout_open(struct vt_exec *x, const struct vt_address *owner,
                        uint64_t number, struct vt_payout *payout,
                        struct vt_custody *c);
/* Gives a new payout of c's asset its number, and counts it as open. */
void vt_payout_begin(struct vt_exec *x, struct vt_custody *c,
                     const struct vt_address *owner, struct vt_payout *payout);
/* Checks the destination and the fee limit of a withdrawal of `token`, and
 * locks its funds. The caller checks the asset's minimum. */
uint32_t vt_withdrawal_request(struct vt_exec *x, struct vt_custody *c,
                               const struct vt_address *owner,
                               const char *token,
                               const struct vt_tx_withdraw *p,
                               uint64_t *number);
/* Whether it pays an unlisted token, which it then gives. */
int vt_payout_returns_stray(struct vt_exec *x, const struct vt_payout *payout,
                            struct vt_stray *out);
void vt_payout_save(struct vt_exec *x, const struct vt_payout *payout);
/* Starts an attempt that needs new signatures. */
void vt_payout_next_attempt(const struct vt_exec *x, struct vt_payout *payout);
/* Returns what the payout has not spent to its owner, and saves everything. */
uint32_t vt_payout_end(struct vt_exec *x, struct vt_custody *c,
                       struct vt_payout *payout, enum vt_payout_state state);

/* ---- reserves.c ---------------------------------------------------------- */

/* Pauses the asset, which the caller saves. */
void vt_asset_pause(struct vt_exec *x, struct vt_outside_asset *asset,
                    uint8_t cause);
/* Adds an amount to one of the asset's daily sums, if the limit allows. */
VT_MUST_USE int vt_daily_add(const struct vt_outside_asset *asset,
                             struct vt_amount *sum, struct vt_amount amount);

/* ---- debts.c ------------------------------------------------------------- */

/* Records that the account of an undone deposit owes this much of it. */
void vt_debt_add(struct vt_exec *x, const struct vt_deposit *deposit,
                 struct vt_amount amount);
/* What the deposit's account owes of its asset that nobody has covered. */
struct vt_amount vt_debts_uncovered(struct vt_exec *x,
                                    const struct vt_deposit *deposit);
/* Pays that account's debts in that asset, as far as its balance goes. */
void vt_debts_collect(struct vt_exec *x, const struct vt_deposit *deposit);
int vt_asset_has_uncovered_debts(struct vt_exec *x,
                                 const struct vt_hash *asset);

/* ---- fees.c -------------------------------------------------------------- */

#define VT_COINS_READ_MAX 1024u

/* The largest free coins of a vault, which are read as far as they are needed.
 */
struct vt_coin_sums {
    struct vt_ledger_store *store;
    struct vt_scan scan;
    uint64_t available;
    uint32_t count;
    uint64_t sums[VT_COINS_READ_MAX + 1]; /* of the first 0, 1, 2... coins */
};

void vt_coin_sums_init(struct vt_coin_sums *s, struct vt_ledger_store *store,
                       const struct vt_hash *asset, uint32_t vault);
/* Reads `count` coins, if there are that many. Returns how many it has. */
uint32_t vt_coin_sums_read(struct vt_coin_sums *s, uint32_t count);
/* As vt_custody_coins_needed. */
uint32_t vt_coin_sums_needed(struct vt_coin_sums *s, uint64_t units);
/* The fee of one outside transaction. */
uint64_t vt_costs_total(const struct vt_outside_costs *costs, uint32_t inputs,
                        uint32_t outputs);

static inline uint64_t vt_units_add(uint64_t a, uint64_t b)
{
    return a > UINT64_MAX - b ? UINT64_MAX : a + b;
}

static inline uint64_t vt_units_of(struct vt_amount amount)
{
    return amount.hi == 0 ? amount.lo : UINT64_MAX;
}

#endif
