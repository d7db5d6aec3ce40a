/* SPDX-License-Identifier: Apache-2.0
 *
 * part.h - the model of the actors' keys in the ledger simulation. Ownership
 * and threads are as in sim/ledger/part.h.
 */
#ifndef VT_MODULES_ACCOUNTS_SIM_PART_H
#define VT_MODULES_ACCOUNTS_SIM_PART_H

#include "sim/ledger/part.h"

/* Both addresses are those of actors. The second ends a limited key. */
void vt_accounts_sim_replace_key(struct vt_lsim_chain *c,
                                 const struct vt_address *account,
                                 const struct vt_address *key);
void vt_accounts_sim_end_key(struct vt_lsim_chain *c,
                             const struct vt_address *account,
                             const struct vt_address *key);

#endif
