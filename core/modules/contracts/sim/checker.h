/* SPDX-License-Identifier: Apache-2.0
 *
 * checker.h - a virtual machine of the ledger simulation whose contracts are C
 * functions. They make several host calls in a row, as a till cannot, and
 * revert if an answer contradicts vt/vm.h or docs/contract-abi.md. The rules of
 * sim/ledger/part.h apply.
 */
#ifndef VT_MODULES_CONTRACTS_SIM_CHECKER_H
#define VT_MODULES_CONTRACTS_SIM_CHECKER_H

#include "modules/contracts/sim/part.h"

/* The name of the plugin and of its code format, and its only code. */
#define VT_CHECKER "checker"
/* What the method `plan` prepays for its timer. */
#define VT_CHECKER_TIMER_GAS 900000u

/* An input is ["METHOD"] or ["METHOD",true], with or without an interface. */
extern const struct vt_plugin vt_checker_plugin;

/* Generators. Grace owns their contracts, as she does the books. */
void vt_checker_use_host(struct vt_lsim_chain *c);
void vt_checker_loop(struct vt_lsim_chain *c);
void vt_checker_upgrade(struct vt_lsim_chain *c);

#endif
