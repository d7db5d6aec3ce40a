/* SPDX-License-Identifier: Apache-2.0
 *
 * jwt.c - see jwt.h.
 */
#include "identity/jwt.h"

#include "base/bytes.h"
#include "base/status.h"

#include <openssl/core_names.h>
#include <openssl/ec.h>
#include <openssl/err.h>
#include <openssl/evp.h>
#include <openssl/param_build.h>
#include <openssl/rsa.h>

#include <string.h>

#define RSA_BITS_MIN 2048
#define RSA_BYTES_MAX 1024U
#define P256_BYTES 32U

static const struct algorithm {
    const char *name, *key_type;
    int is_pss;
} algorithms[] = {{"RS256", "RSA", 0}, {"PS256", "RSA", 1}, {"ES256", "EC", 0}};

struct parts {
    struct vt_view header, claims, signature;
    struct vt_view signed_text; /* the first two, with their dot */
};

static int split(struct vt_view token, struct parts *out)
{
    const uint8_t *first =
        token.len == 0 ? NULL : memchr(token.ptr, '.', token.len);
    const uint8_t *last =
        first == NULL ? NULL : memrchr(token.ptr, '.', token.len);

    if (first == last || token.len > VT_JWT_MAX) {
        return 0;
    }
    out->header = vt_view_of(token.ptr, (size_t)(first - token.ptr));
    out->claims = vt_view_of(first + 1, (size_t)(last - first - 1));
    out->signed_text = vt_view_of(token.ptr, (size_t)(last - token.ptr));
    out->signature = vt_view_of(last + 1, token.len - out->signed_text.len - 1);
    return 1;
}

int vt_is_jwt(struct vt_view token)
{
    struct parts parts;

    return split(token, &parts);
}

