/* SPDX-License-Identifier: Apache-2.0
 *
 * authority_certs.c - issuing, renewing, revoking; the lists of what was
 * revoked.
 */
#include "identity/authority_int.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/status.h"
#include "identity/cert_hosts.h"
#include "identity/crl_set.h"
#include "identity/pem_file.h"
#include "identity/register.h"

#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/x509v3.h>

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/file.h>
#include <unistd.h>

#define SKEW_MS INT64_C(3600000)
#define CRL_VERSION_2 1
#define OLD_NODE_CRLS_MAX 32u /* nodes of the first release read no more */
#define SERVER_VALID_MS (INT64_C(3650) * 86400000)

/* The index is RFC 5280's code. */
static const char *const reasons[] = {"unspecified",  "keyCompromise",
                                      "cACompromise", "affiliationChanged",
                                      "superseded",   "cessationOfOperation"};

/* ---- issuing ------------------------------------------------------------- */

static int serial_ok(const char *serial)
{
    size_t len = strlen(serial);

    return len > 0 && len <= 40 && strspn(serial, "0123456789abcdef") == len;
}

vt_status vt_authority_record(const struct vt_authority *a, X509 *cert,
                              struct vt_err *err)
{
    struct vt_cert_info info;
    char path[4096];
    vt_status status;

    vt_cert_info_of(cert, &info);
    vt_authority_path(a, path, "certs/%s.crt", info.serial);
    status = vt_pem_write_certs(path, &cert, 1, err);
    if (status == VT_OK) {
        vt_authority_path(a, path, "index");
        status = vt_register_issued(path, a->now_ms, &info, err);
    }
    return status;
}

void vt_authority_set_hosts(struct vt_authority *a, const char *hosts)
{
    a->hosts = hosts;
}

enum vt_sm2_id vt_authority_sm2_id(const struct vt_authority *a, X509 *signer)
{
    STACK_OF(X509) *roots = NULL;
    struct vt_crl_set crls = {0};
    char path[4096];
    int is_empty = 0;

    if (signer == NULL || X509_get0_pubkey(signer) == NULL ||
        !EVP_PKEY_is_a(X509_get0_pubkey(signer), "SM2")) {
        return VT_SM2_ID_STANDARD;
    }
    vt_authority_path(a, path, "trust.crt");
    if (vt_pem_read_certs(path, &roots, NULL) == VT_OK) {
        for (int i = 0; i < sk_X509_num(roots) && !is_empty; i++) {
            is_empty = vt_sm2_verify_cert(signer, sk_X509_value(roots, i),
                                          VT_SM2_ID_EMPTY);
        }
        sk_X509_pop_free(roots, X509_free);
    }
    /* Under a root of another key type, only the issuer's CRL shows it. */
    vt_authority_path(a, path, "crl.pem");
    if (!is_empty && vt_crl_set_read(&crls, path, NULL) == VT_OK) {
        X509_CRL *crl = vt_crl_set_find(&crls, signer);

        is_empty =
            crl != NULL && vt_sm2_verify_crl(crl, signer, VT_SM2_ID_EMPTY);
    }
    vt_crl_set_fini(&crls);
    return is_empty ? VT_SM2_ID_EMPTY : VT_SM2_ID_STANDARD;
}

vt_status vt_authority_issue(struct vt_authority *a, EVP_PKEY *key,
                             const struct vt_subject *subject, int64_t valid_ms,
                             struct vt_buf *out_chain, struct vt_cert_info *out,
                             struct vt_err *err)
{
    struct vt_validity validity = {a->now_ms - SKEW_MS, a->now_ms + valid_ms};
    const struct vt_cert_order order = {
        .kind = VT_CERT_NODE,
        .subject = subject,
        .validity = &validity,
        .key = key,
        .issuer = a->issuer_cert,
        .issuer_key = a->issuer_key,
        .sm2_id = vt_authority_sm2_id(a, a->issuer_cert),
        .hosts = a->hosts};
    char path[4096];
    X509 *cert = NULL;
    vt_status status = vt_authority_needs_key(a, err);

    if (status == VT_OK) {
        status = vt_authority_check_key(a, key, err);
    }
    if (status == VT_OK) {
        status = vt_authority_check_issuer(a, &validity.not_after_ms, err);
    }
    if (status == VT_OK) {
        status = vt_cert_make(&order, &cert, err);
    }
    if (status == VT_OK) {
        status = vt_authority_record(a, cert, err);
    }
    if (status == VT_OK) {
        status = vt_pem_put_cert(out_chain, cert);
    }
    if (status == VT_OK) {
        vt_cert_info_of(cert, out);
        vt_authority_path(a, path, "chain.crt");
        status = vt_pem_read_text(path, out_chain, err);
    }
    X509_free(cert);
    return status;
}

