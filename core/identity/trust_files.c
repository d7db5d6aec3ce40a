/* SPDX-License-Identifier: Apache-2.0
 *
 * trust_files.c - loads roots and CRLs, and reports what an operator has to do
 * about them.
 */
#include "identity/trust_int.h"

#include "base/status.h"
#include "config/node_config.h"
#include "identity/cert_make.h"
#include "identity/pem_file.h"

#include <openssl/err.h>

#include <stdio.h>
#include <string.h>
#include <unistd.h>

#define DAY_MS INT64_C(86400000)
#define INSTALL_CRL "Install a current CRL file (`vtchain ca crl`)"

static int is_set(const char *path)
{
    return path != NULL && path[0] != '\0';
}

void vt_trust_files_fini(struct vt_trust_files *files)
{
    X509_STORE_free(files->store);
    vt_crl_set_fini(&files->crls);
    sk_X509_pop_free(files->own_path, X509_free);
}

static vt_status add_roots(X509_STORE *store, const char *path,
                           struct vt_err *err)
{
    STACK_OF(X509) *certs = NULL;
    vt_status status = vt_pem_read_certs(path, &certs, err);

    for (int i = 0; status == VT_OK && i < sk_X509_num(certs); i++) {
        if (X509_STORE_add_cert(store, sk_X509_value(certs, i)) != 1) {
            status = vt_openssl_failed(err, path);
        }
    }
    sk_X509_pop_free(certs, X509_free);
    return status;
}

/* NULL if the certificate is unusable, which vt_cert_check_files explains. */
static STACK_OF(X509) * path_to_root(X509_STORE *store, const char *cert_path)
{
    X509_STORE_CTX *ctx = X509_STORE_CTX_new();
    STACK_OF(X509) *certs = NULL;
    STACK_OF(X509) *path = NULL;

    if (ctx != NULL && vt_pem_read_chain(cert_path, &certs, NULL) == VT_OK &&
        X509_STORE_CTX_init(ctx, store, sk_X509_value(certs, 0), certs) == 1 &&
        X509_verify_cert(ctx) == 1) {
        path = X509_STORE_CTX_get1_chain(ctx);
    }
    X509_STORE_CTX_free(ctx);
    sk_X509_pop_free(certs, X509_free);
    return path;
}

static vt_status add_crls(struct vt_trust_files *files, const char *path,
                          struct vt_err *err)
{
    const vt_status status = vt_crl_set_read(&files->crls, path, err);

    if (status != VT_OK) {
        return status;
    }
    /* A CRL with a bad signature would lock out every peer of that CA. */
    for (int i = 1; i < sk_X509_num(files->own_path); i++) {
        X509 *ca = sk_X509_value(files->own_path, i);
        X509_CRL *crl = vt_crl_set_find(&files->crls, ca);
        char name[65];

        if (crl != NULL && !vt_x509_verify_crl(crl, ca)) {
            vt_cert_label(X509_get_subject_name(ca), name);
            return vt_err_set(err, VT_E_CORRUPT,
                              "%.100s: the CRL of '%s' has an invalid "
                              "signature. " INSTALL_CRL,
                              path, name);
        }
    }
    for (int i = 0; i < files->crls.installed_count; i++) {
        if (X509_STORE_add_crl(files->store,
                               sk_X509_CRL_value(files->crls.crls, i)) != 1) {
            return vt_openssl_failed(err, path);
        }
    }
    (void)X509_STORE_set_flags(files->store, X509_V_FLAG_CRL_CHECK |
                                                 X509_V_FLAG_CRL_CHECK_ALL);
    return VT_OK;
}

void vt_trust_crl_path(const struct vt_node_config *config, char out[4096])
{
    const char *cert = is_set(config->cert_file) ? config->cert_file : "";
    const char *slash = strrchr(cert, '/');

    if (is_set(config->crl_file)) {
        (void)snprintf(out, 4096, "%s", config->crl_file);
    } else {
        (void)snprintf(out, 4096, "%.*scrl.pem",
                       slash == NULL ? 0 : (int)(slash - cert) + 1, cert);
    }
}

const char *vt_trust_crl_in_use(const struct vt_node_config *config,
                                char out[4096])
{
    vt_trust_crl_path(config, out);
    return is_set(config->crl_file) || access(out, F_OK) == 0 ? out : "";
}

/* node is NULL for callers that have no certificate and no data folder. */
static vt_status load(struct vt_trust *trust, const char *ca_path,
                      const char *crl_path, const struct vt_node_config *node,
                      struct vt_err *err)
{
    struct vt_trust_files files = {.store = X509_STORE_new()};
    vt_status status;

    if (files.store == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for certificates");
    }
    (void)X509_STORE_set_flags(files.store, X509_V_FLAG_NO_CHECK_TIME);
    X509_STORE_set_verify_cb(files.store, vt_sm2_verify_callback);
    status = add_roots(files.store, ca_path, err);
    if (status == VT_OK && node != NULL && is_set(node->cert_file)) {
        files.own_path = path_to_root(files.store, node->cert_file);
    }
    if (status == VT_OK && is_set(crl_path)) {
        status = add_crls(&files, crl_path, err);
    }
    /* Deleting the file must not readmit anybody. */
    if (status == VT_OK) {
        status = vt_crl_set_retain(&files.crls, &trust->files.crls, err);
    }
    if (status == VT_OK && node != NULL && is_set(node->data_dir)) {
        (void)snprintf(files.history, sizeof files.history, "%s/known-crls.pem",
                       node->data_dir);
        status = vt_crl_set_restore(&files.crls, files.history, err);
    }
    ERR_clear_error();
    if (status != VT_OK) {
        vt_trust_files_fini(&files);
        return status;
    }
    vt_trust_files_fini(&trust->files);
    trust->files = files;
    return VT_OK;
}

