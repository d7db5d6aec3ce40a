/* SPDX-License-Identifier: Apache-2.0
 *
 * salt.h - gives equal transactions different ids.
 *
 * Two senders can get the same nonce, for example from a node that is behind.
 * Equal payments would then be one transaction, and both senders would get its
 * receipt. With a random number in each, one of them fails as a replay instead.
 * This is a convention of clients, which every SDK follows, and no ledger rule.
 *
 * Thread: any. No function keeps a pointer.
 */
#ifndef VT_WIRE_SALT_H
#define VT_WIRE_SALT_H

#include "wire/tx.h"

struct vt_gas_terms {
    struct vt_amount price; /* of one unit of gas */
    uint64_t block_gas;
    const struct vt_amount *fee_max; /* that the user has set, or NULL */
    struct vt_amount fee_least;      /* before the salt; needed with fee_max */
};

/* Makes a salt from random bits. It is exact in JSON, being below 2^53. */
uint64_t vt_salt_from_bits(uint64_t bits);

/* Salts a transaction whose fee is set, in the first way that applies:
 *
 * 1. Without an expiry, `valid_until` is the salt, which no height reaches.
 * 2. If the kind is not metered, `gas_limit` is the salt.
 * 3. `gas_limit` rises by the salt's low 16 bits. Where that would exceed a
 *    block, it falls by at most 1/1024 instead. The fee changes by the price of
 *    the difference, which the refund of unused gas cancels. It never exceeds
 *    `fee_max`: the rise is halved until that covers it, if need be to 0. */
void vt_salt_apply(struct vt_tx *tx, uint64_t salt, int is_metered,
                   const struct vt_gas_terms *terms);

#endif