static vt_status read_issued(const struct vt_authority *a, const char *serial,
                             char path[4096], X509 **out, struct vt_err *err)
{
    if (!serial_ok(serial)) {
        return vt_err_set(err, VT_E_INVALID,
                          "'%.50s' is no serial number: hexadecimal digits in "
                          "lower case, see `vtchain ca list`",
                          serial);
    }
    vt_authority_path(a, path, "certs/%s.crt", serial);
    return vt_pem_read_cert(path, out, err);
}

vt_status vt_authority_show(const struct vt_authority *a, const char *serial,
                            char path[4096], struct vt_cert_info *out,
                            struct vt_err *err)
{
    X509 *cert;
    vt_status status = read_issued(a, serial, path, &cert, err);

    if (status == VT_OK) {
        vt_cert_info_of(cert, out);
        X509_free(cert);
    }
    return status;
}

vt_status vt_authority_list(const struct vt_authority *a,
                            struct vt_register_entry **out, size_t *out_count,
                            struct vt_err *err)
{
    char path[4096];

    vt_authority_path(a, path, "index");
    return vt_register_read(path, out, out_count, err);
}

/* VT_OK for a certificate that may go on; VT_E_NOTFOUND, VT_E_STATE. */
static vt_status check_entry(const struct vt_authority *a, const char *serial,
                             struct vt_err *err)
{
    struct vt_register_entry *entries;
    size_t count;
    vt_status status = vt_authority_list(a, &entries, &count, err);
    size_t i = 0;

    if (status != VT_OK) {
        return status;
    }
    while (i < count && strcmp(entries[i].serial, serial) != 0) {
        i++;
    }
    if (i == count) {
        status =
            vt_err_set(err, VT_E_NOTFOUND,
                       "no certificate with serial number %.50s here", serial);
    } else if (entries[i].revoked_ms != 0) {
        status = vt_err_set(err, VT_E_STATE,
                            "the certificate of %s with serial number %s is "
                            "revoked: %s",
                            entries[i].name, serial, entries[i].reason);
    }
    vt_free(entries);
    return status;
}

vt_status vt_authority_renew(struct vt_authority *a, const char *serial,
                             int64_t valid_ms, struct vt_buf *out_chain,
                             struct vt_cert_info *out, struct vt_err *err)
{
    struct vt_cert_info old;
    const struct vt_subject subject = {old.subject, old.organisation, 0};
    struct vt_subject same = subject;
    struct vt_buf old_hosts = VT_BUF_INIT(VT_CERT_HOSTS_TEXT);
    const char *hosts = a->hosts;
    char path[4096];
    X509 *cert = NULL;
    vt_status status = check_entry(a, serial, err);

    if (status == VT_OK) {
        status = read_issued(a, serial, path, &cert, err);
    }
    if (status != VT_OK) {
        return status;
    }
    vt_cert_info_of(cert, &old);
    same.roles = old.roles;
    vt_cert_hosts_of(cert, &old_hosts);
    a->hosts = hosts != NULL ? hosts : vt_buf_text(&old_hosts);
    status = old.is_ca
                 ? vt_err_set(err, VT_E_INVALID,
                              "%s is a CA certificate: use `vtchain ca rotate`",
                              old.subject)
                 : vt_authority_issue(a, X509_get0_pubkey(cert), &same,
                                      valid_ms, out_chain, out, err);
    a->hosts = hosts;
    vt_buf_fini(&old_hosts);
    X509_free(cert);
    return status;
}

/* ---- the registration authority's own ------------------------------------ */

static int make_pin(X509 *cert, char out[VT_PIN_TEXT])
{
    unsigned char *der = NULL;
    int len = i2d_X509_PUBKEY(X509_get_X509_PUBKEY(cert), &der);
    struct vt_hash hash;

    if (len > 0) {
        vt_hash_plain(der, (size_t)len, &hash);
        (void)EVP_EncodeBlock((unsigned char *)out, hash.b, sizeof hash.b);
    }
    OPENSSL_free(der);
    return len > 0;
}

