/* SPDX-License-Identifier: Apache-2.0
 *
 * rpc_plugin.c - plugin.list: the plugins this node has loaded, and what the
 * nodes it is linked with say that they run; settlement.list: what those that
 * are adapters to other ledgers have done.
 */
#include "api/methods/rpc_plugin.h"

#include "api/methods.h"
#include "base/bytes.h"
#include "base/status.h"
#include "plugin/registry.h"
#include "wire/plugin_note.h"

#include <stdio.h>
#include <string.h>

#define ROWS_MAX 8192u

struct rows {
    struct vt_api_node *node;
    struct vt_json_maker *m;
    size_t count;
};

static void put_origin(struct vt_json_maker *m, const char *publisher,
                       const uint8_t key[32], const uint8_t sha256[32])
{
    static const uint8_t none[32];

    if (memcmp(sha256, none, sizeof none) == 0) {
        vt_json_put_null(m, "sha256");
    } else {
        vt_json_put_hex(m, "sha256", vt_view_of(sha256, 32));
    }
    vt_json_put_text(m, "publisher", publisher);
    if (memcmp(key, none, sizeof none) == 0) {
        vt_json_put_null(m, "publisher_key");
    } else {
        vt_json_put_hex(m, "publisher_key", vt_view_of(key, 32));
    }
}

static void put_trouble(struct vt_json_maker *m, const struct vt_api_node *node,
                        const struct vt_module *module)
{
    struct vt_err why = VT_ERR_INIT;

    if (module->origin.kind == VT_ORIGIN_PUBLISHER &&
        node->args.registry != NULL &&
        vt_module_standing(node->args.registry, module, &why) != VT_OK) {
        vt_show_words(m, "trouble", "trouble_hex", vt_view_str(why.text));
    } else {
        vt_json_put_null(m, "trouble");
    }
}

static void on_module(void *ctx, const struct vt_module *module)
{
    struct rows *rows = ctx;
    struct vt_json_maker *m = rows->m;

    vt_json_open_object(m, NULL);
    vt_json_put_text(m, "node", rows->node->args.config->name);
    vt_json_put_bool(m, "here", 1);
    vt_json_put_text(m, "id", module->desc.id);
    vt_json_put_text(m, "version", module->desc.version);
    vt_json_put_u64(m, "protocol", module->desc.protocol);
    put_origin(m, vt_module_publisher(module), module->origin.key,
               module->sha256);
    put_trouble(m, rows->node, module);
    vt_json_close(m);
}

static void on_note(void *ctx, const char *node,
                    const struct vt_plugin_note *note)
{
    struct rows *rows = ctx;
    struct vt_json_maker *m = rows->m;

    if (rows->count++ >= ROWS_MAX) {
        return;
    }
    vt_json_open_object(m, NULL);
    vt_show_words(m, "node", "node_hex", vt_view_str(node));
    vt_json_put_bool(m, "here", 0);
    vt_json_put_text(m, "id", note->id);
    vt_json_put_text(m, "version", note->version);
    vt_json_put_u64(m, "protocol", note->protocol);
    put_origin(m, note->publisher, note->publisher_key, note->sha256);
    vt_json_put_null(m, "trouble");
    vt_json_close(m);
}

void vt_compute_plugin_list(struct vt_answer *a, const struct vt_args *args)
{
    struct rows rows = {.node = a->call->node, .m = &a->json};

    (void)args;
    vt_registry_each(on_module, &rows);
    if (rows.node->args.links != NULL) {
        vt_links_plugins(rows.node->args.links, on_note, &rows);
    }
}

void vt_compute_settlement_list(struct vt_answer *a, const struct vt_args *args)
{
    const struct vt_api_settlements *all = &a->call->node->args.settlements;
    struct vt_json *rows = NULL;
    struct vt_json_maker m;

    (void)args;
    vt_json_begin_array(&m);
    if (all->list != NULL) {
        all->list(all->ctx, &m);
    }
    if (vt_json_end(&m, &rows) != VT_OK) {
        vt_answer_fail(a, VT_RPC_INTERNAL, "the response cannot be built");
        return;
    }
    for (size_t i = 0; i < vt_json_count(rows); i++) {
        const struct vt_json *row = vt_json_item(rows, i);

        if (vt_caller_reads(&a->call->batch->caller,
                            vt_json_text_or(row, "chain", ""))) {
            vt_json_put(&a->json, NULL, row);
        }
    }
    vt_json_free(rows);
}

struct search {
    const struct vt_api_node *node;
    const char *stem;
    struct vt_json_maker *m;
    int is_found;
};

static void on_found(void *ctx, const struct vt_module *module)
{
    struct search *s = ctx;

    if (!s->is_found && strcmp(module->stem, s->stem) == 0) {
        s->is_found = 1;
        put_trouble(s->m, s->node, module);
    }
}

void vt_show_plugin_trouble(struct vt_json_maker *m,
                            const struct vt_api_node *node, const char *stem)
{
    struct search s = {.node = node, .stem = stem, .m = m};

    vt_registry_each(on_found, &s);
    if (!s.is_found) {
        vt_json_put_null(m, "trouble");
    }
}
