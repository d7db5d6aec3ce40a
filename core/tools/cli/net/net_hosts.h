/* SPDX-License-Identifier: Apache-2.0
 *
 * net_hosts.h - the hosts of a network that `vtchain net` sets up, and the two
 * JSON files that describe them: the inventory and a request to join.
 *
 * Functions keep no pointers. They return VT_OK, or VT_E_INVALID, VT_E_LIMIT,
 * VT_E_IO or VT_E_NOMEM with the cause and the fix. Thread: any.
 */
#ifndef VT_CLI_NET_NET_HOSTS_H
#define VT_CLI_NET_NET_HOSTS_H

#include "identity/authority.h"
#include "identity/cert_hosts.h"

#define VT_NET_HOSTS_MAX 64u    /* each lists all others in [peers] */
#define VT_NET_ADDRESS_MAX 100u /* bytes; it shares an INI line with a name */
#define VT_NET_ARCHIVES 2u      /* by default, so that one may fail */
#define VT_NET_HOST_TEXT 192u
#define VT_NET_FILE_MAX 65536u
#define VT_NET_ADMIN "admin" /* the folder that stays with the operator */

struct vt_net_host {
    char name[VT_NODE_NAME_MAX + 1]; /* "" until one is chosen */
    char address[VT_NET_ADDRESS_MAX + 1];
    enum vt_host_type type;
    uint16_t port, api_port;
    char public_key[65]; /* of node.key, hexadecimal; "" until it exists */
    char organisation[VT_CERT_NAME_TEXT];
    char csr[2048];       /* for tls.key, PEM */
    char fingerprint[33]; /* of its request; "" if we generate its keys */
    int is_coordinator;   /* set only for a new host */
};

struct vt_net_inventory {
    int is_listed;
    size_t count;
    struct vt_net_host hosts[VT_NET_HOSTS_MAX];
};

/* Parses [NAME=]ADDRESS[:PORT[:API_PORT]]; formatting gives all four parts. */
vt_status vt_net_host_parse(struct vt_view text, struct vt_net_host *out,
                            struct vt_err *err);
const char *vt_net_host_format(const struct vt_net_host *host,
                               char out[VT_NET_HOST_TEXT]);
/* ADDRESS:PORT, with brackets around an IPv6 address. */
const char *vt_net_host_endpoint(const struct vt_net_host *host, uint16_t port,
                                 char out[VT_NET_HOST_TEXT]);

/* Whether they have an address and a port in common. */
bool vt_net_hosts_collide(const struct vt_net_host *a,
                          const struct vt_net_host *b);

/* Appends a copy, named nodeN if it has no name. Rejects a host that shares a
 * name, a port or a key with another. */
vt_status vt_net_inventory_add(struct vt_net_inventory *inventory,
                               const struct vt_net_host *host,
                               struct vt_err *err);
vt_status vt_net_inventory_load(const char *path, struct vt_net_inventory *out,
                                struct vt_err *err);
vt_status vt_net_inventory_save(const char *path,
                                const struct vt_net_inventory *inventory,
                                struct vt_err *err);

vt_status vt_net_request_parse(struct vt_view text, struct vt_net_host *out,
                               struct vt_err *err);
vt_status vt_net_request_load(const char *path, struct vt_net_host *out,
                              struct vt_err *err);
/* Also sets host->fingerprint. */
vt_status vt_net_request_save(const char *path, struct vt_net_host *host,
                              struct vt_err *err);

#endif
