/* SPDX-License-Identifier: Apache-2.0
 *
 * compound.h - --sponsor and --add-to, which turn a command's transaction into
 * an action of a compound one. Arguments are borrowed. Thread: main.
 */
#ifndef VT_MODULES_COMPOUND_CLI_COMPOUND_H
#define VT_MODULES_COMPOUND_CLI_COMPOUND_H

#include "cli/tx.h"

/* Whether the command got one of the two options. */
int vt_cli_makes_action(const struct vt_cli *cli);
/* Adds the transaction to the file of --add-to, or sends it through --sponsor.
 * Returns as vt_cli_tx_send_as. */
int vt_cli_action_send(struct vt_cli *cli, const struct vt_cli_send *send);
/* Sends a metered action. Unless send.gas is set, it is simulated first, is not
 * sent if it would fail, and gets `spare_gas` more than it used. */
int vt_cli_metered_send(struct vt_cli *cli, struct vt_cli_send send,
                        uint64_t spare_gas);

#endif
