/* SPDX-License-Identifier: Apache-2.0
 *
 * jwt.c - see jwt.h.
 */
#include "api/jwt.h"

#include "base/bytes.h"
#include "base/status.h"

#include <cjose/cjose.h>
#include <openssl/err.h>

#include <stdio.h>
#include <string.h>

#define KEY_TEXT_MAX 4096U

static const struct algorithm {
    const char *name, *key_type;
    const char *numbers[2]; /* the members of the public key */
    size_t bits_min, bits_max;
} algorithms[] = {{"RS256", "RSA", {"n", "e"}, 2048, 8192},
                  {"PS256", "RSA", {"n", "e"}, 2048, 8192},
                  {"ES256", "EC", {"x", "y"}, 256, 256}};

vt_status vt_jwt_check_support(struct vt_err *err)
{
    (void)err;
    return VT_OK;
}

/* cjose 0.6.2.1 aborts the process at a misplaced '=', so all text that it
 * decodes must pass here first. */
static int is_base64url(struct vt_view text)
{
    static const char digits[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZ"
                                 "abcdefghijklmnopqrstuvwxyz0123456789-_";

    for (size_t i = 0; i < text.len; i++) {
        if (memchr(digits, text.ptr[i], sizeof digits - 1) == NULL) {
            return 0;
        }
    }
    return text.len > 0 && text.len % 4 != 1;
}

/* Returns the text before the next dot, and leaves what follows the dot. */
static struct vt_view take_part(struct vt_view *rest)
{
    const uint8_t *dot =
        rest->len == 0 ? NULL : memchr(rest->ptr, '.', rest->len);
    const struct vt_view part =
        vt_view_of(rest->ptr, dot == NULL ? 0 : (size_t)(dot - rest->ptr));

    *rest = dot == NULL ? part : vt_view_of(dot + 1, rest->len - part.len - 1);
    return part;
}

static int has_three_parts(struct vt_view token)
{
    const struct vt_view header = take_part(&token);
    const struct vt_view claims = take_part(&token);

    return is_base64url(header) && is_base64url(claims) && is_base64url(token);
}

/* cjose 0.6.2.1 leaks memory when it refuses a header, and anybody can send
 * one. So the header is judged before the library gets the token. */
static struct vt_json *read_header(struct vt_view token)
{
    const int is_short = token.len <= VT_JWT_MAX;
    const struct vt_view text = take_part(&token);
    struct vt_json *header = NULL;
    uint8_t *bytes = NULL;
    size_t len = 0;

    if (is_short && is_base64url(text) &&
        cjose_base64url_decode((const char *)text.ptr, text.len, &bytes, &len,
                               NULL)) {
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

static int fits(const struct vt_json *jwk, const struct vt_json *header,
                const struct algorithm *algorithm)
{
    return strcmp(vt_json_text_or(jwk, "kty", ""), algorithm->key_type) == 0 &&
           has_or_lacks(jwk, "alg", algorithm->name) &&
           has_or_lacks(jwk, "use", "sig") &&
           has_or_lacks(header, "kid", vt_json_text_or(jwk, "kid", ""));
}

/* The library gets only the checked members. Returns NULL for a bad key. */
static cjose_jwk_t *import_key(const struct vt_json *jwk,
                               const struct algorithm *algorithm)
{
    const char *const *names = algorithm->numbers;
    const char *first = vt_json_text_or(jwk, names[0], "");
    const char *second = vt_json_text_or(jwk, names[1], "");
    char text[KEY_TEXT_MAX];
    const int len = snprintf(
        text, sizeof text,
        "{\"kty\":\"%s\",\"crv\":\"P-256\",\"%s\":\"%s\",\"%s\":\"%s\"}",
        algorithm->key_type, names[0], first, names[1], second);

    return has_or_lacks(jwk, "crv", "P-256") &&
                   is_base64url(vt_view_str(first)) &&
                   is_base64url(vt_view_str(second)) && len < (int)sizeof text
               ? cjose_jwk_import(text, (size_t)len, NULL)
               : NULL;
}

static int is_signed_by(cjose_jws_t *jws, const struct vt_json *jwk,
                        const struct algorithm *algorithm)
{
    cjose_jwk_t *key = import_key(jwk, algorithm);
    const size_t bits = key == NULL ? 0 : cjose_jwk_get_keysize(key, NULL);
    const int is_good = bits >= algorithm->bits_min &&
                        bits <= algorithm->bits_max &&
                        cjose_jws_verify(jws, key, NULL);

    if (key != NULL) {
        (void)cjose_jwk_release(key);
    }
    ERR_clear_error(); /* TLS on this thread would take them for its own. */
    return is_good;
}

static vt_status check_signature(const struct vt_json *keys,
                                 const struct vt_json *header,
                                 const struct algorithm *algorithm,
                                 cjose_jws_t *jws, struct vt_err *err)
{
    int has_key = 0;

    for (size_t i = 0; vt_json_item(keys, i) != NULL; i++) {
        const struct vt_json *jwk = vt_json_item(keys, i);

        if (fits(jwk, header, algorithm)) {
            has_key = 1;
            if (is_signed_by(jws, jwk, algorithm)) {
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
    const struct algorithm *algorithm = find_algorithm(header);
    const int is_allowed =
        algorithm != NULL && vt_json_at(header, "crit") == NULL;
    cjose_jws_t *jws =
        is_allowed && has_three_parts(token)
            ? cjose_jws_import((const char *)token.ptr, token.len, NULL)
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
        status = check_signature(vt_json_at(key_set, "keys"), header, algorithm,
                                 jws, err);
    }
    if (status == VT_OK) {
        status = read_claims(jws, claims, err);
    }
    cjose_jws_release(jws);
    vt_json_free(header);
    return status;
}
