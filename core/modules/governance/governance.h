/* SPDX-License-Identifier: Apache-2.0
 *
 * governance.h - governors' approvals and the pending switch.
 * Ownership, threads and errors are as in ledger/module.h.
 */
#ifndef VT_MODULES_GOVERNANCE_GOVERNANCE_H
#define VT_MODULES_GOVERNANCE_GOVERNANCE_H

#include "ledger/ledger.h"
#include "modules/governance/schema.h"

/* The first rule version in which decisions are proposals. */
#define VT_RULES_PROPOSALS 3u
/* From here on, a switch that keeps the plugin keeps the options that it does
 * not name. */
#define VT_RULES_KEPT_OPTIONS 4u
/* From here on, evidence ends with the last epoch of a vendor's plugin. */
#define VT_RULES_RETIRED_PLUGINS 4u

/* The validators who agree, and all of them. */
struct vt_tally {
    uint64_t count, total_count, weight, total_weight;
};

void vt_tally_add(struct vt_tally *tally, uint64_t weight, int agrees);
/* `quorum` is an enum vt_quorum; 0 is two thirds by weight. */
int vt_tally_is_quorum(const struct vt_tally *tally, uint8_t quorum);

/* Returns UINT32_MAX if the address is not a governor. */
uint32_t vt_governor_index(const struct vt_rules *rules,
                           const struct vt_electorate *now,
                           const struct vt_address *address);
/* The same for a governor that is listed under exactly this address. A check
 * without a state needs this, because the account that an Ethereum address
 * names may have replaced its key before it had the office. */
uint32_t vt_governor_exact_index(const struct vt_rules *rules,
                                 const struct vt_electorate *now,
                                 const struct vt_address *address);
uint32_t vt_approvals_needed(const struct vt_rules *rules,
                             const struct vt_electorate *now);
/* Returns VT_TX_DONE or VT_TX_NOT_GOVERNOR. */
uint32_t vt_require_governor(const struct vt_exec *x, const struct vt_tx *tx);
/* Adds a governor's approval of tx->payload. Returns 1 if it passes with this
 * approval, and the caller must then apply it.
 *
 * From VT_RULES_PROPOSALS on, the approval is a vote on a proposal, which this
 * function writes to the store; do not roll that back. *motion is then emptied.
 * The proposal's subject is the kind together with the payload's hashes and
 * addresses. A refusal goes to x->refusal.
 *
 * Before that version, the caller stores *motion, and an approval replaces a
 * motion for any other payload. */
int vt_motion_approve(struct vt_exec *x, const struct vt_tx *tx,
                      struct vt_motion *motion);
/* The same for the subject that consists of the kind and `topic`. */
int vt_motion_approve_on(struct vt_exec *x, const struct vt_tx *tx,
                         struct vt_view topic, struct vt_motion *motion);
/* Call this when somebody else decides the subject of vt_motion_approve with
 * `tx`. The governors' last decision is then no longer in force, so approving
 * it again is not a late vote. If the sender is also a governor, an open
 * proposal with this payload counts as applied. */
void vt_motion_overrule(struct vt_exec *x, const struct vt_tx *tx);
/* Call this when a subject of vt_motion_approve_on ceases to exist. Its open
 * proposals are superseded, and its last decision is no longer in force. It
 * does nothing before VT_RULES_PROPOSALS. */
void vt_motion_end(struct vt_exec *x, uint16_t kind, struct vt_view topic);
uint32_t vt_switch_count_bits(const uint8_t bits[VT_SWITCH_BITS]);

static inline int vt_switch_bit(const uint8_t *bits, uint32_t i)
{
    return i < VT_SWITCH_BITS * 8u && (bits[i / 8] >> (i % 8) & 1) != 0;
}

static inline void vt_switch_set_bit(uint8_t *bits, uint32_t i)
{
    bits[i / 8] = (uint8_t)(bits[i / 8] | 1u << (i % 8));
}

/* Reads validator i < member_count of a decoded switch. */
void vt_tx_switch_member(const struct vt_tx_switch *p, uint32_t i,
                         struct vt_switch_member *out);
void vt_tx_switch_digest(struct vt_view payload, struct vt_hash *out);
/* Returns the rule version that an amendment names, or 0 for another switch. */
uint32_t vt_amendment_version(const struct vt_tx_switch *p);
/* Returns 1 for a switch payload with validators and nothing else. */
int vt_members_are_good(struct vt_view payload);

/* The index among the next epoch's validators, or UINT32_MAX. */
uint32_t vt_switch_member(const struct vt_switch *sw,
                          const struct vt_electorate *now,
                          const struct vt_address *address);
/* Returns 1 if a scheduled switch makes this account a validator, or its
 * amendment names it, as it does a new governor. */
int vt_switch_appoints(struct vt_exec *x, const struct vt_address *account);
/* Returns 1 if the switch still waits for this READY. */
int vt_switch_awaits(const struct vt_switch *sw,
                     const struct vt_electorate *now,
                     const struct vt_address *sender,
                     const struct vt_hash *digest);
/* Sums the weight of the next epoch's validators, and of those that are ready.
 */
void vt_switch_count(const struct vt_switch *sw,
                     const struct vt_electorate *now, uint64_t *out_ready,
                     uint64_t *out_total);
/* Returns 1 if enough of that weight is ready for the switch to be sealed. */
int vt_switch_is_ready(const struct vt_switch *sw,
                       const struct vt_electorate *now);
/* Schedules a switch without approvals, in place of the pending one. */
void vt_switch_schedule(struct vt_exec *x, uint64_t at, struct vt_view spec);

#endif
