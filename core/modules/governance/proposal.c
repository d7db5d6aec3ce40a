/* SPDX-License-Identifier: Apache-2.0
 *
 * proposal.c - finds proposals, and counts their votes.
 */
#include "modules/governance/proposal.h"

#include "ledger/rules.h"

void vt_proposal_digest(uint16_t kind, struct vt_view payload,
                        struct vt_hash *out)
{
    vt_tx_intent(&(struct vt_tx){.kind = kind, .payload = payload}, out);
}

int vt_proposal_find(struct vt_ledger_store *store, uint16_t kind,
                     struct vt_view payload, struct vt_proposal_entry *out)
{
    struct vt_hash digest;
    uint64_t id;

    vt_proposal_digest(kind, payload, &digest);
    vt_proposal_by_digest_load(store, &digest, &id);
    return vt_proposal_entry_load(store, id, out);
}

enum vt_proposal_state vt_proposal_state_now(const struct vt_polling *polling,
                                             const struct vt_proposal_entry *p)
{
    const int is_late = polling->time_ms >= (int64_t)p->deadline_ms;

    return p->state == VT_PROPOSAL_OPEN && is_late ? VT_PROPOSAL_EXPIRED
                                                   : p->state;
}

uint8_t vt_proposal_choice(const struct vt_proposal_entry *p,
                           const struct vt_address *voter)
{
    struct vt_view votes = p->votes;
    struct vt_recorded_vote vote;

    while (vt_recorded_vote_take(&votes, &vote)) {
        if (vt_address_eq(&vote.governor, voter)) {
            return vote.choice;
        }
    }
    return 0;
}

uint32_t vt_proposal_tally(const struct vt_polling *polling,
                           const struct vt_proposal_entry *p,
                           enum vt_vote_choice choice)
{
    struct vt_view votes = p->votes;
    struct vt_recorded_vote vote;
    uint32_t count = 0;

    while (vt_recorded_vote_take(&votes, &vote)) {
        count += vote.choice == choice &&
                 vt_governor_index(polling->rules, polling->now,
                                   &vote.governor) != UINT32_MAX;
    }
    return count;
}
