/* SPDX-License-Identifier: Apache-2.0
 *
 * curve.h - the curves that a token can sign on, and the forms of their keys
 * and signatures. Arguments are borrowed. Thread: any.
 */
#ifndef VT_SIGNER_PKCS11_CURVE_H
#define VT_SIGNER_PKCS11_CURVE_H

#include <vt/signer.h>

#define CURVE_KEY_MAX 33u
#define CURVE_SIGNATURE_SIZE 64u

struct curve {
    const char *scheme;
    uint32_t key_len;
    const uint8_t *order; /* 32 bytes, big-endian; NULL for EdDSA */
};

int curve_has_scheme(const char *scheme);
/* The curve that a CKA_EC_PARAMS names, or NULL. */
const struct curve *curve_find(struct vt_view params);
/* Writes key_len bytes for a CKA_EC_POINT. Returns 0 if it is malformed. */
int curve_public_key(const struct curve *curve, struct vt_view point,
                     uint8_t out[CURVE_KEY_MAX]);
/* Replaces a high s of an ECDSA signature with the low one. */
void curve_normalise(const struct curve *curve,
                     uint8_t signature[CURVE_SIGNATURE_SIZE]);

#endif
