/* SPDX-License-Identifier: Apache-2.0
 *
 * commands.h - the list of command groups. Group NAME is the array
 * vt_cli_NAME_commands, which ends with a zeroed row. It is defined beside its
 * functions in a cmd_*.c file, or in generated code.
 */
#ifndef VT_CLI_COMMANDS_H
#define VT_CLI_COMMANDS_H

#include "cli/cli.h"
#include "cli/command_options.h"

/* In the order of help, which is also the order in which the examples run. */
/* clang-format off */
#define VT_CLI_GROUPS(X) \
    X(help) X(completion) X(key) X(key_move) X(key_words) \
    X(multisig_account) X(ca_setup) \
    X(ca_queue) X(ca_upkeep) X(net) X(plugin) X(publisher) X(trust_add) \
    X(plugin_verify) X(trust) X(plugin_new) X(plugin_debug) X(config) \
    X(status) X(doctor) X(monitor) X(chain) X(account) X(asset_show) X(tx_send) \
    X(tx_sign) X(tx_combine) X(tx_show) X(tx_trace) X(history) X(settlement) \
    X(tx_import) X(tx_export) \
    X(tx_verify) X(tx_wait) X(switch) X(params) X(recover) X(subchain) X(voting) \
    X(subchain_owner) X(validator) X(move) X(contract) X(epoch) \
    X(certificate) X(channel) X(access) X(context) X(stake) X(asset) X(dev) \
    X(node) X(backup) X(light) X(sim) X(bench) X(compound) X(sponsor) \
    X(pay) X(order) X(market) X(rates) X(invoice) \
    X(custody) X(reserves) X(custody_setup) X(operator) \
    X(file) X(private) X(data_node) X(module) X(fees) X(app) X(ide)
/* clang-format on */

#define VT_CLI_DECLARE_GROUP(name)                                             \
    extern const struct vt_cli_command vt_cli_##name##_commands[];
VT_CLI_GROUPS(VT_CLI_DECLARE_GROUP)

#endif
