/* SPDX-License-Identifier: Apache-2.0
 *
 * cert_make.c - one way to make a certificate, whoever it is for.
 */
#include "identity/cert_make.h"

#include "base/bytes.h"
#include "base/status.h"
#include "base/utf8.h"
#include "identity/cert_hosts.h"
#include "identity/cert_roles.h"

#include <openssl/ec.h>
#include <openssl/err.h>
#include <openssl/x509v3.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define SERIAL_BITS 159 /* 20 bytes and positive, as RFC 5280 asks */
#define VERSION_3 2
#define EXTENSIONS_MAX 5u

struct extension {
    int nid;
    const char *value;
};

/* By kind; nid 0 ends a row. */
static const struct extension extensions[][EXTENSIONS_MAX + 1] = {
    {{NID_basic_constraints, "critical,CA:TRUE"},
     {NID_key_usage, "critical,keyCertSign,cRLSign"},
     {NID_subject_key_identifier, "hash"},
     {NID_authority_key_identifier, "keyid"}},
    {{NID_basic_constraints, "critical,CA:TRUE,pathlen:0"},
     {NID_key_usage, "critical,keyCertSign,cRLSign"},
     {NID_subject_key_identifier, "hash"},
     {NID_authority_key_identifier, "keyid"}},
    {{NID_basic_constraints, "critical,CA:FALSE"},
     {NID_key_usage, "critical,digitalSignature"},
     {NID_ext_key_usage, "serverAuth,clientAuth"},
     {NID_subject_key_identifier, "hash"},
     {NID_authority_key_identifier, "keyid:always"}},
    {{NID_basic_constraints, "critical,CA:FALSE"},
     {NID_key_usage, "critical,digitalSignature"},
     {NID_ext_key_usage, "codeSigning"},
     {NID_subject_key_identifier, "hash"}},
};

vt_status vt_openssl_failed(struct vt_err *err, const char *doing)
{
    char why[128];
    unsigned long code = ERR_peek_last_error();

    ERR_error_string_n(code, why, sizeof why);
    ERR_clear_error();
    return vt_err_set(err, VT_E_IO, "%s: %s", doing,
                      code == 0 ? "OpenSSL gave no reason" : why);
}

/* ---- keys ---------------------------------------------------------------- */

vt_status vt_cert_key_new(const char *type, EVP_PKEY **out, struct vt_err *err)
{
    EVP_PKEY *key;

    if (strcmp(type, "p256") == 0) {
        key = EVP_EC_gen("P-256");
    } else if (strcmp(type, "p384") == 0) {
        key = EVP_EC_gen("P-384");
    } else if (strcmp(type, "rsa2048") == 0 || strcmp(type, "rsa3072") == 0 ||
               strcmp(type, "rsa4096") == 0) {
        key = EVP_PKEY_Q_keygen(NULL, NULL, "RSA",
                                (size_t)strtoul(type + 3, NULL, 10));
    } else if (strcmp(type, "ed25519") == 0) {
        key = EVP_PKEY_Q_keygen(NULL, NULL, "ED25519");
    } else if (strcmp(type, "sm2") == 0) {
        key = EVP_PKEY_Q_keygen(NULL, NULL, "SM2");
    } else {
        return vt_err_set(err, VT_E_INVALID,
                          "'%.30s' is no type of key: p256, p384, rsa2048, "
                          "rsa3072, rsa4096, ed25519 or sm2",
                          type);
    }
    if (key == NULL) {
        return vt_openssl_failed(err, "making a key");
    }
    *out = key;
    return VT_OK;
}

/* ---- certificates -------------------------------------------------------- */

static int set_serial(X509 *cert)
{
    BIGNUM *number = BN_new();
    int good = number != NULL &&
               BN_rand(number, SERIAL_BITS, BN_RAND_TOP_ANY,
                       BN_RAND_BOTTOM_ANY) == 1 &&
               BN_to_ASN1_INTEGER(number, X509_get_serialNumber(cert)) != NULL;

    BN_free(number);
    return good;
}

int vt_cert_set_name(X509_NAME *name, const struct vt_subject *subject)
{
    const char *organisation = subject->organisation;

    if (organisation != NULL && organisation[0] != '\0' &&
        X509_NAME_add_entry_by_NID(name, NID_organizationName, MBSTRING_UTF8,
                                   (const unsigned char *)organisation, -1, -1,
                                   0) != 1) {
        return 0;
    }
    return X509_NAME_add_entry_by_NID(name, NID_commonName, MBSTRING_UTF8,
                                      (const unsigned char *)subject->name, -1,
                                      -1, 0) == 1;
}

