/* SPDX-License-Identifier: Apache-2.0
 *
 * jwt.h - the only door to cjose. It verifies the signature of a JSON Web Token
 * (RFC 7519) with a key set (RFC 7517), allows only RS256, PS256 and ES256, and
 * judges no claim. Arguments are borrowed. Thread: any.
 */
#ifndef VT_API_JWT_H
#define VT_API_JWT_H

#include "json/json.h"

#define VT_JWT_MAX 16384U

/* Returns VT_OK, or VT_E_INVALID with the cure in a build without cjose. */
vt_status vt_jwt_check_support(struct vt_err *err);
/* `key_set` is a document with the member `keys`. Returns VT_OK and the claims,
 * which the caller frees; VT_E_NOTFOUND if the set has no key of the token's id
 * and algorithm; otherwise VT_E_DENIED. */
vt_status vt_jwt_verify(const struct vt_json *key_set, struct vt_view token,
                        struct vt_json **claims, struct vt_err *err);

#endif
