/* SPDX-License-Identifier: Apache-2.0
 *
 * award.c - the governors name a recipient for what a contract has paid to an
 * address that cannot spend.
 *
 * Only the contract's code knows whose funds they were. Neither its owner nor
 * its caller may decide, because some contracts destroy funds in this way.
 */
#include "modules/contracts/internal.h"

#include "modules/governance/governance.h"

static struct vt_undelivered part_of(const struct vt_tx_contract_award *p)
{
    return (struct vt_undelivered){.contract = p->contract,
                                   .paid_to = p->paid_to,
                                   .asset = p->asset,
                                   .amount = p->amount};
}

uint32_t vt_contract_award_admit(struct vt_exec *x, const struct vt_tx *tx,
                                 const struct vt_tx_contract_award *p)
{
    const struct vt_undelivered part = part_of(p);

    return vt_require_governor(x, tx) != VT_TX_DONE
               ? VT_TX_NOT_GOVERNOR
               : vt_undelivered_check(x, &part, &p->to);
}

uint32_t vt_contract_award_execute(struct vt_exec *x, const struct vt_tx *tx,
                                   const struct vt_tx_contract_award *p)
{
    /* The payload begins with the three fields that name the payment. */
    const struct vt_view topic =
        vt_view_of(tx->payload.ptr, 2 * VT_ADDRESS_LEN + VT_HASH_LEN);
    const struct vt_undelivered part = part_of(p);
    uint32_t code = vt_contract_award_admit(x, tx, p);
    struct vt_motion motion = {0};
    int is_rest_left;

    if (code != VT_TX_DONE || !vt_motion_approve_on(x, tx, topic, &motion)) {
        return code;
    }
    code = vt_undelivered_redirect(x, &part, &p->to, &is_rest_left);
    if (!is_rest_left) {
        vt_motion_end(x, VT_TX_CONTRACT_AWARD, topic);
    }
    return code;
}
