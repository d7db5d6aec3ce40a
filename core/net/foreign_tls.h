/* SPDX-License-Identifier: Apache-2.0
 *
 * foreign_tls.h - settings for a TLS context that another library owns.
 */
#ifndef VT_NET_FOREIGN_TLS_H
#define VT_NET_FOREIGN_TLS_H

/* Makes a borrowed SSL_CTX verify its peer, with either SM2 identifier. It
 * cannot fail. Thread: the context's. */
void vt_foreign_tls_accept_sm2(void *ssl_ctx);
/* Is a library such as "OpenSSL/3.0.2", or NULL, the one that we use? Thread:
 * any. */
int vt_foreign_tls_is_ours(const char *library);

#endif
