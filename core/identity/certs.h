/* SPDX-License-Identifier: Apache-2.0
 *
 * certs.h - X.509 certificates of nodes: make an authority, issue, read,
 * explain why one was refused.
 *
 * The only door to openssl/x509. All certificates are version 3 with P-256
 * keys; a node's certificate carries its name as common name and as DNS name,
 * and may be used for both ends of a TLS link. Time comes from the caller.
 */
#ifndef VT_IDENTITY_CERTS_H
#define VT_IDENTITY_CERTS_H

#include "base/buf.h"
#include "config/roles.h"

/* OpenSSL's X509 and EVP_PKEY, for the room that holds the TLS door */
struct x509_st;
struct evp_pkey_st;

#define VT_NODE_NAME_MAX 63u
#define VT_CERT_NAME_MAX 64u /* characters of an organisation, as in X.520 */
#define VT_CERT_NAME_TEXT (4u * VT_CERT_NAME_MAX + 1u) /* UTF-8 and NUL */
#define VT_CERT_NOTE_TEXT 160u

/* 1 when name may be a node's: 1..63 of A-Z a-z 0-9 . _ -, no dot or dash
 * first. Thread: any. */
int vt_node_name_ok(const char *name);

/* ---- an authority ------------------------------------------------------- */

struct vt_ca;

struct vt_validity {
    int64_t not_before_ms, not_after_ms; /* Unix time, cut to seconds */
};

/* A new authority with a fresh key. name is its common name. Returns VT_OK and
 * *out (free with vt_ca_free), VT_E_INVALID for a bad name or validity,
 * VT_E_IO when OpenSSL has no random numbers. Thread: any. */
vt_status vt_ca_new(const char *name, const struct vt_validity *validity,
                    struct vt_ca **out, struct vt_err *err);
/* Read both files back. Returns VT_E_IO (no such file, key file readable by
 * others), VT_E_CORRUPT (not PEM, key of another certificate). */
vt_status vt_ca_load(const char *cert_path, const char *key_path,
                     struct vt_ca **out, struct vt_err *err);
/* Certificate 0644, key 0600; each file appears whole or not at all and
 * replaces what was there. */
vt_status vt_ca_save(const struct vt_ca *ca, const char *cert_path,
                     const char *key_path, struct vt_err *err);
/* Wipes the key. NULL is fine. */
void vt_ca_free(struct vt_ca *ca);

/* Whom a certificate is for. */
struct vt_subject {
    const char *name;         /* as vt_node_name_ok wants it */
    const char *organisation; /* 1..64 characters, UTF-8; NULL or "" = none */
    uint32_t roles;           /* enum vt_role */
};
/* A certificate for a node with a fresh key, written as vt_ca_save writes.
 * Returns VT_E_INVALID when name or organisation cannot be used. */
vt_status vt_ca_issue(const struct vt_ca *ca, const struct vt_subject *subject,
                      const struct vt_validity *validity, const char *cert_path,
                      const char *key_path, struct vt_err *err);

/* ---- files of text ------------------------------------------------------- */

/* Written beside path, synced, then renamed over it, mode 0644. */
vt_status vt_pem_write_text(const char *path, struct vt_view text,
                            struct vt_err *err);
/* Appended to out; VT_E_LIMIT when the file is larger than out->max. */
vt_status vt_pem_read_text(const char *path, struct vt_buf *out,
                           struct vt_err *err);

/* ---- reading ------------------------------------------------------------ */

struct vt_cert_info {
    char subject[65]; /* common name, "" when it has none we can show */
    char issuer[VT_CERT_NAME_TEXT];
    char organisation[VT_CERT_NAME_TEXT]; /* "" for none, or see warning */
    char warning[VT_CERT_NOTE_TEXT];      /* about the organisation, or "" */
    uint32_t roles; /* enum vt_role; 0 also when they are malformed */
    int64_t not_before_ms, not_after_ms;
    char serial[41];      /* hexadecimal */
    char fingerprint[65]; /* SHA-256 of the DER bytes, hexadecimal */
    char id[65];          /* as the main chain names it, hexadecimal */
    int is_ca;
};

/* The end entity's certificate in a file, or else the first. Returns VT_OK,
 * VT_E_IO, VT_E_CORRUPT. */
vt_status vt_cert_info_load(const char *path, struct vt_cert_info *out,
                            struct vt_err *err);
/* Never fails: what cannot be read is empty. Thread: any. */
void vt_cert_info_of(struct x509_st *cert, struct vt_cert_info *out);

/* What X.509 path checking leaves open but a node's certificate must have:
 * version 3, a node's name as common name that is also among its DNS names, no
 * right to issue, extended key usage for both ends, roles as we write them.
 * Returns VT_OK or VT_E_DENIED with text. Thread: any. */
vt_status vt_cert_check_node(struct x509_st *cert, struct vt_err *err);

/* A node's files. cert has its certificate and those between it and a root
 * in ca, in any order. key is a file, or a PKCS#11 URI ("pkcs11:..."); password
 * (ptr NULL: none) opens it. */
struct vt_cert_files {
    const char *cert, *key, *ca;
    struct vt_view password;
};
/* Does the certificate come from an authority in ca, and is the key its own and
 * closed to others (mode 0600)? Dates are not looked at. Returns VT_OK, what it
 * says and, unless out_key is NULL, the key (EVP_PKEY_free it); VT_E_IO,
 * VT_E_CORRUPT, VT_E_DENIED: text has the file and the cure. */
vt_status vt_cert_check_files(const struct vt_cert_files *files,
                              struct vt_cert_info *out,
                              struct evp_pkey_st **out_key, struct vt_err *err);

/* The profile of vt_cert_check_node for the certificate of vt_cert_info_load.
 */
vt_status vt_cert_check_path(const char *path, struct vt_err *err);

/* One line: why path checking refused cert (x509_error is OpenSSL's
 * X509_V_ERR_*) and what to do about it. cert may be NULL. now_ms is our
 * clock. Thread: any. */
void vt_cert_explain(struct x509_st *cert, int x509_error, int64_t now_ms,
                     char *out, size_t len);

#endif
