/* SPDX-License-Identifier: Apache-2.0
 *
 * api.h - JSON-RPC 2.0, server-sent events, /metrics, /health, /ready over
 * HTTP or HTTPS.
 *
 * Runs on the loop thread; asks chains through their runners and answers when
 * they did. Methods are in README.md.
 */
#ifndef VT_API_API_H
#define VT_API_API_H

#include "net/links.h"

struct vt_api;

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
    const struct vt_registry *registry; /* of plugins; NULL: not told about */
};
/* Returns VT_OK, VT_E_NOMEM, or an error that names a bad [api] option. Before
 * the loop runs. */
vt_status vt_api_new(const struct vt_api_args *args, struct vt_api **out,
                     struct vt_err *err);
/* name is how clients call the chain. runner and chain stay until vt_api_stop.
 * Returns VT_OK; VT_E_STATE when the name is taken; VT_E_LIMIT above
 * VT_CHAINS_MAX; VT_E_NOMEM. Thread: loop or before it runs. */
vt_status vt_api_add_chain(struct vt_api *api, const char *name,
                           struct vt_runner *runner, struct vt_chain *chain);
/* A chain of the INI that this node does not run, and why; it is told in
 * node.status and /ready. Before the loop runs. */
void vt_api_refuse_chain(struct vt_api *api, const char *name, const char *why);
/* After its runner was stopped: who waits for the chain is told, and nothing of
 * it is touched any more. Thread: loop. */
void vt_api_remove_chain(struct vt_api *api, const struct vt_chain *chain);
/* Called on the chain's thread for each event; copies what it needs. Events of
 * chains that were not added are ignored. Up to vt_api_free. */
void vt_api_on_event(struct vt_api *api, const struct vt_chain_event *event);
/* Listens where [api] listen says; with "" it does nothing. Returns VT_OK;
 * VT_E_INVALID, VT_E_DENIED, VT_E_IO with the cure; VT_E_NOMEM. Before the loop
 * runs or on its thread. */
vt_status vt_api_start(struct vt_api *api, struct vt_err *err);
/* Where it listens, as clients write it; "" when it does not. */
const char *vt_api_endpoint(const struct vt_api *api);
/* Answers all that is open, closes all connections. On the loop thread, before
 * the loop ends, or when it does not run. Once; may be left out. */
void vt_api_stop(struct vt_api *api);
/* After the runners were stopped and the loop has ended, for questions under
 * way come back that far; before vt_loop_free. NULL is fine. */
void vt_api_free(struct vt_api *api);

#endif
