/* SPDX-License-Identifier: Apache-2.0
 *
 * backup_files.c - see backup_files.h. The names of the roots are part of the
 * backup format.
 */
#include "api/backup_files.h"

#include "api/module_service.h"

static void add_node_roots(const struct vt_node_config *config,
                           struct vt_file_roots *out)
{
    static const struct vt_file_root cursors = {"cursors", "cursors", 0, 0, ""};
    static const struct vt_file_root grants = {
        "grants", "token-*.ini|certificate-*.ini", 0, 1, ""};
    static const struct vt_file_root left = {"left", "*.left", 0, 0, ""};
    static const struct vt_file_root receipts = {"receipts", "*.json", 2, 0,
                                                 ""};
    static const struct vt_file_root recoveries = {"recoveries", "*", 0, 1, ""};
    static const struct vt_file_root revocations = {"revocations",
                                                    "known-crls.pem", 0, 0, ""};

    vt_file_roots_add(out, &cursors, config->data_dir, "");
    vt_file_roots_add(out, &grants, config->api_grants_dir, "");
    vt_file_roots_add(out, &left, config->data_dir, "/subchains");
    vt_file_roots_add(out, &receipts, config->data_dir, "/settlements");
    vt_file_roots_add(out, &recoveries, config->recoveries, "");
    vt_file_roots_add(out, &revocations, config->data_dir, "");
}

void vt_backup_roots(const struct vt_node_config *config, const char *chain,
                     struct vt_file_roots *out)
{
    out->count = 0;
    if (chain == NULL) {
        add_node_roots(config, out);
        return;
    }
    for (size_t i = 0; vt_module_services[i] != NULL; i++) {
        if (vt_module_services[i]->list_folders != NULL) {
            vt_module_services[i]->list_folders(config, chain, out);
        }
    }
}
