/* SPDX-License-Identifier: Apache-2.0
 *
 * config_file.h - one INI, a node's or a chain's, with all its problems.
 *
 * Nothing is judged here. The loaders of core/config and a trial start of the
 * node do that, and this collects what they say. Thread: main.
 */
#ifndef VT_CLI_CONFIG_CONFIG_FILE_H
#define VT_CLI_CONFIG_CONFIG_FILE_H

#include "config/chain_config.h"
#include "config/node_config.h"
#include "plugin/registry.h"

#define VT_CONFIG_MESSAGES_MAX 200u
/* A chain names at most 23 plugins that have options; a node 18 tables. */
#define VT_CONFIG_PLUGINS_MAX 32u

struct vt_config_messages {
    char *text[VT_CONFIG_MESSAGES_MAX];
    size_t count;
};

struct vt_config_file {
    char *path;
    struct vt_chain_config *chain; /* at most one of these two is set */
    struct vt_node_config *node;
    struct vt_sections *sections; /* of that one, or NULL */
    struct vt_registry *registry; /* of a node's [plugins] path, or NULL */
    struct vt_options *plugins[VT_CONFIG_PLUGINS_MAX];
    size_t plugin_count;
    struct vt_config_messages problems, warnings;
    int out_of_memory;
};

/* Reads a file and the sections of its plugins. Those of a node come from its
 * [plugins] path if uses_own_path is set, and otherwise from the registry,
 * which must outlive the result. Returns NULL without memory. */
struct vt_config_file *vt_config_file_read(struct vt_registry *registry,
                                           int uses_own_path, const char *path);
/* Opens everything as `vtchain node --check` does, and adds the warnings and
 * the refusal, if there is one. plugin_path may be "". */
void vt_config_file_try(struct vt_config_file *file, const char *plugin_path);
void vt_config_file_free(struct vt_config_file *file);

/* Adds a problem, "file:line: what is wrong". */
void vt_config_problem(struct vt_config_file *file, const char *fmt, ...)
    __attribute__((format(printf, 2, 3)));
void vt_config_warning(struct vt_config_file *file, const char *fmt, ...)
    __attribute__((format(printf, 2, 3)));
/* Orders the problems by line; those of the whole file come last. */
void vt_config_sort_problems(struct vt_config_file *file);

/* config_chain.c, config_node.c: load the plugins that the file names, and
 * append their options to file->plugins. */
void vt_config_chain_plugins(struct vt_config_file *file,
                             struct vt_registry *registry);
void vt_config_node_plugins(struct vt_config_file *file,
                            struct vt_registry *registry);

/* The tables of a node's INI, then those of a chain's, as vt_node_config_table.
 */
const char *vt_config_any_table(uint32_t index, struct vt_tab *table);

#endif
