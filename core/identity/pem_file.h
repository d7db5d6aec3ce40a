/* SPDX-License-Identifier: Apache-2.0
 *
 * pem_file.h - certificates, lists and keys as PEM files. Private to
 * core/identity and the TLS code.
 */
#ifndef VT_IDENTITY_PEM_FILE_H
#define VT_IDENTITY_PEM_FILE_H

#include "identity/x509_parse.h"

#include <openssl/x509.h>

#define VT_PEM_MAX 1048576u /* bytes of a file we read */

/* *out is freed by the caller with X509_free or EVP_PKEY_free. Returns VT_E_IO
 * with the system's reason, VT_E_DENIED for a key file others may read or a
 * wrong password, VT_E_CORRUPT when it is neither PEM nor DER. password: ptr
 * NULL = none.
 */
vt_status vt_pem_read_cert(const char *path, X509 **out, struct vt_err *err);
vt_status vt_pem_read_key(const char *path, struct vt_view password,
                          EVP_PKEY **out, struct vt_err *err);
/* Leaves the file's mode for the caller to judge. */
vt_status vt_pem_read_shared_key(const char *path, struct vt_view password,
                                 EVP_PKEY **out, struct vt_err *err);
/* All certificates or CRLs of a PEM or DER file, as x509_parse.h describes. */
vt_status vt_pem_read_certs(const char *path, STACK_OF(X509) * *out,
                            struct vt_err *err);
vt_status vt_pem_read_crls(const char *path, STACK_OF(X509_CRL) * *out,
                           struct vt_err *err);
/* The certificates in the order of vt_x509_sort_chain. */
vt_status vt_pem_read_chain(const char *path, STACK_OF(X509) * *out,
                            struct vt_err *err);

/* Written beside path, synced, then renamed over it: 0644 and, for keys, 0600.
 * With a password the key is sealed as PKCS#8 with scrypt and AES-256. */
vt_status vt_pem_write_certs(const char *path, X509 *const *certs, size_t count,
                             struct vt_err *err);
vt_status vt_pem_write_key(const char *path, EVP_PKEY *key,
                           struct vt_view password, struct vt_err *err);
/* Appended to out. Returns VT_OK, VT_E_NOMEM, VT_E_LIMIT. */
vt_status vt_pem_put_cert(struct vt_buf *out, X509 *cert);
vt_status vt_pem_put_crl(struct vt_buf *out, X509_CRL *crl, struct vt_err *err);
vt_status vt_pem_put_request(struct vt_buf *out, X509_REQ *request);
vt_status vt_pem_put_key(struct vt_buf *out, EVP_PKEY *key); /* unencrypted */

/* Sets the mode of a new file, writes, syncs and closes it. Returns 0 or an
 * errno value. */
int vt_durable_fill(int fd, struct vt_view bytes, mode_t mode);
/* Syncs the folder of path, which makes its name durable. Returns 1, or 0 with
 * errno set. */
int vt_durable_name(const char *path);

#endif
