/* SPDX-License-Identifier: Apache-2.0
 *
 * x509_signature.c - see x509_signature.h.
 */
#include "identity/x509_signature.h"

#include <openssl/err.h>

#include <string.h>

#define ASN1_HEADER_ERROR 0x80

static int is_sm2(const EVP_PKEY *key)
{
    return key != NULL && EVP_PKEY_is_a(key, "SM2");
}

static int set_id(EVP_MD_CTX *ctx, enum vt_sm2_id id)
{
    const char *text = id == VT_SM2_ID_STANDARD ? "1234567812345678" : "";

    return EVP_PKEY_CTX_set1_id(EVP_MD_CTX_get_pkey_ctx(ctx), text,
                                (int)strlen(text)) > 0;
}

/* ---- signing ------------------------------------------------------------- */

static const EVP_MD *digest_of(const EVP_PKEY *key)
{
    if (EVP_PKEY_is_a(key, "ED25519")) {
        return NULL;
    }
    if (EVP_PKEY_is_a(key, "EC") && EVP_PKEY_get_bits(key) >= 384) {
        return EVP_sha384();
    }
    return is_sm2(key) ? EVP_sm3() : EVP_sha256();
}

static EVP_MD_CTX *new_signer(EVP_PKEY *key, enum vt_sm2_id id)
{
    EVP_MD_CTX *ctx = EVP_MD_CTX_new();

    if (ctx != NULL &&
        EVP_DigestSignInit(ctx, NULL, digest_of(key), NULL, key) == 1 &&
        (!is_sm2(key) || set_id(ctx, id))) {
        return ctx;
    }
    EVP_MD_CTX_free(ctx);
    return NULL;
}

int vt_x509_sign_cert(X509 *cert, EVP_PKEY *key, enum vt_sm2_id id)
{
    EVP_MD_CTX *ctx = new_signer(key, id);
    const int is_signed = ctx != NULL && X509_sign_ctx(cert, ctx) > 0;

    EVP_MD_CTX_free(ctx);
    return is_signed;
}

int vt_x509_sign_crl(X509_CRL *crl, EVP_PKEY *key, enum vt_sm2_id id)
{
    EVP_MD_CTX *ctx = new_signer(key, id);
    const int is_signed = ctx != NULL && X509_CRL_sign_ctx(crl, ctx) > 0;

    EVP_MD_CTX_free(ctx);
    return is_signed;
}

int vt_x509_sign_request(X509_REQ *request, EVP_PKEY *key)
{
    EVP_MD_CTX *ctx = new_signer(key, VT_SM2_ID_STANDARD);
    const int is_signed = ctx != NULL && X509_REQ_sign_ctx(request, ctx) > 0;

    EVP_MD_CTX_free(ctx);
    return is_signed;
}

/* ---- verifying ----------------------------------------------------------- */

/* OpenSSL takes no identifier for a CRL, and that of a certificate would change
 * an object that threads share. So the signed bytes are verified directly. */
struct signed_object {
    const void *value;
    const ASN1_ITEM *type;
    const ASN1_BIT_STRING *signature;
    const X509_ALGOR *algorithm;
};

/* Moves *der to the contents of an element, and makes *len their length. */
static int enter(const unsigned char **der, long *len)
{
    int tag;
    int tag_class;

    return (ASN1_get_object(der, len, &tag, &tag_class, *len) &
            ASN1_HEADER_ERROR) == 0;
}

/* The signed part is the first element of the outer sequence. */
static int verify_der(EVP_MD_CTX *ctx, const ASN1_BIT_STRING *signature,
                      const unsigned char *der, long len)
{
    const unsigned char *start;

    if (len <= 0 || !enter(&der, &len)) {
        return 0;
    }
    start = der;
    return enter(&der, &len) &&
           EVP_DigestVerify(ctx, ASN1_STRING_get0_data(signature),
                            (size_t)ASN1_STRING_length(signature), start,
                            (size_t)(der - start + len)) == 1;
}

