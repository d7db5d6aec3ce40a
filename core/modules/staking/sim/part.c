/* SPDX-License-Identifier: Apache-2.0
 *
 * part.c - stake, votes and candidates in the ledger simulation. A run ends
 * before any stake has finished unbonding.
 */
#include "modules/staking/schema.h"

#include "modules/governance/governance.h"
#include "modules/governance/sim/votes.h"
#include "sim/parts.h"

#define ELECTION_EVERY 576u  /* the least that the rules allow */
#define CANDIDATE_STAKE 100u /* as in the [election] of this file */
#define ATTEMPTS_MAX 5u

struct model {
    /* The user's last unstake in the drain has succeeded. */
    int can_withdraw[VT_LSIM_USERS];
    /* Its list of unbonding amounts is full until after the run. */
    int must_wait[VT_LSIM_USERS];
    int has_elected;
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

/* The votes for a user who stands with enough stake, or else 0. */
static uint64_t votes_for(struct vt_lsim_chain *c, enum vt_lsim_actor user)
{
    struct vt_nominee nominee;
    struct vt_stake s;
    uint64_t votes = 0;

    for (uint32_t voter = 0; voter < VT_LSIM_USERS; voter++) {
        vt_stake_load(c->store, &c->actors[voter], &s);
        votes += vt_address_eq(&s.vote, &c->actors[user]) ? s.staked.lo : 0;
    }
    vt_nominee_load(c->store, &c->actors[user], &nominee);
    vt_stake_load(c->store, &c->actors[user], &s);
    return nominee.stands && s.staked.lo >= CANDIDATE_STAKE ? votes : 0;
}

/* So few validators admit one newcomer: the candidate with the most votes. */
static void check_elected(struct vt_lsim_chain *c, struct vt_view spec)
{
    uint64_t votes[2] = {0}; /* the most, and those of the newcomers */
    struct vt_switch_member member;
    struct vt_tx_switch p;

    for (enum vt_lsim_actor user = 0; user < VT_LSIM_USERS; user++) {
        const uint64_t own = votes_for(c, user);
        struct vt_nominee nominee;

        vt_nominee_load(c->store, &c->actors[user], &nominee);
        (void)vt_tx_switch_decode(spec, &p);
        while (vt_switch_member_take(&p.members, &member)) {
            votes[1] += vt_view_eq(member.pk, nominee.pk) ? own : 0;
        }
        votes[0] = own > votes[0] ? own : votes[0];
    }
    if (votes[0] != votes[1] && c->validators.count < 6) {
        vt_lsim_violation(c, "wrong election: %s ignores the most votes",
                          c->name);
    }
}

/* Returns 0 if no election comes. A chain needs transactions to make blocks. */
static int await_election(struct vt_lsim_chain *c, struct vt_switch *out)
{
    const struct vt_tx_transfer filler = {
        .to = c->actors[VT_ERIN], .asset = vt_asset_gas, .amount = {1, 0}};

    for (uint32_t i = 0; i < ELECTION_EVERY; i++) {
        if (vt_switch_load(c->store, out) && out->phase != VT_SWITCH_PROPOSED) {
            return 1;
        }
        (void)vt_lsim_send(c, VT_GRACE, VT_TX_TRANSFER, &filler);
    }
    return 0;
}

/* No user has a node, so the governors withdraw the election's result in time.
 * It takes hundreds of blocks, so a run has at most one. */
static void hold_election(struct vt_lsim_chain *c)
{
    static const char *const often[] = {"election.every=576",
                                        "election.presence=50", NULL};
    static const char *const seldom[] = {"election.every=100000", NULL};
    const struct vt_view names[] = {vt_view_str("up"), vt_view_str("down")};
    struct model *m = vt_lsim_data(c, &vt_staking_sim);
    struct vt_switch elected;

    if (m->has_elected) {
        return;
    }
    m->has_elected = 1;
    vt_lsim_await_calm(c);
    if (!vt_lsim_amend(c, often)) {
        return;
    }
    for (enum vt_lsim_actor user = VT_CAROL; user <= VT_DAVE; user++) {
        const struct vt_amount amount = {(uint64_t)user * CANDIDATE_STAKE, 0};

        (void)vt_lsim_send(c, user, VT_TX_STAKE, &amount);
        (void)vt_lsim_send(c, user, VT_TX_CANDIDATE, &names[user - VT_CAROL]);
    }
    if (await_election(c, &elected)) {
        check_elected(c, elected.spec);
        for (enum vt_lsim_actor user = 0; user <= VT_BOB; user++) {
            vt_lsim_post(c, user, VT_TX_SWITCH, &(struct vt_tx_switch){0});
        }
    } else {
        vt_lsim_violation(c, "no election: %s holds none", c->name);
    }
    for (uint32_t i = 0; i < ATTEMPTS_MAX && !vt_lsim_amend(c, seldom); i++) {
    }
}

const struct vt_lsim_generator vt_stake_generators[] = {
    {"stake", "by:user amount:amount", .run = stake}, {0}};
const struct vt_lsim_generator vt_unstake_generators[] = {
    {"unstake", "by:user amount:amount", .run = unstake}, {0}};
const struct vt_lsim_generator vt_vote_generators[] = {
    {"vote", "by:user for:user", .run = vote}, {0}};
const struct vt_lsim_generator vt_candidate_generators[] = {
    {"stand", "by:user as:north|south|east|n1|nobody", .run = stand},
    {"hold-election", "", hold_election, VT_ON_PARENT, 40},
    {0}};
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
        hold.kind = m->must_wait[user] ? NULL : hold.kind;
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
            const uint32_t code =
                vt_lsim_send(c, user, VT_TX_UNSTAKE, &s.staked);

            m->can_withdraw[user] = code == VT_TX_DONE;
            m->must_wait[user] = code == VT_TX_LEAVING_FULL;
        }
    }
}

const struct vt_lsim_part vt_staking_sim = {
    .data_size = sizeof(struct model),
    .ini = "[election]\nevery = 100000\nunbond = 300000\ncandidate_stake = 1\n",
    .check = check,
    .drain = drain};
