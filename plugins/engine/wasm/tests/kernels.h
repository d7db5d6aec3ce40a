/* SPDX-License-Identifier: Apache-2.0
 *
 * kernels.h - the benchmark's workloads, each with the size that it runs at.
 */
#ifndef VT_WASM_TESTS_KERNELS_H
#define VT_WASM_TESTS_KERNELS_H

#include <stdint.h>

#define KERNELS(X)                                                             \
    X(fib, 30)                                                                 \
    X(sha, 6000)                                                               \
    X(sieve, 1)                                                                \
    X(matmul, 16)                                                              \
    X(keccak, 2000)                                                            \
    X(ledger, 30000)

#define DECLARE_KERNEL(name, size) uint32_t kernel_##name(uint32_t);
KERNELS(DECLARE_KERNEL)

#endif
