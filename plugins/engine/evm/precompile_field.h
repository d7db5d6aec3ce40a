/* SPDX-License-Identifier: Apache-2.0
 *
 * precompile_field.h - 64-bit versions of mcl's innermost loops.
 *
 * Built for WebAssembly, mcl computes with 32-bit words. These functions give
 * the same bytes in half the time. Their arguments are offsets of numbers in
 * mcl's memory, which may overlap; the modulus p has 254 bits.
 */
#ifndef VT_EVM_PRECOMPILE_FIELD_H
#define VT_EVM_PRECOMPILE_FIELD_H

#include "precompile_wasm.h"

#ifdef __x86_64__
#include <x86intrin.h>
#endif

#ifdef __SIZEOF_INT128__

/* The functions that they replace, in the version of fetch-precompiles. */
#define f12 field_add_4
#define f20 field_add_8
#define f36 field_subtract_4
#define f44 field_subtract_8
#define f104 field_product
#define f253 field_subtract_mod
#define f254 field_add_mod
#define f255 field_reduce
#define f257 field_multiply_mod
#define f261 field_subtract_wide_mod
#define f262 field_add_wide_mod

#define FIELD_STEP static inline __attribute__((always_inline))
#define UNROLLED _Pragma("GCC unroll 8")

FIELD_STEP void limbs_load(u64 *out, struct mcl *m, u32 from, size_t n)
{
    UNROLLED
    for (size_t i = 0; i < n; i++) {
        out[i] = load64(AT(from, 8 * i));
    }
}

FIELD_STEP void limbs_store(struct mcl *m, u32 to, const u64 *limbs, size_t n)
{
    UNROLLED
    for (size_t i = 0; i < n; i++) {
        store64(AT(to, 8 * i), limbs[i]);
    }
}

/* x += y. Returns the carry. */
FIELD_STEP u32 limbs_add(u64 *x, const u64 *y, size_t n)
{
    uint8_t carry = 0;

    UNROLLED
    for (size_t i = 0; i < n; i++) {
#ifdef __x86_64__
        unsigned long long sum;

        carry = _addcarry_u64(carry, x[i], y[i], &sum);
#else
        const __uint128_t sum = (__uint128_t)x[i] + y[i] + carry;

        carry = (uint8_t)(sum >> 64);
#endif
        x[i] = (u64)sum;
    }
    return carry;
}

/* x -= y. Returns the borrow. */
FIELD_STEP u32 limbs_subtract(u64 *x, const u64 *y, size_t n)
{
    uint8_t borrow = 0;

    UNROLLED
    for (size_t i = 0; i < n; i++) {
#ifdef __x86_64__
        unsigned long long rest;

        borrow = _subborrow_u64(borrow, x[i], y[i], &rest);
#else
        const __uint128_t rest = (__uint128_t)x[i] - y[i] - borrow;

        borrow = (rest >> 64) != 0;
#endif
        x[i] = (u64)rest;
    }
    return borrow;
}

/* Adds p if x has become negative. A branch would be mispredicted. */
FIELD_STEP void limbs_restore(u64 x[4], const u64 p[4], u32 borrow)
{
    u64 masked[4];

    UNROLLED
    for (size_t i = 0; i < 4; i++) {
        masked[i] = p[i] & -(u64)borrow;
    }
    (void)limbs_add(x, masked, 4);
}

/* x += y * factor. Returns the fifth limb. */
FIELD_STEP u64 limbs_add_multiple(u64 x[4], const u64 y[4], u64 factor)
{
    u64 low[4];
    u64 high[4];

    UNROLLED
    for (size_t i = 0; i < 4; i++) {
        const __uint128_t product = (__uint128_t)y[i] * factor;

        low[i] = (u64)product;
        high[i] = (u64)(product >> 64);
    }
    high[3] += limbs_add(x, low, 4);
    return high[3] + limbs_add(x + 1, high, 3);
}

FIELD_STEP void limbs_product(u64 out[8], struct mcl *m, u32 x, u32 y)
{
    u64 a[4];

    limbs_load(a, m, x, 4);
    memset(out, 0, 4 * sizeof *out);
    UNROLLED
    for (size_t i = 0; i < 4; i++) {
        out[4 + i] = limbs_add_multiple(out + i, a, load64(AT(y, 8 * i)));
    }
}

