/* SPDX-License-Identifier: Apache-2.0
 *
 * trust_int.h - the state behind trust.h. Private to core/identity.
 */
#ifndef VT_IDENTITY_TRUST_INT_H
#define VT_IDENTITY_TRUST_INT_H

#include "identity/crl_set.h"
#include "identity/trust.h"

#include <limits.h>

/* What one load has read. It is replaced as a whole or not at all. */
struct vt_trust_files {
    X509_STORE *store;
    struct vt_crl_set crls;
    STACK_OF(X509) * own_path; /* from our certificate to its root, or NULL */
    char history[PATH_MAX]; /* where to save the CRLs; "" once that is done */
};

struct vt_trust {
    struct vt_trust_files files;
    _Atomic int64_t block_ms; /* 0: no block yet */
    struct vt_hash *revoked;
    size_t revoked_count, revoked_room;
};

void vt_trust_files_fini(struct vt_trust_files *files);

#endif
