/* SPDX-License-Identifier: Apache-2.0
 *
 * sim_plugins.c - what the consensus plugins of a `vtchain sim` command bring
 * with them: their options for simulation and their fault model.
 */
#include "cli/sim/sim_runs.h"

#include "chain/parts.h"
#include "cli/plugins.h"
#include "conform/conform.h"
#include "plugin/fault_model.h"
#include "sim/switch_list.h"

#include <string.h>

#define NAME_BYTES 64u

/* Adds a plugin to the fault model of the run. Appends the options it ships
 * for tests to `rows`, unless that is NULL: production defaults can mean hours
 * of simulated mining. */
static vt_status add_plugin(struct vt_sim_plugins *plugins,
                            struct vt_registry *registry, const char *name,
                            struct vt_buf *rows, struct vt_err *err)
{
    const struct vt_module *module;
    struct vt_fault_model model;
    vt_status status =
        vt_registry_load(registry, name, VT_KIND_CONSENSUS, &module, err);

    if (status != VT_OK) {
        return status;
    }
    model = vt_fault_model_of(module->consensus);
    plugins->faults &= model.faults;
    if (!model.is_declared) {
        plugins->undeclared = module->stem;
    }
    return rows == NULL || module->is_builtin
               ? VT_OK
               : vt_conform_options(module->file, rows, err);
}

/* Nodes refuse a switch with bad options, and the run would wait in vain. */
static vt_status check_options(struct vt_registry *registry, const char *name,
                               struct vt_view rows, struct vt_err *err)
{
    const struct vt_parts_args args = {.registry = registry,
                                       .host_name = "vtchain sim"};
    struct vt_parts *parts = NULL;
    vt_status status = vt_parts_new(&args, name, rows, &parts, err);

    if (status == VT_OK) {
        status = vt_options_check(parts->options, err);
    }
    vt_parts_free(parts);
    return status;
}

static vt_status add_switch(struct vt_sim_plugins *plugins,
                            struct vt_registry *registry,
                            const struct vt_sim_switch *entry,
                            struct vt_buf *list, struct vt_err *err)
{
    char name[NAME_BYTES];
    vt_status status;

    (void)vt_buf_printf(list, "%s%.*s %.*s", list->len > 0 ? ", " : "",
                        (int)entry->head.len, (const char *)entry->head.ptr,
                        (int)entry->rows.len, (const char *)entry->rows.ptr);
    (void)snprintf(name, sizeof name, "%.*s", (int)entry->stem.len,
                   (const char *)entry->stem.ptr);
    if (entry->keeps_engine) {
        return VT_OK;
    }
    status = add_plugin(plugins, registry, name,
                        entry->rows.len == 0 ? list : NULL, err);
    if (status == VT_OK && entry->rows.len > 0) {
        status = check_options(registry, name, entry->rows, err);
    }
    return status == VT_OK ? VT_OK : vt_err_wrap(err, "--switch");
}

/* Copies text into out, which has VT_SIM_ROWS_MAX bytes. */
static vt_status copy_text(const struct vt_buf *text, const char *flag,
                           char *out, struct vt_err *err)
{
    if (text->failed != VT_OK) {
        return vt_err_set(err, VT_E_LIMIT, "%s is too long: at most %zu bytes",
                          flag, VT_SIM_ROWS_MAX - 1);
    }
    if (text->len > 0) {
        memcpy(out, text->data, text->len);
    }
    out[text->len] = '\0';
    return VT_OK;
}

vt_status vt_sim_plugins_load(const struct vt_cli *cli,
                              struct vt_registry *registry,
                              struct vt_sim_plugins *out, struct vt_err *err)
{
    SCOPED_BUF text = VT_BUF_INIT(VT_SIM_ROWS_MAX - 1);
    const char *switches = vt_cli_text(cli, "switch");
    const int has_options = vt_cli_given(cli, "options");
    struct vt_sim_switch entry;
    vt_status status;

    out->faults = VT_FAULTS_ALL;
    out->undeclared = NULL;
    if (has_options) {
        (void)vt_buf_printf(&text, "%s\n", vt_cli_rows(cli));
    }
    status = add_plugin(out, registry, vt_cli_text(cli, "consensus"),
                        has_options ? NULL : &text, err);
    if (status == VT_OK) {
        status = copy_text(&text, "--options", out->rows, err);
    }
    vt_buf_clear(&text);
    for (size_t i = 0; status == VT_OK && vt_sim_switch_at(switches, i, &entry);
         i++) {
        status = add_switch(out, registry, &entry, &text, err);
    }
    if (status == VT_OK) {
        status = copy_text(&text, "--switch", out->switches, err);
    }
    if (vt_cli_flag(cli, "all_faults")) {
        out->faults = VT_FAULTS_ALL;
    }
    return status;
}

void vt_sim_note_faults(const struct vt_cli *cli,
                        const struct vt_sim_plugins *plugins)
{
    if (vt_cli_flag(cli, "all_faults")) {
        vt_cli_note(cli, "fault model: ignored, so a violation need not be a "
                         "bug");
        return;
    }
    vt_cli_note(cli, "fault model: %s", vt_faults_text(plugins->faults));
    if (plugins->undeclared != NULL) {
        vt_cli_note(cli,
                    "  %s declares no fault model and is assumed to tolerate "
                    "every fault",
                    plugins->undeclared);
    }
    if ((plugins->faults & VT_FAULT_BYZANTINE) == 0) {
        vt_cli_note(cli, "  validators are not Byzantine and damaged frames "
                         "are lost (--all-faults lifts this)");
    }
    if ((plugins->faults & VT_FAULT_PARTITION) == 0) {
        vt_cli_note(cli, "  partitions, delays and clock errors are kept short "
                         "(--all-faults lifts this)");
    }
}

void vt_sim_put_faults(struct vt_json_maker *m, uint32_t faults)
{
    vt_json_open_object(m, "fault_model");
    vt_cli_put_faults(m, faults);
    vt_json_close(m);
}
