/* SPDX-License-Identifier: Apache-2.0
 *
 * config_file.c - collects what the loaders and the node say about one INI.
 */
#include "cli/config/config_file.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/log.h"
#include "base/status.h"
#include "config/ini.h"
#include "node/node.h"
#include "node/plugin_search.h"

#include <limits.h>
#include <pthread.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* ---- Messages ---- */

static void add(struct vt_config_file *file, struct vt_config_messages *list,
                const char *text)
{
    for (size_t i = 0; i < list->count; i++) {
        if (strcmp(list->text[i], text) == 0) {
            return;
        }
    }
    if (list->count < VT_CONFIG_MESSAGES_MAX) {
        list->text[list->count] = vt_strdup(text);
        file->out_of_memory |= list->text[list->count] == NULL;
        list->count += list->text[list->count] != NULL;
    }
}

void vt_config_problem(struct vt_config_file *file, const char *fmt, ...)
{
    char text[600];
    va_list args;

    va_start(args, fmt);
    (void)vsnprintf(text, sizeof text, fmt, args);
    va_end(args);
    add(file, &file->problems, text);
}

void vt_config_warning(struct vt_config_file *file, const char *fmt, ...)
{
    char text[600];
    va_list args;

    va_start(args, fmt);
    (void)vsnprintf(text, sizeof text, fmt, args);
    va_end(args);
    add(file, &file->warnings, text);
}

static void on_problem(void *file, const char *text)
{
    vt_config_problem(file, "%s", text);
}

/* A trial start has threads of its own. */
static void on_log(void *ctx, uint32_t level, const char *subsystem,
                   const char *line)
{
    static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
    struct vt_config_file *file = ctx;

    (void)subsystem;
    if (level >= VT_LOG_WARN) {
        (void)pthread_mutex_lock(&lock);
        add(file, &file->warnings, line);
        (void)pthread_mutex_unlock(&lock);
    }
}

/* The warnings about rows came when their file was read. */
static void on_trial_log(void *file, uint32_t level, const char *subsystem,
                         const char *line)
{
    if (strcmp(subsystem, "config") != 0) {
        on_log(file, level, subsystem, line);
    }
}

/* The line a problem is at; those of the whole file come last. */
static unsigned long line_of(const struct vt_config_file *file,
                             const char *problem)
{
    size_t len = strlen(file->path);
    unsigned long line = 0;

    if (strncmp(problem, file->path, len) == 0 && problem[len] == ':') {
        line = strtoul(problem + len + 1, NULL, 10);
    }
    return line == 0 ? ULONG_MAX : line;
}

/* Insertion sort: stable, and there are few. */
void vt_config_sort_problems(struct vt_config_file *file)
{
    char **text = file->problems.text;

    for (size_t i = 1; i < file->problems.count; i++) {
        char *moving = text[i];
        size_t k = i;

        while (k > 0 && line_of(file, text[k - 1]) > line_of(file, moving)) {
            text[k] = text[k - 1];
            k--;
        }
        text[k] = moving;
    }
}

/* ---- Reading ---- */

const char *vt_config_any_table(uint32_t index, struct vt_tab *table)
{
    uint32_t count = 0;

    while (vt_node_config_table(count, table) != NULL) {
        count++;
    }
    return index < count ? vt_node_config_table(index, table)
                         : vt_chain_config_table(index - count, table);
}

static int has_table(vt_section_fn tables, const char *section)
{
    struct vt_tab table;
    const char *name;

    for (uint32_t i = 0; (name = tables(i, &table)) != NULL; i++) {
        if (strcmp(name, section) == 0) {
            return 1;
        }
    }
    return 0;
}

enum kind { KIND_UNKNOWN, KIND_NODE, KIND_CHAIN };

/* The first section with a table decides, and ends the scan. */
static vt_status guess_kind(void *ctx, const struct vt_config_row *row,
                            struct vt_err *err)
{
    enum kind *kind = ctx;

    (void)err;
    if (has_table(vt_chain_config_table, row->section)) {
        *kind = KIND_CHAIN;
    } else if (has_table(vt_node_config_table, row->section)) {
        *kind = KIND_NODE;
    }
    return *kind == KIND_UNKNOWN ? VT_OK : VT_E_STATE;
}

