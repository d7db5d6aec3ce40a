/* SPDX-License-Identifier: Apache-2.0
 *
 * part.c - decisions in the ledger simulation. The nodes relay them by
 * themselves. The models of keys and controls follow each subchain's relays,
 * and invariant.c finds a decision that was never relayed, or too late.
 */
#include "modules/decisions/decisions.h"

#include "modules/accounts/accounts.h"
#include "modules/accounts/sim/part.h"
#include "modules/bank/sim/part.h"
#include "modules/certificates/sim/part.h"
#include "modules/decisions/sim/invariant.h"
#include "modules/moves/sim/part.h"

/* ---- the model ----------------------------------------------------------- */

static void predict_asset(struct vt_lsim_chain *c, const struct vt_decision *d)
{
    const struct vt_hash id = vt_moves_sim_add_copy(c, &d->asset);
    const struct vt_address *issuer = &d->controls.issuer;
    const uint32_t user = vt_address_find(c->actors, VT_LSIM_USERS, issuer);
    struct vt_bank_model_asset *a = vt_bank_sim_asset(c, &id);
    const int is_first = vt_key_is_none(&a->issuer);

    if (is_first && !d->is_restated) {
        return;
    }
    a->controls = d->controls.controls & (is_first ? UINT32_MAX : a->controls);
    a->is_paused |= d->controls.is_paused;
    for (uint32_t control = 1; control <= VT_CONTROLS_ALL; control *= 2) {
        a->roles[control] = vt_controls_role(&d->controls, control);
    }
    if (!is_first && !vt_address_eq(&a->issuer, issuer) && user != UINT32_MAX) {
        a->holders[user].is_allowed = 1;
    }
    for (uint32_t i = 0; i < VT_LSIM_USERS; i++) {
        a->holders[i].locked = 0;
    }
    a->issuer = *issuer;
}

static void predict_decision(struct vt_lsim_chain *c, struct vt_decision d)
{
    if (d.subject == VT_DECIDED_KEY) {
        vt_accounts_sim_replace_key(c, &d.account, &d.key);
    } else if (d.subject == VT_DECIDED_LIMITED_KEY) {
        vt_accounts_sim_end_key(c, &d.account, &d.key);
    } else if (d.subject == VT_DECIDED_CONTROL) {
        d.control.asset = vt_moves_sim_add_copy(c, &d.control.asset);
        vt_bank_sim_decide(c, &d.control);
    } else if (d.subject == VT_DECIDED_ASSET) {
        predict_asset(c, &d);
    }
}

static void predict(struct vt_lsim_chain *c, const struct vt_lsim_outcome *o)
{
    const struct vt_tx_relay *p = o->payload;
    struct vt_decision d;
    struct vt_view list;
    uint64_t last;

    vt_decided_follow(c, o);
    if (o->kind != VT_TX_RELAY) {
        return;
    }
    if (vt_address_find(c->actors, VT_LSIM_ACTORS, &o->tx->sender) !=
        UINT32_MAX) {
        vt_lsim_violation(c, "unauthorised: a user relayed to %s", c->name);
    }
    (void)vt_relay_outcome_load(c->store, &o->tx->id, &last);
    list = p->decisions;
    while (vt_decision_take(&list, &d) && d.number <= last) {
        predict_decision(c, d);
    }
}

/* ---- generators ---------------------------------------------------------- */

static uint32_t pay(struct vt_lsim_chain *c, enum vt_lsim_actor sender)
{
    const struct vt_tx_transfer p = {.to = c->actors[VT_BOB],
                                     .asset = vt_asset_gas,
                                     .amount = vt_amount_u64(1)};

    return vt_lsim_send(c, sender, VT_TX_TRANSFER, &p);
}

/* A transaction makes an idle subchain catch up. */
static void catch_up(struct vt_lsim_chain *c)
{
    if (c->parent != NULL && vt_lsim_await_parent(c)) {
        (void)pay(c, VT_ALICE);
    }
}

/* Dave's payment is the first transaction after the decision. */
static void pay_when_revoked(struct vt_lsim_chain *c)
{
    if (vt_lsim_enroll(c->parent, VT_DAVE) == VT_TX_DONE &&
        vt_lsim_revoke(c->parent, VT_DAVE) == VT_TX_DONE) {
        (void)pay(c, VT_DAVE);
    }
    vt_lsim_reinstate(c->parent, VT_DAVE);
    if (vt_lsim_await_parent(c) && pay(c, VT_DAVE) == VT_TX_MAY_NOT_TRANSACT) {
        vt_lsim_violation(c, "locked out: dave stays revoked on %s", c->name);
    }
}

static void forge_relay(struct vt_lsim_chain *c)
{
    const enum vt_lsim_actor by = vt_lsim_user(c, "by");
    const struct vt_decision d = {.subject = VT_DECIDED_KEY,
                                  .number = INT64_MAX,
                                  .account = c->actors[VT_ALICE],
                                  .key = c->actors[by],
                                  .previous_key = c->actors[VT_ALICE]};
    struct vt_buf list = VT_BUF_INIT(VT_TX_MAX);

    (void)vt_decision_encode(&d, &list);
    (void)vt_lsim_offer(c, by, VT_TX_RELAY,
                        &(struct vt_tx_relay){.chain = c->parent->id,
                                              .count = 1,
                                              .decisions = vt_buf_view(&list)});
    vt_buf_fini(&list);
}

const struct vt_lsim_generator vt_relay_generators[] = {
    {"pay-when-revoked", "", pay_when_revoked, VT_ON_SUBCHAIN, 1},
    {"forge-relay", "by:bob|carol|dave", forge_relay, VT_ON_SUBCHAIN, 3},
    {0}};

/* After the drain's `catch_up`, the other parts see the keys and controls that
 * will hold for them. */
const struct vt_lsim_part vt_decisions_sim = {
    .data_size = sizeof(struct vt_decided),
    .predict = predict,
    .on_booking = vt_decided_check_booking,
    .drain = catch_up};
