/* SPDX-License-Identifier: Apache-2.0
 *
 * secp256k1.c - ECDSA on the curve secp256k1, as Ethereum signs transactions.
 */
#include "../../common/ethereum/recover.h"
#include "../common/scheme.h"

#include <secp256k1_preallocated.h>

#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>

#define SECRET_LEN 32u
#define MEMOS 1024u

/* A key that `recover` has found. Nothing else writes one, and all inputs are
 * compared, so a memo saves time and never changes a verdict. A thread that
 * finds one busy does without it. */
static struct memo {
    atomic_bool is_busy;
    uint8_t is_filled;
    uint8_t hash[32], signature[VT_ETH_SIGNATURE_LEN], key[VT_ETH_KEY_LEN];
} memos[MEMOS];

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

/* Returns NULL, or a memo whose `is_busy` the caller clears. */
static struct memo *take_memo(const uint8_t *signature)
{
    struct memo *memo =
        &memos[((size_t)signature[30] << 8 | signature[31]) % MEMOS];

    return atomic_exchange(&memo->is_busy, 1) ? NULL : memo;
}

static int recover(const uint8_t hash[32],
                   const uint8_t signature[VT_ETH_SIGNATURE_LEN],
                   uint8_t key[VT_ETH_KEY_LEN])
{
    const int is_found = vt_eth_recover(hash, signature, 0, key);
    struct memo *memo = is_found ? take_memo(signature) : NULL;

    if (memo != NULL) {
        memcpy(memo->hash, hash, sizeof memo->hash);
        memcpy(memo->signature, signature, sizeof memo->signature);
        memcpy(memo->key, key, sizeof memo->key);
        memo->is_filled = 1;
        atomic_store(&memo->is_busy, 0);
    }
    return is_found;
}

static int recall(const uint8_t hash[32], const uint8_t *signature,
                  uint8_t key[VT_ETH_KEY_LEN])
{
    struct memo *memo = take_memo(signature);
    int is_found = 0;

    if (memo != NULL) {
        is_found =
            memo->is_filled &&
            memcmp(memo->hash, hash, sizeof memo->hash) == 0 &&
            memcmp(memo->signature, signature, sizeof memo->signature) == 0;
        memcpy(key, memo->key, sizeof memo->key);
        atomic_store(&memo->is_busy, 0);
    }
    return is_found;
}

/* Recovery also checks the parity, which is a part of a transaction's hash. */
static vt_status verify(struct vt_view pk, const uint8_t msg[32],
                        struct vt_view sig, uint32_t *verdict)
{
    uint8_t key[VT_ETH_KEY_LEN];

    *verdict = pk.len == sizeof key && sig.len == VT_ETH_SIGNATURE_LEN &&
                       (recall(msg, sig.ptr, key) ||
                        vt_eth_recover(msg, sig.ptr, 0, key)) &&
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

static const struct vt_eth_recovery recovery = {recover};

/* An older host would derive other addresses from the keys. */
SCHEME_PLUGIN_OFFER(secp256k1, table, 2, {VT_IF_SIGNATURE, &table},
                    {VT_IF_ETH_RECOVERY, &recovery});