/* Appends what base64url text without padding stands for. */
static int decode(struct vt_view text, struct vt_buf *out)
{
    static const char digits[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZ"
                                 "abcdefghijklmnopqrstuvwxyz0123456789-_";
    uint32_t bits = 0;
    uint32_t count = 0;

    for (size_t i = 0; i < text.len; i++) {
        const char *digit = memchr(digits, text.ptr[i], sizeof digits - 1);

        if (digit == NULL) {
            return 0;
        }
        bits = (bits & 0xffU) << 6U | (uint32_t)(digit - digits);
        count += 6;
        if (count >= 8) {
            count -= 8;
            (void)vt_buf_put_u8(out, (uint8_t)(bits >> count));
        }
    }
    return text.len > 1 && out->failed == VT_OK;
}

static int decode_member(const struct vt_json *key, const char *name,
                         struct vt_buf *out)
{
    return decode(vt_view_str(vt_json_text_or(key, name, "")), out);
}

static struct vt_json *decode_json(struct vt_view text)
{
    struct vt_buf bytes = VT_BUF_INIT(VT_JWT_MAX);
    struct vt_json *json = NULL;

    if (decode(text, &bytes)) {
        (void)vt_json_parse(vt_buf_view(&bytes), VT_JWT_MAX, &json, NULL);
    }
    vt_buf_fini(&bytes);
    return json;
}

/* ---- keys ---------------------------------------------------------------- */

static EVP_PKEY *build_key(const char *type, OSSL_PARAM_BLD *builder)
{
    OSSL_PARAM *params = OSSL_PARAM_BLD_to_param(builder);
    EVP_PKEY_CTX *context = EVP_PKEY_CTX_new_from_name(NULL, type, NULL);
    EVP_PKEY *key = NULL;

    if (params != NULL && context != NULL &&
        EVP_PKEY_fromdata_init(context) == 1) {
        (void)EVP_PKEY_fromdata(context, &key, EVP_PKEY_PUBLIC_KEY, params);
    }
    EVP_PKEY_CTX_free(context);
    OSSL_PARAM_free(params);
    return key;
}

static BIGNUM *read_number(const struct vt_json *jwk, const char *name)
{
    struct vt_buf bytes = VT_BUF_INIT(RSA_BYTES_MAX + 1);
    BIGNUM *number = decode_member(jwk, name, &bytes)
                         ? BN_bin2bn(bytes.data, (int)bytes.len, NULL)
                         : NULL;

    vt_buf_fini(&bytes);
    return number;
}

static EVP_PKEY *read_rsa_key(const struct vt_json *jwk,
                              OSSL_PARAM_BLD *builder)
{
    BIGNUM *n = read_number(jwk, "n");
    BIGNUM *e = read_number(jwk, "e");
    EVP_PKEY *key = NULL;

    if (n != NULL && e != NULL && BN_num_bits(n) >= RSA_BITS_MIN &&
        OSSL_PARAM_BLD_push_BN(builder, OSSL_PKEY_PARAM_RSA_N, n) == 1 &&
        OSSL_PARAM_BLD_push_BN(builder, OSSL_PKEY_PARAM_RSA_E, e) == 1) {
        key = build_key("RSA", builder);
    }
    BN_free(n);
    BN_free(e);
    return key;
}

static EVP_PKEY *read_p256_key(const struct vt_json *jwk,
                               OSSL_PARAM_BLD *builder)
{
    struct vt_buf point = VT_BUF_INIT(1 + 2 * P256_BYTES);
    EVP_PKEY *key = NULL;

    (void)vt_buf_put_u8(&point, POINT_CONVERSION_UNCOMPRESSED);
    if (decode_member(jwk, "x", &point) && decode_member(jwk, "y", &point) &&
        OSSL_PARAM_BLD_push_utf8_string(builder, OSSL_PKEY_PARAM_GROUP_NAME,
                                        "P-256", 0) == 1 &&
        OSSL_PARAM_BLD_push_octet_string(builder, OSSL_PKEY_PARAM_PUB_KEY,
                                         point.data, point.len) == 1) {
        key = build_key("EC", builder);
    }
    vt_buf_fini(&point);
    return key;
}

static int is_elliptic(const struct algorithm *algorithm)
{
    return strcmp(algorithm->key_type, "EC") == 0;
}

/* Returns NULL for a key that is malformed or too short. */
static EVP_PKEY *read_key(const struct vt_json *jwk,
                          const struct algorithm *algorithm)
{
    OSSL_PARAM_BLD *builder = OSSL_PARAM_BLD_new();
    EVP_PKEY *key = NULL;

    if (builder != NULL) {
        key = is_elliptic(algorithm) ? read_p256_key(jwk, builder)
                                     : read_rsa_key(jwk, builder);
    }
    OSSL_PARAM_BLD_free(builder);
    return key;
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

/* ---- signatures ---------------------------------------------------------- */

/* A token has the two numbers side by side, and OpenSSL wants them in DER. */
static int to_der(struct vt_buf *signature)
{
    ECDSA_SIG *pair = signature->len == 2 * P256_BYTES ? ECDSA_SIG_new() : NULL;
    BIGNUM *r = NULL;
    BIGNUM *s = NULL;
    uint8_t *der = NULL;
    int len = 0;

    if (pair != NULL) {
        r = BN_bin2bn(signature->data, P256_BYTES, NULL);
        s = BN_bin2bn(signature->data + P256_BYTES, P256_BYTES, NULL);
    }
    if (r != NULL && s != NULL && ECDSA_SIG_set0(pair, r, s) == 1) {
        len = i2d_ECDSA_SIG(pair, &der);
    } else {
        BN_free(r);
        BN_free(s);
    }
    vt_buf_clear(signature);
    if (len > 0) {
        (void)vt_buf_put(signature, der, (size_t)len);
    }
    OPENSSL_free(der);
    ECDSA_SIG_free(pair);
    return signature->len > 0;
}

static int is_signed_by(const struct vt_json *jwk,
                        const struct algorithm *algorithm,
                        const struct parts *parts)
{
    struct vt_buf signature = VT_BUF_INIT(RSA_BYTES_MAX);
    EVP_PKEY *key = read_key(jwk, algorithm);
    EVP_MD_CTX *context = EVP_MD_CTX_new();
    EVP_PKEY_CTX *options = NULL;
    const int is_good =
        key != NULL && context != NULL &&
        decode(parts->signature, &signature) &&
        (!is_elliptic(algorithm) || to_der(&signature)) &&
        EVP_DigestVerifyInit(context, &options, EVP_sha256(), NULL, key) == 1 &&
        (!algorithm->is_pss ||
         EVP_PKEY_CTX_set_rsa_padding(options, RSA_PKCS1_PSS_PADDING) == 1) &&
        EVP_DigestVerify(context, signature.data, signature.len,
                         parts->signed_text.ptr, parts->signed_text.len) == 1;

    EVP_MD_CTX_free(context);
    EVP_PKEY_free(key);
    vt_buf_fini(&signature);
    ERR_clear_error(); /* TLS on this thread would take them for its own. */
    return is_good;
}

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

static vt_status check_signature(const struct vt_json *keys,
                                 const struct vt_json *header,
                                 const struct parts *parts, struct vt_err *err)
{
    const struct algorithm *algorithm = find_algorithm(header);
    int has_key = 0;

    if (algorithm == NULL || vt_json_at(header, "crit") != NULL) {
        return vt_err_set(err, VT_E_DENIED,
                          "the token must be signed with RS256, PS256 or "
                          "ES256, and have no critical extensions");
    }
    for (size_t i = 0; i < vt_json_count(keys); i++) {
        const struct vt_json *jwk = vt_json_item(keys, i);

        if (fits(jwk, header, algorithm)) {
            has_key = 1;
            if (is_signed_by(jwk, algorithm, parts)) {
                return VT_OK;
            }
        }
    }
    return vt_err_set(err, has_key ? VT_E_DENIED : VT_E_NOTFOUND,
                      "none of the provider's keys has signed the token");
}

vt_status vt_jwt_verify(const struct vt_json *key_set, struct vt_view token,
                        struct vt_json **claims, struct vt_err *err)
{
    struct parts parts = {0};
    struct vt_json *header =
        split(token, &parts) ? decode_json(parts.header) : NULL;
    vt_status status =
        header == NULL
            ? vt_err_set(err, VT_E_DENIED, "the token is malformed")
            : check_signature(vt_json_at(key_set, "keys"), header, &parts, err);

    *claims = status == VT_OK ? decode_json(parts.claims) : NULL;
    if (status == VT_OK && *claims == NULL) {
        status = vt_err_set(err, VT_E_DENIED, "the token's claims are no JSON");
    }
    vt_json_free(header);
    return status;
}
