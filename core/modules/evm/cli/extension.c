/* SPDX-License-Identifier: Apache-2.0
 *
 * extension.c - the EVM's part of commands that are not its own.
 */
#include "cli/commands.h"
#include "cli/plugins.h"
#include "modules/evm/cli/networks.h"

const char *vt_evm_missing_plugin(struct vt_registry *registry)
{
    static const char *const stems[] = {"evm", "secp256k1", "ethrpc"};

    for (size_t i = 0; i < sizeof stems / sizeof stems[0]; i++) {
        struct vt_err err = VT_ERR_INIT;
        const struct vt_module *module;

        if (vt_cli_load_any(registry, stems[i], &module, &err) != VT_OK) {
            return stems[i];
        }
    }
    return NULL;
}

const struct vt_cli_extension vt_cli_evm_extension = {
    .options = {{"dev", FLAG("evm", "run Solidity on main, with Ethereum's "
                                    "JSON-RPC and funded test keys")}},
    .dev_stage = VT_DEV_CLIENT,
    .dev_prepare = vt_evm_dev_prepare,
    .dev_start = vt_evm_dev_start,
    .dev_describe = vt_evm_dev_describe,
    .dev_print = vt_evm_dev_print,
    .net_expand = vt_evm_net_expand,
    .net_host = vt_evm_net_host};
