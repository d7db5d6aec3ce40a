/* SPDX-License-Identifier: Apache-2.0
 *
 * curve.c - from a token's encodings to those of the chain and the adapters.
 */
#include "curve.h"

#include <string.h>

#define DER_OCTET_STRING 4u
#define UNCOMPRESSED 4u
#define DER(text)                                                              \
    {                                                                          \
        (const uint8_t *)(text), sizeof(text) - 1                              \
    }

static const uint8_t p256_order[32] = {
    0xff, 0xff, 0xff, 0xff, 0x00, 0x00, 0x00, 0x00, 0xff, 0xff, 0xff,
    0xff, 0xff, 0xff, 0xff, 0xff, 0xbc, 0xe6, 0xfa, 0xad, 0xa7, 0x17,
    0x9e, 0x84, 0xf3, 0xb9, 0xca, 0xc2, 0xfc, 0x63, 0x25, 0x51};
static const uint8_t secp256k1_order[32] = {
    0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff,
    0xff, 0xff, 0xff, 0xff, 0xfe, 0xba, 0xae, 0xdc, 0xe6, 0xaf, 0x48,
    0xa0, 0x3b, 0xbf, 0xd2, 0x5e, 0x8c, 0xd0, 0x36, 0x41, 0x41};

static const struct curve ed25519 = {"ed25519", 32, NULL};
static const struct curve p256 = {"p256", 33, p256_order};
static const struct curve secp256k1 = {VT_SIGNER_ECDSA, 33, secp256k1_order};

int curve_has_scheme(const char *scheme)
{
    return strcmp(scheme, ed25519.scheme) == 0 ||
           strcmp(scheme, p256.scheme) == 0 ||
           strcmp(scheme, secp256k1.scheme) == 0;
}

const struct curve *curve_find(struct vt_view params)
{
    /* Tokens name Ed25519 by the object identifier of RFC 8410, by OpenPGP's,
     * as Thales Luna does, or by a string. */
    static const struct {
        struct vt_view der;
        const struct curve *curve;
    } names[] = {
        {DER("\x06\x03\x2b\x65\x70"), &ed25519},
        {DER("\x06\x09\x2b\x06\x01\x04\x01\xda\x47\x0f\x01"), &ed25519},
        {DER("\023\014edwards25519"), &ed25519},
        {DER("\x06\x08\x2a\x86\x48\xce\x3d\x03\x01\x07"), &p256},
        {DER("\x06\x05\x2b\x81\x04\x00\x0a"), &secp256k1}};

    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        if (params.len == names[i].der.len &&
            memcmp(params.ptr, names[i].der.ptr, params.len) == 0) {
            return names[i].curve;
        }
    }
    return NULL;
}

int curve_public_key(const struct curve *curve, struct vt_view point,
                     uint8_t out[CURVE_KEY_MAX])
{
    const size_t len = curve->order == NULL ? 32 : 65;

    /* Some tokens wrap the point in an OCTET STRING, and others do not. */
    if (point.len == len + 2 && point.ptr[0] == DER_OCTET_STRING &&
        point.ptr[1] == len) {
        point = (struct vt_view){point.ptr + 2, len};
    }
    if (point.len != len) {
        return 0;
    }
    if (curve->order == NULL) {
        memcpy(out, point.ptr, len);
        return 1;
    }
    out[0] = (uint8_t)(2 + (point.ptr[64] & 1));
    memcpy(out + 1, point.ptr + 1, 32);
    return point.ptr[0] == UNCOMPRESSED;
}

void curve_normalise(const struct curve *curve,
                     uint8_t signature[CURVE_SIGNATURE_SIZE])
{
    uint8_t *s = signature + 32;
    uint8_t negated[32];
    int borrow = 0;

    if (curve->order == NULL) {
        return;
    }
    for (size_t i = sizeof negated; i-- > 0;) {
        const int difference = curve->order[i] - s[i] - borrow;

        negated[i] = (uint8_t)difference;
        borrow = difference < 0;
    }
    if (memcmp(negated, s, sizeof negated) < 0) {
        memcpy(s, negated, sizeof negated);
    }
}
