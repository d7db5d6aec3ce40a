/* SPDX-License-Identifier: Apache-2.0
 *
 * keys.h - opening key files for commands: path, plugin, password.
 */
#ifndef VT_CLI_KEYS_H
#define VT_CLI_KEYS_H

#include "cli/cli.h"
#include "identity/keyfile.h"

/* An opened key, ready to sign. */
struct vt_cli_key {
    struct vt_keyfile *file;
    const struct vt_signature *scheme;
    struct vt_secret *secret; /* the signing key, or the seed if asked for */
};

/* name is that of a key or a path; the password is asked for when the file has
 * one. want_seed: the secret is the seed. Returns 0 or an exit code; free it
 * in both cases. */
int vt_cli_key_open(struct vt_cli *cli, const char *name, int want_seed,
                    struct vt_cli_key *out);
/* The same for signing, but the caller also gets the seed, and frees it. */
int vt_cli_key_open_with_seed(struct vt_cli *cli, const char *name,
                              struct vt_cli_key *out, struct vt_secret **seed);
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