static int verify_sm2(const struct signed_object *object, EVP_PKEY *key,
                      enum vt_sm2_id id)
{
    unsigned char *der = NULL;
    EVP_MD_CTX *ctx;
    int is_valid;
    int len;

    if (!is_sm2(key) ||
        OBJ_obj2nid(object->algorithm->algorithm) != NID_SM2_with_SM3) {
        return 0;
    }
    len = ASN1_item_i2d(object->value, &der, object->type);
    ctx = EVP_MD_CTX_new();
    is_valid = ctx != NULL &&
               EVP_DigestVerifyInit(ctx, NULL, EVP_sm3(), NULL, key) == 1 &&
               set_id(ctx, id) && verify_der(ctx, object->signature, der, len);
    EVP_MD_CTX_free(ctx);
    OPENSSL_free(der);
    /* A failed attempt that stayed in the queue would end a TLS handshake. */
    ERR_clear_error();
    return is_valid;
}

int vt_sm2_verify_cert(X509 *cert, X509 *issuer, enum vt_sm2_id id)
{
    struct signed_object object = {.value = cert, .type = ASN1_ITEM_rptr(X509)};

    X509_get0_signature(&object.signature, &object.algorithm, cert);
    return X509_ALGOR_cmp(object.algorithm, X509_get0_tbs_sigalg(cert)) == 0 &&
           verify_sm2(&object, X509_get0_pubkey(issuer), id);
}

int vt_sm2_verify_crl(X509_CRL *crl, X509 *issuer, enum vt_sm2_id id)
{
    struct signed_object object = {.value = crl,
                                   .type = ASN1_ITEM_rptr(X509_CRL)};

    X509_CRL_get0_signature(crl, &object.signature, &object.algorithm);
    return verify_sm2(&object, X509_get0_pubkey(issuer), id);
}

int vt_x509_verify_crl(X509_CRL *crl, X509 *issuer)
{
    return vt_sm2_verify_crl(crl, issuer, VT_SM2_ID_STANDARD) ||
           vt_sm2_verify_crl(crl, issuer, VT_SM2_ID_EMPTY) ||
           X509_CRL_verify(crl, X509_get0_pubkey(issuer)) == 1;
}

int vt_x509_verify_request(X509_REQ *request)
{
    struct signed_object object = {.value = request,
                                   .type = ASN1_ITEM_rptr(X509_REQ)};
    EVP_PKEY *key = X509_REQ_get0_pubkey(request);

    X509_REQ_get0_signature(request, &object.signature, &object.algorithm);
    return verify_sm2(&object, key, VT_SM2_ID_STANDARD) ||
           verify_sm2(&object, key, VT_SM2_ID_EMPTY) ||
           X509_REQ_verify(request, key) == 1;
}

static int is_refused_for_id(X509_STORE_CTX *ctx)
{
    const STACK_OF(X509) *chain = X509_STORE_CTX_get0_chain(ctx);
    const int depth = X509_STORE_CTX_get_error_depth(ctx);
    X509_CRL *crl = X509_STORE_CTX_get0_current_crl(ctx);
    X509 *cert = sk_X509_value(chain, depth);
    X509 *issuer;

    switch (X509_STORE_CTX_get_error(ctx)) {
    case X509_V_ERR_CERT_SIGNATURE_FAILURE:
        issuer = sk_X509_value(chain, depth + 1);
        return issuer != NULL &&
               (vt_sm2_verify_cert(cert, issuer, VT_SM2_ID_STANDARD) ||
                vt_sm2_verify_cert(cert, issuer, VT_SM2_ID_EMPTY));
    case X509_V_ERR_CRL_SIGNATURE_FAILURE:
        issuer = X509_STORE_CTX_get0_current_issuer(ctx);
        return crl != NULL && issuer != NULL && vt_x509_verify_crl(crl, issuer);
    default:
        return 0;
    }
}

int vt_sm2_verify_callback(int is_valid, X509_STORE_CTX *ctx)
{
    if (!is_valid && is_refused_for_id(ctx)) {
        X509_STORE_CTX_set_error(ctx, X509_V_OK);
        return 1;
    }
    return is_valid;
}
