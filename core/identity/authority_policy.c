/* SPDX-License-Identifier: Apache-2.0
 *
 * authority_policy.c - when a CA must not sign: for a compromised key, or with
 * an issuer or root that has expired or is revoked.
 *
 * A key is compromised if the register gives that reason for any certificate
 * of it, or if certs/SERIAL.compromised exists. The marker is needed because
 * the register's format allows only one revocation per certificate.
 */
#include "identity/authority_int.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/status.h"
#include "identity/pem_file.h"
#include "identity/register.h"

#include <string.h>
#include <unistd.h>

/* The register, and the certificates in it whose keys are compromised. */
struct records {
    struct vt_register_entry *entries;
    size_t count;
    STACK_OF(X509) * compromised;
};

int vt_revocation_is_compromise(const char *reason)
{
    return strcmp(reason, "keyCompromise") == 0 ||
           strcmp(reason, "cACompromise") == 0;
}

static void records_fini(struct records *r)
{
    sk_X509_pop_free(r->compromised, X509_free);
    vt_free(r->entries);
}

/* Call records_fini whatever this returns. */
static vt_status records_read(const struct vt_authority *a, struct records *r,
                              struct vt_err *err)
{
    vt_status status;

    *r = (struct records){.compromised = sk_X509_new_null()};
    status = vt_authority_list(a, &r->entries, &r->count, err);
    for (size_t i = 0; i < r->count && status == VT_OK; i++) {
        const struct vt_register_entry *entry = &r->entries[i];
        char path[4096];
        X509 *cert = NULL;

        vt_authority_path(a, path, "certs/%s.compromised", entry->serial);
        if (!vt_revocation_is_compromise(entry->reason) &&
            access(path, F_OK) != 0) {
            continue;
        }
        vt_authority_path(a, path, "certs/%s.crt", entry->serial);
        status = vt_pem_read_cert(path, &cert, err);
        if (status == VT_OK && sk_X509_push(r->compromised, cert) <= 0) {
            X509_free(cert);
            status = vt_err_set(err, VT_E_NOMEM, "no memory for certificates");
        }
    }
    return status;
}

/* Compares keys, not their encodings: a curve point has more than one. */
static X509 *find_compromised(const struct records *r, const EVP_PKEY *key)
{
    for (int i = 0; i < sk_X509_num(r->compromised); i++) {
        X509 *cert = sk_X509_value(r->compromised, i);

        if (EVP_PKEY_eq(X509_get0_pubkey(cert), key) == 1) {
            return cert;
        }
    }
    return NULL;
}

vt_status vt_authority_check_key(const struct vt_authority *a,
                                 const EVP_PKEY *key, struct vt_err *err)
{
    struct records r;
    vt_status status = records_read(a, &r, err);
    X509 *cert = status == VT_OK ? find_compromised(&r, key) : NULL;

    if (cert != NULL) {
        struct vt_cert_info info;

        vt_cert_info_of(cert, &info);
        status = vt_err_set(err, VT_E_DENIED,
                            "this key of %s was revoked as compromised and is "
                            "never certified again: move tls.key and node.csr "
                            "away, then make a new key with `vtchain ca issue` "
                            "or `vtchain ca request`",
                            info.subject);
    }
    records_fini(&r);
    return status;
}

vt_status vt_authority_mark_compromised(const struct vt_authority *a,
                                        const char *serial, struct vt_err *err)
{
    struct vt_cert_info info;
    char path[4096];
    const vt_status status = vt_authority_show(a, serial, path, &info, err);

    if (status != VT_OK) {
        return status;
    }
    vt_authority_path(a, path, "certs/%s.compromised", serial);
    return vt_pem_write_text(
        path, vt_view_str("The key of this certificate is compromised.\n"),
        err);
}

vt_status vt_authority_revoke_compromised(const struct vt_authority *a,
                                          struct vt_err *err)
{
    struct records r;
    vt_status status = records_read(a, &r, err);
    const size_t count = sk_X509_num(r.compromised) > 0 ? r.count : 0;

    for (size_t i = 0; i < count && status == VT_OK; i++) {
        const struct vt_register_entry *entry = &r.entries[i];
        char path[4096];
        X509 *cert = NULL;

        vt_authority_path(a, path, "certs/%s.crt", entry->serial);
        /* Operators may have archived the files of expired certificates. */
        if (entry->revoked_ms != 0 ||
            (entry->not_after_ms < a->now_ms && access(path, F_OK) != 0)) {
            continue;
        }
        status = vt_pem_read_cert(path, &cert, err);
        if (status == VT_OK &&
            find_compromised(&r, X509_get0_pubkey(cert)) != NULL) {
            vt_authority_path(a, path, "index");
            status = vt_register_revoked(path, a->now_ms, entry->serial,
                                         "keyCompromise", err);
        }
        X509_free(cert);
    }
    records_fini(&r);
    return status;
}

vt_status vt_authority_is_revoked(const struct vt_authority *a,
                                  const char *serial, int *out,
                                  struct vt_err *err)
{
    struct vt_register_entry *entries = NULL;
    size_t count = 0;
    const vt_status status = vt_authority_list(a, &entries, &count, err);

    *out = 0;
    for (size_t i = 0; i < count; i++) {
        *out |= entries[i].revoked_ms != 0 &&
                strcmp(entries[i].serial, serial) == 0;
    }
    vt_free(entries);
    return status;
}

static vt_status check_signer(const struct vt_authority *a, X509 *signer,
                              int64_t *until_ms, struct vt_err *err)
{
    struct vt_cert_info info;
    int is_revoked;
    vt_status status;

    vt_cert_info_of(signer, &info);
    status = vt_authority_is_revoked(a, info.serial, &is_revoked, err);
    if (status == VT_OK && (is_revoked || info.not_after_ms <= a->now_ms)) {
        return vt_err_set(err, VT_E_DENIED, "%s %s and cannot sign: %s",
                          info.subject,
                          is_revoked ? "is revoked" : "has expired",
                          vt_cert_expiry_cure(signer));
    }
    if (*until_ms > info.not_after_ms) {
        *until_ms = info.not_after_ms;
    }
    return status;
}

vt_status vt_authority_check_root(const struct vt_authority *a,
                                  int64_t *until_ms, struct vt_err *err)
{
    char path[4096];
    X509 *root = NULL;
    vt_status status;

    /* The newest root comes first here, and roots/ may be kept offline. */
    vt_authority_path(a, path, "trust.crt");
    status = vt_pem_read_cert(path, &root, err);
    if (status == VT_OK) {
        status = check_signer(a, root, until_ms, err);
    }
    X509_free(root);
    return status;
}

vt_status vt_authority_check_issuer(const struct vt_authority *a,
                                    int64_t *until_ms, struct vt_err *err)
{
    const vt_status status = vt_authority_check_root(a, until_ms, err);

    return status == VT_OK ? check_signer(a, a->issuer_cert, until_ms, err)
                           : status;
}
