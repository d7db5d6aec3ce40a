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

static struct vt_amount price_of(uint64_t gas, const struct vt_gas_terms *terms)
{
    struct vt_amount cost = {0, 0};

    /* The range of the gas price rules out an overflow. */
    (void)!vt_amount_mul_u64(terms->price, gas, &cost);
    return cost;
}

static int exceeds_max(struct vt_amount fee, uint64_t extra,
                       const struct vt_gas_terms *terms)
{
    return terms->fee_max != NULL &&
           vt_amount_cmp(vt_amount_add_or_max(fee, price_of(extra, terms)),
                         *terms->fee_max) > 0;
}

static void vary_gas(struct vt_tx *tx, uint64_t extra,
                     const struct vt_gas_terms *terms)
{
    if (tx->gas_limit > terms->block_gas ||
        extra > terms->block_gas - tx->gas_limit) {
        const uint64_t less = extra % (tx->gas_limit / 1024 + 1);

        tx->gas_limit -= less;
        if (!vt_amount_sub(tx->fee, price_of(less, terms), &tx->fee)) {
            tx->fee = vt_amount_u64(0);
        }
        return;
    }
    while (extra > 0 && exceeds_max(terms->fee_least, extra, terms)) {
        extra /= 2;
    }
    tx->gas_limit += extra;
    tx->fee = exceeds_max(tx->fee, extra, terms)
                  ? *terms->fee_max
                  : vt_amount_add_or_max(tx->fee, price_of(extra, terms));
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
