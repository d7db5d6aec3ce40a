/* SPDX-License-Identifier: Apache-2.0
 *
 * authority.h - the certificate authority of an organisation or a network: a
 * folder with a root, an issuer below it, a database of certificates, a queue
 * of requests and tokens that serve once. README.md has its files.
 *
 * Thread: one; several processes may use one folder. Time comes from the
 * caller. Validity is in milliseconds; no certificate outlives its issuer.
 */
#ifndef VT_IDENTITY_AUTHORITY_H
#define VT_IDENTITY_AUTHORITY_H

#include "base/buf.h"
#include "identity/certs.h"

#define VT_REGISTER_MAX 65536u /* certificates of one authority */
#define VT_REQUESTS_MAX 1024u  /* waiting in the queue */
#define VT_REQUEST_MAX 16384u  /* bytes of one */
#define VT_CHAIN_PEM_MAX 65536u

struct vt_authority;

struct vt_authority_args {
    const char *dir;          /* made, must not hold an authority */
    const char *name;         /* "bank": then bank-root-1, bank-issuer-1 */
    const char *organisation; /* NULL or "" = none */
    const char *key_type;     /* as --key-type names it */
    struct vt_view password;  /* seals both keys; ptr NULL: plain */
    int64_t now_ms;
    int64_t root_valid_ms, issuer_valid_ms;
};
/* Returns VT_OK; VT_E_STATE when there is one; VT_E_INVALID, VT_E_IO. */
vt_status vt_authority_make(const struct vt_authority_args *args,
                            struct vt_err *err);
/* Reads what is public. Returns VT_OK and *out, VT_E_NOTFOUND when there is
 * none in dir, VT_E_CORRUPT, VT_E_IO. */
vt_status vt_authority_open(const char *dir, int64_t now_ms,
                            struct vt_authority **out, struct vt_err *err);
/* The issuer's key, for all that signs. password is borrowed until
 * vt_authority_free. VT_E_DENIED for a wrong one. */
vt_status vt_authority_unlock(struct vt_authority *a, struct vt_view password,
                              struct vt_err *err);
/* Whether password opens the newest root's key; returns as above. */
vt_status vt_authority_try_root(struct vt_authority *a, struct vt_view password,
                                struct vt_err *err);
void vt_authority_free(struct vt_authority *a); /* wipes keys; NULL is fine */
/* A new issuer, with is_root below a new root that the old one signs, too:
 * certificates of both are good until the old ones end. Needs only the root's
 * key, which args->password opens, and leaves the authority unlocked. */
vt_status vt_authority_rotate(struct vt_authority *a, int is_root,
                              const struct vt_authority_args *args,
                              struct vt_err *err);

/* ---- certificates -------------------------------------------------------- */

struct vt_register_entry {
    int64_t issued_ms, not_after_ms, revoked_ms; /* revoked_ms 0: it is not */
    char serial[41];
    char name[65];
    char reason[24];
};
/* Oldest first. *out is vt_free'd by the caller. */
vt_status vt_authority_list(const struct vt_authority *a,
                            struct vt_register_entry **out, size_t *out_count,
                            struct vt_err *err);
/* What the certificate of this serial number says, and its file. */
vt_status vt_authority_show(const struct vt_authority *a, const char *serial,
                            char path[4096], struct vt_cert_info *out,
                            struct vt_err *err);

/* Sets the hosts (cert_hosts.h) of the certificates signed from now on; hosts
 * is borrowed until the next call. With NULL, the default, a new certificate
 * has none and a renewed one keeps its own. */
void vt_authority_set_hosts(struct vt_authority *a, const char *hosts);
/* Whether the issuer and its root are neither expired nor revoked. Lowers
 * *until_ms to when the first of them expires. VT_E_DENIED with the fix. */
vt_status vt_authority_check_issuer(const struct vt_authority *a,
                                    int64_t *until_ms, struct vt_err *err);

/* Signs a PEM or DER request. subject NULL: as it asks. Appends the
 * certificate and those between it and the root to out_chain, PEM. Unlocked.
 * Returns VT_OK; VT_E_INVALID for a request that is none, whose signature is
 * wrong or whose names cannot be; VT_E_DENIED for a compromised key. */
vt_status vt_authority_sign(struct vt_authority *a, struct vt_view request,
                            const struct vt_subject *subject, int64_t valid_ms,
                            struct vt_buf *out_chain, struct vt_cert_info *out,
                            struct vt_err *err);
