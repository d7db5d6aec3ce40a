/* SPDX-License-Identifier: Apache-2.0
 *
 * custody.h - assets of outside ledgers; see docs/settlement.md. Ownership,
 * threads and errors are as in ledger/module.h.
 */
#ifndef VT_MODULES_CUSTODY_CUSTODY_H
#define VT_MODULES_CUSTODY_CUSTODY_H

#include "modules/bank/bank.h"
#include "modules/custody/schema.h"

#define VT_CUSTODY_DAY_MS UINT64_C(86400000)

/* Returns 1 if a payment to `text` can arrive on this network. */
int vt_outside_address_is_good(const struct vt_outside_network *network,
                               const char *text);

/* Returns the account's place among the operators, or UINT32_MAX. */
uint32_t vt_operator_index(const struct vt_vault *vault,
                           const struct vt_address *account);

/* From this rule version on, the chain can record a restore. */
#define VT_RULES_RESTORES 3u
/* From this rule version on, operators check vaults and assets, and the chain
 * keeps batches, strays, notes and recent transactions. */
#define VT_RULES_CUSTODY_CHECKS 3u
/* From this rule version on, a deposit above the whole daily limit is credited
 * in parts. */
#define VT_RULES_DEPOSIT_PARTS 4u
/* From this rule version on, what an undone deposit's account lacks is a debt.
 */
#define VT_RULES_DEBTS 4u

/* How much of a waiting deposit can be credited under those rules, if `used` of
 * the daily limit is taken. What could fit into one day waits for that day. */
struct vt_amount vt_deposit_part(struct vt_amount limit, struct vt_amount used,
                                 struct vt_amount waiting);

/* How long a proposal for a later vault can be proven. */
#define VT_VAULT_PROPOSAL_MS (7 * VT_CUSTODY_DAY_MS)
/* How long an operator's quote of the outside fees counts. */
#define VT_COSTS_AGE_MAX_MS UINT64_C(7200000)
/* After this long, another operator may change an operator's note. */
#define VT_NOTE_OWNED_MS UINT64_C(600000)
/* A governor's vote to abandon a payout may arrive just after the report that
 * it was paid. For this long, only an `undone` note allows to revert it. */
#define VT_REVERT_AFTER_MS UINT64_C(600000)

/* What the hook `arrived` gets. It is borrowed for the call. */
struct vt_arrival {
    uint32_t network, slot;
    const struct vt_deposit *deposit; /* perhaps delayed, or undone */
    uint64_t seen_ms; /* when one operator first saw it; at the latest now */
};

/* Gives out a new slot for an account, whose own address stays as it is. Its
 * `slot_address` appears once the operators agree. */
uint32_t vt_custody_open_slot(struct vt_exec *x, uint32_t network,
                              const struct vt_address *account, uint32_t *slot);
/* Asks for a withdrawal in the owner's name. The caller authorises it. */
uint32_t vt_custody_withdraw(struct vt_exec *x, const struct vt_address *owner,
                             const struct vt_tx_withdraw *p, uint64_t *number);

/* Gives the outside fees that k of the vault's operators have quoted lately.
 * Returns 0 if there are none. */
int vt_custody_costs(struct vt_ledger_store *store, const struct vt_hash *asset,
                     const struct vt_vault *vault, uint64_t time_ms,
                     struct vt_outside_costs *out);
/* How many of a vault's free coins, largest first, reach `units`; 0 if all of
 * them do not. Beyond 1,024 coins it is a lower bound. */
uint32_t vt_custody_coins_needed(struct vt_ledger_store *store,
                                 const struct vt_hash *asset, uint32_t vault,
                                 uint64_t units);
/* The fee of one withdrawal that needs this many coins, with its merges. */
uint64_t vt_custody_fee(const struct vt_outside_costs *costs, uint32_t coins);

/* A working operator lags by the blocks of one round. */
#define VT_STALL_BLOCKS 32u
#define VT_STALL_CURE                                                          \
    "A stalled operator is catching up, or holds an unproven or disputed "     \
    "payout. Its log and `vtchain settlement operate NETWORK --once` name "    \
    "the payout. Give it an outside node with traces, or set `relayed`."

/* An operator that holds a payout goes on reporting new outside blocks, but its
 * progress stays. Ask only about a network with accounts and open payouts. */
static inline int vt_operator_is_stalled(uint64_t height, uint64_t tip,
                                         uint64_t depth)
{
    return tip > height && tip - height >= depth + VT_STALL_BLOCKS;
}

#endif
