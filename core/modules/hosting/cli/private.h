/* SPDX-License-Identifier: Apache-2.0
 *
 * private.h - private files for commands: reader keys and grants on the chain,
 * and the steps that `file put` and `file get` add for them.
 *
 * Arguments are borrowed. Functions return 0 or an exit code. Thread: main.
 */
#ifndef VT_MODULES_HOSTING_CLI_PRIVATE_H
#define VT_MODULES_HOSTING_CLI_PRIVATE_H

#include "modules/hosting/cli/files.h"
#include "modules/hosting/files/encrypted.h"

/* ---- readers and grants (private_grants.c) ------------------------------- */

struct vt_cli_reader {
    struct vt_address account;
    char address[91];
    struct vt_hash key;
};
/* Reads an address or the name of a key. It leaves out->key zero. */
int vt_cli_reader_parse(struct vt_cli *cli, const char *text,
                        struct vt_cli_reader *out);
/* Fills in the published key, or says how to publish one. */
int vt_cli_reader_find_key(struct vt_cli *cli, struct vt_cli_reader *reader);

/* The account of --key, which can sign and decrypt. */
struct vt_cli_keyring {
    struct vt_cli_reader self;
    struct vt_secret *memory; /* holds the identity */
    struct vt_age_identity *identity;
};
/* Opens the key that this option names into *key, with one request for its
 * password. The caller frees both, also after a failure. */
int vt_cli_keyring_open(struct vt_cli *cli, const char *option,
                        struct vt_cli_key *key, struct vt_cli_keyring *out);
void vt_cli_keyring_free(struct vt_cli_keyring *keyring);

/* The reader of an item of that array; zero if it is malformed. */
struct vt_address vt_cli_grant_reader(const struct vt_json *grant);
enum vt_grant_state vt_cli_grant_state(const struct vt_json *grant);
/* Appends the reader's grant to *out, also one that has ended, or nothing if it
 * has none. */
int vt_cli_grant_find(struct vt_cli *cli, const struct vt_hash *file,
                      const struct vt_cli_reader *reader,
                      enum vt_grant_state *state, struct vt_buf *out);
/* Makes a grant of a file's key for a reader whose key is filled in. */
int vt_cli_grant_wrap(struct vt_cli *cli, const struct vt_age_file_key *key,
                      const struct vt_cli_reader *reader,
                      struct vt_age_header *out);
/* Takes a file's key from the keyring's own grant. The caller wipes it. */
int vt_cli_grant_unwrap(struct vt_cli *cli, const struct vt_hosted_file *file,
                        const struct vt_cli_keyring *keyring,
                        struct vt_age_file_key *out);

/* ---- storing (private_put.c) --------------------------------------------- */

struct vt_cli_private_put;
/* Opens --key into put->key. With --private, --readers or --subject, it also
 * checks the readers and replaces put->source with the encrypted file; else
 * *out stays NULL. The caller frees *out, also after a failure. */
int vt_cli_private_put_begin(struct vt_cli *cli, struct vt_cli_file_put *put,
                             struct vt_cli_private_put **out);
/* Sends the grants that the stored file lacks. NULL has none. */
int vt_cli_private_put_grant(struct vt_cli *cli,
                             const struct vt_cli_private_put *p,
                             const struct vt_hash *file);
/* Withdraws all grants of a file without a subject, except the owner's. */
int vt_cli_grants_end(struct vt_cli *cli, struct vt_cli_key *owner,
                      const struct vt_hash *file);
void vt_cli_private_put_free(struct vt_cli_private_put *p); /* NULL is fine */

/* ---- rotating (private_rotate.c) ----------------------------------------- */

/* The hooks `needs_old_key` and `carry_over` of extension.h. */
const char *vt_cli_files_need_old_key(struct vt_cli *cli,
                                      const struct vt_address *account,
                                      bool has_both_keys);
int vt_cli_files_carry_over(struct vt_cli *cli,
                            const struct vt_address *account);

/* ---- reading (private_get.c) --------------------------------------------- */

/* Decrypts a file with --key to a path of mode 0600, or to stdout for "-". A
 * failure leaves no file. *size becomes that of the plaintext. With --encrypted
 * it does as vt_cli_file_save. */
int vt_cli_private_get(struct vt_cli *cli, const struct vt_hosted_file *file,
                       const char *path, uint64_t *size);

#endif
