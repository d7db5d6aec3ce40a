/* SPDX-License-Identifier: Apache-2.0
 *
 * retired.h - the record of a consensus plugin that a chain has left.
 *
 * It has what the chain's parameters need of the plugin, and the last block of
 * each of its epochs. A node that has verified those blocks writes it. Anybody
 * else who installs it trusts that node for them. Thread: any.
 */
#ifndef VT_PLUGIN_RETIRED_H
#define VT_PLUGIN_RETIRED_H

#include "plugin/registry.h"

/* The suffix of the file PLUGIN.CHAIN.retired, and a node's folder for them. */
#define VT_RETIRED "retired"

/* Every release has the plugins of this project, so none of them gets a record.
 */
bool vt_plugin_may_retire(const char *id);

/* The last block of an epoch. */
struct vt_retired_end {
    uint64_t epoch, height;
    struct vt_hash id;
};

struct vt_retired {
    struct vt_hash chain_id;
    const struct vt_retired_end *ends; /* by rising epoch */
    size_t count;
};

/* Writes the record into the registry's folder for records, unless it is there
 * already. Returns VT_OK, VT_E_IO or VT_E_NOMEM. */
vt_status vt_retired_save(const struct vt_registry *registry,
                          const struct vt_module *module, const char *chain,
                          const struct vt_retired *retired, struct vt_err *err);

/* For a plugin that could not be loaded, for the reason in err. Gives a module
 * that stands in for it and lives for ever. It takes no part in consensus, and
 * its checks return VT_E_UNSUPPORTED; origin.why has the reason. Without a
 * record it returns err->code, and err also names the record. */
vt_status vt_retired_load(const struct vt_registry *registry, const char *stem,
                          const char *chain, const struct vt_module **out,
                          struct vt_err *err);
/* Returns NULL unless the table is that of such a stand-in. */
const struct vt_retired *vt_retired_of(const struct vt_consensus *table);
/* The last block of a chain that needs a plugin for which only its record is
 * here, or 0. */
uint64_t vt_retired_last_height(struct vt_registry *registry, const char *chain,
                                const struct vt_hash *chain_id);
/* Returns NULL if the record lacks that epoch. */
const struct vt_retired_end *vt_retired_end(const struct vt_retired *retired,
                                            uint64_t epoch);

#endif
