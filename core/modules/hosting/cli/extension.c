/* SPDX-License-Identifier: Apache-2.0
 *
 * extension.c - data nodes in `vtchain dev`, `net` and `doctor`.
 */
#include "cli/extension.h"
#include "modules/hosting/cli/data_nodes.h"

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
    .doctor = vt_cli_examine_files};
