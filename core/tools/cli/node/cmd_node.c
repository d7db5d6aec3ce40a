/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_node.c - a node in the foreground: vtchaind by another name.
 */
#include "cli/commands.h"

#include "cli/plugins.h"
#include "node/node.h"

#include <limits.h>

static int vt_cmd_node(struct vt_cli *cli)
{
    char plugins[PATH_MAX] = "";
    struct vt_node_run run = {.config_path = vt_cli_arg(cli, 0),
                              .host_name = "vtchaind",
                              .plugin_path = plugins,
                              .check_only = vt_cli_flag(cli, "check")};
    struct vt_err err = VT_ERR_INIT;
    int code = vt_cli_plugin_path(cli, plugins);

    if (code == 0) {
        code = vt_cli_check(cli, vt_node_main(&run, &err), &err);
    }
    if (code == 0 && cli->json) {
        code = vt_cli_show_text(cli, "result", "ok");
    }
    return code;
}

const struct vt_cli_command vt_cli_node_commands[] = {
    {.path = "node",
     .summary = "run a node in the foreground",
     .details = "Equivalent to vtchaind. Stops on SIGTERM or Ctrl-C.",
     .args = {FILE_ARG("CONFIG", "the node's INI")},
     .options = {FLAG("check", "check the configuration and change nothing"),
                 PLUGINS},
     .example = "vtchain node node.ini --check",
     .run = vt_cmd_node},
    {0}};
