/* SPDX-License-Identifier: Apache-2.0
 *
 * plugins.h - the plugins a command can see.
 */
#ifndef VT_CLI_PLUGINS_H
#define VT_CLI_PLUGINS_H

#include "cli/cli.h"
#include "plugin/registry.h"

#include <limits.h>

/*
 * The registry with the search path of this command: --plugins DIR, then
 * VT_PLUGIN_PATH, then the installed folder; a program run from its build tree
 * finds the plugins built beside it. Returns 0 or an exit code.
 */
int vt_cli_registry(struct vt_cli *cli, struct vt_registry **out);
/* The same, with every call between host and plugin checked. */
int vt_cli_registry_checked(struct vt_cli *cli, struct vt_registry **out);

/* The first folder of that path, "" when only the installed one is left.
 * Returns 0 or an exit code. */
int vt_cli_plugin_path(struct vt_cli *cli, char out[PATH_MAX]);
/* The plugin that runs the SDKs' code, which is also its code format, and the
 * block_gas that suits it. */
#define VT_SDK_BYTECODE "wasm"
#define VT_CONTRACT_BLOCK_GAS 1000000000u
/* The `engines` of a new chain: that plugin, or "" if it cannot be loaded. */
const char *vt_cli_default_vm(struct vt_registry *registry);
/* By stem, of whatever kind. Returns a status of vt_registry_load. */
vt_status vt_cli_load_any(struct vt_registry *registry, const char *stem,
                          const struct vt_module **out, struct vt_err *err);
/* A signature plugin by stem. Returns 0 or an exit code. *out lives for
 * ever. */
int vt_cli_scheme(struct vt_cli *cli, const char *stem,
                  const struct vt_signature **out);
/* What a chain's INI says, from the file at path or from text, for which path
 * stands then. Returns as vt_setup_new. */
struct vt_setup;
vt_status vt_cli_setup(struct vt_registry *registry, const char *path,
                       struct vt_view text, struct vt_setup **out,
                       struct vt_err *err);
/* "consensus" ...: the first kind the module offers. */
const char *vt_cli_module_kind(const struct vt_module *module);
/* Adds one boolean for each VT_FAULT_ bit to the open object. */
void vt_cli_put_faults(struct vt_json_maker *m, uint32_t faults);

/* `status --plugins`, and `plugin check` with --conformance or --reproduce.
 * Each returns the exit code. */
int vt_cmd_status_plugins(struct vt_cli *cli);
int vt_cmd_conform(struct vt_cli *cli);

/* The kind of plugin that such a value names, or VT_KIND_COUNT. */
enum vt_plugin_kind vt_cli_completed_kind(enum vt_cli_complete complete);

#endif
