/* SPDX-License-Identifier: Apache-2.0
 *
 * curve.c - see curve.h.
 */
#include "curve.h"

#include <openssl/bn.h>
#include <openssl/core_names.h>
#include <openssl/ec.h>
#include <openssl/evp.h>
#include <openssl/objects.h>

#include <string.h>

#define DER_SIG_MAX 72u

/* The state of one call. A step returns 0 if its input is invalid, or if
 * OpenSSL has failed; in the second case has_failed is set. */
struct curve {
    enum curve_name name;
    int has_failed;
    EC_GROUP *group;
    BN_CTX *ctx;
    const BIGNUM *order;
    BIGNUM *p, *a, *b;      /* y^2 = x^3 + ax + b modulo p */
    BIGNUM *key_x, *key_y;  /* the coordinates of key */
    BIGNUM *secret, *r, *s; /* the secret key and the signature */
    BIGNUM *u, *v, *x;      /* intermediate values */
    EC_POINT *key, *sum;
};

/* Takes the result of an OpenSSL call that cannot fail on any input. */
static int did(struct curve *c, int result)
{
    c->has_failed |= result <= 0;
    return result > 0;
}

static int curve_open(struct curve *c, enum curve_name name)
{
    BIGNUM **const numbers[] = {&c->p,     &c->a,      &c->b, &c->key_x,
                                &c->key_y, &c->secret, &c->r, &c->s,
                                &c->u,     &c->v,      &c->x};

    *c = (struct curve){.name = name, .ctx = BN_CTX_new()};
    if (!did(c, c->ctx != NULL)) {
        return 0;
    }
    BN_CTX_start(c->ctx);
    for (size_t i = 0; i < sizeof numbers / sizeof numbers[0]; i++) {
        *numbers[i] = BN_CTX_get(c->ctx);
    }
    c->group = EC_GROUP_new_by_curve_name(
        name == CURVE_SM2 ? NID_sm2 : NID_X9_62_prime256v1);
    /* After one failure, BN_CTX_get() keeps failing. */
    if (!did(c, c->x != NULL && c->group != NULL)) {
        return 0;
    }
    c->order = EC_GROUP_get0_order(c->group);
    c->key = EC_POINT_new(c->group);
    c->sum = EC_POINT_new(c->group);
    return did(c, c->key != NULL && c->sum != NULL) &&
           did(c, EC_GROUP_get_curve(c->group, c->p, c->a, c->b, c->ctx));
}

/* Freeing the context also wipes its numbers. */
static vt_status curve_close(struct curve *c)
{
    EC_POINT_free(c->key);
    EC_POINT_free(c->sum);
    EC_GROUP_free(c->group);
    BN_CTX_end(c->ctx);
    BN_CTX_free(c->ctx);
    return c->has_failed ? VT_E_NOMEM : VT_OK;
}

static int read_number(struct curve *c, const uint8_t *bytes, BIGNUM *out)
{
    return did(c, BN_bin2bn(bytes, CURVE_SCALAR_LEN, out) != NULL);
}

static int write_number(struct curve *c, const BIGNUM *number, uint8_t *out)
{
    return did(c, BN_bn2binpad(number, out, CURVE_SCALAR_LEN));
}

/* Accepts 1 to the group order minus 1. */
static int read_scalar(struct curve *c, const uint8_t *bytes, BIGNUM *out)
{
    return read_number(c, bytes, out) && !BN_is_zero(out) &&
           BN_cmp(out, c->order) < 0;
}

/* ---- keys ---------------------------------------------------------------- */

/* Both primes are 3 modulo 4, so a square root is the power (p + 1) / 4. Both
 * groups have prime order, so any point on the curve is a valid key. */
static int read_public_key(struct curve *c, struct vt_view pk)
{
    BIGNUM *const x = c->key_x;
    BIGNUM *const y = c->key_y;
    BIGNUM *const square = c->u;

    if (pk.len != CURVE_PK_LEN || (pk.ptr[0] != 2 && pk.ptr[0] != 3) ||
        !read_number(c, pk.ptr + 1, x) || BN_cmp(x, c->p) >= 0) {
        return 0;
    }
    if (!did(c, BN_sqr(square, x, c->ctx) && BN_add(square, square, c->a) &&
                    BN_mod_mul(square, square, x, c->p, c->ctx) &&
                    BN_mod_add(square, square, c->b, c->p, c->ctx) &&
                    BN_add(c->v, c->p, BN_value_one()) &&
                    BN_rshift(c->v, c->v, 2) &&
                    BN_mod_exp(y, square, c->v, c->p, c->ctx) &&
                    BN_mod_sqr(c->v, y, c->p, c->ctx)) ||
        BN_cmp(c->v, square) != 0) {
        return 0;
    }
    if (BN_is_odd(y) != (pk.ptr[0] == 3) && !did(c, BN_sub(y, c->p, y))) {
        return 0;
    }
    return did(c,
               EC_POINT_set_affine_coordinates(c->group, c->key, x, y, c->ctx));
}

