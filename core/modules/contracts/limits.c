/* SPDX-License-Identifier: Apache-2.0
 *
 * limits.c - the parameters that calls need. Timers set no limit, because any
 * owner of a contract could then veto a change; one that does not fit waits.
 */
#include "modules/bank/bank.h"

#include "modules/contracts/internal.h"
#include "modules/contracts/prices.h"

void vt_contracts_check_rules(struct vt_rules_change *change)
{
    const struct vt_rules *before = change->before;
    const struct vt_rules *after = change->after;

    if (before->machines == NULL) {
        return;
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
