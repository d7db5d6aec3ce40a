/* SPDX-License-Identifier: Apache-2.0
 *
 * model.h - keeps the faults of a run within a fault model.
 */
#ifndef VT_SIM_MODEL_H
#define VT_SIM_MODEL_H

#include "sim/sim.h"

/* Removes or shortens the faults of a plan drawn by a profile until only the
 * VT_FAULT_ kinds in `faults` remain. `run` gives the nodes and the validator
 * sets; it is borrowed. Cannot fail. Thread: any. */
void vt_sim_plan_restrict(struct vt_sim_plan *plan, uint32_t faults,
                          const struct vt_sim_args *run);

#endif
