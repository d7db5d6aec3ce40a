/* SPDX-License-Identifier: Apache-2.0
 *
 * response.c - see response.h.
 */
#include "response.h"

#include <openssl/cms.h>
#include <openssl/err.h>
#include <openssl/ess.h>
#include <openssl/x509v3.h>

#include <stdio.h>
#include <string.h>

#define MALFORMED "it is malformed"

/* Always returns 0, for the caller to pass on. */
static int refuse(char why[TOKEN_WHY_MAX], const char *reason)
{
    (void)snprintf(why, TOKEN_WHY_MAX, "%s",
                   reason == NULL ? MALFORMED : reason);
    return 0;
}

static int refuse_as_openssl(char why[TOKEN_WHY_MAX])
{
    return refuse(why, ERR_reason_error_string(ERR_peek_last_error()));
}

/* ---- the status ---------------------------------------------------------- */

/* The authority's own words end up in logs, so control characters are replaced.
 * So is all else beyond ASCII, which cannot then be cut inside a character. */
static void append(char why[TOKEN_WHY_MAX], const void *text, size_t len)
{
    const uint8_t *bytes = text;
    size_t used = strlen(why);

    for (size_t i = 0; i < len && used + 1 < TOKEN_WHY_MAX; i++) {
        why[used++] =
            (char)(bytes[i] >= ' ' && bytes[i] <= '~' ? bytes[i] : '?');
    }
    why[used] = '\0';
}

static void explain_status(const TS_STATUS_INFO *info, long status,
                           char why[TOKEN_WHY_MAX])
{
    static const char *const statuses[] = {
        [TS_STATUS_REJECTION] = "rejection",
        [TS_STATUS_WAITING] = "waiting",
        [TS_STATUS_REVOCATION_WARNING] = "revocationWarning",
        [TS_STATUS_REVOCATION_NOTIFICATION] = "revocationNotification"};
    static const char *const failures[] = {
        [TS_INFO_BAD_ALG] = ", badAlg",
        [TS_INFO_BAD_REQUEST] = ", badRequest",
        [TS_INFO_BAD_DATA_FORMAT] = ", badDataFormat",
        [TS_INFO_TIME_NOT_AVAILABLE] = ", timeNotAvailable",
        [TS_INFO_UNACCEPTED_POLICY] = ", unacceptedPolicy",
        [TS_INFO_UNACCEPTED_EXTENSION] = ", unacceptedExtension",
        [TS_INFO_ADD_INFO_NOT_AVAILABLE] = ", addInfoNotAvailable",
        [TS_INFO_SYSTEM_FAILURE] = ", systemFailure"};
    const ASN1_BIT_STRING *bits = TS_STATUS_INFO_get0_failure_info(info);
    const STACK_OF(ASN1_UTF8STRING) *texts = TS_STATUS_INFO_get0_text(info);
    const int is_known = status >= TS_STATUS_REJECTION &&
                         status <= TS_STATUS_REVOCATION_NOTIFICATION;

    (void)snprintf(why, TOKEN_WHY_MAX, "status %s",
                   is_known ? statuses[status] : "unknown");
    for (int bit = 0; bits != NULL && bit <= TS_INFO_SYSTEM_FAILURE; bit++) {
        if (failures[bit] != NULL && ASN1_BIT_STRING_get_bit(bits, bit)) {
            append(why, failures[bit], strlen(failures[bit]));
        }
    }
    for (int i = 0; i < sk_ASN1_UTF8STRING_num(texts); i++) {
        const ASN1_UTF8STRING *text = sk_ASN1_UTF8STRING_value(texts, i);

        append(why, ": ", 2);
        append(why, ASN1_STRING_get0_data(text),
               (size_t)ASN1_STRING_length(text));
    }
}

static int is_granted(const ASN1_TYPE *field, char why[TOKEN_WHY_MAX])
{
    const ASN1_STRING *der = field != NULL && field->type == V_ASN1_SEQUENCE
                                 ? field->value.sequence
                                 : NULL;
    const unsigned char *at = der == NULL ? NULL : ASN1_STRING_get0_data(der);
    TS_STATUS_INFO *info =
        at == NULL ? NULL
                   : d2i_TS_STATUS_INFO(NULL, &at, ASN1_STRING_length(der));
    long status;
    int good;

    if (info == NULL) {
        return refuse(why, MALFORMED);
    }
    status = ASN1_INTEGER_get(TS_STATUS_INFO_get0_status(info));
    good = status == TS_STATUS_GRANTED || status == TS_STATUS_GRANTED_WITH_MODS;
    if (!good) {
        explain_status(info, status, why);
    }
    TS_STATUS_INFO_free(info);
    return good;
}