/* Montgomery's reduction of `wide`, which is below p * 2^256. */
FIELD_STEP void limbs_reduce(struct mcl *m, u32 z, u64 wide[8], u32 p)
{
    /* mcl keeps -1/p modulo 2^32 before p. Newton's method doubles its bits. */
    const u64 half = load32(AT(p - 4, 0));
    const u64 inverse = half * (2 + half * load64(AT(p, 0)));
    u64 modulus[4];
    u64 carries[4];

    limbs_load(modulus, m, p, 4);
    UNROLLED
    for (size_t i = 0; i < 4; i++) {
        carries[i] = limbs_add_multiple(wide + i, modulus, wide[i] * inverse);
    }
    (void)limbs_add(wide + 4, carries, 4);
    limbs_restore(wide + 4, modulus, limbs_subtract(wide + 4, modulus, 4));
    limbs_store(m, z, wide + 4, 4);
}

/* z = x + sign * y in n limbs, with the highest four modulo *p unless p is
 * NULL. Returns the carry or borrow. */
FIELD_STEP u32 limbs_sum(struct mcl *m, u32 z, u32 x, int sign, u32 y, size_t n,
                         const u32 *p)
{
    u64 a[8];
    u64 b[8];
    u32 carry;

    limbs_load(a, m, x, n);
    limbs_load(b, m, y, n);
    carry = sign > 0 ? limbs_add(a, b, n) : limbs_subtract(a, b, n);
    if (p != NULL) {
        limbs_load(b, m, *p, 4);
        limbs_restore(a + n - 4, b,
                      sign > 0 ? limbs_subtract(a + n - 4, b, 4) : carry);
    }
    limbs_store(m, z, a, n);
    return carry;
}

FUNCTION u32 field_add_4(struct mcl *m, u32 z, u32 x, u32 y)
{
    return limbs_sum(m, z, x, 1, y, 4, NULL);
}

FUNCTION u32 field_add_8(struct mcl *m, u32 z, u32 x, u32 y)
{
    return limbs_sum(m, z, x, 1, y, 8, NULL);
}

FUNCTION u32 field_subtract_4(struct mcl *m, u32 z, u32 x, u32 y)
{
    return limbs_sum(m, z, x, -1, y, 4, NULL);
}

FUNCTION u32 field_subtract_8(struct mcl *m, u32 z, u32 x, u32 y)
{
    return limbs_sum(m, z, x, -1, y, 8, NULL);
}

FUNCTION void field_add_mod(struct mcl *m, u32 z, u32 x, u32 y, u32 p)
{
    (void)limbs_sum(m, z, x, 1, y, 4, &p);
}

FUNCTION void field_add_wide_mod(struct mcl *m, u32 z, u32 x, u32 y, u32 p)
{
    (void)limbs_sum(m, z, x, 1, y, 8, &p);
}

FUNCTION void field_subtract_mod(struct mcl *m, u32 z, u32 x, u32 y, u32 p)
{
    (void)limbs_sum(m, z, x, -1, y, 4, &p);
}

FUNCTION void field_subtract_wide_mod(struct mcl *m, u32 z, u32 x, u32 y, u32 p)
{
    (void)limbs_sum(m, z, x, -1, y, 8, &p);
}

FUNCTION void field_product(struct mcl *m, u32 z, u32 x, u32 y)
{
    u64 wide[8];

    limbs_product(wide, m, x, y);
    limbs_store(m, z, wide, 8);
}

FUNCTION void field_reduce(struct mcl *m, u32 z, u32 x, u32 p)
{
    u64 wide[8];

    limbs_load(wide, m, x, 8);
    limbs_reduce(m, z, wide, p);
}

FUNCTION void field_multiply_mod(struct mcl *m, u32 z, u32 x, u32 y, u32 p)
{
    u64 wide[8];

    limbs_product(wide, m, x, y);
    limbs_reduce(m, z, wide, p);
}

#endif
#endif
