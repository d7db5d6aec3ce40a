/* SPDX-License-Identifier: Apache-2.0
 *
 * controls.c - an issuer's controls in the ledger simulation.
 *
 * The model does not know the ways in which money moves. It demands that the
 * funds of a stopped user never fall, whichever part has booked them.
 */
#include "modules/bank/sim/part.h"

#include "modules/contracts/sim/part.h"

#include <inttypes.h>

#define FIRST_ISSUE 1000000u
#define CONTROLS "controls:1|2|4|8|5|15"

static const struct vt_address nobody;

struct vt_bank_model_asset *vt_bank_sim_asset(struct vt_lsim_chain *c,
                                              const struct vt_hash *id)
{
    const struct vt_lsim_asset *asset = vt_lsim_find_asset(c, id);
    struct vt_bank_model *m = vt_lsim_data(c, &vt_bank_sim);

    return &m->assets[asset == NULL ? 0 : asset - c->assets];
}

static enum vt_lsim_actor user_at(struct vt_lsim_chain *c,
                                  const struct vt_address *address)
{
    const uint32_t user = vt_address_find(c->actors, VT_LSIM_USERS, address);

    return user == UINT32_MAX ? VT_ALICE : (enum vt_lsim_actor)user;
}

enum vt_lsim_actor vt_bank_sim_issuer(struct vt_lsim_chain *c,
                                      const struct vt_hash *id)
{
    return user_at(c, &vt_bank_sim_asset(c, id)->issuer);
}

static const struct vt_address *role_of(const struct vt_bank_model_asset *a,
                                        uint32_t control)
{
    return vt_address_eq(&a->roles[control], &nobody) ? &a->issuer
                                                      : &a->roles[control];
}

/* The control of each enum vt_decision_kind. */
static const uint32_t act_controls[] = {
    VT_CONTROL_FREEZE,    VT_CONTROL_FREEZE, VT_CONTROL_ALLOWLIST,
    VT_CONTROL_ALLOWLIST, VT_CONTROL_PAUSE,  VT_CONTROL_PAUSE};

/* ---- generators ---------------------------------------------------------- */

static struct vt_hash deposit_id(struct vt_lsim_chain *c)
{
    struct vt_hash id;

    vt_asset_id(&c->actors[VT_CAROL], vt_view_str("DEP"), &id);
    return id;
}

/* Carol registers DEP, and funds every user. */
static void register_with(struct vt_lsim_chain *c, uint32_t controls)
{
    const struct vt_tx_asset_register_controlled p = {
        .symbol = vt_view_str("DEP"),
        .name = vt_view_str("Deposit"),
        .decimals = 2,
        .controls = (uint8_t)controls};
    const struct vt_hash id = deposit_id(c);

    if (vt_lsim_send(c, VT_CAROL, VT_TX_ASSET_REGISTER_CONTROLLED, &p) !=
        VT_TX_DONE) {
        return;
    }
    for (uint32_t user = 0; user < VT_LSIM_USERS; user++) {
        if ((controls & VT_CONTROL_ALLOWLIST) != 0) {
            vt_lsim_post(
                c, VT_CAROL, VT_TX_ASSET_CONTROL,
                &(struct vt_tx_asset_control){.act = VT_DECISION_ALLOW,
                                              .asset = id,
                                              .address = c->actors[user]});
        }
    }
    vt_lsim_settle(c);
    for (uint32_t user = 0; user < VT_LSIM_USERS; user++) {
        vt_lsim_post(c, VT_CAROL, VT_TX_ASSET_ISSUE,
                     &(struct vt_tx_asset_issue){id, c->actors[user],
                                                 vt_amount_u64(FIRST_ISSUE)});
    }
    vt_lsim_settle(c);
}

static void register_controlled(struct vt_lsim_chain *c)
{
    register_with(c, vt_lsim_number(c, "controls"));
}

struct vt_hash vt_bank_sim_deposit(struct vt_lsim_chain *c)
{
    const struct vt_hash id = deposit_id(c);

    if (vt_lsim_find_asset(c, &id) == NULL) {
        register_with(c, VT_CONTROLS_ALL);
    }
    return id;
}