static int add_extension(X509 *cert, X509 *issuer, int nid, const char *value)
{
    X509V3_CTX ctx;
    X509_EXTENSION *ext;
    int good;

    X509V3_set_ctx(&ctx, issuer, cert, NULL, NULL, 0);
    ext = X509V3_EXT_conf_nid(NULL, &ctx, nid, value);
    good = ext != NULL && X509_add_ext(cert, ext, -1) == 1;
    X509_EXTENSION_free(ext);
    return good;
}

static int add_extensions(X509 *cert, X509 *issuer,
                          const struct vt_cert_order *order, const char *san)
{
    const struct extension *row = extensions[order->kind];

    for (size_t i = 0; row[i].nid != 0; i++) {
        if (!add_extension(cert, issuer, row[i].nid, row[i].value)) {
            return 0;
        }
    }
    if (order->kind != VT_CERT_NODE) {
        return 1;
    }
    return add_extension(cert, issuer, NID_subject_alt_name, san) &&
           vt_cert_roles_add(cert, order->subject->roles);
}

/* ASN1_TIME_set() takes a time_t, which may end in 2038. */
static int set_time(ASN1_TIME *t, int64_t ms)
{
    return ASN1_TIME_adj(t, 0, (int)(ms / 1000 / 86400),
                         (long)(ms / 1000 % 86400)) != NULL;
}

static X509 *sign(const struct vt_cert_order *order, const char *san)
{
    X509 *cert = X509_new();
    X509 *issuer = order->issuer == NULL ? cert : order->issuer;
    EVP_PKEY *key = order->issuer == NULL ? order->key : order->issuer_key;

    if (cert != NULL && X509_set_version(cert, VERSION_3) == 1 &&
        set_serial(cert) &&
        set_time(X509_getm_notBefore(cert), order->validity->not_before_ms) &&
        set_time(X509_getm_notAfter(cert), order->validity->not_after_ms) &&
        vt_cert_set_name(X509_get_subject_name(cert), order->subject) &&
        X509_set_pubkey(cert, order->key) == 1 &&
        X509_set_issuer_name(cert, X509_get_subject_name(issuer)) == 1 &&
        add_extensions(cert, issuer, order, san) &&
        vt_x509_sign_cert(cert, key, order->sm2_id)) {
        return cert;
    }
    X509_free(cert);
    return NULL;
}

vt_status vt_cert_check_subject(const struct vt_subject *subject,
                                struct vt_err *err)
{
    if (!vt_node_name_ok(subject->name)) {
        return vt_err_set(err, VT_E_INVALID,
                          "'%.70s' cannot name the owner of a certificate: "
                          "1..%u of A-Z a-z 0-9 . _ -, a letter or digit first",
                          subject->name, VT_NODE_NAME_MAX);
    }
    if (subject->organisation != NULL &&
        !vt_cert_organisation_ok(subject->organisation)) {
        char shown[71];

        vt_utf8_clean(vt_view_str(subject->organisation), shown, sizeof shown);
        return vt_err_set(err, VT_E_INVALID,
                          "organisation '%s' of %s: use at most %u characters "
                          "in UTF-8, without control characters",
                          shown, subject->name, VT_CERT_NAME_MAX);
    }
    return VT_OK;
}

vt_status vt_cert_make(const struct vt_cert_order *order, X509 **out,
                       struct vt_err *err)
{
    struct vt_buf san = VT_BUF_INIT(VT_CERT_HOSTS_TEXT);
    vt_status status = vt_cert_check_subject(order->subject, err);
    X509 *cert;

    if (status != VT_OK) {
        return status;
    }
    if (order->validity->not_after_ms <= order->validity->not_before_ms) {
        return vt_err_set(
            err, VT_E_INVALID,
            "certificate of %s would expire before it becomes valid",
            order->subject->name);
    }
    status =
        vt_cert_hosts_format(order->subject->name, order->hosts, &san, err);
    cert = status == VT_OK ? sign(order, vt_buf_text(&san)) : NULL;
    vt_buf_fini(&san);
    if (status != VT_OK) {
        return status;
    }
    if (cert == NULL) {
        return vt_openssl_failed(err, "making a certificate");
    }
    *out = cert;
    return VT_OK;
}
