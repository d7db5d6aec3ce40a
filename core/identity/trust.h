/* SPDX-License-Identifier: Apache-2.0
 *
 * trust.h - whose certificates a node accepts right now: roots, revocation
 * lists, what the main chain has revoked, and by which time dates are judged.
 *
 * Dates: a certificate has expired when both our clock and the last final block
 * are past its end, and is too early when neither has reached its beginning. So
 * a wrong clock, or a chain that stood still while certificates ran out, keeps
 * no nodes apart. Thread: one at a time.
 */
#ifndef VT_IDENTITY_TRUST_H
#define VT_IDENTITY_TRUST_H

#include "base/hash.h"
#include "identity/certs.h"

struct x509_store_st;
struct x509_store_ctx_st;
struct stack_st_X509;

#define VT_TRUST_REVOKED_MAX 65536u /* certificates the chain has revoked */

struct vt_node_config;
struct vt_trust;

/* Knows nobody yet. NULL: no memory. */
struct vt_trust *vt_trust_new(void);
void vt_trust_free(struct vt_trust *trust);
/* Reads roots and, unless crl_path is "", revocation lists; on failure all
 * stays as it was. A list that has run out still counts, but is reported by
 * vt_trust_lists_end. Returns VT_OK, VT_E_IO, VT_E_CORRUPT, VT_E_NOMEM. */
vt_status vt_trust_load(struct vt_trust *trust, const char *ca_path,
                        const char *crl_path, struct vt_err *err);
/* The same for a node's files. Revocations are permanent: those of earlier
 * loads stay in force, and here also those that vt_trust_save has recorded in
 * the data folder. Loading writes nothing; saving writes once per load. */
vt_status vt_trust_load_node(struct vt_trust *trust,
                             const struct vt_node_config *config,
                             struct vt_err *err);
vt_status vt_trust_save(struct vt_trust *trust, struct vt_err *err);
/* The CRL file to watch: [network] crl, or crl.pem beside the certificate. */
void vt_trust_crl_path(const struct vt_node_config *config, char out[4096]);
/* Returns that path in `out`, or "" if it is the default and does not exist. */
const char *vt_trust_crl_in_use(const struct vt_node_config *config,
                                char out[4096]);

/* Each of these returns 0 if all is well, or writes the cause and the fix. */
#define VT_TRUST_WARNING_TEXT 256u
#define VT_TRUST_EXPIRED 4
/* 1, 2, 3: the node's certificate or a CA above it expires within 90, 30, 7
 * days; or VT_TRUST_EXPIRED. The text continues "the certificate ". */
int vt_trust_expiry_warning(const struct vt_trust *trust, int64_t now_ms,
                            char out[VT_TRUST_WARNING_TEXT]);
/* 1: the CRL file is outdated, expired or not from the node's CAs. */
int vt_trust_crl_warning(const struct vt_trust *trust, int64_t now_ms,
                         char out[VT_TRUST_WARNING_TEXT]);
/* 1: CRLs are in use, but there is none from a CA in this verified path. */
int vt_trust_lacks_crl(const struct vt_trust *trust, struct stack_st_X509 *path,
                       char out[VT_TRUST_WARNING_TEXT]);

/* When the first list runs out, Unix ms; 0 without lists. */
int64_t vt_trust_lists_end(const struct vt_trust *trust);
/* For whoever lets OpenSSL check a chain; valid until the next load. */
struct x509_store_st *vt_trust_store(const struct vt_trust *trust);

/* id as vt_cert_info.id. VT_E_LIMIT when there are too many. */
vt_status vt_trust_revoke(struct vt_trust *trust, const struct vt_hash *id);
/* Time of the last final block of the main chain; it never goes back. Thread:
 * any, also while another one uses the rest. */
void vt_trust_set_block_time(struct vt_trust *trust, int64_t block_ms);

/* OpenSSL's callback for each certificate of a chain: good and ctx are its
 * arguments. Returns 1 to go on, 0 with the reason in why. */
int vt_trust_step(const struct vt_trust *trust, int good,
                  struct x509_store_ctx_st *ctx, int64_t now_ms, char *why,
                  size_t len);
/* A certificate that was good once: is it still from an authority of ours and
 * not revoked? Dates are not looked at: what runs is not cut off because a day
 * has passed. others (may be NULL) lead to the root. Returns VT_OK, VT_E_DENIED
 * with the reason. */
vt_status vt_trust_again(const struct vt_trust *trust, struct x509_st *cert,
                         struct stack_st_X509 *others, struct vt_err *err);

#endif
