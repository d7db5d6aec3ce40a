/* SPDX-License-Identifier: Apache-2.0
 *
 * part.c - changes of owner in the ledger simulation.
 */
#include "modules/ownership/sim/part.h"

#define FEES_MAX 100000000u /* of the owner's steps */
#define ATTEMPTS_MAX 50u
#define RETRY_MS 500u

static void expect_refusal(struct vt_lsim_chain *c, uint32_t code,
                           const char *what)
{
    if (code == VT_TX_DONE) {
        vt_lsim_violation(c, "unauthorised: %s on %s", what, c->name);
    }
}

/* A node that lags behind refuses a step at first. */
static void give_back(struct vt_lsim_chain *c, enum vt_lsim_actor owner,
                      vt_lsim_ownership_fn *send)
{
    for (uint32_t i = 0; i < ATTEMPTS_MAX && !c->is_closed; i++) {
        (void)send(c, VT_GRACE, VT_OWNERSHIP_OFFER, c->actors[owner]);
        if (send(c, owner, VT_OWNERSHIP_ACCEPT, c->actors[owner]) ==
                VT_TX_DONE ||
            !vt_lsim_wait(c, RETRY_MS)) {
            return;
        }
    }
    if (!c->is_closed) {
        vt_lsim_violation(c, "ownership stuck: grace cannot give it back on %s",
                          c->name);
    }
}

void vt_lsim_hand_over(struct vt_lsim_chain *c, enum vt_lsim_actor owner,
                       vt_lsim_ownership_fn *send)
{
    const struct vt_address heir = c->actors[VT_GRACE];

    vt_lsim_refresh(c);
    if (vt_lsim_balance(c, &c->actors[owner], &vt_asset_gas) < FEES_MAX ||
        send(c, owner, VT_OWNERSHIP_OFFER, heir) != VT_TX_DONE) {
        return;
    }
    expect_refusal(c, send(c, VT_DAVE, VT_OWNERSHIP_ACCEPT, heir),
                   "a stranger accepted an offer");
    if (vt_lsim_is(c, "then", "withdraw")) {
        if (send(c, owner, VT_OWNERSHIP_OFFER, vt_address_black_hole) ==
            VT_TX_DONE) {
            expect_refusal(c, send(c, VT_GRACE, VT_OWNERSHIP_ACCEPT, heir),
                           "a withdrawn offer was accepted");
        }
    } else if (send(c, VT_GRACE, VT_OWNERSHIP_ACCEPT, heir) == VT_TX_DONE) {
        expect_refusal(c,
                       send(c, owner, VT_OWNERSHIP_OFFER, c->actors[VT_DAVE]),
                       "a former owner made an offer");
        give_back(c, owner, send);
    }
}

const struct vt_lsim_part vt_ownership_sim = {0};
