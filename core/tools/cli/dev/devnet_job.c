/* SPDX-License-Identifier: Apache-2.0
 *
 * devnet_job.c - runs a job on a development network with alice's key.
 */
#include "cli/dev/devnet.h"

#include "cli/cli.h"

#include <string.h>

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
    const char *const options[] = {"--node", api, "--chain",   job->chain,
                                   "--key",  key, "--plugins", net->plugins};
    const char *words[16] = {"vtchain"};
    char *argv[sizeof words / sizeof words[0]];
    int argc = 1;

    for (size_t i = 0; job->command[i] != NULL; i++) {
        words[argc++] = job->command[i];
    }
    memcpy(words + argc, options, sizeof options);
    argc += (int)(sizeof options / sizeof options[0]) -
            (net->plugins[0] == '\0' ? 2 : 0);
    (void)snprintf(key, sizeof key, "%s/keys/%s.key", net->dir,
                   net->accounts[0].name);
    memcpy(argv, words, sizeof argv); /* the parser only reads them */
    if (vt_cli_parse(&cli, argc, argv) != 0 ||
        job->run(&cli, net, job->argument) != 0) {
        vt_cli_note(dev, "chain %s %s: %s", job->chain, job->failure,
                    cli.message);
    }
    vt_cli_fini(&cli);
}
