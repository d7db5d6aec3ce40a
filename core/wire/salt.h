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

/* Makes a salt from random bits. It is exact in JSON, being below 2^53. */
uint64_t vt_salt_from_bits(uint64_t bits);

/* Salts a transaction that is valid for `valid_for` blocks, in the first way
 * that applies. None of them changes the fee.
 *
 * 1. Without an expiry, `valid_until` is the salt, which no height reaches.
 * 2. If the kind is not metered, `gas_limit` is the salt.
 * 3. The transaction expires earlier, by at most 1/16 of `valid_for`. */
void vt_salt_apply(struct vt_tx *tx, uint64_t salt, int is_metered,
                   uint64_t valid_for);

/* The third way has few values, so a transaction with an expiry also gives up
 * less than 2^14 gas of an estimate's margin. Returns its gas limit, which is
 * never below `used`. A limit that the user has chosen must stay as it is. */
uint64_t vt_salt_estimate(uint64_t estimate, uint64_t used, uint64_t salt);

#endif
