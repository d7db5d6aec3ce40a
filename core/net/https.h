/* SPDX-License-Identifier: Apache-2.0
 *
 * https.h - server-side TLS 1.2 and 1.3 for the API, from buffer to buffer.
 *
 * The caller owns the socket, and with it all deadlines and limits. A client
 * certificate is judged per request, not in the handshake: a revocation then
 * reaches open connections, and the client can be told why. Thread: loop.
 */
#ifndef VT_NET_HTTPS_H
#define VT_NET_HTTPS_H

#include "../../plugins/common/http/tls_session.h"
#include "base/hash.h"
#include "config/node_config.h"
#include "identity/certs.h"

struct vt_https;

/* Loads [api] certificate and, for client certificates, [network] ca and crl.
 * Borrows config. Returns VT_OK, or an error that names the file. */
vt_status vt_https_new(const struct vt_node_config *config,
                       struct vt_https **out, struct vt_err *err);
/* For a server without a node's configuration. It speaks only TLS 1.3, asks for
 * no client certificate and never reloads its files, so do not refresh it.
 * Returns VT_OK, or as vt_cert_check_files. */
vt_status vt_https_from_files(const struct vt_cert_files *files,
                              struct vt_https **out, struct vt_err *err);
/* Sessions may be freed afterwards. Accepts NULL. */
void vt_https_free(struct vt_https *https);
/* Reloads files that have changed; call it every second. If they are unusable
 * it logs why and keeps the previous ones. */
void vt_https_refresh(struct vt_https *https);
/* Records an on-chain revocation. Returns as vt_trust_revoke. */
vt_status vt_https_revoke(struct vt_https *https, const struct vt_hash *id);

/* Returns NULL if out of memory. */
struct vt_https_session *vt_https_accept(struct vt_https *https);
/* Returns VT_OK and the client's certificate if it is valid now; VT_E_NOTFOUND
 * if the client sent none; VT_E_DENIED with the reason. */
vt_status vt_https_client(struct vt_https_session *tls,
                          struct vt_cert_info *out, struct vt_err *err);

#endif
