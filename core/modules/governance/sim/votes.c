/* SPDX-License-Identifier: Apache-2.0
 *
 * votes.c - votes by id, and the model of votes against a proposal.
 */
#include "modules/governance/sim/votes.h"

#include "modules/governance/governance.h"
#include "sim/parts.h"

#include <inttypes.h>

static void predict_dissent(struct vt_lsim_chain *c, struct vt_tx approval,
                            uint32_t governor, int is_against,
                            struct vt_lsim_ballot *ballot)
{
    vt_lsim_untally(c, &approval);
    ballot->against &= ~(1u << governor);
    ballot->against |= (uint32_t)is_against << governor;
    ballot->is_rejected =
        2 * (uint32_t)__builtin_popcount(ballot->against) > c->governors;
    for (uint32_t i = 0; ballot->is_rejected && i < c->governors; i++) {
        approval.sender = c->actors[i];
        vt_lsim_untally(c, &approval);
    }
}

void vt_lsim_predict_vote(struct vt_lsim_chain *c,
                          const struct vt_lsim_outcome *o)
{
    const struct vt_tx_proposal_vote *vote = o->payload;
    const uint32_t governor =
        vt_address_find(c->actors, c->governors, &o->tx->sender);
    struct vt_lsim_ballot *ballot =
        &vt_lsim_ballots(c)[vote->proposal % VT_LSIM_PROPOSALS_MAX];
    struct vt_tx approval = *o->tx;
    struct vt_proposal_entry p;

    if (governor == UINT32_MAX || ballot->is_rejected ||
        !vt_proposal_entry_load(c->store, vote->proposal, &p)) {
        vt_lsim_violation(c,
                          "unauthorised: %s took a vote on proposal %" PRIu64,
                          c->name, vote->proposal);
        return;
    }
    approval.kind = p.kind;
    vt_proposal_payload_load(c->store, p.id, &approval.payload);
    if (vote->choice != VT_VOTE_APPROVE) {
        predict_dissent(c, approval, governor, vote->choice == VT_VOTE_AGAINST,
                        ballot);
    } else if (!ballot->had_passed) {
        ballot->against &= ~(1u << governor);
        vt_lsim_predict_action(c, &approval, (struct vt_address){0});
    }
}

void vt_lsim_check_ballots(struct vt_lsim_chain *c)
{
    const struct vt_lsim_ballot *ballots = vt_lsim_ballots(c);
    const uint16_t market_set = vt_tx_kind_find(vt_view_str("market_set"));
    struct vt_proposal_entry p;

    for (uint64_t id = 1;
         id < VT_LSIM_PROPOSALS_MAX && vt_proposal_entry_load(c->store, id, &p);
         id++) {
        if ((p.state == VT_PROPOSAL_REJECTED) != ballots[id].is_rejected) {
            vt_lsim_violation(c,
                              "wrong rejection: proposal %" PRIu64
                              " of %s does not follow the votes against it",
                              id, c->name);
        }
        /* A governor who is the issuer sets a market's terms alone. */
        if (p.state == VT_PROPOSAL_APPLIED && p.kind != market_set &&
            p.approvals <= c->governors / 2) {
            vt_lsim_violation(
                c, "decision without a majority: proposal %" PRIu64 " of %s",
                id, c->name);
        }
    }
}

/* Returns the newest open proposal of the kind, or else the newest closed one.
 * Its id is 0 if there is none. */
static struct vt_proposal_entry find(struct vt_lsim_chain *c, uint16_t kind)
{
    struct vt_proposal_entry found = {0};
    struct vt_proposal_entry p;

    for (uint64_t id = 1; vt_proposal_entry_load(c->store, id, &p); id++) {
        if (p.kind == kind &&
            (p.state == VT_PROPOSAL_OPEN || found.state != VT_PROPOSAL_OPEN)) {
            found = p;
        }
    }
    return found;
}

static void vote_by_id(struct vt_lsim_chain *c)
{
    static const union vt_any_record open_policy;
    const uint16_t kind = vt_tx_kind_find(vt_view_str(vt_lsim_word(c, "on")));
    const uint16_t channel = vt_tx_kind_find(vt_view_str("channel"));
    struct vt_tx_proposal_vote vote = {.choice = VT_VOTE_APPROVE};
    struct vt_proposal_entry p;

    vt_lsim_settle(c);
    p = find(c, kind);
    if (p.id == 0) {
        (void)vt_lsim_send(c, VT_BOB, channel, &open_policy);
        p = find(c, channel);
    }
    if (!vt_lsim_is(c, "vote", "approve")) {
        vote.choice = vt_lsim_is(c, "vote", "against") ? VT_VOTE_AGAINST
                                                       : VT_VOTE_WITHDRAW;
    }
    vote.proposal = p.id;
    vt_lsim_ballots(c)[p.id % VT_LSIM_PROPOSALS_MAX].had_passed =
        p.state == VT_PROPOSAL_APPLIED;
    (void)vt_lsim_offer(c, vt_lsim_user(c, "by"), VT_TX_PROPOSAL_VOTE, &vote);
    /* No other vote may come between that look at the proposal and this one. */
    vt_lsim_settle(c);
}

static void vote_on_nothing(struct vt_lsim_chain *c)
{
    const struct vt_tx_proposal_vote vote = {UINT32_MAX, VT_VOTE_APPROVE};

    (void)vt_lsim_offer(c, VT_ALICE, VT_TX_PROPOSAL_VOTE, &vote);
}

const struct vt_lsim_generator vt_proposal_vote_generators[] = {
    {"vote-by-id",
     "by:alice|bob|carol on:registrars|manage|feeders|channel "
     "vote:approve|against|against|withdraw",
     .run = vote_by_id, .scope = VT_ON_PARENT},
    {"vote-on-nothing", "", .run = vote_on_nothing, .rarity = 5},
    {0}};
