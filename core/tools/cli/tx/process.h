/* SPDX-License-Identifier: Apache-2.0
 *
 * process.h - the work in several steps that a transaction belongs to, as
 * tx.process gives it.
 */
#ifndef VT_CLI_TX_PROCESS_H
#define VT_CLI_TX_PROCESS_H

#include "cli/cli.h"

/* Asks the command's chain. Returns the member `process`, which the caller
 * frees, or NULL if there is none or the node does not tell. A brief one has no
 * steps. */
struct vt_json *vt_cli_tx_process(struct vt_cli *cli, const struct vt_hash *id,
                                  bool is_brief);
/* Whether a transaction or an action, as JSON, sends an amount to another chain
 * or ledger, from which it may come back. */
bool vt_cli_may_be_refunded(const struct vt_json *action);
/* "under way", "unconfirmed", or the state in which it has ended. */
const char *vt_cli_process_state(const struct vt_json *process);
/* Prints an empty line, the state and the timeline. NULL prints nothing. */
void vt_cli_print_process(const struct vt_json *process);

#endif
