/* SPDX-License-Identifier: Apache-2.0
 *
 * cert_make.h - keys and certificates as OpenSSL holds them, made by our
 * rules. Private to core/identity.
 */
#ifndef VT_IDENTITY_CERT_MAKE_H
#define VT_IDENTITY_CERT_MAKE_H

#include "base/hash.h"
#include "identity/certs.h"
#include "identity/x509_signature.h"

#include <openssl/evp.h>
#include <openssl/x509.h>

/* A fresh key of a type that --key-type names. Returns VT_OK and *out
 * (EVP_PKEY_free it), VT_E_INVALID for another type, VT_E_IO. */
vt_status vt_cert_key_new(const char *type, EVP_PKEY **out, struct vt_err *err);

/* What a certificate may do. */
enum vt_cert_kind {
    VT_CERT_ROOT,     /* sign authorities */
    VT_CERT_ISSUER,   /* sign nodes' certificates and lists, no authorities */
    VT_CERT_NODE,     /* both ends of a link */
    VT_CERT_PUBLISHER /* sign plugins, see publisher.h */
};
struct vt_cert_order {
    enum vt_cert_kind kind;
    const struct vt_subject *subject;
    const struct vt_validity *validity;
    EVP_PKEY *key; /* the owner's, its public half is used */
    X509 *issuer;  /* NULL: it signs itself */
    EVP_PKEY *issuer_key;
    enum vt_sm2_id sm2_id;
    const char *hosts; /* of a node, see cert_hosts.h; may be NULL */
};
/* Checks names and dates, then signs. Returns VT_OK and *out (X509_free it),
 * VT_E_INVALID, VT_E_IO. */
vt_status vt_cert_make(const struct vt_cert_order *order, X509 **out,
                       struct vt_err *err);

/* Whether name and organisation can stand in a certificate: VT_OK, or
 * VT_E_INVALID with the rule. */
vt_status vt_cert_check_subject(const struct vt_subject *subject,
                                struct vt_err *err);
/* Organisation and common name. Returns 1, or 0 when OpenSSL refuses. */
int vt_cert_set_name(X509_NAME *name, const struct vt_subject *subject);

/* Writes the attribute of name with this NID as UTF-8, or "". Returns NULL, or
 * as static text why an attribute that is present cannot be used. */
const char *vt_cert_name_part(const X509_NAME *name, int nid, char *out,
                              size_t size);
/* Returns 1 with cause and cure if the organisation is unusable or garbled. */
int vt_cert_name_warning(const X509_NAME *name, char out[VT_CERT_NOTE_TEXT]);
int vt_cert_organisation_ok(const char *text);

/* A name for messages: the common name, or else the whole name. */
void vt_cert_label(const X509_NAME *name, char out[65]);
/* The commands that replace a node, issuer or root certificate; static text. */
const char *vt_cert_expiry_cure(X509 *cert);

/* Unix ms, 0 for a time that is none. */
int64_t vt_cert_time_ms(const ASN1_TIME *t);
/* H("VTC/certificate/1", the signed part): no other signature under the same
 * words is another certificate. */
void vt_cert_id(X509 *cert, struct vt_hash *out);

/* "doing: " and what OpenSSL says; empties its queue of errors. */
vt_status vt_openssl_failed(struct vt_err *err, const char *doing);

#endif