vt_status vt_trust_load(struct vt_trust *trust, const char *ca_path,
                        const char *crl_path, struct vt_err *err)
{
    return load(trust, ca_path, crl_path, NULL, err);
}

vt_status vt_trust_load_node(struct vt_trust *trust,
                             const struct vt_node_config *config,
                             struct vt_err *err)
{
    char path[4096];

    return load(trust, config->ca_file, vt_trust_crl_in_use(config, path),
                config, err);
}

vt_status vt_trust_save(struct vt_trust *trust, struct vt_err *err)
{
    struct vt_trust_files *files = &trust->files;
    const vt_status status =
        is_set(files->history)
            ? vt_crl_set_save(&files->crls, files->history, err)
            : VT_OK;

    if (status == VT_OK) {
        files->history[0] = '\0';
    }
    return status;
}

/* ---- warnings ------------------------------------------------------------ */

int64_t vt_trust_lists_end(const struct vt_trust *trust)
{
    return vt_crl_set_expiry(&trust->files.crls);
}

int vt_trust_lacks_crl(const struct vt_trust *trust, STACK_OF(X509) * path,
                       char out[VT_TRUST_WARNING_TEXT])
{
    const struct vt_crl_set *crls = &trust->files.crls;

    for (int i = 1; crls->installed_count > 0 && i < sk_X509_num(path); i++) {
        X509 *ca = sk_X509_value(path, i);
        char name[65];

        if (vt_crl_set_find(crls, ca) == NULL) {
            vt_cert_label(X509_get_subject_name(ca), name);
            (void)snprintf(out, VT_TRUST_WARNING_TEXT,
                           "[network] crl holds no CRL signed by '%s', so its "
                           "revocations are unknown. The file is outdated, "
                           "incomplete or from another CA. " INSTALL_CRL,
                           name);
            return 1;
        }
    }
    return 0;
}

int vt_trust_crl_warning(const struct vt_trust *trust, int64_t now_ms,
                         char out[VT_TRUST_WARNING_TEXT])
{
    const struct vt_trust_files *files = &trust->files;
    const int64_t end_ms = vt_trust_lists_end(trust);

    out[0] = '\0';
    if (files->crls.outdated[0] != '\0') {
        (void)snprintf(out, VT_TRUST_WARNING_TEXT,
                       "[network] crl: the CRL of '%s' is older than one seen "
                       "before, or lacks some of its revocations. They stay "
                       "in force. " INSTALL_CRL,
                       files->crls.outdated);
    } else if (end_ms != 0 && end_ms < now_ms) {
        (void)snprintf(out, VT_TRUST_WARNING_TEXT,
                       "[network] crl: the CRL has expired. Certificates it "
                       "lists are still rejected, but later revocations are "
                       "unknown. " INSTALL_CRL);
    }
    return out[0] != '\0' || vt_trust_lacks_crl(trust, files->own_path, out);
}

/* The certificate to replace first. Renewing cannot help while a CA above has
 * expired too or expires no later, so that CA takes precedence. */
static X509 *first_to_expire(STACK_OF(X509) * path, int64_t now_ms,
                             int64_t *out_end_ms)
{
    X509 *first = NULL;

    *out_end_ms = INT64_MAX;
    for (int i = 0; i < sk_X509_num(path); i++) {
        X509 *cert = sk_X509_value(path, i);
        const int64_t end_ms = vt_cert_time_ms(X509_get0_notAfter(cert));

        if (end_ms <= *out_end_ms || end_ms <= now_ms) {
            *out_end_ms = end_ms;
            first = cert;
        }
    }
    return first;
}

int vt_trust_expiry_warning(const struct vt_trust *trust, int64_t now_ms,
                            char out[VT_TRUST_WARNING_TEXT])
{
    static const int limits_days[] = {90, 30, 7, 0};
    int64_t end_ms;
    X509 *cert = first_to_expire(trust->files.own_path, now_ms, &end_ms);
    int level = 0;

    out[0] = '\0';
    while (level < VT_TRUST_EXPIRED &&
           end_ms <= now_ms + limits_days[level] * DAY_MS) {
        level++;
    }
    if (level == VT_TRUST_EXPIRED) {
        (void)snprintf(out, VT_TRUST_WARNING_TEXT,
                       "has expired: other nodes refuse this node: %s, or set "
                       "the clock",
                       vt_cert_expiry_cure(cert));
    } else if (level > 0) {
        (void)snprintf(out, VT_TRUST_WARNING_TEXT,
                       "expires in %lld days: %s; new files are loaded "
                       "without a restart",
                       (long long)((end_ms - now_ms) / DAY_MS),
                       vt_cert_expiry_cure(cert));
    }
    return level;
}
