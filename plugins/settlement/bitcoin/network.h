/* SPDX-License-Identifier: Apache-2.0
 *
 * network.h - the ledgers that the adapter knows. Thread: any.
 */
#ifndef VT_SETTLEMENT_BITCOIN_NETWORK_H
#define VT_SETTLEMENT_BITCOIN_NETWORK_H

#include <stdint.h>

/* Operators must build the same bytes, so none of this is an option. */
struct btc_network {
    const char *id; /* CAIP-2 */
    const char *name;
    const char *prefix;         /* of Bech32 addresses */
    uint8_t key_version;        /* of P2PKH addresses */
    uint8_t script_versions[2]; /* of P2SH addresses */
    uint8_t dust_rate;          /* the nodes' default, in units per byte */
    uint8_t has_mweb;
    uint8_t is_regtest;
};

/* Returns the static entry of a CAIP-2 id, or NULL. */
const struct btc_network *btc_network_find(const char *id);

#endif
