/* SPDX-License-Identifier: Apache-2.0
 *
 * deployment.h - the file that `vtchain net init FILE` reads;
 * docs/deployment.md has its grammar.
 *
 * The parser takes the keys that shape the network. The other rows of `source`
 * are passed on to the files of nodes and chains, whose own loaders judge them.
 * Strings point into `source`. Thread: main.
 */
#ifndef VT_CLI_NET_DEPLOYMENT_H
#define VT_CLI_NET_DEPLOYMENT_H

#include "cli/cli.h"
#include "cli/net/doc.h"
#include "cli/net/net_hosts.h"

#define VT_DEPLOYMENT_LIST_MAX 64u /* chains; likewise assets, applications */
#define VT_DEPLOYMENT_ORIGIN 201u

/* A set of hosts has bit i for the host i of the inventory. */
#define VT_HOST_BIT(index) (UINT64_C(1) << (index))

enum vt_economy { VT_ECONOMY_STANDARD, VT_ECONOMY_PAPER, VT_ECONOMY_FREE };

struct vt_deployment_chain {
    const char *name, *section, *where;
    uint64_t hosts, validators;
    enum vt_economy economy;
    int is_listed;
    const char *sign_in; /* the rights of signed-in accounts, or NULL */
};

/* An asset or an application. */
struct vt_deployment_item {
    const char *name, *section, *where;
    const struct vt_deployment_chain *chain;
    const struct vt_doc_row *template, *folder; /* an application has one */
    const struct vt_doc_row *supply;            /* of an asset, or NULL */
};

struct vt_deployment_site {
    char origin[VT_DEPLOYMENT_ORIGIN], host[VT_DEPLOYMENT_ORIGIN];
    uint16_t port;
};

struct vt_deployment_pages {
    uint64_t hosts;
    struct vt_deployment_site site, wallet;
    char outside_sites[1024]; /* a list of origins */
    int is_behind_proxy, serves_tls, has_enrolment;
};

struct vt_deployment {
    const char *path;
    char dir[PATH_MAX]; /* where its relative paths start */
    struct vt_doc source;
    const char *name;
    int64_t valid_ms;
    struct vt_net_inventory inventory;
    uint64_t all_hosts;
    uint64_t own_hosts; /* those that sent no request */
    uint64_t index_hosts, data_hosts, archive_hosts, kubernetes_hosts;
    struct vt_deployment_pages pages;
    size_t chain_count, asset_count, application_count;
    struct vt_deployment_chain chains[VT_DEPLOYMENT_LIST_MAX]; /* main first */
    struct vt_deployment_item assets[VT_DEPLOYMENT_LIST_MAX];
    struct vt_deployment_item applications[VT_DEPLOYMENT_LIST_MAX];
};

/* Fills a zeroed deployment, which borrows `path`. Returns 0, or an exit code
 * with file, line and cure. Release its `source` in both cases. */
int vt_deployment_read(struct vt_cli *cli, const char *path,
                       struct vt_deployment *out);
/* Returns NULL if the file has no such chain. */
const struct vt_deployment_chain *vt_deployment_chain(
    const struct vt_deployment *d, const char *name);
/* Whether [nodes] or the host's own section has this key. */
bool vt_deployment_sets(const struct vt_deployment *d, size_t host,
                        const char *key);
/* The hosts of the file that have an address and a port of this one. */
uint64_t vt_deployment_hosts_at(const struct vt_deployment *d,
                                const struct vt_net_host *other);
/* The file that a row names. */
const char *vt_deployment_file(const struct vt_deployment *d,
                               const struct vt_doc_row *row,
                               char out[PATH_MAX]);
/* Puts the rows of `section` that the parser has left into `target`. A key
 * such as `fees.rent` names its own section, and any other goes to `home`. */
void vt_deployment_pass_on(const struct vt_deployment *d, const char *section,
                           const char *home, struct vt_doc *target);

#endif
