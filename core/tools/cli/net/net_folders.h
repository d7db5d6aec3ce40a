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

#include "cli/net/net_hosts.h"
#include "plugin/registry.h"

#include <limits.h>

#define VT_NET_DIR_MAX 3000u /* bytes of the output folder's path */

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

#endif
