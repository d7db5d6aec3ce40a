/* SPDX-License-Identifier: Apache-2.0
 *
 * part.c - permissions in the ledger simulation.
 *
 * The other parts expect an open chain. A step therefore closes the parent,
 * revokes Dave, who is the one user without an office, and opens it again.
 */
#include "modules/permissions/sim/part.h"

#include "ledger/hold.h"
#include "modules/bank/bank.h"
#include "modules/certificates/sim/part.h"
#include "modules/governance/sim/votes.h"
#include "modules/permissions/permissions.h"

#define ATTEMPTS_MAX 5u

struct model {
    int may_be_closed;
    int is_revoked;       /* Dave, while the chain is certainly closed */
    int is_excused;       /* for the transaction that he is sending */
    struct vt_address to; /* of the governors' last decision */
};

static struct model *model_of(struct vt_lsim_chain *c)
{
    return vt_lsim_data(c, &vt_permissions_sim);
}

int vt_lsim_was_excluded(struct vt_lsim_chain *c,
                         const struct vt_address *account)
{
    return model_of(c)->may_be_closed &&
           vt_address_eq(account, &c->actors[VT_DAVE]);
}

/* ---- generators ---------------------------------------------------------- */

void vt_lsim_reopen(struct vt_lsim_chain *c)
{
    static const char *const open[] = {"permissions.transact=anybody", NULL};
    struct model *m = model_of(c);

    m->is_revoked = 0;
    for (uint32_t i = 0; i < ATTEMPTS_MAX && m->may_be_closed; i++) {
        if (vt_lsim_amend(c, open)) {
            vt_lsim_refresh(c);
            m->may_be_closed = 0;
        }
    }
    vt_lsim_reinstate(c, VT_DAVE);
    if (m->may_be_closed) {
        vt_lsim_violation(c, "locked out: the governors cannot open %s again",
                          c->name);
    }
}

/* Grace sends the transactions that bring about a new epoch, so she needs the
 * role. */
int vt_lsim_exclude_dave(struct vt_lsim_chain *c)
{
    static const char *const closed[] = {"permissions.transact=member", NULL};
    struct model *m = model_of(c);

    vt_lsim_await_calm(c);
    vt_lsim_settle(c);
    if (vt_lsim_enroll(c, VT_GRACE) != VT_TX_DONE ||
        vt_lsim_enroll(c, VT_DAVE) != VT_TX_DONE) {
        return 0;
    }
    m->may_be_closed = 1;
    m->is_revoked =
        vt_lsim_amend(c, closed) && vt_lsim_revoke(c, VT_DAVE) == VT_TX_DONE;
    return m->is_revoked;
}

uint32_t vt_lsim_send_excused(struct vt_lsim_chain *c, uint16_t kind,
                              const void *payload)
{
    uint32_t code;

    model_of(c)->is_excused = 1;
    code = vt_lsim_send(c, VT_DAVE, kind, payload);
    model_of(c)->is_excused = 0;
    if (code == VT_TX_MAY_NOT_TRANSACT) {
        vt_lsim_violation(c, "locked out: dave cannot defend his account on %s",
                          c->name);
    }
    return code;
}

struct release {
    struct vt_tx_return_step step;
    struct vt_buf names;
};

static void add_name(void *ctx, const struct vt_hold *hold)
{
    struct release *r = ctx;
    struct vt_tx_return_step *p = &r->step;

    /* The models of rent and of custody follow only their own transactions. */
    if (p->hold_count < VT_RETURN_HOLDS_MAX &&
        (strcmp(hold->kind->name, "order") == 0 ||
         strcmp(hold->kind->name, "stake") == 0)) {
        (void)vt_hold_name_encode(
            &(struct vt_hold_name){vt_view_str(hold->kind->name), hold->number,
                                   hold->hash},
            &r->names);
        p->hold_count++;
    }
}

static void release_holds(struct vt_lsim_chain *c)
{
    struct release r = {
        .step = {.act = VT_RETURN_RELEASE, .account = c->actors[VT_DAVE]},
        .names = VT_BUF_INIT(VT_TX_MAX)};

    (void)vt_holds_list(
        &(struct vt_hold_search){.store = c->store,
                                 .chain_id = c->id,
                                 .owner = r.step.account,
                                 .handle = add_name,
                                 .ctx = &r,
                                 .reads_left = VT_HOLD_READS_MAX});
    r.step.holds = vt_buf_view(&r.names);
    if (r.step.hold_count > 0) {
        (void)vt_lsim_send(c, VT_ALICE, VT_TX_RETURN_STEP, &r.step);
    }
    vt_buf_fini(&r.names);
}

