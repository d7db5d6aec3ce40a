/* SPDX-License-Identifier: Apache-2.0
 *
 * audit.c - the invariants of proposals.
 */
#include "base/bytes.h"
#include "modules/governance/internal.h"
#include "modules/governance/proposal.h"

/* Whether the governor's list has this proposal, no open rival of it, and no
 * more than it may. */
static int is_supported(struct vt_ledger_store *store,
                        const struct vt_address *governor,
                        const struct vt_proposal_entry *p)
{
    struct vt_proposal_entry other;
    struct vt_scan scan;
    uint32_t on_subject = 0;
    uint32_t count = 0;
    int is_listed = 0;
    uint64_t id;

    vt_supported_proposal_seek(governor, 0, VT_ADDRESS_LEN, &scan);
    while (vt_supported_proposal_next(store, &scan, &id)) {
        vt_proposal_entry_load(store, id, &other);
        is_listed |= id == p->id;
        on_subject += other.state == VT_PROPOSAL_OPEN &&
                      vt_hash_eq(&other.subject, &p->subject);
        count++;
    }
    return is_listed && on_subject == 1 && count <= VT_SUPPORTED_MAX;
}

static const char *check_open(struct vt_ledger_store *store,
                              const struct vt_proposal_entry *p)
{
    struct vt_view votes = p->votes;
    struct vt_recorded_vote vote;
    struct vt_proposal_entry found;
    struct vt_view payload;
    uint64_t last;

    if (!vt_proposal_payload_load(store, p->id, &payload) ||
        !vt_proposal_find(store, p->kind, payload, &found) ||
        found.id != p->id) {
        return "a vote for the payload of an open proposal would miss it";
    }
    if (p->approvals == 0 || p->approvals >= p->needed) {
        return "a proposal is open without an approval, or with enough";
    }
    vt_last_decision_load(store, &p->subject, &last);
    if (last > p->id) {
        return "a proposal is open although a later rival has passed";
    }
    while (vt_recorded_vote_take(&votes, &vote)) {
        if (vote.choice == VT_VOTE_APPROVE &&
            !is_supported(store, &vote.governor, p)) {
            return "an approval of a proposal is beyond its governor's limits";
        }
    }
    return NULL;
}

static const char *check_pending(struct vt_ledger_store *store, uint64_t id)
{
    struct vt_proposal_entry p;
    struct vt_proposal_entry found;
    struct vt_switch sw;

    vt_proposal_entry_load(store, id, &p);
    if (p.state == VT_PROPOSAL_OPEN) {
        return check_open(store, &p);
    }
    vt_switch_load(store, &sw);
    return p.state == VT_PROPOSAL_SCHEDULED && p.approvals >= p.needed &&
                   sw.phase >= VT_SWITCH_SCHEDULED && sw.at == p.at &&
                   vt_proposal_find(store, VT_TX_SWITCH, sw.spec, &found) &&
                   found.id == id
               ? NULL
               : "a pending proposal is neither open nor the scheduled switch";
}

const char *vt_governance_invariants(const struct vt_rules *rules,
                                     const struct vt_state *state)
{
    static const uint8_t seed[16]; /* Few entries need no secret. */
    const char *violation = NULL;
    struct vt_pending_proposal item;
    struct vt_ledger_store store;
    struct vt_scan scan;

    (void)rules;
    vt_store_init(&store, state, seed);
    vt_pending_proposal_seek(0, 0, &scan);
    while (violation == NULL &&
           vt_pending_proposal_next(&store, &scan, &item)) {
        violation = check_pending(&store, item.id);
    }
    /* The state keeps the error of a failed read for the caller. */
    violation = store.failed == VT_OK ? violation : NULL;
    vt_store_fini(&store);
    return violation;
}
