/* SPDX-License-Identifier: Apache-2.0
 *
 * settings.h - the section [read_policy] of a node's INI.
 */
#ifndef VT_MODULES_CHANNELS_SETTINGS_H
#define VT_MODULES_CHANNELS_SETTINGS_H

struct vt_node_config;

/* The list of CHAIN:NODE in `sources`, which lives as long as the config. It
 * cannot fail. Thread: any. */
const char *vt_read_policy_sources(const struct vt_node_config *config);

#endif
