/* SPDX-License-Identifier: Apache-2.0
 *
 * salt.c - see salt.h.
 */
#include "wire/salt.h"

#define SALT_MIN (UINT64_C(1) << 52)
#define EXTRA_GAS_RANGE (UINT64_C(1) << 16)

uint64_t vt_salt_from_bits(uint64_t bits)
{
    return SALT_MIN + bits % SALT_MIN;
}

static void vary_gas(struct vt_tx *tx, uint64_t extra,
                     const struct vt_gas_terms *terms)
{
    const int fits = tx->gas_limit <= terms->block_gas &&
                     extra <= terms->block_gas - tx->gas_limit;
    const uint64_t change = fits ? extra : extra % (tx->gas_limit / 1024 + 1);
    struct vt_amount cost = {0, 0};

    /* The range of the gas price rules out an overflow. */
    (void)!vt_amount_mul_u64(terms->price, change, &cost);
    if (fits) {
        tx->gas_limit += change;
        tx->fee = vt_amount_add_or_max(tx->fee, cost);
        return;
    }
    tx->gas_limit -= change;
    if (!vt_amount_sub(tx->fee, cost, &tx->fee)) {
        tx->fee = vt_amount_u64(0);
    }
}

void vt_salt_apply(struct vt_tx *tx, uint64_t salt, int is_metered,
                   const struct vt_gas_terms *terms)
{
    if (tx->valid_until == 0) {
        tx->valid_until = salt;
    } else if (!is_metered) {
        tx->gas_limit = salt;
    } else {
        vary_gas(tx, salt % EXTRA_GAS_RANGE, terms);
    }
}
