/* SPDX-License-Identifier: Apache-2.0
 *
 * part.c - applications and use fees in the ledger simulation. Bob has one
 * application on each chain, made of his file and his newest till.
 */
#include "modules/applications/applications.h"

#include "modules/certificates/schema.h"
#include "modules/certificates/sim/part.h"
#include "modules/contracts/sim/part.h"
#include "modules/hosting/sim/part.h"
#include "modules/ownership/sim/part.h"

#include <string.h>

#define PROVIDER_SHARE 30u /* per cent */

struct model {
    struct version {
        uint64_t fee, period_ms;
        struct vt_address till;
    } terms[VT_LSIM_STEPS_MAX + 1];
    uint32_t versions, current;
    int is_revoked; /* Bob's account */
    /* What each payer had prepaid at the last check, and has paid since. */
    uint64_t held[VT_LSIM_USERS], paid[VT_LSIM_USERS];
    uint64_t earned; /* by the last check */
};

static const char name[] = "shop";

static struct model *model_of(struct vt_lsim_chain *c)
{
    return vt_lsim_data(c, &vt_applications_sim);
}

static void publish_with(struct vt_lsim_chain *c, uint32_t fee, int is_step)
{
    const struct vt_address till = vt_till_of(c, VT_BOB);
    const struct vt_tx_app_publish p = {
        .name = vt_view_str(name),
        .label = vt_view_str(name),
        .title = vt_view_str(name),
        .bundle = vt_lsim_hosted_file(c, VT_BOB),
        .use_fee = vt_amount_u64(fee),
        .use_period_ms = vt_lsim_number(c, "period"),
        .provider_share = PROVIDER_SHARE,
        .exit_methods = vt_view_str(vt_lsim_is(c, "exit", "yes") ? "run" : ""),
        .contract_count = 1,
        .contracts = {till.b, VT_ADDRESS_LEN}};

    vt_lsim_certify(c, VT_BOB);
    (void)(is_step ? vt_lsim_offer : vt_lsim_send)(c, VT_BOB, VT_TX_APP_PUBLISH,
                                                   &p);
}

static void publish(struct vt_lsim_chain *c)
{
    publish_with(c, vt_lsim_number(c, "fee"), 1);
}

static void select_version(struct vt_lsim_chain *c)
{
    const struct vt_tx_app_select p = {vt_view_str(name),
                                       vt_lsim_number(c, "version")};

    (void)vt_lsim_offer(c, VT_BOB, VT_TX_APP_SELECT, &p);
}

static void pay(struct vt_lsim_chain *c)
{
    const struct vt_tx_app_pay p = {vt_view_str(name),
                                    vt_lsim_number(c, "count"),
                                    vt_lsim_amount(c, "limit")};

    if (model_of(c)->versions == 0) {
        publish_with(c, 101, 0);
    }
    (void)vt_lsim_offer(c, vt_lsim_user(c, "by"), VT_TX_APP_PAY, &p);
}

static struct vt_hash id_of(const struct vt_lsim_chain *c, uint32_t payer,
                            uint32_t user)
{
    return vt_prepaid_id(&c->actors[payer], &c->actors[user],
                         vt_view_str(name));
}

static struct vt_prepaid_use prepaid_of(struct vt_lsim_chain *c, uint32_t payer,
                                        uint32_t user)
{
    const struct vt_hash id = id_of(c, payer, user);
    struct vt_prepaid_use use;

    return vt_prepaid_use_load(c->store, &c->actors[payer], &id, &use)
               ? use
               : (struct vt_prepaid_use){0};
}

/* Sums what a payer has prepaid for all users. */
static struct vt_prepaid_use prepaid_by(struct vt_lsim_chain *c, uint32_t payer)
{
    struct vt_prepaid_use sum = {0};

    for (uint32_t user = 0; user < VT_LSIM_USERS; user++) {
        const struct vt_prepaid_use use = prepaid_of(c, payer, user);

        sum.call_funds.lo += use.call_funds.lo;
        sum.time_funds.lo += use.time_funds.lo;
        sum.time_ms += use.time_ms;
    }
    return sum;
}

/* The payer asks for it, or the user, who gets nothing if she is sponsored. */
static void refund(struct vt_lsim_chain *c)
{
    const enum vt_lsim_actor user = vt_lsim_user(c, "by");
    enum vt_lsim_actor payer = user;
    struct vt_hash id;

    pay(c);
    for (enum vt_lsim_actor other = 0; other < VT_LSIM_USERS; other++) {
        if (prepaid_of(c, other, user).name.len > 0) {
            payer = other;
        }
    }
    id = id_of(c, payer, user);
    (void)vt_lsim_offer(c, vt_lsim_is(c, "to", "user") ? user : payer,
                        VT_TX_APP_REFUND, &id);
}

