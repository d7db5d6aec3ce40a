/* SPDX-License-Identifier: Apache-2.0
 *
 * token.h - a key in a PKCS#11 token. Each call connects and logs in when that
 * is needed, so a token may go away and return. Arguments are borrowed.
 * Thread: any; calls block on the token, and take turns if their URIs have the
 * same module-path or none.
 */
#ifndef VT_SIGNER_PKCS11_TOKEN_H
#define VT_SIGNER_PKCS11_TOKEN_H

#include <vt/status.h>

#include "curve.h"

struct token_key;

struct token_public {
    const struct curve *curve;
    uint8_t bytes[CURVE_KEY_MAX];
};

/* Checks the URI, and asks no token. pin may be empty. Returns VT_OK and *out,
 * which the caller frees; VT_E_INVALID; VT_E_NOMEM. */
vt_status token_key_new(const char *uri, struct vt_view pin,
                        struct token_key **out, struct vt_err *err);
void token_key_free(struct token_key *key); /* NULL is fine */

/* Both of these ask the token. They return VT_OK; VT_E_IO if the token is away;
 * VT_E_DENIED because of the PIN; VT_E_NOTFOUND for a missing key; VT_E_INVALID
 * if the URI matches several; VT_E_UNSUPPORTED for a key of another type. */
vt_status token_key_public(struct token_key *key, struct token_public *out,
                           struct vt_err *err);
vt_status token_key_sign(struct token_key *key, const uint8_t message[32],
                         uint8_t out[CURVE_SIGNATURE_SIZE], struct vt_err *err);

#endif
