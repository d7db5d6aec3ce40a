/* SPDX-License-Identifier: Apache-2.0
 *
 * vault_args.h - the arguments that describe a vault. Thread: main.
 */
#ifndef VT_MODULES_CUSTODY_CLI_VAULT_ARGS_H
#define VT_MODULES_CUSTODY_CLI_VAULT_ARGS_H

#include "modules/custody/cli/lookup.h"

/* `terms` points into `keys`, and lacks the network and the locator. */
struct vt_cli_vault_args {
    struct vt_tx_custody_vault terms;
    uint8_t keys[VT_OPERATORS_MAX][VT_OUTSIDE_KEY_MAX];
};

/* Sorts the operators, so that governors need not agree on their order. Returns
 * 0 or an exit code. */
int vt_cli_vault_args(struct vt_cli *cli, struct vt_cli_vault_args *out);
/* Reads 1 to `max` bytes, with or without "0x". Returns 0 if it cannot. */
int vt_read_hex(const char *text, uint8_t *bytes, size_t max,
                struct vt_view *out);

#define VAULT_ARGS                                                             \
    NETWORK_ARG, ARG("THRESHOLD", "how many operators must agree; 2 or more"), \
        ARGS("OPERATOR", "ACCOUNT:KEY, as `settlement key` prints it")
#define EXAMPLE_VAULT                                                          \
    "2 " EXAMPLE_ADDRESS ":02aa "                                              \
    "vt1qyx48w95fpvetucpld6q874d5dutts3md5q3rlx5:02bb"

#endif
