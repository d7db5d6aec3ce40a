/* SPDX-License-Identifier: Apache-2.0
 *
 * compound.h - --sponsor and --add-to, which turn a command's transaction into
 * an action of a compound one. Arguments are borrowed. Thread: main.
 */
#ifndef VT_CLI_COMPOUND_H
#define VT_CLI_COMPOUND_H

#include "cli/tx.h"

/* Whether the command got one of the two options. */
int vt_cli_makes_action(const struct vt_cli *cli);
/* Adds the transaction to the file of --add-to, or sends it through --sponsor.
 * Returns as vt_cli_tx_send_as. */
int vt_cli_action_send(struct vt_cli *cli, const struct vt_cli_send *send);

#endif