/* ---- the signer ---------------------------------------------------------- */

/* OpenSSL's own check takes a time_t, which ends in 2038 on 32-bit systems.
 * A comparison gives -2 for a malformed time. */
static int validity_at(const X509 *cert, const ASN1_TIME *at)
{
    if (ASN1_TIME_compare(at, X509_get0_notBefore(cert)) < 0) {
        return X509_V_ERR_CERT_NOT_YET_VALID;
    }
    return ASN1_TIME_compare(X509_get0_notAfter(cert), at) > 0
               ? X509_V_OK
               : X509_V_ERR_CERT_HAS_EXPIRED;
}

/* Leaves the certificates that a path may use at this time, so that a renewed
 * one is found beside its predecessor. Returns why one was dropped, or 0. */
static int keep_valid(STACK_OF(X509) * certs, const ASN1_TIME *at)
{
    int reason = X509_V_OK;

    for (int i = sk_X509_num(certs) - 1; i >= 0; i--) {
        const int error = validity_at(sk_X509_value(certs, i), at);

        if (error != X509_V_OK) {
            reason = error;
            X509_free(sk_X509_delete(certs, i));
        }
    }
    return reason;
}

static int refuse_certificate(char why[TOKEN_WHY_MAX], int error)
{
    (void)snprintf(why, TOKEN_WHY_MAX, "certificate verify error: %s",
                   X509_verify_cert_error_string(error));
    return 0;
}

static int is_pinned(const struct timestamp_pins *pins, const X509 *cert)
{
    uint8_t sha256[EVP_MAX_MD_SIZE];
    unsigned len = 0;

    if (X509_digest(cert, EVP_sha256(), sha256, &len) != 1) {
        return 0;
    }
    for (uint32_t i = 0; i < pins->count; i++) {
        if (memcmp(pins->sha256[i], sha256, 32) == 0) {
            return 1;
        }
    }
    return 0;
}

/* Returns how many of the token's certificates a pin stands for. */
static int add_pinned(X509_STORE *store, STACK_OF(X509) * certs,
                      const struct timestamp_pins *pins)
{
    int count = 0;

    for (int i = 0; i < sk_X509_num(certs); i++) {
        X509 *cert = sk_X509_value(certs, i);

        count += is_pinned(pins, cert) && X509_STORE_add_cert(store, cert) == 1;
    }
    return count;
}

/* NULL unless the attribute is present exactly once, with one value. */
static void *signed_attribute(const CMS_SignerInfo *signer, int nid, int type)
{
    return CMS_signed_get0_data_by_OBJ(signer, OBJ_nid2obj(nid), -3, type);
}

static void *signed_item(const CMS_SignerInfo *signer, int nid,
                         const ASN1_ITEM *item)
{
    const ASN1_STRING *der = signed_attribute(signer, nid, V_ASN1_SEQUENCE);

    return der == NULL ? NULL : ASN1_item_unpack(der, item);
}

/* The signature must name its certificate (RFC 3161 2.4.1, RFC 5816). */
static int names_certificate(const CMS_SignerInfo *signer,
                             STACK_OF(X509) * path)
{
    ESS_SIGNING_CERT *v1 =
        signed_item(signer, NID_id_smime_aa_signingCertificate,
                    ASN1_ITEM_rptr(ESS_SIGNING_CERT));
    ESS_SIGNING_CERT_V2 *v2 =
        signed_item(signer, NID_id_smime_aa_signingCertificateV2,
                    ASN1_ITEM_rptr(ESS_SIGNING_CERT_V2));
    const int good = OSSL_ESS_check_signing_certs(v1, v2, path, 1) > 0;

    ESS_SIGNING_CERT_free(v1);
    ESS_SIGNING_CERT_V2_free(v2);
    return good;
}

static int check_path(X509_STORE_CTX *ctx, const CMS_SignerInfo *signer,
                      char why[TOKEN_WHY_MAX])
{
    X509_STORE_CTX_set_flags(ctx, X509_V_FLAG_PARTIAL_CHAIN |
                                      X509_V_FLAG_NO_CHECK_TIME);
    if (X509_STORE_CTX_set_purpose(ctx, X509_PURPOSE_TIMESTAMP_SIGN) != 1 ||
        X509_verify_cert(ctx) != 1) {
        return refuse_certificate(why, X509_STORE_CTX_get_error(ctx));
    }
    return names_certificate(signer, X509_STORE_CTX_get0_chain(ctx)) ||
           refuse_as_openssl(why);
}

