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

/* These wait, and are for the parent. The first returns 1 if Dave may no longer
 * transact; any transaction of his in a block is then a violation. The step
 * must call the second afterwards, whatever the first has returned. */
int vt_lsim_exclude_dave(struct vt_lsim_chain *c);
void vt_lsim_reopen(struct vt_lsim_chain *c);
/* Sends a transaction that Dave must be permitted even then. */
uint32_t vt_lsim_send_excused(struct vt_lsim_chain *c, uint16_t kind,
                              const void *payload);

#endif
