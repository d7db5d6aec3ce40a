/* SPDX-License-Identifier: Apache-2.0
 *
 * recovery.h - the parts of a recovery (chain/recovery.h) that a parent's
 * ledger reads, too. All functions are pure. Thread: any.
 */
#ifndef VT_MODULES_GOVERNANCE_RECOVERY_H
#define VT_MODULES_GOVERNANCE_RECOVERY_H

#include "modules/governance/governance.h"

/* From this rule version on, a parent follows its subchains' recoveries and
 * knows their quorums. */
#define VT_RULES_SUCCESSIONS 3u
#define VT_RECOVERY_PROPOSER UINT32_MAX

static inline int vt_header_is_recovery(const struct vt_header *header)
{
    return header->proposer_index == VT_RECOVERY_PROPOSER;
}

/* Takes the next approval of the block with this id and payload; *out borrows
 * from the list. Returns 0 at the end, or if the next one is malformed or
 * approves something else. It checks no signature. */
int vt_approval_take(const struct vt_hash *block, struct vt_view payload,
                     struct vt_view *rest, struct vt_tx *out);

#endif