static int read_secret_key(struct curve *c, const uint8_t *sk)
{
    BN_set_flags(c->secret, BN_FLG_CONSTTIME);
    /* SM2 divides by the key plus 1, which excludes the highest scalar. */
    return read_scalar(c, sk, c->secret) &&
           did(c, BN_sub(c->u, c->order, BN_value_one())) &&
           (c->name != CURVE_SM2 || BN_cmp(c->secret, c->u) != 0);
}

static int derive_public_key(struct curve *c)
{
    return did(c,
               EC_POINT_mul(c->group, c->key, c->secret, NULL, NULL, c->ctx) &&
                   EC_POINT_get_affine_coordinates(c->group, c->key, c->key_x,
                                                   c->key_y, c->ctx));
}

vt_status curve_keypair(enum curve_name name, const uint8_t *seed, uint8_t *sk,
                        uint8_t *pk)
{
    struct curve c;
    const int ok = curve_open(&c, name) && read_secret_key(&c, seed) &&
                   derive_public_key(&c) && write_number(&c, c.key_x, pk + 1);
    vt_status status;

    if (ok) {
        pk[0] = BN_is_odd(c.key_y) ? 3 : 2;
        memmove(sk, seed, CURVE_SCALAR_LEN);
    }
    status = curve_close(&c);
    return status == VT_OK && !ok ? VT_E_INVALID : status;
}

vt_status curve_pk_check(enum curve_name name, struct vt_view pk,
                         uint32_t *verdict)
{
    struct curve c;

    *verdict =
        curve_open(&c, name) && read_public_key(&c, pk) ? VT_GOOD : VT_BAD;
    return curve_close(&c);
}

/* ---- digests ------------------------------------------------------------- */

/* SM2 signs SM3(Z || message). Z is the hash of the identifier's length in
 * bits, the identifier, the curve and the public key. */
static int sm2_digest(struct curve *c, const uint8_t *msg, uint8_t *digest)
{
    static const char identifier[] = "\x00\x80"
                                     "1234567812345678";
    const BIGNUM *const numbers[] = {c->a, c->b,     c->u,
                                     c->v, c->key_x, c->key_y};
    uint8_t input[sizeof identifier - 1 + 6 * (size_t)CURVE_SCALAR_LEN];
    uint8_t z_and_msg[64];
    uint8_t *at = input + sizeof identifier - 1;
    int ok = did(c, EC_POINT_get_affine_coordinates(
                        c->group, EC_GROUP_get0_generator(c->group), c->u, c->v,
                        c->ctx));

    memcpy(input, identifier, sizeof identifier - 1);
    for (size_t i = 0; i < 6 && ok; i++, at += CURVE_SCALAR_LEN) {
        ok = write_number(c, numbers[i], at);
    }
    memcpy(z_and_msg + 32, msg, 32);
    return ok && did(c, EVP_Q_digest(NULL, "SM3", NULL, input, sizeof input,
                                     z_and_msg, NULL) &&
                            EVP_Q_digest(NULL, "SM3", NULL, z_and_msg,
                                         sizeof z_and_msg, digest, NULL));
}

static int make_digest(struct curve *c, const uint8_t *msg, uint8_t *digest)
{
    memcpy(digest, msg, 32);
    return c->name != CURVE_SM2 || sm2_digest(c, msg, digest);
}

/* ---- signing ------------------------------------------------------------- */

/* Returns NULL on failure. */
static EVP_PKEY *make_signing_key(const struct curve *c)
{
    const int is_sm2 = c->name == CURVE_SM2;
    char sm2[] = SN_sm2;
    char p256[] = SN_X9_62_prime256v1;
    uint8_t native[CURVE_SCALAR_LEN];
    OSSL_PARAM params[] = {
        OSSL_PARAM_construct_utf8_string(OSSL_PKEY_PARAM_GROUP_NAME,
                                         is_sm2 ? sm2 : p256, 0),
        OSSL_PARAM_BN(OSSL_PKEY_PARAM_PRIV_KEY, native, sizeof native),
        OSSL_PARAM_END};
    EVP_PKEY_CTX *ctx =
        EVP_PKEY_CTX_new_from_name(NULL, is_sm2 ? "SM2" : "EC", NULL);
    EVP_PKEY *key = NULL;

    if (ctx != NULL && BN_bn2nativepad(c->secret, native, sizeof native) > 0 &&
        EVP_PKEY_fromdata_init(ctx) == 1 &&
        EVP_PKEY_fromdata(ctx, &key, EVP_PKEY_KEYPAIR, params) != 1) {
        key = NULL;
    }
    OPENSSL_cleanse(native, sizeof native);
    EVP_PKEY_CTX_free(ctx);
    return key;
}

