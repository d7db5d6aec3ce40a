/* SPDX-License-Identifier: Apache-2.0
 *
 * ca.h - what the commands `vtchain ca ...` have in common.
 */
#ifndef VT_CLI_CA_CA_H
#define VT_CLI_CA_CA_H

#include "cli/cli.h"
#include "cli/table.h"
#include "identity/authority.h"
#include "identity/secret.h"

#include <limits.h>

/* An opened authority. */
struct vt_cli_ca {
    struct vt_authority *a;
    struct vt_secret *password; /* NULL: its keys have none */
    char dir[PATH_MAX];
};

/* --ca, or the user's own folder. Returns 0 or an exit code. */
int vt_cli_ca_dir(struct vt_cli *cli, char out[PATH_MAX]);
/* With is_unlocked the issuer's key, too; a password is asked for when it has
 * one. Returns 0 or an exit code; close it in both cases. */
int vt_cli_ca_open(struct vt_cli *cli, int is_unlocked, struct vt_cli_ca *out);
/* Opens and unlocks the CA in dir, for commands without --ca. */
int vt_cli_ca_open_at(struct vt_cli *cli, const char *dir,
                      struct vt_cli_ca *out);
/* Opens it with the password of the root's key; the issuer's may be lost. */
int vt_cli_ca_open_root(struct vt_cli *cli, struct vt_cli_ca *out);
/* Bars the key of this certificate at the CA of --ca, if that CA issued it, and
 * tells the operator what is left to do. */
void vt_cli_ca_report_compromise(struct vt_cli *cli,
                                 const struct vt_cert_info *cert);
void vt_cli_ca_close(struct vt_cli_ca *ca);

/* A duration option in milliseconds. */
int64_t vt_cli_ms(const struct vt_cli *cli, const char *name);
/* --roles and --organisation for name. Returns 0 or an exit code. */
int vt_cli_ca_subject(struct vt_cli *cli, const char *name,
                      struct vt_subject *out);
/* "<--out>/<name>", made when it is not there. Returns 0 or an exit code. */
int vt_cli_ca_node_dir(struct vt_cli *cli, const char *name,
                       char out[PATH_MAX]);
/* The new password of a node's key: --key-password-file or the terminal, NULL
 * with --unencrypted-key. Returns 0 or an exit code. */
int vt_cli_ca_key_password(struct vt_cli *cli, struct vt_secret **out);

/* What a certificate says, with the folder it was written to (NULL: none), as
 * fields of the object or row that is open. */
void vt_cli_ca_put(struct vt_json_maker *m, const struct vt_cert_info *info,
                   const char *dir);
/* The same as an element of the array that m has open. */
void vt_cli_ca_put_row(struct vt_json_maker *m, const struct vt_cert_info *info,
                       const char *dir);
/* vt_cli_show_rows for such rows. */
int vt_cli_ca_show(struct vt_cli *cli, int code, struct vt_json_maker *m,
                   const char *none);

#endif
