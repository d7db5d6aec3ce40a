/* SPDX-License-Identifier: Apache-2.0
 *
 * addresses.c - the Ethereum addresses that steps name by mistake, and who can
 * spend from each. On a chain without the EVM, nobody can.
 */
#include "modules/evm/sim/model.h"

#include "modules/bank/bank.h"

/* Returns VT_EVM_PARTIES unless it is the 0x form of a party on this chain. */
static uint32_t party_of(struct vt_lsim_chain *c,
                         const struct vt_address *address)
{
    for (uint32_t party = 0; vt_evm_model_of(c)->is_on && party < VT_PARTY_BURN;
         party++) {
        const struct vt_evm_holder *h = vt_evm_holder_of(c, party);
        const struct vt_address alias = vt_evm_alias(h->address);

        if (h->is_known && vt_address_eq(address, &alias)) {
            return party;
        }
    }
    return VT_EVM_PARTIES;
}

enum vt_lsim_payee vt_evm_sim_judge_payee(struct vt_lsim_chain *c,
                                          const struct vt_lsim_payment *payment)
{
    const uint32_t party = party_of(c, &payment->to);

    if (party != VT_PARTY_PUPPET) {
        return party == VT_EVM_PARTIES ? VT_PAYEE_UNKNOWN : VT_PAYEE_HAS_KEY;
    }
    return VT_PAYEE_DECLINES;
}

/* vt_evm_sim_check() compares the reserve with the remainders that it backs. */
bool vt_evm_sim_has_exit(struct vt_lsim_chain *c,
                         const struct vt_address *address,
                         const struct vt_hash *asset, uint64_t)
{
    return party_of(c, address) == VT_PARTY_PUPPET ||
           (vt_address_eq(address, &vt_address_evm_reserve) &&
            vt_hash_eq(asset, &vt_asset_gas));
}

/* Only the parent has the EVM, so a subchain gets the parent's addresses. */
bool vt_evm_sim_make_address(struct vt_lsim_chain *c, const char *kind,
                             struct vt_address *out)
{
    struct vt_lsim_chain *parent = vt_lsim_chain_at(c, 0);
    uint8_t bytes[VT_ETH_ADDRESS_LEN] = {[VT_ETH_ADDRESS_LEN - 1] = 1};
    const uint8_t *address = bytes;
    struct vt_hash dollars;

    vt_asset_id(&c->actors[VT_ALICE], vt_view_str("USD"), &dollars);
    if (strcmp(kind, "alias") == 0) {
        address = vt_evm_shown(&c->actors[VT_DAVE]);
    } else if (strcmp(kind, "solidity") == 0 && vt_evm_sim_deploy(parent)) {
        address = vt_evm_holder_of(parent, VT_PARTY_PUPPET)->address;
    } else if (strcmp(kind, "ethereum-key") == 0 && vt_evm_sim_deploy(parent)) {
        address = vt_evm_holder_of(parent, VT_PARTY_KEY_A)->address;
    } else if (strcmp(kind, "erc20") == 0 && vt_evm_sim_turn_on(parent) &&
               vt_evm_sim_add_token(parent, &dollars)) {
        vt_evm_token_address(&dollars, bytes);
    } else if (strcmp(kind, "precompile") != 0) {
        return false;
    }
    *out = vt_evm_alias(address);
    return true;
}