vt_status vt_authority_server(struct vt_authority *a, char out_pin[VT_PIN_TEXT],
                              struct vt_err *err)
{
    const struct vt_subject subject = {"registration", NULL, 0};
    struct vt_buf chain = VT_BUF_INIT(VT_CHAIN_PEM_MAX);
    struct vt_cert_info info;
    char path[4096];
    EVP_PKEY *key = NULL;
    X509 *cert = NULL;
    vt_status status = VT_OK;
    int is_revoked = 0;

    vt_authority_path(a, path, "serve.crt");
    if (vt_cert_info_load(path, &info, NULL) == VT_OK) {
        status = vt_authority_is_revoked(a, info.serial, &is_revoked, err);
    }
    if (is_revoked || access(path, F_OK) != 0) {
        status = vt_cert_key_new("p256", &key, err);
        if (status == VT_OK) {
            status = vt_authority_issue(a, key, &subject, SERVER_VALID_MS,
                                        &chain, &info, err);
        }
        if (status == VT_OK) {
            vt_authority_path(a, path, "serve.key");
            status = vt_pem_write_key(path, key, a->password, err);
        }
        if (status == VT_OK) {
            vt_authority_path(a, path, "serve.crt");
            status = vt_pem_write_text(path, vt_buf_view(&chain), err);
        }
        EVP_PKEY_free(key);
        vt_buf_fini(&chain);
    }
    if (status == VT_OK) {
        status = vt_pem_read_cert(path, &cert, err);
    }
    if (status == VT_OK && !make_pin(cert, out_pin)) {
        status = vt_openssl_failed(err, path);
    }
    X509_free(cert);
    return status;
}

/* ---- revoking ------------------------------------------------------------ */

static int reason_code(const char *name)
{
    for (size_t i = 0; i < sizeof reasons / sizeof reasons[0]; i++) {
        if (strcmp(reasons[i], name) == 0) {
            return (int)i;
        }
    }
    return -1;
}

vt_status vt_authority_revoke(struct vt_authority *a, const char *serial,
                              const char *reason, struct vt_err *err)
{
    char path[4096];
    vt_status status = check_entry(a, serial, err);

    if (status == VT_OK && reason_code(reason) < 0) {
        status = vt_err_set(err, VT_E_INVALID,
                            "'%.40s' is no reason: unspecified, keyCompromise, "
                            "cACompromise, affiliationChanged, superseded, "
                            "cessationOfOperation",
                            reason);
    }
    vt_authority_path(a, path, "index");
    return status == VT_OK
               ? vt_register_revoked(path, a->now_ms, serial, reason, err)
               : status;
}

/* ---- lists --------------------------------------------------------------- */

static int add_revoked(X509_CRL *list, X509 *cert,
                       const struct vt_register_entry *entry)
{
    X509_REVOKED *row = X509_REVOKED_new();
    ASN1_TIME *when = ASN1_TIME_set(NULL, (time_t)(entry->revoked_ms / 1000));
    ASN1_ENUMERATED *why = ASN1_ENUMERATED_new();
    const int code = reason_code(entry->reason);
    int good =
        row != NULL && when != NULL && why != NULL &&
        X509_REVOKED_set_serialNumber(row, X509_get_serialNumber(cert)) == 1 &&
        X509_REVOKED_set_revocationDate(row, when) == 1 &&
        ASN1_ENUMERATED_set(why, code) == 1 &&
        /* "unspecified" is said by saying nothing */
        (code <= 0 ||
         X509_REVOKED_add1_ext_i2d(row, NID_crl_reason, why, 0, 0) == 1) &&
        X509_CRL_add0_revoked(list, row) == 1;

    ASN1_ENUMERATED_free(why);
    ASN1_TIME_free(when);
    if (!good) {
        X509_REVOKED_free(row);
    }
    return good;
}

static int sign_list(const struct vt_authority *a, X509_CRL *list, X509 *signer,
                     EVP_PKEY *key, int64_t valid_ms, int64_t crl_number)
{
    ASN1_TIME *from = ASN1_TIME_set(NULL, (time_t)(a->now_ms / 1000));
    ASN1_TIME *until =
        ASN1_TIME_set(NULL, (time_t)((a->now_ms + valid_ms) / 1000));
    ASN1_INTEGER *number = ASN1_INTEGER_new();
    X509V3_CTX ctx;
    X509_EXTENSION *id;
    int good;

    X509V3_set_ctx(&ctx, signer, NULL, NULL, list, 0);
    id = X509V3_EXT_conf_nid(NULL, &ctx, NID_authority_key_identifier, "keyid");
    good = from != NULL && until != NULL && number != NULL && id != NULL &&
           X509_CRL_set_version(list, CRL_VERSION_2) == 1 &&
           X509_CRL_set_issuer_name(list, X509_get_subject_name(signer)) == 1 &&
           X509_CRL_set1_lastUpdate(list, from) == 1 &&
           X509_CRL_set1_nextUpdate(list, until) == 1 &&
           ASN1_INTEGER_set_int64(number, crl_number) == 1 &&
           X509_CRL_add1_ext_i2d(list, NID_crl_number, number, 0, 0) == 1 &&
           X509_CRL_add_ext(list, id, -1) == 1 && X509_CRL_sort(list) == 1 &&
           vt_x509_sign_crl(list, key, vt_authority_sm2_id(a, signer));
    X509_EXTENSION_free(id);
    ASN1_INTEGER_free(number);
    ASN1_TIME_free(until);
    ASN1_TIME_free(from);
    return good;
}

