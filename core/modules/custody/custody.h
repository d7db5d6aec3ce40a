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
