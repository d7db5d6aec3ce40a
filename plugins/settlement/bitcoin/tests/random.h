/* SPDX-License-Identifier: Apache-2.0
 *
 * random.h - the seeded numbers of the property tests.
 */
#ifndef VT_SETTLEMENT_BITCOIN_TESTS_RANDOM_H
#define VT_SETTLEMENT_BITCOIN_TESTS_RANDOM_H

#include <stdint.h>

/* Returns a number below `limit`, which is at most 2^32. */
static inline uint64_t below(uint64_t *seed, uint64_t limit)
{
    *seed = *seed * UINT64_C(6364136223846793005) + 1;
    return (*seed >> 32) % limit;
}

#endif
