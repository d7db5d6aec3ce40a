/* SPDX-License-Identifier: Apache-2.0
 *
 * token.c - the fuzz target for the bearer tokens that carry a signature. The
 * input is a token, and after a line break perhaps a provider's key set.
 */
#include "api/jwt.h"
#include "api/sign_in.h"
#include "base/bytes.h"
#include "base/status.h"
#include "fuzz/targets.h"

static void no_schemes(void *ctx, struct vt_schemes *out)
{
    (void)ctx;
    (void)out;
}

static void check_sign_in(struct vt_view token)
{
    static const struct vt_sign_in_terms terms = {
        .audiences = "https://apps.example", .get_schemes = no_schemes};
    static struct vt_sign_in_cache cache;
    struct vt_err err = VT_ERR_INIT;
    struct vt_sign_in proven;

    vt_fuzz_must(vt_sign_in_check(&terms, &cache, token, &proven, &err) !=
                         VT_OK &&
                     err.text[0] != '\0',
                 "without a scheme, every sign-in is refused with a reason");
}

void vt_fuzz_token(const struct vt_fuzz_target *self, struct vt_view bytes)
{
    const uint8_t *end =
        bytes.len == 0 ? NULL : memchr(bytes.ptr, '\n', bytes.len);
    const struct vt_view token =
        end == NULL ? bytes : vt_view_of(bytes.ptr, (size_t)(end - bytes.ptr));
    struct vt_err err = VT_ERR_INIT;
    struct vt_json *claims = NULL;
    struct vt_json *keys = NULL;
    vt_status status;

    (void)self;
    if (vt_is_sign_in_token(token)) {
        check_sign_in(token);
    }
    if (end != NULL) {
        (void)vt_json_parse(vt_view_of(end, bytes.len - token.len), bytes.len,
                            &keys, NULL);
    }
    status = vt_jwt_verify(keys, token, &claims, &err);
    vt_fuzz_must(status == VT_OK ? claims != NULL && keys != NULL
                                 : claims == NULL && err.text[0] != '\0',
                 "a token has claims and a key, or is refused with a reason");
    vt_json_free(claims);
    vt_json_free(keys);
}
