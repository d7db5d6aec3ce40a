/* SPDX-License-Identifier: Apache-2.0
 *
 * hosted_settings.h - the settings that a node's INI gives to the subchains
 * that it joins: [subchains] and [subchains.storage.PLUGIN].
 */
#ifndef VT_NODE_HOSTED_SETTINGS_H
#define VT_NODE_HOSTED_SETTINGS_H

#include "config/node_config.h"
#include "plugin/registry.h"

/* Loads the storage plugins and reads their sections, on the thread that
 * owns the registry. Unless `kept` is NULL, the options of each section, at
 * most two, are stored at kept[(*count)++], and the caller frees them. Returns
 * VT_OK, or an error that names the row. */
vt_status vt_hosted_settings_check(struct vt_node_config *config,
                                   struct vt_registry *registry,
                                   struct vt_options **kept, size_t *count,
                                   struct vt_err *err);
/* Appends the settings as sections of a chain's INI. Returns VT_OK, or the
 * buffer's error. */
vt_status vt_hosted_settings_put(const struct vt_node_config *config,
                                 struct vt_buf *out);

#endif
