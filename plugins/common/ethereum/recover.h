/* SPDX-License-Identifier: Apache-2.0
 *
 * recover.h - the key behind an Ethereum signature. Its user links
 * libsecp256k1. Nothing allocates. Thread: any.
 */
#ifndef VT_ETHEREUM_RECOVER_H
#define VT_ETHEREUM_RECOVER_H

#include "transaction.h"

#include <secp256k1_recovery.h>

/* Returns 0 if the signature is invalid. A high s is invalid (EIP-2) unless
 * `allows_high_s` is set, as it is for the precompile. */
static inline int vt_eth_recover(const uint8_t hash[32],
                                 const uint8_t signature[VT_ETH_SIGNATURE_LEN],
                                 int allows_high_s, uint8_t key[VT_ETH_KEY_LEN])
{
    const secp256k1_context *context = secp256k1_context_static;
    const int parity = signature[VT_ETH_SIGNATURE_LEN - 1];
    secp256k1_ecdsa_recoverable_signature parsed;
    secp256k1_ecdsa_signature plain;
    secp256k1_pubkey point;
    uint8_t prefixed[1 + VT_ETH_KEY_LEN];
    size_t len = sizeof prefixed;

    if (parity > 1 ||
        !secp256k1_ecdsa_recoverable_signature_parse_compact(
            context, &parsed, signature, parity) ||
        !secp256k1_ecdsa_recoverable_signature_convert(context, &plain,
                                                       &parsed) ||
        (!allows_high_s &&
         secp256k1_ecdsa_signature_normalize(context, NULL, &plain)) ||
        !secp256k1_ecdsa_recover(context, &point, &parsed, hash) ||
        !secp256k1_ec_pubkey_serialize(context, prefixed, &len, &point,
                                       SECP256K1_EC_UNCOMPRESSED)) {
        return 0;
    }
    for (size_t i = 0; i < VT_ETH_KEY_LEN; i++) {
        key[i] = prefixed[1 + i];
    }
    return 1;
}

#endif