static void offer_in_role(struct vt_lsim_chain *c, uint32_t control,
                          uint16_t kind, const void *payload)
{
    const struct vt_hash id = deposit_id(c);

    (void)vt_lsim_offer(c,
                        user_at(c, role_of(vt_bank_sim_asset(c, &id), control)),
                        kind, payload);
}

static void control_asset(struct vt_lsim_chain *c)
{
    static const char *const acts[] = {"freeze",   "unfreeze", "allow",
                                       "disallow", "pause",    "resume"};
    struct vt_tx_asset_control p = {.asset = vt_bank_sim_deposit(c),
                                    .address = vt_lsim_address(c, "of"),
                                    .reason = vt_view_str("case 1")};

    while (p.act < VT_DECISION_RESUME && !vt_lsim_is(c, "act", acts[p.act])) {
        p.act++;
    }
    offer_in_role(c, act_controls[p.act], VT_TX_ASSET_CONTROL, &p);
}

static void claw_back(struct vt_lsim_chain *c)
{
    struct vt_tx_asset_clawback p = {.asset = vt_bank_sim_deposit(c),
                                     .holder = vt_lsim_address(c, "from"),
                                     .reason = vt_view_str("case 2")};

    p.amount = vt_lsim_is(c, "all", "yes")
                   ? vt_amount_u64(vt_lsim_funds(c, &p.holder, &p.asset))
                   : vt_lsim_amount(c, "amount");
    offer_in_role(c, VT_CONTROL_CLAWBACK, VT_TX_ASSET_CLAWBACK, &p);
}

static void allow(struct vt_lsim_chain *c, struct vt_address address)
{
    const struct vt_tx_asset_control p = {
        .act = VT_DECISION_ALLOW, .asset = deposit_id(c), .address = address};
    const struct vt_bank_model_asset *a = vt_bank_sim_asset(c, &p.asset);

    if ((a->controls & VT_CONTROL_ALLOWLIST) != 0) {
        (void)vt_lsim_send(c, user_at(c, role_of(a, VT_CONTROL_ALLOWLIST)),
                           VT_TX_ASSET_CONTROL, &p);
    }
}

static void claw_back_payment(struct vt_lsim_chain *c)
{
    struct vt_tx_asset_clawback p = {.asset = vt_bank_sim_deposit(c),
                                     .holder = vt_till_nobody,
                                     .reason = vt_view_str("case 3")};

    p.paid_by = vt_till_of(c, VT_BOB);
    allow(c, p.paid_by);
    allow(c, p.holder);
    p.amount.lo = vt_till_pay_nobody(c, &p.asset);
    if (vt_lsim_is(c, "part", "half")) {
        p.amount.lo /= 2;
    } else if (vt_lsim_is(c, "part", "more")) {
        p.amount.lo++;
    }
    if (!vt_lsim_is(c, "payer", "till")) {
        p.paid_by = vt_lsim_is(c, "payer", "none") ? nobody : c->actors[VT_BOB];
    }
    offer_in_role(c, VT_CONTROL_CLAWBACK, VT_TX_ASSET_CLAWBACK, &p);
}

static void assign(struct vt_lsim_chain *c)
{
    const struct vt_tx_asset_assign p = {vt_bank_sim_deposit(c),
                                         (uint8_t)vt_lsim_number(c, "controls"),
                                         vt_lsim_address(c, "to")};

    offer_in_role(c, 0, VT_TX_ASSET_ASSIGN, &p);
}

/* The issuer takes the role back, so that other steps find an officer. */
static void name_officer(struct vt_lsim_chain *c)
{
    struct vt_tx_asset_assign p = {.asset = vt_bank_sim_deposit(c),
                                   .controls =
                                       (uint8_t)vt_lsim_number(c, "controls")};

    p.to = vt_lsim_any_address(c, "to");
    offer_in_role(c, 0, VT_TX_ASSET_ASSIGN, &p);
    vt_lsim_settle(c);
    p.to = nobody;
    offer_in_role(c, 0, VT_TX_ASSET_ASSIGN, &p);
}

