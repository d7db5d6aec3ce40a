/* SPDX-License-Identifier: Apache-2.0
 *
 * rpc_read.h - POST /rpc. Thread: loop.
 */
#ifndef VT_API_RPC_READ_H
#define VT_API_RPC_READ_H

#include "api/rpc.h"

/* Allocates rpc->metric_calls. Returns VT_OK or VT_E_NOMEM. */
vt_status vt_rpc_metrics(struct vt_rpc *rpc);
void vt_rpc_on_call(struct vt_rpc *rpc, const struct vt_caller *caller,
                    struct vt_http_call *http);

#endif
