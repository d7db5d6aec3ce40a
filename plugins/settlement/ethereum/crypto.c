/* SPDX-License-Identifier: Apache-2.0
 *
 * crypto.c - keys and ECDSA signatures, with libsecp256k1.
 */
#include "config.h"

#include "crypto.h"

#include "../../common/ethereum/keccak.h"
#include "../common/rpc.h"

#include <secp256k1_recovery.h>

#include <string.h>

void eth_keccak(const void *bytes, size_t len, uint8_t out[32])
{
    vt_keccak256((struct vt_view){bytes, len}, out);
}

void eth_hash_to_address(const void *bytes, size_t len,
                         uint8_t out[ETH_ADDRESS])
{
    uint8_t hash[32];

    eth_keccak(bytes, len, hash);
    memcpy(out, hash + 32 - ETH_ADDRESS, ETH_ADDRESS);
}

static void address_of(const secp256k1_context *context,
                       const secp256k1_pubkey *point, uint8_t out[ETH_ADDRESS])
{
    uint8_t bytes[65];
    size_t len = sizeof bytes;

    (void)secp256k1_ec_pubkey_serialize(context, bytes, &len, point,
                                        SECP256K1_EC_UNCOMPRESSED);
    eth_hash_to_address(bytes + 1, len - 1, out);
}

static void derive(const uint8_t seed[32], uint8_t purpose, uint8_t out[32])
{
    uint8_t input[33] = {purpose};

    memcpy(input + 1, seed, 32);
    eth_keccak(input, sizeof input, out);
    explicit_bzero(input, sizeof input);
    /* The hash leaves its state on the stack, and the seed follows from that.
     * Hashing the zeros overwrites it. */
    eth_keccak(input, sizeof input, input);
    explicit_bzero(input, sizeof input); /* This keeps the call. */
}

int eth_key_open(struct eth_key *key, const uint8_t seed[32])
{
    enum { FOR_KEY = 1, FOR_BLINDING = 2 };
    secp256k1_pubkey point;
    uint8_t blinding[32];
    int is_good;

    key->signer = NULL;
    derive(seed, FOR_KEY, key->secret);
    derive(seed, FOR_BLINDING, blinding);
    key->context = secp256k1_context_create(SECP256K1_CONTEXT_SIGN);
    is_good = key->context != NULL &&
              secp256k1_context_randomize(key->context, blinding) &&
              secp256k1_ec_pubkey_create(key->context, &point, key->secret);
    explicit_bzero(blinding, sizeof blinding);
    if (is_good) {
        address_of(key->context, &point, key->address);
    }
    return is_good;
}

vt_status eth_key_link(struct eth_key *key, const struct vt_ad_signer *signer,
                       struct vt_err *err)
{
    secp256k1_pubkey point;
    uint8_t bytes[33];
    vt_status status;

    *key = (struct eth_key){
        .context = secp256k1_context_create(SECP256K1_CONTEXT_VERIFY),
        .signer = signer};
    if (key->context == NULL) {
        return outside_fail(err, VT_E_NOMEM, "no memory for a key");
    }
    status = signer->public_key(signer, bytes, err);
    if (status != VT_OK) {
        return status;
    }
    if (!secp256k1_ec_pubkey_parse(key->context, &point, bytes, sizeof bytes)) {
        return outside_fail(err, VT_E_INVALID, OUTSIDE_NOT_SECP256K1);
    }
    address_of(key->context, &point, key->address);
    return VT_OK;
}

void eth_key_close(struct eth_key *key)
{
    if (key->context != NULL) {
        secp256k1_context_destroy(key->context);
    }
    explicit_bzero(key, sizeof *key);
}

/* A signer gives only r and s. Ethereum wants the low s, and the recovery bit,
 * which is found by trying both values. */
static vt_status ask_signer(const struct eth_key *key, const uint8_t digest[32],
                            uint8_t out[ETH_SIGNATURE], struct vt_err *err)
{
    const struct vt_view whole = {out, ETH_SIGNATURE};
    const vt_status status = key->signer->sign(key->signer, digest, out, err);
    secp256k1_ecdsa_signature plain;

    if (status != VT_OK) {
        return status;
    }
    if (secp256k1_ecdsa_signature_parse_compact(key->context, &plain, out)) {
        (void)secp256k1_ecdsa_signature_normalize(key->context, &plain, &plain);
        (void)secp256k1_ecdsa_signature_serialize_compact(key->context, out,
                                                          &plain);
        for (out[64] = 27; out[64] <= 28; out[64]++) {
            if (eth_is_signed(key, digest, whole, key->address)) {
                return VT_OK;
            }
        }
    }
    return outside_fail(err, VT_E_IO, OUTSIDE_OTHER_KEY);
}

vt_status eth_sign(const struct eth_key *key, const uint8_t digest[32],
                   uint8_t out[ETH_SIGNATURE], struct vt_err *err)
{
    secp256k1_ecdsa_recoverable_signature signature;
    int parity = 0;

    if (key->signer != NULL) {
        return ask_signer(key, digest, out, err);
    }
    /* Signing fails only for a bad key, which eth_key_open has ruled out. */
    (void)secp256k1_ecdsa_sign_recoverable(key->context, &signature, digest,
                                           key->secret, NULL, NULL);
    (void)secp256k1_ecdsa_recoverable_signature_serialize_compact(
        key->context, out, &parity, &signature);
    out[64] = (uint8_t)(27 + parity);
    return VT_OK;
}

int eth_is_signed(const struct eth_key *key, const uint8_t digest[32],
                  struct vt_view signature, const uint8_t signer[ETH_ADDRESS])
{
    secp256k1_ecdsa_recoverable_signature parsed;
    secp256k1_ecdsa_signature plain;
    secp256k1_pubkey point;
    uint8_t address[ETH_ADDRESS];

    if (signature.len != ETH_SIGNATURE ||
        (signature.ptr[64] != 27 && signature.ptr[64] != 28) ||
        !secp256k1_ecdsa_recoverable_signature_parse_compact(
            key->context, &parsed, signature.ptr, signature.ptr[64] - 27) ||
        !secp256k1_ecdsa_recover(key->context, &point, &parsed, digest)) {
        return 0;
    }
    address_of(key->context, &point, address);
    (void)secp256k1_ecdsa_recoverable_signature_convert(key->context, &plain,
                                                        &parsed);
    /* The vault refuses the twin of a signature that has a high s. */
    return !secp256k1_ecdsa_signature_normalize(key->context, NULL, &plain) &&
           memcmp(address, signer, ETH_ADDRESS) == 0;
}