static void renounce(struct vt_lsim_chain *c)
{
    const struct vt_tx_asset_renounce p = {
        vt_bank_sim_deposit(c), (uint8_t)vt_lsim_number(c, "controls")};

    offer_in_role(c, 0, VT_TX_ASSET_RENOUNCE, &p);
}

static void burn(struct vt_lsim_chain *c)
{
    const struct vt_tx_asset_burn p = {vt_lsim_asset(c, "asset"),
                                       vt_lsim_amount(c, "amount")};

    (void)vt_lsim_offer(c, vt_lsim_user(c, "by"), VT_TX_ASSET_BURN, &p);
}

static void redeem(struct vt_lsim_chain *c)
{
    const struct vt_tx_asset_redeem p = {vt_lsim_asset(c, "asset"),
                                         vt_lsim_amount(c, "amount"),
                                         vt_view_str("payout 1")};

    (void)vt_lsim_offer(c, vt_lsim_user(c, "by"), VT_TX_ASSET_REDEEM, &p);
}

static void offer(struct vt_lsim_chain *c)
{
    const struct vt_tx_asset_offer p = {
        vt_lsim_asset(c, "asset"),
        vt_lsim_is(c, "withdraw", "yes") ? nobody : vt_lsim_address(c, "to")};

    (void)vt_lsim_offer(c, vt_bank_sim_issuer(c, &p.asset), VT_TX_ASSET_OFFER,
                        &p);
}

static void accept_offer(struct vt_lsim_chain *c)
{
    const struct vt_tx_asset_offer p = {vt_lsim_asset(c, "asset"),
                                        vt_lsim_address(c, "by")};

    if (vt_lsim_is(c, "offered", "yes")) {
        (void)vt_lsim_send(c, vt_bank_sim_issuer(c, &p.asset),
                           VT_TX_ASSET_OFFER, &p);
    }
    (void)vt_lsim_offer(c, vt_lsim_user(c, "by"), VT_TX_ASSET_ACCEPT, &p.asset);
}

const struct vt_lsim_generator vt_asset_register_controlled_generators[] = {
    {"register-controlled", CONTROLS, register_controlled, VT_ON_PARENT, 2},
    {0}};
const struct vt_lsim_generator vt_asset_control_generators[] = {
    {"control-asset",
     "act:freeze|freeze|unfreeze|allow|disallow|pause|resume|resume of:user",
     control_asset, VT_ON_PARENT, 0},
    {0}};
const struct vt_lsim_generator vt_asset_clawback_generators[] = {
    {"claw-back", "from:user all:no|yes amount:amount", claw_back, VT_ON_PARENT,
     1},
    {"claw-back-payment",
     "by:user amount:amount part:all|all|half|more "
     "payer:till|till|till|till|none|bob",
     claw_back_payment, VT_ON_PARENT, 3},
    {0}};
const struct vt_lsim_generator vt_asset_assign_generators[] = {
    {"assign-role", CONTROLS " to:user", assign, VT_ON_PARENT, 2},
    {"name-officer", CONTROLS " to:" VT_LSIM_ANY_ADDRESS, name_officer,
     VT_ON_PARENT, 3},
    {0}};
const struct vt_lsim_generator vt_asset_renounce_generators[] = {
    {"renounce-control", CONTROLS, renounce, VT_ON_PARENT, 3}, {0}};
const struct vt_lsim_generator vt_asset_burn_generators[] = {
    {"burn-asset", "by:user asset:asset amount:amount", .run = burn,
     .rarity = 1},
    {0}};
const struct vt_lsim_generator vt_asset_redeem_generators[] = {
    {"redeem-asset", "by:user asset:asset amount:amount", .run = redeem,
     .rarity = 1},
    {0}};
const struct vt_lsim_generator vt_asset_offer_generators[] = {
    {"offer-asset", "asset:asset to:user withdraw:no|no|yes", offer,
     VT_ON_PARENT, 2},
    {0}};
const struct vt_lsim_generator vt_asset_accept_generators[] = {
    {"accept-asset", "by:user asset:asset offered:yes|yes|no", accept_offer,
     VT_ON_PARENT, 2},
    {0}};

/* ---- the model ----------------------------------------------------------- */

