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
/* Both wait. The first gives the actor the role `member` with a certificate of
 * its own, and the second revokes that. They return as vt_lsim_send(). */
uint32_t vt_lsim_enroll(struct vt_lsim_chain *c, enum vt_lsim_actor actor);
uint32_t vt_lsim_revoke(struct vt_lsim_chain *c, enum vt_lsim_actor actor);
enum vt_lsim_actor vt_lsim_registrar(struct vt_lsim_chain *c);
/* Waits, and enrols the actor again if this chain has revoked it. */
void vt_lsim_reinstate(struct vt_lsim_chain *c, enum vt_lsim_actor actor);

#endif
