/* SPDX-License-Identifier: Apache-2.0
 *
 * voting.h - opens proposals, records votes and ends the voting. Private to
 * this module, and only for VT_RULES_PROPOSALS and later. The sender is always
 * a governor. Ownership, threads and errors are as in ledger/module.h.
 */
#ifndef VT_MODULES_GOVERNANCE_VOTING_H
#define VT_MODULES_GOVERNANCE_VOTING_H

#include "ledger/module.h"
#include "modules/governance/proposal.h"

struct vt_polling vt_polling_of(const struct vt_exec *x);
/* Joins the payload's hashes and addresses in *out. */
struct vt_view vt_voting_topic(const struct vt_tx *tx,
                               union vt_any_record *out);
struct vt_hash vt_voting_subject(uint16_t kind, struct vt_view topic);

/* Adds the sender's approval to the open proposal with this payload, or opens
 * one. Returns 1 if it has enough approvals; the caller then passes it. `at` is
 * the height of a switch, or 0. */
int vt_voting_approve(struct vt_exec *x, const struct vt_tx *tx,
                      struct vt_view topic, uint64_t at,
                      struct vt_proposal_entry *out);
/* Ends the voting with this state, and supersedes the rival proposals. */
void vt_voting_pass(struct vt_exec *x, struct vt_proposal_entry *p,
                    enum vt_proposal_state state);
/* Both, for a decision that applies at once. Returns as vt_motion_approve. */
int vt_voting_decide(struct vt_exec *x, const struct vt_tx *tx,
                     struct vt_view topic);
/* Records an approval of a proposal that has passed already. */
void vt_voting_add_late(struct vt_exec *x, const struct vt_address *governor,
                        struct vt_proposal_entry *p);
/* Records that the sender has put `tx` into effect without the governors. */
void vt_voting_overrule(struct vt_exec *x, const struct vt_tx *tx,
                        struct vt_view topic);
void vt_voting_close(struct vt_exec *x, struct vt_proposal_entry *p,
                     enum vt_proposal_state state);
/* Closes all open proposals on a subject. */
void vt_voting_supersede(struct vt_exec *x, const struct vt_hash *subject);

/* Copies open switch proposals to the entries `switch` and `switch_rival`,
 * where clients of earlier releases look for them. It takes the proposal with
 * the id `preferred` or else the newest. */
void vt_switch_show_proposals(struct vt_exec *x, uint64_t preferred);

#endif