/* Sets r and s. */
static int sign_digest(struct curve *c, const uint8_t *digest)
{
    EVP_PKEY *key = make_signing_key(c);
    EVP_PKEY_CTX *ctx =
        key != NULL ? EVP_PKEY_CTX_new_from_pkey(NULL, key, NULL) : NULL;
    ECDSA_SIG *pair = NULL;
    uint8_t der[DER_SIG_MAX];
    const uint8_t *at = der;
    size_t len = sizeof der;
    int ok;

    if (ctx != NULL && EVP_PKEY_sign_init(ctx) == 1 &&
        EVP_PKEY_sign(ctx, der, &len, digest, 32) == 1) {
        pair = d2i_ECDSA_SIG(NULL, &at, (long)len);
    }
    ok = pair != NULL && BN_copy(c->r, ECDSA_SIG_get0_r(pair)) != NULL &&
         BN_copy(c->s, ECDSA_SIG_get0_s(pair)) != NULL;
    ECDSA_SIG_free(pair);
    EVP_PKEY_CTX_free(ctx);
    EVP_PKEY_free(key);
    return did(c, ok);
}

/* ECDSA accepts both s and its negative. Returns the lower one, or NULL. */
static const BIGNUM *low_s(struct curve *c)
{
    if (!did(c, BN_sub(c->v, c->order, c->s))) {
        return NULL;
    }
    return BN_cmp(c->s, c->v) < 0 ? c->s : c->v;
}

vt_status curve_sign(enum curve_name name, const uint8_t *sk,
                     const uint8_t msg[32], uint8_t sig[CURVE_SIG_LEN])
{
    struct curve c;
    uint8_t digest[32];
    const BIGNUM *s = NULL;
    vt_status status;
    int ok;

    if (curve_open(&c, name) && read_secret_key(&c, sk) &&
        (name != CURVE_SM2 || derive_public_key(&c)) &&
        make_digest(&c, msg, digest) && sign_digest(&c, digest)) {
        s = name == CURVE_SM2 ? c.s : low_s(&c);
    }
    ok = s != NULL && write_number(&c, c.r, sig) &&
         write_number(&c, s, sig + CURVE_SCALAR_LEN);
    status = curve_close(&c);
    return status == VT_OK && !ok ? VT_E_INVALID : status;
}

/* ---- verification -------------------------------------------------------- */

/* Sets x to the x coordinate of uG + vP, where P is the key. */
static int combine(struct curve *c, const BIGNUM *u, const BIGNUM *v)
{
    return did(c, EC_POINT_mul(c->group, c->sum, u, c->key, v, c->ctx)) &&
           !EC_POINT_is_at_infinity(c->group, c->sum) &&
           did(c, EC_POINT_get_affine_coordinates(c->group, c->sum, c->x, NULL,
                                                  c->ctx));
}

/* r = x((digest / s)G + (r / s)P), modulo the order. Anyone could sign a digest
 * of zero for any key, so that is refused. */
static int ecdsa_holds(struct curve *c, const uint8_t *digest)
{
    return low_s(c) == c->s && read_number(c, digest, c->u) &&
           did(c, BN_mod_inverse(c->v, c->s, c->order, c->ctx) != NULL &&
                      BN_mod_mul(c->u, c->u, c->v, c->order, c->ctx) &&
                      BN_mod_mul(c->v, c->r, c->v, c->order, c->ctx)) &&
           !BN_is_zero(c->u) && combine(c, c->u, c->v) &&
           did(c, BN_nnmod(c->v, c->x, c->order, c->ctx)) &&
           BN_cmp(c->v, c->r) == 0;
}

/* r = digest + x(sG + (r + s)P), modulo the order. */
static int sm2_holds(struct curve *c, const uint8_t *digest)
{
    return did(c, BN_mod_add(c->v, c->r, c->s, c->order, c->ctx)) &&
           !BN_is_zero(c->v) && combine(c, c->s, c->v) &&
           read_number(c, digest, c->u) &&
           did(c, BN_mod_add(c->v, c->u, c->x, c->order, c->ctx)) &&
           BN_cmp(c->v, c->r) == 0;
}

static int is_signed(struct curve *c, const struct vt_sig_item *item)
{
    uint8_t digest[32];

    return item->sig.len == CURVE_SIG_LEN &&
           read_scalar(c, item->sig.ptr, c->r) &&
           read_scalar(c, item->sig.ptr + CURVE_SCALAR_LEN, c->s) &&
           read_public_key(c, item->pk) && make_digest(c, item->msg, digest) &&
           (c->name == CURVE_SM2 ? sm2_holds(c, digest)
                                 : ecdsa_holds(c, digest));
}

vt_status curve_verify(enum curve_name name, struct vt_sig_item item,
                       uint32_t *verdict)
{
    struct curve c;

    *verdict = curve_open(&c, name) && is_signed(&c, &item) ? VT_GOOD : VT_BAD;
    return curve_close(&c);
}

vt_status curve_verify_many(enum curve_name name, struct vt_tab items,
                            uint8_t *verdicts)
{
    struct curve c;

    (void)curve_open(&c, name);
    for (uint32_t i = 0; i < items.count && !c.has_failed; i++) {
        verdicts[i] = is_signed(&c, VT_AT(struct vt_sig_item, items, i))
                          ? VT_GOOD
                          : VT_BAD;
    }
    return curve_close(&c);
}
