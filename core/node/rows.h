/* SPDX-License-Identifier: Apache-2.0
 *
 * rows.h - what stands in [service.NAME] or [settlement.NAME] of a node's INI:
 * options of the host, and of the plugin.
 */
#ifndef VT_NODE_ROWS_H
#define VT_NODE_ROWS_H

#include "config/node_config.h"
#include "plugin/registry.h"

/* What the plugins of these sections are loaded with. */
struct vt_rows_args {
    const struct vt_node_config *config;
    struct vt_registry *registry;
    const char *host_name;
};

struct vt_rows {
    struct vt_options *own, *options; /* the host's, the plugin's */
    struct vt_cfg cfg;                /* of the plugin's */
};

/* First those of the host, in own_table, then those of the plugin; both lists
 * borrow their table. dir is where relative paths start. Return VT_OK,
 * VT_E_INVALID with file and line, VT_E_NOMEM. */
vt_status vt_rows_own(struct vt_rows *rows,
                      const struct vt_service_entry *entry,
                      struct vt_tab own_table, const char *dir,
                      struct vt_err *err);
vt_status vt_rows_plugin(struct vt_rows *rows,
                         const struct vt_service_entry *entry,
                         const struct vt_module *module, const char *dir,
                         struct vt_err *err);
/* Half-read ones are fine, too. */
void vt_rows_free(struct vt_rows *rows);

#endif
