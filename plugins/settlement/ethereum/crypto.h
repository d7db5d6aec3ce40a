/* SPDX-License-Identifier: Apache-2.0
 *
 * crypto.h - Ethereum's hash, keys and signatures. Arguments are borrowed.
 * Thread: any.
 */
#ifndef VT_SETTLEMENT_ETHEREUM_CRYPTO_H
#define VT_SETTLEMENT_ETHEREUM_CRYPTO_H

#include <vt/adapter.h>

#include <secp256k1.h>

#define ETH_ADDRESS 20u
#define ETH_SIGNATURE 65u /* r, s, and v, which is 27 or 28 */

struct eth_key {
    secp256k1_context *context;
    const struct vt_ad_signer *signer; /* NULL: the secret signs */
    uint8_t secret[32];
    uint8_t address[ETH_ADDRESS];
};

void eth_keccak(const void *bytes, size_t len, uint8_t out[32]);
/* The last 20 bytes of the hash. */
void eth_hash_to_address(const void *bytes, size_t len,
                         uint8_t out[ETH_ADDRESS]);

/* Derives a key from a seed, and returns 0 if that fails. Close it anyway. */
int eth_key_open(struct eth_key *key, const uint8_t seed[32]);
/* Uses a signer, which must outlive the key. Returns VT_OK, VT_E_INVALID,
 * VT_E_NOMEM or the signer's failure. Close the key anyway. */
vt_status eth_key_link(struct eth_key *key, const struct vt_ad_signer *signer,
                       struct vt_err *err);
void eth_key_close(struct eth_key *key);

/* Returns VT_OK, or VT_E_IO if a signer fails or uses another key. */
vt_status eth_sign(const struct eth_key *key, const uint8_t digest[32],
                   uint8_t out[ETH_SIGNATURE], struct vt_err *err);
/* Returns 1 if the vault would take this for a signature of `signer`. */
int eth_is_signed(const struct eth_key *key, const uint8_t digest[32],
                  struct vt_view signature, const uint8_t signer[ETH_ADDRESS]);

#endif
