/* SPDX-License-Identifier: Apache-2.0
 *
 * ethereum.h - the envelope of version 4, which carries a signed Ethereum
 * transaction as its payload. README.md has the bytes.
 *
 * Its id is the payload's Keccak-256. The chain id, the key and the fee are not
 * signed, but the payload and the chain's rules allow only one value of each.
 * Arguments are borrowed. Thread: any.
 */
#ifndef VT_WIRE_ETHEREUM_H
#define VT_WIRE_ETHEREUM_H

#include "../../plugins/common/ethereum/address.h"
#include "../../plugins/common/ethereum/keccak.h"
#include "../../plugins/common/ethereum/transaction.h"
#include "wire/tx.h"

#define VT_RULES_ETHEREUM 3u
#define VT_TX_KIND_ETHEREUM 200u
/* One unit of Ethereum's gas counts as this many of the chain's. */
#define VT_ETHEREUM_GAS_FACTOR 32u

/* The chain id that Ethereum's tools sign. It is above those of their public
 * networks, and exact in JSON. */
uint64_t vt_ethereum_chain_id(const struct vt_hash *chain_id);
/* Appends the envelope of `tx`, of which it needs the chain id, the key, the
 * fee and the payload. Returns the status of `out`. */
vt_status vt_ethereum_encode(const struct vt_tx *tx, struct vt_buf *out);
/* For vt_tx_parse(): reads what follows the version. */
vt_status vt_ethereum_parse(struct vt_rd *rd, struct vt_tx *out,
                            struct vt_err *err);

#endif
