/* SPDX-License-Identifier: Apache-2.0
 *
 * cert_info.c - what a certificate says, whether a node may use it, and why
 * path checking refused one, in words an operator can act on.
 */
#include "identity/certs.h"

#include "base/bytes.h"
#include "base/status.h"
#include "base/utc.h"
#include "identity/cert_make.h"
#include "identity/cert_roles.h"
#include "identity/pem_file.h"
#include "identity/pkcs11.h"
#include "identity/trust.h"

#include <openssl/asn1.h>
#include <openssl/err.h>
#include <openssl/x509.h>
#include <openssl/x509v3.h>

#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

#define VERSION_3 2
#define OTHER_CA "comes from another CA"
#define RSA_BITS_MIN 2048
#define RSA_BITS_MAX 8192 /* the longest signature that signed.c carries */
#define LIFE_MAX_MS (INT64_C(4018) * 86400000) /* eleven years */

const char *vt_cert_expiry_cure(X509 *cert)
{
    if (cert == NULL || X509_check_ca(cert) == 0) {
        return "renew it with `vtchain ca renew NODE`";
    }
    /* Only issuers have a path length; a root may be cross-signed. */
    return X509_get_pathlen(cert) == 0
               ? "replace the issuer with `vtchain ca rotate NAME`, then "
                 "`vtchain ca renew NODE`"
               : "replace the root with `vtchain ca rotate NAME --root`, then "
                 "`vtchain ca renew NODE`; install ca.crt too";
}

int64_t vt_cert_time_ms(const ASN1_TIME *t)
{
    static const struct tm epoch = {.tm_year = 70, .tm_mday = 1};
    struct tm tm = {0};
    int days = 0;
    int seconds = 0;

    /* The ledger uses this, and timegm() fails after 2038 where time_t has 32
     * bits. */
    return t != NULL && ASN1_TIME_to_tm(t, &tm) == 1 &&
                   OPENSSL_gmtime_diff(&days, &seconds, &epoch, &tm) == 1
               ? ((int64_t)days * 86400 + seconds) * 1000
               : 0;
}

void vt_cert_id(X509 *cert, struct vt_hash *out)
{
    unsigned char *der = NULL;
    int len = i2d_re_X509_tbs(cert, &der);

    memset(out, 0, sizeof *out);
    if (len > 0) {
        vt_hash_bytes("VTC/certificate/1", der, (size_t)len, out);
    }
    OPENSSL_free(der);
}

void vt_cert_info_of(X509 *cert, struct vt_cert_info *out)
{
    struct vt_hash id;
    unsigned char digest[EVP_MAX_MD_SIZE];
    unsigned int len = 0;
    const X509_NAME *subject = X509_get_subject_name(cert);
    const ASN1_INTEGER *serial = X509_get0_serialNumber(cert);
    size_t serial_len = (size_t)ASN1_STRING_length(serial);

    memset(out, 0, sizeof *out);
    (void)vt_cert_name_part(subject, NID_commonName, out->subject,
                            sizeof out->subject);
    (void)vt_cert_name_part(X509_get_issuer_name(cert), NID_commonName,
                            out->issuer, sizeof out->issuer);
    (void)vt_cert_name_part(subject, NID_organizationName, out->organisation,
                            sizeof out->organisation);
    (void)vt_cert_name_warning(subject, out->warning);
    (void)vt_cert_roles_of(cert, &out->roles);
    out->not_before_ms = vt_cert_time_ms(X509_get0_notBefore(cert));
    out->not_after_ms = vt_cert_time_ms(X509_get0_notAfter(cert));
    if (serial_len <= 20) {
        vt_hex_encode(ASN1_STRING_get0_data(serial), serial_len, out->serial);
    }
    if (X509_digest(cert, EVP_sha256(), digest, &len) == 1 && len == 32) {
        vt_hex_encode(digest, len, out->fingerprint);
    }
    vt_cert_id(cert, &id);
    vt_hex_encode(id.b, sizeof id.b, out->id);
    out->is_ca = X509_check_ca(cert) > 0;
}

