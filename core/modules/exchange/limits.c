/* SPDX-License-Identifier: Apache-2.0
 *
 * limits.c - the parameters that trading needs.
 */
#include "modules/contracts/prices.h"

#include "modules/exchange/private.h"

#define TRADE_EVENT_BYTES 512u

void vt_exchange_check_rules(struct vt_rules_change *change)
{
    const uint64_t one_trade = VT_GAS_ACTION + VT_GAS_ORDER_READ +
                               2 * VT_GAS_ORDER_WRITE + VT_GAS_EVENT +
                               VT_GAS_KEPT_BYTE * TRADE_EVENT_BYTES;
    uint64_t markets;

    vt_market_count_load(change->store, &markets);
    if (markets > 0) {
        vt_change_needs_at_least(
            change, "contracts.block_gas", change->before->block_gas,
            change->after->block_gas, one_trade, "trading on the exchange");
    }
}
