/* SPDX-License-Identifier: Apache-2.0
 *
 * rpc_plugin.h - what node.status shares with plugin.list. Thread: loop.
 */
#ifndef VT_API_METHODS_RPC_PLUGIN_H
#define VT_API_METHODS_RPC_PLUGIN_H

#include "api/chains.h"

/* "trouble" of a loaded plugin: null, or why its publisher counts no more. */
void vt_show_plugin_trouble(struct vt_json_maker *m,
                            const struct vt_api_node *node, const char *stem);

#endif
