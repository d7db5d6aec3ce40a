/* SPDX-License-Identifier: Apache-2.0
 *
 * plugin_names.h - lets a chain's INI name plugins by their ids.
 */
#ifndef VT_CHAIN_PLUGIN_NAMES_H
#define VT_CHAIN_PLUGIN_NAMES_H

#include "config/chain_config.h"
#include "plugin/registry.h"

/* Replaces the ids of plugins with their names in the members and sections of
 * config, so that folders, options and pins see one spelling. */
void vt_chain_name_plugins(struct vt_chain_config *config,
                           const struct vt_registry *registry);

#endif
