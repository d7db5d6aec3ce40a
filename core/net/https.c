/* SPDX-License-Identifier: Apache-2.0
 *
 * https.c - the API's certificate files and its TLS sessions.
 */
#include "net/https.h"

#include "base/alloc.h"
#include "base/file_access.h"
#include "base/log.h"
#include "base/status.h"
#include "identity/password.h"
#include "identity/pem_file.h"
#include "identity/trust.h"
#include "net/loop.h"
#include "net/tls.h"
#include "plugin/host.h"

#include <openssl/err.h>
#include <openssl/ssl.h>

#include <errno.h>
#include <sys/stat.h>

#define CLIENT_CHAIN_BYTES_MAX 32768

/* Files that are loaded together. */
struct file_set {
    const char *what;
    const char *paths[VT_HTTPS_FILES_MAX];
    vt_status (*load)(struct vt_https *https, struct vt_err *err);
    struct vt_https_version loaded, reported;
};

struct vt_https {
    const struct vt_node_config *config;
    SSL_CTX *context;
    struct vt_trust *trust; /* NULL without client certificates */
    /* Separate, so that a bad server certificate does not hold up a new CRL. */
    struct file_set identity, authorities;
    char crl_path[4096];
    uint64_t generation; /* changes when a verdict may be out of date */
    int64_t expires_ms;  /* of the certificate; 0 once the expiry is logged */
};

struct judged_session {
    struct vt_https_session tls; /* first, so that the pointers convert */
    struct vt_https *https;
    uint64_t generation; /* of client and refusal */
    struct vt_cert_info client;
    int is_valid;
    char refusal[200];
};

/* ---- files --------------------------------------------------------------- */

/* OpenSSL still checks that the client holds the certificate's private key. */
static int defer_verification(X509_STORE_CTX *store, void *unused)
{
    (void)store;
    (void)unused;
    return 1;
}

static SSL_CTX *new_context(int asks_for_certificate)
{
    SSL_CTX *context = vt_https_context_new();

    if (context != NULL && asks_for_certificate) {
        (void)SSL_CTX_set_max_cert_list(context, CLIENT_CHAIN_BYTES_MAX);
        SSL_CTX_set_verify(context, SSL_VERIFY_PEER, NULL);
        SSL_CTX_set_cert_verify_callback(context, defer_verification, NULL);
    }
    return context;
}

static vt_status bad_file(const char *option, struct vt_err *err)
{
    if (err != NULL) {
        err->code = VT_E_INVALID;
        (void)vt_err_wrap(err, "[api] %s", option);
    }
    return VT_E_INVALID;
}

static vt_status use_key(SSL_CTX *context, const char *path,
                         const struct vt_secret *secret, struct vt_err *err)
{
    const struct vt_view none = {NULL, 0};
    EVP_PKEY *key = NULL;
    const vt_status status = vt_pem_read_shared_key(
        path, secret == NULL ? none : vt_secret_view(secret), &key, err);
    const int matches = status == VT_OK &&
                        SSL_CTX_use_PrivateKey(context, key) == 1 &&
                        SSL_CTX_check_private_key(context) == 1;

    EVP_PKEY_free(key);
    ERR_clear_error();
    if (matches) {
        return VT_OK;
    }
    if (status == VT_OK) {
        (void)vt_err_set(err, VT_E_INVALID,
                         "%.100s is not the key of the certificate", path);
    }
    return bad_file(status == VT_E_DENIED
                        ? "certificate_key with certificate_password"
                        : "certificate_key",
                    err);
}

static vt_status load_key(SSL_CTX *context, const struct vt_node_config *config,
                          struct vt_err *err)
{
    const struct vt_password_args ask = {.file = config->api_key_password_file,
                                         .opens = vt_password_opens_pem,
                                         .key = config->api_key_file};
    const char *path = config->api_key_file;
    struct vt_secret *password = NULL;
    struct stat file;
    vt_status status = VT_OK;

