/* SPDX-License-Identifier: Apache-2.0
 *
 * copies.c - an issuer's controls across chains in the ledger simulation. The
 * bank's model follows each copy, and finds a stopped user who sends.
 */
#include "modules/bank/sim/part.h"

#include "modules/moves/moves.h"
#include "modules/moves/sim/model.h"
#include "modules/moves/sim/part.h"

#define DEADLINE_MS 3000u

/* ---- the model ----------------------------------------------------------- */

/* The model knows only the users' restrictions. */
static struct vt_bank_model_holder holder_of(
    struct vt_lsim_chain *c, const struct vt_bank_model_asset *a,
    const struct vt_address *account)
{
    const uint32_t user = vt_lsim_user_in_any_form(c, account);
    struct vt_bank_model_holder h = {.is_allowed = 1};

    if (user != UINT32_MAX) {
        h = a->holders[user];
    }
    h.is_frozen &= (a->controls & VT_CONTROL_FREEZE) != 0;
    h.is_allowed |= (a->controls & VT_CONTROL_ALLOWLIST) == 0;
    return h;
}

int vt_lsim_may_arrive(struct vt_lsim_chain *c, const struct vt_hash *asset,
                       const struct vt_address *from,
                       const struct vt_address *to, int was_frozen)
{
    const struct vt_bank_model_asset *a = vt_bank_sim_asset(c, asset);
    const struct vt_bank_model_holder recipient = holder_of(c, a, to);
    const int is_frozen =
        holder_of(c, a, from).is_frozen ||
        (was_frozen && (a->controls & VT_CONTROL_FREEZE) != 0);

    return !((a->controls & VT_CONTROL_PAUSE) != 0 && a->is_paused) &&
           recipient.is_allowed && (recipient.is_frozen || !is_frozen);
}

void vt_lsim_check_arrival(struct vt_lsim_chain *c, const struct vt_hash *asset,
                           const struct vt_address *from,
                           const struct vt_address *to, int was_frozen)
{
    if (!vt_lsim_may_arrive(c, asset, from, to, was_frozen)) {
        vt_lsim_violation(c, "control ignored: %s reached %s from elsewhere",
                          vt_lsim_asset_name(c, asset), c->name);
    }
}

void vt_lsim_check_way(struct vt_lsim_chain *c, const struct vt_lsim_move *v,
                       int goes_home)
{
    if (!goes_home && !vt_lsim_moves_of(v->to_chain)->is_approved) {
        vt_lsim_violation(c, "control ignored: %s went to %s without approval",
                          v->asset->name, v->to_chain->name);
    }
    if (v->until_ms > c->time_ms + VT_CONTROLLED_MOVE_MS_MAX) {
        vt_lsim_violation(c, "control ignored: %s left %s for too long",
                          v->asset->name, c->name);
    }
}

void vt_lsim_predict_destination(struct vt_lsim_chain *c,
                                 const struct vt_lsim_outcome *o)
{
    const struct vt_tx_asset_destination *p = o->payload;
    struct vt_lsim_chain *other;

    if (!vt_address_eq(&vt_bank_sim_asset(c, &p->asset)->issuer,
                       &o->tx->sender)) {
        vt_lsim_violation(c, "unauthorised: a stranger chose where %s may go",
                          vt_lsim_asset_name(c, &p->asset));
    }
    for (uint32_t i = 0; (other = vt_lsim_chain_at(c, i)) != NULL; i++) {
        if (vt_hash_eq(&other->id, &p->chain)) {
            vt_lsim_moves_of(other)->is_approved =
                p->act == VT_DESTINATION_APPROVE;
            vt_lsim_moves_of(other)->was_approved |=
                p->act == VT_DESTINATION_APPROVE;
        }
    }
}

struct vt_hash vt_moves_sim_add_copy(struct vt_lsim_chain *c,
                                     const struct vt_hash *asset)
{
    const struct vt_lsim_asset *source = vt_lsim_find_asset(c->parent, asset);
    struct vt_hash id;

    vt_moved_asset(&c->parent->id, asset, &id);
    if (source == NULL || !vt_lsim_moves_of(c)->was_approved) {
        vt_lsim_violation(c, "leak: %s heard of an asset that may not go there",
                          c->name);
    } else {
        vt_lsim_add_asset(c, &id, source->name, source);
    }
    return id;
}

