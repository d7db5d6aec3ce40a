/* SPDX-License-Identifier: Apache-2.0
 *
 * vault.h - keys and scripts. Slot s of a vault is the output descriptor
 * wsh(multi(k, key1/s, key2/s, ...)), with the keys in the vault's order.
 *
 * A signer's key has no children, so it is a fixed key: the same in every slot.
 * A vault with such a key gets one more, the filler, whose secret nobody knows
 * and whose children tell the slots apart.
 *
 * Arguments are borrowed. Thread: any, one call at a time for each btc_keys.
 */
#ifndef VT_SETTLEMENT_BITCOIN_VAULT_H
#define VT_SETTLEMENT_BITCOIN_VAULT_H

#include "address.h"

#include <secp256k1.h>

#define BTC_POINT_SIZE 33u
#define BTC_KEY_SIZE 65u /* a compressed point and a BIP32 chain code */
#define BTC_SIGNATURE_SIZE 64u
#define BTC_OP_CHECKMULTISIG 0xaeu

/* Set in the first byte of a fixed key. In place of a chain code it has bytes
 * that differ for each chain and network. */
#define BTC_KEY_FIXED 0x10u
#define BTC_SCRIPT_KEYS_MAX (VT_AD_KEYS_MAX + 1)

/* The operator's BIP32 master key, or its fixed key. */
struct btc_keys {
    secp256k1_context *curve;
    const struct vt_ad_signer *signer; /* NULL: the secret signs */
    uint8_t secret[32];
    uint8_t public_key[BTC_KEY_SIZE];
};

/* It points into the vt_ad_vault that it was read from. */
struct btc_vault {
    const secp256k1_context *curve;
    uint32_t threshold, key_count, first_slot;
    const uint8_t *keys[VT_AD_KEYS_MAX];
    uint32_t script_key_count; /* with the filler */
    uint8_t filler[BTC_KEY_SIZE];
    secp256k1_pubkey points[BTC_SCRIPT_KEYS_MAX];
};

/* The script that an input reveals: k, the slot's keys, n, CHECKMULTISIG. */
struct btc_multisig {
    size_t len;
    uint8_t bytes[3 + BTC_SCRIPT_KEYS_MAX * (1 + BTC_POINT_SIZE)];
};

/* Returns VT_OK or VT_E_NOMEM. Close zeroed *keys in either case. */
vt_status btc_keys_open(struct btc_keys *keys, const uint8_t seed[32],
                        struct vt_err *err);
/* The same with a signer, which must outlive the keys. It may also return
 * VT_E_INVALID or the signer's failure. */
vt_status btc_keys_link(struct btc_keys *keys,
                        const struct vt_ad_signer *signer,
                        const uint8_t salt[32], struct vt_err *err);
/* Wipes the secret. */
void btc_keys_close(struct btc_keys *keys);
/* Signs with the key of a slot. Returns VT_OK; VT_E_NOMEM; VT_E_IO if a signer
 * fails or uses another key. */
vt_status btc_keys_sign(const struct btc_keys *keys, uint32_t slot,
                        const uint8_t digest[32],
                        uint8_t out[BTC_SIGNATURE_SIZE], struct vt_err *err);

/* Returns VT_OK, or VT_E_INVALID if it cannot be a vault of this ledger. */
vt_status btc_vault_read(const secp256k1_context *curve,
                         const struct vt_ad_vault *vault, struct btc_vault *out,
                         struct vt_err *err);
/* These two return VT_OK; VT_E_INVALID for a slot from 2^31; VT_E_NOMEM. */
vt_status btc_vault_multisig(const struct btc_vault *vault, uint32_t slot,
                             struct btc_multisig *out, struct vt_err *err);
vt_status btc_vault_script(const struct btc_vault *vault, uint32_t slot,
                           struct btc_script *out, struct vt_err *err);
/* Returns 1 if the key at this index made the signature, with a low S. */
int btc_multisig_verify(const secp256k1_context *curve,
                        const struct btc_multisig *multisig, uint32_t index,
                        const uint8_t digest[32],
                        const uint8_t signature[BTC_SIGNATURE_SIZE]);

#endif
