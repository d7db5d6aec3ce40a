/* SPDX-License-Identifier: Apache-2.0
 *
 * ownership.c - hands a contract over to a new owner.
 */
#include "modules/contracts/internal.h"

#include "base/bytes.h"
#include "ledger/timer.h"
#include "modules/ownership/ownership.h"

void vt_contract_set_owner(struct vt_exec *x, const struct vt_address *address,
                           const struct vt_address *owner)
{
    struct vt_contract c;

    vt_contract_load(x->store, address, &c);
    c.owner = *owner;
    vt_contract_save(x->store, address, &c);
    vt_ownership_end_offer(x, VT_TX_CONTRACT_OWNERSHIP,
                           vt_view_of(address->b, VT_ADDRESS_LEN));
    /* Sealing gains no share of a block for its timers. */
    if (!vt_address_eq(owner, &vt_address_black_hole)) {
        vt_timers_set_owner(x, address, owner);
    }
}

uint32_t vt_contract_ownership_execute(struct vt_exec *x,
                                       const struct vt_tx *tx,
                                       const struct vt_tx_contract_ownership *p)
{
    struct vt_contract c;
    uint32_t code;

    if (!vt_contract_load(x->store, &p->contract, &c)) {
        return VT_TX_NO_CONTRACT;
    }
    /* Payments wait there while a control stops its owner, and another owner
     * could collect them. */
    if (vt_address_standing(x->store, &p->contract) == VT_STANDING_RETIRED) {
        return VT_TX_RETIRED;
    }
    code = vt_ownership_take(
        x, tx,
        &(struct vt_ownership_step){
            p->act, vt_view_of(p->contract.b, VT_ADDRESS_LEN), c.owner, p->to,
            vt_contract_require_owner(&c, &tx->sender)});
    if (code == VT_TX_DONE && p->act == VT_OWNERSHIP_ACCEPT) {
        vt_contract_set_owner(x, &p->contract, &tx->sender);
    }
    return code;
}
