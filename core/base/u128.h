/* SPDX-License-Identifier: Apache-2.0
 *
 * u128.h - the two operations on 128-bit integers that C lacks: the full
 * product of two 64-bit words, and division by one word.
 *
 * Compilers for 32-bit processors have no 128-bit type, so each operation has a
 * portable version. Those are always compiled, so that a test can compare them
 * with the native ones. All functions are pure and cannot fail.
 */
#ifndef VT_BASE_U128_H
#define VT_BASE_U128_H

#include <stdint.h>

struct vt_u128 {
    uint64_t lo, hi;
};

static inline struct vt_u128 vt_u128_mul_add_portable(uint64_t a, uint64_t b,
                                                      uint64_t c)
{
    const uint64_t a0 = (uint32_t)a, a1 = a >> 32;
    const uint64_t b0 = (uint32_t)b, b1 = b >> 32;
    /* A product of two halves plus two more halves always fits in a word. */
    const uint64_t low = a0 * b0 + (uint32_t)c;
    const uint64_t left = a1 * b0 + (low >> 32) + (c >> 32);
    const uint64_t right = a0 * b1 + (uint32_t)left;

    return (struct vt_u128){.lo = right << 32 | (uint32_t)low,
                            .hi = a1 * b1 + (left >> 32) + (right >> 32)};
}

static inline uint64_t vt_u128_div_portable(struct vt_u128 n, uint64_t divisor,
                                            uint64_t *remainder)
{
    if (n.hi == 0) {
        *remainder = n.lo % divisor;
        return n.lo / divisor;
    }
    /* Long division in base 2. The quotient replaces n.lo from the right. */
    for (int i = 0; i < 64; i++) {
        const uint64_t carry = n.hi >> 63;

        n.hi = n.hi << 1 | n.lo >> 63;
        n.lo <<= 1;
        if (carry != 0 || n.hi >= divisor) {
            n.hi -= divisor;
            n.lo |= 1;
        }
    }
    *remainder = n.hi;
    return n.lo;
}

#ifdef __SIZEOF_INT128__
__extension__ typedef unsigned __int128 vt_native_u128;
#endif

/* Returns a * b + c, which cannot overflow. */
static inline struct vt_u128 vt_u128_mul_add(uint64_t a, uint64_t b, uint64_t c)
{
#ifdef __SIZEOF_INT128__
    const vt_native_u128 sum = (vt_native_u128)a * b + c;

    return (struct vt_u128){.lo = (uint64_t)sum, .hi = (uint64_t)(sum >> 64)};
#else
    return vt_u128_mul_add_portable(a, b, c);
#endif
}

/* Returns n / divisor and sets the remainder. n.hi must be below the divisor,
 * so that the quotient fits in a word. */
static inline uint64_t vt_u128_div(struct vt_u128 n, uint64_t divisor,
                                   uint64_t *remainder)
{
#ifdef __SIZEOF_INT128__
    const uint64_t quotient =
        (uint64_t)(((vt_native_u128)n.hi << 64 | n.lo) / divisor);

    *remainder = n.lo - quotient * divisor;
    return quotient;
#else
    return vt_u128_div_portable(n, divisor, remainder);
#endif
}

#endif
