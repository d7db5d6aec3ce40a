/* SPDX-License-Identifier: Apache-2.0
 *
 * settings.c - see settings.h.
 */
#include "modules/channels/settings.h"

#include "config/node_config.h"

struct settings {
    char *sources;
};

static const struct vt_setting keys[] = {
    VT_SETTING(struct settings, sources, "sources", VT_T_STRING, 0, "",
               "0..1000",
               "Nodes, each as CHAIN:NODE, with which this one shares a listed "
               "chain until it has caught up and so knows the current policy.",
               "0.4"),
};

const struct vt_node_section vt_channels_settings = {"read_policy",
                                                     VT_TAB(keys)};

const char *vt_read_policy_sources(const struct vt_node_config *config)
{
    struct settings settings;

    vt_options_store(vt_sections_find(&config->sections, "read_policy"),
                     &settings);
    return settings.sources;
}