/* The certificates are judged as of the stamp's own time. */
static int is_trusted(CMS_ContentInfo *token, CMS_SignerInfo *signer,
                      const ASN1_TIME *at, const struct timestamp_pins *pins,
                      char why[TOKEN_WHY_MAX])
{
    STACK_OF(X509) *certs = CMS_get1_certs(token);
    X509_STORE *store = X509_STORE_new();
    X509_STORE_CTX *ctx = X509_STORE_CTX_new();
    const int dropped = keep_valid(certs, at);
    X509 *cert = NULL;
    int good;

    CMS_SignerInfo_get0_algs(signer, NULL, &cert, NULL, NULL);
    if (store == NULL || ctx == NULL ||
        X509_STORE_CTX_init(ctx, store, cert, certs) != 1) {
        good = refuse(why, "no memory");
    } else if (validity_at(cert, at) != X509_V_OK) {
        good = refuse_certificate(why, validity_at(cert, at));
    } else if (add_pinned(store, certs, pins) == 0) {
        good = dropped != X509_V_OK
                   ? refuse_certificate(why, dropped)
                   : refuse(why, "none of its certificates has a fingerprint "
                                 "that `trust` names");
    } else {
        good = check_path(ctx, signer, why);
    }
    X509_STORE_CTX_free(ctx);
    X509_STORE_free(store);
    sk_X509_pop_free(certs, X509_free);
    return good;
}

/* ---- the token ----------------------------------------------------------- */

/* NULL unless there is exactly one signer, and it has signed a TSTInfo. */
static CMS_SignerInfo *only_signer(CMS_ContentInfo *token)
{
    STACK_OF(CMS_SignerInfo) *all = CMS_get0_SignerInfos(token);
    CMS_SignerInfo *signer = sk_CMS_SignerInfo_num(all) == 1
                                 ? sk_CMS_SignerInfo_value(all, 0)
                                 : NULL;

    if (signer == NULL ||
        OBJ_obj2nid(CMS_get0_eContentType(token)) != NID_id_smime_ct_TSTInfo ||
        OBJ_obj2nid(
            signed_attribute(signer, NID_pkcs9_contentType, V_ASN1_OBJECT)) !=
            NID_id_smime_ct_TSTInfo) {
        return NULL;
    }
    return signer;
}

static TS_TST_INFO *open_token(CMS_ContentInfo *token,
                               const struct timestamp_pins *pins,
                               char why[TOKEN_WHY_MAX])
{
    CMS_SignerInfo *signer = token == NULL ? NULL : only_signer(token);
    ASN1_OCTET_STRING **content =
        signer == NULL ? NULL : CMS_get0_content(token);
    const unsigned char *at;
    TS_TST_INFO *info;

    if (content == NULL || *content == NULL) {
        (void)refuse(why, MALFORMED);
        return NULL;
    }
    if (CMS_verify(token, NULL, NULL, NULL, NULL,
                   CMS_BINARY | CMS_NO_SIGNER_CERT_VERIFY) != 1) {
        (void)refuse_as_openssl(why);
        return NULL;
    }
    at = ASN1_STRING_get0_data(*content);
    info = d2i_TS_TST_INFO(NULL, &at, ASN1_STRING_length(*content));
    if (info == NULL || TS_TST_INFO_get_version(info) != 1) {
        (void)refuse(why, MALFORMED);
    } else if (is_trusted(token, signer, TS_TST_INFO_get_time(info), pins,
                          why)) {
        return info;
    }
    TS_TST_INFO_free(info);
    return NULL;
}

TS_TST_INFO *timestamp_open_response(struct vt_view response,
                                     const struct timestamp_pins *pins,
                                     char why[TOKEN_WHY_MAX])
{
    const unsigned char *at = response.ptr;
    ASN1_SEQUENCE_ANY *fields =
        response.len == 0
            ? NULL
            : d2i_ASN1_SEQUENCE_ANY(NULL, &at, (long)response.len);
    TS_TST_INFO *info = NULL;

    if (fields == NULL || at != response.ptr + response.len ||
        sk_ASN1_TYPE_num(fields) > 2) {
        (void)refuse(why, MALFORMED);
    } else if (is_granted(sk_ASN1_TYPE_value(fields, 0), why)) {
        CMS_ContentInfo *token = ASN1_TYPE_unpack_sequence(
            ASN1_ITEM_rptr(CMS_ContentInfo), sk_ASN1_TYPE_value(fields, 1));

        info = open_token(token, pins, why);
        CMS_ContentInfo_free(token);
    }
    sk_ASN1_TYPE_pop_free(fields, ASN1_TYPE_free);
    return info;
}
