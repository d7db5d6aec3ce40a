/* SPDX-License-Identifier: Apache-2.0
 *
 * prices.h - the gas that the plugin charges beside the instructions of
 * opcodes.h. These figures are consensus rules.
 */
#ifndef VT_WASM_PRICES_H
#define VT_WASM_PRICES_H

#include <vt/types.h>

/*
 * A call pays for the reset that follows it, by pages and by globals. Very
 * large code pays more, for what it has beyond two allowances. The pool may
 * have no room for an instance above FREE_SNAPSHOT_KIB, so each call pays for a
 * copy. A function above FREE_FUNCTION_BYTES can run far beyond the gas limit.
 */
#define PRICES(X)                                                              \
    X(LOAD, 100000)                                                            \
    X(LOAD_PER_BYTE, 44)                                                       \
    X(SNAPSHOT_PER_KIB, 1024)                                                  \
    X(CALL, 1000)                                                              \
    X(CALL_PER_PAGE, 8)                                                        \
    X(CALL_PER_GLOBAL, 2)                                                      \
    X(CALL_PER_FUNCTION_BYTE, 4)                                               \
    X(FREE_SNAPSHOT_KIB, 2048)                                                 \
    X(FREE_FUNCTION_BYTES, 65536)                                              \
    X(HOST_CALL, 50)                                                           \
    X(RANDOM_PER_BYTE, 1)                                                      \
    X(PRINT_PER_BYTE, 2)

/* These belong to rule version 3, for images and large runtimes. They are not
 * in the gas table, whose hash the chains of earlier versions have recorded. */
#define LATER_PRICES(X)                                                        \
    X(IMAGE_PER_COMPRESSED_BYTE, 8)                                            \
    X(IMAGE_PER_BYTE, 2)                                                       \
    X(DATA_PER_BYTE, 2)                                                        \
    X(DATA_PER_SEGMENT, 256)

#define PRICE_ENUM(name, gas) PRICE_##name = (gas),
enum { PRICES(PRICE_ENUM) LATER_PRICES(PRICE_ENUM) };
#undef PRICE_ENUM

/* Writes the gas table. Returns the first failure of the sink. */
vt_status prices_write(struct vt_sink *out);

#endif
