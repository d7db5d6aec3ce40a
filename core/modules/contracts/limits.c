/* SPDX-License-Identifier: Apache-2.0
 *
 * limits.c - the parameters that calls and timers need.
 */
#include "modules/bank/bank.h"

#include "modules/contracts/internal.h"
#include "modules/contracts/prices.h"

#define TIMERS_READ_MAX 10000u

static uint64_t at_least_gas_of(const struct vt_timer *timer, uint64_t gas)
{
    struct vt_tx_wake wake;

    return timer->kind == VT_TX_WAKE &&
                   vt_tx_wake_decode(timer->payload, &wake) == VT_OK &&
                   wake.gas > gas
               ? wake.gas
               : gas;
}

/* It reads the queue of rule version 2, and then those of later versions. */
static uint64_t largest_timer_gas(struct vt_ledger_store *store)
{
    uint32_t left = TIMERS_READ_MAX;
    struct vt_timer_slot slot;
    struct vt_timer timer;
    struct vt_scan scan;
    uint64_t most = 0;

    vt_timer_seek(0, 0, 0, &scan);
    for (; left > 0 && vt_timer_next(store, &scan, &timer); left--) {
        most = at_least_gas_of(&timer, most);
    }
    vt_timer_slot_seek(&vt_address_black_hole, 0, 0, 0, 0, &scan);
    for (; left > 0 && vt_timer_slot_next(store, &scan, &slot); left--) {
        vt_queued_timer_load(store, slot.number, &timer);
        most = at_least_gas_of(&timer, most);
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
