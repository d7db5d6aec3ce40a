/* SPDX-License-Identifier: Apache-2.0
 *
 * apply.h - signed transactions on the world of world.h, as Ethereum applies
 * them. The functions return NULL, or why the transaction is invalid.
 */
#ifndef VT_EVM_TESTS_APPLY_H
#define VT_EVM_TESTS_APPLY_H

#include <vt/evm.h>

#include "../../../common/ethereum/transaction.h"

struct application {
    const struct vt_vm_table *table;
    struct vt_vm *vm;
    uint32_t flags; /* added to those of each transaction */
    /* The rest is about the last transaction. */
    struct vt_eth_tx signed_tx;
    struct vt_evm_transaction tx;
    struct vt_evm_result result;
    struct vt_rlp_writer output;
    struct vt_err err;
};

/* Checks all that does not depend on accounts. */
const char *apply_check(struct application *a, struct vt_view bytes);
/* Also runs it. The caller then commits or undoes the world's transaction. */
const char *apply(struct application *a, struct vt_view bytes);

#endif