const struct vt_lsim_generator vt_app_refund_generators[] = {
    {"refund-app", "by:user count:1|3 limit:5000 to:payer|user", .run = refund,
     .rarity = 2},
    {0}};
const struct vt_lsim_generator vt_app_publish_generators[] = {
    {"publish-app", "fee:0|101|999 period:0|2000 exit:yes|no", .run = publish,
     .rarity = 1},
    {0}};
const struct vt_lsim_generator vt_app_select_generators[] = {
    {"select-app", "version:0|1|1|2", .run = select_version, .rarity = 1}, {0}};
const struct vt_lsim_generator vt_app_pay_generators[] = {
    {"pay-app", "by:user count:1|3 limit:5000|5000|150", .run = pay}, {0}};

static uint32_t send_ownership(struct vt_lsim_chain *c,
                               enum vt_lsim_actor sender, uint8_t act,
                               struct vt_address to)
{
    const struct vt_tx_app_ownership p = {act, vt_view_str(name), to};

    return vt_lsim_send(c, sender, VT_TX_APP_OWNERSHIP, &p);
}

static void hand_over(struct vt_lsim_chain *c)
{
    if (model_of(c)->versions == 0) {
        publish_with(c, 0, 0);
    }
    vt_lsim_settle(c);
    /* The model gives Bob all that the application earns. */
    for (uint32_t user = 0; user < VT_LSIM_USERS; user++) {
        if (prepaid_by(c, user).time_ms > 0) {
            return;
        }
    }
    if (vt_lsim_enroll(c, VT_BOB) == VT_TX_DONE &&
        vt_lsim_enroll(c, VT_GRACE) == VT_TX_DONE) {
        vt_lsim_hand_over(c, VT_BOB, send_ownership);
    }
}

const struct vt_lsim_generator vt_app_ownership_generators[] = {
    {"hand-over-app", VT_LSIM_HAND_OVER " period:0 exit:yes", hand_over,
     VT_ON_ANY_CHAIN, 4},
    {0}};

/* The price is a part of the fee. */
static void predict_payment(struct vt_lsim_chain *c,
                            const struct vt_lsim_outcome *o)
{
    const struct vt_tx_app_pay *p = o->payload;
    const struct vt_address *payer =
        vt_address_eq(&o->sponsor, &vt_address_black_hole) ? &o->tx->sender
                                                           : &o->sponsor;
    const uint64_t price =
        model_of(c)->terms[model_of(c)->current].fee * p->count;

    if (price > p->fee_max.lo) {
        vt_lsim_violation(c, "beyond the signed use fee: on %s", c->name);
    }
    if (model_of(c)->is_revoked) {
        vt_lsim_violation(
            c, "without permission: a revoked publisher earns a use fee on %s",
            c->name);
    }
    model_of(c)->paid[vt_address_find(c->actors, VT_LSIM_USERS, payer)] +=
        price;
}

static void claim_holds(struct vt_lsim_chain *c, uint32_t payer)
{
    for (uint32_t user = 0; user < VT_LSIM_USERS; user++) {
        const struct vt_prepaid_use use = prepaid_of(c, payer, user);

        vt_lsim_hold(
            c, (struct vt_lsim_claim){c->actors[payer], vt_asset_gas,
                                      use.call_funds.lo + use.time_funds.lo,
                                      "prepaid use", name});
    }
}

