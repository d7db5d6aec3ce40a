/* SPDX-License-Identifier: Apache-2.0
 *
 * abi.h - converts between Solidity's ABI and the JSON of a contract with an
 * interface. docs/ethereum-calls.md has the mapping; it, the prices and the
 * messages are consensus rules.
 *
 * Arguments are borrowed. A function appends to `out` and returns 1, or returns
 * 0 with `error` and `err`. It stops soon after `gas` has passed `gas_max`, and
 * records a lack of memory in the store. Thread: that of `x`.
 */
#ifndef VT_MODULES_EVM_ABI_H
#define VT_MODULES_EVM_ABI_H

#include "ledger/module.h"
#include "modules/contracts/interface.h"

#define VT_ABI_WORD 32u
#define VT_ABI_SELECTOR_LEN 4u
#define VT_ABI_BYTES_MAX 65536u

struct vt_abi {
    struct vt_exec *x;
    uint64_t gas, gas_max; /* the chain's, not Ethereum's */
    const char *error;     /* a name of docs/contract-abi.md */
    struct vt_err err;
};

/* Writes the Solidity signature of a method with its first `count` parameters.
 * Returns 0, and sets no error, if Solidity cannot call the method. */
int vt_abi_signature(struct vt_abi *abi, const struct vt_declaration *method,
                     uint32_t count, struct vt_buf *out);
/* Turns call data into ["method", argument...]. */
int vt_abi_read_call(struct vt_abi *abi, const struct vt_interface *interface,
                     struct vt_view data, struct vt_buf *out);
/* Encodes canonical JSON as the one result of a function. The type must be of a
 * method that has a signature. */
int vt_abi_write_result(struct vt_abi *abi, const struct vt_type *type,
                        struct vt_view json, struct vt_buf *out);
/* Finds the text of an Error(string). Returns 0 for other bytes. */
int vt_abi_read_error(struct vt_view data, struct vt_view *text);

#endif
