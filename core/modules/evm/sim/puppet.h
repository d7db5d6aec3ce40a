/* SPDX-License-Identifier: Apache-2.0
 *
 * puppet.h - an EVM contract that does what its call data says, for the ledger
 * simulation and for tests. It is assembled here, so they need no compiler.
 * The functions borrow their arguments and append to `out`. Thread: any.
 */
#ifndef VT_MODULES_EVM_SIM_PUPPET_H
#define VT_MODULES_EVM_SIM_PUPPET_H

#include "modules/evm/evm.h"

/* Unless noted, it returns or reverts as its callee does, with that data. */
enum vt_puppet_act {
    VT_PUPPET_NOTHING,
    VT_PUPPET_CALL,
    VT_PUPPET_TRY,    /* calls, and returns even after a failure */
    VT_PUPPET_REVERT, /* calls, and reverts even after a success */
    VT_PUPPET_STATIC,
    VT_PUPPET_CREATE,
    VT_PUPPET_DESTROY /* gives all to the target */
};

/* The callee's input, or the initialisation code, follows it. */
struct vt_puppet_order {
    uint8_t act;
    uint8_t target[VT_ETH_ADDRESS_LEN];
    uint8_t value[32];
};

/* The code that creates a puppet. */
struct vt_view vt_puppet_creation(void);
void vt_puppet_put_order(enum vt_puppet_act act, const uint8_t target[20],
                         struct vt_amount wei, struct vt_buf *out);
/* These write Solidity's call data. The last makes a call with one string. */
void vt_puppet_put_selector(const char *signature, struct vt_buf *out);
void vt_puppet_put_address(const uint8_t address[20], struct vt_buf *out);
void vt_puppet_put_number(uint64_t number, struct vt_buf *out);
void vt_puppet_put_text_call(const char *signature, const char *text,
                             struct vt_buf *out);

#endif
