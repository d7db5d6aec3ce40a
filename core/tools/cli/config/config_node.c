/* SPDX-License-Identifier: Apache-2.0
 *
 * config_node.c - reads the sections of a node's services and settlements with
 * their plugins' tables.
 */
#include "cli/config/config_file.h"

#include "base/status.h"
#include "node/rows.h"
#include "node/services.h"
#include "node/settlements.h"

static vt_status read_entry(struct vt_config_file *file,
                            const struct vt_service_entry *entry,
                            struct vt_registry *registry, struct vt_err *err)
{
    const int is_service = entry->use == VT_USE_SERVICE;
    const char *dir = file->node->dir;
    struct vt_rows rows = {.own = NULL};
    const struct vt_module *module = NULL;
    vt_status status = vt_registry_load(
        registry, entry->plugin,
        is_service ? VT_KIND_SERVICE : VT_KIND_SETTLEMENT, &module, err);

    if (status == VT_OK && !is_service) {
        status = vt_module_check_anchors(module, err);
    }
    if (status != VT_OK) {
        return vt_err_wrap(err, "%s", entry->where);
    }
    if (is_service) {
        struct vt_service_run run = {.module = module};

        status = vt_service_configure(&run, entry, file->node, err);
        rows = run.rows;
    } else {
        status = vt_rows_own(&rows, entry, vt_settlement_own_keys, dir, err);
        if (status == VT_OK) {
            status = vt_rows_plugin(&rows, entry, module, dir, err);
        }
    }
    if (status != VT_OK) {
        vt_rows_free(&rows);
        return status;
    }
    file->plugins[file->plugin_count++] = rows.own;
    file->plugins[file->plugin_count++] = rows.options;
    return VT_OK;
}

void vt_config_node_plugins(struct vt_config_file *file,
                            struct vt_registry *registry)
{
    for (size_t i = 0; i < file->node->service_count; i++) {
        const struct vt_service_entry *entry = &file->node->services[i];
        struct vt_err err = VT_ERR_INIT;

        /* The loader has reported an entry without a plugin. */
        if (entry->plugin != NULL &&
            read_entry(file, entry, registry, &err) != VT_OK) {
            vt_config_problem(file, "%s", err.text);
        }
    }
}
