/* SPDX-License-Identifier: Apache-2.0
 *
 * part.h - permissions for other parts of the ledger simulation. The rules of
 * sim/ledger/part.h apply.
 */
#ifndef VT_MODULES_PERMISSIONS_SIM_PART_H
#define VT_MODULES_PERMISSIONS_SIM_PART_H

#include "sim/parts.h"

/* Whether the account may have lacked the permission to transact since the last
 * check, so that its orders may have been cancelled. */
int vt_lsim_was_excluded(struct vt_lsim_chain *c,
                         const struct vt_address *account);

#endif
