/* SPDX-License-Identifier: Apache-2.0
 *
 * signing.h - signs the transaction of a payout (BIP143), and puts it together.
 * An operator's signature has 64 bytes for each coin. Arguments are borrowed.
 * Thread: any, one call at a time for each btc_keys.
 */
#ifndef VT_SETTLEMENT_BITCOIN_SIGNING_H
#define VT_SETTLEMENT_BITCOIN_SIGNING_H

#include "payout.h"

/* Returns VT_OK; VT_E_INVALID if the operator is not one of the vault's, or as
 * btc_payout_fee; VT_E_NOMEM; or the sink's failure. */
vt_status btc_sign(const struct btc_keys *keys, const struct btc_payout *payout,
                   uint64_t rate, struct vt_sink *out, struct vt_err *err);

/* Gives the id, as nodes show it, at a fee from btc_payout_fee. */
void btc_payout_txid(const struct btc_payout *payout, uint64_t fee,
                     uint8_t out[32]);

/* Writes the transaction with the first k valid ones of `signatures`, which has
 * a vt_view for each key. Returns VT_OK; VT_E_STATE if fewer are valid;
 * VT_E_INVALID; VT_E_NOMEM. */
vt_status btc_assemble(const struct btc_payout *payout, uint64_t rate,
                       struct vt_tab signatures, struct btc_buffer *out,
                       struct vt_err *err);

#endif
