/* SPDX-License-Identifier: Apache-2.0
 *
 * rpc_read.h - POST /rpc. Thread: loop.
 */
#ifndef VT_API_RPC_READ_H
#define VT_API_RPC_READ_H

#include "api/rpc.h"

/* Allocates rpc->metric_calls. Returns VT_OK or VT_E_NOMEM. */
vt_status vt_rpc_metrics(struct vt_rpc *rpc);
/* With a mount, the methods of other services are not offered. */
void vt_rpc_on_call(struct vt_rpc *rpc, const struct vt_caller *caller,
                    struct vt_http_call *http, const struct vt_mount *mount);
/* Calls a method with the caller's rights, outside its rate limit. The receiver
 * runs exactly once, perhaps before this returns. Only ctx is kept. */
void vt_rpc_call(struct vt_rpc *rpc, const struct vt_caller *caller,
                 const char *method, const struct vt_json *params,
                 vt_rpc_receiver receiver, void *ctx);

#endif
