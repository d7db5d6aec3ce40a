/* SPDX-License-Identifier: Apache-2.0
 *
 * trace.h - a record of what contracts do, for debugging, gas estimates and the
 * monitor. Give it to vt_exec_trace or to a query. The caller owns it and frees
 * `steps`. Thread: that of the execution.
 *
 * `steps` receives one JSON object on each line. All have `step`, `depth` and
 * `gas`, the gas that was left before the step.
 *
 *   call     contract, caller, input, asset, amount; `code`, the code's id; and
 *            for a known method, `method` and the `flags` of its declaration
 *   load     code, gas_used: the next call paid for loading a file
 *   end      outcome, output, gas_used
 *   others   the name of an operation of docs/contract-abi.md, but input, call,
 * return and fail, with `request`, and `answer` or `error`; `put` also has
 *            `old`. A request that was not JSON is null.
 *
 * Without an interface, `input` and `output` are strings in hexadecimal (a
 * refused input is a string too), and a contract's own steps are not recorded.
 */
#ifndef VT_MODULES_CONTRACTS_TRACE_H
#define VT_MODULES_CONTRACTS_TRACE_H

#include "base/buf.h"

struct vt_trace {
    /* At its maximum, `failed` is set and later steps are dropped whole. A
     * maximum of 0 records none. */
    struct vt_buf steps;
    int interpret; /* asks the VMs not to use native code */
    /* What the calls would have used in addition if no code had been warm. */
    uint64_t loading_gas;
};

/* A gas limit that suffices although the state changes a little and the code
 * has to be loaded again. The caller caps it at the chain's block_gas. */
static inline uint64_t vt_trace_estimate(const struct vt_trace *trace,
                                         uint64_t gas_used)
{
    return gas_used + gas_used / 4 + trace->loading_gas + 100000;
}

#endif
