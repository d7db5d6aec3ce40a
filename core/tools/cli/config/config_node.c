/* SPDX-License-Identifier: Apache-2.0
 *
 * config_node.c - reads the sections of a node's services and settlements with
 * their plugins' tables.
 */
#include "cli/config/config_file.h"

#include "api/events/feeds.h"
#include "base/status.h"
#include "node/rows.h"
#include "node/services.h"
#include "node/settlements.h"

static vt_status check_feed(const struct vt_service_entry *entry,
                            const struct vt_module *module,
                            const struct vt_rows *rows, struct vt_err *err)
{
    const struct vt_feed_args feed = {
        .name = entry->name,
        .is_index = (module->service->flags & VT_SV_INDEX) != 0,
        .chains = vt_options_text(
            rows->own, (uint32_t)vt_options_index(rows->own, "chains")),
        .events = vt_options_text(
            rows->own, (uint32_t)vt_options_index(rows->own, "events"))};

    return vt_feed_args_check(&feed, err) == VT_OK
               ? VT_OK
               : vt_err_wrap(err, "%s", entry->where);
}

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
    status = vt_rows_own(
        &rows, entry, is_service ? vt_service_own_keys : vt_settlement_own_keys,
        dir, err);
    if (status == VT_OK) {
        status = vt_rows_plugin(&rows, entry, module, dir, err);
    }
    if (status == VT_OK && is_service) {
        status = check_feed(entry, module, &rows, err);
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
