/* SPDX-License-Identifier: Apache-2.0
 *
 * secp256k1.c - ECDSA on the curve secp256k1, as Ethereum signs transactions.
 */
#include "../../common/ethereum/recover.h"
#include "../common/scheme.h"

#include <secp256k1_preallocated.h>

#include <stdlib.h>
#include <string.h>

#define SECRET_LEN 32u

/* The library would abort if its own allocation failed. The caller frees
 * *memory. Returns NULL if there is none. */
static secp256k1_context *new_context(void **memory)
{
    *memory =
        malloc(secp256k1_context_preallocated_size(SECP256K1_CONTEXT_NONE));
    return *memory == NULL ? NULL
                           : secp256k1_context_preallocated_create(
                                 *memory, SECP256K1_CONTEXT_NONE);
}

static vt_status keypair(const uint8_t *seed, uint8_t *sk, uint8_t *pk)
{
    uint8_t prefixed[1 + VT_ETH_KEY_LEN];
    size_t len = sizeof prefixed;
    secp256k1_pubkey point;
    void *memory;
    const secp256k1_context *context = new_context(&memory);
    vt_status status = context == NULL ? VT_E_NOMEM : VT_E_INVALID;

    if (context != NULL && secp256k1_ec_pubkey_create(context, &point, seed) &&
        secp256k1_ec_pubkey_serialize(context, prefixed, &len, &point,
                                      SECP256K1_EC_UNCOMPRESSED)) {
        memmove(sk, seed, SECRET_LEN);
        memcpy(pk, prefixed + 1, VT_ETH_KEY_LEN);
        status = VT_OK;
    }
    free(memory);
    return status;
}

static vt_status sign(const uint8_t *sk, const uint8_t msg[32], uint8_t *sig,
                      uint32_t *sig_len)
{
    secp256k1_ecdsa_recoverable_signature made;
    int parity;
    void *memory;
    secp256k1_context *context = new_context(&memory);
    vt_status status = context == NULL ? VT_E_NOMEM : VT_E_INVALID;

    /* The secret blinds the multiplication; it does not change the result. */
    if (context != NULL && secp256k1_context_randomize(context, sk) &&
        secp256k1_ecdsa_sign_recoverable(context, &made, msg, sk, NULL, NULL) &&
        secp256k1_ecdsa_recoverable_signature_serialize_compact(
            context, sig, &parity, &made)) {
        sig[VT_ETH_SIGNATURE_LEN - 1] = (uint8_t)parity;
        *sig_len = VT_ETH_SIGNATURE_LEN;
        status = VT_OK;
    }
    if (context != NULL) {
        secp256k1_context_preallocated_destroy(context);
    }
    free(memory);
    return status;
}

/* Recovery also checks the parity, which is a part of a transaction's hash. */
static vt_status verify(struct vt_view pk, const uint8_t msg[32],
                        struct vt_view sig, uint32_t *verdict)
{
    uint8_t key[VT_ETH_KEY_LEN];

    *verdict = pk.len == sizeof key && sig.len == VT_ETH_SIGNATURE_LEN &&
                       vt_eth_recover(msg, sig.ptr, 0, key) &&
                       memcmp(key, pk.ptr, sizeof key) == 0
                   ? VT_GOOD
                   : VT_BAD;
    return VT_OK;
}

static vt_status verify_many(struct vt_tab items, uint8_t *verdicts)
{
    return scheme_verify_each(verify, items, verdicts);
}

static vt_status pk_check(struct vt_view pk, uint32_t *verdict)
{
    uint8_t prefixed[1 + VT_ETH_KEY_LEN] = {SECP256K1_TAG_PUBKEY_UNCOMPRESSED};
    secp256k1_pubkey point;

    *verdict = VT_BAD;
    if (pk.len == VT_ETH_KEY_LEN) {
        memcpy(prefixed + 1, pk.ptr, pk.len);
        if (secp256k1_ec_pubkey_parse(secp256k1_context_static, &point,
                                      prefixed, sizeof prefixed)) {
            *verdict = VT_GOOD;
        }
    }
    return VT_OK;
}

static const struct vt_signature table = {
    .size = VT_UPTO(struct vt_signature, pk_check),
    .flags = VT_SIGF_DETERMINISTIC,
    .scheme = "secp256k1",
    .ruleset = "ecdsa-secp256k1-recoverable-low-s",
    .code = VT_SCHEME_SECP256K1,
    .security_bits = 128,
    .seed_len = SECRET_LEN,
    .sk_len = SECRET_LEN,
    .pk_len = VT_ETH_KEY_LEN,
    .sig_max = VT_ETH_SIGNATURE_LEN,
    .keypair = keypair,
    .sign = sign,
    .verify = verify,
    .verify_many = verify_many,
    .pk_check = pk_check,
};

/* An older host would derive other addresses from the keys. */
SCHEME_PLUGIN_DEFINE(secp256k1, table, 2);
