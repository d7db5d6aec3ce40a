/* SPDX-License-Identifier: Apache-2.0
 *
 * plugin_search.c - see plugin_search.h.
 */
#include "node/plugin_search.h"

#include "plugin/retired.h"
#include "plugin/search.h"

#include <limits.h>
#include <stdio.h>

void vt_node_find_records(struct vt_registry *registry, const char *data_dir)
{
    char dir[PATH_MAX];

    (void)snprintf(dir, sizeof dir, "%.4000s/" VT_RETIRED, data_dir);
    vt_registry_set_records(registry, dir);
}

void vt_node_use_registry(struct vt_node_config *config,
                          struct vt_registry *registry)
{
    vt_node_find_records(registry, config->data_dir);
    for (size_t i = 0; i < config->service_count; i++) {
        char **plugin = &config->services[i].plugin;
        char name[VT_PLUGIN_NAME_SIZE];

        if (*plugin != nullptr &&
            vt_registry_name(registry, *plugin, name) == name) {
            *plugin = vt_sections_text(&config->sections, "%s", name);
        }
    }
}