bool vt_bank_sim_is_stopped(const struct vt_bank_model_asset *a, uint32_t user)
{
    const struct vt_bank_model_holder *holder = &a->holders[user];

    return ((a->controls & VT_CONTROL_PAUSE) != 0 && a->is_paused) ||
           ((a->controls & VT_CONTROL_FREEZE) != 0 && holder->is_frozen) ||
           ((a->controls & VT_CONTROL_ALLOWLIST) != 0 && !holder->is_allowed);
}

/* Notes the funds of the stopped users. With `compares`, they must not have
 * fallen since the last time. */
static void lock_funds(struct vt_lsim_chain *c, int compares)
{
    struct vt_bank_model *m = vt_lsim_data(c, &vt_bank_sim);

    for (uint32_t i = 0; i < c->asset_count * VT_LSIM_USERS; i++) {
        const uint32_t user = i % VT_LSIM_USERS;
        const struct vt_lsim_asset *asset = &c->assets[i / VT_LSIM_USERS];
        struct vt_bank_model_asset *a = &m->assets[i / VT_LSIM_USERS];
        const uint64_t funds =
            vt_bank_sim_is_stopped(a, user)
                ? vt_lsim_funds(c, &c->actors[user], &asset->id)
                : 0;

        if (compares && funds < a->holders[user].locked) {
            vt_lsim_violation(
                c, "control ignored: %s, who is stopped, spent %" PRIu64 " %s",
                vt_lsim_account_name(c, &c->actors[user]),
                a->holders[user].locked - funds, asset->name);
        }
        a->holders[user].locked = funds;
    }
}

void vt_bank_sim_check_controls(struct vt_lsim_chain *c)
{
    lock_funds(c, 1);
}

/* Returns the asset, after a violation if the sender lacks the role. Control 0
 * stands for the rights of the issuer. */
static struct vt_bank_model_asset *as_role(struct vt_lsim_chain *c,
                                           const struct vt_lsim_outcome *o,
                                           const struct vt_hash *id,
                                           uint32_t control)
{
    struct vt_bank_model_asset *a = vt_bank_sim_asset(c, id);

    if ((a->controls & control) != control ||
        !vt_address_eq(role_of(a, control), &o->tx->sender)) {
        vt_lsim_violation(c, "unauthorised: a stranger controlled %s on %s",
                          vt_lsim_asset_name(c, id), c->name);
    }
    return a;
}

void vt_bank_sim_decide(struct vt_lsim_chain *c,
                        const struct vt_tx_asset_control *p)
{
    const uint32_t control = act_controls[p->act];
    const bool stops =
        p->act == VT_DECISION_FREEZE || p->act == VT_DECISION_DISALLOW;
    struct vt_bank_model_asset *a = vt_bank_sim_asset(c, &p->asset);
    const uint32_t user =
        vt_address_find(c->actors, VT_LSIM_USERS, &p->address);

    if (control == VT_CONTROL_PAUSE) {
        a->is_paused = p->act == VT_DECISION_PAUSE;
    } else if (user != UINT32_MAX && control == VT_CONTROL_FREEZE) {
        a->holders[user].is_frozen = p->act == VT_DECISION_FREEZE;
    } else if (user != UINT32_MAX) {
        a->holders[user].is_allowed = p->act == VT_DECISION_ALLOW;
    }
    for (size_t i = 0; stops && vt_lsim_parts[i] != NULL; i++) {
        if (vt_lsim_parts[i]->on_stop != NULL) {
            vt_lsim_parts[i]->on_stop(c, &p->address, &p->asset);
        }
    }
    lock_funds(c, 0);
}

static void predict_assign(struct vt_lsim_chain *c,
                           const struct vt_lsim_outcome *o)
{
    const struct vt_tx_asset_assign *p = o->payload;
    struct vt_bank_model_asset *a = as_role(c, o, &p->asset, 0);

    if (!vt_address_eq(&p->to, &nobody)) {
        vt_lsim_check_role(c, &p->to, "an officer");
    }
    for (uint32_t control = 1; control <= VT_CONTROLS_ALL; control *= 2) {
        if ((p->controls & control) != 0) {
            a->roles[control] =
                vt_address_eq(&p->to, &a->issuer) ? nobody : p->to;
        }
    }
}

