/* SPDX-License-Identifier: Apache-2.0
 *
 * limits.c - the parameters that calls and timers need.
 */
#include "modules/bank/bank.h"

#include "modules/contracts/internal.h"
#include "modules/contracts/prices.h"

#define TIMERS_READ_MAX 10000u

static uint64_t largest_timer_gas(struct vt_ledger_store *store)
{
    struct vt_timer timer;
    struct vt_tx_wake wake;
    struct vt_scan scan;
    uint64_t most = 0;

    vt_timer_seek(0, 0, 0, &scan);
    for (uint32_t i = 0;
         i < TIMERS_READ_MAX && vt_timer_next(store, &scan, &timer); i++) {
        if (timer.kind == VT_TX_WAKE &&
            vt_tx_wake_decode(timer.payload, &wake) == VT_OK &&
            wake.gas > most) {
            most = wake.gas;
        }
    }
    return most;
}

void vt_contracts_check_rules(struct vt_rules_change *change)
{
    const struct vt_rules *before = change->before;
    const struct vt_rules *after = change->after;

    if (before->machines == NULL) {
        return;
    }
    if (after->block_gas < before->block_gas) {
        /* A timer may have half of a block's gas, also when it is set again. */
        vt_change_needs_at_least(change, "contracts.block_gas",
                                 before->block_gas, after->block_gas,
                                 2 * largest_timer_gas(change->store),
                                 "the timers that contracts have set");
    }
    vt_change_needs_at_least(change, "contracts.block_gas", before->block_gas,
                             after->block_gas,
                             VT_GAS_FRAME + VT_GAS_FILE + VT_GAS_TRANSFER,
                             "every call in which a contract pays");
    vt_change_needs_at_most(
        change, "contracts.gas_price", before->gas_price, after->gas_price,
        vt_economy_price_max(after, change->time_ms) / VT_GAS_FRAME,
        "all calls of contracts, for which too little gas exists");
}
