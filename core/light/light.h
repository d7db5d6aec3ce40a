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
    const char *data_dir;    /* the node's; <name>/ is made in it */
    const char *host_name;   /* "vtchaind" */
    const char *recoveries;  /* [node] recoveries; may be NULL */
    struct vt_registry *registry;
    const struct vt_peer_entry *sources; /* data nodes: API addresses */
    size_t source_count;                 /* VT_PEERS_MAX at most */
    uint64_t lag_ns;     /* a data node that far behind the others is left */
    const char *ca_path; /* of the network's authority: then more data nodes are
                            found in the directory; may be NULL or no file */
    const char *crl_path;   /* the CA's CRLs; may be NULL or "" */
    const char *token_path; /* API token for sources; NULL or "": none */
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