vt_status vt_cert_info_load(const char *path, struct vt_cert_info *out,
                            struct vt_err *err)
{
    STACK_OF(X509) *certs = NULL;
    vt_status status = vt_pem_read_chain(path, &certs, err);

    if (status == VT_OK) {
        vt_cert_info_of(sk_X509_value(certs, 0), out);
    }
    sk_X509_pop_free(certs, X509_free);
    return status;
}

static int key_ok(const EVP_PKEY *key)
{
    char group[32] = "";

    if (key == NULL) {
        return 0;
    }
    if (EVP_PKEY_is_a(key, "RSA") || EVP_PKEY_is_a(key, "RSA-PSS")) {
        return EVP_PKEY_get_bits(key) >= RSA_BITS_MIN &&
               EVP_PKEY_get_bits(key) <= RSA_BITS_MAX;
    }
    if (EVP_PKEY_is_a(key, "EC")) {
        (void)EVP_PKEY_get_group_name(key, group, sizeof group, NULL);
    }
    return EVP_PKEY_is_a(key, "ED25519") || EVP_PKEY_is_a(key, "SM2") ||
           strcmp(group, "prime256v1") == 0 ||
           strcmp(group, "secp384r1") == 0 || strcmp(group, "secp521r1") == 0;
}

/* What the key may be used for, and for how long. */
static vt_status check_use(X509 *cert, const struct vt_cert_info *info,
                           struct vt_err *err)
{
    const uint32_t both = XKU_SSL_SERVER | XKU_SSL_CLIENT;
    const uint32_t flags = X509_get_extension_flags(cert);

    if ((flags & EXFLAG_XKUSAGE) == 0 ||
        (X509_get_extended_key_usage(cert) & both) != both) {
        return vt_err_set(err, VT_E_DENIED,
                          "the certificate of %s is not for TLS server and "
                          "client: its extended key usage must name both",
                          info->subject);
    }
    if ((flags & EXFLAG_KUSAGE) == 0 ||
        (X509_get_key_usage(cert) & KU_DIGITAL_SIGNATURE) == 0) {
        return vt_err_set(err, VT_E_DENIED,
                          "the certificate of %s may not sign: its key usage "
                          "must name digitalSignature",
                          info->subject);
    }
    if (!key_ok(X509_get0_pubkey(cert))) {
        return vt_err_set(err, VT_E_DENIED,
                          "the certificate of %s has a key that is not P-256, "
                          "P-384, P-521, RSA of %d to %d bits, Ed25519 or SM2: "
                          "issue one with such a key",
                          info->subject, RSA_BITS_MIN, RSA_BITS_MAX);
    }
    if (info->not_after_ms - info->not_before_ms > LIFE_MAX_MS) {
        return vt_err_set(err, VT_E_DENIED,
                          "the certificate of %s is valid for more than 11 "
                          "years: issue a shorter one",
                          info->subject);
    }
    return VT_OK;
}

vt_status vt_cert_check_node(X509 *cert, struct vt_err *err)
{
    struct vt_cert_info info;
    uint32_t roles;

    vt_cert_info_of(cert, &info);
    if (!vt_node_name_ok(info.subject)) {
        return vt_err_set(err, VT_E_DENIED,
                          "its common name '%s' is not a node's name",
                          info.subject);
    }
    if (X509_get_version(cert) != VERSION_3 || info.is_ca) {
        return vt_err_set(err, VT_E_DENIED,
                          "the certificate of %s is a CA certificate or not "
                          "X.509 v3: issue one for the node",
                          info.subject);
    }
    if (X509_check_host(cert, info.subject, 0,
                        X509_CHECK_FLAG_NEVER_CHECK_SUBJECT |
                            X509_CHECK_FLAG_NO_WILDCARDS,
                        NULL) != 1) {
        return vt_err_set(err, VT_E_DENIED,
                          "the certificate of %s does not carry that name as "
                          "DNS name too: issue a new one",
                          info.subject);
    }
    if (!vt_cert_roles_of(cert, &roles)) {
        return vt_err_set(
            err, VT_E_DENIED,
            "the certificate of %s has malformed roles: issue a new one",
            info.subject);
    }
    return check_use(cert, &info, err);
}

