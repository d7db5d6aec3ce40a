/* SPDX-License-Identifier: Apache-2.0
 *
 * services.h - the service plugins of [services]: loaded, set up, and given the
 * events of this node's chains.
 */
#ifndef VT_NODE_SERVICES_H
#define VT_NODE_SERVICES_H

#include "api/api.h"
#include "api/events/feeds.h"
#include "node/rows.h"
#include "plugin/host.h"

/* One instance of a service's plugin. */
struct vt_service_instance {
    const struct vt_service_run *run;
    char chain[33]; /* if it belongs to a group */
    const struct vt_host *host;
    struct vt_feed *feed;
    struct vt_sv *sv;
    struct vt_service_link *link; /* NULL if the plugin uses no API */
};

/* A row of [services]. */
struct vt_service_run {
    const struct vt_module *module;
    struct vt_rows rows;
    struct vt_feed_args feed;
};

struct vt_services {
    struct vt_service_run list[VT_SERVICES_MAX];
    size_t count;
    struct vt_service_instance instances[VT_FEEDS_MAX];
    size_t instance_count;
    struct vt_feeds *feeds;
    struct vt_rpc *rpc;
    const char *host_name;
    int is_full; /* the log says that a chain got no instance */
};

/* Rows of [service.NAME] that are the node's, not the plugin's. */
extern const struct vt_tab vt_service_own_keys;

/* Reads and checks the section of run->module into run->rows and run->feed.
 * Returns VT_OK, or an error with file and line; free the rows in both cases.
 * Thread: any. */
vt_status vt_service_configure(struct vt_service_run *run,
                               const struct vt_service_entry *entry,
                               const struct vt_node_config *config,
                               struct vt_err *err);
/* Loads the plugins and judges their rows. Returns VT_OK, VT_E_INVALID with
 * file and line, what loading returns. api is NULL if it does not listen.
 * Thread: main; free what was made. */
vt_status vt_services_make(struct vt_services *services,
                           const struct vt_rows_args *args, struct vt_api *api,
                           struct vt_err *err);
/* Returns 1 if a service with VT_SV_INDEX hears of this chain. services may be
 * NULL. Thread: any, after vt_services_make. */
int vt_services_index(const struct vt_services *services, const char *chain);
/* Returns VT_OK, what a plugin's create returns. The members of a group start
 * later, on the loop, within a second of their chains. Thread: main. */
vt_status vt_services_start(struct vt_services *services, struct vt_err *err);
/* After the loop has ended, before vt_api_free. */
void vt_services_free(struct vt_services *services);

#endif
