/* SPDX-License-Identifier: Apache-2.0
 *
 * relay.c - the steps and the model of the relay. Carol owns it.
 */
#include "modules/contracts/sim/relay.h"

#include "modules/contracts/sim/model.h"

const struct vt_address *vt_relay_of(struct vt_lsim_chain *c)
{
    const struct vt_relay *relay = &vt_tills_of(c)->relay;
    const struct vt_tx_contract p = {.act = VT_CONTRACT_PUBLISH,
                                     .bytecode = vt_view_str(VT_RELAY),
                                     .code = vt_view_str(VT_RELAY)};

    if (!relay->exists) {
        (void)vt_lsim_send(c, VT_CAROL, VT_TX_CONTRACT, &p);
    }
    return relay->exists ? &relay->address : NULL;
}

void vt_relay_call(struct vt_lsim_chain *c)
{
    const struct vt_address *relay = vt_relay_of(c);
    struct vt_relay_input input = {vt_lsim_address(c, "to"), VT_RELAY_DONE};
    struct vt_tx_contract p = {.act = VT_CONTRACT_CALL,
                               .value = vt_lsim_amount(c, "amount"),
                               .input = vt_view_of(&input, sizeof input)};

    if (!vt_lsim_is(c, "then", "return")) {
        input.ending = vt_lsim_is(c, "then", "revert") ? VT_RELAY_REVERT
                                                       : VT_RELAY_TRESPASS;
    }
    if (relay != NULL) {
        p.contract = *relay;
        (void)vt_lsim_offer(c, vt_lsim_user(c, "by"), VT_TX_CONTRACT, &p);
    }
}

void vt_relay_upgrade(struct vt_lsim_chain *c)
{
    const struct vt_address *relay = vt_relay_of(c);
    struct vt_tx_contract p = {.act = VT_CONTRACT_UPGRADE,
                               .bytecode =
                                   vt_view_str(vt_lsim_word(c, "format")),
                               .code = vt_view_str(vt_lsim_word(c, "code"))};

    if (relay != NULL) {
        p.contract = *relay;
        (void)vt_lsim_offer(c, VT_CAROL, VT_TX_CONTRACT, &p);
    }
}

static void predict_call(struct vt_lsim_chain *c, const struct vt_tx *tx,
                         const struct vt_tx_contract *p)
{
    struct vt_relay_input input;

    memcpy(&input, p->input.ptr, sizeof input);
    if (input.ending != VT_RELAY_DONE) {
        vt_lsim_violation(c, "wrong verdict: %s accepts a relay's failed call",
                          c->name);
    }
    vt_tills_of(c)->relay.calls++;
    (void)vt_lsim_pay(c, &p->contract, &input.to, &vt_asset_token,
                      vt_lsim_pay(c, &tx->sender, &p->contract, &vt_asset_token,
                                  p->value.lo));
}

int vt_relay_predict(struct vt_lsim_chain *c, const struct vt_lsim_outcome *o)
{
    struct vt_relay *relay = &vt_tills_of(c)->relay;
    const struct vt_tx_contract *p = o->payload;

    if (o->kind != VT_TX_CONTRACT) {
        return 0;
    }
    if (p->act == VT_CONTRACT_PUBLISH) {
        *relay = (struct vt_relay){1, vt_tx_contract_target(o->tx, p), 0};
    } else if (!relay->exists ||
               !vt_address_eq(&p->contract, &relay->address)) {
        return 0;
    } else if (p->act == VT_CONTRACT_CALL) {
        predict_call(c, o->tx, p);
    } else if (!vt_address_eq(&o->tx->sender, &c->actors[VT_CAROL]) ||
               !vt_view_eq(p->code, vt_view_str(VT_RELAY))) {
        vt_lsim_violation(c, "wrong verdict: %s accepts a relay's bad upgrade",
                          c->name);
    }
    return 1;
}

void vt_relay_check(struct vt_lsim_chain *c)
{
    const struct vt_relay *relay = &vt_tills_of(c)->relay;
    struct vt_hash word;

    vt_slot_load(c->store, &relay->address, &(struct vt_hash){{0}}, &word);
    if (vt_get_u64(word.b) != relay->calls) {
        vt_lsim_violation(c, "wrong storage: the relay on %s miscounts",
                          c->name);
    }
}
