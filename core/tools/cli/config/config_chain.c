/* SPDX-License-Identifier: Apache-2.0
 *
 * config_chain.c - reads the sections of a chain's plugins with their tables.
 *
 * It asks the functions that a node asks, but goes on after a refusal.
 */
#include "cli/config/config_file.h"

#include "base/bytes.h"
#include "chain/plugin_names.h"
#include "chain/setup.h"
#include "cli/common.h"
#include "cli/plugins.h"
#include "plugin/retired.h"
#include "plugin/search.h"

#include <string.h>

struct reading {
    struct vt_config_file *file;
    struct vt_registry *registry;
    int is_whole; /* the loader found no problem, so all members are valid */
};

static int is_read(const struct vt_config_file *file, const char *section)
{
    for (size_t i = 0; i < file->plugin_count; i++) {
        if (strcmp(vt_options_section(file->plugins[i]), section) == 0) {
            return 1;
        }
    }
    return 0;
}

/* Without the plugin its rows cannot be judged, and are not left over either.
 */
static void excuse_rows(struct vt_sections *s, const char *section)
{
    for (struct vt_config_row *row = s->rows; row != NULL; row = row->next) {
        row->taken |= strcmp(row->section, section) == 0;
    }
}

static void read_plugin(const struct reading *r, enum vt_plugin_kind kind,
                        const char *stem, const char *where)
{
    struct vt_config_file *file = r->file;
    const struct vt_module *module = NULL;
    struct vt_err err = VT_ERR_INIT;
    char name[VT_PLUGIN_NAME_SIZE];
    char section[64];
    vt_status status;

    stem = vt_registry_name(r->registry, stem, name);
    (void)snprintf(section, sizeof section, "%s.%s", vt_plugin_kind_name(kind),
                   stem);
    if (is_read(file, section) || file->plugin_count == VT_CONFIG_PLUGINS_MAX) {
        return;
    }
    status = vt_registry_load(r->registry, stem, kind, &module, &err);
    if (status != VT_OK && kind == VT_KIND_CONSENSUS) {
        status = vt_retired_load(r->registry, stem, file->chain->name, &module,
                                 &err);
    }
    if (status != VT_OK ||
        vt_chain_config_options(file->chain, section, module->desc.keys,
                                &file->plugins[file->plugin_count],
                                &err) != VT_OK) {
        vt_config_problem(file, "%s: %s", where, err.text);
        excuse_rows(file->sections, section);
        return;
    }
    file->plugin_count++;
    if (r->is_whole && vt_setup_permits(file->chain, module, &err) != VT_OK) {
        vt_config_problem(file, "%s: %s", file->path, err.text);
    }
}

/* Reads all plugins in the list that an option holds: "schnorr, ed25519". */
static void read_named(const struct reading *r, const char *section,
                       const char *key, enum vt_plugin_kind kind)
{
    const struct vt_sections *s = r->file->sections;
    const struct vt_options *options = vt_sections_find(s, section);
    const struct vt_config_row *row = vt_sections_row(s, section, key);
    const char *list =
        vt_options_text(options, (uint32_t)vt_options_index(options, key));
    char stem[144];

    while (vt_item_copy(&list, stem, sizeof stem) > 0) {
        if (kind == VT_KIND_ENGINE) { /* `wasm/2`: the revision is no name */
            stem[strcspn(stem, "/")] = '\0';
        }
        read_plugin(r, kind, stem, row == NULL ? r->file->path : row->where);
    }
}

static void read_plugins(const struct reading *r)
{
    const char *section;
    struct vt_tab table;

    read_named(r, "chain", "consensus", VT_KIND_CONSENSUS);
    read_named(r, "chain", "log_storage", VT_KIND_STORAGE);
    for (uint32_t i = 0; (section = vt_chain_config_table(i, &table)); i++) {
        if (vt_options_key(r->file->sections->options[i], "storage") != NULL) {
            read_named(r, section, "storage", VT_KIND_STORAGE);
        }
    }
    read_named(r, "chain", "signatures", VT_KIND_SIGNATURE);
    read_named(r, "chain", "engines", VT_KIND_ENGINE);
}

/* The ledger compares names with this list, and adapters are never loaded for
 * it. A chain may name one that this machine lacks. */
static void check_adapters(const struct reading *r)
{
    const struct vt_config_row *row =
        vt_sections_row(r->file->sections, "chain", "settlements");
    char room[VT_PLUGIN_NAME_SIZE];
    char typed[144];

    if (row == nullptr) {
        return;
    }
    for (const char *list = row->value;
         vt_item_copy(&list, typed, sizeof typed) > 0;) {
        if (vt_registry_name(r->registry, typed, room) == typed) {
            vt_registry_suggest(r->registry, typed, room);
        }
        if (room[0] != '\0' && strcmp(room, typed) != 0) {
            vt_config_warning(r->file,
                              "%s: no settlement adapter here has the name "
                              "'%s', did you mean '%s'?",
                              row->where, typed, room);
        }
    }
}

/* This needs no node: it also covers a template, and a dump. */
static void check_setup(const struct reading *r)
{
    struct vt_config_file *file = r->file;
    struct vt_setup *setup = NULL;
    struct vt_err err = VT_ERR_INIT;

    if (vt_cli_setup(r->registry, file->path, vt_view_of(NULL, 0), &setup,
                     &err) != VT_OK) {
        /* A row of [genesis] comes with its place, and a sum does not. */
        if (strncmp(err.text, file->path, strlen(file->path)) != 0) {
            (void)vt_err_wrap(&err, "%s", file->path);
        }
        vt_config_problem(file, "%s", err.text);
    }
    vt_setup_free(setup);
}

void vt_config_chain_plugins(struct vt_config_file *file,
                             struct vt_registry *registry)
{
    const struct reading r = {file, registry, file->problems.count == 0};
    struct vt_err err = VT_ERR_INIT;

    vt_chain_name_plugins(file->chain, registry);
    read_plugins(&r);
    check_adapters(&r);
    (void)vt_chain_config_finish(file->chain, &err); /* It reports each. */
    if (file->problems.count == 0) {
        check_setup(&r);
    }
}
