/* SPDX-License-Identifier: Apache-2.0
 *
 * hosted_settings.c - see hosted_settings.h.
 */
#include "node/hosted_settings.h"

#include "base/status.h"
#include "config/chain_reading.h"
#include "plugin/search.h"

#include <stdio.h>
#include <string.h>

static int has_section(const struct vt_node_config *config, const char *section)
{
    const struct vt_config_row *row = config->sections.rows;

    while (row != NULL && strcmp(row->section, section) != 0) {
        row = row->next;
    }
    return row != NULL;
}

/* Reads the plugin that a key of [subchains] names. Gives its options if they
 * have a section. A node that never joins a subchain may lack the default. */
static vt_status read_storage(struct vt_node_config *config,
                              struct vt_registry *registry, const char *key,
                              struct vt_options **out, struct vt_err *err)
{
    const struct vt_options *own =
        vt_sections_find(&config->sections, "subchains");
    const uint32_t index = (uint32_t)vt_options_index(own, key);
    char name[VT_PLUGIN_NAME_SIZE];
    const char *plugin =
        vt_registry_name(registry, vt_options_text(own, index), name);
    const struct vt_module *module = NULL;
    char section[64];
    vt_status status;

    (void)snprintf(section, sizeof section, VT_SUBCHAIN_STORAGE_PREFIX "%s",
                   plugin);
    if (!has_section(config, section) &&
        strcmp(plugin, vt_options_key(own, key)->defval) == 0) {
        return VT_OK;
    }
    if (vt_registry_load(registry, plugin, VT_KIND_STORAGE, &module, err) !=
        VT_OK) {
        return vt_err_wrap(err, "%s: [subchains] %s", config->path, key);
    }
    status = vt_sections_options(&config->sections, config->path, section,
                                 module->desc.keys, out, err);
    if (!has_section(config, section)) {
        vt_options_free(*out);
        *out = NULL;
    }
    return status;
}

vt_status vt_hosted_settings_check(struct vt_node_config *config,
                                   struct vt_registry *registry,
                                   struct vt_options **kept, size_t *count,
                                   struct vt_err *err)
{
    static const char *const keys[] = {"log_storage", "storage"};
    const int is_one_plugin =
        strcmp(config->subchains_log_storage, config->subchains_storage) == 0;
    vt_status status = VT_OK;

    for (size_t i = 0; i < (is_one_plugin ? 1 : 2) && status == VT_OK; i++) {
        struct vt_options *options = NULL;

        status = read_storage(config, registry, keys[i], &options, err);
        if (options != NULL && kept != NULL) {
            kept[(*count)++] = options;
        } else {
            vt_options_free(options);
        }
    }
    return status;
}

/* Each key of [subchains] that is a local key of [chain] is passed on, so a new
 * one needs only its row in the node's table. */
static void put_chain_keys(const struct vt_node_config *config,
                           struct vt_buf *out)
{
    const struct vt_options *options =
        vt_sections_find(&config->sections, "subchains");
    const struct vt_tab table = vt_options_table(options);

    (void)vt_buf_printf(out, "[chain]\n");
    for (uint32_t i = 0; i < table.count; i++) {
        const char *key = VT_AT(struct vt_key, table, i)->name;

        if (vt_chain_is_local_key(key)) {
            (void)vt_buf_printf(out, "%s = %s\n", key,
                                vt_options_text(options, i));
        }
    }
}

vt_status vt_hosted_settings_put(const struct vt_node_config *config,
                                 struct vt_buf *out)
{
    put_chain_keys(config, out);
    for (const struct vt_config_row *row = config->sections.rows; row != NULL;
         row = row->next) {
        const char *plugin = vt_node_subchain_storage(row);

        /* Values are copied as written, because their reading depends on the
         * plugin's table: a '#' in a secret begins no comment. */
        if (plugin != NULL) {
            (void)vt_buf_printf(out, "[storage.%s]\n", plugin);
            vt_row_put(row->key, vt_row_as_written(row), 1, out);
            (void)vt_buf_put_u8(out, '\n');
        }
    }
    return out->failed;
}
