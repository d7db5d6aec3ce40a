/* SPDX-License-Identifier: Apache-2.0
 *
 * word.h - a single lane in a 64-bit word, for any processor whose compiler has
 * 128-bit integers. tests/lanes_model.h specifies these functions.
 */
#ifndef VT_SCHNORR_WORD_H
#define VT_SCHNORR_WORD_H

#include <stdint.h>

#define WIDTH 1u

typedef uint64_t lanes;
typedef uint64_t lanes_mask;
typedef uint64_t lanes_factor;

#define lanes_begin() 0u
#define lanes_end(before) ((void)(before))
#define lanes_all(x) ((uint64_t)(x))
#define lanes_load(at) ((at)[0])
#define lanes_store(at, x) ((at)[0] = (x))
#define lanes_add(a, b) ((a) + (b))
#define lanes_sub(a, b) ((a) - (b))
#define lanes_and(a, b) ((a) & (b))
#define lanes_shl(x, by) ((x) << (by))
#define lanes_shr(x, by) ((x) >> (by))
#define lanes_mask_of(flag) (flag)
#define lanes_choose(mask, yes, no) ((mask) ? (yes) : (no))
#define lanes_start(lows, highs) ((void)(lows), (void)(highs), UINT64_C(0))
#define lanes_check(x, limit) ((void)0)

/* With both factors shifted by 6, the product's upper word is its upper half.
 */
#define lanes_factor_of(x) ((x) << 6)

static inline void lanes_madd(lanes *low, lanes *high, lanes_factor a,
                              lanes_factor b)
{
    __extension__ const unsigned __int128 product = (unsigned __int128)a * b;

    *low += (uint64_t)product >> 12;
    *high += (uint64_t)(product >> 64);
}

#endif
