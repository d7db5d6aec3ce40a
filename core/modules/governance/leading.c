/* SPDX-License-Identifier: Apache-2.0
 *
 * leading.c - finds the proposal that a query shows as the pending motion.
 */
#include "ledger/rules.h"
#include "modules/governance/proposal.h"

int vt_motion_leading(const struct vt_polling *polling, uint16_t kind,
                      struct vt_motion *motion)
{
    struct vt_pending_proposal item;
    struct vt_proposal_entry p;
    struct vt_scan scan;
    uint64_t leader = 0;
    uint32_t most = 1;

    if (polling->rules->version < VT_RULES_PROPOSALS) {
        return motion->payload.len > 0;
    }
    vt_pending_proposal_seek(0, 0, &scan);
    while (vt_pending_proposal_next(polling->store, &scan, &item)) {
        if (item.kind == kind &&
            vt_proposal_entry_load(polling->store, item.id, &p) &&
            vt_proposal_is_open(polling, &p)) {
            const uint32_t count =
                vt_proposal_tally(polling, &p, VT_VOTE_APPROVE);

            leader = count >= most ? p.id : leader;
            most = count >= most ? count : most;
        }
    }
    *motion = (struct vt_motion){.epoch = polling->now->epoch};
    while (most-- > 0) {
        vt_switch_set_bit(motion->approved, most);
    }
    return vt_proposal_payload_load(polling->store, leader, &motion->payload);
}
