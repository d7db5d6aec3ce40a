/* SPDX-License-Identifier: Apache-2.0
 *
 * plugin_search.h - joins a node's configuration and its registry.
 */
#ifndef VT_NODE_PLUGIN_SEARCH_H
#define VT_NODE_PLUGIN_SEARCH_H

#include "config/node_config.h"
#include "plugin/registry.h"

/* Tells the registry where the node keeps the records of retired plugins. A
 * check reads them where they are, because it makes no copy beside a running
 * node. */
void vt_node_find_records(struct vt_registry *registry, const char *data_dir);
/* The same for the node's own data folder. It also replaces the ids of services
 * and adapters with their names. Thread: init. */
void vt_node_use_registry(struct vt_node_config *config,
                          struct vt_registry *registry);

#endif