/* The same key and names once more. VT_E_DENIED when it is revoked. */
vt_status vt_authority_renew(struct vt_authority *a, const char *serial,
                             int64_t valid_ms, struct vt_buf *out_chain,
                             struct vt_cert_info *out, struct vt_err *err);
/* reason is the name of one of RFC 5280's codes 0 to 5. Returns
 * VT_E_STATE when it is revoked already. Lists are made by
 * vt_authority_write_lists. */
vt_status vt_authority_revoke(struct vt_authority *a, const char *serial,
                              const char *reason, struct vt_err *err);
int vt_revocation_is_compromise(const char *reason);
/* Bars the key of this certificate, revoked or not, from being certified again.
 * The next CRL lists all certificates of the key. Needs no password. */
vt_status vt_authority_mark_compromised(const struct vt_authority *a,
                                        const char *serial, struct vt_err *err);
/* crl.pem: one CRL of each issuer and root. A signer whose key is offline keeps
 * its last CRL, unless it has something new to revoke. Unlocked. */
vt_status vt_authority_write_lists(struct vt_authority *a, int64_t valid_ms,
                                   struct vt_err *err);
/* The certificate the registration authority shows over HTTPS, serve.crt and
 * serve.key with the authority's password, made when there is none. out_pin is
 * SHA-256 of its public key, Base64: who has it needs no other proof. Unlocked.
 */
#define VT_PIN_TEXT 45u
vt_status vt_authority_server(struct vt_authority *a, char out_pin[VT_PIN_TEXT],
                              struct vt_err *err);
/* What a node needs: dir/node.crt from chain, dir/ca.crt, dir/crl.pem. dir is
 * made. For a certificate with hosts and roles it also issues dir/api.crt. */
vt_status vt_authority_hand_out(struct vt_authority *a, const char *dir,
                                struct vt_view chain, struct vt_err *err);
/* ca.crt and crl.pem as text, for who cannot read the folder. */
vt_status vt_authority_public(const struct vt_authority *a, const char *name,
                              struct vt_buf *out, struct vt_err *err);

/* ---- requests ------------------------------------------------------------ */

/* A new key in key_path (sealed when password.ptr is not NULL) and a request
 * for it, PEM, appended to out. With a PKCS#11 URI as key_path the key is in
 * that token already, and password is its PIN. */
vt_status vt_request_make(const struct vt_subject *subject,
                          const char *key_type, struct vt_view password,
                          const char *key_path, struct vt_buf *out,
                          struct vt_err *err);

struct vt_request {
    char id[17]; /* of its bytes */
    char name[65];
    char organisation[VT_CERT_NAME_TEXT];
    uint32_t roles;
};
/* What a request asks for. VT_E_INVALID when it is none. */
vt_status vt_authority_identify(struct vt_view request, struct vt_request *out,
                                struct vt_err *err);
/* Queue a request. The same one twice is one. VT_E_LIMIT when the queue is
 * full. */
vt_status vt_authority_ask(struct vt_authority *a, struct vt_view request,
                           struct vt_request *out, struct vt_err *err);
/* At most max, sorted by id; returns how many. */
size_t vt_authority_pending(const struct vt_authority *a,
                            struct vt_request *out, size_t max);
/* Signs it; whoever asked finds the chain under its id. VT_E_NOTFOUND. */
vt_status vt_authority_approve(struct vt_authority *a, const char *id,
                               const struct vt_subject *subject,
                               int64_t valid_ms, struct vt_buf *out_chain,
                               struct vt_cert_info *out, struct vt_err *err);
vt_status vt_authority_reject(struct vt_authority *a, const char *id,
                              const char *why, struct vt_err *err);
/* VT_OK and the chain; VT_E_STATE while it waits; VT_E_DENIED with the reason
 * when it was rejected; VT_E_NOTFOUND. */
vt_status vt_authority_answer(const struct vt_authority *a, const char *id,
                              struct vt_buf *out_chain, struct vt_err *err);

/* A token that lets one request for exactly this subject through, once, until
 * until_ms. out has 32 hexadecimal digits; only their hash is kept. */
vt_status vt_token_new(struct vt_authority *a, const struct vt_subject *subject,
                       int64_t until_ms, char out[33], struct vt_err *err);
/* Uses it up and signs. VT_E_DENIED for an unknown, used or expired token, or
 * another name than it is for. */
vt_status vt_token_use(struct vt_authority *a, const char *token,
                       struct vt_view request, int64_t valid_ms,
                       struct vt_buf *out_chain, struct vt_cert_info *out,
                       struct vt_err *err);

#endif
