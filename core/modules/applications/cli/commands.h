/* SPDX-License-Identifier: Apache-2.0
 *
 * commands.h - the functions of the app commands, whose rows are in rows.c.
 * Each returns the exit code. Thread: main.
 */
#ifndef VT_MODULES_APPLICATIONS_CLI_COMMANDS_H
#define VT_MODULES_APPLICATIONS_CLI_COMMANDS_H

#include "cli/cli.h"

#include <limits.h>

/* cmd_new.c, cmd_dev.c */
int vt_cmd_app_new(struct vt_cli *cli);
int vt_cmd_app_dev(struct vt_cli *cli);
/* Returns 1 and the real path of the example application of that name, or 0. */
int vt_app_find_example(struct vt_cli *cli, const char *name,
                        char out[PATH_MAX]);

/* The publisher on a development network, who is also its registrar. */
#define VT_APP_DEVELOPER "alice"

/* cmd_prepare.c */
int vt_cmd_app_prepare(struct vt_cli *cli);
/* Gives the developer an application certificate from the CA in the network's
 * folder, on the command's chain. */
int vt_app_certify(struct vt_cli *cli, const char *network);

/* cmd_publish.c */
int vt_cmd_app_publish(struct vt_cli *cli);
int vt_cmd_app_upgrade(struct vt_cli *cli);
int vt_cmd_app_rollback(struct vt_cli *cli);

/* cmd_show.c */
int vt_cmd_app_list(struct vt_cli *cli);
int vt_cmd_app_show(struct vt_cli *cli);
int vt_cmd_app_verify(struct vt_cli *cli);
int vt_cmd_app_fetch(struct vt_cli *cli);

/* cmd_pay.c */
int vt_cmd_app_pay(struct vt_cli *cli);

#endif
