/* SPDX-License-Identifier: Apache-2.0
 *
 * stores.h - the stores that a chain's INI names, in the folders log-PLUGIN
 * and state-PLUGIN. Ledgers that name the same plugin share a store.
 *
 * Thread: one at a time, while the chain does not run.
 */
#ifndef VT_NODE_STORES_H
#define VT_NODE_STORES_H

#include "chain/dump.h"
#include "chain/setup.h"

#include <limits.h>

#define VT_STORE_NAME_SIZE 72u

struct vt_open_store {
    const struct vt_module *module;
    struct vt_options *options;
    const struct vt_host *host;
    const struct vt_storage *table; /* the module's, or an overlay's */
    struct vt_db *db;
};

/* The owner sets the first five members, which are borrowed, and zeroes the
 * others. */
struct vt_stores {
    const struct vt_setup *setup;
    const char *dir; /* absolute; it must exist */
    int heals_state; /* replace a damaged state store with an empty one */
    int is_dry_run;  /* nothing outside dir may change; see vt/dryrun.h */
    int is_copy;     /* the dry run may commit, because dir is temporary */
    struct vt_store_set set; /* a db is NULL while it is not open */
    struct vt_open_store open[VT_STORE_COUNT];
    struct vt_open_store changes; /* the plugin that holds those of overlays */
};

/* The plugin of a store, and the name of its folder. */
const char *vt_store_plugin(const struct vt_chain_config *config,
                            uint32_t index);
const char *vt_store_name(const struct vt_chain_config *config, uint32_t index,
                          char out[VT_STORE_NAME_SIZE]);

/* Whether a chain's folder has the log that its INI names. */
int vt_stores_have_log(const struct vt_chain_config *config, const char *dir);
/* Returns VT_E_STATE with the cure if it has only that of another plugin. */
vt_status vt_stores_check_log(const struct vt_chain_config *config,
                              const char *dir, struct vt_err *err);
/* Opens or creates the stores from index `first` to before `end`. Returns
 * VT_OK, or the first failure of a plugin or store, which err names. */
vt_status vt_stores_open(struct vt_stores *stores, uint32_t first, uint32_t end,
                         struct vt_err *err);
/* Verifies the open state stores, and sets those aside whose files are damaged,
 * if `heals_state` and the log allow it. Returns 1 if it did. vt_stores_close()
 * follows. */
int vt_stores_discard_damaged(struct vt_stores *stores);
/* They may be opened again. A store in memory stays open, because it may hold
 * the only record of this node's votes. */
void vt_stores_close(struct vt_stores *stores);
/* Closes all, before the setup is freed. */
void vt_stores_fini(struct vt_stores *stores);

#endif
