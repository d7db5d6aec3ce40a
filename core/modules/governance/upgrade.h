/* SPDX-License-Identifier: Apache-2.0
 *
 * upgrade.h - the validators' vote for a later rule version.
 * The function borrows its argument and may be called from any thread.
 */
#ifndef VT_MODULES_GOVERNANCE_UPGRADE_H
#define VT_MODULES_GOVERNANCE_UPGRADE_H

#include "base/buf.h"

/* Appends the payload of the switch that such a vote schedules, with `at` as
 * the last height of the old rules. Returns the buffer's status. */
vt_status vt_upgrade_spec(uint32_t version, uint64_t at, struct vt_buf *out);

#endif
