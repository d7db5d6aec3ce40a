/* SPDX-License-Identifier: Apache-2.0
 *
 * award.c - in the ledger simulation, a till pays a deposit to an address that
 * cannot spend, and the governors award it to somebody else, or its issuer
 * takes it back.
 */
#include "modules/contracts/sim/part.h"

#include "modules/contracts/sim/model.h"

#include <inttypes.h>

const struct vt_address vt_till_nobody = {{0, 7}};

uint64_t vt_till_pay_nobody(struct vt_lsim_chain *c, const struct vt_hash *id)
{
    const enum vt_lsim_actor user = vt_lsim_user(c, "by");
    struct vt_tx_invoke p = vt_till_call(c, vt_till_of(c, VT_BOB), "");
    const struct vt_till *till = vt_till_find(c, &p.contract);
    const struct vt_lsim_asset *asset = vt_lsim_find_asset(c, id);

    p.asset = *id;
    p.amount = vt_lsim_amount(c, "amount");
    vt_lsim_settle(c); /* A withdrawal may be under way. */
    if (vt_lsim_send(c, user, VT_TX_INVOKE, &p) != VT_TX_DONE || till == NULL ||
        asset == NULL) {
        return 0;
    }
    p = vt_till_call(c, till->address,
                     vt_lsim_text(c,
                                  VT_TILL_TRANSFER "['%s','%" PRIu64 "','%s']",
                                  vt_till_address_text(c, &vt_till_nobody),
                                  till->deposits[user][asset - c->assets],
                                  vt_till_asset_text(c, &asset->id)));
    (void)vt_lsim_send(c, user, VT_TX_INVOKE, &p);
    return till->undelivered[asset - c->assets];
}

static void pay_nobody(struct vt_lsim_chain *c)
{
    const struct vt_hash id = vt_lsim_asset(c, "asset");

    (void)vt_till_pay_nobody(c, &id);
}

static struct vt_tx_contract_award whole_award(struct vt_lsim_chain *c,
                                               const struct vt_till *till,
                                               uint32_t asset)
{
    return (struct vt_tx_contract_award){
        .contract = till->address,
        .paid_to = vt_till_nobody,
        .asset = c->assets[asset].id,
        .amount = vt_amount_u64(till->undelivered[asset]),
        .to = c->actors[till->owner]};
}

static void award(struct vt_lsim_chain *c)
{
    const struct vt_hash id = vt_lsim_asset(c, "asset");
    const struct vt_lsim_asset *asset = vt_lsim_find_asset(c, &id);
    const struct vt_till *till;
    struct vt_tx_contract_award p;

    pay_nobody(c);
    till = vt_till_newest(c, VT_BOB);
    if (till == NULL || asset == NULL) {
        return;
    }
    p = whole_award(c, till, (uint32_t)(asset - c->assets));
    if (vt_lsim_is(c, "part", "half")) {
        p.amount.lo /= 2;
    } else if (vt_lsim_is(c, "part", "more")) {
        p.amount.lo++;
    }
    (void)vt_lsim_propose(c, VT_TX_CONTRACT_AWARD, &p);
}

const struct vt_lsim_generator vt_contract_award_generators[] = {
    {"pay-nobody", "by:user asset:asset amount:amount", pay_nobody,
     VT_ON_PARENT, 5},
    {"award-payment",
     "by:user asset:asset amount:amount part:all|all|half|more", award,
     VT_ON_PARENT, 3},
    {0}};

/* A payment that was awarded in full is a new subject when it comes again. */
void vt_till_predict_award(struct vt_lsim_chain *c, const struct vt_tx *tx,
                           const struct vt_tx_contract_award *p)
{
    const struct vt_lsim_asset *asset = vt_lsim_find_asset(c, &p->asset);
    struct vt_till *till = vt_till_find(c, &p->contract);
    const ptrdiff_t i = asset == NULL ? 0 : asset - c->assets;

    if (till == NULL || p->amount.lo > till->undelivered[i]) {
        vt_lsim_violation(c, "excessive award: %s accepts one", c->name);
    } else if (vt_lsim_tally_governors(
                   c, tx,
                   vt_lsim_text(c, "award %td %td %u",
                                till - vt_tills_of(c)->tills, i,
                                till->whole_awards[i]))) {
        till->undelivered[i] -= p->amount.lo;
        till->whole_awards[i] += till->undelivered[i] == 0;
        vt_lsim_book(c, NULL, &p->to, &p->asset, p->amount.lo);
    }
}

/* The bank's model books the issuer's side. */
void vt_till_predict_clawback(struct vt_lsim_chain *c,
                              const struct vt_tx_asset_clawback *p)
{
    const struct vt_lsim_asset *asset = vt_lsim_find_asset(c, &p->asset);
    struct vt_till *till = vt_till_find(c, &p->paid_by);

    if (!vt_address_eq(&p->holder, &vt_till_nobody)) {
        return;
    }
    if (till == NULL || asset == NULL ||
        p->amount.lo > till->undelivered[asset - c->assets]) {
        vt_lsim_violation(c, "excessive clawback: %s accepts one", c->name);
    } else {
        till->undelivered[asset - c->assets] -= p->amount.lo;
    }
}

void vt_till_check_undelivered(struct vt_lsim_chain *c,
                               const struct vt_till *till)
{
    for (uint32_t i = 0; i < c->asset_count; i++) {
        const uint64_t amount = till->undelivered[i];

        if (amount > 0) {
            vt_lsim_debt(c, (struct vt_lsim_claim){
                                till->address, c->assets[i].id, amount,
                                "a keyless account", "a contract's payment"});
            vt_lsim_expect_listed(c, &till->address, &c->assets[i].id, amount);
        }
    }
}

void vt_till_award_all(struct vt_lsim_chain *c, const struct vt_till *till)
{
    for (uint32_t i = 0; i < c->asset_count; i++) {
        struct vt_tx_contract_award p = whole_award(c, till, i);

        if (p.amount.lo > 0) {
            (void)vt_lsim_decide(c, VT_TX_CONTRACT_AWARD, &p);
        }
        /* Repeating the last decision is only a late approval of it. */
        if (till->undelivered[i] > 0) {
            p.to = c->actors[till->owner == VT_DAVE ? VT_BOB : VT_DAVE];
            (void)vt_lsim_decide(c, VT_TX_CONTRACT_AWARD, &p);
        }
    }
}
