/* SPDX-License-Identifier: Apache-2.0
 *
 * passkey.c - WebAuthn assertions by P-256 keys.
 */
#include "../common/curve.h"
#include "../common/scheme.h"
#include "client_data.h"

#include <openssl/evp.h>

#include <stdio.h>
#include <string.h>

#define SIG_MAX 1024u
#define HEAD_LEN (CURVE_SIG_LEN + 2u)
/* authenticatorData begins with the hash of the relying party's id, one byte of
 * flags and a counter of four bytes. */
#define FLAGS_AT 32u
#define AUTHENTICATOR_MIN 37u
#define USER_PRESENT 0x01u
#define USER_VERIFIED 0x04u
#define USER_FLAGS (USER_PRESENT | USER_VERIFIED)

struct assertion {
    struct vt_view authenticator, client;
};

static int split(struct vt_view sig, struct assertion *out)
{
    size_t len;

    if (sig.len < HEAD_LEN || sig.len > SIG_MAX) {
        return 0;
    }
    len = sig.ptr[CURVE_SIG_LEN] | (size_t)sig.ptr[CURVE_SIG_LEN + 1] << 8;
    if (len < AUTHENTICATOR_MIN || len > sig.len - HEAD_LEN) {
        return 0;
    }
    out->authenticator = (struct vt_view){sig.ptr + HEAD_LEN, len};
    out->client =
        (struct vt_view){sig.ptr + HEAD_LEN + len, sig.len - HEAD_LEN - len};
    return 1;
}

static int sha256(const void *bytes, size_t len, uint8_t *out)
{
    return EVP_Q_digest(NULL, "SHA256", NULL, bytes, len, out, NULL) == 1;
}

/* What the authenticator signs. Returns 0 if OpenSSL fails. */
static int digest_of(const struct assertion *a, uint8_t digest[32])
{
    uint8_t input[SIG_MAX + 32];
    const size_t len = a->authenticator.len;

    memcpy(input, a->authenticator.ptr, len);
    return sha256(a->client.ptr, a->client.len, input + len) &&
           sha256(input, len + 32, digest);
}

static vt_status keypair(const uint8_t *seed, uint8_t *sk, uint8_t *pk)
{
    return curve_keypair(CURVE_P256, seed, sk, pk);
}

/* A key file acts as a software authenticator for localhost. */
static vt_status sign(const uint8_t *sk, const uint8_t msg[32], uint8_t *sig,
                      uint32_t *sig_len)
{
    static const char relying_party[] = "localhost";
    const size_t client_at = HEAD_LEN + AUTHENTICATOR_MIN;
    char challenge[PASSKEY_CHALLENGE_LEN + 1];
    struct assertion a = {{sig + HEAD_LEN, AUTHENTICATOR_MIN},
                          {sig + client_at, 0}};
    uint8_t digest[32];

    passkey_challenge(msg, challenge);
    memset(sig, 0, client_at);
    sig[CURVE_SIG_LEN] = AUTHENTICATOR_MIN;
    sig[HEAD_LEN + FLAGS_AT] = USER_FLAGS;
    a.client.len =
        (size_t)snprintf((char *)sig + client_at, SIG_MAX - client_at,
                         "{\"type\":\"webauthn.get\",\"challenge\":\"%s\","
                         "\"origin\":\"http://%s\"}",
                         challenge, relying_party);
    *sig_len = (uint32_t)(client_at + a.client.len);
    if (!sha256(relying_party, sizeof relying_party - 1, sig + HEAD_LEN) ||
        !digest_of(&a, digest)) {
        return VT_E_NOMEM;
    }
    return curve_sign(CURVE_P256, sk, digest, sig);
}

static vt_status verify(struct vt_view pk, const uint8_t msg[32],
                        struct vt_view sig, uint32_t *verdict)
{
    struct assertion a;
    uint8_t digest[32];
    const struct vt_sig_item item = {pk, digest, {sig.ptr, CURVE_SIG_LEN}};

    *verdict = VT_BAD;
    if (!split(sig, &a) ||
        (a.authenticator.ptr[FLAGS_AT] & USER_FLAGS) != USER_FLAGS ||
        !passkey_client_data_matches(a.client, msg)) {
        return VT_OK;
    }
    return digest_of(&a, digest) ? curve_verify(CURVE_P256, item, verdict)
                                 : VT_E_NOMEM;
}

static vt_status verify_many(struct vt_tab items, uint8_t *verdicts)
{
    return scheme_verify_each(verify, items, verdicts);
}

static vt_status pk_check(struct vt_view pk, uint32_t *verdict)
{
    return curve_pk_check(CURVE_P256, pk, verdict);
}

static const struct vt_signature table = {
    .size = VT_UPTO(struct vt_signature, pk_check),
    .scheme = "passkey",
    .ruleset = "webauthn-es256-uv",
    .code = VT_SCHEME_PASSKEY,
    .security_bits = 128,
    .seed_len = CURVE_SCALAR_LEN,
    .sk_len = CURVE_SCALAR_LEN,
    .pk_len = CURVE_PK_LEN,
    .sig_max = SIG_MAX,
    .keypair = keypair,
    .sign = sign,
    .verify = verify,
    .verify_many = verify_many,
    .pk_check = pk_check,
};

SCHEME_PLUGIN_DEFINE(passkey, table, 2);