    if (stat(path, &file) == 0 &&
        vt_file_is_exposed(path, &file, VT_FILE_GROUP_SECRET)) {
        return vt_err_set(err, VT_E_DENIED,
                          "[api] certificate_key: %.140s is open to all users; "
                          "run chmod o= on it",
                          path);
    }
    if (ask.file != NULL && ask.file[0] != '\0') {
        status = vt_password_read(&ask, &password, err);
    }
    if (status == VT_OK) {
        status = use_key(context, path, password, err);
    }
    vt_secret_free(password);
    return status;
}

static vt_status load_identity(struct vt_https *https, struct vt_err *err)
{
    const char *path = https->config->api_cert_file;
    SSL_CTX *context = new_context(https->trust != NULL);
    struct vt_cert_info own;
    vt_status status;

    if (context == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for TLS");
    }
    status = vt_tls_use_chain(context, path, err) == VT_OK
                 ? load_key(context, https->config, err)
                 : bad_file("certificate", err);
    if (status != VT_OK) {
        SSL_CTX_free(context);
        return status;
    }
    SSL_CTX_free(https->context); /* open sessions hold their own reference */
    https->context = context;
    vt_cert_info_of(SSL_CTX_get0_certificate(context), &own);
    https->expires_ms = own.not_after_ms;
    if (own.roles != 0) {
        vt_log(
            "api", VT_LOG_WARN,
            "[api] certificate has node roles, which Prometheus and other "
            "Go clients cannot parse; serve api.crt from `ca renew --hosts`");
    }
    vt_metric_set(
        vt_metric_gauge("api_certificate_expiry_timestamp_seconds", NULL,
                        "Unix time at which the API's certificate expires."),
        own.not_after_ms / 1000);
    return VT_OK;
}

static vt_status load_authorities(struct vt_https *https, struct vt_err *err)
{
    return vt_trust_load_node(https->trust, https->config, err);
}

/* A failed load is retried, because its cause may lie outside the files. */
static void reload_if_changed(struct vt_https *https, struct file_set *set)
{
    const struct vt_https_version version = vt_https_version_of(set->paths);
    struct vt_err err = VT_ERR_INIT;

    if (vt_https_version_eq(&version, &set->loaded)) {
        return;
    }
    if (set->load(https, &err) == VT_OK) {
        set->loaded = version;
        vt_log("api", VT_LOG_INFO, "reloaded the %s", set->what);
    } else if (!vt_https_version_eq(&version, &set->reported)) {
        set->reported = version;
        vt_log("api", VT_LOG_ERROR, "keeping the previous %s: %s", set->what,
               err.text);
    }
}

void vt_https_refresh(struct vt_https *https)
{
    https->generation++;
    reload_if_changed(https, &https->identity);
    if (https->trust != NULL) {
        reload_if_changed(https, &https->authorities);
    }
    if (https->expires_ms != 0 && https->expires_ms < vt_clock_wall_ms()) {
        https->expires_ms = 0;
        vt_log("api", VT_LOG_ERROR,
               "[api] certificate %s has expired; replace the file, no restart "
               "is needed",
               https->config->api_cert_file);
    }
}

vt_status vt_https_new(const struct vt_node_config *config,
                       struct vt_https **out, struct vt_err *err)
{
    struct vt_https *https = vt_alloc(sizeof *https);
    vt_status status = VT_OK;

    if (https == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for TLS");
    }
    https->config = config;
    https->generation = 1;
    vt_trust_crl_path(config, https->crl_path);
    https->identity =
        (struct file_set){.what = "API certificate",
                          .paths = {config->api_cert_file, config->api_key_file,
                                    config->api_key_password_file},
                          .load = load_identity};
    https->authorities =
        (struct file_set){.what = "CA and CRL for API clients",
                          .paths = {config->ca_file, https->crl_path},
                          .load = load_authorities};
    https->identity.loaded = vt_https_version_of(https->identity.paths);
    https->authorities.loaded = vt_https_version_of(https->authorities.paths);
    if (config->api_client_certs != VT_CLIENT_CERTS_OFF) {
        https->trust = vt_trust_new();
        status = https->trust == NULL
                     ? vt_err_set(err, VT_E_NOMEM, "no memory for TLS")
                     : load_authorities(https, err);
    }
    if (status == VT_OK) {
        status = load_identity(https, err);
    }
    if (status != VT_OK) {
        vt_https_free(https);
        return status;
    }
    *out = https;
    return VT_OK;
}

