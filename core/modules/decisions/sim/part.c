/* SPDX-License-Identifier: Apache-2.0
 *
 * part.c - decisions in the ledger simulation. The nodes relay them by
 * themselves. The models of keys and controls follow each subchain's relays,
 * and find a transaction that contradicts them. The step `catch-up` finds one
 * that runs before a decision which every node could know.
 */
#include "modules/decisions/decisions.h"

#include "modules/accounts/accounts.h"
#include "modules/accounts/sim/part.h"
#include "modules/bank/sim/part.h"
#include "modules/certificates/sim/part.h"
#include "modules/moves/sim/part.h"
#include "modules/subchains/schema.h"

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

static int has_same_keys(struct vt_lsim_chain *c)
{
    int is_same = 1;

    for (uint32_t user = 0; user < VT_LSIM_USERS; user++) {
        struct vt_account_keys here;
        struct vt_account_keys there;

        vt_keys_of(c->store, &c->actors[user], &here);
        vt_keys_of(c->parent->store, &c->actors[user], &there);
        is_same &= vt_address_eq(&here.key, &there.key);
    }
    return is_same;
}

static int stops_alike(const struct vt_bank_model_asset *a,
                       const struct vt_bank_model_asset *b)
{
    const uint32_t controls = a->controls;
    int is_same =
        controls == b->controls && vt_address_eq(&a->issuer, &b->issuer) &&
        ((controls & VT_CONTROL_PAUSE) == 0 || a->is_paused == b->is_paused);

    for (uint32_t user = 0; user < VT_LSIM_USERS; user++) {
        is_same &= ((controls & VT_CONTROL_FREEZE) == 0 ||
                    a->holders[user].is_frozen == b->holders[user].is_frozen) &&
                   ((controls & VT_CONTROL_ALLOWLIST) == 0 ||
                    a->holders[user].is_allowed == b->holders[user].is_allowed);
    }
    return is_same;
}

static int has_same_controls(struct vt_lsim_chain *c)
{
    struct vt_destination destination;
    struct vt_hash there;
    struct vt_hash here;

    vt_asset_id(&c->actors[VT_CAROL], vt_view_str("DEP"), &there);
    vt_moved_asset(&c->parent->id, &there, &here);
    return !vt_destination_load(c->parent->store, &there, &c->id,
                                &destination) ||
           stops_alike(vt_bank_sim_asset(c->parent, &there),
                       vt_bank_sim_asset(c, &here));
}

static int is_followed(struct vt_lsim_chain *c)
{
    struct vt_subchain subchain;

    return vt_subchain_load(c->parent->store, vt_view_str(c->name),
                            &subchain) &&
           !subchain.is_archived;
}

static void catch_up(struct vt_lsim_chain *c)
{
    if (vt_lsim_await_parent(c) && pay(c, VT_ALICE) == VT_TX_DONE &&
        (!has_same_keys(c) || (is_followed(c) && !has_same_controls(c)))) {
        vt_lsim_violation(c, "decision ignored: %s ran a payment before it",
                          c->name);
    }
}

/* Dave's payment is the first transaction after the decision. */
static void pay_when_revoked(struct vt_lsim_chain *c)
{
    if (vt_lsim_enroll(c->parent, VT_DAVE) == VT_TX_DONE &&
        vt_lsim_revoke(c->parent, VT_DAVE) == VT_TX_DONE &&
        vt_lsim_await_parent(c) && pay(c, VT_DAVE) == VT_TX_DONE) {
        vt_lsim_violation(c, "decision ignored: dave paid on %s, revoked",
                          c->name);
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
    {"catch-up", "", catch_up, VT_ON_SUBCHAIN, 0},
    {"pay-when-revoked", "", pay_when_revoked, VT_ON_SUBCHAIN, 3},
    {"forge-relay", "by:bob|carol|dave", forge_relay, VT_ON_SUBCHAIN, 3},
    {0}};

/* The other parts then see the keys and controls that will hold for them. */
static void drain(struct vt_lsim_chain *c)
{
    if (c->parent != NULL) {
        catch_up(c);
    }
}

const struct vt_lsim_part vt_decisions_sim = {.predict = predict,
                                              .drain = drain};
