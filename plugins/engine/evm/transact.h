/* SPDX-License-Identifier: Apache-2.0
 *
 * transact.h - the function `transact` of <vt/vm.h>, which says the rest.
 */
#ifndef VT_EVM_TRANSACT_H
#define VT_EVM_TRANSACT_H

#include <vt/evm.h>

#define EVM_REVISION 1u

vt_status evm_transact(struct vt_vm *vm, struct vt_evm_host *host,
                       const struct vt_evm_transaction *tx,
                       struct vt_evm_result *result, struct vt_sink *output,
                       struct vt_err *err);

#endif
