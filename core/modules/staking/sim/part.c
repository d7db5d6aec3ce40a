/* SPDX-License-Identifier: Apache-2.0
 *
 * part.c - stake, votes and candidates in the ledger simulation. A run ends
 * before the first election, and before any stake has finished unbonding.
 */
#include "modules/staking/schema.h"

#include "sim/parts.h"

struct model {
    /* The user's last unstake in the drain has succeeded. */
    int can_withdraw[VT_LSIM_USERS];
};

static void stake(struct vt_lsim_chain *c)
{
    const struct vt_amount amount = vt_lsim_amount(c, "amount");

    (void)vt_lsim_offer(c, vt_lsim_user(c, "by"), VT_TX_STAKE, &amount);
}

static void unstake(struct vt_lsim_chain *c)
{
    const struct vt_amount amount = vt_lsim_amount(c, "amount");
    struct vt_stake s;

    /* The drain cannot wait until a full list of unbonding stake has room. */
    vt_lsim_settle(c);
    vt_stake_load(c->store, &c->actors[vt_lsim_user(c, "by")], &s);
    if (s.leaving_count + 1 < VT_LEAVING_MAX) {
        (void)vt_lsim_offer(c, vt_lsim_user(c, "by"), VT_TX_UNSTAKE, &amount);
    }
}

static void vote(struct vt_lsim_chain *c)
{
    const struct vt_address candidate = vt_lsim_address(c, "for");

    (void)vt_lsim_offer(c, vt_lsim_user(c, "by"), VT_TX_VOTE, &candidate);
}

static void stand(struct vt_lsim_chain *c)
{
    const struct vt_view name =
        vt_view_str(vt_lsim_is(c, "as", "nobody") ? "" : vt_lsim_word(c, "as"));

    (void)vt_lsim_offer(c, vt_lsim_user(c, "by"), VT_TX_CANDIDATE, &name);
}

/* Valid evidence comes from the validators, if one of them equivocates. */
static void forge_evidence(struct vt_lsim_chain *c)
{
    const struct vt_tx_evidence p = {c->epoch, vt_lsim_number(c, "kind"),
                                     vt_view_str("yes"), vt_view_str("no")};

    if (vt_lsim_offer(c, vt_lsim_user(c, "by"), VT_TX_EVIDENCE, &p) ==
        VT_TX_DONE) {
        vt_lsim_violation(c, "false evidence: %s accepted it", c->name);
    }
}

const struct vt_lsim_generator vt_stake_generators[] = {
    {"stake", "by:user amount:amount", .run = stake}, {0}};
const struct vt_lsim_generator vt_unstake_generators[] = {
    {"unstake", "by:user amount:amount", .run = unstake}, {0}};
const struct vt_lsim_generator vt_vote_generators[] = {
    {"vote", "by:user for:user", .run = vote}, {0}};
const struct vt_lsim_generator vt_candidate_generators[] = {
    {"stand", "by:user as:north|south|east|n1|nobody", .run = stand}, {0}};
const struct vt_lsim_generator vt_evidence_generators[] = {
    {"forge-evidence", "by:user kind:1|2|3", .run = forge_evidence,
     .rarity = 2},
    {0}};

/* Stake that is unbonding is on its way home, if the chain accepts the
 * transaction that will withdraw it. */
static void check(struct vt_lsim_chain *c)
{
    const struct model *m = vt_lsim_data(c, &vt_staking_sim);

    for (uint32_t user = 0; user < VT_LSIM_USERS; user++) {
        struct vt_lsim_claim hold = {c->actors[user], vt_asset_token, 0,
                                     "a stake", "the stake"};
        struct vt_stake s;

        vt_stake_load(c->store, &hold.owner, &s);
        hold.amount = s.staked.lo;
        vt_lsim_hold(c, hold);
        hold.kind = m->can_withdraw[user] ? NULL : hold.kind;
        for (uint32_t i = 0; i < s.leaving_count; i++) {
            hold.amount = s.leaving[i].amount.lo;
            vt_lsim_hold(c, hold);
        }
    }
}

static void drain(struct vt_lsim_chain *c)
{
    struct model *m = vt_lsim_data(c, &vt_staking_sim);

    for (enum vt_lsim_actor user = 0; user < VT_LSIM_USERS; user++) {
        struct vt_stake s;

        vt_stake_load(c->store, &c->actors[user], &s);
        if (s.leaving_count > 0 || !vt_amount_is_zero(s.staked)) {
            m->can_withdraw[user] =
                vt_lsim_send(c, user, VT_TX_UNSTAKE, &s.staked) == VT_TX_DONE;
        }
    }
}

const struct vt_lsim_part vt_staking_sim = {
    .data_size = sizeof(struct model),
    .ini = "[election]\nevery = 100000\nunbond = 300000\ncandidate_stake = 1\n",
    .check = check,
    .drain = drain};
