/* SPDX-License-Identifier: Apache-2.0
 *
 * prices.h - Ethereum's limits, and the prices that are not in opcodes.h.
 */
#ifndef VT_EVM_PRICES_H
#define VT_EVM_PRICES_H

#define EVM_PRICES(X)                                                          \
    X(GAS_TRANSACTION, 21000)                                                  \
    X(GAS_CREATION, 32000)                                                     \
    /* A zero byte of input is one token, and another is four (EIP-7623). */   \
    X(GAS_TOKEN, 4)                                                            \
    X(GAS_TOKEN_FLOOR, 10)                                                     \
    X(GAS_LISTED_ACCOUNT, 2400)                                                \
    X(GAS_LISTED_SLOT, 1900)                                                   \
    X(GAS_AUTHORIZATION, 25000)                                                \
    X(GAS_WARM, 100)                                                           \
    X(GAS_COLD_ACCOUNT, 2600)                                                  \
    X(GAS_COLD_SLOT, 2100)                                                     \
    X(GAS_SLOT_SET, 20000)                                                     \
    X(GAS_SLOT_RESET, 2900)                                                    \
    X(GAS_VALUE, 9000)                                                         \
    X(GAS_STIPEND, 2300)                                                       \
    X(GAS_NEW_ACCOUNT, 25000)                                                  \
    X(GAS_MEMORY_WORD, 3)                                                      \
    X(GAS_MEMORY_SQUARE_DIVISOR, 512)                                          \
    X(GAS_COPY_WORD, 3)                                                        \
    X(GAS_KECCAK_WORD, 6)                                                      \
    X(GAS_INITCODE_WORD, 2)                                                    \
    X(GAS_CODE_BYTE, 200)                                                      \
    X(GAS_EXPONENT_BYTE, 50)                                                   \
    X(GAS_LOG_BYTE, 8)                                                         \
    X(REFUND_SLOT_CLEARED, 4800)                                               \
    X(REFUND_AUTHORIZATION, 12500)                                             \
    X(REFUND_DIVISOR, 5)                                                       \
    X(LIMIT_GAS, 16777216) /* of a transaction in Osaka (EIP-7825) */          \
    X(LIMIT_CODE, 24576)                                                       \
    X(LIMIT_INITCODE, 49152)                                                   \
    X(LIMIT_DEPTH, 1024)                                                       \
    X(LIMIT_STACK, 1024)                                                       \
    X(LIMIT_BLOCK_HASHES, 256)

#define EVM_PRICE_CONSTANT(name, value) name = (value),
enum { EVM_PRICES(EVM_PRICE_CONSTANT) };

#endif
