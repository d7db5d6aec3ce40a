/* SPDX-License-Identifier: Apache-2.0
 *
 * config_node.c - reads the sections of a node's services, settlements and
 * subchain storage with their plugins' tables.
 */
#include "cli/config/config_file.h"

#include "api/endpoint.h"
#include "base/status.h"
#include "cli/common.h"
#include "identity/certs.h"
#include "node/hosted_settings.h"
#include "node/rows.h"
#include "node/services.h"
#include "node/settlements.h"

#include <string.h>

static const char *text_of(const struct vt_options *options, const char *name)
{
    const int index = vt_options_index(options, name);

    return index < 0 ? "" : vt_options_text(options, (uint32_t)index);
}

/* Whether the network's CA, which the system does not know, certifies the API.
 */
static int has_private_api(const struct vt_node_config *node)
{
    struct vt_cert_info api;
    struct vt_cert_info own;

    return vt_cert_info_load(node->api_cert_file, &api, NULL) == VT_OK &&
           vt_cert_info_load(node->cert_file, &own, NULL) == VT_OK &&
           strcmp(api.issuer, own.issuer) == 0;
}

/* The web service would start, and then reach its own node for no request. */
static void check_own_api(struct vt_config_file *file,
                          const struct vt_service_entry *entry,
                          const struct vt_options *options)
{
    const struct vt_node_config *node = file->node;
    const char *port = strrchr(node->api_listen, ':');
    const char *list = text_of(options, "nodes");
    const int is_tls = node->api_cert_file[0] != '\0';
    struct vt_endpoint api;
    char url[sizeof api.url];

    while (port != NULL && vt_item_copy(&list, url, sizeof url) > 0) {
        if (vt_endpoint_parse(url, &api, NULL) != VT_OK || !api.is_local ||
            api.socket[0] != '\0' || strcmp(strrchr(api.url, ':'), port) != 0) {
            continue;
        }
        if (api.is_tls != is_tls) {
            vt_config_warning(file,
                              "%s: [service.%s] asks %s, but this node's API "
                              "speaks %s; correct `nodes`",
                              entry->where, entry->name, url,
                              is_tls ? "https" : "http");
        }
        if (is_tls && text_of(options, "ca")[0] == '\0' &&
            has_private_api(node)) {
            vt_config_warning(file,
                              "%s: [service.%s] does not trust the certificate "
                              "of this node's API; set `ca = %s`",
                              entry->where, entry->name, node->ca_file);
        }
    }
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
    if (is_service && strcmp(entry->plugin, "web") == 0) {
        check_own_api(file, entry, rows.options);
    }
    file->plugins[file->plugin_count++] = rows.own;
    file->plugins[file->plugin_count++] = rows.options;
    return VT_OK;
}

static void read_subchain_storage(struct vt_config_file *file,
                                  struct vt_registry *registry)
{
    struct vt_err err = VT_ERR_INIT;

    if (vt_hosted_settings_check(file->node, registry, file->plugins,
                                 &file->plugin_count, &err) != VT_OK) {
        vt_config_problem(file, "%s", err.text);
    }
}

void vt_config_node_plugins(struct vt_config_file *file,
                            struct vt_registry *registry)
{
    read_subchain_storage(file, registry);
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
