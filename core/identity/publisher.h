/* SPDX-License-Identifier: Apache-2.0
 *
 * publisher.h - who makes plugins: an Ed25519 key that signs their manifests
 * and a certificate for it.
 *
 *   NAME.key  the private key, PKCS#8, mode 0600: stays with the publisher
 *   NAME.pub  X.509 certificate, PEM: goes to whoever is to trust him
 *
 * Signatures are Ed25519 as in RFC 8032 over the text as it is, so that other
 * tools can make and check them. Thread: any.
 */
#ifndef VT_IDENTITY_PUBLISHER_H
#define VT_IDENTITY_PUBLISHER_H

#include "identity/certs.h"

#define VT_PUBLISHER_KEY 32u
#define VT_PUBLISHER_SIGNATURE 64u
/* Base64 of a signature, with its NUL. */
#define VT_PUBLISHER_SIGNATURE_TEXT 89u

struct vt_publisher {
    char name[65]; /* common name, as vt_node_name_ok wants it */
    char organisation[VT_CERT_NAME_TEXT];
    uint8_t key[VT_PUBLISHER_KEY];
    int64_t not_before_ms, not_after_ms;
    int is_revoked; /* set by vt_publishers_list only */
};

/* Writes dir/NAME.pub, and dir/NAME.key unless it is there: the same key then
 * gets a new certificate. password (ptr NULL: none) opens or seals the key.
 * subject's roles are not used. Returns VT_OK and what was made; VT_E_INVALID,
 * VT_E_DENIED for a wrong password, VT_E_IO. */
vt_status vt_publisher_make(const char *dir, const struct vt_subject *subject,
                            const struct vt_validity *validity,
                            struct vt_view password, struct vt_publisher *out,
                            struct vt_err *err);
/* The first certificate of a PEM file. VT_E_DENIED when it is not a
 * publisher's; VT_E_IO, VT_E_CORRUPT. */
vt_status vt_publisher_read(const char *path, struct vt_publisher *out,
                            struct vt_err *err);

/* Signs text with the key in NAME.key, whose certificate lies beside it as
 * NAME.pub. Returns VT_OK with out and whose it is; VT_E_DENIED, VT_E_IO,
 * VT_E_CORRUPT. */
vt_status vt_publisher_sign(const char *key_path, struct vt_view password,
                            struct vt_view text, struct vt_publisher *out_whose,
                            char out[VT_PUBLISHER_SIGNATURE_TEXT],
                            struct vt_err *err);
/* 1 when the owner of key signed text. */
int vt_publisher_signed(const uint8_t key[VT_PUBLISHER_KEY],
                        struct vt_view text, const char *signature);

#endif
