/* SPDX-License-Identifier: Apache-2.0
 *
 * ecdsa.h - a secp256k1 key that signs as VT_SIGNER_ECDSA of vt/signer.h
 * specifies. Thread: any.
 */
#ifndef VT_IDENTITY_ECDSA_H
#define VT_IDENTITY_ECDSA_H

#include <vt/types.h>

#define VT_ECDSA_PK_LEN 33u
#define VT_ECDSA_SIGNATURE_LEN 64u

struct vt_ecdsa_key;

/* Derives a key that is unrelated to the seed's key on a chain. Returns NULL if
 * out of memory, or if OpenSSL lacks the curve. */
VT_MUST_USE struct vt_ecdsa_key *vt_ecdsa_key_new(struct vt_view seed,
                                                  uint8_t pk[VT_ECDSA_PK_LEN]);
/* Wipes it. NULL is fine. */
void vt_ecdsa_key_free(struct vt_ecdsa_key *key);
/* Returns VT_OK or VT_E_NOMEM. */
vt_status vt_ecdsa_sign(const struct vt_ecdsa_key *key,
                        const uint8_t digest[32],
                        uint8_t out[VT_ECDSA_SIGNATURE_LEN]);

#endif
