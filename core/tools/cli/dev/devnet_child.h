/* SPDX-License-Identifier: Apache-2.0
 *
 * devnet_child.h - `vtchain dev`, or a module's script for a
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
/* The same for a shell script on a running network. Its arguments are this
 * program, the network's folder, a node, the plugin folder, and `args`. */
struct vt_devnet_script {
    const char *name, *text, *args[2];
};
int vt_devnet_child_script(struct vt_devnet_child *child, struct vt_cli *cli,
                           const struct vt_devnet *net,
                           const struct vt_devnet_script *script);
void vt_devnet_child_stop(struct vt_devnet_child *child);

#endif
