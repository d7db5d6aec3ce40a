/* SPDX-License-Identifier: Apache-2.0
 *
 * p256.c - ECDSA on the curve P-256, with a low s.
 */
#include "../common/curve.h"
#include "../common/scheme.h"

static vt_status keypair(const uint8_t *seed, uint8_t *sk, uint8_t *pk)
{
    return curve_keypair(CURVE_P256, seed, sk, pk);
}

static vt_status sign(const uint8_t *sk, const uint8_t msg[32], uint8_t *sig,
                      uint32_t *sig_len)
{
    *sig_len = CURVE_SIG_LEN;
    return curve_sign(CURVE_P256, sk, msg, sig);
}

static vt_status verify(struct vt_view pk, const uint8_t msg[32],
                        struct vt_view sig, uint32_t *verdict)
{
    return curve_verify(CURVE_P256, (struct vt_sig_item){pk, msg, sig},
                        verdict);
}

static vt_status verify_many(struct vt_tab items, uint8_t *verdicts)
{
    return curve_verify_many(CURVE_P256, items, verdicts);
}

static vt_status pk_check(struct vt_view pk, uint32_t *verdict)
{
    return curve_pk_check(CURVE_P256, pk, verdict);
}

static const struct vt_signature table = {
    .size = VT_UPTO(struct vt_signature, pk_check),
    .scheme = "p256",
    .ruleset = "ecdsa-p256-low-s",
    .code = VT_SCHEME_P256,
    .security_bits = 128,
    .seed_len = CURVE_SCALAR_LEN,
    .sk_len = CURVE_SCALAR_LEN,
    .pk_len = CURVE_PK_LEN,
    .sig_max = CURVE_SIG_LEN,
    .keypair = keypair,
    .sign = sign,
    .verify = verify,
    .verify_many = verify_many,
    .pk_check = pk_check,
};

SCHEME_PLUGIN_DEFINE(p256, table, 0);
