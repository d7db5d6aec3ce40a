/* SPDX-License-Identifier: Apache-2.0
 *
 * encrypted.h - a private file as the age file that data nodes keep. Both
 * directions hold one segment in memory. docs/private-files.md has the format.
 *
 * Arguments are borrowed. Functions that return a status may also return
 * VT_E_NOMEM or VT_E_INTERNAL. Thread: any, one object by one thread at a time.
 */
#ifndef VT_MODULES_HOSTING_FILES_ENCRYPTED_H
#define VT_MODULES_HOSTING_FILES_ENCRYPTED_H

#include "identity/age.h"
#include "modules/hosting/files/chunks.h"

/* The size of a file of at most 2^63 bytes once it is encrypted. */
uint64_t vt_encrypted_size(uint64_t plain_size);
/* The reverse. Returns 0 if no encrypted file has this size. */
int vt_decrypted_size(uint64_t size, uint64_t *out);

/* ---- encrypting ---------------------------------------------------------- */

struct vt_encryption {
    struct vt_file_source source; /* of the encrypted bytes */
    struct vt_age_file_key key;
    struct vt_age_header header; /* for the owner */
};

/* Reads the plaintext once and derives the keys from it, the owner's secret and
 * `context`, such as the chain's id, so that an interrupted upload can be
 * resumed. It keeps a hash of each segment, and reading `source` fails with
 * VT_E_INVALID rather than encrypt other bytes with these keys. `plain` is
 * borrowed until *out is freed. Returns VT_OK; VT_E_LIMIT if the result exceeds
 * 64 GiB; or plain's error. */
vt_status vt_encryption_new(const struct vt_file_source *plain,
                            const struct vt_age_identity *owner,
                            const struct vt_hash *context,
                            struct vt_file_progress progress,
                            struct vt_encryption **out, struct vt_err *err);
void vt_encryption_free(struct vt_encryption *encryption); /* NULL is fine */

/* ---- decrypting ---------------------------------------------------------- */

/* Takes the plaintext in order, and only after it is authenticated. */
struct vt_plain_sink {
    vt_status (*write)(void *ctx, struct vt_view plain, struct vt_err *err);
    void *ctx;
};

struct vt_decryption;
/* Returns VT_OK, or VT_E_CORRUPT if no encrypted file has this size. */
vt_status vt_decryption_new(const struct vt_age_file_key *key, uint64_t size,
                            struct vt_plain_sink sink,
                            struct vt_decryption **out, struct vt_err *err);
/* Takes the next bytes, any number of them. Returns VT_OK, VT_E_CORRUPT or the
 * sink's error. After an error the object can only be freed. */
vt_status vt_decryption_feed(struct vt_decryption *d, struct vt_view bytes,
                             struct vt_err *err);
/* Returns VT_OK if the sink got the whole file, else VT_E_CORRUPT. */
vt_status vt_decryption_finish(const struct vt_decryption *d,
                               struct vt_err *err);
void vt_decryption_free(struct vt_decryption *d); /* NULL is fine */

#endif
