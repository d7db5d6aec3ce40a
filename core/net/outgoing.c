/* SPDX-License-Identifier: Apache-2.0
 *
 * outgoing.c - see outgoing.h.
 */
#include "net/outgoing.h"

#include "identity/pem_file.h"
#include "identity/x509_signature.h"

#include <event2/bufferevent.h>
#include <event2/bufferevent_ssl.h>
#include <openssl/ssl.h>
#include <openssl/x509.h>

/* Whom the certificate must be for: an address, or a name, which the server is
 * told, too. SSL_set_tlsext_host_name() would drop a const. */
static int expect_host(SSL *ssl, const char *host)
{
    return X509_VERIFY_PARAM_set1_ip_asc(SSL_get0_param(ssl), host) == 1 ||
           (SSL_set1_host(ssl, host) == 1 &&
            SSL_ctrl(ssl, SSL_CTRL_SET_TLSEXT_HOSTNAME,
                     TLSEXT_NAMETYPE_host_name, (void *)(uintptr_t)host) == 1);
}

/* A system's bundle has more certificates than our parser takes. */
static int add_authorities(SSL_CTX *ctx, const char *path)
{
    STACK_OF(X509) *certs = NULL;
    int good = 1;

    if (vt_pem_read_certs(path, &certs, NULL) != VT_OK) {
        return SSL_CTX_load_verify_file(ctx, path) == 1;
    }
    for (int i = 0; good && i < sk_X509_num(certs); i++) {
        good = X509_STORE_add_cert(SSL_CTX_get_cert_store(ctx),
                                   sk_X509_value(certs, i)) == 1;
    }
    sk_X509_pop_free(certs, X509_free);
    return good;
}

static SSL *new_ssl(const char *host, const char *ca_file)
{
    SSL_CTX *ctx = SSL_CTX_new(TLS_client_method());
    SSL *ssl = NULL;

    if (ctx != NULL && SSL_CTX_set_default_verify_paths(ctx) == 1 &&
        (ca_file == NULL || add_authorities(ctx, ca_file)) &&
        SSL_CTX_set_min_proto_version(ctx, TLS1_2_VERSION) == 1) {
        SSL_CTX_set_verify(ctx, SSL_VERIFY_PEER, vt_sm2_verify_callback);
        ssl = SSL_new(ctx);
    }
    SSL_CTX_free(ctx); /* ssl holds it */
    if (ssl != NULL && !expect_host(ssl, host)) {
        SSL_free(ssl);
        ssl = NULL;
    }
    return ssl;
}

struct bufferevent *vt_outgoing_new(struct event_base *base, const char *host,
                                    const char *ca_file)
{
    SSL *ssl = new_ssl(host, ca_file);

    /* with that option ssl is freed also when it fails */
    return ssl == NULL ? NULL
                       : bufferevent_openssl_socket_new(
                             base, -1, ssl, BUFFEREVENT_SSL_CONNECTING,
                             BEV_OPT_CLOSE_ON_FREE | BEV_OPT_DEFER_CALLBACKS);
}

const char *vt_outgoing_trouble(struct bufferevent *connection)
{
    const SSL *ssl = bufferevent_openssl_get_ssl(connection);
    const long verdict = ssl == NULL ? X509_V_OK : SSL_get_verify_result(ssl);

    return verdict == X509_V_OK ? NULL : X509_verify_cert_error_string(verdict);
}
