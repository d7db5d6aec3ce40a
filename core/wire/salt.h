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

/* Puts the salt into a field that has no effect, if there is one: without an
 * expiry `valid_until`, and otherwise `gas_limit` of a kind that is not
 * metered. The fee stays as it is. */
void vt_salt_apply(struct vt_tx *tx, uint64_t salt, int is_metered);

/* A metered transaction with an expiry has no such field. It gives up less than
 * 2^14 gas of an estimate instead, and at most a quarter of the margin. Returns
 * its gas limit. A limit that the user has chosen must stay as it is. */
uint64_t vt_salt_estimate(uint64_t estimate, uint64_t used, uint64_t salt);

/* Begins a random request id with the low 32 bits of its expiry, so that the
 * ids of one block lie together in the state tree. */
void vt_request_id_add_expiry(struct vt_tx *tx);

#endif
