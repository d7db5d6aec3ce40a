/* SPDX-License-Identifier: Apache-2.0
 *
 * jwt.h - verifies the signature of a JSON Web Token (RFC 7519) with a key set
 * (RFC 7517). It knows RS256, PS256 and ES256, and judges no claim.
 * Arguments are borrowed. Thread: any.
 */
#ifndef VT_IDENTITY_JWT_H
#define VT_IDENTITY_JWT_H

#include "json/json.h"

#define VT_JWT_MAX 16384U

/* Whether the text has the three parts of a signed token. */
int vt_is_jwt(struct vt_view token);
/* `key_set` is a document with the member `keys`. Returns VT_OK and the claims,
 * which the caller frees; VT_E_NOTFOUND if the set has no key of the token's id
 * and algorithm; otherwise VT_E_DENIED. */
vt_status vt_jwt_verify(const struct vt_json *key_set, struct vt_view token,
                        struct vt_json **claims, struct vt_err *err);

#endif
