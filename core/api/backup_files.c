/* SPDX-License-Identifier: Apache-2.0
 *
 * backup_files.c - see backup_files.h. The names of the roots are part of the
 * backup format.
 */
#include "api/backup_files.h"

#include "api/module_service.h"
#include "plugin/retired.h"

#include <stdio.h>
#include <string.h>

/* The web service keeps a copy of each request to join beside its store. */
static void add_enrolment(const struct vt_node_config *config,
                          struct vt_file_roots *out)
{
    static const struct vt_file_root root = {"enrolment", "*.json", 0, 0, ""};
    char store[PATH_MAX] = "";

    for (size_t i = 0; i < config->service_count; i++) {
        const struct vt_service_entry *service = &config->services[i];

        for (size_t n = 0; n < service->row_count && store[0] == '\0'; n++) {
            const char *path = service->rows[n]->value;

            if (strcmp(service->plugin, "web") == 0 && path[0] != '\0' &&
                strcmp(service->rows[n]->key, "enrolment") == 0) {
                (void)snprintf(store, sizeof store, "%.2000s/%.2000s",
                               path[0] == '/' ? "" : config->dir, path);
            }
        }
    }
    vt_file_roots_add(out, &root, store, ".copies");
}

static void add_node_roots(const struct vt_node_config *config,
                           struct vt_file_roots *out)
{
    static const struct vt_file_root cursors = {"cursors", "cursors", 0, 0, ""};
    static const struct vt_file_root grants = {
        "grants", "token-*.ini|certificate-*.ini|group-*.ini", 0, 1, ""};
    static const struct vt_file_root left = {"left", "*.left", 0, 0, ""};
    static const struct vt_file_root receipts = {"receipts", "*.json", 2, 0,
                                                 ""};
    static const struct vt_file_root recoveries = {"recoveries", "*", 0, 1, ""};
    static const struct vt_file_root retired = {VT_RETIRED, "*." VT_RETIRED, 0,
                                                1, ""};
    static const struct vt_file_root revocations = {"revocations",
                                                    "known-crls.pem", 0, 0, ""};

    vt_file_roots_add(out, &cursors, config->data_dir, "");
    add_enrolment(config, out);
    vt_file_roots_add(out, &grants, config->api_grants_dir, "");
    vt_file_roots_add(out, &left, config->data_dir, "/subchains");
    vt_file_roots_add(out, &receipts, config->data_dir, "/settlements");
    vt_file_roots_add(out, &recoveries, config->recoveries, "");
    vt_file_roots_add(out, &retired, config->data_dir, "/" VT_RETIRED);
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
