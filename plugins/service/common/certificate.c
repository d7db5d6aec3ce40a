/* SPDX-License-Identifier: Apache-2.0
 *
 * certificate.c - see certificate.h.
 */
#include "certificate.h"

#include "../../common/http/tls_session.h"

#include <openssl/err.h>
#include <openssl/ssl.h>

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>

struct web_certificate {
    char chain[PATH_MAX], key[PATH_MAX];
    SSL_CTX *context;
    struct vt_https_version loaded;
    char flaw[SV_MESSAGE_SIZE];
};

static struct vt_https_session *accept_client(struct vt_https *certificate)
{
    const struct web_certificate *c = (const void *)certificate;

    return vt_https_session_start(calloc(1, sizeof(struct vt_https_session)),
                                  c->context);
}

const struct vt_gate_tls web_tls = {accept_client, vt_https_decrypt,
                                    vt_https_encrypt, vt_https_shutdown,
                                    vt_https_session_free};

static struct vt_https_version version_of(const struct web_certificate *c)
{
    const char *const paths[VT_HTTPS_FILES_MAX] = {c->chain, c->key};

    return vt_https_version_of(paths);
}

static int refuse(struct web_certificate *c, const char *option,
                  const char *path, const char *cure)
{
    const char *reason = ERR_reason_error_string(ERR_peek_error());

    (void)snprintf(c->flaw, sizeof c->flaw,
                   "%s: cannot use %.120s (%.40s); give a readable PEM file "
                   "with %s",
                   option, path, reason == NULL ? "cannot be read" : reason,
                   cure);
    return 0;
}

static int use_files(struct web_certificate *c, SSL_CTX *context)
{
    static char no_password[] = ""; /* OpenSSL would ask at the terminal. */

    SSL_CTX_set_default_passwd_cb_userdata(context, no_password);
    if (SSL_CTX_use_certificate_chain_file(context, c->chain) != 1) {
        return refuse(c, "certificate", c->chain, "the certificate chain");
    }
    if (SSL_CTX_use_PrivateKey_file(context, c->key, SSL_FILETYPE_PEM) != 1 ||
        SSL_CTX_check_private_key(context) != 1) {
        return refuse(c, "certificate_key", c->key,
                      "the certificate's unencrypted key");
    }
    return 1;
}

/* Returns 0 with the flaw. */
static int load(struct web_certificate *c)
{
    const struct vt_https_version version = version_of(c);
    SSL_CTX *context = vt_https_context_new();
    int is_good;

    (void)snprintf(c->flaw, sizeof c->flaw, "no memory for TLS");
    is_good = context != NULL && use_files(c, context);
    ERR_clear_error();
    SSL_CTX_free(is_good ? c->context : context);
    if (is_good) {
        c->context = context;
        c->loaded = version;
    }
    return is_good;
}

const char *web_certificate_refresh(struct web_certificate *certificate,
                                    const struct sv_worker *worker)
{
    const struct vt_https_version version = version_of(certificate);

    if (!vt_https_version_eq(&version, &certificate->loaded)) {
        if (!load(certificate)) {
            return certificate->flaw;
        }
        sv_worker_log(worker, "reloaded the certificate");
    }
    return X509_cmp_current_time(X509_get0_notAfter(
               SSL_CTX_get0_certificate(certificate->context))) < 0
               ? "certificate: it has expired; replace the file, no restart is "
                 "needed"
               : NULL;
}

vt_status web_certificate_new(const char *chain, const char *key,
                              struct web_certificate **out, struct vt_err *err)
{
    struct web_certificate *c = calloc(1, sizeof *c);

    if (c == NULL) {
        return sv_error(err, VT_E_NOMEM, "out of memory");
    }
    (void)snprintf(c->chain, sizeof c->chain, "%s", chain);
    (void)snprintf(c->key, sizeof c->key, "%s", key);
    if (!load(c)) {
        (void)sv_error(err, VT_E_INVALID, "%s", c->flaw);
        free(c);
        return VT_E_INVALID;
    }
    *out = c;
    return VT_OK;
}

void web_certificate_free(struct web_certificate *certificate)
{
    if (certificate != NULL) {
        SSL_CTX_free(certificate->context);
        free(certificate);
    }
}
