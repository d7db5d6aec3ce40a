/* SPDX-License-Identifier: Apache-2.0
 *
 * plugins.c - where this command looks for plugins.
 */
#include "cli/plugins.h"

#include "chain/setup.h"
#include "net/loop.h"

#include <limits.h>
#include <stdlib.h>
#include <unistd.h>

/* plugins-built/ beside the program: only in a build tree. */
static int built_beside(char out[PATH_MAX])
{
    char dir[PATH_MAX];

    return vt_program_dir(dir) &&
           snprintf(out, PATH_MAX, "%s/plugins-built", dir) < PATH_MAX &&
           access(out, X_OK) == 0;
}

int vt_cli_plugin_path(struct vt_cli *cli, char out[PATH_MAX])
{
    const char *given = vt_cli_text(cli, "plugins");

    out[0] = '\0';
    if (given[0] != '\0') {
        if (realpath(given, out) == NULL || access(out, X_OK) != 0) {
            return vt_cli_bad_input(cli, "--plugins %s: no such folder", given);
        }
    } else if (secure_getenv("VT_PLUGIN_PATH") != NULL || !built_beside(out)) {
        out[0] = '\0';
    }
    return 0;
}

static int new_registry(struct vt_cli *cli, uint32_t validate,
                        struct vt_registry **out)
{
    struct vt_registry_policy policy = {.path = "", .validate = validate};
    struct vt_err err = VT_ERR_INIT;
    char dir[PATH_MAX];
    int code = vt_cli_plugin_path(cli, dir);

    if (code != 0) {
        return code;
    }
    policy.path = dir;
    return vt_cli_check(cli, vt_registry_new(&policy, out, &err), &err);
}

int vt_cli_registry(struct vt_cli *cli, struct vt_registry **out)
{
    return new_registry(cli, 0, out);
}

int vt_cli_registry_checked(struct vt_cli *cli, struct vt_registry **out)
{
    return new_registry(cli, 1, out);
}

vt_status vt_cli_load_any(struct vt_registry *registry, const char *stem,
                          const struct vt_module **out, struct vt_err *err)
{
    vt_status status = VT_E_UNSUPPORTED;

    for (enum vt_plugin_kind kind = VT_KIND_CONSENSUS;
         kind < VT_KIND_COUNT && status == VT_E_UNSUPPORTED; kind++) {
        status = vt_registry_load(registry, stem, kind, out, err);
    }
    return status;
}

enum vt_plugin_kind vt_cli_completed_kind(enum vt_cli_complete complete)
{
    static const enum vt_cli_complete of_kind[VT_KIND_COUNT] = {
        [VT_KIND_CONSENSUS] = VT_COMPLETE_CONSENSUS,
        [VT_KIND_STORAGE] = VT_COMPLETE_STORAGE,
        [VT_KIND_SIGNATURE] = VT_COMPLETE_SCHEME,
        [VT_KIND_SETTLEMENT] = VT_COMPLETE_ADAPTER};

    for (enum vt_plugin_kind kind = 0; kind < VT_KIND_COUNT; kind++) {
        if (complete != VT_COMPLETE_NONE && of_kind[kind] == complete) {
            return kind;
        }
    }
    return VT_KIND_COUNT;
}

const char *vt_cli_default_vm(struct vt_registry *registry)
{
    const struct vt_module *module = NULL;
    struct vt_err err = VT_ERR_INIT;

    return vt_registry_load(registry, VT_SDK_BYTECODE, VT_KIND_ENGINE, &module,
                            &err) == VT_OK
               ? VT_SDK_BYTECODE
               : "";
}

const char *vt_cli_module_kind(const struct vt_module *m)
{
    return vt_plugin_kind_name(vt_module_kind(m));
}

int vt_cli_scheme(struct vt_cli *cli, const char *stem,
                  const struct vt_signature **out)
{
    struct vt_registry *registry = NULL;
    const struct vt_module *module = NULL;
    struct vt_err err = VT_ERR_INIT;
    int code = vt_cli_registry(cli, &registry);

    if (code != 0) {
        return code;
    }
    if (vt_registry_load(registry, stem, VT_KIND_SIGNATURE, &module, &err) !=
        VT_OK) {
        code = vt_cli_fail_err(cli, &err);
    } else {
        *out = module->signature;
    }
    vt_registry_free(registry);
    return code;
}

/* ---- chains -------------------------------------------------------------- */

vt_status vt_cli_setup(struct vt_registry *registry, const char *path,
                       struct vt_view text, struct vt_setup **out,
                       struct vt_err *err)
{
    struct vt_setup_args args = {.config_path = path,
                                 .config_text = text,
                                 .host_name = "vtchain",
                                 .registry = registry,
                                 .mono_ns = vt_clock_host_mono_ns,
                                 .wall_ms = vt_clock_host_wall_ms};

    return vt_setup_new(&args, out, err);
}
