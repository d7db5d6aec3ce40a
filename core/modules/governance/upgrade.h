/* SPDX-License-Identifier: Apache-2.0
 *
 * upgrade.h - the validators' vote for a later rule version.
 * The functions borrow their arguments and may be called from any thread.
 */
#ifndef VT_MODULES_GOVERNANCE_UPGRADE_H
#define VT_MODULES_GOVERNANCE_UPGRADE_H

#include "modules/governance/governance.h"

/* Appends the payload of the switch that such a vote schedules, with `at` as
 * the last height of the old rules. Returns the buffer's status. */
vt_status vt_upgrade_spec(uint32_t version, uint64_t at, struct vt_buf *out);
/* Whether the votes wait behind a switch in this phase; 0 is none. */
int vt_upgrade_must_wait(const struct vt_rules *rules,
                         enum vt_switch_phase phase);

#endif
