/* SPDX-License-Identifier: Apache-2.0
 *
 * curve.h - keys and signatures on the curves P-256 and SM2.
 *
 * OpenSSL signs. Verification uses only its arithmetic, so the acceptance rules
 * do not depend on its version, and a lack of memory never looks like a bad
 * signature. Thread: any.
 */
#ifndef VT_SIGNATURE_COMMON_CURVE_H
#define VT_SIGNATURE_COMMON_CURVE_H

#include <vt/signature.h>

#define CURVE_SCALAR_LEN 32u
#define CURVE_PK_LEN 33u  /* a compressed point, as in SEC 1 */
#define CURVE_SIG_LEN 64u /* r and s, big-endian */

/* CURVE_P256 signs with ECDSA and a low s, CURVE_SM2 as in GB/T 32918.2. */
enum curve_name { CURVE_P256, CURVE_SM2 };

/* The secret key is the seed, a big-endian number. Returns VT_OK, VT_E_INVALID
 * if the number is out of range, VT_E_NOMEM. */
vt_status curve_keypair(enum curve_name name, const uint8_t *seed, uint8_t *sk,
                        uint8_t *pk);

/* Signs a message of 32 bytes. Returns as curve_keypair(). */
vt_status curve_sign(enum curve_name name, const uint8_t *sk,
                     const uint8_t msg[32], uint8_t sig[CURVE_SIG_LEN]);

/* These have the contracts of their namesakes in struct vt_signature. */
vt_status curve_verify(enum curve_name name, struct vt_sig_item item,
                       uint32_t *verdict);
vt_status curve_verify_many(enum curve_name name, struct vt_tab items,
                            uint8_t *verdicts);
vt_status curve_pk_check(enum curve_name name, struct vt_view pk,
                         uint32_t *verdict);

#endif
