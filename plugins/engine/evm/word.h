/* SPDX-License-Identifier: Apache-2.0
 *
 * word.h - the EVM's 256-bit numbers. Arithmetic wraps around, signed numbers
 * are in two's complement, and a division by zero gives zero. Each builtin of a
 * compiler has a plain twin, which EVM_PORTABLE selects. Thread: any.
 */
#ifndef VT_EVM_WORD_H
#define VT_EVM_WORD_H

#include <stddef.h>
#include <stdint.h>
#include <string.h>

#if defined(__GNUC__) && !defined(EVM_PORTABLE)
#define EVM_HAS_BUILTINS 1
#define EVM_INLINE static inline __attribute__((always_inline))
#define EVM_RARELY(condition) __builtin_expect(!!(condition), 0)
#define EVM_UNROLLED _Pragma("GCC unroll 8")
#else
#define EVM_HAS_BUILTINS 0
#define EVM_INLINE static inline
#define EVM_RARELY(condition) (condition)
#define EVM_UNROLLED
#endif

#define WORD_LIMBS 4u
#define WORD_BYTES 32u
#define WORD_BITS 256u

struct word {
    uint64_t limb[WORD_LIMBS]; /* the least significant first */
};

/* ---- limbs --------------------------------------------------------------- */

EVM_INLINE uint64_t limb_load(const uint8_t big_endian[8])
{
    uint64_t limb = 0;

#if EVM_HAS_BUILTINS && __BYTE_ORDER__ == __ORDER_LITTLE_ENDIAN__
    memcpy(&limb, big_endian, 8);
    limb = __builtin_bswap64(limb);
#else
    for (size_t i = 0; i < 8; i++) {
        limb = limb << 8 | big_endian[i];
    }
#endif
    return limb;
}

EVM_INLINE void limb_store(uint64_t limb, uint8_t big_endian[8])
{
#if EVM_HAS_BUILTINS && __BYTE_ORDER__ == __ORDER_LITTLE_ENDIAN__
    limb = __builtin_bswap64(limb);
    memcpy(big_endian, &limb, 8);
#else
    for (size_t i = 0; i < 8; i++) {
        big_endian[i] = (uint8_t)(limb >> (56 - 8 * i));
    }
#endif
}

/* The limb must not be zero. */
EVM_INLINE uint32_t limb_leading_zeros(uint64_t limb)
{
#if EVM_HAS_BUILTINS
    return (uint32_t)__builtin_clzll(limb);
#else
    uint32_t count = 0;

    for (; limb >> 63 == 0; limb <<= 1) {
        count++;
    }
    return count;
#endif
}

/* These two take and return a carry or borrow of 0 or 1. */
EVM_INLINE uint64_t limb_add(uint64_t a, uint64_t b, uint64_t *carry)
{
    const uint64_t partial = a + b;
    const uint64_t sum = partial + *carry;

    *carry = (uint64_t)(partial < a) + (uint64_t)(sum < partial);
    return sum;
}

EVM_INLINE uint64_t limb_sub(uint64_t a, uint64_t b, uint64_t *borrow)
{
    const uint64_t partial = a - b;
    const uint64_t difference = partial - *borrow;

    *borrow = (uint64_t)(a < b) + (uint64_t)(partial < *borrow);
    return difference;
}

/* Returns the low half of a * b + c + *high, and its high half in *high. */
EVM_INLINE uint64_t limb_mul_add(uint64_t a, uint64_t b, uint64_t c,
                                 uint64_t *high)
{
#if EVM_HAS_BUILTINS && defined(__SIZEOF_INT128__)
    const __uint128_t product = (__uint128_t)a * b;
    uint64_t low = (uint64_t)product;
    uint64_t top = (uint64_t)(product >> 64);
#else
    const uint64_t first = (a & UINT32_MAX) * (b & UINT32_MAX);
    const uint64_t second = (a >> 32) * (b & UINT32_MAX) + (first >> 32);
    const uint64_t third = (a & UINT32_MAX) * (b >> 32) + (second & UINT32_MAX);
    uint64_t low = a * b;
    uint64_t top = (a >> 32) * (b >> 32) + (second >> 32) + (third >> 32);
#endif

    low += c;
    top += low < c;
    low += *high;
    *high = top + (low < *high);
    return low;
}

