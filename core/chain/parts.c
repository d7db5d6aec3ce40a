/* SPDX-License-Identifier: Apache-2.0
 *
 * parts.c - a consensus plugin made ready for an epoch.
 */
#include "chain/parts.h"

#include "base/alloc.h"
#include "base/buf.h"
#include "base/status.h"
#include "config/ini.h"
#include "plugin/retired.h"

#include <stdio.h>
#include <string.h>

#define TEXT_MAX 20000u

vt_status vt_parts_load(const struct vt_parts_args *args, const char *engine,
                        const struct vt_module **out, struct vt_err *err)
{
    const struct vt_isolated_args isolated = {.registry = args->registry,
                                              .isolation = args->isolation,
                                              .host_name = args->host_name,
                                              .chain_name = args->chain_name,
                                              .mono_ns = args->mono_ns};
    const vt_status status =
        args->isolation == NULL ? vt_registry_load(args->registry, engine,
                                                   VT_KIND_CONSENSUS, out, err)
                                : vt_isolated_load(&isolated, engine, out, err);

    return status == VT_OK || err == nullptr || err->code != status
               ? status
               : vt_retired_load(args->registry, engine, args->chain_name, out,
                                 err);
}

void vt_parts_unload(const struct vt_module *module)
{
    if (module != NULL) { /* one that is mapped here stays */
        vt_isolated_free(module->isolated);
    }
}

/* What the plugin's functions are called with. */
static const struct vt_host *make_host(const struct vt_host_args *args,
                                       const struct vt_cfg *cfg)
{
    struct vt_isolated *isolated = args->module->isolated;

    if (isolated == NULL) {
        return vt_host_new(args);
    }
    return vt_isolated_set(isolated, cfg) == VT_OK ? vt_isolated_host(isolated)
                                                   : NULL;
}

/* On failure it unloads the module and leaves the options to the caller. */
static vt_status assemble(const struct vt_parts_args *args,
                          const struct vt_module *module,
                          struct vt_options *options, struct vt_parts **out,
                          struct vt_err *err)
{
    struct vt_host_args host = {.module = module,
                                .kind = VT_KIND_CONSENSUS,
                                .host_name = args->host_name,
                                .chain_name = args->chain_name,
                                .schemes = args->schemes,
                                .mono_ns = args->mono_ns,
                                .wall_ms = args->wall_ms};
    struct vt_parts *parts = vt_alloc(sizeof *parts);

    *out = NULL;
    if (parts != NULL) {
        parts->module = module;
        parts->consensus = module->consensus;
        parts->options = options;
        vt_options_cfg(options, &parts->cfg);
        parts->host = make_host(&host, &parts->cfg);
    }
    if (parts == NULL || parts->host == NULL) {
        vt_free(parts);
        vt_parts_unload(module);
        return vt_err_set(err, VT_E_NOMEM, "no memory for a plugin");
    }
    *out = parts;
    return VT_OK;
}

vt_status vt_parts_of(const struct vt_parts_args *args,
                      const struct vt_module *module,
                      struct vt_options *options, struct vt_parts **out,
                      struct vt_err *err)
{
    const vt_status status = assemble(args, module, options, out, err);

    if (status != VT_OK) {
        vt_options_free(options);
    }
    return status;
}

vt_status vt_parts_renew(const struct vt_parts_args *args,
                         const struct vt_parts *before, struct vt_parts **out,
                         struct vt_err *err)
{
    const struct vt_module *module = NULL;
    vt_status status = vt_parts_load(args, before->module->stem, &module, err);

    *out = NULL;
    if (status != VT_OK) {
        return status;
    }
    /* A sandbox reads the file again, and another one may have other options.
     */
    if (memcmp(module->sha256, before->module->sha256, sizeof module->sha256) !=
        0) {
        vt_parts_unload(module);
        return vt_err_set(
            err, VT_E_STATE,
            "%s has changed since it was loaded; restart the node",
            before->module->file);
    }
    status = assemble(args, module, before->options, out, err);
    if (*out != NULL) {
        (*out)->borrows_options = 1;
    }
    return status;
}

struct typing {
    struct vt_options *options;
    char section[96];
};

static vt_status on_row(void *ctx, const char *section, const char *key,
                        const char *value, const char *where,
                        struct vt_err *err)
{
    const struct typing *t = ctx;

    if (strcmp(section, t->section) != 0) {
        return vt_err_set(err, VT_E_INVALID,
                          "%s: only rows of [%s] can come with a switch", where,
                          t->section);
    }
    return vt_options_set(t->options, key, value, where, err);
}

static vt_status type_rows(const struct vt_module *module, const char *engine,
                           struct vt_view text, struct vt_options **out,
                           struct vt_err *err)
{
    struct vt_buf ini = VT_BUF_INIT(TEXT_MAX);
    struct typing t;
    vt_status status;

    (void)snprintf(t.section, sizeof t.section, "consensus.%.64s", engine);
    status = vt_options_new(t.section, module->desc.keys, "/", &t.options, err);
    if (status != VT_OK) {
        return status;
    }
    (void)vt_buf_printf(&ini, "[%s]\n", t.section);
    (void)vt_buf_put(&ini, text.ptr, text.len);
    status = ini.failed != VT_OK
                 ? vt_err_set(err, ini.failed, "[%s] is too long", t.section)
                 : vt_ini_read_text("the switch", vt_buf_text(&ini), ini.len,
                                    on_row, &t, err);
    vt_buf_fini(&ini);
    if (status != VT_OK) {
        vt_options_free(t.options);
        return status;
    }
    *out = t.options;
    return VT_OK;
}

vt_status vt_parts_new(const struct vt_parts_args *args, const char *engine,
                       struct vt_view text, struct vt_parts **out,
                       struct vt_err *err)
{
    const struct vt_module *module = NULL;
    struct vt_options *options = NULL;
    vt_status status = vt_parts_load(args, engine, &module, err);

    *out = NULL;
    if (status == VT_OK) {
        status = type_rows(module, engine, text, &options, err);
    }
    if (status != VT_OK) {
        vt_parts_unload(module);
        return status;
    }
    return vt_parts_of(args, module, options, out, err);
}

static bool is_set(const struct vt_options *options, int index)
{
    return index >= 0 &&
           strcmp(vt_options_origin(options, (uint32_t)index), "default") != 0;
}

vt_status vt_parts_keep_options(struct vt_parts *parts,
                                const struct vt_parts *before,
                                struct vt_err *err)
{
    const struct vt_tab table = vt_options_table(parts->options);
    vt_status status = VT_OK;

    for (uint32_t i = 0; i < table.count && status == VT_OK; i++) {
        const char *name = VT_AT(struct vt_key, table, i)->name;
        const int old = vt_options_index(before->options, name);

        if (is_set(before->options, old) && !is_set(parts->options, (int)i)) {
            status = vt_options_set(
                parts->options, name,
                vt_options_text(before->options, (uint32_t)old),
                vt_options_origin(before->options, (uint32_t)old), err);
        }
    }
    if (status == VT_OK && parts->module->isolated != nullptr &&
        vt_isolated_set(parts->module->isolated, &parts->cfg) != VT_OK) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for a plugin");
    }
    return status;
}

void vt_parts_free(struct vt_parts *parts)
{
    if (parts != NULL) {
        if (parts->module->isolated == NULL) {
            vt_host_free(parts->host);
        }
        if (!parts->borrows_options) {
            vt_options_free(parts->options);
        }
        vt_parts_unload(parts->module);
        vt_free(parts);
    }
}