struct revoked {
    struct vt_register_entry *entries;
    size_t count;
    struct vt_crl_set previous; /* crl.pem as it was */
};

/* The entries that signer issued. *out_count of them are in the list. */
static vt_status fill_list(const struct vt_authority *a, X509 *signer,
                           const struct revoked *r, X509_CRL *list,
                           size_t *out_count, struct vt_err *err)
{
    vt_status status = VT_OK;

    for (size_t i = 0; i < r->count && status == VT_OK; i++) {
        char path[4096];
        X509 *cert = NULL;

        if (r->entries[i].revoked_ms == 0) {
            continue;
        }
        status = read_issued(a, r->entries[i].serial, path, &cert, err);
        if (status == VT_OK && X509_check_issued(signer, cert) == X509_V_OK) {
            ++*out_count;
            status = add_revoked(list, cert, &r->entries[i])
                         ? VT_OK
                         : vt_openssl_failed(err, "making a revocation list");
        }
        X509_free(cert);
    }
    return status;
}

/* CRL numbers must grow, even if the clock has been set back. */
static int64_t next_number(const struct vt_authority *a,
                           const X509_CRL *previous)
{
    ASN1_INTEGER *number =
        previous == NULL
            ? NULL
            : X509_CRL_get_ext_d2i(previous, NID_crl_number, NULL, NULL);
    int64_t last = 0;

    if (number != NULL) {
        (void)ASN1_INTEGER_get_int64(&last, number);
    }
    ASN1_INTEGER_free(number);
    return last >= a->now_ms && last < INT64_MAX ? last + 1 : a->now_ms;
}

/* For a signer whose key cannot be read; err says why. Its last CRL will do if
 * list adds nothing, and it needs none if it is revoked itself. */
static vt_status reuse_list(const struct vt_authority *a, X509 *signer,
                            X509_CRL *list, X509_CRL *previous,
                            struct vt_buf *text, struct vt_err *err)
{
    struct vt_cert_info info;
    int is_revoked = 0;

    vt_cert_info_of(signer, &info);
    (void)vt_authority_is_revoked(a, info.serial, &is_revoked, NULL);
    if (is_revoked && X509_self_signed(signer, 0) != 1) {
        return VT_OK;
    }
    if (previous != NULL && vt_crl_includes(previous, list)) {
        return vt_pem_put_crl(text, previous, err);
    }
    if (sk_X509_REVOKED_num(X509_CRL_get_REVOKED(list)) <= 0) {
        return VT_OK;
    }
    (void)vt_err_wrap(err,
                      "the CRL is not updated: restore the key of %s, then run "
                      "`vtchain ca crl`",
                      info.subject);
    return VT_E_DENIED;
}

static int is_key_of(X509 *signer, EVP_PKEY *key, const char *path,
                     struct vt_err *err)
{
    if (X509_check_private_key(signer, key) == 1) {
        return 1;
    }
    (void)vt_openssl_failed(err, path);
    return 0;
}

static vt_status make_list(const struct vt_authority *a, X509 *signer,
                           const char *key_path, const struct revoked *r,
                           int64_t valid_ms, int may_omit, struct vt_buf *text,
                           struct vt_err *err)
{
    X509_CRL *previous = vt_crl_set_find(&r->previous, signer);
    X509_CRL *list = X509_CRL_new();
    EVP_PKEY *key = NULL;
    size_t count = 0;
    vt_status status = list == NULL
                           ? vt_openssl_failed(err, "making a CRL")
                           : fill_list(a, signer, r, list, &count, err);

