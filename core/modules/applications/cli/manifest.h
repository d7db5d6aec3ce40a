/* SPDX-License-Identifier: Apache-2.0
 *
 * manifest.h - app.ini, as docs/applications.md describes it. Thread: any.
 */
#ifndef VT_MODULES_APPLICATIONS_CLI_MANIFEST_H
#define VT_MODULES_APPLICATIONS_CLI_MANIFEST_H

#include "config/option.h"
#include "modules/applications/schema.h"
#include "modules/contracts/cli/script.h"

#define VT_MANIFEST_FILE "app.ini"
#define VT_MANIFEST_SECTIONS 5u /* besides those of the contracts */

struct vt_manifest_contract {
    char name[VT_APP_NAME_MAX + 1];
    char *path, *address, *init_text, *migrate_text;
    struct vt_step init, migrate; /* only their words */
    struct vt_options *options;
};

/* `roles` is empty without this section. */
struct vt_manifest_enrolment {
    char *roles, *labels, *labels_zh, *grants, *sponsor, *call, *status;
    uint64_t days;
};

/* It owns all of its strings. */
struct vt_app_manifest {
    /* [application] */
    char *name, *version, *title, *web, *source;
    /* [use_fee] */
    char *amount, *exit_list;
    uint64_t period_ns, provider_share;
    char exit_methods[VT_APP_EXITS_MAX + 1]; /* exit_list without spaces */
    /* [hosting] */
    uint64_t copies, days;
    /* [asset]; the symbol is empty without one. */
    char *symbol, *asset_name, *supply, *controls, *asset_id;
    uint64_t decimals;
    struct vt_manifest_enrolment enrolment;
    struct vt_manifest_contract contracts[VT_APP_CONTRACTS_MAX];
    size_t contract_count;
    struct vt_options *sections[VT_MANIFEST_SECTIONS];
    struct vt_arena arena;
};

/* Returns VT_OK; VT_E_IO; VT_E_NOMEM; or VT_E_INVALID with "path:line: reason".
 * Call vt_app_manifest_fini in any case; a zeroed manifest is fine too. */
vt_status vt_app_manifest_read(const char *path, struct vt_app_manifest *out,
                               struct vt_err *err);
void vt_app_manifest_fini(struct vt_app_manifest *manifest);

#endif
