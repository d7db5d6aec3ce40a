/* SPDX-License-Identifier: Apache-2.0
 *
 * hosted_files.h - the folder <data>/subchains: an INI for each chain that the
 * node took at run time, and a mark for each that it left.
 */
#ifndef VT_NODE_HOSTED_FILES_H
#define VT_NODE_HOSTED_FILES_H

#include "base/hash.h"
#include "config/node_config.h"
#include "plugin/registry.h"

struct vt_state;
struct vt_subchain;

struct vt_hosted_files {
    const struct vt_node_config *config;
    char dir[3900];
};

/* What is to run, and what it must turn out to be. */
struct vt_hosted_ask {
    const char *name, *parent;
    const struct vt_hash *chain, *params; /* as registered */
    /* The registration and the state that holds it; NULL for a chain that only
     * has its stored data read or restored. */
    const struct vt_subchain *registration;
    const struct vt_state *parent_state;
    struct vt_view ini;
    const char *host_name;
    struct vt_registry *registry;
};

/* Makes the folder. Returns VT_OK, VT_E_IO. */
vt_status vt_hosted_open(const struct vt_node_config *config,
                         struct vt_hosted_files *out, struct vt_err *err);
/* Those that run here, by name; returns how many. Each is freed by
 * vt_hosted_entry_fini(). */
size_t vt_hosted_list(const struct vt_hosted_files *files,
                      struct vt_chain_entry *out, size_t max);
void vt_hosted_entry_fini(struct vt_chain_entry *entry);
/* Does a chain of this name run here, and below which? "" when its INI cannot
 * be read any more. */
int vt_hosted_runs(const struct vt_hosted_files *files, const char *name,
                   char out_parent[33]);
int vt_hosted_is_left(const struct vt_hosted_files *files, const char *name);
/* Writes the INI, with limits of this node, after it has been tried: all
 * plugins are here, and it makes the chain that was asked for. Returns VT_OK
 * and *out; VT_E_LIMIT when there are [subchains] max; VT_E_INVALID and what
 * the INI and its plugins say otherwise. */
vt_status vt_hosted_install(const struct vt_hosted_files *files,
                            const struct vt_hosted_ask *ask,
                            struct vt_chain_entry *out, struct vt_err *err);
/* The INI goes; what the chain stored stays. With is_left it is not taken
 * again without being asked for. */
void vt_hosted_remove(const struct vt_hosted_files *files, const char *name,
                      int is_left);

/* Raises the process's soft limit on open files to what [subchains] max needs,
 * as far as the hard limit allows. */
void vt_hosted_raise_file_limit(const struct vt_node_config *config);
/* Returns VT_E_LIMIT if so many subchains would leave too few descriptors. */
vt_status vt_hosted_check_files(const struct vt_node_config *config,
                                size_t count, struct vt_err *err);

#endif
