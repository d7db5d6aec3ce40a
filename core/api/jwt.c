/* SPDX-License-Identifier: Apache-2.0
 *
 * jwt.c - see jwt.h.
 */
#include "api/jwt.h"

#include "base/bytes.h"
#include "base/status.h"

#include <cjose/cjose.h>
#include <openssl/err.h>

#include <string.h>

#define KEY_TEXT_MAX 65536U /* with its certificates */

static const struct algorithm {
    const char *name, *key_type;
    size_t bits_min, bits_max;
} algorithms[] = {{"RS256", "RSA", 2048, 8192},
                  {"PS256", "RSA", 2048, 8192},
                  {"ES256", "EC", 256, 256}};

vt_status vt_jwt_check_support(struct vt_err *err)
{
    (void)err;
    return VT_OK;
}

/* cjose 0.6.2.1 leaks memory when it refuses a header, and anybody can send
 * one. So the header is judged before the library gets the token. */
static struct vt_json *read_header(struct vt_view token)
{
    const uint8_t *dot =
        token.len == 0 ? NULL : memchr(token.ptr, '.', token.len);
    struct vt_json *header = NULL;
    uint8_t *bytes = NULL;
    size_t len = 0;

    if (dot != NULL && token.len <= VT_JWT_MAX &&
        cjose_base64url_decode((const char *)token.ptr,
                               (size_t)(dot - token.ptr), &bytes, &len, NULL)) {
        (void)vt_json_parse(vt_view_of(bytes, len), VT_JWT_MAX, &header, NULL);
        cjose_get_dealloc()(bytes);
    }
    return header;
}

/* Returns NULL for one that is not allowed. */
static const struct algorithm *find_algorithm(const struct vt_json *header)
{
    const char *name = vt_json_text_or(header, "alg", "");

    for (size_t i = 0; i < sizeof algorithms / sizeof *algorithms; i++) {
        if (strcmp(name, algorithms[i].name) == 0) {
            return &algorithms[i];
        }
    }
    return NULL;
}

static int has_or_lacks(const struct vt_json *json, const char *name,
                        const char *value)
{
    return strcmp(vt_json_text_or(json, name, value), value) == 0;
}

static int fits(const struct vt_json *jwk, const struct vt_json *header)
{
    const struct algorithm *algorithm = find_algorithm(header);

    return strcmp(vt_json_text_or(jwk, "kty", ""), algorithm->key_type) == 0 &&
           has_or_lacks(jwk, "alg", algorithm->name) &&
           has_or_lacks(jwk, "use", "sig") &&
           has_or_lacks(header, "kid", vt_json_text_or(jwk, "kid", ""));
}

static int is_signed_by(cjose_jws_t *jws, const struct vt_json *jwk,
                        const struct algorithm *algorithm)
{
    struct vt_buf text = VT_BUF_INIT(KEY_TEXT_MAX);
    cjose_jwk_t *key =
        vt_json_print(jwk, 0, &text) == VT_OK
            ? cjose_jwk_import(vt_buf_text(&text), text.len, NULL)
            : NULL;
    const size_t bits = key == NULL ? 0 : cjose_jwk_get_keysize(key, NULL);
    const int is_good = bits >= algorithm->bits_min &&
                        bits <= algorithm->bits_max &&
                        cjose_jws_verify(jws, key, NULL);

    if (key != NULL) {
        (void)cjose_jwk_release(key);
    }
    vt_buf_fini(&text);
    ERR_clear_error(); /* TLS on this thread would take them for its own. */
    return is_good;
}

static vt_status check_signature(const struct vt_json *keys,
                                 const struct vt_json *header, cjose_jws_t *jws,
                                 struct vt_err *err)
{
    int has_key = 0;

    for (size_t i = 0; vt_json_item(keys, i) != NULL; i++) {
        const struct vt_json *jwk = vt_json_item(keys, i);

        if (fits(jwk, header)) {
            has_key = 1;
            if (is_signed_by(jws, jwk, find_algorithm(header))) {
                return VT_OK;
            }
        }
    }
    return vt_err_set(err, has_key ? VT_E_DENIED : VT_E_NOTFOUND,
                      "none of the provider's keys has signed the token");
}

static vt_status read_claims(const cjose_jws_t *jws, struct vt_json **out,
                             struct vt_err *err)
{
    uint8_t *bytes = NULL;
    size_t len = 0;

    return cjose_jws_get_plaintext(jws, &bytes, &len, NULL) &&
                   vt_json_parse(vt_view_of(bytes, len), VT_JWT_MAX, out,
                                 NULL) == VT_OK
               ? VT_OK
               : vt_err_set(err, VT_E_DENIED, "the token's claims are no JSON");
}

vt_status vt_jwt_verify(const struct vt_json *key_set, struct vt_view token,
                        struct vt_json **claims, struct vt_err *err)
{
    struct vt_json *header = read_header(token);
    const int is_allowed =
        find_algorithm(header) != NULL && vt_json_at(header, "crit") == NULL;
    cjose_jws_t *jws =
        is_allowed ? cjose_jws_import((const char *)token.ptr, token.len, NULL)
                   : NULL;
    vt_status status;

    *claims = NULL;
    if (header != NULL && !is_allowed) {
        status = vt_err_set(err, VT_E_DENIED,
                            "the token must be signed with RS256, PS256 or "
                            "ES256, and have no critical extensions");
    } else if (jws == NULL) {
        status = vt_err_set(err, VT_E_DENIED, "the token is malformed");
    } else {
        status = check_signature(vt_json_at(key_set, "keys"), header, jws, err);
    }
    if (status == VT_OK) {
        status = read_claims(jws, claims, err);
    }
    cjose_jws_release(jws);
    vt_json_free(header);
    return status;
}
