/* SPDX-License-Identifier: Apache-2.0
 *
 * part.h - certificates for other parts of the ledger simulation. The rules of
 * sim/ledger/part.h apply.
 */
#ifndef VT_MODULES_CERTIFICATES_SIM_PART_H
#define VT_MODULES_CERTIFICATES_SIM_PART_H

#include "sim/parts.h"

/* Waits, and binds the actor to a valid certificate for a data node and for
 * applications, unless it has one. */
void vt_lsim_certify(struct vt_lsim_chain *c, enum vt_lsim_actor actor);

#endif