/* These shift a pair of limbs by 0 to 63 bits, and return one of them. */
EVM_INLINE uint64_t limb_shift_left(uint64_t high, uint64_t low, uint32_t bits)
{
    return high << bits | low >> 1 >> (63 - bits);
}

EVM_INLINE uint64_t limb_shift_right(uint64_t high, uint64_t low, uint32_t bits)
{
    return low >> bits | high << 1 << (63 - bits);
}

/* ---- conversions --------------------------------------------------------- */

EVM_INLINE struct word word_of(uint64_t number)
{
    return (struct word){{number, 0, 0, 0}};
}

EVM_INLINE struct word word_load(const uint8_t bytes[WORD_BYTES])
{
    return (struct word){{limb_load(bytes + 24), limb_load(bytes + 16),
                          limb_load(bytes + 8), limb_load(bytes)}};
}

EVM_INLINE void word_store(const struct word *a, uint8_t bytes[WORD_BYTES])
{
    EVM_UNROLLED
    for (size_t i = 0; i < WORD_LIMBS; i++) {
        limb_store(a->limb[i], bytes + 24 - 8 * i);
    }
}

EVM_INLINE struct word word_of_address(const uint8_t address[20])
{
    return (struct word){{limb_load(address + 12), limb_load(address + 4),
                          limb_load(address) >> 32, 0}};
}

EVM_INLINE int word_is_small(const struct word *a)
{
    return (a->limb[1] | a->limb[2] | a->limb[3]) == 0;
}

/* The number, or UINT64_MAX if it is larger. */
EVM_INLINE uint64_t word_saturated(const struct word *a)
{
    return word_is_small(a) ? a->limb[0] : UINT64_MAX;
}

/* ---- comparisons --------------------------------------------------------- */

EVM_INLINE int word_is_zero(const struct word *a)
{
    return (a->limb[0] | a->limb[1] | a->limb[2] | a->limb[3]) == 0;
}

EVM_INLINE int word_is_negative(const struct word *a)
{
    return (int)(a->limb[3] >> 63);
}

EVM_INLINE int word_equals(const struct word *a, const struct word *b)
{
    return ((a->limb[0] ^ b->limb[0]) | (a->limb[1] ^ b->limb[1]) |
            (a->limb[2] ^ b->limb[2]) | (a->limb[3] ^ b->limb[3])) == 0;
}

EVM_INLINE int word_is_less(const struct word *a, const struct word *b)
{
    EVM_UNROLLED
    for (size_t i = WORD_LIMBS - 1; i > 0; i--) {
        if (a->limb[i] != b->limb[i]) {
            return a->limb[i] < b->limb[i];
        }
    }
    return a->limb[0] < b->limb[0];
}

EVM_INLINE int word_is_less_signed(const struct word *a, const struct word *b)
{
    return word_is_negative(a) != word_is_negative(b) ? word_is_negative(a)
                                                      : word_is_less(a, b);
}

/* ---- bits ---------------------------------------------------------------- */

#define WORD_BITWISE(a, operator, b)                                           \
    ((struct word){{(a)->limb[0] operator(b)->limb[0],                         \
                    (a)->limb[1] operator(b)->limb[1],                         \
                    (a)->limb[2] operator(b)->limb[2],                         \
                    (a)->limb[3] operator(b)->limb[3]}})

EVM_INLINE struct word word_and(const struct word *a, const struct word *b)
{
    return WORD_BITWISE(a, &, b);
}

EVM_INLINE struct word word_or(const struct word *a, const struct word *b)
{
    return WORD_BITWISE(a, |, b);
}

EVM_INLINE struct word word_xor(const struct word *a, const struct word *b)
{
    return WORD_BITWISE(a, ^, b);
}

EVM_INLINE struct word word_not(const struct word *a)
{
    return (struct word){{~a->limb[0], ~a->limb[1], ~a->limb[2], ~a->limb[3]}};
}

EVM_INLINE uint32_t word_leading_zeros(const struct word *a)
{
    for (uint32_t i = 0; i < WORD_LIMBS; i++) {
        if (a->limb[3 - i] != 0) {
            return 64 * i + limb_leading_zeros(a->limb[3 - i]);
        }
    }
    return WORD_BITS;
}

/* Byte 0 is the most significant. */
EVM_INLINE struct word word_byte(const struct word *index, const struct word *a)
{
    const uint64_t i = word_saturated(index);

    return word_of(
        i < WORD_BYTES ? a->limb[3 - i / 8] >> (56 - i % 8 * 8) & 0xff : 0);
}

