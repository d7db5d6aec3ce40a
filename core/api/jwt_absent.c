/* SPDX-License-Identifier: Apache-2.0
 *
 * jwt_absent.c - jwt.h for a build without cjose.
 */
#include "api/jwt.h"

#include "base/status.h"

vt_status vt_jwt_check_support(struct vt_err *err)
{
    return vt_err_set(err, VT_E_INVALID,
                      "this node was built without cjose; install "
                      "libcjose-dev and configure it with --enable-oidc");
}

vt_status vt_jwt_verify(const struct vt_json *key_set, struct vt_view token,
                        struct vt_json **claims, struct vt_err *err)
{
    (void)key_set;
    (void)token;
    *claims = NULL;
    return vt_err_set(err, VT_E_DENIED, "this node was built without OIDC");
}
