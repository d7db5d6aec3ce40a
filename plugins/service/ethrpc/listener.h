/* SPDX-License-Identifier: Apache-2.0
 *
 * listener.h - the service's own port, for HTTP and WebSocket.
 *
 * It has a thread of its own and shares nothing with the methods: each request
 * goes on to the node's API with the caller's token, and marked as exposed.
 * Thread: init.
 */
#ifndef ETHRPC_LISTENER_H
#define ETHRPC_LISTENER_H

#include "../common/worker.h"

/* The first keys of the plugin's table. */
enum {
    ETH_KEY_LISTEN,
    ETH_KEY_NODE,
    ETH_KEY_CA,
    ETH_KEY_CERTIFICATE,
    ETH_KEY_CERTIFICATE_KEY,
    ETH_KEY_EXPOSE,
    ETH_KEY_HOSTS,
    ETH_KEY_ORIGINS,
    ETH_KEY_CLIENTS,
    ETH_KEY_STANDBY,
    ETH_LISTENER_KEYS
};

struct eth_listener;

/* Returns VT_OK, or VT_E_INVALID with the cure. It starts nothing. */
vt_status eth_listener_check(const struct vt_cfg *cfg, struct vt_err *err);
/* Listens as soon as the port is free. Without the option listen, *out is NULL.
 * Borrows host and feed. Returns VT_OK, VT_E_INVALID or VT_E_NOMEM. */
vt_status eth_listener_new(const struct vt_host *host, const struct vt_cfg *cfg,
                           const struct vt_sv_feed *feed,
                           struct eth_listener **out, struct vt_err *err);
/* Closes all connections. NULL is fine. */
void eth_listener_free(struct eth_listener *listener);

#endif