/* What has left the payers' prepaid funds was earned or refunded. */
static void check(struct vt_lsim_chain *c)
{
    struct model *m = model_of(c);
    struct vt_application app;
    uint64_t gone[VT_LSIM_USERS];
    uint64_t all_gone = 0;
    uint64_t earned;

    vt_application_load(c->store, vt_view_str(name), &app);
    earned = app.earned.lo - m->earned;
    m->earned = app.earned.lo;
    vt_lsim_book(c, NULL, &c->actors[VT_BOB], &vt_asset_gas, earned);
    vt_lsim_may_spend(c, &c->actors[VT_BOB], &vt_asset_gas,
                      earned * PROVIDER_SHARE / 100);
    for (uint32_t user = 0; user < VT_LSIM_USERS; user++) {
        const struct vt_prepaid_use use = prepaid_by(c, user);
        const uint64_t held = use.call_funds.lo + use.time_funds.lo;

        gone[user] = m->held[user] + m->paid[user] - held;
        all_gone += gone[user];
        vt_lsim_book(c, &c->actors[user], NULL, &vt_asset_gas, m->held[user]);
        vt_lsim_book(c, NULL, &c->actors[user], &vt_asset_gas, held);
        claim_holds(c, user);
        m->held[user] = held;
        m->paid[user] = 0;
    }
    if (earned > all_gone) {
        vt_lsim_violation(c, "unpaid use fee: an application earned one on %s",
                          c->name);
        return;
    }
    for (uint32_t user = 0; user < VT_LSIM_USERS; user++) {
        const uint64_t refunded = all_gone - earned;
        const uint64_t most = gone[user] < refunded ? gone[user] : refunded;
        const uint64_t least = gone[user] > earned ? gone[user] - earned : 0;

        vt_lsim_book(c, NULL, &c->actors[user], &vt_asset_gas, most);
        vt_lsim_may_spend(c, &c->actors[user], &vt_asset_gas, most - least);
    }
}

static void make_current(struct vt_lsim_chain *c, uint32_t number)
{
    struct model *m = model_of(c);
    const struct version *current = &m->terms[m->current];
    const struct version *next = &m->terms[number];

    if (next->fee > 0 && vt_till_is_immutable(c, &next->till) &&
        (next->fee > current->fee || next->period_ms < current->period_ms)) {
        vt_lsim_violation(c, "use fee raised: for an immutable contract on %s",
                          c->name);
    }
    m->current = number;
}

/* Whether a registrar binds or revokes his account. */
static int names_bob(const struct vt_lsim_chain *c,
                     const struct vt_lsim_outcome *o)
{
    const struct vt_tx_participant *binding = o->payload;
    const struct vt_tx_enrollment *enrollment = o->payload;
    const struct vt_address *bob = &c->actors[VT_BOB];

    return (o->kind == VT_TX_PARTICIPANT &&
            vt_address_eq(&binding->account, bob)) ||
           (o->kind == VT_TX_ENROLLMENT &&
            vt_address_eq(&enrollment->account, bob)) ||
           (o->kind == VT_TX_ACCOUNT_REVOCATION &&
            vt_address_eq(o->payload, bob));
}

static void predict(struct vt_lsim_chain *c, const struct vt_lsim_outcome *o)
{
    struct model *m = model_of(c);

    if ((o->kind == VT_TX_APP_PUBLISH || o->kind == VT_TX_APP_SELECT) &&
        !vt_address_eq(&o->tx->sender, &c->actors[VT_BOB])) {
        vt_lsim_violation(c,
                          "unauthorised: a stranger changed the application "
                          "on %s",
                          c->name);
    } else if (o->kind == VT_TX_APP_PUBLISH) {
        const struct vt_tx_app_publish *p = o->payload;
        struct version *next = &m->terms[++m->versions];

        *next = (struct version){.fee = p->use_fee.lo,
                                 .period_ms = p->use_period_ms};
        memcpy(next->till.b, p->contracts.ptr, VT_ADDRESS_LEN);
        make_current(c, m->versions);
    } else if (o->kind == VT_TX_APP_SELECT) {
        const struct vt_tx_app_select *p = o->payload;

        make_current(c, p->version);
    } else if (o->kind == VT_TX_APP_PAY) {
        predict_payment(c, o);
    } else if (names_bob(c, o)) {
        m->is_revoked = o->kind == VT_TX_ACCOUNT_REVOCATION;
    }
}

/* Retiring frees the till from the use fee and from a suspension. */
static void drain(struct vt_lsim_chain *c)
{
    const struct vt_tx_app_select p = {vt_view_str(name), 0};

    if (model_of(c)->current != 0) {
        (void)vt_lsim_send(c, VT_BOB, VT_TX_APP_SELECT, &p);
    }
    for (enum vt_lsim_actor payer = 0; payer < VT_LSIM_USERS; payer++) {
        for (uint32_t user = 0; user < VT_LSIM_USERS; user++) {
            const struct vt_hash id = id_of(c, payer, user);

            if (prepaid_of(c, payer, user).name.len > 0) {
                (void)vt_lsim_send(c, payer, VT_TX_APP_REFUND, &id);
            }
        }
    }
}

const struct vt_lsim_part vt_applications_sim = {
    .data_size = sizeof(struct model),
    .ini = "[fees]\napplication = 11\n",
    .predict = predict,
    .check = check,
    .drain = drain};
