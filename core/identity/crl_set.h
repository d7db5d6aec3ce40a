/* SPDX-License-Identifier: Apache-2.0
 *
 * crl_set.h - the CRLs that a node enforces: those of the installed file, and
 * earlier ones that list a certificate which the installed file does not.
 *
 * Sets are compared by content, not by date or CRL number, because a CA with a
 * wrong clock or a restored folder gets those wrong. Private to core/identity.
 * Thread: one at a time.
 */
#ifndef VT_IDENTITY_CRL_SET_H
#define VT_IDENTITY_CRL_SET_H

#include "identity/x509_parse.h"

/* A zeroed set is empty. */
struct vt_crl_set {
    STACK_OF(X509_CRL) *
        crls; /* owned: the installed ones, then earlier ones */
    int installed_count;
    char outdated[65]; /* a CA whose installed CRL lacks known entries, or "" */
};

/* Fills an empty set from a file. Returns as vt_pem_read_crls. */
vt_status vt_crl_set_read(struct vt_crl_set *set, const char *path,
                          struct vt_err *err);
void vt_crl_set_fini(struct vt_crl_set *set);

/* Adds the CRLs of an earlier set, or of a file that vt_crl_set_save wrote,
 * that still matter. A missing file is no error. Returns VT_OK, VT_E_LIMIT
 * above VT_CRLS_MAX, VT_E_CORRUPT, VT_E_IO, VT_E_NOMEM. */
vt_status vt_crl_set_retain(struct vt_crl_set *set,
                            const struct vt_crl_set *earlier,
                            struct vt_err *err);
vt_status vt_crl_set_restore(struct vt_crl_set *set, const char *path,
                             struct vt_err *err);
/* Replaces path with the CRLs that have entries, if there are any. */
vt_status vt_crl_set_save(const struct vt_crl_set *set, const char *path,
                          struct vt_err *err);

/* Whether any CRL that issuer has signed lists cert. */
int vt_crl_set_revokes(const struct vt_crl_set *set, X509 *cert, X509 *issuer);
/* The latest installed CRL that names this CA as its signer, borrowed, or NULL.
 * The signature is not checked. */
X509_CRL *vt_crl_set_find(const struct vt_crl_set *set, X509 *ca);
/* When the first installed CRL expires, in Unix ms; 0 if none does. */
int64_t vt_crl_set_expiry(const struct vt_crl_set *set);

/* Whether crl has every entry of other, apart from temporary holds. */
int vt_crl_includes(X509_CRL *crl, X509_CRL *other);

#endif
