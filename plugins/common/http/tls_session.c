/* SPDX-License-Identifier: Apache-2.0
 *
 * tls_session.c - see tls_session.h.
 */
#include "tls_session.h"

#include <event2/buffer.h>
#include <openssl/bio.h>
#include <openssl/err.h>
#include <openssl/ssl.h>

#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>

#define RECORD_BYTES 16384
#define IDLE_BYTES_MAX 1024U

struct vt_https_version vt_https_version_of(
    const char *const paths[VT_HTTPS_FILES_MAX])
{
    struct vt_https_version version = {0};
    struct stat file;

    for (size_t i = 0; i < VT_HTTPS_FILES_MAX && paths[i] != NULL; i++) {
        if (stat(paths[i], &file) == 0) {
            version.files[i].inode = (int64_t)file.st_ino;
            version.files[i].size = file.st_size;
            version.files[i].seconds = file.st_ctim.tv_sec;
            version.files[i].nanoseconds = file.st_ctim.tv_nsec;
        }
    }
    return version;
}

int vt_https_version_eq(const struct vt_https_version *a,
                        const struct vt_https_version *b)
{
    return memcmp(a, b, sizeof *a) == 0;
}

SSL_CTX *vt_https_context_new(void)
{
    SSL_CTX *context = SSL_CTX_new(TLS_server_method());

    if (context == NULL ||
        SSL_CTX_set_min_proto_version(context, TLS1_2_VERSION) != 1 ||
        SSL_CTX_set_cipher_list(context, "ECDHE+AESGCM:ECDHE+CHACHA20") != 1 ||
        SSL_CTX_set_num_tickets(context, 0) != 1) {
        SSL_CTX_free(context);
        return NULL;
    }
    /* A resumed session would lack the client's intermediate certificates. */
    (void)SSL_CTX_set_session_cache_mode(context, SSL_SESS_CACHE_OFF);
    (void)SSL_CTX_set_options(context,
                              SSL_OP_NO_TICKET | SSL_OP_NO_RENEGOTIATION);
    (void)SSL_CTX_set_mode(context, SSL_MODE_RELEASE_BUFFERS);
    SSL_CTX_set_security_level(context, 2);
    return context;
}

void vt_https_session_free(struct vt_https_session *session)
{
    if (session == NULL) {
        return;
    }
    if (session->plain != NULL) {
        evbuffer_free(session->plain);
    }
    SSL_free(session->ssl);
    free(session);
}

struct vt_https_session *vt_https_session_start(
    struct vt_https_session *session, SSL_CTX *context)
{
    if (session == NULL) {
        return NULL;
    }
    session->plain = evbuffer_new();
    session->ssl = SSL_new(context);
    if (session->plain != NULL && session->ssl != NULL) {
        SSL_set_bio(session->ssl, BIO_new(BIO_s_mem()), BIO_new(BIO_s_mem()));
        SSL_set_accept_state(session->ssl);
        if (SSL_get_rbio(session->ssl) != NULL &&
            SSL_get_wbio(session->ssl) != NULL) {
            return session;
        }
    }
    vt_https_session_free(session);
    return NULL;
}

/* A memory BIO never shrinks, and thousands of sessions may be idle. */
static void release_if_empty(BIO *bio)
{
    BUF_MEM *held = NULL;

    (void)BIO_get_mem_ptr(bio, &held);
    if (held->length == 0 && held->max > IDLE_BYTES_MAX) {
        BUF_MEM *empty = BUF_MEM_new();

        if (empty != NULL) {
            (void)BIO_set_mem_buf(bio, empty, BIO_CLOSE);
        }
    }
}

static int move_records(SSL *ssl, struct evbuffer *wire)
{
    char bytes[RECORD_BYTES];
    int len;

    while ((len = BIO_read(SSL_get_wbio(ssl), bytes, sizeof bytes)) > 0) {
        if (evbuffer_add(wire, bytes, (size_t)len) != 0) {
            return 0;
        }
    }
    release_if_empty(SSL_get_wbio(ssl));
    return 1;
}

struct evbuffer *vt_https_decrypt(struct vt_https_session *session,
                                  struct evbuffer *received,
                                  struct evbuffer *wire)
{
    char bytes[RECORD_BYTES];
    int len;
    int is_open;

    ERR_clear_error();
    while ((len = evbuffer_remove(received, bytes, sizeof bytes)) > 0) {
        if (BIO_write(SSL_get_rbio(session->ssl), bytes, len) != len) {
            return NULL;
        }
    }
    while ((len = SSL_read(session->ssl, bytes, sizeof bytes)) > 0) {
        if (evbuffer_add(session->plain, bytes, (size_t)len) != 0) {
            return NULL;
        }
    }
    is_open = SSL_get_error(session->ssl, len) == SSL_ERROR_WANT_READ;
    ERR_clear_error();
    release_if_empty(SSL_get_rbio(session->ssl));
    return move_records(session->ssl, wire) && is_open ? session->plain : NULL;
}

vt_status vt_https_encrypt(struct vt_https_session *session,
                           struct vt_view plain, struct evbuffer *wire)
{
    /* One record at a time, so that the BIO holds no copy of it all. */
    for (size_t done = 0; done < plain.len; done += RECORD_BYTES) {
        const size_t left = plain.len - done;
        const int len = left < RECORD_BYTES ? (int)left : RECORD_BYTES;

        if (SSL_write(session->ssl, plain.ptr + done, len) != len ||
            !move_records(session->ssl, wire)) {
            ERR_clear_error();
            return VT_E_IO;
        }
    }
    return VT_OK;
}

void vt_https_shutdown(struct vt_https_session *session, int fd)
{
    char alert[128];
    int len;

    (void)SSL_shutdown(session->ssl);
    ERR_clear_error();
    len = BIO_read(SSL_get_wbio(session->ssl), alert, sizeof alert);
    if (len > 0) {
        (void)send(fd, alert, (size_t)len, MSG_NOSIGNAL);
    }
}
