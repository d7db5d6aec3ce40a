/* SPDX-License-Identifier: Apache-2.0
 *
 * pkcs11.h - private keys that never leave their token: a smart card or a
 * hardware security module, named by a URI (RFC 7512) and used through
 * OpenSSL's provider or engine "pkcs11". Private to core/identity.
 */
#ifndef VT_IDENTITY_PKCS11_H
#define VT_IDENTITY_PKCS11_H

#include "identity/certs.h"

#include <openssl/evp.h>

/* Whether text names a key in a token, not a file. */
int vt_pkcs11_is_uri(const char *text);
/* How many bytes of a URI or path a message may show; a PIN is left out. */
int vt_pkcs11_shown_len(const char *uri);

/* Logs in to the token and finds the key. pin: ptr NULL = the URI has it, or
 * none is needed; nobody is asked at the terminal. Every signature is made by
 * the token, in the thread that wants it. Returns VT_OK and *out (EVP_PKEY_free
 * it); VT_E_UNSUPPORTED without provider and engine; VT_E_DENIED with the
 * token's reason: no such key, a wrong PIN. */
vt_status vt_pkcs11_key(const char *uri, struct vt_view pin, EVP_PKEY **out,
                        struct vt_err *err);

#endif
