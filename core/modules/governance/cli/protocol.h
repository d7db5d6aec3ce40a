/* SPDX-License-Identifier: Apache-2.0
 *
 * protocol.h - the consensus plugin and options that `chain switch` proposes.
 */
#ifndef VT_MODULES_GOVERNANCE_CLI_PROTOCOL_H
#define VT_MODULES_GOVERNANCE_CLI_PROTOCOL_H

#include "base/buf.h"
#include "cli/cli.h"

/* Reads --to and --options, and appends the plugin's name and the rows of its
 * options to the caller's buffers. If the plugin stays, the rows keep the
 * options in force that --options does not name. Both stay empty if neither
 * option is given. Returns 0 or an exit code. */
int vt_cli_protocol(struct vt_cli *cli, struct vt_buf *name,
                    struct vt_buf *rows);

/* The option that vt_cli_height reads. */
#define SWITCH_AT                                                              \
    STRING("at", "HEIGHT",                                                     \
           "last height before the change, or +N blocks from now; by default " \
           "as soon as the validators can be ready")

#endif
