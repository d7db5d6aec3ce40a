/* SPDX-License-Identifier: Apache-2.0
 *
 * part.h - changes of owner for the parts whose objects have one. The rules of
 * sim/ledger/part.h apply.
 */
#ifndef VT_MODULES_OWNERSHIP_SIM_PART_H
#define VT_MODULES_OWNERSHIP_SIM_PART_H

#include "modules/ownership/ownership.h"
#include "sim/parts.h"

/* Sends one step about the part's object, and returns as vt_lsim_send(). */
typedef uint32_t vt_lsim_ownership_fn(struct vt_lsim_chain *c,
                                      enum vt_lsim_actor sender, uint8_t act,
                                      struct vt_address to);

/* The parameter of a generator that calls the function below. */
#define VT_LSIM_HAND_OVER "then:accept|accept|withdraw"

/* Waits while the owner offers the object to Grace, and checks who can do what.
 * She gives it back, so that the part's model keeps its owner. */
void vt_lsim_hand_over(struct vt_lsim_chain *c, enum vt_lsim_actor owner,
                       vt_lsim_ownership_fn *send);

#endif