vt_status vt_cert_check_path(const char *path, struct vt_err *err)
{
    STACK_OF(X509) *certs = NULL;
    vt_status status = vt_pem_read_chain(path, &certs, err);

    if (status == VT_OK) {
        status = vt_cert_check_node(sk_X509_value(certs, 0), err);
    }
    sk_X509_pop_free(certs, X509_free);
    return status;
}

static int has_root(STACK_OF(X509) * certs)
{
    for (int i = 0; i < sk_X509_num(certs); i++) {
        if (X509_self_signed(sk_X509_value(certs, i), 0) == 1) {
            return 1;
        }
    }
    return 0;
}

/* err holds the reason of path validation, which is kept unless the path is
 * incomplete. */
static vt_status explain_path(const struct vt_cert_files *files, X509 *cert,
                              struct vt_err *err)
{
    STACK_OF(X509) *cas = NULL;
    char issuer[65];
    char root[65];

    if (err == NULL || vt_pem_read_certs(files->ca, &cas, NULL) != VT_OK) {
        return VT_E_DENIED;
    }
    vt_cert_label(X509_get_issuer_name(cert), issuer);
    vt_cert_label(X509_get_subject_name(sk_X509_value(cas, 0)), root);
    if (!has_root(cas)) {
        (void)vt_err_set(err, VT_E_DENIED,
                         "%.80s holds '%s' but no root certificate: add the "
                         "self-signed certificate at the top of the CA",
                         files->ca, root);
    } else if (strstr(err->text, OTHER_CA) != NULL) {
        (void)vt_err_set(err, VT_E_DENIED,
                         "%.80s was issued by '%s', not by the CA '%s' in "
                         "%.60s: use one CA, and append its intermediate "
                         "certificates to the first file",
                         files->cert, issuer, root, files->ca);
    } else {
        (void)vt_err_wrap(err, "%.80s", files->cert);
    }
    sk_X509_pop_free(cas, X509_free);
    return VT_E_DENIED;
}

/* Through the other certificates of the file up to a root of ours. */
static vt_status check_issued(const struct vt_cert_files *files,
                              STACK_OF(X509) * certs, struct vt_err *err)
{
    struct vt_trust *trust = vt_trust_new();
    vt_status status = trust == NULL ? vt_err_set(err, VT_E_NOMEM, "no memory")
                                     : vt_trust_load(trust, files->ca, "", err);

    if (status == VT_OK &&
        vt_trust_again(trust, sk_X509_value(certs, 0), certs, err) != VT_OK) {
        status = explain_path(files, sk_X509_value(certs, 0), err);
    }
    vt_trust_free(trust);
    return status;
}

vt_status vt_cert_check_files(const struct vt_cert_files *files,
                              struct vt_cert_info *out, EVP_PKEY **out_key,
                              struct vt_err *err)
{
    STACK_OF(X509) *certs = NULL;
    EVP_PKEY *key = NULL;
    vt_status status = vt_pem_read_chain(files->cert, &certs, err);

    if (status == VT_OK) {
        status = vt_pkcs11_is_uri(files->key)
                     ? vt_pkcs11_key(files->key, files->password, &key, err)
                     : vt_pem_read_key(files->key, files->password, &key, err);
    }
    if (status == VT_OK &&
        X509_check_private_key(sk_X509_value(certs, 0), key) != 1) {
        ERR_clear_error();
        status = vt_err_set(err, VT_E_DENIED, "%.*s is not the key of %.100s",
                            vt_pkcs11_shown_len(files->key), files->key,
                            files->cert);
    }
    if (status == VT_OK) {
        status = check_issued(files, certs, err);
    }
    if (status == VT_OK) {
        status = vt_cert_check_node(sk_X509_value(certs, 0), err);
    }
    if (status == VT_OK) {
        vt_cert_info_of(sk_X509_value(certs, 0), out);
    }
    sk_X509_pop_free(certs, X509_free);
    if (status == VT_OK && out_key != NULL) {
        *out_key = key;
        return VT_OK;
    }
    EVP_PKEY_free(key);
    return status;
}

