/* SPDX-License-Identifier: Apache-2.0
 *
 * websocket.h - JSON-RPC over a WebSocket. Thread: the listener's.
 */
#ifndef ETHRPC_WEBSOCKET_H
#define ETHRPC_WEBSOCKET_H

#include "listener_message.h"

int eth_websocket_is_wanted(const struct vt_http_call *call);
/* Takes the caller's request over. The connection frees itself when it ends, at
 * the latest with the gate, which the upstream must outlive. */
void eth_websocket_start(struct event_base *base,
                         const struct eth_caller *caller);

#endif