static vt_status load(struct vt_config_file *file, struct vt_err *err)
{
    const struct vt_config_report report = {on_problem, file};
    enum kind kind = KIND_UNKNOWN;
    const vt_status status =
        vt_ini_scan(file->path, vt_view_of(NULL, 0), guess_kind, &kind, err);

    if (kind == KIND_CHAIN) {
        return vt_chain_config_inspect(file->path, report, &file->chain, err);
    }
    if (kind == KIND_NODE) {
        return vt_node_config_inspect(file->path, report, &file->node, err);
    }
    return status != VT_OK
               ? status
               : vt_err_set(err, VT_E_INVALID,
                            "%s: neither a node's INI (it has [node]) nor a "
                            "chain's (it has [chain])",
                            file->path);
}

static void read_plugins(struct vt_config_file *file,
                         struct vt_registry *registry, int uses_own_path)
{
    if (file->chain != NULL) {
        file->sections = &file->chain->sections;
        vt_config_chain_plugins(file, registry);
        return;
    }
    file->sections = &file->node->sections;
    if (uses_own_path && file->node->plugin_path[0] != '\0') {
        const struct vt_registry_policy policy = {.path =
                                                      file->node->plugin_path};

        (void)vt_registry_new(&policy, &file->registry, NULL);
    }
    registry = file->registry != NULL ? file->registry : registry;
    if (file->node->data_dir != nullptr) {
        vt_node_use_registry(file->node, registry);
    }
    vt_config_node_plugins(file, registry);
}

struct vt_config_file *vt_config_file_read(struct vt_registry *registry,
                                           int uses_own_path, const char *path)
{
    struct vt_config_file *file = vt_alloc(sizeof *file);
    struct vt_err err = VT_ERR_INIT;
    vt_status status;

    if (file == NULL || (file->path = vt_strdup(path)) == NULL) {
        vt_config_file_free(file);
        return NULL;
    }
    status = load(file, &err);
    if (status == VT_OK) {
        read_plugins(file, registry, uses_own_path);
        vt_log_set_sink(on_log, file);
        vt_sections_log_warnings(file->sections);
        vt_log_set_sink(NULL, NULL);
    } else {
        on_problem(file, err.text);
    }
    vt_config_sort_problems(file);
    if (file->out_of_memory || status == VT_E_NOMEM) {
        vt_config_file_free(file);
        return NULL;
    }
    return file;
}

void vt_config_file_try(struct vt_config_file *file, const char *plugin_path)
{
    const struct vt_node_run run = {.config_path = file->path,
                                    .host_name = "vtchaind",
                                    .plugin_path = plugin_path,
                                    .check_only = 1,
                                    .is_config_check = 1,
                                    .is_chain_file = file->chain != NULL};
    struct vt_err err = VT_ERR_INIT;
    vt_status status;

    /* `vtchain chain create --validators` adds them. */
    if (file->chain != NULL && file->chain->validator_count == 0) {
        add(file, &file->warnings,
            "it has no [validators], so it was checked as a template; a node "
            "needs them to run it");
        return;
    }
    vt_log_set_sink(on_trial_log, file);
    status = vt_node_main(&run, &err);
    vt_log_set_sink(NULL, NULL);
    if (status != VT_OK) {
        const int has_place =
            strncmp(err.text, file->path, strlen(file->path)) == 0;

        vt_config_problem(file, "%s%s%s", has_place ? "" : file->path,
                          has_place ? "" : ": ", err.text);
    }
}

static void free_messages(struct vt_config_messages *list)
{
    for (size_t i = 0; i < list->count; i++) {
        vt_free(list->text[i]);
    }
}

void vt_config_file_free(struct vt_config_file *file)
{
    if (file == NULL) {
        return;
    }
    for (size_t i = 0; i < file->plugin_count; i++) {
        vt_options_free(file->plugins[i]);
    }
    free_messages(&file->problems);
    free_messages(&file->warnings);
    vt_chain_config_free(file->chain);
    vt_node_config_free(file->node);
    vt_registry_free(file->registry);
    vt_free(file->path);
    vt_free(file);
}
