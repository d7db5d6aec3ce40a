/* SPDX-License-Identifier: Apache-2.0
 *
 * module_sim.h - runs the transactions of a module in the simulator.
 */
#ifndef VT_TESTS_SUPPORT_MODULE_SIM_H
#define VT_TESTS_SUPPORT_MODULE_SIM_H

#include "sim/scenario.h"

/* The main function of a program with the arguments CONSENSUS OPTIONS SEEDS. It
 * takes `txs`, `make_tx` and `configure_client` from the workload. Three
 * clients send, and every transaction must become final and succeed. */
int vt_module_sim_main(int argc, char **argv,
                       const struct vt_sim_args *workload);

#endif
