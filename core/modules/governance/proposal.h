/* SPDX-License-Identifier: Apache-2.0
 *
 * proposal.h - reads the governors' proposals.
 *
 * No block is needed for a proposal to expire, or for a vote to stop counting,
 * so read its state and its tally through these functions. Ownership, threads
 * and errors are as in ledger/store.h.
 */
#ifndef VT_MODULES_GOVERNANCE_PROPOSAL_H
#define VT_MODULES_GOVERNANCE_PROPOSAL_H

#include "modules/governance/governance.h"

#define VT_SUMMARY_SIZE 401u

/* The moment at which votes are counted. All pointers are borrowed. */
struct vt_polling {
    struct vt_ledger_store *store;
    const struct vt_rules *rules;
    const struct vt_electorate *now;
    int64_t time_ms;
};

void vt_proposal_digest(uint16_t kind, struct vt_view payload,
                        struct vt_hash *out);
/* Finds the newest proposal with this payload. Returns 0 if there is none. */
int vt_proposal_find(struct vt_ledger_store *store, uint16_t kind,
                     struct vt_view payload, struct vt_proposal_entry *out);
enum vt_proposal_state vt_proposal_state_now(const struct vt_polling *polling,
                                             const struct vt_proposal_entry *p);

static inline int vt_proposal_is_open(const struct vt_polling *polling,
                                      const struct vt_proposal_entry *p)
{
    return vt_proposal_state_now(polling, p) == VT_PROPOSAL_OPEN;
}

/* Returns the recorded enum vt_vote_choice, or 0. */
uint8_t vt_proposal_choice(const struct vt_proposal_entry *p,
                           const struct vt_address *voter);
/* Counts the present governors who have made this choice. */
uint32_t vt_proposal_tally(const struct vt_polling *polling,
                           const struct vt_proposal_entry *p,
                           enum vt_vote_choice choice);
/* For results that have room for only one pending change. The caller passes the
 * stored motion, which from VT_RULES_PROPOSALS on is replaced with the open
 * proposal of this kind that has the most approvals. Returns 0 for none. */
int vt_motion_leading(const struct vt_polling *polling, uint16_t kind,
                      struct vt_motion *motion);

/* Says in English what a transaction does; a long text ends with "...". */
void vt_proposal_summary(const struct vt_describe *d, const struct vt_tx *tx,
                         char out[VT_SUMMARY_SIZE]);

#endif
