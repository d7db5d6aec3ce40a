/* SPDX-License-Identifier: Apache-2.0
 *
 * hosted_settings.c - see hosted_settings.h.
 */
#include "node/hosted_settings.h"

#include "base/status.h"
#include "config/chain_reading.h"

#include <string.h>

static const struct vt_config_row *first_row_of(const struct vt_node_config *c,
                                                const char *plugin)
{
    const struct vt_config_row *row = c->sections.rows;

    for (; row != NULL; row = row->next) {
        const char *named = vt_node_subchain_storage(row);

        if (named != NULL && strcmp(named, plugin) == 0) {
            break;
        }
    }
    return row;
}

vt_status vt_hosted_settings_check(struct vt_node_config *config,
                                   struct vt_registry *registry,
                                   struct vt_options **kept, size_t *count,
                                   struct vt_err *err)
{
    const char *plugins[] = {config->subchains_log_storage,
                             config->subchains_storage};
    const size_t distinct = strcmp(plugins[0], plugins[1]) == 0 ? 1 : 2;
    vt_status status = VT_OK;

    for (size_t i = 0; i < distinct && status == VT_OK; i++) {
        const struct vt_config_row *row = first_row_of(config, plugins[i]);
        const struct vt_module *module = NULL;
        struct vt_options *options = NULL;

        if (row == NULL) {
            continue;
        }
        if (vt_registry_load(registry, plugins[i], VT_KIND_STORAGE, &module,
                             err) != VT_OK) {
            return vt_err_wrap(err, "%s", row->where);
        }
        status =
            vt_sections_options(&config->sections, config->path, row->section,
                                module->desc.keys, &options, err);
        if (status == VT_OK && kept != NULL) {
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
