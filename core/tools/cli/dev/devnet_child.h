/* SPDX-License-Identifier: Apache-2.0
 *
 * devnet_child.h - `vtchain dev`, or the settlement or the application of a
 * development network, as a child of the command, with which it ends. Thread:
 * main.
 */
#ifndef VT_CLI_DEV_DEVNET_CHILD_H
#define VT_CLI_DEV_DEVNET_CHILD_H

#include "cli/dev/devnet.h"

#include <sys/types.h>

struct vt_devnet_child {
    pid_t pid;
    struct vt_json *network; /* what it printed when it was ready */
};

/* Passes on the command's --nodes, --port, --keep and --plugins, and waits
 * until the network is ready. Returns 0 or an exit code; call
 * vt_devnet_child_stop in any case. A zeroed child is fine for that too. */
int vt_devnet_child_start(struct vt_devnet_child *child, struct vt_cli *cli);
/* The same for outside nodes, custody and a market on a network that runs. */
int vt_devnet_child_settle(struct vt_devnet_child *child, struct vt_cli *cli,
                           const struct vt_devnet *net);
/* The same for the application in a folder that has a dev.sh. */
int vt_devnet_child_publish(struct vt_devnet_child *child, struct vt_cli *cli,
                            const struct vt_devnet *net, const char *folder);
void vt_devnet_child_stop(struct vt_devnet_child *child);

#endif