static const char *date_text(int64_t ms, char out[32])
{
    char text[VT_UTC_SIZE];

    (void)snprintf(out, 32, "%.*s UTC", (int)VT_UTC_MINUTES_LEN,
                   vt_utc_format(ms, ' ', text));
    return out;
}

/* What fits behind "certificate of 'name' ". */
static const struct {
    int error;
    const char *text;
} faults[] = {
    {X509_V_ERR_INVALID_PURPOSE, "is not for TLS between nodes: its extended "
                                 "key usage must name server and client"},
    {X509_V_ERR_INVALID_CA, "is not a CA certificate, but signed another one: "
                            "issue that one from the CA"},
    {X509_V_ERR_KEYUSAGE_NO_CERTSIGN,
     "may not sign others, but did: issue that one from the CA"},
    {X509_V_ERR_PATH_LENGTH_EXCEEDED,
     "may sign nodes only, but signed a CA certificate"},
    {X509_V_ERR_CA_KEY_TOO_SMALL, "has a weak key: a CA needs RSA of 2048 bits "
                                  "or more, or an elliptic curve"},
    {X509_V_ERR_CA_MD_TOO_WEAK,
     "is signed with SHA-1 or MD5: issue it with SHA-256 or better"},
    {X509_V_ERR_CERT_REVOKED, "is revoked: it needs a new one"},
    {X509_V_ERR_CRL_SIGNATURE_FAILURE,
     "cannot be checked: its issuer's CRL in [network] crl has an invalid "
     "signature; install a new one (`vtchain ca crl`)"},
    {X509_V_ERR_UNHANDLED_CRITICAL_EXTENSION,
     "has a critical extension unknown here: issue it without, or bring this "
     "node up to date"},
};

static const char *fault_text(int error)
{
    for (size_t i = 0; i < sizeof faults / sizeof faults[0]; i++) {
        if (faults[i].error == error) {
            return faults[i].text;
        }
    }
    return NULL;
}

void vt_cert_explain(X509 *cert, int x509_error, int64_t now_ms, char *out,
                     size_t len)
{
    struct vt_cert_info info = {.subject = ""};
    const char *fault = fault_text(x509_error);
    char issuer[65] = "";
    char when[32];
    char now[32];

    if (cert != NULL) {
        vt_cert_info_of(cert, &info);
        vt_cert_label(X509_get_issuer_name(cert), issuer);
    }
    switch (x509_error) {
    case X509_V_ERR_CERT_HAS_EXPIRED:
        (void)snprintf(out, len,
                       "certificate of '%s' expired %s, now is %s: %s, "
                       "or set the clock",
                       info.subject, date_text(info.not_after_ms, when),
                       date_text(now_ms, now), vt_cert_expiry_cure(cert));
        return;
    case X509_V_ERR_CERT_NOT_YET_VALID:
        (void)snprintf(out, len,
                       "certificate of '%s' is valid only from %s, now is %s: "
                       "set the clock",
                       info.subject, date_text(info.not_before_ms, when),
                       date_text(now_ms, now));
        return;
    case X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT:
    case X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT_LOCALLY:
    case X509_V_ERR_UNABLE_TO_VERIFY_LEAF_SIGNATURE:
    case X509_V_ERR_DEPTH_ZERO_SELF_SIGNED_CERT:
    case X509_V_ERR_SELF_SIGNED_CERT_IN_CHAIN:
    case X509_V_ERR_CERT_SIGNATURE_FAILURE:
        (void)snprintf(out, len,
                       "certificate of '%s' " OTHER_CA ", '%s': all "
                       "nodes need certificates of one",
                       info.subject, issuer);
        return;
    case X509_V_ERR_HOSTNAME_MISMATCH:
        (void)snprintf(out, len,
                       "another node than expected: the certificate is that of "
                       "'%s': correct [peers] or the certificate",
                       info.subject);
        return;
    default:
        (void)snprintf(out, len, "certificate of '%s' %s%s", info.subject,
                       fault == NULL ? "refused: " : "",
                       fault == NULL ? X509_verify_cert_error_string(x509_error)
                                     : fault);
        return;
    }
}
