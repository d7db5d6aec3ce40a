/* SPDX-License-Identifier: Apache-2.0
 *
 * keys.h - opening key files for commands: path, plugin, password.
 */
#ifndef VT_CLI_KEYS_H
#define VT_CLI_KEYS_H

#include "cli/cli.h"
#include "identity/keyfile.h"
#include "plugin/signer.h"

struct vt_external_key_args;
struct vt_registry;

/* A key in a signer plugin, and the registry that holds the plugin. */
struct vt_cli_external {
    struct vt_registry *registry;
    struct vt_external_key *key;
};

/* An opened key, ready to sign. */
struct vt_cli_key {
    struct vt_keyfile *file;
    const struct vt_signature *scheme;
    struct vt_secret *secret; /* the signing key, or the seed if asked for */
    struct vt_cli_external external; /* in place of the secret */
    struct vt_address account;       /* for which it signs; see acting.h */
};

/* name is that of a key or a path; the password is asked for when the file has
 * one. want_seed: the secret is the seed, which a key in a signer refuses.
 * Returns 0 or an exit code; free it in both cases. */
int vt_cli_key_open(struct vt_cli *cli, const char *name, int want_seed,
                    struct vt_cli_key *out);
/* The same for signing, but the caller also gets the seed, and frees it.
 * The seed of a key in a signer is NULL. */
int vt_cli_key_open_with_seed(struct vt_cli *cli, const char *name,
                              struct vt_cli_key *out, struct vt_secret **seed);
/* Signs with the key, wherever its secret is. It borrows from the key. */
struct vt_signer vt_cli_key_signer(const struct vt_cli_key *key);
/* Does not contact the signer. Returns 0 or an exit code; close it in both
 * cases. */
int vt_cli_external_open(struct vt_cli *cli,
                         const struct vt_external_key_args *args,
                         struct vt_cli_external *out);
void vt_cli_external_close(struct vt_cli_external *external);
/* "plain", "password" or "signer". */
const char *vt_cli_key_protection(const struct vt_keyfile *file);
/* Reads a file's text into locked memory; "-" is stdin. Returns 0 or an exit
 * code. */
int vt_cli_read_secret(struct vt_cli *cli, const char *path,
                       struct vt_secret *text);
void vt_cli_key_free(struct vt_cli_key *key);
/* Commands that sign with the same key file at the same time take turns: from
 * here until the descriptor is closed no other one has it. Waits ten seconds at
 * most, then gives -1: the turn is a courtesy, the chain decides who was first.
 */
int vt_cli_key_turn(struct vt_cli *cli, const char *name);

/* Makes alice the --key on a development network if there is none. Returns 0 or
 * an exit code. */
int vt_cli_default_key(struct vt_cli *cli);

/* The bytes of a password, none for NULL. */
struct vt_view vt_cli_password_view(const struct vt_secret *password);
/* A new password for a key called name, NULL with --no-password. Returns 0 or
 * an exit code. */
int vt_cli_new_password(struct vt_cli *cli, const char *name,
                        struct vt_secret **out);
/* The same for a PEM key that is kept if it exists; path may be NULL. */
int vt_cli_pem_password(struct vt_cli *cli, const char *name, const char *path,
                        struct vt_secret **out);
/* Write the seed as a new key, or over the file with replace. Returns 0 or an
 * exit code. */
int vt_cli_key_write(struct vt_cli *cli, const char *path, const char *stem,
                     const struct vt_signature *scheme,
                     const struct vt_secret *seed,
                     const struct vt_secret *password, int replace);
/* Writes a new key called name, of --scheme, with the seed that make_seed gives
 * and a new password, and prints it. Returns the exit code. */
int vt_cli_key_create(struct vt_cli *cli, const char *name,
                      int (*make_seed)(struct vt_cli *cli,
                                       const struct vt_signature *scheme,
                                       struct vt_secret **out));
/* Print what is public in a key file. Returns the exit code. */
int vt_cli_key_print(struct vt_cli *cli, const char *path);

#endif
