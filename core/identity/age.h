/* SPDX-License-Identifier: Apache-2.0
 *
 * age.h - the part of age v1 (c2sp.org/age) that private files use: a header
 * with one X25519 recipient, and the payload's segments. The specification
 * calls those chunks, which here are the units that data nodes keep.
 *
 * Arguments are borrowed, and callers wipe the keys that they get. Any function
 * that returns a status may return VT_E_INTERNAL if OpenSSL fails. Thread: any.
 */
#ifndef VT_IDENTITY_AGE_H
#define VT_IDENTITY_AGE_H

#include "base/hash.h"

#define VT_AGE_HEADER_BYTES 168u
#define VT_AGE_NONCE_BYTES 16u
#define VT_AGE_SEGMENT_BYTES 65536u /* of plaintext */
#define VT_AGE_TAG_BYTES 16u

struct vt_age_file_key {
    uint8_t b[16];
};
/* A secret X25519 scalar, or the key of a payload. */
struct vt_age_secret {
    uint8_t b[32];
};
struct vt_age_header {
    uint8_t b[VT_AGE_HEADER_BYTES];
};
struct vt_age_identity {
    struct vt_age_secret secret;
    struct vt_hash public_key;
};

/* HKDF-SHA-256 (RFC 5869). The salt may be empty. */
vt_status vt_hkdf(struct vt_view key, struct vt_view salt, const char *info,
                  void *out, size_t len);

/* The reader key of the account with this seed. */
vt_status vt_age_identity_derive(struct vt_view seed,
                                 struct vt_age_identity *out);

/* Makes the header that gives a file key to a recipient. `ephemeral` must never
 * serve another file key or recipient; NULL draws a random one. Returns VT_OK;
 * VT_E_INVALID for a recipient of low order; VT_E_IO without randomness. */
vt_status vt_age_wrap(const struct vt_age_file_key *key,
                      const struct vt_hash *recipient,
                      const struct vt_age_secret *ephemeral,
                      struct vt_age_header *out);
/* Returns VT_OK; VT_E_DENIED if the header is for another recipient;
 * VT_E_CORRUPT if it is not one that vt_age_wrap makes. */
vt_status vt_age_unwrap(struct vt_view header,
                        const struct vt_age_identity *identity,
                        struct vt_age_file_key *out);
/* Returns VT_OK if the header, for any recipient, was made with this key, else
 * VT_E_CORRUPT. */
vt_status vt_age_header_check(struct vt_view header,
                              const struct vt_age_file_key *key);

/* The place of a segment, which its tag authenticates. */
struct vt_age_position {
    uint64_t index;
    int is_last;
};
vt_status vt_age_payload_key(const struct vt_age_file_key *key,
                             const uint8_t nonce[VT_AGE_NONCE_BYTES],
                             struct vt_age_secret *out);
/* Encrypts at most VT_AGE_SEGMENT_BYTES in place, and appends the tag. */
vt_status vt_age_encrypt(const struct vt_age_secret *key,
                         struct vt_age_position position, uint8_t *bytes,
                         size_t len);
/* The reverse; `len` does not count the tag. Returns VT_OK or VT_E_CORRUPT,
 * after which the bytes must not be used. */
vt_status vt_age_decrypt(const struct vt_age_secret *key,
                         struct vt_age_position position, uint8_t *bytes,
                         size_t len);

#endif
