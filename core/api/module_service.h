/* SPDX-License-Identifier: Apache-2.0
 *
 * module_service.h - the background work and HTTP routes of a ledger module.
 *
 * A module whose schema has `node: [service]` defines vt_NAME_service. The node
 * calls create, start, stop and destroy in this order on its main thread, but
 * may skip start. `self` is what create gave, and NULL for a service that is
 * off; every function accepts that. Arguments are borrowed.
 */
#ifndef VT_API_MODULE_SERVICE_H
#define VT_API_MODULE_SERVICE_H

#include "chain/chain.h"
#include "config/node_config.h"

#define VT_MODULE_SERVICES_MAX 8u

struct vt_api;
struct vt_api_node;
struct vt_caller;
struct vt_file_roots;
struct vt_http_call;

struct vt_module_service {
    /* Checks its options and touches no file. `signer` is NULL without a key.
     * The key and the configuration last until destroy. */
    vt_status (*create)(const struct vt_node_config *config,
                        const struct vt_signer *signer, void **out,
                        struct vt_err *err);
    /* `api` is NULL if the node does not listen. */
    vt_status (*start)(void *self, struct vt_api *api, struct vt_err *err);
    /* A chain has a new final block. Thread: that chain's. */
    void (*wake)(void *self);
    /* Ends its threads, after the loop has ended and before vt_api_free. */
    void (*stop)(void *self);
    /* Runs after the chains have stopped. */
    void (*destroy)(void *self);
    /* Takes an HTTP request over, or returns 0 if the path is not its own. It
     * must check the caller's rights. Thread: loop. */
    int (*on_call)(void *self, struct vt_api_node *node,
                   const struct vt_caller *caller, struct vt_http_call *http);
    const char *routes; /* its lines on the API's index page */
    /* Adds the folders that it keeps for a chain, which backups hold. May be
     * NULL. It needs no `self`, so it also serves a stopped node. Thread: any.
     */
    void (*list_folders)(const struct vt_node_config *config, const char *chain,
                         struct vt_file_roots *out);
};

/* Generated from the schemas; NULL ends it. */
extern const struct vt_module_service
    *const vt_module_services[VT_MODULE_SERVICES_MAX + 1];

/* With `node: [follower]`, vt_NAME_follower keeps data for the module's methods
 * in each chain's `modules`, at VT_MODULE_INDEX_NAME. */
struct vt_api_chain;
struct vt_module_follower {
    /* Follows vt_api_look(); `event` may be NULL. Thread: the chain's. */
    void (*look)(struct vt_api_chain *chain,
                 const struct vt_chain_event *event);
    /* Ends its hops and frees the data, after that thread has ended. */
    void (*forget)(struct vt_api_chain *chain);
};
extern const struct vt_module_follower *const vt_module_followers[];

struct vt_api_node *vt_api_node_of(struct vt_api *api);
/* Returns the `self` of a service, for the module's RPC methods. */
void *vt_api_module_service(const struct vt_api_node *node,
                            const struct vt_module_service *service);

#endif
