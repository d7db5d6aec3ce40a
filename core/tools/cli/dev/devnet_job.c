/* SPDX-License-Identifier: Apache-2.0
 *
 * devnet_job.c - runs a job on a development network with alice's key.
 */
#include "cli/dev/devnet.h"

#include "cli/cli.h"

const struct vt_devnet_node *vt_devnet_running_node(const struct vt_devnet *net)
{
    const struct vt_devnet_node *node = net->nodes;

    while (node->pid == 0 && node + 1 < net->nodes + net->node_count) {
        node++;
    }
    return node;
}

void vt_devnet_as_alice(const struct vt_cli *dev, const struct vt_devnet *net,
                        const struct vt_devnet_job *job)
{
    struct vt_cli cli;
    char key[PATH_MAX];
    const char *api = vt_devnet_running_node(net)->api;
    const char *const options[] = {"--node", api, "--chain", job->chain,
                                   "--key",  key, NULL};

    (void)snprintf(key, sizeof key, "%s/keys/%s.key", net->dir,
                   net->accounts[0].name);
    if (vt_cli_parse_words(&cli, job->command, options, net->plugins) != 0 ||
        job->run(&cli, net, job->argument) != 0) {
        vt_cli_note(dev, "chain %s %s: %s", job->chain, job->failure,
                    cli.message);
    }
    vt_cli_fini(&cli);
}