/* Under rule version 3, a proof brings the controls but no decisions. */
void vt_lsim_predict_sync(struct vt_lsim_chain *c,
                          const struct vt_tx_controls_sync *p)
{
    const struct vt_hash id = vt_moves_sim_add_copy(c, &p->asset);
    const struct vt_bank_model_asset *home =
        vt_bank_sim_asset(c->parent, &p->asset);

    vt_bank_sim_asset(c, &id)->issuer = home->issuer;
    vt_bank_sim_asset(c, &id)->controls = home->controls;
}

/* ---- generators ---------------------------------------------------------- */

/* The asset that the bank's steps register on the parent, and its copy. */
struct deposit {
    struct vt_hash there, here;
};

static struct deposit deposit_of(const struct vt_lsim_chain *c)
{
    struct deposit d;

    vt_asset_id(&c->actors[VT_CAROL], vt_view_str("DEP"), &d.there);
    vt_moved_asset(&c->parent->id, &d.there, &d.here);
    return d;
}

static enum vt_lsim_actor officer_of(struct vt_lsim_chain *c,
                                     const struct vt_hash *asset,
                                     uint32_t control)
{
    const uint32_t user = vt_address_find(
        c->actors, VT_LSIM_USERS, &vt_bank_sim_asset(c, asset)->roles[control]);

    return user == UINT32_MAX ? vt_bank_sim_issuer(c, asset)
                              : (enum vt_lsim_actor)user;
}

/* Validators relay the controls, so a proof of them comes too late. */
static void sync_controls(struct vt_lsim_chain *c)
{
    const struct deposit d = deposit_of(c);

    vt_lsim_settle(c->parent);
    if (vt_lsim_find_asset(c->parent, &d.there) != NULL &&
        vt_lsim_moves_of(c)->was_approved && vt_lsim_await_parent(c) &&
        vt_lsim_relay_controls(c->parent, c, &d.there) == VT_TX_DONE) {
        vt_lsim_violation(c, "control ignored: %s took a proof of controls",
                          c->name);
    }
}

static uint32_t decide(struct vt_lsim_chain *c, const struct vt_hash *asset,
                       enum vt_decision_kind act, struct vt_address account)
{
    const uint32_t control = act <= VT_DECISION_UNFREEZE ? VT_CONTROL_FREEZE
                             : act <= VT_DECISION_DISALLOW
                                 ? VT_CONTROL_ALLOWLIST
                                 : VT_CONTROL_PAUSE;

    return vt_lsim_send(
        c, officer_of(c, asset, control), VT_TX_ASSET_CONTROL,
        &(struct vt_tx_asset_control){.act = act,
                                      .asset = *asset,
                                      .address = account,
                                      .reason = vt_view_str("case")});
}

static void choose_destination(struct vt_lsim_chain *c)
{
    const struct vt_tx_asset_destination p = {
        .act = vt_lsim_is(c, "act", "approve") ? VT_DESTINATION_APPROVE
                                               : VT_DESTINATION_REVOKE,
        .asset = deposit_of(c).there,
        .chain = c->id};

    (void)vt_lsim_offer(c->parent, vt_bank_sim_issuer(c->parent, &p.asset),
                        VT_TX_ASSET_DESTINATION, &p);
}

static void approve(struct vt_lsim_chain *c, const struct vt_hash *asset)
{
    const struct vt_tx_asset_destination p = {VT_DESTINATION_APPROVE, *asset,
                                              c->id};

    if (!vt_lsim_moves_of(c)->is_approved &&
        vt_lsim_send(c->parent, vt_bank_sim_issuer(c->parent, asset),
                     VT_TX_ASSET_DESTINATION, &p) == VT_TX_DONE &&
        vt_rules_version(c->rules) < VT_RULES_DECISIONS) {
        (void)vt_lsim_relay_controls(c->parent, c, asset);
    }
}

static void move_controlled(struct vt_lsim_chain *c)
{
    const struct deposit d = deposit_of(c);
    const int is_in = vt_lsim_is(c, "way", "in");
    struct vt_lsim_chain *from = is_in ? c->parent : c;
    struct vt_lsim_chain *to = is_in ? c : c->parent;
    struct vt_tx_move p = {.act = VT_MOVE_SEND,
                           .chain = to->id,
                           .to = vt_lsim_address(c, "to"),
                           .asset = is_in ? d.there : d.here,
                           .amount = vt_amount_u64(vt_lsim_number(c, "units"))};

    if (vt_lsim_is(c, "approve", "yes")) {
        approve(c, &d.there);
    }
    if (vt_lsim_is(c, "allow", "yes")) {
        (void)decide(c->parent, &d.there, VT_DECISION_ALLOW, p.to);
    }
    p.until_ms = vt_lsim_now_ms(c) + DEADLINE_MS;
    if (vt_lsim_offer(from, vt_lsim_user(c, "by"), VT_TX_MOVE, &p) ==
        VT_TX_DONE) {
        vt_lsim_claim_sent(from, to);
    }
}

