/* SPDX-License-Identifier: Apache-2.0
 *
 * votes.h - votes by id in the ledger simulation. Ownership and threads are as
 * in sim/ledger/part.h.
 */
#ifndef VT_MODULES_GOVERNANCE_SIM_VOTES_H
#define VT_MODULES_GOVERNANCE_SIM_VOTES_H

#include "sim/ledger/part.h"

#define VT_LSIM_PROPOSALS_MAX 1024u

/* What the model knows of the proposal whose id is the index. */
struct vt_lsim_ballot {
    uint32_t against; /* one bit for each governor */
    int is_rejected;
    int had_passed; /* when the last vote by id was sent */
};

/* The array has VT_LSIM_PROPOSALS_MAX items, and belongs to the part. */
struct vt_lsim_ballot *vt_lsim_ballots(struct vt_lsim_chain *c);
void vt_lsim_predict_vote(struct vt_lsim_chain *c,
                          const struct vt_lsim_outcome *o);
void vt_lsim_check_ballots(struct vt_lsim_chain *c);
/* Waits while the governors set these parameters, which NULL ends. Returns 1 if
 * they have taken effect. */
int vt_lsim_amend(struct vt_lsim_chain *c, const char *const *assignments);

#endif
