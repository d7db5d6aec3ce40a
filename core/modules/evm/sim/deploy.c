/* SPDX-License-Identifier: Apache-2.0
 *
 * deploy.c - deployments by native accounts in the ledger simulation.
 */
#include "modules/evm/evm.h"

#include "base/bytes.h"
#include "sim/parts.h"

static void deploy(struct vt_lsim_chain *c)
{
    /* It stores the sender in slot 0, and returns one byte of code. */
    static const uint8_t keeps[] = {0x33, 0x5f, 0x55, 0x60, 0x01, 0x5f, 0xf3};
    static const uint8_t reverts[] = {0x5f, 0x5f, 0xfd};
    const int fails = vt_lsim_is(c, "code", "reverts");
    /* Code that stays could never return a payment. */
    const struct vt_tx_evm_deploy p = {
        .value = vt_amount_u64(fails ? 1 : 0),
        .code = fails ? vt_view_of(reverts, sizeof reverts)
                      : vt_view_of(keeps, sizeof keeps),
        .description =
            vt_view_str(vt_lsim_is(c, "described", "yes") ? "a claim" : "")};

    (void)vt_lsim_offer(c, vt_lsim_user(c, "by"), VT_TX_EVM_DEPLOY, &p);
}

const struct vt_lsim_generator vt_evm_deploy_generators[] = {
    {.name = "evm-deploy",
     .parameters = "by:user code:keeps|keeps|reverts described:yes|no",
     .run = deploy},
    {0}};
