/* SPDX-License-Identifier: Apache-2.0
 *
 * mldsa.c - ML-DSA-65 (FIPS 204) through OpenSSL 3.5 or later. The secret key
 * is the seed of the standard's key generation.
 */
#include "../common/scheme.h"

#include <openssl/err.h>
#include <openssl/evp.h>

#include <string.h>

#define ALGORITHM "ML-DSA-65"
#define SEED_LEN 32u
#define PK_LEN 1952u
#define SIG_LEN 3309u

/* Returns NULL on failure. */
static EVP_PKEY *expand(const uint8_t *seed)
{
    uint8_t copy[SEED_LEN];
    const OSSL_PARAM params[] = {
        OSSL_PARAM_octet_string("seed", copy, sizeof copy), OSSL_PARAM_END};
    EVP_PKEY_CTX *ctx = EVP_PKEY_CTX_new_from_name(NULL, ALGORITHM, NULL);
    EVP_PKEY *key = NULL;

    memcpy(copy, seed, sizeof copy);
    if (ctx != NULL && EVP_PKEY_keygen_init(ctx) == 1 &&
        EVP_PKEY_CTX_set_params(ctx, params) == 1 &&
        EVP_PKEY_generate(ctx, &key) != 1) {
        key = NULL;
    }
    OPENSSL_cleanse(copy, sizeof copy);
    EVP_PKEY_CTX_free(ctx);
    return key;
}

static vt_status keypair(const uint8_t *seed, uint8_t *sk, uint8_t *pk)
{
    EVP_PKEY *key = expand(seed);
    size_t len = PK_LEN;
    const int ok =
        key != NULL && EVP_PKEY_get_raw_public_key(key, pk, &len) == 1;

    EVP_PKEY_free(key);
    memmove(sk, seed, SEED_LEN);
    return ok ? VT_OK : VT_E_NOMEM;
}

static vt_status sign(const uint8_t *sk, const uint8_t msg[32], uint8_t *sig,
                      uint32_t *sig_len)
{
    EVP_PKEY *key = expand(sk);
    EVP_MD_CTX *ctx = EVP_MD_CTX_new();
    size_t len = SIG_LEN;
    const int ok =
        key != NULL && ctx != NULL &&
        EVP_DigestSignInit_ex(ctx, NULL, NULL, NULL, NULL, key, NULL) == 1 &&
        EVP_DigestSign(ctx, sig, &len, msg, 32) == 1;

    EVP_MD_CTX_free(ctx);
    EVP_PKEY_free(key);
    *sig_len = SIG_LEN;
    return ok ? VT_OK : VT_E_NOMEM;
}

/* OpenSSL returns 0 both for a bad signature and for a lack of memory, and only
 * its error queue tells them apart. This empties the queue. */
static int ran_out_of_memory(void)
{
    int found = 0;

    for (unsigned long e = ERR_get_error(); e != 0; e = ERR_get_error()) {
        found |= ERR_GET_REASON(e) == ERR_R_MALLOC_FAILURE;
    }
    return found;
}

static vt_status verify(struct vt_view pk, const uint8_t msg[32],
                        struct vt_view sig, uint32_t *verdict)
{
    EVP_PKEY *key;
    EVP_MD_CTX *ctx;
    int is_ready;

    *verdict = VT_BAD;
    if (pk.len != PK_LEN || sig.len != SIG_LEN) {
        return VT_OK;
    }
    ERR_clear_error();
    key = EVP_PKEY_new_raw_public_key_ex(NULL, ALGORITHM, NULL, pk.ptr, pk.len);
    ctx = EVP_MD_CTX_new();
    is_ready =
        key != NULL && ctx != NULL &&
        EVP_DigestVerifyInit_ex(ctx, NULL, NULL, NULL, NULL, key, NULL) == 1;
    if (is_ready && EVP_DigestVerify(ctx, sig.ptr, sig.len, msg, 32) == 1) {
        *verdict = VT_GOOD;
    }
    EVP_MD_CTX_free(ctx);
    EVP_PKEY_free(key);
    return ran_out_of_memory() || !is_ready ? VT_E_NOMEM : VT_OK;
}

static vt_status verify_many(struct vt_tab items, uint8_t *verdicts)
{
    return scheme_verify_each(verify, items, verdicts);
}

/* Every string of the right length encodes one key. */
static vt_status pk_check(struct vt_view pk, uint32_t *verdict)
{
    *verdict = pk.len == PK_LEN ? VT_GOOD : VT_BAD;
    return VT_OK;
}

static const struct vt_signature table = {
    .size = VT_UPTO(struct vt_signature, pk_check),
    .scheme = "mldsa",
    .ruleset = "fips204-ml-dsa-65",
    .code = VT_SCHEME_MLDSA,
    .security_bits = 192,
    .seed_len = SEED_LEN,
    .sk_len = SEED_LEN,
    .pk_len = PK_LEN,
    .sig_max = SIG_LEN,
    .keypair = keypair,
    .sign = sign,
    .verify = verify,
    .verify_many = verify_many,
    .pk_check = pk_check,
};

SCHEME_PLUGIN_DEFINE(mldsa, table, 2);