    if (status == VT_OK && (count > 0 || !may_omit)) {
        if (vt_pem_read_key(key_path, a->password, &key, err) != VT_OK ||
            !is_key_of(signer, key, key_path, err)) {
            status = reuse_list(a, signer, list, previous, text, err);
        } else if (sign_list(a, list, signer, key, valid_ms,
                             next_number(a, previous))) {
            status = vt_pem_put_crl(text, list, err);
        } else {
            status = vt_openssl_failed(err, "signing a revocation list");
        }
    }
    EVP_PKEY_free(key);
    X509_CRL_free(list);
    return status;
}

static vt_status make_issuer_lists(const struct vt_authority *a,
                                   const struct revoked *r, int64_t valid_ms,
                                   struct vt_buf *text, struct vt_err *err)
{
    vt_status status = VT_OK;

    for (uint32_t n = a->issuer; n > 0 && status == VT_OK; n--) {
        char path[4096];
        X509 *issuer = NULL;

        vt_authority_path(a, path, "issuers/%u.crt", n);
        status = vt_pem_read_cert(path, &issuer, err);
        if (status == VT_OK) {
            vt_authority_path(a, path, "issuers/%u.key", n);
            status = make_list(a, issuer, path, r, valid_ms, 0, text, err);
        }
        X509_free(issuer);
    }
    return status;
}

/* The name of a root ends with its generation, as in bank-root-2. */
static void root_key_path(const struct vt_authority *a, X509 *root,
                          char out[4096])
{
    char name[65];
    const char *dash;

    (void)vt_cert_name_part(X509_get_subject_name(root), NID_commonName, name,
                            sizeof name);
    dash = strrchr(name, '-');
    vt_authority_path(a, out, "roots/%s.key", dash == NULL ? "" : dash + 1);
}

/* A root's CRL lasts as long as the issuer, so that roots/ can stay offline
 * until the next rotation. */
static vt_status make_root_lists(const struct vt_authority *a,
                                 const struct revoked *r, int64_t valid_ms,
                                 struct vt_buf *text, struct vt_err *err)
{
    const int64_t left_ms =
        vt_cert_time_ms(X509_get0_notAfter(a->issuer_cert)) - a->now_ms;
    STACK_OF(X509) *roots = NULL;
    char path[4096];
    vt_status status;

    vt_authority_path(a, path, "trust.crt");
    status = vt_pem_read_certs(path, &roots, err);
    for (int i = 0; i < sk_X509_num(roots) && status == VT_OK; i++) {
        X509 *root = sk_X509_value(roots, i);
        const int is_crowded = a->issuer + a->root > OLD_NODE_CRLS_MAX;

        root_key_path(a, root, path);
        status =
            make_list(a, root, path, r, left_ms > valid_ms ? left_ms : valid_ms,
                      is_crowded && i > 0, text, err);
    }
    sk_X509_pop_free(roots, X509_free);
    return status;
}

static vt_status write_lists(const struct vt_authority *a, int64_t valid_ms,
                             struct vt_err *err)
{
    struct vt_buf text = VT_BUF_INIT(VT_PEM_MAX);
    struct revoked r = {.count = 0};
    char path[4096];
    vt_status status = vt_authority_revoke_compromised(a, err);

    vt_authority_path(a, path, "crl.pem");
    (void)vt_crl_set_read(&r.previous, path,
                          NULL); /* a damaged one is replaced */
    if (status == VT_OK) {
        status = vt_authority_list(a, &r.entries, &r.count, err);
    }
    if (status == VT_OK) {
        status = make_issuer_lists(a, &r, valid_ms, &text, err);
    }
    if (status == VT_OK) {
        status = make_root_lists(a, &r, valid_ms, &text, err);
    }
    if (status == VT_OK) {
        status = vt_pem_write_text(path, vt_buf_view(&text), err);
    }
    vt_crl_set_fini(&r.previous);
    vt_free(r.entries);
    vt_buf_fini(&text);
    return status;
}

vt_status vt_authority_write_lists(struct vt_authority *a, int64_t valid_ms,
                                   struct vt_err *err)
{
    vt_status status = vt_authority_needs_key(a, err);
    int lock;

    if (status != VT_OK) {
        return status;
    }
    /* Otherwise the slower of two commands could write the older CRL last. */
    lock = open(a->dir, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (lock < 0) {
        return vt_err_set(err, VT_E_IO, "%.160s: %s", a->dir, strerror(errno));
    }
    (void)flock(lock, LOCK_EX); /* NFS cannot lock a folder */
    status = write_lists(a, valid_ms, err);
    (void)close(lock);
    return status;
}
