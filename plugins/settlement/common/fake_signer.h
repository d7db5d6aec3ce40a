/* SPDX-License-Identifier: Apache-2.0
 *
 * fake_signer.h - a vt_ad_signer in software, for the adapters' unit tests.
 */
#ifndef VT_SETTLEMENT_COMMON_FAKE_SIGNER_H
#define VT_SETTLEMENT_COMMON_FAKE_SIGNER_H

#include <vt/adapter.h>

#include <secp256k1.h>

#include <string.h>

struct fake_signer {
    struct vt_ad_signer table;
    const secp256k1_context *curve;
    uint8_t secret[32];
    int is_high; /* gives the high s, as a token may */
};

static inline vt_status fake_public_key(const struct vt_ad_signer *self,
                                        uint8_t point[33], struct vt_err *err)
{
    const struct fake_signer *fake = (const struct fake_signer *)self;
    secp256k1_pubkey key;
    size_t len = 33;

    (void)err;
    return secp256k1_ec_pubkey_create(fake->curve, &key, fake->secret) &&
                   secp256k1_ec_pubkey_serialize(fake->curve, point, &len, &key,
                                                 SECP256K1_EC_COMPRESSED)
               ? VT_OK
               : VT_E_IO;
}

static inline vt_status fake_sign(const struct vt_ad_signer *self,
                                  const uint8_t digest[32], uint8_t out[64],
                                  struct vt_err *err)
{
    const struct fake_signer *fake = (const struct fake_signer *)self;
    secp256k1_ecdsa_signature signature;

    (void)err;
    return secp256k1_ecdsa_sign(fake->curve, &signature, digest, fake->secret,
                                NULL, NULL) &&
                   secp256k1_ecdsa_signature_serialize_compact(fake->curve, out,
                                                               &signature) &&
                   (!fake->is_high ||
                    secp256k1_ec_seckey_negate(fake->curve, out + 32))
               ? VT_OK
               : VT_E_IO;
}

static inline struct fake_signer fake_signer_of(const secp256k1_context *curve,
                                                const uint8_t secret[32])
{
    struct fake_signer fake = {.table = {VT_UPTO(struct vt_ad_signer, sign), 0,
                                         fake_public_key, fake_sign},
                               .curve = curve};

    memcpy(fake.secret, secret, sizeof fake.secret);
    return fake;
}

#endif
