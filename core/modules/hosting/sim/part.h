/* SPDX-License-Identifier: Apache-2.0
 *
 * part.h - hosted files for other parts of the ledger simulation. The rules of
 * sim/ledger/part.h apply.
 */
#ifndef VT_MODULES_HOSTING_SIM_PART_H
#define VT_MODULES_HOSTING_SIM_PART_H

#include "sim/parts.h"

/* Returns the id of the owner's file. Unless it is hosted, this waits and
 * stores it. */
struct vt_hash vt_lsim_hosted_file(struct vt_lsim_chain *c,
                                   enum vt_lsim_actor owner);

#endif
