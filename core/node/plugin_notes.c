/* SPDX-License-Identifier: Apache-2.0
 *
 * plugin_notes.c - see plugin_notes.h.
 */
#include "node/plugin_notes.h"

#include "plugin/registry.h"

#include <string.h>

struct notes {
    const struct vt_chain_config *config;
    const struct vt_node_config *node;
    const char *engine;
    struct vt_plugin_note *out;
    uint32_t count;
};

static int is_used(const struct notes *n, const struct vt_module *module)
{
    int found = strcmp(module->desc.id, n->engine) == 0 ||
                vt_chain_config_uses(n->config, module->stem);

    for (size_t i = 0; n->node != NULL && i < n->node->service_count; i++) {
        found = found || strcmp(module->stem, n->node->services[i].plugin) == 0;
    }
    return found;
}

static void on_module(void *ctx, const struct vt_module *module)
{
    struct notes *n = ctx;
    struct vt_plugin_note *note = &n->out[n->count];

    if (n->count == VT_PLUGIN_NOTES_MAX || !is_used(n, module)) {
        return;
    }
    memset(note, 0, sizeof *note);
    vt_plugin_note_text(note->id, sizeof note->id, module->desc.id);
    vt_plugin_note_text(note->version, sizeof note->version,
                        module->desc.version);
    vt_plugin_note_text(note->publisher, sizeof note->publisher,
                        vt_module_publisher(module));
    note->protocol = module->desc.protocol;
    memcpy(note->sha256, module->sha256, sizeof note->sha256);
    memcpy(note->publisher_key, module->origin.key, sizeof note->publisher_key);
    n->count++;
}

uint32_t vt_plugin_notes_of(const struct vt_chain_config *config,
                            const struct vt_node_config *node,
                            const char *engine,
                            struct vt_plugin_note out[VT_PLUGIN_NOTES_MAX])
{
    struct notes n = {
        .config = config, .node = node, .engine = engine, .out = out};

    vt_registry_each(on_module, &n);
    return n.count;
}
