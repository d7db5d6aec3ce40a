/* SPDX-License-Identifier: Apache-2.0
 *
 * host.h - what the node gives its API.
 */
#ifndef VT_API_HOST_H
#define VT_API_HOST_H

#include "api/module_service.h"
#include "net/links.h"

/* Chains below one of this node's that begin and end while it runs. */
struct vt_api_wish {
    char name[33];                 /* of the chain to join or to leave */
    char parent[33];               /* the chain it is registered on */
    struct vt_state *parent_state; /* the asker's reference */
    int is_leave;
    struct vt_view ini; /* to join one that was registered without; or empty */
    /* Once, on any thread. text says why not, or what is so now. */
    void (*done)(struct vt_api_wish *wish, vt_status status, const char *text);
};
struct vt_api_hosting {
    void *ctx;
    /* Returns VT_OK: done will be called; VT_E_LIMIT, VT_E_STATE: not. Thread:
     * any. */
    vt_status (*ask)(void *ctx, struct vt_api_wish *wish);
    /* Why this node does not run a chain that names it; "" when there is
     * nothing to say. Thread: any. */
    void (*why)(void *ctx, const char *name, char out[256]);
};

/* What other ledgers know of this node's chains. */
struct vt_json_maker;
struct vt_api_settlements {
    void *ctx;
    /* An object for each adapter, into the array that m has open. Thread: any.
     */
    void (*list)(void *ctx, struct vt_json_maker *m);
};

struct vt_api_args {
    struct vt_loop *loop;
    struct vt_links *links;                /* may be NULL */
    const struct vt_node_config *config;   /* borrowed until vt_api_free */
    struct vt_api_hosting hosting;         /* ask NULL: there is none */
    struct vt_api_settlements settlements; /* list NULL: there are none */
    void *modules[VT_MODULE_SERVICES_MAX]; /* the `self` of each service */
    const struct vt_registry *registry; /* of plugins; NULL: not told about */
};

#endif
