/* SPDX-License-Identifier: Apache-2.0
 *
 * plugin_names.c - see plugin_names.h.
 */
#include "chain/plugin_names.h"

#include "config/chain_reading.h"
#include "plugin/search.h"

#include <string.h>

/* The plugin is what follows the first `skip` bytes of *text. */
static void rename_plugin(struct vt_chain_config *config,
                          const struct vt_registry *registry, char **text,
                          size_t skip)
{
    char name[VT_PLUGIN_NAME_SIZE];

    if (*text != nullptr &&
        vt_registry_name(registry, *text + skip, name) == name) {
        *text = vt_sections_text(&config->sections, "%.*s%s", (int)skip, *text,
                                 name);
    }
}

void vt_chain_name_plugins(struct vt_chain_config *config,
                           const struct vt_registry *registry)
{
    rename_plugin(config, registry, &config->consensus, 0);
    rename_plugin(config, registry, &config->storage, 0);
    rename_plugin(config, registry, &config->log_storage, 0);
    for (size_t i = 0; i < VT_LEDGER_COUNT; i++) {
        rename_plugin(config, registry, &config->ledger_storage[i], 0);
    }
    for (size_t i = 0; i < config->scheme_count; i++) {
        rename_plugin(config, registry, &config->schemes[i], 0);
    }
    for (size_t i = 0; i < config->engine_count; i++) {
        rename_plugin(config, registry, &config->engines[i], 0);
    }
    for (struct vt_config_row *row = config->sections.rows; row != nullptr;
         row = row->next) {
        if (vt_chain_is_plugin_section(row->section)) {
            rename_plugin(config, registry, &row->section,
                          strcspn(row->section, ".") + 1);
        }
    }
}