static struct vt_tx_return_step payment(struct vt_lsim_chain *c)
{
    return (struct vt_tx_return_step){.act = VT_RETURN_PAY,
                                      .account = c->actors[VT_DAVE],
                                      .asset = vt_lsim_asset(c, "asset"),
                                      .amount = vt_lsim_amount(c, "amount")};
}

static void return_funds(struct vt_lsim_chain *c)
{
    const struct vt_tx_transfer own = {
        .to = c->actors[VT_BOB], .asset = vt_asset_gas, .amount = {1, 0}};
    const struct vt_tx_funds_return decision = {.account = c->actors[VT_DAVE],
                                                .to = vt_lsim_address(c, "to")};
    const struct vt_tx_return_step step = payment(c);

    if (vt_lsim_exclude_dave(c)) {
        (void)vt_lsim_send(c, VT_ALICE, VT_TX_RETURN_STEP, &step);
        (void)vt_lsim_decide(c, VT_TX_FUNDS_RETURN, &decision);
        (void)vt_lsim_send(c, VT_DAVE, VT_TX_TRANSFER, &own);
        release_holds(c);
        (void)vt_lsim_send(c, VT_GRACE, VT_TX_RETURN_STEP, &step);
        (void)vt_lsim_send(c, VT_ALICE, VT_TX_RETURN_STEP, &step);
    }
    vt_lsim_reopen(c);
}

/* An earlier decision may still be in force. */
static void take_from_permitted(struct vt_lsim_chain *c)
{
    const struct vt_tx_return_step step = payment(c);

    (void)vt_lsim_offer(c, vt_lsim_user(c, "by"), VT_TX_RETURN_STEP, &step);
}

static void name_permitted(struct vt_lsim_chain *c)
{
    const struct vt_tx_funds_return p = {.account = c->actors[VT_DAVE],
                                         .to = c->actors[VT_BOB]};

    /* A subchain may know of a revocation, but not yet of its end. */
    if ((c->parent == NULL || vt_lsim_await_parent(c)) &&
        vt_lsim_offer(c, vt_lsim_user(c, "by"), VT_TX_FUNDS_RETURN, &p) ==
            VT_TX_DONE) {
        vt_lsim_violation(c, "unauthorised: %s returns funds while it is open",
                          c->name);
    }
}

const struct vt_lsim_generator vt_funds_return_generators[] = {
    {"return-from-permitted", "by:user", name_permitted, VT_ON_ANY_CHAIN, 4},
    {"return-funds", "to:bob|carol asset:asset amount:amount", return_funds,
     VT_ON_PARENT, 6},
    {0}};
const struct vt_lsim_generator vt_return_step_generators[] = {
    {"take-from-permitted", "by:user asset:asset amount:amount",
     take_from_permitted, VT_ON_PARENT, 4},
    {0}};

/* ---- the model ----------------------------------------------------------- */

/* A return also takes what was paid to the account's 0x form. */
static void gather(struct vt_lsim_chain *c, const struct vt_tx_return_step *p)
{
    struct vt_address alias = p->account;

    alias.b[0] = VT_SCHEME_SECP256K1;
    if (vt_rules_version(c->rules) >= VT_RULES_ADDRESSES) {
        vt_lsim_book(c, &alias, &p->account, &p->asset,
                     vt_lsim_funds(c, &alias, &p->asset));
    }
}

static void predict_step(struct vt_lsim_chain *c, const struct vt_tx *tx,
                         const struct vt_tx_return_step *p)
{
    const struct model *m = model_of(c);

    if (!m->is_revoked || vt_address_eq(&m->to, &vt_address_black_hole) ||
        vt_address_find(c->actors, c->governors, &tx->sender) == UINT32_MAX) {
        vt_lsim_violation(c, "unauthorised: funds were taken from dave on %s",
                          c->name);
    } else if (p->act == VT_RETURN_PAY) {
        gather(c, p);
        vt_lsim_book(c, &p->account, &m->to, &p->asset, p->amount.lo);
    }
}

static void predict(struct vt_lsim_chain *c, const struct vt_lsim_outcome *o)
{
    struct model *m = model_of(c);
    const struct vt_tx_funds_return *p = o->payload;

    if (m->is_revoked && !m->is_excused &&
        vt_address_eq(&o->tx->sender, &c->actors[VT_DAVE])) {
        vt_lsim_violation(c,
                          "without permission: a block of %s has a "
                          "transaction of dave, who is revoked",
                          c->name);
    } else if (o->kind == VT_TX_RETURN_STEP) {
        predict_step(c, o->tx, o->payload);
    } else if (o->kind == VT_TX_FUNDS_RETURN &&
               vt_lsim_tally_governors(c, o->tx, "the funds of dave")) {
        m->to = p->to;
    }
}

const struct vt_lsim_part vt_permissions_sim = {
    .data_size = sizeof(struct model), .predict = predict};
