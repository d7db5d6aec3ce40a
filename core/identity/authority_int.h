/* SPDX-License-Identifier: Apache-2.0
 *
 * authority_int.h - an opened authority, shared by its files. Private to
 * core/identity.
 */
#ifndef VT_IDENTITY_AUTHORITY_INT_H
#define VT_IDENTITY_AUTHORITY_INT_H

#include "identity/authority.h"
#include "identity/cert_make.h"

#define VT_AUTHORITY_DIR_MAX 3800u
#define VT_GENERATIONS_MAX 64u /* roots, or issuers, one after the other */

struct vt_authority {
    char dir[VT_AUTHORITY_DIR_MAX];
    int64_t now_ms;
    struct vt_view password;
    uint32_t root, issuer; /* the newest, from 1 */
    X509 *issuer_cert;
    EVP_PKEY *issuer_key; /* NULL: locked */
    const char *hosts;    /* borrowed, or NULL */
};

/* "<dir>/<fmt ...>" */
void vt_authority_path(const struct vt_authority *a, char out[4096],
                       const char *fmt, ...)
    __attribute__((format(printf, 3, 4)));
/* Keeps the certificate, then enters it in the register. */
vt_status vt_authority_record(const struct vt_authority *a, X509 *cert,
                              struct vt_err *err);
/* VT_E_STATE unless the issuer's key is open. */
vt_status vt_authority_needs_key(const struct vt_authority *a,
                                 struct vt_err *err);
/* The identifier with which a root or issuer signs; NULL is a new root. One
 * that began with the empty identifier keeps it, since older nodes know no
 * other. */
enum vt_sm2_id vt_authority_sm2_id(const struct vt_authority *a, X509 *signer);
/* The certificate of key for subject, by the issuer. */
vt_status vt_authority_issue(struct vt_authority *a, EVP_PKEY *key,
                             const struct vt_subject *subject, int64_t valid_ms,
                             struct vt_buf *out_chain, struct vt_cert_info *out,
                             struct vt_err *err);

/* authority_policy.c. The checks return VT_E_DENIED with the fix. */
vt_status vt_authority_check_key(const struct vt_authority *a,
                                 const EVP_PKEY *key, struct vt_err *err);
/* Lowers *until_ms to when the root expires. */
vt_status vt_authority_check_root(const struct vt_authority *a,
                                  int64_t *until_ms, struct vt_err *err);
vt_status vt_authority_is_revoked(const struct vt_authority *a,
                                  const char *serial, int *out,
                                  struct vt_err *err);
/* Revokes every certificate whose key is compromised. */
vt_status vt_authority_revoke_compromised(const struct vt_authority *a,
                                          struct vt_err *err);

#endif