vt_status vt_https_from_files(const struct vt_cert_files *files,
                              struct vt_https **out, struct vt_err *err)
{
    struct vt_https *https = vt_alloc(sizeof *https);
    SSL_CTX *context = new_context(0);
    struct vt_cert_info info;
    EVP_PKEY *key = NULL;
    vt_status status = https == NULL || context == NULL
                           ? vt_err_set(err, VT_E_NOMEM, "no memory for TLS")
                           : vt_cert_check_files(files, &info, &key, err);

    if (status == VT_OK &&
        (SSL_CTX_set_min_proto_version(context, TLS1_3_VERSION) != 1 ||
         SSL_CTX_use_certificate_chain_file(context, files->cert) != 1 ||
         SSL_CTX_use_PrivateKey(context, key) != 1)) {
        status = vt_err_set(err, VT_E_IO, "%.160s: OpenSSL cannot use it",
                            files->cert);
    }
    EVP_PKEY_free(key);
    ERR_clear_error();
    if (https == NULL || status != VT_OK) {
        SSL_CTX_free(context);
        vt_free(https);
        return status;
    }
    https->context = context;
    *out = https;
    return VT_OK;
}

void vt_https_free(struct vt_https *https)
{
    if (https != NULL) {
        SSL_CTX_free(https->context);
        vt_trust_free(https->trust);
        vt_free(https);
    }
}

vt_status vt_https_revoke(struct vt_https *https, const struct vt_hash *id)
{
    https->generation++;
    return https->trust == NULL ? VT_OK : vt_trust_revoke(https->trust, id);
}

/* ---- sessions ------------------------------------------------------------ */

struct vt_https_session *vt_https_accept(struct vt_https *https)
{
    struct judged_session *session = vt_alloc(sizeof *session);

    if (session == NULL) {
        return NULL;
    }
    session->https = https;
    return vt_https_session_start(&session->tls, https->context);
}

/* ---- client certificates ------------------------------------------------- */

static int on_chain_step(int is_good, X509_STORE_CTX *store)
{
    struct judged_session *session = X509_STORE_CTX_get_app_data(store);

    return vt_trust_step(session->https->trust, is_good, store,
                         vt_clock_wall_ms(), session->refusal,
                         sizeof session->refusal);
}

static int verify_client(struct judged_session *session, X509 *certificate)
{
    X509_STORE_CTX *store = X509_STORE_CTX_new();
    int is_valid = 0;

    if (store != NULL &&
        X509_STORE_CTX_init(store, vt_trust_store(session->https->trust),
                            certificate,
                            SSL_get_peer_cert_chain(session->tls.ssl)) == 1 &&
        X509_STORE_CTX_set_default(store, "ssl_client") == 1 &&
        X509_STORE_CTX_set_app_data(store, session) == 1) {
        X509_VERIFY_PARAM_set_auth_level(X509_STORE_CTX_get0_param(store), 2);
        X509_STORE_CTX_set_verify_cb(store, on_chain_step);
        is_valid = X509_verify_cert(store) == 1;
    }
    X509_STORE_CTX_free(store);
    ERR_clear_error();
    return is_valid;
}

vt_status vt_https_client(struct vt_https_session *tls,
                          struct vt_cert_info *out, struct vt_err *err)
{
    struct judged_session *session = (void *)tls;
    X509 *certificate = SSL_get0_peer_certificate(tls->ssl);

    if (certificate == NULL) {
        return VT_E_NOTFOUND;
    }
    if (session->generation != session->https->generation) {
        session->generation = session->https->generation;
        session->is_valid = verify_client(session, certificate);
        vt_cert_info_of(certificate, &session->client);
    }
    if (!session->is_valid) {
        return vt_err_set(err, VT_E_DENIED,
                          "the client certificate is refused: %s",
                          session->refusal);
    }
    if (session->client.is_ca || !vt_node_name_ok(session->client.subject)) {
        return vt_err_set(
            err, VT_E_DENIED,
            "a client certificate must not be a CA's, and its common name "
            "consists of letters, digits, '.', '_' and '-'");
    }
    *out = session->client;
    return VT_OK;
}
