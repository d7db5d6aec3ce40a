/* SPDX-License-Identifier: Apache-2.0
 *
 * limits.c - the parameters that keep the listed fees payable.
 */
#include "modules/bank/internal.h"

uint64_t vt_economy_price_max(const struct vt_rules *rules, int64_t time_ms)
{
    struct vt_amount left;

    if (!vt_amount_sub(vt_economy_gas_supply(rules, time_ms), rules->fee_min,
                       &left)) {
        return 0;
    }
    return left.hi != 0 ? UINT64_MAX : left.lo;
}

void vt_bank_check_rules(struct vt_rules_change *change)
{
    const struct fee_rules *before = &change->before->fees;
    const struct fee_rules *after = &change->after->fees;
    const uint64_t most = vt_economy_price_max(change->after, change->time_ms);

    vt_change_needs_at_most(change, "fees.transfer", before->transfer,
                            after->transfer, most,
                            "payments, for which too little gas exists");
    vt_change_needs_at_most(change, "fees.asset", before->asset, after->asset,
                            most,
                            "new assets, for which too little gas exists");
    vt_change_needs_at_most(change, "fees.contract", before->contract,
                            after->contract, most,
                            "deployments, for which too little gas exists");
    vt_change_needs_at_most(change, "fees.application", before->application,
                            after->application, most,
                            "publishing, for which too little gas exists");
}
