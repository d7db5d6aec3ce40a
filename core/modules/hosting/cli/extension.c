/* SPDX-License-Identifier: Apache-2.0
 *
 * extension.c - data nodes in `vtchain dev`, `net` and `doctor`, and private
 * files in `account rotate`.
 */
#include "cli/extension.h"
#include "modules/hosting/cli/data_nodes.h"
#include "modules/hosting/cli/private.h"

/* The certificates can be recorded only once the chain runs. */
static void explain_hosting(const char *dir, struct vt_buf *next)
{
    (void)vt_buf_printf(next, "To let a running node keep files:\n"
                              "  vtchain data-node add ");
    vt_shell_quote(dir, next);
    (void)vt_buf_printf(next, "/NAME/node.crt --key governor\n");
}

const struct vt_cli_extension vt_cli_hosting_extension = {
    .dev_poll = vt_devnet_host_files,
    .net_explain = explain_hosting,
    .doctor = vt_cli_examine_files,
    .needs_old_key = vt_cli_files_need_old_key,
    .carry_over = vt_cli_files_carry_over};
