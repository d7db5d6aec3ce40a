/* SPDX-License-Identifier: Apache-2.0
 *
 * mount.h - a service instance as clients reach it: its methods, its routes
 * below /services/NAME, and its open requests. Thread: loop.
 */
#ifndef VT_API_SERVICES_MOUNT_H
#define VT_API_SERVICES_MOUNT_H

#include <vt/extension.h>

#include "api/rpc.h"

/* Its creator sets the members up to `sv` and zeroes the rest. */
struct vt_mount {
    const char *name, *chain;
    const struct vt_extension *table; /* with checked endpoints */
    struct vt_sv *sv;
    struct vt_list list;     /* of rpc->mounts */
    struct vt_list requests; /* oldest first */
    uint32_t request_count;
    uint64_t last_id;
};

/* Publishes the endpoints. The mount is borrowed until it is removed. */
void vt_mount_add(struct vt_rpc *rpc, struct vt_mount *mount);
/* Withdraws the endpoints and cancels the open requests. */
void vt_mount_remove(struct vt_mount *mount);
/* Cancels the requests whose time has run out. */
void vt_mount_expire(struct vt_mount *mount);
/* The client of an open request, borrowed; NULL if the request has ended. */
const struct vt_caller *vt_mount_caller(struct vt_mount *mount, uint64_t id);
/* Ends a request, if it is still open. */
void vt_mount_respond(struct vt_mount *mount, uint64_t id,
                      const struct vt_sv_response *response);

/* Returns 1 if a service has the method and the call was taken over. */
int vt_mounts_serve_method(struct vt_call *call, const char *method,
                           const struct vt_json *params);
/* Returns the service that a path names and sets *rest to the path below it.
 * Returns NULL if there is none, or its chain is hidden from the caller. */
struct vt_mount *vt_mounts_find(struct vt_rpc *rpc,
                                const struct vt_caller *caller,
                                struct vt_view path, struct vt_view *rest);
/* Takes the request over. */
void vt_mount_serve_route(struct vt_mount *mount,
                          const struct vt_caller *caller,
                          struct vt_http_call *http, struct vt_view path);
/* Ends the call with the node's OpenRPC document, extended by the services'
 * methods that the caller can reach. */
void vt_mounts_discover(struct vt_call *call, struct vt_view document);

#endif
