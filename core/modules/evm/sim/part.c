/* SPDX-License-Identifier: Apache-2.0
 *
 * part.c - Ethereum's transactions in the ledger simulation.
 */
#include "modules/evm/evm.h"

#include "sim/parts.h"

const struct vt_lsim_generator vt_ethereum_generators[] = {{0}};
const struct vt_lsim_generator vt_evm_token_generators[] = {{0}};
const struct vt_lsim_part vt_evm_sim = {0};
