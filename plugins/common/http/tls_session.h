/* SPDX-License-Identifier: Apache-2.0
 *
 * tls_session.h - server-side TLS 1.2 and 1.3, from buffer to buffer.
 *
 * The caller owns the socket, and with it all deadlines and limits.
 * Thread: loop.
 */
#ifndef VT_HTTP_TLS_SESSION_H
#define VT_HTTP_TLS_SESSION_H

#include <vt/types.h>

#define VT_HTTPS_FILES_MAX 3U

struct evbuffer;
struct ssl_ctx_st;
struct ssl_st;

/* It may be the first member of a larger structure. */
struct vt_https_session {
    struct ssl_st *ssl;
    struct evbuffer *plain;
};

/* It changes when one of the files is written or replaced. */
struct vt_https_version {
    struct {
        int64_t inode, size, seconds, nanoseconds;
    } files[VT_HTTPS_FILES_MAX];
};

/* The paths end early with NULL. */
struct vt_https_version vt_https_version_of(
    const char *const paths[VT_HTTPS_FILES_MAX]);
int vt_https_version_eq(const struct vt_https_version *a,
                        const struct vt_https_version *b);

/* Returns an SSL_CTX that still needs a certificate, or NULL if out of memory.
 */
struct ssl_ctx_st *vt_https_context_new(void);
/* Takes over a zeroed block from malloc, or NULL. Returns it, or NULL if out of
 * memory. The session holds a reference to the context. */
struct vt_https_session *vt_https_session_start(
    struct vt_https_session *session, struct ssl_ctx_st *context);
/* Accepts NULL. */
void vt_https_session_free(struct vt_https_session *session);
/* Consumes received, and appends handshake records and alerts to wire. Returns
 * the session's buffer of plaintext, which the caller drains, or NULL if the
 * connection must be closed. */
struct evbuffer *vt_https_decrypt(struct vt_https_session *session,
                                  struct evbuffer *received,
                                  struct evbuffer *wire);
/* Appends records to wire. Returns VT_OK, or VT_E_IO, also before the end of
 * the handshake. */
vt_status vt_https_encrypt(struct vt_https_session *session,
                           struct vt_view plain, struct evbuffer *wire);
/* Sends close_notify if the socket, to which all else was written, takes it. */
void vt_https_shutdown(struct vt_https_session *session, int fd);

#endif
