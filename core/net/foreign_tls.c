/* SPDX-License-Identifier: Apache-2.0
 *
 * foreign_tls.c - see foreign_tls.h.
 */
#include "net/foreign_tls.h"

#include "identity/x509_signature.h"

#include <openssl/ssl.h>

#include <string.h>

void vt_foreign_tls_accept_sm2(void *ssl_ctx)
{
    SSL_CTX_set_verify(ssl_ctx, SSL_VERIFY_PEER, vt_sm2_verify_callback);
}

int vt_foreign_tls_is_ours(const char *library)
{
    static const char ours[] =
        "OpenSSL/" OPENSSL_MSTR(OPENSSL_VERSION_MAJOR) ".";

    return library != NULL && strncmp(library, ours, strlen(ours)) == 0;
}
