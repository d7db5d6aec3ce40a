/* SPDX-License-Identifier: Apache-2.0
 *
 * precompile_caller.h - calls a precompile and keeps its answer.
 */
#ifndef VT_EVM_TESTS_PRECOMPILE_CALLER_H
#define VT_EVM_TESTS_PRECOMPILE_CALLER_H

#include "../precompiles.h"

struct answer {
    vt_status status;
    uint32_t outcome;
    uint64_t gas_left;
    /* The caller frees it. */
    uint8_t *output;
    size_t len;
};

struct answer call_precompile(struct evm_precompiles *p, unsigned number,
                              struct vt_view input, uint64_t gas);

/* The fuzz target. It aborts on a finding. */
int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

#endif
