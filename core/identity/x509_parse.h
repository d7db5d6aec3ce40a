/* SPDX-License-Identifier: Apache-2.0
 *
 * x509_parse.h - strict parsing of certificates, CRLs and requests, PEM or
 * DER. Certificates may also come as a PKCS#7 bundle.
 *
 * OpenSSL's PEM reader reports anything it does not recognise as the end of the
 * file, so it cannot tell a damaged CRL file from one that revokes nothing.
 * Thread: any.
 */
#ifndef VT_IDENTITY_X509_PARSE_H
#define VT_IDENTITY_X509_PARSE_H

#include "identity/certs.h"

#include <openssl/x509.h>

#define VT_PEM_CERTS_MAX 32 /* certificates in one file */
#define VT_CRLS_MAX 128     /* CRLs in one file */

/* Each returns VT_OK and at least one object; free *out with sk_X509_pop_free
 * or sk_X509_CRL_pop_free. Comments and PEM blocks of other types are skipped.
 * Errors start with path: VT_E_CORRUPT, VT_E_LIMIT, VT_E_NOMEM. */
vt_status vt_x509_parse_certs(const char *path, struct vt_view bytes,
                              STACK_OF(X509) * *out, struct vt_err *err);
vt_status vt_x509_parse_crls(const char *path, struct vt_view bytes,
                             STACK_OF(X509_CRL) * *out, struct vt_err *err);
/* The same for exactly one request; free *out with X509_REQ_free. */
vt_status vt_x509_parse_request(const char *path, struct vt_view bytes,
                                X509_REQ **out, struct vt_err *err);

/* Tells the two encodings apart; it does not validate. */
int vt_x509_is_der(struct vt_view bytes);
/* Returns 1, and says in err how to unpack it, for a PKCS#12 archive. */
int vt_x509_refuse_pkcs12(const char *path, struct vt_view bytes,
                          struct vt_err *err);

/* Moves the first certificate that is no CA's to the front, followed by its
 * issuers in ascending order, as TLS sends them. */
void vt_x509_sort_chain(STACK_OF(X509) * certs);

#endif
