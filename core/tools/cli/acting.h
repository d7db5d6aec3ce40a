/* SPDX-License-Identifier: Apache-2.0
 *
 * acting.h - the account for which a key signs: that of --account, the one that
 * the key has taken over, or its own address. A `name` is that of a key or a
 * multisig list, or a path. Arguments are borrowed. Thread: main.
 */
#ifndef VT_CLI_ACTING_H
#define VT_CLI_ACTING_H

#include "cli/cli.h"

/* The key's own address, without asking for a password. Returns 0 if there is
 * no key of this name. */
int vt_cli_key_address(struct vt_cli *cli, const char *name,
                       struct vt_address *out);
/* Reads the name or address of a new key for `account`. It refuses the
 * account's own address, which means its original key but is easily mistaken
 * for the current one. Returns 0 or an exit code. */
int vt_cli_new_key(struct vt_cli *cli, const char *text,
                   const struct vt_address *account, struct vt_address *out);
/* The account of the key with this name and address. --account applies only to
 * --key. It may ask the command's node. Returns 0 or an exit code. */
int vt_cli_acting_account(struct vt_cli *cli, const char *name,
                          const struct vt_address *key, struct vt_address *out);
/* Makes it the key's account from now on, unless that would hide another one.
 * It tells the user either way, and never fails the command. */
void vt_cli_remember_account(struct vt_cli *cli, const char *name,
                             const struct vt_address *key,
                             const struct vt_address *account);
/* Asks which key owns the account on a chain. Returns 0 or an exit code. */
int vt_cli_owner_key(struct vt_cli *cli, const char *chain,
                     const struct vt_address *account, struct vt_address *out);
/* Asks for the last key that the account has rotated to on a chain.
 * *is_replaced is 0 if it never has. Returns 0 or an exit code. */
int vt_cli_ruling_key(struct vt_cli *cli, const char *chain,
                      const struct vt_address *account, int *is_replaced,
                      struct vt_address *out);
/* Whether both keys would read --password-file, and one of them as a PIN.
 * A token might then count a password as a wrong attempt. */
int vt_cli_password_file_is_ambiguous(struct vt_cli *cli, const char *one,
                                      const char *other);
/* Refuses that case. Returns 0 or an exit code. */
int vt_cli_check_password_file(struct vt_cli *cli, const char *one,
                               const char *other);

#endif
