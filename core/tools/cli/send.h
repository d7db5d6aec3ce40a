/* SPDX-License-Identifier: Apache-2.0
 *
 * send.h - sends a transaction that is given as its schema's struct, such as a
 * struct vt_tx_transfer for VT_TX_TRANSFER. Arguments are borrowed. Functions
 * return 0 or an exit code. Thread: main.
 */
#ifndef VT_CLI_SEND_H
#define VT_CLI_SEND_H

#include "cli/tx.h"

/* Works as vt_cli_tx_send_as. A NULL send.chain is the command's chain. */
int vt_cli_send_as(struct vt_cli *cli, struct vt_cli_send send,
                   const void *record);
/* Works as vt_cli_tx_send, unless a module's `send` (extension.h) takes over.
 */
int vt_cli_send(struct vt_cli *cli, uint16_t kind, const void *record);
/* Works as vt_cli_step. */
int vt_cli_send_step(struct vt_cli *cli, struct vt_cli_key *key, uint16_t kind,
                     const void *record, int must_wait);

#endif
