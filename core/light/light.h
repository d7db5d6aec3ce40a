/* SPDX-License-Identifier: Apache-2.0
 *
 * light.h - one chain of an ordinary node: headers with what makes them final
 * are all it keeps. Data nodes are asked for the rest over HTTP, every answer
 * is checked from the genesis parameters on, and who answers falsely is named
 * and left for another.
 *
 *   new -> attach -> stop -> free
 */
#ifndef VT_LIGHT_LIGHT_H
#define VT_LIGHT_LIGHT_H

#include "api/api.h"
#include "plugin/registry.h"

struct vt_light;

/* All borrowed until vt_light_free. */
struct vt_light_args {
    const char *name;        /* key in the node's [chains] */
    const char *config_path; /* INI that the chain began with */
    const char *host_name;   /* "vtchaind" */
    struct vt_registry *registry;
    /* Its peers are the data nodes' API addresses, and more are found in the
     * directory if its CA file exists. <name>/ is made in its data folder. */
    const struct vt_node_config *node;
};

/* Loads the chain's rules and plugins and checks what was kept of it. Returns
 * VT_OK and *out; the error names file, line or address, and the cure. Thread:
 * main. */
vt_status vt_light_new(const struct vt_light_args *args, struct vt_light **out,
                       struct vt_err *err);
/* The API serves the chain. pool runs the questions; it is freed between stop
 * and free. Returns as vt_api_add_far. */
vt_status vt_light_attach(struct vt_light *light, struct vt_api *api,
                          struct vt_pool *pool);
/* Replaces the data nodes that came from [peers]; list is copied. Returns
 * VT_OK, or VT_E_INVALID or VT_E_LIMIT with nothing changed. Thread: any. */
vt_status vt_light_set_sources(struct vt_light *light,
                               const struct vt_peer_entry *list, size_t count,
                               struct vt_err *err);
/* Questions under way end soon. Thread: any. */
void vt_light_stop(struct vt_light *light);
/* Keeps the newest headers. NULL is fine. */
void vt_light_free(struct vt_light *light);

#endif
