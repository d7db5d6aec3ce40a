/* SPDX-License-Identifier: Apache-2.0
 *
 * node.h - the daemon: reads its INI, makes the parts, runs until a signal,
 * takes everything down in order. Wiring only.
 */
#ifndef VT_NODE_NODE_H
#define VT_NODE_NODE_H

#include <vt/types.h>

struct vt_node_run {
    const char *config_path;
    const char *host_name;   /* "vtchaind" */
    const char *plugin_path; /* used when [plugins] path is empty; may be "" */
    int check_only; /* open all on a copy of the data: `vtchaind --check` */
    /* With check_only, for `vtchain config check`: logs all warnings and
     * nothing else, and works beside a running node, whose data it leaves out.
     */
    int is_config_check;
    int is_chain_file; /* with both: config_path is a chain's INI */
};

/*
 * Runs on the calling thread, which must be the process's main thread, until
 * SIGTERM or SIGINT. Returns VT_OK after a clean stop; the first thing that
 * could not be made otherwise, with file, place and cure in err.
 */
vt_status vt_node_main(const struct vt_node_run *run, struct vt_err *err);
/* Returns 1 if a node holds the lock of this data folder. Writes nothing. */
int vt_node_is_running(const char *data_dir);

/* For tools that work on a stopped node's data as the node would. */
struct vt_node_config;
struct vt_plugin_watch;
struct vt_registry;
/* Makes the data folder if it is missing, and takes its lock. The caller closes
 * *out_fd if it was set, also after a failure. Returns VT_OK, VT_E_IO, or
 * VT_E_STATE if another process has the lock. */
vt_status vt_node_lock(const char *dir, int *out_fd, struct vt_err *err);
/* Makes the registry that [plugins] describes. The caller frees *out and then
 * *watch, also after a failure. Returns VT_OK, VT_E_IO or VT_E_NOMEM. */
vt_status vt_node_registry(struct vt_node_config *config,
                           const char *plugin_path,
                           struct vt_plugin_watch **watch,
                           struct vt_registry **out, struct vt_err *err);

#endif