EVM_INLINE struct word word_shl(const struct word *shift, const struct word *a)
{
    const uint64_t bits = word_saturated(shift);
    const uint32_t rest = (uint32_t)(bits % 64);
    const uint64_t r0 = a->limb[0] << rest;
    const uint64_t r1 = limb_shift_left(a->limb[1], a->limb[0], rest);
    const uint64_t r2 = limb_shift_left(a->limb[2], a->limb[1], rest);
    const uint64_t r3 = limb_shift_left(a->limb[3], a->limb[2], rest);

    if (bits < 128) {
        return bits < 64 ? (struct word){{r0, r1, r2, r3}}
                         : (struct word){{0, r0, r1, r2}};
    }
    return bits < 192 ? (struct word){{0, 0, r0, r1}}
                      : (struct word){{0, 0, 0, bits < WORD_BITS ? r0 : 0}};
}

/* The bits that come in from the left are those of `fill`. */
EVM_INLINE struct word word_shift_right(const struct word *a, uint64_t bits,
                                        uint64_t fill)
{
    const uint32_t rest = (uint32_t)(bits % 64);
    const uint64_t r0 = limb_shift_right(a->limb[1], a->limb[0], rest);
    const uint64_t r1 = limb_shift_right(a->limb[2], a->limb[1], rest);
    const uint64_t r2 = limb_shift_right(a->limb[3], a->limb[2], rest);
    const uint64_t r3 = limb_shift_right(fill, a->limb[3], rest);

    if (bits < 128) {
        return bits < 64 ? (struct word){{r0, r1, r2, r3}}
                         : (struct word){{r1, r2, r3, fill}};
    }
    return bits < 192 ? (struct word){{r2, r3, fill, fill}}
                      : (struct word){
                            {bits < WORD_BITS ? r3 : fill, fill, fill, fill}};
}

EVM_INLINE struct word word_shr(const struct word *shift, const struct word *a)
{
    return word_shift_right(a, word_saturated(shift), 0);
}

EVM_INLINE struct word word_sar(const struct word *shift, const struct word *a)
{
    return word_shift_right(a, word_saturated(shift), 0 - (a->limb[3] >> 63));
}

/* ---- arithmetic ---------------------------------------------------------- */

EVM_INLINE struct word word_add(const struct word *a, const struct word *b)
{
    struct word sum = {{0}};
    uint64_t carry = 0;

    EVM_UNROLLED
    for (size_t i = 0; i < WORD_LIMBS; i++) {
        sum.limb[i] = limb_add(a->limb[i], b->limb[i], &carry);
    }
    return sum;
}

EVM_INLINE struct word word_sub(const struct word *a, const struct word *b)
{
    struct word difference = {{0}};
    uint64_t borrow = 0;

    EVM_UNROLLED
    for (size_t i = 0; i < WORD_LIMBS; i++) {
        difference.limb[i] = limb_sub(a->limb[i], b->limb[i], &borrow);
    }
    return difference;
}

EVM_INLINE struct word word_mul(const struct word *a, const struct word *b)
{
    struct word product = {{0}};

    EVM_UNROLLED
    for (size_t i = 0; i < WORD_LIMBS; i++) {
        uint64_t carry = 0;

        EVM_UNROLLED
        for (size_t j = i; j < WORD_LIMBS; j++) {
            product.limb[j] = limb_mul_add(a->limb[i], b->limb[j - i],
                                           product.limb[j], &carry);
        }
    }
    return product;
}

struct word evm_word_div(const struct word *a, const struct word *b);
struct word evm_word_mod(const struct word *a, const struct word *b);
struct word evm_word_sdiv(const struct word *a, const struct word *b);
/* The result has the sign of `a`. */
struct word evm_word_smod(const struct word *a, const struct word *b);
/* The sum and the product do not wrap around before they are reduced. */
struct word evm_word_addmod(const struct word *a, const struct word *b,
                            const struct word *modulus);
struct word evm_word_mulmod(const struct word *a, const struct word *b,
                            const struct word *modulus);
struct word evm_word_exp(const struct word *base, const struct word *exponent);
/* Byte `index`, counted from the least significant, has the sign. */
struct word evm_word_signextend(const struct word *index, const struct word *a);

#endif
