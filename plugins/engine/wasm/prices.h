/* SPDX-License-Identifier: Apache-2.0
 *
 * prices.h - the gas that the plugin charges beside the instructions of
 * opcodes.h. These figures are consensus rules.
 */
#ifndef VT_WASM_PRICES_H
#define VT_WASM_PRICES_H

#include <vt/types.h>

/* clang-format off */
#define PRICES(X)                                                              \
    X(LOAD, 100000)                                                            \
    X(LOAD_PER_BYTE, 16)      /* of a module */                                \
    X(SNAPSHOT_PER_KIB, 1024) /* of its weight, to take or to copy it */       \
    X(CALL, 1000)                                                              \
    X(CALL_PER_PAGE, 8)       /* a reset scans the memory's marks, */          \
    X(CALL_PER_GLOBAL, 2)     /* and restores all globals */                   \
    /* The pool may have no room for an instance that weighs more than this,  \
     * so every call pays for copying the rest. */                             \
    X(FREE_KIB, 2048)                                                          \
    X(HOST_CALL, 50)          /* a function of WASI, or a copy */              \
    X(PRINT_PER_BYTE, 2)
/* clang-format on */

#define PRICE_ENUM(name, gas) PRICE_##name = (gas),
enum { PRICES(PRICE_ENUM) };
#undef PRICE_ENUM

/* Writes all prices and limits. Returns the first failure of the sink. */
vt_status prices_write(struct vt_sink *out);

#endif
