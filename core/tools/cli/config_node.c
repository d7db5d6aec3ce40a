/* SPDX-License-Identifier: Apache-2.0
 *
 * config_node.c - what only the plugins that a node's INI names can judge: the
 * rows of its services and settlements. Also the CRL file that it names.
 */
#include "cli/config_file.h"

#include "api/auth.h"
#include "api/events/feeds.h"
#include "base/status.h"
#include "identity/trust.h"
#include "net/loop.h"
#include "node/rows.h"
#include "node/services.h"
#include "node/settlements.h"

#include <unistd.h>

/* Its own rows, which the host reads. */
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

static vt_status check_entry(const struct vt_node_config *config,
                             const struct vt_service_entry *entry,
                             struct vt_registry *registry, struct vt_err *err)
{
    const int is_service = entry->use == VT_USE_SERVICE;
    struct vt_rows rows = {.own = NULL};
    const struct vt_module *module = NULL;
    vt_status status = vt_registry_load(
        registry, entry->plugin,
        is_service ? VT_KIND_SERVICE : VT_KIND_SETTLEMENT, &module, err);

    if (status != VT_OK) {
        return vt_err_wrap(err, "%s", entry->where);
    }
    status = vt_rows_own(
        &rows, entry, is_service ? vt_service_own_keys : vt_settlement_own_keys,
        config->dir, err);
    if (status == VT_OK) {
        status = vt_rows_plugin(&rows, entry, module, config->dir, err);
    }
    if (status == VT_OK && is_service) {
        status = check_feed(entry, module, &rows, err);
    }
    vt_rows_free(&rows);
    return status;
}

static void check_crls(struct vt_config_file *file,
                       const struct vt_node_config *config)
{
    struct vt_trust *trust = vt_trust_new();
    struct vt_err err = VT_ERR_INIT;
    char path[4096];

    vt_trust_crl_path(config, path);
    if (trust == NULL) {
        vt_config_problem(file, "%s: no memory to check its CRLs", file->path);
    } else if (config->crl_file[0] != '\0' || access(path, F_OK) == 0) {
        const vt_status status = vt_trust_load_node(trust, config, &err);

        if (status == VT_OK) {
            (void)vt_trust_crl_warning(trust, vt_clock_wall_ms(),
                                       file->warning);
        } else if (status == VT_E_IO) {
            /* An INI may be checked on a machine that lacks the node's files.
             */
            (void)snprintf(file->warning, sizeof file->warning,
                           "the CRLs were not checked: %.220s", err.text);
        } else {
            vt_config_problem(file, "%s", err.text);
        }
    }
    vt_trust_free(trust);
}

void vt_config_node_plugins(struct vt_config_file *file,
                            struct vt_registry *registry)
{
    struct vt_node_config *config = NULL;
    struct vt_err access = VT_ERR_INIT;

    if (vt_node_config_load(file->path, &config, NULL) != VT_OK) {
        return; /* told before */
    }
    if (vt_auth_check(config, &access) != VT_OK) {
        vt_config_problem(file, "%s: %s", file->path, access.text);
    }
    for (size_t i = 0; i < config->service_count; i++) {
        struct vt_err err = VT_ERR_INIT;

        if (check_entry(config, &config->services[i], registry, &err) !=
            VT_OK) {
            vt_config_problem(file, "%s", err.text);
        }
    }
    check_crls(file, config);
    vt_node_config_free(config);
}
