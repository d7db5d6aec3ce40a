/* SPDX-License-Identifier: Apache-2.0
 *
 * networks.h - the EVM in `vtchain dev` and `vtchain net init FILE`. Except for
 * the first, the functions are hooks of cli/extension.h. Thread: main.
 */
#ifndef VT_MODULES_EVM_CLI_NETWORKS_H
#define VT_MODULES_EVM_CLI_NETWORKS_H

#include "cli/extension.h"

/* Returns NULL, or the first plugin that the EVM needs and that is missing. */
const char *vt_evm_missing_plugin(struct vt_registry *registry);
#define VT_EVM_MISSING_TEXT                                                    \
    "needs the plugin %s; install it, and see `vtchain plugin list`"

int vt_evm_dev_prepare(struct vt_cli *cli, const struct vt_devnet *net,
                       struct vt_registry *registry);
int vt_evm_dev_start(struct vt_cli *cli, const struct vt_devnet *net,
                     struct vt_devnet_child *child);
void vt_evm_dev_describe(struct vt_json_maker *m, const struct vt_devnet *net,
                         const struct vt_json *report);
void vt_evm_dev_print(const struct vt_json *answer, const char *program,
                      const char *options);

int vt_evm_net_expand(struct vt_deploy *run);
void vt_evm_net_host(const struct vt_deploy *run, size_t host,
                     struct vt_doc *ini);

#endif