static void pay_copy(struct vt_lsim_chain *c, enum vt_lsim_actor from,
                     enum vt_lsim_actor to)
{
    const struct vt_tx_transfer p = {.to = c->actors[to],
                                     .asset = deposit_of(c).here,
                                     .amount = vt_amount_u64(1)};

    (void)vt_lsim_send(c, from, VT_TX_TRANSFER, &p);
}

/* Alice moves a unit to the subchain, and pays it to the user there. */
static void fund_copy(struct vt_lsim_chain *c, enum vt_lsim_actor user)
{
    struct vt_tx_move p = {.act = VT_MOVE_SEND,
                           .chain = c->id,
                           .to = c->actors[VT_ALICE],
                           .asset = deposit_of(c).there,
                           .amount = vt_amount_u64(1)};

    approve(c, &p.asset);
    p.until_ms = vt_lsim_now_ms(c) + DEADLINE_MS;
    if (vt_lsim_send(c->parent, VT_ALICE, VT_TX_MOVE, &p) == VT_TX_DONE) {
        vt_lsim_claim_sent(c->parent, c);
    }
    pay_copy(c, VT_ALICE, user);
}

/* The user's payment follows the decision at once. A decision that comes first
 * may precede the subchain's approval. */
static void pay_when_stopped(struct vt_lsim_chain *c)
{
    const struct vt_hash asset = vt_bank_sim_deposit(c->parent);
    const enum vt_lsim_actor user = vt_lsim_user(c, "by");
    const bool is_first = vt_lsim_is(c, "first", "decision");
    enum vt_decision_kind act = VT_DECISION_FREEZE;
    enum vt_decision_kind undo = VT_DECISION_UNFREEZE;

    if (vt_lsim_is(c, "act", "disallow")) {
        act = VT_DECISION_DISALLOW;
        undo = VT_DECISION_ALLOW;
    } else if (vt_lsim_is(c, "act", "pause")) {
        act = VT_DECISION_PAUSE;
        undo = VT_DECISION_RESUME;
    }
    if (!is_first) {
        fund_copy(c, user);
    }
    (void)decide(c->parent, &asset, act, c->actors[user]);
    if (is_first) {
        fund_copy(c, user);
    }
    pay_copy(c, user, VT_ALICE);
    (void)decide(c->parent, &asset, undo, c->actors[user]);
}

/* The words of `act` are the numbers of enum vt_decision_kind. */
static void control_copy(struct vt_lsim_chain *c)
{
    const struct deposit d = deposit_of(c);

    if (decide(c, &d.here, (enum vt_decision_kind)vt_lsim_number(c, "act"),
               vt_lsim_address(c, "of")) == VT_TX_DONE) {
        vt_lsim_violation(c, "unauthorised: %s decided about a copy", c->name);
    }
}

static void claw_back_copy(struct vt_lsim_chain *c)
{
    const struct vt_tx_asset_clawback p = {.asset = deposit_of(c).here,
                                           .holder = vt_lsim_address(c, "from"),
                                           .amount = vt_amount_u64(5),
                                           .reason = vt_view_str("case")};

    (void)vt_lsim_offer(c, officer_of(c, &p.asset, VT_CONTROL_CLAWBACK),
                        VT_TX_ASSET_CLAWBACK, &p);
}

const struct vt_lsim_generator vt_controls_sync_generators[] = {
    {"sync-controls", "", sync_controls, VT_ON_SUBCHAIN, 1},
    {"move-controlled",
     "way:in|in|out by:user to:user units:10|500 allow:yes|yes|no "
     "approve:yes|yes|no",
     move_controlled, VT_ON_SUBCHAIN, 0},
    {"pay-when-stopped",
     "by:bob|dave act:freeze|freeze|disallow|pause first:decision|funds",
     pay_when_stopped, VT_ON_SUBCHAIN, 1},
    {"control-copy", "act:0|0|1|2|3|4|5|5 of:user", control_copy,
     VT_ON_SUBCHAIN, 1},
    {"claw-back-copy", "from:user", claw_back_copy, VT_ON_SUBCHAIN, 2},
    {0}};
const struct vt_lsim_generator vt_asset_destination_generators[] = {
    {"choose-destination", "act:approve|approve|revoke", choose_destination,
     VT_ON_SUBCHAIN, 2},
    {0}};
