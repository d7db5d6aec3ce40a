/* SPDX-License-Identifier: Apache-2.0
 *
 * net_folders.h - writes the folders of `vtchain net`; docs/network.md lists
 * their files.
 *
 * A command first creates its folders, which must all be new, and then writes
 * only into those. So it overwrites nothing, and a failure can be undone by
 * removing them. Errors name the file and the fix. Thread: main.
 */
#ifndef VT_CLI_NET_NET_FOLDERS_H
#define VT_CLI_NET_NET_FOLDERS_H

#include <vt/consensus.h>

#include "cli/cli.h"
#include "cli/net/net_hosts.h"
#include "identity/secret.h"
#include "plugin/registry.h"

#include <limits.h>

#define VT_NET_DIR_MAX 3000u /* bytes of the output folder's path */

#define VT_NET_INVENTORY "hosts.json"
#define VT_NET_CLOCK_SKEW_MS                                                   \
    60000 /* the hosts' clocks may be behind this one */

/* All pointers are borrowed from the command. */
struct vt_net {
    const char *dir;
    struct vt_registry *registry;
    struct vt_net_inventory inventory;
    size_t first_new; /* the hosts before it have their folders already */
    const char *created[VT_NET_HOSTS_MAX + 1];
    size_t created_count;
};

struct vt_net_founding {
    const char *name; /* of the CA */
    const char *consensus;
    const char *governors;   /* addresses besides the generated key's */
    struct vt_view password; /* of the CA and that key; ptr NULL: none */
};

/* DIR/folder/file */
const char *vt_net_path(const struct vt_net *net, const char *folder,
                        const char *file, char out[PATH_MAX]);
/* Creates DIR/folder; VT_E_STATE if it exists. folder stays borrowed. */
vt_status vt_net_create(struct vt_net *net, const char *folder,
                        struct vt_err *err);
/* Removes the folders that vt_net_create has created. */
void vt_net_undo(struct vt_net *net);

/* Creates the new hosts' folders, with keys unless a host sent a request. */
vt_status vt_net_write_keys(struct vt_net *net, struct vt_err *err);
/* Fills the admin folder: governor key, genesis file, CA and API token. */
vt_status vt_net_write_admin(const struct vt_net *net,
                             const struct vt_net_founding *founding,
                             struct vt_err *err);
/* Completes one host's folder from the admin folder; ca is unlocked. */
vt_status vt_net_write_host(const struct vt_net *net,
                            const struct vt_net_host *host,
                            struct vt_authority *ca, int64_t valid_ms,
                            struct vt_err *err);

/* ---- also for deployments ------------------------------------------------ */

/* Writes a new Schnorr key and the folders above it. */
vt_status vt_net_new_key(struct vt_registry *registry, const char *path,
                         struct vt_view password, struct vt_err *err);
/* Writes a host's two keys into dir, and sets its public key and CSR. */
vt_status vt_net_host_keys(struct vt_registry *registry, const char *dir,
                           struct vt_net_host *host, struct vt_err *err);
vt_status vt_net_make_ca(const char *dir, const char *name,
                         struct vt_view password, struct vt_err *err);
/* Writes a host's certificates, the roots and the CRLs into dir. */
vt_status vt_net_certify(struct vt_authority *ca,
                         const struct vt_net_host *host, int64_t valid_ms,
                         const char *dir, struct vt_err *err);

/* cmd_net.c: gives the password of a new CA, or NULL and perhaps a warning in
 * `next`. Returns 0 or an exit code. */
int vt_net_ask_password(struct vt_cli *cli, struct vt_secret **out,
                        struct vt_buf *next);
/* Adds a host's members to the open object. dir is the network's folder. */
void vt_net_put_host(struct vt_json_maker *m, const char *dir,
                     const struct vt_net_host *host);
/* The quorum of a consensus plugin, or the least if it is not installed; and
 * the fewest validators of equal weight that still have it when one has failed.
 */
enum vt_quorum vt_net_quorum_of(struct vt_registry *registry,
                                const char *consensus);
uint32_t vt_net_validators_needed(enum vt_quorum quorum);
/* Appends a warning if a chain has fewer. */
void vt_net_explain_tolerance(const char *chain, enum vt_quorum quorum,
                              size_t validators, struct vt_buf *next);
/* These append advice: on a request's fingerprint, and on the admin folder. */
void vt_net_explain_request(const struct vt_net_host *host,
                            struct vt_buf *next);
void vt_net_explain_admin(const char *dir, const char *context,
                          const struct vt_net_inventory *inventory,
                          struct vt_buf *next);

#endif
