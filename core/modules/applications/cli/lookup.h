/* SPDX-License-Identifier: Apache-2.0
 *
 * lookup.h - reads applications from the command's chain.
 *
 * Arguments are borrowed, and the caller frees every *out, also after a
 * failure. Functions return 0 or an exit code. Thread: main.
 */
#ifndef VT_MODULES_APPLICATIONS_CLI_LOOKUP_H
#define VT_MODULES_APPLICATIONS_CLI_LOOKUP_H

#include "cli/tx.h"
#include "modules/applications/cli/bundle.h"
#include "modules/applications/schema.h"

/* The file of a bundle that lists its contracts. */
#define VT_APP_INDEX "web/app.json"

/* Reads the first argument. For @SUBCHAIN, that is the application which the
 * subchain's UI template names, and its chain becomes the command's. */
int vt_app_name(struct vt_cli *cli, char out[VT_APP_NAME_MAX + 1]);

/* The answer of app.status. Unless `may_lack`, the application must exist. */
int vt_app_status(struct vt_cli *cli, const char *name, int may_lack,
                  struct vt_json **out);
int vt_app_is(const struct vt_json *status, const char *state);
/* The status of the application that a contract belongs to, or NULL. */
int vt_app_of_contract(struct vt_cli *cli, const struct vt_address *contract,
                       struct vt_json **out);

/* The members of that version, with its `number`. */
int vt_app_version(struct vt_cli *cli, const char *name, uint64_t number,
                   struct vt_json **out);
/* The newest of `count` versions that has this label, or NULL. */
int vt_app_labelled(struct vt_cli *cli, const char *name, uint64_t count,
                    const char *label, struct vt_json **out);
/* The version with the label or else the number `typed`. If that is NULL, it is
 * the current one, or the newest of a retired application. */
int vt_app_choose(struct vt_cli *cli, const char *name, const char *typed,
                  struct vt_json **out);

/* Downloads and unpacks a version's "bundle" or "source". */
int vt_app_download(struct vt_cli *cli, const struct vt_json *version,
                    const char *which, struct vt_bundle *out);
/* Parses a bundle's index, and checks that it has exactly the contracts that
 * the chain lists for the version, and that their packages are in the bundle.
 */
int vt_app_index(struct vt_cli *cli, const struct vt_json *version,
                 const struct vt_bundle *bundle, struct vt_json **out);
/* The path of a contract's package in a bundle. */
void vt_app_package_path(const char *contract, char out[VT_BUNDLE_PATH_MAX]);

#endif
