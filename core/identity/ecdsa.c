/* SPDX-License-Identifier: Apache-2.0
 *
 * ecdsa.c - see ecdsa.h. OpenSSL does the arithmetic.
 */
#include "identity/ecdsa.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/hash.h"

#include <openssl/core_names.h>
#include <openssl/ec.h>
#include <openssl/evp.h>
#include <openssl/objects.h>
#include <openssl/param_build.h>

#define DER_MAX 72u

struct vt_ecdsa_key {
    EC_GROUP *group;
    EVP_PKEY *pair;
};

static EVP_PKEY *import_pair(const BIGNUM *secret,
                             const uint8_t pk[VT_ECDSA_PK_LEN])
{
    EVP_PKEY_CTX *ctx = EVP_PKEY_CTX_new_from_name(NULL, "EC", NULL);
    OSSL_PARAM_BLD *build = OSSL_PARAM_BLD_new();
    OSSL_PARAM *params = NULL;
    EVP_PKEY *pair = NULL;

    if (ctx != NULL && build != NULL &&
        OSSL_PARAM_BLD_push_utf8_string(build, OSSL_PKEY_PARAM_GROUP_NAME,
                                        SN_secp256k1, 0) == 1 &&
        OSSL_PARAM_BLD_push_BN(build, OSSL_PKEY_PARAM_PRIV_KEY, secret) == 1 &&
        OSSL_PARAM_BLD_push_octet_string(build, OSSL_PKEY_PARAM_PUB_KEY, pk,
                                         VT_ECDSA_PK_LEN) == 1) {
        params = OSSL_PARAM_BLD_to_param(build);
    }
    if (params != NULL && EVP_PKEY_fromdata_init(ctx) == 1) {
        (void)EVP_PKEY_fromdata(ctx, &pair, EVP_PKEY_KEYPAIR, params);
    }
    OSSL_PARAM_free(params);
    OSSL_PARAM_BLD_free(build);
    EVP_PKEY_CTX_free(ctx);
    return pair;
}

static EVP_PKEY *derive_pair(const EC_GROUP *group, struct vt_view seed,
                             uint8_t pk[VT_ECDSA_PK_LEN])
{
    EC_POINT *point = EC_POINT_new(group);
    BIGNUM *secret = BN_secure_new();
    EVP_PKEY *pair = NULL;
    struct vt_hash scalar;

    vt_hash_tagged("VTC/signer-custody/1", &seed, 1, &scalar);
    if (point != NULL && secret != NULL &&
        BN_bin2bn(scalar.b, sizeof scalar.b, secret) != NULL &&
        EC_POINT_mul(group, point, secret, NULL, NULL, NULL) == 1 &&
        EC_POINT_point2oct(group, point, POINT_CONVERSION_COMPRESSED, pk,
                           VT_ECDSA_PK_LEN, NULL) == VT_ECDSA_PK_LEN) {
        pair = import_pair(secret, pk);
    }
    vt_wipe(&scalar, sizeof scalar);
    BN_clear_free(secret);
    EC_POINT_free(point);
    return pair;
}

struct vt_ecdsa_key *vt_ecdsa_key_new(struct vt_view seed,
                                      uint8_t pk[VT_ECDSA_PK_LEN])
{
    struct vt_ecdsa_key *key = vt_alloc(sizeof *key);

    if (key == NULL) {
        return NULL;
    }
    key->group = EC_GROUP_new_by_curve_name(NID_secp256k1);
    key->pair = key->group == NULL ? NULL : derive_pair(key->group, seed, pk);
    if (key->pair == NULL) {
        vt_ecdsa_key_free(key);
        return NULL;
    }
    return key;
}

void vt_ecdsa_key_free(struct vt_ecdsa_key *key)
{
    if (key != NULL) {
        EVP_PKEY_free(key->pair);
        EC_GROUP_free(key->group);
        vt_free(key);
    }
}

static int put_low_s(const EC_GROUP *group, const ECDSA_SIG *signature,
                     uint8_t out[VT_ECDSA_SIGNATURE_LEN])
{
    const BIGNUM *s = ECDSA_SIG_get0_s(signature);
    BIGNUM *negated = BN_new();
    const int is_written =
        negated != NULL &&
        BN_sub(negated, EC_GROUP_get0_order(group), s) == 1 &&
        BN_bn2binpad(ECDSA_SIG_get0_r(signature), out, 32) == 32 &&
        BN_bn2binpad(BN_cmp(negated, s) < 0 ? negated : s, out + 32, 32) == 32;

    BN_free(negated);
    return is_written;
}

vt_status vt_ecdsa_sign(const struct vt_ecdsa_key *key,
                        const uint8_t digest[32],
                        uint8_t out[VT_ECDSA_SIGNATURE_LEN])
{
    EVP_PKEY_CTX *ctx = EVP_PKEY_CTX_new(key->pair, NULL);
    ECDSA_SIG *signature = NULL;
    uint8_t der[DER_MAX];
    const uint8_t *at = der;
    size_t len = sizeof der;
    int is_signed;

    if (ctx != NULL && EVP_PKEY_sign_init(ctx) == 1 &&
        EVP_PKEY_sign(ctx, der, &len, digest, 32) == 1) {
        signature = d2i_ECDSA_SIG(NULL, &at, (long)len);
    }
    is_signed = signature != NULL && put_low_s(key->group, signature, out);
    ECDSA_SIG_free(signature);
    EVP_PKEY_CTX_free(ctx);
    return is_signed ? VT_OK : VT_E_NOMEM;
}