static void predict_accept(struct vt_lsim_chain *c,
                           const struct vt_lsim_outcome *o)
{
    struct vt_bank_model_asset *a = vt_bank_sim_asset(c, o->payload);

    if (!vt_address_eq(&a->offered_to, &o->tx->sender)) {
        vt_lsim_violation(c, "unauthorised: a stranger took over %s on %s",
                          vt_lsim_asset_name(c, o->payload), c->name);
    }
    a->issuer = o->tx->sender;
    a->offered_to = nobody;
    for (uint32_t control = 1; control <= VT_CONTROLS_ALL; control *= 2) {
        if (vt_address_eq(&a->roles[control], &a->issuer)) {
            a->roles[control] = nobody;
        }
    }
    a->holders[user_at(c, &a->issuer)].is_allowed = 1;
}

static void predict_issuer(struct vt_lsim_chain *c,
                           const struct vt_lsim_outcome *o)
{
    if (o->kind == VT_TX_ASSET_REGISTER_CONTROLLED) {
        const struct vt_tx_asset_register_controlled *p = o->payload;
        struct vt_bank_model_asset *a;
        struct vt_hash id;

        vt_asset_id(&o->tx->sender, p->symbol, &id);
        a = vt_bank_sim_asset(c, &id);
        a->controls = p->controls;
        a->holders[user_at(c, &a->issuer)].is_allowed = 1;
    } else if (o->kind == VT_TX_ASSET_CONTROL) {
        const struct vt_tx_asset_control *p = o->payload;

        (void)as_role(c, o, &p->asset, act_controls[p->act]);
        vt_bank_sim_decide(c, p);
    } else if (o->kind == VT_TX_ASSET_CLAWBACK) {
        const struct vt_tx_asset_clawback *p = o->payload;

        vt_lsim_book(c, &p->holder,
                     &as_role(c, o, &p->asset, VT_CONTROL_CLAWBACK)->issuer,
                     &p->asset, p->amount.lo);
    } else if (o->kind == VT_TX_ASSET_ASSIGN) {
        predict_assign(c, o);
    } else if (o->kind == VT_TX_ASSET_RENOUNCE) {
        const struct vt_tx_asset_renounce *p = o->payload;

        as_role(c, o, &p->asset, 0)->controls &= ~(uint32_t)p->controls;
    } else if (o->kind == VT_TX_ASSET_OFFER) {
        const struct vt_tx_asset_offer *p = o->payload;

        as_role(c, o, &p->asset, 0)->offered_to = p->to;
    } else if (o->kind == VT_TX_ASSET_ACCEPT) {
        predict_accept(c, o);
    }
}

void vt_bank_sim_predict_controls(struct vt_lsim_chain *c,
                                  const struct vt_lsim_outcome *o)
{
    if (o->kind == VT_TX_ASSET_BURN) {
        const struct vt_tx_asset_burn *p = o->payload;
        const bool is_token = vt_hash_eq(&p->asset, &vt_asset_token);

        vt_lsim_book(c, &o->tx->sender,
                     is_token ? &vt_address_black_hole : NULL, &p->asset,
                     p->amount.lo);
    } else if (o->kind == VT_TX_ASSET_REDEEM) {
        const struct vt_tx_asset_redeem *p = o->payload;

        vt_lsim_book(c, &o->tx->sender, NULL, &p->asset, p->amount.lo);
    }
    lock_funds(c, 1);
    predict_issuer(c, o);
    lock_funds(c, 0);
}

/* Giving up the controls must be enough for everybody to get all funds back. */
void vt_bank_sim_drain(struct vt_lsim_chain *c)
{
    for (uint32_t i = 0; i < c->asset_count; i++) {
        const struct vt_hash id = c->assets[i].id;
        const struct vt_tx_asset_renounce p = {
            id, (uint8_t)vt_bank_sim_asset(c, &id)->controls};

        if (p.controls != 0) {
            (void)vt_lsim_send(c, vt_bank_sim_issuer(c, &id),
                               VT_TX_ASSET_RENOUNCE, &p);
        }
    }
}
