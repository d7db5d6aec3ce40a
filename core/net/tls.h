/* SPDX-License-Identifier: Apache-2.0
 *
 * tls.h - TLS 1.3 with certificates on both sides. tls.c and tls_text.c are
 * the only door to openssl/ssl. Private to core/net.
 */
#ifndef VT_NET_TLS_H
#define VT_NET_TLS_H

#include "config/node_config.h"
#include "identity/trust.h"
#include "net/stream.h"

struct ssl_ctx_st;
struct vt_tls;

/* Reads and checks the node's certificate, key and authority. A certificate
 * that has expired is no error here: the node starts, others refuse it and the
 * log says so. Returns VT_E_IO, VT_E_CORRUPT, VT_E_DENIED with file and cure.
 */
vt_status vt_tls_new(const struct vt_node_config *config, struct vt_tls **out,
                     struct vt_cert_info *out_own, struct vt_err *err);
void vt_tls_free(struct vt_tls *tls);

/* Reads all files again, for handshakes from now on; on failure the old ones
 * stay in use. Loop. */
vt_status vt_tls_reload(struct vt_tls *tls, struct vt_cert_info *out_own,
                        struct vt_err *err);
/* The same from the paths in config, which are kept on success. Loop. */
vt_status vt_tls_use_files(struct vt_tls *tls,
                           const struct vt_node_config *config,
                           struct vt_cert_info *out_own, struct vt_err *err);
/* The files a reload reads, "" = not given. */
#define VT_TLS_FILES 6u
const char *vt_tls_file(const struct vt_tls *tls, uint32_t index);
struct vt_trust *vt_tls_trust(const struct vt_tls *tls);
/* Is the other side's certificate still one we trust? Dates are not looked at.
 * Returns VT_OK, VT_E_DENIED with the reason. With the link's io lock. */
vt_status vt_tls_check(struct vt_stream *stream, struct vt_err *err);
/* vt_trust_lacks_crl for the other side's certificate. With the io lock. */
int vt_tls_lacks_crl(struct vt_stream *stream, char out[VT_TRUST_WARNING_TEXT]);

/* The form of identity/signed.h with this node's certificate. Loop. */
vt_status vt_tls_sign(const struct vt_tls *tls, const char *tag,
                      struct vt_view bytes, struct vt_buf *out);

/* Makes a context present the certificates of a file, in any form and order.
 * Returns as vt_pem_read_chain, or VT_E_DENIED for a weak key or digest. */
vt_status vt_tls_use_chain(struct ssl_ctx_st *ctx, const char *path,
                           struct vt_err *err);

/* ctx of open is the struct vt_tls. */
extern const struct vt_stream_ops vt_tls_ops;

/* OpenSSL's reason code in plain words with a cure; its own words for codes we
 * have none for. */
void vt_tls_explain(unsigned long code, char out[VT_WHY_BYTES]);

#endif
