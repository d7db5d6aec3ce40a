/* SPDX-License-Identifier: Apache-2.0
 *
 * link.h - the struct vt_sv_api of a service instance. It queues the calls and
 * responses of any thread, and carries them out on the loop in their order.
 * Thread: loop, or main while the loop does not run.
 */
#ifndef VT_API_SERVICES_LINK_H
#define VT_API_SERVICES_LINK_H

#include "api/services/mount.h"

struct vt_service_link;

/* Starts the instance that `mount` describes and publishes its endpoints. What
 * `mount` points to is borrowed until the link is freed. `rights` has the
 * syntax of a grant. Returns VT_OK, VT_E_NOMEM, or the error of the plugin's
 * start. Free *out in every case. */
vt_status vt_service_link_start(struct vt_rpc *rpc,
                                const struct vt_mount *mount,
                                const char *rights,
                                struct vt_service_link **out,
                                struct vt_err *err);
void vt_service_links_on_clock(struct vt_rpc *rpc);
/* Ends all requests and calls of the dispatcher and of its services. No plugin
 * is called afterwards. It may be repeated. */
void vt_service_links_stop(struct vt_rpc *rpc);
/* After that stop, the end of the loop and the plugin's destroy. NULL is fine.
 */
void vt_service_link_free(struct vt_service_link *link);

#endif
