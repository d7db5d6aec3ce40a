/* SPDX-License-Identifier: Apache-2.0
 *
 * net_node.h - the rows of a node's INI, for `vtchain net` and `vtchain dev`.
 * All pointers are borrowed. Thread: any.
 */
#ifndef VT_CLI_NET_NET_NODE_H
#define VT_CLI_NET_NET_NODE_H

#include "cli/net/doc.h"
#include "cli/net/net_hosts.h"

#define VT_NET_NODE_HEAD                                                       \
    "; Paths are relative to this file, so the folder can be moved.\n"         \
    "; `vtchain config defaults node network api` lists every option.\n"
#define VT_NET_DATA_TOKEN "data.token" /* what a data node shows to others */

struct vt_net_node {
    const struct vt_net_inventory *network;
    size_t index;       /* of the node in it */
    int is_development; /* plain HTTP that trusts local callers */
    int keeps_files, has_data_token;
};

struct vt_net_pages {
    const char *service; /* its name in [services] */
    uint16_t port, wallet_port;
    uint64_t nodes; /* bit i: the service may ask host i */
};

/* The address on which a host listens. */
const char *vt_net_listen_address(const struct vt_net_host *host);
/* Sets [node], [network], [api] and [hosting]. */
void vt_net_node_base(const struct vt_net_node *node, struct vt_doc *ini);
void vt_net_node_peers(const struct vt_net_node *node, struct vt_doc *ini);
/* Lets accounts sign in at that origin, and grants them these rights. */
void vt_net_node_sign_in(const char *origin, const char *chain,
                         const char *rights, struct vt_doc *ini);
/* Adds the SQL index of all chains under that name. */
void vt_net_node_index(const char *service, struct vt_doc *ini);
/* Adds the web service. It asks its own node first, and then coordinators,
 * because only those answer for statements. */
void vt_net_node_pages(const struct vt_net_node *node,
                       const struct vt_net_pages *pages, struct vt_doc *ini);
/* Lets a service pass its clients' requests on to its own node. */
void vt_net_node_own_api(const struct vt_net_node *node, const char *section,
                         const char *key, struct vt_doc *ini);
/* The node archives its chains: into a folder beside its INI, or else to a
 * bucket that the caller names. */
void vt_net_node_archive(const struct vt_net_node *node, bool has_folder,
                         struct vt_doc *ini);

#endif
