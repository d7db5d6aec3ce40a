/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_keep.c - chain keep-history, the operator's decision at a fork.
 */
#include "cli/backup/commands.h"

#include "cli/backup/report.h"
#include "cli/backup/stopped.h"
#include "net/forks.h"
#include "node/fork_record.h"

#include <unistd.h>

static vt_status keep(struct vt_stopped *node, const char *name,
                      struct vt_fork *out, struct vt_err *err)
{
    struct vt_stopped_chain chain;

    vt_stopped_chain_init(node, name, &chain);
    if (node->config->role_bits == 0) {
        return vt_err_set(err, VT_E_INVALID,
                          "a light node has no history of its own; correct its "
                          "[peers], and move the chain's folder away");
    }
    if (!vt_chain_name_is_good(vt_view_str(name)) ||
        access(chain.dir, F_OK) != 0) {
        return vt_err_set(err, VT_E_NOTFOUND,
                          "this node has no data of a chain '%.40s'; name one "
                          "with --chain",
                          name);
    }
    return vt_fork_record_keep(chain.dir, vt_clock_wall_ms(), out, err);
}

int vt_cmd_chain_keep_history(struct vt_cli *cli)
{
    const char *name = vt_cli_text(cli, "chain");
    struct vt_err err = VT_ERR_INIT;
    char text[VT_FORK_TEXT_SIZE] = "";
    struct vt_fork fork = {0};
    struct vt_stopped node;
    struct vt_json_maker m;
    vt_status status =
        vt_stopped_open_unlocked(cli, vt_cli_arg(cli, 0), &node, &err);

    if (status == VT_OK) {
        status = keep(&node, name, &fork, &err);
    }
    vt_stopped_close(&node);
    if (status != VT_OK) {
        return cli->exit_code != 0 ? cli->exit_code
                                   : vt_cli_fail_err(cli, &err);
    }
    if (fork.height != 0) {
        vt_fork_describe(&fork, text);
        vt_cli_note(cli, "%s", text);
    }
    vt_cli_note(cli,
                "from its next start, %s keeps this node's history and ignores "
                "the conflicting blocks made until now",
                name);
    vt_json_begin(&m);
    vt_json_put_text(&m, "chain", name);
    vt_report_put_text(&m, "fork", text);
    return vt_cli_report(cli, 0, &m);
}
