/* SPDX-License-Identifier: Apache-2.0
 *
 * precompiles.h - Ethereum's precompiled contracts. Thread: any.
 */
#ifndef VT_EVM_PRECOMPILES_H
#define VT_EVM_PRECOMPILES_H

#include <vt/vm.h>

enum evm_fork { EVM_CANCUN, EVM_OSAKA };

/* Threads may share it. Calls keep nothing, and need 256 KiB of stack. */
struct evm_precompiles;

/* Returns VT_OK or VT_E_NOMEM. The caller frees *out after its last call has
 * returned. Freeing NULL does nothing. */
vt_status evm_precompiles_new(enum evm_fork fork, struct evm_precompiles **out);
void evm_precompiles_free(struct evm_precompiles *p);

int evm_is_precompile(enum evm_fork fork, const uint8_t address[20]);

/* Takes the price from *gas. *outcome is VT_OUT_DONE, VT_OUT_NO_GAS or
 * VT_OUT_TRAP; the last two leave no gas and write no output. A negative
 * status is a fault of the node or the sink, and no result of the call. An
 * address without a precompile is VT_E_INVALID. */
vt_status evm_precompile_run(struct evm_precompiles *p,
                             const uint8_t address[20], struct vt_view input,
                             uint64_t *gas, uint32_t *outcome,
                             struct vt_sink *output);

#endif
