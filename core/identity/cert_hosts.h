/* SPDX-License-Identifier: Apache-2.0
 *
 * cert_hosts.h - the DNS names and IP addresses for which a node's certificate
 * is valid. Peers check only the node's name; HTTPS clients check these.
 *
 * A list of hosts is text such as "a.example, 192.0.2.1, ::1". Thread: any.
 */
#ifndef VT_IDENTITY_CERT_HOSTS_H
#define VT_IDENTITY_CERT_HOSTS_H

#include "identity/certs.h"

#define VT_HOST_MAX 253u      /* bytes of one DNS name */
#define VT_CERT_HOSTS_MAX 16u /* hosts in one certificate */
#define VT_CERT_HOSTS_TEXT 8192u

enum vt_host_type { VT_HOST_INVALID, VT_HOST_DNS, VT_HOST_IPV4, VT_HOST_IPV6 };
enum vt_host_type vt_host_type_of(const char *host);

/* Appends the value of a subjectAltName extension in OpenSSL's notation. hosts
 * may be NULL. Returns VT_OK, VT_E_INVALID, VT_E_NOMEM. */
vt_status vt_cert_hosts_format(const char *node, const char *hosts,
                               struct vt_buf *out, struct vt_err *err);
/* Appends the list of a certificate's hosts; check out->failed. */
void vt_cert_hosts_of(struct x509_st *cert, struct vt_buf *out);

#endif
