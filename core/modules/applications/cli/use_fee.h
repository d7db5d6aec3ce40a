/* SPDX-License-Identifier: Apache-2.0
 *
 * use_fee.h - `contract call --use-fee`. Thread: main.
 */
#ifndef VT_MODULES_APPLICATIONS_CLI_USE_FEE_H
#define VT_MODULES_APPLICATIONS_CLI_USE_FEE_H

#include "cli/tx.h"

/* Appends an app_pay payload that buys one call or period of the contract's
 * application for at most --use-fee. Returns 0 or an exit code. */
int vt_cli_use_fee(struct vt_cli *cli, const struct vt_address *contract,
                   struct vt_buf *payload);

#endif
